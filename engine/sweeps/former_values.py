"""Lets a sweep keep its automatic area and times after it has lost the rival that decided them.

The document's field `shared_with` lists, by path, the values that an axis of rivals had before. The runs then share their
area and times as if the axis still had these values, but only its present values are simulated. The field is part of the
document, so a new folder gives the same rows.
"""

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from engine.core.errors import ScenarioError
from engine.scenario.scenario import dump
from engine.sweeps.axes import Axis
from engine.sweeps.shared_times import is_of_rivals

MOST_SHARED = 1_000
"""The largest number of values on such an axis."""


def values_of(axis: Axis) -> list[bytes]:
    """Return each value of an axis as canonical JSON: a list with an item for each field."""
    return [dump([c.at(j) for c in axis.columns]) for j in range(axis.size)]


def widened(axes: Sequence[Axis], listed: Mapping[str, Sequence[Any]]) -> list[tuple[Axis, Sequence[int]]]:
    """Return each axis with its `listed` values in front, and the index there of each of its own values.

    Raises: ScenarioError
    """
    result, unused = list[tuple[Axis, Sequence[int]]](), set(listed)
    for axis in axes:
        paths = [c.path for c in axis.columns]
        lengths = {len(listed.get(path, ())) for path in paths}
        if not is_of_rivals(axis) or axis.size > MOST_SHARED or len(lengths) > 1 or lengths == {0}:
            result.append((axis, range(axis.size)))
            continue
        unused.difference_update(paths)
        own, former = values_of(axis), map(dump, zip(*(listed[path] for path in paths), strict=True))
        index = {value: j for j, value in enumerate(dict.fromkeys([*former, *own]))}
        columns = (
            replace(c, steps=c.steps.model_copy(update={"values": values}), size=len(index))
            for c, values in zip(axis.columns, zip(*map(json.loads, index), strict=True), strict=True)
        )
        result.append((Axis(tuple(columns)), [index[value] for value in own]))
    if unused:
        allowed = "equally many values for each field of an axis of protocols or radios; or no `shared_with`"
        raise ScenarioError("shared_with", min(unused), allowed, "not such an axis")
    return result
