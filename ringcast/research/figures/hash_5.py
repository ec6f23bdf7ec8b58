"""Reproduces Hash Fig. 5: messages of 1,000 subscriptions and 1,000 publications with four attributes, by the number of
zones.

In the largest network they also have two, to see what the verdict depends on.
"""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, judge, within
from ringcast.research.figures.mesh_runs import HASH, SPINE, play_systems, topics
from ringcast.research.figures.result import Verdict

PLANS = {"quick": Plan((10, 20), 2), "full": Plan((10, 20, 30, 40, 50, 60), 10)}


def play(side: int, plan: Plan) -> Samples:
    """Simulate Hash and SPINE on a lattice with `side` zones per side, and return their message counts.

    Topics have four attributes. On the largest lattice, further series have two attributes.
    """
    samples: dict[tuple[str, str], list[float]] = {}
    for attributes in (4, 2) if side == plan.places[-1] else (4,):
        cases = [topics(side, seed, 1000, 1000, attributes=attributes) for seed in range(plan.runs)]
        suffix = ", 2 attributes" if attributes == 2 else ""
        samples |= play_systems({f"hash{suffix}": HASH, f"spine{suffix}": SPINE}, cases)
    return samples


def verdicts(points: Points) -> list[Verdict]:
    """Judge the paper's claim that, with four attributes, Hash needs about as many messages as SPINE."""
    hash_total, spine_total, hash_with_two = (
        points.last(name, "messages") for name in ("hash", "spine", "hash, 2 attributes")
    )
    # Interpolate between two and four attributes to find where both protocols cost the same.
    break_even_attributes = 4 - 2 * (hash_total - spine_total) / (hash_total - hash_with_two)
    return [
        judge(
            "with four attributes the message overhead of Hash is similar to SPINE's",
            "Hash §IV.B, Fig. 5",
            f"total messages with {points.places} zones per side: {points.in_words('messages', 'hash', 'spine')}; "
            f"in the largest network, Hash needs {hash_total / spine_total:.2f} times as many as SPINE",
            [all_of(within(x, 0.9, 1.1) for x in points.ratio_estimates("hash", "spine", "messages"))],
            "The claim agrees if the counts differ by less than a tenth at every data point. The two protocols "
            f"need equally many messages with an average of {break_even_attributes:.1f} attributes.",
            cause="The claim contradicts the paper's own algorithm, which publishes to one broker for each attribute "
            "(§III.A). With Z zones per side, a route between random zones has 2Z/3 hops. Hash needs six such routes: "
            "one for the subscription, four for the publication and one for the notification. SPINE needs a row, a "
            "column and a third of a row, or 7Z/3 hops. The calculated ratio is 12/7 = 1.71.",
        )
    ]


measure = Curves(
    axis="zones_per_side",
    label="zones per side",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="messages",
    unit="messages",
).measure
