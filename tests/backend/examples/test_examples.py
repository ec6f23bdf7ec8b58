"""Tests that each example scenario shows what its summary says."""

import json
from copy import deepcopy
from typing import Any

import pytest

from backend import examples
from engine.registry import protocols
from engine.run import views
from engine.run.batch import varied
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from ringcast.research.equal_terms import NO_FALLBACK, VARIANTS


def played(name: str, until: float | None = None, protocol: str = "", **params: Any) -> Run:
    """Simulate an example to its end or to `until`, optionally with other parameters or another protocol."""
    document = deepcopy(examples.scenario(name))
    if protocol:
        document["protocol"] = {"name": protocol, "params": {}}
    document["protocol"]["params"].update(params)
    run = Run(load_scenario(document))
    run.advance(document["duration_s"] if until is None else until)
    return run


def missing(run: Run) -> list[list[str]]:
    """Return, for each publication, the subscribers that it did not reach."""
    return [sorted(run.network.ids[v] for v in p.missing()) for p in run.publications]


@pytest.mark.parametrize("is_sweep", [False, True])
def test_every_example_file_is_in_the_list_of_examples(is_sweep: bool) -> None:
    folder = examples.SWEEPS_FOLDER if is_sweep else examples.FOLDER
    listed = [f"{entry.name}.json" for entry in examples.listed() if entry.is_sweep == is_sweep]
    assert sorted(listed) == sorted(path.name for path in folder.glob("*.json"))


def test_every_examples_initial_playback_time_is_before_the_end_of_its_scenario() -> None:
    for name in examples.ORDER:
        assert 0 <= examples.from_s(name) < examples.scenario(name)["duration_s"]


@pytest.mark.slow
def test_psvrs_rule_as_printed_in_the_paper_delivers_forty_copies_to_three_subscribers() -> None:
    found = played("end-point").publications[1]
    assert (len(found.delivered), len(found.delivered) + found.duplicates) == (3, 40)
    right = played("end-point", rule="corrected").publications[1]
    assert (len(right.delivered), right.duplicates) == (3, 0)


@pytest.mark.slow
def test_psvrs_algorithm_1_as_printed_in_the_paper_misses_subscribers() -> None:
    run = played("own-channels")
    assert missing(run) == [["a", "b"], ["b"]]
    assert [p.messages for p in run.publications] == [0, 1]
    assert missing(played("own-channels", update="corrected")) == [[], []]


@pytest.mark.parametrize(("update", "heals_s"), [("old-candidates", 59), ("corrected", 47)])
def test_psvrs_algorithm_3_as_printed_restores_a_stale_table_entry_and_heals_later(
    update: str, heals_s: int
) -> None:
    run = played("old-candidate", 51.0, update=update)
    c = run.network.index("c")
    entry = views.inspect(run.simulation, c, "news")["table"]["rows"][1]
    assert (entry["cells"][1], entry["wrong"]) == (("5 (e)", True) if heals_s > 51 else ("3 (a)", False))
    run.advance(70.0)
    assert round(run.since[-1] or 0.0) == heals_s


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "params", "healed_s", "missed"),
    [
        pytest.param("psvr", {}, 14, 12, id="psvr-14-12"),
        pytest.param("psvr2", {}, 6, 0, id="psvr2-6-0"),
        pytest.param("psvr", {"lease_s": 10}, 45, 31, id="long-lease", marks=pytest.mark.long),
        pytest.param(
            "psvr2", VARIANTS[NO_FALLBACK]["params"], 6, 4, id="no-fallback", marks=pytest.mark.long
        ),
    ],
)
def test_after_the_same_fault_psvr_heals_later_and_misses_more_deliveries_than_psvr2(
    protocol: str, params: dict[str, Any], healed_s: int, missed: int
) -> None:
    run = played(f"same-fault-{protocol}", **params)
    assert round(max(since or 0.0 for since in run.since)) == 40 + healed_s
    assert sum(map(len, missing(run))) == missed
    both = [examples.scenario(f"same-fault-{name}") for name in ("psvr", "psvr2")]
    assert len({json.dumps({**x, "name": "", "protocol": {}}) for x in both}) == 1


@pytest.mark.slow
def test_on_the_fan_psvr_needs_19_transmissions_and_the_compared_run_needs_4_like_the_tree() -> None:
    main = load_scenario(examples.scenario("fan"))
    tree = load_scenario(
        examples.scenario("fan") | {"protocol": {"name": "single-tree", "params": {"root": "r"}}}
    )
    runs = [Run(x) for x in (main, *map(main.of, main.compare), tree)]
    for run in runs:
        run.advance(45.0)
        assert missing(run) == [[], []]
    assert [[p.messages for p in run.publications] for run in runs] == [[19, 19], [4, 4], [4, 4]]


@pytest.mark.slow
def test_ringps_needs_13_messages_for_an_example_publication_and_psvr_needs_7() -> None:
    walk = played("ringps-walk").publications[0]
    assert (walk.messages, walk.missing(), walk.duplicates) == (13, set(), 0)
    assert played("psvr-fig4").publications[0].messages == 7


def test_the_shen_protocol_repairs_state_lost_at_one_node_quickly_but_state_lost_at_two_nodes_slowly() -> (
    None
):
    run = played("shen-loss")
    assert missing(run) == [[], [], ["n5"], []]
    wrong = {t: counts[-1] for t, counts in run.samples}
    assert [wrong[t] for t in (25.5, 26.0, 31.0, 45.0, 79.5, 120.0)] == [0, 2, 0, 3, 3, 0]


@pytest.mark.slow
def test_the_flood_example_floods_subscriptions_and_publishes_along_reverse_paths() -> None:
    run = played("flood")
    assert run_report(run)["messages"]["SUB"] == 3 * 64
    assert [(p.messages, len(p.delivered), p.missing()) for p in run.publications] == [
        (15, 3, set()),
        (10, 2, set()),
    ]


@pytest.mark.slow
def test_the_leases_example_repairs_its_routing_tables_within_ten_seconds() -> None:
    run = played("leases")
    assert missing(run) == [[], ["r0-4", "r4-0"], []]
    wrong = {t: counts[-1] for t, counts in run.samples}
    assert [wrong[t] for t in (39.5, 40.0, 50.0, 80.0)] == [0, 72, 0, 0]


@pytest.mark.slow
def test_a_hash_broker_serves_clients_that_move_and_is_replaced_when_it_fails() -> None:
    run = played("hash-brokers")
    assert missing(run) == [[], [], [], []]
    assert [len(p.delivered) for p in run.publications] == [3, 1, 3, 3]
    assert not any(p.duplicates for p in run.publications)
    c7, c9 = map(run.network.index, ("c7", "c9"))
    assert views.inspect(run.simulation, c9)["subscriptions"] == ["room 3, temp 20 – 30"]
    assert views.node_columns(run.simulation)["home"][c7] == run.network.index("r4-4")


@pytest.mark.long
def test_the_spine_protocol_routes_publications_along_a_grid_column_and_then_along_rows() -> None:
    run = played("rows-meet-columns", 60.0)
    found = run.publications
    assert [(p.missing(), p.duplicates) for p in found] == [(set(), 0)] * 3
    assert [p.messages for p in found[:2]] == [5 + 3, 5 + 1 + 3]
    columns, corner = views.node_columns(run.simulation), run.network.index("r0-0")
    assert [columns[f"zone_{edge}"][corner] for edge in ("left", "right", "top", "bottom")] == [
        0,
        2**17,
        0,
        2**17,
    ]
    right, below = map(run.network.index, ("r1-0", "r0-1"))
    assert views.lists(run.simulation)[corner] == [-1, right, -1, below]


@pytest.mark.slow
def test_hash_ring_publications_detour_via_the_rendezvous_node_unless_it_is_the_publisher() -> None:
    run = played("hash-ring")
    assert [(p.messages, p.missing()) for p in run.publications] == [
        (13, set()),
        (7, {run.network.index("r2-3")}),
        (1, set()),
    ]
    place, nodes = (
        views.node_columns(run.simulation)["place"],
        [v for v in range(16) if run.simulation.sim.alive[v]],
    )
    circle = sorted(nodes, key=place.__getitem__)
    assert [views.lists(run.simulation)[v][0] for v in circle] == [*circle[1:], circle[0]]


@pytest.mark.slow
def test_publications_for_an_unreachable_subscriber_are_stored_and_delivered_later() -> None:
    run = played("out-of-reach", 50.0)
    b2, s = map(run.network.index, ("b2", "s"))
    assert views.node_columns(run.simulation)["kept"][b2] == 7
    run.advance(90.0)
    late = [p for p in run.publications if p.out_of_reach]
    assert [(p.out_of_reach, p.missing()) for p in late] == [({s}, set())] * 8
    assert {round(p.delivered[s][0]) for p in late} == {53}


@pytest.mark.long
def test_a_mobile_subscriber_receives_everything_with_phoenix_but_not_with_simple_routing() -> None:
    found = [played("passenger"), played("passenger", protocol="simple-routing", brokers="b*")]
    assert [[len(p.delivered) for p in run.publications] for run in found] == [[2] * 21, [2] * 5 + [1] * 16]


@pytest.mark.long
def test_psvr_delivers_little_while_nodes_move_and_everything_soon_after_they_stop() -> None:
    run = played("psvr-walk")

    def ratio(begin: float, end: float) -> float:
        """Return the delivery ratio of the publications in this time window."""
        found = [p for p in run.publications if begin <= p.t < end]
        return sum(len(p.expected & p.delivered.keys()) for p in found) / sum(len(p.expected) for p in found)

    assert ratio(30, 70) < 0.2
    assert ratio(90, 130) == 1
    assert ratio(140, 180) < 0.2


@pytest.mark.long
def test_in_the_comparison_sweep_every_pubsub_protocol_delivers_exactly_once_until_the_fault() -> None:
    sweep = load_sweep(examples.document("protocols"))
    assert {spec.name for spec in sweep.protocols} == {
        name for name, spec in protocols().items() if "publish" in spec.services and spec.promised.made
    }
    fault_s = sweep.base["events"][0]["t"]
    for point in range(sweep.points):
        smaller = varied(sweep.document(point * sweep.repetitions), {"topology.n": 16})
        run = Run(load_scenario(smaller), trace="none", drawn=False, judged=False)
        run.advance(fault_s)
        assert run.publications
        assert all((p.missing(), p.duplicates) == (set(), 0) for p in run.publications), run.protocol.name
