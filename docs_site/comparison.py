"""Generates the tables that compare all protocols from the data of the figure `systems`, with links to the runs."""

import csv
import re
from collections.abc import Sequence

from backend.settings import ROOT
from docs_site import demo
from docs_site.markup import blocks, plain, section, table
from ringcast.research import battery_comparison as battery
from ringcast.research import lora_comparison as lora
from ringcast.research.figures.systems_runs import (
    COLUMNS,
    REACTIVE,
    Point,
    has_access_links,
    points,
    standings_in,
    sweep,
)
from ringcast.research.system_sweeps import DEFAULT, FIRST, RATES, RATES_PER_S, SEEDS, SETTINGS, label

LINKED = 3
"""Runs of a row that have a link. The page of a sweep opens all."""
BREAK_EVEN = {
    "break_even": "break-even with flooding (publications/s)",
    "break_even_bare": "break-even if flooding sends no hellos",
}
_ON_BATTERIES = {
    "delivered": ("delivered (%)", 1),
    "mean_on": ("radio on, mean (%)", 2),
    "most_on": ("radio on, busiest node (%)", 2),
    "days": ("first battery empty (days)", 0),
}
_RUNS = "open a run (by seed)"
FREE_LINKS = "† This protocol's links to its clients [cost nothing in the model](trust.md#protocols)."

Cells = dict[tuple[Point, str], dict[str, str]]


def tables(*, live: bool = False) -> str:
    """Return a table for each sweep. If `live`, its rows have links that open runs in the web UI."""
    cells: Cells = {}
    for path in (ROOT / "docs" / "figures" / "systems.csv", lora.DATA):
        for row in csv.DictReader(path.read_text("utf-8").splitlines()):
            rate = float(row["rate_per_s"]) if row["rate_per_s"] else None
            cells[Point(row["sweep"], row["series"], row["parameters"], rate), row["metric"]] = row
    text = blocks(
        *(
            section(
                f"### {setting.heading}",
                _file(name, live),
                _rates(cells, live) if name == RATES else _table(name, cells, setting.columns, live),
                *([FREE_LINKS] if any(has_access_links(name, p.system) for p in points(name)) else []),
            )
            for name, setting in SETTINGS.items()
        ),
        section(
            "### Protocols on LoRa",
            _file(lora.FILE, live),
            _table(lora.FILE, cells, lora.METRICS, live),
        ),
        section("### Protocols on batteries", _batteries()),
    )
    return text if live else re.sub("</?small>", "", text).replace("&nbsp;", "\N{NO-BREAK SPACE}")


def _file(name: str, live: bool) -> str:
    path = f"examples/sweeps/{name}.json"
    return f"`{path}`" if live else f"[`{path}`](../{path})"


def _table(file: str, cells: Cells, metrics: Sequence[str], live: bool) -> str:
    rows = [
        [
            _name(point, cells),
            *(_text(cells.get((point, metric)), COLUMNS[metric].decimals) for metric in metrics),
            *([_runs(file, number)] if live else []),
        ]
        for point, number in points(file).items()
    ]
    return table(["protocol", *(COLUMNS[metric].title for metric in metrics), *[_RUNS] * live], rows)


def _rates(cells: Cells, live: bool) -> str:
    """The break-even in publications a second, and the totals of the runs that check it."""
    numbers, columns, rows = points(RATES), ["protocol", *BREAK_EVEN.values()], []
    for rate in RATES_PER_S:
        per_s = float(cells[Point(RATES, "flooding", DEFAULT, rate), "publications_per_s"]["mean"])
        columns += [f"{COLUMNS['total'].title}, at {per_s:.1f} publications/s", *[_RUNS] * live]
    for point in points(FIRST):
        never = "–" if point.system in ("flooding", *REACTIVE) else "never"
        row = [_name(point, cells), *(_text(cells.get((point, metric)), 1, never) for metric in BREAK_EVEN)]
        for checked in (point._replace(file=RATES, rate_per_s=rate) for rate in RATES_PER_S):
            row.append(_text(cells.get((checked, "total")), 0))
            if live:
                row.append(_runs(RATES, numbers.get(checked)))
        rows.append(row)
    return table(columns, rows)


def _batteries() -> str:
    """Return the table of the protocols that were tuned for sleeping radios."""
    rows = [
        [
            "Flooding without hellos" if x.protocol == battery.BARE_FLOODING else label(x.protocol, DEFAULT),
            f"{x.rate_per_s:g}",
            f"{x.wake_interval_s:g}",
            *(_text(cells[metric], decimals) for metric, (_, decimals) in _ON_BATTERIES.items()),
        ]
        for x, cells in battery.published().items()
    ]
    titles = (title for title, _ in _ON_BATTERIES.values())
    return table(["protocol", "publications/s", "wake-up interval (s)", *titles], rows)


def _name(point: Point, cells: Cells) -> str:
    means = {key: float(row["mean"]) for key, row in cells.items()}
    mark = " †" if has_access_links(point.file, point.system) else ""
    mark += "&nbsp;\\*" if standings_in(point.file, means)[point]["is_starred"] else ""
    return f"[{plain(label(point.system, point.variant))}](systems/{point.system}.md){mark}"


def _text(row: dict[str, str] | None, decimals: int, missing: str = "–") -> str:
    """Format a mean with its confidence interval, or with the number of runs if some runs have no value."""
    if row is None:
        return missing
    mean = float(row["mean"])
    half = float(row["ci95_high"]) - mean
    rest = f"±{half:,.{decimals}f}" if int(row["n"]) == SEEDS else f"({row['n']}&nbsp;of&nbsp;{SEEDS})"
    return f"{mean:,.{decimals}f}&nbsp;<small>{rest}</small>"


def _runs(file: str, point: int | None) -> str:
    """Return HTML links that open the first runs of a sweep's point."""
    if point is None:
        return "–"
    grid = sweep(file)
    return "&nbsp;".join(
        f'<a href="{demo.href(grid.document(run), grid.base["workload"]["start_s"])}">{grid.seed(run)}</a>'
        for run in range(point * SEEDS, point * SEEDS + LINKED)
    )
