"""What an application asks of its node where subscriptions are filters by content, and what a node works out of them.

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
    """Whether a filter matches an event; numbers that a fault made up match nothing."""
    table = st.content.matches
    return 0 <= f < len(table) and 0 <= event < len(st.content.keys) and table[f][event] == 1


def first_match(st: Any, filters: Any, begin: int, end: int, event: int) -> int:
    """The first place from `begin` on and before `end` whose filter `matches` the event, or NONE."""
    table, count = st.content.matches, len(st.content.matches)
    if 0 <= event < len(st.content.keys):
        for k in range(begin, end):
            f = filters[k]
            if 0 <= f < count and table[f][event] == 1:
                return k
    return NONE


def covers(st: Any, f: int, other: int) -> bool:
    """Whether filter f matches whatever the other filter matches; numbers that a fault made up cover nothing."""
    if 0 <= other < len(st.content.covered_by):
        wider = st.content.covered_by[other]
        for k in range(len(wider)):
            if wider[k] == f and f != NONE:
                return True
    return False


def key_of(st: Any, f: int) -> int:
    """The hash under which a filter is filed; NONE: there is no such filter."""
    if 0 <= f < len(st.content.filter_keys):
        key: int = st.content.filter_keys[f][0]
        return key
    return NONE
