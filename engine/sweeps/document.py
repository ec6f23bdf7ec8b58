"""Defines and loads the sweep document (version 1): a base scenario, axes over its fields, repetitions and metrics."""

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from hashlib import blake2b
from math import isinf, prod
from typing import Annotated, Any, Literal

from pydantic import Field, JsonValue, TypeAdapter, ValidationError

from engine.core.errors import ScenarioError
from engine.documents.field_types import Name, Number, Part, Text, WholeNumber, as_whole
from engine.documents.json_reader import plain_tree
from engine.documents.limits import MAX_SEED
from engine.documents.validation import explain
from engine.documents.wording import one_of
from engine.plugins.inputs import inputs_of
from engine.registry import plugins_among, protocol
from engine.scenario.scenario import as_document, dump, load_scenario
from engine.scenario.spelling import respelt
from engine.scenario.true_coordinates import with_relative_moves
from engine.sweeps import checks, metrics
from engine.sweeps.axes import MAX_RUNS, PARAMETERS_PREFIX, Axis, Path, Steps, Zip, build_axes
from engine.sweeps.columns import check_axis_names
from engine.sweeps.former_values import MOST_SHARED
from engine.sweeps.goal import GOAL_SEEDS, MetricName, SweepGoal, with_goal_seeds
from engine.sweeps.goal_checks import check_comparable, check_goal
from engine.sweeps.grid import PROTOCOL_PATHS, Sweep
from engine.sweeps.metrics import MOST_METRICS
from engine.sweeps.unused_axes import check_axes_are_used


class SweepDocument(Part):
    """A sweep document, version 1."""

    version: Literal[1]
    name: Annotated[str, Text(200)] = Field(default="", description="the title of the results")
    base: dict[str, JsonValue] = Field(description="a scenario document; its seed is ignored")
    axes: tuple[Steps | Zip, ...] = Field(
        default=(), max_length=20, description="the axes; every combination of their values is a point"
    )
    repetitions: Annotated[int, WholeNumber(1, 1_000_000, "seeds")] = Field(
        default=1,
        description=f"runs of every point, with seeds first_seed, first_seed + 1, …; at least {GOAL_SEEDS} for a goal",
    )
    first_seed: Annotated[int, WholeNumber(0, MAX_SEED)] = Field(
        default=1, description="the seed of each point's first run"
    )
    compare: Path | None = Field(
        default=None, description="the name or path of the axis whose values are compared in pairs"
    )
    metrics: tuple[MetricName, ...] = Field(
        default=(),
        max_length=MOST_METRICS,
        description="the metrics to measure, and ratios of them; if empty, the default metrics",
    )
    goal: SweepGoal | None = Field(default=None, description="what makes a choice the best")
    method: Literal["auto", "compiled", "interpreted", "routes"] = Field(
        default="auto",
        description="the engine; `auto` uses compiled code if it is in the cache or compiling pays",
    )
    timeout_s: Annotated[float, Number(0, 86_400, "seconds", open_low=True)] = Field(
        default=60.0,
        description="the wall-clock time after which a run is aborted; its row then reports the error",
    )
    plugins: dict[Name, Name] = Field(
        default={}, max_length=1000, description="the hash of each plug-in's source; Ringcast fills this in"
    )
    plugin_inputs: dict[Name, Name] = Field(
        default={},
        max_length=1000,
        description="the hash of the other modules and the data that a plug-in uses; Ringcast fills this in",
    )
    shared_with: dict[Path, Annotated[tuple[JsonValue, ...], Field(max_length=MOST_SHARED)]] = Field(
        default={},
        max_length=400,
        description="former values of axes, which still decide the automatic times and area; Ringcast fills this in",
    )


def load_sweep(data: bytes | str | Mapping[str, Any], what: str = "sweep", *, checked: bool = False) -> Sweep:
    """Load a sweep and check that the values on its axes give valid scenarios.

    checked: the document was checked before, so only its size is checked again, and not its values. Such a
    document has one repetition unless it says otherwise, because the canonical form omits that number.

    Raises: ScenarioError naming the path in the sweep document, the value and what is allowed.
    """
    if isinstance(data, Mapping) and "axes" in data:
        data = {**data, "axes": _with_text_infinities(data["axes"])}
    tree = plain_tree(data, what)
    if not isinstance(tree, dict):
        raise ScenarioError(what, tree, "an object with version, base, axes, …", "not a sweep document")
    # Normalise the spelling of protocol names first, so that equal sweeps get equal documents.
    document = _respelt(_validate(tree if checked else with_goal_seeds(tree)))
    axes = build_axes(document.axes)
    # The document keeps the names of removed metrics, because the id of a stored sweep is its hash.
    measured, _ = metrics.measured(document.metrics, routes=document.method == "routes")
    _check_size(document, axes)
    sweep = Sweep(
        _canonical(document),
        checks.round_ranges(document.base, axes),
        metrics.spelt_out(measured),
        document.goal,
    )
    if sweep.compare is not None:  # a stored document has the path, so that the axis can be renamed
        sweep = replace(sweep, plain=sweep.plain | {"compare": sweep.path_of(sweep.compare)})
    if not checked:
        check_axis_names(sweep)
        _check(sweep, document)
    if not document.metrics:
        names = metrics.default_metrics(sweep.protocols, routes=sweep.method == "routes")
        # In a real mesh, the delivery ratio favours the setting that cuts off the most subscribers.
        if "delivery_ratio" in names and sweep.has_own_mesh():
            names.insert(0, "delivery_of_published")
        sweep = replace(sweep, metrics=tuple(names))
    if sweep.goal is not None:
        goal = sweep.by_paths(sweep.goal)
        sweep = _with_metrics_of(goal, replace(sweep, goal=goal), checked=checked)
    if checked:
        return sweep
    check_axis_names(sweep)  # again, because the defaults and the goal have added metrics
    return with_plugins(sweep)


def _with_metrics_of(goal: SweepGoal, sweep: Sweep, *, checked: bool) -> Sweep:
    """Return the sweep with the goal's metrics, which its document then lists unless it has them anyway.

    Raises: ScenarioError if the sweep cannot answer the goal, unless it was `checked` before.
    """
    wanted = dict.fromkeys(goal.metrics.values())
    if further := [name for name in wanted if name not in sweep.metrics and not metrics.is_removed(name)]:
        plain = sweep.plain | {"metrics": [*(sweep.plain.get("metrics") or sweep.metrics), *further]}
        sweep = replace(
            sweep, plain=json.loads(dump(plain)), metrics=metrics.spelt_out((*sweep.metrics, *further))
        )
    if not checked:
        metrics.check_names(goal.metrics, sweep.protocols, routes=sweep.method == "routes")
        metrics.check_columns(sweep.metrics)
        check_goal(sweep, goal)
        check_comparable(sweep, goal)
    return sweep


def _with_text_infinities(axes: Any) -> Any:
    """Write the infinities on the axes of protocol parameters as text, as in JSON. Invalid axes stay as they are."""

    def spelt(axis: Any) -> Any:
        match axis:
            case {"path": str(path), "values": [*values]} if path.startswith(PARAMETERS_PREFIX):
                return {
                    **axis,
                    "values": [str(x) if isinstance(x, float) and isinf(x) else x for x in values],
                }
        return axis

    if not isinstance(axes, list | tuple):
        return axes
    return [
        x | {"zip": list(map(spelt, x["zip"]))}
        if isinstance(x, dict) and isinstance(x.get("zip"), list)
        else spelt(x)
        for x in axes
    ]


def with_plugins(sweep: Sweep) -> Sweep:
    """Return the sweep with the current source hashes of its plug-ins recorded in its document.

    Such a document also lists its metrics, so that the results can be read without the plug-ins.
    Raises: ScenarioError for an unknown protocol in `compare`, without which the runs could start at other times.
    """
    for name in sweep.compared_names:
        try:
            protocol(name)
        except ScenarioError as error:
            problem = f"{error.problem}, whose start the runs would share"
            raise ScenarioError("base.compare", name, error.allowed, problem) from None
    plain = {key: value for key, value in sweep.plain.items() if key not in ("plugins", "plugin_inputs")}
    if plugins := plugins_among(protocol(name).name for name in sweep.needed_names):
        if inputs := {name: x for name in plugins if (x := inputs_of(protocol(name)).digest)}:
            plain["plugin_inputs"] = inputs
        plain = json.loads(
            dump({**plain, "plugins": plugins, "metrics": plain.get("metrics") or sweep.metrics})
        )
    return replace(sweep, plain=plain)


def _check(sweep: Sweep, document: SweepDocument) -> None:
    """Check the sweep's compared axis, axis values, method and metrics. Raises: ScenarioError"""
    if document.compare is not None and sweep.compared is None:
        paths = [c.steps.name or c.path for c in sweep.columns]
        raise ScenarioError("compare", document.compare, one_of(document.compare, paths), "not an axis")
    sweep.sharing(0)
    checks.check(sweep)
    check_shared(sweep)
    check_axes_are_used(sweep)
    for spec in sweep.protocols:
        if sweep.method == "compiled" and not spec.nodes.can_compile:
            problem = f"{spec.title} is written in ordinary Python, which only the interpreted engine runs"
            raise ScenarioError("method", sweep.method, "auto or interpreted", problem)
    metrics.check(document.metrics, sweep.protocols, routes=sweep.method == "routes")


def check_shared(sweep: Sweep) -> None:
    """Check the values in `shared_with` like those on the axes. Raises: ScenarioError"""
    if (wider := sweep.sharing(0)[0]) is sweep:
        return
    try:
        checks.check(wider)
    except ScenarioError as error:
        raise ScenarioError("shared_with", error.value, error.allowed, error.problem) from None
    # Only the sweep's own plug-ins are hashed and sent to the workers.
    if unsent := plugins_among(x.name for x in wider.protocols).keys() - set(sweep.needed_names):
        allowed = "built-in protocols, and plug-ins that the sweep simulates"
        raise ScenarioError("shared_with", min(unsent), allowed, "a plug-in that the sweep does not use")


def _validate(tree: dict[str, Any]) -> SweepDocument:
    """Validate the JSON data as a SweepDocument. Raises: ScenarioError

    Each axis is validated on its own first, so that an error says whether a single field or a zip is wrong.
    """
    version = as_whole(tree.get("version"))
    if isinstance(version, int) and not isinstance(version, bool) and version > 1:
        raise ScenarioError(
            "version", version, "1; this document needs a newer Ringcast", "a newer document version"
        )
    axes = tree.get("axes")
    for k, axis in enumerate(axes if isinstance(axes, list | tuple) else ()):
        kind = Zip if isinstance(axis, dict) and "zip" in axis else Steps
        try:
            kind.model_validate(axis)
        except ValidationError as e:
            raise explain(e, axis, kind, ("axes", k)) from None
    try:
        return SweepDocument.model_validate(tree)
    except ValidationError as e:
        raise explain(e, tree, SweepDocument) from None


def _respelt(document: SweepDocument) -> SweepDocument:
    """Return the document with each protocol in its canonical spelling, so that spelling affects neither rows nor id."""
    base = {name: respelt(value) if name == "protocol" else value for name, value in document.base.items()}
    axes = tuple(
        Zip(zip=tuple(map(_respelt_steps, axis.zip))) if isinstance(axis, Zip) else _respelt_steps(axis)
        for axis in document.axes
    )
    return document.model_copy(update={"base": base, "axes": axes})


def _respelt_steps(steps: Steps) -> Steps:
    """Return the axis with its values in canonical spelling if they are protocols, and unchanged otherwise."""
    if steps.values is None or steps.path not in PROTOCOL_PATHS:
        return steps
    if steps.path == "protocol":
        values = (respelt({"name": x} if isinstance(x, str) else x) for x in steps.values)
    else:
        values = (respelt({"name": x})["name"] for x in steps.values)
    return steps.model_copy(update={"values": tuple(values)})


def _canonical(document: SweepDocument) -> dict[str, Any]:
    """Return the document as JSON data that is equal for equal sweeps: 10 for 10.0, and a base with its written fields."""
    tree = document.model_dump(mode="json", by_alias=True, exclude_defaults=True, exclude={"goal"})
    # Coordinates such as UTM stay as they are written, because an axis may replace only x or only y.
    if with_relative_moves(document.base) == document.base:
        with suppress(ScenarioError):  # the base may be valid only with values of the axes
            tree["base"] = as_document(load_scenario(document.base))
    plain: dict[str, Any] = json.loads(dump(tree))
    return plain


def _check_size(document: SweepDocument, axes: tuple[Axis, ...]) -> None:
    """Raise ScenarioError if the sweep has too many runs, or its last seed is too large."""
    points, repetitions = prod(axis.size for axis in axes), document.repetitions
    if points * repetitions > MAX_RUNS:
        value = f"{points:,} points with {repetitions:,} repetitions, {points * repetitions:,} runs"
        allowed = f"at most {MAX_RUNS:,} runs: fewer values or repetitions"
        raise ScenarioError("axes", value, allowed, "too many runs")
    if document.first_seed + repetitions - 1 > MAX_SEED:
        raise ScenarioError(
            "first_seed", document.first_seed, f"seeds up to {MAX_SEED}", "the last seed is too large"
        )


def sweep_id(sweep: Sweep) -> str:
    """Return a hash of the document as 16 hexadecimal digits. The document includes the hashes of its plug-ins."""
    return blake2b(dump(sweep.plain), digest_size=8).hexdigest()


def schema() -> dict[str, Any]:
    """The JSON schema of a sweep document."""
    return TypeAdapter(SweepDocument).json_schema(by_alias=True)
