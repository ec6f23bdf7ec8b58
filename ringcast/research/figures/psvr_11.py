"""Reproduces PSVR Fig. 11: delivery ratio on positions of the FIT IoT-LAB in Grenoble, by number of nodes and over ten
hours.

The event engine simulates the complete stack on the log-distance radio. The seed of a test chooses its nodes from the
testbed. After ten minutes of set-up, the nodes publish in turn, one publication every 20 s, and a fifth of them subscribes.
At full power almost all nodes hear each other. So the power is reduced until networks are several hops deep; other powers
are measured too. Few nodes may lie far apart in the building, so there are two kinds of draws: the first seeds whose nodes
are connected by any links, and the first ones connected by links that are good enough to be used at once (`quality_in`).
PSVR 2 runs on the first kind too; verdicts are about the published PSVR.

In the long run the testbed's other users interfere at random times: loss bursts, the same for every size.
"""

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from statistics import fmean, median_low
from typing import Any, NamedTuple

from engine.commands.arrivals import exponential
from engine.core.rng import Stream
from engine.networks.network import central_node, hops_from
from engine.run.batch import varied
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.figures.evidence import Value, all_of, average, falls, judge, less, within
from ringcast.research.figures.psvr_11_plot import cells_by_size, draw, episode_cells
from ringcast.research.figures.radio_runs import (
    SETTLED,
    THREADS,
    connected_networks,
    delivery_columns,
    network_of,
)
from ringcast.research.figures.result import Cell, FigureResult, Verdict, cell

SETUP_S, PUBLICATION_INTERVAL_S, LAST_PUBLICATION_S = 600.0, 20.0, 60.0  # the last: before the end
WINDOW_S = 600.0  # of the long run
RECOVERY_S = 180.0  # after an episode; then the ratio should be as before
RECOVERED = 0.05  # the most that may then be missing
TX_DBM = -10.0
PSVR_2 = {"protocol.name": "psvr2", "protocol.params.beacon_s": 0.25}  # its own: it repeats beacons rarely
DRAWS = {"connected": 0.0, "well connected": SETTLED["quality_in"]}  # least quality of the connecting links


class Plan(NamedTuple):
    """The amount of work; times in virtual seconds."""

    tests: int
    test_s: float
    sizes: tuple[int, ...]
    long_sizes: tuple[int, ...]
    long_s: float
    calm_s: float  # mean time between episodes
    episode_s: float  # their mean length
    powers: tuple[float, ...]  # dBm, beside TX_DBM
    power_size: int
    power_tests: int


PLANS = {
    "quick": Plan(3, 1500.0, (10, 20, 30), (10, 20, 30), 6000.0, 1200.0, 600.0, (0.0, -15.0), 30, 2),
    "full": Plan(
        20,
        7200.0,
        (10, 20, 30, 40, 50),
        (10, 20, 50),
        36_000.0,
        4200.0,
        900.0,
        (0.0, -5.0, -15.0),
        50,
        5,
    ),
}


class Episode(NamedTuple):
    """Interference from `start` to `end` (s): this share of all frames is lost in addition."""

    start: float
    end: float
    loss: float


def document(n: int, duration_s: float, tx_dbm: float = TX_DBM) -> dict[str, Any]:
    """Return the scenario, without a seed, for PSVR on n nodes of the Grenoble testbed with this transmit power."""
    return {
        "version": 1,
        "topology": {"kind": "builtin", "name": "iotlab-grenoble", "range_m": 40.0, "n": n},
        "radio": {"kind": "log-distance", "mac": "simple", "tx_dbm": tx_dbm},
        "protocol": {"name": "psvr", "params": SETTLED},
        "protocol_defaults": "declared",
        "workload": {
            "publishers": {"share": 1.0},
            "subscribers": {"share": 0.2},
            "publications": "periodic",
            "rate_per_s": 1.0 / (PUBLICATION_INTERVAL_S * n),
            "start_s": SETUP_S,
            "end_s": duration_s - LAST_PUBLICATION_S,
        },
        "duration_s": duration_s,
    }


def episodes(plan: Plan) -> list[Episode]:
    """Return the reproducible periods of interference in a long run, each with a random loss rate.

    Each period, and each gap between periods, lasts half its mean length plus an exponentially distributed time.
    """
    result: list[Episode] = []
    stream, end = Stream(1, "interference"), SETUP_S
    while True:
        start = round(end + plan.calm_s / 2 + exponential(stream, plan.calm_s / 2))
        end = round(start + plan.episode_s / 2 + exponential(stream, plan.episode_s / 2))
        # A period must leave time for the recovery and for one measurement window before the publications end.
        if end + RECOVERY_S + WINDOW_S > plan.long_s - LAST_PUBLICATION_S:
            return result
        # The loss rate is uniform between 30 % and 80 %.
        result.append(Episode(float(start), float(end), round(0.3 + 0.5 * stream.uniform(), 2)))


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate PSVR's delivery ratio by network size, by transmit power and under interference, and return the figure.

    The scale `quick` takes under a minute on two cores once the code is compiled.
    """
    plan, cells = PLANS[scale], []
    median_seeds: dict[int, int] = {}
    for k, n in enumerate(plan.sizes):
        base = document(n, plan.test_s)
        # Find the seeds of networks that are connected by any links, and of networks that are connected by good links.
        seeds_by_kind = {
            name: list(connected_networks(base, plan.tests, min_quality))
            for name, min_quality in DRAWS.items()
        }
        all_seeds = sorted({seed for seeds in seeds_by_kind.values() for seed in seeds})

        def part(done: int, k: int = k, of: int = len(all_seeds)) -> None:
            """Report the progress after `done` runs of this network size."""
            on_progress(0.5 * (k + done / of) / len(plan.sizes))

        columns = delivery_columns(base, [{"seed": seed} for seed in all_seeds], part)
        psvr2_columns = delivery_columns(
            base, [PSVR_2 | {"seed": seed} for seed in seeds_by_kind["connected"]]
        )
        ratio_by_seed = dict(zip(all_seeds, columns["ratio"], strict=True))
        axes: dict[str, float] = {"nodes": n, "tx_dbm": TX_DBM}
        for name, seeds in seeds_by_kind.items():
            cells.append(cell(name, axes, "ratio", [ratio_by_seed[s] for s in seeds], box=True))
        cells.append(cell("connected, PSVR 2", axes, "ratio", psvr2_columns["ratio"], box=True))
        # The long run of this size uses the seed with the median delivery ratio.
        median_ratio = median_low([ratio_by_seed[s] for s in seeds_by_kind["connected"]])
        median_seeds[n] = next(s for s in seeds_by_kind["connected"] if ratio_by_seed[s] == median_ratio)
        # At one size, the first few networks are also simulated with other transmit powers.
        if n == plan.power_size:
            seeds = seeds_by_kind["connected"][: plan.power_tests]
            cells += _power(n, TX_DBM, seeds, plan, [ratio_by_seed[s] for s in seeds])
            for power in plan.powers:  # the same nodes; nodes out of reach are not expected receivers
                columns = delivery_columns(document(n, plan.test_s, power), [{"seed": s} for s in seeds])
                cells += _power(n, power, seeds, plan, columns["ratio"])
    on_progress(0.7)
    return _with_long_runs(plan, cells, median_seeds)


def _power(n: int, tx_dbm: float, seeds: Sequence[int], plan: Plan, ratios: list[float]) -> list[Cell]:
    """Return two data points for this transmit power: the given delivery `ratios`, and the depth of the networks.

    The depth is the number of hops from a central node to the farthest node.
    """
    axes: dict[str, float] = {"nodes": n, "tx_dbm": tx_dbm}
    base = document(n, plan.test_s, tx_dbm)
    networks = [network_of(varied(base, {"seed": seed})) for seed in seeds]
    depths = [max(hops_from(central_node(net), net.adjacency).values()) for net in networks]
    return [cell("by power", axes, "ratio", ratios), cell("by power", axes, "depth", depths)]


def _with_long_runs(plan: Plan, cells: list[Cell], representative: dict[int, int]) -> FigureResult:
    """Simulate the long runs with interference, add their data points to `cells`, and return the finished figure.

    `representative` gives the seed for each number of nodes.
    """
    interference = episodes(plan)
    for episode in interference:
        axes = {"t_s": episode.start, "t_end_s": episode.end}
        cells.append(cell("interference", axes, "loss", [episode.loss]))
    with ThreadPoolExecutor(THREADS) as pool:
        sizes = sorted(plan.long_sizes, reverse=True)  # the longest first
        publications_by_size = list(pool.map(lambda n: long_run(n, representative[n], plan), sizes))
    runs = dict(zip(sizes, publications_by_size, strict=True))
    changes: dict[str, list[float]] = {"during - before": [], "after - before": [], "after - during": []}
    for n in plan.long_sizes:
        series, publications = f"{n} nodes, long run", runs[n]
        # Each time window gives one point of the plotted delivery ratio.
        for k in range(int(plan.long_s // WINDOW_S)):
            sample = shares(publications, k * WINDOW_S, (k + 1) * WINDOW_S)
            if sample:
                axes = {"nodes": n, "tx_dbm": TX_DBM, "t_s": k * WINDOW_S, "t_end_s": (k + 1) * WINDOW_S}
                cells.append(cell(series, axes, "ratio", sample))
        for episode in interference:
            # Compare the delivery ratio before the interference, during it, and after some time for recovery.
            before = fmean(shares(publications, episode.start - WINDOW_S, episode.start))
            during = fmean(shares(publications, episode.start, episode.end))
            after = fmean(shares(publications, episode.end + RECOVERY_S, episode.end + RECOVERY_S + WINDOW_S))
            changes["during - before"].append(during - before)
            changes["after - before"].append(after - before)
            changes["after - during"].append(after - during)
    cells += [cell(f"episodes, {name}", {}, "change", sample) for name, sample in changes.items()]
    return FigureResult(cells, _verdicts(cells), draw, (11.0, 4.4))


def long_run(n: int, seed: int, plan: Plan) -> list[Publication]:
    """Simulate n nodes with periods of interference, and return the run's publications."""
    bursts = [
        {"t": e.start, "do": "loss-burst", "loss": e.loss, "duration_s": e.end - e.start}
        for e in episodes(plan)
    ]
    scenario = load_scenario(varied(document(n, plan.long_s), {"seed": seed, "events": bursts}))
    run = Run(scenario, trace="none", engine="compiled", drawn=False)
    run.advance(plan.long_s)
    return run.publications


def shares(publications: Sequence[Publication], start: float, end: float) -> list[float]:
    """For each publication sent in this time: the share of the expected receivers that got it."""
    return [
        len(p.expected & p.delivered.keys()) / len(p.expected)
        for p in publications
        if start <= p.t < end and p.expected
    ]


def _means(cells: Sequence[Cell]) -> str:
    """Format the means with their confidence intervals and numbers of nodes."""
    return ", ".join(f"{c.mean:.2f} ± {c.half:.2f} ({c.axes['nodes']:g})" for c in cells)


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the paper's claims about the delivery ratio, the network size and recovery from interference."""
    power_cells = sorted((c for c in cells if c.series == "by power"), key=lambda c: -c.axes["tx_dbm"])
    # Each transmit power has two consecutive data points: the delivery ratio, and then the depth of the networks.
    power_texts = [
        f"{a.axes['tx_dbm']:g} dBm {a.mean:.2f} ± {a.half:.2f} at depth {b.mean:.1f}"
        for a, b in zip(power_cells[::2], power_cells[1::2], strict=True)
    ]
    by_size = {name: cells_by_size(cells, name) for name in DRAWS}
    averages = {name: average(row) for name, row in by_size.items()}
    # The point at the usual power is part of the setting "connected", and so is no setting of its own.
    other_powers = [c for c in power_cells[::2] if c.axes["tx_dbm"] != TX_DBM]
    settings: list[Value] = [*averages.values(), *other_powers]
    verdicts = [
        judge(
            "on average the delivery ratio stays between 80 % and 90 %",
            "PSVR §5.1, Fig. 11",
            f"mean delivery ratio over all sizes at {TX_DBM:g} dBm: "
            + ", ".join(
                f"{x.mean:.2f} ± {x.high - x.mean:.2f} with {name} nodes" for name, x in averages.items()
            )
            + f". With {power_cells[0].axes['nodes']:g} connected nodes, by power: {', '.join(power_texts)}",
            (within(x, 0.8, 0.9) for x in settings),
            f"The runs use PSVR's declared lease, and {TX_DBM:g} dBm unless stated otherwise. At that power not all "
            "nodes hear each other, and connected networks of all sizes exist. The depth is the number of hops "
            "from a central node to the farthest node.",
            cause="The paper's text states neither which nodes of the testbed it used nor their transmit power.",
        ),
        judge(
            "an increasing number of nodes is more demanding: less is delivered",
            "PSVR §5.1, Fig. 11 (left)",
            "delivery ratio (number of nodes), "
            + "; ".join(f"with {name} nodes: {_means(row)}" for name, row in by_size.items()),
            map(falls, by_size.values()),
            "The claim holds for a selection of nodes if the ratio falls over all sizes. All nodes here are selected "
            "from one building, so the nodes of a small network are far apart. They may depend on single weak "
            "links, unless they are selected to be well connected.",
            cause="The paper's text does not state which nodes of the testbed it used.",
        ),
    ]
    change = {c.series.removeprefix("episodes, "): c for c in cells if c.metric == "change"}
    drop, recovery, remaining = (change[k] for k in ("during - before", "after - during", "after - before"))
    return [
        *verdicts,
        judge(
            "when an error occurs the delivery ratio decreases, and in error-free phases it recovers",
            "PSVR §5.1, Fig. 11 (right)",
            f"over {drop.n} episodes of interference, the ratio changes by {drop.mean:+.2f} ± {drop.half:.2f} "
            f"during an episode and by {recovery.mean:+.2f} ± {recovery.half:.2f} afterwards; the net change is "
            f"{remaining.mean:+.2f} ± {remaining.half:.2f}",
            [all_of([less(drop, 0), less(0, recovery), less(-RECOVERED, remaining)])],
            f"The claim agrees if the ratio drops and then returns to within {RECOVERED:g} of its earlier value. "
            f"Every run has {len(episode_cells(cells))} episodes. The measurement after an episode starts "
            f"{RECOVERY_S:g} s after its end and lasts {WINDOW_S:g} s.",
        ),
    ]
