"""The command `corrupt-messages` gives random field values to messages in flight."""

from collections.abc import Collection
from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.outage import Target
from engine.commands.world import World
from engine.core.rng import Stream
from engine.documents.field_types import Fraction


class CorruptMessages(Command):
    """Gives random field values to this share of the messages in flight."""

    title = "Corrupt messages"
    wording = Wording(
        "{share} of the messages in flight",
        "are corrupted",
        "were corrupted",
        "corruptions of messages",
        story=(
            "corrupted [{share} of ]the messages in flight",
            "a fault corrupted [{share} of ]the messages in flight",
        ),
        counterexample=("the messages in flight are corrupted", "corruptions of messages happen"),
    )
    symbol, effect = "corrupted", "fault"
    reshapes = True
    is_indirect = True

    do: Literal["corrupt-messages"]
    share: Fraction = Field(description="the probability with which each message is hit")

    @property
    def corrupts(self) -> bool:
        return True

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        return simulation.interventions.corrupted_messages

    def apply(self, simulation: World, index: int) -> None:
        simulation.corrupt_messages(Stream(simulation.seed, "corrupt-messages", index), self.share)
