"""Generates the small random connected networks of the checker's test cases."""

from collections.abc import Iterable, Sequence
from itertools import combinations
from math import isqrt
from string import ascii_uppercase
from typing import TypeVar

from engine.check.case import Case
from engine.core.rng import Stream

T = TypeVar("T")
NAMES = ascii_uppercase
ROUND = 100  # the network sizes repeat after this many cases
MAX_CLIENTS = 6


class Dice(Stream):
    """A seeded source of random choices, which are the same on every machine."""

    def chance(self, probability: float) -> bool:
        """Return True with this probability."""
        return self.uniform() < probability

    def between(self, low: int, high: int) -> int:
        """Return a random integer from `low` to `high`, both included."""
        return low + self.below(high - low + 1)

    def one(self, among: Sequence[T]) -> T:
        """Return a random element."""
        return among[self.below(len(among))]

    def shuffled(self, items: Iterable[T]) -> list[T]:
        return sorted(items, key=lambda _: self.word())


def size_of(number: int) -> int:
    """Return the number of routers, 2 to 17, of the case with this number. Most are small, because most bugs show there.

    Within each series of `ROUND` cases, the size rises quickly to 5, and then with the cube of the case's index.
    """
    k = number % ROUND
    return min(2 + (k + 1) // 2, 5 + 13 * k**3 // ROUND**3)


def network(dice: Dice, n: int, *, cycles: bool, clients: bool) -> Case:
    """Return a case without events on a random network of n routers.

    `cycles` asks for a network with a cycle, so that a node or link can fail without a partition.
    """
    order = dice.shuffled(NAMES[:n])  # ties are broken by node order, so it must not follow the shape
    pairs = {(min(order[a], order[b]), max(order[a], order[b])) for a, b in _shape(dice, n, cycles)}
    client_count = dice.between(2, min(n + 1, MAX_CLIENTS)) if clients else 0
    client_routers = dice.shuffled(order)[: dice.between(1, MAX_CLIENTS)]
    homes = tuple(client_routers[k % len(client_routers)] for k in range(client_count))
    # The first argument is the seed of the case.
    return Case(dice.between(1, 9999), tuple(NAMES[:n]), tuple(sorted(pairs)), homes)


def tree(dice: Dice, n: int) -> Case:
    """Return a case without events on a random tree of n routers."""
    order = dice.shuffled(NAMES[:n])
    pairs = [(order[dice.below(v)], order[v]) for v in range(1, n)]
    return Case(dice.between(1, 9999), tuple(NAMES[:n]), tuple(sorted((min(p), max(p)) for p in pairs)))


def _shape(dice: Dice, n: int, cycles: bool) -> list[tuple[int, int]]:
    """Return the links of a random topology: a ring, grid, fan or tree with extra links, or a line, star or tree."""
    line, star = [(v - 1, v) for v in range(1, n)], [(0, v) for v in range(1, n)]
    tree = [(dice.below(v), v) for v in range(1, n)]
    non_tree_links = dice.shuffled(pair for pair in combinations(range(n), 2) if pair not in tree)
    width = max(2, isqrt(n))
    # Link each node to its left neighbour in the same row, and to the node in the row above.
    grid = [(v - 1, v) for v in range(n) if v % width] + [(v - width, v) for v in range(width, n)]
    fan = line + star  # the shallowest network, and without its hub the deepest
    # The first shape is a ring. Repeating a shape in the list makes it more likely.
    shapes = [
        [*line, (0, n - 1)],
        grid,
        fan,
        tree + non_tree_links[:1],
        tree + non_tree_links[: n // 2],
        tree + non_tree_links[:n],
    ]
    if n > 12:
        shapes += [fan] * 3
    return dice.one(shapes if cycles else [*shapes, line, star, tree, tree])
