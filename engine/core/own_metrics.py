"""Keeps the running totals behind a protocol's own metrics, and computes the metrics from these totals.

A `Count` has the total `count.NAME`. A `Mean` has two totals, `sum.NAME` and `observations.NAME`. All totals only
accumulate, so the difference between two readings gives the metrics of the time between them.

A declared protocol keeps its totals in state fields, which both engines can store. A class keeps them in a dictionary
of the simulator or the real node. No total enters the digest.
"""

from collections.abc import Iterable, Mapping
from math import fsum, isfinite, nan, ulp
from typing import Any

from engine.core.author_code.numbers import python_number
from engine.core.declare import Count, Mean, ProtocolSpec, fields
from engine.core.errors import ProtocolBug


def observe(entry: Any, value: float) -> None:
    """Add a value to a metric of the kind `Mean`, as in `observe(st.mine.queue[v], length)`."""
    # `float` keeps the sum in double precision. numba's `float` does not accept a bool, so 0 is added first.
    entry[0] += float(value + 0)
    entry[1] += 1.0


def new_totals(spec: ProtocolSpec) -> dict[str, float]:
    """Return the totals of a protocol's class at power-on. The result is empty for a declared protocol."""
    counts = [f"count.{name}" for name, kind in spec.nodes.metrics if isinstance(kind, Count)]
    means = [name for name, kind in spec.nodes.metrics if isinstance(kind, Mean)]
    return dict.fromkeys(
        [*counts, *(f"{part}.{name}" for name in means for part in ("sum", "observations"))], 0
    )


def add_to_total(totals: dict[str, float], part: str, name: object, amount: object) -> None:
    """Add `amount` to a running total of the protocol's metric `name`. `part` is "count", "sum" or "observations".

    Raises ProtocolBug for an unknown name, or an amount that is not finite.
    """
    if not (isinstance(name, str) and (key := f"{part}.{name}") in totals):
        call, kind = ("count", "Count") if part == "count" else ("observe", "Mean")
        remedy = (
            f'Write the name in quotes, as in self.{call}("retries", 1), '
            f'or declare it in the class: metrics = {{"retries": {kind}()}}'
        )
        raise ProtocolBug(f"{name!r:.60} is not among the names that the class {call}s", remedy=remedy)
    amount = python_number(amount)
    # The comparison is also false for NaN.
    if not (isinstance(amount, int | float) and abs(amount) < 1e300):
        remedy = "Give a finite number"
        if amount is None:
            remedy += ", and test for None first. For example, self.snr_db(sender) is None on the ideal radio"
        raise ProtocolBug(f"{amount!r:.60} cannot be added to {name}", remedy=remedy)
    totals[key] += amount


def totals_in_state(spec: ProtocolSpec, st: Any, nodes: Iterable[int]) -> dict[str, float]:
    """Return the totals of a declared protocol, summed over these nodes."""
    totals: dict[str, float] = {}
    nodes = list(nodes)
    for layer in spec.layers:
        for field in fields(layer.state):
            column = getattr(getattr(st, layer.key), field.name)
            if isinstance(field.kind, Count):
                totals[f"count.{field.name}"] = _sum([column[v] for v in nodes])
            elif isinstance(field.kind, Mean):
                # A node's row of a `Mean` holds the sum of the observed values, and then their number.
                totals[f"sum.{field.name}"] = _sum([column[v][0] for v in nodes])
                totals[f"observations.{field.name}"] = _sum([column[v][1] for v in nodes])
    return totals


def _sum(values: list[Any]) -> float:
    """Return the sum: an int if all values are whole, and NaN if any value is not finite.

    The interpreted and the compiled engine thus agree, even if one stores integers and the other floats.
    """
    if not all(map(isfinite, values)):
        return float("nan")
    return sum(map(int, values)) if all(x == int(x) for x in values) else fsum(values)


def totals_between(later: Mapping[str, float], earlier: Mapping[str, float]) -> dict[str, float]:
    """Return what was added to each total between two readings, or NaN if rounding may have falsified that amount.

    A large float absorbs small additions: 1e17 + 1 is 1e17. An amount counts as known if the earlier total resolves
    a millionth of the metric, or 1e-6 for a metric below 1.
    """
    added = {key: total - earlier.get(key, 0) for key, total in later.items()}
    for key, before in earlier.items():
        part, _, name = key.partition(".")
        # An integer count is exact while a float could hold it without rounding, which is below 2**53.
        is_exact = part != "sum" and isinstance(added[key], int) and abs(before) < 2**53
        # `value` is the metric for this interval: the mean for a sum of observations, and otherwise the added amount.
        value = added[key] / (added[f"observations.{name}"] or 1) if part == "sum" else added[key]
        # `ulp` is the gap between the earlier total and the next float, so smaller additions may have been lost.
        if not is_exact and ulp(before) > 1e-6 * max(abs(value), 1):
            added[key] = nan
    return added


def unknown_metrics(totals: Mapping[str, float]) -> list[str]:
    """Return the column names, such as `mean.queue`, of the metrics whose running total is infinite or NaN.

    The keys of `totals` are `count.NAME`, `sum.NAME` and `observations.NAME`. A mean without observations is not listed.
    """
    keys = [key.partition(".") for key, total in totals.items() if not isfinite(total)]
    return [
        f"count.{name}" if part == "count" else f"mean.{name}"
        for part, _, name in keys
        if part == "count" or (part == "sum" and totals[f"observations.{name}"])
    ]


def unknown_warning(column: str) -> str:
    """Return the warning about a metric that `unknown_metrics` has found."""
    return (
        f"Values of {column} are missing, because the protocol has added infinity, NaN, or a number so large that later "
        "values were lost in rounding. Such a number spoils the running total, even if it was added during the warm-up."
    )


def own_values(spec: ProtocolSpec, totals: Mapping[str, float], kind: type) -> dict[str, float | None]:
    """Return the protocol's metrics of the kind `Count` or `Mean` by name.

    A mean without observations is None. So is a metric to which a declared protocol has added infinity or NaN.
    """
    values: dict[str, float | None] = {}
    for name in spec.own_names(kind):
        if kind is Count:
            value = totals[f"count.{name}"]
        else:
            observations = totals[f"observations.{name}"]
            value = totals[f"sum.{name}"] / observations if observations else float("nan")
        values[name] = value if isfinite(value) else None
    return values


def own_columns(spec: ProtocolSpec, totals: Mapping[str, float]) -> dict[str, float | None]:
    """Return all of the protocol's own metrics by column name, such as `count.retries`."""
    return {
        kind().column(name): value
        for kind in (Count, Mean)
        for name, value in own_values(spec, totals, kind).items()
    }
