"""The command `note` adds a remark to the event log, and changes nothing else."""

from typing import Annotated, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.world import World
from engine.documents.field_types import Text


class Note(Command):
    """Changes nothing. If a protocol does not support a command, a note replaces the command and says why.

    Later commands thus keep their index, and with it their random choices.
    """

    title = "Note"
    wording = Wording("note:", "{text}", "{text}", "notes", story=("added a note", "a note was added"))
    symbol, effect = "halt", "none"
    in_testbed = True

    do: Literal["note"]
    text: Annotated[str, Text(300, shortest=1)] = Field(description="the remark, which the event log shows")

    def apply(self, simulation: World, index: int) -> None:
        pass
