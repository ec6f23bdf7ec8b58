"""What a protocol is checked for."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from engine.check.case import Case
from engine.check.domains import spared
from engine.core.declare import ProtocolSpec
from engine.core.promises import Promise, Promises

SERVICES = ("subscribe", "unsubscribe", "publish")


@dataclass(frozen=True)
class Task:
    """By default, a protocol is held to its own promises and times.

    times: `settle_s` and `deliver_s` of an exercise. With them, the protocol's promises and judges do not count.
    trees: whether the networks have no cycle.
    example: one more case, which is played last.
    budget: the most messages that the example may take.
    """

    promises: tuple[Promise, ...] = ()
    cases: int = 100
    seed: int = 1
    params: Mapping[str, Any] = field(default_factory=dict)
    times: Promises | None = None
    trees: bool = False
    example: Case | None = None
    budget: int | None = None
    exercise: str | None = None

    def objection(self, spec: ProtocolSpec) -> str:
        """Why the cases of an exercise would not test this protocol; empty if they would."""
        if self.times is None:
            return ""
        if missing := [service for service in SERVICES if service not in spec.services]:
            return (
                f"The protocol does not handle requests to {missing[0]}. Put the layer "
                "SUBSCRIPTIONS below your layer."
            )
        return spared(spec) if Promise.CORRUPTION in self.promises else ""
