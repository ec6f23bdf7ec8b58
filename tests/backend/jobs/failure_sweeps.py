"""Runs the engine for frontend/src/sweep/questions/failure.slow.test.ts.

It reads sweep documents from stdin, in which each node fails in turn. For each document, it prints the maps, and the
share of the deliveries that each failure cuts off according to NetworkX.
"""

import json
import sys
from statistics import fmean

import networkx as nx
import numpy as np

from engine import ENGINE_VERSION
from engine.sweeps import load_sweep
from engine.sweeps.failure_losses import COUNTS, failure_maps
from spark_batch.executor.play import Player


def maps_of(sweep, rows):
    """Return the maps along the first axis. `rows` has the COUNTS by run, and None for an unfinished run."""
    rows = rows + [None] * (sweep.runs - len(rows))
    counts = np.array([row or [None] * 3 for row in rows], float).T
    is_finished = np.array([row is not None for row in rows])
    return list(failure_maps(sweep, 0, is_finished, dict(zip(COUNTS, counts, strict=True)), ENGINE_VERSION))


def losses(document):
    """Simulate the sweep, and return its losses as the server does."""
    sweep = load_sweep(document | {"method": "interpreted"})
    rows = [[row[name] for name in COUNTS] for row in map(Player(sweep).row, range(sweep.runs))]
    return {"maps": maps_of(sweep, rows), "of": sweep.runs}


def cut_off(base):
    """Return by node the share of the other nodes' pairs that have no path without it. All publishers publish alike."""
    graph, commands = (
        nx.Graph(base["topology"]["links"]),
        {"publishers": "publish", "subscribers": "subscribe"},
    )
    workload = base.get("workload") or {
        role: {event["node"] for event in base["events"] if event["do"] == command}
        for role, command in commands.items()
    }
    pairs = [(p, s) for p in workload["publishers"] for s in workload["subscribers"] if p != s]

    def share(node):
        rest = nx.restricted_view(graph, [node], [])
        return fmean([not nx.has_path(rest, *pair) for pair in pairs if node not in pair] or [0])

    return {node: share(node) for node in graph}


if __name__ == "__main__":
    json.dump([{"losses": losses(x), "cutOff": cut_off(x["base"])} for x in json.load(sys.stdin)], sys.stdout)
