"""Formats any value of a protocol in ordinary Python as short text or as JSON.

The text resembles `repr`, but its length is bounded, it says what it leaves out, and it has no memory addresses.
"""

from collections import deque
from collections.abc import Iterable, Mapping
from dataclasses import fields, is_dataclass
from enum import Enum
from math import isfinite
from types import FunctionType, MethodType
from typing import Any

from engine.core.newer_types import DICTIONARIES

MOST_LETTERS = 200
DEEPEST = 5
COLLECTIONS = (list, tuple, set, frozenset, deque)


def text_of(value: Any, room: int = MOST_LETTERS, depth: int = 0) -> str:
    """Format a value in about `room` characters, such as `{1, 2, 3, … 997 more}`."""

    def listed(left: str, entries: Iterable[tuple[str, Any]], count: int, right: str) -> str:
        """Join as many (prefix, value) entries as fit between the brackets, and say how many are left out."""
        shown, free = list[str](), room
        for prefix, entry in entries if depth < DEEPEST else ():
            # When the room is used up, stop, unless only one entry remains.
            if free <= 0 and count - len(shown) > 1:
                break
            shown.append(prefix + text_of(entry, free - len(prefix), depth + 1))
            free -= len(shown[-1]) + 2
        return left + ", ".join(shown + [f"… {count - len(shown):,} more"] * (count > len(shown))) + right

    if (attributes := attributes_of(value)) is not None and not _has_own_repr(type(value)):
        named = ((f"{name}=", x) for name, x in attributes.items())
        return listed(f"{type(value).__name__}(", named, len(attributes), ")")
    if isinstance(value, DICTIONARIES):
        keyed = ((f"{text_of(key, room, depth + 1)}: ", x) for key, x in value.items())
        return listed("{", keyed, len(value), "}")
    # An empty collection is left to `repr`, which writes `set()` for an empty set. A deque always looks like a list.
    if isinstance(value, COLLECTIONS) and (value or isinstance(value, deque)):
        left, right = "{}" if isinstance(value, set | frozenset) else "[]"
        if isinstance(value, tuple):
            left, right = "(", ",)" if len(value) == 1 else ")"
        return listed(left, (("", x) for x in value), len(value), right)
    return _single(value, max(room, 40))


def attributes_of(value: Any) -> Mapping[str, Any] | None:
    """The attributes of a named tuple, a dataclass or an object of the protocol's own; None for other values."""
    if isinstance(value, tuple) and hasattr(value, "_fields"):
        return dict(zip(value._fields, value, strict=True))
    if callable(value) or isinstance(value, (int, float, str, Enum, *DICTIONARIES, *COLLECTIONS)):
        return None
    if is_dataclass(value):
        return {field.name: getattr(value, field.name, None) for field in fields(value)}
    attributes: dict[str, Any] | None = getattr(value, "__dict__", None)
    return attributes


def _has_own_repr(kind: type) -> bool:
    """Whether the class's author has written a `__repr__`, as opposed to a default or generated method."""
    shown: object = kind.__repr__
    # A dataclass's generated method has `__wrapped__`, and a named tuple's method comes from the module `collections`.
    is_generated = hasattr(shown, "__wrapped__") or getattr(shown, "__module__", "") == "collections"
    return shown is not object.__repr__ and not is_generated and not issubclass(kind, tuple)


def _single(value: Any, room: int) -> str:
    """Format a value that is not a container, and cut it to `room` characters."""
    if isinstance(value, FunctionType | MethodType):
        return f"<function {getattr(value, '__name__', '')}>"
    if isinstance(value, Enum):
        return f"{type(value).__name__}.{value.name}"
    if type(value) is int and value.bit_length() > MOST_LETTERS:
        return f"a number of {value.bit_length():,} bits"
    try:
        text = repr(round(value, 9) if type(value) is float and abs(value) > 1e-3 else value)
    except Exception as error:  # the protocol's own `__repr__`
        return f"<{type(value).__name__}, whose repr raises {type(error).__name__}>"
    # Python's default `repr` contains a memory address, which differs from run to run.
    if text.startswith("<") and " at 0x" in text:
        return f"<{type(value).__name__}>"
    text = text if len(text) <= room else f"{text[:room]}… {len(text) - room:,} more letters"
    # Replace unpaired surrogates, which UTF-8 cannot encode.
    return text.encode(errors="replace").decode()


def json_of(value: Any) -> Any:
    """Convert a message's argument to JSON without shortening it. Nodes, members of enumerations and keys become text."""
    if isinstance(value, Enum):
        return value.name
    if value is None or type(value) in (bool, int, str):
        return value
    if isinstance(value, float):
        return value if isfinite(value) else str(value)
    if isinstance(value, bytes):
        return value.hex()
    if (attributes := attributes_of(value)) is not None:
        return {name: json_of(x) for name, x in attributes.items()}
    if isinstance(value, DICTIONARIES):
        return {key if isinstance(key, str) else repr(key): json_of(x) for key, x in value.items()}
    return [json_of(x) for x in value] if isinstance(value, COLLECTIONS) else repr(value)
