"""Tests that the run report and a sweep's row agree with an independent recount from the scenario and the trace."""

import random
from collections import Counter
from copy import deepcopy
from functools import cache
from itertools import cycle, pairwise, product
from string import ascii_lowercase

import pytest

from engine.core.trace import COMMAND, as_json
from engine.registry import protocol, protocols
from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.run.measure.costs import LAYERS, costs_of
from engine.run.measure.delivery_states import is_final, is_travelling
from engine.run.measure.metrics import Results
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.run.measure.recount import Recount
from tests.engine.support import document_of, long_unless, publish, slow_unless, subscribe

RADIOS = {
    "ideal": {"kind": "ideal"},
    "unfair": {"kind": "ideal", "order": "random"},
    "measured": {"kind": "measured", "retries": 2},
    "unit-disk": {"kind": "unit-disk"},
    "log-distance": {"kind": "log-distance", "mac": "simple", "tx_dbm": -5.0, "shadowing_db": 1.0},
    "ieee802.15.4": {"kind": "log-distance", "mac": "ieee802.15.4", "tx_dbm": -15.0, "shadowing_db": 1.0},
}
# a - b - c - d     The client c0 is attached to a, and the client c1 to d.
# |   |   |
# e - f - g
NODES = [{"id": node, "x": 20 * (k % 4), "y": 20 * (k // 4)} for k, node in enumerate("abcdefg")]
LINKS = [list(link) for link in ("ab", "bc", "cd", "ef", "fg", "ae", "bf", "cg")]
START_S, END_S = 20, 32
FAULTS = [
    {"t": 21, "do": "fail-link", "link": ["c", "d"]},
    {"t": 22, "do": "fail-node", "node": "f"},
    {"t": 23, "do": "set-loss", "loss": 0.2},
    {"t": 25, "do": "restore-link", "link": ["c", "d"], "oneway": True},
    {"t": 26, "do": "restore-node", "node": "f"},
    {"t": 27, "do": "restore-link", "link": ["c", "d"]},
    {"t": 28, "do": "set-loss", "loss": 0.0},
    {"t": 28, "do": "corrupt", "node": "b", "layer": "*"},
    {"t": 29, "do": "storm", "duration_s": 5, "link_flaps_per_s": 0.5, "crashes_per_s": 0.3, "repair_s": 1},
]
PUBLISHERS = [name for name in protocols() if protocol(name).services]
CONDITIONS = list(product(("heavy", "light"), (True, False)))  # the load, and whether there are faults
USUAL = ("psvr", "hash", "phoenix", "mft", "aodv", "mpl", "managed-flooding")
# Each of these meets a heavy load with faults on one radio, and PSVR meets the other conditions on other radios.
SAMPLE = [(name, radio, *CONDITIONS[0]) for name, radio in zip(USUAL, cycle(RADIOS))]
SAMPLE += [
    ("psvr", radio, *condition) for radio, condition in zip(reversed(RADIOS), CONDITIONS[1:], strict=False)
]


def scenario_of(name, radio, load, faults, seed=1):
    """Return a scenario with publications on two channels and changing subscribers.

    A heavy load has bursts of publications, the last at the very end.
    """
    draw, users, clients = random.Random(seed), [*"abcdefg", "c0", "c1"], {"at": ["a", "d"]}
    if name == "spine":  # it serves only clients
        users, clients = [f"c{k}" for k in range(9)], {"at": "*", "count": 9}
    times = [START_S + 0.3 + k for k in range(11)]
    if load == "heavy":
        times += [t + k / 1000 for t in (START_S, 24.5, END_S - 0.03) for k in range(20)]
    events = [
        *(subscribe(users[k], "x", 10) for k in (0, 3, 5, 6, 8)),
        *(subscribe(users[k], "y", 10) for k in (2, 4, 7)),
        subscribe(users[4], "x", 24.51),
        {"t": 24.51, "do": "unsubscribe", "node": users[6], "channel": "x"},
        subscribe(users[5], "y", 24.51),  # with faults, the node has failed by then
        *(publish(draw.choice(users), t, draw.choice("xxy")) for t in times),
        *(FAULTS if faults else []),
    ]
    links = {"links": LINKS, "quality": [[0.9, 0.8]] * len(LINKS)} if radio == "measured" else {"range_m": 25}
    topology = {"kind": "explicit", "nodes": NODES, **links}
    more = {"radio": RADIOS[radio], "clients": clients, "seed": seed, "link_selection": "off"}
    document = document_of(name, topology, events, END_S, **more)
    # With this radio's long slot, the queues of a heavy load outlast the limit of the report's continuation.
    if (name, radio, load) == ("managed-flooding", "unfair", "heavy"):
        document["protocol"]["params"] = {"slot_s": 0.01}
    return document


def links_of(network):
    """The radio links, and the links between clients and their routers."""
    pairs = [*network.links, *enumerate(network.home)]
    return [(network.ids[v], network.ids[w]) for v, w in pairs if v != w]


def trace_until(run, t):
    """Advance the run to time t, and yield the new trace lines as `ringcast run --trace` would write them."""
    run.advance(t)
    names = [message.name for message in run.protocol.messages]
    for record in run.drain():
        line = as_json(record, run.network.ids, names)
        if record[0] == COMMAND and record[2] < 0:
            line["event"] = run.event(record[2])[1].model_dump(mode="json", by_alias=True)
        yield line


def check_publications(report, counted):
    """Assert that each publication in the report has the recounted subscribers, deliveries and transmissions."""
    for found, p in zip(report["publications"], counted.publications, strict=True):
        assert (found["t"], found["node"]) == (pytest.approx(p.t), p.node)
        assert (set(found["expected"]), set(found["out_of_reach"])) == (p.expected, p.out_of_reach)
        assert {node: first["t"] for node, first in found["delivered"].items()} == pytest.approx(p.arrived)
        assert found["duplicates"] == p.duplicates, found["id"]
        assert 0 <= found["messages"] - p.transmissions <= p.unseen_retries, found["id"]
        for node, first in found["delivered"].items():
            assert first["hops"] in p.hops[node], (found["id"], node)


def check_traffic(report, row, counted):
    """Assert that the messages, drops and bytes in the report and the row agree with the recount."""
    assert Counter(report["messages"]) == counted.messages
    assert Counter(report["dropped"]) == counted.dropped
    assert 0 <= row["all_transmissions"] - counted.transmissions <= counted.unseen_retries
    nodes, total = report["radio_use"]["nodes"], report["radio_use"]["total"]
    for part, column in (("publication", "bytes_for.publications"), ("upkeep", "bytes_for.upkeep")):
        for node, size in zip(nodes["node"], nodes[f"{part}_bytes"], strict=True):
            assert counted.least_bytes[node, part] <= size <= counted.most_bytes[node, part], (node, part)
        assert row[column] == total[f"{part}_bytes"] == sum(nodes[f"{part}_bytes"])
    assert row["bytes"] == total["bytes"] == total["publication_bytes"] + total["upkeep_bytes"]


def check_costs(run, row, counted):
    """Assert that each type of message has the recounted bytes, and that the layers add up to the row's totals."""
    costs, found = costs_of(Results(run)), Counter()
    for cost in costs:
        found[cost.message, "publication" if cost.layer == "publications" else "upkeep"] += cost.bytes
    for key in found | counted.most_by_message:
        assert counted.least_by_message[key] <= found[key] <= counted.most_by_message[key], key
    assert sum(row[f"bytes_for.{layer}"] for layer in LAYERS) == found.total() == row["bytes"]
    assert sum(cost.transmissions for cost in costs) == row["all_transmissions"]


def sums(publications, end_s, pick):
    """The sums of a row over these publications. `pick` chooses among the possible hops and transmissions."""
    received = [(p, node) for p in publications for node in p.arrived.keys() & (p.expected | p.out_of_reach)]
    hops = [pick(p.hops[node]) for p, node in received]
    return {
        "publications": len(publications),
        "expected": sum(len(p.expected) for p in publications),
        "out_of_reach": sum(len(p.out_of_reach) for p in publications),
        "subscribed": sum(len(p.expected | p.out_of_reach) for p in publications),
        "delivered": sum(node in p.expected for p, node in received),
        "after_end": sum(node in p.expected and p.arrived[node] > end_s for p, node in received),
        "received": len(received),
        "duplicates": sum(p.duplicates for p in publications),
        "transmissions": sum(pick(p.transmissions, p.transmissions + p.unseen_retries) for p in publications),
        "hops": sum(hops),
        "most_hops": max(hops),
        "total_delay_s": sum(p.arrived[node] - p.t for p, node in received),
    }


def check_sums(delivery, row, at_end, later, *, has_stored):
    """Assert that the totals and ratios in the report's `delivery` and in the row agree with the recount.

    `at_end` and `later` are the recounted publications at the end of the run, and when nothing is in transit any more.
    """
    away, end_s = delivery["out_of_reach"], row["end_s"]
    last = sums(later, end_s, max)
    # The delivery accounting does not wait for a store that delivers nothing, so stored copies may be sent after it ends.
    least = sums(at_end if has_stored or delivery["kept"] or away["kept"] else later, end_s, min)
    found = row | {"after_end": delivery["after_end"], "total_delay_s": row["delay_s"] * row["received"]}
    for name in least:
        assert least[name] - 1e-6 <= found[name] <= last[name] + 1e-6, name

    assert all(row[name] == delivery[name] for name in delivery.keys() - {"out_of_reach", "after_end"})
    assert (away["pairs"], away["delivered"]) == (row["out_of_reach"], row["received"] - row["delivered"])
    for states, pairs, arrive in (
        (delivery, row["expected"], last["delivered"]),
        (away, row["out_of_reach"], last["received"] - last["delivered"]),
    ):
        assert (states["delivered"] + states["kept"] + states["missed"], states["on_its_way"]) == (pairs, 0)
        assert arrive <= states["delivered"] + states["kept"], "a missed pair has arrived after all"
    assert row["delivery_ratio"] == row["delivered"] / row["expected"]
    assert row["delivery_of_published"] == row["received"] / row["subscribed"]
    assert row["hops_per_delivery"] == row["hops"] / row["received"]
    assert row["transmissions_per_delivery"] == row["transmissions"] / row["received"]


def compare(document, engine="interpreted"):
    """Compares the numbers of a scenario with the recount, and returns how often each kind of outcome occurred."""
    run = Run(load_scenario(document), trace="all", engine=engine, judged=False)
    end_s = document["duration_s"]
    counted = Recount(document, run.network.ids, links_of(run.network)).read(trace_until(run, end_s))
    report, row = run_report(run), with_ratios(play_one(document, {}, engine, judged=False))
    assert row["digest"] == report["digest"]
    check_publications(report, counted)
    check_traffic(report, row, counted)
    check_costs(run, row, counted)

    at_end = deepcopy(counted.publications)
    has_stored = not report["delivery"]["unfinished"] and any(
        not is_final(run, p) and not is_travelling(run, p) for p in run.publications
    )
    holds_copies = run.protocol.overlays.keys() & {"queue", "store"} or run.protocol.objects
    wait_s = 960 if run.protocol.name == "managed-flooding" else 60 if holds_copies else 5
    counted.read(trace_until(run, end_s + wait_s))
    check_sums(report["delivery"], row, at_end, counted.publications, has_stored=has_stored)
    assert row["delivered"] > 0
    assert report["reach"] == row["delivery_of_published"]
    return Counter(
        {name: row[name] for name in ("delivered", "missed", "kept", "duplicates", "out_of_reach")},
        after_end=report["delivery"]["after_end"],
        uncertain_hops=sum(len(hops) > 1 for p in counted.publications for hops in p.hops.values()),
    )


@cache
def compare_case(case):
    """Run `compare` on the scenario for a (protocol, radio, load, faults) case, and cache the result."""
    return compare(scenario_of(*case))


def explicit(links):
    """Return an explicit topology with these links, each given as a pair of node ids."""
    return {
        "kind": "explicit",
        "nodes": [{"id": node} for node in sorted({node for link in links for node in link})],
        "links": [list(link) for link in links],
    }


def test_the_independent_trace_recount_gives_the_known_counts_for_a_flood_on_a_line():
    events = [subscribe("c"), subscribe("d"), {"t": 4, "do": "fail-node", "node": "d"}, publish("a", 5)]
    document = document_of("flooding", explicit(["ab", "bc", "cd"]), events, 6)
    run = Run(load_scenario(document), trace="all")
    counted = Recount(document, run.network.ids, links_of(run.network)).read(trace_until(run, 6))
    (p,) = counted.publications
    assert (p.expected, p.out_of_reach, p.arrived, p.hops) == ({"c"}, {"d"}, {"c": 5.02}, {"c": {2}})
    assert (p.transmissions, p.duplicates) == (3, 0)
    assert counted.least_bytes["b", "publication"] == counted.most_bytes["b", "publication"] == 43


@pytest.mark.parametrize("case", [("flooding", "unit-disk"), ("hash", "measured")], ids="-".join)
def test_metrics_of_a_light_load_with_faults_match_an_independent_recount_of_the_trace(case):
    found = compare_case((*case, "light", True))
    assert found["missed"] > 0
    assert found["out_of_reach"] > 0


@pytest.mark.slow
@pytest.mark.parametrize(
    "case",
    [
        long_unless(case in SAMPLE, case)
        for case in product(PUBLISHERS, RADIOS, ("light", "heavy"), (False, True))
    ],
    ids=lambda case: "-".join((*case[:3], "faults" if case[3] else "intact")),
)
def test_report_and_sweep_row_agree_with_an_independent_recount_of_the_trace(case):
    *_, faults = case
    assert (compare_case(case)["out_of_reach"] > 0) == faults


@pytest.mark.slow
def test_the_scenarios_for_the_trace_recount_cover_every_radio_load_and_delivery_outcome():
    assert {case[1] for case in SAMPLE} == set(RADIOS)
    assert {case[2:] for case in SAMPLE} == set(CONDITIONS)
    found = sum((compare_case(case) for case in SAMPLE), Counter())
    assert all(found[name] > 0 for name in ("missed", "kept", "out_of_reach", "after_end")), found
    assert found["uncertain_hops"] < found["delivered"] / 100


@pytest.mark.long
def test_the_trace_recount_is_certain_of_the_hops_in_99_percent_of_the_deliveries_of_all_cases():
    cases = product(PUBLISHERS, RADIOS, ("light", "heavy"), (False, True))
    found = sum(map(compare_case, cases), Counter())
    assert found["uncertain_hops"] < found["delivered"] / 100


@pytest.mark.slow
def test_reported_duplicates_match_an_independent_recount_of_the_trace():
    document = scenario_of("flooding", "ideal", "light", False)
    document["protocol"]["params"] = {"memory": 2}
    document["events"] += [publish(node, 25, "x") for node in "adg"]
    assert compare(document)["duplicates"] > 0


@pytest.mark.slow
def test_reported_bytes_of_fragmented_frames_match_an_independent_recount_of_the_trace():
    document = scenario_of("single-tree", "ieee802.15.4", "light", True)
    compare(document | {"radio": document["radio"] | {"payload_bytes": 200}})


@pytest.mark.slow
@pytest.mark.parametrize(
    "case", [("psvr", "ideal"), ("psvr", "ieee802.15.4"), ("hash", "ideal")], ids="-".join
)
def test_the_compiled_engines_metrics_match_an_independent_recount_of_the_trace(case):
    assert compare(scenario_of(*case, "heavy", True), "compiled")["after_end"] > 0


ENGINES = [slow_unless(engine == "interpreted", engine) for engine in ("interpreted", "compiled")]


def detour():
    """Return an AODV scenario in which the copy for e passes a after two hops, and the copy for a detours over u and v."""
    held = {"t": 3.005, "do": "delay-message", "from": "p", "to": "m", "message": "DATA", "by_s": 0.1}
    failed = {"t": 3.05, "do": "fail-link", "link": ["p", "m"]}
    events = [subscribe("a"), subscribe("e"), publish("p", 1), publish("p", 3), held, failed]
    return document_of("aodv", explicit(["pm", "ma", "ae", "pu", "uv", "va"]), events, 5)


@pytest.mark.parametrize("engine", ENGINES)
def test_the_hop_count_of_a_delivery_ignores_copies_for_other_subscribers(engine):
    compare(detour(), engine)


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_the_hop_count_of_a_publication_survives_a_snapshot_or_engine_switch_after_any_event(engine):
    run = Run(load_scenario(detour()), engine=engine, judged=False)
    run.advance(3)
    a, e = map(run.network.ids.index, "ae")
    while run.publications[1].missing():
        switched = run.copy()
        switched.leave_compiled()
        for other in (switched, run.copy(), Run.resume(run.snapshot())):
            other.advance(5)
            assert {v: hops for v, (_, hops) in other.publications[1].delivered.items()} == {a: 3, e: 3}
        run.step_event()
    assert run.now > 3.1


@pytest.mark.slow
@pytest.mark.parametrize("radio", [long_unless(x == "measured", x) for x in ("measured", "ieee802.15.4")])
def test_both_engines_count_the_same_hops_for_copies_that_are_corrupted_in_flight(radio):
    document = scenario_of("aodv", radio, "heavy", True)
    document["events"] += [{"t": t, "do": "corrupt-messages", "share": 0.5} for t in (20.025, 24.525)]
    runs = [Run(load_scenario(document), engine=x, judged=False) for x in ("interpreted", "compiled")]
    for t in (20.03, 24.53, END_S):
        for run in runs:
            run.advance(t)
        interpreted, compiled = (run.snapshot()["simulation"] for run in runs)
        assert all(interpreted[part] == compiled[part] for part in ("books", "frames", "copy_hops"))
    assert len(compiled["copy_hops"]) > 100


def test_all_transmissions_of_a_flood_count_even_after_its_subscriber_is_reached():
    line = explicit(list(pairwise(ascii_lowercase)))
    compare(document_of("flooding", line, [subscribe("b"), publish("a", 3)], 3.005))
