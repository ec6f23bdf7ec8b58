"""A remark in the document."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.documents.field_types import Text

if TYPE_CHECKING:
    from engine.run.simulation import Simulation


class Note(Command):
    """Changes nothing. Where a protocol cannot take a command, a note in its place says why.

    The commands after it then keep their index, and so the random choices that follow from it.
    """

    title = "Note"
    wording = Wording("note:", "{text}", "{text}", "notes")
    symbol, effect = "halt", "none"

    do: Literal["note"]
    text: Annotated[str, Text(300, shortest=1)] = Field(description="the remark, which the event log shows")

    def apply(self, simulation: Simulation, index: int) -> None:
        pass
