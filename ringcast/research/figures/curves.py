"""Measures and draws the figures that are lines over one axis. Each such figure is a module that declares a `Curves`."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from matplotlib.figure import Figure

from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import Estimate, Outcome, all_less, ratio
from ringcast.research.figures.result import Cell, FigureResult, Verdict, cell
from ringcast.research.plots import GREY, style_axes

Samples = Mapping[tuple[str, str], Sequence[float]]
"""By series and metric: a value for each run."""
COLOURS = ("#0072B2", "#56B4E9", "#D55E00", "#009E73", "#CC79A7", "#E69F00", "#000000")


class Plan(NamedTuple):
    """The amount of work: the x values (`places`), the runs at each, and the side of the lattice if that is not x."""

    places: Sequence[int]
    runs: int
    side: int = 0


class Points:
    """The data points of a figure, by series, metric and x value."""

    def __init__(self, axis: str, cells: Sequence[Cell]) -> None:
        self.x = sorted({c.axes[axis] for c in cells})
        self._cells = {(c.series, c.metric, c.axes[axis]): c for c in cells}

    @property
    def places(self) -> str:
        """The x values as comma-separated text."""
        return ", ".join(f"{x:,g}" for x in self.x)

    def line(self, series: str, metric: str) -> list[Cell]:
        """Return the data points of a series and metric, in the order of their x values."""
        return [self._cells[series, metric, x] for x in self.x if (series, metric, x) in self._cells]

    def last(self, series: str, metric: str) -> float:
        """Return the mean of a series and metric at the largest x value."""
        return self.line(series, metric)[-1].mean

    def in_words(self, metric: str, *series: str) -> str:
        """Format the means of `metric` for each of these series as text, such as "hash 120, 240; spine 130, 260"."""
        lines = {name: [c.mean for c in self.line(name, metric)] for name in series}
        return "; ".join(
            f"{name} " + ", ".join(f"{x:,.0f}" if x >= 100 else f"{x:.3g}" for x in line)
            for name, line in lines.items()
        )

    def ratios(self, a: str, b: str, metric: str) -> list[float]:
        """Return the mean of series `a` divided by the mean of series `b`, at each x value."""
        return [x.mean for x in self.ratio_estimates(a, b, metric)]

    def ratio_estimates(self, a: str, b: str, metric: str) -> list[Estimate]:
        """Return the `ratios` with their confidence intervals."""
        return [ratio(*pair) for pair in zip(self.line(a, metric), self.line(b, metric), strict=True)]

    def always_less(self, a: str, b: str, metric: str) -> Outcome:
        """Return whether series `a` is below series `b` at every x value."""
        return all_less(self.line(a, metric), self.line(b, metric))

    def where_less(self, a: str, b: str, metric: str) -> list[float]:
        """Return the x values at which series `a` has a smaller mean than series `b`."""
        pairs = zip(self.x, self.line(a, metric), self.line(b, metric), strict=True)
        return [x for x, one, other in pairs if one.mean < other.mean]


@dataclass(frozen=True)
class Curves:
    """A line chart. `play` simulates all series at one x value, and returns their samples.

    `axis` is the column name of x, and `label` its name in the picture. The picture shows `metric`, of the series in
    `drawn`, or else of all that have several x values.
    """

    axis: str
    label: str
    plans: Mapping[str, Plan]
    play: Callable[[int, Plan], Samples]
    verdicts: Callable[[Points], list[Verdict]]
    metric: str
    unit: str
    scale: str = "linear"
    drawn: Sequence[str] = ()

    def measure(self, scale: str, on_progress: Callable[[float], None]) -> FigureResult:
        """Simulate every x value at the scale `quick` or `full`, and return the figure's data points and verdicts."""
        cells: list[Cell] = []
        plan = self.plans[scale]
        for k, x in enumerate(plan.places):
            on_progress(k / len(plan.places))
            for (series, metric), sample in self.play(x, plan).items():
                cells.append(cell(series, {self.axis: x}, metric, sample))
        return FigureResult(cells, self.verdicts(Points(self.axis, cells)), self._draw, (7.5, 4.6))

    def _draw(self, figure: Figure, cells: list[Cell]) -> None:
        """Draw each series that has several points as a line with a confidence band."""
        axes, points = figure.subplots(), Points(self.axis, cells)
        # Unless `drawn` lists the series, all series with the plotted metric are candidates.
        names = self.drawn or dict.fromkeys(c.series for c in cells if c.metric == self.metric)
        lines = {name: points.line(name, self.metric) for name in names}
        lines = {name: line for name, line in lines.items() if len(line) > 1}
        for (name, line), colour in zip(lines.items(), COLOURS, strict=False):
            draw_means(axes, [c.axes[self.axis] for c in line], line, colour, markersize=4, label=name)
        axes.set(xlabel=self.label, yscale=self.scale)
        if self.scale == "linear":
            axes.set_ylim(0, 1.1 * max(c.mean for line in lines.values() for c in line))
        axes.set_xticks(points.x, [f"{x:g}" for x in points.x])
        axes.yaxis.set_major_formatter(lambda y, _: f"{y:,.10g}")
        axes.set_ylabel(self.unit, color=GREY)
        style_axes(axes)
        axes.legend(frameon=False, fontsize=9)
