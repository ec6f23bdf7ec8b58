"""MFT Fig. 2: the share of deliveries that each system made, by size and speed."""

from collections.abc import Callable

from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from backend.research.figures.result import Cell, FigureResult, Verdict, agreement, overlap
from backend.research.figures.walking_lines import Lines, draw_line, finish, is_falling
from backend.research.figures.walking_runs import AUTHORS, PLANS, SIZE, SYSTEMS, cells

SHADES = ("#9ecae1", "#6baed6", "#4292c6", "#2171b5", "#08306b")
"""From the slowest nodes to the fastest."""
PANELS = (
    ("aodv", "delivery_of_published", "delivered, of everything published"),
    ("mft", "delivery_of_published", "delivered, of everything published"),
    ("mft", "delivery", "the paper's rate: of what brokers routed"),
)


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Play the complete table."""
    plan = PLANS[scale]
    found = cells(("delivery", "delivery_of_published"), plan.points, plan.runs, on_progress)
    return FigureResult(found, verdicts(Lines(found)), draw, (11.0, 4.4))


def verdicts(lines: Lines) -> list[Verdict]:
    """What the paper says about speed, size, and AODV."""
    mft, aodv = (lines.over_sizes(series, "delivery") for series in SYSTEMS)
    slowest, *_, fastest = lines.over_speeds("mft", "delivery")
    ours, theirs = (_pairs(lines, "delivery_of_published", whose) for whose in ("", AUTHORS))
    higher = sum(a.mean > b.mean for a, b in ours)
    apart = [a.mean > b.mean for a, b in ours if not overlap(a, b)]
    return [
        Verdict(
            "MFT-PubSub improves the delivery rate as the speed goes up",
            "MFT §6.1, Fig. 2",
            f"the paper's rate, {SIZE} at {', '.join(f'{x:g}' for x in lines.speeds)} m/s: "
            + lines.compared("mft", "delivery", by_speed=True),
            agreement(fastest.mean > slowest.mean and not overlap(fastest, slowest)),
            "agrees if it is higher for the fastest nodes than for the slowest, beyond the intervals",
        ),
        Verdict(
            "the bigger the network, the harder it is to correctly deliver a message",
            "MFT §6.1, Fig. 2",
            f"{lines.places}: MFT-PubSub by the paper's rate {lines.compared('mft', 'delivery')}; "
            f"AODV {lines.compared('aodv', 'delivery')}",
            agreement(is_falling(mft) and is_falling(aodv)),
            "agrees if both rates fall from each size to the next",
        ),
        Verdict(
            "we improve on the message delivery rate of AODV",
            "MFT §7",
            f"of everything published, higher at {higher} of {len(ours)} combinations of size and speed (authors: "
            f"{sum(a.mean > b.mean for a, b in theirs)}); beyond the intervals higher at {sum(apart)} and lower at "
            f"{len(apart) - sum(apart)}. {lines.places}: MFT-PubSub {lines.compared('mft', 'delivery_of_published')}; "
            f"AODV {lines.compared('aodv', 'delivery_of_published')}",
            agreement(2 * higher > len(ours) and all(apart)),
            "agrees if it is higher at most combinations, and at none lower beyond the intervals. The paper compares "
            "different denominators: its rate of MFT-PubSub leaves out subscribers that no broker on the way knew, that "
            f"of AODV leaves out none. That rate is higher at {sum(a.mean > b.mean for a, b in _pairs(lines, 'delivery'))}",
        ),
    ]


def _pairs(lines: Lines, metric: str, whose: str = "") -> list[tuple[Cell, Cell]]:
    """MFT-PubSub and AODV at every combination of size and speed."""
    mft, aodv = (
        [c for speed in lines.speeds for c in lines.over_sizes(series + whose, metric, speed)]
        for series in SYSTEMS
    )
    return list(zip(mft, aodv, strict=True))


def draw(figure: Figure, found: list[Cell]) -> None:
    """Both systems with the same denominator, and MFT-PubSub with the paper's. A line for each speed."""
    lines = Lines(found)
    for axes, (series, metric, unit) in zip(figure.subplots(1, 3, sharey=True), PANELS, strict=True):
        for speed, shade in zip(lines.speeds, SHADES[-len(lines.speeds) :], strict=True):
            ours, theirs = (lines.over_sizes(name, metric, speed) for name in (series, series + AUTHORS))
            draw_line(axes, ours, theirs, shade, f"{speed:g} m/s")
        axes.set(title=SYSTEMS[series], xlabel="brokers and subscribers each", ylim=(0, 1.03))
        axes.yaxis.set_major_formatter(PercentFormatter(1.0))
        finish(axes, unit)
