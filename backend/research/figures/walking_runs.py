"""The runs of the MFT paper: MFT-PubSub and AODV where everybody walks, and the results that its authors published.

The sweep `everybody-walks` is the complete table: five sizes, five speeds, ten seeds. Figures play their part of it. Sizes
are called as in the paper: C8 has 8 brokers, 8 subscribers and 2 publishers. As there, MFT-PubSub gets acknowledgements
of its messages, three tries of each, and AODV gets none: it notices by hellos that a neighbour is gone.
"""

import csv
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from math import nan
from pathlib import Path
from typing import Any, NamedTuple

from backend import examples
from backend.research.figures.parallel import play_runs
from backend.research.figures.radio_runs import THREADS
from backend.research.figures.result import Cell, cell
from engine.sweeps import Sweep, load_sweep
from engine.sweeps.metrics import with_ratios

SYSTEMS = {"mft": "MFT-PubSub", "aodv": "AODV"}
"""By series: the name in sweep and reference data."""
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
    def lines(self) -> list[tuple[str, float]]:
        """Every size at one speed, and every speed at one size."""
        return [(size, speed) for size, speed in self.points if speed == SPEED or size == SIZE]


PLANS = {
    "quick": Plan(("C2", "C8", "C16"), (2.0, 8.0), 2),
    "full": Plan(("C2", "C4", "C8", "C16", "C32"), (2.0, 4.0, 6.0, 8.0, 10.0), 10),
}

Row = Mapping[str, Any]


class Metric(NamedTuple):
    """How a run gives a metric, and the authors' mean and standard deviation. None: they have no such value."""

    measured: Callable[[Row], float | None]
    published: Callable[[Row], float | None]
    sd: str = ""


def column(name: str) -> Callable[[Row], float | None]:
    """The value of a column."""
    return lambda row: None if row.get(name) in ("", None) else float(row[name])


def _taken_on(row: Row) -> float | None:
    """Of the deliveries that a system took on, how many it made. With AODV publishers take on every subscriber."""
    return column("delivery_of_routed" if "routed" in row else "delivery_of_published")(row)


def _kept(row: Row) -> float | None:
    """The authors count events that a broker had kept."""
    return float(row["rep_per_sub"]) / float(row["received_per_sub_mean"]) if row["rep_per_sub"] else None


def _of_clients(row: Row) -> float | None:
    """Publishers and subscribers together."""
    subscribers, publishers = int(row["n_subs"]), int(row["n_pubs"])
    sent = subscribers * float(row["mac_sent_per_sub"]) + publishers * float(row["mac_sent_per_pub"])
    return sent / (subscribers + publishers) if row["protocol"] == SYSTEMS["mft"] else None


def _of_brokers(row: Row) -> float | None:
    """AODV has none."""
    return float(row["mac_sent_per_broker"]) if row["protocol"] == SYSTEMS["mft"] else None


METRICS = {
    "delivery": Metric(_taken_on, column("delivery_rate_mean"), "delivery_rate_sd"),
    "delivery_of_published": Metric(column("delivery_of_published"), column("received_over_998")),
    "delivered": Metric(
        lambda row: row["received"] / (row["subscribed"] / row["publications"]),
        column("received_per_sub_mean"),
        "received_per_sub_sd",
    ),
    "late": Metric(column("late_ratio"), _kept),
    "delay_s": Metric(column("delay_s"), column("delay_s_msgweighted_mean"), "delay_s_msgweighted_sd"),
    "messages": Metric(column("sent_by.mean"), column("mac_sent_per_node_mean"), "mac_sent_per_node_sd"),
    "messages_of_brokers": Metric(column("sent_by.brokers"), _of_brokers),
    "messages_of_clients": Metric(column("sent_by.clients"), _of_clients),
}


@cache
def table() -> Sweep:
    """The sweep of the complete table."""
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
    """The first runs of a point of the table. Raises: AssertionError if one failed."""
    sweep = table()
    wanted = {"protocol": SYSTEMS[system], "topology.groups": size, "mobility.speed_m_per_s": speed}
    (point,) = (k for k in range(sweep.points) if wanted.items() <= sweep.shown(k).items())
    runs = [sweep.run(point * sweep.repetitions + k) for k in range(count)]
    columns = play_runs(sweep.base, runs, THREADS, judged=False)
    if any(columns["error"]):
        raise AssertionError(f"{system}, {size}, {speed:g} m/s: {columns['error']}")
    return [with_ratios(dict(zip(columns, row, strict=True))) for row in zip(*columns.values(), strict=True)]


def cells(
    metrics: Iterable[str],
    points: Sequence[tuple[str, float]],
    count: int,
    on_progress: Callable[[float], None],
) -> list[Cell]:
    """Play both systems at these points: the cells of our results and of the authors'."""
    found: list[Cell] = []
    for k, (size, speed) in enumerate(points):
        on_progress(k / len(points))
        axes = {"configuration": size, "speed": speed}
        for series, system in SYSTEMS.items():
            rows, theirs = play(series, size, speed, count), published()[system, size, speed]
            for name in metrics:
                metric = METRICS[name]
                sample = [x for row in rows if (x := metric.measured(row)) is not None]
                if sample:
                    found.append(cell(series, axes, name, sample))
                if (mean := metric.published(theirs)) is not None:
                    sd = float(theirs[metric.sd]) if metric.sd else nan
                    found.append(Cell(series + AUTHORS, axes, name, int(theirs["n_reps"]), mean, sd))
    return found
