"""Reproduces Hash Fig. 2: messages of 1,000 subscriptions and 1,000 publications, by the number of zones."""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, judge
from ringcast.research.figures.mesh_runs import HASH, SB, SPINE, play_systems, topics
from ringcast.research.figures.result import Verdict

PLANS = {"quick": Plan((10, 20), 3), "full": Plan((10, 20, 30, 40, 50, 60), 10)}
SYSTEMS = {"hash": HASH, "spine": SPINE, "sb": SB}


def play(side: int, plan: Plan) -> Samples:
    """Simulate all protocols on a lattice with `side` zones per side."""
    return play_systems(SYSTEMS, [topics(side, seed, 1000, 1000) for seed in range(plan.runs)])


def verdicts(points: Points) -> list[Verdict]:
    """Judge the Hash paper's claims that the protocol SB needs the most messages, and Hash the fewest.

    The series "hash-copies" also counts the copies that Hash sends to a broker's neighbours.
    """
    # The break-even ratio of publications to subscriptions: SB pays more to subscribe, and Hash to publish.
    extra_subscribing = points.last("sb", "subscribing") - points.last("hash", "subscribing")
    break_even = extra_subscribing / (points.last("hash", "publishing") - points.last("sb", "publishing"))
    sides_won_with_copies = points.where_less("hash-copies", "spine", "messages")
    return [
        judge(
            "the SB approach generates the highest message overhead",
            "Hash §IV.B, Fig. 2",
            f"total messages with {points.places} zones per side: "
            + points.in_words("messages", "hash", "hash-copies", "spine", "sb"),
            (
                all_of(points.always_less(name, "sb", "messages") for name in (counted, "spine"))
                for counted in ("hash", "hash-copies")
            ),
            f"SB floods only subscriptions. Hash would need more messages than SB with over {break_even:.0f} "
            f"publications per subscription and {points.x[-1]:g} zones per side.",
        ),
        judge(
            "the Hash approach creates the lowest overhead of the three",
            "Hash §IV.B, Fig. 2",
            "Hash needs fewer messages than SPINE in every network"
            if points.where_less("hash", "spine", "messages") == points.x
            else "Hash does not need fewer messages than SPINE in every network",
            (
                all_of(points.always_less(counted, name, "messages") for name in ("spine", "sb"))
                for counted in ("hash", "hash-copies")
            ),
            "This excludes the copies that Hash sends to a broker's neighbours. With these copies, the claim holds "
            + (
                f"for {sides_won_with_copies[0]:g} or more zones per side"
                if sides_won_with_copies
                else "in none of these networks"
            )
            + ". Each publication matches one subscription; hash-4 has results for several matches.",
            cause="The paper's text does not say whether it counts the copies that a broker sends to its neighbours. They "
            "cost up to 4 messages per subscription, which outweighs Hash's lead in the smallest networks.",
        ),
    ]


measure = Curves(
    axis="zones_per_side",
    label="zones per side",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="messages",
    unit="messages",
    scale="log",
).measure
