"""Defines the class Sweep, which maps each run number to a point of the parameter grid and a seed.

Runs are numbered: run i belongs to point i // repetitions and has the seed first_seed + i % repetitions. The digits of a
point in mixed radix are its indices on the axes; the last axis changes fastest. So any run follows from its number, and
the grid is never expanded. All points use the same seeds, and with them the same networks, faults and workloads, unless an
axis changes these.
"""

from collections.abc import Callable, Container, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, partial
from math import prod
from typing import Any

from engine import ENGINE_VERSION
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.validation import load_part
from engine.networks.topology import Topology
from engine.plugins.inputs import inputs_of
from engine.radios.radio import Radio
from engine.registry import REPLACEABLE, plugins_among, protocol
from engine.run.batch import varied
from engine.scenario.automatic_radio import kind_settings
from engine.scenario.scenario import load_scenario
from engine.scenario.spelling import compared_protocols
from engine.sweeps.area import SIZES, first_of_each_kind, has_automatic_area, shared_area
from engine.sweeps.axes import Axis, Column, RowType
from engine.sweeps.former_values import widened
from engine.sweeps.goal import SweepGoal, with_goal
from engine.sweeps.shared_times import TIMES, SharedTimes
from engine.sweeps.versions import is_other_engine

PROTOCOL_PATHS = ("protocol", "protocol.name")


@dataclass(frozen=True)
class Sweep:
    """A validated sweep. `plain` is its canonical document, and `metrics` are the metrics of its results.

    `plain` lacks the `goal`, which affects no run and is therefore not part of the sweep's identity.
    """

    plain: dict[str, Any]
    axes: tuple[Axis, ...]
    metrics: tuple[str, ...]
    goal: SweepGoal | None = None
    finished_protocols: frozenset[str] = frozenset()
    """In a job, the protocols whose runs all have rows already, so that their code is not needed."""
    titles: Mapping[str, str] = field(default_factory=dict, compare=False)
    """In stored results, the titles that the plug-ins had, by name."""

    # --- fields

    @property
    def name(self) -> str:
        """The title of the sweep, or "" if it has none."""
        return str(self.plain.get("name", ""))

    @property
    def with_goal(self) -> dict[str, Any]:
        """The canonical document, including the goal."""
        return with_goal(self.plain, self.goal)

    @property
    def base(self) -> dict[str, Any]:
        """The base scenario document."""
        base: dict[str, Any] = self.plain["base"]
        return base

    @property
    def repetitions(self) -> int:
        """The number of runs of each point."""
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
        """How the runs are computed: auto, compiled, interpreted or routes."""
        return str(self.plain.get("method", "auto"))

    @property
    def timeout_s(self) -> float:
        """The wall-clock seconds after which a run is aborted."""
        return float(self.plain.get("timeout_s", 60.0))

    @property
    def plugins(self) -> dict[str, str]:
        """The source hash of each plug-in that the sweep uses, by protocol name."""
        return dict(self.plain.get("plugins", {}))

    @property
    def plugin_states(self) -> dict[str, str]:
        """By protocol name, a text that changes with the plug-in's source and with its inputs (`engine.plugins.inputs`)."""
        inputs = self.plain.get("plugin_inputs", {})
        return {name: digest + inputs.get(name, "") for name, digest in self.plugins.items()}

    def check_plugins(self, among: Container[str] | None = None) -> None:
        """Raise ScenarioError if a plug-in of the sweep is missing or changed, or a plug-in replaces a built-in protocol.

        If `among` is given, only the protocols with those names are checked.
        """
        loaded_digests = plugins_among(self.plugins)
        for name, digest in self.plugins.items():
            if loaded_digests.get(name) != digest and (among is None or name in among):
                problem = f"the plug-in {name} {'has changed' if name in loaded_digests else 'is not loaded'}"
                allowed = (
                    "the plug-in as it was (for a class in a script, also the global variables that it uses and the "
                    "version of Python; for a file, the file as it was), or a new sweep; "
                    "the old results stay readable"
                )
                raise ScenarioError("plugins", name, allowed, problem)
        # A protocol that the sweep uses but does not list as a plug-in was built in, so it must not be a plug-in here.
        replaceable_in_use = REPLACEABLE.intersection(self.needed_names)
        for name in plugins_among(replaceable_in_use - self.plugins.keys()):
            if among is None or name in among:
                problem = f"the sweep used the built-in protocol {name}, which a plug-in now replaces"
                raise ScenarioError("plugins", name, "Ringcast without this plug-in, or a new sweep", problem)

    def check_inputs(self, among: Container[str] | None = None) -> None:
        """Like `check_plugins`, but also raise ScenarioError if a plug-in has other inputs than the sweep has recorded."""
        self.check_plugins(among)
        for name, digest in self.plain.get("plugin_inputs", {}).items():
            if among is None or name in among:
                inputs = inputs_of(protocol(name))
                if inputs.digest != digest or inputs.changes():
                    allowed = (
                        "its data files, other modules and environment variables as they were, or a new sweep, for "
                        "which a server must be restarted; the old results stay readable"
                    )
                    raise ScenarioError(
                        "plugins", name, allowed, f"what the plug-in {name} reads has changed"
                    )

    @cached_property
    def columns(self) -> tuple[Column, ...]:
        """The columns of all axes, in order."""
        return tuple(c for axis in self.axes for c in axis.columns)

    @property
    def types(self) -> dict[str, RowType]:
        """The type of each axis's column in the result rows, by axis path."""
        return {c.path: c.cell_type for c in self.columns}

    def path_of(self, axis: str) -> str:
        """Return the path of the axis with this name. A path, or any other text, is returned as it is."""
        return next((c.path for c in self.columns if c.steps.name == axis), axis)

    def by_paths(self, goal: SweepGoal) -> SweepGoal:
        """Return the goal with paths instead of the names of axes, which may change without affecting it."""
        return goal.model_copy(update={"choose": tuple(map(self.path_of, goal.choose))})

    @property
    def labels(self) -> dict[str, tuple[str, ...]]:
        """The labels of the values, by axis path, for the axes that have labels."""
        return {c.path: c.labels for c in self.columns if c.labels is not None}

    @property
    def protocol_names(self) -> list[str]:
        """The names of the distinct protocols, which need not be loaded."""
        return list(dict.fromkeys(_protocol_names(self.base, self.columns)))

    @cached_property
    def compared_names(self) -> list[str]:
        """The protocols in the scenarios' `compare`. The sweep does not simulate them, but its runs share their start."""
        own = {"compare": self.base.get("compare")}
        columns = [c for c in self.columns if c.path.partition(".")[0] == "compare"]
        first = {c.path: c.at(0) for c in columns}
        names = []
        for fields in (first, *(first | {c.path: x} for c in columns for x in c.steps.values or ())):
            with suppress(ScenarioError):  # the run's row reports the error
                names += compared_protocols(varied(own, fields))
        return list(dict.fromkeys(names))

    @property
    def needed_names(self) -> list[str]:
        """The names of all protocols on which the rows depend."""
        return list(dict.fromkeys([*self.protocol_names, *self.compared_names]))

    @cached_property
    def protocols(self) -> list[ProtocolSpec]:
        """The distinct protocols that the sweep simulates."""
        return [protocol(name) for name in self.protocol_names]

    @cached_property
    def protocol_axis(self) -> tuple[int, list[ProtocolSpec]]:
        """A pair (stride, protocols) such that a point simulates `protocols[point // stride % len(protocols)]`."""
        # The last axis changes fastest, so an axis's stride is the product of the sizes of the axes after it.
        stride = 1
        for axis in reversed(self.axes):
            for c in reversed(axis.columns):
                if c.path in PROTOCOL_PATHS:
                    return stride, [protocol(name) for name in _protocol_names(self.base, (c,))]
            stride *= axis.size
        # No axis varies the protocol, so there is only the base scenario's protocol.
        return 1, self.protocols

    def protocol_name(self, point: int) -> str:
        """Return the name of a point's protocol, which need not be loaded."""
        choice = self.as_written(point * self.repetitions).get("protocol", {})
        return str(choice.get("name", "") if isinstance(choice, dict) else choice)

    # --- arithmetic

    @cached_property
    def points(self) -> int:
        """The number of combinations of values."""
        return prod(axis.size for axis in self.axes)

    @property
    def runs(self) -> int:
        """The total number of runs: points × repetitions."""
        return self.points * self.repetitions

    def digits(self, point: int) -> tuple[int, ...]:
        """Return the index of a point's value on each axis, by reading `point` as a mixed-radix number."""
        if not 0 <= point < self.points:
            raise IndexError(f"point {point} of {self.points}")
        digits = []
        for axis in reversed(self.axes):
            point, digit = divmod(point, axis.size)
            digits.append(digit)
        return tuple(reversed(digits))

    def point_of(self, digits: Sequence[int]) -> int:
        """Return the number of the point with these indices on the axes. This is the inverse of `digits`."""
        point = 0
        for axis, digit in zip(self.axes, digits, strict=True):
            point = point * axis.size + digit
        return point

    def indices(self, point: int) -> Iterator[tuple[Column, int]]:
        """Yield each column with the index of its value at this point."""
        for axis, digit in zip(self.axes, self.digits(point), strict=True):
            for c in axis.columns:
                yield c, digit

    def point(self, point: int) -> dict[str, Any]:
        """Return the values that a point sets in the scenario, by axis path."""
        return {c.path: c.at(j) for c, j in self.indices(point)}

    def shown(self, point: int) -> dict[str, Any]:
        """Return a point's values as they appear in JSON, by axis path. Objects are replaced by their labels."""
        return {c.path: c.shown(j) for c, j in self.indices(point)}

    def seed(self, run: int) -> int:
        """The seed of a run."""
        return self.first_seed + run % self.repetitions

    def run(self, run: int) -> dict[str, Any]:
        """The fields that a run sets in the base scenario: the point's values, the seed, and the values that it shares."""
        point, repetition = divmod(run, self.repetitions)
        sweep, point = self.sharing(point)
        return self._fields_with_area(run) | sweep.shared_times.to_write(sweep.digits(point), repetition)

    def sharing(self, point: int) -> tuple[Sweep, int]:
        """Return the sweep whose rivals decide a point's area and times, and the point's number there.

        It is this sweep, unless it has `shared_with` (`engine.sweeps.former_values`). Raises: ScenarioError
        """
        if "shared_with" not in self.plain:
            return self, point
        wider, indices = self._wider
        return wider, wider.point_of([x[j] for x, j in zip(indices, self.digits(point), strict=True)])

    @cached_property
    def _wider(self) -> tuple[Sweep, list[Sequence[int]]]:
        plain = dict(self.plain)
        axes = widened(self.axes, plain.pop("shared_with"))
        return replace(self, plain=plain, axes=tuple(x for x, _ in axes)), [indices for _, indices in axes]

    def _fields_with_area(self, run: int) -> dict[str, Any]:
        fields = self._written_fields(run)
        radios = self.sharing(run // self.repetitions)[0]._area_radios
        if radios and has_automatic_area(document := varied(self.base, fields)):
            fields |= shared_area(document, radios)
        return fields

    def document(self, run: int, engine: str = ENGINE_VERSION) -> dict[str, Any]:
        """The scenario document of a run. The values that another engine version has shared are not computed again."""
        return self.as_written(run) if is_other_engine(engine) else varied(self.base, self.run(run))

    def with_area(self, run: int) -> dict[str, Any]:
        """The scenario document of a run without shared times, which do not affect its network."""
        return varied(self.base, self._fields_with_area(run))

    def as_written(self, run: int) -> dict[str, Any]:
        """The scenario document of a run without shared values, which need a network and are slow to find."""
        return varied(self.base, self._written_fields(run))

    def shared_values(self, fields: Mapping[str, Any]) -> dict[str, float]:
        """Return the shared area and times among a run's `fields`. They are written in the run, but automatic here."""
        paths = (*SIZES, *TIMES, "trace_delay_s")
        return {path: fields[path] for path in paths if path in fields and path not in self.types}

    @cached_property
    def shared_times(self) -> SharedTimes:
        """The automatic times of the points that differ only in protocol or radio."""
        return SharedTimes(self.axes, partial(self._at, self.as_written), partial(self._at, self.with_area))

    def _at(
        self, document: Callable[[int], dict[str, Any]], digits: Sequence[int], repetition: int
    ) -> dict[str, Any]:
        return document(self.point_of(digits) * self.repetitions + repetition)

    def _written_fields(self, run: int) -> dict[str, Any]:
        return {**self.point(run // self.repetitions), "seed": self.seed(run)}

    def first_with_same(self, point: int, *parts: str) -> int:
        """Return the first point that has the same values on the axes that change these parts of the scenario."""
        digits = zip(self.digits(point), self.axes, strict=True)
        return self.point_of([k if axis.changes(*parts) else 0 for k, axis in digits])

    # --- radios

    def radio_kind(self, point: int) -> str:
        """Return the written or the automatic kind of a point's radio, or "" if its scenario is invalid."""
        point = self.first_with_same(point, "topology", "radio")
        if point not in self._radio_kinds:
            self._radio_kinds[point] = ""
            with suppress(ScenarioError, AttributeError, KeyError):
                document = self.as_written(point * self.repetitions)
                self._radio_kinds[point] = str(
                    document.get("radio", {}).get("kind")
                    or kind_settings(load_part(Topology, document["topology"], "topology"))["kind"]
                )
        return self._radio_kinds[point]

    def has_own_mesh(self, adapted: Callable[[dict[str, Any]], dict[str, Any]] = dict) -> bool:
        """Return whether the first or the last run, with its document `adapted`, uses signals or values of single nodes."""
        # The ideal radio has no powers, so its scenarios need not be loaded.
        points = (point for point in (0, self.points - 1) if self.radio_kind(point) != "ideal")
        with suppress(ScenarioError):
            documents = (adapted(self.as_written(point * self.repetitions)) for point in points)
            return any(load_scenario(document).own_mesh() for document in documents)
        return False

    def area_radio(self, point: int) -> Radio | None:
        """Return the radio whose automatic area a point shares, which other points may decide. None: it shares no area."""
        with suppress(ScenarioError):
            if self._area_radios and has_automatic_area(self.as_written(point * self.repetitions)):
                return self._area_radios.get(self.radio_kind(point))
        return None

    @cached_property
    def _radio_kinds(self) -> dict[int, str]:
        return {}

    @cached_property
    def _area_radios(self) -> dict[str, Radio]:
        """By kind, the radio whose area all runs get: the base's radio, or else the first radio on the axes."""
        if not any(axis.changes("radio") for axis in self.axes):
            return {}
        return first_of_each_kind(self._radios())

    def _radios(self) -> Iterator[Any]:
        """Yield the base's radio, and each radio that an axis selects, with the first and last values of the others."""
        yield self.base.get("radio")
        for end in (0, -1):
            digits = [end % axis.size for axis in self.axes]
            points = [self.point_of(digits)]
            for k, axis in enumerate(self.axes):
                # A range cannot select a radio, and may be very long.
                if any(c.path in ("radio", "radio.kind") and c.steps.values for c in axis.columns):
                    points += (self.point_of([*digits[:k], j, *digits[k + 1 :]]) for j in range(axis.size))
            for point in sorted(points):
                with suppress(ScenarioError):
                    yield self.as_written(point * self.repetitions).get("radio")

    # --- comparison

    @cached_property
    def compared(self) -> tuple[int, int] | None:
        """The (stride, size) of the axis that `compare` names, or None if there is no such axis.

        The stride is the difference between the numbers of two points that are neighbours on that axis.
        """
        for k, axis in enumerate(self.axes):
            if any(c.path == self.compare for c in axis.columns):
                return prod(a.size for a in self.axes[k + 1 :]), axis.size
        return None


def _protocol_names(base: Mapping[str, Any], columns: tuple[Column, ...]) -> Iterator[str]:
    """Yield the protocol names on the axes, or the base scenario's protocol name if no axis varies the protocol.

    An invalid choice gives a name that no protocol has. A range is invalid and may be very long, so it gives only one name.
    """
    varying = [c for c in columns if c.path in PROTOCOL_PATHS]
    choices = (x for c in varying for x in c.steps.values or (c.at(0),))
    for choice in choices if varying else (base.get("protocol", {}),):
        yield str(choice.get("name", "") if isinstance(choice, dict) else choice)
