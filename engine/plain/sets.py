"""Provides sets that iterate in sorted order, so that runs are reproducible.

Python's own order depends on PYTHONHASHSEED, on the size of a machine word, and on what the set has held earlier. The last
point affects even sets of numbers: a set that is restored from a snapshot may iterate in another order than its original.

These sets are a subclass of `set`, so other modules must test for them with `isinstance`.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import fields, is_dataclass
from datetime import timedelta
from enum import Enum
from typing import Any, NoReturn

from engine.core.author_code.numbers import python_type, python_value
from engine.core.errors import ProtocolBug
from engine.core.newer_types import FrozenDict, Sentinel
from engine.plain.values import NodeId

_NUMBERS = {int, NodeId, bool}
_DEEPEST_OBJECT = 3  # objects may refer to each other in a cycle
OPERATIONS = (
    "__and__", "__or__", "__sub__", "__xor__", "__rand__", "__ror__", "__rsub__", "__rxor__",
    "copy", "difference", "intersection", "symmetric_difference", "union",
)  # fmt: skip
CHANGES = (
    "add", "clear", "difference_update", "discard", "intersection_update", "pop", "remove",
    "symmetric_difference_update", "update",
)  # fmt: skip


def in_order(items: Iterable[Any]) -> list[Any]:
    """The items in sorted order, even if Python cannot compare them with each other."""
    ordered = list(items)
    # Integers compare directly, which is faster. Any other items need the general sort key.
    ordered.sort(key=None if _NUMBERS.issuperset(map(type, ordered)) else _rank)
    return ordered


def _rank(value: Any, depth: int = 0) -> tuple[Any, ...]:
    """Return a sort key that orders values of any types: first by the kind of value, and then by content.

    `depth` counts the objects that enclose the value. It limits the recursion, because objects may form a cycle.
    """
    if value is None or isinstance(value, int | float):
        return ("",) if value is None else ("a number", value)
    if isinstance(value, str | bytes):
        return ("bytes" if isinstance(value, bytes) else "text", value)
    if isinstance(value, Enum):
        return (f"class {type(value).__name__}", [value.name])
    if isinstance(value, tuple | list):
        return ("a tuple", [_rank(x, depth) for x in value])
    if isinstance(value, set | frozenset):  # sorting its items twice would double the time at each level
        items = set.__iter__(value) if isinstance(value, set) else frozenset.__iter__(value)
        return ("a set", sorted(_rank(x, depth) for x in items))
    if isinstance(value, FrozenDict):
        return ("a dictionary", sorted(_rank(x, depth) for x in value.items()))
    if isinstance(value, timedelta | Sentinel):
        return ("a duration", value) if isinstance(value, timedelta) else ("class sentinel", [value.__name__])
    if python_type(value.__class__):
        return _rank(python_value(value))
    # Any other object is ordered by its class name, and then by the values of its fields or attributes.
    if is_dataclass(value) and not isinstance(value, type):
        parts = [getattr(value, field.name) for field in fields(value) if field.compare]
    else:
        state: Any = object.__getstate__(value)  # with slots, it is a pair of dictionaries
        parts = [
            x for held in (state if isinstance(state, tuple) else [state]) for x in (held or {}).values()
        ]
    ranks = [_rank(x, depth + 1) for x in parts] if depth < _DEEPEST_OBJECT else []
    return (f"class {type(value).__name__}", ranks)


# Stored sweeps hold pickles that refer to this class by its module and name, so both must stay.
class SortedSet(set[Any]):
    """A set that iterates in sorted order. It replaces `set` in a protocol's code."""

    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        return iter(in_order(set.__iter__(self)))

    def pop(self) -> Any:
        """Remove and return the first item."""
        first = next(iter(self)) if self else super().pop()
        self.remove(first)
        return first

    def __repr__(self) -> str:
        return f"{{{', '.join(map(repr, self))}}}" if self else "set()"


class SortedFrozenSet(frozenset[Any]):
    """A frozen set that iterates in sorted order. It replaces `frozenset` in a protocol's code."""

    __slots__ = ()

    def __iter__(self) -> Iterator[Any]:
        return iter(in_order(frozenset.__iter__(self)))

    def __repr__(self) -> str:
        return f"frozenset({SortedSet(self) or ''})"


class GivenSet(SortedSet):
    """A read-only set that Ringcast provides, such as `self.neighbours`. Its operators return mutable sets."""

    __slots__ = ()


def sorted_kind(meaning: Any) -> Any:
    """Return the sorted replacement if the value is the class `set` or `frozenset`, and otherwise the value itself."""
    return SortedSet if meaning is set else SortedFrozenSet if meaning is frozenset else meaning


def _returning(result: type, operation: Callable[..., Any]) -> Callable[..., Any]:
    """Wrap a set operation so that its result has the class `result`."""

    def apply(*sets: Any) -> Any:
        plain_result = operation(*sets)
        return plain_result if plain_result is NotImplemented else result(plain_result)

    return apply


def _refuse_change(*_: Any) -> NoReturn:
    """Raise ProtocolBug. This replaces every mutating method of the read-only `GivenSet`."""
    remedy = "Make a copy that you can change, as in self.peers = set(self.neighbours)"
    raise ProtocolBug("self.neighbours and self.subscriptions cannot be changed", remedy=remedy)


for _name in OPERATIONS:
    setattr(SortedSet, _name, _returning(SortedSet, getattr(set, _name)))
    setattr(SortedFrozenSet, _name, _returning(SortedFrozenSet, getattr(frozenset, _name)))
for _name in CHANGES:
    setattr(GivenSet, _name, _refuse_change)
for _name in ("and", "or", "sub", "xor"):  # `peers -= {sender}` makes a new set, as for a frozenset
    setattr(GivenSet, f"__i{_name}__", getattr(SortedSet, f"__{_name}__"))
# Python's error messages use these names.
SortedSet.__name__, GivenSet.__name__, SortedFrozenSet.__name__ = "set", "set", "frozenset"
