"""Generates the comparison's tables on equal timers and on subscription changes from their stored results."""

import csv
from pathlib import Path

from backend.settings import ROOT
from docs_site.markup import table
from ringcast.research import equal_terms as equal
from ringcast.research import paper_sweeps as papers
from ringcast.research.system_sweeps import SETTINGS

_VARIANTS = {
    "PSVR": ("psvr", "default"),
    "PSVR, same tree": (equal.SAME_TREE, ""),
    "PSVR 2, no fallback": (equal.NO_FALLBACK, ""),
    "PSVR 2": ("psvr2", "default"),
    "Shen, tuned": ("shen", "tuned"),
    "single tree, tuned": ("single-tree", "tuned"),
}
_CHANGES = {
    "delivered (%)": ("delivery_ratio", 1, 100, 1),
    "transmissions per publication, without changes": ("transmissions_per_publication", 0, 1, 1),
    "transmissions per publication": ("transmissions_per_publication", 1, 1, 1),
    "SUBs or their replacements per second": ("subscription_upkeep_per_s", 1, 1, 0),
}
"""By column: the metric, the changes per second, the factor and the decimals."""


def equal_terms() -> str:
    """The percentage delivered by each variant in each setting."""
    found = {
        (row["sweep"], row["series"], row.get("parameters", "")): row
        for path in (equal.DATA, ROOT / "docs" / "figures" / "systems.csv")
        for row in _rows(path)
        if row["metric"] == "delivered"
    }
    rows = [
        [SETTINGS[name].heading, *(_text(found[name, *variant], 1, 1) for variant in _VARIANTS.values())]
        for name in equal.SETTINGS
    ]
    return table(["setting", *_VARIANTS], rows)


def subscription_changes() -> str:
    """The deliveries and costs of each protocol in the sweep `subscription-changes`."""
    found = {
        (row["series"], row["metric"], float(row["workload.churn_per_s"])): row
        for row in _rows(papers.data(papers.CHANGES))
    }
    rows = [
        [label, *(_text(found[label, metric, rate], *form) for metric, rate, *form in _CHANGES.values())]
        for label in papers.labels(papers.CHANGES)
    ]
    return table(["protocol", *_CHANGES], rows)


def _rows(path: Path) -> list[dict[str, str]]:
    return list(csv.DictReader(path.read_text("utf-8").splitlines()))


def _text(row: dict[str, str], factor: int, decimals: int) -> str:
    """Format a mean with its confidence interval."""
    mean, high = (factor * float(row[name]) for name in ("mean", "ci95_high"))
    return f"{mean:.{decimals}f} ± {high - mean:.{decimals}f}"
