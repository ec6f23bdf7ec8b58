"""Defines the ideal radio, on which every link has the same delay and loses messages independently."""

from collections.abc import Sequence
from typing import Annotated, Literal, get_args

from pydantic import Field, model_validator

from engine.core.medium.medium import Mac, Medium, Physical
from engine.documents.field_types import Number, invalid
from engine.documents.variant import Preset
from engine.networks.network import Position
from engine.radios.facts import Phrase
from engine.radios.radio import Radio

Order = Literal["fifo", "random", "newest-first", "slow-links", "stale"]
ORDERS: tuple[Order, ...] = get_args(Order)
"""The delivery orders, indexed by their numbers in `engine.core.medium.medium`."""


class IdealRadio(Radio):
    """Every link has the same delay and loses messages independently."""

    title = "Ideal"
    phrase = "an ideal radio"
    phrases = tuple(Phrase("order", order, "an unfair scheduler") for order in ORDERS if order != "fifo")
    presets = (
        Preset(
            "Ideal",
            "Every message arrives after the same delay, so the results show only the protocol's behaviour.",
            {"delay_s": 0.12},
        ),
        Preset(
            "Unfair scheduler",
            "The papers’ adversary: links that were slow stay slow, up to a second.",
            {"delay_s": 0.02, "order": "slow-links", "worst_delay_s": 1.0},
        ),
    )

    kind: Literal["ideal"] = "ideal"
    delay_s: Annotated[float, Number(0.0001, 10, "seconds")] = Field(
        default=0.01,
        description="the time that a frame takes over a link; the shortest, where the order is not fifo",
    )
    order: Order = Field(
        default="fifo",
        description="Frames arrive in the order they were sent, or in an order that an unfair "
        "scheduler chooses, within worst_delay_s.",
    )
    worst_delay_s: Annotated[float, Number(0.0001, 10, "seconds")] = Field(
        default=0.1, description="the longest delay, where the order is not fifo"
    )

    @model_validator(mode="after")
    def _check(self) -> IdealRadio:
        if self.order != "fifo" and self.worst_delay_s < self.delay_s:
            raise invalid("worst_delay_s below delay_s", f"a worst_delay_s of at least {self.delay_s:g}")
        return self

    @property
    def constant_delay_s(self) -> float | None:
        """The delay of every message, or None if an unfair scheduler chooses the delays."""
        return self.delay_s if self.order == "fifo" else None

    @property
    def slow_hop_s(self) -> float:
        """The longest delay of one hop."""
        return self.constant_delay_s or self.worst_delay_s

    @property
    def reorders(self) -> bool:
        """Whether a message can overtake another on a link. Under `slow-links`, each link has a constant delay."""
        return self.order not in ("fifo", "slow-links") and self.worst_delay_s > self.delay_s

    def medium(self, seed: int, peers: Sequence[Sequence[int]], positions: Sequence[Position]) -> Medium:
        """Return a medium that only applies the delays of an unfair scheduler."""
        delays = Physical(min_delay_s=self.delay_s, max_delay_s=self.worst_delay_s)
        return Medium(delays, Mac(order=ORDERS.index(self.order)))
