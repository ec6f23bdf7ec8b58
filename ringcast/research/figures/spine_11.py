"""Reproduces SPINE Fig. 11: messages from router to router for 180 subscriptions, by their number of attributes."""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, by_construction, judge, less
from ringcast.research.figures.result import Verdict
from ringcast.research.figures.scattered import SYSTEMS, costs, requests

PLANS = {"quick": Plan((1, 2, 7), 4), "full": Plan((1, 2, 3, 4, 5, 6, 7), 20)}


def play(attributes: int, plan: Plan) -> Samples:
    """Count the subscription messages of 45 subscribers with four subscriptions each, for this number of attributes."""
    cases = [requests(seed, 4, attributes=attributes) for seed in range(plan.runs)]
    return costs(SYSTEMS, cases, "subscription")


def verdicts(points: Points) -> list[Verdict]:
    """Judge whether SPINE beats RB from two attributes on. Its own cost is constant by construction."""
    # The metric "underlay" counts hops between routers. The x values are numbers of attributes, beginning with 1.
    with_one, *with_several = (less(x, 1) for x in points.ratio_estimates("spine", "rb", "underlay"))
    one_attribute = {
        True: "SPINE needs fewer messages too",
        False: "SPINE needs more messages",
        None: "the confidence intervals overlap",
    }
    spine_means = [c.mean for c in points.line("spine", "underlay")]
    return [
        judge(
            "SPINE provides lower overhead than RB already for two attributes",
            "SPINE §4.1.2, Fig. 11",
            f"messages from router to router with {points.places} attributes: "
            + points.in_words("underlay", "sf", "spine", "rb"),
            [all_of(with_several)],
            f"With one attribute, {one_attribute[with_one]}.",
        ),
        by_construction(
            "SPINE's overhead does not increase with the expressiveness of subscriptions",
            "SPINE §4.1.2, Fig. 11",
            f"SPINE needs between {min(spine_means):,.0f} and {max(spine_means):,.0f} messages",
            "A subscription takes the same route whatever its filter is.",
        ),
    ]


measure = Curves(
    axis="attributes",
    label="attributes of each subscription",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="underlay",
    unit="messages from router to router",
).measure
