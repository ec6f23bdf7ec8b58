"""Finds the values that a node's object or a message holds, by following containers and attributes."""

from collections import deque
from collections.abc import Iterable, Iterator
from datetime import timedelta
from enum import Enum
from functools import lru_cache, partial
from types import FunctionType, MemberDescriptorType, ModuleType
from typing import Any

from engine.core.newer_types import DICTIONARIES
from engine.plain.protocol import Protocol, Recipients, Timer
from engine.plain.values import Publication

_SINGLE = (int, float, str, bytes, type(None), timedelta, Enum, Publication, Timer)
_COLLECTIONS: tuple[Any, ...] = (list, tuple, set, frozenset, deque)
_NO_DATA = (Protocol, Recipients, ModuleType, type)


def values_in(roots: Iterable[Any]) -> Iterator[tuple[Any, int]]:
    """Yield the roots and all values nested in them, each with its depth. A mutable object is expanded only once."""
    level, depth = list(roots), 0
    expanded: dict[int, object] = {}
    while level:
        deeper: list[Any] = []
        for value in level:
            yield value, depth
            if not (isinstance(value, _SINGLE) or id(value) in expanded):
                if not isinstance(value, tuple | frozenset):  # whether Python shares these is an accident
                    expanded[id(value)] = value
                deeper += _parts(value)
        level, depth = deeper, depth + 1


def _parts(value: Any) -> Iterable[Any]:
    """Return the values that a container, object or closure directly refers to."""
    if isinstance(value, DICTIONARIES):
        return (*value, *value.values())
    for kind in _COLLECTIONS:
        if isinstance(value, kind):
            return list(kind.__iter__(value))  # without sorting a set
    if isinstance(value, partial):
        return (*value.args, *value.keywords.values())
    if isinstance(value, FunctionType):
        # A cell that equals an empty cell is a variable without a value, and reading it would raise ValueError.
        filled = (cell for cell in value.__closure__ or () if cell != type(cell)())
        return (*(value.__defaults__ or ()), *(cell.cell_contents for cell in filled))
    if isinstance(value, _NO_DATA) or callable(value):
        return ()
    # Any other object holds its attributes, in `__dict__` or in the `__slots__` of its classes.
    slots = [getattr(value, x) for x in _slots_of(value.__class__) if hasattr(value, x)]
    return (*getattr(value, "__dict__", {}).values(), *slots)


@lru_cache(maxsize=256)
def _slots_of(kind: type) -> list[str]:
    """Return the names of the slots of a class and its bases."""
    members = (x for base in kind.__mro__ for x in vars(base).values())
    return [x.__name__ for x in members if isinstance(x, MemberDescriptorType)]


def count_values(roots: Iterable[Any]) -> int:
    """Count the scalar values in the roots. A publication counts as three, and a container itself counts as nothing."""
    return sum(3 if isinstance(x, Publication) else isinstance(x, _SINGLE) for x, _ in values_in(roots))


def publications_held(node: Any) -> list[int]:
    """The numbers of the publications in a node's attributes and pending timers, each once."""
    if not isinstance(node, Protocol):  # it has not started
        return []
    timers = [(timer._function, timer._arguments) for timer in node._ringcast_timers.values()]
    return list(dict.fromkeys(x.id for x, _ in values_in([vars(node), timers]) if isinstance(x, Publication)))
