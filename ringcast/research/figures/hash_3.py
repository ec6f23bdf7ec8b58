"""Reproduces Hash Fig. 3: messages of subscriptions, by their number."""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import judge
from ringcast.research.figures.mesh_runs import HASH, SPINE, play_systems, topics
from ringcast.research.figures.result import Verdict

PLANS = {"quick": Plan((200, 1000), 3, 10), "full": Plan((200, 600, 1000), 10, 50)}


def play(count: int, plan: Plan) -> Samples:
    """Simulate Hash and SPINE with `count` subscriptions and no publications."""
    cases = [topics(plan.side, seed, count, 0) for seed in range(plan.runs)]
    return play_systems({"hash": HASH, "spine": SPINE}, cases)


def verdicts(points: Points) -> list[Verdict]:
    """Judge the claim that Hash needs fewer subscription messages than SPINE."""
    # The series "hash-copies" also counts the copies that Hash sends to a broker's neighbours.
    always_fewer = [points.always_less(name, "spine", "messages") for name in ("hash", "hash-copies")]
    ratio, ratio_with_copies = (
        points.last(name, "messages") / points.last("spine", "messages") for name in ("hash", "hash-copies")
    )
    return [
        judge(
            "compared with SPINE, Hash generates fewer subscription messages",
            "Hash §IV.B, Fig. 3",
            f"subscription messages for {points.places} subscriptions: "
            f"{points.in_words('messages', 'hash', 'spine')}; Hash needs {ratio:.2f} times as many as SPINE",
            always_fewer,
            "The claim agrees if Hash needs fewer messages even with the copies for a broker's neighbours. It "
            f"then needs {ratio_with_copies:.2f} times as many as SPINE. The copies take up to 4 "
            "messages per subscription, "
            "which reverses the order with fewer than 14 zones per side.",
        )
    ]


measure = Curves(
    axis="subscriptions",
    label="subscriptions",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="messages",
    unit="subscription messages",
).measure
