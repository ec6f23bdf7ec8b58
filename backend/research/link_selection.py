"""Measures how automatic link selection and early renewal affect PSVR's delivery ratio, for docs/traces.md.

python -m backend.research.link_selection grenoble.k7.gz
"""

import argparse
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from backend.research.bench.report import table
from backend.research.figures.result import cell
from backend.research.measured_links import BUSY, QUIET, read_trace, topologies
from engine.core.errors import ScenarioError
from engine.networks.formats.format import Content
from engine.run.batch import play_one

SEEDS = range(201, 216)
"""The thresholds of link selection were chosen with other seeds."""
PLAIN = {"kind": "geometric", "n": 36, "mean_degree": 6, "side_m": 100}
BASE = {
    "version": 1,
    "topology": PLAIN | {"weak_links": 0.45},
    "radio": {"kind": "measured"},
    "protocol": {"name": "psvr"},
    "workload": {"publishers": 4, "subscribers": 8, "subscribe_s": 40, "rate_per_s": 0.1}
    | {"start_s": 80, "end_s": 140},
    "duration_s": 170,
}
OUTAGE = [
    {"t": 100, "do": "fail-node", "nodes": {"role": "router", "count": 1}},
    {"t": 110, "do": "restore-node", "nodes": {"role": "failed"}},
]
NETWORKS: dict[str, list[dict[str, Any]]] = {
    "Weak links": [{}],
    "Weak links, a node fails for 10 s": [{"events": OUTAGE}],
    "Weak links, 20 nodes of degree 4": [{"topology.n": 20, "topology.mean_degree": 4}],
    "Weak links, 64 nodes of degree 10": [{"topology.n": 64, "topology.mean_degree": 10}],
    "20 % loss on every link": [{"topology": PLAIN, "radio.loss": 0.2}],
    "IEEE 802.15.4 in a square of 280 m": [
        {"topology": PLAIN | {"side_m": 280}, "radio": {"kind": "log-distance", "mac": "ieee802.15.4"}}
    ],
}
"""The changes to `BASE`. The seeds take the entries of a list in turn."""
VARIANTS: dict[str, dict[str, Any]] = {
    "selection off": {"link_selection": "off"},
    "default": {},
    "default, `early_renewals` = 3": {"protocol.params.early_renewals": 3},
}


def delivered(networks: Sequence[Mapping[str, Any]], variant: Mapping[str, Any]) -> str:
    """Simulate PSVR with all seeds, and format the mean percentage delivered with its confidence interval.

    `networks` and `variant` are changes to the scenario `BASE`. The seeds use the entries of `networks` in turn.
    """
    percentages = []
    for seed in SEEDS:
        row = play_one(
            BASE, {**networks[seed % len(networks)], **variant, "seed": seed}, "compiled", judged=False
        )
        if row["error"]:
            raise RuntimeError(f"seed {seed}: {row['error']}")
        percentages.append(100 * row["delivered"] / row["expected"])
    summary = cell("psvr", {}, "delivered", percentages)
    return f"{summary.mean:.1f} ±{summary.half:.1f}"


def main() -> None:
    """Measure PSVR's delivery ratio without and with automatic link selection and early renewal."""
    parser = argparse.ArgumentParser(description=main.__doc__)
    parser.add_argument("trace", type=Path, nargs="?", help="the Grenoble trace, for two more rows")
    path, networks = parser.parse_args().trace, dict(NETWORKS)
    try:
        # With a trace, add a table row for a quiet and for a busy radio channel, with a network for each measurement round.
        for channel in (QUIET, BUSY) if path else ():
            ratios = read_trace(Content(path.read_bytes(), str(path), reads_k7=True), channel).ratios
            networks[f"Grenoble, channel {channel}"] = [{"topology": x} for x in topologies(ratios)]
    except (OSError, ScenarioError) as error:
        parser.error(str(error))
    rows = [[name, *(delivered(x, variant) for variant in VARIANTS.values())] for name, x in networks.items()]
    sys.stdout.write(table(["links", *VARIANTS], rows) + "\n")


if __name__ == "__main__":
    main()
