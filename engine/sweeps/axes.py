"""Defines the axes of a sweep. An axis names a scenario field by its path, and gives its values as a list or a range.

Ranges are not expanded: value j follows from j, so an axis may have millions of values. Computed values are rounded to 12
digits: 0.15, not 0.15000000000000002, and the same on every machine.
"""

import json
import math
import sys
from bisect import bisect_left
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Annotated, Any, Literal

from pydantic import Field, JsonValue, model_validator

from engine.core.errors import ScenarioError
from engine.documents.field_types import Number, Part, Text, WholeNumber, as_whole, invalid
from engine.documents.repeats import first_repeated

MAX_VALUES = 100_000
"""The largest number of values that an axis may list."""
MAX_RUNS = 1_000_000_000
MAX_RATIO = 1e300
"""The largest ratio between the ends of a logarithmic range, which keeps all its factors finite."""
MAX_FACTOR = 1e12
DIGITS = 12
PARAMETERS_PREFIX = "protocol.params."

RowType = Literal["int64", "double", "bool", "string"]
Path = Annotated[
    str, Text(200, 1, printable=True), Field(description="a field of the scenario, as in `events.2.t`")
]
Bound = Annotated[int | float, Number(-1e12, 1e12)]
Label = Annotated[str, Text(100, 1, printable=True)]
RANGE = "either `values`, or `from` and `to` with `step` or `count`"


class Steps(Part):
    """One field and its values: `values`, or a range `from` … `to` with a `step` or a `count`.

    scale log: `step` is a factor, and `count` values have equal ratios. Ranges of whole-number fields are rounded.
    """

    path: Path
    name: Annotated[str, Text(100, 1)] | None = Field(
        default=None, description="the name of its column in the results; by default the path"
    )
    values: tuple[JsonValue, ...] | None = Field(default=None, min_length=1, max_length=MAX_VALUES)
    labels: tuple[Label, ...] | None = Field(default=None, description="names for the values, in their order")
    start: Bound | None = Field(default=None, alias="from")
    to: Bound | None = None
    step: Bound | None = None
    count: Annotated[int, WholeNumber(1, MAX_RUNS, "values")] | None = None
    scale: Literal["linear", "log"] = "linear"
    times: Annotated[float, Number(0, 1e12, open_low=True)] | None = Field(
        default=None, description="in a zip, instead of values: this multiple of the first field's values"
    )

    @model_validator(mode="after")
    def _check(self) -> Steps:
        """Check that the axis has either a list of values or a complete range, but not both."""
        range_fields = [self.start, self.to, self.step, self.count]
        if self.times is not None:
            if self.values or self.labels or self.scale != "linear" or range_fields != [None] * 4:
                raise invalid("`times` beside values or a range", "only `path`, `name` and `times`")
            return self
        if self.values is not None:
            if any(part is not None for part in range_fields) or self.scale != "linear":
                raise invalid("values beside a range", RANGE)
            if self.labels is not None and len(self.labels) != len(self.values):
                raise invalid(
                    f"{len(self.labels)} labels for {len(self.values)} values", "one label for each value"
                )
            return self
        if self.labels is not None:
            raise invalid("labels without values", "labels only beside values")
        # A range needs both ends, and exactly one of `step` and `count`.
        if self.start is None or self.to is None or (self.step is None) == (self.count is None):
            raise invalid("no values and no whole range", RANGE)
        self._check_range(self.start, self.to)
        return self

    def _check_range(self, start: float, to: float) -> None:
        """Check that the step or count and the scale can lead from `start` to `to`."""
        if self.scale == "log" and (start <= 0 or to <= 0):
            raise invalid("a log range that is not positive", "`from` and `to` above 0 with scale log")
        if self.scale == "log" and max(start, to) / min(start, to) > MAX_RATIO:
            raise invalid(
                "a log range that is too wide", f"ends that differ by a factor of at most {MAX_RATIO:g}"
            )
        if self.count == 1 and start != to:
            raise invalid(
                "one value from two ends", "a count of 2 or more, or equal values for `from` and `to`"
            )
        if self.count is not None and self.count > 1 and start == to:
            raise invalid(
                f"{self.count:,} values from {start:g} to {to:g}", "ends that differ, or a count of 1"
            )
        if self.step is None:
            return
        if self.scale == "log" and (self.step <= 0 or self.step == 1):
            raise invalid("a factor that leads nowhere", "a step above 0 that is not 1 with scale log")
        if self.step == 0:
            raise invalid("a step of 0", "a step that leads from `from` to `to`")
        # The step must point from `start` towards `to`. On a log scale it is a factor.
        upwards = self.step > 1 if self.scale == "log" else self.step > 0
        if (to - start) * (1 if upwards else -1) < 0:
            raise invalid(f"empty: a step of {self.step:g} never leads from {start:g} to {to:g}", RANGE)


class Zip(Part):
    """Several fields that change together: first all first values, then all second values, and so on."""

    zip: tuple[Steps, ...] = Field(min_length=1, max_length=20)


@dataclass(frozen=True)
class Column:
    """The values of one field: `at(j)` for the scenario, `shown(j)` for rows and tables.

    `type` is the type of the shown values. Objects and mixed lists are shown by their labels, except that the stored
    rows have `cell(j)`, of the type `cell_type`.
    """

    path: str
    steps: Steps
    size: int
    type: RowType

    def at(self, j: int) -> Any:
        """Return value number `j` as it is written into the scenario document."""
        if self.steps.values is not None:
            return self.steps.values[j]
        x = _range_value(self.steps, j)
        return round(x) if self.type == "int64" else _round(x, self.steps)

    def shown(self, j: int) -> Any:
        """Return value number `j` as it appears in JSON and in charts: its label if it has one, or else the value."""
        if self.labels is not None:
            return self.labels[j]
        return float(self.at(j)) if self.type == "double" else self.at(j)

    def cell(self, j: int) -> Any:
        """Return value number `j` as it is stored in a result row, which unlike JSON can hold an infinity."""
        if self._nullable_type is None:
            return self.shown(j)
        value = self.at(j)
        return float(value) if value is not None and self._nullable_type == "double" else value

    @property
    def cell_type(self) -> RowType:
        return self._nullable_type or self.type

    @cached_property
    def _nullable_type(self) -> RowType | None:
        """The type of a protocol parameter's values if only null or an infinity makes them mixed, and otherwise None.

        Other fields keep their labels, because stored sweeps have these labels in their rows.
        """
        if (
            self.labels is None
            or self.steps.labels is not None
            or not self.path.startswith(PARAMETERS_PREFIX)
        ):
            return None
        values = [v for v in self.steps.values or () if v is not None]
        kind = _type_of(tuple(0.0 if v in ("inf", "-inf") else v for v in values)) or _type_of(tuple(values))
        return "double" if kind == "int64" else kind

    @cached_property
    def labels(self) -> tuple[str, ...] | None:
        """The given or derived labels of the values, or None for plain values, which need no labels."""
        values = self.steps.values
        if values is None:
            return None
        if self.steps.labels is not None:
            return self.steps.labels
        # Numbers, booleans or strings of one type fit into a column as they are.
        if _type_of(values) is not None:
            return None
        if all(v in ("inf", "-inf") or type(v) in (int, float) for v in values):  # JSON has no infinity
            return tuple(map(str, values))
        # Label an object by its field "name", and anything else by its JSON. If labels repeat, use JSON for all.
        names = [str(v["name"]) if isinstance(v, dict) and "name" in v else _json(v) for v in values]
        return tuple(names) if len(set(names)) == len(names) else tuple(_json(v) for v in values)

    def rounded(self, at: str) -> Column:
        """Return the column with its range rounded to whole numbers. Listed values are not rounded, but 4.0 becomes 4.

        `at` is the axis's path in the sweep document. Rounding may give a number twice, which `repeats` detects.
        """
        if self.steps.values is not None:
            steps = self.steps.model_copy(update={"values": tuple(map(as_whole, self.steps.values))})
            return column(steps, at, first=False)
        return replace(self, type="int64")

    def is_too_fine(self) -> bool:
        """Return whether this is a range of fractions whose gaps are smaller than the last digit that is kept."""
        steps = self.steps
        if steps.values is not None or self.type != "double" or self.size == 1:
            return False
        first, second = _range_value(steps, 0), _range_value(steps, 1)
        if steps.scale == "log":
            return abs(second / first - 1) < 10.0 ** (1 - DIGITS)
        return first == second or abs(second - first) < 10.0 ** -_decimals(steps)

    def repeats(self) -> bool:
        """Return whether this is a range of whole numbers in which rounding gives a number twice."""
        if self.steps.values is not None or self.type != "int64":
            return False
        # In ascending order of the values, the gaps between them never shrink.
        order = range(self.size)[:: 1 if self.at(0) <= self.at(self.size - 1) else -1]

        def gap_after(k: int) -> float:
            return _range_value(self.steps, order[k + 1]) - _range_value(self.steps, order[k])

        # Gaps below 1 skip no number, so they repeat a number unless each gap advances by 1.
        narrow_gaps = bisect_left(range(self.size - 1), 1.0, key=gap_after)
        if self.at(order[narrow_gaps]) - self.at(order[0]) < narrow_gaps:
            return True
        # A gap of exactly 1 can repeat a number too, because both 1.5 and 2.5 round to 2.
        following = [self.at(j) for j in order[narrow_gaps : narrow_gaps + 3]]
        return len(set(following)) < len(following)


def column(steps: Steps, at: str, *, first: bool = True, zipped: bool = False) -> Column:
    """Build the Column for one field of an axis. `at` is the axis's path in the sweep document, for error messages.

    Raises: ScenarioError for a range of more than MAX_RUNS values, and for repeated values or labels in the `first` field
    of an axis, which identifies the axis's points. If that field is `zipped` with other fields and has labels, only the
    labels must differ.
    """
    if steps.values is not None:
        column_type = "string" if steps.labels is not None else _type_of(steps.values) or "string"
        result = Column(steps.path, steps, len(steps.values), column_type)
        # Compare the values as JSON text, because objects and lists cannot be put into a set.
        values = () if zipped and steps.labels else [_json(as_whole(v)) for v in steps.values]
        for noun, entries in (("value", values), ("label", result.labels or ())):
            if first and (duplicate := first_repeated(entries)) is not None:
                raise ScenarioError(f"{at}.{noun}s", duplicate, f"each {noun} once", f"{noun} given twice")
        return result
    integers = isinstance(steps.start, int) and isinstance(steps.step, int)
    return Column(steps.path, steps, _size(steps, at), "int64" if integers else "double")


def multiple(first: Column, steps: Steps, at: str) -> Column:
    """Build the Column for a field with `times`, in a zip that begins with `first`. Raises ScenarioError at path `at`."""
    assert steps.times is not None
    if first.size > MAX_VALUES:
        allowed = f"a first field with at most {MAX_VALUES:,} values"
        raise ScenarioError(f"{at}.times", steps.times, allowed, "too many values to multiply")
    factors = [first.at(j) for j in range(first.size)]
    if not all(type(x) in (int, float) and abs(x) <= MAX_FACTOR for x in factors):
        allowed = f"`values` here, or a first field whose values are all numbers up to {MAX_FACTOR:g}"
        raise ScenarioError(f"{at}.times", steps.times, allowed, f"{first.path} cannot be multiplied")
    values = tuple(float(f"{x * steps.times:.{DIGITS}g}") for x in factors)
    return Column(steps.path, steps.model_copy(update={"values": values}), first.size, "double")


def _size(steps: Steps, at: str) -> int:
    """Return the number of values in the range at the document path `at`. Raises ScenarioError above MAX_RUNS."""
    if steps.count is not None:
        return steps.count
    assert steps.start is not None
    assert steps.to is not None
    assert steps.step is not None
    if steps.scale == "log":
        gaps = math.log(steps.to / steps.start) / math.log(steps.step)
    else:
        gaps = (steps.to - steps.start) / steps.step
    if gaps >= MAX_RUNS:  # it may be infinite
        allowed = f"a step that gives at most {MAX_RUNS:,} values"
        raise ScenarioError(f"{at}.step", steps.step, allowed, "too many values in a range")
    # The 1e-9 keeps the last value if a rounding error leaves the quotient just below a whole number.
    return math.floor(gaps + 1e-9) + 1


def _range_value(steps: Steps, j: int) -> float:
    """Return value number `j` of a range, before rounding."""
    start, to = steps.start, steps.to
    assert start is not None
    assert to is not None
    if steps.step is not None:
        return start * steps.step**j if steps.scale == "log" else start + steps.step * j
    assert steps.count is not None
    # Return the two ends exactly, without rounding errors.
    if j == 0 or steps.count == 1:
        return start
    if j == steps.count - 1:
        return to
    share = j / (steps.count - 1)
    return start * (to / start) ** share if steps.scale == "log" else start + (to - start) * share


def _round(x: float, steps: Steps) -> float:
    """Round to 12 digits, counted from the value itself on a log scale, and from the range's larger end otherwise."""
    if steps.scale == "log":
        return float(f"{x:.{DIGITS}g}")
    # Adding 0.0 turns -0.0 into 0.0.
    return round(x, _decimals(steps)) + 0.0


def _decimals(steps: Steps) -> int:
    """Return the number of decimal places that the values of a linear range keep."""
    largest = max(abs(steps.start or 0), abs(steps.to or 0))
    return DIGITS - math.ceil(math.log10(largest or 1))


def _type_of(values: tuple[JsonValue, ...]) -> RowType | None:
    """Return the common column type of the values, or None if they have mixed types or fit into no column."""
    kinds = {type(v) for v in values}
    largest = max((abs(v) for v in values if type(v) is int), default=0)
    if kinds == {bool}:
        return "bool"
    if kinds == {int} and largest < 2**63:
        return "int64"
    if kinds <= {int, float} and largest <= sys.float_info.max:
        return "double"
    return "string" if kinds == {str} else None


def _json(value: object) -> str:
    """Return the value as compact JSON with sorted keys, so that equal values give equal text."""
    return json.dumps(value, ensure_ascii=False, sort_keys=True, separators=(",", ":"))


@dataclass(frozen=True)
class Axis:
    """One dimension of a sweep's grid: one scenario field, or several fields that change together."""

    columns: tuple[Column, ...]

    @property
    def size(self) -> int:
        """The number of values."""
        return self.columns[0].size

    def changes(self, *parts: str) -> bool:
        """Return whether the axis sets one of these top-level fields of the scenario, or something inside it."""
        return any(c.path.partition(".")[0] in parts for c in self.columns)


def build_axes(axes: tuple[Steps | Zip, ...]) -> tuple[Axis, ...]:
    """Build the Axis objects for the `axes` of a sweep document.

    Raises: ScenarioError for a field on two axes, the seed, equal values, and zipped fields with different numbers of
    values.
    """
    result, location_by_path = [], dict[str, str]()
    for k, axis in enumerate(axes):
        columns: list[Column] = []
        parts = axis.zip if isinstance(axis, Zip) else (axis,)
        for i, steps in enumerate(parts):
            location = f"axes[{k}].zip[{i}]" if isinstance(axis, Zip) else f"axes[{k}]"
            _check_path(steps.path, location, location_by_path)
            location_by_path[steps.path] = location
            if steps.times is None:
                columns.append(column(steps, location, first=i == 0, zipped=len(parts) > 1))
            elif columns:
                columns.append(multiple(columns[0], steps, location))
            else:
                allowed = "`times` only in a zip, after a field with values or a range"
                raise ScenarioError(f"{location}.times", steps.times, allowed, "nothing to multiply")
        sizes = [c.size for c in columns]
        if len(set(sizes)) > 1:
            counted = " and ".join(f"{size:,}" for size in sizes)
            raise ScenarioError(
                f"axes[{k}].zip",
                f"{counted} values",
                "equally many of each field",
                "the lists have different lengths",
            )
        result.append(Axis(tuple(columns)))
    return tuple(result)


def _check_path(path: str, at: str, before: dict[str, str]) -> None:
    """Raise ScenarioError if the scenario field `path` is the seed, or repeats or contains the field of an earlier axis.

    `at` is the location of this axis in the sweep document. `before` maps the fields of earlier axes to their locations.
    """
    if path == "seed":
        allowed = "any other field; seeds are first_seed and repetitions"
        raise ScenarioError(f"{at}.path", path, allowed, "the seed cannot be an axis")
    for earlier_path, earlier_location in before.items():
        if earlier_path == path:
            raise ScenarioError(
                f"{at}.path", path, f"another field; {earlier_location} has this one", "field given twice"
            )
        if earlier_path.startswith(f"{path}."):
            allowed = f"this axis before {earlier_location}, whose {earlier_path} it would overwrite"
            raise ScenarioError(f"{at}.path", path, allowed, "contradictory axes")
