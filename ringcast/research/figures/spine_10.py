"""Reproduces SPINE Fig. 10: messages between peers for subscriptions, by how many each of 45 subscribers makes."""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, judge, less
from ringcast.research.figures.mesh_runs import System
from ringcast.research.figures.result import Verdict
from ringcast.research.figures.scattered import SYSTEMS, costs, requests

PLANS = {"quick": Plan((2, 10, 18), 4), "full": Plan((2, 6, 10, 14, 18), 20)}
COVERED = {"sf, covering": System("sf", 15.0, {"covering": 1})}


def play(each: int, plan: Plan) -> Samples:
    """Count the subscription messages when every subscriber makes `each` subscriptions."""
    cases = [requests(seed, each) for seed in range(plan.runs)]
    return costs(SYSTEMS | COVERED, cases, "subscription")


def verdicts(points: Points) -> list[Verdict]:
    """Judge the claims that subscription forwarding (SF) needs the most messages, and the protocol RB the fewest.

    The metric "overlay" counts the messages between peers, however many hops each message takes.
    """
    spine, rb, sf_with_covering = (points.last(name, "overlay") for name in ("spine", "rb", "sf, covering"))
    return [
        judge(
            "subscription forwarding performs at the largest overhead, SPINE and RB at a significantly lower one",
            "SPINE §4.1.2, Fig. 10",
            f"messages between peers with {points.places} subscriptions per subscriber: "
            + points.in_words("overlay", "sf", "spine", "rb"),
            [
                all_of(
                    less(2, x)
                    for name in ("spine", "rb")
                    for x in points.ratio_estimates("sf", name, "overlay")
                )
            ],
            "The claim agrees if SF needs more than twice as many messages at every data point. SF sends every "
            "subscription to all nodes. If it sent equal subscriptions over a link only once, it would need "
            f"{sf_with_covering / spine:.1f} times as many messages as SPINE at the last data point.",
        ),
        judge(
            "RB is more efficient than SPINE in messages between peers",
            "SPINE §4.1.2, Fig. 10",
            f"SPINE needs {spine / rb:.2f} times as many messages as RB",
            [points.always_less("rb", "spine", "overlay")],
            "However, RB's peers are more hops apart; see spine-11.",
        ),
    ]


measure = Curves(
    axis="subscriptions",
    label="subscriptions of each subscriber",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="overlay",
    unit="messages between peers",
).measure
