"""Generates the networks and requests of the SPINE paper: 64 routers at random positions, and strings of characters.

A subscription wants one character, or in Fig. 11 several attributes with a character each. A publication is a string, and
matches if it contains the character.
"""

from collections.abc import Mapping, Sequence
from math import cos, pi, sin
from typing import Any

lazy import networkx as nx

from engine.core.rng import Stream
from engine.networks.network import Network
from ringcast.research.figures.mesh_runs import GAP_S, Case, Columns, System, messages, play
from ringcast.research.figures.radio_runs import network_of

NODES, SIDE_M = 64, 700.0
SCATTERED = {"kind": "geometric", "n": NODES, "range_m": 250.0, "side_m": SIDE_M}
CHARACTERS = 96
SUBSCRIBERS = 45

MANY = {"renewal": "never", "remembered": 200}  # so many publications are on their way at once
SYSTEMS = {
    "sf": System("sf", 15.0, {}),
    "spine": System("spine", 20.0, {**MANY, "zones": "joined"}),
    "rb": System("rb", 40.0, MANY),
}


def several(draw: Stream, count: int, among: int) -> list[int]:
    """Draw `count` distinct random numbers below `among`."""
    remaining = list(range(among))
    return [remaining.pop(draw.below(len(remaining))) for _ in range(count)]


def requests(
    seed: int,
    each: int,
    publications: int = 0,
    *,
    subscribers: int = SUBSCRIBERS,
    attributes: int = 1,
    length: int = 1,
) -> Case:
    """Return a test case with random subscriptions and publications, in the SPINE paper's model of character strings.

    Every subscriber has `each` filters with `attributes` attributes. Random nodes publish strings of `length` characters.
    """
    draw = Stream(seed, "strings")
    events: list[dict[str, Any]] = []
    for _ in range(publications):
        # A character is one of `CHARACTERS` symbols, and is written as "seed.number".
        text = [f"{seed}.{k}" for k in several(draw, length, CHARACTERS)]
        publish = {"t": GAP_S, "do": "publish", "node": str(draw.below(NODES)), "content": {"text0": text}}
        events.append(publish)
    for node in several(draw, subscribers, NODES):
        # The filters of one subscriber differ in the character of their first attribute.
        for first in several(draw, each, CHARACTERS):
            characters = [first, *(draw.below(CHARACTERS) for _ in range(attributes - 1))]
            content = {f"text{k}": f"{seed}.{x}" for k, x in enumerate(characters)}
            events.append({"t": 0.0, "do": "subscribe", "node": str(node), "content": content})
    return Case(SCATTERED, events)


def costs(
    systems: Mapping[str, System], cases: Sequence[Case], shape: str
) -> dict[tuple[str, str], list[int]]:
    """Simulate the cases with each protocol, and count the messages of the `shape` "subscription" or "publication".

    The keys are (protocol, "overlay") for messages between peers, and (protocol, "underlay") for hops between routers.
    """
    counts = {}
    for name, system in systems.items():
        columns: Columns = play(system, cases)
        for part in ("overlay", "underlay"):
            counts[name, part] = messages(system, columns, shape, part)
    return counts


# --- other networks with the same links


def network(seed: int) -> Network:
    """The network that a run with this seed has."""
    return network_of(
        {"version": 1, "seed": seed, "topology": SCATTERED, "protocol": {"name": "sf"}, "duration_s": 1}
    )


def written_down(x: Sequence[float], y: Sequence[float], links: Sequence[tuple[int, int]]) -> dict[str, Any]:
    """Return an explicit topology with these coordinates and links."""
    nodes = [{"id": str(v), "x": a, "y": b} for v, (a, b) in enumerate(zip(x, y, strict=True))]
    return {"kind": "explicit", "nodes": nodes, "links": [[str(a), str(b)] for a, b in links]}


def shortest_tree(seed: int) -> dict[str, Any]:
    """The network of a seed with the links of its minimum spanning tree only."""
    graph = network(seed)
    weighted: nx.Graph[int] = nx.Graph()
    weighted.add_weighted_edges_from(
        (a, b, (graph.x[a] - graph.x[b]) ** 2 + (graph.y[a] - graph.y[b]) ** 2) for a, b in graph.links
    )
    links = nx.minimum_spanning_edges(weighted, algorithm="prim", data=False)
    return written_down(graph.x, graph.y, [(min(link), max(link)) for link in links])


def misplaced(seed: int, *, peers: float = 1.0, by: float | None = None) -> dict[str, Any]:
    """Return the network of a seed with wrong coordinates for the share `peers` of its nodes. They are random, or off by
    the share `by` of the area's side.
    """
    original, draw = network(seed), Stream(seed, "places")
    x, y = list(original.x), list(original.y)
    for v in several(draw, round(peers * original.n), original.n):
        if by is None:
            x[v], y[v] = draw.uniform() * SIDE_M, draw.uniform() * SIDE_M
        else:
            # Move the node in a random direction, but keep it inside the area.
            angle = 2 * pi * draw.uniform()
            x[v] = min(max(x[v] + by * SIDE_M * cos(angle), 0.0), SIDE_M)
            y[v] = min(max(y[v] + by * SIDE_M * sin(angle), 0.0), SIDE_M)
    return written_down(x, y, original.links)
