"""Loads one version of the edited file, and keeps its protocol, its printed output and its latest error."""

import io
import linecache
import re
import sys
from dataclasses import replace
from itertools import count
from keyword import iskeyword
from typing import Any

from backend.live.questions.why import ANSWERING
from backend.workbench.answers import Code, Mistake, Output, Printed
from backend.workbench.printout import Printout
from engine.core.declare import ProtocolSpec, fields, message_hints
from engine.core.errors import PluginError
from engine.core.storage import slotted
from engine.interpreted.loop_fusion import fuse
from engine.plugins import load
from engine.plugins.editor_advice import for_editor
from engine.plugins.folder import decoded
from engine.registry import BUILT_IN
from engine.run.run import Run

MOST_CHARACTERS = 500
_versions = count(1)


class Edited:
    """One version of the edited file. `spec` is None if the file cannot be loaded; `mistake` then holds the error."""

    def __init__(self, code: Code) -> None:
        """Execute the code as a plug-in with `print` captured, and keep its last protocol or its error."""
        self.code = code
        self.spec: ProtocolSpec | None = None
        self.mistake: Mistake | None = None
        self.is_muted = False
        self._printed = Printout()
        # A path of its own: a version that fails must not replace the source of the running version.
        self._path = f"/edited/{next(_versions)}/{code.file}"
        try:
            text = decoded(code.text.encode(errors="surrogatepass"), code.file)
            spec = load.load_answer(self._path, text, BUILT_IN.values(), {"print": self._print})[-1]
            assert spec.origin is not None
            self.spec = replace(spec, origin=replace(spec.origin, in_editor=True))
        except PluginError as error:
            self.note(error)
        self._printed_at_load = self._printed.outside_runs()

    def start_again(self) -> None:
        """Clear the error and the printed lines of earlier runs, but keep what the file printed while it was loaded."""
        self.mistake = None
        self._printed = self._printed_at_load.outside_runs()

    def note(self, error: PluginError) -> None:
        """Store this error as the latest error."""
        self.mistake = self.explained(error)

    def explained(self, error: PluginError) -> Mistake:
        """Convert a plug-in's error into the line number, message and remedy that the editor shows."""
        line = error.line if error.file == self.code.file else 1
        detail = "" if error.problem == error.plain else error.problem
        return Mistake(
            line=line,
            message=_shown(error.plain),
            remedy=_shown(for_editor(error.allowed)),
            detail=_shown(detail),
            begins_with_name=_begins_with_name(error.plain, self.code.text),
        )

    def output(self, shown: Run | None = None) -> Output:
        """Return the latest error, and the lines printed up to the current time of the run `shown`."""
        printed = [Printed(line=n, text=text) for n, text in self._printed.until(shown)]
        return Output(mistake=self.mistake, printed=printed)

    def forget(self) -> None:
        """Remove this version from Python's module table and caches, so that its memory can be freed."""
        linecache.cache.pop(self._path, None)
        for name, module in list(sys.modules.items()):
            if name.startswith(load.MODULE) and getattr(module, "__file__", None) == self._path:
                del sys.modules[name]
        for cached in (fields, fuse, message_hints, slotted):
            cached.cache_clear()

    def _print(self, *values: object, sep: str | None = " ", **_: Any) -> None:
        """Replace `print` in the edited code: log the text with the caller's line number instead of writing it."""
        if self.is_muted or ANSWERING.get():  # the lines are not those of the run that is shown
            return
        text = io.StringIO()
        print(*values, sep=sep, end="", file=text)
        self._printed.add((sys._getframe(1).f_lineno, _shown(text.getvalue())))


def _begins_with_name(message: str, code: str) -> bool:
    """Return whether the message's first word is no ordinary word, or is a name that the code has."""
    word = message.partition(" ")[0].rstrip(":,")
    if not word.isalpha():
        return True
    # Comments and strings have ordinary words. The code may be too broken for Python's own tokeniser.
    names = re.findall(r'''#.*|"""[\s\S]*?"""|".*?"|'.*?'|(\w+)''', code)
    return word in names and not iskeyword(word)


def _shown(text: str) -> str:
    """Shorten a text for display, and replace lone surrogates, which cannot be sent."""
    short = text if len(text) <= MOST_CHARACTERS else text[: MOST_CHARACTERS - 1] + "…"
    return short.encode(errors="replace").decode()
