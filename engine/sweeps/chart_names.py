"""Describes the axes and the metrics of a sweep for the web UI's charts, with the words of `engine.sweeps.names`."""

import re
from collections.abc import Iterable
from math import isclose
from typing import Any

from pydantic import BaseModel, Field

from engine.documents.field_types import if_set
from engine.run.measure.optimum import METRICS_OF_OPTIMA
from engine.sweeps.axes import Axis, Column
from engine.sweeps.folder import MAX_POINTS
from engine.sweeps.grid import PROTOCOL_PATHS, Sweep
from engine.sweeps.metrics import metrics_of
from engine.sweeps.names import AxisNames, MetricNames, Names, in_sentence, is_number

_COUNT = re.compile(r"(\d+(?:\.\d+)?) ([a-z]{4,})")


class SweepDimension(BaseModel):
    """An axis of a sweep as a dimension of a chart. It lists as many values as a summary can have points."""

    key: str = Field(description="the path of the first field")
    title: str
    noun: str = Field(description='the axis in a sentence, such as "loss" or "the number of nodes"')
    along: list[str] = Field(description="the titles of the fields that change with it")
    unit: str
    numeric: bool
    amount: str = Field(
        description='words numbers of a numeric axis, such as "{} nodes" or "a lease of {} s"'
    )
    values: list[str | int | float | bool] = Field(description="as in the points of the summary")
    names: list[str] = Field(description="of the values, without the title and the unit")
    labels: list[str] = Field(description='names that can stand alone, such as "PSVR" or "mean degree 12"')
    protocols: list[str] | None = if_set("the protocol at each value, if the axis changes the protocol")


class SweepMeasure(BaseModel):
    """What the declaration of a metric's family does not say about one column."""

    title: str = Field(description="as it stands in a sentence")
    unit: str | None = if_set("that of a protocol's own metric")
    of_delivered: bool | None = if_set("false: unlike its family, it does not depend on who is reached")
    is_optimum: bool | None = if_set("it belongs to the network, so nobody wins it")


class SweepNames(BaseModel):
    """The words for the results of a sweep."""

    axes: list[SweepDimension]
    measures: dict[str, SweepMeasure] = Field(description="by name, all metrics that its protocols have")


def chart_names(sweep: Sweep) -> SweepNames:
    """Return the words for the results of a sweep."""
    names = Names(sweep)
    axes = [_dimension(axis, own, names) for axis, own in zip(sweep.axes, names.axes, strict=True)]
    return SweepNames(axes=axes, measures=measures_of(names, sweep.metrics))


def measures_of(names: MetricNames, others: Iterable[str] = ()) -> dict[str, SweepMeasure]:
    """Describe all metrics of the protocols of `names`, and the `others`."""
    specs = list(names.specs.values())
    units = {own.column(name): own.unit for spec in reversed(specs) for name, own in spec.own_metrics}
    measures = {}
    for name in (*metrics_of(specs), *others):
        family, _, member = name.partition(".")
        is_overhead = family == "bytes_for" and member not in ("publications", "other")
        measures[name] = SweepMeasure(
            title=names.metric(name),
            unit=units.get(name),
            of_delivered=False if is_overhead else None,
            is_optimum=name in METRICS_OF_OPTIMA - {"approximate_optima"} or None,
        )
    return measures


def _dimension(axis: Axis, own: AxisNames, names: Names) -> SweepDimension:
    (first, *others), indices = axis.columns, range(min(axis.size, MAX_POINTS))
    titles = {x.path: in_sentence(names.field(x.path)[0]) for x in others}
    told = [x for x in others if not _is_in_proportion(first, x, indices)]
    along = [titles[x.path] + " in proportion" * (x not in told) for x in others]
    # Labels stand for a whole setting, which would be too long to spell out. So do selections of nodes.
    if first.steps.labels and (len(told) > 1 or any(_is_structured(x, names, indices) for x in told)):
        told = []
    suffixes = ["".join(f" with {titles[x.path]} {_name(x, j, names)}" for x in told) for j in indices]
    fields: dict[str, Any] = {
        "key": first.path,
        "title": own.title,
        "noun": own.noun,
        "along": along,
        "unit": own.unit,
        "numeric": own.is_ordered,
        "amount": own.amount("{}"),
        "values": [first.shown(j) for j in indices],
        "names": [own.name(j) + suffixes[j] for j in indices],
        "labels": [own.label(j) + suffixes[j] for j in indices],
    }
    if protocols := next((x for x in axis.columns if x.path in PROTOCOL_PATHS), None):
        choices = map(protocols.at, indices)
        fields["protocols"] = [str(x.get("name") if isinstance(x, dict) else x) for x in choices]
    is_counted = not others and first.steps.labels and all(is_number(first.at(j)) for j in indices)
    return SweepDimension(**fields | (_counted(fields["values"]) if is_counted else {}))


def _counted(labels: list[str]) -> dict[str, Any]:
    """Return the fields of a numeric dimension for labels such as "9 neighbours" and "16 neighbours", and else nothing.

    Such labels measure something else than their field does, so the field's title would mislead.
    """
    parts = [found for label in labels if (found := _COUNT.fullmatch(label))]
    if len(parts) < len(labels) or len({part[2] for part in parts}) > 1:
        return {}
    noun = parts[0][2]
    words = {"title": noun.capitalize(), "noun": f"the number of {noun}", "amount": f"{{}} {noun}"}
    return words | {"unit": "", "numeric": True, "names": [part[1] for part in parts]}


def _name(column: Column, j: int, names: Names) -> str:
    return column.steps.labels[j] if column.steps.labels else names.value(column.path, column.at(j))


def _is_structured(column: Column, names: Names, indices: range) -> bool:
    """Return whether a field has values that can only be written as JSON."""
    return any(_name(column, j, names).startswith(("[", "{")) for j in indices)


def _is_in_proportion(first: Column, other: Column, indices: range) -> bool:
    """Return whether the values of `other` are those of `first` multiplied by one positive factor."""
    pairs = [(first.at(j), other.at(j)) for j in indices]
    if not all(is_number(x) and is_number(y) and x * y > 0 for x, y in pairs):
        return False
    return all(isclose(y / x, pairs[0][1] / pairs[0][0], rel_tol=1e-4) for x, y in pairs)
