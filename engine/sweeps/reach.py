"""Finds the reach of each point of a sweep from its rows, and ranks it by the rule of `engine.run.measure.reach`.

The reach follows from the counts `received` and `subscribed`. Rows without them give it as far as their columns allow.
"""

from array import array
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import repeat
from math import isnan, nan, prod
from typing import Any

from engine.documents.wording import enumerated, plural
from engine.run.measure.columns import metric_standings
from engine.run.measure.reach import Bar, Reach, Standing, recovery_standings, standing_for, standings
from engine.sweeps.grid import Sweep
from engine.sweeps.metrics import declaration
from engine.sweeps.names import Names

REACH_COLUMNS = (
    "received", "subscribed", "expected", "delivered", "out_of_reach", "delivery_of_published", "delivery_ratio",
    "received_in_time", "received_backlog", "connected_share",
)  # fmt: skip
"""The columns that can tell the reach."""
MOST_NAMED = 3
"""A warning names at most this many values, and counts the rest."""


class Reaches:
    """Adds up the deliveries of a sweep's runs by point."""

    def __init__(self, sweep: Sweep) -> None:
        self._sweep = sweep
        # For each point: the runs, and the sums of `_counts`. Arrays keep a sweep of millions of points small.
        self._sums = [array("d") for _ in range(8)]

    def add(self, columns: Mapping[str, Sequence[Any]]) -> None:
        """Add rows that have not been added before, given as the column `point` and any of the REACH_COLUMNS."""
        points = columns.get("point", ())
        end = max(points, default=-1) + 1
        for sums in self._sums:
            sums.extend(repeat(0, end - len(sums)))
        values = (columns.get(name, repeat(None)) for name in REACH_COLUMNS)
        for point, *row in zip(points, *values, strict=False):
            if (counts := _counts(*row)) is not None:
                for sums, count in zip(self._sums, (1, *counts), strict=True):
                    sums[point] += count

    def of(self, point: int) -> Reach:
        """Return the reach of a point. A point without a successful run has no numbers."""
        return _reach(*(sums[point] if point < len(sums) else 0 for sums in self._sums))

    def added_to(self, points: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
        """Return these points of summary.json, each with its `reach`, and its standings by axis and by metric."""
        end = max((point["point"] + 1 for point in points), default=0)
        by_axis = {axis.columns[0].path: dict(self._along(k, end)) for k, axis in enumerate(self._sweep.axes)}
        by_axis = by_axis or {"": {0: standings([self.of(0)])[0]}}
        of_recovery = defaultdict[int, dict[str, Standing]](dict)
        for k, axis in enumerate(self._sweep.axes):
            for point, standing in self._along(k, end, recovery_standings):
                of_recovery[point][axis.columns[0].path] = standing
        found = [
            {
                **point,
                "reach": self.of(point["point"]).share,
                "standings": {path: found[point["point"]] for path, found in by_axis.items()},
            }
            | ({"recovery_standings": own} if (own := of_recovery.get(point["point"])) else {})
            for point in points
        ]
        return [with_metric_standings(point, self._sweep.metrics) for point in found]

    def _along(
        self, axis: int, end: int, rule: Callable[[Sequence[Reach]], list[Standing] | None] = standings
    ) -> Iterator[tuple[int, Standing]]:
        """Yield each point before `end`, and its rivals, with their standings along the axis with this index, if any."""
        stride = prod(later.size for later in self._sweep.axes[axis + 1 :])
        span, known = stride * self._sweep.axes[axis].size, max(end, len(self._sums[0]))
        for first in range(end):
            if first % span < stride:
                rivals = range(first, min(first + span, known), stride)
                if found := rule([self.of(point) for point in rivals]):
                    yield from zip(rivals, found, strict=True)

    def starred(self, metrics: Iterable[str]) -> Iterator[tuple[int, int, Standing, Sequence[Bar]]]:
        """Yield each star in these metrics: the point, the index of the axis, the standing, and the metric's bars."""
        all_bars = list(dict.fromkeys(declaration(name).barred_by for name in metrics))
        end = len(self._sums[0])
        for axis in _ranked_axes(self._sweep):
            of_recovery = dict(self._along(axis, end, recovery_standings))
            for point, usual in self._along(axis, end):
                for bars in all_bars:
                    standing = standing_for(bars, usual, of_recovery.get(point))
                    if standing["is_starred"]:
                        yield point, axis, standing, bars

    def warning(self) -> str | None:
        """Return a warning that names the values whose results look better than they are, or None if there are none."""
        sweep, starred = self._sweep, dict[int, tuple[int, Standing]]()
        for point, axis, standing, bars in self.starred(sweep.metrics):
            is_evident = _counts_misses(bars) and standing["reachability"] != "different"
            if not is_evident:
                starred.setdefault(point, (axis, standing))
        if not starred:
            return None
        all_bars = (declaration(name).barred_by for name in sweep.metrics)
        has_costs = any(bars and not _counts_misses(bars) for bars in all_bars)
        worst_first = sorted(starred, key=lambda point: (starred[point][1]["reach"] or 0, point))
        names = Names(sweep)
        worst, *others = (_named(names, sweep.digits(x), starred[x][0]) for x in worst_first[:MOST_NAMED])
        named = f"{worst} {shortfall(starred[worst_first[0]][1])}"
        if (rest := len(starred) - MOST_NAMED) > 0:
            others.append(plural(rest, "further point"))
        more = f". The reach is also low for {enumerated(others)}" if others else ""
        whose = "their" if others else "its"
        what = "costs and times" if has_costs else "delivery results"
        if all(standing["reachability"] == "nodes" for _, standing in starred.values()):
            what = "results of recovery"
        return f"{named}{more}; {whose} {what} look better than they are."


def _named(names: Names, at: Sequence[int], axis: int) -> str:
    """Name a point by its value on the axis with this index, followed by its other values."""
    labels = [each.label(j) for each, j in zip(names.axes, at, strict=True)]
    return labels.pop(axis) + (f" ({', '.join(labels)})" if labels else "")


def shortfall(standing: Standing) -> str:
    """Continue a sentence about a value with how far it is behind its best rival."""
    if standing["reach"] is None:
        return "has no deliveries to make"
    whom = "the" if standing["reachability"] == "unknown" else "all"
    own, best = percent(standing["reach"]), percent(standing["best_reach"] or 0)
    if standing["reachability"] == "nodes" and not standing["best_reach"]:
        return "connects no nodes at the end"
    if standing["reachability"] == "nodes":
        return f"connects {own} of the pairs of nodes at the end, against a rival's {best}"
    return f"reaches {own} of {whom} subscribers, against a rival's {best}"


def with_metric_standings(point: Mapping[str, Any], metrics: Iterable[str]) -> dict[str, Any]:
    """Return a point of summary.json with the `metric_standings` that follow from its other standings, if there are any."""
    found, names = defaultdict[str, dict[str, Standing]](dict), list(metrics)
    for axis, usual in point.get("standings", {}).items():
        of_recovery = point.get("recovery_standings", {}).get(axis)
        for name, standing in metric_standings(
            {x: declaration(x) for x in names}, usual, of_recovery
        ).items():
            found[name][axis] = standing
    return {**point, **({"metric_standings": dict(found)} if found else {})}


def _counts_misses(bars: Sequence[Bar]) -> bool:
    """Return whether a metric shows a low reach by itself, as long as the rivals do not differ in who is reachable."""
    return "reachability" in bars and "connectivity" not in bars


def reach_of_row(row: Mapping[str, Any]) -> float | None:
    """Return the reach of a single run, or None if it is unknown or the run had no deliveries to make."""
    counts = _counts(*map(row.get, REACH_COLUMNS))
    return None if counts is None else _reach(1, *counts).share


def _reach(runs: float, *sums: float) -> Reach:
    """Return the reach for the sums of `_counts` over some runs."""
    if not runs:
        return Reach()
    received, subscribed, expected, in_time, backlog, connected, with_connected = (x / runs for x in sums)
    if isnan(subscribed):
        return Reach(received)
    reach = Reach.of(
        received, subscribed, expected, *(() if isnan(in_time + backlog) else (in_time, backlog))
    )
    if with_connected:
        reach = reach._replace(connected=connected / with_connected)
    return reach._replace(reachable=None) if isnan(expected) else reach


def percent(share: float) -> str:
    """Format a reach, without rounding it up to the 90 % or the 100 % that it falls short of."""
    whole = round(100 * share)
    return f"{int(1000 * share) / 10:g} %" if whole in (90, 100) and 100 * share < whole else f"{whole} %"


def _ranked_axes(sweep: Sweep) -> list[int]:
    """Return the index of the compared axis, or else of each non-numeric axis. Other axes show trends."""
    if sweep.compared is not None:
        return [k for k, axis in enumerate(sweep.axes) if any(c.path == sweep.compare for c in axis.columns)]
    return [k for k, axis in enumerate(sweep.axes) if axis.columns[0].type in ("string", "bool")]


def _counts(*row: float | None) -> tuple[float, ...] | None:
    """Return the arguments of `Reach.of` from a run's REACH_COLUMNS, which may be null. NaN marks an unknown count.

    They are followed by `connected_share` and 1, or by two zeros if the row lacks that share.
    If the row has only a ratio, it takes the place of `received`. The result is None if the row tells nothing.
    """
    received, subscribed, expected, delivered, out_of_reach, of_all, of_reachable, *timing, connected = (
        nan if x is None else x for x in row
    )
    subscribed = _first(subscribed, expected + out_of_reach)
    received = _first(received, of_all * subscribed, delivered)
    if not isnan(received + subscribed):
        return received, subscribed, expected, *timing, *((0, 0) if isnan(connected) else (connected, 1))
    return None if isnan(ratio := _first(of_all, of_reachable)) else (ratio, nan, nan, nan, nan, 0, 0)


def _first(*values: float) -> float:
    return next((value for value in values if not isnan(value)), nan)
