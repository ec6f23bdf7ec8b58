"""A remark in the document."""

from typing import Annotated, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.world import World
from engine.documents.field_types import Text


class Note(Command):
    """Changes nothing. Where a protocol cannot take a command, a note in its place says why.

    The commands after it then keep their index, and so the random choices that follow from it.
    """

    title = "Note"
    wording = Wording("note:", "{text}", "{text}", "notes")
    symbol, effect = "halt", "none"

    do: Literal["note"]
    text: Annotated[str, Text(300, shortest=1)] = Field(description="the remark, which the event log shows")

    def apply(self, simulation: World, index: int) -> None:
        pass
