"""Defines the engine's exceptions: for invalid input, for bugs in protocols, and for code that cannot be compiled."""

import json
from typing import Any


def shown(value: object, limit: int = 80) -> str:
    """Format a value for an error message: as JSON where possible, and cut to `limit` characters."""
    try:
        text = json.dumps(value, ensure_ascii=False)
    except TypeError, ValueError:
        text = repr(value)
    text = text if len(text) <= limit else text[: limit - 1] + "…"
    return text.encode("utf-8", "backslashreplace").decode()  # half a character cannot be sent


def _blank(kind: type[Exception]) -> Exception:
    """Create an exception without calling its `__init__`, for unpickling."""
    return kind.__new__(kind)


class ScenarioError(Exception):
    """An error in the user's input. It names the location, the value found there, and what is allowed instead.

    `path` is a document path such as `events[2].link`, a command-line argument or a file name.
    """

    def __init__(self, path: str, value: object, allowed: str, problem: str = "") -> None:
        self.path = path
        self.value = value
        self.allowed = allowed
        self.problem = problem
        super().__init__(str(self))

    def __reduce__(self) -> tuple[Any, ...]:
        """For pickle, by which a pool of processes returns an error. The value is kept as text."""
        value = self.value if isinstance(self.value, str | int | float | None) else shown(self.value)
        return _blank, (type(self),), {**vars(self), "args": self.args, "value": value}

    def __str__(self) -> str:
        """Return one line with the location, the problem, the value and what is allowed."""
        what = self.problem or "not allowed"
        return f"{self.path}: {what} (found {shown(self.value)}); allowed: {self.allowed}"

    def as_dict(self) -> dict[str, Any]:
        """Return the error as a JSON object for the API, with its path, shortened value, allowed values and message."""
        return {
            "path": self.path,
            "value": shown(self.value),
            "allowed": self.allowed,
            "message": self.problem or "not allowed",
        }


class PluginError(ScenarioError):
    """An error in a plug-in. `path` is its file and line, and `allowed` is the remedy.

    plain: the problem in a student's words, whereas `problem` is Python's own message.
    """

    def __init__(self, file: str, line: int, problem: str, remedy: str, plain: str = "") -> None:
        super().__init__(f"{file}:{line}", "", remedy, problem.removesuffix("."))
        self.file, self.line, self.plain = file, line, plain or self.problem

    def __str__(self) -> str:
        return f"{self.path}: {self.problem}. {self.allowed}."

    def as_dict(self) -> dict[str, Any]:
        """Return the error for the API. All text is in `message`, or clients would show the remedy as allowed values."""
        message = f"the plug-in has an error at {self.path}: {self.problem}. {self.allowed}"
        return {"path": self.path, "value": "", "allowed": "", "message": message, "kind": "plug-in"}


class ProtocolBug(Exception):
    """A protocol or the engine broke its own rules. Never caught, unless the protocol is a plug-in."""

    def __init__(self, *args: object, remedy: str = "") -> None:
        super().__init__(*args)
        self.remedy = remedy


class Interruption(Exception):
    """Raised from inside a rule to stop the run, by a tool that observes the rules."""


class OutsideSubset(Exception):
    """Raised for a protocol that cannot be compiled. `breaches` has a line `file:line: reason` for each violation."""

    def __init__(self, protocol: str, breaches: list[str]) -> None:
        self.protocol, self.breaches = protocol, breaches
        shown = "\n  ".join(breaches)
        super().__init__(f"protocol {protocol} cannot be compiled:\n  {shown}")
