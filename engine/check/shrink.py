"""Shrinks a failing test case until no single simplification preserves the failure.

The simplifications remove events (delta debugging), merge two nodes, remove clients and links, and shorten pauses. They
may produce any case at all, because the model computes anew which deliveries that case requires.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from engine.check.case import Case, Event
from engine.check.networks import NAMES

LONG_SERIES = 60
"""More publications than this are removed only in blocks or from the end, and keep their pace. A failure that needs so
many is the overflow of a table, and trying each publication by itself would take minutes."""


def shrinking(case: Case, still_fails: Callable[[Case], bool], settle_s: float) -> Iterator[Case]:
    """Shrink a case step by step, and yield the smallest version so far after each call of `still_fails`."""
    tried = {repr(case)}

    def shorter(case: Case) -> Iterator[Case]:
        return _shorter_pauses(case, settle_s)

    before = None
    # Apply all kinds of simplification in turn, until a whole pass changes nothing.
    while case != before:
        before = case
        for step in (_fewer_events, _fewer_nodes, _fewer_links, shorter, _tidied):
            candidates = step(case)
            while candidate := next(candidates, None):
                if repr(candidate) not in tried:
                    tried.add(repr(candidate))
                    if still_fails(candidate):
                        # Keep the smaller case, and restart this kind of simplification from it.
                        case, candidates = candidate, step(candidate)
                    yield case


def _fewer_events(case: Case) -> Iterator[Case]:
    """Yield versions of the case that each lack one block of events, with the largest blocks first."""
    events, block_size = case.events, len(case.events)
    is_long = _is_long(case)
    # Each attempt costs a simulation, so with very many publications, blocks stay above a sixteenth of the events.
    while block_size > (len(events) // 16 if is_long else 0):
        for k in reversed(range(0, len(events), block_size)):
            yield from with_only(case, events[:k] + events[k + block_size :])
        block_size //= 2
    # Such a case then tries single events, but of its publications only a publication that is the last event.
    for k in reversed(range(len(events) if is_long else 0)):
        if events[k]["do"] != "publish" or k == len(events) - 1:
            yield from with_only(case, events[:k] + events[k + 1 :])


def _is_long(case: Case) -> bool:
    """Return whether the case has more than `LONG_SERIES` publications."""
    return sum(event["do"] == "publish" for event in case.events) > LONG_SERIES


def with_only(case: Case, events: Sequence[Event]) -> Iterator[Case]:
    """Yield the case reduced to these events.

    If a corruption writes the number of a publication, also yield a version in which it writes the new number.
    """
    yield replace(case, events=tuple(events))
    if any("value" in event for event in events):
        # Publications are numbered from 1 in order, so removing a publication changes the numbers of the later ones.
        old_number_by_id = {
            id(e): k for k, e in enumerate((e for e in case.events if e["do"] == "publish"), 1)
        }
        new_number_by_old = {
            old_number_by_id[id(e)]: k for k, e in enumerate((e for e in events if e["do"] == "publish"), 1)
        }
        renumbered = tuple(
            {**e, "value": new_number_by_old[e["value"]]} if e.get("value") in new_number_by_old else e
            for e in events
        )
        if renumbered != tuple(events):
            yield replace(case, events=renumbered)


def _fewer_nodes(case: Case) -> Iterator[Case]:
    """Yield versions of the case with fewer nodes. A removed node is dropped, or merged into a neighbouring router."""
    clients = case.clients
    # Merge all clients into their routers, and then each client alone. Later clients move up by one id.
    yield _renamed(replace(case, homes=()), dict(zip(clients, case.homes, strict=True)))
    for k, client in enumerate(clients):
        names = {client: case.homes[k], **dict(zip(clients[k + 1 :], clients[k:], strict=False))}
        yield _renamed(replace(case, homes=case.homes[:k] + case.homes[k + 1 :]), names)
    # Merge a node that joins later into one of its neighbours, or let it exist from the start.
    for event in case.events:
        if event["do"] == "add-node":
            without = replace(case, events=tuple(e for e in case.events if e is not event))
            yield from (_renamed(without, {event["id"]: other}) for other in event["links"])
            links = tuple((other, event["id"]) for other in event["links"] if other in case.routers)
            yield replace(without, routers=(*case.routers, event["id"]), links=case.links + links)
    # Merge the two ends of a link, in both directions.
    for link in case.links:
        for kept, gone in (link, link[::-1]):
            yield _renamed(replace(case, routers=tuple(r for r in case.routers if r != gone)), {gone: kept})
    # Drop a router together with its links.
    for gone in case.routers:
        links = tuple(link for link in case.links if gone not in link)
        yield replace(case, routers=tuple(r for r in case.routers if r != gone), links=links)


def _fewer_links(case: Case) -> Iterator[Case]:
    """Yield versions of the case that each lack one link and the events of that link."""
    for link in case.links:
        events = tuple(e for e in case.events if set(e.get("link", ())) != set(link))
        yield replace(case, links=tuple(x for x in case.links if x != link), events=events)


def _shorter_pauses(case: Case, settle_s: float) -> Iterator[Case]:
    """Yield versions of the case in which one pause between events is shorter, and all later events move up.

    The lengths tried are the minimum, 10 s, the protocol's settling time `settle_s`, and the pause rounded down.
    """
    events, is_long = case.events, _is_long(case)
    for k, event in enumerate(events):
        # A very long series of publications keeps its pace.
        if is_long and k and event["do"] == events[k - 1]["do"] == "publish":
            continue
        pause = event["t"] - (events[k - 1]["t"] if k else 0)
        # A fault keeps a moment of its own, so that one can watch it.
        shortest_pause = 0 if event["do"] == "subscribe" or (k and event["do"] == events[k - 1]["do"]) else 1
        for shorter in sorted({shortest_pause, 10, settle_s, max(shortest_pause, int(pause))}):
            if shorter < pause:
                shifted_events = ({**e, "t": e["t"] - pause + shorter} for e in events[k:])
                yield replace(case, events=(*events[:k], *shifted_events))


def _tidied(case: Case) -> Iterator[Case]:
    """Yield the case with its routers renamed to A, B, C and so on, and the case with seed 1."""
    yield _renamed(case, dict(zip((n for n in case.nodes if n not in case.clients), NAMES, strict=False)))
    yield replace(case, seed=1)


def _renamed(case: Case, names: Mapping[str, str]) -> Case:
    """Return the case with its nodes renamed. If two nodes get the same name, their link and its events are removed."""

    def new(value: Any) -> Any:
        """Rename a node id, or a list of ids, from which duplicates are removed."""
        return names.get(value, value) if isinstance(value, str) else list(dict.fromkeys(map(new, value)))

    def changed(event: Event) -> Event:
        """Return the event with its node ids renamed."""
        return {k: new(x) if k in ("node", "to", "id", "link", "links") else x for k, x in event.items()}

    links = {(min(ends), max(ends)) for ends in map(new, case.links) if len(ends) == 2}
    return replace(
        case,
        routers=tuple(map(new, case.routers)),
        links=tuple(sorted(links)),
        homes=tuple(map(new, case.homes)),
        events=tuple(e for e in map(changed, case.events) if len(e.get("link", ())) != 1),
    )
