"""Turn an exception in a plug-in into a sentence with its file, its line and a remedy."""

import re
import traceback
from collections.abc import Callable, Collection, Iterable
from pathlib import PurePath
from types import TracebackType

from engine.core.declare import ProtocolSpec
from engine.core.errors import PluginError, ProtocolBug
from engine.plugins import places
from engine.plugins.editor_advice import for_editor
from engine.plugins.node_names import acting_node
from engine.plugins.parts import own_functions
from engine.plugins.plain_words import about_net, in_plain_words

REMEDIES: tuple[tuple[type[BaseException], str], ...] = (
    (SyntaxError, "Correct the syntax of this line, or of the one before"),
    (ModuleNotFoundError, "A plug-in is one file: install that package, or move its code into this file"),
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
    (ProtocolBug, "Change the rule; docs/your-own-protocol.md says what rules may do"),
    (BaseException, "Rules must not raise, whatever the state and the message: test for this case first"),
)
LISTENERS: list[Callable[[PluginError], None]] = []
"""Each is told of every mistake in a run, whoever plays it."""


def while_loading(error: BaseException, path: str) -> PluginError:
    """For an exception from running the file `path`."""
    at = _innermost(error, {path})
    line = error.lineno if isinstance(error, SyntaxError) and error.filename == path else at and at.tb_lineno
    return _explained(error, (PurePath(path).name, line or 1), at=at)


def while_playing(error: BaseException, spec: ProtocolSpec) -> PluginError:
    """For an exception from a run of a plug-in. Compiled code has no traceback, but its errors name the rule."""
    assert spec.origin is not None
    if mistake := in_any(error, [spec]):
        return mistake
    named = re.findall(r"`(\w+)`", str(error))
    rule = next((f for f in own_functions(spec) if f.__name__ in named), None)
    remedy = "Change that rule, or a function that it calls. Unless the index is negative, such as NONE,"
    remedy += " the interpreted engine names the line"
    return _told(_explained(error, places.of(spec.origin, rule), remedy if rule else "", spec=spec))


def in_any(error: BaseException, specs: Iterable[ProtocolSpec]) -> PluginError | None:
    """For an exception that has passed through the code of one of these plug-ins; else None."""
    paths = {f.__code__.co_filename: spec for spec in specs if spec.origin for f in own_functions(spec)}
    if (at := _innermost(error, paths)) is None:
        return None
    path = at.tb_frame.f_code.co_filename
    return _told(_explained(error, (PurePath(path).name, at.tb_lineno or 1), at=at, spec=paths[path]))


def _told(mistake: PluginError) -> PluginError:
    for listener in LISTENERS:
        listener(mistake)
    return mistake


def _innermost(error: BaseException, paths: Collection[str]) -> TracebackType | None:
    found, call = None, error.__traceback__
    while call is not None:
        if call.tb_frame.f_code.co_filename in paths:
            found = call
        call = call.tb_next
    return found


def _explained(
    error: BaseException,
    place: tuple[str, int],
    remedy: str = "",
    at: TracebackType | None = None,
    spec: ProtocolSpec | None = None,
) -> PluginError:
    if isinstance(error, ProtocolBug):
        problem = str(error)
    else:
        lines = traceback.format_exception_only(error)
        problem = about_net(next(line for line in lines if not line.startswith(" ")).strip())
        if isinstance(error, ImportError) and error.path:
            problem = problem.removesuffix(f" ({error.path})")
    usual = next(text for kind, text in REMEDIES if isinstance(error, kind))
    words = in_plain_words(error, at, spec)
    remedy = remedy or getattr(error, "remedy", "") or words.remedy or usual
    if spec is not None and spec.origin is not None and spec.origin.in_editor:
        remedy = for_editor(remedy)
    where = f" (at node {name})" if (name := acting_node(error.__traceback__)) else ""
    return PluginError(
        *place, problem.removesuffix(".") + where, remedy, words.problem and words.problem + where
    )
