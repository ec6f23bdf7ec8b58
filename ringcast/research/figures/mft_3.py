"""Reproduces MFT Fig. 3: how many publications a subscriber gets, by size and by speed."""

from collections.abc import Callable, Sequence

from matplotlib.figure import Figure

from ringcast.research.figures.evidence import (
    Outcome,
    all_of,
    any_of,
    falls,
    judge,
    less,
    negated,
    ratio,
    rises,
)
from ringcast.research.figures.result import Cell, FigureResult, Verdict
from ringcast.research.figures.walking_lines import (
    SETTINGS,
    Lines,
    beside_authors,
    draw_systems,
    finish,
    in_words,
    parts_by_speed,
    speed_cause,
)
from ringcast.research.figures.walking_runs import AUTHORS, FITTED, PLANS, SIZE, SYSTEMS, Part, cells_of

OVERSTATED = 1.1
"""From this factor on the paper's rate suggests a bigger lead than the deliveries show."""
_PEAK_SPEED = 6  # m/s


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate every network size at one speed, and every speed at one size."""
    plan = PLANS[scale]
    both = Part(("delivered", "delivery"), plan.lines)
    cells = cells_of([both, *parts_by_speed("delivered", plan)], plan.runs, on_progress)
    return FigureResult(cells, verdicts(Lines(cells)), draw)


def verdicts(lines: Lines) -> list[Verdict]:
    """Judge the paper's claims about speed, and about the delivery rates of Fig. 2."""
    # `FITTED` is the variant of MFT-PubSub whose settings are calibrated to the authors' data.
    by_speed = [lines.over_speeds(series, "delivered") for series in ("mft", FITTED)]
    # MFT-PubSub's mean divided by AODV's at each size, for the received messages and for the paper's delivery rate.
    gains = {
        metric: [ratio(a, b) for a, b in zip(*(lines.over_sizes(s, metric) for s in SYSTEMS), strict=True)]
        for metric in ("delivered", "delivery")
    }
    # The claim covers the sizes at which the rate suggests a lead.
    has_lead = [less(OVERSTATED, rate) for rate in gains["delivery"]]
    is_overstated = [
        any_of([negated(lead), less(OVERSTATED, ratio(rate, messages))])
        for lead, rate, messages in zip(has_lead, gains["delivery"], gains["delivered"], strict=True)
    ]
    gain_texts = {metric: ", ".join(f"{x.mean:.2f}" for x in ratios) for metric, ratios in gains.items()}
    speed, lead = [
        judge(
            "more messages are delivered at higher speeds, but from 6 m/s on fewer again",
            "MFT §6.1, Fig. 3b",
            f"publications received per subscriber in {SIZE} at {', '.join(f'{x:g}' for x in lines.speeds)} m/s: "
            + lines.compared("mft", "delivered", by_speed=True)
            + f"; {SETTINGS[FITTED]}: {in_words(by_speed[-1])}",
            map(_rises_and_falls, by_speed),
            f"The claim holds if the number rises up to {_PEAK_SPEED} m/s, and falls from there on.",
            cause=speed_cause(lines),
        ),
        judge(
            "the difference in delivered messages is not as big as the delivery rate might suggest",
            "MFT §6.1, Fig. 3a",
            f"compared with AODV in {lines.places}, MFT-PubSub delivers {gain_texts['delivered']} times as many "
            f"messages, and has {gain_texts['delivery']} times the delivery rate",
            [all_of([any_of(has_lead), *is_overstated])],
            f"The rate suggests a lead where the ratio of the rates is above {OVERSTATED:g}. The claim agrees if, at "
            f"every such size, that ratio is more than {OVERSTATED:g} "
            "times the ratio of the messages. By definition it is never smaller. Messages received per "
            f"subscriber: MFT-PubSub {lines.compared('mft', 'delivered')}; AODV "
            f"{lines.compared('aodv', 'delivered')}. The claim holds at "
            f"{sum(bool(a and b) for a, b in zip(has_lead, is_overstated, strict=True))} sizes, fails at "
            f"{is_overstated.count(False)}, and is undecided at {is_overstated.count(None)}.",
        ),
    ]
    return [beside_authors(speed, _rises_and_falls, lines.over_speeds("mft" + AUTHORS, "delivered")), lead]


def _rises_and_falls(line: Sequence[Cell]) -> Outcome:
    """Return whether a line rises up to the speed that the paper names, and falls from there on."""
    peak = min(range(len(line)), key=lambda k: abs(line[k].axes["speed"] - _PEAK_SPEED))
    return all_of([rises(line[: peak + 1]), falls(line[peak:])])


def draw(figure: Figure, found: list[Cell]) -> None:
    """Draw the deliveries by network size on the left, and by speed on the right."""
    lines = Lines(found)
    for axes, by_speed in zip(figure.subplots(1, 2, sharey=True), (False, True), strict=True):
        draw_systems(axes, lines, "delivered", *([FITTED] if by_speed else []), by_speed=by_speed)
        axes.set_ylim(0, 1020)
        finish(axes, "publications received per subscriber")
