"""Defines the settings and the timing of low-power listening, whose rules are in `engine.core.medium`."""

from typing import Annotated

from pydantic import Field

from engine.core.medium import low_power_listening
from engine.core.medium.low_power_listening import MAX_LEAD_S, MIN_LEAD_S, awake_s
from engine.documents.field_types import Boolean, Number
from engine.documents.variant import Preset
from engine.radios.mac_choice import MacChoice, MacSettings

TIME_SCALE = 50  # for every interval, so that a sweep over the interval changes nothing else
SLOW_HOP_INTERVALS = 12  # an estimate
VALIDATED_LOAD = 0.5
"""The load up to which the times of sleeping radios agree with firmware."""
_BATTERY = {"battery_mah": 2_500.0}

SETTINGS = MacSettings(
    name="low-power-listening",
    title="low-power listening",
    label="sleeping radios",
    family="Saving energy",
    effect="with low-power listening, radios sleep between short wake-ups",
    presets={
        "unit-disk": [
            Preset(
                "Sleeping radios",
                "Battery-powered nodes on the unit disk. A radio sleeps between short wake-ups, so a broadcast is "
                "repeated until all neighbours have woken.",
                _BATTERY,
            )
        ],
        "log-distance": [
            Preset(
                "Sleeping radios with path loss",
                "Battery-powered nodes with the signal model of Simple CSMA, which has weak links. "
                "At 0 dBm, the range is 37 m.",
                _BATTERY,
            )
        ],
    },
    rules=low_power_listening,
    own=("wake_interval_s", "wake_check_s", "phase_lock"),
    refused=("jitter_s", "backoff_s"),
    fixed={"acks": True, "carrier_sense": True, "turnaround_s": 0.000192},
    defaults={"backoffs": 5, "retries": 7, "queue": 16},
    protocol_hints={
        "period_factor": float(TIME_SCALE),
        "timeout_factor": 2.0 * TIME_SCALE,
        "factors": {"timeout_factor": float(TIME_SCALE)},  # AODV's timeouts are not given in seconds
    },
    period_scale=TIME_SCALE,  # the hops stay quick, because a train lasts a fraction of a second
)


class MaySleep(MacChoice):
    """A radio whose MACs include low-power listening."""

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
    def idle_on_share(self) -> float:
        """The share of the time for which the radio of an idle node is on."""
        return self.wake_check_s / self.wake_interval_s if self.sleeps else super().idle_on_share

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
