"""MFT Fig. 5: the messages that a node sends, by size."""

from collections.abc import Callable

from matplotlib.figure import Figure

from backend.research.figures.result import Cell, FigureResult, Verdict, agreement
from backend.research.figures.walking_lines import Lines, draw_line, draw_systems, finish
from backend.research.figures.walking_runs import AUTHORS, PLANS, SPEED, SYSTEMS, cells

PARTS = {"messages_of_brokers": "#56B4E9", "messages_of_clients": "#009E73"}
FLAT = 2.0
"""A factor up to this is no great change, and no great difference."""
MAGNITUDE = 10.0
SMALL = ("C2", "C4")
"""Sizes with up to 10 nodes."""


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Play every size at one speed."""
    plan = PLANS[scale]
    points = [(size, SPEED) for size in plan.sizes]
    found = cells(("messages", *PARTS), points, plan.runs, on_progress)
    return FigureResult(found, verdicts(Lines(found)), draw, (6.5, 4.6))


def verdicts(lines: Lines) -> list[Verdict]:
    """What the paper says about both systems, and about brokers."""
    mft, aodv = ([c.mean for c in lines.over_sizes(series, "messages")] for series in SYSTEMS)
    brokers, clients = (lines.over_sizes("mft", part) for part in PARTS)
    spread, growth = max(mft) / min(mft), max(aodv) / aodv[0]
    times = {size: b / a for size, a, b in zip(lines.sizes, mft, aodv, strict=True) if size not in SMALL}
    return [
        Verdict(
            "for the smallest configuration AODV has better performance",
            "MFT §6.3, Fig. 5",
            f"messages per node in {lines.places}: MFT-PubSub {lines.compared('mft', 'messages')}; AODV "
            f"{lines.compared('aodv', 'messages')}",
            agreement(aodv[0] < mft[0]),
            "The claim agrees if AODV's nodes send fewer messages in the smallest of these networks.",
        ),
        Verdict(
            "the number of messages barely changes with size in MFT-PubSub, and hugely in AODV",
            "MFT §6.3, Fig. 5",
            f"with MFT-PubSub, the highest count is {spread:.1f} times the lowest count; with AODV, the highest "
            f"count is {growth:.1f} times the count in the smallest network",
            agreement(spread <= FLAT < growth),
            f"The claim agrees if MFT-PubSub's factor is at most {FLAT:g} and AODV's factor is higher.",
        ),
        Verdict(
            "with more than 10 nodes the number of messages is an order of magnitude lower than AODV's",
            "MFT §7",
            f"AODV sends {', '.join(f'{x:.1f}' for x in times.values())} times as many messages in {', '.join(times)}",
            agreement(min(times.values()) >= MAGNITUDE),
            f"The claim agrees if AODV sends at least {MAGNITUDE:g} times as many messages at each of these sizes. "
            "Ringcast's counts exclude the radio's acknowledgements, which only MFT-PubSub uses.",
        ),
        Verdict(
            "brokers send far more than publishers and subscribers",
            "MFT §6.3",
            f"messages per node in {lines.places}: brokers {lines.compared('mft', 'messages_of_brokers')}; clients "
            f"{lines.compared('mft', 'messages_of_clients')}",
            agreement(all(a.mean > FLAT * b.mean for a, b in zip(brokers, clients, strict=True))),
            f"The claim agrees if a broker sends more than {FLAT:g} times as many messages as a client at every size.",
        ),
    ]


def draw(figure: Figure, found: list[Cell]) -> None:
    """Both systems, and the parts of MFT-PubSub."""
    axes, lines = figure.subplots(), Lines(found)
    draw_systems(axes, lines, "messages")
    for part, colour in PARTS.items():
        ours, theirs = (lines.over_sizes(series, part) for series in ("mft", "mft" + AUTHORS))
        draw_line(axes, ours, theirs, colour, part.removeprefix("messages_of_") + " of MFT-PubSub")
    axes.set(yscale="log", ylim=(50, 300_000))
    axes.yaxis.set_major_formatter(lambda y, _: f"{y:,.0f}")
    finish(axes, "messages sent per node")
