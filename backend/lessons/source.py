"""Finds the source code of a protocol's function, and records which of its lines a lesson's step executes."""

import inspect
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from importlib import import_module
from typing import Any

from backend.lessons.answers import LessonCode
from engine.core.errors import ScenarioError
from engine.run.code.files import file_of_module, text_of_module
from engine.run.code.lines import recorded, unfused, whole_statements
from engine.run.run import Run


class Function:
    """A function of a protocol or layer, such as `psvr.route`, and which of its lines have run. Raises ScenarioError."""

    def __init__(self, name: str) -> None:
        module, _, function = name.partition(".")
        found: Callable[..., Any] | None = None
        for package in ("protocols", "layers"):
            try:
                found = getattr(import_module(f"engine.{package}.{module}"), function, None)
            except ImportError:
                continue
            if found is not None:
                break
        if not inspect.isfunction(found):
            allowed = "MODULE.FUNCTION of engine/protocols or engine/layers, such as psvr.route"
            raise ScenarioError("Code", name, allowed, "there is no such function")
        self.lines, self.first = inspect.getsourcelines(found)
        self._function = found
        self.executed: set[int] = set()

    def marked(self) -> list[tuple[str, bool]]:
        """Its lines without the docstring, each with whether it has run."""
        lines = [line.rstrip() for line in self.lines]
        found, inside = [], self._function.__doc__ is not None
        for k, line in enumerate(lines):
            if inside and line.strip().startswith('"""'):
                inside = False
                continue
            found.append((line, k + self.first in self.executed))
        return found

    def place(self) -> LessonCode:
        """Return the function's file and source lines, and the numbers of the lines that have run."""
        return LessonCode(
            file=file_of_module(self._function.__module__),
            function=self._function.__name__,
            first=self.first,
            last=self.first + len(self.lines) - 1,
            ran=sorted(self.executed),
        )

    @contextmanager
    def recorded(self, run: Run) -> Iterator[None]:
        """Record which lines of the function are executed within the `with` block."""
        code, module = self._function.__code__, self._function.__module__
        with (
            unfused(run.simulation.interpreted().sim),
            recorded(lambda frame: module if frame.f_code is code else None) as lines,
        ):
            yield
        self.executed.update(whole_statements(text_of_module(module), lines.get(module, ())))
