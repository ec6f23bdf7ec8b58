"""Reproduces MFT Fig. 2: the share of deliveries that each system made, by size and speed."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from matplotlib.figure import Figure
from matplotlib.ticker import PercentFormatter

from ringcast.research.figures.evidence import all_of, falls, judge, less, rises
from ringcast.research.figures.result import OPEN, Cell, FigureResult, Verdict
from ringcast.research.figures.walking_lines import (
    SETTINGS,
    Lines,
    draw_line,
    finish,
    in_words,
    parts_by_speed,
    speed_cause,
)
from ringcast.research.figures.walking_runs import AUTHORS, FITTED, PLANS, SIZE, SYSTEMS, Part, cells_of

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
    ringcast_pairs, authors_pairs = (_pairs(lines, "delivery_of_published", whose) for whose in ("", AUTHORS))
    mft_wins = sum(a.mean > b.mean for a, b in ringcast_pairs)
    is_ahead = [less(aodv, mft) for mft, aodv in ringcast_pairs]
    return [
        _speed(lines),
        judge(
            "the bigger the network, the harder it is to correctly deliver a message",
            "MFT §6.1, Fig. 2",
            f"delivery rate in {lines.places}: MFT-PubSub, as the paper defines it, "
            f"{lines.compared('mft', 'delivery')}; AODV {lines.compared('aodv', 'delivery')}",
            [all_of(falls(lines.over_sizes(s, "delivery", v)) for s in SYSTEMS for v in lines.speeds)],
            "The claim agrees if the rates of both protocols fall over all network sizes, at every speed.",
            cause=OPEN,
        ),
        judge(
            "we improve on the message delivery rate of AODV",
            "MFT §7",
            f"as a share of all publications, MFT-PubSub delivers more at {mft_wins} of "
            f"{len(ringcast_pairs)} combinations of "
            f"size and speed (authors: {sum(a.mean > b.mean for a, b in authors_pairs)}). It delivers significantly more "
            f"at {is_ahead.count(True)} and significantly less at "
            f"{is_ahead.count(False)}. Shares in {lines.places}: "
            f"MFT-PubSub {lines.compared('mft', 'delivery_of_published')}; AODV "
            f"{lines.compared('aodv', 'delivery_of_published')}",
            [all_of(is_ahead)],
            "The claim agrees if MFT-PubSub delivers more at every combination.",
            cause="The paper compares rates with different denominators: its rate for MFT-PubSub excludes subscribers "
            "that no broker on the route knew, whereas its rate for AODV includes all subscribers. With the "
            "paper's definition, MFT-PubSub has the higher rate at "
            f"{sum(a.mean > b.mean for a, b in _pairs(lines, 'delivery'))} combinations.",
        ),
    ]


def _speed(lines: Lines) -> Verdict:
    """Judge the claim about speed, at every network size."""
    ours, theirs = (
        {size: lines.over_speeds(series, "delivery", size) for size in lines.sizes}
        for series in ("mft", "mft" + AUTHORS)
    )
    # `FITTED` is the variant of MFT-PubSub whose settings are calibrated to the authors' data.
    fitted = lines.over_speeds(FITTED, "delivery")
    verdict = judge(
        "MFT-PubSub improves the delivery rate as the speed goes up",
        "MFT §6.1, Fig. 2",
        f"delivery rate as the paper defines it, at {', '.join(f'{x:g}' for x in lines.speeds)} m/s: "
        + "; ".join(f"{size} {in_words(ours[size])} (authors: {in_words(theirs[size])})" for size in theirs)
        + f"; {SIZE} {SETTINGS[FITTED]}: {in_words(fitted)}",
        [all_of(map(rises, ours.values())), rises(fitted)],
        "The claim holds if the rate rises over all speeds. The sentence names no network size, so the test covers "
        "every size. From the lowest to the highest speed, the rate changes by "
        + ", ".join(f"{_change(ours[size])} in {size} (authors: {_change(theirs[size])})" for size in theirs)
        + f". The calibrated variant is measured only in {SIZE}.",
        cause="With the default settings, the rate falls significantly between two speeds in "
        + ", ".join(size for size, line in ours.items() if rises(line) is False)
        + ".",
    )
    supported = " and ".join(size for size, line in theirs.items() if rises(line))
    support = (
        f"The authors' own data support this claim in {supported}. Ringcast does not reproduce their result."
    )
    # The cause of the difference from the authors' data is also given if the runs do not decide the claim.
    causes = [support if supported else "", verdict.cause, speed_cause(lines)]
    return replace(verdict, cause=" ".join(filter(None, causes)))


def _change(line: Sequence[Cell]) -> str:
    """Format the difference between the last and the first point, with the sum of their confidence intervals."""
    return f"{line[-1].mean - line[0].mean:+.2f} ± {line[-1].half + line[0].half:.2f}"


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
