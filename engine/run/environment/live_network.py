"""Holds the current nodes, links and positions of a run, which start as the scenario says and change with commands."""

from collections import Counter
from collections.abc import Callable, Container, Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import Any

from engine.networks.distance import is_within
from engine.networks.network import Network, Position
from engine.radios.own_mesh import OwnMesh
from engine.radios.radio import LinkQuality

PLACES = 1 << 20
"""The number of integer coordinates along each side of the network, in which nodes know their positions."""


class LiveNetwork:
    """The mutable network of a run. Nodes are indices, and links are (smaller, larger) pairs in order of appearance.

    `epoch` rises with every change, except for the steps of mobile nodes; in a mobile network every pair has a link.
    If links depend on positions, either `link_quality` or `range_m` determines them. `home[v]` is the router that node v is
    attached to, or v itself for a router. `square` is the corner and side of the initial routers' bounding square.
    """

    def __init__(
        self,
        ids: list[str],
        names: list[str],
        x: list[float],
        y: list[float],
        links: list[tuple[int, int]],
        range_m: float | None = None,
        z: list[float] | None = None,
        link_quality: LinkQuality | None = None,
        home: list[int] | None = None,
        square: tuple[float, float, float] | None = None,
        columns: int = 0,
        routers: int | None = None,
    ) -> None:
        self.ids, self.names, self.x, self.y = ids, names, x, y
        self.z = z
        self.links = links
        self.range_m, self.link_quality = range_m, link_quality
        self.home = list(range(len(ids))) if home is None else home
        self.square = square or _square_around(
            *zip(*((x[v], y[v]) for v, router in enumerate(self.home) if v == router), strict=True)
        )
        self.has_clients = any(v != router for v, router in enumerate(self.home))
        self.columns = columns
        self.routers = sum(v == w for v, w in enumerate(self.home)) if routers is None else routers
        self.epoch = 1
        self.unit_m = 1.0  # of x and y
        self.scale_m: float | None = None  # as `Network.scale_m`; not saved, because the scenario gives it
        self.own: OwnMesh | None = None
        """The powers, if links have signals or nodes have their own values. The scenario gives them too."""
        self.moved: set[int] = set()  # only the links of these nodes can be out of range
        self.out_of_range: set[int] = set()  # the clients whose link to their router is broken by distance
        self.cables: set[tuple[int, int]] = set()  # links that hold at any distance
        self.removed: set[tuple[int, int]] = set()  # links that a command has removed
        self.removed_nodes: set[int] = set()
        self.ratios: dict[tuple[int, int], float] = {}  # from one node to another, as the trace says now
        self.chosen: dict[str, Container[int]] = {}
        """The nodes that each node-selecting parameter selects, by the name of the parameter."""
        self.drawing: Callable[[], Network] | None = None
        """Lays out a network that was built without a layout, in case a node asks for its position after all."""
        self._index = {name: v for v, name in enumerate(ids)}

    @cached_property
    def _link(self) -> dict[tuple[int, int], int]:
        """The index of each link in `links`. It is built on demand, because most runs never need it."""
        return {pair: k for k, pair in enumerate(self.links)}

    @classmethod
    def of(cls, network: Network, link_quality: LinkQuality | None) -> LiveNetwork:
        """Create the live network for the start of a run."""
        z = None if network.z is None else list(network.z)
        columns = (list(network.ids), list(network.names), list(network.x), list(network.y))
        home = None if network.home is None else list(network.home)
        made = cls(
            *columns, list(network.links), network.range_m, z, link_quality, home, columns=network.columns
        )
        made.ratios, made.unit_m = network.first_ratios(), network.unit_m
        return made

    def index(self, node_id: str) -> int:
        """Return the index of the node with this id. Raises KeyError."""
        return self._index[node_id]

    def __contains__(self, node_id: str) -> bool:
        return node_id in self._index

    def link(self, a: int, b: int) -> int | None:
        """The number of the link between two nodes; None if there is none."""
        return self._link.get((min(a, b), max(a, b)))

    def peers(self) -> list[list[int]]:
        """Return each node's radio neighbours, sorted by index."""
        rows: list[list[int]] = [[] for _ in self.ids]
        for a, b in self.links:
            rows[a].append(b)
            rows[b].append(a)
        return [sorted(row) for row in rows]

    def degrees(self) -> list[int]:
        """Return each node's number of radio neighbours."""
        ends = Counter(chain.from_iterable(self.links))
        return [ends[v] for v in range(len(self.ids))]

    def neighbours(self) -> list[list[int]]:
        """Return each node's direct neighbours: its radio neighbours, and its router or its clients."""
        rows = self.peers()
        for v, router in enumerate(self.home):
            if v != router:
                rows[v].append(router)
                rows[router].append(v)
        return rows

    def add_node(self, node_id: str, x: float, y: float, z: float = 0.0) -> int:
        """Add a node without links, and return its index."""
        v = len(self.ids)
        self.ids.append(node_id)
        self.names.append(node_id)
        self.home.append(v)
        self.x.append(x)
        self.y.append(y)
        # A flat network stores no heights until the first node with a height joins.
        if z and self.z is None:
            self.z = [0.0] * v
        if self.z is not None:
            self.z.append(z)
        self._index[node_id] = v
        self.epoch += 1
        return v

    def add_link(self, a: int, b: int) -> None:
        """Add a link between two nodes that are not linked yet."""
        pair = (min(a, b), max(a, b))
        self._link[pair] = len(self.links)
        self.links.append(pair)
        self.epoch += 1

    def set_cable(self, a: int, b: int, *, there: bool) -> None:
        """Mark the link between two nodes as a cable, which works at any distance, if `there`, and as removed otherwise."""
        pair = (min(a, b), max(a, b))
        (self.cables if there else self.removed).add(pair)
        (self.removed if there else self.cables).discard(pair)

    def remove_node(self, v: int) -> None:
        """Mark node v as removed. It keeps its index."""
        self.removed_nodes.add(v)
        self.epoch += 1

    def is_removed(self, link: tuple[int, int]) -> bool:
        """Return whether a link, given as (smaller, larger), or one of its nodes has been removed."""
        return link in self.removed or not self.removed_nodes.isdisjoint(link)

    def is_silent(self, v: int, w: int) -> bool:
        """Return whether the recorded link trace currently gives the direction from v to w a delivery ratio of 0."""
        return self.ratios.get((v, w)) == 0

    def is_too_weak(self, v: int, w: int) -> bool:
        """Return whether the signal from v is too weak for w, although the other direction of their link works."""
        return self.own is not None and self.is_silent(v, w)

    def is_absent(self, link: tuple[int, int]) -> bool:
        """Whether a link was removed, or its trace says that nothing arrives in either direction now."""
        a, b = link
        return self.is_removed(link) or (self.is_silent(a, b) and self.is_silent(b, a))

    def set_ratios(self, ratios: Mapping[tuple[int, int], float]) -> None:
        """Store the trace's new delivery ratios for these directed links."""
        self.ratios.update(ratios)
        self.epoch += 1

    def can_link(self, a: int, b: int) -> bool:
        """Return whether the link between a and b can work: it is not removed, and it is a cable or still in range.

        Failures by commands and by the link trace are not considered.
        """
        pair = (min(a, b), max(a, b))
        if self.is_removed(pair) or not self.out_of_range.isdisjoint(pair):
            return False
        # The range needs checking only if one of the two nodes has moved.
        return pair in self.cables or self.moved.isdisjoint(pair) or self.in_reach(a, b)

    def is_gone(self, a: int, b: int) -> bool:
        """Whether the link between two nodes is absent or out of range, so that the map does not show it."""
        return self.is_absent((a, b)) or not self.can_link(a, b)

    def move(self, v: int, x: float, y: float) -> None:
        """Set the position of node v. The caller must update its links."""
        self.x[v], self.y[v] = x, y
        self.moved.add(v)
        self.epoch += 1

    def set_home(self, v: int, router: int) -> None:
        """Attach client v to another router, without moving it."""
        self.home[v] = router
        self.epoch += 1

    def attach(self, v: int, router: int) -> None:
        """Attach client v to another router, and move it so that it keeps its offset from its router.

        A client that was out of range moves to the router's own position instead.
        """
        before = v if v in self.out_of_range else self.home[v]
        self.set_home(v, router)
        self.move(v, self.x[v] + self.x[router] - self.x[before], self.y[v] + self.y[router] - self.y[before])

    def is_out_of_range(self, v: int, *, has_radio: bool) -> bool:
        """Return whether the distance from its router breaks the link of client v, by `link_quality` or `range_m`.

        If the client `has_radio` and the radio has powers, the link stays, and the medium loses its weak frames.
        `range_m` is compared with the distance in the plane, by which a mobile client also chooses its router.
        """
        router = self.home[v]
        if self.link_quality is not None:
            return not has_radio and not any(self.qualities(v, router))
        here, there = ((self.x[w], self.y[w], 0.0) for w in (v, router))
        return self.range_m is not None and not is_within(here, there, self.range_m)

    def is_peer(self, v: int) -> bool:
        """Whether node v takes part in an overlay: clients do, or else, where there are none, routers."""
        return self.home[v] != v or not self.has_clients

    def place(self, v: int) -> tuple[int, int]:
        """Return the position of node v's router within `square`, as integer coordinates from 0 to PLACES - 1."""
        left, top, side = self.square
        x, y = self.x[self.home[v]] - left, self.y[self.home[v]] - top
        return min(max(0, int(x / side * PLACES)), PLACES - 1), min(
            max(0, int(y / side * PLACES)), PLACES - 1
        )

    def in_reach(self, v: int, w: int) -> bool:
        """Return whether two nodes are close enough to hear each other, by `link_quality` or `range_m`.

        Without either, links do not depend on distance, and the answer is yes. A client reaches only its router.
        """
        if self.home[v] != v or self.home[w] != w:
            return self.home[v] == w or self.home[w] == v
        if self.link_quality is not None:
            return any(self.qualities(v, w))
        return self.range_m is None or is_within(self.position(v), self.position(w), self.range_m)

    def qualities(self, v: int, w: int) -> tuple[float, float]:
        """Return the delivery ratios from v to w and back on a radio with powers, with 0 where it is too low."""
        if self.own is not None:
            return self.own.qualities(self.ids[v], self.ids[w], self.position(v), self.position(w))
        assert self.link_quality is not None
        return (self.link_quality(self.position(v), self.position(w)),) * 2

    def powers_dbm(self) -> list[float] | None:
        """Return each node's transmit power, or None if all nodes have the radio's power."""
        return None if self.own is None else [self.own.sites.of(node).tx_dbm for node in self.ids]

    def within_range(self, v: int) -> list[int]:
        """Return the other nodes in v's radio range, or [] if the network's links do not depend on positions."""
        if self.range_m is None and self.link_quality is None:
            return []
        return [w for w in range(len(self.ids)) if w != v and self.in_reach(v, w)]

    def position(self, v: int) -> Position:
        """Where node v is, in metres if the network is in metres."""
        return self.x[v], self.y[v], 0.0 if self.z is None else self.z[v]

    def x_and_y(self, v: int) -> tuple[float, float]:
        """Where node v is in the plane, in metres if the network has any unit."""
        x, y = self.x[v], self.y[v]
        if (
            x == y == 0
            and self.drawing is not None
            and v not in self.moved
            and v < (drawn := self.drawing()).n
        ):
            x, y = drawn.x[v], drawn.y[v]
        return float(x) * self.unit_m, float(y) * self.unit_m

    def positions(self) -> list[Position]:
        """Where all nodes are."""
        return [self.position(v) for v in range(len(self.ids))]

    def as_plain(self) -> dict[str, Any]:
        """Return the network as plain data, for snapshots."""
        return {
            "ids": list(self.ids),
            "names": list(self.names),
            "x": list(self.x),
            "y": list(self.y),
            "z": None if self.z is None else list(self.z),
            "links": [list(pair) for pair in self.links],
            "range_m": self.range_m,
            "epoch": self.epoch,
            "moved": sorted(self.moved),
            "out_of_range": sorted(self.out_of_range),
            "cables": sorted(map(list, self.cables)),
            "removed": sorted(map(list, self.removed)),
            "removed_nodes": sorted(self.removed_nodes),
            "ratios": [[v, w, ratio] for (v, w), ratio in self.ratios.items()],
            "home": list(self.home),
            "columns": self.columns,
            "routers": self.routers,
            "square": self.square,
            **({} if self.unit_m == 1 else {"unit_m": self.unit_m}),
        }

    @classmethod
    def from_plain(cls, saved: dict[str, Any]) -> LiveNetwork:
        """The network that `as_plain` saved."""
        links = [(a, b) for a, b in saved["links"]]
        columns = (saved["ids"], saved["names"], saved["x"], saved["y"])
        more = {
            "home": saved["home"],
            "square": tuple(saved["square"]),
            "columns": saved["columns"],
            "routers": saved["routers"],
        }
        made = cls(*columns, links, saved["range_m"], saved["z"], **more)
        made.epoch, made.moved = saved["epoch"], set(saved["moved"])
        made.out_of_range = set(saved["out_of_range"])
        made.unit_m = saved.get("unit_m", 1.0)
        made.cables = {(a, b) for a, b in saved["cables"]}
        made.removed = {(a, b) for a, b in saved["removed"]}
        made.removed_nodes = set(saved["removed_nodes"])
        made.ratios = {(v, w): ratio for v, w, ratio in saved["ratios"]}
        return made


def _square_around(x: Sequence[float], y: Sequence[float]) -> tuple[float, float, float]:
    """The left, top and side of the smallest square around these points."""
    return min(x), min(y), max(max(x) - min(x), max(y) - min(y)) or 1.0
