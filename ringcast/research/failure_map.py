"""Defines the sweep behind the failure map in docs/comparison.md, and tests why most failures hurt PSVR.

`ringcast study failure-map` prints the sweep document.
`ringcast study failure-causes` simulates the same failures with two settings of PSVR. It prints the losses
by the number of subscribers that get other ring positions, and for the times during and after the ring's renumbering.
`ringcast study failure-counts` writes how many failures are notable for each protocol of VARIANTS.

Only 11 of the 210 failures are notable because they partition the network. PSVR's loss grows with the number of
subscribers that get new positions, and is highest during the renumbering. Faster renewals mainly remove the loss after
it. The results are for one choice of publishers and subscribers.
"""

import json
from collections.abc import Iterable, Iterator
from statistics import fmean, median
from typing import Any, NamedTuple

from engine.run.measure.books import books_of
from engine.run.records.deliveries import Publication, tally
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.equal_terms import VARIANTS as ON_EQUAL_TERMS
from ringcast.research.figures.result import Cell, cell
from ringcast.research.progress import OnProgress, tracked
from ringcast.research.tuning import TUNED

NODES, SEEDS = [str(v) for v in range(210)], (1, 2)
SUBSCRIBERS = ["110", "87", "47", "197", "174", "34", "88", "196", "78", "103", "208", "72", "63", "156"]
FAILURE_S, END_S, NOTABLE = 38, 62, 0.05
BASELINE = {"t": FAILURE_S, "do": "note", "text": "No node fails."}
BASE = {
    "version": 1,
    "topology": {"kind": "builtin", "name": "leipzig"},
    "radio": {"kind": "ideal", "delay_s": 0.12},
    "protocol": {"name": "psvr"},
    "protocol_defaults": "declared",
    "workload": {
        "publishers": ["114", "6", "92"],
        "subscribers": SUBSCRIBERS,
        "rate_per_s": 2 / 3,
        "publications": "periodic",
        "subscribe_s": 24,
        "start_s": FAILURE_S,
        "end_s": FAILURE_S + 20,
    },
    "events": [BASELINE],
    "duration_s": END_S,
}
SETTINGS: tuple[dict[str, float], ...] = ({}, {"early_renewals": 5, "lease_s": 2, "forget_s": 5})
"""PSVR's defaults, and parameters with which the routing entries follow new ring positions within seconds."""
VARIANTS: dict[str, dict[str, Any]] = {
    "PSVR": {"name": "psvr"},
    "PSVR, faster renewals": {"name": "psvr", "params": SETTINGS[1]},
    "PSVR 2": {"name": "psvr2"},
    "Single tree": {"name": "single-tree"},
    "Single tree, same tree": {"name": "single-tree", "params": TUNED["single-tree"]},
    **ON_EQUAL_TERMS,
}


def document() -> dict[str, Any]:
    """Return the sweep in which each node fails in turn, for three protocols."""
    protocols = {"PSVR": "psvr", "PSVR 2": "psvr2", "Single tree": "single-tree"}
    failures = [{"t": FAILURE_S, "do": "fail-node", "node": v} for v in NODES]
    return {
        "version": 1,
        "name": "Which failure hurts most?",
        "base": BASE,
        "axes": [
            {
                "path": "protocol",
                "values": [{"name": x} for x in protocols.values()],
                "labels": list(protocols),
            },
            {
                "path": "events.0",
                "values": [BASELINE, *failures],
                "labels": ["no failure", *(f"R{v}" for v in NODES)],
            },
        ],
        "repetitions": len(SEEDS),
        "metrics": ["delivery_ratio", "cut_off", "expected", "delivered"],
    }


def text() -> str:
    """Return the sweep document as JSON."""
    return json.dumps(document())


def _loss(publications: list[Publication]) -> float:
    cut_off, counts = sum(len(p.cut_off) for p in publications), tally(publications)
    return 1 - counts["delivered"] / (counts["expected"] + cut_off)


def _before_failure(protocol: dict[str, Any], seed: int) -> Run:
    """Return a run at the time of the failure, which is copied for each node that fails."""
    scenario = load_scenario(BASE | {"protocol": protocol, "seed": seed})
    start = Run(scenario, trace="none", engine="compiled", drawn=False, judged=False)
    start.advance(FAILURE_S)
    return start


def losses(protocol: dict[str, Any], seed: int) -> Iterator[float]:
    """Yield the share of the deliveries that each node's failure costs."""
    start = _before_failure(protocol, seed)
    for node in NODES:
        run = start.copy()
        run.command({"do": "fail-node", "node": node})
        run.advance(END_S)
        yield _loss(books_of(run).measured)


def counted(label: str) -> list[Cell]:
    """Return a variant's number of notable failures, and its mean loss in per cent."""
    by_node = [fmean(own) for own in zip(*(losses(VARIANTS[label], seed) for seed in SEEDS), strict=True)]
    return [
        cell(label, {}, "notable_failures", [sum(loss >= NOTABLE for loss in by_node)]),
        cell(label, {}, "lost_percent", [100 * loss for loss in by_node]),
    ]


def measure(on_progress: OnProgress) -> list[Cell]:
    """Return the counts of all variants."""
    return [c for label in tracked(VARIANTS, on_progress) for c in counted(label)]


class Outcome(NamedTuple):
    """What one failure did with one seed."""

    renumbered: int
    """The number of other subscribers whose ring positions have changed."""
    settled_s: float
    """The seconds from the failure to the last change of the ring, rounded up."""
    publications: list[Publication]

    @property
    def loss(self) -> float:
        """The share of the deliveries to working subscribers that were cut off or lost."""
        return _loss(self.publications)

    def made(self, *, settled: bool) -> list[Publication]:
        """Return the publications that were made after the last change of the ring, or else before it."""
        return [p for p in self.publications if (p.t >= FAILURE_S + self.settled_s) == settled]


def _positions(run: Run) -> list[list[int]]:
    """Return the ring positions of each subscriber."""
    ring = run.simulation.state().ring
    return [list(ring.pos[v])[: ring.size[v]] for v in map(run.network.index, SUBSCRIBERS)]


def _numbering(run: Run) -> list[int]:
    """Return each node's first ring position and its length of the ring."""
    ring = run.simulation.state().ring
    return [*ring.first, *ring.length]


def outcomes(params: dict[str, float], seed: int) -> Iterator[Outcome]:
    """Yield the outcome of each node's failure."""
    start = _before_failure({"name": "psvr", "params": params}, seed)
    for node in NODES:
        run, numbering, settled_s = start.copy(), _numbering(start), 0
        run.command({"do": "fail-node", "node": node})
        for seconds in range(1, END_S - FAILURE_S + 1):
            run.advance(FAILURE_S + seconds)
            if (latest := _numbering(run)) != numbering:
                numbering, settled_s = latest, seconds
        changes = zip(SUBSCRIBERS, _positions(start), _positions(run), strict=True)
        yield Outcome(sum(v != node and a != b for v, a, b in changes), settled_s, books_of(run).measured)


def _lost(groups: Iterable[list[Publication]]) -> str:
    """Word how many deliveries of these publications were lost although a route was left."""
    counts = tally([p for group in groups for p in group])
    return f"{1 - counts['delivered'] / counts['expected']:.1%} of {counts['expected']:,} deliveries are lost"


def cause() -> Iterator[str]:
    """Yield lines about each setting: how many failures are notable, and in which runs and when deliveries are lost."""
    for params in SETTINGS:
        by_node = list(zip(*(outcomes(params, seed) for seed in SEEDS), strict=True))
        notable = sum(fmean(x.loss for x in own) >= NOTABLE for own in by_node)
        yield f"PSVR with {params or 'its defaults'}: {notable} failures cost {NOTABLE:.0%} or more."
        runs = [x for own in by_node for x in own]
        for low, high in ((0, 0), (1, 4), (5, 9), (10, len(SUBSCRIBERS))):
            group = [x.publications for x in runs if low <= x.renumbered <= high]
            yield f"  In the {len(group)} runs that renumber {low} to {high} subscribers, {_lost(group)}."
        yield f"  The ring's last change comes after a median of {median(x.settled_s for x in runs):g} s."
        yield f"  Before that change, {_lost(x.made(settled=False) for x in runs)}."
        yield f"  After that change, {_lost(x.made(settled=True) for x in runs)}."
