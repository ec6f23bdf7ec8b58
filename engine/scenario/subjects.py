"""What the subscriptions and publications of a workload are about: channels, or random filters and events by content."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from math import fsum
from typing import Annotated, Any, Protocol, TypeAlias

from pydantic import Field

from engine.commands.node_registry import Subject
from engine.core.portable_math import exp, log
from engine.core.rng import Stream
from engine.documents.content import MAX_ATTRIBUTES
from engine.documents.field_types import FieldType, Name, Text, WholeNumber, invalid
from engine.documents.limits import MAX_ID

MOST_VALUES = 1_000
LARGEST = 1_000_000
_COUNT, _TEXT = WholeNumber(1, MOST_VALUES), Text(MAX_ID, 1, printable=True)
_END = WholeNumber(-LARGEST, LARGEST)


class _Values(FieldType):
    """Refuses what is neither a number of values, nor a list of them, nor a range of numbers."""

    def allowed(self) -> str:
        return f"how many values (1 to {MOST_VALUES:,}), a list of texts, or a range [lowest, highest] of whole numbers"

    def check(self, value: object) -> object:
        if not isinstance(value, list | tuple):
            return _COUNT.check(value)
        if all(isinstance(x, str) for x in value) and 1 <= len(value) <= MOST_VALUES:
            return tuple(map(_TEXT.check, value))
        if len(value) != 2 or any(isinstance(x, str) for x in value) or value[0] > value[1]:
            raise invalid("neither texts nor a range", self.allowed())
        return tuple(map(_END.check, value))


Attributes: TypeAlias = Annotated[
    dict[Name, Annotated[int | tuple[int, int] | tuple[str, ...], _Values()]],
    Field(min_length=1, max_length=MAX_ATTRIBUTES),
]


class Subjects(Protocol):
    """What there is to subscribe to and to publish."""

    def filters(self, stream: Stream, count: int) -> list[Subject]:
        """What a node subscribes to: so many different ones."""

    def event(self, stream: Stream) -> Subject:
        """What a publication is about."""


class Channels:
    """Channels by name, the most popular first."""

    def __init__(self, names: Sequence[str], zipf: float) -> None:
        self._names, self._popularity = names, Zipf(len(names), zipf)

    def filters(self, stream: Stream, count: int) -> list[Subject]:
        """See Subjects."""
        return [_channel(self._names[k]) for k in sorted(self._popularity.several(stream, count))]

    def event(self, stream: Stream) -> Subject:
        """See Subjects."""
        return _channel(self._names[self._popularity.one(stream)])


class Contents:
    """Events have a value of every attribute; filters name some attributes, with a value or a range."""

    def __init__(self, attributes: Mapping[str, Any], named: int, zipf: float) -> None:
        self._named = named
        self._numbers = {name: x for name, x in attributes.items() if _is_range(x)}
        self._texts = {
            name: [str(k + 1) for k in range(x)] if isinstance(x, int) else x
            for name, x in attributes.items()
            if name not in self._numbers
        }
        self._names = sorted(attributes)
        self._popularity = {name: Zipf(len(values), zipf) for name, values in self._texts.items()}

    def filters(self, stream: Stream, count: int) -> list[Subject]:
        """See Subjects. Where the attributes have fewer filters than that, some come twice and count once."""
        found = dict[Subject, None]()
        for _ in range(10 * count):
            if len(found) < count:
                names = list(self._names)
                while len(names) > self._named:
                    names.pop(stream.below(len(names)))
                found[tuple((name, self._wanted(stream, name)) for name in names)] = None
        return list(found)

    def event(self, stream: Stream) -> Subject:
        """See Subjects."""
        return tuple((name, self._value(stream, name)) for name in self._names)

    def _wanted(self, stream: Stream, name: str) -> Any:
        if name in self._texts:
            return self._value(stream, name)
        return tuple(sorted((self._value(stream, name), self._value(stream, name))))

    def _value(self, stream: Stream, name: str) -> str | float:
        if name in self._texts:
            return self._texts[name][self._popularity[name].one(stream)]
        low, high = self._numbers[name]
        return float(low + stream.below(high - low + 1))


def _channel(name: str) -> Subject:
    return (("channel", name),)


def _is_range(values: Any) -> bool:
    return isinstance(values, tuple) and not isinstance(values[0], str)


class Zipf:
    """Numbers drawn with Zipf's law: weight 1/k^s for the k-th."""

    def __init__(self, count: int, s: float) -> None:
        self.weights = [exp(-s * log(float(k + 1))) for k in range(count)]

    def one(self, stream: Stream) -> int:
        """One of them."""
        return self._draw(stream, range(len(self.weights)))

    def several(self, stream: Stream, count: int) -> list[int]:
        """Different ones."""
        left, found = list(range(len(self.weights))), []
        for _ in range(count):
            found.append(self._draw(stream, left))
            left.remove(found[-1])
        return found

    def _draw(self, stream: Stream, among: Sequence[int]) -> int:
        x = stream.uniform() * fsum(self.weights[k] for k in among)
        for k in among:
            x -= self.weights[k]
            if x < 0.0:
                return k
        return among[-1]
