"""Checks a protocol's class, and builds its `ProtocolSpec`."""

import ast
import inspect
import linecache
import re
import typing
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import PurePath
from types import FunctionType
from typing import Any

from engine.core.author_code.code_warnings import CodeWarning, warn_at
from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError, ProtocolBug
from engine.core.promises import Promise, Promises, undeclared
from engine.plain.encoding import CannotSend
from engine.plain.layer import Objects, layers_of
from engine.plain.messages import Signature
from engine.plain.own_code import OwnCode
from engine.plain.parameters import Parameters
from engine.plain.protocol import Protocol
from engine.plain.readings import Readings, prefer_later_bases
from engine.plain.refusals import SENDABLE, replacement
from engine.plugins import blame, places
from engine.plugins.class_members import is_message, mistakes_in
from engine.plugins.class_source import check_statements, place_of_unsaved
from engine.plugins.class_warnings import warnings_about
from engine.plugins.determinism import faults_in
from engine.plugins.rewriting import rewrite
from engine.plugins.set_order import watch_sets

_WITHOUT_CORRUPT = "The class has no method `corrupt`."
_WITHOUT_SOURCE = (
    "Python has not kept the source of {}, so Ringcast cannot stop its endless loops or fix the order of its sets. "
    "Iterate over sorted(…) of a set, or define the protocol in a file or a notebook. "
    "After an edit of its file, also with %autoreload, call importlib.reload"
)


def is_protocol_class(value: object) -> bool:
    """Whether a value is a subclass of `Protocol`."""
    return isinstance(value, type) and issubclass(value, Protocol) and value is not Protocol


def refuse_lookalike(value: object) -> None:
    """Raises PluginError for a value that is not a subclass of `Protocol`, but was probably meant as a protocol."""
    if value is Protocol or isinstance(value, Protocol):
        path, line = places.of_caller()
        problem, remedy = (
            "Protocol itself is only a base",
            "Pass a subclass, such as `class MyFlood(Protocol):`",
        )
        if value is not Protocol:
            name = type(value).__name__
            problem, remedy = f"this is an object of {name}", f"Pass the class without parentheses: {name}"
        raise PluginError(PurePath(path).name, line, problem, remedy)
    if not isinstance(value, type) or issubclass(value, Protocol):
        return
    if "publish" in vars(value) or any(map(is_message, vars(value).values())):
        problem = f"{value.__name__} is not a subclass of ringcast.Protocol"
        remedy = f"Write `from ringcast import Protocol` and `class {value.__name__}(Protocol):`"
        if typing.Protocol in value.__bases__:
            problem = f"the base of {value.__name__} is typing.Protocol"
            remedy = "Write `from ringcast import Protocol`, and do not import Protocol from typing"
        raise PluginError(*place_of(value), problem, remedy)


def is_only_a_base(cls: type[Protocol], others: Iterable[type]) -> bool:
    """Whether a class is no protocol by itself, but the base of one of the others."""
    return cls.publish is Protocol.publish and any(cls in other.__mro__[1:] for other in others)


def name_of(cls: type) -> str:
    """The name of the protocol: `MyFlood` gives my-flood, and `MyMPL` gives my-mpl."""
    # A hyphen replaces underscores, and goes before each capital that begins a word.
    words = re.sub(r"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|_+", "-", cls.__name__)
    name: str = vars(cls).get("name", words.strip("-").lower())
    return name


def spec_of(cls: type[Protocol]) -> ProtocolSpec:
    """Validate a subclass of `Protocol`, and convert it to the `ProtocolSpec` that the engine runs. Raises PluginError.

    On the way, its functions are recompiled with sorted sets and with a limit on loop iterations.
    """
    prefer_later_bases(cls)
    for name, problem, remedy in mistakes_in(cls, _own_members(cls)):
        raise PluginError(*place_of(cls, name), problem, remedy)
    check_statements(cls)
    return _converted(cls, is_built_in=False)


def built_in_spec(cls: type[Protocol]) -> ProtocolSpec:
    """Convert a built-in protocol's class without reading its source, which would delay every start of the program.

    The class runs as it is written. The tests load a copy as a plug-in, which must pass the checks and give the same runs.
    The class must declare its `metrics`, because the standalone HTML file's bytecode lacks the columns to find them.
    """
    return _converted(cls, is_built_in=True)


def _own_members(cls: type[Protocol]) -> dict[str, Any]:
    """Return the members that the author wrote, as opposed to those inherited unchanged from Protocol."""
    # This order numbers the messages. With `Readings`, a message that is named like a reading would come too early.
    bases = [base for base in cls.__mro__[::-1] if base is not Readings]
    members = {name: inspect.getattr_static(cls, name) for base in bases for name in vars(base)}
    return {name: x for name, x in members.items() if x is not inspect.getattr_static(Protocol, name, None)}


def _converted(cls: type[Protocol], *, is_built_in: bool) -> ProtocolSpec:
    """Build the `ProtocolSpec` of a class. Raises PluginError."""
    own = _own_members(cls)
    try:
        parameters = Parameters(cls)
    except ProtocolBug as error:
        raise PluginError(*place_of(cls, error.args[1]), error.args[0], error.remedy) from None
    signatures = [_signature(cls, name, x) for name, x in own.items() if is_message(x)]
    code = OwnCode(cls, [record for x in signatures for record in x.types.records] + parameters.enums)
    without_source = [] if is_built_in or rewrite(code.confined) else [_WITHOUT_SOURCE.format(cls.__name__)]
    name, title = name_of(cls), vars(cls).get("title", cls.__name__)
    objects = _Objects(cls, signatures, code, parameters)
    objects.code_warnings = () if is_built_in else warnings_about(cls, code)
    objects.confined = code.confined
    watch_sets(code.classes)
    layers = layers_of(name, title, objects, signatures, code)
    # A second layer is the neighbourhood layer, whose own message would clash with a message named `hello`.
    if len(layers) > 1 and is_message(own.get("hello")):
        problem = "the neighbourhood layer behind self.neighbours already has a message HELLO"
        raise PluginError(*place_of(cls, "hello"), problem, "Rename this message, for example to beacon")
    stabilises = bool(getattr(cls, "stabilises", False))
    spec = ProtocolSpec(
        name,
        title,
        layers=layers,
        params=parameters.declared,
        stabilises=stabilises,
        compiled=False,
        check=_Warnings(without_source),
        promises=_promises(cls, stabilises),
        profile=vars(cls).get("profile"),
        own_backoff=objects.device.has_setting("own_backoff")
        and not any(p.name == "own_backoff" for p in parameters.declared),
    )
    if len(code.functions) > len(code.confined.functions):  # the other modules cause no refusal
        objects.code_warnings = [*objects.code_warnings, *faults_in(spec, code)]
    return spec


class _Objects(Objects):
    """Adds what needs the class's source: its warnings, and the line of an error in saving a node outside any rule."""

    code_warnings: Sequence[CodeWarning] = ()
    confined: OwnCode

    def on_start(self, st: Any, net: Any, v: int, j: int, m: Any) -> None:
        """Give the run the warnings about the class's code, and start node v."""
        for warning in self.code_warnings:
            warn_at(*warning)
        super().on_start(st, net, v, j, m)

    def saved(self, node: Any) -> str:
        """Serialise a node. If that fails, raise a PluginError at the line that probably stored the offending value."""
        try:
            return super().saved(node)
        except ProtocolBug as error:
            problem, attribute = error.args
            place = place_of_unsaved(self, attribute) or place_of(self.cls, attribute)
            raise blame.told(PluginError(*place, f"{problem} (at node {node.id})", error.remedy)) from None


class _Warnings(list[str]):
    """A `Check` that gives the same warnings for all parameters."""

    def __call__(self, parameters: Mapping[str, Any]) -> list[str]:
        return list(self)


def _promises(cls: type, stabilises: bool) -> Any:
    """Return the class's declared or default promises. Without a method `corrupt`, corruption is not promised."""
    promises = getattr(cls, "promises", None) or undeclared(stabilises)
    if hasattr(cls, "corrupt") or not isinstance(promises, Promises):
        return promises
    return replace(promises, weaknesses={**promises.weaknesses, Promise.CORRUPTION: _WITHOUT_CORRUPT})


def _signature(cls: type, name: str, method: FunctionType) -> Signature:
    """Return the `Signature` of a `@message` method. Raises PluginError for an unusable annotation."""
    try:
        return Signature(method)
    except CannotSend as error:
        general = f"A message can carry {SENDABLE}. The type of a node is ringcast.NodeId"
        remedy = replacement(error.hint) or general
        raise PluginError(*place_of(cls, name), f"the message {name} cannot carry {error}", remedy) from None
    except (NameError, TypeError) as error:
        problem = f"an annotation of the message {name} cannot be read: {error}"
        raise PluginError(
            *place_of(cls, name),
            problem,
            "Define or import that type at the top level, outside `if TYPE_CHECKING:`",
        ) from None


def place_of(cls: type, attribute: str = "") -> tuple[str, int]:
    """Return the file name and source line of a class attribute, or of the first assignment to `self.attribute`.

    If there is neither, return those of the class.
    """
    holder = next((base for base in cls.__mro__ if base is not Readings and attribute in vars(base)), cls)
    if isinstance(member := vars(holder).get(attribute), FunctionType):
        member = inspect.unwrap(member)
        return PurePath(member.__code__.co_filename).name, member.__code__.co_firstlineno
    path, line = source_place(holder, attribute)
    return PurePath(path).name, line


def source_place(cls: type, attribute: str = "") -> tuple[str, int]:
    """Return the full path and source line of the first assignment to `attribute` in a class, or else of the class."""
    # The class's first method shows its file, and tells it apart from other classes of the same name in that file.
    codes = [x.__code__ for x in vars(cls).values() if isinstance(x, FunctionType)]
    module = inspect.getmodule(cls)
    path = codes[0].co_filename if codes else getattr(module, "__file__", None)
    if path is None:
        return places.of_caller()
    first_line = codes[0].co_firstlineno if codes else 1
    try:
        tree = ast.parse("".join(linecache.getlines(path)))
    except SyntaxError:  # a notebook's cell may hold more than Python
        return path, first_line
    namesakes = [x for x in ast.walk(tree) if isinstance(x, ast.ClassDef) and x.name == cls.__name__]
    for definition in [x for x in namesakes if x.lineno <= first_line <= (x.end_lineno or 0)] or namesakes:
        targets = (x for x in ast.walk(definition) if isinstance(getattr(x, "ctx", None), ast.Store))
        lines = [x.lineno for x in targets if getattr(x, "id", getattr(x, "attr", None)) == attribute]  # type: ignore[attr-defined]
        return path, min(lines, default=definition.lineno)
    return path, first_line
