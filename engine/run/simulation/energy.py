"""Computes the bytes, air time and energy of each node's radio, as docs/reference.md defines them.

A message from a node to itself is not counted. `measured` counts each retry, and uses all retries if the link or the
receiver has failed. On a shared medium, a frame counts when its transmission begins, and an ACK is charged to its
sender, in the category of the acknowledged frame. A message over a client's access link costs both nodes the air time
of one frame, even if their radios sleep.

Listening includes backoffs, and signals that are too weak to form a link. On a shared medium, overlapping frames count
once as time spent receiving. Otherwise their durations are added, up to the time that the node does not spend sending.

Beyond a chip's data sheet, the nearest figure is used. A LoRa board that sends at 30 dBm has an amplifier,
and draws far more.
"""

from collections.abc import Sequence
from math import fsum
from typing import Any, NamedTuple

from engine.core.medium.meter import (
    HEARD,
    HEARD_S,
    LISTENED_S,
    OVERLAP,
    PUBLISHED,
    SENT_S,
    SWITCHED,
    TRAINS_S,
    UPKEEP,
)
from engine.radios.radio import Radio
from engine.run.simulation.simulation import Simulation

SUPPLY_V = 3.3
_FURTHER_ROWS = {"sent_s": SENT_S, "heard_s": HEARD_S, "listened_s": LISTENED_S, "trains_s": TRAINS_S}


class RadioUse(NamedTuple):
    """What the radios have done in a period of time. Each list has an entry for each node."""

    bytes: list[int]
    publication_bytes: list[int]
    upkeep_bytes: list[int]
    """The control overhead."""
    air_time_s: list[float]
    """The time spent sending."""
    receiving_s: list[float]
    listening_s: list[float]
    """The time in which the radio was on, but neither sending nor receiving."""
    energy_j: list[float]
    """The energy for sending and receiving."""
    listening_j: list[float]
    sleeping_s: Sequence[float] = ()
    """The time in which the node was switched on, but its radio was off."""

    def total(self) -> dict[str, Any]:
        """The sums over all nodes, by name."""
        return {name: (sum if name.endswith("bytes") else fsum)(x) for name, x in self._asdict().items()}

    def of(self, v: int) -> dict[str, Any]:
        """The values of node v, by name."""
        return {name: column[v] for name, column in self._asdict().items() if column}

    def busiest(self) -> int:
        """Return the node that has used the most energy to send and receive. The lowest index wins a tie."""
        return self.energy_j.index(max(self.energy_j))


def tx_dbm(radio: Radio) -> float:
    """Return the transmit power, which is 0 dBm for a radio model without that setting."""
    return getattr(radio, "tx_dbm", 0.0)


def sending_ma(radio: Radio, powers_dbm: list[float] | None, n: int) -> list[float]:
    """Return the current of each of n nodes while it sends. Without `powers_dbm`, all have the radio's power."""
    current = radio.currents.send_ma
    return list(map(current, powers_dbm)) if powers_dbm else [current(tx_dbm(radio))] * n


def radio_use(simulation: Simulation) -> RadioUse:
    """Compute the bytes, times and energy of each node's radio so far."""
    return use_of(simulation.radio, read_meter(simulation), simulation.network.powers_dbm())


def read_meter(simulation: Simulation) -> dict[str, list[Any]]:
    """Return each node's radio counters. They are sums, so two readings can be subtracted."""
    sim = simulation.sim
    (traffic, radio_s), now = sim.meter(), sim.now
    return {
        **{name: radio_s[row] for name, row in _FURTHER_ROWS.items() if row < len(radio_s)},
        "published": traffic[PUBLISHED],
        "upkeep": traffic[UPKEEP],
        "heard": traffic[HEARD],
        "overlap_s": radio_s[OVERLAP],
        # SWITCHED is the sum of the switch-off times minus the switch-on times, so a running node adds the current time.
        "on_s": [t + now * on for t, on in zip(radio_s[SWITCHED], sim.alive, strict=True)],
    }


def _air_times_s(radio: Radio, sizes: list[int]) -> list[float]:
    """Return the air time of each number of bytes, on a radio where every byte takes the same time."""
    byte_s = radio.air_time_s(1)
    return [size * byte_s for size in sizes]


def _times_awake(radio: Radio, meter: dict[str, list[Any]], sent_bytes: list[int]) -> list[list[float]]:
    """Return each node's times of sending, receiving, listening and sleeping, for a radio that is always on."""
    # The meter sums seconds only where they are not proportional to the bytes.
    sending_s = meter.get("sent_s") or _air_times_s(radio, sent_bytes)
    audible_s = meter.get("heard_s") or _air_times_s(radio, meter["heard"])
    # A radio that is on and not sending either receives or listens. Frames that overlap count only once.
    silent_s = [max(0.0, on - sending) for on, sending in zip(meter["on_s"], sending_s, strict=True)]
    heard_s = [audible - overlap for audible, overlap in zip(audible_s, meter["overlap_s"], strict=True)]
    receiving_s = [min(max(0.0, heard), most) for heard, most in zip(heard_s, silent_s, strict=True)]
    listening_s = [silent - receiving for silent, receiving in zip(silent_s, receiving_s, strict=True)]
    return [sending_s, receiving_s, listening_s, [0.0] * len(sent_bytes)]


def _times_asleep(radio: Radio, meter: dict[str, list[Any]]) -> list[list[float]]:
    """Return the same times for a radio that sleeps.

    A train counts as a whole when it begins, so each time is limited to what is left of the time switched on.
    """
    left_s, idle_share, times = [max(0.0, on) for on in meter["on_s"]], radio.idle_on_share, []
    listened_s = [s + idle_share * on for s, on in zip(meter["listened_s"], left_s, strict=True)]
    for counted_s in (meter["sent_s"], meter["heard_s"], listened_s):
        times.append(list(map(min, counted_s, left_s)))
        left_s = [left - s for left, s in zip(left_s, times[-1], strict=True)]
    return [*times, left_s]


def use_of(radio: Radio, meter: dict[str, list[Any]], powers_dbm: list[float] | None) -> RadioUse:
    """Convert radio counters to bytes, times and energy under this radio model."""
    send_w = [SUPPLY_V * ma / 1000 for ma in sending_ma(radio, powers_dbm, len(meter["on_s"]))]
    receive_w = SUPPLY_V * radio.currents.receive_ma / 1000
    sent_bytes = [a + b for a, b in zip(meter["published"], meter["upkeep"], strict=True)]
    sending_s, receiving_s, listening_s, sleeping_s = (
        _times_asleep(radio, meter) if "listened_s" in meter else _times_awake(radio, meter, sent_bytes)
    )
    return RadioUse(
        bytes=sent_bytes,
        publication_bytes=meter["published"],
        upkeep_bytes=meter["upkeep"],
        air_time_s=sending_s,
        receiving_s=receiving_s,
        listening_s=listening_s,
        energy_j=[w * a + receive_w * b for w, a, b in zip(send_w, sending_s, receiving_s, strict=True)],
        listening_j=[receive_w * seconds for seconds in listening_s],
        sleeping_s=sleeping_s,
    )
