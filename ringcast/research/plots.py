"""Styles the plots, and saves them as SVG files that are identical for the same drawing."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

lazy import matplotlib as mpl
lazy from matplotlib.axes import Axes
lazy from matplotlib.figure import Figure

GREY = "#555555"
SETTINGS: Any = {"svg.fonttype": "none", "svg.hashsalt": "ringcast", "font.size": 10}


def save(
    path: Path, size: tuple[float, float], draw: Callable[[Figure], None], description: str | None = None
) -> None:
    """Draw a figure and save it as SVG, with the description in its metadata."""
    with mpl.rc_context(SETTINGS):
        figure = Figure(figsize=size, layout="constrained")
        draw(figure)
        figure.savefig(path, format="svg", metadata={"Date": None, "Description": description})


def style_axes(axes: Axes) -> None:
    """Remove the top and right borders of a plot, and give it pale grid lines and grey tick labels."""
    axes.minorticks_off()
    axes.grid(axis="y", color="#dddddd", linewidth=0.8)
    axes.set_axisbelow(True)
    axes.spines[["top", "right"]].set_visible(False)
    axes.tick_params(colors=GREY)
    axes.xaxis.label.set_color(GREY)
