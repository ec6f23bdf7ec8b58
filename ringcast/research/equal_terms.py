"""Measures how much of PSVR 2's lead in docs/comparison.md is left with equal timers and without fallback flooding.

`ringcast study systems-equal-terms` simulates both variants with the seeds of the figure `systems`.

PSVR keeps Ringcast's early renewals. Without its fallback, PSVR 2 still tries another neighbour if a publication is not
acknowledged.
"""

from itertools import product
from typing import Any

from backend.settings import ROOT
from engine.run.batch import play_one, varied
from engine.run.measure.columns import with_ratios
from ringcast.research import system_sweeps as sweeps
from ringcast.research.figures.result import Cell, cell
from ringcast.research.progress import OnProgress, tracked
from ringcast.research.tuning import REPORTED_SEEDS, SCENARIO, candidates

DATA = ROOT / "docs" / "figures" / "systems-equal-terms.csv"
SAME_TREE, NO_FALLBACK = "PSVR, same tree, lease 2.5 s", "PSVR 2 without fallback flooding"
VARIANTS: dict[str, dict[str, Any]] = {
    SAME_TREE: {"name": "psvr", "params": candidates("psvr")["below ×1, top ×0.25"]},
    NO_FALLBACK: {"name": "psvr2", "params": {"memory": 0, "restless_s": 0}},
}
"""This PSVR has the lower layers of PSVR 2, and renews about as often as the tuned trees exchange their tables."""
SETTINGS = (
    sweeps.FIRST,
    sweeps.ROOT,
    sweeps.RADIO,
    sweeps.FILTERED,
    sweeps.WEAK,
    sweeps.LOSSY,
    sweeps.CLIENTS_WALK,
    sweeps.ALL_WALK,
)


def measured(setting: str, label: str) -> Cell:
    """Return the percentage that a variant delivers in a setting of the figure `systems`."""
    base = varied(SCENARIO, sweeps.SETTINGS[setting].changes)
    changes = {"protocol": VARIANTS[label]} | (
        {"events.0.nodes": sweeps.CENTRE} if setting == sweeps.ROOT else {}
    )
    rows = (play_one(base, changes | {"seed": seed}, "compiled", judged=False) for seed in REPORTED_SEEDS)
    return cell(
        label, {"sweep": setting}, "delivered", [100 * with_ratios(row)["delivery_ratio"] for row in rows]
    )


def measure(on_progress: OnProgress) -> list[Cell]:
    """Simulate both variants in all settings."""
    return [measured(*step) for step in tracked(product(SETTINGS, VARIANTS), on_progress)]
