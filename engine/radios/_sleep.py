"""Defines the settings and the timing of low-power listening, whose rules are in `engine.core._medium`."""

from typing import Annotated

from pydantic import Field

from engine.core._medium.low_power_listening import MAX_LEAD_S, MIN_LEAD_S, awake_s
from engine.core._medium.medium import Medium
from engine.documents.field_types import Boolean, Number
from engine.radios._mac_choice import SIMPLE, MacChoice, MacSettings

NAME = "low-power-listening"
OWN_SETTINGS = ("wake_interval_s", "wake_check_s", "phase_lock")
TIME_SCALE = 50  # for every interval, so that a sweep over the interval changes nothing else
SLOW_HOP_INTERVALS = 12  # an estimate
START_UP_S = 2_000.0
VALIDATED_LOAD = 0.5
"""The load up to which the times of sleeping radios agree with firmware."""
PRESET = {"mac": NAME, "battery_mah": 2_500.0}
_HINTS = {
    "period_factor": float(TIME_SCALE),
    "timeout_factor": 2.0 * TIME_SCALE,
    # The brokers' silence is a timeout without that role, and AODV's timeouts are not given in seconds.
    "factors": {"silence_s": 2.0 * TIME_SCALE, "timeout_factor": float(TIME_SCALE)},
    "start_up_s": START_UP_S,
}

MACS = {
    SIMPLE: MacSettings("the simple CSMA", refused=OWN_SETTINGS),
    NAME: MacSettings(
        "low-power listening",
        refused=("jitter_s", "backoff_s"),
        fixed={"acks": True, "carrier_sense": True, "turnaround_s": 0.000192},
        defaults={"backoffs": 5, "retries": 7, "queue": 16},
        protocol_hints=_HINTS,
    ),
}
MACS_WITH_WEAK_LINKS = MACS | {NAME: MACS[NAME]._replace(protocol_hints=_HINTS | {"start_up_s": 3_000.0})}
"""Link selection lengthens the start-up, because nodes first measure their links for over 20 hello periods."""


class MaySleep(MacChoice):
    """A radio whose MACs include low-power listening."""

    macs = MACS

    wake_interval_s: Annotated[float, Number(0.03, 0.5, "seconds")] = Field(
        default=0.125, description="the time between two wake-ups of a sleeping radio"
    )
    wake_check_s: Annotated[float, Number(0.0001, 0.005, "seconds")] = Field(
        default=0.00084, description="how long a sleeping radio listens at each wake-up"
    )
    phase_lock: Boolean = Field(
        default=True, description="learn from an ACK when a neighbour wakes, and send to it just before"
    )

    @property
    def sleeps(self) -> bool:
        """Whether the MAC is low-power listening."""
        return self.mac == NAME

    @property
    def idle_on_share(self) -> float:
        """The share of the time for which the radio of an idle node is on."""
        return self.wake_check_s / self.wake_interval_s if self.sleeps else super().idle_on_share

    @property
    def time_scale(self) -> int:
        """The factor for all fixed times that assume hops of milliseconds."""
        return TIME_SCALE if self.sleeps else super().time_scale

    @property
    def slot_s(self) -> float:
        """The unit of a protocol's backoff. It is scaled like other times, so that a backoff can outlast a train."""
        return self.time_scale * super().slot_s

    @property
    def slow_hop_s(self) -> float:
        """The time that a message takes to a neighbour when the channel is busy."""
        return SLOW_HOP_INTERVALS * self.wake_interval_s if self.sleeps else super().slow_hop_s

    def channel_time_s(self, frame_bytes: int, *, is_broadcast: bool = True) -> float:
        """Return the mean duration of a frame's train if the radio sleeps, and otherwise the frame's air time."""
        frame_s = self.air_time_s(frame_bytes)
        if not self.sleeps:
            return frame_s
        unicast_s = (MIN_LEAD_S + MAX_LEAD_S if self.phase_lock else self.wake_interval_s) / 2
        return (self.wake_interval_s if is_broadcast else unicast_s) + awake_s(frame_s)

    def _with_sleep(self, medium: Medium, seed: int) -> Medium:
        """Return the medium with low-power listening, if `mac` selects it."""
        if not self.sleeps:
            return medium
        return medium._replace(
            radio=medium.radio._replace(wake_interval_s=self.wake_interval_s, wake_check_s=self.wake_check_s),
            mac=medium.mac._replace(sleeps=1, phase_lock=int(self.phase_lock)),
            phase_seed=seed,
        )
