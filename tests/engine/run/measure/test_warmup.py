"""Tests the warm-up against counts from the trace of the same scenario without a warm-up."""

import json
import re
from collections import Counter
from functools import cache
from statistics import fmean

import pytest
from pydantic import TypeAdapter

from backend.real.testbed import comparison
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.core.trace import DELIVER, DROP, REASONS, SEND
from engine.run.batch import play_one, results, run_batch
from engine.run.measure.columns import declaration, measure
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.metrics import METRICS, Results
from engine.run.measure.report_types import Report
from engine.run.measure.window import Window, read
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import as_document, load_scenario
from engine.scenario.share_link import Shared, decode, encode
from engine.sweeps.metrics import metrics_of
from engine.sweeps.static_runs import play_routes
from tests.engine.run.simulation.test_energy import BYTE_S, RECEIVE_W, size
from tests.engine.support import document_of, play, publish, subscribe

N, WARMUP_S, END_S = 5, 10.0, 16.0
RING = {"kind": "ring", "n": N}
TIMES = (6, 9.999, WARMUP_S, 12, 13, END_S)
"""The second publication travels across the end of the warm-up, and the last publication across the end of the run."""
EVENTS = [subscribe("2"), subscribe("3"), *(publish("0", t) for t in TIMES)]
PLAIN = document_of("flooding", RING, EVENTS, END_S, radio={"loss": 0.2})
WARM = PLAIN | {"warmup_s": WARMUP_S}
ENGINES = ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)]


@cache
def traced():
    """Return the run without a warm-up, and its trace up to a second after the end."""
    run = play(PLAIN, END_S + 1, trace="all")
    return run, run.drain()


def records(code, begin_s=WARMUP_S):
    """Return the trace records of one type from `begin_s` to the end of the run."""
    return [r for r in traced()[1] if r[0] == code and begin_s <= r[1] <= END_S]


def test_every_metric_declares_how_the_warmup_applies_to_it():
    run = play(PLAIN)
    names = metrics_of([run.protocol])
    usual = measure(Results(run), names)

    def changed_by(**selection):
        values = measure(Results(run, **selection), names)
        return {
            declaration(name).covers
            for name in names
            if values[name] != usual[name] and not declaration(name).ratio
        }

    assert changed_by(published=[]) == {"publications"}
    assert changed_by(window=Window(run, END_S, read(run))) == {"time"}


@pytest.mark.parametrize("engine", ENGINES)
def test_cost_metrics_count_only_the_messages_sent_after_the_warmup(engine):
    row, (run, _), sends = play_one(WARM, {}, engine), traced(), records(SEND)
    assert sends[0][1] == WARMUP_S
    names = Counter(run.protocol.messages[r[6]].name for r in sends)
    assert {name: row[f"sent.{name}"] for name in names} == names
    assert row["all_transmissions"] == len(sends) < len(records(SEND, 0))
    assert row["sent_by.most"] == max(Counter(r[4] for r in sends).values())
    assert row["upkeep.structure"] == pytest.approx(names["HELLO"] / N / (END_S - WARMUP_S))
    assert row["dropped.loss"] == sum(REASONS[r[6]] == "loss" for r in records(DROP)) > 0
    sent = sum(size(run, r[6], r[7]) for r in sends)
    assert row["bytes"] == sent
    assert row["air_time_s"] == pytest.approx(sent * BYTE_S)
    # Each frame occupies its sender and two neighbours.
    assert row["listening_j"] == pytest.approx(RECEIVE_W * (N * (END_S - WARMUP_S) - 3 * sent * BYTE_S))


@pytest.mark.parametrize("engine", ENGINES)
def test_a_publication_counts_in_the_metrics_only_if_it_was_published_after_the_warmup(engine):
    row, (run, trace) = play_one(WARM, {}, engine), traced()
    late = {number: t for number, t in enumerate(TIMES, 1) if t >= WARMUP_S}
    arrivals = [(r[1], r[5]) for r in trace if r[0] == DELIVER and r[3] in (2, 3)]
    assert any(t > WARMUP_S and number not in late for t, number in arrivals)
    assert any(t > END_S for t, _ in arrivals)
    delays = [t - late[number] for t, number in arrivals if number in late]
    assert (row["publications"], row["expected"], row["delivered"]) == (4, 8, len(delays))
    assert row["delay_s"] == pytest.approx(fmean(delays))
    copies = [r[7] for r in trace if r[0] == SEND and run.protocol.messages[r[6]].shape == "publication"]
    assert row["transmissions"] == sum(m.publication in late for m in copies)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr", "hash"])
@pytest.mark.parametrize("radio", ["ideal", "unit-disk"])
def test_a_warmup_changes_neither_the_digest_nor_node_state_metrics_nor_recovery_times(protocol, radio):
    events = [*EVENTS, {"t": 4, "do": "fail-link", "link": ["0", "1"]}]
    document = document_of(protocol, RING, events, END_S, radio={"kind": radio})
    plain, warm = (
        play_one(document, {"warmup_s": t}, "interpreted", metrics=["memory"]) for t in (0, 9.9995)
    )
    unaffected = {metric.name for metric in METRICS if metric.covers in ("state", "run")}
    same = ["digest", *(name for name in plain if name.split(".")[0] in unaffected)]
    assert {name: warm[name] for name in same} == {name: plain[name] for name in same}
    assert warm["bytes"] < plain["bytes"]


def test_the_report_accounts_for_everything_that_the_warmup_leaves_out():
    plain, warm = run_report(play(PLAIN)), run_report(play(WARM))
    TypeAdapter(Report).validate_python(warm)
    changed = {name for name in warm if warm[name] != plain.get(name)}
    assert changed == {
        "scenario",
        "automatic",
        "warmup",
        "messages",
        "transmissions",
        "dropped",
        "radio_use",
        "radio_budget",
        "delivery",
        "reach",
        "delay_s",
    }
    early = [p for p in plain["publications"] if p["t"] < WARMUP_S]
    assert warm["warmup"] == {
        "until_s": WARMUP_S,
        "messages": len(records(SEND, 0)) - len(records(SEND)),
        "bytes": plain["radio_use"]["total"]["bytes"] - warm["radio_use"]["total"]["bytes"],
        "publications": 2,
        "expected": 4,
        "delivered": sum(len(p["delivered"]) for p in early),
        "duplicates": 0,
    }


def test_the_comparison_metrics_leave_out_the_warmup():
    found, (run, _) = live_metrics(play(WARM)), traced()
    hellos = sum(run.protocol.messages[r[6]].name == "HELLO" for r in records(SEND))
    assert (found["warmup_s"], found["publications"], found["expected"]) == (WARMUP_S, 4, 8)
    assert found["upkeep_per_s"] == pytest.approx(hellos / (END_S - WARMUP_S))
    assert found["bytes"] == sum(size(run, r[6], r[7]) for r in records(SEND))
    assert found["healings"] == live_metrics(play(PLAIN))["healings"]


@pytest.mark.parametrize("engine", ENGINES)
@pytest.mark.parametrize("t", [5, WARMUP_S, 12.5])
def test_metrics_after_a_warmup_survive_a_snapshot_or_an_engine_switch_at_any_time(engine, t):
    run = play(WARM, t, engine=engine)
    resumed = [Run.resume(json.loads(json.dumps(run.snapshot()))), Run(run.scenario, saved=run.kept())]
    run.leave_compiled()
    for other in (run, *resumed):
        other.advance(END_S)
        assert results(other) == results(play(WARM))


def test_the_warmup_ends_at_the_same_moment_when_a_run_advances_by_events_or_in_slices():
    stepped, sliced = play(WARM, 9.9), play(WARM, 9.9)
    while stepped.now < 11:
        stepped.step_event()
    stepped.advance(END_S)
    while not sliced.advance(END_S, 1):
        pass
    assert results(stepped) == results(sliced) == results(play(WARM))


def test_the_radio_time_of_a_node_that_joins_after_the_warmup_counts_from_when_it_joins():
    joins = {"t": 12, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["0"]}
    use = run_report(play(WARM | {"events": [joins]}))["radio_use"]["nodes"]
    on_s = map(sum, zip(use["air_time_s"], use["receiving_s"], use["listening_s"], strict=True))
    assert list(on_s) == pytest.approx([6] * N + [4])


def test_a_run_that_stops_during_its_warmup_counts_nothing_and_warns():
    run = play(WARM, 8)
    row = results(run)
    assert (row["all_transmissions"], row["bytes"], row["publications"], row["upkeep.structure"]) == (
        0,
        0,
        0,
        None,
    )
    assert live_metrics(run)["upkeep_per_s"] is None
    assert "the metrics cover no time" in run_report(run)["warnings"][0]


def test_a_warmup_that_covers_all_publications_gives_a_warning():
    assert "All publications were made during" in play_one(WARM | {"events": EVENTS[:3]}, {})["warnings"]


@pytest.mark.parametrize("warmup_s", [END_S, END_S + 1, -1])
def test_a_warmup_time_outside_the_runs_duration_is_rejected(warmup_s):
    with pytest.raises(ScenarioError) as refused:
        load_scenario(PLAIN | {"warmup_s": warmup_s})
    assert refused.value.path == "warmup_s"


def test_overflows_and_missed_deliveries_during_the_warmup_are_still_reported():
    events = [subscribe("2"), *(publish("0", 6) for _ in range(40)), publish("0", 14)]
    document = document_of("mpl", RING, events, END_S, params={"buffer": 1})
    plain, warm = (play_one(document, {"warmup_s": t}, "interpreted") for t in (0, 13))
    assert warm["overflows"] == plain["overflows"] > 0
    assert warm["warnings"] == plain["warnings"]
    assert (warm["missed"], warm["worst_s"], warm["worst_why"]) == (0, 6, "missed delivery")


def test_scenario_documents_and_share_links_contain_the_warmup_field_only_if_it_is_set():
    assert "warmup_s" not in as_document(load_scenario(PLAIN))
    assert decode(encode(Shared(load_scenario(WARM), ENGINE_VERSION))).scenario.warmup_s == WARMUP_S


def test_a_batch_can_vary_the_warmup():
    columns = run_batch(PLAIN, [{"warmup_s": t} for t in (0, WARMUP_S, 12.5)], engine="interpreted")
    assert columns["publications"] == [6, 4, 2]
    assert len(set(columns["digest"])) == 1


@pytest.mark.slow
def test_computed_static_routes_exclude_the_same_warmup_publications_as_a_simulation():
    events = [subscribe("2"), publish("0", 60), publish("1", 70), publish("4", 71)]
    document = document_of("single-tree", RING, events, 75, warmup_s=70)
    static, row = play_routes(load_scenario(document)), play_one(document, {}, "interpreted")
    assert static["publications"] == 2
    assert all(static[name] == row[name] for name in ("expected", "delivered", "transmissions"))


def test_the_first_delivery_in_the_testbed_comparison_table_ignores_warmup_publications():
    report = run_report(play(WARM, END_S))
    first_s = min(t for p in traced()[0].publications[2:] for t, _ in p.delivered.values())
    assert re.search(rf"first delivery +{first_s:.1f} s", "\n".join(comparison(report, report)))
