"""Finds the parameters of a protocol's class, which are its annotated class attributes with a default."""

from inspect import get_annotations
from typing import Annotated, Any, ClassVar, Final, Literal, get_args, get_origin

from engine.core.declare import Param
from engine.core.errors import ProtocolBug
from engine.plain.protocol import Protocol

SETTINGS = ("name", "title", "stabilises", "promises", "profile", "metrics")
"""Class attributes that describe the protocol, and are no parameters even with an annotation."""
LARGEST = 1e9
_UNITS = {"_s": "s", "_m": "m"}
_KINDS = 'Use int, float, bool or Literal["a", "b"]. Create the state of a node in `start`, as self.NAME = …'


class Parameters:
    """The parameters of a protocol's class. `declared` has a `Param` for each.

    Raises ProtocolBug for an invalid parameter, with the name of the attribute as the second argument.
    """

    def __init__(self, cls: type[Protocol]) -> None:
        # Base classes come first, so that a subclass overrides their annotations. ClassVar and Final mark constants.
        hints = {
            name: _evaluated(base, name, x) for base in cls.__mro__[::-1] for name, x in _own_hints(cls, base)
        }
        self._hints = {
            name: hint for name, hint in hints.items() if (get_origin(hint) or hint) not in (ClassVar, Final)
        }
        self.declared = tuple(_param(name, hint, getattr(cls, name)) for name, hint in self._hints.items())

    def values(self, par: Any) -> dict[str, Any]:
        """Return each parameter's value as a node sees it, converted from the numbers in the engine's `st.par`."""
        values_by_name = {}
        for p in self.declared:
            value, hint = getattr(par, p.name), _without_notes(self._hints[p.name])[0]
            # The engine stores a choice as its index, and a bool as 0 or 1.
            values_by_name[p.name] = (
                p.choices[value][0] if p.choices else bool(value) if hint is bool else value
            )
        return values_by_name


def _own_hints(cls: type, base: type) -> list[tuple[str, Any]]:
    """Return (name, annotation) for the public attributes that `base` annotates and that have a default in `cls`."""
    hints = {} if base is Protocol else get_annotations(base)
    return [
        (name, x)
        for name, x in hints.items()
        if hasattr(cls, name) and name not in SETTINGS and name[0] != "_"
    ]


def _evaluated(base: type, name: str, hint: Any) -> Any:
    """Return an annotation, evaluated in its module if it is a string, as with `from __future__ import annotations`."""
    if not isinstance(hint, str):
        return hint
    # The module's namespace is taken from the first method of the class that has one.
    namespaces = (x.__globals__ for x in vars(base).values() if hasattr(x, "__globals__"))
    try:
        return eval(hint, {"Literal": Literal, "Annotated": Annotated, **next(namespaces, {})})  # noqa: S307 (the author's own code)
    except NameError as error:
        raise ProtocolBug(f"the annotation of {name} cannot be read: {error}", name, remedy=_KINDS) from None


def _without_notes(hint: Any) -> tuple[Any, ...]:
    """Split `Annotated[T, …]` into T followed by its metadata. Any other annotation gives a tuple of only itself."""
    return get_args(hint) if get_origin(hint) is Annotated else (hint,)


def _param(name: str, annotation: Any, default: Any) -> Param:
    """Return the `Param` for a class attribute. `Annotated[float, "help", (lowest, highest)]` adds help and a range."""
    hint, *notes = _without_notes(annotation)
    help_text = " ".join(note for note in notes if isinstance(note, str))
    if get_origin(hint) is Literal and all(isinstance(choice, str) for choice in get_args(hint)):
        return Param(
            name, default, help=help_text, choices=tuple((choice, choice) for choice in get_args(hint))
        )
    if hint not in (bool, int, float):
        raise ProtocolBug(f"the parameter {name} has a type that a form cannot set", name, remedy=_KINDS)
    if not isinstance(default, int | hint) or not abs(default) < float("inf"):
        remedy = "Change the annotation or the default" + (
            ", and use a large number for infinity" * (hint is float)
        )
        raise ProtocolBug(
            f"{name} is declared as {hint.__name__}, but its default is {default!r:.40}", name, remedy=remedy
        )
    # Without a declared range, the value may be very large, but may be negative only if its default is.
    limit = max(LARGEST, abs(default))
    default_range = (0, 1) if hint is bool else (0 if default >= 0 else -limit, limit)
    low, high = next((note for note in notes if isinstance(note, tuple) and len(note) == 2), default_range)
    value = float(default) if hint is float else int(default)
    # The suffix of the name, `_s` or `_m`, gives the unit.
    return Param(name, value, "", help_text, low, high, _UNITS.get(name[-2:], ""))
