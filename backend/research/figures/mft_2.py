"""Reproduces MFT Fig. 2: the share of deliveries that each system made, by size and speed."""

from collections.abc import Callable

from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from backend.research.figures.result import Cell, FigureResult, Verdict, agreement, agreement_over, overlap
from backend.research.figures.walking_lines import (
    SETTINGS,
    Lines,
    draw_line,
    finish,
    in_words,
    is_falling,
    parts_by_speed,
    speed_cause,
)
from backend.research.figures.walking_runs import AUTHORS, FITTED, PLANS, SIZE, SYSTEMS, Part, cells_of

SHADES = ("#9ecae1", "#6baed6", "#4292c6", "#2171b5", "#08306b")
"""From the slowest nodes to the fastest."""
PANELS = (
    ("aodv", "delivery_of_published", "delivered, as a share of all publications"),
    ("mft", "delivery_of_published", "delivered, as a share of all publications"),
    ("mft", "delivery", "the paper's rate: known subscribers only"),
)


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate every network size at every speed."""
    plan = PLANS[scale]
    table = Part(("delivery", "delivery_of_published"), plan.points)
    cells = cells_of([table, *parts_by_speed("delivery", plan)], plan.runs, on_progress)
    return FigureResult(cells, verdicts(Lines(cells)), draw, (11.0, 4.4))


def verdicts(lines: Lines) -> list[Verdict]:
    """Judge the paper's claims about speed, network size and AODV."""
    mft, aodv = (lines.over_sizes(series, "delivery") for series in SYSTEMS)
    # `FITTED` is the variant of MFT-PubSub whose settings are calibrated to the authors' data.
    by_speed = [lines.over_speeds(series, "delivery") for series in ("mft", FITTED)]
    ringcast_pairs, authors_pairs = (_pairs(lines, "delivery_of_published", whose) for whose in ("", AUTHORS))
    mft_wins = sum(a.mean > b.mean for a, b in ringcast_pairs)
    # For each pair that differs significantly, this tells whether MFT-PubSub is ahead of AODV.
    significant_wins = [a.mean > b.mean for a, b in ringcast_pairs if not overlap(a, b)]
    return [
        Verdict(
            "MFT-PubSub improves the delivery rate as the speed goes up",
            "MFT §6.1, Fig. 2",
            f"delivery rate as the paper defines it, in {SIZE} at {', '.join(f'{x:g}' for x in lines.speeds)} m/s: "
            + lines.compared("mft", "delivery", by_speed=True)
            + f"; {SETTINGS[FITTED]}: {in_words(by_speed[-1])}",
            agreement_over(fast.mean > slow.mean and not overlap(fast, slow) for slow, *_, fast in by_speed),
            "The claim agrees if the rate is higher at the highest speed than at the lowest speed, and the "
            "confidence intervals do not overlap.",
            cause=speed_cause(lines),
        ),
        Verdict(
            "the bigger the network, the harder it is to correctly deliver a message",
            "MFT §6.1, Fig. 2",
            f"delivery rate in {lines.places}: MFT-PubSub, as the paper defines it, "
            f"{lines.compared('mft', 'delivery')}; AODV {lines.compared('aodv', 'delivery')}",
            agreement(is_falling(mft) and is_falling(aodv)),
            "The claim agrees if the rates of both protocols decrease from each network size to the next.",
        ),
        Verdict(
            "we improve on the message delivery rate of AODV",
            "MFT §7",
            f"as a share of all publications, MFT-PubSub delivers more at {mft_wins} of "
            f"{len(ringcast_pairs)} combinations of "
            f"size and speed (authors: {sum(a.mean > b.mean for a, b in authors_pairs)}). It delivers significantly more "
            f"at {sum(significant_wins)} and significantly less at "
            f"{len(significant_wins) - sum(significant_wins)}. Shares in {lines.places}: "
            f"MFT-PubSub {lines.compared('mft', 'delivery_of_published')}; AODV "
            f"{lines.compared('aodv', 'delivery_of_published')}",
            agreement(mft_wins == len(ringcast_pairs)),
            "The claim agrees if MFT-PubSub delivers more at every combination.",
            cause="The paper compares rates with different denominators: its rate for MFT-PubSub excludes subscribers "
            "that no broker on the route knew, whereas its rate for AODV includes all subscribers. With the "
            "paper's definition, MFT-PubSub has the higher rate at "
            f"{sum(a.mean > b.mean for a, b in _pairs(lines, 'delivery'))} combinations.",
        ),
    ]


def _pairs(lines: Lines, metric: str, whose: str = "") -> list[tuple[Cell, Cell]]:
    """Return a pair of data points (MFT-PubSub, AODV) for every network size and speed.

    `whose` is "" for Ringcast's results, or `AUTHORS` for the results that the paper's authors published.
    """
    mft, aodv = (
        [c for speed in lines.speeds for c in lines.over_sizes(series + whose, metric, speed)]
        for series in SYSTEMS
    )
    return list(zip(mft, aodv, strict=True))


def draw(figure: Figure, found: list[Cell]) -> None:
    """Draw delivery rates by network size, with a line for each speed.

    Two panels show AODV and MFT-PubSub as a share of all publications; the third uses the paper's definition.
    """
    lines = Lines(found)
    for axes, (series, metric, unit) in zip(figure.subplots(1, 3, sharey=True), PANELS, strict=True):
        for speed, shade in zip(lines.speeds, SHADES[-len(lines.speeds) :], strict=True):
            ringcast, authors = (lines.over_sizes(name, metric, speed) for name in (series, series + AUTHORS))
            draw_line(axes, ringcast, authors, shade, f"{speed:g} m/s")
        axes.set(title=SYSTEMS[series], xlabel="number of brokers (= subscribers)", ylim=(0, 1.03))
        axes.yaxis.set_major_formatter(PercentFormatter(1.0))
        finish(axes, unit)
