"""Reads and formats values in the middle of a rule, without running any of the protocol's code.

`engine.core.value_text` calls `repr`, which is harmless after a rule. Between two lines, a `__repr__`, a property or a
`defaultdict` could change what the rule does next. So this module uses only the methods of Python's own types.
"""

import ast
import operator
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from enum import Enum
from itertools import islice
from types import FunctionType, GetSetDescriptorType, MemberDescriptorType
from typing import Any, NamedTuple

from engine.core.author_code.numbers import python_type
from engine.core.contents import Given, given_as, is_node_object
from engine.core.long_row import LongRow

MISSING: Any = object()
ROOM, DEEPEST = 60, 3
MOST_BITS = 200
MOST_SORTED = 4096
"""The largest set of numbers whose items are shown. Other sets have a lower limit, because they are sorted as text."""
_SEQUENCES: tuple[Any, ...] = (list, tuple, deque)
_OPERATORS: dict[type, Callable[[int, int], int]] = {ast.Add: operator.add, ast.Sub: operator.sub}


def look_up(path: ast.expr, variables: Mapping[str, Any], keys: list[Any]) -> Any:
    """Evaluate an expression such as `self.seen[p.id]` with these variables, without running any of the protocol's code.

    Return MISSING if that is not possible. The value of each index in the expression is appended to `keys`.
    """
    match path:
        case ast.Name(name):
            return variables.get(name, MISSING)
        case ast.Constant(value):
            return value
        case ast.Attribute(owner, name):
            return _attributes(look_up(owner, variables, keys)).get(name, MISSING)
        case ast.Subscript(owner, index):
            container, key = look_up(owner, variables, keys), look_up(index, variables, keys)
            kind: Any = type(key)
            key = int(key) if python_type(kind) is int else key  # an integer of NumPy
            if _is_plain(key):
                keys.append(key)
                return _entry(container, key)
        case ast.Tuple(parts):
            return tuple(look_up(part, variables, keys) for part in parts)
        case ast.UnaryOp(ast.USub(), ast.Constant(int(number))):
            return -number
        case ast.BinOp(left, sign, right) if type(sign) in _OPERATORS:
            a, b = look_up(left, variables, keys), look_up(right, variables, keys)
            return _OPERATORS[type(sign)](a, b) if type(a) is type(b) is int else MISSING
    return MISSING


def _is_plain(key: Any) -> bool:
    """Return whether this key can be hashed and compared without running any of the protocol's code."""
    if type(key) is tuple:
        return all(map(_is_plain, key))
    if given_as(key) is Given.PUBLICATION:
        return _is_plain((key.id, key.channel, key.publisher))
    return key is None or type(key) in (int, bool, float, str) or given_as(key) is Given.NODE


def _entry(container: Any, key: Any) -> Any:
    """Return `container[key]`, or MISSING if the entry does not exist or the container overrides `__getitem__`."""
    kind = type(container)
    base = next((x for x in (dict, LongRow, *_SEQUENCES) if issubclass(kind, x)), None)
    # A `__getitem__` that is written in Python could have side effects. Only that of the engine's LongRow is trusted.
    if base is None or (kind.__getitem__.__class__ is FunctionType and kind is not LongRow):
        return MISSING
    try:
        return dict.get(container, key, MISSING) if base is dict else base.__getitem__(container, key)
    except IndexError, TypeError:
        return MISSING


def _attributes(value: Any) -> dict[str, Any]:
    """Return the stored attributes of an object or a named tuple by name, without evaluating properties."""
    attributes: dict[str, Any] = {}
    for base in type(value).__mro__[:-1]:
        members = vars(base)
        if issubclass(base, tuple) and type(names := members.get("_fields")) is tuple:
            return dict(zip(names, tuple.__iter__(value), strict=False))
        # Read `__dict__` and each slot through its built-in descriptor, which bypasses a custom `__getattribute__`.
        for name in ("__dict__", *(members if "__slots__" in members else ())):
            descriptor: Any = members.get(name)
            if type(descriptor) in (GetSetDescriptorType, MemberDescriptorType) and name != "__weakref__":
                try:
                    stored = descriptor.__get__(value)
                except AttributeError:  # an empty slot
                    continue
                attributes.update(stored if name == "__dict__" else {name: stored})
    return attributes


def describe(value: Any, number: Callable[[int], str] = str, room: int = ROOM, depth: int = 0) -> str:
    """Format any value in about `room` characters, like `repr`, but without calling methods that the protocol defines.

    `number` formats each integer, also inside containers. `depth` is the level of nesting; from DEEPEST on, the items
    of a container are only counted.
    """
    if (text := _single(value, number, max(room, 20))) is not None:
        return text
    return _Nested(number, room, depth).of_any(value)


class _Nested(NamedTuple):
    """Formats a container or an object, with the arguments of `describe`.

    Containers are read through the methods of their built-in base class, because a subclass may override them.
    """

    number: Callable[[int], str]
    room: int
    depth: int

    def inner(self, entry: Any, free: int | None = None) -> str:
        """Format an item in about `free` characters, by default in the whole room."""
        return describe(entry, self.number, self.room if free is None else free, self.depth + 1)

    def listed(self, left: str, items: Iterable[Any], count: int, right: str, text: Any = None) -> str:
        """Join as many of the `count` items as fit between the brackets `left` and `right`, and count the omitted items.

        `text` formats an item, given the number of characters that are still free. Its default is `inner`.
        """
        shown, free, text = list[str](), self.room, text or self.inner
        for item in items if self.depth < DEEPEST else ():
            if free <= 0 and count - len(shown) > 1:
                break
            shown.append(text(item, free))
            free -= len(shown[-1]) + 2
        return left + ", ".join(shown + [f"… {count - len(shown):,} more"] * (count > len(shown))) + right

    def of_any(self, value: Any) -> str:
        """Format an array, a dictionary, a set, a sequence or an object."""
        kind, inner, listed = type(value), self.inner, self.listed
        if kind.__module__ == "numpy" and hasattr(kind, "tolist"):
            return inner(value.item()) if value.ndim == 0 else listed("[", value, len(value), "]")
        if issubclass(kind, dict):
            pairs = value.items() if kind.__module__ == "collections" else dict.items(value)
            return listed(
                "{", pairs, dict.__len__(value), "}", lambda x, n: f"{inner(x[0])}: {inner(x[1], n)}"
            )
        if issubclass(kind, set | frozenset):
            return self.of_set(value)
        if kind is LongRow:
            return listed("[", value, len(value), "]")
        attributes = _attributes(value)
        # A tuple with attributes is a named tuple, which is formatted like an object.
        for base in _SEQUENCES:
            if issubclass(kind, base) and not (base is tuple and attributes):
                count = base.__len__(value)
                left, right = ("(", ",)" if count == 1 else ")") if base is tuple else "[]"
                return listed(left, base.__iter__(value), count, right)
        return self.of_object(value, attributes)

    def of_set(self, value: Any) -> str:
        """Format a set with its items in order."""
        base: Any = set if issubclass(type(value), set) else frozenset
        count, items = base.__len__(value), list(islice(base.__iter__(value), MOST_SORTED))
        if count <= MOST_SORTED and all(type(x) is int or given_as(x) is Given.NODE for x in items):
            return self.listed("{", sorted(items), count, "}") if count else "set()"
        # Other items are sorted as text, which is slow: allow 256, and an eighth of that per level of nesting.
        if count > 256 >> 3 * self.depth:
            return f"a set of {count:,} items"
        texts = sorted(map(self.inner, items), key=lambda x: (len(x), x))
        return self.listed("{", texts, count, "}", lambda x, _: x)

    def of_object(self, value: Any, attributes: dict[str, Any]) -> str:
        """Format an exception by its arguments, and any other object by its stored attributes."""
        kind = type(value)
        if issubclass(kind, BaseException):
            arguments = vars(BaseException)["args"].__get__(value)
            return self.listed(f"{kind.__name__}(", arguments, len(arguments), ")")
        if not attributes or is_node_object(value) or issubclass(kind, type) or kind.__module__ == "builtins":
            return f"<{kind.__name__}>"
        named = [pair for pair in attributes.items() if type(pair[0]) is str]
        return self.listed(
            f"{kind.__name__}(", named, len(named), ")", lambda x, n: f"{x[0][:ROOM]}={self.inner(x[1], n)}"
        )


def _single(value: Any, number: Callable[[int], str], room: int) -> str | None:
    """Format a value that is not a container, or return None for any other value.

    `number` formats an integer, and a string is cut to `room` characters.
    """
    kind, ringcast_kind = type(value), given_as(value)
    if issubclass(kind, Enum):
        # The member's name is formatted as a string, so its quotes, `chr(39)`, are removed.
        return f"{kind.__name__}.{describe(_attributes(value).get('_name_')).strip(chr(39))}"
    if value is None or kind is bool or ringcast_kind is Given.NODE:
        return repr(value)
    if issubclass(kind, int):
        integer = int.__index__(value)
        return (
            number(integer)
            if integer.bit_length() <= MOST_BITS
            else f"a number of {integer.bit_length():,} bits"
        )
    if issubclass(kind, float):
        real = float.__float__(value)
        return repr(round(real, 9) if abs(real) > 1e-3 else real)
    if kind in (str, bytes, bytearray):
        return repr(value[:room]) + f"… {len(value) - room:,} more" * (len(value) > room)
    if kind is range:
        # As in Python's `repr`, a step of 1 is left out.
        return f"range({', '.join(map(describe, (value.start, value.stop, value.step)[: 2 + (value.step != 1)]))})"
    if ringcast_kind is Given.PUBLICATION:
        return f"p{describe(value.id)}"
    if ringcast_kind is Given.TIMER:
        return "<pending timer>" if value.is_pending else "<ended timer>"
    return f"<function {value.__name__}>" if kind is FunctionType else None
