"""Turns an exception in a plug-in into a PluginError that names the file, the source line and a remedy."""

import re
import traceback
from collections import Counter
from collections.abc import Callable, Collection, Iterable
from contextvars import ContextVar
from pathlib import PurePath
from types import TracebackType

from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError, ProtocolBug
from engine.plain.own_modules import PRIVATE
from engine.plugins import class_words, places
from engine.plugins.class_source import place_of_timer
from engine.plugins.editor_advice import for_editor
from engine.plugins.error_explanations import about_net, explain_error
from engine.plugins.node_names import acting_node
from engine.plugins.parts import own_functions

REMEDIES: tuple[tuple[type[BaseException], str], ...] = (
    (SyntaxError, "Correct the syntax of this line, or of the one before"),
    (ModuleNotFoundError, "Install that package, or put the module into the plug-in's folder"),
    (ImportError, "Import only names that the module has; ringcast.declare lists its own in __all__"),
    (
        UnboundLocalError,
        "Give it a value before this line. A value that must persist belongs in the layer's state",
    ),
    (NameError, "Define or import that name, or correct its spelling"),
    (AttributeError, "Use declared names only: state is st.KEY.FIELD[v], and messages cannot be changed"),
    (IndexError, "Keep the index within its axis, whatever a message or a fault has written"),
    (ZeroDivisionError, "State may be 0 at any time: divide by max(1, x)"),
    (RecursionError, "Let the rule end, and go on with net.after(v, 0.0, m)"),
    (TypeError, "Check the types of the values in this line; print(…) before it shows them"),
    (
        SystemExit,
        "A plug-in only declares, and a rule ends with `return`. Put other code below `if __name__ == '__main__':`",
    ),
    (EOFError, "Take input from a parameter: params=(Param(…),)"),
    (ProtocolBug, "Change the rule; docs/declared-protocols.md says what rules may do"),
    (BaseException, "Rules must not raise, whatever the state and the message: test for this case first"),
)
LISTENERS: list[Callable[[PluginError], None]] = []
"""Callbacks that receive every plug-in error of a run, whichever code simulates it."""
HYPOTHETICAL = ContextVar("hypothetical", default=False)
"""Whether the rules run in a preview or for *Why?*, whose errors may not be those of any run and so reach no listener."""


def while_loading(
    error: BaseException, path: str, text: str = "", *, others: Collection[str] = ()
) -> PluginError:
    """Return the PluginError for an exception that was raised while loading the file `path`, which has this text.

    others: the paths of the plug-in's other modules.
    """
    innermost_call, line = _innermost(error, {path, *others}), None
    # A syntax error in a file carries its own line. Any other error takes the line from its traceback.
    if isinstance(error, SyntaxError) and error.filename in (path, *others):
        path, line = error.filename, error.lineno
    elif innermost_call is not None:
        path, line = innermost_call.tb_frame.f_code.co_filename, innermost_call.tb_lineno
    # The file did not load, so its text must show whether it declares layers or defines the protocol as a class.
    is_declared = re.search(r"ProtocolSpec|psvr_with|Layer\(", text) or not re.search(r"\bself\b", text)
    return _explained(error, (PurePath(path).name, line or 1), at=innermost_call, is_class=not is_declared)


def while_playing(error: BaseException, spec: ProtocolSpec) -> PluginError:
    """Return the PluginError for an exception that was raised while simulating a plug-in's protocol.

    Compiled code has no traceback, but its error messages name the rule.
    """
    assert spec.origin is not None
    if mistake := in_any(error, [spec]):
        return mistake
    if spec.objects is not None:
        return told(_explained(error, places.of(spec.origin), spec=spec))
    # The traceback has no line of the plug-in, so look for a rule whose name the message quotes in backticks.
    quoted_names = re.findall(r"`(\w+)`", str(error))
    rule = next((f for f in own_functions(spec) if f.__name__ in quoted_names), None)
    remedy = "Change that rule, or a function that it calls. Unless the index is negative, such as NONE,"
    remedy += " the interpreted engine names the line"
    return told(_explained(error, places.of(spec.origin, rule), remedy if rule else "", spec=spec))


def in_any(error: BaseException, specs: Iterable[ProtocolSpec]) -> PluginError | None:
    """Return the PluginError for an exception from the code or a timer of one of these plug-ins, or else None."""
    plugins = [spec for spec in specs if spec.origin]
    spec_by_path = {path: spec for spec in plugins for path in _paths(spec)}
    if (call := _innermost(error, spec_by_path)) is None:
        return _in_timer(error, plugins)
    path = call.tb_frame.f_code.co_filename
    if isinstance(error, RecursionError) and spec_by_path[path].objects is not None:
        call = _most_repeated(error, path)
    return told(
        _explained(error, (PurePath(path).name, call.tb_lineno or 1), at=call, spec=spec_by_path[path])
    )


def _paths(spec: ProtocolSpec) -> set[str]:
    """Return the paths of the files that have a plug-in's code."""
    modules = spec.origin.texts if spec.origin and spec.origin.modules else ()
    return {*modules, *(f.__code__.co_filename for f in own_functions(spec))}


def _in_timer(error: BaseException, specs: list[ProtocolSpec]) -> PluginError | None:
    """Return the PluginError for an exception in the call of a timer, pointing at the line that set it; else None.

    The engine calls a timer's function itself, so a call with wrong arguments has no frame in the author's code.
    """
    if (timer := class_words.timer_in(error)) is None:
        return None
    for spec in specs:
        if spec.objects and spec.origin and spec.objects.cls is type(timer._node):
            place = place_of_timer(spec.objects, timer._function, len(timer._arguments))
            return told(_explained(error, place or places.of(spec.origin), spec=spec))
    return None


def told(mistake: PluginError) -> PluginError:
    """Pass the error to all `LISTENERS`, and return it."""
    for listener in () if HYPOTHETICAL.get() else LISTENERS:
        listener(mistake)
    return mistake


def _innermost(error: BaseException, paths: Collection[str]) -> TracebackType | None:
    """Return the innermost traceback entry in one of these files, or None."""
    return next(reversed(_calls(error, paths)), None)


def _most_repeated(error: BaseException, path: str) -> TracebackType:
    """Return the recursive call of a RecursionError: the line of this file that occurs most often in the traceback.

    The stack may have overflowed in any other line.
    """
    calls = _calls(error, {path})
    repeats = Counter(call.tb_lineno for call in calls)
    return max(reversed(calls), key=lambda call: repeats[call.tb_lineno])


def _calls(error: BaseException, paths: Collection[str]) -> list[TracebackType]:
    """Return the traceback entries in these files, from the outermost to the innermost."""
    calls, call = [], error.__traceback__
    while call is not None:
        if call.tb_frame.f_code.co_filename in paths:
            calls.append(call)
        call = call.tb_next
    return calls


def _explained(
    error: BaseException,
    place: tuple[str, int],
    remedy: str = "",
    at: TracebackType | None = None,
    spec: ProtocolSpec | None = None,
    *,
    is_class: bool = False,
) -> PluginError:
    """Build the PluginError for an exception at `place`, a file and line, with a plain explanation and a remedy.

    `at` is the innermost traceback entry in the plug-in. `is_class` means a protocol in ordinary Python.
    """
    if isinstance(error, ProtocolBug):
        problem = str(error)
    else:
        lines = traceback.format_exception_only(error)
        # Take the line "Type: message". Indented lines only quote the source of a SyntaxError.
        problem = about_net(next(line for line in lines if not line.startswith(" ")).strip())
        if isinstance(error, ImportError) and error.path:
            problem = problem.removesuffix(f" ({error.path})")
    default_remedy = next(text for kind, text in REMEDIES if isinstance(error, kind))
    remedy = remedy or getattr(error, "remedy", "")
    if is_class or (spec is not None and spec.objects is not None):
        explanation = class_words.in_class_words(error, at, spec.objects if spec else None)
        remedy = explanation.remedy or remedy or class_words.usual_remedy(error) or default_remedy
    else:
        explanation = explain_error(error, at, spec)
        remedy = remedy or explanation.remedy or default_remedy
    if spec is not None and spec.origin is not None and spec.origin.in_editor:
        remedy = for_editor(remedy)
    # The author knows a module of the plug-in without its private prefix.
    problem, plain = (re.sub(rf"{PRIVATE}\w+\.", "", x) for x in (problem, explanation.problem))
    where = f" (at node {name})" if (name := acting_node(error.__traceback__)) else ""
    return PluginError(*place, problem.removesuffix(".") + where, remedy, plain and plain + where)
