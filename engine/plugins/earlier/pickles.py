"""Reads the pickles of a protocol as any version has written them, and gives them their present form."""

import pickle
from dataclasses import MISSING, fields
from typing import Any, NamedTuple, cast

from engine.core.declare import ProtocolSpec
from engine.plugins.earlier.added_state import with_holding
from engine.plugins.earlier.names import present_module, present_name
from engine.plugins.parts import is_built_in_class


class PresentNames:
    """Lets an unpickler find what a pickle names, also if it has moved since."""

    def find_class(self, module: str, name: str) -> Any:
        found = cast("Any", super()).find_class(*present_name(module, name))
        if name == "subimport" and "cloudpickle" in module:  # it rebuilds a reference to a whole module
            return lambda stored: found(present_module(stored))
        return found


class Unpickler(PresentNames, pickle.Unpickler):
    """Reads the pickles that this version of Python has written."""


class PickledClass(NamedTuple):
    """A protocol's class as `Pickled` writes it. `classes` is None if the pickle lacks a part of what its hash covers."""

    cls: type
    members: list[tuple[type, str, Any]]
    classes: list[type] | None
    base_digest: str


def present_form(first: Any) -> ProtocolSpec | PickledClass:
    """Convert the first of a protocol's pickles, which is its declaration or its class."""
    if isinstance(first, ProtocolSpec):
        # Add the fields that the dataclass has gained since. Its other defaults are class attributes.
        defaults = {x.name: x.default_factory() for x in fields(first) if x.default_factory is not MISSING}
        vars(first).update(defaults | vars(first))
        return with_holding(first)
    # Version 2.3.0 wrote neither the order of the classes nor the hash of a built-in base. Version 2.4.0 wrote the order,
    # but listed such a base and its members among the author's.
    cls, members, *later = first
    classes, base_digest = (*later, None, None)[:2]
    if classes and base_digest is None and any(map(is_built_in_class, classes)):
        classes = None
    return PickledClass(cls, [x for x in members if not is_built_in_class(x[0])], classes, base_digest or "")
