"""The interface of all formats of movement files: one file with a `Format`, and one line in the registry beside it."""

from collections.abc import Callable
from typing import NamedTuple

from engine.mobility.formats.draft import Draft
from engine.networks.formats.format import Content


class Format(NamedTuple):
    """A format of movement files. `name`: for programs, `title`: for people. `read` raises ScenarioError.

    recognises: among movement files; is_certain: also where the file might be a network, by its first lines. It raises
    UnclearFormat if the file has two meanings in this format.
    extensions: the usual ones, such as ".dat"; has_columns: a table, whose columns a user may name.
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
        """What `--format` calls it: the alias where a network format has the same name."""
        return self.alias or self.name


def lines_of(content: Content) -> list[tuple[str, list[str]]]:
    """(place, fields) of every line that has some; comments begin with #."""
    lines = enumerate(content.text.splitlines(), 1)
    found = [(f"{content.name}, line {number}", line.partition("#")[0].split()) for number, line in lines]
    return [(where, fields) for where, fields in found if fields]
