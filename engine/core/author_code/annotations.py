"""Reads an author's annotations, which may use `type` statements and names that only a type checker imports.

Python evaluates all annotations of a function or class together. With `Format.FORWARDREF`, an unknown name becomes a
`ForwardRef`, so it causes an error only where that annotation is needed.
"""

import inspect
from annotationlib import Format, get_annotations
from collections.abc import Callable, Mapping
from typing import Annotated, Any, TypeAliasType, TypeVar, get_args, get_origin, get_type_hints


def signature_of(function: Callable[..., Any], *, follow_wrapped: bool = True) -> inspect.Signature:
    """Return the signature of a function, even if its annotations cannot be evaluated."""
    return inspect.signature(function, follow_wrapped=follow_wrapped, annotation_format=Format.FORWARDREF)


def annotations_of(thing: Any) -> dict[str, Any]:
    """Return the annotations of a function or class, with a `ForwardRef` for whatever cannot be evaluated."""
    return get_annotations(thing, format=Format.FORWARDREF)


def hints_from(
    annotations: Mapping[str, Any],
    namespace: dict[str, Any] | None = None,
    local_names: Mapping[str, Any] | None = None,
    *,
    include_extras: bool = False,
) -> dict[str, Any]:
    """Evaluate only these annotations, as `get_type_hints` does."""
    holder = type("Holder", (), {"__annotations__": dict(annotations)})
    return get_type_hints(holder, namespace, local_names, include_extras=include_extras)


def field_hints(declared: type, *, include_extras: bool = False) -> dict[str, Any]:
    """Return the types of a class's fields as `get_type_hints` does, but without aliases."""
    hints = {name: expanded(x) for name, x in get_type_hints(declared, include_extras=True).items()}
    return hints if include_extras else hints_from(hints)


def expanded(hint: Any, enclosing: tuple[TypeAliasType, ...] = ()) -> Any:
    """Replace the aliases of `type` statements in an annotation by their values. An alias within itself stays."""
    origin, arguments = get_origin(hint) or hint, get_args(hint)
    if isinstance(origin, TypeAliasType) and origin not in enclosing:
        return expanded(filled_in(origin.__value__, hint), (*enclosing, origin))
    types, notes = (arguments[:1], arguments[1:]) if origin is Annotated else (arguments, ())
    parts = tuple(expanded(x, enclosing) for x in types)
    if all(new is old for new, old in zip(parts, types, strict=True)):
        return hint
    return origin[parts + notes if notes or len(parts) > 1 else parts[0]]


def filled_in(part: Any, whole: Any) -> Any:
    """Replace the type variables in the annotation `part` by the arguments of `whole`, such as `int` in `Box[int]`."""
    given = dict(zip(getattr(get_origin(whole), "__parameters__", ()), get_args(whole), strict=False))
    if not (arguments := tuple(given.get(x, x) for x in type_variables(part))):
        return part
    return arguments[0] if isinstance(part, TypeVar) else part[arguments]


def type_variables(hint: Any) -> tuple[Any, ...]:
    """Return the type variables that occur in an annotation. Those of a bare generic class are the class's own."""
    if isinstance(hint, TypeVar):
        return (hint,)
    return getattr(hint, "__parameters__", ()) if get_origin(hint) else ()
