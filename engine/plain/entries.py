"""Measures the memory of a node's object in entries, for exercises that limit memory.

An entry is one cell of a declared table: a number of up to 64 bits. A value that can hold more is counted by its contents,
so a growing history cannot hide in a long integer, a string, a closure or a timer. A variable that the code names and that
holds a single value is free, as it is in the declared style.

Within a container, a number, a node, `None` or an empty container counts 1, and a publication 3. A string, bytes, an
array or a longer integer counts 1 for each character, byte, item or bit. A container or another object counts the sum of
its contents, and a dictionary its keys and values. A timer counts 1 and its arguments, and a function the values that it
has captured. An attribute whose name the code computes also counts the characters of its name.
"""

import gc
import pickle
from collections import deque
from collections.abc import Iterable, Set
from contextlib import suppress
from enum import Enum
from types import BuiltinMethodType, FunctionType, MemberDescriptorType, MethodType, ModuleType
from typing import Any

from engine.core.newer_types import DICTIONARIES
from engine.plain.node_random import NodeRandom
from engine.plain.protocol import Protocol, Recipients, Timer
from engine.plain.values import Publication

TIMERS = "the pending timers"
_WORD_BITS = 64
_SINGLE = (float, type(None), Enum, type, ModuleType, Protocol, Recipients, NodeRandom)
_COLLECTIONS: tuple[Any, ...] = (list, tuple, set, frozenset, deque)


def entries_of(node: Protocol, named: Set[str], most: int) -> dict[str, int]:
    """Return a node's memory use in entries (64-bit cells), by attribute and for its timers. Counting stops above `most`.

    `named` has the names that are written in the protocol's code. Such an attribute is free if it holds a single value.
    Any other attribute has a computed name, which could hide data, so each character of the name counts too.
    """
    counted_objects: dict[int, object] = {}
    counts = {TIMERS: _count(node._ringcast_timers.values(), counted_objects, most)}
    for name, value in _attributes(node).items():
        count = _count([value], counted_objects, most)
        if name not in named:  # the name itself is data
            counts["the attributes"] = counts.get("the attributes", 0) + len(name) + count
        elif count > 1:
            counts[f"self.{name}"] = count
    return counts


def _count(roots: Iterable[Any], entered: dict[int, object], most: int) -> int:
    """Count the entries in `roots` and all that they contain, stopping above `most`.

    `entered` has the objects that were already counted. An empty container and a further reference to an object count as
    one entry each.
    """
    pending, count = list(roots), 0
    while pending and count <= most:
        value = pending.pop()
        if isinstance(value, int):
            count += bits if (bits := value.bit_length()) > _WORD_BITS else 1  # it is then a table of flags
        elif isinstance(value, Publication):
            # A publication has an id, a channel and a publisher.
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
            pending += parts
    return count


def _parts(value: Any) -> list[Any]:
    """Return the values that a container, object, function or timer directly refers to."""
    if isinstance(value, Timer):
        return [value._function, *value._arguments]
    if isinstance(value, MethodType | BuiltinMethodType):
        return [value.__self__]
    attribute_values = [] if type(value) is tuple else list(_attributes(value).values())
    if isinstance(value, FunctionType):
        # A cell that equals an empty cell is a variable without a value, and reading it would raise ValueError.
        closure_values = [cell.cell_contents for cell in value.__closure__ or () if cell != type(cell)()]
        return [
            *closure_values,
            *(value.__defaults__ or ()),
            *(value.__kwdefaults__ or {}).values(),
            *attribute_values,
        ]
    for mapping in DICTIONARIES:
        if isinstance(value, mapping):
            return [*mapping.keys(value), *mapping.values(value), *attribute_values]
    for kind in _COLLECTIONS:
        if isinstance(value, kind):
            return [*kind.__iter__(value), *attribute_values]  # without sorting a set
    return attribute_values or _hidden_parts(value)


def _attributes(value: Any) -> dict[str, Any]:
    """Return an object's attributes from `__dict__` and `__slots__`, except the slots that Ringcast uses in a node."""
    bases = (base for base in type(value).__mro__ if "__slots__" in vars(base) and base is not Protocol)
    slots = [x.__name__ for base in bases for x in vars(base).values() if isinstance(x, MemberDescriptorType)]
    return {**getattr(value, "__dict__", {}), **{x: getattr(value, x) for x in slots if hasattr(value, x)}}


def _hidden_parts(value: Any) -> list[Any]:
    """Return the contents of an object without attributes, such as an array or an iterator, so that they count as memory.

    A buffer gives one byte per item. Other objects give what pickle would save, or else what the garbage collector sees.
    """
    # `memoryview` raises an exception if the value is not a buffer, and the function then goes on below.
    with suppress(TypeError, ValueError), memoryview(value) as items:
        return [bytes(items.nbytes // items.itemsize)]
    if type(value).__module__ != "itertools":  # pickling these is deprecated
        with suppress(TypeError, pickle.PicklingError):
            if isinstance(saved := value.__reduce_ex__(2), tuple):
                # The first item is the constructor. The others are its arguments, the object's state and its items.
                return [x for x in saved[1:] if x is not None]
    return gc.get_referents(value)
