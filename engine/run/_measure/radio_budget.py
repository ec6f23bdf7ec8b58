"""Computes each node's share of time spent sending and its projected battery life, and warns about them."""

from collections.abc import Callable, Sequence

from engine.core._warning_kinds import RunWarning, WarningKind
from engine.documents.wording import plural
from engine.radios.radio import Radio
from engine.run._measure.report_types import ReportedBudget, ReportedExtreme
from engine.run._simulation.energy import RadioUse, _tx_dbm

HOUR_S = 3600.0
"""The period over which regulations limit the duty cycle."""


class RadioBudget:
    """The shares of time spent sending and the battery lives that follow from a period's radio use.

    Both refer to the time in which a node was switched on, and are None for a node that was off throughout.
    """

    def __init__(self, radio: Radio, use: RadioUse) -> None:
        self.duty_cycle: float | None = getattr(radio, "duty_cycle", None)
        self._battery_mah: float | None = getattr(radio, "battery_mah", None)
        currents, tx_dbm = radio.currents, _tx_dbm(radio)
        self._send_ma, self._receive_ma = currents.send_ma(tx_dbm), currents.receive_ma
        self._board_ma: float = getattr(radio, "board_ma", 0.0)
        self._note = currents.note(tx_dbm)
        self._on_s = [
            sum(times) for times in zip(use.air_time_s, use.receiving_s, use.listening_s, strict=True)
        ]
        # A window's first reading is taken an instant early, which must not count as time switched on.
        self.shares = [
            sending / on if round(on, 9) else None
            for sending, on in zip(use.air_time_s, self._on_s, strict=True)
        ]
        self.battery_days = [self._days(share) for share in self.shares]
        self.busiest = _first_with(max, self.shares)
        self.first_empty = _first_with(min, self.battery_days)
        """The node with the shortest battery life. A CC2420 draws more to listen than to send, so it may be the idlest."""

    def _days(self, share: float | None) -> float | None:
        if share is None or self._battery_mah is None:
            return None
        mean_ma = self._board_ma + self._send_ma * share + self._receive_ma * (1 - share)
        return self._battery_mah / mean_ma / 24

    @property
    def most_share(self) -> float | None:
        """The highest share of any node."""
        return None if self.busiest is None else self.shares[self.busiest]

    @property
    def least_battery_days(self) -> float | None:
        """The shortest battery life of any node."""
        return None if self.first_empty is None else self.battery_days[self.first_empty]

    def of(self, v: int | None, ids: Sequence[str]) -> ReportedExtreme | None:
        """Return the rounded values of node v, or None without a node or if the node was switched off throughout."""
        if v is None:
            return None
        share, days = _rounded([self.shares[v], self.battery_days[v]])
        return None if share is None else {"node": ids[v], "air_time_share": share, "battery_days": days}

    def reported(self, ids: Sequence[str]) -> ReportedBudget:
        """Return the report's `radio_budget`."""
        return {
            "duty_cycle": self.duty_cycle,
            "currents_note": self._note,
            "busiest": self.of(self.busiest, ids),
            "first_empty": self.of(self.first_empty, ids),
            "nodes": {
                "node": list(ids),
                "air_time_share": _rounded(self.shares),
                "battery_days": _rounded(self.battery_days),
            },
        }

    def nodes_above(self) -> int:
        """Return the number of nodes that exceed the duty cycle."""
        limit = self.duty_cycle
        return 0 if limit is None else sum(x is not None and x > limit for x in _rounded(self.shares))

    def warnings(self, names: Sequence[str]) -> list[RunWarning]:
        """Return a warning if nodes exceed the duty cycle, and a warning if battery life rests on a guessed current."""
        of_battery = (
            WarningKind.BATTERY_CURRENT.of(self._note) if self._note and self._battery_mah is not None else []
        )
        v, share, limit = self.busiest, self.most_share, self.duty_cycle
        above = self.nodes_above()
        if v is None or share is None or limit is None or not above:
            return of_battery
        text = (
            f"Node {names[v]} sent for {percent(share)} of the time, but duty_cycle allows {percent(limit)}."
        )
        if above > 1:
            text += f" {plural(above - 1, 'other node')} also exceeded the limit."
        text += " Ringcast does not enforce the limit, so send less or use a faster radio."
        if self._on_s[v] < HOUR_S / 2:
            text += (
                f" This share covers only {self._on_s[v]:,.4g} s, whereas regulations count a whole hour, "
                "so the node exceeds them only if this traffic continues."
            )
        return WarningKind.DUTY_CYCLE.of(text) + of_battery


def percent(share: float) -> str:
    """Format a share with three significant digits, as in `1.25 %`."""
    return f"{100 * share:.3g} %"


def _first_with(extreme: Callable[[list[float]], float], values: list[float | None]) -> int | None:
    """Return the index of the first highest or lowest value, or None if all values are None."""
    known = [x for x in values if x is not None]
    return values.index(extreme(known)) if known else None


def _rounded(values: Sequence[float | None]) -> list[float | None]:
    return [None if x is None else round(x, 9) for x in values]
