"""Runs a plug-in's source, and finds the protocols that it defines.

This executes arbitrary code, so it is only for sources from the person who starts the program.
"""

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from traceback import walk_tb
from types import ModuleType

from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError
from engine.core.origin import Origin
from engine.layers.routing import routed
from engine.layers.subscriptions import sharing_requests
from engine.plain.own_modules import PRIVATE
from engine.plain.protocol import Protocol
from engine.plugins import blame, classes, places
from engine.plugins.declaration import check_declaration
from engine.plugins.determinism import check_determinism
from engine.plugins.earlier.added_state import completed
from engine.plugins.folder import Folder
from engine.plugins.misuse import check_use, with_warning
from engine.plugins.parts import digest_of, own_functions

MODULE = PRIVATE


def reserved_names(built_in: Collection[ProtocolSpec]) -> set[str]:
    """Return the names of the built-in protocols that no plug-in may replace."""
    return {spec.name for spec in built_in if not spec.built_in_since}


def load_answer(
    path: str,
    text: str,
    imported: Collection[ProtocolSpec],
    given: Mapping[str, object] | None = None,
    *,
    modules: Mapping[str, str] | None = None,
) -> list[ProtocolSpec]:
    """Load a file for the editor or for a check. The protocol to check is the last of the list. Raises PluginError.

    Loops are limited, and `input` raises an error instead of waiting. A protocol that only serves as the base of a later
    protocol may have a name that is taken, and is then left out. The arguments are those of `from_source`.
    """
    *earlier, last = from_source(
        path, text, imported, stop_loops=True, given={"input": _no_input, **(given or {})}, modules=modules
    )
    check_use(last)
    taken = {last.name} | reserved_names(imported)
    return [*{spec.name: spec for spec in earlier if spec.name not in taken}.values(), last]


def _no_input(prompt: object = "") -> str:
    """Replace the built-in `input` in a plug-in: raise EOFError instead of waiting for a user."""
    raise EOFError("input() is not available here")


def from_source(
    path: str,
    text: str,
    imported: Collection[ProtocolSpec],
    *,
    stop_loops: bool = False,
    given: Mapping[str, object] | None = None,
    modules: Mapping[str, str] | None = None,
) -> list[ProtocolSpec]:
    """Run a plug-in's source, and return its checked protocols. The file `path` need not exist. Raises PluginError.

    imported: protocols that the source may have imported.
    stop_loops: an endless loop raises an error. Such a protocol is for the interpreted engine only.
    given: names that the source finds in place of Python's own, such as `print`.
    modules: the sources of its other modules, as in `Origin`. By default, they are read beside an absolute `path`.
    """
    folder = Folder(path, text, modules, given or {}, stop_loops=stop_loops)
    module = folder.main
    try:
        folder.run()
    except (Exception, SystemExit) as error:
        raise _while_loading(error, folder) from error
    try:
        protocols = protocols_in(module, imported)
        for spec in protocols.values():
            with suppress(TypeError, AttributeError):  # `with_origin` explains a malformed declaration
                own_functions(spec)  # this executes the imports within its functions
        folder.close()
        specs = [
            with_origin(spec, replace(folder.origin, line=_line_of(spec, text, name)))
            for name, spec in protocols.items()
        ]
    except (Exception, SystemExit) as error:
        # The plug-in's code runs here for such an import, and because Python 3.14 evaluates annotations when they are read.
        codes = (frame.f_code for frame, _ in walk_tb(error.__traceback__))
        if not any(code is Folder.execute.__code__ or code.co_name == "__annotate__" for code in codes):
            raise
        raise _while_loading(error, folder) from error
    if not specs:
        # A class that was probably meant as a protocol gets a more specific error.
        for value in vars(module).values():
            if isinstance(value, type) and value.__module__ == module.__name__:
                classes.refuse_lookalike(value)
        remedy = (
            "Define a subclass of ringcast.Protocol, or end the file with a line such as "
            'PROTOCOL = ProtocolSpec("my-protocol", layers=(SUBSCRIPTIONS, MY_LAYER))'
        )
        raise PluginError(Path(path).name, max(1, len(text.splitlines())), "it defines no protocol", remedy)
    return specs if stop_loops else list(map(with_warning, specs))


def _while_loading(error: BaseException, folder: Folder) -> PluginError:
    """Return the PluginError for an exception in one of the plug-in's files."""
    origin = folder.origin
    if isinstance(error, PluginError) and error.file != origin.file:  # a module cannot be decoded
        return error
    return blame.while_loading(error, origin.path, origin.text, others=origin.texts)


def _line_of(spec: ProtocolSpec, text: str, variable: str) -> int:
    """Return the source line that defines a protocol: its class, or the assignment to `variable`."""
    return (
        places.of_protocol(text, variable)
        if spec.objects is None
        else classes.source_place(spec.objects.cls)[1]
    )


def protocols_in(module: ModuleType, imported: Collection[ProtocolSpec]) -> dict[str, ProtocolSpec]:
    """The protocols of a module by the names of their variables, each once, without the `imported` ones.

    A class counts if the module defines it, unless it lacks `publish` and only serves as a base. Raises PluginError.
    """
    protocols: dict[str, ProtocolSpec] = {}
    defined_classes = [
        x for x in vars(module).values() if classes.is_protocol_class(x) and x.__module__ == module.__name__
    ]
    for name, value in list(vars(module).items()):
        if isinstance(value, ProtocolSpec) and not any(value is x for x in (*imported, *protocols.values())):
            protocols[name] = value
        # Comparing the names skips a second variable that refers to the same class.
        elif (
            any(value is x for x in defined_classes)
            and name == value.__name__
            and not classes.is_only_a_base(value, defined_classes)
        ):
            protocols[name] = classes.spec_of(value)
    return protocols


def with_present_values(spec: ProtocolSpec) -> ProtocolSpec:
    """Declare a class without a file again, because its hash covers its values. Return any other protocol as it is."""
    return from_object(spec.objects.cls) if spec.objects else spec


def from_object(spec: ProtocolSpec | type[Protocol]) -> ProtocolSpec:
    """Check a `ProtocolSpec` or class that Python code registers, and return it with its origin. Raises PluginError."""
    if not isinstance(spec, ProtocolSpec):
        spec = classes.spec_of(spec)
    if spec.objects is not None:
        return with_origin(spec, Origin(*classes.source_place(spec.objects.cls), ""))
    path, line = places.of_caller()
    spec = with_origin(spec, Origin(path, line, ""))
    # Point at the plug-in's own code if it has any, and not at the line that registered it.
    if rules := own_functions(spec):
        assert spec.origin is not None
        code = rules[0].__code__
        return replace(spec, origin=replace(spec.origin, path=code.co_filename, line=code.co_firstlineno))
    return spec


def with_origin(spec: ProtocolSpec, origin: Origin) -> ProtocolSpec:
    """Check and complete a plug-in's declaration, and return it with this origin and its hash. Raises PluginError."""
    spec = sharing_requests(spec)
    check_declaration(spec, origin)
    check_determinism(spec)
    digest = digest_of(spec, origin.text, modules=origin.modules)
    return replace(routed(completed(spec)), origin=replace(origin, digest=digest))
