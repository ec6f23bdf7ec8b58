"""Checks that the values of a sweep give valid scenarios, collects warnings, and rounds the ranges of integer fields."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

from engine.core.declare import Role
from engine.core.errors import ProtocolBug, ScenarioError
from engine.core.warning_kinds import RunWarning
from engine.documents.wording import plural
from engine.networks.node_count import node_count
from engine.registry import parameters, protocol
from engine.run.batch import varied
from engine.run.run import Run
from engine.run.setup.checks import checked, with_timers
from engine.run.setup.setup import Setup
from engine.run.warnings.weak_links import early_warnings, of_links, selection_note
from engine.scenario.automatic.rivals import automatic_rates, check_rates
from engine.scenario.earlier.defaults import with_old_defaults
from engine.scenario.scenario import Scenario, load_scenario
from engine.scenario.warnings import of_document
from engine.sweeps.axes import DIGITS, Axis, Column, multiple
from engine.sweeps.grid import Sweep
from engine.sweeps.node_names import Networks
from engine.sweeps.static_runs import check_routes
from engine.sweeps.times import Times

MAX_CHECKED = 100
"""The largest number of values that are checked on one axis. A longer axis is sampled evenly, including both ends."""
MAX_WARNINGS = 5
MAX_BUILT = 9
"""The largest number of points whose runs are set up to look for warnings."""
_MOST_BUILT_NODES = 2_000
"""The largest total number of nodes in the complete runs that a dry run builds."""
NOT_WHOLE = "not a whole number"


def load_checked(document: Mapping[str, Any]) -> Scenario:
    """Load a scenario and check its protocol's parameters, but not whether the named nodes exist. Raises: ScenarioError"""
    scenario = load_scenario(dict(document))
    spec = protocol(scenario.protocol.name)
    node_params = {p.name for p in spec.all_params() if p.kind == "node" and not p.gives_nodes}
    params = {name: value for name, value in with_timers(scenario, spec).items() if name not in node_params}
    # Link selection has one quality threshold for dropping a link and another for accepting it. If only the first is
    # given, it can be checked only by building the network.
    if params.get(spec.name_of(Role.QUALITY_OUT)) and spec.name_of(Role.QUALITY_IN) not in params:
        checked(
            scenario, drawn=False
        )  # its limit is the threshold that link selection chooses for the network
    else:
        parameters(spec, params, None)
    return scenario


def round_ranges(base: Mapping[str, Any], axes: tuple[Axis, ...]) -> tuple[Axis, ...]:
    """Return the axes with their ranges rounded to whole numbers wherever the scenario field requires whole numbers."""
    result = []
    for k, axis in enumerate(axes):
        columns: list[Column] = []
        for given in axis.columns:
            # A multiple follows the rounded values of the first field.
            c = multiple(columns[0], given.steps, f"axes[{k}]") if given.steps.times else given
            is_double = c.type == "double"
            columns.append(c.rounded(f"axes[{k}]") if is_double and _needs_whole(base, axes, c) else c)
        result.append(replace(axis, columns=tuple(columns)))
    return tuple(result)


def _needs_whole(base: Mapping[str, Any], axes: tuple[Axis, ...], c: Column) -> bool:
    """Return whether the field of column `c` takes only whole numbers, by testing whether it rejects a fraction."""
    # Take the first value of every axis, and then replace the value of this column with a fraction.
    values = {other.path: other.at(0) for axis in axes for other in axis.columns}
    with suppress(ScenarioError):  # `check` reports a path that does not exist
        document = varied(base, {**values, c.path: int(c.at(0)) + 0.5})
        # The base of a stored sweep may be valid only with its own defaults, and that error would hide the fraction's.
        for adapted in (dict, with_old_defaults):
            try:
                load_checked(adapted(document))
            except ScenarioError as error:
                if error.problem == NOT_WHOLE and _overlaps(error.path, c.path):
                    return True
            else:
                break
    return False


def check(sweep: Sweep) -> None:
    """Check that each sampled value of each axis gives a valid scenario; raise ScenarioError otherwise.

    A value passes if it is valid together with either the first or the last values of the other axes.
    """
    networks = Networks(sweep)
    if not sweep.axes:
        _try(sweep, {}, networks)
    for axis_index, axis in enumerate(sweep.axes):
        _check_distinct(axis, f"axes[{axis_index}]")
        for value_index in checked_indices(axis.size):
            errors = []
            # Try the other axes at their first values, and then at their last (-1 % size is the last index).
            for end in (0, -1):
                values = {
                    c.path: c.at(value_index if other is axis else end % c.size)
                    for other in sweep.axes
                    for c in other.columns
                }
                try:
                    _try(sweep, values, networks)
                except ScenarioError as error:
                    errors.append(error)
                else:
                    break
            else:
                raise _locate(errors[0], axis_index, value_index, sweep.axes)
    _check_rates(sweep)


def sampled_rates(sweep: Sweep) -> set[float]:
    """Return the automatic rates of sampled points."""
    points = set()
    for k, axis in enumerate(sweep.axes):
        if axis.changes("radio", "workload", "topology", "clients"):
            # Counting the publishers may need a network, so fewer networks are sampled than other values.
            most = MAX_BUILT if axis.changes("topology", "clients") else MAX_CHECKED
            for digits in (sweep.digits(0), sweep.digits(sweep.points - 1)):
                indices = checked_indices(axis.size, most)
                points |= {sweep.point_of([*digits[:k], j, *digits[k + 1 :]]) for j in indices}
    rivals = []
    for point in {sweep.first_with_same(x, "radio", "workload", "topology", "clients") for x in points}:
        with suppress(ScenarioError):  # Such a point becomes rows with the error.
            document = sweep.as_written(point * sweep.repetitions)
            if isinstance(workload := document.get("workload"), dict) and workload.get("rate_per_s") is None:
                rivals.append(load_scenario(document))
    return automatic_rates(rivals)


def _check_rates(sweep: Sweep) -> None:
    """Raise ScenarioError if sampled points would get different automatic rates."""
    try:
        check_rates(sampled_rates(sweep))
    except ScenarioError as error:
        raise _in_base(error) from None


def _in_base(error: ScenarioError) -> ScenarioError:
    return ScenarioError(f"base.{error.path}", error.value, error.allowed, error.problem)


def _check_distinct(axis: Axis, at: str) -> None:
    """Raise ScenarioError at the document path `at` if a range of the axis may give a number twice."""
    for c in axis.columns:
        if c.is_too_fine():
            allowed = f"fewer values or a wider range: the values of a range are rounded to {DIGITS} digits"
            raise ScenarioError(at, f"{c.size:,} values", allowed, "too many values in a range")
        if c.repeats():
            first, last = c.at(0), c.at(c.size - 1)
            allowed = (
                f"fewer values: {c.path} takes whole numbers, and from {first} to {last} some come twice"
            )
            raise ScenarioError(at, f"{c.size:,} values", allowed, "too many values in a range")


def _try(sweep: Sweep, values: Mapping[str, Any], networks: Networks) -> None:
    """Raise ScenarioError unless the base scenario with these field values is valid for the sweep's method."""
    try:
        scenario = load_checked(varied(sweep.base, {**values, "seed": sweep.first_seed}))
        if sweep.method == "routes":
            check_routes(scenario)
        scenario.own_mesh()  # this refuses signals that cannot be converted to the radio's settings
        networks.check(scenario)
    except ScenarioError as error:
        # Without axis values, the error must be in the part `base` of the sweep document.
        if not values:
            raise _in_base(error) from None
        raise


def notice(foreseen: Iterable[RunWarning]) -> str:
    """Return the line that announces these warnings before a sweep starts, or "" if there are no warnings."""
    count = len(first_of_each(foreseen))
    line = (
        f"note: expect {plural(count, 'warning')} at the end, which ringcast sweep --dry-run prints at once\n"
    )
    return line if count else ""


def first_of_each(found: Iterable[RunWarning]) -> dict[str, RunWarning]:
    """Return the first warning of each kind, by the kind's name."""
    by_kind: dict[str, RunWarning] = {}
    for warning in found:
        by_kind.setdefault(warning.name, warning)
    return by_kind


def of_documents(sweep: Sweep) -> Iterator[RunWarning]:
    """Yield the warnings that follow from the scenario documents of the sweep.

    Of the points (combinations of axis values), only the first and those that differ from it on one axis are examined.
    Points whose automatic times need too large a network are left out.
    """
    points = {0}
    for axis_index, axis in enumerate(sweep.axes):
        for value_index in checked_indices(axis.size):
            points.add(
                sweep.point_of([value_index if i == axis_index else 0 for i in range(len(sweep.axes))])
            )
    times = Times(sweep, _MOST_BUILT_NODES)
    for point in sorted(points):
        with suppress(ScenarioError):  # Such a point becomes rows with the error.
            if scenario := times.of(point, load_checked(sweep.as_written(point * sweep.repetitions))):
                yield from of_document(scenario, protocol(scenario.protocol.name))


def sampled_points(sweep: Sweep) -> list[int]:
    """Return up to MAX_BUILT evenly spaced points, including the first and the last."""
    return list(checked_indices(sweep.points, MAX_BUILT))


def at_start(sweep: Sweep, *, dry_run: bool) -> tuple[list[str], list[RunWarning]]:
    """Return the notes and the warnings of a few points, without simulating them.

    A dry run builds complete runs up to a total number of nodes. Of all other points, only weak links are examined.
    """
    notes, found, nodes_left, unchecked = [], [], _MOST_BUILT_NODES, 0
    for point in (points := sampled_points(sweep)):
        with suppress(ScenarioError, ProtocolBug):  # Such a point becomes rows with the error.
            document = sweep.document(point * sweep.repetitions)
            scenario = load_checked(document)
            if dry_run and (nodes := node_count(document["topology"])) <= nodes_left:
                nodes_left -= nodes
                run = Run(scenario, trace="none", drawn=False, judged=False)
                notes += [run.selection_note] if run.selected else []
                found += run.warnings()
                continue
            unchecked += 1
            if scenario.may_have_weak_links:
                setup = Setup(scenario, None, drawn=False, judged=False)
                notes += [selection_note(setup)] if setup.selected else []
                found += of_links(setup) + early_warnings(setup, setup.scenario)
    notes = list(dict.fromkeys(notes))[:MAX_WARNINGS]
    if dry_run and unchecked:
        notes.append(
            f"the networks are large, so {unchecked} of {len(points)} sampled runs were checked only for mistakes "
            "in the document and for weak links. The sweep gives all warnings at its end"
        )
    return notes, found


def checked_indices(size: int, most: int = MAX_CHECKED) -> Iterator[int]:
    """Yield the indices to check on an axis of `size` values: all of them, or `most` evenly spaced indices."""
    if size <= most:
        yield from range(size)
    else:
        yield from sorted({k * (size - 1) // (most - 1) for k in range(most)})


def _locate(error: ScenarioError, checked_axis: int, index: int, axes: tuple[Axis, ...]) -> ScenarioError:
    """Translate the error of a scenario into an error that names the responsible place in the sweep document.

    `error` occurred with the value `index` of the `checked_axis`, and the first values of the other axes. If it concerns a
    field that an axis sets, the result names that axis's path or value. Otherwise it names the field in the base scenario.
    """
    columns = [(k, i, c) for k, axis in enumerate(axes) for i, c in enumerate(axis.columns)]
    for k, i, c in sorted(columns, key=lambda x: x[0] != checked_axis):
        if _overlaps(error.path, c.path):
            axis, j = axes[k], index if k == checked_axis else 0
            location = f"axes[{k}].zip[{i}]" if len(axis.columns) > 1 else f"axes[{k}]"
            is_wrong_path = error.problem in ("unknown field", "missing") or "no such" in error.problem
            if is_wrong_path:
                return ScenarioError(
                    f"{location}.path", c.path, error.allowed, f"{error.path}: {error.problem}"
                )
            path = location if c.steps.values is None or c.steps.times else f"{location}.values[{j}]"
            return ScenarioError(
                path, error.value, error.allowed, f"{error.path}: {error.problem or 'not allowed'}"
            )
    return _in_base(error)


def _overlaps(path: str, axis: str) -> bool:
    """Return whether an error's path equals the path of an axis, or one of the two paths contains the other."""
    dotted = path.replace("[", ".").replace("]", "")
    return dotted == axis or dotted.startswith(f"{axis}.") or axis.startswith(f"{dotted}.")
