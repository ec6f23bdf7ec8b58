"""MFT Fig. 4: the time from publication to subscriber, by size."""

from collections.abc import Callable

from matplotlib.figure import Figure

from backend.research.figures.result import Cell, FigureResult, Verdict, agreement, overlap
from backend.research.figures.walking_lines import Lines, draw_systems, finish, is_falling
from backend.research.figures.walking_runs import PLANS, SPEED, SYSTEMS, cells


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Play every size at one speed."""
    plan = PLANS[scale]
    points = [(size, SPEED) for size in plan.sizes]
    found = cells(("delay_s", "late"), points, plan.runs, on_progress)
    return FigureResult(found, verdicts(Lines(found)), draw, (6.5, 4.6))


def verdicts(lines: Lines) -> list[Verdict]:
    """What the paper says about AODV, and its data about events that wait at brokers."""
    mft, aodv = (lines.over_sizes(series, "delay_s") for series in SYSTEMS)
    return [
        Verdict(
            "on bigger networks MFT-PubSub delivers sooner than AODV, even though it keeps messages",
            "MFT §6.2, Fig. 4",
            f"mean delay in seconds in {lines.places}: MFT-PubSub {lines.compared('mft', 'delay_s')}; AODV "
            f"{lines.compared('aodv', 'delay_s')}",
            agreement(mft[-1].mean < aodv[-1].mean and not overlap(mft[-1], aodv[-1])),
            "The claim agrees if MFT-PubSub has a significantly lower mean delay in the largest network. There "
            f"the delay is {mft[-1].mean:.1f} ± {mft[-1].half:.1f} s for MFT-PubSub and {aodv[-1].mean:.1f} ± "
            f"{aodv[-1].half:.1f} s for AODV. Both means cover only the publications that arrive.",
        ),
        Verdict(
            "the larger the network, the more publications are delivered only after a broker has stored them",
            "the authors' data",
            f"share of such deliveries in {lines.places}: {lines.compared('mft', 'late')}",
            agreement(is_falling(lines.over_sizes("mft", "late")[::-1])),
            "Ringcast counts the deliveries that took more than a second, whereas the authors count the "
            "deliveries that were sent from a broker's store.",
            whose="own",
        ),
    ]


def draw(figure: Figure, found: list[Cell]) -> None:
    """Delays, of which a few are very long."""
    axes = figure.subplots()
    draw_systems(axes, Lines(found), "delay_s")
    axes.set_yscale("log")
    axes.yaxis.set_major_formatter(lambda y, _: f"{y:g}")
    finish(axes, "seconds until delivery")
