"""Divides the points of a sweep into cells and choices, and names both."""

from collections.abc import Sequence
from itertools import product
from math import prod
from typing import Any

from engine.sweeps.decision.answer import DecisionChoice
from engine.sweeps.goal import SweepGoal
from engine.sweeps.grid import PROTOCOL_PATHS, Sweep
from engine.sweeps.names import Names, leaves


class Layout:
    """The cells and choices of a goal. A cell or a choice is given by the index of its value on each of its axes."""

    def __init__(self, sweep: Sweep, goal: SweepGoal) -> None:
        self.sweep, self.names = sweep, Names(sweep)
        self._chosen = [k for k, axis in enumerate(self.names.axes) if axis.path in goal.choose]
        self._others = [k for k in range(len(sweep.axes)) if k not in self._chosen]
        self.choice_axes = [self.names.axes[k] for k in self._chosen]
        self.cell_axes = [self.names.axes[k] for k in self._others]
        self.cells = list(product(*(range(axis.size) for axis in self.cell_axes)))
        self.choices = list(product(*(range(axis.size) for axis in self.choice_axes)))
        self._offsets = [self._offset(self._chosen, choice) for choice in self.choices]
        protocols = [self.protocol_at(point) for point in self._offsets]
        self.compares_protocols = len(set(protocols)) > 1
        is_known = self.compares_protocols or len(sweep.protocol_names) == 1
        self.described = [
            DecisionChoice(
                label=(label := ", ".join(x.label(j) for x, j in zip(self.choice_axes, at, strict=True))),
                name=self.names.protocol(name) if self.compares_protocols else label,
                protocol=name if is_known else None,
            )
            for at, name in zip(self.choices, protocols, strict=True)
        ]

    def points(self, cell: Sequence[int]) -> list[int]:
        """Return the point of each choice in a cell."""
        first = self._offset(self._others, cell)
        return [first + offset for offset in self._offsets]

    def label(self, cell: Sequence[int]) -> str:
        """Name a cell by its values."""
        return ", ".join(axis.label(j) for axis, j in zip(self.cell_axes, cell, strict=True))

    def protocol_at(self, point: int) -> str:
        """Return the name of a point's protocol."""
        chosen = [c.at(j) for c, j in self.sweep.indices(point) if c.path in PROTOCOL_PATHS]
        choice = chosen[-1] if chosen else self.sweep.protocol_names[0]
        return str(choice.get("name", "") if isinstance(choice, dict) else choice)

    def settings(self, choice: int) -> list[dict[str, Any]]:
        """Return, for each axis to choose among, the values that a choice sets with that axis's first field."""
        columns = (self.sweep.axes[k].columns[0] for k in self._chosen)
        return [leaves(c.path, c.at(j)) for c, j in zip(columns, self.choices[choice], strict=True)]

    def _offset(self, axes: Sequence[int], at: Sequence[int]) -> int:
        """Return the point that has these values on these axes, and the first value on all other axes."""
        strides = (prod(later.size for later in self.sweep.axes[k + 1 :]) for k in axes)
        return sum(stride * j for stride, j in zip(strides, at, strict=True))
