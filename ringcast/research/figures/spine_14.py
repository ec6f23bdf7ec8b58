"""Reproduces SPINE Fig. 14: messages from router to router for 100 publications when peers have wrong positions.

The paper lets a share of the peers be anywhere. Its threshold for new identities rests on another kind of error, in which
all are off by a share of the area's side: `all displaced`.
"""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, judge, less, ratio
from ringcast.research.figures.mesh_runs import Case
from ringcast.research.figures.result import Verdict
from ringcast.research.figures.scattered import NODES, SYSTEMS, costs, misplaced, requests

PLANS = {"quick": Plan((0, 10, 100), 4), "full": Plan((0, 10, 25, 50, 75, 100), 20)}
SERIES = ("some anywhere", "all displaced")


def play(percent: int, plan: Plan, shape: str = "publication") -> Samples:
    """Count SPINE's messages of the `shape` "publication" or "subscription" when nodes have wrong positions.

    In the first series, `percent` % of the nodes have a random position. In the second, all positions are off by
    `percent` % of the area's side. All nodes subscribe once.
    """
    cases = [requests(seed, 1, 100, subscribers=NODES, length=9) for seed in range(plan.runs)]
    counts: dict[tuple[str, str], list[int]] = {}
    for name in SERIES:
        position_error = {"peers": percent / 100} if name == SERIES[0] else {"by": percent / 100}
        moved = [Case(misplaced(seed, **position_error), case.events) for seed, case in enumerate(cases)]
        counts |= costs({name: SYSTEMS["spine"]}, moved, shape)
    return counts


def compare(points: Points, figure: str) -> list[Verdict]:
    """Judge the SPINE paper's claims about the cost of wrong positions. `figure` is "Fig. 14" or "Fig. 15"."""
    lines = {name: points.line(name, "underlay") for name in SERIES}
    # Divide each mean by the mean without errors. Index 1 of a line is an error of 10 %, and the last index is 100 %.
    factors = {name: [ratio(c, line[0]) for c in line] for name, line in lines.items()}
    return [
        judge(
            "accurate location information significantly reduces the message overhead",
            f"SPINE §4.1.2, {figure}",
            f"messages from router to router when {points.places} % of the peers have a random position: "
            + points.in_words("underlay", SERIES[0]),
            [all_of([less(1.25, factors[SERIES[0]][-1]), *(less(1, x) for x in factors[SERIES[0]][1:])])],
            "The claim agrees if SPINE needs more messages with every share of wrong positions, and more than 1.25 times "
            "as many when all positions are wrong.",
        ),
        judge(
            "SPINE tolerates location failures of up to 10 % with only small additional overhead",
            f"SPINE §4.1.2, {figure}",
            f"SPINE needs {factors[SERIES[0]][1].mean:.2f} times as many messages when 10 % of the peers have a random "
            f"position, and {factors[SERIES[1]][1].mean:.2f} times as many when all positions are off by 10 % of the "
            "area's width",
            [all_of(less(line[1], 1.2) for line in factors.values())],
            "The claim agrees if both factors are below 1.2. The paper measures the first kind of error, but "
            "draws its conclusion about the second kind.",
        ),
    ]


measure = Curves(
    axis="percent",
    label="share of peers with a random position, or position error of all peers (%)",
    plans=PLANS,
    play=play,
    verdicts=lambda points: compare(points, "Fig. 14"),
    metric="underlay",
    unit="messages from router to router",
).measure
