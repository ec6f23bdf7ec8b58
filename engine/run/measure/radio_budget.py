"""Computes how each node's radio divides its time, and its projected battery life, and warns about them.

On sleeping radios, the utilisation counts a neighbour's whole train, so it can exceed the share with the radio on.
In a run that is shorter than the periods of its traffic, no share is representative.
"""

from collections.abc import Callable, Mapping, Sequence
from itertools import zip_longest
from statistics import fmean
from typing import cast

from engine.core.warning_kinds import RunWarning, WarningKind
from engine.core.warning_text import titled
from engine.documents.wording import listed, plural
from engine.radios.radio import Radio
from engine.radios.sleep import VALIDATED_LOAD
from engine.run.measure.report_types import ReportedBudget, ReportedBudgets, ReportedExtreme
from engine.run.simulation.energy import RadioUse, sending_ma, tx_dbm

HOUR_S = 3600.0
"""The period over which regulations limit the duty cycle."""
LEAST_SHARE_ON = 0.1
"""The share of a period for which a node must be switched on to count for the extremes. An hour is always enough."""


def least_on_s(period_s: float) -> float:
    """Return how long a node must be switched on during a period to count as the busiest or the first empty."""
    return min(LEAST_SHARE_ON * period_s, HOUR_S)


class RadioBudget:
    """The shares of time and the battery lives that follow from a period's radio use.

    They refer to the time in which a node was switched on, and are None for a node that was off throughout. A single
    frame decides the values of a node that was on only briefly, so extremes and means ignore the nodes in `briefly_on`.
    `trains_s` has the summed duration of the trains around each node, if the radios sleep, and `overlap_s` the part
    of that sum in which a train overlapped an earlier train.
    """

    def __init__(
        self,
        radio: Radio,
        use: RadioUse,
        period_s: float,
        powers_dbm: list[float] | None = None,
        trains_s: Sequence[float] = (),
        overlap_s: Sequence[float] = (),
    ) -> None:
        self.duty_cycle: float | None = getattr(radio, "duty_cycle", None)
        self._battery_mah: float | None = getattr(radio, "battery_mah", None)
        currents, used_dbm = radio.currents, powers_dbm or [tx_dbm(radio)]
        self._send_ma, self._receive_ma = sending_ma(radio, powers_dbm, len(use.bytes)), currents.receive_ma
        self._board_ma: float = getattr(radio, "board_ma", 0.0)
        self._note = currents.note(max(used_dbm)) or currents.note(min(used_dbm))
        used_s = [a + b for a, b in zip(use.air_time_s, use.receiving_s, strict=True)]
        awake_s = [a + b for a, b in zip(used_s, use.listening_s, strict=True)]
        self._on_s = [a + b for a, b in zip_longest(awake_s, use.sleeping_s, fillvalue=0.0)]
        self.shares, self.on_shares = self._shares_of(use.air_time_s), self._shares_of(awake_s)
        if trains_s:  # a radio that sleeps receives only a small part of the trains that occupy its channel
            around = zip(trains_s, overlap_s, self._on_s, strict=True)
            used_s = [min(trains - overlap, on) for trains, overlap, on in around]
        self.utilisations = self._shares_of(used_s)
        self.battery_days = [self._days(v) for v in range(len(self.shares))]
        self._period_s, self._air_time_s, self.trains_s = period_s, use.air_time_s, trains_s
        least_s = round(least_on_s(period_s), 9)
        self.briefly_on = [v for v, on in enumerate(self._on_s) if 0 < round(on, 9) < least_s]
        self.busiest = self._first_with(max, self.shares)
        self.most_awake = self._first_with(max, self.on_shares)
        self.first_empty = self._first_with(min, self.battery_days)
        """The node with the shortest battery life. A CC2420 draws more to listen than to send, so it may be the idlest."""

    def _shares_of(self, seconds: list[float]) -> list[float | None]:
        # A window's first reading is taken an instant early, which must not count as time switched on.
        return [s / on if round(on, 9) else None for s, on in zip(seconds, self._on_s, strict=True)]

    def columns(self) -> dict[str, list[float | None]]:
        """Return the values of all nodes, by the name of their column in reports and tables."""
        return {
            "air_time_share": self.shares,
            "battery_days": self.battery_days,
            "radio_on_share": self.on_shares,
            "channel_utilisation": self.utilisations,
        }

    def counted(self, values: list[float | None]) -> dict[int, float]:
        """Return the values of the nodes that were on long enough, by node."""
        left_out = set(self.briefly_on)
        return {v: x for v, x in enumerate(values) if x is not None and v not in left_out}

    def _first_with(self, extreme: Callable[..., int | None], values: list[float | None]) -> int | None:
        """Return the first node with the highest or lowest value, or None if no node that counts has a value."""
        return extreme(self.counted(values), key=values.__getitem__, default=None)

    def mean(self, values: list[float | None]) -> float | None:
        """Return the mean over the nodes that were on long enough, or None without such a node."""
        return fmean(counted.values()) if (counted := self.counted(values)) else None

    def most(self, values: list[float | None]) -> float | None:
        """Return the highest value of the nodes that were on long enough, or None without such a node."""
        return max(self.counted(values).values(), default=None)

    def _days(self, v: int) -> float | None:
        share, on_share = self.shares[v], self.on_shares[v]
        if share is None or on_share is None or self._battery_mah is None:
            return None
        mean_ma = self._board_ma + self._send_ma[v] * share + self._receive_ma * (on_share - share)
        return self._battery_mah / mean_ma / 24

    @property
    def most_share(self) -> float | None:
        """The highest share of any node that was on long enough."""
        return self.most(self.shares)

    @property
    def least_battery_days(self) -> float | None:
        """The shortest battery life of any node that was on long enough."""
        return None if self.first_empty is None else self.battery_days[self.first_empty]

    def of(self, v: int | None, ids: Sequence[str]) -> ReportedExtreme | None:
        """Return the rounded values of node v, or None without a node or if the node was switched off throughout."""
        if v is None:
            return None
        share, days = _rounded([self.shares[v], self.battery_days[v]])
        return None if share is None else {"node": ids[v], "air_time_share": share, "battery_days": days}

    def reported(self, ids: Sequence[str]) -> ReportedBudget:
        """Return the report's `radio_budget`."""
        v, (mean, most) = self.most_awake, _rounded([self.mean(self.on_shares), self.most(self.on_shares)])
        budget: ReportedBudget = {
            "duty_cycle": self.duty_cycle,
            "currents_note": self._note,
            "busiest": self.of(self.busiest, ids),
            "first_empty": self.of(self.first_empty, ids),
            "mean_radio_on_share": mean,
            "most_awake": None if v is None or most is None else {"node": ids[v], "radio_on_share": most},
            "nodes": cast("ReportedBudgets", {"node": list(ids), **rounded_columns(self.columns())}),
        }
        if self.briefly_on:
            budget["briefly_on"] = [ids[v] for v in self.briefly_on]
        return budget

    def _above(self) -> dict[int, float]:
        """Return the share of each node that exceeds the duty cycle.

        A node that was on only briefly may use the air time that the limit allows in the period, or at most in an hour.
        """
        shares, limit = list(self.shares), self.duty_cycle
        for v in self.briefly_on:
            shares[v] = self._air_time_s[v] / min(self._period_s, HOUR_S)
        return {v: x for v, x in enumerate(shares) if x and limit is not None and round(x, 9) > limit}

    def warnings(self, names: Sequence[str]) -> list[RunWarning]:
        """Return the warnings about the duty cycle, the load, nodes that are left out, and a guessed current."""
        return self.of_duty_cycle(names) + self.of_load(names) + self.of_extremes(names)

    def of_load(self, names: Sequence[str]) -> list[RunWarning]:
        """Return a warning if the trains of sleeping radios around a node exceed `VALIDATED_LOAD`."""
        most_s = max(self.trains_s, default=0.0)
        if not 0.0 < VALIDATED_LOAD * self._period_s < most_s:
            return []
        return WarningKind.SLEEP_OVERLOAD.of(
            f"The channel around node {names[self.trains_s.index(most_s)]} is overloaded: its load is "
            f"{most_s / self._period_s:.3g}, which is the summed share of time for which it and its neighbours transmit. "
            f"Above {VALIDATED_LOAD:g}, the radio times and delays of sleeping radios are not validated. "
            f"Send less, or shorten {titled('wake_interval_s')}."
        )

    def of_extremes(self, names: Sequence[str]) -> list[RunWarning]:
        """Return the warnings about the highest share of air time and the shortest battery life."""
        found = self._of_briefly_on(names)
        if self._note and self._battery_mah is not None:
            found += WarningKind.BATTERY_CURRENT.of(self._note.replace("tx_dbm", titled("tx_dbm")))
        return found

    def _of_briefly_on(self, names: Sequence[str]) -> list[RunWarning]:
        """Return a warning if the extremes leave out nodes, on a radio that has a battery or a duty cycle."""
        if not self.briefly_on or (self._battery_mah is None and self.duty_cycle in (None, 1)):
            return []
        return WarningKind.BRIEFLY_ON.of(
            "The highest share of air time and the shortest battery life leave out "
            f"{plural(len(self.briefly_on), 'node')} with less than {least_on_s(self._period_s):,.4g} s of "
            f"time switched on: {'nodes' if self.briefly_on[1:] else 'node'} "
            f"{listed([names[v] for v in self.briefly_on])}."
        )

    def of_duty_cycle(self, names: Sequence[str]) -> list[RunWarning]:
        """Return a warning if nodes exceed the duty cycle."""
        above, limit = self._above(), self.duty_cycle
        if limit is None or not above:
            return []
        v = max(above, key=above.__getitem__)
        text = (
            f"Node {names[v]} sent for {percent(above[v])} of the time, "
            f"but {titled('duty_cycle')} allows {percent(limit)}."
        )
        if len(above) > 1:
            text += f" {plural(len(above) - 1, 'other node')} also exceeded the limit."
        text += " Ringcast does not enforce the limit, so send less or use a faster radio."
        covered_s = self._period_s if v in self.briefly_on else self._on_s[v]
        if covered_s < HOUR_S / 2:
            text += (
                f" This share covers only {covered_s:,.4g} s, whereas regulations count a whole hour, "
                "so the node exceeds them only if this traffic continues."
            )
        return WarningKind.DUTY_CYCLE.of(text)


def percent(share: float) -> str:
    """Format a share with three significant digits, as in `1.25 %`."""
    return f"{100 * share:.3g} %"


def rounded_columns(columns: Mapping[str, Sequence[float | None]]) -> dict[str, list[float | None]]:
    """Round each number to nine decimals, as in the report."""
    return {name: _rounded(values) for name, values in columns.items()}


def _rounded(values: Sequence[float | None]) -> list[float | None]:
    return [None if x is None else round(x, 9) for x in values]
