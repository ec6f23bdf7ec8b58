"""Keeps absolute paths, the environment and a script's namespace out of the pickles that are stored with results."""

import dataclasses
import os
import pickle
from collections.abc import Iterable, MappingView
from inspect import isclass, isroutine
from types import CodeType, FunctionType, ModuleType
from typing import Any

from engine.core.newer_types import DICTIONARIES
from engine.core.origin import Origin
from engine.core.source import nested_codes, string_literals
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


def refuse_unnamed(uses: Iterable[Use], functions: Iterable[FunctionType]) -> None:
    """Raise WholeScript if a module's attribute is stored although none of the stored functions names it.

    That happens to a module that counts whole, because the bytecode does not show which attributes are read.
    """
    codes = [code for f in functions for code in nested_codes(f.__code__)]
    named = {"__name__"}.union(*(code.co_names for code in codes), *map(string_literals, codes))
    for module, name in uses:
        value = vars(module)[name]
        is_imported = isinstance(value, ModuleType) or (
            (isroutine(value) or isclass(value))
            and not own_modules.is_own(getattr(value, "__module__", None) or "builtins")
        )
        if name not in named and not is_imported:
            raise WholeScript(module.__name__)
