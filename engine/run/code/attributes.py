"""Reports what a rule has changed in the attributes and timers of a node's object, for protocols in ordinary Python."""

from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from engine.core.author_code.nodes import Call, DeclaredNodes
from engine.core.value_text import attributes_of, text_of
from engine.run import views
from engine.run.code.tables import MOST_ROWS
from engine.run.code.types import StateCell, StateTable, VariableChange
from engine.run.simulation.simulation import Simulation

CELL_LETTERS, LABEL_LETTERS = 40, 60
DEEPEST = 4
"""Changes further inside an attribute are given for the whole value at this depth."""
_WHOLE = 100_000  # the number of characters that are compared when values are compared as text
_MISSING: Any = object()


class _Channel(int):
    """The number of a channel, which is shown by its name, like a node."""

    name: str

    def __new__(cls, number: int, names: Sequence[str]) -> _Channel:
        channel = super().__new__(cls, number)
        channel.name = names[number] if number < len(names) else str(number)
        return channel

    def __repr__(self) -> str:
        return self.name


class ObjectState:
    """A snapshot of the attributes and timers of node v's object. It is empty for a protocol without objects."""

    def __init__(self, simulation: Simulation, v: int) -> None:
        self._simulation, self._v = simulation, v
        self._old, self._old_timers = self._read(copied=True)

    def _read(self, *, copied: bool) -> tuple[dict[str, Any], Mapping[Any, Call]]:
        """Return the node's current attributes, keyed as `self.name`, and its pending timers."""
        simulation, v, nodes = self._simulation, self._v, self._simulation.spec.nodes
        if not nodes.object_fields:
            return {}, {}
        st, wants = simulation.sim.st, (simulation.overlay("subscriptions", "wants") or [])[v]
        # `wants` is a bit mask, in which bit c is set if the node subscribes to channel c.
        names = simulation.topics.names
        channels = {_Channel(c, names) for c in range(wants.bit_length()) if wants >> c & 1}
        attributes = {**nodes.variables(st, v, copied=copied), "subscriptions": channels}
        if (neighbours := nodes.neighbours(st, v, lambda w: views.node_name(simulation, w))) is not None:
            attributes["neighbours"] = neighbours
        return {f"self.{name}": value for name, value in attributes.items()}, nodes.timers(st, v)

    def effects(self, handled: Any) -> tuple[list[VariableChange], list[StateTable]]:
        """Return the changes since the snapshot, and the tables of attributes and timers, as JSON data.

        `handled` is the message that the rule handled. If it belongs to a one-shot timer, that timer has fired, and is
        not reported as cancelled.
        """
        nodes = self._simulation.spec.nodes
        if not nodes.object_fields:
            return [], []
        (new, timers), old = self._read(copied=False), self._old
        old_and_new = {name: (old.get(name, _MISSING), new.get(name, _MISSING)) for name in new | old}
        changes_by_name = {
            name: list(_differences(name, *pair, 0, nodes)) for name, pair in old_and_new.items()
        }
        changes = [change for attribute_changes in changes_by_name.values() for change in attribute_changes]
        # A timer that is no longer pending was cancelled, unless it is the one-shot timer that has just fired.
        for timer_message, call in self._old_timers.items():
            if timer_message not in timers and not (
                type(timer_message) is type(handled) and timer_message == handled and call.period_s is None
            ):
                changes.append(
                    {"name": f"timer {call.number}", "label": str(call), "old": "pending", "new": "cancelled"}
                )
        # The rows keep their order from event to event, unless a changed attribute would be cut off.
        names = list(old_and_new)
        if any(changes_by_name[name] for name in names[MOST_ROWS:]):
            names.sort(key=lambda name: not changes_by_name[name])
        rows = ((name, [_cell(*old_and_new[name], is_changed=bool(changes_by_name[name]))]) for name in names)
        tables = [_table(self._simulation.spec.title, "attribute", ["value"], rows, len(names))]
        if pending := views.pending_timers(self._simulation, self._v):
            rows = (
                (str(call.number), [StateCell(value=str(x), old=None) for x in (when, call)])
                for call, when in pending
            )
            tables.append(_table("Timers", "timer", ["due", "call"], rows, len(pending)))
        return changes, tables


def _table(
    title: str, index: str, columns: list[str], rows: Iterable[tuple[str, list[StateCell]]], count: int
) -> StateTable:
    """Return a table as JSON data, with at most MOST_ROWS of its `count` rows."""
    shown = zip(range(MOST_ROWS), rows, strict=False)
    return {
        "title": title,
        "files": [],
        "index": index,
        "columns": [{"name": column, "label": ""} for column in columns],
        "rows": [{"label": label, "cells": cells} for _, (label, cells) in shown],
        "has_more": count > MOST_ROWS,
        "has_unused": False,
    }


def _cell(old: Any, new: Any, *, is_changed: bool) -> StateCell:
    """Return a table cell with the new value as text, and also the old value if it has changed."""
    return {"value": _text(new, CELL_LETTERS), "old": _text(old, CELL_LETTERS) if is_changed else None}


def _text(value: Any, room: int) -> str:
    """Format a value in about `room` characters, or return "not set" for a missing value."""
    return "not set" if value is _MISSING else text_of(value, room)


def _differences(name: str, old: Any, new: Any, depth: int, nodes: DeclaredNodes) -> Iterator[VariableChange]:
    """Yield one change for each dictionary entry, list entry or attribute that differs between `old` and `new`.

    A helper object may refer back to its node. That reference is not followed.
    """
    if _is_equal(old, new):
        return
    # Values of the same type are compared part by part. All other values are compared as a whole.
    if (
        depth < DEEPEST
        and type(old) is type(new)
        and not nodes.is_object(new)
        and (parts := _parts(old, new)) is not None
    ):
        for selector, pair in parts.items():
            yield from _differences(name + selector, *pair, depth + 1, nodes)
    elif (label := _membership(old, new)) or _text(old, _WHOLE) != _text(new, _WHOLE):
        yield {
            "name": name,
            "label": label,
            "old": _text(old, LABEL_LETTERS),
            "new": _text(new, LABEL_LETTERS),
        }


def _is_equal(old: Any, new: Any) -> bool:
    """Return whether two values have the same type and are equal. A comparison that raises counts as unequal."""
    try:
        return type(old) is type(new) and bool(old == new)
    except Exception:  # the protocol's own `__eq__`, or a container that contains itself
        return False


def _parts(old: Any, new: Any) -> dict[str, tuple[Any, Any]] | None:
    """Return the (old, new) entries or attributes that may differ, by a selector such as `[3]` or `.name`.

    Return None for a value that is compared as a whole.
    """
    if isinstance(new, list) and len(old) == len(new):
        return {f"[{k}]": pair for k, pair in enumerate(zip(old, new, strict=True)) if not _is_equal(*pair)}
    if isinstance(new, dict):
        # A key may be an object that does not equal its own copy, so the rest is matched by text.
        before, after = (
            {
                f"[{text_of(key)}]": x
                for key, x in dictionary.items()
                if not _is_equal(x, other.get(key, _MISSING))
            }
            for dictionary, other in ((old, new), (new, old))
        )
    elif hasattr(new, "__dict__") and attributes_of(new) is not None:
        before, after = ({f".{key}": x for key, x in vars(value).items()} for value in (old, new))
    else:
        return None
    return {
        selector: (before.get(selector, _MISSING), after.get(selector, _MISSING))
        for selector in before | after
    }


def _membership(old: Any, new: Any) -> str:
    """Describe the items that a set has gained and lost, or that were appended to a list, as in "added 3, 4; removed 1".

    The shortened text of the whole container may hide the difference. Return "" for any other change.
    """
    gained, lost = [], []
    if isinstance(old, set | frozenset) and isinstance(new, set | frozenset):
        gained, lost = ([text_of(x) for x in a if x not in b] for a, b in ((new, old), (old, new)))
        # An object may not equal its own copy, so items with the same text count as unchanged.
        unchanged = set(gained) & set(lost)
        gained, lost = ([x for x in texts if x not in unchanged] for texts in (gained, lost))
    elif (
        isinstance(old, list | deque)
        and type(old) is type(new)
        and _is_equal(list(new)[: len(old)], list(old))
    ):
        gained = [text_of(x) for x in list(new)[len(old) :]]
    phrases = (
        f"{verb} {', '.join(texts[:3])}" + f" and {len(texts) - 3:,} more" * (len(texts) > 3)
        for verb, texts in (("added", gained), ("removed", lost))
        if texts
    )
    return "; ".join(phrases)
