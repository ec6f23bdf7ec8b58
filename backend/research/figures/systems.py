"""All systems on the same networks, with the same traffic and the same fault: a table that no paper has.

Each setting changes one thing of the first. Every protocol keeps its default parameters. Runs are interpreted, since
compiling all protocols for two radios would take longer than playing them.
"""

from collections.abc import Callable
from itertools import product
from typing import Any, NamedTuple

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from backend.research.common_scenario import BASE, COLLIDING, SETTINGS, WALKING
from backend.research.figures.parallel import map_calls
from backend.research.figures.result import Cell, FigureResult, Verdict, agreement, cell
from backend.research.plots import GREY
from engine.registry import PROTOCOLS
from engine.run.batch import Row, play_one, varied

RESTLESS = (COLLIDING, WALKING)
"""Here new faults come all the time, so there is no time to heal."""
PLANS = {"quick": (["16 nodes"], range(1, 3)), "full": (list(SETTINGS), range(1, 6))}
"""Settings and seeds."""
SYSTEMS = {name: spec.title for name, spec in PROTOCOLS.items() if "publish" in spec.services}


class Column(NamedTuple):
    """A measure. `value` is None for a run that has none."""

    title: str
    decimals: int
    value: Callable[[Row], float | None]


COLUMNS = {
    "delivered": Column("delivered, %", 0, lambda row: 100 * row["delivered"] / row["expected"]),
    "messages": Column(
        "sends per delivery",
        1,
        lambda row: row["transmissions"] / row["delivered"] if row["delivered"] else None,
    ),
    "upkeep": Column(
        "upkeep per second", 1, lambda row: row["upkeep.structure"] + row["upkeep.subscriptions"]
    ),
    "delay_ms": Column("delay, ms", 0, lambda row: row["delay_s"] and 1_000 * row["delay_s"]),
    "memory": Column(
        "numbers per node", 0, lambda row: row["memory.structure"] + row["memory.subscriptions"]
    ),
    "healed_s": Column("healed after, s", 0, lambda row: row.get("healed_s")),
}


def document(system: str, setting: str, seed: int) -> dict[str, Any]:
    """The scenario of one run of the table."""
    return varied(BASE, {"name": setting, "protocol": {"name": system}, "seed": seed, **SETTINGS[setting]})


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute all cells. One has fewer values than there are seeds if some runs did not heal or deliver."""
    (settings, seeds), cells = PLANS[scale], []
    for done, (setting, system) in enumerate(product(settings, SYSTEMS)):
        on_progress(done / (len(settings) * len(SYSTEMS)))
        how = {
            "parameters": {},
            "engine": "interpreted",
            "judged": setting not in RESTLESS,
            "metrics": ["memory"],
        }
        rows = map_calls(play_one, [{"base": document(system, setting, seed), **how} for seed in seeds])
        if errors := [row["error"] for row in rows if row["error"]]:
            raise RuntimeError(f"{system}, {setting}: {errors[0]}")
        for metric, column in COLUMNS.items():
            if sample := [value for value in map(column.value, rows) if value is not None]:
                cells.append(cell(system, {"setting": setting}, metric, sample))
    return FigureResult(cells, [_verdict(cells, setting) for setting in settings], _draw, (12.5, 5.4))


def _means(cells: list[Cell], setting: str, metric: str) -> dict[str, float]:
    """By system, of those that have a value in every run."""
    return {
        c.series: c.mean for c in cells if (c.axes["setting"], c.metric, c.n) == (setting, metric, cells[0].n)
    }


def _verdict(cells: list[Cell], setting: str) -> Verdict:
    best = {}
    for metric, column in COLUMNS.items():
        if means := _means(cells, setting, metric):
            top = (max if metric == "delivered" else min)(means.values())
            best[column.title] = {SYSTEMS[system] for system, mean in means.items() if mean == top}
    return Verdict(
        f"No system is best at everything: {setting.lower()}",
        "docs/comparison.md",
        "; ".join(f"{title}: {', '.join(sorted(systems))}" for title, systems in best.items()),
        agreement(not set.intersection(*best.values())),
        "the best mean of each column, also where intervals overlap",
    )


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """All measures of the first setting, and what is delivered in the restless ones."""
    first = cells[0].axes["setting"]
    shown = [(first, metric) for metric in COLUMNS]
    shown += [(setting, "delivered") for setting in RESTLESS if _means(cells, setting, "delivered")]
    panels = figure.subplots(1, len(shown), sharey=True)
    for axes, (setting, metric) in zip(panels, shown, strict=True):
        about = "" if setting == first else f"{setting.lower()}:\n"
        axes.set_title(about + COLUMNS[metric].title, loc="left", fontsize=8.5)
        colour = "#009E73" if metric == "delivered" else "#E69F00"
        _bars(axes, _means(cells, setting, metric), COLUMNS[metric].decimals, colour)
    panels[0].set_yticks(range(len(SYSTEMS)), SYSTEMS.values())
    panels[0].set_ylim(len(SYSTEMS) - 0.5, -0.5)
    note = f"{first}, one fails for 10 s; means of {cells[0].n} networks. Green: more is better. Orange: less is."
    figure.supxlabel(f"{note} –: not every run healed, or none is judged.", color=GREY, fontsize=9)


def _bars(axes: Axes, means: dict[str, float], decimals: int, colour: str) -> None:
    axes.barh(range(len(SYSTEMS)), [means.get(system, 0) for system in SYSTEMS], color=colour, alpha=0.35)
    for y, system in enumerate(SYSTEMS):
        text = f"{means[system]:,.{decimals}f}" if system in means else "–"
        axes.annotate(text, (0, y), (3, 0), textcoords="offset points", va="center", fontsize=9)
    axes.set_xticks([])
    axes.tick_params(length=0)
    axes.spines[:].set_visible(False)
