"""Numbers the channels, or the content-based filters and events, of a run, and records which nodes subscribe to them."""

from collections.abc import Container, Iterable, Mapping, Sequence
from typing import Any, TypeAlias

from engine.core.declare import NONE, Content
from engine.documents.content import (
    MAX_ATTRIBUTES,
    MAX_VALUES,
    covers,
    filter_key,
    in_words,
    is_channel,
    key,
    matches,
    values,
    wildcard_key,
)
from engine.documents.topic_filters import begins_with_wildcard, has_wildcards

Key: TypeAlias = int | tuple[str, str]
"""What filters and events are indexed by: a hash of `engine.documents.content`, or an attribute with its whole text."""


class Channels:
    """The channels of a run and their subscribers.

    A new name gets the next number. The number of channels needs no check here, because documents and commands are
    checked beforehand.
    """

    def __init__(self) -> None:
        self.names: list[str] = []  # by the number of a publication's topic
        self.subscribers: dict[int, set[int]] = {}  # as the applications asked for it

    @property
    def tables(self) -> Content | None:
        """The lookup tables about filters and events that the nodes may read, or None for plain channels."""
        return None

    @property
    def subscriptions(self) -> int:
        """The current number of subscriptions of all nodes."""
        return sum(map(len, self.subscribers.values()))

    def filter(self, content: Mapping[str, Any]) -> int:
        """Return the number of a subscription's channel or filter, and assign a number if it is new."""
        return self.event(content)

    def event(self, content: Mapping[str, Any]) -> int:
        """Return the number of a publication's channel or event, and assign a number if it is new."""
        name = str(content["channel"])
        if name not in self.names:
            self.names.append(name)
        return self.names.index(name)

    def known_event(self, content: Mapping[str, Any]) -> int | None:
        """Return the number of a publication's channel or event, or None if it has none yet."""
        name = str(content["channel"])
        return self.names.index(name) if name in self.names else None

    def subscribe(self, v: int, wanted: int, on: bool) -> None:
        """Record that node v subscribes to the channel or filter `wanted`, or unsubscribes if `on` is false."""
        nodes = self.subscribers.setdefault(wanted, set())
        (nodes.add if on else nodes.discard)(v)

    def of_node(self, v: int) -> list[str]:
        """Return the display names of the channels or filters that node v subscribes to."""
        return [self.filter_name(number) for number, nodes in sorted(self.subscribers.items()) if v in nodes]

    def matching(self, event: int) -> set[int]:
        """Return the nodes with a subscription that matches this channel or event."""
        return self.subscribers.get(event, set())

    def matches(self, wanted: int, event: int) -> bool:
        """Return whether a subscription to the channel or filter `wanted` matches this channel or event."""
        return wanted == event

    def filter_name(self, number: int) -> str:
        """Return the display name of a channel or filter."""
        return self.names[number]

    def channel_bits(self, n: int) -> list[int] | None:
        """Return each node's subscribed channels as a bit mask if the protocol keeps no such masks, or else None."""
        return None

    def as_plain(self) -> dict[str, Any]:
        """Return the names and the subscribers as plain data, for snapshots."""
        return {
            "names": list(self.names),
            "subscribers": [[c, sorted(nodes)] for c, nodes in sorted(self.subscribers.items())],
        }

    def restore(self, saved: dict[str, Any]) -> None:
        """Continue from what `as_plain` saved."""
        self.names[:] = saved["names"]  # the engine shares this list
        self.subscribers = {c: set(nodes) for c, nodes in saved["subscribers"]}


class Contents(Channels):
    """The content-based filters and events of a run.

    Equal contents have the same number, and `tables` is updated in place.

    A filter that begins with a wildcard is filed under the `wildcard_key` of its attribute. Events get that key too, but
    only from the first such subscription on: before, it would cost messages that the papers do not have. The moment is that
    of the subscription, not that of its numbering, so a live command and its replay agree.
    """

    def __init__(self) -> None:
        super().__init__()
        self._tables = Content([], [], [], [])
        self._filters: list[Mapping[str, Any]] = []
        self._events: list[Mapping[str, Any]] = []
        self._numbers: dict[tuple[str, str], int] = {}
        self._filters_by_key: dict[Key, list[int]] = {}  # each under one of its keys
        self._filters_with_key: dict[Key, list[int]] = {}
        self._events_by_key: dict[Key, list[int]] = {}
        self._matched_by: list[set[int]] = []  # by event: the filters that match it
        self._with_wildcard_key: set[str] = set()  # attributes

    @property
    def tables(self) -> Content:
        return self._tables

    def filter(self, content: Mapping[str, Any]) -> int:
        """Return the number of this filter. A new filter is indexed, and matched against the known events and filters."""
        number, is_new = self._number("filter", content, len(self._filters))
        if is_new:
            self._filters.append(content)
            # A matching event shares a hash key with the filter for every attribute, so any one key can index the filter.
            keys = sorted({filter_key(name, wanted) for name, wanted in content.items()})
            texts = [x for x in _texts(content) if not has_wildcards(x[1])]  # fewer events share these
            index_key = texts[0] if texts else keys[0]
            self._tables.filter_keys.append(keys + [NONE] * (MAX_ATTRIBUTES - len(keys)))
            self._tables.matches.append(bytearray(len(self._events)))
            # Record which filters cover each other, and then which known events match this filter.
            self._compare_filters(number, index_key, [*sorted({*keys, *map(wildcard_key, content)}), *texts])
            self._filters_by_key.setdefault(index_key, []).append(number)
            self._compare([number], self._events_by_key.get(index_key, ()))
        return number

    def event(self, content: Mapping[str, Any]) -> int:
        """Return the number of this event. A new event is indexed, and matched against the known filters."""
        number, is_new = self._number("event", content, len(self._events))
        if is_new:
            self._events.append(content)
            self.names.append(in_words(content))
            self._tables.keys.append(self._row_of_keys(content))
            # The table `matches` has a row for each filter, and gets a column for this event.
            for row in self._tables.matches:
                row.append(0)
            self._matched_by.append(set())
            # Only the filters that are indexed under one of the event's keys can match it.
            index_keys: list[int | tuple[str, str]] = [*_keys(content, content.keys()), *_texts(content)]
            for k in index_keys:
                self._events_by_key.setdefault(k, []).append(number)
                self._compare(self._filters_by_key.get(k, ()), [number])
        return number

    def known_event(self, content: Mapping[str, Any]) -> int | None:
        return self._numbers.get(_name("event", content))

    def subscribe(self, v: int, wanted: int, on: bool) -> None:
        """Record that node v subscribes to the filter `wanted`, or unsubscribes, and index events for its wildcards."""
        super().subscribe(v, wanted, on)
        self._add_wildcard_keys(wanted)

    def _add_wildcard_keys(self, f: int) -> None:
        """Add a lookup key to the events for each attribute in which filter f begins with a wildcard, as in `+/room`.

        Such a filter has no fixed prefix to hash, so it can find events only by a key for the attribute itself.
        """
        names = {
            name for name, x in self._filters[f].items() if isinstance(x, str) and begins_with_wildcard(x)
        }
        if not names <= self._with_wildcard_key:
            self._with_wildcard_key |= names
            self._tables.keys[:] = map(self._row_of_keys, self._events)

    def _row_of_keys(self, event: Mapping[str, Any]) -> list[int]:
        """Return an event's keys, padded with NONE. The compiled engine detects new keys by the length of the rows."""
        keys = _keys(event, self._with_wildcard_key)
        return keys + [NONE] * (MAX_VALUES + len(self._with_wildcard_key) - len(keys))

    def _number(self, what: str, content: Mapping[str, Any], following: int) -> tuple[int, bool]:
        """Return the number of this filter or event, and whether it is new. A new content gets the number `following`."""
        name = _name(what, content)
        is_new = name not in self._numbers
        return self._numbers.setdefault(name, following), is_new

    def _compare(self, filters: Iterable[int], events: Iterable[int]) -> None:
        """Match these filters against these events, and record each match."""
        for f in filters:
            for e in events:
                if matches(self._filters[f], self._events[e]):
                    self._tables.matches[f][e] = 1
                    self._matched_by[e].add(f)

    def _compare_filters(self, new: int, filed: Key, keys: Sequence[Key]) -> None:
        """Record in `covered_by` which filters cover filter `new` (match all its events), and which filters it covers.

        Only candidates from the index are compared. `filed` is the key under which the new filter is indexed, and `keys`
        are all keys under which a wider filter may be indexed.
        """
        covered_by, filters = self._tables.covered_by, self._filters
        wider = (f for k in keys for f in self._filters_by_key.get(k, ()))
        covered_by.append([f for f in wider if covers(filters[f], filters[new])])
        for f in self._filters_with_key.get(filed, ()):
            if covers(filters[new], filters[f]):
                covered_by[f].append(new)
        for k in keys:
            self._filters_with_key.setdefault(k, []).append(new)

    def restore(self, saved: dict[str, Any]) -> None:
        """Restore the subscribers from a snapshot. The names come from the document, which may have gained commands."""
        self.subscribers = {c: set(nodes) for c, nodes in saved["subscribers"]}
        for f in self.subscribers:
            self._add_wildcard_keys(f)

    def matching(self, event: int) -> set[int]:
        """Return the nodes that subscribe to a filter that matches this event."""
        return set().union(*(self.subscribers.get(f, ()) for f in self._matched_by[event]))

    def matches(self, wanted: int, event: int) -> bool:
        return wanted in self._matched_by[event]

    def filter_name(self, number: int) -> str:
        return in_words(self._filters[number]) if 0 <= number < len(self._filters) else "?"


class ChannelsAndContents(Contents):
    """The topics of a protocol that supports both channels and contents.

    Numbers are assigned at first use, so a scenario with only channels gets the same numbers as from `Channels`.
    """

    def filter(self, content: Mapping[str, Any]) -> int:
        """Return the number of this filter, and also number a plain channel as an event."""
        if is_channel(content):
            super().event(content)
        return super().filter(content)

    def event(self, content: Mapping[str, Any]) -> int:
        """Return the number of this event, and also number a plain channel as a filter."""
        if is_channel(content):
            super().filter(content)
        return super().event(content)

    def channel_bits(self, n: int) -> list[int]:
        """Return for each of n nodes a bit mask of its subscribed channels among the first 32 topics."""
        bits = [0] * n
        for c, content in enumerate(self._events[:32]):
            for v in self.subscribers.get(self._filters.index(content), ()) if is_channel(content) else ():
                bits[v] |= 1 << c
        return bits

    def as_plain(self) -> dict[str, Any]:
        used = {"filters": list(map(dict, self._filters)), "events": list(map(dict, self._events))}
        return super().as_plain() | used

    def restore(self, saved: dict[str, Any]) -> None:
        for content in saved["filters"]:
            super().filter(_with_tuples(content))
        for content in saved["events"]:
            super().event(_with_tuples(content))
        super().restore(saved)


def _keys(event: Mapping[str, Any], with_wildcard_key: Container[str]) -> list[int]:
    """Return the distinct hash keys of an event: a key for each value, then one for each of `with_wildcard_key` it has."""
    keys = [key(name, x) for name, given in event.items() for x in values(given)]
    keys += [wildcard_key(name) for name in sorted(event) if name in with_wildcard_key]
    return list(dict.fromkeys(keys))


def _name(what: str, content: Mapping[str, Any]) -> tuple[str, str]:
    """Return the key under which a filter or an event has its number."""
    return what, repr(sorted(content.items()))


def _texts(content: Mapping[str, Any]) -> list[tuple[str, str]]:
    """Return (attribute name, value) for each text value in a filter or event."""
    return [(name, x) for name, given in content.items() for x in values(given) if isinstance(x, str)]


def _with_tuples(content: Mapping[str, Any]) -> dict[str, Any]:
    """Return a filter or event with its lists turned back into tuples, as they were before it was stored as JSON."""
    return {name: tuple(x) if isinstance(x, list) else x for name, x in content.items()}
