"""Tests the metric `cut_off`: the pairs out of reach whose subscriber was working."""

import json

import networkx as nx
import pytest

from engine.run.batch import play_one
from engine.run.run import Run
from tests.engine.run.measure.metric_cases import row_of
from tests.engine.support import document_of, play, publish, subscribe

# Two cycles that are joined by a bridge, a tail, and a pair of nodes that has never been connected to the others
GRAPH = nx.Graph(["ab", "bc", "ca", "cd", "de", "ef", "fg", "gd", "gh", "hi", "xy"])
TOPOLOGY = {"kind": "explicit", "nodes": [{"id": v} for v in GRAPH], "links": [list(x) for x in GRAPH.edges]}
SUBSCRIBERS = "abdfiy"


def failing(node, publishers, protocol="flooding", topology=TOPOLOGY, subscribers=SUBSCRIBERS, at=20):
    """Return a scenario in which the node fails, and each publisher publishes at 21 s."""
    events = [*(subscribe(v, t=10) for v in subscribers), *(publish(v, 21) for v in publishers)]
    return document_of(protocol, topology, [*events, {"t": at, "do": "fail-node", "node": node}], 22)


def counts(document, engine="interpreted"):
    row = play_one(document, {}, engine, judged=False, metrics=["cut_off"])
    return row["cut_off"], row["expected"], row["delivered"]


@pytest.mark.parametrize("engine", ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)])
@pytest.mark.parametrize("publishers", ["a", "agx"])
def test_the_pairs_cut_off_are_those_without_a_path_and_flooding_loses_nothing_else(engine, publishers):
    for node in GRAPH:
        rest = nx.restricted_view(GRAPH, [node], [])
        paths = [
            nx.has_path(rest, p, s) for p in publishers for s in SUBSCRIBERS if node not in (p, s) and p != s
        ]
        reachable = paths.count(True)
        assert counts(failing(node, publishers), engine) == (paths.count(False), reachable, reachable), node


def test_a_publication_that_is_in_flight_at_the_failure_is_missed_and_not_cut_off():
    # The copy is on its way to c. Behind c are d, f and i, whereas y was never reachable.
    assert counts(failing("c", "a", at=21.001)) == (1, 4, 1)


def test_the_clients_of_a_failed_router_are_cut_off_but_a_failed_client_is_not():
    def with_clients(node):
        document = failing(node, ["c0"], "simple-routing", {"kind": "ring", "n": 3}, ["c1", "c2"])
        return counts(document | {"clients": {"at": ["0", "1", "2"]}})[:2]

    assert [with_clients(node) for node in ("1", "c1", "0", "c0")] == [(1, 1), (0, 1), (2, 0), (0, 0)]


def test_a_snapshot_keeps_the_count():
    snapshot = json.loads(json.dumps(play(failing("d", "a")).snapshot()))
    assert row_of(Run.resume(snapshot))["cut_off"] == 3  # f, i and y, but not d itself
