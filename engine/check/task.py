"""What a protocol is checked for."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from engine.check.case import Case
from engine.core.declare import ProtocolSpec, fields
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
            return f"The protocol takes no request to {missing[0]}. Put the layer SUBSCRIPTIONS below yours."
        if Promise.CORRUPTION in self.promises and (spared := _own_inputs(spec)):
            return f"{spared[0]} is an Input, which no fault corrupts. Declare it as ordinary state."
        return ""


def _own_inputs(spec: ProtocolSpec) -> list[str]:
    """The inputs that the protocol's file declares, but for the application's subscriptions."""
    wants = spec.overlays.get("subscriptions", {}).get("wants")
    own = (layer for layer in spec.layers if not layer.state.__module__.startswith("engine."))
    inputs = ((f"{x.key}.{f.name}", f) for x in own for f in fields(x.state) if f.kind.name == "input")
    return [f"st.{name}" for name, f in inputs if name != wants or f.axes]
