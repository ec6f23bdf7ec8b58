"""Decides which axis of a sweep runs along a plot, which gives its series and which its panels."""

from collections.abc import Hashable, Mapping
from dataclasses import dataclass
from itertools import product
from math import prod
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.sweeps import Sweep
from engine.sweeps.axes import MAX_VALUES, Axis, Column
from engine.sweeps.columns import axis_columns
from engine.sweeps.names import AxisNames, Names

MOST_PANELS, MOST_NAMED = 24, 100
"""Further panels, series or categories would be unreadable."""

type Digits = dict[int, int]
"""The index of a value, by the index of its axis."""


@dataclass(frozen=True)
class Layout:
    """The roles of a sweep's axes, by their indices. A role that no axis has is None."""

    sweep: Sweep
    names: Names
    x: int | None
    series: int | None
    panels: list[Digits]
    held: Digits

    def along(self, axis: int | None) -> list[Digits]:
        """Return the values of an axis, numbers in ascending order. No axis has a single, empty value."""
        if axis is None:
            return [{}]
        of_axis = self.names.axes[axis]
        order = sorted(range(of_axis.size), key=of_axis.number if of_axis.is_ordered else int)
        return [{axis: j} for j in order]

    def point(self, digits: Digits) -> int:
        """Return the number of the point with these values, and with the values that the plot holds fixed."""
        return self.sweep.point_of([(self.held | digits).get(k, 0) for k in range(len(self.sweep.axes))])

    def label(self, digits: Digits) -> str:
        return ", ".join(self.names.axes[k].label(j) for k, j in digits.items())


def layout_of(
    sweep: Sweep, x: str | None, series: str | None, at: Mapping[str, Any], *, is_stacked: bool
) -> Layout:
    """Give each axis with several values a role; the arguments are those of `SweepResults.plot`. Raises: ScenarioError"""
    names, taken = Names(sweep), set[int]()
    held = {_take(sweep, names, taken, "at", name): _held(sweep, name, value) for name, value in at.items()}
    roles = (("x", x), ("series", series))
    given = {role: _take(sweep, names, taken, role, name) for role, name in roles if name is not None}
    if is_stacked and series is not None:
        raise ScenarioError("series", series, "x, which names the bars", "stacked bars have no series")
    free = [k for k, axis in enumerate(sweep.axes) if axis.size > 1 and k not in taken]
    compared = [k for k in free if any(c.path == sweep.compare for c in sweep.axes[k].columns)]
    rivals = [*compared, *(k for k in reversed(free) if not names.axes[k].is_ordered), *reversed(free)]
    if not is_stacked and series is None and len(free) > (x is None):
        free.remove(given.setdefault("series", rivals[0]))
    if x is None and free:
        numbers_first = sorted(free, key=lambda k: not names.axes[k].is_ordered)
        free.remove(given.setdefault("x", (rivals if is_stacked else numbers_first)[0]))
    for role, k in given.items():
        is_line = role == "x" and names.axes[k].is_ordered and not is_stacked
        _check_count(sweep.axes[k].size, MAX_VALUES if is_line else MOST_NAMED, f"values of {role}")
    _check_count(prod(sweep.axes[k].size for k in free), MOST_PANELS, "panels")
    panels = [dict(zip(free, js, strict=True)) for js in product(*(range(sweep.axes[k].size) for k in free))]
    return Layout(sweep, names, given.get("x"), given.get("series"), panels, held)


def _check_count(count: int, most: int, what: str) -> None:
    if count > most:
        allowed = f"at most {most:,}; hold an axis at one value, as in at={{AXIS: VALUE}}"
        raise ScenarioError("at", f"{count:,} {what}", allowed, "too much for one figure")


def _find(sweep: Sweep, argument: str, name: str) -> tuple[int, Column]:
    """Return the column with this name or path, after the index of its axis. Raises: ScenarioError"""
    columns = axis_columns(sweep)
    for k, axis in enumerate(sweep.axes):
        for column in axis.columns:
            if name in (column.path, columns[column.path]):
                return k, column
    raise ScenarioError(argument, name, one_of(str(name), list(columns.values())) or "nothing", "not an axis")


def _take(sweep: Sweep, names: Names, taken: set[int], argument: str, name: str) -> int:
    """Add the index of the named axis to `taken`, and return it. The column of x or series then labels its zip."""
    k, column = _find(sweep, argument, name)
    if k in taken:
        raise ScenarioError(
            argument, name, "each axis or zip only once in x, series and at", "axis given twice"
        )
    taken.add(k)
    if argument != "at" and column is not sweep.axes[k].columns[0]:
        if not _is_distinct(column):
            raise _ambiguous(sweep, k, argument, name)
        names.axes[k] = AxisNames(Axis((column,)), names)
    return k


def _cells(column: Column) -> list[Any]:
    return [column.cell(j) for j in range(min(column.size, MAX_VALUES))]


def _is_distinct(column: Column) -> bool:
    return len(set(cells := _cells(column))) == len(cells)


def _ambiguous(sweep: Sweep, k: int, argument: str, value: Any) -> ScenarioError:
    """Return the error for a column of the zip `k` that repeats a value."""
    others = [axis_columns(sweep)[c.path] for c in sweep.axes[k].columns if _is_distinct(c)]
    allowed = f"a column of this zip whose values all differ: {', '.join(others)}"
    allowed = allowed if others else "a plot without this argument, which shows all steps"
    return ScenarioError(argument, value, allowed, "several steps of its zip have the same value")


def _held(sweep: Sweep, name: str, value: Any) -> int:
    """Return the index of an axis's value that the rows show as `value`. Raises: ScenarioError"""
    k, column = _find(sweep, "at", name)
    cells = _cells(column)
    if not isinstance(value, Hashable) or value not in cells:
        allowed = one_of(str(value), list(map(str, cells)))
        raise ScenarioError(f"at.{name}", value, allowed, "not a value of this axis")
    if cells.count(value) > 1:
        raise _ambiguous(sweep, k, f"at.{name}", value)
    return cells.index(value)
