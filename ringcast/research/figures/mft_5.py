"""Reproduces MFT Fig. 5: the messages that a node sends, by size."""

from collections.abc import Callable, Sequence
from itertools import permutations

from matplotlib.figure import Figure

from ringcast.research.figures.evidence import Outcome, all_of, any_of, at_most, judge, less, ratio
from ringcast.research.figures.result import OPEN, Cell, FigureResult, Verdict
from ringcast.research.figures.walking_lines import (
    SETTINGS,
    Lines,
    beside_authors,
    draw_line,
    draw_systems,
    finish,
    in_words,
)
from ringcast.research.figures.walking_runs import AUTHORS, FITTED, PLANS, SYSTEMS, Part, cells_of

COUNT = "messages_with_acks"
PARTS = {"messages_of_brokers": "#56B4E9", "messages_of_clients": "#009E73"}
FLAT = 2.0
"""A factor up to this is no great change, and no great difference."""
MAGNITUDE = 10.0
SMALL = ("C2", "C4")
"""Sizes with up to 10 nodes."""


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate every network size at one speed."""
    plan = PLANS[scale]
    parts = [Part((COUNT, "messages", *PARTS), plan.by_size), Part((COUNT,), plan.by_size, (FITTED,))]
    cells = cells_of(parts, plan.runs, on_progress)
    return FigureResult(cells, verdicts(Lines(cells)), draw, (6.5, 4.6))


def verdicts(lines: Lines) -> list[Verdict]:
    """Judge the paper's claims about the message counts of both protocols, and of brokers."""
    mft_line, aodv_line = (lines.over_sizes(series, COUNT) for series in SYSTEMS)
    mft, aodv = ([c.mean for c in line] for line in (mft_line, aodv_line))
    brokers, clients = (lines.over_sizes("mft", part) for part in PARTS)
    # The highest count divided by the lowest, for the default MFT-PubSub and for the variant fitted to the authors' data.
    spreads = [_spread(lines.over_sizes(series, COUNT)) for series in ("mft", FITTED)]
    aodv_growth = max(aodv) / aodv[0]
    aodv_grows = any_of(less(FLAT, ratio(c, aodv_line[0])) for c in aodv_line[1:])
    authors_large = [
        c for c in lines.over_sizes("aodv" + AUTHORS, COUNT) if c.axes["configuration"] not in SMALL
    ]
    # AODV's messages divided by MFT-PubSub's, for each size with more than 10 nodes.
    aodv_ratios = {
        size: b / a for size, a, b in zip(lines.sizes, mft, aodv, strict=True) if size not in SMALL
    }
    smallest, constant, tenth, roles = [
        judge(
            "for the smallest configuration AODV has better performance",
            "MFT §6.3, Fig. 5",
            f"messages per node in {lines.places}: MFT-PubSub {lines.compared('mft', COUNT)}; AODV "
            f"{lines.compared('aodv', COUNT)}",
            [less(aodv_line[0], mft_line[0])],
            "The claim agrees if AODV's nodes send fewer messages in the smallest of these networks.",
        ),
        judge(
            "the number of messages barely changes with size in MFT-PubSub, and hugely in AODV",
            "MFT §6.3, Fig. 5",
            f"with MFT-PubSub, the highest count is {spreads[0]:.1f} times the lowest count ({spreads[1]:.1f} times "
            f"{SETTINGS[FITTED]}); with AODV, the highest count is {aodv_growth:.1f} times the "
            "count in the smallest network",
            (all_of([_is_flat(lines.over_sizes(series, COUNT)), aodv_grows]) for series in ("mft", FITTED)),
            f"The claim agrees if MFT-PubSub's factor is at most {FLAT:g} and AODV's factor is higher. The paper "
            "counts “a publication or any other kind of message”, and in the authors' data a subscriber sends one "
            "message for each PUB that it receives, but none for a REP. The counts therefore include one "
            "acknowledgement for each PUB. Without acknowledgements, MFT-PubSub's factor is "
            f"{_spread(lines.over_sizes('mft', 'messages')):.1f}.",
            cause=OPEN,
        ),
        judge(
            "with more than 10 nodes the number of messages is an order of magnitude lower than AODV's",
            "MFT §7",
            f"AODV sends {', '.join(f'{x:.1f}' for x in aodv_ratios.values())} times as many "
            f"messages in {', '.join(aodv_ratios)}",
            [_is_a_tenth(mft_line, aodv_line)],
            f"The claim agrees if AODV sends at least {MAGNITUDE:g} times as many messages at each of these sizes.",
            cause=f"The authors' AODV sends far more than Ringcast's: {in_words(authors_large)} "
            "messages per node at these sizes, "
            f"instead of {in_words(lines.over_sizes('aodv', COUNT)[-len(authors_large) :])}. Its "
            "routes are needlessly long. "
            "In C4, where nearly all nodes hear each other, it takes 7 hops on average, and Ringcast's AODV takes one.",
        ),
        judge(
            "brokers send far more than publishers and subscribers",
            "MFT §6.3",
            f"messages per node in {lines.places}: brokers {lines.compared('mft', 'messages_of_brokers')}; clients "
            f"{lines.compared('mft', 'messages_of_clients')}",
            [all_of(less(FLAT, ratio(a, b)) for a, b in zip(brokers, clients, strict=True))],
            f"The claim agrees if a broker sends more than {FLAT:g} times as many messages as a client at every size. "
            "These two counts of Ringcast exclude acknowledgements, whereas the authors' counts include them.",
        ),
    ]
    theirs = (lines.over_sizes(series + AUTHORS, COUNT) for series in SYSTEMS)
    return [smallest, constant, beside_authors(tenth, _is_a_tenth, *theirs), roles]


def _is_flat(line: Sequence[Cell]) -> Outcome:
    """Return whether no count exceeds another by more than the factor `FLAT`."""
    return all_of(at_most(ratio(a, b), FLAT) for a, b in permutations(line, 2))


def _is_a_tenth(mft: Sequence[Cell], aodv: Sequence[Cell]) -> Outcome:
    """Return whether AODV sends `MAGNITUDE` times as many messages at every size with more than 10 nodes."""
    pairs = zip(mft, aodv, strict=True)
    return all_of(at_most(MAGNITUDE, ratio(b, a)) for a, b in pairs if a.axes["configuration"] not in SMALL)


def _spread(line: list[Cell]) -> float:
    """Return the largest mean divided by the smallest mean."""
    return max(c.mean for c in line) / min(c.mean for c in line)


def draw(figure: Figure, found: list[Cell]) -> None:
    """Draw the message counts of both protocols, and of MFT-PubSub's brokers and clients."""
    axes, lines = figure.subplots(), Lines(found)
    draw_systems(axes, lines, COUNT, FITTED)
    for part, colour in PARTS.items():
        ringcast, authors = (lines.over_sizes(series, part) for series in ("mft", "mft" + AUTHORS))
        draw_line(
            axes,
            ringcast,
            authors,
            colour,
            part.removeprefix("messages_of_") + " of MFT-PubSub, without ACKs",
        )
    axes.set(yscale="log", ylim=(50, 3_000_000))
    axes.yaxis.set_major_formatter(lambda y, _: f"{y:,.0f}")
    finish(axes, "messages sent per node")
