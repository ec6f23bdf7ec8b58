"""Prints the metrics of impostors beside an honest run as JSON, for the web UI's test of the side-by-side view.

Node 0 publishes to 14 subscribers on a grid of 4 by 4 nodes, and its neighbour 1 fails.
"""

import json
import sys
from typing import Any

from engine.registry import register
from engine.run.measure.live_metric_types import Figures
from engine.run.measure.live_metrics import compared_metrics
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast import Protocol, Publication
from tests.impostors import FrozenTree, Honest, Late, Postpones, Silent, SkipsFarthest

MOMENTS_S = (31.5, 64, 64.25, 64.5, 64.75, 80)
"""Just after the first publication, during one period of the traffic after the fault, and after the traffic."""
GRID = {"kind": "grid", "rows": 4, "cols": 4}
_METRES = (0, 20, 40, 72)
SPREAD = {
    "kind": "explicit",
    "nodes": [{"id": str(k), "x": _METRES[k % 4], "y": _METRES[k // 4]} for k in range(16)],
    "range_m": 35,
}
"""A weak radio does not reach the last row and the last column."""


class Hoarder(Honest):
    """Keeps every publication in a timer that never expires."""

    def publish(self, p: Publication) -> None:
        self.after(1e6, self.take, p)


def run_of(protocol: str | type[Protocol], tx_dbm: float | None = None) -> Run:
    """Return a run on the ideal radio, or on a radio whose power decides the links."""
    radio = {"kind": "log-distance", "mac": "simple", "shadowing_db": 0, "noise_dbm": -120, "tx_dbm": tx_dbm}
    document: dict[str, Any] = {
        "version": 1,
        **({"topology": GRID} if tx_dbm is None else {"topology": SPREAD, "radio": radio}),
        "protocol": {"name": protocol if isinstance(protocol, str) else register(protocol)[0].name},
        "workload": {
            "publishers": ["0"],
            "subscribers": [str(v) for v in range(2, 16)],
            "rate_per_s": 1,
            "publications": "periodic",
            "start_s": 30,
            "end_s": 70,
        },
        "events": [{"t": 40, "do": "fail-node", "node": "1"}],
        "duration_s": MOMENTS_S[-1],
    }
    return Run(load_scenario(document))


def main() -> None:
    """Print the metrics of both runs at each moment, by the name of the second run."""
    honest, psvr2 = run_of(Honest), run_of("psvr2")
    pairs = {cls.__name__: (honest, run_of(cls)) for cls in (Silent, SkipsFarthest, Late, Hoarder, Postpones)}
    pairs["FrozenTree"] = psvr2, run_of(FrozenTree)
    pairs["Flooding"] = psvr2, run_of("flooding")
    pairs["ShortRange"] = run_of("psvr2", -3), run_of("psvr2", -7)
    found: dict[str, list[list[Figures]]] = {name: [] for name in pairs}
    for t in MOMENTS_S:
        for name, runs in pairs.items():
            for run in runs:
                run.advance(t)
            found[name].append(compared_metrics(runs))
    json.dump(found, sys.stdout)


if __name__ == "__main__":
    main()
