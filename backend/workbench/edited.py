"""One version of the edited file: its protocol, what it has printed, and its latest mistake."""

import io
import linecache
import sys
from collections import deque
from dataclasses import replace
from itertools import count
from typing import Any

from backend.live.why import ANSWERING
from backend.workbench.answers import Code, Mistake, Output, Printed
from engine.core.declare import ProtocolSpec, fields
from engine.core.errors import PluginError
from engine.core.loop_fusion import fuse
from engine.core.storage import slotted
from engine.plugins import load
from engine.plugins.editor_advice import for_editor
from engine.registry import BUILT_IN

MOST_PRINTED = 200
MOST_CHARACTERS = 500
_versions = count(1)


class Edited:
    """`spec` is None if the file cannot be loaded; `mistake` then says why."""

    def __init__(self, code: Code) -> None:
        self.code = code
        self.spec: ProtocolSpec | None = None
        self.mistake: Mistake | None = None
        self._printed: deque[tuple[int, str]] = deque(maxlen=MOST_PRINTED)
        # A path of its own: a version that fails must not replace the source of the one that plays.
        self._path = f"/edited/{next(_versions)}/{code.file}"
        try:
            text = load.decoded(code.text.encode(errors="surrogatepass"), code.file)
            spec = load.load_answer(self._path, text, BUILT_IN.values(), {"print": self._print})[-1]
            assert spec.origin is not None
            self.spec = replace(spec, origin=replace(spec.origin, in_editor=True))
        except PluginError as error:
            self.note(error)
        self._printed_at_load = tuple(self._printed)

    def start_again(self) -> None:
        """Forget what its runs have raised and printed."""
        self.mistake = None
        self._printed = deque(self._printed_at_load, maxlen=MOST_PRINTED)

    def note(self, error: PluginError) -> None:
        """Keep this as the latest mistake."""
        line = error.line if error.file == self.code.file else 1
        detail = "" if error.problem == error.plain else error.problem
        self.mistake = Mistake(
            line=line,
            message=_shown(error.plain),
            remedy=_shown(for_editor(error.allowed)),
            detail=_shown(detail),
        )

    def output(self) -> Output:
        """What it has raised and printed."""
        printed = [Printed(line=n, text=text) for n, text in self._printed]
        return Output(mistake=self.mistake, printed=printed)

    def forget(self) -> None:
        """Take it out of all that would keep it in memory."""
        linecache.cache.pop(self._path, None)
        for name, module in list(sys.modules.items()):
            if name.startswith(load.MODULE) and getattr(module, "__file__", None) == self._path:
                del sys.modules[name]
        for cached in (fields, fuse, slotted):
            cached.cache_clear()

    def _print(self, *values: object, sep: str | None = " ", **_: Any) -> None:
        if ANSWERING.get():  # the run has printed this already
            return
        text = io.StringIO()
        print(*values, sep=sep, end="", file=text)
        self._printed.append((sys._getframe(1).f_lineno, _shown(text.getvalue())))


def _shown(text: str) -> str:
    """Short, and without half characters, which cannot be sent."""
    short = text if len(text) <= MOST_CHARACTERS else text[: MOST_CHARACTERS - 1] + "…"
    return short.encode(errors="replace").decode()
