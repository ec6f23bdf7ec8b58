"""What IEEE 802.15.4 sets for a radio at 2.4 GHz without beacons: its settings, its times and its bit errors.

The rules by which nodes share the channel are part of the medium, in `engine.core`.
"""

import math
from typing import Any

from engine.documents.field_types import WholeNumber
from engine.radios.scalar import exp

NAME = "ieee802.15.4"
SLOT_S = 320e-6  # aUnitBackoffPeriod
LISTENING_S, TURNAROUND_S, LONG_PAUSE_S = 128e-6, 192e-6, 640e-6
MIN_EXPONENT, MAX_EXPONENT = 3, 5  # macMinBE, macMaxBE
PREAMBLE_BYTES, LONGEST_BYTES = 6, 127  # before a frame; of the frame itself
FOLLOWED_BELOW_NOISE_DB = 5.0  # as in ns-3, a receiver follows frames from this far below the noise
BELOW_CARRIER_SENSE_DB = 11.0  # weaker signals are left out: it takes a dozen to make the channel busy
LEAST_QUALITY = 0.005  # of a link; over a worse one, four tries deliver less than 2 %

FIXED: dict[str, Any] = {
    "bitrate_bps": 250_000.0,
    "bandwidth_hz": 2_000_000.0,
    "carrier_sense": True,
    "jitter_s": 0.00224,  # seven slots, the longest first backoff
    "backoff_s": SLOT_S,
    "turnaround_s": TURNAROUND_S,
    "ack_bytes": 5,
}
"""Settings that can have no other value."""

DEFAULTS: dict[str, Any] = {"backoffs": 4, "sensitivity_dbm": -150.0}
"""Settings with another default. Only the noise limits the sensitivity, as in ns-3."""

RANGES = {
    "backoffs": WholeNumber(0, 5),  # macMaxCSMABackoffs
    "retries": WholeNumber(0, 7),  # macMaxFrameRetries
    "overhead_bytes": WholeNumber(15, 64, "bytes"),  # from one short address to two long ones with security
}
"""Settings with a narrower range."""


def bit_error_rate(ratio: float) -> float:
    """The share of wrong bits at this signal to interference and noise ratio, by + − × / alone.

    Source: O-QPSK with 16 spreading sequences, IEEE 802.15.4-2006, annex E, as in ns-3's `LrWpanErrorModel`.
    """
    if ratio > 10.0:  # below 10⁻⁴²
        return 0.0
    total = 0.0
    for k in range(2, 17):  # not `sum`, which rounds differently from Python 3.12 on
        total += (-1) ** k * math.comb(16, k) * exp(20.0 * ratio * (1.0 / k - 1.0))
    return total / 30.0


def slow_hop_s(backoffs: int, overhead_bytes: int, payload_bytes: int) -> float:
    """The time of a message whose every fragment waits the longest, and gets the channel at its last try."""
    slots = sum((1 << min(MIN_EXPONENT + k, MAX_EXPONENT)) - 1 for k in range(1 + backoffs))
    waiting_s = slots * SLOT_S + (1 + backoffs) * LISTENING_S + TURNAROUND_S + LONG_PAUSE_S
    fragments = max(1, math.ceil(payload_bytes / (PREAMBLE_BYTES + LONGEST_BYTES - overhead_bytes)))
    bitrate_bps: float = FIXED["bitrate_bps"]
    return fragments * waiting_s + 8 * (fragments * overhead_bytes + payload_bytes) / bitrate_bps


def schema_of_settings() -> dict[str, dict[str, Any]]:
    """How the JSON schemas of the settings differ under the standard."""
    found = {name: {"const": value, "default": value} for name, value in FIXED.items()}
    found |= {name: allowed.limits() for name, allowed in RANGES.items()}
    for name, value in DEFAULTS.items():
        found.setdefault(name, {})["default"] = value
    return found
