"""The tables of all systems, from the numbers that `ringcast figure systems` has written, with a link to every run."""

import csv

from backend.research.common_scenario import TRAFFIC_S
from backend.research.figures.systems import COLUMNS, PLANS, SYSTEMS, document
from backend.settings import ROOT
from docs_site import demo
from docs_site.markup import blocks, plain, section, table

SETTINGS, SEEDS = PLANS["full"]


def tables() -> str:
    """A table for each setting, as Markdown."""
    with (ROOT / "docs" / "figures" / "systems.csv").open(encoding="utf-8") as file:
        cells = {(row["setting"], row["series"], row["metric"]): _text(row) for row in csv.DictReader(file)}
    return blocks(*(section(f"### {setting}", _table(setting, cells)) for setting in SETTINGS))


def _table(setting: str, cells: dict[tuple[str, str, str], str]) -> str:
    metrics = [metric for metric in COLUMNS if any((setting, system, metric) in cells for system in SYSTEMS)]
    rows = [
        [
            f"[{plain(title)}](systems/{system}.md)",
            *(cells.get((setting, system, metric), "–") for metric in metrics),
            _runs(system, setting),
        ]
        for system, title in SYSTEMS.items()
    ]
    return table(["system", *(COLUMNS[metric].title for metric in metrics), "open run"], rows)


def _text(row: dict[str, str]) -> str:
    decimals, mean = COLUMNS[row["metric"]].decimals, float(row["mean"])
    half = float(row["ci95_high"]) - mean
    rest = (
        f"±{half:,.{decimals}f}" if int(row["n"]) == len(SEEDS) else f"({row['n']}&nbsp;of&nbsp;{len(SEEDS)})"
    )
    return f"{mean:,.{decimals}f}&nbsp;<small>{rest}</small>"


def _runs(system: str, setting: str) -> str:
    return "&nbsp;".join(
        f'<a href="{demo.href(document(system, setting, seed), TRAFFIC_S)}">{seed}</a>' for seed in SEEDS
    )
