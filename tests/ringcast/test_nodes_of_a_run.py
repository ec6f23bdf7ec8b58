"""Tests that a node from a finished run means the node of its name, whatever its index is."""

import networkx as nx
import pytest

import ringcast
from ringcast import NodeId, Protocol


class Rooted(Protocol):
    sink: NodeId = ""
    muted: frozenset[NodeId] = frozenset()

    def publish(self, p):
        pass


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize("labels", [[1, 2, 3, 4], [3, 2, 1, 0], list("ABCD")])
def test_a_node_of_a_run_finds_its_state_and_names_itself_in_the_next_run(labels):
    def run(sink, muted):
        protocol = {"name": Rooted, "params": {"sink": sink, "muted": muted}}
        events = [{"t": 0, "do": "subscribe", "node": sink, "channel": "x"}]
        return ringcast.run(nx.path_graph(labels), protocol=protocol, events=events, duration_s=1)

    first = run(labels[1], set(labels[2:]))
    state = first.nodes[labels[0]]
    assert state.sink in first.nodes
    assert first.nodes[state.sink] is first.nodes.get(state.sink) is first.nodes[labels[1]]
    assert run(state.sink, state.muted).report["scenario"] == first.report["scenario"]
