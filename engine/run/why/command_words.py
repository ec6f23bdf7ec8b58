"""Puts commands and times into the words of an explanation."""

from collections.abc import Sequence
from functools import partial
from typing import Any

from engine.commands.command import ANY, Command, filled
from engine.documents.content import in_words
from engine.documents.wording import all_called, plural
from engine.run.run import Run

NAMED_NODES = 3
"""A larger group of nodes is only counted."""
_EVERY_NODE = "every node"


def moment(t: float) -> str:
    """Return a time as the clock of the web UI shows it, which never rounds up."""
    return f"{round(t * 1000) // 100 / 10:.1f} s"


def span(seconds: float) -> str:
    """Return a duration with two significant digits, or from 10 s on with three or more."""
    rounded = round(seconds) if seconds >= 100 else float(f"{seconds:.{3 if seconds >= 10 else 2}g}")
    return f"{rounded:.9f}".rstrip("0").rstrip(".") + " s"


class CommandWords:
    """Words the commands of a run. `names` are the nodes' names in sentences."""

    def __init__(self, run: Run, names: Sequence[str]) -> None:
        self._network, self._ids, self._names = run.network, run.network.ids, names

    def nodes(self, command: Command) -> list[int]:
        """Return the nodes that a command names."""
        named = [getattr(command, key, None) for key in ("link", "nodes", "node", "id", "from_", "to")]
        ids = [x for value in named for x in (value if isinstance(value, tuple | list) else [value])]
        return [self._ids.index(x) for x in ids if x in self._ids]

    def clause(self, command: Command, *, past: bool = True) -> str:
        """Return a clause such as "the link e–c failed", from the wording that the command declares."""
        wording, ids = command.wording, getattr(command, "nodes", None)
        is_list = isinstance(ids, tuple) and len(ids) != 1 and self._who(ids) != _EVERY_NODE
        verbs = wording.plural if wording.plural and is_list else (wording.present, wording.past)
        return self._filled(command, f"{wording.subject} {verbs[past]}")

    def brief(self, command: Command) -> tuple[str, str]:
        """Return the subject and the predicate for a headline, which names no layer and no variable."""
        subject = self._filled(command, command.wording.subject)
        if subject in ("a", "A"):
            subject = f"node {subject}"  # "a failed" would not be read as a name
        if command.do == "corrupt":
            return f"the memory of {subject}", "was corrupted"
        return subject, self._filled(command, command.wording.past.replace("worked again", "came back"))

    def _filled(self, command: Command, template: str) -> str:
        """Return a part of a command's wording with the values of its fields."""
        return filled(template, partial(self._value, command))

    def _link(self, command: Command) -> str:
        """Return the words for a command's link."""
        ends = self.nodes(command)[:2]
        if command.wording.past.startswith("were "):
            return all_called([self._network.names[w] for w in ends])
        if getattr(command, "oneway", False):
            return "the link from " + " to ".join(self._names[w] for w in ends)
        return "the link " + "–".join(self._network.names[w] for w in ends)

    def _who(self, ids: Sequence[str]) -> str:
        """Return the words for these nodes, such as "nodes 3 and 4", or "5 nodes"."""
        if not set(ids) <= set(self._ids) or len(ids) == len(self._ids) > 1:
            return _EVERY_NODE
        if not 0 < len(ids) <= NAMED_NODES:
            return plural(len(ids), "node")
        return all_called([self._network.names[self._ids.index(w)] for w in ids])

    def _value(self, command: Command, key: str) -> str:
        """Return a field of the command in words, or "" if it has no value."""
        x: Any = getattr(command, "from_" if key == "from" else key, None)
        if x is None or (key, x) in (("layer", ANY), ("nth", 1)):
            return ""
        if key == "link":
            return self._link(command)
        if key == "content":
            return in_words(x)
        if key in ("node", "nodes", "id", "from", "to"):
            return self._who(x if isinstance(x, tuple) else (x,))
        if key in ("loss", "share"):
            return f"{100 * x:g} %"
        return f"{x:g} s" if key.endswith("_s") else str(x)
