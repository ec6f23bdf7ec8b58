"""Collects the runs of the shipped sweeps that compare all protocols, and defines the metrics of the figure `systems`."""

from collections.abc import Callable, Iterable, Mapping
from functools import cache
from statistics import fmean
from typing import NamedTuple

from backend import examples
from engine.core.errors import ScenarioError
from engine.registry import PROTOCOLS
from engine.run.batch import Row
from engine.run.measure.reach import Standing
from engine.scenario.scenario import load_scenario
from engine.sweeps import Folder, Sweep, load_sweep, sweep_id
from ringcast.research.figures.result import standings_by_delivery
from ringcast.research.system_sweeps import DEFAULT, TUNED_VARIANT, label
lazy from backend.jobs import parquet, results  # pyarrow is optional, and simulating does not need it

VARIANTS = (DEFAULT, TUNED_VARIANT)
REACH = "reach"
"""The metric that decides which protocols may win: the share of all subscribers that were reached, in per cent."""
REACTIVE = ("mpl", "aodv")
"""Publications cause their control messages, so they have no fixed control overhead, and no break-even rate."""
STORM = "floods without end"
"""A run with this error is a result: it has no values, so its cells count fewer runs."""


class Point(NamedTuple):
    """Runs that differ only in their seed. `rate_per_s` is that of a publisher, where the sweep varies it."""

    file: str
    system: str
    variant: str
    rate_per_s: float | None = None


class Column(NamedTuple):
    """A measure. `value` is None for a run that has none."""

    title: str
    decimals: int
    value: Callable[[Row], float | None]
    more_is_better: bool = False


def _scaled(name: str, factor: float) -> Callable[[Row], float | None]:
    """Return a function that reads a column of a row and multiplies it by `factor`."""
    return lambda row: None if row[name] is None else factor * row[name]


def _measured_s(row: Row) -> float:
    """Return the time in which a run's bytes and publications were counted."""
    return float(row["end_s"] - row["warmup_s"])


def _a_node_a_second(name: str) -> Callable[[Row], float]:
    """Return a function that reads a column of a row, per node and second."""
    return lambda row: row[name] / row["nodes"] / _measured_s(row)


COLUMNS = {
    "delivered": Column("delivered, %", 1, _scaled("delivery_ratio", 100), more_is_better=True),
    "upkeep": Column("overhead, B/s/node", 0, _a_node_a_second("bytes_for.upkeep")),
    "publication": Column(
        "bytes per publication", 0, lambda row: row["bytes_for.publications"] / row["publications"]
    ),
    "total": Column("total, B/s/node", 0, _a_node_a_second("bytes")),
    "delay_ms": Column("delay, ms", 0, _scaled("delay_s", 1_000)),
    "delay_s": Column("delay, s", 1, lambda row: row["delay_s"]),
    "air_time_s": Column(
        "air time per publication, s", 1, lambda row: row["air_time_s"] / row["publications"]
    ),
    "memory": Column(
        "numbers per node", 0, lambda row: row["memory.structure"] + row["memory.subscriptions"]
    ),
    "healed_s": Column("healing time, s", 1, lambda row: row["healed_s"]),
}


@cache
def sweep(file: str) -> Sweep:
    """Load the example sweep with this file name."""
    return load_sweep(examples.document(file), checked=True)


@cache
def has_access_links(file: str, system: str) -> bool:
    """Return whether the protocol `system` reaches clients in the sweep `file` over lossless links instead of the radio.

    This requires a sweep with clients, and a protocol that sends to distant nodes; see `engine.core.underlay`.
    """
    network = load_scenario(sweep(file).base).network(drawn=False)
    return PROTOCOLS[system].has_far_messages and bool(network.clients())


def points(file: str) -> dict[Point, int]:
    """Map each combination of protocol, variant and rate in the sweep `file` to its point number in that sweep."""
    grid, number_by_point = sweep(file), {}
    for number in range(grid.points):
        values, protocol_label = grid.point(number), grid.shown(number)["protocol"]
        system = values["protocol"]["name"]
        # The label on the sweep's axis names the variant after the protocol's title, unless it is the default.
        variant = str(protocol_label).removeprefix(label(system, DEFAULT)).removeprefix(", ") or DEFAULT
        number_by_point[Point(file, system, variant, values.get("workload.rate_per_s"))] = number
    return number_by_point


def standings_in(file: str, means: Mapping[tuple[Point, str], float]) -> dict[Point, Standing]:
    """Return the standings in the sweep `file` from the means by point and metric, for verdicts, tables, plot and cards.

    The delivery ratio stands in for a reach that is not stored.
    """
    rivals = [p for p, metric in means if (p.file, metric) == (file, "delivered")]
    return standings_by_delivery({p: means.get((p, REACH), means[p, "delivered"]) for p in rivals})


class Runs:
    """The rows of sweeps by point, in the order of their seeds."""

    def __init__(self) -> None:
        self.rows: dict[Point, list[Row]] = {}

    def add(self, file: str, rows: Iterable[Mapping[str, object]]) -> None:
        """Store the result rows of the sweep `file` by sweep point, each with its number of nodes and its warm-up.

        The rows must be in the order of their runs. Raises RuntimeError for a run that failed, except by a message storm.
        """
        by_number: dict[object, Point] = {number: point for point, number in points(file).items()}
        scenario = load_scenario(sweep(file).base)
        common = {"nodes": scenario.network(drawn=False).n, "warmup_s": scenario.warmup_s}
        for row in rows:
            point = by_number[row["point"]]
            if row["error"] and STORM not in str(row["error"]):
                raise RuntimeError(f"{point}: {row['error']}")
            self.rows.setdefault(point, []).append({**row, **common})

    def read(self, file: str, folder: Folder) -> None:
        """Take the results of `ringcast sweep`. Raises ScenarioError unless they are all those of this sweep."""
        if folder.sweep_id() != sweep_id(sweep(file)) or not folder.done:
            allowed = f"all results of examples/sweeps/{file}.json"
            raise ScenarioError("folder", str(folder.path), allowed, "not the results of this sweep")
        folder.check_engine()
        plan, chunk_numbers = results.finished_chunks(folder)
        self.add(
            file,
            (row for number in chunk_numbers for row in parquet.rows(parquet.chunk(folder, plan, number))),
        )

    def of(self, point: Point) -> list[Row]:
        """Return the rows of a point. A protocol that tuning leaves unchanged has the same rows in both variants."""
        return self.rows.get(point) or self.rows[point._replace(variant=DEFAULT)]

    def values(self, point: Point, metric: str) -> list[float]:
        """Return the metric's value for each run of the point that has one."""
        return [x for x in self._by_seed(point, metric) if x is not None]

    def _by_seed(self, point: Point, metric: str) -> list[float | None]:
        """Return the metric's value for each seed of a sweep point, or None where the run failed or has no value."""
        return [None if row.get("error") else COLUMNS[metric].value(row) for row in self.of(point)]

    def reach(self, point: Point) -> list[float]:
        """Return a sample of the reach in per cent. As in `break_even`, its mean is a ratio of means, as a sweep's is."""
        counts = [(row["received"], row["subscribed"]) for row in self.of(point) if not row.get("error")]
        received, subscribed = (fmean(column) for column in zip(*counts, strict=True))
        share = received / subscribed
        return [100 * (share + (r - share * s) / subscribed) for r, s in counts]

    def publications_per_s(self, point: Point) -> list[float]:
        """Return for each run the mean publication rate of all publishers together."""
        return [row["publications"] / _measured_s(row) for row in self.of(point)]

    def differences(self, a: Point, b: Point, metric: str) -> list[float]:
        """Return the metric at sweep point `a` minus that at `b`, for each seed where both have a value."""
        pairs = zip(self._by_seed(a, metric), self._by_seed(b, metric), strict=True)
        return [x - y for x, y in pairs if x is not None and y is not None]

    def break_even(self, point: Point, *, hellos: bool) -> list[float]:
        """Return a sample of the publication rate above which a protocol sends fewer bytes than flooding; empty if never.

        It is the extra overhead divided by the saving per publication, or 0 without extra overhead. For such a ratio
        of means the sample holds the delta method's value of each seed, so that its mean and interval are those of the
        ratio. `hellos`: whether flooding's own control overhead counts.
        """
        flooding = point._replace(system="flooding")
        pairs = zip(self.of(point), self.of(flooding), strict=True)
        # For each seed: the protocol's control bytes per second beyond flooding's, and the bytes it saves per publication.
        extra_overheads = [
            (row["bytes_for.upkeep"] - hellos * flooding_row["bytes_for.upkeep"]) / _measured_s(row)
            for row, flooding_row in pairs
        ]
        savings = self.differences(flooding, point, "publication")
        if (mean_saving := fmean(savings)) <= 0:
            return []
        if (rate := fmean(extra_overheads) / mean_saving) <= 0:
            return [0.0] * len(savings)
        return [rate + (e - rate * s) / mean_saving for e, s in zip(extra_overheads, savings, strict=True)]
