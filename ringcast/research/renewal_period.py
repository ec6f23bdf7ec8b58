"""Measures what the renewal period of subscriptions gains and costs, for docs/defaults.md.

ringcast study renewal-period

Links fail and return throughout the measurement, because a renewal only matters after something has changed.
"""

from itertools import product
from statistics import fmean
from typing import Any, NamedTuple

from engine.run.batch import play_one
from engine.scenario.automatic.parameters import LOSSY_EXPIRY
from ringcast.research.bench.report import table
from ringcast.research.figures.result import cell
from ringcast.research.progress import OnProgress, tracked

SEEDS = range(401, 413)
"""The default period was chosen with other seeds."""
RENEWALS = (1, 2, 5, 10)
"""The hello periods between two renewals."""
PROTOCOLS = {"PSVR": "psvr", "Shen": "shen"}
NODES = 36
START_PERIODS, MEASURED_PERIODS = 200, 200
LONGEST_EXPIRY_S = 2000.0
"""The upper limit of `forget_s`."""


class Setting(NamedTuple):
    """A radio, its automatic hello period, and a rate of publications that it carries."""

    radio: dict[str, Any]
    period_s: float
    rate_per_s: float


SETTINGS = {
    "`ideal`": Setting({"kind": "ideal"}, 1, 0.5),
    "`unit-disk`": Setting({"kind": "unit-disk"}, 2, 0.3),
    "IEEE 802.15.4": Setting({"kind": "log-distance"}, 1, 0.5),
    "sleeping radios": Setting({"kind": "unit-disk", "mac": "low-power-listening"}, 50, 0.03),
}


def scenario(protocol: str, setting: Setting, renewal: int) -> dict[str, Any]:
    """Return the scenario in which the protocol renews its subscriptions after this many hello periods."""
    period_s = setting.period_s
    renewal_s, start_s = renewal * period_s, START_PERIODS * period_s
    # The expiry is as many leases long as the automatic expiry.
    leases = 2.5 if setting.radio["kind"] == "ideal" else 2.5 * LOSSY_EXPIRY
    of_psvr = {"lease_s": renewal_s, "forget_s": min(LONGEST_EXPIRY_S, leases * renewal_s)}
    return {
        "version": 1,
        "topology": {"kind": "geometric", "n": NODES, "mean_degree": 8},
        "radio": setting.radio,
        "protocol": {
            "name": protocol,
            "params": of_psvr if protocol == "psvr" else {"exchange_s": renewal_s},
        },
        "workload": {"publishers": 3, "subscribers": 6, "start_s": start_s, "rate_per_s": setting.rate_per_s},
        "events": [
            {"t": start_s, "do": "storm", "link_flaps_per_s": 0.05 / period_s, "repair_s": 20 * period_s}
        ],
        "warmup_s": start_s,
        "duration_s": start_s + MEASURED_PERIODS * period_s,
    }


def measured(document: dict[str, Any], seeds: range = SEEDS, engine: str = "compiled") -> str:
    """Format the mean percentage delivered with its confidence interval, and the bytes per node and hello period."""
    rows = [play_one(document, {"seed": seed}, engine, judged=False) for seed in seeds]
    for seed, row in zip(seeds, rows, strict=True):
        if row["error"]:
            raise RuntimeError(f"seed {seed}: {row['error']}")
    delivered = cell("", {}, "delivered", [100 * row["delivered"] / row["expected"] for row in rows])
    sent = fmean(row["bytes"] for row in rows) / (NODES * MEASURED_PERIODS)
    return f"{delivered.mean:.1f} ±{delivered.half:.1f} ({sent:.0f})"


def renewal_table(on_progress: OnProgress) -> str:
    """Return a Markdown table with a row for each protocol and radio, and a column for each renewal period."""
    rows = [
        [f"{title}, {radio}", *(measured(scenario(PROTOCOLS[title], SETTINGS[radio], k)) for k in RENEWALS)]
        for title, radio in tracked(product(PROTOCOLS, SETTINGS), on_progress)
    ]
    return table(["periods between renewals", *map(str, RENEWALS)], rows)
