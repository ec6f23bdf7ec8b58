"""Messages in flight change."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.core.rng import Stream
from engine.documents.field_types import Fraction

if TYPE_CHECKING:
    from engine.run.simulation import Simulation


class CorruptMessages(Command):
    """This share of the messages in flight gets random fields."""

    title = "Corrupt messages"
    wording = Wording(
        "{share} of the messages in flight", "are corrupted", "were corrupted", "corruptions of messages"
    )
    symbol, effect = "corrupted", "fault"
    reshapes = True

    do: Literal["corrupt-messages"]
    share: Fraction = Field(description="the probability with which each message is hit")

    @property
    def corrupts(self) -> bool:
        return True

    def apply(self, simulation: Simulation, index: int) -> None:
        stream = Stream(simulation.seed, "corrupt-messages", index)
        simulation.reshape(lambda sim: sim.corrupt_messages(stream, self.share))
