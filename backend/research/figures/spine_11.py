"""Reproduces SPINE Fig. 11: messages from router to router for 180 subscriptions, by their number of attributes."""

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.result import Verdict, agreement
from backend.research.figures.scattered import SYSTEMS, costs, requests

PLANS = {"quick": Plan((1, 2, 7), 4), "full": Plan((1, 2, 3, 4, 5, 6, 7), 20)}


def play(attributes: int, plan: Plan) -> Samples:
    """Count the subscription messages of 45 subscribers with four subscriptions each, for this number of attributes."""
    cases = [requests(seed, 4, attributes=attributes) for seed in range(plan.runs)]
    return costs(SYSTEMS, cases, "subscription")


def verdicts(points: Points) -> list[Verdict]:
    """Judge whether SPINE beats RB from two attributes on, and whether its cost depends on the attributes."""
    # The metric "underlay" counts hops between routers. The x values are numbers of attributes, beginning with 1.
    spine_wins_at = points.where_less("spine", "rb", "underlay")
    spine_means = [c.mean for c in points.line("spine", "underlay")]
    return [
        Verdict(
            "SPINE provides lower overhead than RB already for two attributes",
            "SPINE §4.1.2, Fig. 11",
            f"messages from router to router with {points.places} attributes: "
            + points.in_words("underlay", "sf", "spine", "rb"),
            agreement(set(points.x[1:]) <= set(spine_wins_at)),
            "With one attribute, SPINE needs "
            + ("fewer messages too." if points.x[0] in spine_wins_at else "more messages."),
        ),
        Verdict(
            "SPINE's overhead does not increase with the expressiveness of subscriptions",
            "SPINE §4.1.2, Fig. 11",
            f"SPINE needs between {min(spine_means):,.0f} and {max(spine_means):,.0f} messages",
            agreement(max(spine_means) < 1.05 * min(spine_means)),
            "The claim agrees if all counts are within 5 % of each other. A subscription takes the same route "
            "whatever its filter is.",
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
