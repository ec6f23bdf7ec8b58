"""Draws the box plots and the lines with confidence bands that several figures use."""

from collections.abc import Sequence
from typing import Any

from matplotlib.axes import Axes

from ringcast.research.figures.result import Cell

BOX = ("whislo", "q1", "med", "q3", "whishi")


def draw_boxes(
    axes: Axes,
    cells: Sequence[Cell],
    shift: float,
    colour: str,
    box: dict[str, Any],
    scale: float = 1.0,
    **style: Any,
) -> None:
    """Draw a box plot for each data point, offset by `shift` from its tick, with its values multiplied by `scale`.

    `box` holds matplotlib's style options for the boxes.
    """
    boxes = [
        dict(zip(BOX, (scale * x for x in c.quantiles), strict=True), mean=scale * c.mean) for c in cells
    ]
    axes.bxp(
        boxes,
        positions=[i + shift for i in range(len(cells))],
        showfliers=False,
        patch_artist=True,
        boxprops={"edgecolor": colour, **box},
        medianprops={"color": "#000000"},
        whiskerprops={"color": colour},
        capprops={"color": colour},
        **style,
    )


def draw_means(axes: Axes, x: Sequence[float], cells: Sequence[Cell], colour: str, **style: Any) -> None:
    """A line through the means, in a band as wide as their confidence intervals."""
    axes.plot(x, [c.mean for c in cells], color=colour, marker="o", **style)
    low, high = [c.mean - c.half for c in cells], [c.mean + c.half for c in cells]
    axes.fill_between(x, low, high, color=colour, alpha=0.2)
