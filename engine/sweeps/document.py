"""The sweep document, version 1: a base scenario, axes over its fields, how often each point is repeated, what is measured.

Runs are numbered: run i belongs to point i // repetitions and has the seed first_seed + i % repetitions. The digits of a
point in mixed radix are its indices on the axes; the last axis changes fastest. So any run follows from its number, and
the grid is never expanded. All points use the same seeds, and with them the same networks, faults and workloads, unless an
axis changes these.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property
from hashlib import blake2b
from math import prod
from typing import Annotated, Any, Literal

from pydantic import Field, JsonValue, TypeAdapter, ValidationError

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.field_types import Name, Number, Part, Text, WholeNumber
from engine.documents.json_reader import plain_tree
from engine.documents.limits import MAX_SEED
from engine.documents.validation import explain
from engine.documents.wording import one_of
from engine.registry import plugins_among, protocol
from engine.run.batch import varied
from engine.scenario.scenario import canonical_tree, dump, load_scenario
from engine.scenario.spelling import respelt
from engine.sweeps import checks, metrics
from engine.sweeps.axes import MAX_RUNS, Axis, Column, Path, RowType, Steps, Zip, build_axes

PROTOCOL_PATHS = ("protocol", "protocol.name")


class SweepDocument(Part):
    """A sweep document, version 1."""

    version: Literal[1]
    name: Annotated[str, Text(200)] = ""
    base: dict[str, JsonValue] = Field(description="a scenario document; its seed counts for nothing")
    axes: tuple[Steps | Zip, ...] = Field(default=(), max_length=20, description="crossed with each other")
    repetitions: Annotated[int, WholeNumber(1, 1_000_000, "seeds")] = Field(
        default=1, description="runs of every point, with seeds first_seed, first_seed + 1, …"
    )
    first_seed: Annotated[int, WholeNumber(0, MAX_SEED)] = 1
    compare: Path | None = Field(default=None, description="the axis whose values are compared in pairs")
    metrics: tuple[Annotated[str, Text(100, 1)], ...] = Field(
        default=(), max_length=100, description="columns of a batch and ratios of them; none: the usual ones"
    )
    method: Literal["auto", "compiled", "interpreted", "routes"] = Field(
        default="auto", description="auto: compiled where the protocol can be; routes: static kernels"
    )
    timeout_s: Annotated[float, Number(0, 86_400, "seconds", open_low=True)] = Field(
        default=60.0, description="real time after which a run is given up and becomes a row with its error"
    )
    plugins: dict[Name, Name] = Field(
        default={}, max_length=1000, description="the hash of each plug-in's source; Ringcast fills this in"
    )


@dataclass(frozen=True)
class Sweep:
    """A checked sweep. plain: its canonical document. metrics: those of the document, or the default ones."""

    plain: dict[str, Any]
    axes: tuple[Axis, ...]
    metrics: tuple[str, ...]

    # --- fields

    @property
    def name(self) -> str:
        """Its name."""
        return str(self.plain.get("name", ""))

    @property
    def base(self) -> dict[str, Any]:
        """The base scenario document."""
        base: dict[str, Any] = self.plain["base"]
        return base

    @property
    def repetitions(self) -> int:
        """Runs of every point."""
        return int(self.plain.get("repetitions", 1))

    @property
    def first_seed(self) -> int:
        """Seed of the first repetition."""
        return int(self.plain.get("first_seed", 1))

    @property
    def compare(self) -> str | None:
        """Path of the axis whose values are compared in pairs."""
        return self.plain.get("compare")

    @property
    def method(self) -> str:
        """auto, compiled, interpreted or routes."""
        return str(self.plain.get("method", "auto"))

    @property
    def timeout_s(self) -> float:
        """Real seconds after which a run is given up."""
        return float(self.plain.get("timeout_s", 60.0))

    @property
    def plugins(self) -> dict[str, str]:
        """The hash of the source of each plug-in among its protocols."""
        return dict(self.plain.get("plugins", {}))

    def check_plugins(self) -> None:
        """Raises: ScenarioError unless the plug-ins are loaded with the source that the sweep was begun with."""
        loaded = plugins_among(self.plugins)
        for name, digest in self.plugins.items():
            if loaded.get(name) != digest:
                problem = f"the plug-in {name} {'has changed' if name in loaded else 'is not loaded'}"
                allowed = "--plugin with the file as it was, or a new sweep; the old results stay readable"
                raise ScenarioError("plugins", name, allowed, problem)

    @cached_property
    def columns(self) -> tuple[Column, ...]:
        """The columns of all axes, in order."""
        return tuple(c for axis in self.axes for c in axis.columns)

    @property
    def types(self) -> dict[str, RowType]:
        """By axis path: the type of its column in the rows."""
        return {c.path: c.type for c in self.columns}

    @property
    def labels(self) -> dict[str, tuple[str, ...]]:
        """By axis path: names of the values, if they need any."""
        return {c.path: c.labels for c in self.columns if c.labels is not None}

    @cached_property
    def protocols(self) -> list[ProtocolSpec]:
        """All its protocols."""
        names = dict.fromkeys(_protocol_names(self.base, self.columns))
        return [protocol(name) for name in names]

    @cached_property
    def protocol_axis(self) -> tuple[int, list[ProtocolSpec]]:
        """(stride, protocols): a point plays `protocols[point // stride % len(protocols)]`."""
        stride = 1
        for axis in reversed(self.axes):
            for c in reversed(axis.columns):
                if c.path in PROTOCOL_PATHS:
                    return stride, [protocol(name) for name in _protocol_names(self.base, (c,))]
            stride *= axis.size
        return 1, self.protocols

    # --- arithmetic

    @cached_property
    def points(self) -> int:
        """The number of combinations of values."""
        return prod(axis.size for axis in self.axes)

    @property
    def runs(self) -> int:
        """points × repetitions"""
        return self.points * self.repetitions

    def digits(self, point: int) -> tuple[int, ...]:
        """The index of a point on each axis."""
        if not 0 <= point < self.points:
            raise IndexError(f"point {point} of {self.points}")
        digits = []
        for axis in reversed(self.axes):
            point, digit = divmod(point, axis.size)
            digits.append(digit)
        return tuple(reversed(digits))

    def point_of(self, digits: Sequence[int]) -> int:
        """The point with these indices on the axes."""
        point = 0
        for axis, digit in zip(self.axes, digits, strict=True):
            point = point * axis.size + digit
        return point

    def _indices(self, point: int) -> Iterator[tuple[Column, int]]:
        for axis, digit in zip(self.axes, self.digits(point), strict=True):
            for c in axis.columns:
                yield c, digit

    def point(self, point: int) -> dict[str, Any]:
        """By axis path: the value that the scenario gets."""
        return {c.path: c.at(j) for c, j in self._indices(point)}

    def shown(self, point: int) -> dict[str, Any]:
        """By axis path: the value as rows have it; objects as their label."""
        return {c.path: c.shown(j) for c, j in self._indices(point)}

    def seed(self, run: int) -> int:
        """The seed of a run."""
        return self.first_seed + run % self.repetitions

    def run(self, run: int) -> dict[str, Any]:
        """The fields that a run sets in the base scenario: the point's values and the seed."""
        return {**self.point(run // self.repetitions), "seed": self.seed(run)}

    def document(self, run: int) -> dict[str, Any]:
        """The scenario document of a run."""
        return varied(self.base, self.run(run))

    # --- comparison

    @cached_property
    def compared(self) -> tuple[int, int] | None:
        """(stride, size) of the compared axis: points that differ by multiples of stride differ only there."""
        for k, axis in enumerate(self.axes):
            if any(c.path == self.compare for c in axis.columns):
                return prod(a.size for a in self.axes[k + 1 :]), axis.size
        return None


def load_sweep(data: bytes | str | Mapping[str, Any], what: str = "sweep", *, checked: bool = False) -> Sweep:
    """Load a sweep and check that the values on its axes give valid scenarios.

    checked: the document was checked before, so its values are not checked again.

    Raises: ScenarioError naming the path in the sweep document, the value and what is allowed.
    """
    tree = plain_tree(data, what)
    if not isinstance(tree, dict):
        raise ScenarioError(what, tree, "an object with version, base, axes, …", "not a sweep document")
    document = _respelt(_validate(tree))
    axes = build_axes(document.axes)
    sweep = Sweep(_canonical(document), checks.round_ranges(document.base, axes), document.metrics)
    if not checked:
        _check(sweep, document)
    if not document.metrics:
        names = metrics.default_metrics(sweep.protocols, routes=sweep.method == "routes")
        sweep = replace(sweep, metrics=tuple(names))
    return sweep if checked else _with_plugins(sweep)


def _with_plugins(sweep: Sweep) -> Sweep:
    """The document names the present source of its plug-ins, and its metrics, so that it can be read without them."""
    plain = {key: value for key, value in sweep.plain.items() if key != "plugins"}
    if plugins := plugins_among(spec.name for spec in sweep.protocols):
        plain = json.loads(dump({**plain, "plugins": plugins, "metrics": sweep.metrics}))
    return replace(sweep, plain=plain)


def _check(sweep: Sweep, document: SweepDocument) -> None:
    _check_size(sweep)
    if document.compare is not None and sweep.compared is None:
        paths = [c.path for c in sweep.columns]
        raise ScenarioError("compare", document.compare, one_of(document.compare, paths), "not an axis")
    checks.check(sweep)
    metrics.check(document.metrics, sweep.protocols, routes=sweep.method == "routes")


def _validate(tree: dict[str, Any]) -> SweepDocument:
    """Validate each axis first, so that an error says whether one field or a zip is wrong."""
    version = tree.get("version")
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
    """The document with each protocol in its canonical spelling, so that rows and the id do not depend on it."""
    base = {name: respelt(value) if name == "protocol" else value for name, value in document.base.items()}
    axes = tuple(
        Zip(zip=tuple(map(_respelt_steps, axis.zip))) if isinstance(axis, Zip) else _respelt_steps(axis)
        for axis in document.axes
    )
    return document.model_copy(update={"base": base, "axes": axes})


def _respelt_steps(steps: Steps) -> Steps:
    if steps.values is None or steps.path not in PROTOCOL_PATHS:
        return steps
    values = (respelt(x) if steps.path == "protocol" else respelt({"name": x})["name"] for x in steps.values)
    return steps.model_copy(update={"values": tuple(values)})


def _canonical(document: SweepDocument) -> dict[str, Any]:
    """The document without defaults, with 10 for 10.0, and with a canonical base. Equal sweeps have equal documents."""
    tree = document.model_dump(mode="json", by_alias=True, exclude_defaults=True)
    with suppress(ScenarioError):  # the base may be valid only with values of the axes
        tree["base"] = canonical_tree(load_scenario(document.base))
    plain: dict[str, Any] = json.loads(dump(tree))
    return plain


def _check_size(sweep: Sweep) -> None:
    if sweep.runs > MAX_RUNS:
        value = f"{sweep.points:,} points with {sweep.repetitions:,} repetitions, {sweep.runs:,} runs"
        allowed = f"at most {MAX_RUNS:,} runs: fewer values or repetitions"
        raise ScenarioError("axes", value, allowed, "too many runs")
    if sweep.first_seed + sweep.repetitions - 1 > MAX_SEED:
        raise ScenarioError(
            "first_seed", sweep.first_seed, f"seeds up to {MAX_SEED}", "the last seed is too large"
        )


def _protocol_names(base: Mapping[str, Any], columns: tuple[Column, ...]) -> Iterator[str]:
    """The protocols on the axes, or that of the base."""
    varying = [c for c in columns if c.path in PROTOCOL_PATHS]
    for c in varying:
        for j in range(c.size):
            value = c.at(j)
            yield value.get("name", "") if isinstance(value, dict) else value
    if not varying:
        yield base.get("protocol", {}).get("name", "")


def sweep_id(sweep: Sweep) -> str:
    """A hash of the document, and so of the source of its plug-ins: 16 hexadecimal digits."""
    return blake2b(dump(sweep.plain), digest_size=8).hexdigest()


def schema() -> dict[str, Any]:
    """The JSON schema of a sweep document."""
    return TypeAdapter(SweepDocument).json_schema(by_alias=True)
