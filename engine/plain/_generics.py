"""Finds the types of a record's fields, also if the record is generic, as in `Box[int]`."""

from dataclasses import is_dataclass
from inspect import get_annotations
from typing import Any, TypeVar, get_args, get_origin, get_type_hints


def field_types(hint: Any) -> dict[str, Any]:
    """Return the annotations of a dataclass or named tuple by field, with the type arguments of `hint` filled in."""
    kind = get_origin(hint) or hint
    types = get_type_hints(kind, localns={kind.__name__: kind})
    # An inherited field gets its type arguments from the list of bases, as in `class Counted(Box[int])`.
    if inherited := [
        name for name, x in types.items() if _variables(x) and name not in get_annotations(kind)
    ]:
        for base in reversed(vars(kind).get("__orig_bases__", kind.__bases__)):
            if is_dataclass(get_origin(base) or base):
                types |= {name: x for name, x in field_types(base).items() if name in inherited}
    return {name: filled_in(x, hint) for name, x in types.items()}


def filled_in(part: Any, whole: Any) -> Any:
    """Replace the type variables in the annotation `part` by the arguments of `whole`, such as `int` in `Box[int]`."""
    given = dict(zip(getattr(get_origin(whole), "__parameters__", ()), get_args(whole), strict=False))
    if not (arguments := tuple(given.get(x, x) for x in _variables(part))):
        return part
    return arguments[0] if isinstance(part, TypeVar) else part[arguments]


def _variables(hint: Any) -> tuple[Any, ...]:
    """Return the type variables that occur in an annotation. Those of a bare generic class are the class's own."""
    if isinstance(hint, TypeVar):
        return (hint,)
    return getattr(hint, "__parameters__", ()) if get_origin(hint) else ()
