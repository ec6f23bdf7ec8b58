"""Lists the currents that radio chips draw. `Radio.currents` says which chip a radio model uses."""

from itertools import pairwise
from typing import NamedTuple


class Currents(NamedTuple):
    """The currents of a radio chip at 3.3 V, without a processor."""

    chip: str
    receive_ma: float
    """The current while receiving or listening."""
    send_table: tuple[tuple[int, float], ...]
    """The current while sending, as (transmit power in dBm, mA), by rising power."""

    def send_ma(self, tx_dbm: float) -> float:
        """Return the current at this transmit power, interpolated from the table and clamped to its range."""
        for (low, low_ma), (high, high_ma) in pairwise(self.send_table):
            if tx_dbm < high:
                return low_ma + (high_ma - low_ma) * max(0.0, tx_dbm - low) / (high - low)
        return self.send_table[-1][1]

    def note(self, tx_dbm: float) -> str | None:
        """Return a note on the error of `send_ma` if this transmit power is outside the table."""
        low, high = self.send_table[0][0], self.send_table[-1][0]
        if low <= tx_dbm <= high:
            return None
        used, real = (high, "more") if tx_dbm > high else (low, "less")
        return (
            f"The {self.chip}'s currents are known from {low} to {high} dBm, but tx_dbm is {tx_dbm:g}. "
            f"Energy and battery life assume the {self.send_ma(tx_dbm):g} mA of {used} dBm, "
            f"and a real radio draws {real} while it sends."
        )


CC2420 = Currents(
    "CC2420",
    18.8,
    ((-25, 8.5), (-15, 9.9), (-10, 11.2), (-7, 12.5), (-5, 13.9), (-3, 15.2), (-1, 16.5), (0, 17.4)),
)
"""Source: the data sheet (Texas Instruments, SWRS041)."""
SX1262 = Currents("SX1262", 4.6, ((14, 90.0), (22, 118.0)))
"""Source: Semtech's data sheet, as secondary sources quote it."""
