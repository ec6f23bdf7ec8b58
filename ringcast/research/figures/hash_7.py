"""Reproduces Hash Fig. 7: the subscriptions stored at the average and at the busiest router, by their total number.

The paper's topics are equally popular. Popular ones load their broker: with `skewed topics`, the k-th is chosen in
proportion to 1/k.
"""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import by_construction
from ringcast.research.figures.mesh_runs import HASH, SPINE, play, topics
from ringcast.research.figures.result import OPEN, Verdict, finding

PLANS = {"quick": Plan((200, 1000), 2, 10), "full": Plan((200, 600, 1000), 3, 50)}


def play_both(count: int, plan: Plan) -> Samples:
    """Simulate Hash and SPINE with `count` subscriptions, and return how many subscriptions their routers store.

    The metric "kept" is the mean over all routers, and "most_kept" the maximum. At the largest `count`, further series
    have topics of unequal popularity.
    """
    samples: dict[tuple[str, str], list[float]] = {}
    for skewed in (False, True) if count == plan.places[-1] else (False,):
        suffix = ", skewed topics" if skewed else ""
        cases = [topics(plan.side, seed, count, 0, skewed=skewed) for seed in range(plan.runs)]
        for name, system in (("hash", HASH), ("spine", SPINE)):
            columns = play(system, cases)
            # In SPINE the subscriber's own router matches, too.
            local_subscriptions = count / plan.side**2 if system is SPINE else 0.0
            samples[name + suffix, "kept"] = [x + local_subscriptions for x in columns["records.mean"]]
            samples[name + suffix, "most_kept"] = list(columns["records.most"])
    return samples


def verdicts(points: Points) -> list[Verdict]:
    """Judge the claims about the subscriptions stored at the average and at the busiest router."""
    # "kept" is the mean number of subscriptions at a router, and "most_kept" the number at the busiest router.
    ratio = points.last("spine", "kept") / points.last("hash", "kept")
    busiest = [points.last(f"{name}, skewed topics", "most_kept") for name in ("hash", "spine")]
    return [
        by_construction(
            "Hash uses much less memory than SPINE",
            "Hash §IV.B, Fig. 7",
            f"mean number of subscriptions that a router stores, with {points.places} subscriptions in total: "
            f"{points.in_words('kept', 'hash', 'spine')}; SPINE stores {ratio:.1f} times as many",
            "Hash stores a subscription at its broker and at up to four neighbours, and SPINE stores it at every router "
            "of a row.",
        ),
        Verdict(
            "when topics are not equally popular, the busiest router stores more subscriptions in Hash than in SPINE",
            "a limit of Hash §IV.A, whose topics are randomly generated strings",
            f"the busiest router stores {busiest[0]:.0f} subscriptions in Hash and {busiest[1]:.0f} in SPINE, out of "
            f"{points.x[-1]:,g}",
            finding(busiest[0] > busiest[1]),
            "The k-th topic is chosen in proportion to 1/k, so the first topic has about "
            f"{points.x[-1] / sum(1 / (k + 1) for k in range(points.x[-1])):.0f} subscriptions, and one broker stores "
            "them all. With equally popular topics, the numbers for Hash and SPINE are "
            + " and ".join(f"{points.last(name, 'most_kept'):.0f}" for name in ("hash", "spine"))
            + ".",
            whose="own",
            cause=OPEN,
        ),
    ]


measure = Curves(
    axis="subscriptions",
    label="subscriptions",
    plans=PLANS,
    play=play_both,
    verdicts=verdicts,
    metric="kept",
    unit="subscriptions at a router",
).measure
