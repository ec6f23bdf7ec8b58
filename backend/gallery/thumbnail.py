"""Computes the small picture of a card: a network or its virtual ring, with the transmissions of one publication."""

from collections.abc import Iterable, Mapping, Sequence
from math import cos, sin, tau
from typing import Literal

from pydantic import BaseModel, Field

from backend.picture import marks_of, role_of
from engine.core.declare import NONE
from engine.run import views
from engine.run.air.types import Air
from engine.run.intervals.types import Intervals
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.scenario.scenario import Scenario

SIZE = 500
"""Coordinates are whole numbers up to this size, which keeps the stored pictures small."""
MOST_NODES = 300
"""A larger network takes too long to lay out, and its nodes could not be told apart on a card."""

Symbol = Literal[
    "forwards",
    "subscriber",
    "broker",
    "special",
    "publisher",
    "publisher-subscriber",
    "delivered",
    "missed",
    "wrong",
    "failed",
]
Pair = tuple[int, int]


class ThumbnailFlood(BaseModel):
    """The broadcasts of a publication. Each list of arrows holds the sender and the receiver of each arrow in turn."""

    senders: list[int]
    copies: list[int] = Field(default_factory=list, description="the arrows of the nodes' first copies")
    collided: list[int] = Field(
        default_factory=list, description="the arrows of the copies that collided at nodes without a copy"
    )
    silent: list[int] = Field(
        default_factory=list,
        description="the nodes that stayed silent although a neighbour missed the publication",
    )


class Thumbnail(BaseModel):
    """A still picture. Each list of lines holds both ends of each line in turn."""

    x: list[int]
    y: list[int]
    symbols: list[Symbol]
    links: list[int]
    structure: list[int] = Field(description="the links of the tree, or the steps of the ring")
    route: list[int] = Field(description="the links that a publication has crossed by unicast")
    is_ring: bool = Field(description="whether the points are the positions of a virtual ring")
    unit_m: float | None = Field(
        default=None, description="the metres in one unit of x and y; null: the positions are only a drawing"
    )
    flood: ThumbnailFlood | None = Field(default=None, description="null: no node has broadcast")
    first_empty: int | None = Field(default=None, description="the node whose battery is empty first")
    intervals: Intervals | None = Field(
        default=None,
        description="the copies of the publication, only if they are drawn as arcs around the ring",
        exclude_if=lambda intervals: intervals is None,
        json_schema_extra={"x-optional": True},
    )


def of_scenario(scenario: Scenario) -> Thumbnail | None:
    """Return a thumbnail of the network and its subscribers without simulating, or None if the network is too large.
    Raises ScenarioError.
    """
    if scenario.network(drawn=False).n > MOST_NODES:
        return None
    network = scenario.network()
    subscribers = {getattr(event, "node", None) for event in scenario.events if event.do == "subscribe"}
    symbols: list[Symbol] = ["subscriber" if node in subscribers else "forwards" for node in network.ids]
    links = [(v, w) for v in range(network.n) for w in network.neighbours(v)]
    # `home` gives the router of each client, and these pairs are drawn like links.
    return _thumbnail(
        network.x, network.y, symbols, [*links, *enumerate(network.home or ())], unit_m=network.scale_m
    )


def of_map(
    run: Run, publication: Publication | None, special: Iterable[int] = (), air: Air | None = None
) -> Thumbnail:
    """Return a thumbnail of the current network with its spanning tree, and with the transmissions of `publication`.

    `special` are the nodes where subscriptions and publications meet. `air` describes the frames of the publication.
    Without it, the thumbnail shows only who sent a broadcast, and not what became of it.
    """
    network = run.network
    symbols = _symbols(views.node_columns(run.simulation), publication)
    for v in special:
        if symbols[v] == "forwards":
            symbols[v] = "special"
    links, tree, unicasts, broadcasters = marks_of(run, publication)
    picture = _thumbnail(network.x, network.y, symbols, links, tree, unicasts & links, unit_m=network.scale_m)
    if broadcasters:
        missed = {v for v, symbol in enumerate(symbols) if symbol == "missed"}
        beside_missed = {v for link in links if missed.intersection(link) for v in link}
        picture.flood = (
            _flood(broadcasters, air, beside_missed) if air else ThumbnailFlood(senders=broadcasters)
        )
    return picture


def _flood(broadcasters: list[int], air: Air, beside_missed: set[int]) -> ThumbnailFlood:
    """Return the marks that the map shows after the broadcasts that `air` describes."""
    frames = air["frames"]
    first = {v: frames[reception["frame"]] for reception in air["receptions"] for v in reception["first"]}
    # A lost copy matters only to a node that has no other copy.
    collided = {
        (loss["sender"], loss["node"])
        for loss in air["losses"]
        if loss["reason"] == "collision" and loss["node"] not in first and loss["node"] != air["node"]
    }
    return ThumbnailFlood(
        senders=broadcasters,
        copies=[end for v, frame in first.items() if frame["to"] == NONE for end in (frame["sender"], v)],
        collided=[end for pair in sorted(collided) for end in pair],
        silent=sorted(beside_missed & {silence["node"] for silence in air["silences"]} - set(broadcasters)),
    )


def of_ring(run: Run, publication: Publication | None) -> Thumbnail:
    """Return a thumbnail of the virtual ring, which must be complete, with its shortcuts and the route of `publication`.

    The ring is drawn as a circle of positions. A node may have several positions, but has its symbol at only one.
    """
    positions, columns = views.positions(run.simulation), views.node_columns(run.simulation)
    ring_length = sum(map(len, positions))
    route = [(message.from_pos, message.goal) for *_, message in publication.sends] if publication else []
    starts, goals = [a for a, _ in route], [b for _, b in route]
    symbols: list[Symbol] = ["forwards"] * ring_length
    for node_positions, symbol in zip(positions, _symbols(columns, publication), strict=True):
        # Prefer a position at which the route leaves the publisher, or reaches another node.
        on_route = [p for p in (starts if symbol.startswith("publisher") else goals) if p in node_positions]
        symbols[(on_route or node_positions)[0]] = symbol
    parent = columns["parent"]
    # Each link outside the spanning tree is a shortcut, drawn between the first positions of its two nodes.
    shortcuts = [
        (node_positions[0], positions[w][0])
        for v, node_positions in enumerate(positions)
        for w in run.simulation.receivers(v)
        if w != parent[v] and v != parent[w]
    ]
    x, y = (
        [sin(tau * p / ring_length) for p in range(ring_length)],
        [-cos(tau * p / ring_length) for p in range(ring_length)],
    )
    steps = [(p, (p + 1) % ring_length) for p in range(ring_length)]
    return _thumbnail(x, y, symbols, shortcuts, steps, route, is_ring=True)


def _symbols(columns: Mapping[str, Sequence[int]], publication: Publication | None) -> list[Symbol]:
    """Return the symbol of each node, according to its state and its role in the publication."""
    subscribers = publication.expected | publication.out_of_reach if publication else ()

    def symbol(v: int, flags: int) -> Symbol:
        """Return the symbol of node `v`, given the bits of its status in `flags`."""
        # A subscriber that has received the publication gets the role "delivered" instead of "missed".
        role = role_of(v, flags, publication, subscribers)
        if role != "root" and role != "forwards":
            return role
        # Beside a route, the marks of wrong variables would only distract.
        if flags >> views.WRONG and not (publication and publication.delivered):
            return "wrong"
        return "broker" if "broker" in columns and columns["broker"][v] == v else "forwards"

    return [symbol(v, flags) for v, flags in enumerate(columns["flags"])]


def _thumbnail(
    x: Sequence[float],
    y: Sequence[float],
    symbols: list[Symbol],
    links: Iterable[Pair],
    structure: Iterable[Pair] = (),
    route: Iterable[Pair] = (),
    *,
    is_ring: bool = False,
    unit_m: float | None = None,
) -> Thumbnail:
    """Build a thumbnail, with the coordinates scaled to 0..`SIZE`. `structure` holds the tree links or the ring steps."""
    left, top = min(x), min(y)
    scale = SIZE / (max(max(x) - left, max(y) - top) or 1)
    return Thumbnail(
        x=[round(scale * (value - left)) for value in x],
        y=[round(scale * (value - top)) for value in y],
        symbols=symbols,
        links=_lines(links),
        structure=_lines(structure),
        route=_lines(route),
        is_ring=is_ring,
        unit_m=unit_m and float(f"{unit_m / scale:.4g}"),
    )


def _lines(pairs: Iterable[Pair]) -> list[int]:
    """Return the distinct undirected lines as a flat, sorted list of their end points."""
    lines = {(min(v, w), max(v, w)) for v, w in pairs if v != w}
    return [end for line in sorted(lines) for end in line]
