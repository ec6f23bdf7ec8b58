"""Compares low-power listening with ContikiMAC. See docs/trust.md.

The JSON files have the results of Contiki 32b5b17f6 on emulated Tmote Sky nodes (Cooja and MSPSim, a lossless disk
of 50 m) for three seeds. For the star, the firmware was changed to back off after a missing ACK.
"""

import json
from itertools import combinations
from math import dist
from pathlib import Path
from statistics import fmean
from typing import Any

from engine.plain.protocol import Protocol, message
from engine.plain.values import NodeId, Publication
from engine.registry import register
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.report import table
from ringcast.research.progress import OnProgress, tracked

RANGE_M, SEEDS = 50, range(1, 21)
CASES = {path.stem: json.loads(path.read_bytes()) for path in sorted(Path(__file__).parent.glob("*.json"))}


class PlainFlood(Protocol):
    """Every node broadcasts each publication once, without a delay of its own."""

    def start(self) -> None:
        """Begin without any publication."""
        self.seen: set[object] = set()

    def publish(self, p: Publication) -> None:
        """Treat the publication like a received one."""
        self.flood(self.id, p)

    @message
    def flood(self, sender: NodeId, p: Publication) -> None:
        """Deliver and repeat a new publication."""
        if p.id not in self.seen:
            self.seen.add(p.id)
            self.deliver(p)
            self.all.flood(p)


class ToTheHub(Protocol):
    """Every node sends its publications to node 0."""

    def publish(self, p: Publication) -> None:
        """Send the publication to the hub."""
        self.to(type(self.id)(0)).report(p)

    @message
    def report(self, sender: NodeId, p: Publication) -> None:
        """Deliver a publication at the hub."""
        self.deliver(p)


def _metrics(case: dict[str, Any], protocol: str, seed: int) -> dict[str, float]:
    """Simulate a case, and return the metrics that the firmware's runs give. Deliveries after the end do not count."""
    positions = {str(v): at for v, at in enumerate(case["positions"])}
    links = [[v, w] for v, w in combinations(positions, 2) if dist(positions[v], positions[w]) <= RANGE_M]
    nodes = [{"id": v, "x": x, "y": y} for v, (x, y) in positions.items()]
    events = [{"t": 0, "do": "subscribe", "node": str(v), "channel": "a"} for v in case["subscribers"]]
    events += [{"t": t, "do": "publish", "node": str(v), "channel": "a"} for t, v in case["publications"]]
    document = {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "explicit", "nodes": nodes, "links": links},
        "radio": case["radio"],
        "protocol": {"name": protocol},
        "events": events,
        "duration_s": case["duration_s"],
    }
    run = Run(load_scenario(document))
    run.advance(case["duration_s"])
    delays = [t - p.t for p in run.publications for t, _ in p.arrivals()]
    budget: Any = run_report(run)["radio_budget"]
    return {
        "delivered_percent": 100 * len(delays) / len(case["subscribers"]) / len(case["publications"]),
        "delay_s": fmean(delays),
        "mean_on_percent": 100 * budget["mean_radio_on_share"],
        "most_on_percent": 100 * budget["most_awake"]["radio_on_share"],
    }


def means(name: str) -> dict[str, float]:
    """Return the mean of each metric of a case over all seeds."""
    case = CASES[name]
    (spec,) = register(PlainFlood if case["protocol"] == "flood" else ToTheHub)
    rows = [_metrics(case, spec.name, seed) for seed in SEEDS]
    return {metric: fmean(row[metric] for row in rows) for metric in case["firmware"]}


def row(name: str, found: dict[str, float]) -> list[str]:
    """Format the means of a case, with the firmware's range in brackets."""
    columns = zip(found.values(), CASES[name]["firmware"].values(), (1, 2, 2, 2), strict=True)
    return [name, *(f"{x:.{d}f} ({min(r):.{d}f}–{max(r):.{d}f})" for x, r, d in columns)]


def comparison(on_progress: OnProgress) -> str:
    """Return the Markdown table of all cases."""
    head = ["case", "delivered, %", "delay, s", "radio on, mean, %", "radio on, busiest node, %"]
    return table(head, [row(name, means(name)) for name in tracked(CASES, on_progress)])
