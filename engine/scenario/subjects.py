"""Draws the subjects of a workload's subscriptions and publications: channels, or content-based filters and events."""

from collections.abc import Mapping, Sequence
from math import fsum
from typing import Annotated, Any, Protocol, TypeAlias, cast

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
    """Validates the values of one content attribute: a number of values, a list of texts, or a range of whole numbers."""

    def allowed(self) -> str:
        return f"how many values (1 to {MOST_VALUES:,}), a list of texts, or a range [lowest, highest] of whole numbers"

    def check(self, value: object) -> object:
        """Return the validated count, texts or [lowest, highest] range of an attribute; raise if it is none of these."""
        if isinstance(value, int | float):
            return _COUNT.check(value)
        if not isinstance(value, list | tuple):
            raise invalid("neither a number nor a list", self.allowed())
        if all(isinstance(x, str) for x in value) and 1 <= len(value) <= MOST_VALUES:
            return tuple(map(_TEXT.check, value))
        if len(value) != 2 or any(isinstance(x, str) for x in value):
            raise invalid("neither texts nor a range", self.allowed())
        lowest, highest = (cast(int, _END.check(end)) for end in value)
        if lowest > highest:
            raise invalid("the range begins above its end", self.allowed())
        return lowest, highest


Attributes: TypeAlias = Annotated[
    dict[Name, Annotated[int | tuple[int, int] | tuple[str, ...], _Values()]],
    Field(min_length=1, max_length=MAX_ATTRIBUTES),
]


class Subjects(Protocol):
    """A source of random subjects for subscriptions and publications."""

    def filters(self, stream: Stream, count: int) -> list[Subject]:
        """Draw `count` different filters for one subscriber."""

    def event(self, stream: Stream) -> Subject:
        """Draw the subject of one publication."""


class Channels:
    """Draws subjects from named channels by Zipf's law. The first name is the most popular."""

    def __init__(self, names: Sequence[str], zipf: float) -> None:
        self._names, self._popularity = names, Zipf(len(names), zipf)

    def filters(self, stream: Stream, count: int) -> list[Subject]:
        """Draw `count` different channels for one subscriber."""
        return [_channel(self._names[k]) for k in sorted(self._popularity.several(stream, count))]

    def event(self, stream: Stream) -> Subject:
        """Draw the channel of one publication."""
        return _channel(self._names[self._popularity.one(stream)])


class Contents:
    """Draws content-based subjects. An event has a value for every attribute, and a filter tests `named` attributes."""

    def __init__(self, attributes: Mapping[str, Any], named: int, zipf: float) -> None:
        """Split `attributes` into numeric ranges and lists of texts. A count n stands for the texts "1" to "n".

        `named` is the number of attributes that a filter tests, and `zipf` is the exponent of the texts' popularity.
        """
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
        """Draw up to `count` different filters. There are fewer if the attributes allow too few different filters."""
        # The dict serves as an ordered set. The attempts are limited, because draws may repeat a filter.
        unique_filters = dict[Subject, None]()
        for _ in range(10 * count):
            if len(unique_filters) < count:
                # Drop random attributes until as many remain as a filter tests, and draw a condition for each of them.
                names = list(self._names)
                while len(names) > self._named:
                    names.pop(stream.below(len(names)))
                unique_filters[tuple((name, self._wanted(stream, name)) for name in names)] = None
        return list(unique_filters)

    def event(self, stream: Stream) -> Subject:
        """Draw a value for every attribute."""
        return tuple((name, self._value(stream, name)) for name in self._names)

    def _wanted(self, stream: Stream, name: str) -> Any:
        """Draw a filter's condition on one attribute: a value for a text attribute, or a range for a numeric attribute."""
        if name in self._texts:
            return self._value(stream, name)
        return tuple(sorted((self._value(stream, name), self._value(stream, name))))

    def _value(self, stream: Stream, name: str) -> str | float:
        """Draw a value of one attribute: a text by Zipf's law, or a whole number uniformly from the attribute's range."""
        if name in self._texts:
            return self._texts[name][self._popularity[name].one(stream)]
        low, high = self._numbers[name]
        return float(low + stream.below(high - low + 1))


def _channel(name: str) -> Subject:
    """Return the subject for a plain channel: a single (attribute, value) pair with the attribute "channel"."""
    return (("channel", name),)


def _is_range(values: Any) -> bool:
    """Return whether an attribute's declared values are a numeric (lowest, highest) range, and not texts or a count."""
    return isinstance(values, tuple) and not isinstance(values[0], str)


class Zipf:
    """Draws indices from 0 to `count` - 1 by Zipf's law: the k-th index has the weight 1/k^s."""

    def __init__(self, count: int, s: float) -> None:
        self.weights = [exp(-s * log(float(k + 1))) for k in range(count)]
        self._total = fsum(self.weights)

    def one(self, stream: Stream) -> int:
        """Draw one index."""
        if len(self.weights) == 1:
            stream.drawn += 1  # the number is used up, whatever its value
            return 0
        return self._draw(stream, range(len(self.weights)), self._total)

    def several(self, stream: Stream, count: int) -> list[int]:
        """Draw `count` different indices."""
        remaining, drawn = list(range(len(self.weights))), []
        for _ in range(count):
            drawn.append(self._draw(stream, remaining, fsum(self.weights[k] for k in remaining)))
            remaining.remove(drawn[-1])
        return drawn

    def _draw(self, stream: Stream, among: Sequence[int], total: float) -> int:
        """Draw one of the indices `among`, in proportion to its weight. `total` is the sum of their weights."""
        x = stream.uniform() * total
        for k in among:
            x -= self.weights[k]
            if x < 0.0:
                return k
        # Rounding errors can leave x at 0 or slightly above.
        return among[-1]
