"""Restores a pickled object, and gives it the defaults of the fields that its class has gained since."""

from dataclasses import MISSING, fields
from typing import Any

from pydantic import BaseModel


def set_state(target: Any, state: dict[str, Any]) -> None:
    """Do the work of `__setstate__` for a Pydantic model or a dataclass."""
    if isinstance(target, BaseModel):
        declared = type(target).model_fields
        defaults = {name: x.get_default(call_default_factory=True) for name, x in declared.items()}
        BaseModel.__setstate__(target, state | {"__dict__": defaults | state["__dict__"]})
    else:
        # The other defaults of a dataclass are class attributes.
        defaults = {x.name: x.default_factory() for x in fields(target) if x.default_factory is not MISSING}
        vars(target).update(defaults | state)
