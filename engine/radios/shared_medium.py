"""Defines the base class of radios on one shared channel, with air time, collisions, carrier sense and ACKs."""

from typing import Annotated, Any

from pydantic import Field

from engine.core.medium.gains import GainRows
from engine.core.medium.medium import Mac, Medium, Physical
from engine.core.medium.meter import BITRATE_BPS, BYTE, FIELD_BYTES, OVERHEAD_BYTES, PAYLOAD_BYTES
from engine.documents.field_types import Boolean, Fraction, Number, WholeNumber
from engine.radios.radio import Radio

HEADER_BYTES = 11  # of a frame's overhead; the rest is the preamble, which an ACK has too
_SLOT_BYTES = 10  # a slot lasts as long as these bytes, like the backoff period of IEEE 802.15.4

Seconds = Annotated[float, Number(0.0, 10.0, "seconds")]


class SharedMedium(Radio):
    """A radio on which all nodes share one channel."""

    family = "One shared channel"
    shares_medium = True
    sample_s = 0.5  # little settles faster, and links come and go

    loss: Fraction = Field(
        default=0.0,
        description="the probability that a receiver misses a frame, besides what the medium loses",
    )
    bitrate_bps: Annotated[float, Number(1_000.0, 1e9, "bits per second")] = Field(
        default=BITRATE_BPS, description="sets how long a frame is on the air"
    )
    overhead_bytes: Annotated[int, WholeNumber(0, 1_000, "bytes")] = Field(
        default=OVERHEAD_BYTES, description="added to every frame: preamble, header, check sum"
    )
    field_bytes: Annotated[int, WholeNumber(0, 64, "bytes")] = Field(
        default=FIELD_BYTES, description="the size of every number in a frame"
    )
    payload_bytes: Annotated[int, WholeNumber(0, 10_000, "bytes")] = Field(
        default=PAYLOAD_BYTES, description="the size of a publication's data"
    )
    carrier_sense: Boolean = Field(default=True, description="listen before sending (CSMA)")
    jitter_s: Seconds = Field(default=0.01, description="wait up to this long before every frame")
    backoff_s: Seconds = Field(
        default=0.016, description="wait up to n times this long when the medium is busy for the n-th time"
    )
    backoffs: Annotated[int, WholeNumber(0, 100)] = Field(
        default=7, description="give up when it was busy more often than this"
    )
    acks: Boolean = Field(default=True, description="acknowledge unicast frames")
    retries: Annotated[int, WholeNumber(0, 100)] = Field(
        default=3, description="the maximum number of retransmissions when no ACK arrives"
    )
    ack_bytes: Annotated[int, WholeNumber(1, 1_000, "bytes")] = Field(
        default=11, description="the size of an ACK without its preamble"
    )
    turnaround_s: Seconds = Field(default=0.000192, description="the pause between a frame and its ACK")
    queue: Annotated[int, WholeNumber(1, 10_000)] = Field(
        default=64, description="the length of a node's transmit queue, in frames"
    )
    # Documents without these three settings stay readable for older versions.
    duty_cycle: Annotated[float, Number(0.0, 1.0, open_low=True)] = Field(
        default=1.0,
        description="a run warns if a node sends for more than this share of the time; it is not enforced",
        exclude_if=lambda share: share == 1.0,
    )
    battery_mah: Annotated[float, Number(0.0, 1e6, "mAh", open_low=True)] | None = Field(
        default=None,
        description="the capacity of each node’s battery, from which its life is projected",
        exclude_if=lambda capacity: capacity is None,
    )
    board_ma: Annotated[float, Number(0.0, 10_000.0, "mA")] = Field(
        default=0.0,
        description="the current that a node draws besides its radio",
        exclude_if=lambda current: current == 0.0,
    )

    @property
    def waits_s(self) -> tuple[float, float]:
        """The values of `jitter_s` and `backoff_s` that the MAC uses. A radio may derive them from other settings."""
        return self.jitter_s, self.backoff_s

    @property
    def publication_s(self) -> float:
        """The air time of a frame with a payload, but without fields."""
        return self.air_time_s(self.overhead_bytes + self.payload_bytes)

    @property
    def slot_s(self) -> float:
        """The unit of a protocol's backoff, which is 320 µs at the default bit rate."""
        return self.air_time_s(_SLOT_BYTES)

    @property
    def busy_attempts(self) -> int:
        """The number of attempts to send that `slow_hop_s` allows for."""
        return 1 + self.backoffs

    @property
    def slow_hop_s(self) -> float:
        """The time to send a publication that finds the medium busy at every attempt."""
        jitter_s, backoff_s = self.waits_s
        return jitter_s + self.busy_attempts * (backoff_s + self.publication_s)

    @property
    def ack_bits(self) -> int:
        """The size of an ACK on the air."""
        return BYTE * (max(0, self.overhead_bytes - HEADER_BYTES) + self.ack_bytes)

    def shared(self, physical: Physical, gain: GainRows, **tables: Any) -> Medium:
        """Build a Medium from the powers in `physical` and this radio's settings. Medium explains `gain` and `tables`."""
        jitter_s, backoff_s = self.waits_s
        physical = physical._replace(
            bit_s=1.0 / self.bitrate_bps,
            jitter_s=jitter_s,
            backoff_s=backoff_s,
            turnaround_s=self.turnaround_s,
            ack_s=self.air_time_s(self.ack_bits // BYTE),
        )
        mac = Mac(
            carrier_sense=int(self.carrier_sense),
            backoffs=self.backoffs,
            acks=int(self.acks),
            retries=self.retries,
            queue_size=self.queue,
            overhead_bits=BYTE * self.overhead_bytes,
            field_bits=BYTE * self.field_bytes,
            payload_bits=BYTE * self.payload_bytes,
            ack_bits=self.ack_bits,
        )
        return Medium(physical, mac, gain=gain, **tables)
