"""Defines what the engines tell a run that records the causes of missed deliveries (`engine.run.simulation.witness`)."""

from typing import Any, Protocol

from engine.core.declare import Message
from engine.core.trace import BY_COMMAND, CHANCE_CODES, TOO_LONG

LOST_ON_THE_WAY = (*CHANCE_CODES, BY_COMMAND, TOO_LONG)
"""The reasons for which a working link loses a frame."""


class Witness(Protocol):
    """Hears of the frames of the interpreted engine. It hears of sends and receptions only if their kind is traced."""

    def sent(self, seq: int, v: int, to: int, kind: int, m: Any) -> None:
        """Node v hands frame `seq` to its radio. If `seq` is NONE, v has no route to the distant node `to`."""

    def received(self, seq: int, kind: int, receivers: list[tuple[int, int]]) -> None:
        """These (node, slot) pairs are about to handle frame `seq`."""

    def dropped(self, seq: int, kind: int, w: int, reason: int) -> None:
        """Node w does not receive frame `seq`."""


def noted_sends(nodes: int) -> int:
    """Return how many frames of one publication are noted: enough for a flood, but few for a copy that circles."""
    return max(10_000, 4 * nodes)


def scope_fields(message: Message) -> tuple[str, ...]:
    """Return the one or two fields that say most precisely whom a copy of a publication is for, or none."""
    declared = message.type.__annotations__
    if named := next((name for name in (message.only_for, message.targets) if name in declared), ""):
        return (named,)
    return message.interval[1:] if message.has_interval else ()
