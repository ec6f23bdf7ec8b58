"""Reproduces Hash Fig. 5: messages of 1,000 subscriptions and 1,000 publications with four attributes, by the number of
zones.

In the largest network they also have two, to see what the verdict depends on.
"""

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.mesh_runs import HASH, SPINE, play_systems, topics
from backend.research.figures.result import Verdict, agreement

PLANS = {"quick": Plan((10, 20), 2), "full": Plan((10, 20, 30, 40, 50, 60), 10)}


def play(side: int, plan: Plan) -> Samples:
    """Simulate Hash and SPINE on a lattice with `side` zones per side."""
    found: dict[tuple[str, str], list[float]] = {}
    for attributes in (4, 2) if side == plan.places[-1] else (4,):
        cases = [topics(side, seed, 1000, 1000, attributes=attributes) for seed in range(plan.runs)]
        more = ", 2 attributes" if attributes == 2 else ""
        found |= play_systems({f"hash{more}": HASH, f"spine{more}": SPINE}, cases)
    return found


def verdicts(points: Points) -> list[Verdict]:
    """Judge the paper's claim that, with four attributes, Hash needs about as many messages as SPINE."""
    ours, theirs, with_two = (
        points.last(name, "messages") for name in ("hash", "spine", "hash, 2 attributes")
    )
    # Interpolate between two and four attributes to find where both protocols cost the same.
    even = 4 - 2 * (ours - theirs) / (ours - with_two)
    return [
        Verdict(
            "with four attributes the message overhead of Hash is similar to SPINE's",
            "Hash §IV.B, Fig. 5",
            f"total messages with {points.places} zones per side: {points.in_words('messages', 'hash', 'spine')}; "
            f"in the largest network, Hash needs {ours / theirs:.2f} times as many as SPINE",
            agreement(abs(ours / theirs - 1) < 0.1),
            "The claim agrees if the counts differ by less than a tenth. The two protocols need equally many "
            f"messages with an average of {even:.1f} attributes.",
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
