"""Collects a run's warnings about lines of a plug-in's code, which only show while that code runs."""

from collections.abc import Callable
from contextvars import ContextVar
from pathlib import PurePath
from typing import Any, NamedTuple, TypeVar

from engine.core.warning_kinds import RunWarning, WarningKind

T = TypeVar("T")


class CodeWarning(NamedTuple):
    """A problem at a line of a plug-in. `file` is the file's name without its folder."""

    file: str
    line: int
    problem: str
    remedy: str

    def __str__(self) -> str:
        return f"In {self.file}:{self.line}, {self.problem}. {self.remedy}"


class CodeWarnings(dict[tuple[str, int], CodeWarning]):
    """The warnings of one run by file and line. A line keeps its first warning."""

    def during(self, simulate: Callable[..., T], *arguments: Any) -> T:
        """Call `simulate`, and collect what this thread passes to `warn_at` meanwhile."""
        token = _current.set(self)
        try:
            return simulate(*arguments)
        finally:
            _current.reset(token)

    def add(self, path: str, line: int, problem: str, remedy: str) -> None:
        """Record a warning, unless its line has a warning already."""
        file = PurePath(path).name
        self.setdefault((file, line), CodeWarning(file, line, problem, remedy))

    def listed(self) -> list[RunWarning]:
        """Return the warnings in the order of their files and lines, without a final full stop."""
        return [
            warning
            for file, line in sorted(self)
            for warning in WarningKind.CODE.of(str(self[file, line]), subject=f"{file}:{line}")
        ]


_current: ContextVar[CodeWarnings | None] = ContextVar("code warnings", default=None)


def warn_at(path: str, line: int, problem: str, remedy: str) -> None:
    """Add a warning to the run that is being simulated, if any.

    A sweep shows one text for all runs that warn of this line, so it should name neither a node nor a time.
    """
    if (warnings := _current.get()) is not None:
        warnings.add(path, line, problem, remedy)
