"""Draws the plots of PSVR Fig. 11: boxes by number of nodes, and the long runs with the times of interference."""

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ringcast.research.figures.drawing import draw_boxes
from ringcast.research.figures.result import Cell
from ringcast.research.plots import GREY, style_axes

COLOURS = ("#0072B2", "#E69F00", "#D55E00", "#009E73")
MEAN = {"marker": "D", "markersize": 4, "markerfacecolor": "#000000", "markeredgecolor": "none"}
KINDS = {"connected": "#56B4E9", "connected, PSVR 2": "#E69F00", "well connected": "#009E73"}


def cells_by_size(cells: list[Cell], kind: str) -> list[Cell]:
    """Return the delivery ratios for one way of selecting nodes, by number of nodes."""
    return [c for c in cells if c.series == kind and c.metric == "ratio"]


def episode_cells(cells: list[Cell]) -> list[Cell]:
    """Return the data points that describe the periods of interference."""
    return [c for c in cells if c.series == "interference"]


def draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw the delivery ratio by network size on the left, and over time on the right."""
    left, right = figure.subplots(1, 2, sharey=True, width_ratios=(1, 1.6))
    _sizes(left, cells)
    _over_time(right, cells)
    left.set_ylabel("publications delivered (%)", color=GREY)
    left.set_ylim(0, 104)


def _sizes(axes: Axes, cells: list[Cell]) -> None:
    """Draw box plots of the delivery ratio by number of nodes."""
    width = 0.26
    for k, (kind, colour) in enumerate(KINDS.items()):
        tests = cells_by_size(cells, kind)
        draw_boxes(
            axes,
            tests,
            (k - 1) * width,
            colour,
            {"facecolor": colour, "alpha": 0.5},
            scale=100,
            widths=0.85 * width,
            showmeans=True,
            meanprops=MEAN,
            label=kind,
        )
    ticks = [f"{c.axes['nodes']:g}" for c in cells_by_size(cells, "connected")]
    axes.set_xticks(range(len(ticks)), ticks)
    axes.set_xlabel("nodes")
    axes.set_title(f"{cells_by_size(cells, 'connected')[0].n} tests each; mean ◆", loc="left", fontsize=11)
    style_axes(axes)
    axes.legend(frameon=False, fontsize=9, loc="lower right")


def _over_time(axes: Axes, cells: list[Cell]) -> None:
    """Draw the delivery ratios of the long runs, with the times of interference shaded."""
    for k, c in enumerate(episode_cells(cells)):
        start, end = c.axes["t_s"] / 3600, c.axes["t_end_s"] / 3600
        label = "interference" if k == 0 else None
        axes.axvspan(start, end, color="#bbbbbb", alpha=0.55, linewidth=0, label=label)
    lines = dict.fromkeys(c.series for c in cells if c.series.endswith("long run"))
    for series, colour in zip(lines, COLOURS, strict=False):
        windows = [c for c in cells if c.series == series]
        # Each point lies at the middle of its time window, in hours.
        hours = [(c.axes["t_s"] + c.axes["t_end_s"]) / 7200 for c in windows]
        name = series.removesuffix(", long run")
        percentages = [100 * c.mean for c in windows]
        axes.plot(hours, percentages, color=colour, marker="o", markersize=3, linewidth=1.3, label=name)
    axes.set(xlabel="hours", xlim=0)
    axes.set_title("one test each", loc="left", fontsize=11)
    style_axes(axes)
    axes.legend(frameon=False, fontsize=9, loc="lower right", ncols=4, bbox_to_anchor=(1, 1))
