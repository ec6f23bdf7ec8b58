"""Tunes protocols for sleeping radios, and measures the results for battery-powered nodes in docs/comparison.md.

`ringcast study systems-battery` prints every candidate, and writes the means of the best candidates.

The best candidate has the longest life among those that deliver 95 % without overload on three other seeds. On the
reported seeds, MPL delivers slightly less at the higher rate. Flooding without hellos is MPL without suppression,
repetitions and control messages.
"""

import csv
import json
from collections.abc import Iterable
from functools import cache
from itertools import product
from statistics import fmean
from typing import Any, NamedTuple

from backend.settings import ROOT
from backend.system.terminal import clear_progress
from engine.core.warning_kinds import WarningKind
from engine.run.batch import play_one
from ringcast.research.figures.result import Cell, cell
from ringcast.research.progress import OnProgress, tracked
from ringcast.research.system_sweeps import SEEDS, Document

DATA = ROOT / "docs" / "figures" / "systems-battery.csv"
RATES_PER_S = (0.02, 0.2)
"""The publications of the whole network."""
PUBLISHERS, WARMUP_S, MEASURED_S = 4, 2_000, 1_000
TUNING_SEEDS = (1000, 1001, 1002)
LEAST_DELIVERED = 95
USUAL_INTERVAL_S, OTHER_INTERVALS_S = 0.125, (0.0625, 0.25, 0.5)
BARE_FLOODING = "flooding-without-hellos"
"""MPL without suppression, repetitions and control messages. The built-in flooding always sends hellos."""

_HELLOS = {"hello_s": 60, "hello_timeout_s": 300}
_TREE = _HELLOS | {"beacon_s": 60}
_RING = _TREE | {"number_s": 60}
_MPL = {"data_imin_s": 5, "control_imin_s": 60, "control_imax_s": 3600, "keep_s": 1000}
CANDIDATES: dict[str, list[dict[str, Any]]] = {
    "psvr": [
        _RING | {"clean_s": 60, "lease_s": 600, "forget_s": 2000, "repeat": repeat, "parent": parent}
        for repeat in (0, 64)
        for parent in ("first", "sticky")
    ],
    "psvr2": [
        _HELLOS
        | dict.fromkeys(("beacon_s", "number_s", "tell_s"), period_s)
        | {"repeat": repeat, "remember_s": 120, "restless_s": 600}
        for period_s in (12.5, 60)
        for repeat in (16, 64)
    ],
    "single-tree": [
        _TREE | {"tell_s": 60, "repeat": repeat, "parent": parent}
        for repeat in (0, 64)
        for parent in ("first", "sticky")
    ],
    "flooding": [
        _HELLOS | {"hello_s": hello_s, "remember_s": remember_s}
        for hello_s in (50, 60)
        for remember_s in (60, 300)
    ],
    "mpl": [
        _MPL,
        _MPL | {"data_expirations": 1},
        _MPL | {"data_expirations": 2, "control_expirations": 0},
        _MPL | {"data_expirations": 1, "control_expirations": 0, "data_k": 2},
    ],
    BARE_FLOODING: [
        _MPL | {"data_expirations": 1, "control_expirations": 0, "data_k": 100, "data_imin_s": delay_s}
        for delay_s in (1, 2, 5, 10)
    ],
}
"""Four sets of parameters for each protocol."""


class Setting(NamedTuple):
    """A protocol with its parameters as JSON, a wake-up interval, and a rate of publications."""

    protocol: str
    params: str
    wake_interval_s: float
    rate_per_s: float

    def scenario(self, seed: int) -> Document:
        """Return the scenario of one run."""
        radio = {"kind": "unit-disk", "mac": "low-power-listening", "battery_mah": 2500}
        traffic = {
            "rate_per_s": self.rate_per_s / PUBLISHERS,
            "start_s": WARMUP_S,
            "end_s": WARMUP_S + MEASURED_S,
            "publications": "periodic",
        }
        return {
            "version": 1,
            "seed": seed,
            "topology": {"kind": "geometric", "n": 36, "mean_degree": 6},
            "radio": radio | {"wake_interval_s": self.wake_interval_s},
            "protocol": {
                "name": "mpl" if self.protocol == BARE_FLOODING else self.protocol,
                "params": json.loads(self.params),
            },
            "protocol_defaults": "declared",
            "workload": {"publishers": PUBLISHERS, "subscribers": 8, **traffic},
            "warmup_s": WARMUP_S,
            "duration_s": WARMUP_S + MEASURED_S,
        }


def measured(setting: Setting, seeds: Iterable[int]) -> dict[str, list[float]]:
    """Return each seed's percentages and battery life, and as `overloaded` whether its numbers are not validated."""
    rows = [play_one(setting.scenario(seed), {}, "interpreted", judged=False) for seed in seeds]
    return {
        "delivered": [100 * row["received"] / row["subscribed"] for row in rows],
        "mean_on": [100 * row["mean_radio_on_share"] for row in rows],
        "most_on": [100 * row["most_radio_on_share"] for row in rows],
        "days": [row["least_battery_days"] for row in rows],
        "overloaded": [float(WarningKind.SLEEP_OVERLOAD in (row["warnings_by_kind"] or "")) for row in rows],
    }


@cache
def _merit(setting: Setting) -> tuple[bool, float, float]:
    """Return a key that prefers no overload, then enough deliveries, and then the longest life of the first battery."""
    means = {name: fmean(sample) for name, sample in measured(setting, TUNING_SEEDS).items()}
    clear_progress()
    print(*setting, *(f"{name} {x:.4g}" for name, x in means.items()), sep="\t", flush=True)  # noqa: T201
    return not means["overloaded"], min(means["delivered"], LEAST_DELIVERED), means["days"]


def tuned(protocol: str, rate_per_s: float) -> Setting:
    """Choose the best parameters at the usual interval, and then the best interval for these parameters."""
    settings = (Setting(protocol, json.dumps(x), USUAL_INTERVAL_S, rate_per_s) for x in CANDIDATES[protocol])
    best = max(settings, key=_merit)
    return max(best, *(best._replace(wake_interval_s=x) for x in OTHER_INTERVALS_S), key=_merit)


def cells(setting: Setting) -> list[Cell]:
    """Simulate a setting with the reported seeds, and summarise each metric."""
    axes = {name: x for name, x in setting._asdict().items() if name != "protocol"}
    return [cell(setting.protocol, axes, *item) for item in measured(setting, range(1, SEEDS + 1)).items()]


def published() -> dict[Setting, dict[str, dict[str, str]]]:
    """Return the rows of the data file by setting and metric."""
    rows: dict[Setting, dict[str, dict[str, str]]] = {}
    for row in csv.DictReader(DATA.read_text("utf-8").splitlines()):
        setting = Setting(
            row["series"], row["params"], float(row["wake_interval_s"]), float(row["rate_per_s"])
        )
        rows.setdefault(setting, {})[row["metric"]] = row
    return rows


def measure(on_progress: OnProgress) -> list[Cell]:
    """Tune each protocol for each rate, and simulate the best candidates with the reported seeds."""
    steps = tracked(product(RATES_PER_S, CANDIDATES), on_progress)
    return [c for rate, name in steps for c in cells(tuned(name, rate))]
