"""Tests the judge of source trees against a plain breadth-first search from every source."""

from typing import Any

import pytest

from engine.core.declare import NONE
from engine.protocols.source_trees import judge
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of


def judged(truth: Any, st: Any) -> list[int]:
    """Return the number of incorrect entries at each node, according to the protocol's judge."""
    wrong = [0] * st.env.n
    judge(st, truth, wrong)
    return wrong


def wrong_entries(up: list[list[int]], st: Any) -> list[int]:
    """Return the number of incorrect entries at each node, computed independently from the definition."""
    n, peer, trees = st.env.n, st.hood.peer, st.pubsub
    wrong = [0] * n
    behind = [[[0] * n for _ in row] for row in peer]
    for s in range(n):
        dist, order = {s: 0}, [s]
        for v in order:
            for j, w in enumerate(peer[v]):
                if up[v][j] and w not in dist:
                    dist[w] = dist[v] + 1
                    order.append(w)
        wants = list(trees.wants)
        for v in reversed(order):
            nearer = (j for j, w in enumerate(peer[v]) if up[v][j] and dist[w] == dist[v] - 1)
            parent = next(nearer, NONE)
            wrong[v] += trees.parent[v][s] != parent
            if parent != NONE:
                w = peer[v][parent]
                behind[w][peer[w].index(v)][s] = wants[v]
                wants[w] |= wants[v]
        for v in range(n):
            wrong[v] += trees.dist[v][s] != dist.get(v, NONE)
            wrong[v] += v not in dist and trees.parent[v][s] != NONE
    for v in range(n):
        for used, row, right in zip(up[v], trees.behind[v], behind[v], strict=True):
            wrong[v] += used and sum(x != y for x, y in zip(row, right, strict=True))
    return wrong


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_the_state_check_of_source_trees_agrees_with_a_bfs_and_caches_trees_across_subscriptions(
    seed: int,
) -> None:
    topology = {"kind": "geometric", "n": 30, "mean_degree": 5}
    run = Run(load_scenario(document_of("source-trees", topology, [], 60, seed=seed)))
    ids = run.network.ids
    run.command({"do": "fail-node", "node": ids[seed]})
    run.command({"do": "fail-link", "link": [ids[x] for x in run.network.links[seed]]})
    truth, st = run.simulation.truth(), run.simulation.sim.st
    trees = truth.pubsub.dist
    steps = [("subscribe", 5, "a"), ("subscribe", 9, "a"), ("subscribe", 5, "b"), ("unsubscribe", 5, "a")]
    for do, v, channel in [*steps, ("unsubscribe", 9, "a"), ("unsubscribe", 5, "b")]:
        run.command({"do": do, "node": ids[v], "channel": channel})
        assert judged(truth, st) == wrong_entries(truth.up, st)
        run.advance(run.now + 2.0)
        assert judged(truth, st) == wrong_entries(truth.up, st)
        assert truth.pubsub.dist is trees
    run.command({"do": "corrupt", "node": "*", "layer": "pubsub"})
    assert judged(truth, st) == wrong_entries(truth.up, st)
    assert run.simulation.truth() is truth
