"""Recognises the markers and the unit of Meshtastic's traceroutes, which are the usual source of signals.

Source: the firmware's `TraceRouteModule`. It stores an SNR as a signed byte in quarters of a dB, with `INT8_MIN` for an
unknown value, and gives an unknown hop the broadcast address. The Python client prints that hop as "Unknown".
"""

from collections.abc import Collection

UNKNOWN_SNR = (-128, -32)
"""The marker as it is stored, and after the division by 4. LoRa cannot receive a frame at either SNR."""
_UNKNOWN_HOP = "!ffffffff"
_OTHER_SPELLINGS = ("4294967295", "ffffffff", "0xffffffff", "^all")
_PRINTED_HOP = "Unknown"
_LEAST_DB, _MOST_DB = -25, 20
"""LoRa receives down to about −20 dB, and a measured SNR saturates between 10 and 20 dB."""
_BELOW_A_BYTE_DB = -32


def unknown_hops(nodes: Collection[str], has_snr: bool) -> list[str]:
    """Return the ids that stand for all unknown hops. In a graph without SNRs, only Meshtastic's own spelling counts."""
    spellings = (_UNKNOWN_HOP, *_OTHER_SPELLINGS) if has_snr else (_UNKNOWN_HOP,)
    return [node for node in nodes if node.lower() in spellings or (has_snr and node == _PRINTED_HOP)]


def doubtful_units(values: Collection[float]) -> dict[str, int]:
    """Return the number of SNRs that suggest another unit than dB, by the text of their note."""
    may_be_quarters = max(values, default=0) > _BELOW_A_BYTE_DB and all(
        x == int(x) and _LEAST_DB <= x / 4 <= _MOST_DB for x in values
    )
    may_be_dbm = not may_be_quarters or max(values, default=0) <= 0
    return {
        f"values of snr outside LoRa's {_LEAST_DB} to {_MOST_DB} dB (if they are quarters of a dB, as in Meshtastic's "
        "traceroutes, divide all values by 4)": sum(
            may_be_quarters and not _LEAST_DB <= x <= _MOST_DB for x in values
        ),
        f"values of snr below {_BELOW_A_BYTE_DB} dB (if they are in dBm, rename snr to rssi)": sum(
            may_be_dbm and x < _BELOW_A_BYTE_DB for x in values
        ),
    }
