"""Records which source lines Python executes while a rule runs."""

import ast
import sys
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from types import FrameType
from typing import Any

from engine.interpreted.simulator import Simulator


@contextmanager
def recorded(
    file_of: Callable[[FrameType], str | None],
    on_first: Callable[[FrameType], None] = lambda _: None,
    on_event: Callable[[FrameType, str, Any], None] | None = None,
) -> Iterator[dict[str, set[int]]]:
    """Record the lines that this thread executes in the block, by file. Frames for which `file_of` is None are skipped.

    `on_first` is called at the start of the first frame that has a file, and `on_event` for each event of such frames.
    """
    lines_by_file: dict[str, set[int]] = {}

    def enter(frame: FrameType, event: str, arg: Any) -> Any:
        """Start to trace a new stack frame, if it has a file."""
        if (file := file_of(frame)) is None:
            return None
        if not lines_by_file:
            on_first(frame)
        lines = lines_by_file.setdefault(file, set())

        def note(frame: FrameType, event: str, arg: Any) -> Any:
            """Record one trace event of the frame."""
            if event == "line":
                lines.add(frame.f_lineno)
            if on_event is not None:
                on_event(frame, event, arg)
            return note

        return note(frame, event, arg)

    previous_tracer = sys.gettrace()
    sys.settrace(enter)
    try:
        yield lines_by_file
    finally:
        sys.settrace(previous_tracer)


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
    spans, lines = {}, text.split("\n")
    for node in ast.walk(ast.parse(text)):
        if isinstance(node, ast.If | ast.While | ast.For):
            last_line = (node.iter if isinstance(node, ast.For) else node.test).end_lineno or node.lineno
            # Include a closing parenthesis that is on a line of its own.
            last_line += last_line < len(lines) and lines[last_line].lstrip().startswith(")")
        elif isinstance(node, ast.stmt) and not hasattr(node, "body") and not isinstance(node, ast.Match):
            last_line = node.end_lineno or node.lineno
        else:
            continue
        span = range(node.lineno, last_line + 1)
        spans.update(dict.fromkeys(span, span))
    return spans
