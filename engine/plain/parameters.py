"""Finds the parameters of a protocol's class, which are its annotated class attributes with a default.

A number's default range is 0 to 10⁹, or from -10⁹ for a negative default. A node reads its parameters when it starts, so a
set of nodes does not change when nodes are removed or join. A single node must exist at the start of the run. A default
such as 15 for a node is a name. Real nodes accept only names.
"""

from annotationlib import ForwardRef
from collections.abc import Set
from enum import Enum
from functools import lru_cache
from math import inf, isnan
from types import NoneType, UnionType
from typing import Annotated, Any, ClassVar, Final, Literal, Union, get_args, get_origin

from engine.core.author_code.annotations import annotations_of, expanded
from engine.core.author_code.numbers import python_value
from engine.core.declare import Param
from engine.core.errors import ProtocolBug
from engine.plain.protocol import Protocol
from engine.plain.readings import REPLACEABLE
from engine.plain.sets import SortedFrozenSet, SortedSet
from engine.plain.values import NodeId, node_id

SETTINGS = ("name", "title", "stabilises", "promises", "profile", "metrics")
"""Class attributes that describe the protocol, and are no parameters even with an annotation."""
LARGEST = 1e9
_UNITS = {"_s": "s", "_m": "m"}
_KINDS = (
    'Use int, float, bool, str, Literal["a", "b"], an Enum, NodeId or set[NodeId], also with `| None`. '
    "Create the state of a node in `start`, as self.NAME = …"
)


class Parameters:
    """The parameters of a protocol's class. `declared` has a `Param` for each, and `enums` has their enumerations.

    Raises ProtocolBug for an invalid parameter, with the name of the attribute as the second argument.
    """

    def __init__(self, cls: type[Protocol]) -> None:
        # Base classes come first, so that a subclass overrides their annotations. ClassVar and Final mark constants.
        hints = {
            name: _evaluated(base, name, x) for base in cls.__mro__[::-1] for name, x in _own_hints(cls, base)
        }
        hints = {name: x for name, x in hints.items() if (get_origin(x) or x) not in (ClassVar, Final)}
        self.declared = tuple(_param(name, hint, getattr(cls, name)) for name, hint in hints.items())
        self._types = {name: _parts(hint)[0] for name, hint in hints.items()}
        self.enums = [self._types[p.name] for p in self.declared if p.holds == "enum"]

    def values(self, par: Any) -> dict[str, Any]:
        """Return each parameter's value as a node sees it, converted from the engine's `st.par`. Mutable sets are new."""
        return {p.name: _converted(p, self._types[p.name], getattr(par, p.name)) for p in self.declared}


def _converted(p: Param, hint: Any, value: Any) -> Any:
    """Convert an entry of `st.par` to the type `hint`. The engine stores a choice as its index, and a bool as 0 or 1."""
    if value is None:
        return None
    if p.choices:
        return hint[p.choices[value][0]] if p.holds == "enum" else p.choices[value][0]
    if p.holds == "nodes":
        return SortedSet(_nodes(value)) if get_origin(hint) is set else _nodes(value)
    return node_id(*value) if p.holds == "node" else bool(value) if hint is bool else value


@lru_cache(maxsize=16)
def _nodes(pairs: tuple[tuple[int, str], ...]) -> SortedFrozenSet:
    """Return the nodes with these numbers and names. All nodes share the result, because a set may be very large."""
    return SortedFrozenSet(node_id(*pair) for pair in pairs)


def is_set_of_nodes(cls: type, name: str) -> bool:
    """Whether this class attribute is a parameter with a set of nodes, of which each node gets a copy."""
    hints = ((base, x) for base in cls.__mro__ for key, x in _own_hints(cls, base) if key == name)
    try:
        return next((_is_node_set(_parts(_evaluated(base, name, x))[0]) for base, x in hints), False)
    except ProtocolBug:
        return False


def _own_hints(cls: type, base: type) -> list[tuple[str, Any]]:
    """Return (name, annotation) for the public attributes that `base` annotates and that have a default in `cls`."""
    hints = {} if base in Protocol.__mro__ else annotations_of(base)
    return [
        (name, x)
        for name, x in hints.items()
        if _has_default(cls, name) and name not in SETTINGS and name[0] != "_"
    ]


def _has_default(cls: type, name: str) -> bool:
    """Whether the class has a value for this attribute. An inherited reading, such as `position`, is no default."""
    return hasattr(cls, name) and not (name in REPLACEABLE and getattr(cls, name) is getattr(Protocol, name))


def _evaluated(base: type, name: str, hint: Any) -> Any:
    """Return an annotation without aliases. A string, as with `from __future__ import annotations`, is evaluated first."""
    # The module's namespace is taken from the first method of the class that has one.
    namespaces = (x.__globals__ for x in vars(base).values() if hasattr(x, "__globals__"))
    try:
        if isinstance(hint, str):
            hint = eval(hint, {"Literal": Literal, "Annotated": Annotated, **next(namespaces, {})})  # noqa: S307 (the author's own code)
        hint = hint.evaluate() if isinstance(hint, ForwardRef) else hint
        return hint if get_origin(hint) in (ClassVar, Final) else expanded(hint)
    except NameError as error:
        raise ProtocolBug(f"the annotation of {name} cannot be read: {error}", name, remedy=_KINDS) from None


def _parts(hint: Any) -> tuple[Any, bool, tuple[Any, ...]]:
    """Split an annotation into its type, whether it also allows None, and the metadata of `Annotated`."""
    if get_origin(hint) is Annotated:
        inner, is_optional, notes = _parts(get_args(hint)[0])
        return inner, is_optional, notes + get_args(hint)[1:]
    if get_origin(hint) in (Union, UnionType) and len(get_args(hint)) == 2 and NoneType in get_args(hint):
        inner, _, notes = _parts(next(x for x in get_args(hint) if x is not NoneType))
        return inner, True, notes
    return hint, False, ()


def _is_node_set(hint: Any) -> bool:
    return get_origin(hint) in (set, frozenset, Set) and get_args(hint) == (NodeId,)


def _param(name: str, annotation: Any, default: Any) -> Param:
    """Return the `Param` for a class attribute. `Annotated[float, "help", (lowest, highest)]` adds help and a range."""
    hint, is_optional, notes = _parts(annotation)
    default = python_value(default)
    help_text = " ".join(note for note in notes if isinstance(note, str))
    p = Param(name, default, help=help_text, optional=is_optional)
    if get_origin(hint) is Literal and all(isinstance(choice, str) for choice in get_args(hint)):
        return p._replace(choices=tuple((choice, choice) for choice in get_args(hint)))
    if hint in (bool, int, float):
        return _number(p, hint, notes)
    if hint is NodeId or _is_node_set(hint):
        return _of_nodes(p._replace(holds="node" if hint is NodeId else "nodes"))
    if hint is str:
        _check_default(p, hint, isinstance(default, str))
        return p._replace(holds="text")
    if isinstance(hint, type) and issubclass(hint, Enum) and hint.__members__:
        names = dict.fromkeys(str(member.name) for member in hint.__members__.values())
        _check_default(p, hint, isinstance(default, hint) and default.name in names)
        choices = tuple((choice, choice) for choice in names)
        return p._replace(default=getattr(default, "name", None), choices=choices, holds="enum")
    raise ProtocolBug(f"the parameter {name} has a type that a form cannot set", name, remedy=_KINDS)


def _check_default(p: Param, hint: type, fits: bool, remedy: str = "") -> None:
    """Raise ProtocolBug unless the default `fits` the type `hint`, or is None in an optional parameter."""
    if not (fits or (p.optional and p.default is None)):
        declared = f"a set of {hint.__name__}" if p.holds == "nodes" else hint.__name__
        remedy = "Add `| None` to the annotation" if p.default is None else remedy
        raise ProtocolBug(
            f"{p.name} is declared as {declared}, but its default is {p.default!r:.40}",
            p.name,
            remedy=remedy or "Change the annotation or the default",
        )


def _number(p: Param, hint: type, notes: tuple[Any, ...]) -> Param:
    """Complete the `Param` of a bool, an int or a float with its range and its unit."""
    default = p.default
    _check_default(p, hint, isinstance(default, int) or (isinstance(default, hint) and not isnan(default)))  # type: ignore[arg-type]
    # Without a declared range, the value may be very large, but may be negative only if its default is.
    limit = LARGEST if default in (None, inf, -inf) else max(LARGEST, abs(default))
    default_range = (0, 1) if hint is bool else (0 if (default or 0) >= 0 else -limit, limit)
    low, high = next((note for note in notes if isinstance(note, tuple) and len(note) == 2), default_range)
    stored = float if hint is float else int
    p = p._replace(holds=stored.__name__) if default is None else p._replace(default=stored(default))
    # The suffix of the name, `_s` or `_m`, gives the unit.
    return p._replace(lo=python_value(low), hi=python_value(high), unit=_UNITS.get(p.name[-2:], ""))


def _of_nodes(p: Param) -> Param:
    """Complete the `Param` of a node or a set of nodes. Its default gives names, even if these are written as numbers."""
    given = p.default
    if p.holds == "node":
        remedy = 'Give the name of a node, such as "A" or NodeId(0), or "" for the node at the centre'
        _check_default(p, NodeId, _is_name(given), remedy)
        return p if given is None else p._replace(default=str(given))
    is_listed = isinstance(given, Set | list | tuple) and all(map(_is_name, given))
    remedy = 'Give names, such as {"A", "B"} or frozenset(), or a pattern, such as "s*"'
    is_pattern = isinstance(given, str) and (given.endswith("*") or given.startswith("role:"))
    _check_default(p, NodeId, is_listed or is_pattern, remedy)
    return p._replace(default=tuple(sorted({*map(str, given)}))) if is_listed else p


def _is_name(value: object) -> bool:
    return isinstance(value := python_value(value), str | int) and not isinstance(value, bool)
