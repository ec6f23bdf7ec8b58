"""Decorates classes that have gained fields, so that an object from an older pickle gets the defaults of these fields."""

from dataclasses import MISSING, fields
from typing import Any


def dataclass_with_new_fields(cls: Any) -> Any:
    """Decorate a dataclass. Only fields with a default factory need this, because other defaults are class attributes."""

    def set_state(self: Any, state: dict[str, Any]) -> None:
        defaults = {x.name: x.default_factory() for x in fields(self) if x.default_factory is not MISSING}
        vars(self).update(defaults | state)

    cls.__setstate__ = set_state
    return cls


def model_with_new_fields(cls: Any) -> Any:
    """Decorate a Pydantic model, and thereby its subclasses."""
    original = cls.__setstate__

    def set_state(self: Any, state: dict[str, Any]) -> None:
        defaults = {
            name: x.get_default(call_default_factory=True) for name, x in type(self).model_fields.items()
        }
        original(self, state | {"__dict__": defaults | state["__dict__"]})

    cls.__setstate__ = set_state
    return cls
