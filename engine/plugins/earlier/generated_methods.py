"""Generates the methods of a stored dataclass or named tuple again. They have no source that could be compiled."""

import dataclasses
from collections import namedtuple
from typing import Any, cast

_OPTIONS = ("init", "repr", "eq", "order", "unsafe_hash", "frozen")
_FIELD_OPTIONS = ("default", "default_factory", "init", "repr", "hash", "compare", "kw_only")


def generated_methods(cls: type) -> dict[str, Any]:
    """Return the methods that this Python generates for the fields of a class, or nothing for any other class."""
    if "__dataclass_fields__" in vars(cls):
        return _of_dataclass(cls)
    if issubclass(cls, tuple) and "_fields" in vars(cls):
        fields, defaults = vars(cls)["_fields"], vars(cls)["_field_defaults"].values()
        return dict(vars(namedtuple(cls.__name__, fields, rename=True, defaults=defaults)))
    return {}


def _of_dataclass(cls: Any) -> dict[str, Any]:
    """Generate the methods in a twin of the class, because `dataclass` would replace the class's own attributes."""
    kinds = {"_FIELD": object, "_FIELD_INITVAR": dataclasses.InitVar}  # class variables have no effect
    fields = [
        (x.name, kinds[kind], dataclasses.field(**{name: getattr(x, name) for name in _FIELD_OPTIONS}))
        for x in cls.__dataclass_fields__.values()
        if (kind := x._field_type.name) in kinds
    ]
    twin = dataclasses.make_dataclass(
        cls.__name__,
        fields,
        namespace={"__post_init__": None} if hasattr(cls, "__post_init__") else {},
        slots="__slots__" in vars(cls),
        **{name: getattr(cls.__dataclass_params__, name) for name in _OPTIONS},
    )
    # The methods of a frozen class enclose that class.
    for method in vars(twin).values():
        for cell in getattr(method, "__closure__", None) or ():
            if cell.cell_contents is twin:
                cell.cell_contents = cls
    cls.__dataclass_params__ = cast("Any", twin).__dataclass_params__  # Python 3.12 has added options
    return dict(vars(twin))
