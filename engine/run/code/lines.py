"""Records which source lines Python executes while a rule runs."""

import ast
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from types import FrameType
from typing import Any

from engine.core.simulator import Simulator


@contextmanager
def recorded(
    file_of: Callable[[FrameType], str | None],
    on_first: Callable[[FrameType], None] = lambda _: None,
    on_event: Callable[[FrameType, str, Any], None] | None = None,
) -> Iterator[dict[str, set[int]]]:
    """Record the lines that this thread executes in the block, by file. Frames for which `file_of` is None are skipped.

    `on_first` is called at the start of the first frame that has a file, and `on_event` for each event of such frames.
    """
    found: dict[str, set[int]] = {}

    def enter(frame: FrameType, event: str, arg: Any) -> Any:
        """Start to trace a new stack frame, if it has a file."""
        if (file := file_of(frame)) is None:
            return None
        if not found:
            on_first(frame)
        lines = found.setdefault(file, set())

        def note(frame: FrameType, event: str, arg: Any) -> Any:
            """Record one trace event of the frame."""
            if event == "line":
                lines.add(frame.f_lineno)
            if on_event is not None:
                on_event(frame, event, arg)
            return note

        return note(frame, event, arg)

    before = sys.gettrace()
    sys.settrace(enter)
    try:
        yield found
    finally:
        sys.settrace(before)


@contextmanager
def unfused(sim: Simulator) -> Iterator[None]:
    """Make the simulator call each message handler once per receiver in the block, so that its lines can be traced.

    A fused handler loops over all receivers of a broadcast, and also runs parts of lines that no receiver reaches.
    """
    fused, sim.fused = sim.fused, dict.fromkeys(sim.fused)
    try:
        yield
    finally:
        sim.fused = fused


def whole_statements(text: str, lines: Iterable[int]) -> list[int]:
    """Extend these line numbers to all lines of their statements, because Python versions report different lines."""
    spans = _statements(text)
    return sorted({k for line in lines for k in spans.get(line, (line,))})


@lru_cache(maxsize=64)
def _statements(text: str) -> dict[int, range]:
    """Map each line number to the lines of its statement. For an `if` or a loop, only the header counts."""
    found, lines = {}, text.split("\n")
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.If | ast.While | ast.For):
            last = (node.iter if isinstance(node, ast.For) else node.test).end_lineno or node.lineno
            # Include a closing parenthesis that is on a line of its own.
            last += last < len(lines) and lines[last].lstrip().startswith(")")
        elif isinstance(node, ast.stmt) and not hasattr(node, "body") and not isinstance(node, ast.Match):
            last = node.end_lineno or node.lineno
        else:
            continue
        span = range(node.lineno, last + 1)
        found.update(dict.fromkeys(span, span))
    return found
