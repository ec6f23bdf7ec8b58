"""Explains why a message cannot carry a value or a type, and what to write instead."""

import reprlib
from collections import deque
from collections.abc import Iterator, MappingView
from contextlib import suppress
from typing import Any

from engine.core.author_code.numbers import numpy_bases
from engine.core.errors import ProtocolBug
from engine.core.newer_types import DICTIONARIES
from engine.plain.encoding import CannotSend, Types, Unfit
from engine.plain.values import Publication

SENDABLE = (
    "numbers, strings, nodes, publications, dataclasses, and lists, tuples, sets and dictionaries of these"
)
_BUILT_IN = (int, float, str, bytes, list, tuple, set, frozenset, deque, *DICTIONARIES)


def replacement(kind: Any) -> str | None:
    """Return what to send instead of a class that no message can carry, if it resembles a type that can be sent."""
    if not isinstance(kind, type):
        return None
    if "ndarray" in numpy_bases(kind):
        return "Send the array's .tolist(), and annotate it as list"
    if hasattr(kind, "__required_keys__"):  # a TypedDict
        return f"Make {kind.__name__} a dataclass, or annotate it as dict if it has only built-in types"
    bases = (bytes,) if issubclass(kind, bytearray | memoryview) else kind.__mro__
    base = next((x.__name__ for x in bases if x in _BUILT_IN), None)
    return base and f"Send {base}(…) of it, and annotate it as {base}"


def wrong_argument(message: str, name: str, error: Unfit) -> ProtocolBug:
    """Return the error, with a remedy, for a value in the argument `name` of a message that cannot be sent."""
    value, declared, kind = error.value, error.declared, type(error.value).__name__
    value_text = f"{reprlib.repr(value)} ({kind})" if value is not None else "None"
    problem = f"the argument {name} of {message} has the value {value_text}"
    if isinstance(value, MappingView | Iterator | range):
        remedy = "Turn it into a container with list(…) or set(…)"
        return ProtocolBug(f"{problem}, which cannot be sent", remedy=remedy)
    if (obstacle := _obstacle(type(value))) is not None:
        remedy = replacement(obstacle.hint) or f"A message can carry {SENDABLE}"
        because = "" if obstacle.hint is type(value) else f", because it has a field of the type {obstacle}"
        return ProtocolBug(f"{problem}, which cannot be sent{because}", remedy=remedy)
    if declared == "Any":
        remedy = f"Name the type in the method, as in `{name}: {kind}` or `{name}: list[{kind}]`"
        return ProtocolBug(f"{problem}, but its annotation does not name {kind}", remedy=remedy)
    # A union cannot have two kinds of tuple, so a tuple of another length needs an annotation without a length.
    is_tuple = type(value) is tuple and declared.startswith("tuple[")
    change = "tuple[TYPE, ...]" if is_tuple else f"{declared} | {'None' if value is None else kind}"
    remedy = "Send a value of that type"
    if not (type(value) is Publication and declared.startswith("a publication")):
        remedy += f", or declare {change} in its place"
    return ProtocolBug(f"{problem}, but {declared} is declared", remedy=remedy)


def _obstacle(kind: type) -> CannotSend | None:
    """Return why no annotation can name this class, or None if a message can carry its objects."""
    if kind is object:  # as an annotation, it means something else
        return CannotSend("object", hint=object)
    with suppress(
        NameError, TypeError
    ):  # an unreadable annotation has its own error, once the class is named
        try:
            if kind not in Types().declared(Any).writers:
                Types().declared(kind)
        except CannotSend as error:
            return error
    return None
