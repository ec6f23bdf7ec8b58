"""Measures the LoRa results in docs/comparison.md and on the card of the prepared sweep `lora-hops`.

`ringcast study systems-lora` simulates the shipped sweep, which `ringcast study systems-sweeps` writes from `document`.
The settings of `system_sweeps` last four minutes and use periods of a second, which does not suit this radio.

The protocols get half an hour to build their routes, and the results cover the second half hour. The air time includes
control overhead, but not the 2.4 % of tuned MPL's deliveries that come later. In managed flooding, silent nodes cause
more losses than the hop limit; its variant `only routers` is flooding without hellos.
"""

from typing import Any

from backend import examples
from backend.settings import ROOT
from engine.run.batch import play_one
from engine.sweeps.rows import Rows
from ringcast.research.figures.result import Cell, cell
from ringcast.research.figures.systems_runs import Runs, sweep
from ringcast.research.progress import OnProgress, tracked
from ringcast.research.system_sweeps import DEFAULT, SEEDS, TUNED_VARIANT, Document, label

FILE = "protocols-lora"
DATA = ROOT / "docs" / "figures" / "systems-lora.csv"
HOPS_FILE, HOP_LIMIT = "lora-hops", 3
"""The prepared sweep, and the hop limit at which its card compares the numbers of routers."""
METRICS = ("delivered", "air_time_s", "delay_s")
SCENARIO = {
    "version": 1,
    # In a square of this size, the radio's range of 1.34 km gives about six neighbours.
    "topology": {"kind": "geometric", "n": 20, "mean_degree": 6, "side_m": 3600},
    # Only unicasts are acknowledged. Without acknowledgements, the routed protocols deliver far less.
    "radio": {"kind": "lora", "shadowing_db": 0, "acks": True},
    "protocol_defaults": "declared",
    "workload": {
        "publishers": 4,
        "subscribers": 8,
        "subscribe_s": 600,
        "rate_per_s": 0.0025,
        "start_s": 1800,
        "end_s": 3600,
    },
    "warmup_s": 1800,
    "duration_s": 3600,
}
RARE_HELLOS = {"hello_s": 60, "hello_timeout_s": 300}
"""The longest times that the neighbourhood layer allows."""
VARIANTS: dict[tuple[str, str], dict[str, Any]] = {
    ("managed-flooding", DEFAULT): {},
    ("managed-flooding", "hop limit 7"): {"hop_limit": 7},
    ("managed-flooding", "only routers"): {"hop_limit": 7, "routers": "*"},
    ("flooding", TUNED_VARIANT): RARE_HELLOS,
    ("mpl", DEFAULT): {},
    ("mpl", TUNED_VARIANT): {"control_imin_s": 60, "data_expirations": 1},
    ("psvr2", TUNED_VARIANT): RARE_HELLOS | {"beacon_s": 30, "number_s": 30, "tell_s": 30, "remember_s": 120},
    ("mft", TUNED_VARIANT): {"heartbeat_s": 30, "silence_s": 150, "retry_s": 60, "pause_s": 10},
}
"""The parameters by protocol and variant.

MPL, PSVR 2 and MFT-PubSub were each tried with three to seven sets of periods, on the seeds 1000 to 1004. The tuned
variant is the set with the least air time that delivered at least 98 %.
"""


def document() -> Document:
    """Return the sweep document."""
    protocols = [{"name": name} | ({"params": x} if x else {}) for (name, _), x in VARIANTS.items()]
    return {
        "version": 1,
        "name": "Protocols on LoRa",
        "base": SCENARIO | {"protocol": protocols[0]},
        "axes": [{"path": "protocol", "values": protocols, "labels": [label(*key) for key in VARIANTS]}],
        "repetitions": SEEDS,
        "compare": "protocol",
        "metrics": ["delivery_ratio", "air_time_s", "delay_s", "publications"],
    }


def measured(points: int, on_progress: OnProgress = lambda share: None) -> Runs:
    """Simulate the first `points` points of the shipped sweep."""
    grid, runs = sweep(FILE), Runs()
    numbers = range(points * grid.repetitions)
    steps = tracked(numbers, on_progress)
    rows = (
        play_one(grid.base, grid.run(k), "interpreted", judged=False, metrics=grid.metrics) for k in steps
    )
    runs.add(FILE, map(Rows(grid).of, numbers, rows))
    return runs


def with_routers(routers: int) -> list[Cell]:
    """Simulate all seeds of the prepared sweep with this many routers, and return the delivery and the total air time."""
    grid = sweep(HOPS_FILE)
    point = {"protocol.params.hop_limit": HOP_LIMIT, "protocol.params.routers": routers}
    rows = [play_one(grid.base, point | {"seed": grid.seed(k)}) for k in range(grid.repetitions)]
    samples = {
        "delivered": [100 * row["delivered"] / row["expected"] for row in rows],
        "total_air_time_s": [row["air_time_s"] for row in rows],
    }
    axes = {"sweep": HOPS_FILE, "parameters": f"{routers} routers", "rate_per_s": ""}
    return [cell("managed-flooding", axes, metric, sample) for metric, sample in samples.items()]


def router_counts() -> list[int]:
    """Return the numbers of routers in the prepared sweep."""
    return list(examples.document(HOPS_FILE)["axes"][1]["values"])


def measure(on_progress: OnProgress) -> list[Cell]:
    """Simulate all variants, and then the prepared sweep with each number of routers."""
    results = measured(len(VARIANTS), on_progress)
    cells = [
        cell(p.system, {"sweep": FILE, "parameters": p.variant, "rate_per_s": ""}, m, results.values(p, m))
        for p in results.rows
        for m in METRICS
    ]
    return cells + [c for routers in router_counts() for c in with_routers(routers)]
