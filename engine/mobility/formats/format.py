"""Defines the interface of movement formats. Each format is one file with a `Format`, and one entry in `registry`."""

from collections.abc import Callable
from typing import NamedTuple

from engine.mobility.formats.draft import Draft
from engine.networks.formats.format import Content


class Format(NamedTuple):
    """A format of movement files. `name` is for programs, and `title` is for people. `read` raises ScenarioError.

    recognises: whether a file that is known to hold movements has this format.
    is_certain: whether the first lines rule out that the file is a network. It raises UnclearFormat if they are ambiguous.
    extensions: the usual file extensions, such as ".dat". has_columns: the format is a table, so `--columns` applies.
    """

    name: str
    title: str
    recognises: Callable[[Content], bool]
    is_certain: Callable[[Content], bool]
    read: Callable[[Content, Draft], None]
    extensions: tuple[str, ...] = ()
    has_columns: bool = False
    alias: str = ""

    @property
    def choice(self) -> str:
        """The name for `--format`, which is the alias if a network format has the same name."""
        return self.alias or self.name


def lines_of(content: Content) -> list[tuple[str, list[str]]]:
    """Return the location and the fields of every line that has fields. Comments begin with #."""
    lines = enumerate(content.text.splitlines(), 1)
    located_fields = [
        (f"{content.name}, line {number}", line.partition("#")[0].split()) for number, line in lines
    ]
    return [(where, fields) for where, fields in located_fields if fields]
