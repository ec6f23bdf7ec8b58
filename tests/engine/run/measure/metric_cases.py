"""Generates seeded scenarios with one lasting fault and a quiet end, for the tests that compare all metrics."""

import random

import networkx as nx

from engine.run.batch import results
from engine.run.measure.columns import with_ratios
from engine.run.measure.metrics import METRICS
from tests.engine.deliveries_under_faults import PUBLISHING
from tests.engine.support import long_unless, publish, slow_unless, subscribe

FAULT_S, QUIET_S, END_S = 45.0, 100.0, 120.0
"""A node fails at FAULT_S. By QUIET_S, the protocols that can recover have done so, and no publication is on its way."""

CASES = [slow_unless(name == "flooding", (name, k)) for k, name in enumerate(PUBLISHING)]
CASES += [long_unless(False, (name, seed)) for name in PUBLISHING for seed in (100, 101, 102)]


def document(protocol, seed):
    """Return a scenario on a ring with random chords, in which the node of the event `fail-node` stays off."""
    dice = random.Random(seed)
    n = dice.randint(5, 7)
    graph = nx.cycle_graph(n)
    graph.add_edges_from(dice.sample(range(n), 2) for _ in range(2))
    ids = [f"n{v}" for v in graph]
    victim, publisher, *subscribers = dice.sample(ids, 5)
    times = [FAULT_S - 4.3, FAULT_S + dice.uniform(0, 1), FAULT_S + dice.uniform(1, 9), FAULT_S + 35]
    events = [
        *(subscribe(v, t=dice.choice((0, 8.5))) for v in subscribers),
        *(publish(publisher, round(t, 3)) for t in times),
        {"t": FAULT_S, "do": "fail-node", "node": victim},
    ]
    return {
        "version": 1,
        "seed": seed,
        "topology": {
            "kind": "explicit",
            "nodes": [{"id": v, "x": 10 * (k % 3), "y": 10 * (k // 3)} for k, v in enumerate(ids)],
            "links": [[ids[a], ids[b]] for a, b in graph.edges],
        },
        "radio": {"kind": "ideal", "delay_s": dice.choice((0.01, 0.05))},
        "protocol": {"name": protocol},
        "events": sorted(events, key=lambda event: event["t"]),
        "warmup_s": dice.choice((0, 42)),
        "duration_s": END_S,
    }


def row_of(run):
    """Return the run's row in a sweep that asks for every metric."""
    return with_ratios(results(run, [*(metric.name for metric in METRICS), "delay_s.p95"]))
