"""Compares T_D and PSVR with the optimum, a Steiner tree, on the networks and publications of PSVR Fig. 7.

All three count unicast messages, so a tree needs a message for each of its links. The paper does not say which parent a
node takes in T_D if several are equally near to the publisher. That tie-break decides how many links the paths share.
"""

import math
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from typing import cast

import networkx as nx
from matplotlib.axes import Axes

from engine.core.rng import Stream
from engine.kernels.studies import Columns, workload
from engine.networks.random_networks import Gnp
from engine.networks.steiner import MOST_SUBSCRIBERS, packed, steiner_tree
from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import all_of, judge, less
from ringcast.research.figures.result import Cell, Verdict, cell

SIZES = {"quick": (50,), "full": (20, 60, 100)}
GRAPHS = {"quick": 6, "full": 50}
OURS, SHARED = "smallest parent", "shared parents"  # the static kernels take the smallest parent

type Candidates = dict[int, list[int]]
"""For each node of a level, its neighbours one hop nearer to the publisher, in the order of a search with a queue."""


def _shared(candidates: Candidates, subscribers: set[int], _: Stream) -> Iterator[int]:
    """Yield few parents by a greedy set cover. Subscribers come first, because the tree contains them anyway."""
    while counts := Counter(u for parents in candidates.values() for u in parents):
        parent = min((u not in subscribers, -count, u) for u, count in counts.items())[-1]
        candidates = {v: parents for v, parents in candidates.items() if parent not in parents}
        yield parent


TIE_BREAKS: dict[str, Callable[[Candidates, set[int], Stream], Iterable[int]]] = {
    OURS: lambda candidates, *_: map(min, candidates.values()),
    "first parent found": lambda candidates, *_: (x[0] for x in candidates.values()),
    "random parent": lambda candidates, _, stream: (x[stream.below(len(x))] for x in candidates.values()),
    SHARED: _shared,
}
_STYLES = {
    f"T_D over optimum, {OURS}": ("#882255", "-"),
    "T_D over optimum, random parent": ("#882255", "--"),
    f"T_D over optimum, {SHARED}": ("#882255", ":"),
    "PSVR over optimum, all-links": ("#0072B2", "-"),
    "PSVR over optimum, non-tree": ("#56B4E9", "--"),
}


def links_of_trees(
    links: list[tuple[int, int]], subscribers: list[int], publishers: list[int], seed: int
) -> Counter[str]:
    """Sum the links of the `optimum` and of T_D with each tie-break over the publishers, and count `approximate` optima."""
    graph, packed_links, stream = nx.Graph(sorted(links)), packed(links), Stream(seed, "ties")
    sums = Counter[str]()
    for publisher in publishers:
        optimum = steiner_tree(packed_links, [publisher, *subscribers])
        assert optimum is not None  # only the standalone HTML file lacks NetworkX
        sums.update(optimum=optimum.size, approximate=int(not optimum.is_exact))
        search = nx.predecessor(graph, publisher, return_seen=True)
        nearer, hops = cast("tuple[Candidates, dict[int, int]]", search)
        for name, tie_break in TIE_BREAKS.items():
            parents = set[int]()
            for depth in range(max(hops[v] for v in subscribers), 0, -1):
                level = sorted(parents | {v for v in subscribers if hops[v] == depth})
                sums[name] += len(level)
                parents = set(tie_break({v: nearer[v] for v in level}, set(subscribers), stream))
    return sums


def cells_at(axes: dict[str, int], publications: int, graphs: int, kernels: Columns) -> Iterator[Cell]:
    """Yield the data points for the first `graphs` networks of a size, density and number of subscribers.

    `kernels` has the counts of `engine.kernels.studies.gains` on these networks, whose seeds count from 0.
    """
    n, rows = axes["nodes"], []
    for seed in range(graphs):
        network = Gnp(kind="gnp", n=n, mean_degree=axes["degree"]).build(seed, drawn=False)
        row = links_of_trees(list(network.links), *workload(n, axes["subscribers"], publications, seed), seed)
        if row[OURS] != kernels["tree_of_publisher"][seed]:
            raise AssertionError(f"{axes}, seed {seed}: T_D differs from that of the static kernels")
        row.update({"all-links": kernels["psvr_all_links"][seed], "non-tree": kernels["psvr_non_tree"][seed]})
        rows.append(row)
    ratios = {f"T_D over optimum, {x}": (x, "optimum") for x in TIE_BREAKS}
    ratios |= {f"PSVR over optimum, {x}": (x, "optimum") for x in ("all-links", "non-tree")}
    ratios |= {f"PSVR over T_D, {x}": ("all-links", x) for x in TIE_BREAKS}
    for series, (b, a) in ratios.items():
        yield cell(series, axes, "gain_percent", [100 * row[b] / row[a] - 100 for row in rows])
    shares = [100 * row["approximate"] / publications for row in rows]
    yield cell("optimum", axes, "approximate_percent", shares)


def verdict(cells: list[Cell], limit: float) -> Verdict:
    """Judge the claim that T_D comes close to the optimum. It may need up to `limit` per cent more messages."""
    is_exact = [c.mean == 0 for c in _series(cells, "optimum")]
    trees = {name: _series(cells, f"T_D over optimum, {name}") for name in TIE_BREAKS}
    outcomes = {
        # With an approximate optimum, the overhead is a lower bound, which can only refute the claim.
        name: [
            None if less(c, limit) and not exact else less(c, limit)
            for c, exact in zip(line, is_exact, strict=True)
        ]
        for name, line in trees.items()
    }
    size, degree = max(c.axes["nodes"] for c in trees[OURS]), min(c.axes["degree"] for c in trees[OURS])
    example = [
        c for c in cells if c.axes == {"nodes": size, "degree": degree, "subscribers": MOST_SUBSCRIBERS}
    ]

    def at(series: str) -> str:
        (c,) = _series(example, series)
        return f"{c.mean:.0f} ± {c.half:.0f} %"

    def by_tie_break(series: str) -> str:
        return ", ".join(at(f"{series}, {name}") for name in TIE_BREAKS)

    margin = min(max(c.mean - c.half for c in line) for line in trees.values())
    return judge(
        "separate trees (T_D) come close to the optimal structure, a Steiner tree",
        "PSVR §5",
        f"each list of four numbers is for these tie-breaks: {', '.join(TIE_BREAKS)}. "
        f"With n = {size}, degree {degree} and s = {MOST_SUBSCRIBERS}, T_D needs {by_tie_break('T_D over optimum')} more "
        f"messages than the optimum. There, PSVR needs {at('PSVR over optimum, all-links')} more than the optimum with the "
        f"shortcuts of Definition 2, and {at('PSVR over optimum, non-tree')} with those of the paper's examples. "
        f"With Definition 2, its overhead over T_D there is {by_tie_break('PSVR over T_D')}. "
        f"Of {len(is_exact)} data points, T_D is close to the optimum in "
        f"{', '.join(str(x.count(True)) for x in outcomes.values())}, and not close in "
        f"{', '.join(str(x.count(False)) for x in outcomes.values())}. "
        f"Each tie-break has a data point whose confidence interval lies above {math.floor(margin)} %. "
        f"The optimum is exact at {sum(is_exact)} data points",
        map(all_of, outcomes.values()),
        f"We take “close” to mean less than {limit} % more messages at every data point, because the same section calls "
        "that overhead of PSVR “surprisingly low”. We knew the rough size of the gap when we chose this criterion. "
        "Each tie-break between equally near parents is a setting. The other claims use the smallest parent, as PSVR's "
        "tree does. A search with a queue takes the first parent found. A greedy set cover finds shared parents: "
        "it favours the claim, because it knows the subscribers, but need not find the best shortest-path tree. "
        f"The data points have the first {trees[OURS][0].n} networks with "
        f"n = {', '.join(map(str, sorted({c.axes['nodes'] for c in trees[OURS]})))}, and count unicast messages. "
        f"The optimum is exact for up to {MOST_SUBSCRIBERS} subscribers, and if it needs no relay. Otherwise it is "
        "approximated, and the true overhead may be larger.",
        cause=f"A breadth-first tree shortens each path, but does not make the paths share links. With {size} nodes, "
        f"degree {degree} and {MOST_SUBSCRIBERS} subscribers, T_D needs {at(f'T_D over optimum, {OURS}')} more messages "
        f"than the optimum, and PSVR {at('PSVR over optimum, all-links')}. Ties that favour shared links reduce T_D's "
        f"overhead to {at(f'T_D over optimum, {SHARED}')}. T_D is optimal for one subscriber, and can come close "
        "in dense networks. The abstract's “close to optimal routing structure” rests on this claim.",
    )


def _series(cells: list[Cell], series: str) -> list[Cell]:
    return [c for c in cells if c.series == series]


def draw(axes: Axes, cells: list[Cell], degree: int) -> None:
    """Draw the overhead over the optimum by number of subscribers, for the largest size at which it was computed."""
    size = max(c.axes["nodes"] for c in _series(cells, "optimum"))
    shown = [c for c in cells if (c.axes["nodes"], c.axes["degree"]) == (size, degree)]
    for series, (colour, dashes) in _STYLES.items():
        line, label = _series(shown, series), series.replace("_", "").replace(" over optimum", "")
        x = [c.axes["subscribers"] for c in line]
        draw_means(axes, x, line, colour, linestyle=dashes, markersize=4, label=label)
    if bounds := [c.axes["subscribers"] for c in _series(shown, "optimum") if c.mean]:
        axes.axvspan(min(bounds) / 1.1, max(bounds) * 1.1, color="#EEEEEE", zorder=0, label="lower bounds")
    axes.set_title(f"{size} nodes, mean degree {degree}, relative to the optimum", loc="left", fontsize=11)
