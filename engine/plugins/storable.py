"""Keeps absolute paths, the environment and a script's namespace out of the pickles that are stored with results."""

import dataclasses
import os
import pickle
from collections.abc import MappingView, Set
from types import CodeType
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.newer_types import DICTIONARIES
from engine.core.origin import Origin
from engine.plain import own_modules
from engine.plain.own_modules import Use
from engine.plugins.relative_paths import RelativePaths


class WholeScript(Exception):
    """Raised if a pickle would contain all variables of the module with this name."""


class Storage:
    """Watches a pickler. `constants` has the strings and numbers that it has written, each with its type."""

    def __init__(self) -> None:
        self.paths = RelativePaths()
        self.constants: set[tuple[type, Any]] = set()
        self.omits_environment = False

    def inspect(self, builtins: dict[str, Any], value: Any) -> None:
        """Record a constant. Raises WholeScript for the namespace of a module, or a copy of it, whatever refers to it.

        builtins: the built-in names in the globals of a copied function, which are not such a namespace.
        """
        if type(value) in (str, bytes, int, float):  # the minus of a literal is an operator
            self.constants.add((type(value), value if isinstance(value, str | bytes) else abs(value)))
        elif isinstance(value, MappingView):  # such as `globals().values()`
            self.inspect(builtins, dict(getattr(value, "mapping", {})))
        elif isinstance(value, DICTIONARIES) and value.get("__builtins__", builtins) is not builtins:
            raise WholeScript(value.get("__name__", "a module"))

    def reduce(self, pickler: Any, value: Any) -> Any:
        """Tell pickle how to rebuild the environment or a value that names a source file. Return None for all others."""
        if value is os.environ:  # a copy would have all environment variables
            self.omits_environment = True
            return getattr, (os, "environ")
        if isinstance(value, CodeType):
            return pickler.dispatch_table[CodeType](
                value.replace(co_filename=self.paths.of(value.co_filename))
            )
        if isinstance(value, Origin):
            return dataclasses.replace(value, path=self.paths.of(value.path)).__reduce_ex__(
                pickle.DEFAULT_PROTOCOL
            )
        # Numba wraps the state of a compiled function, so that its own pickler saves the function.
        if (type(value).__module__, type(value).__name__) == ("numba.core.serialize", "_CustomPickled"):
            return type(value), (value.ctor, value.states)
        return None


def refuse_whole_script(uses: Set[Use], spec: ProtocolSpec) -> None:
    """Raise WholeScript if these are all attributes of the main program, or of the module that defines the protocol."""
    path = spec.origin and spec.origin.path
    for module in {module for module, _ in uses}:
        is_script = module.__name__ == "__main__" or vars(module).get("__file__", "") == path
        if is_script and uses >= set(own_modules.contents(module)):
            raise WholeScript(module.__name__)
