"""Compares Ringcast's links with the links of a K7 trace, and the protocols' results on both. See docs/trust.md.

    ringcast study measured-links grenoble.k7.gz
    ringcast study measured-protocols grenoble.k7.gz

The trace must be measured in rounds with pauses between them, in which each node in turn sends 100 frames.
"""

from collections.abc import Iterator, Sequence
from itertools import combinations
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple, TypeAlias

import numpy as np
from numpy.typing import NDArray

from backend.system.outputs import refusing
from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.networks.builtin import Builtin
from engine.networks.formats.format import Content
from engine.networks.formats.traces import k7
from engine.networks.network import components
from engine.networks.weak_links import NEVER
from engine.radios.log_distance import LogDistance
from engine.registry import PROTOCOLS
from engine.run.batch import play_one
from engine.run.measure.columns import with_ratios
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.report import table
from ringcast.research.figures.result import cell
from ringcast.research.figures.systems_runs import COLUMNS, Point, points, sweep
from ringcast.research.system_sweeps import DEFAULT, FILTERED, SEEDS, SETTINGS, WEAK
from ringcast.research.tuning import SYSTEMS

Ratios: TypeAlias = NDArray[np.float64]
"""Delivery ratios by round, sender and receiver."""

QUIET, BUSY = 26, 11  # channels
PAUSE_S = 900.0  # a longer time without rows separates two rounds
FRAMES, FRAME_BYTES = 100, 106  # of one measurement; the bytes include the preamble
HEARD, GOOD = 0.1, 0.9
BACKBONE = 0.8  # the least mean ratio, in both directions, of the links that must connect the simulated nodes
FADING_DB = 3.0
SHOWN = ("flooding", "mft", "psvr2", "shen", "psvr")


class Trace(NamedTuple):
    """One channel of a trace. `rssi` is in dBm, and NaN where nothing arrived."""

    ratios: Ratios
    rssi: NDArray[np.float64]


def read(name: str) -> Content:
    """Return the content of a K7 file. Raises: ScenarioError"""
    with refusing(name, f"a K7 trace with the channels {BUSY} and {QUIET}"):
        return Content(Path(name).read_bytes(), name, reads_k7=True)


def read_trace(content: Content, channel: int) -> Trace:
    """Read the measurement rounds of a channel, without the nodes that report nothing in a tenth of the rounds or more.

    A sender that has no row in a round keeps its previous ratios. Raises: ScenarioError
    """
    rows = k7.measurements(content, channel)
    # This gives each row the number of its round. Every long pause between two rows begins another round.
    rounds = np.cumsum(np.diff([m.t for m in rows], prepend=0.0) > PAUSE_S)
    if not rows or rounds[-1] == 0:
        allowed = (
            f"two or more rounds of measurements on channel {channel}, with pauses of over {PAUSE_S:g} s"
        )
        raise ScenarioError("trace", content.name, allowed, "too few rounds")
    # Sorting by length first puts numeric ids into numerical order.
    nodes = sorted({node for m in rows for node in (m.source, m.target)}, key=lambda node: (len(node), node))
    index = {node: v for v, node in enumerate(nodes)}
    # Both arrays are indexed by round, sender and receiver.
    shape = rounds[-1] + 1, len(nodes), len(nodes)
    ratios, rssi = np.zeros(shape), np.full(shape, np.nan)
    row_indices = rounds, [index[m.source] for m in rows], [index[m.target] for m in rows]
    ratios[row_indices], rssi[row_indices] = [m.ratio for m in rows], np.array([m.rssi for m in rows], float)
    # Keep the nodes that received something in over 90 % of the rounds.
    reporting = np.flatnonzero(ratios.any(axis=1).mean(axis=0) > 0.9)
    # A sender that nobody heard in a round keeps its ratios from the round before.
    for k in range(1, len(ratios)):
        ratios[k] = np.where(ratios[k].any(axis=1, keepdims=True), ratios[k], ratios[k - 1])
    kept = np.ix_(np.arange(len(ratios)), reporting, reporting)
    return Trace(ratios[kept], rssi[kept])


def statistics(networks: Sequence[Ratios]) -> dict[str, float]:
    """Return the mean degree, and the percentages of weak, asymmetric and unstable links, over all these networks.

    Each network is an array of delivery ratios by measurement round, sender and receiver.
    """
    # Both arrays have a row for each round and a column for each ordered pair of nodes, in opposite directions.
    forward = np.hstack([ratios.reshape(len(ratios), -1) for ratios in networks])
    reverse = np.hstack([ratios.swapaxes(1, 2).reshape(len(ratios), -1) for ratios in networks])
    heard, linked = forward >= HEARD, np.maximum(forward, reverse) >= HEARD
    mean_asymmetry = abs(forward.mean(axis=0) - reverse.mean(axis=0))[linked.any(axis=0)]
    changes = abs(np.diff(forward, axis=0))[heard[1:] | heard[:-1]]
    # Each value is an array of booleans, whose mean is the share of the cases with this property.
    shares = {
        "deliver between a tenth and nine tenths": forward[heard] < GOOD,
        "directions differ by over 40 points in a round": abs(forward - reverse)[linked] > 0.4,
        "directions differ by over 40 points on average": mean_asymmetry > 0.4,
        "change by over 20 points between rounds": changes > 0.2,
        "good in one round, below half in the next": forward[1:][forward[:-1] >= GOOD] < 0.5,
    }
    nodes = sum(ratios.shape[1] for ratios in networks)
    return {"neighbours per node": float(heard.sum() / len(forward) / nodes)} | {
        f"{name}, %": 100 * float(flags.mean()) for name, flags in shares.items()
    }


def modelled(like: Ratios, fading_db: float, seed: int) -> Ratios:
    """Return the delivery ratios of a simulated measurement with the IEEE 802.15.4 radio, on random Grenoble nodes.

    The power is set so that a node hears as many neighbours as in `like`. Each burst of frames has its own fading.
    """
    draw, n = np.random.default_rng(seed), like.shape[1]
    site = Builtin(kind="builtin", name="iotlab-grenoble", range_m=3).build(drawn=False).positions
    positions = [site[v] for v in draw.choice(np.arange(len(site)), (n,), replace=False)]
    radio, pairs = LogDistance(kind="log-distance", mac="ieee802.15.4"), list(combinations(range(n), 2))
    # Tabulate the delivery ratio by received power.
    levels_dbm = np.arange(-115, -85, 0.05)
    ratio_by_level = np.array(radio.qualities((10 ** (levels_dbm / 10)).tolist(), FRAME_BYTES))
    # The mean powers fill the upper triangle of the matrix. The maximum with its transpose mirrors them.
    power_dbm = np.full((n, n), -np.inf)
    power_dbm[np.triu_indices(n, 1)] = 10 * np.log10(radio.mean_powers(seed, positions, pairs))
    faded_dbm = np.maximum(power_dbm, power_dbm.T) + draw.normal(0, fading_db, like.shape)
    # Shift all powers so that as many links are heard as in the trace.
    faded_dbm += (
        levels_dbm[ratio_by_level >= HEARD][0] - np.sort(faded_dbm, axis=None)[-(like >= HEARD).sum()]
    )
    return _sampled(np.interp(faded_dbm, levels_dbm, ratio_by_level), draw)


def generated(rounds: int, seed: int) -> Ratios:
    """Return the delivery ratios of a simulated measurement on a network of the weak-links sweep."""
    network = load_scenario({**sweep(WEAK).base, "seed": seed}).network(drawn=False)
    ratios = np.zeros((rounds, network.n, network.n))
    for (a, b), (there, back) in zip(network.links, network.quality or (), strict=True):
        ratios[:, a, b], ratios[:, b, a] = there, back
    return _sampled(ratios, np.random.default_rng(seed))


def _sampled(ratios: Ratios, draw: np.random.Generator) -> Ratios:
    """Return the ratios that sending `FRAMES` frames over each link would measure, with their sampling noise."""
    return np.asarray(draw.binomial(FRAMES, ratios) / FRAMES, float)


def link_table(content: Content) -> Iterator[str]:
    """Yield Markdown that compares the link statistics of the trace with those of Ringcast's link models."""
    traces = {channel: read_trace(content, channel) for channel in {QUIET, BUSY, *k7.channels_in(content)}}
    by_channel = {channel: statistics([trace.ratios]) for channel, trace in traces.items()}
    # The models imitate the measurement on the quiet channel.
    quiet_ratios, rssi = traces[QUIET]
    seeds = range(1, SEEDS + 1)
    models = {
        "IEEE 802.15.4": statistics([modelled(quiet_ratios, 0, seed) for seed in seeds]),
        f"with {FADING_DB:g} dB of fading": statistics(
            [modelled(quiet_ratios, FADING_DB, seed) for seed in seeds]
        ),
        "`weak_links`": statistics([generated(len(quiet_ratios), seed) for seed in seeds]),
    }
    rows = []
    for name in by_channel[QUIET]:
        values = [link_statistics[name] for link_statistics in by_channel.values()]
        measured = f"{by_channel[QUIET][name]:.1f}", f"{by_channel[BUSY][name]:.1f}"
        span = f"{min(values):.1f}–{max(values):.1f}"
        rows.append(
            [name, *measured, span, *(f"{link_statistics[name]:.1f}" for link_statistics in models.values())]
        )
    yield table(
        ["links", f"channel {QUIET}", f"channel {BUSY}", f"all {len(by_channel)} channels", *models], rows
    )
    # Only links that have a signal strength in every round count.
    if (complete_rssi := rssi[:, ~np.isnan(rssi).any(axis=0)]).size:
        spread_db = np.median(complete_rssi.std(axis=0, ddof=1))
        yield f"\nMedian standard deviation of a link's signal strength on channel {QUIET}: {spread_db:.1f} dB"


def topologies(ratios: Ratios, *, lossless: bool = False) -> list[dict[str, Any]]:
    """Return a topology document for each round, with the nodes of the backbone's largest component.

    The backbone consists of the links whose mean ratio is at least `BACKBONE` in both directions.
    With `lossless`, return a single topology that has only the backbone's links, without loss.
    """
    mean = ratios.mean(axis=0)
    backbone = np.minimum(mean, mean.T) >= BACKBONE
    nodes = components(len(mean), [np.flatnonzero(row).tolist() for row in backbone])[0]
    documents = []
    # Multiplying by 1.0 turns the backbone's booleans into delivery ratios of 0 and 1.
    for round_ratios in [backbone * 1.0] if lossless else ratios:
        links = [(a, b) for a, b in combinations(nodes, 2) if round_ratios[a, b] or round_ratios[b, a]]
        documents.append(
            {
                "kind": "explicit",
                "nodes": [
                    {"id": str(v), "x": v % 8, "y": v // 8} for v in nodes
                ],  # the trace has no positions
                "links": [[str(a), str(b)] for a, b in links],
                # A quality of 0 would mean "as good as the other direction", so a dead direction gets the tiny `NEVER`.
                "quality": [
                    [float(round_ratios[a, b]) or NEVER, float(round_ratios[b, a]) or NEVER] for a, b in links
                ],
            }
        )
    return documents


def simulate(file: str, system: str, networks: Sequence[dict[str, Any]]) -> tuple[str, float]:
    """Simulate a protocol as in the sweep `file`, but on these networks, which the seeds use in turn.

    Returns the percentage delivered with its confidence interval, as text, and the mean number of bytes sent.
    """
    grid, rows = sweep(file), []
    # The runs of the protocol's sweep point are numbered consecutively, with one run for each seed.
    first_run = points(file)[Point(file, system, DEFAULT)] * SEEDS
    for k in range(SEEDS):
        fields = grid.run(first_run + k) | {"topology": networks[k % len(networks)]}
        rows.append(row := with_ratios(play_one(grid.base, fields, "compiled", judged=False)))
        if row["error"]:
            raise RuntimeError(f"{system}, seed {fields['seed']}: {row['error']}")
    percentages = [x for row in rows if (x := COLUMNS["delivered"].value(row)) is not None]
    delivered = cell(system, {}, "delivered", percentages)
    return f"{delivered.mean:.1f} ±{delivered.half:.1f}", fmean(row["bytes"] for row in rows)


def protocol_tables(content: Content, systems: Sequence[str]) -> Iterator[str]:
    """Yield Markdown tables of the protocols' results on generated and measured links, without and with link selection.

    Without `systems`, the tables have the protocols SHOWN. Raises: ScenarioError
    """
    for system in systems:
        if system not in SYSTEMS:
            raise ScenarioError("--protocol", system, one_of(system, SYSTEMS), "not in the comparison")
    quiet, busy = (read_trace(content, channel).ratios for channel in (QUIET, BUSY))
    topologies_by_name = {
        "no loss": topologies(quiet, lossless=True),
        "generated": [sweep(WEAK).base["topology"]],
        f"channel {QUIET}": topologies(quiet),
        f"channel {BUSY}": topologies(busy),
    }
    for file in (WEAK, FILTERED):
        # Flooding always runs, because the bytes of all protocols are given as a multiple of its bytes.
        results = {
            system: [simulate(file, system, networks) for networks in topologies_by_name.values()]
            for system in dict.fromkeys(("flooding", *(systems or SHOWN)))
            if Point(file, system, DEFAULT) in points(file)
        }
        rows = []
        for system, outcomes in results.items():
            pairs = zip(outcomes, results["flooding"], strict=True)
            texts = [
                f"{delivered} ({sent_bytes / flooding_bytes:.2f})"
                for (delivered, sent_bytes), (_, flooding_bytes) in pairs
            ]
            rows.append([PROTOCOLS[system].title, *texts])
        yield f"{SETTINGS[file].heading}: delivered, % (bytes as a multiple of flooding's)\n"
        yield table(["protocol", *topologies_by_name], rows) + "\n"
