"""Recognises the markers and the unit of Meshtastic's traceroutes, which are the usual source of signals.

Source: the firmware's `TraceRouteModule`. It stores an SNR as a signed byte in quarters of a dB, with `INT8_MIN` for an
unknown value, and gives an unknown hop the broadcast address. The Python client prints that hop as "Unknown".
"""

import re
from collections.abc import Collection

from engine.networks._device import SNR

UNKNOWN_SNR = (int(4 * SNR.low), int(SNR.low))
"""The marker as it is stored, and after the division by 4. LoRa cannot receive a frame at either SNR."""
_UNKNOWN_HOP, _AS_NUMBER = "!ffffffff", "4294967295"
_OTHER_SPELLINGS = ("ffffffff", "0xffffffff", "^all")
_PRINTED_HOP = "Unknown"
_MESHTASTIC_ID = re.compile("![0-9a-f]{8}", re.IGNORECASE)


def unknown_hops(nodes: Collection[str], has_snr: bool) -> list[str]:
    """Return the ids that stand for all unknown hops. In a graph without SNRs, only Meshtastic's own spelling counts.

    A real node may be called "Unknown", so the rarer spellings count only beside Meshtastic's ids.
    """
    hops = [node for node in nodes if node.lower() == _UNKNOWN_HOP or (has_snr and node == _AS_NUMBER)]
    if has_snr and any(map(_MESHTASTIC_ID.fullmatch, nodes)):
        hops += [node for node in nodes if node.lower() in _OTHER_SPELLINGS or node == _PRINTED_HOP]
    return hops


def doubtful_units(values: Collection[float]) -> dict[str, int]:
    """Return the number of SNRs that suggest another unit than dB, by the text of their note."""
    best = max(values, default=0)
    too_low, too_high = sum(x < SNR.low for x in values), sum(x > SNR.high for x in values)
    quarters = (
        f"values of snr outside LoRa's {SNR.low:g} to {SNR.high:g} dB (if LoRa measured them, they may be quarters "
        "of a dB, as in Meshtastic's traceroutes; then divide all values by 4)"
    )
    dbm = f"values of snr below {SNR.low:g} dB (if they are in dBm, rename snr to rssi)"
    return {quarters: too_low + too_high if best > SNR.low else 0, dbm: too_low if best <= 0 else 0}
