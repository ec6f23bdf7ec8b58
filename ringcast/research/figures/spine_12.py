"""Reproduces SPINE Fig. 12: messages from router to router for publications of nine characters, by their number.

The paper computes SF's tree in advance and its text does not say which. `sf` has a breadth-first tree, `sf, shortest tree`
the minimum spanning tree by distance.
"""

from ringcast.research.figures.curves import Curves, Plan, Points, Samples
from ringcast.research.figures.evidence import all_of, judge, less
from ringcast.research.figures.mesh_runs import Case
from ringcast.research.figures.result import Verdict
from ringcast.research.figures.scattered import SYSTEMS, costs, requests, shortest_tree

PLANS = {"quick": Plan((10, 130), 4), "full": Plan((10, 50, 90, 130), 20)}


def publish(publications: int, length: int, runs: int) -> Samples:
    """Count the messages for publications of `length` characters, with 45 subscribers of ten subscriptions each."""
    cases = [requests(seed, 10, publications, length=length) for seed in range(runs)]
    on_tree = [Case(shortest_tree(seed), case.events) for seed, case in enumerate(cases)]
    counts = costs(SYSTEMS, cases, "publication")
    return counts | costs({"sf, shortest tree": SYSTEMS["sf"]}, on_tree, "publication")


def compare(points: Points, figure: str, what: str) -> list[Verdict]:
    """Judge the claims that SPINE costs about as much as subscription forwarding (SF), and the protocol RB more.

    `figure` is "Fig. 12" or "Fig. 13", and `what` names the quantity on its x axis. The metric "underlay" counts hops.
    """
    trees = {"a breadth-first tree": "sf", "the shortest tree": "sf, shortest tree"}
    spine_over_sf = {tree: points.ratios("spine", name, "underlay") for tree, name in trees.items()}
    by_tree = ", and ".join(
        f"{min(x):.2f} to {max(x):.2f} times as many as SF with {tree}" for tree, x in spine_over_sf.items()
    )
    rb_over_spine = points.ratios("rb", "spine", "underlay")
    is_larger = [less(1.5, x) for x in points.ratio_estimates("rb", "spine", "underlay")]
    holds_at = ", ".join(f"{x:g}" for x, holds in zip(points.x, is_larger, strict=True) if holds)
    # RB's messages per unit of x, at the first and at the last data point.
    first, last = (points.line("rb", "underlay")[k].mean / points.x[k] for k in (0, -1))
    return [
        judge(
            "SPINE achieves similar performance to subscription forwarding",
            f"SPINE §4.1.2, {figure}",
            f"messages from router to router with {points.places} {what}: "
            + points.in_words("underlay", "sf", "sf, shortest tree", "spine", "rb"),
            (
                all_of(less(x, 1.33) for x in points.ratio_estimates("spine", name, "underlay"))
                for name in trees.values()
            ),
            "The claim holds for a tree if SPINE needs less than 1.33 times as many messages as SF at every data "
            "point. There is no lower bound, because §6 explains “similar performance” as “a small overhead "
            f"regarding the number of underlay messages”. SPINE needs {by_tree}.",
            cause="The paper's text does not say which tree SF uses, only that it is “a spanning tree considering the "
            "topology of the WMN” (§4.1.1).",
        ),
        judge(
            "the overhead of RB is significantly larger",
            f"SPINE §4.1.2, {figure}",
            f"RB needs {', '.join(f'{x:.2f}' for x in rb_over_spine)} times as many messages as "
            f"SPINE with {points.places} {what}",
            [all_of(is_larger)],
            "The claim agrees if RB needs more than 1.5 times as many messages at every data point. RB sends a "
            "publication to one peer per character, and from there separately to each subscriber.",
            cause=f"RB's cost is proportional to the {what}: {first:,.0f} messages for each at the first data point, "
            f"and {last:,.0f} at the last. SPINE pays for a whole column even if few subscriptions match. The claim "
            f"holds at the data points with {holds_at or 'no'} {what}. In §2 the paper itself expects RB to degrade only "
            "“if events need to be matched over multiple attributes”.",
        ),
    ]


measure = Curves(
    axis="publications",
    label="publications",
    plans=PLANS,
    play=lambda publications, plan: publish(publications, 9, plan.runs),
    verdicts=lambda points: compare(points, "Fig. 12", "publications"),
    metric="underlay",
    unit="messages from router to router",
).measure
