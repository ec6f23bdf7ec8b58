"""Selects and draws lines over network sizes or speeds for the MFT paper's figures. The authors' results are dashed."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from matplotlib.axes import Axes

from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import Outcome
from ringcast.research.figures.result import OPEN, Cell, Verdict
from ringcast.research.figures.walking_runs import AGAIN, AUTHORS, FITTED, SIZE, SPEED, SYSTEMS, Part, Plan
from ringcast.research.plots import GREY, style_axes

COLOURS = {"mft": "#0072B2", "aodv": "#D55E00", FITTED: "#CC79A7", AGAIN: "#E69F00"}
SETTINGS = {FITTED: "with no shadowing and silence_s = 8", AGAIN: "with replay = again"}
"""By series: the words for a variant."""


class Lines:
    """The data points of a figure, as lines that are ordered by network size or by speed."""

    def __init__(self, cells: Sequence[Cell]) -> None:
        self._cells = cells
        self.sizes: list[str] = list(dict.fromkeys(c.axes["configuration"] for c in cells))
        self.speeds: list[float] = sorted({c.axes["speed"] for c in cells})

    def over_sizes(self, series: str, metric: str, speed: float = SPEED) -> list[Cell]:
        """Return the data points of a series and metric for all network sizes, at one node speed."""
        return [c for c in self._cells if (c.series, c.metric, c.axes["speed"]) == (series, metric, speed)]

    def over_speeds(self, series: str, metric: str, size: str = SIZE) -> list[Cell]:
        """Return the data points of a series and metric for all node speeds in ascending order, at one network size."""
        points = [
            c for c in self._cells if (c.series, c.metric, c.axes["configuration"]) == (series, metric, size)
        ]
        return sorted(points, key=lambda c: float(c.axes["speed"]))

    def compared(self, series: str, metric: str, *, by_speed: bool = False) -> str:
        """Format the means of a series over sizes or speeds, followed by the means that the paper's authors published."""
        line = self.over_speeds if by_speed else self.over_sizes
        return f"{in_words(line(series, metric))} (authors: {in_words(line(series + AUTHORS, metric))})"

    @property
    def places(self) -> str:
        """The network sizes and the speed of `over_sizes` as text, for verdicts."""
        return f"{', '.join(self.sizes)} at {SPEED:g} m/s"


def parts_by_speed(metric: str, plan: Plan) -> list[Part]:
    """Return the extra measurements for a claim about node speed.

    They are `metric` for the variant calibrated to the authors' data, and the subscribers' migrations between brokers.
    """
    return [
        Part((metric, "migrations"), plan.by_speed, (FITTED,)),
        Part(("migrations",), [(SIZE, SPEED)], ("mft",)),
    ]


def speed_cause(lines: Lines) -> str:
    """Return the explanation of why faster nodes do not improve MFT-PubSub's delivery in Ringcast, unlike in the paper."""
    ringcast, authors, fitted = (
        in_words(lines.over_sizes(s, "migrations")) for s in ("mft", "mft" + AUTHORS, FITTED)
    )
    return (
        f"{OPEN} In {SIZE} at {SPEED:g} m/s, a subscriber migrates {ringcast} times in Ringcast and {authors} times in the "
        f"authors' data. That does not explain the difference: {SETTINGS[FITTED]} it migrates {fitted} times, and "
        "the runs still do not show the rise."
    )


def beside_authors(verdict: Verdict, test: Callable[..., Outcome], *theirs: Sequence[Cell]) -> Verdict:
    """Begin the cause of a verdict by saying that the authors' data support the claim, if they pass the same `test`.

    `theirs` are the lines of the authors' data that `test` takes.
    """
    if test(*theirs):
        support = "The authors' own data support this claim"
    elif test(*([replace(c, sd=0.0) for c in line] for line in theirs)):
        support = (
            "The means of the authors' own data support this claim, although some of their intervals overlap"
        )
    else:
        return verdict
    return replace(verdict, cause=f"{support}. Ringcast does not reproduce their result. {verdict.cause}")


def in_words(cells: Sequence[Cell]) -> str:
    """Format the means of these data points as comma-separated text."""
    return ", ".join(f"{c.mean:,.0f}" if c.mean >= 100 else f"{c.mean:.2g}" for c in cells)


def draw_line(axes: Axes, ours: Sequence[Cell], theirs: Sequence[Cell], colour: str, label: str) -> None:
    """Draw Ringcast's results as a solid line and the authors' results dashed, over sizes or, for one size, over speeds."""
    by_speed = len({c.axes["configuration"] for c in ours}) == 1
    x = [c.axes["speed" if by_speed else "configuration"] for c in ours]
    draw_means(axes, x, ours, colour, markersize=4, label=label)
    if theirs:
        axes.plot(x, [c.mean for c in theirs], color=colour, linestyle="--", linewidth=1, alpha=0.8)


def draw_systems(axes: Axes, lines: Lines, metric: str, *variants: str, by_speed: bool = False) -> None:
    """Draw MFT-PubSub, AODV and these variants of MFT-PubSub."""
    line = lines.over_speeds if by_speed else lines.over_sizes
    for series, label in (SYSTEMS | {name: f"MFT-PubSub {SETTINGS[name]}" for name in variants}).items():
        draw_line(axes, line(series, metric), line(series + AUTHORS, metric), COLOURS[series], label)
    if by_speed:
        axes.set_xticks(lines.speeds)
    axes.set_xlabel(
        f"speed (m/s), {SIZE}" if by_speed else f"number of brokers (= subscribers), {SPEED:g} m/s"
    )


def finish(axes: Axes, unit: str) -> None:
    """Add the y label, the common style and the legend to a panel."""
    axes.set_ylabel(unit, color=GREY)
    axes.plot([], [], color=GREY, linestyle="--", linewidth=1, label="the authors' data")
    style_axes(axes)
    axes.legend(frameon=False, fontsize=9)
