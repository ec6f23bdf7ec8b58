"""Finds the source files that contain a protocol's rules.

The files come from loaded modules, so a name from a request never becomes a path.
"""

import inspect
import sys
from collections.abc import Iterator
from functools import cache
from types import CodeType, FrameType, FunctionType, ModuleType
from typing import Any, NamedTuple

from engine.core.declare import Layer, ProtocolSpec
from engine.core.source import names
from engine.run.code.types import CodePlace

PACKAGES = ("engine.protocols.", "engine.layers.")


class Place(NamedTuple):
    """A source line, with its file and function. Lines are numbered from 1."""

    file: str
    function: str
    line: int


def code_place(place: Place | None) -> CodePlace | None:
    """Convert a source line to JSON data."""
    return None if place is None else {"file": place.file, "function": place.function, "line": place.line}


class Files:
    """The source files of a protocol that may be shown. `plugin` says whether a plug-in's own files are included.

    `texts` maps file names to source text: the protocol's file first, then its layers from the top, then their helpers.
    """

    def __init__(self, spec: ProtocolSpec, *, plugin: bool = True) -> None:
        self.texts: dict[str, str] = {}
        self._modules: dict[str, str] = {}
        self._plugin = spec.origin if plugin and spec.origin and spec.origin.text else None
        self._plugin_files: dict[str, str] = {}  # by their full paths
        if self._plugin is not None:
            self.texts = {self._plugin.file: self._plugin.text, **dict(self._plugin.modules)}
            self._plugin_files = dict(zip(self._plugin.texts, self.texts, strict=False))
        # Show each built-in module that defines the protocol, or a rule, state class, helper or message type of it.
        rules = [rule for rule in reversed(spec.rules) if isinstance(rule, FunctionType)]
        definitions: list[Any] = [*spec.nodes.classes, *rules, *(x.state for x in reversed(spec.layers))]
        definitions += [*_called(rules), *spec.message_types]
        for module in (*_homes(spec), *(str(thing.__module__) for thing in definitions)):
            if module.startswith(PACKAGES):
                self._modules[module] = file = file_of_module(module)
                self.texts[file] = text_of_module(module)

    def _file(self, code: CodeType, namespace: dict[str, Any]) -> str | None:
        """Return the name of the file that defines this code object, or None if that file is not shown."""
        return self._plugin_files.get(code.co_filename) or self._modules.get(namespace.get("__name__", ""))

    def of_frame(self, frame: FrameType) -> str | None:
        """Return the name of the file that a stack frame executes, or None if that file is not shown."""
        return self._file(frame.f_code, frame.f_globals)

    def place_of_frame(self, frame: FrameType) -> Place | None:
        """Return the source line that a stack frame is executing, or None if its file is not shown."""
        file = self.of_frame(frame)
        return None if file is None else Place(file, frame.f_code.co_name, frame.f_lineno)

    def place_of_rule(self, rule: object) -> Place | None:
        """Return the first source line of a rule, or of the method that the rule calls; None if its file is not shown."""
        if (method := getattr(rule, "method", None)) is not None:
            rule = inspect.unwrap(method)
        if not isinstance(rule, FunctionType):
            return None
        code = rule.__code__
        file = self._file(code, rule.__globals__)
        return None if file is None else Place(file, code.co_name, code.co_firstlineno)

    def of_layer(self, layer: Layer) -> list[str]:
        """Return the names of the source files that define a layer's state, timer rules or message handlers."""
        rule_places = map(self.place_of_rule, layer.rules)
        layer_files = {place.file for place in rule_places if place} | {
            self._modules.get(layer.state.__module__)
        }
        state_path = getattr(sys.modules.get(layer.state.__module__), "__file__", None)
        # A plug-in's file also counts if the layer is a protocol's class, or if the file defines the layer's state.
        layer_files |= {
            file for path, file in self._plugin_files.items() if layer.nodes.classes or path == state_path
        }
        return [file for file in self.texts if file in layer_files]


def file_of_module(module: str) -> str:
    """Return a module's path relative to the repository's root, regardless of where the module is installed."""
    return module.replace(".", "/") + ".py"


@cache
def text_of_module(module: str) -> str:
    """The source of a loaded module."""
    return inspect.getsource(sys.modules[module])


def _homes(spec: ProtocolSpec) -> Iterator[str]:
    """Yield the names of the built-in modules that have this protocol as a global variable."""
    for name, module in list(sys.modules.items()):
        if name.startswith(PACKAGES) and any(value is spec for value in vars(module).values()):
            yield name


def _called(rules: list[FunctionType]) -> list[FunctionType]:
    """Return the rules and the functions that they may call through globals, modules or closures, breadth first."""
    functions, seen = list(rules), set(rules)
    # The list grows while the loop runs, so it serves as the queue of the search.
    for function in functions:
        names_used = sorted(names(function.__code__))
        values = [function.__globals__.get(name) for name in names_used]
        values += [cell.cell_contents for cell in function.__closure__ or ()]
        # A function may also be called as an attribute of a module, as in `module.helper()`.
        values += [vars(x).get(name) for x in values if isinstance(x, ModuleType) for name in names_used]
        for value in values:
            if isinstance(value, FunctionType) and value not in seen and _may_be_shown(value, function):
                seen.add(value)
                functions.append(value)
    return functions


def _may_be_shown(function: FunctionType, caller: FunctionType) -> bool:
    """Return whether a function is in its caller's module, or in a built-in protocol or layer."""
    return function.__globals__ is caller.__globals__ or str(function.__module__).startswith(PACKAGES)
