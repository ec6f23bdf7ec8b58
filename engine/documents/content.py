"""Filters and events by content, as documents write them.

    filter   {"room": "3", "temp": [20, 30]}     every attribute must have this value, or lie in this range
             {"channel": "weather/#"}            text is a topic filter of MQTT: see `topic_filters`
    event    {"room": "3", "temp": 24}           an attribute may have several values: {"tags": ["fire", "east"]}

A channel is the content {"channel": its name}, on both sides.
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
"""Of one event, in all its attributes."""
_TEXT, _NUMBER = Text(MAX_ID, 1, printable=True), Number(-MAX_COORDINATE, MAX_COORDINATE)


class _Values:
    """Refuses what is neither text, nor a number, nor a list of either."""

    def allowed(self) -> str:
        return f"text, a number, or a list of up to {MAX_VALUES} of them"

    def check(self, value: object) -> object:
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
    """Refuse what no filter may say. Raises pydantic's error."""
    for name, wanted in content.items():
        if isinstance(wanted, tuple) and (
            len(wanted) != 2
            or isinstance(wanted[0], str)
            or isinstance(wanted[1], str)
            or wanted[0] > wanted[1]
        ):
            raise invalid(f"{name} is not a range", "one value, or a range [lowest, highest]")


def is_channel(content: object) -> bool:
    """Whether a content says nothing but the name of one channel."""
    if not isinstance(content, Mapping) or content.keys() != {"channel"}:
        return False
    name = content["channel"]
    return isinstance(name, str) and not {"+", "#"} & set(name.split("/"))


def values(given: Any) -> tuple[Any, ...]:
    """All values of an attribute."""
    return given if isinstance(given, tuple) else (given,)


def matches(wanted: Mapping[str, Any], event: Mapping[str, Any]) -> bool:
    """Whether a filter matches an event."""
    return all(
        name in event and any(_fits(x, value) for value in values(event[name])) for name, x in wanted.items()
    )


def _fits(wanted: Any, value: Any) -> bool:
    if isinstance(wanted, tuple):
        return not isinstance(value, str) and wanted[0] <= value <= wanted[1]
    if not isinstance(wanted, str) or not isinstance(value, str):
        return bool(wanted == value)
    return topic_filters.matches(wanted, value)


def covers(wide: Mapping[str, Any], narrow: Mapping[str, Any]) -> bool:
    """Whether the first filter matches whatever the second one matches."""
    return all(name in narrow and _includes(x, narrow[name]) for name, x in wide.items())


def _includes(wide: Any, narrow: Any) -> bool:
    if isinstance(wide, str) or isinstance(narrow, str):
        return isinstance(wide, str) and isinstance(narrow, str) and topic_filters.covers(wide, narrow)
    (low, high), (lowest, highest) = (x if isinstance(x, tuple) else (x, x) for x in (wide, narrow))
    return bool(low <= lowest and highest <= high)


def key(name: str, value: Any) -> int:
    """The hash under which whoever wants this value looks for it, 31 bits.

    Numbers are found by the name of the attribute, because filters name ranges of them; text by its first level, because
    wildcards may follow.
    """
    text = f"{name}={value.split('/')[0]}" if isinstance(value, str) else name
    return mix(stream_base(0, text)) >> 33


def wildcard_key(name: str) -> int:
    """The hash for filters whose first level is a wildcard, so that all they name is the attribute."""
    return key(name, "#")


def filter_key(name: str, wanted: Any) -> int:
    """The hash under which this part of a filter is filed."""
    is_open = isinstance(wanted, str) and topic_filters.begins_with_wildcard(wanted)
    return wildcard_key(name) if is_open else key(name, wanted)


def in_words(content: Mapping[str, Any]) -> str:
    """Content for readers; of a channel just its name."""
    if content.keys() == {"channel"}:
        return str(content["channel"])
    return ", ".join(
        f"{name} {' – '.join(f'{x:g}' if isinstance(x, float) else str(x) for x in values(given))}"
        for name, given in content.items()
    )
