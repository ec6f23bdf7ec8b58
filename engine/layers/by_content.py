"""Declares an application's requests in content-based protocols, and matches filters against events.

Filters and events are numbers; `st.content` says which match. Protocols with `requests=by_content.REQUESTS` have it.
"""

from typing import Annotated, Any, NamedTuple, Protocol

from engine.core.declare import NONE, Content, Int, Message

MOST = 1 << 20  # filters, events, or subscriptions


class Subscribe(NamedTuple):
    """The application subscribes to a filter."""

    filter: Annotated[int, Int("filter", 0, MOST)]


class Unsubscribe(NamedTuple):
    """The application unsubscribes from a filter."""

    filter: Annotated[int, Int("filter", 0, MOST)]


class Publish(NamedTuple):
    """The application publishes an event."""

    event: Annotated[int, Int("event", 0, MOST)]
    publication: Annotated[int, Int("publication", 0, 0)]


REQUESTS = (
    Message(Subscribe, "subscribe", "local", "The application subscribes."),
    Message(Unsubscribe, "unsubscribe", "local", "The application unsubscribes."),
    Message(Publish, "publish", "local", "The application publishes."),
)


class ContentState(Protocol):
    """A stack whose subscriptions are filters."""

    @property
    def content(self) -> Content: ...


def matches(st: Any, f: int, event: int) -> bool:
    """Whether filter f matches an event. Invalid numbers, which a memory fault may write, match nothing."""
    table = st.content.matches
    return 0 <= f < len(table) and 0 <= event < len(st.content.keys) and table[f][event] == 1


def first_match(st: Any, filters: Any, begin: int, end: int, event: int) -> int:
    """Return the first index of `filters` from `begin` on and before `end` whose filter matches the event, or NONE."""
    table, count = st.content.matches, len(st.content.matches)
    if 0 <= event < len(st.content.keys):
        for k in range(begin, end):
            f = filters[k]
            if 0 <= f < count and table[f][event] == 1:
                return k
    return NONE


def covers(st: Any, f: int, other: int) -> bool:
    """Whether filter f matches every event that the filter `other` matches. Invalid numbers cover nothing."""
    if 0 <= other < len(st.content.covered_by):
        wider = st.content.covered_by[other]
        for k in range(len(wider)):
            if wider[k] == f and f != NONE:
                return True
    return False


def key_of(st: Any, f: int) -> int:
    """Return the attribute hash (key) under which filter f is stored, or NONE if there is no such filter."""
    if 0 <= f < len(st.content.filter_keys):
        key: int = st.content.filter_keys[f][0]
        return key
    return NONE
