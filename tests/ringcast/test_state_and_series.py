"""Tests `Run.nodes` against the network's structure, and `Run.over_time` against the trace and the raw deliveries."""

from collections import Counter

import networkx as nx
import pytest

import ringcast
from engine.core.trace import SEND
from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast import _series as series_module
from ringcast._recording import Recording, interval_starts
from ringcast.headless.switching import EVENTS_PER_SLICE
from tests.engine.run.measure.test_warmup import ENGINES, PLAIN, WARM, WARMUP_S, records, traced
from tests.engine.run.records.test_untraced import BATCHES, simulate
from tests.engine.run.simulation.test_energy import size
from tests.engine.support import play

pytestmark = pytest.mark.filterwarnings("ignore:.*link_selection")
GRID = nx.grid_2d_graph(2, 3)
TREE = {"name": "psvr", "params": {"root": (0, 0)}}


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_protocol_state_variables_refer_to_nodes_by_their_graph_labels(engine):
    nodes = ringcast.run(GRID, protocol=TREE, duration_s=30, engine=engine).nodes
    distance = nx.shortest_path_length(GRID, (0, 0))
    assert {label: node.tree.dist for label, node in nodes.items()} == distance
    assert nodes[0, 0].tree.parent is None
    for label, node in nodes.items():
        assert node.tree.root == (0, 0)
        assert node.hood.up == dict.fromkeys(GRID[label], True)
        assert label == (0, 0) or distance[node.tree.parent] == distance[label] - 1
    assert "parent=(0, 1)" in repr(nodes[0, 2])
    with pytest.raises(AttributeError, match=r"its fields are .*parent"):
        _ = nodes[0, 0].tree.father


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize("protocol", list(ringcast.protocols()))
def test_the_node_state_and_the_time_series_of_every_protocol_can_be_read(protocol):
    run = ringcast.run(nx.cycle_graph("abcd"), protocol=protocol, duration_s=2, engine="interpreted")
    for layer in vars(run.nodes["a"]).values():
        assert all(hasattr(layer, name) for name in dir(layer))
    assert run.over_time(1)["all_transmissions"].sum() == sum(run.report["transmissions"].values())


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_time_series_counts_transmissions_and_publications_per_interval(engine):
    run, (raw, _) = ringcast.run(WARM, engine=engine), traced()
    series, sent = run.over_time(5), Counter()
    assert series["end_s"].to_dict() == {0: 5, 5: 10, 10: 15, 15: 16}
    for r in records(SEND, 0):
        sent[r[1] // 5 * 5] += size(raw, r[6], r[7])
    assert series["bytes"].to_dict() == sent
    assert series["publications"].tolist() == [0, 2, 3, 1]
    delays = run.deliveries.groupby(run.deliveries["published_s"] // 5 * 5)["delay_s"]
    assert series["delay_s"].dropna().to_dict() == pytest.approx(delays.mean().to_dict())
    assert series["delivered"].loc[5:].to_dict() == delays.size().to_dict()
    assert series["bytes"].loc[WARMUP_S:].sum() == run.radio_use["bytes"].sum()


@pytest.mark.slow
def test_a_time_series_with_one_interval_equals_the_metrics_of_the_whole_run():
    whole = ringcast.run(PLAIN).over_time(100).iloc[0].dropna().to_dict()
    row = with_ratios(play_one(PLAIN, {}, "interpreted", metrics=list(whole)))
    assert whole == {name: row[name] for name in whole}
    assert {"delivery_ratio", "energy_j", "sent.HELLO", "wrong.neighbourhood"} <= whole.keys()


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:The fault at 8 s came before the start-up had ended")
@pytest.mark.filterwarnings("ignore:The healing time of 3.9 s is not final")
def test_time_series_of_deliveries_and_incorrect_state_do_not_rerun_the_simulation(monkeypatch):
    document = PLAIN | {"events": [*PLAIN["events"], {"t": 8, "do": "fail-link", "link": ["0", "1"]}]}
    document["link_selection"] = "off"  # keeps the short timeout, so that the run heals in time
    run = ringcast.run(document)
    monkeypatch.delattr(series_module, "restarted")
    series = run.over_time(3, ["delivery_ratio", "wrong.neighbourhood"])
    wrong = [play(document, t - 1e-6).samples[-1][1][0] for t in series["end_s"]]
    assert series["wrong.neighbourhood"].tolist() == wrong
    assert wrong[2] > 0
    assert series["delivery_ratio"][6] == (run.deliveries["published_s"] == 6).sum() / 2


LOSSY = WARM | {
    "topology": {"kind": "geometric", "n": 8, "mean_degree": 4},
    "radio": {"kind": "log-distance"},
}


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.parametrize(
    ("document", "engine"),
    [
        pytest.param(WARM, "interpreted", id="ideal-interpreted"),
        pytest.param(WARM, "compiled", id="ideal-compiled"),
        pytest.param(LOSSY, "interpreted", id="collisions-interpreted"),
        pytest.param(LOSSY, "compiled", id="collisions-compiled", marks=pytest.mark.long),
    ],
)
def test_recorded_intervals_need_no_second_simulation_and_change_no_result(monkeypatch, document, engine):
    plain = ringcast.run(document, engine="interpreted")
    expected, other = plain.over_time(2.5), plain.over_time(4, ["bytes", "memory.structure"])
    monkeypatch.setitem(EVENTS_PER_SLICE, engine, 7)
    recorded = ringcast.run(document, engine=engine, interval_s=2.5)
    assert recorded.over_time(4, ["bytes", "memory.structure"]).equals(other)
    monkeypatch.delattr(series_module, "restarted")
    assert recorded.over_time().equals(expected)
    assert recorded.report == plain.report


@pytest.mark.slow
def test_the_recording_starts_again_when_a_run_changes_its_engine():
    recording, scenario = Recording([0, 5, 10, 15]), load_scenario(WARM)
    assert not recording.advance(Run(scenario), 16, budget=20)
    assert recording.advance(run := Run(scenario), 16)
    assert sum(row["all_transmissions"] for row in recording.rows) == sum(run.transmissions.values())


def test_a_run_with_an_invalid_interval_is_refused():
    with pytest.raises(ringcast.ScenarioError, match="interval_s: not a usable interval"):
        ringcast.run(PLAIN, interval_s=0)


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::UserWarning")
@pytest.mark.usefixtures("own_registry")
def test_recorded_intervals_leave_out_the_costs_that_turn_out_to_be_unknown():
    series = simulate(BATCHES, interval_s=4).over_time()
    assert series["bytes"].sum() > 0
    assert series["bytes_for.upkeep"].isna().all()


def counting(amount):
    """Return a protocol that counts `amount` for each publication. Its name is always the same."""

    class Tally(ringcast.Protocol):
        def publish(self, p):
            self.count("seen", amount)

    return Tally


@pytest.mark.slow
def test_a_time_series_uses_the_original_protocol_class_even_after_the_class_was_redefined():
    first, second = (ringcast.run(WARM, protocol=counting(amount)) for amount in (1, 10))
    registered = ringcast.protocols()
    assert first.over_time(10, ["count.seen"])["count.seen"].tolist() == [2, 4]
    assert second.over_time(10, ["count.seen"])["count.seen"].tolist() == [20, 40]
    assert all(spec is registered[name] for name, spec in ringcast.protocols().items())
    assert first.report["counters"] == {"seen": 4}


def test_time_series_intervals_begin_at_round_numbers_of_seconds():
    assert interval_starts(0.7, 0.1) == [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6]


@pytest.mark.parametrize(
    ("interval_s", "metrics", "path"),
    [
        *((x, None, "interval_s") for x in (0, -1, 1e-5, float("nan"), float("inf"), 10**400, True, "1s")),
        (1, ["healed_s"], "metrics[0]"),
        (1, ["bytes", "byte"], "metrics[1]"),
    ],
)
def test_a_time_series_with_an_invalid_interval_or_metric_is_refused(interval_s, metrics, path):
    with pytest.raises(ringcast.ScenarioError) as refused:
        ringcast.run(PLAIN).over_time(interval_s, metrics)
    assert refused.value.path == path


def test_the_error_for_a_misspelt_percentile_metric_explains_the_correct_form():
    with pytest.raises(ringcast.ScenarioError, match=r"not a percentile.*delay_s\.p5 "):
        ringcast.run(PLAIN).over_time(1, ["delay_s.p05"])


WEIGHT = 1


class Weighted(ringcast.Protocol):
    def publish(self, p):
        self.count("seen", WEIGHT)


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
def test_a_time_series_is_refused_if_its_rerun_gives_different_custom_metrics(monkeypatch):
    run = ringcast.run(PLAIN, protocol=Weighted)
    monkeypatch.setitem(globals(), "WEIGHT", 100)
    with pytest.raises(ringcast.ScenarioError, match=r"another count\.seen: 600 instead of 6"):
        run.over_time(10)


class Repeating(ringcast.Protocol):
    """Repeats its publications each second for ten seconds, so that they also reach late and reconnected subscribers."""

    def start(self):
        self.known = {}
        for t in range(1, 10):
            self.after(t, self.repeat)

    def publish(self, p):
        self.known[p.id] = p

    def repeat(self):
        for p in self.known.values():
            self.all.copy(p)

    @ringcast.message
    def copy(self, sender, p: ringcast.Publication):
        if p.id not in self.known:
            self.known[p.id] = p
            self.deliver(p)


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_delay_statistics_exclude_warmup_and_late_subscribers_but_include_briefly_unreachable_ones(
    own_registry,
):
    events = [
        *({"t": t, "do": "subscribe", "node": v, "channel": "a"} for v, t in ((1, 0), (3, 0), (2, 2.6))),
        *({"t": t, "do": "publish", "node": 0, "channel": "a"} for t in (0.5, 2.5)),
        {"t": 1, "do": "fail-link", "link": [2, 3]},
        {"t": 7.5, "do": "restore-link", "link": [2, 3]},
    ]
    run = ringcast.run(nx.path_graph(4), protocol=Repeating, events=events, duration_s=12, warmup_s=2)
    second = run.deliveries.query("publication == 'p2'").set_index("subscriber")["delay_s"]
    assert sorted(second.index) == [1, 2, 3]
    assert sorted(run.delays_s) == pytest.approx([second[1], second[3]])
    assert run.delays_s.mean() == pytest.approx(run.report["delay_s"]["mean"])
