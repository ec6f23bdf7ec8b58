"""Selects and draws series over network density, for PSVR Fig. 8 and the figure of PSVR 2."""

from matplotlib.axes import Axes

from ringcast.research.figures.result import Cell


def line(cells: list[Cell], series: str, metric: str) -> list[Cell]:
    """Return the data points of a series and metric, from the sparsest network to the densest."""
    points = [c for c in cells if (c.series, c.metric) == (series, metric)]
    return sorted(points, key=lambda c: c.axes["degree"])


def plot_line(
    axes: Axes,
    points: list[Cell],
    scale: float,
    colour: str,
    dashes: str,
    label: str | None,
    shift: float = 0.0,
) -> None:
    """Draw the means and confidence intervals of `points`, multiplied by `scale`, over the networks' mean degree.

    `shift` moves the line sideways, so that the intervals of different lines do not hide each other.
    """
    axes.errorbar(
        [c.axes["degree"] + shift for c in points],
        [scale * c.mean for c in points],
        [scale * c.half for c in points],
        color=colour,
        linestyle=dashes,
        marker="o",
        markersize=4,
        capsize=2,
        elinewidth=0.8,
        label=label,
    )


def means(cells: list[Cell]) -> str:
    """Format each data point as "mean ± half its confidence interval", separated by commas."""
    return ", ".join(f"{c.mean:.2f} ± {c.half:.2f}" for c in cells)
