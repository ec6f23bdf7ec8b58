"""Reproduces Hash Fig. 6: how often a router compares a publication with its subscriptions, by the number of
publications.

In SPINE every router in the publisher's column does: the publisher's and those that get a PUB. In Hash it is the broker.
"""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import by_construction
from ringcast.research.figures.mesh_runs import HASH, SPINE, add, play, topics
from ringcast.research.figures.result import Verdict

PLANS = {"quick": Plan((200, 1000), 2, 10), "full": Plan((200, 600, 1000), 2, 50)}


def play_both(count: int, plan: Plan) -> Samples:
    """Count the matching operations of Hash and SPINE for 1,000 subscriptions and `count` publications."""
    cases = [topics(plan.side, seed, 1000, count) for seed in range(plan.runs)]
    by_hash, by_spine = (play(system, cases) for system in (HASH, SPINE))
    # Hash matches a publication once, at its broker. SPINE matches it at the publisher and at each receiver of a PUB.
    return {
        ("hash", "matchings"): by_hash["publications"],
        ("spine", "matchings"): add(by_spine["publications"], by_spine["travel.PUB.overlay"]),
    }


def verdicts(points: Points) -> list[Verdict]:
    """List the claim that Hash needs far fewer matching operations than SPINE, which is true by construction."""
    ratio = points.last("spine", "matchings") / points.last("hash", "matchings")
    return [
        by_construction(
            "Hash saves matching overhead dramatically",
            "Hash §IV.B, Fig. 6",
            f"matching operations for {points.places} publications: "
            f"{points.in_words('matchings', 'hash', 'spine')}; SPINE needs {ratio:.0f} times as many",
            "Hash's count is not measured, but follows from its rule of one broker per publication. SPINE matches at "
            "every router of a column. The brokers of popular topics do most of the matching; see hash-7.",
        )
    ]


measure = Curves(
    axis="publications",
    label="publications",
    plans=PLANS,
    play=play_both,
    verdicts=verdicts,
    metric="matchings",
    unit="comparisons of a publication with a router's subscriptions",
).measure
