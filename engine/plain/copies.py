"""Copies the arguments of a broadcast for each of its receivers, which is much faster than decoding them again.

The arguments are examined once, and each receiver then costs only a copy of the mutable parts and of what contains them.
This works only for values as they arrive (see `engine.plain.encoding`): they have known types, and no part occurs twice.
"""

from collections import deque
from collections.abc import Callable, Iterable, Sequence
from dataclasses import fields, is_dataclass
from datetime import timedelta
from enum import Enum
from functools import partial
from itertools import chain
from types import NoneType
from typing import Any

from engine.core.newer_types import DICTIONARIES
from engine.plain.values import NodeId, Publication

_IMMUTABLE = frozenset((NoneType, bool, int, float, str, bytes, timedelta, NodeId, Publication))
_set_field = object.__setattr__  # it also works on a frozen dataclass


def new_dataclass(kind: type, names: Iterable[str], values: Sequence[Any]) -> Any:
    """Create an object of a dataclass from the values of its fields. A copy does not run `__post_init__` again."""
    made: Any = object.__new__(kind)
    for k, name in enumerate(names):
        _set_field(made, name, values[k])
    return made


def copiers(values: Iterable[Any]) -> list[tuple[int, Callable[[], Any]]]:
    """Return the index of each value that can be changed, with a function that makes independent copies of it."""
    found = []
    for k, value in enumerate(values):
        if type(value) not in _IMMUTABLE and (copy := _copier(value)) is not None:
            found.append((k, copy))
    return found


def _copier(value: Any) -> Callable[[], Any] | None:
    """Return a function that copies a container or a record, or None if nothing in the value can be changed."""
    if isinstance(value, Enum):
        return None
    if isinstance(value, DICTIONARIES) and _IMMUTABLE.issuperset(map(type, chain(value, value.values()))):
        return value.copy
    parts, build = _taken_apart(value)
    part_copiers = copiers(parts)
    # A subclass of a named tuple may have attributes. So may a frozen dataclass, through a cached property.
    if not part_copiers and isinstance(value, tuple | frozenset) and not hasattr(value, "__dict__"):
        return None

    def copy() -> Any:
        for k, copy_part in part_copiers:
            parts[k] = copy_part()
        return build(parts)

    return copy


def _taken_apart(value: Any) -> tuple[list[Any], Callable[[list[Any]], Any]]:
    """Return the items or fields of a container, and a function that builds such a container from a list of them."""
    kind = type(value)
    if isinstance(value, tuple):
        return list(value), partial(tuple.__new__, kind)
    if isinstance(value, DICTIONARIES):
        factory = (value.default_factory,) if hasattr(value, "default_factory") else ()
        parts = list(chain.from_iterable(value.items()))
        return parts, lambda new: kind(*factory, dict(zip(new[::2], new[1::2], strict=True)))
    if is_dataclass(kind):
        names = [field.name for field in fields(kind)]
        return [getattr(value, name) for name in names], partial(new_dataclass, kind, names)
    return list(value), partial(deque, maxlen=value.maxlen) if kind is deque else kind
