"""Defines the `radio-use` message, which has the bytes, air time and energy of a run."""

from typing import Any, Literal

from pydantic import Field

from backend.catalogue.run_problems import WarningDetail
from backend.live.wire.base import Outgoing

Tint = Literal["bytes", "air_time_s", "energy_j", "radio_on_share"]


class Usage(Outgoing):
    """The bytes, air time and energy that one node or all nodes have used, as in the run report.

    Sleeping radios are counted after the warm-up, and other radios from the start.
    """

    bytes: int = Field(description="the bytes sent")
    publication_bytes: int
    upkeep_bytes: int
    air_time_s: float = Field(description="the time spent sending")
    receiving_s: float
    listening_s: float
    energy_j: float = Field(description="the energy for sending and receiving")
    listening_j: float
    sleeping_s: float = 0.0


class NodeBudget(Outgoing):
    """A node's share of time spent sending, and its projected battery life, as in the run report."""

    node: str = Field(description="id")
    air_time_share: float = Field(description="from 0 to 1, of the time in which the node was switched on")
    battery_days: float | None = Field(description="null without the radio's `battery_mah`")
    channel_utilisation: float | None = Field(
        default=None,
        exclude_if=lambda share: share is None,
        json_schema_extra={"x-optional": True},
        description="the share in which the node or a neighbour sent; only if `world` has `own`",
    )
    radio_on_share: float | None = Field(
        default=None,
        exclude_if=lambda share: share is None,
        json_schema_extra={"x-optional": True},
        description="from 0 to 1; only if the radios sleep",
    )


class SleepingRadios(Outgoing):
    """How long sleeping radios have been on since the warm-up, as in the run report."""

    warmup_s: float
    mean_radio_on_share: float | None = Field(description="null until a node has been on after the warm-up")
    most_awake: NodeBudget | None
    is_overloaded: bool = Field(description="if so, the radio times and battery lives are not validated")
    has_traffic_gap: bool = Field(description="if so, time without traffic overstates the battery lives")


def sleep_field() -> Any:
    """Return the declaration of a message's optional field `sleep`."""
    return Field(
        default=None,
        exclude_if=lambda sleep: sleep is None,
        json_schema_extra={"x-optional": True},
        description="only if the radios sleep",
    )


class RadioUse(Outgoing):
    """Bytes, air time and energy, for a viewer whose `show` asks for them."""

    type: Literal["radio-use"] = "radio-use"
    t: float
    total: Usage
    busiest: str = Field(description="id of the node that has the highest `energy_j`")
    most_energy_j: float
    tint: Tint | None
    values: list[float] = Field(description="the values of `tint`, by node index; empty without `tint`")
    budget: NodeBudget | None = Field(default=None, description="of the node with the highest share")
    first_empty: NodeBudget | None = Field(
        default=None, description="of the node with the shortest battery life"
    )
    warnings: list[str] = Field(default=[], description="about the duty cycle and the projected battery life")
    warning_details: list[WarningDetail] = Field(default=[], description="`warnings` with their kinds")
    sleep: SleepingRadios | None = sleep_field()
