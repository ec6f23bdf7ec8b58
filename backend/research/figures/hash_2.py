"""Hash Fig. 2: messages of 1,000 subscriptions and 1,000 publications, by the number of zones."""

from backend.research.figures.curves import Curves, Plan, Points, Samples
from backend.research.figures.mesh_runs import HASH, SB, SPINE, play_systems, topics
from backend.research.figures.result import Verdict, agreement

PLANS = {"quick": Plan((10, 20), 3), "full": Plan((10, 20, 30, 40, 50, 60), 10)}
SYSTEMS = {"hash": HASH, "spine": SPINE, "sb": SB}


def play(side: int, plan: Plan) -> Samples:
    """All systems on a lattice with so many zones a side."""
    return play_systems(SYSTEMS, [topics(side, seed, 1000, 1000) for seed in range(plan.runs)])


def verdicts(points: Points) -> list[Verdict]:
    """What the paper says about the order of the systems."""
    flooded = points.last("sb", "subscribing") - points.last("hash", "subscribing")
    even = flooded / (points.last("hash", "publishing") - points.last("sb", "publishing"))
    copied = points.where_less("hash-copies", "spine", "messages")
    return [
        Verdict(
            "the SB approach generates the highest message overhead",
            "Hash §IV.B, Fig. 2",
            f"messages with {points.places} zones a side: "
            + points.in_words("messages", "hash", "hash-copies", "spine", "sb"),
            agreement(
                all(
                    points.where_less(name, "sb", "messages") == points.x for name in ("hash-copies", "spine")
                )
            ),
            f"Hash would need more with over {even:.0f} publications a subscription and {points.x[-1]:g} zones a side: SB "
            "floods only subscriptions",
        ),
        Verdict(
            "the Hash approach creates the lowest overhead of the three",
            "Hash §IV.B, Fig. 2",
            "lower than SPINE's in every network"
            if points.where_less("hash", "spine", "messages") == points.x
            else "not in every network",
            agreement(points.where_less("hash", "spine", "messages") == points.x),
            "without the copies that Hash makes for a broker's neighbours; with them "
            + (f"from {copied[0]:g} zones a side on" if copied else "in none of these networks")
            + ". One subscription matches each publication: see hash-4 for more",
        ),
    ]


measure = Curves(
    axis="zones_per_side",
    label="zones a side",
    plans=PLANS,
    play=play,
    verdicts=verdicts,
    metric="messages",
    unit="messages",
    scale="log",
).measure
