"""Generates regular networks. Nodes are called "0" … "n-1", except that zones name their routers by column and row."""

import math
from dataclasses import replace
from typing import Annotated, Literal

from pydantic import Field, model_validator

from engine.core.rng import Stream
from engine.documents.field_types import Metres, NetworkSize, NodeCount, invalid, optional
from engine.documents.limits import most_nodes, reason
from engine.documents.variant import Preset
from engine.networks import regular_layout
from engine.networks.clients import attach
from engine.networks.network import Network, numbered, sorted_links
from engine.networks.source import Source


class Regular(Source):
    """A network whose links all have about the same length."""

    regular = True

    link_m: Metres | None = optional(
        "the length of a link on `log-distance` and `lora`; automatic: a good link"
    )


class Line(Regular):
    """n nodes in a row."""

    title = "Line"
    presets = (Preset("Line", "Nodes in a row: the deepest tree.", {"n": 20}),)

    kind: Literal["line"]
    n: NodeCount = Field(description="how many nodes")

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the line. The seed is not used."""
        return numbered(tuple((i, i + 1) for i in range(self.n - 1)), regular_layout.row(self.n))

    def spaced(self, link_m: float) -> Network:
        """Return a straight line, because a radio would link the rows of a line that winds back and forth."""
        x = tuple(k * link_m for k in range(self.n))
        return replace(self.build(), x=x, y=(0.0,) * self.n, metric=True)


class Ring(Regular):
    """n nodes in a circle."""

    title = "Circle"
    presets = (Preset("Circle", "Nodes in a circle: one link too many for a tree.", {"n": 24}),)

    kind: Literal["ring"]
    n: Annotated[int, NetworkSize(3)] = Field(description="how many nodes")

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the circle. The seed is not used."""
        links = sorted_links((i, (i + 1) % self.n) for i in range(self.n))
        return numbered(links, regular_layout.circle(self.n))


class Star(Regular):
    """One centre, the first node, and n - 1 nodes linked to it."""

    title = "Star"
    presets = (Preset("Star", "One centre and leaves: the flattest tree.", {"n": 24}),)

    kind: Literal["star"]
    n: Annotated[int, NetworkSize(2)] = Field(description="how many nodes, with the centre")

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the star. The seed is not used."""
        return numbered(tuple((0, i) for i in range(1, self.n)), regular_layout.around(self.n - 1))


class Grid(Regular):
    """rows × cols nodes, linked to those beside, above and below; or n nodes, as square as possible."""

    title = "Grid"
    presets = (
        Preset(
            "Grid",
            "Rows and columns, each node linked to the ones beside, above and below.",
            {"rows": 8, "cols": 12},
        ),
    )

    kind: Literal["grid"]
    rows: NodeCount | None = Field(default=None, description="how many rows")
    cols: NodeCount | None = Field(default=None, description="how many nodes in a row")
    n: NodeCount | None = Field(
        default=None, description="instead of rows and columns: how many nodes; the last row may be shorter"
    )

    @model_validator(mode="after")
    def _size(self) -> Grid:
        """Check that the grid has either `n` or both `rows` and `cols`, and not too many nodes."""
        allowed = f"either rows and cols (at most {most_nodes():,} nodes in all{reason()}), or n"
        if self.n is not None:
            if self.rows is not None or self.cols is not None:
                raise invalid("n beside rows or cols", allowed)
        elif self.rows is None or self.cols is None:
            raise invalid("no size", allowed)
        elif self.rows * self.cols > most_nodes():
            raise invalid(f"{self.rows * self.cols:,} nodes", allowed)
        return self

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the grid. If `n` is given, the last row may be shorter."""
        # Without `cols`, the number of columns is √n, rounded up.
        cols = self.cols or math.isqrt((self.n or 1) - 1) + 1
        n = self.n or (self.rows or 1) * cols
        right = [(i, i + 1) for i in range(n - 1) if (i + 1) % cols]
        down = [(i, i + cols) for i in range(n - cols)]
        network = numbered(sorted_links(right + down), regular_layout.lattice(n, cols))
        return replace(network, columns=cols)


class Zones(Source):
    """Z × Z zones, a router each, linked where zones share a side; clients attach to their zone's router."""

    title = "Zones"
    presets = (
        Preset(
            "Zones",
            "Z × Z routers in a grid, clients linked to the router of their zone.",
            {"Z": 5, "clients": 50},
        ),
    )

    kind: Literal["zones"]
    Z: Annotated[int, NetworkSize(1, "zones a side", lambda: math.isqrt(most_nodes()))] = Field(
        description="how many zones along each side"
    )
    clients: Annotated[int, NetworkSize(0)] = Field(
        default=0, description="how many clients, each in a random zone"
    )

    @model_validator(mode="after")
    def _size(self) -> Zones:
        if self.Z**2 + self.clients > most_nodes():
            raise invalid(
                f"{self.Z**2 + self.clients:,} nodes",
                f"Z·Z routers and clients, at most {most_nodes():,} in all{reason()}",
            )
        return self

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the routers, called r0-0 (column, row) and so on, and the clients c0, c1, … in random zones."""
        side, routers = self.Z, self.Z**2
        stream = Stream(seed, "zones")
        client_routers = [stream.below(routers) for _ in range(self.clients)]
        # Link each router to the router on its right, except at the end of a row, and to the router below it.
        links = [(i, i + 1) for i in range(routers) if (i + 1) % side]
        links += [(i, i + side) for i in range(routers - side)]
        ids = tuple(f"r{i % side}-{i // side}" for i in range(routers))
        network = Network(ids, ids, *regular_layout.lattice(routers, side), sorted_links(links), columns=side)
        return attach(network, client_routers) if client_routers else network
