"""The kinds of error: the user's mistake, ours, and what only one engine can do."""

import json
from typing import Any


def shown(value: object, limit: int = 80) -> str:
    """`value` as a reader may see it: JSON where possible, never longer than `limit` characters."""
    try:
        text = json.dumps(value, ensure_ascii=False)
    except (TypeError, ValueError):
        text = repr(value)
    text = text if len(text) <= limit else text[: limit - 1] + "…"
    return text.encode("utf-8", "backslashreplace").decode()  # half a character cannot be sent


def _blank(kind: type[Exception]) -> Exception:
    return kind.__new__(kind)


class ScenarioError(Exception):
    """The user's mistake: names the place, the value found there and what is allowed instead.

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
        """One line: what, where, what is allowed."""
        what = self.problem or "not allowed"
        return f"{self.path}: {what} (found {shown(self.value)}); allowed: {self.allowed}"

    def as_dict(self) -> dict[str, Any]:
        """The same for the wire: path, value (shortened), allowed, message."""
        return {
            "path": self.path,
            "value": shown(self.value),
            "allowed": self.allowed,
            "message": self.problem or "not allowed",
        }


class PluginError(ScenarioError):
    """A mistake in a plug-in: `path` is its file and line, `allowed` the remedy.

    plain: the problem in a student's words, where `problem` is in Python's.
    """

    def __init__(self, file: str, line: int, problem: str, remedy: str, plain: str = "") -> None:
        super().__init__(f"{file}:{line}", "", remedy, problem.removesuffix("."))
        self.file, self.line, self.plain = file, line, plain or self.problem

    def __str__(self) -> str:
        return f"{self.path}: {self.problem}. {self.allowed}."

    def as_dict(self) -> dict[str, Any]:
        """The message says it all: readers would show the remedy as what is allowed."""
        message = f"the plug-in has an error at {self.path}: {self.problem}. {self.allowed}"
        return {"path": self.path, "value": "", "allowed": "", "message": message}


class ProtocolBug(Exception):
    """A protocol or the engine broke its own rules. Never caught, unless the protocol is a plug-in."""

    def __init__(self, *args: object, remedy: str = "") -> None:
        super().__init__(*args)
        self.remedy = remedy


class Interruption(Exception):
    """Whoever watches the rules of a run ends it by this, from inside a rule."""


class OutsideSubset(Exception):
    """A protocol that only the interpreted engine can run: `file:line: why` for each breach."""

    def __init__(self, protocol: str, breaches: list[str]) -> None:
        self.protocol, self.breaches = protocol, breaches
        shown = "\n  ".join(breaches)
        super().__init__(f"protocol {protocol} cannot be compiled:\n  {shown}")
