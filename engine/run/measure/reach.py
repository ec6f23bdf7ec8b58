"""Decides which of several compared values may win a ranking, so that nothing wins by doing less.

The *reach* of a value is the share of all subscribers that received a publication, `received` ÷ `subscribed`. Its
*rivals* are the values that it is ranked against. Almost every cost and time improves when fewer subscribers are served,
so the rule covers every metric except the reach and its counts.

The thresholds are relative to the best rival. An absolute threshold would stop all ranking once a few subscribers have
failed, although that affects all rivals alike.

A network without links has nothing to heal, and a few links may carry the whole workload. For the metrics of recovery,
the rule therefore also applies to the share of connected pairs of nodes.

`standings` and `recovery_standings` compare the rivals, whatever the metric. Each metric declares which of these findings
concern it (`Metric.barred_by`), and `standing_for` applies that declaration, both in sweeps and among compared runs.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from typing import Annotated, Literal, NamedTuple, TypedDict

from pydantic import Field

ENOUGH = 0.9
"""Below this share of the best rival's reach, a value cannot win."""
NOTICED = 0.01
"""From this difference on, two shares of all subscribers count as different."""

Bar = Literal["reach", "reachability", "connectivity", "postponement"]
"""What can keep a value from winning a metric, or qualify its win.

reach: the value reaches clearly fewer subscribers than its best rival.
reachability: the same, but only if some subscribers were unreachable, which the metric itself does not count.
connectivity: its network connects clearly fewer pairs of nodes than its best rival, or no nodes at all.
postponement: it makes more of its deliveries after the measured time. This gives a caveat, but no star.
"""
Caveat = Literal["behind", "low", "fewer-deliveries", "postponed", "unknown"]
Reachability = Literal["complete", "equal", "different", "unknown", "nodes"]


class Reach(NamedTuple):
    """The deliveries of a compared value, per run. Old results of sweeps may lack any of these numbers.

    `share` is the reach, for which old results may have only the delivery ratio. It is None without deliveries to make.
    `deliveries` are the pairs of a publication and a subscriber. `reachable` is the share of these pairs whose
    subscriber was working and connected to the publisher.

    Totals such as bytes cover only the time between the warm-up and the end. `in_time` counts the pairs that were
    delivered in that time, and `postponed` is the share of the pairs that are delivered later. `backlog` counts the
    deliveries in that time of publications from the warm-up.

    `connected` is the `connected_share` of judged runs.
    """

    share: float | None = None
    deliveries: float | None = None
    reachable: float | None = None
    in_time: float | None = None
    backlog: float = 0.0
    postponed: float = 0.0
    connected: float | None = None

    @staticmethod
    def of(
        received: float, subscribed: float, expected: float, in_time: float | None = None, backlog: float = 0
    ) -> Reach:
        """Return the reach for the counts of these names."""
        if not subscribed:
            return Reach(None, 0, 1)
        postponed = 0.0 if in_time is None else (received - in_time) / subscribed
        return Reach(received / subscribed, subscribed, expected / subscribed, in_time, backlog, postponed)


class Standing(TypedDict):
    """How the reach of a value compares with the reach of its rivals, and what follows for a ranking."""

    reach: Annotated[
        float | None,
        Field(
            description="the share of all subscribers that were reached; null: unknown, or no deliveries to make"
        ),
    ]
    best_reach: Annotated[float | None, Field(description="the highest reach of the value and its rivals")]
    deliveries: Annotated[float | None, Field(description="the deliveries to make, per run; null: unknown")]
    most_deliveries: Annotated[float | None, Field(description="the most of the value and its rivals")]
    in_time: Annotated[
        float | None,
        Field(description="the deliveries that took place in the measured time, per run; null: unknown"),
    ]
    most_in_time: Annotated[float | None, Field(description="the most of the value and its rivals")]
    is_starred: Annotated[
        bool, Field(description="the reach is clearly below the best, so the value can lose, but cannot win")
    ]
    caveats: Annotated[
        list[Caveat],
        Field(
            description="what must be said if the value wins: its reach is behind the best, is low or is unknown, "
            "it has fewer deliveries to make, or it makes fewer of them in the measured time"
        ),
    ]
    reachability: Annotated[
        Reachability,
        Field(
            description="whether all subscribers of all rivals were reachable, equally many, or different shares; "
            "unknown: the results are old, and `reach` may be the delivery ratio; "
            "nodes: `reach` is the share of the pairs of nodes that are connected, "
            "and the standing concerns only the metrics of recovery"
        ),
    ]


class _Timing(NamedTuple):
    made: float | None
    most: float | None
    is_short: bool


def connected_share(partitions: Iterable[int]) -> float | None:
    """Return the share of the pairs of nodes that share a partition, given each node's partition; None without a pair."""
    sizes = Counter(partitions).values()
    n = sum(sizes)
    return sum(size * (size - 1) for size in sizes) / (n * (n - 1)) if n > 1 else None


def standings(rivals: Sequence[Reach]) -> list[Standing]:
    """Return the standing of each of the values that are ranked against each other."""
    best = max((rival.share for rival in rivals if rival.share is not None), default=None)
    most = max((rival.deliveries for rival in rivals if rival.deliveries is not None), default=None)
    reachability = _reachability(rivals)
    # A value may deliver after the end of the run, or drop the warm-up's publications that a rival delivers later.
    both = zip(_timings(rivals, with_backlog=False), _timings(rivals, with_backlog=True), strict=True)
    timings = [own if own.is_short else with_backlog for own, with_backlog in both]
    found: list[Standing] = [
        {
            "reach": rival.share,
            "best_reach": best,
            "deliveries": rival.deliveries,
            "most_deliveries": most,
            "in_time": timing.made,
            "most_in_time": timing.most,
            # A value without any delivery to make has reached nobody.
            "is_starred": _is_clearly_less(0 if rival.deliveries == 0 else rival.share, best),
            "caveats": _caveats(rival, best, most) + (["postponed"] if timing.is_short else []),
            "reachability": reachability,
        }
        for rival, timing in zip(rivals, timings, strict=True)
    ]
    return found if best is not None else _by_nodes(rivals, found)


def recovery_standings(rivals: Sequence[Reach]) -> list[Standing] | None:
    """Return the standings for the metrics of recovery, if the connected nodes bar a rival.

    A value that its reach already bars keeps that reason, unless it connects no nodes at all.
    """
    usual = standings(rivals)
    both = zip(usual, _by_nodes(rivals, usual), rivals, strict=True)
    found = [own if own["is_starred"] and x.connected != 0 else of_nodes for own, of_nodes, x in both]
    return found if any(_falls_apart(x) and x != own for x, own in zip(found, usual, strict=True)) else None


def standing_for(
    barred_by: Collection[Bar], usual: Standing, of_recovery: Standing | None = None
) -> Standing:
    """Return a value's standing for a metric with these bars, given its `standings` and any `recovery_standings`."""
    found = (of_recovery if of_recovery and "connectivity" in barred_by else usual).copy()
    if found["reachability"] == "nodes":
        applies = "connectivity" in barred_by
        found["is_starred"] = applies and _falls_apart(found)
    else:
        applies = bool(barred_by)
        is_hidden = "reachability" in barred_by and found["reachability"] != "complete"
        found["is_starred"] &= "reach" in barred_by or is_hidden
    found["caveats"] = [
        x for x in found["caveats"] if applies and (x != "postponed" or "postponement" in barred_by)
    ]
    return found


def _falls_apart(standing: Standing) -> bool:
    """Return whether the value connects too few nodes. Without any link it does, whatever its rivals connect."""
    return standing["reachability"] == "nodes" and (standing["is_starred"] or standing["reach"] == 0)


def _by_nodes(rivals: Sequence[Reach], usual: Sequence[Standing]) -> list[Standing]:
    """Return the standings with the share of connected pairs of nodes in place of the reach, where that share is known."""
    best, found = max((rival.connected or 0 for rival in rivals), default=0), [x.copy() for x in usual]
    for standing, rival in zip(found, rivals, strict=True):
        if rival.connected is not None:
            is_starred = _is_clearly_less(rival.connected, best)
            standing["reach"], standing["best_reach"] = rival.connected, best
            standing["is_starred"], standing["reachability"] = is_starred, "nodes"
            # The share is a snapshot, and faults split networks on purpose, so lesser shortfalls get no caveat.
            standing["caveats"] = ["behind"] if is_starred else [] if best else ["low"]
    return found


def _caveats(own: Reach, best: float | None, most: float | None) -> list[Caveat]:
    """Return what a statement that the value wins must add, given the best reach and the most deliveries to make."""
    caveats: list[Caveat] = []
    if own.share is None or best is None:
        caveats += [] if own.deliveries == 0 else ["unknown"]
    elif _differ(own.share, best):
        caveats.append("behind")
    elif _is_clearly_less(own.share, 1):
        caveats.append("low")
    if _is_clearly_less(own.deliveries, most):
        caveats.append("fewer-deliveries")
    return caveats


def _timings(rivals: Sequence[Reach], *, with_backlog: bool) -> list[_Timing]:
    """Return each value's deliveries in the measured time, and whether they are fewer than its reach suggests."""
    counts = [None if x.in_time is None else x.in_time + with_backlog * x.backlog for x in rivals]
    lags = [x.postponed - with_backlog * x.backlog / (x.deliveries or 1) for x in rivals]
    most = max((count for count in counts if count is not None), default=None)
    least = min((lag for lag, x in zip(lags, rivals, strict=True) if x.share), default=0.0)
    return [
        _Timing(count, most, count != most and _differ(least, lag))
        for count, lag in zip(counts, lags, strict=True)
    ]


def _reachability(rivals: Sequence[Reach]) -> Reachability:
    """Return how the rivals' shares of reachable subscribers compare."""
    if any(rival.reachable is None and rival.share is not None for rival in rivals):
        return "unknown"
    shares = [rival.reachable for rival in rivals if rival.deliveries and rival.reachable is not None]
    if min(shares, default=1) == 1:
        return "complete"
    return "different" if _differ(min(shares), max(shares)) else "equal"


# Rounding makes both thresholds exact for shares such as 99 of 100.
def _is_clearly_less(value: float | None, best: float | None) -> bool:
    return value is not None and best is not None and round(value - ENOUGH * best, 9) < 0


def _differ(low: float, high: float) -> bool:
    return round(high - low, 9) >= NOTICED
