"""Simulates the MFT paper's runs of MFT-PubSub and AODV with mobile nodes, and reads the authors' published results.

The sweep `everybody-walks` is the complete table: five sizes, five speeds, ten seeds. Figures run their part of it. Sizes
are called as in the paper: C8 has 8 brokers, 8 subscribers and 2 publishers. As there, MFT-PubSub gets acknowledgements
of its messages, three tries of each, and AODV gets none: it notices by hellos that a neighbour is gone.

The paper's text gives neither the shadowing nor the time after which a node gives up a silent broker. The sweep uses the
defaults for both, and the variant `FITTED` uses the values that the authors' data suggests.
"""

import csv
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from math import nan
from pathlib import Path
from typing import Any, NamedTuple

from backend import examples
from engine.run.measure.columns import with_ratios
from engine.sweeps import Sweep, load_sweep
from ringcast.research.figures.parallel import play_runs
from ringcast.research.figures.radio_runs import THREADS
from ringcast.research.figures.result import Cell, cell

SYSTEMS = {"mft": "MFT-PubSub", "aodv": "AODV"}
"""By series: the name in sweep and reference data."""
FITTED, AGAIN = "mft-fitted", "mft-again"
VARIANTS: dict[str, dict[str, Any]] = {
    # The authors' C2 loses almost no frames, and their subscribers in C16 migrate about ten times at every speed.
    FITTED: {"radio.shadowing_db": 0, "protocol.params.silence_s": 8},
    AGAIN: {"protocol.params.replay": "again"},
}
"""By series: how a variant of MFT-PubSub differs from the sweep. A variant gets half as many runs."""
AUTHORS = "-authors"
"""Ends the series of the authors' results."""
REFERENCE = Path(__file__).with_name("mft_reference.csv")
SPEED, SIZE = 8.0, "C16"
"""The paper compares sizes at this speed (m/s), and speeds at this size."""


class Plan(NamedTuple):
    """The amount of work: sizes, speeds in m/s, and runs of each."""

    sizes: Sequence[str]
    speeds: Sequence[float]
    runs: int

    @property
    def points(self) -> list[tuple[str, float]]:
        """Every size at every speed."""
        return [(size, speed) for size in self.sizes for speed in self.speeds]

    @property
    def by_size(self) -> list[tuple[str, float]]:
        """Every size at one speed."""
        return [(size, SPEED) for size in self.sizes]

    @property
    def by_speed(self) -> list[tuple[str, float]]:
        """Every speed at one size."""
        return [(SIZE, speed) for speed in self.speeds]

    @property
    def lines(self) -> list[tuple[str, float]]:
        """Every size at one speed, and every speed at one size."""
        return [(size, speed) for size, speed in self.points if speed == SPEED or size == SIZE]


PLANS = {
    "quick": Plan(("C2", "C16"), (2.0, 8.0), 2),
    "full": Plan(("C2", "C4", "C8", "C16", "C32"), (2.0, 4.0, 6.0, 8.0, 10.0), 10),
}

Row = Mapping[str, Any]


class Metric(NamedTuple):
    """How a run gives a metric, and the authors' mean and standard deviation. None: they have no such value."""

    measured: Callable[[Row], float | None]
    published: Callable[[Row], float | None]
    sd: str = ""


def column(name: str) -> Callable[[Row], float | None]:
    """Return a function that reads this column of a row as a number, or as None if it is empty."""
    return lambda row: None if row.get(name) in ("", None) else float(row[name])


def _taken_on(row: Row) -> float | None:
    """Return the delivery rate as the paper defines it: among the routed deliveries, or with AODV among all."""
    return column("delivery_of_routed" if "routed" in row else "delivery_of_published")(row)


def _kept(row: Row) -> float | None:
    """Return the share of deliveries in the authors' data that a broker had stored."""
    return float(row["rep_per_sub"]) / float(row["received_per_sub_mean"]) if row["rep_per_sub"] else None


def _of_clients(row: Row) -> float | None:
    """Return the authors' mean number of messages per publisher or subscriber; None for AODV."""
    subscribers, publishers = int(row["n_subs"]), int(row["n_pubs"])
    sent = subscribers * float(row["mac_sent_per_sub"]) + publishers * float(row["mac_sent_per_pub"])
    return sent / (subscribers + publishers) if row["protocol"] == SYSTEMS["mft"] else None


def _of_brokers(row: Row) -> float | None:
    """Return the authors' mean number of messages per broker; None for AODV, which has no brokers."""
    return float(row["mac_sent_per_broker"]) if row["protocol"] == SYSTEMS["mft"] else None


def _subscribers(row: Row) -> float:
    """Return the mean number of subscribers per publication in a run."""
    return float(row["subscribed"] / row["publications"])


def _migrations(row: Row) -> float:
    """Return how often a subscriber changed its broker, on average. A broker answers each change with a FILTERS message."""
    return float(row["travel.FILTERS.overlay"]) / _subscribers(row)


def _with_acks(row: Row) -> float:
    """Return the mean messages per node as the paper's authors count them, with an acknowledgement for each PUB only."""
    acks = row["travel.PUB.overlay"] if row["radio.acks"] else 0
    return float(row["handed.mean"] * (1 + acks / row["handed"]))


METRICS = {
    "delivery": Metric(_taken_on, column("delivery_rate_mean"), "delivery_rate_sd"),
    "delivery_of_published": Metric(column("delivery_of_published"), column("received_over_998")),
    "delivered": Metric(
        lambda row: row["received"] / _subscribers(row),
        column("received_per_sub_mean"),
        "received_per_sub_sd",
    ),
    "late": Metric(column("late_ratio"), _kept),
    "delay_s": Metric(column("delay_s"), column("delay_s_msgweighted_mean"), "delay_s_msgweighted_sd"),
    "messages": Metric(column("handed.mean"), column("mac_sent_per_node_mean"), "mac_sent_per_node_sd"),
    "messages_with_acks": Metric(_with_acks, column("mac_sent_per_node_mean"), "mac_sent_per_node_sd"),
    "migrations": Metric(_migrations, lambda row: float(row["migrations_subs"]) / int(row["n_subs"])),
    "messages_of_brokers": Metric(column("handed.brokers"), _of_brokers),
    "messages_of_clients": Metric(column("handed.clients"), _of_clients),
}


@cache
def table() -> Sweep:
    """Load the example sweep that covers all network sizes and speeds of the MFT paper."""
    return load_sweep(examples.document("everybody-walks"))


@cache
def published() -> dict[tuple[str, str, float], Row]:
    """The authors' results, by protocol, size and speed."""
    with REFERENCE.open(encoding="utf-8") as file:
        return {
            (row["protocol"], row["config"], float(row["speed_mps"])): row for row in csv.DictReader(file)
        }


@cache
def play(system: str, size: str, speed: float, count: int) -> list[Row]:
    """Simulate the first `count` runs of the sweep for one protocol, size and speed, and return a result row for each run.

    `system` is a key of `SYSTEMS`, or names a variant of MFT-PubSub. Raises AssertionError if a run failed.
    """
    sweep = table()
    protocol = SYSTEMS["mft" if system in VARIANTS else system]
    wanted = {"protocol": protocol, "topology.groups": size, "mobility.speed_m_per_s": speed}
    # Find the only sweep point whose labels include the wanted values. Its runs are numbered consecutively.
    (point,) = (k for k in range(sweep.points) if wanted.items() <= sweep.shown(k).items())
    runs = [sweep.run(point * sweep.repetitions + k) | VARIANTS.get(system, {}) for k in range(count)]
    columns = play_runs(sweep.base, runs, THREADS, judged=False, metrics=["handed"])
    if any(columns["error"]):
        raise AssertionError(f"{system}, {size}, {speed:g} m/s: {columns['error']}")
    # Transpose the result columns into rows.
    return [with_ratios(dict(zip(columns, row, strict=True))) for row in zip(*columns.values(), strict=True)]


class Part(NamedTuple):
    """What a figure measures: metrics of some series at some combinations of size and speed."""

    metrics: Sequence[str]
    points: Sequence[tuple[str, float]]
    series: Sequence[str] = tuple(SYSTEMS)


def cells_of(parts: Sequence[Part], runs: int, on_progress: Callable[[float], None]) -> list[Cell]:
    """Simulate the requested measurements, and return their data points together with the authors' published values."""
    work = [
        (series, point, part.metrics) for part in parts for point in part.points for series in part.series
    ]
    data_points: list[Cell] = []
    for done, (series, (size, speed), metrics) in enumerate(work):
        on_progress(done / len(work))
        axes = {"configuration": size, "speed": speed}
        # A variant of MFT-PubSub gets half as many runs, and the authors have no data for it.
        rows = play(series, size, speed, max(2, runs // 2) if series in VARIANTS else runs)
        authors_row = None if series in VARIANTS else published()[SYSTEMS[series], size, speed]
        for name in metrics:
            metric = METRICS[name]
            sample = [x for row in rows if (x := metric.measured(row)) is not None]
            if sample:
                data_points.append(cell(series, axes, name, sample))
            if authors_row is not None and (mean := metric.published(authors_row)) is not None:
                sd = float(authors_row[metric.sd]) if metric.sd else nan
                data_points.append(Cell(series + AUTHORS, axes, name, int(authors_row["n_reps"]), mean, sd))
    return data_points
