"""Draws the figure `tuning`: a column for each protocol family, with control messages above and control bytes below."""

from typing import NamedTuple

from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.ticker import FuncFormatter, LogLocator

from engine.core.profile import Family
from engine.registry import PROTOCOLS
from ringcast.research.figures.result import Cell
from ringcast.research.plots import GREY, style_axes
from ringcast.research.tuning import PUBLISHED, WATCH_S

TUNING, REPORTED = "tuning", "reported"
"""The values of the axis `seeds`."""
ROWS = {"upkeep": "control messages per node and second", "upkeep_bytes": "control bytes per node and second"}
COLOURS = ("#0072B2", "#009E73", "#D55E00", "#CC79A7", "#E69F00", "#56B4E9")
REFERENCE = "psvr2"  # is drawn in every panel

Point = dict[str, Cell]
"""The results of one candidate, by metric."""


class Curve(NamedTuple):
    """A system on the reported seeds. `points`: all that were simulated."""

    published: Point
    tuned: Point
    front: list[Point]
    points: list[Point]


def curves(cells: list[Cell]) -> dict[str, Curve]:
    """Group the results on the evaluation seeds, which had no part in the tuning, into a curve for each protocol."""
    # Index the data points by protocol, then by candidate (a set of parameters), and then by metric.
    by_system: dict[str, dict[str, Point]] = {}
    for c in cells:
        if c.axes["seeds"] == REPORTED:
            by_system.setdefault(c.series, {}).setdefault(c.axes["candidate"], {})[c.metric] = c
    curve_by_system = {}
    for system, by_label in by_system.items():
        points = sorted(by_label.values(), key=lambda point: -point["upkeep"].mean)
        # The coordinates "tuned" and "front" are flags for the chosen candidate and for members of the Pareto front.
        (tuned,) = (point for point in points if point["upkeep"].axes["tuned"])
        front = [point for point in points if point["upkeep"].axes["front"]]
        curve_by_system[system] = Curve(by_label[PUBLISHED], tuned, front, points)
    return curve_by_system


def draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw control overhead against recovery time on logarithmic axes, with a column for each protocol family.

    The upper row shows the overhead in messages, and the lower row in bytes.
    """
    by_system = curves(cells)
    families: dict[Family, list[str]] = {}
    for system in by_system:
        profile = PROTOCOLS[system].profile
        families.setdefault(profile.family if profile else Family.OTHERS, []).append(system)
    panels = figure.subplots(len(ROWS), len(families), sharex=True, sharey="row", squeeze=False)
    for row, (metric, label) in zip(panels, ROWS.items(), strict=True):
        row[0].set_ylabel(label, color=GREY)
        for axes, systems in zip(row, families.values(), strict=True):
            # PSVR 2's curve appears in grey in the panels of all other families, for comparison.
            if REFERENCE not in systems:
                axes.plot(*_places(by_system[REFERENCE].front, metric), color="#bbbbbb", linewidth=3)
            for system, colour in zip(systems, COLOURS, strict=False):
                _draw_curve(axes, system, by_system[system], metric, colour)
            _style(axes)
    for axes, family in zip(panels[0], families, strict=True):
        axes.legend(
            title=family,
            frameon=False,
            fontsize=8.5,
            loc="lower left",
            bbox_to_anchor=(0, 1),
            alignment="left",
            handlelength=1,
        )
    runs = by_system[REFERENCE].published["upkeep"].n
    figure.supxlabel(
        f"Healing time (s), means of {runs} runs. Lower left is better. Square: as published. Ring: tuned. "
        "Grey: PSVR 2.\nA number counts the runs that did not "
        f"recover; each enters the mean with {WATCH_S} s. Dotted: recovery is not measured.",
        color=GREY,
        fontsize=10,
    )


def _places(points: list[Point], metric: str) -> tuple[list[float], list[float]]:
    """Return the x coordinates (recovery times) and the y coordinates of these points."""
    return [point["healing_s"].mean for point in points], [point[metric].mean for point in points]


def _draw_curve(axes: Axes, system: str, curve: Curve, metric: str, colour: str) -> None:
    """Draw a protocol's Pareto front, with a square at its default and a ring at its tuned parameters.

    A number beside a point counts the runs that did not recover. If recovery is not measured, a dotted line is drawn.
    """
    spec = PROTOCOLS[system]
    if not spec.is_wholly_judged:
        axes.axhline(curve.published[metric].mean, color=colour, linestyle=":", label=spec.title)
        return
    axes.plot(*_places(curve.front, metric), color=colour, marker=".", linewidth=1.2, label=spec.title)
    axes.plot(*_places([curve.published], metric), color=colour, marker="s", markersize=6)
    axes.plot(*_places([curve.tuned], metric), color=colour, marker="o", markersize=11, fillstyle="none")
    for point in (x for x in curve.points if x in (curve.published, curve.tuned, *curve.front)):
        # The mean of "healed" is the percentage of runs that recovered.
        healed = point["healed"]
        if unhealed := round(healed.n * (1 - healed.mean / 100)):
            text, place = str(unhealed), (point["healing_s"].mean, point[metric].mean)
            axes.annotate(
                text, place, (7, 0), textcoords="offset points", va="center", color=colour, fontsize=8
            )


def _style(axes: Axes) -> None:
    """Make both axes logarithmic with plain tick labels, and apply the common plot style."""
    axes.set(xscale="log", yscale="log", xlim=(0.2, 2.5 * WATCH_S))
    for axis in (axes.xaxis, axes.yaxis):
        axis.set_major_locator(LogLocator(subs=(1, 3)))
        axis.set_major_formatter(FuncFormatter(lambda value, _: f"{value:g}"))
    style_axes(axes)
