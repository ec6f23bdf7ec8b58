"""Provides `self.random`: the methods of `random.Random` on the node's seeded stream, without any state of their own."""

from collections.abc import Iterable
from operator import index
from random import Random
from typing import Any, NoReturn

from engine.core.author_code.numbers import python_value
from engine.core.errors import ProtocolBug

_BITS = 32  # taken from each number of the stream
_SEQUENCES = (list, tuple, range, str)


class NodeRandom(Random):
    """The random numbers of a node. `choice`, `choices` and `sample` also accept sets and dictionaries."""

    def __init__(self, node: Any) -> None:
        self._node = node

    def random(self) -> float:
        """The next number from 0 to 1."""
        drawn: float = self._node._ringcast_net.uniform(self._node._ringcast_id)
        return drawn

    def getrandbits(self, k: int, /) -> int:
        """A whole number of k random bits."""
        bits, k = 0, index(k)
        if 0 < k <= _BITS:  # the usual case needs no loop
            return int(self.random() * (1 << k))
        for _ in range(0, k, _BITS):
            bits = bits << _BITS | int(self.random() * (1 << _BITS))
        # Drop the surplus bits of the last 32-bit draw.
        return bits >> -k % _BITS

    def choice(self, seq: Any) -> Any:
        """Return a random item."""
        return super().choice(_indexable(seq))

    def choices(self, population: Any, *arguments: Any, **named: Any) -> list[Any]:
        """Return random items, drawn with replacement."""
        return super().choices(_indexable(population), *arguments, **named)

    def sample(self, population: Any, *arguments: Any, **named: Any) -> list[Any]:
        """Return random items, drawn without replacement."""
        if named.get("counts") is not None:  # `Random.sample` accepts only Python's own integers
            named["counts"] = list(map(python_value, named["counts"]))
        return super().sample(_indexable(population), *arguments, **named)

    def seed(self, *arguments: Any, **named: Any) -> NoReturn:
        """Raise ProtocolBug, because the scenario's seed determines all random numbers."""
        raise ProtocolBug(
            "self.random cannot be seeded", remedy="Remove this line, and set the scenario's `seed`"
        )

    def gauss(self, mu: float = 0.0, sigma: float = 1.0) -> float:
        """Draw from a normal distribution. Unlike `Random.gauss`, this keeps no second number for the next call."""
        return self.normalvariate(mu, sigma)

    def __reduce__(self) -> tuple[Any, ...]:
        return NodeRandom, (self._node,)


def _indexable(items: Iterable[Any]) -> Any:
    """Return the items as a sequence that `random.choice` can index. A set, for example, becomes a list."""
    return items if isinstance(items, _SEQUENCES) else list(items)
