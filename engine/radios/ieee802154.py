"""Defines the settings, timing and bit error rate of IEEE 802.15.4 at 2.4 GHz without beacons.

The rules by which nodes share the channel are in `engine.core.medium.ieee802154`.
"""

import math
from typing import Any

from engine.core.medium import ieee802154 as rules
from engine.core.ordered_sum import ordered_sum
from engine.documents.field_types import WholeNumber
from engine.documents.variant import Preset
from engine.radios.mac_choice import MacSettings
from engine.radios.scalar import exp

NAME = "ieee802.15.4"
BITRATE_BPS, TURNAROUND_S = 250_000.0, 192e-6
FOLLOWED_BELOW_NOISE_DB = 5.0  # as in ns-3, a receiver follows frames from this far below the noise
BELOW_CARRIER_SENSE_DB = 11.0  # weaker signals are left out: it takes a dozen to make the channel busy
LEAST_QUALITY = 0.005  # of a link; over a worse link, four attempts deliver less than 2 %

FIXED: dict[str, Any] = {
    "bitrate_bps": BITRATE_BPS,
    "bandwidth_hz": 2_000_000.0,
    "carrier_sense": True,
    "jitter_s": 0.00224,  # seven slots, the longest first backoff
    "backoff_s": 0.00032,
    "turnaround_s": TURNAROUND_S,
    "ack_bytes": 5,
}
"""Settings that can have no other value."""

DEFAULTS: dict[str, Any] = {"backoffs": 4, "sensitivity_dbm": -150.0}
"""Settings whose default differs under the standard. Only the noise limits the sensitivity, as in ns-3."""

RANGES = {
    "backoffs": WholeNumber(0, 5),  # macMaxCSMABackoffs
    "retries": WholeNumber(0, 7),  # macMaxFrameRetries
    "overhead_bytes": WholeNumber(15, 64, "bytes"),  # from one short address to two long ones with security
}
"""Settings with a narrower range."""

SETTINGS = MacSettings(
    name=NAME,
    title="IEEE 802.15.4",
    phrase="an IEEE 802.15.4 radio",
    effect="IEEE 802.15.4 fixes the bit rate, the bandwidth, listening, all waiting times and the size of an ACK",
    presets={
        "log-distance": [
            Preset(
                "IEEE 802.15.4",
                "The standard’s channel access, ACKs and bit errors, checked against ns-3. At 0 dBm, the range is "
                "85 m.",
                {},
            ),
            Preset(
                "IEEE 802.15.4 at low power",
                "The same radio at −24 dBm, with a range of 8.5 m: for dense test beds such as IoT-LAB. "
                "On a network with longer links, the power is raised.",
                {"tx_dbm": -24.0},
            ),
        ]
    },
    rules=rules,
    fixed=FIXED,
    defaults=DEFAULTS,
    ranges=RANGES,
    # The short backoffs cope with the declared periods, but weak links often miss several hellos in a row.
    protocol_hints={"period_factor": 1.0, "timeout_factor": 3.0},
)


def bit_error_rate(ratio: float) -> float:
    """Return the bit error rate at this signal to interference and noise ratio, computed with + − × / alone.

    Source: O-QPSK with 16 spreading sequences, IEEE 802.15.4-2006, annex E, as in ns-3's `LrWpanErrorModel`.
    """
    if ratio > 10.0:  # below 10⁻⁴²
        return 0.0
    terms = ((-1) ** k * math.comb(16, k) * exp(20.0 * ratio * (1.0 / k - 1.0)) for k in range(2, 17))
    return ordered_sum(terms) / 30.0


def slow_hop_s(backoffs: int, overhead_bits: int, payload_bits: int) -> float:
    """Return the time to send a message if each fragment has the longest backoffs and gets the channel at its last try."""
    # Attempt k waits for at most 2^exponent - 1 backoff slots, where the exponent grows with k up to a maximum.
    slots = sum((1 << min(rules.MIN_EXPONENT + k, rules.MAX_EXPONENT)) - 1 for k in range(1 + backoffs))
    # Times are counted in bits. Each attempt adds a clear channel assessment (CCA), and each frame a pause.
    waiting_bits = slots * rules.BACKOFF_PERIOD + (1 + backoffs) * rules.CCA + rules.LONG_PAUSE
    fragments = 1
    # A message that exceeds the longest frame is split, and each fragment has an additional header.
    if overhead_bits + payload_bits > rules.LONGEST_BITS:
        overhead_bits += rules.FRAGMENT_HEADER_BITS
        fragments = math.ceil(payload_bits / (rules.LONGEST_BITS - overhead_bits))
    return (
        fragments * TURNAROUND_S + (fragments * (waiting_bits + overhead_bits) + payload_bits) / BITRATE_BPS
    )
