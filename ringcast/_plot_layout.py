"""Decides which axis of a sweep runs along a plot, which gives its series and which its panels."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import product
from math import prod
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.sweeps import Sweep
from engine.sweeps.axes import MAX_VALUES
from engine.sweeps.columns import axis_columns
from engine.sweeps.names import Names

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
    names, held = Names(sweep), dict(_held(sweep, name, value) for name, value in at.items())
    taken, given = set(held), dict[str, int]()
    for role, name in (("x", x), ("series", series)):
        if name is not None:
            given[role] = _index(sweep, role, name)
            if given[role] in taken:
                raise ScenarioError(
                    role, name, "each axis in only one of x, series and at", "axis given twice"
                )
            taken.add(given[role])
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


def _index(sweep: Sweep, argument: str, name: str) -> int:
    """Return the index of the axis with this column or path. Raises: ScenarioError"""
    columns = axis_columns(sweep)
    for k, axis in enumerate(sweep.axes):
        if name in (axis.columns[0].path, columns[axis.columns[0].path]):
            return k
    known = [columns[axis.columns[0].path] for axis in sweep.axes]
    raise ScenarioError(argument, name, one_of(str(name), known) or "nothing", "not an axis")


def _held(sweep: Sweep, name: str, value: Any) -> tuple[int, int]:
    """Return the indices of an axis, and of its value that the rows show as `value`. Raises: ScenarioError"""
    column = sweep.axes[k := _index(sweep, "at", name)].columns[0]
    cells: Sequence[Any] = [column.cell(j) for j in range(min(column.size, MAX_VALUES))]
    if value not in cells:
        allowed = one_of(str(value), list(map(str, cells)))
        raise ScenarioError(f"at.{name}", value, allowed, "not a value of this axis")
    return k, cells.index(value)
