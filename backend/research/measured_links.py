"""Compares Ringcast's links with the links of a K7 trace, and the protocols' results on both. See docs/trust.md.

    python -m backend.research.measured_links links grenoble.k7.gz
    python -m backend.research.measured_links protocols grenoble.k7.gz

The trace must be measured in rounds with pauses between them, in which each node in turn sends 100 frames.
"""

import argparse
import sys
from collections.abc import Iterator, Sequence
from itertools import combinations
from pathlib import Path
from statistics import fmean
from typing import Any, NamedTuple, TypeAlias

import numpy as np
from numpy.typing import NDArray

from backend.research.bench.report import table
from backend.research.figures.result import cell
from backend.research.figures.systems_runs import COLUMNS, Point, points, sweep
from backend.research.system_sweeps import DEFAULT, FILTERED, SEEDS, SETTINGS, WEAK
from backend.research.tuning import SYSTEMS
from engine.core.errors import ScenarioError
from engine.networks.builtin import Builtin
from engine.networks.formats.format import Content
from engine.networks.formats.traces import k7
from engine.networks.network import components
from engine.networks.weak_links import NEVER
from engine.radios.log_distance import LogDistance
from engine.registry import PROTOCOLS
from engine.run.batch import play_one
from engine.scenario.scenario import load_scenario
from engine.sweeps.metrics import with_ratios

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


def read_trace(content: Content, channel: int) -> Trace:
    """Read the measurement rounds of a channel, without the nodes that report nothing in a tenth of the rounds or more.

    A sender that has no row in a round keeps its previous ratios. Raises: ScenarioError
    """
    rows = k7.measurements(content, channel)
    rounds = np.cumsum(np.diff([m.t for m in rows], prepend=0.0) > PAUSE_S)
    if not rows or rounds[-1] == 0:
        allowed = (
            f"two or more rounds of measurements on channel {channel}, with pauses of over {PAUSE_S:g} s"
        )
        raise ScenarioError("trace", content.name, allowed, "too few rounds")
    nodes = sorted({node for m in rows for node in (m.source, m.target)}, key=lambda node: (len(node), node))
    index = {node: v for v, node in enumerate(nodes)}
    shape = rounds[-1] + 1, len(nodes), len(nodes)
    ratios, rssi = np.zeros(shape), np.full(shape, np.nan)
    at = rounds, [index[m.source] for m in rows], [index[m.target] for m in rows]
    ratios[at], rssi[at] = [m.ratio for m in rows], np.array([m.rssi for m in rows], float)
    # Keep the nodes that received something in over 90 % of the rounds.
    reporting = np.flatnonzero(ratios.any(axis=1).mean(axis=0) > 0.9)
    for k in range(1, len(ratios)):
        ratios[k] = np.where(ratios[k].any(axis=1, keepdims=True), ratios[k], ratios[k - 1])
    kept = np.ix_(np.arange(len(ratios)), reporting, reporting)
    return Trace(ratios[kept], rssi[kept])


def statistics(networks: Sequence[Ratios]) -> dict[str, float]:
    """Return the mean degree, and the percentages of weak, asymmetric and unstable links, over all these networks."""
    there = np.hstack([ratios.reshape(len(ratios), -1) for ratios in networks])
    back = np.hstack([ratios.swapaxes(1, 2).reshape(len(ratios), -1) for ratios in networks])
    heard, linked = there >= HEARD, np.maximum(there, back) >= HEARD
    lasting = abs(there.mean(axis=0) - back.mean(axis=0))[linked.any(axis=0)]
    changes = abs(np.diff(there, axis=0))[heard[1:] | heard[:-1]]
    shares = {
        "deliver between a tenth and nine tenths": there[heard] < GOOD,
        "directions differ by over 40 points in a round": abs(there - back)[linked] > 0.4,
        "directions differ by over 40 points on average": lasting > 0.4,
        "change by over 20 points between rounds": changes > 0.2,
        "good in one round, below half in the next": there[1:][there[:-1] >= GOOD] < 0.5,
    }
    nodes = sum(ratios.shape[1] for ratios in networks)
    return {"neighbours per node": float(heard.sum() / len(there) / nodes)} | {
        f"{name}, %": 100 * float(found.mean()) for name, found in shares.items()
    }


def modelled(like: Ratios, fading_db: float, seed: int) -> Ratios:
    """Return the delivery ratios of a simulated measurement with the IEEE 802.15.4 radio, on random Grenoble nodes.

    The power is set so that a node hears as many neighbours as in `like`. Each burst of frames has its own fading.
    """
    draw, n = np.random.default_rng(seed), like.shape[1]
    site = Builtin(kind="builtin", name="iotlab-grenoble", range_m=3).build(drawn=False).positions
    positions = [site[v] for v in draw.choice(np.arange(len(site)), n, replace=False)]
    radio, pairs = LogDistance(kind="log-distance", mac="ieee802.15.4"), list(combinations(range(n), 2))
    levels_dbm = np.arange(-115, -85, 0.05)
    curve = np.array(radio.qualities((10 ** (levels_dbm / 10)).tolist(), FRAME_BYTES))
    power_dbm = np.full((n, n), -np.inf)
    power_dbm[np.triu_indices(n, 1)] = 10 * np.log10(radio.mean_powers(seed, positions, pairs))
    faded = np.maximum(power_dbm, power_dbm.T) + draw.normal(0, fading_db, like.shape)
    # Shift all powers so that as many links are heard as in the trace.
    faded += levels_dbm[curve >= HEARD][0] - np.sort(faded, axis=None)[-(like >= HEARD).sum()]
    return _sampled(np.interp(faded, levels_dbm, curve), draw)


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
    channels = {channel: statistics([trace.ratios]) for channel, trace in traces.items()}
    like, rssi = traces[QUIET]
    seeds = range(1, SEEDS + 1)
    models = {
        "IEEE 802.15.4": statistics([modelled(like, 0, seed) for seed in seeds]),
        f"with {FADING_DB:g} dB of fading": statistics([modelled(like, FADING_DB, seed) for seed in seeds]),
        "`weak_links`": statistics([generated(len(like), seed) for seed in seeds]),
    }
    rows = []
    for name in channels[QUIET]:
        values = [found[name] for found in channels.values()]
        measured = f"{channels[QUIET][name]:.1f}", f"{channels[BUSY][name]:.1f}"
        span = f"{min(values):.1f}–{max(values):.1f}"
        rows.append([name, *measured, span, *(f"{found[name]:.1f}" for found in models.values())])
    yield table(
        ["links", f"channel {QUIET}", f"channel {BUSY}", f"all {len(channels)} channels", *models], rows
    )
    if (always := rssi[:, ~np.isnan(rssi).any(axis=0)]).size:
        spread_db = np.median(always.std(axis=0, ddof=1))
        yield f"Median standard deviation of a link's signal strength on channel {QUIET}: {spread_db:.1f} dB"


def topologies(ratios: Ratios, *, lossless: bool = False) -> list[dict[str, Any]]:
    """Return a topology document for each round, with the nodes of the backbone's largest component.

    The backbone consists of the links whose mean ratio is at least `BACKBONE` in both directions.
    With `lossless`, return a single topology that has only the backbone's links, without loss.
    """
    mean = ratios.mean(axis=0)
    backbone = np.minimum(mean, mean.T) >= BACKBONE
    nodes = components(len(mean), [np.flatnonzero(row).tolist() for row in backbone])[0]
    found = []
    for now in [backbone * 1.0] if lossless else ratios:
        links = [(a, b) for a, b in combinations(nodes, 2) if now[a, b] or now[b, a]]
        found.append(
            {
                "kind": "explicit",
                "nodes": [
                    {"id": str(v), "x": v % 8, "y": v // 8} for v in nodes
                ],  # the trace has no positions
                "links": [[str(a), str(b)] for a, b in links],
                "quality": [[float(now[a, b]) or NEVER, float(now[b, a]) or NEVER] for a, b in links],
            }
        )
    return found


def simulate(file: str, system: str, networks: Sequence[dict[str, Any]]) -> tuple[str, float]:
    """Simulate a protocol as in the sweep `file`, but on these networks, which the seeds use in turn.

    Returns the percentage delivered with its confidence interval, as text, and the mean number of bytes sent.
    """
    grid, rows = sweep(file), []
    first = points(file)[Point(file, system, DEFAULT)] * SEEDS
    for k in range(SEEDS):
        fields = grid.run(first + k) | {"topology": networks[k % len(networks)]}
        rows.append(row := with_ratios(play_one(grid.base, fields, "compiled", judged=False)))
        if row["error"]:
            raise RuntimeError(f"{system}, seed {fields['seed']}: {row['error']}")
    shares = [x for row in rows if (x := COLUMNS["delivered"].value(row)) is not None]
    delivered = cell(system, {}, "delivered", shares)
    return f"{delivered.mean:.1f} ±{delivered.half:.1f}", fmean(row["bytes"] for row in rows)


def protocol_tables(content: Content, systems: Sequence[str]) -> Iterator[str]:
    """Yield Markdown tables of the protocols' results on generated and measured links, without and with link selection."""
    quiet, busy = (read_trace(content, channel).ratios for channel in (QUIET, BUSY))
    links = {
        "no loss": topologies(quiet, lossless=True),
        "generated": [sweep(WEAK).base["topology"]],
        f"channel {QUIET}": topologies(quiet),
        f"channel {BUSY}": topologies(busy),
    }
    for file in (WEAK, FILTERED):
        results = {
            system: [simulate(file, system, networks) for networks in links.values()]
            for system in dict.fromkeys(("flooding", *systems))
            if Point(file, system, DEFAULT) in points(file)
        }
        rows = []
        for system, found in results.items():
            pairs = zip(found, results["flooding"], strict=True)
            texts = [f"{delivered} ({sent / flooded:.2f})" for (delivered, sent), (_, flooded) in pairs]
            rows.append([PROTOCOLS[system].title, *texts])
        yield f"{SETTINGS[file].heading}: delivered, % (bytes as a multiple of flooding's)"
        yield table(["protocol", *links], rows)


def main() -> None:
    """Compare Ringcast's links, or the protocols' results on them, with a K7 trace."""
    parser = argparse.ArgumentParser(description=main.__doc__)
    parser.add_argument("what", choices=("links", "protocols"))
    parser.add_argument("trace", type=Path, help=f"a K7 trace with the channels {BUSY} and {QUIET}")
    parser.add_argument(
        "--protocol", action="append", choices=SYSTEMS, help=f"repeatable (default: {', '.join(SHOWN)})"
    )
    args = parser.parse_args()
    try:
        content = Content(args.trace.read_bytes(), str(args.trace), reads_k7=True)
        parts = (
            link_table(content) if args.what == "links" else protocol_tables(content, args.protocol or SHOWN)
        )
        for part in parts:
            sys.stdout.write(f"{part}\n\n")
    except (OSError, ScenarioError) as error:
        parser.error(str(error))


if __name__ == "__main__":
    main()
