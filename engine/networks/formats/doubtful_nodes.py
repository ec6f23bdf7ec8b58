"""Recognises what is doubtful in a list of Meshtastic nodes: rounded positions, and nodes that have long been silent."""

from collections.abc import Sequence

from engine.networks.formats.attributes import number_in
from engine.networks.geo_origin import DEGREE_M, Place

SILENT_DAYS = 7
_DAY_S = 86_400
_YEAR_S = 365 * _DAY_S
_EARLIEST_S = 1_577_836_800
"""The start of 2020, when Meshtastic was written. A clock that was never set counts from 1970."""
_COARSE_BITS = range(1, 17)


def cell_height_m(place: Place, stated_bits: object) -> float:
    """Return the height of the cell to whose centre a position was rounded, or 0 if it has more than 16 bits.

    Firmware before 2.8 does not store `precisionBits`. But with b bits, the lowest 32 − b bits of both integers are a one
    followed by zeros (the firmware's `truncateCoordinate`). One in three billion exact positions looks like that.
    """
    north, east = (round(degrees * 1e7) for degrees in place)
    half_cell = north & -north
    bits = 32 - half_cell.bit_length() if half_cell == east & -east else 32
    bits = next((b for given in (bits, stated_bits) for b in _COARSE_BITS if b == given), 0)
    return (1 << 32 - bits) / 1e7 * DEGREE_M if bits else 0.0


def long_silent(last_heard: Sequence[object], own_last_heard: object) -> list[bool]:
    """Return for each `lastHeard` whether it is more than SILENT_DAYS before the latest. An unknown time never is.

    All times are from the listing device's clock, and its own entry has the present time. A time from a wrong clock
    would make all other nodes seem silent. So a time does not count as the latest if it is more than a year after
    the device's own time, or after all of at least two other times.
    """
    times, now = [_time(given) for given in last_heard], _time(own_last_heard)
    known = sorted(t for t in times if t and not (now and t > now + _YEAR_S))
    while len(known) > 2 and known[-1] > known[-2] + _YEAR_S:
        known.pop()
    return [bool(known) and 0 < t < known[-1] - SILENT_DAYS * _DAY_S for t in times]


def _time(given: object) -> float:
    """Return the seconds since 1970, or 0 if the value is no time."""
    seconds = number_in(given) or 0
    return seconds if _EARLIEST_S <= seconds < 2**32 else 0
