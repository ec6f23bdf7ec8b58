"""Runs the engine for frontend/src/sweep/questions/failure.slow.test.ts.

It reads sweep documents from stdin, in which each node fails in turn. For each document, it prints the runs, and the
share of the deliveries that each failure cuts off according to NetworkX.
"""

import json
import sys
from statistics import fmean

import networkx as nx

from engine.sweeps import load_sweep
from spark_batch.executor.play import Player

COUNTS = ("expected", "delivered", "cut_off")


def runs(document):
    """Simulate the sweep, and return its runs as the map's model takes them."""
    sweep = load_sweep(document | {"method": "interpreted"})
    rows = map(Player(sweep).row, range(sweep.runs))
    return [
        {name: row[name] for name in ("run", "point", "seed")}
        | {"counts": {name: row[name] for name in COUNTS}}
        for row in rows
    ]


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
    json.dump([{"runs": runs(x), "cutOff": cut_off(x["base"])} for x in json.load(sys.stdin)], sys.stdout)
