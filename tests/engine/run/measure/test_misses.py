"""Compares the count of a fault's misses with a model that reads only the trace, the links and the judges' samples."""

from collections import Counter
from math import inf
from random import Random

import networkx as nx
import pytest

from engine.core.trace import DELIVER, DROP, RECV, SEND
from engine.run.measure.live_metrics import live_metrics
from engine.run.measure.misses import has_misses, misses_of, recent_misses, subscription_misses_of
from engine.run.report import run_report
from tests.engine.support import document_of, long_unless, play, publish, scenario, subscribe

FAULT_S, END_S, HOP_S = 25.03, 60.0, 0.1
LINE = {"kind": "line", "n": 3}


def random_case(seed):
    """Return a grid whose link or node fails while publications are in flight, and the graph that remains."""
    random = Random(seed)
    graph = nx.relabel_nodes(nx.grid_2d_graph(3, 3), lambda at: 3 * at[0] + at[1])
    publisher, *subscribers, victim = random.sample(range(9), 6)
    times = sorted(round(FAULT_S + random.uniform(*span), 3) for span in [(-0.4, 0)] * 3 + [(-4, 25)] * 14)
    if random.random() < 0.5:
        fault = {"do": "fail-node", "node": str(victim)}
        graph.remove_node(victim)
    else:
        link = random.choice(sorted(graph.edges))
        fault = {"do": "fail-link", "link": list(map(str, link))}
        graph.remove_edge(*link)
    events = [*(subscribe(str(v)) for v in subscribers), *(publish(str(publisher), t) for t in times)]
    events.append({"t": FAULT_S, **fault})
    grid, radio = {"kind": "grid", "rows": 3, "cols": 3}, {"delay_s": HOP_S, "loss": (0, 0.03)[seed % 2]}
    protocol = random.choice(["psvr", "single-tree", "flooding"])
    if protocol == "psvr":
        document = scenario(grid, events, END_S, radio=radio, seed=seed)
    else:
        document = document_of(protocol, grid, events, END_S, radio=radio, seed=seed)
    reachable = nx.node_connected_component(graph, publisher).intersection(subscribers)
    return document, [(t, set(subscribers) if t < FAULT_S else reachable) for t in times]


def modelled(published, trace, now, healed_s):
    """Count the deliveries by state. These protocols store nothing, so a publication lasts until its last frame lands."""
    carried = {r[2]: r[7].publication for r in trace if r[0] == SEND and hasattr(r[7], "publication")}
    arrivals = {(r[5], r[3]): r[1] for r in reversed(trace) if r[0] == DELIVER}
    landed_s = {carried[r[2]]: r[1] for r in trace if r[0] in (RECV, DROP) and r[2] in carried}
    found = Counter()
    for number, (t, subscribers) in enumerate(published, 1):
        over_s = landed_s.get(number, t)
        for v in subscribers if t <= now else ():
            arrival_s = arrivals.get((number, v), inf)
            state = "arrived" if arrival_s <= now else "pending" if over_s > now else "missed"
            if t >= healed_s:
                found["later"] += state == "missed"
            elif t >= FAULT_S or min(over_s, arrival_s) > FAULT_S:
                found[state] += 1
                found["earlier"] += t < FAULT_S and state == "missed"
    return found


@pytest.mark.slow
@pytest.mark.parametrize("first", [long_unless(k == 0, k) for k in range(0, 300, 20)])
def test_the_count_equals_the_model_at_every_moment_and_in_the_comparison_and_the_report(first):
    seen = Counter()
    for seed in range(first, first + 20):
        document, published = random_case(seed)
        run, shown = play(document, 0), []
        for now in sorted({*(max(t, FAULT_S) + 0.1505 for t, _ in published), END_S}):
            run.advance(now)
            healing = live_metrics(run)["healings"][-1]
            healed_s = FAULT_S + healing["seconds"] if healing["healed"] else inf
            shown.append((now, healed_s, misses_of(run), healing["missed"]))
        trace = run.drain()
        for now, healed_s, misses, compared in shown:
            model = modelled(published, trace, now, healed_s)
            counted = {**misses["total"], "earlier": misses["earlier"]["missed"], "later": misses["later"]}
            assert counted.pop("expected") == model["arrived"] + model["missed"] + model["pending"], seed
            assert counted == {name: model[name] for name in counted}, (seed, now)
            assert compared == model["missed"]
            assert (misses["last"] is None) == (model["missed"] + model["later"] == 0)
            seen += model
        assert run_report(run)["stabilisation"]["healing"]["missed"] == model["missed"], seed
    assert seen.keys() == {"arrived", "pending", "missed", "earlier", "later"}


def test_a_protocol_without_a_judge_also_counts_the_publication_in_flight():
    cut = {"t": 20.1, "do": "fail-link", "link": ["1", "2"]}
    events = [subscribe("2"), publish("0", 15), publish("0", 20), cut]
    run = play(document_of("aodv", LINE, events, 90, radio={"delay_s": 0.2}))
    assert not run.layers
    assert [len(p.delivered) for p in run.publications] == [1, 0]
    assert misses_of(run)["total"] == {"expected": 1, "arrived": 0, "missed": 1, "pending": 0}


def test_a_later_subscription_has_a_count_of_its_own():
    """The SUB needs two hops, so the publication that follows it at once finds no route."""
    run = play(scenario(LINE, [subscribe("2", t=20), publish("0", 20.01)], 25), 19)
    assert subscription_misses_of(run) is None
    run.advance(25)
    misses = subscription_misses_of(run)
    assert (misses["total"]["missed"], misses["last"]) == (1, {"number": 1, "t": 20.01})
    assert (misses_of(run)["total"]["missed"], misses_of(run)["later"]) == (0, 1)


@pytest.mark.parametrize(("warmup_s", "is_counted"), [(0, True), (11, False)])
def test_a_repair_is_named_and_the_misses_of_its_fault_stay_known(warmup_s, is_counted):
    events = [subscribe("2"), publish("0", 10)]
    events += [
        {"t": t, "do": do, "link": ["1", "2"]} for t, do in ((10.1, "fail-link"), (80, "restore-link"))
    ]
    run = play(document_of("flooding", LINE, events, 90, radio={"delay_s": 0.2}, warmup_s=warmup_s), 10.05)
    assert not has_misses(run)
    for t, is_repair in ((79, None), (81, True)):
        run.advance(t)
        assert (misses_of(run).get("is_repair"), has_misses(run)) == (is_repair, is_counted)


def test_a_miss_is_recent_for_a_minute():
    cut = {"t": 10.1, "do": "fail-link", "link": ["1", "2"]}
    events = [subscribe("2"), publish("0", 10), cut]
    run, counts = play(document_of("flooding", LINE, events, 70, radio={"delay_s": 0.2}), 0), []
    for t in (10.05, 11, 69.9, 70):
        run.advance(t)
        counts.append(recent_misses(run))
    assert counts == [0, 1, 1, 0]
