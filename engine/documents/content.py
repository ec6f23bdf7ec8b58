"""Validates, matches and hashes the filters and events of content-based publish/subscribe.

    filter   {"room": "3", "temp": [20, 30]}     every attribute must have this value, or lie in this range
             {"channel": "weather/#"}            text is a topic filter of MQTT: see `topic_filters`
    event    {"room": "3", "temp": 24}           an attribute may have several values: {"tags": ["fire", "east"]}

In both filters and events, a channel is the content {"channel": its name}.
"""

from collections.abc import Mapping
from typing import Annotated, Any, TypeAlias

from pydantic import AfterValidator, GetCoreSchemaHandler
from pydantic_core import CoreSchema, core_schema

from engine.core.rng import mix, stream_base
from engine.documents import topic_filters
from engine.documents.field_types import Name, Number, Text, invalid
from engine.documents.limits import MAX_COORDINATE, MAX_ID

MAX_ATTRIBUTES = 8
MAX_VALUES = 16
"""The largest number of values in all attributes of one event."""
_TEXT, _NUMBER = Text(MAX_ID, 1, printable=True), Number(-MAX_COORDINATE, MAX_COORDINATE)


class _Values:
    """Validates the value of an attribute: text, a number, or a list of texts and numbers."""

    def allowed(self) -> str:
        return f"text, a number, or a list of up to {MAX_VALUES} of them"

    def check(self, value: object) -> object:
        """Return a valid text or number, or a flat list of them as a tuple. Raises a validation error for anything else."""
        if not isinstance(value, list | tuple):
            return (_TEXT if isinstance(value, str) else _NUMBER).check(value)
        if not 1 <= len(value) <= MAX_VALUES:
            raise invalid(f"{len(value)} values", self.allowed())
        if any(isinstance(x, list | tuple) for x in value):
            raise invalid("a list in a list", self.allowed())
        return tuple(map(self.check, value))

    def __get_pydantic_core_schema__(self, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_before_validator_function(self.check, handler(source))


def _limited(content: dict[str, Any]) -> dict[str, Any]:
    """Return the content after checking its numbers of attributes and values."""
    if not 1 <= len(content) <= MAX_ATTRIBUTES:
        raise invalid(f"{len(content)} attributes", f"1 to {MAX_ATTRIBUTES} attributes")
    if (count := sum(len(values(x)) for x in content.values())) > MAX_VALUES:
        raise invalid(f"{count} values", f"at most {MAX_VALUES} in all attributes")
    return content


Content: TypeAlias = Annotated[
    dict[Name, Annotated[str | float | tuple[str | float, ...], _Values()]], AfterValidator(_limited)
]
"""The attributes of a filter or an event."""


def check_filter(content: Mapping[str, Any]) -> None:
    """Raise a validation error if a list in the filter is not a numeric range [lowest, highest]."""
    for name, wanted in content.items():
        if isinstance(wanted, tuple) and (
            len(wanted) != 2
            or isinstance(wanted[0], str)
            or isinstance(wanted[1], str)
            or wanted[0] > wanted[1]
        ):
            raise invalid(f"{name} is not a range", "one value, or a range [lowest, highest]")


def is_channel(content: object) -> bool:
    """Return whether a content consists only of a channel name without wildcards."""
    if not isinstance(content, Mapping) or content.keys() != {"channel"}:
        return False
    name = content["channel"]
    return isinstance(name, str) and not {"+", "#"} & set(name.split("/"))


def values(given: Any) -> tuple[Any, ...]:
    """Return an attribute's value or values as a tuple."""
    return given if isinstance(given, tuple) else (given,)


def matches(wanted: Mapping[str, Any], event: Mapping[str, Any]) -> bool:
    """Whether a filter matches an event."""
    return all(
        name in event and any(_fits(condition, value) for value in values(event[name]))
        for name, condition in wanted.items()
    )


def _fits(wanted: Any, value: Any) -> bool:
    """Return whether an event's value meets a filter's condition: a range (low, high), a topic filter or a number."""
    if isinstance(wanted, tuple):
        return not isinstance(value, str) and wanted[0] <= value <= wanted[1]
    if not isinstance(wanted, str) or not isinstance(value, str):
        return bool(wanted == value)
    return topic_filters.matches(wanted, value)


def covers(wide: Mapping[str, Any], narrow: Mapping[str, Any]) -> bool:
    """Whether the first filter matches whatever the second one matches."""
    return all(name in narrow and _includes(condition, narrow[name]) for name, condition in wide.items())


def _includes(wide: Any, narrow: Any) -> bool:
    """Return whether the first condition on an attribute accepts every value that the second accepts."""
    if isinstance(wide, str) or isinstance(narrow, str):
        return isinstance(wide, str) and isinstance(narrow, str) and topic_filters.covers(wide, narrow)
    # A single number is treated as a range that contains only that number.
    (wide_low, wide_high), (narrow_low, narrow_high) = (
        x if isinstance(x, tuple) else (x, x) for x in (wide, narrow)
    )
    return bool(wide_low <= narrow_low and narrow_high <= wide_high)


def key(name: str, value: Any) -> int:
    """Return a 31-bit hash of an attribute and its value, which is equal for an event and the filters that may match it.

    For a number, only the attribute's name is hashed, because filters give ranges. For text, the name and the first topic
    level are hashed, because wildcards may follow.
    """
    text = f"{name}={value.split('/')[0]}" if isinstance(value, str) else name
    return mix(stream_base(0, text)) >> 33


def wildcard_key(name: str) -> int:
    """Return the hash for filters on this attribute whose first topic level is a wildcard.

    After the first such subscription, every publication with the attribute also carries this hash. As a simplification,
    publishers learn of that subscription without a message.
    """
    return key(name, "#")


def filter_key(name: str, wanted: Any) -> int:
    """Return the hash under which a filter's condition on one attribute is stored."""
    begins_with_wildcard = isinstance(wanted, str) and topic_filters.begins_with_wildcard(wanted)
    return wildcard_key(name) if begins_with_wildcard else key(name, wanted)


def in_words(content: Mapping[str, Any]) -> str:
    """Format a filter or an event as text, such as "room 3, temp 20 – 30". A channel is shown as its name alone."""
    if content.keys() == {"channel"}:
        return str(content["channel"])
    return ", ".join(
        f"{name} {' – '.join(f'{x:g}' if isinstance(x, float) else str(x) for x in values(given))}"
        for name, given in content.items()
    )
