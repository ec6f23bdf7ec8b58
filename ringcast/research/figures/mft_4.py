"""Reproduces MFT Fig. 4: the time from publication to subscriber, by size."""

from collections.abc import Callable, Sequence

from matplotlib.figure import Figure

from ringcast.research.figures.evidence import Outcome, all_of, judge, less, ratio, rises
from ringcast.research.figures.result import Cell, FigureResult, Verdict
from ringcast.research.figures.walking_lines import (
    SETTINGS,
    Lines,
    beside_authors,
    draw_systems,
    finish,
    in_words,
)
from ringcast.research.figures.walking_runs import AGAIN, AUTHORS, FITTED, PLANS, SYSTEMS, Part, cells_of

BIGGER = ("C16", "C32")
"""The sizes at which MFT-PubSub has the lower delay in the authors' data."""
CONGESTED = "C32"
"""With `replay` = again, a single run of this size takes minutes."""
_KEEPS_UP = 10  # the paper compares the delays on a logarithmic scale


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate every network size at one speed, and return the figure of the delivery delays of MFT-PubSub and AODV."""
    plan, metrics = PLANS[scale], ("delay_s", "late")
    # The variant `AGAIN` skips the largest size, where a single run of it takes minutes.
    parts = [
        Part(metrics, plan.by_size, (*SYSTEMS, FITTED)),
        Part(metrics, [point for point in plan.by_size if CONGESTED not in point], (AGAIN,)),
    ]
    cells = cells_of(parts, plan.runs, on_progress)
    return FigureResult(cells, verdicts(Lines(cells)), draw, (6.5, 4.6))


def _bigger(lines: Lines, series: str, metric: str = "delay_s") -> list[Cell]:
    """Return the data points of a series for the network sizes in `BIGGER`."""
    return [c for c in lines.over_sizes(series, metric) if c.axes["configuration"] in BIGGER]


def verdicts(lines: Lines) -> list[Verdict]:
    """Judge the paper's claim about AODV's delay, and the authors' data about publications that wait at brokers."""
    # These are the delays in the two largest networks.
    mft, aodv, authors_mft, authors_aodv = (
        _bigger(lines, series) for series in ("mft", "aodv", "mft" + AUTHORS, "aodv" + AUTHORS)
    )
    size = aodv[0].axes["configuration"]
    delay, stored = [
        judge(
            "MFT-PubSub keeps up with AODV even though it keeps messages, and delivers sooner on bigger networks",
            "MFT §6.2, Fig. 4",
            f"mean delay in seconds in {lines.places}: MFT-PubSub {lines.compared('mft', 'delay_s')}; "
            f"{SETTINGS[AGAIN]} (not in {CONGESTED}): {in_words(lines.over_sizes(AGAIN, 'delay_s'))}; AODV "
            f"{lines.compared('aodv', 'delay_s')}",
            (
                _keeps_up(*(lines.over_sizes(s, "delay_s") for s in (series, "aodv")))
                for series in ("mft", AGAIN)
            ),
            f"The paper reports “better results on bigger networks”, which in the authors' data are "
            f"{' and '.join(BIGGER)}. The claim holds if MFT-PubSub has the lower delay in both, and less than "
            f"{_KEEPS_UP} times AODV's delay in the smaller networks. In the largest "
            f"network, the delay is {mft[-1].mean:.1f} ± {mft[-1].half:.1f} s for MFT-PubSub and {aodv[-1].mean:.1f} ± "
            f"{aodv[-1].half:.1f} s for AODV. The means cover only the publications that arrive.",
            cause=f"The authors' AODV is much slower than Ringcast's: in {size} it takes {authors_aodv[0].mean:.2g} s "
            f"instead of {aodv[0].mean:.2g} s. Their own MFT-PubSub takes {authors_mft[0].mean:.2g} s there, so it would "
            "also lose against Ringcast's AODV. MFT-PubSub is slow because publications wait at brokers: in "
            f"Ringcast's {size}, {100 * _bigger(lines, 'mft', 'late')[0].mean:.0f} % of the deliveries take more than "
            "a second.",
        ),
        judge(
            "the larger the network, the more publications are delivered only after a broker has stored them",
            "the authors' data",
            f"share of such deliveries in {lines.places}: {lines.compared('mft', 'late')}",
            [rises(lines.over_sizes("mft", "late"))],
            "Ringcast counts the deliveries that took more than a second, whereas the authors count the "
            "deliveries that were sent from a broker's store.",
            whose="own",
        ),
    ]
    theirs = (lines.over_sizes(series + AUTHORS, "delay_s") for series in ("mft", "aodv"))
    return [beside_authors(delay, _keeps_up, *theirs), stored]


def _keeps_up(mft: Sequence[Cell], aodv: Sequence[Cell]) -> Outcome:
    """Return whether MFT-PubSub's delay is lower in the bigger networks, and not far higher in the others."""
    # The line of the variant `AGAIN` lacks the largest size.
    pairs = zip(mft, aodv, strict=False)
    return all_of(less(ratio(a, b), 1 if a.axes["configuration"] in BIGGER else _KEEPS_UP) for a, b in pairs)


def draw(figure: Figure, found: list[Cell]) -> None:
    """Draw the delays on a logarithmic scale, because a few are very long."""
    axes = figure.subplots()
    draw_systems(axes, Lines(found), "delay_s", FITTED, AGAIN)
    axes.set_yscale("log")
    axes.yaxis.set_major_formatter(lambda y, _: f"{y:g}")
    finish(axes, "seconds until delivery")
