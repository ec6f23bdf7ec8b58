"""Summarises, judges and draws how the rounds of a recovery grow with the number of nodes."""

from collections.abc import Sequence
from itertools import pairwise
from typing import Literal

from matplotlib.figure import Figure

from ringcast.research.figures.curves import Points
from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import Estimate, Outcome, all_of, any_of, at_most, judge, less, ratio
from ringcast.research.figures.result import OPEN, Cell, Verdict, cell
from ringcast.research.plots import GREY, style_axes

AXIS = "nodes"
SIZE = (7.5, 4.2)
_LIMIT = 3
"""Twice the nodes need twice the rounds if the growth is linear, and four times the rounds if it is quadratic."""
_COLOURS = ("#D55E00", "#0072B2")


def growth_cells(series: str, n: int, rounds: Sequence[int | None]) -> list[Cell]:
    """Return the data points of the runs on one kind and size of network. None stands for a run that did not recover."""
    finished = [x for x in rounds if x is not None]
    cells = [cell(series, {AXIS: n}, "unfinished", [float(x is None) for x in rounds])]
    if finished:
        cells.append(cell(series, {AXIS: n}, "rounds", finished))
        cells.append(cell(series, {AXIS: n}, "most_rounds", [max(finished)]))
    return cells


def _last_doubling(line: list[Cell]) -> tuple[Outcome, str]:
    """Return whether the last doubling of the nodes is nearer to linear than to quadratic growth, and say why.

    A constant offset would hide quadratic growth in the ratio of two means, so the smallest size's mean is subtracted.
    """
    if len(line) < 3:
        return None, "There are too few sizes to judge the growth."
    first, *_, before, last = line
    small, medium, large = (c.axes[AXIS] for c in (first, before, last))
    linear, quadratic = ((large**k - small**k) / (medium**k - small**k) for k in (1, 2))
    limit = (linear + quadratic) / 2
    # The excess is a difference, because a ratio of increases has no interval if the rounds hardly grow.
    increase, earlier = last.mean - first.mean, before.mean - first.mean
    excess, half = increase - limit * earlier, last.half + limit * before.half + (limit - 1) * first.half
    outcome = any_of([at_most(last, before), at_most(Estimate(excess, excess - half, excess + half), 0)])
    return outcome, (
        f"The increase over {small} nodes is {earlier:.1f} rounds at {medium} nodes, and {increase:.1f} at {large}. "
        f"Linear growth would multiply it by {linear:.2f}, and quadratic growth by {quadratic:.2f}. "
        f"The last increase minus {limit:.2f} times the previous increase is {excess:.1f} ± {half:.1f} rounds."
    )


def linear_growth(
    cells: list[Cell], claim: str, source: str, method: str, whose: Literal["paper", "own"]
) -> Verdict:
    """Judge the claim that every run recovers, in rounds that grow at most linearly. The sizes must double."""
    points, texts = Points(AXIS, cells), []
    shares = [c for c in cells if c.metric == "unfinished"]
    runs, unfinished = sum(c.n for c in shares), round(sum(c.n * c.mean for c in shares))
    factors, bends = [], []
    for series in dict.fromkeys(c.series for c in cells):
        line = points.line(series, "rounds")
        factors += [ratio(larger, smaller) for smaller, larger in pairwise(line)]
        outcome, reason = _last_doubling(line)
        bends.append(outcome)
        texts.append(
            f"On {series}, the mean is {', '.join(f'{c.mean:.0f} ± {c.half:.0f}' for c in line)}, and the maximum is "
            f"{', '.join(f'{c.mean:.0f}' for c in points.line(series, 'most_rounds'))}. {reason}"
        )
    return judge(
        claim,
        source,
        f"{runs - unfinished} of {runs} runs recover. The rounds are given for {points.places} nodes. {' '.join(texts)} "
        f"Twice the nodes need at most {max((x.mean for x in factors), default=0):.1f} times the mean rounds",
        # The claim is a bound for all networks, so the kinds of network are data points and not settings.
        [all_of([not unfinished, *(less(x, _LIMIT) for x in factors), *bends])],
        f"{method} The claim agrees if every run recovers, and each doubling of the nodes multiplies the mean rounds by "
        f"less than {_LIMIT}. Linear growth gives 2, and quadratic growth gives 4. A constant offset lowers these factors, "
        "so we also subtract the smallest size's mean. If the last doubling adds rounds, it must multiply the remaining "
        "increase by a factor that is nearer to that of linear growth than to that of quadratic growth. Random runs on "
        "a few sizes cannot prove a bound for the worst case.",
        whose=whose,
        cause=OPEN,
    )


def draw_growth(figure: Figure, cells: list[Cell], label: str) -> None:
    """Draw the mean and the maximum of the rounds. The axes are linear, so that linear growth is a straight line."""
    axes, points = figure.subplots(), Points(AXIS, cells)
    for series, colour in zip(dict.fromkeys(c.series for c in cells), _COLOURS, strict=True):
        means, most = points.line(series, "rounds"), points.line(series, "most_rounds")
        x = [c.axes[AXIS] for c in means]
        draw_means(axes, x, means, colour, markersize=4, label=f"{series}: mean")
        axes.plot(x, [c.mean for c in most], color=colour, linestyle=":", label=f"{series}: slowest run")
    ticks = points.x[-5:]  # The labels of smaller sizes would overlap.
    axes.set_xticks(ticks, [f"{x:g}" for x in ticks])
    axes.set(xlabel="nodes", xlim=(0, None), ylim=(0, None))
    axes.set_ylabel(label, color=GREY)
    style_axes(axes)
    axes.legend(frameon=False, fontsize=9)
