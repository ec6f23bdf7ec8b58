"""Reproduces the slide "Comparison vs Flooding" for RingPS on the slides' kind of radio, with collisions and fading.

The event engine simulates the complete stack on a grid. The slides' text states neither the size of the grid nor the
strength of the fading. The gain counts the messages of publications for each delivery, so that a lost publication is no
saving.
"""

from itertools import product
from math import sqrt
from typing import Any, NamedTuple

from engine.run.batch import run_batch
from ringcast.research.figures.by_density import means
from ringcast.research.figures.evidence import Outcome, all_of, falls, judge, less
from ringcast.research.figures.radio_runs import SETTLED, THREADS
from ringcast.research.figures.result import OPEN, Cell, Verdict, cell

REACH_M = 30.0  # The longest good link without shadowing. Weak links of up to 43 m do not count as in range.


class Plan(NamedTuple):
    """The amount of work. The quick runs are too few to repay compiling the protocols."""

    side: int
    subscribers: tuple[int, ...]
    fadings_db: tuple[float, ...]
    seeds: int
    start_s: float
    end_s: float
    engine: str


PLANS = {
    "quick": Plan(3, (1, 8), (0.4,), 2, 70.0, 85.0, "interpreted"),
    "full": Plan(7, (1, 5, 20), (0.4, 2.0), 5, 150.0, 210.0, "compiled"),
}
PROTOCOLS = {
    "RingPS": {"name": "ringps", "params": SETTLED | {"parent": "sticky", "number_s": SETTLED["beacon_s"]}},
    "flooding": {"name": "flooding", "params": {k: x for k, x in SETTLED.items() if k != "beacon_s"}},
}
GAIN = "RingPS against flooding, lossy radio"


def document(plan: Plan, squared_range: float) -> dict[str, Any]:
    """Return a scenario on a grid whose spacing makes the radio reach sqrt(`squared_range`) grid steps.

    All nodes publish in turn, with one publication per second in total.
    """
    n, step_m = plan.side**2, REACH_M / sqrt(squared_range)
    nodes = [{"id": str(v), "x": v % plan.side * step_m, "y": v // plan.side * step_m} for v in range(n)]
    return {
        "version": 1,
        "topology": {"kind": "explicit", "nodes": nodes, "links": [], "unit": "m"},
        "radio": {"kind": "log-distance", "mac": "simple", "shadowing_db": 0.0},
        "protocol_defaults": "declared",
        "workload": {
            "publishers": {"share": 1.0},
            "publications": "periodic",
            "rate_per_s": 1.0 / n,
            "start_s": plan.start_s,
            "end_s": plan.end_s - 5.0,
        },
        "duration_s": plan.end_s,
    }


def measure(plan: Plan, in_range: int, squared_range: float) -> list[Cell]:
    """Simulate RingPS and flooding at one grid density, for each fading strength and number of subscribers.

    An inner node has `in_range` neighbours, and `squared_range` is the square of the radio's range in grid steps.
    Returns data points for the delivery ratios, the messages per delivery, and the percentage that RingPS saves.
    """
    base, cells = document(plan, squared_range), []
    for fading_db, subscribers in product(plan.fadings_db, plan.subscribers):
        axes = {"in_range": in_range, "subscribers": subscribers, "fading_db": fading_db}
        setting = {"radio.fading_db": fading_db, "workload.subscribers": subscribers}
        # This collects the messages per delivery for each seed, first of RingPS and then of flooding.
        costs = []
        for name, protocol in PROTOCOLS.items():
            runs = [setting | {"protocol": protocol, "seed": seed} for seed in range(plan.seeds)]
            columns = run_batch(
                base, runs, threads=THREADS, engine=plan.engine, judged=False, metrics=["handed"]
            )
            if any(columns["error"]) or not all(columns["delivered"]):
                raise AssertionError(f"{name} with {axes} failed or delivered nothing: {columns['error']}")
            ratios = [a / b for a, b in zip(columns["delivered"], columns["expected"], strict=True)]
            costs.append(
                [a / b for a, b in zip(columns["handed.publications"], columns["delivered"], strict=True)]
            )
            cells.append(cell(f"{name}, lossy radio", axes, "ratio", ratios))
            cells.append(cell(f"{name}, lossy radio", axes, "messages_per_delivery", costs[-1]))
        cells.append(
            cell(GAIN, axes, "gain_percent", [100 - 100 * a / b for a, b in zip(*costs, strict=True)])
        )
    return cells


def lines(cells: list[Cell], series: str, metric: str) -> dict[tuple[int, float], list[Cell]]:
    """By density and fading: the points of a series, from the fewest subscribers to the most."""
    by_setting: dict[tuple[int, float], list[Cell]] = {}
    for c in cells:
        if (c.series, c.metric) == (series, metric):
            by_setting.setdefault((c.axes["in_range"], c.axes["fading_db"]), []).append(c)
    return by_setting


def _percentages(cells: list[Cell]) -> str:
    """Format each data point as "mean ± half its confidence interval", in whole numbers."""
    return ", ".join(f"{c.mean:.0f} ± {c.half:.0f}" for c in cells)


def verdict(cells: list[Cell]) -> Verdict:
    """Judge the claim that RingPS saves messages over flooding, and that the saving shrinks as more nodes subscribe."""
    # Each (nodes in range, fading in dB) has a row of data points, from the fewest subscribers to the most.
    gains = lines(cells, GAIN, "gain_percent")
    ratios = {name: lines(cells, f"{name}, lossy radio", "ratio") for name in PROTOCOLS}
    subscribers = ", ".join(str(c.axes["subscribers"]) for c in next(iter(gains.values())))
    # The slides vary the density, so only the strength of the fading is an open setting.
    holds: dict[float, list[Outcome]] = {}
    for (_, db), row in gains.items():
        holds.setdefault(db, []).extend([less(0, row[0]), falls(row)])
    return judge(
        "more subscribers, less gain (with collisions and fading)",
        "slides, Comparison vs Flooding",
        f"percentage of flooding's messages per delivery that RingPS saves, with {subscribers} subscribers. "
        + ". ".join(
            f"With {in_range} in range and {db:g} dB: {_percentages(row)} (delivery ratios: "
            + "; ".join(f"{name} {means(by_setting[in_range, db])}" for name, by_setting in ratios.items())
            + ")"
            for (in_range, db), row in gains.items()
        ),
        map(all_of, holds.values()),
        "The slides compare on a “grid network, multiple densities (up to 20 nodes in range)” with “collisions, "
        "fading”. The claim holds for a strength of fading if, at every density, RingPS saves messages with one "
        "subscriber, and the saving falls as more nodes subscribe. "
        "Control messages and the radio's retries are not counted. "
        "RingPS has its declared lease, and the slides claim nothing about its delivery ratio.",
        cause=OPEN,
    )
