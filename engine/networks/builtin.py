"""Lists the built-in networks, and builds each by its name."""

import json
from dataclasses import dataclass
from functools import cache
from math import ceil
from pathlib import Path
from typing import Annotated, Any, Literal

from pydantic import BaseModel, Field

from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.documents.field_types import Metres, Text, WholeNumber
from engine.documents.limits import MAX_ID, MAX_LINKS, MAX_NODES
from engine.documents.wording import one_of
from engine.networks.network import Network, linked_within
from engine.networks.source import Source

DATA = Path(__file__).parent / "data"
RANGE_STEP = 1.25
"""The range of a part of a testbed grows by this factor until the part is connected."""
MESHNET_LAB = ("mwarning/meshnet-lab", "MIT, © 2020 Moritz Warning")
MERCATOR = (
    "openwsn-berkeley/mercator, positions of the FIT IoT-LAB testbed",
    "published without a licence text",
)
PAPER = ("Siegemund, Turau: PSVR (SSS 2016), long version", "example of the paper, drawn anew")


class CatalogueEntry(BaseModel):
    """A built-in network."""

    name: str
    title: str
    summary: str
    nodes: int
    links: int = Field(description="at the default range, where links follow from one")
    components: int = Field(description="connected components")
    source: str
    licence: str
    range_m: float | None = Field(None, description="default range, for networks that have positions only")


@dataclass(frozen=True)
class _Entry:
    """The description of a built-in network. `origin` is its source and licence."""

    title: str
    summary: str
    origin: tuple[str, str]
    range_m: float | None = None


_ENTRIES = {
    "psvr-fig5": _Entry(
        "PSVR Fig. 1 and 5", "Six nodes, the paper's first ring; a shortcut joins c and d.", PAPER
    ),
    "psvr-fig4": _Entry(
        "PSVR Fig. 4", "Eleven nodes on a ring of twenty positions; two links are not in the tree.", PAPER
    ),
    "mesh-17": _Entry(
        "17-node mesh", "A small mesh with redundant paths, for trying faults.", MESHNET_LAB
    ),
    "leipzig": _Entry(
        "Leipzig mesh", "The Freifunk network of Leipzig: one router has 58 neighbours.", MESHNET_LAB
    ),
    "bremen": _Entry(
        "Bremen mesh", "The Freifunk network of Bremen: four gateways, some 200 routers each.", MESHNET_LAB
    ),
    "munich": _Entry(
        "Munich mesh", "The Freifunk network of Munich: fifteen separate components.", MESHNET_LAB
    ),
    "iotlab-grenoble": _Entry(
        "IoT-LAB Grenoble", "Sensor motes of the FIT IoT-LAB testbed in Grenoble, along its corridors.",
        MERCATOR, 3.0,
    ),
    "iotlab-lille": _Entry(
        "IoT-LAB Lille", "Sensor motes of the FIT IoT-LAB testbed in Lille: one hall, several heights.",
        MERCATOR, 2.0,
    ),
}  # fmt: skip


def title_of_network(name: str) -> str:
    """Return the title of a built-in network, or any other name as it is."""
    return _ENTRIES[name].title if name in _ENTRIES else name


class Builtin(Source):
    """A network that ships with the product."""

    title = "Built-in"

    kind: Literal["builtin"]
    name: Annotated[str, Text(MAX_ID, 1, printable=True)] = Field(
        description="which of the built-in networks"
    )
    range_m: Metres | None = Field(
        default=None,
        description="the radio range, for the networks that have positions only; default: a range that connects them",
    )
    n: Annotated[int, WholeNumber(1, MAX_NODES)] | None = Field(
        default=None,
        description="use only this many nodes, drawn with the seed; for the networks that have positions only",
    )

    @property
    def has_losses(self) -> bool:
        """Whether the network's links have transmit qualities."""
        entry = _ENTRIES.get(self.name)
        return entry is not None and entry.range_m is None and _linked(self.name).quality is not None

    @property
    def whole_range_m(self) -> float | None:
        """The range that connects all nodes of a network that has only positions."""
        entry = _ENTRIES.get(self.name)
        return entry.range_m if entry else None

    def automatic_range_m(self, seed: int) -> float | None:
        """Return a round range that connects the nodes in use, unless `range_m` is written. Raises ScenarioError."""
        if self.range_m is not None or (range_m := self.whole_range_m) is None:
            return None
        while self.n and len(_ranged(self.name, range_m, self.n, seed).components()) > 1:
            range_m = float(ceil(RANGE_STEP * range_m))
        return range_m

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the network. If `n` is given, the seed determines which nodes are used.

        Raises: ScenarioError for an unknown name, a range or number of nodes where links are given, or too many nodes.
        """
        entry = _ENTRIES.get(self.name)
        if entry is None:
            raise ScenarioError(
                "topology.name", self.name, one_of(self.name, list(_ENTRIES)), "unknown built-in network"
            )
        # An entry without a default range has its own links. The other entries have only positions.
        if entry.range_m is None:
            if self.range_m is not None:
                raise ScenarioError(
                    "topology.range_m",
                    self.range_m,
                    f"no range: {self.name} has its own links",
                    "range not used",
                )
            if self.n is not None:
                allowed = f"no number: {self.name} comes whole, with its own links"
                raise ScenarioError("topology.n", self.n, allowed, "number not used")
            return _linked(self.name)
        return _ranged(self.name, self.range_m or self.automatic_range_m(seed) or entry.range_m, self.n, seed)


@cache
def catalogue() -> list[CatalogueEntry]:
    """Return all built-in networks, the smallest first, with the numbers of their nodes, links and components."""
    entries = []
    for name, entry in _ENTRIES.items():
        network = Builtin(kind="builtin", name=name, range_m=entry.range_m).build(1)
        entries.append(
            CatalogueEntry(
                name=name,
                title=entry.title,
                summary=entry.summary,
                nodes=network.n,
                links=len(network.links),
                components=len(network.components()),
                source=entry.origin[0],
                licence=entry.origin[1],
                range_m=entry.range_m,
            )
        )
    return sorted(entries, key=lambda entry: entry.nodes)


def _read(name: str) -> dict[str, Any]:
    data: dict[str, Any] = json.loads((DATA / f"{name}.json").read_text("utf-8"))
    return data


@cache
def _linked(name: str) -> Network:
    """Return a built-in network that has its own links."""
    data = _read(name)
    ids = tuple(data["nodes"])
    quality = tuple((a, b) for a, b in data["quality"]) if "quality" in data else None
    links = tuple((i, j) for i, j in data["links"])
    return Network(ids, tuple(data.get("names", ids)), tuple(data["x"]), tuple(data["y"]), links, quality)


@cache
def _positions(name: str) -> dict[str, Any]:
    """Return the parsed JSON file of a built-in network that has only positions. It is read once."""
    return _read(name)


def _ranged(name: str, range_m: float, n: int | None, seed: int) -> Network:
    """Return a built-in network of positions, linked by this range. With `n`, it has that many random nodes."""
    data = _positions(name)
    count = len(data["nodes"])
    chosen = list(range(count))
    if n is not None:
        if n > count:
            raise ScenarioError("topology.n", n, f"at most {count}", f"{name} has fewer nodes")
        stream = Stream(seed, "chosen nodes")
        while len(chosen) > n:
            del chosen[stream.below(len(chosen))]
    ids = tuple(data["nodes"][v] for v in chosen)
    x, y, z = (tuple(data[axis][v] for v in chosen) for axis in "xyz")
    links = linked_within(x, y, range_m, z, most=MAX_LINKS)
    return Network(ids, ids, x, y, links, range_m=range_m, metric=True, z=z)
