"""Reproduces Hash Fig. 4: messages that publications take to their subscribers, by the number of publications.

The paper's publications match one subscription each. At the right end there are more matches, which decide about Fig. 2.
"""

from itertools import pairwise

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, judge, within
from ringcast.research.figures.mesh_runs import HASH, SPINE, play_systems, topics
from ringcast.research.figures.result import OPEN, Verdict, finding

PLANS = {"quick": Plan((200, 1000), 2, 10), "full": Plan((200, 600, 1000), 5, 50)}
MATCHES = (2, 3, 4)


def play(count: int, plan: Plan) -> Samples:
    """Simulate Hash and SPINE with 1,000 subscriptions and `count` publications, and return their message counts.

    Each publication matches one subscription. At the largest `count`, further series have several matches.
    """
    samples: dict[tuple[str, str], list[float]] = {}
    for matches in (1, *MATCHES) if count == plan.places[-1] else (1,):
        cases = [topics(plan.side, seed, 1000, count, matches=matches) for seed in range(plan.runs)]
        suffix = f", {matches} matches" if matches > 1 else ""
        samples |= play_systems({f"hash{suffix}": HASH, f"spine{suffix}": SPINE}, cases)
    return samples


def verdicts(points: Points) -> list[Verdict]:
    """Judge whether Hash and SPINE need equally many publication messages, and how their totals depend on the matches."""
    ratio = points.last("hash", "publishing") / points.last("spine", "publishing")
    # Map the number of matches per publication to the total messages of [Hash, SPINE].
    totals = {
        matches: [points.last(f"{name}{suffix}", "messages") for name in ("hash", "spine")]
        for matches, suffix in {1: "", **{matches: f", {matches} matches" for matches in MATCHES}}.items()
    }
    matches_won_by_hash = [
        matches for matches, (hash_total, spine_total) in totals.items() if hash_total < spine_total
    ]
    return [
        judge(
            "the notification messages of Hash and SPINE are similar",
            "Hash §IV.B, Fig. 4",
            f"publication messages for {points.places} publications: "
            f"{points.in_words('publishing', 'hash', 'spine')}; Hash needs {ratio:.2f} times as many as SPINE",
            [all_of(within(x, 0.9, 1.1) for x in points.ratio_estimates("hash", "spine", "publishing"))],
            "The claim agrees if the counts differ by less than a tenth at every data point. They include the route "
            "to the broker in Hash, and the route along the column in SPINE.",
        ),
        Verdict(
            "Hash's lead over SPINE shrinks with every further subscription that matches a publication",
            "a limit of Hash §IV.B, Fig. 2, where each publication has one match",
            f"total messages of Hash and SPINE for 1,000 subscriptions and {points.x[-1]:,g} publications, by "
            "matches per publication: "
            + "; ".join(
                f"{hash_total:,.0f} and {spine_total:,.0f} with {matches}"
                for matches, (hash_total, spine_total) in totals.items()
            ),
            finding(
                all(
                    a < b
                    for a, b in pairwise(
                        hash_total / spine_total for hash_total, spine_total in totals.values()
                    )
                )
            ),
            "The finding holds if Hash's count, divided by SPINE's, rises with every match. Further subscribers "
            "lengthen Hash's notification tree along both axes, whereas SPINE has already paid for the whole column. "
            + (
                f"Hash has the lower mean with up to {max(matches_won_by_hash)} matches per publication."
                if matches_won_by_hash
                else "Hash has the lower mean with none of these numbers of matches."
            ),
            whose="own",
            cause=OPEN,
        ),
    ]


measure = Curves(
    axis="publications",
    label="publications",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="publishing",
    unit="publication messages",
).measure
