"""Measures the memory of a node's object in entries, for exercises that limit memory.

An entry is one cell of a declared table: a number of up to 64 bits. A value that can hold more is counted by its contents,
so a growing history cannot hide in a long integer, a string, a closure or a timer. A variable that the code names and that
holds a single value is free, as it is in the declared style.
"""

import gc
import pickle
from collections import deque
from collections.abc import Iterable, Set
from contextlib import suppress
from enum import Enum
from types import BuiltinMethodType, FunctionType, MemberDescriptorType, MethodType, ModuleType
from typing import Any

from engine.plain.node_random import NodeRandom
from engine.plain.protocol import Protocol, Recipients, Timer
from engine.plain.values import Publication

TIMERS = "the pending timers"
_WORD_BITS = 64
_SINGLE = (float, type(None), Enum, type, ModuleType, Protocol, Recipients, NodeRandom)
_COLLECTIONS: tuple[Any, ...] = (list, tuple, set, frozenset, deque)


def entries_of(node: Protocol, named: Set[str], most: int) -> dict[str, int]:
    """Return the number of entries in each attribute of a node, and in its timers. Counting stops above `most`.

    named: the names that are written in the protocol's code.
    """
    entered: dict[int, object] = {}
    found = {TIMERS: _count(node._ringcast_timers.values(), entered, most)}
    for name, value in _attributes(node).items():
        count = _count([value], entered, most)
        if name not in named:  # the name itself is data
            found["the attributes"] = found.get("the attributes", 0) + len(name) + count
        elif count > 1:
            found[f"self.{name}"] = count
    return found


def _count(roots: Iterable[Any], entered: dict[int, object], most: int) -> int:
    """Count the entries in `roots` and all that they contain, stopping above `most`.

    `entered` has the objects that were already counted. An empty container and a further reference to an object count as
    one entry each.
    """
    ahead, count = list(roots), 0
    while ahead and count <= most:
        value = ahead.pop()
        if isinstance(value, int):
            count += bits if (bits := value.bit_length()) > _WORD_BITS else 1  # it is then a table of flags
        elif isinstance(value, Publication):
            count += 3
        elif isinstance(value, str | bytes | bytearray):
            count += max(1, len(value))
        elif isinstance(value, _SINGLE) or id(value) in entered:
            count += 1
        else:
            if not isinstance(value, tuple | frozenset):  # whether Python shares these is an accident
                entered[id(value)] = value
            parts = _parts(value)
            count += not parts
            ahead += parts
    return count


def _parts(value: Any) -> list[Any]:
    """Return the values that a container, object, function or timer directly refers to."""
    if isinstance(value, Timer):
        return [value._function, *value._arguments]
    if isinstance(value, MethodType | BuiltinMethodType):
        return [value.__self__]
    own = [] if type(value) is tuple else list(_attributes(value).values())
    if isinstance(value, FunctionType):
        cells = [cell.cell_contents for cell in value.__closure__ or () if cell != type(cell)()]
        return [*cells, *(value.__defaults__ or ()), *(value.__kwdefaults__ or {}).values(), *own]
    if isinstance(value, dict):
        return [*dict.keys(value), *dict.values(value), *own]
    for kind in _COLLECTIONS:
        if isinstance(value, kind):
            return [*kind.__iter__(value), *own]  # without sorting a set
    return own or _hidden_parts(value)


def _attributes(value: Any) -> dict[str, Any]:
    """Return an object's attributes from `__dict__` and `__slots__`, except the slots that Ringcast uses in a node."""
    bases = (base for base in type(value).__mro__ if "__slots__" in vars(base) and base is not Protocol)
    slots = [x.__name__ for base in bases for x in vars(base).values() if isinstance(x, MemberDescriptorType)]
    return {**getattr(value, "__dict__", {}), **{x: getattr(value, x) for x in slots if hasattr(value, x)}}


def _hidden_parts(value: Any) -> list[Any]:
    """Return the contents of an object without attributes, such as an array or an iterator, so that they count as memory.

    A buffer gives one byte per item. Other objects give what pickle would save, or else what the garbage collector sees.
    """
    with suppress(TypeError, ValueError), memoryview(value) as items:
        return [bytes(items.nbytes // items.itemsize)]
    if type(value).__module__ != "itertools":  # pickling these is deprecated
        with suppress(TypeError, pickle.PicklingError):
            if isinstance(saved := value.__reduce_ex__(2), tuple):
                return [x for x in saved[1:] if x is not None]
    return gc.get_referents(value)
