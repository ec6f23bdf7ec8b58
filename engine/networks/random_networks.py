"""Generates random networks. The same seed gives the same network on every machine."""

import math
from collections.abc import Callable
from dataclasses import replace
from typing import Annotated, Literal

from pydantic import Field, model_validator

from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.documents.field_types import Boolean, FieldType, Metres, NodeCount, Number, invalid, is_printable
from engine.documents.limits import most_links, most_nodes, reason
from engine.documents.variant import Preset
from engine.networks.layout import lay_out
from engine.networks.network import Network, Pairs, linked_within, numbered
from engine.networks.source import Source
from engine.networks.weak_links import with_weak_links

ATTEMPTS = 100
"""How many times a random network is drawn again until it is connected."""

Degree = Annotated[float, Number(0, 1_000, "links per node on average", open_low=True)]


class _GroupName(FieldType):
    """Checks an id prefix. It must not end in a digit, so that the ids of different groups differ."""

    def allowed(self) -> str:
        return "up to 50 printable characters, the last of them no digit, such as b"

    def check(self, value: object) -> object:
        if not isinstance(value, str) or not value.strip() or not is_printable(value) or len(value) > 50:
            raise invalid("not a name of a group", self.allowed())
        if value[-1].isdigit():
            raise invalid("ids of different groups could be equal", self.allowed())
        return value


GroupName = Annotated[str, _GroupName()]


class Geometric(Source):
    """Random positions in a square; a link wherever two nodes are within range_m of each other.

    With mean_degree the range is chosen so that this is the expected degree, the border counted in. With groups the nodes
    have ids by group: {"b": 16, "s": 2} makes b1 … b16, s1 and s2.
    """

    title = "Random geometric"
    presets = (
        Preset(
            "Random geometric",
            "Nodes are scattered over a square, and hear each other within a range, as in a radio network.",
            {"n": 100, "mean_degree": 8},
        ),
    )
    metric, random = True, True

    kind: Literal["geometric"]
    n: NodeCount | None = Field(default=None, description="how many nodes")
    groups: dict[GroupName, NodeCount] | None = Field(
        default=None,
        min_length=1,
        max_length=100,
        description="instead of n: the number of nodes for each id prefix",
    )
    mean_degree: Degree | None = Field(default=None, description="links per node, on average")
    range_m: Metres | None = Field(
        default=None, description="instead of the mean degree: nodes up to this far apart are linked"
    )
    side_m: Metres = Field(
        default=1000.0,
        description="side of the square; automatic with `mean_degree` on a radio that has a range",
    )
    allow_disconnected: Boolean = Field(
        default=False,
        description="take the first network drawn; otherwise draw until one is connected, unless many nodes are mobile",
    )
    weak_links: Annotated[float, Number(0, 10)] | None = Field(
        default=None,
        description="adds weak, asymmetric links for the radio As measured, in a ring beyond the range with this "
        "multiple of its area; 0.45 resembles a real testbed",
    )

    @property
    def count(self) -> int:
        """The number of nodes."""
        return sum(self.groups.values()) if self.groups is not None else self.n or 0

    @property
    def has_losses(self) -> bool:
        """Whether weak links are added."""
        return bool(self.weak_links)

    @model_validator(mode="after")
    def _one_density(self) -> Geometric:
        """Check that exactly one size (`n` or `groups`) and one density (`mean_degree` or `range_m`) are given and
        possible.
        """
        if (self.n is None) == (self.groups is None):
            raise invalid("neither or both of n and groups", "exactly one of n and groups")
        if self.count > most_nodes():
            raise invalid(f"{self.count:,} nodes in all groups", f"at most {most_nodes():,} nodes{reason()}")
        if (self.mean_degree is None) == (self.range_m is None):
            raise invalid(
                "neither or both of mean_degree and range_m", "exactly one of mean_degree and range_m"
            )
        if self.mean_degree is not None:
            _check_degree(self.count, self.mean_degree)
        return self

    def side_for(self, range_m: float) -> float:
        """Return the side of the square, in whole metres, with which this range gives `mean_degree`."""
        return float(math.ceil(range_m / range_for_degree(self.count, self.mean_degree or 0.0)))

    def for_moving_nodes(self) -> Geometric:
        """Return these settings without the need to be connected. Raises ScenarioError if there are weak links."""
        if self.weak_links is not None:
            allowed = "static nodes, or no weak_links; the radio log-distance gives mobile nodes weak links"
            raise ScenarioError("topology.weak_links", self.weak_links, allowed, "the nodes are mobile")
        return self.model_copy(update={"allow_disconnected": True})

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the network for this seed. Raises ScenarioError if no attempt is connected."""
        n, side = self.count, self.side_m
        # `reach` is the radio range in metres. `field` and `given` name the user's setting and its value in an error.
        if self.range_m is not None:
            field, given, reach = "topology.range_m", self.range_m, self.range_m
        else:
            assert self.mean_degree is not None
            field, given = "topology.mean_degree", self.mean_degree
            reach = side * range_for_degree(n, given)
        x: tuple[float, ...] = ()
        y: tuple[float, ...] = ()

        def attempt(k: int) -> Pairs:
            """Draw the k-th set of random positions into x and y, and return the links between nodes within range."""
            nonlocal x, y
            draw = Stream(seed, "geometric", k)
            positions = [(round(draw.uniform() * side, 3), round(draw.uniform() * side, 3)) for _ in range(n)]
            x, y = tuple(x for x, _ in positions), tuple(y for _, y in positions)
            return linked_within(x, y, reach, most=most_links())

        # Repeat the attempt until the network is connected. Afterwards x and y hold the positions of the last attempt.
        links = _connected(attempt, n, self.allow_disconnected, field, given)
        network = replace(numbered(links, (x, y)), range_m=reach, metric=True)
        if self.weak_links is not None:
            network = with_weak_links(network, self.weak_links, seed)
        return self.named(network)

    def named(self, network: Network) -> Network:
        """Return a network of numbered nodes with the ids of the groups, if there are any."""
        if self.groups is None:
            return network
        ids = tuple(f"{name}{k + 1}" for name, size in self.groups.items() for k in range(size))
        return replace(network, ids=ids, names=ids)


class Gnp(Source):
    """Random graph: every pair of nodes is linked with the same probability, mean_degree / (n - 1)."""

    title = "Random"
    presets = (
        Preset(
            "Random",
            "Every pair of nodes is linked with the same probability, as in most of the papers.",
            {"n": 100, "mean_degree": 8},
        ),
    )

    random = True

    kind: Literal["gnp"]
    n: NodeCount = Field(description="how many nodes")
    mean_degree: Degree = Field(description="links per node, on average")
    allow_disconnected: Boolean = Field(
        default=False, description="take the first network drawn; otherwise draw until one is connected"
    )

    @model_validator(mode="after")
    def _possible(self) -> Gnp:
        _check_degree(self.n, self.mean_degree)
        return self

    def build(self, seed: int = 1, *, drawn: bool = True) -> Network:
        """Return the network for this seed. Unless it is `drawn`, all nodes are at the same position."""
        n = self.n
        p = min(1.0, self.mean_degree / max(n - 1, 1))

        def attempt(k: int) -> Pairs:
            return _random_pairs(n, p, Stream(seed, "gnp", k))

        links = _connected(attempt, n, self.allow_disconnected, "topology.mean_degree", self.mean_degree)
        return numbered(links, lay_out(n, links) if drawn else ((0.0,) * n, (0.0,) * n))


def _check_degree(n: int, mean_degree: float) -> None:
    """Raise a validation error if the mean degree is impossible for n nodes, or gives too many links."""
    if mean_degree > max(n - 1, 1):
        raise invalid(
            f"mean_degree {mean_degree:g} with {n:,} nodes", f"mean_degree of at most n - 1 = {n - 1:,}"
        )
    if n * mean_degree / 2 > most_links():
        raise invalid(
            f"{n * mean_degree / 2:,.0f} links",
            f"n · mean_degree / 2 of at most {most_links():,} links{reason()}",
        )


def range_for_degree(n: int, mean_degree: float) -> float:
    """The range in a unit square at which the expected degree is `mean_degree`, border effects counted in.

    Two uniform points are within r ≤ 1 with probability πr² - 8r³/3 + r⁴/2.
    """
    # This is the required probability of a link. The formula holds only up to its value at r = 1.
    target = min(mean_degree / max(n - 1, 1), 1.0)
    if target > math.pi - 8 / 3 + 0.5:
        return _far_range(target)
    # Solve for r by bisection.
    low, high = 0.0, 1.0
    for _ in range(60):
        r = (low + high) / 2
        if math.pi * r * r - 8 * r**3 / 3 + r**4 / 2 < target:
            low = r
        else:
            high = r
    return high


def _far_range(target: float) -> float:
    """Return the range above 1 for this probability of a link, interpolated between 0.975 at 1 and 1 at √2."""
    at_one = math.pi - 8 / 3 + 0.5
    return 1 + (math.sqrt(2) - 1) * (target - at_one) / (1 - at_one)


def _random_pairs(n: int, p: float, draw: Stream) -> Pairs:
    """Return the links of G(n, p), in time proportional to their number, by skipping geometric numbers of pairs.

    Source: Batagelj, Brandes: Efficient generation of large random networks (2005).
    """
    if p == 0.0:  # a tiny mean degree underflows
        return ()
    if p >= 1.0:
        return tuple((i, j) for i in range(n) for j in range(i + 1, n))
    # Pairs have numbers in the order (0, 1), (0, 2), (1, 2), (0, 3) …: pair (w, v) is number v (v - 1) / 2 + w.
    pair_count, per_skip = n * (n - 1) // 2, 1.0 / math.log1p(-p)
    batch_size = (
        int(p * pair_count + 6 * math.sqrt(p * pair_count)) + 16
    )  # enough but for one network in a billion
    links: list[tuple[int, int]] = []
    pair_number, v = -1, 1
    while True:
        for u in draw.uniforms(batch_size):
            # Skip a geometrically distributed number of unlinked pairs, and convert the next pair's number to (w, v).
            pair_number += 1 + int(min(math.log(1.0 - u) * per_skip, pair_count))
            if pair_number >= pair_count:
                return tuple(sorted(links))
            while v * (v + 1) // 2 <= pair_number:
                v += 1
            links.append((pair_number - v * (v - 1) // 2, v))


def _connected(
    attempt: Callable[[int], Pairs], n: int, allow_disconnected: bool, field: str, given: float
) -> Pairs:
    """Call `attempt(0)`, `attempt(1)`, … until the links connect all n nodes, and return these links.

    With `allow_disconnected`, the first attempt is returned. If all fail, the ScenarioError names the setting `field`
    and its value `given`.
    """
    # An attempt costs time in proportion to n: about two seconds in all, whatever the size.
    tries = 1 if allow_disconnected else max(5, min(ATTEMPTS, 200_000 // n))
    for k in range(tries):
        links = attempt(k)
        if allow_disconnected or is_connected(n, links):
            return links
    advice = f"about {math.log(max(n, 2)) + 4:.0f} links per node suffice"
    raise ScenarioError(
        field,
        given,
        f"a larger {field.rpartition('.')[2]} ({advice}), another seed, or allow_disconnected: true",
        f"no connected network in {tries} draws",
    )


def is_connected(n: int, links: Pairs) -> bool:
    """Return whether the links connect all n nodes, by union-find with path halving."""
    parent = list(range(n))
    component_count = n
    for i, j in links:
        while parent[i] != i:
            parent[i] = parent[parent[i]]
            i = parent[i]
        while parent[j] != j:
            parent[j] = parent[parent[j]]
            j = parent[j]
        if i != j:
            parent[i] = j
            component_count -= 1
    return component_count == 1
