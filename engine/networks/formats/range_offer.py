"""Suggests a radio range for a file that has only positions: a fifth more than the shortest range that connects them."""

import math
from collections.abc import Sequence

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_COORDINATE, MAX_LINKS
from engine.networks.explicit import NodeSpec
from engine.networks.formats.notes import Note
from engine.networks.network import linked_within
from engine.networks.random_networks import is_connected

OFFER = "positions only: links follow from a range"
"""The beginning of the note on the offered range."""


def offered_range(nodes: Sequence[NodeSpec]) -> tuple[float, str]:
    """Return the suggested range in metres for these nodes, and a note that explains it."""
    range_m, connects_all = _shortest(
        [node.x or 0.0 for node in nodes],
        [node.y or 0.0 for node in nodes],
        [node.z or 0.0 for node in nodes],
    )
    reason = (
        "a fifth more than the shortest range that connects all nodes"
        if connects_all
        else "longer ranges give too many links"
    )
    if range_m > MAX_COORDINATE:
        range_m, reason = MAX_COORDINATE, "the longest range that is allowed"
    return range_m, Note.of("offered-range", f"{OFFER}, {range_m:g} m to begin with ({reason})")


def _shortest(x: list[float], y: list[float], z: list[float]) -> tuple[float, bool]:
    """Return a radio range for nodes at these coordinates, rounded to two digits, and whether it connects them all.

    Doubling and bisection find the shortest connecting range, to which 20 % is added. If that range would give too many
    links, the result is the longest range found that does not.
    """
    n = len(x)
    extent = max(max(x) - min(x), max(y) - min(y), max(z) - min(z))
    if n == 1 or extent == 0:
        return 1.0, True

    # A network with more than 80 neighbours per node is no longer a mesh.
    max_links = min(MAX_LINKS, max(2_000, 40 * n))

    def joins(reach: float) -> bool | None:
        """Return whether this range connects all nodes, or None if it gives too many links."""
        try:
            return is_connected(n, linked_within(x, y, reach, z, most=max_links))
        except ScenarioError:
            return None

    low, high = 0.0, extent / n
    while (high_connects := joins(high)) is False:
        low, high = high, high * 2
    # `low` is too short to connect the nodes. `high` connects them (True) or gives too many links (None).
    for _ in range(8):
        middle = (low + high) / 2
        middle_connects = joins(middle)
        if middle_connects is False:
            low = middle
        else:
            high, high_connects = middle, middle_connects
    # Where even a very short range links too much (nodes in one position), a shorter one is no better.
    best = high * 1.2 if high_connects else low or extent / (1_000 * n)
    # Round to two significant digits: up if the range must connect the nodes, and down if it must limit the links.
    decimals = 1 - math.floor(math.log10(best))
    step = 10.0**-decimals
    rounded = math.ceil(best / step) if high_connects else math.floor(best / step)
    return round(rounded * step, max(decimals, 0)), bool(high_connects)
