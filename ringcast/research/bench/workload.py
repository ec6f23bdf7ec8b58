"""Defines the beacon workload, and generates the networks that all contenders use.

The workload is the tree layer alone: about once a second, every node chooses its parent and sends its root and distance to
all neighbours, over links of 10 ms. An event is one timer or one reception.
"""

from collections.abc import Sequence
from typing import Annotated, Any, NamedTuple

import networkx as nx

from engine.core.declare import Column, Input, Layer, ProtocolSpec, Table
from engine.layers.spanning_tree import SPANNING_TREE

DELAY_S = 0.01
DEGREE = 8
SEED = 1


class FixedNeighbourhood(NamedTuple):
    """A neighbourhood that never changes: every link is used."""

    degree: Annotated[Column[int], Input()]
    peer: Annotated[Table[int], "slot", Input()]
    up: Annotated[Table[int], "slot", Input(start=1)]


TREE_ALONE = ProtocolSpec(
    name="tree-alone",
    title="Tree alone",
    summary="",
    source="",
    layers=(Layer("links", "hood", "Links", "", FixedNeighbourhood, {}, {}), SPANNING_TREE),
    stabilises=True,
)


def network(n: int, degree: float, seed: int) -> list[list[int]]:
    """Return the adjacency lists of a connected random graph with n nodes and this mean degree."""
    while True:
        graph = nx.fast_gnp_random_graph(n, degree / (n - 1), seed=seed)
        if nx.is_connected(graph):
            return [sorted(graph[v]) for v in range(n)]
        # The graph is not connected, so try another seed.
        seed += 1000


def connect(sim: Any, peers: Sequence[Sequence[int]]) -> None:
    """Set the neighbours of every node of an interpreted or compiled simulator."""
    for v, row in enumerate(peers):
        sim.st.hood.degree[v] = len(row)
        sim.st.hood.peer[v][:] = row
