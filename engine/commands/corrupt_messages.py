"""The command `corrupt-messages` gives random field values to messages in flight."""

from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.world import World
from engine.core.rng import Stream
from engine.documents.field_types import Fraction


class CorruptMessages(Command):
    """Gives random field values to this share of the messages in flight."""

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

    def apply(self, simulation: World, index: int) -> None:
        simulation.corrupt_messages(Stream(simulation.seed, "corrupt-messages", index), self.share)
