"""Checks a protocol's class, and makes its declaration."""

import ast
import inspect
import linecache
import re
from collections.abc import Iterable, Iterator, Mapping, MutableMapping, MutableSequence, MutableSet
from dataclasses import replace
from difflib import get_close_matches
from pathlib import PurePath
from types import FunctionType
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError, ProtocolBug
from engine.core.promises import Promise, Promises, undeclared
from engine.plain.encoding import CannotSend
from engine.plain.layer import Objects, layers_of
from engine.plain.messages import SENDABLE, Signature
from engine.plain.own_code import OwnCode
from engine.plain.parameters import SETTINGS, Parameters
from engine.plain.protocol import GIVEN, HOOKS, Protocol
from engine.plugins import places
from engine.plugins.rewriting import rewrite

_ARGUMENTS = {
    "__init__": "self",
    "start": "self",
    "corrupt": "self",
    "publish": "self, p",
    "subscribe": "self, channel",
    "unsubscribe": "self, channel",
    "neighbour_up": "self, node",
    "neighbour_down": "self, node",
}
_WITHOUT_CORRUPT = "The class has no method `corrupt`."
_WITHOUT_SOURCE = (
    "Python has not kept the source of {}, so Ringcast cannot stop its endless loops or fix the order of its sets. "
    "Iterate over sorted(…) of a set, or define the protocol in a file or a notebook"
)
Mistake = tuple[str, str, str]
"""The name of a class attribute, the problem and the remedy."""


def is_protocol_class(value: object) -> bool:
    """Whether a value is a subclass of `Protocol`."""
    return isinstance(value, type) and issubclass(value, Protocol) and value is not Protocol


def is_only_a_base(cls: type[Protocol], others: Iterable[type]) -> bool:
    """Whether a class is no protocol by itself, but the base of one of the others."""
    return cls.publish is Protocol.publish and any(cls in other.__mro__[1:] for other in others)


def name_of(cls: type) -> str:
    """The name of the protocol: `MyFlood` gives my-flood, and `MyMPL` gives my-mpl."""
    words = re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|_+", "-", cls.__name__)
    name: str = vars(cls).get("name", words.strip("-").lower())
    return name


def spec_of(cls: type[Protocol]) -> ProtocolSpec:
    """The declaration of a protocol's class. Raises PluginError."""
    members = {name: inspect.getattr_static(cls, name) for base in cls.__mro__[::-1] for name in vars(base)}
    own = {name: x for name, x in members.items() if x is not inspect.getattr_static(Protocol, name, None)}
    for name, problem, remedy in _mistakes(cls, own):
        raise PluginError(*place_of(cls, name), problem, remedy)
    try:
        parameters = Parameters(cls)
    except ProtocolBug as error:
        raise PluginError(*place_of(cls, error.args[1]), error.args[0], error.remedy) from None
    signatures = [_signature(cls, name, x) for name, x in own.items() if _is_message(x)]
    code = OwnCode(cls, [record for x in signatures for record in x.types.records])
    without_source = [] if rewrite(code) else [_WITHOUT_SOURCE.format(cls.__name__)]
    name, title = name_of(cls), vars(cls).get("title", cls.__name__)
    objects = Objects(cls, signatures, code, parameters)
    layers = layers_of(name, title, objects, signatures, code, parameters.declared)
    if len(layers) > 1 and _is_message(own.get("hello")):
        problem = "the neighbourhood layer behind self.neighbours already has a message HELLO"
        raise PluginError(*place_of(cls, "hello"), problem, "Rename this message, for example to beacon")
    stabilises = bool(getattr(cls, "stabilises", False))
    return ProtocolSpec(
        name,
        title,
        layers=layers,
        stabilises=stabilises,
        compiled=False,
        check=_Warnings(without_source),
        promises=_promises(cls, stabilises),
        profile=vars(cls).get("profile"),
    )


class _Warnings(list[str]):
    """A `Check` that gives the same warnings for all parameters."""

    def __call__(self, parameters: Mapping[str, Any]) -> list[str]:
        return list(self)


def _promises(cls: type, stabilises: bool) -> Any:
    promises = getattr(cls, "promises", None) or undeclared(stabilises)
    if hasattr(cls, "corrupt") or not isinstance(promises, Promises):
        return promises
    return replace(promises, weaknesses={**promises.weaknesses, Promise.CORRUPTION: _WITHOUT_CORRUPT})


def _is_message(member: object) -> bool:
    return isinstance(member, FunctionType) and vars(member).get("is_message", False)


def _signature(cls: type, name: str, method: FunctionType) -> Signature:
    try:
        return Signature(method)
    except CannotSend as error:
        remedy = f"A message can carry {SENDABLE}. The type of a node is ringcast.NodeId"
        raise PluginError(*place_of(cls, name), f"the message {name} cannot carry {error}", remedy) from None
    except (NameError, TypeError) as error:
        problem = f"an annotation of the message {name} cannot be read: {error}"
        raise PluginError(
            *place_of(cls, name), problem, "Define or import that type at the top level"
        ) from None


def _mistakes(cls: type, own: dict[str, Any]) -> Iterator[Mistake]:
    for name, member in own.items():
        if name in GIVEN or (name in HOOKS and _is_message(member)):
            yield name, f"Ringcast already uses the name {name}", f"Choose another name, such as my_{name}"
        if isinstance(member, FunctionType):
            yield from _of_method(cls, name, member)
        elif name in HOOKS:
            yield name, f"{name} is not a plain method", f"Write def {name}({_ARGUMENTS[name]})"
        is_constant = name.isupper() or name in SETTINGS or name.startswith("__") or name == "_abc_impl"
        if isinstance(member, MutableSet | MutableMapping | MutableSequence) and not is_constant:
            remedy = f"Create it in `start` as self.{name}, which gives each node its own. Write a constant in capitals"
            yield name, f"{name} is shared by all nodes and all runs", remedy
    if "publish" not in own:
        yield (
            "",
            f"{cls.__name__} has no method publish",
            "Add def publish(self, p), and send p to other nodes there",
        )


def _of_method(cls: type[Any], name: str, method: FunctionType) -> Iterator[Mistake]:
    parameters = list(inspect.signature(method).parameters.values())
    waits = inspect.isgeneratorfunction(method) or inspect.iscoroutinefunction(method)
    if waits and (name in HOOKS or _is_message(method) or inspect.iscoroutinefunction(method)):
        yield (
            name,
            f"{name} cannot wait with yield or await",
            "End the method, and continue with self.after(seconds, …)",
        )
    if _is_message(method):
        second = parameters[1] if len(parameters) > 1 else None
        if second is None or "Publication" in str(second.annotation):
            given = "".join(f", {p.name}" for p in parameters[1:])
            yield (
                name,
                f"the message {name} has no argument for its sender",
                f"Write def {name}(self, sender{given})",
            )
        if any(p.kind not in (p.POSITIONAL_ONLY, p.POSITIONAL_OR_KEYWORD) for p in parameters):
            yield (
                name,
                f"the message {name} has a * among its arguments",
                "Name each argument, or send a list",
            )
    elif name in _ARGUMENTS:
        try:
            inspect.signature(method).bind(*_ARGUMENTS[name].split(", "))
        except TypeError:
            yield name, f"{name} has the wrong arguments", f"Write def {name}({_ARGUMENTS[name]})"
    elif not name.startswith("_"):
        meant = get_close_matches(name.removeprefix("on_"), HOOKS, 1, 0.85)
        if (
            meant
            and getattr(cls, meant[0], None) is getattr(Protocol, meant[0], None)
            and not OwnCode(cls).reads(name)
        ):
            yield name, f"{name} is never called", f"The name of that hook is {meant[0]}"


def place_of(cls: type, attribute: str = "") -> tuple[str, int]:
    """The file and the line of a class attribute, or of the first assignment to `self.attribute`; else of the class."""
    holder = next((base for base in cls.__mro__ if attribute in vars(base)), cls)
    if isinstance(member := vars(holder).get(attribute), FunctionType):
        return PurePath(member.__code__.co_filename).name, member.__code__.co_firstlineno
    path, line = source_place(holder, attribute)
    return PurePath(path).name, line


def source_place(cls: type, attribute: str = "") -> tuple[str, int]:
    """The same with the whole path, for anything but a method."""
    codes = [x.__code__ for x in vars(cls).values() if isinstance(x, FunctionType)]
    module = inspect.getmodule(cls)
    path = codes[0].co_filename if codes else getattr(module, "__file__", None)
    if path is None:
        return places.of_caller()
    first = codes[0].co_firstlineno if codes else 1
    try:
        tree = ast.parse("".join(linecache.getlines(path)))
    except SyntaxError:  # a notebook's cell may hold more than Python
        return path, first
    named = [x for x in ast.walk(tree) if isinstance(x, ast.ClassDef) and x.name == cls.__name__]
    for definition in [x for x in named if x.lineno <= first <= (x.end_lineno or 0)] or named:
        stored = (x for x in ast.walk(definition) if isinstance(getattr(x, "ctx", None), ast.Store))
        lines = [x.lineno for x in stored if getattr(x, "id", getattr(x, "attr", None)) == attribute]  # type: ignore[attr-defined]
        return path, min(lines, default=definition.lineno)
    return path, first
