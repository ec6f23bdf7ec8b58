"""Reproduces PSVR Fig. 7: how many more messages PSVR needs than trees, by size, density and number of subscribers.

The static kernels (`engine.kernels`) count on connected G(n, p) without faults; their counts equal those of the event
engine. T_D is a pruned breadth-first tree of the publisher, T_S one tree from a central node. Gain = 100·B/A - 100 for B
messages of PSVR and A of the tree, summed over the publications of one network (PSVR §5).

The paper's text does not state p, so the densities range from a mean degree of 8 to p = 0.9. It also has two kinds of
shortcuts: Definition 2 allows every link, but its examples use only links outside the tree.
"""

from collections.abc import Callable
from itertools import product

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from backend.research.figures.drawing import draw_means
from backend.research.figures.parallel import map_calls
from backend.research.figures.result import (
    Cell,
    FigureResult,
    Verdict,
    agreement_over,
    cell,
    overlap,
)
from backend.research.plots import GREY, style_axes
from engine.kernels.studies import gains

SIZES = {"quick": (50, 100), "full": (20, 40, 60, 80, 100, 200)}
GRAPHS = {"quick": 120, "full": 1000}
DEGREES = (8, 16)
DENSE = (0.3, 0.5, 0.7, 0.9)  # values of p, used where they give more neighbours than DEGREES
SUBSCRIBERS = (1, 2, 5, 10, 20, 40)
PLOTTED_SUBSCRIBERS = {
    2: "#009E73",
    10: "#CC79A7",
    40: "#555555",
}  # with their colours in the panel by density
PUBLICATIONS = 10
WAYS = {"T_D": "tree_of_publisher", "T_S": "tree_of_root"}
SHORTCUTS = {"all-links": "psvr_all_links", "non-tree": "psvr_non_tree"}
COLOURS = {("T_D", "all-links"): "#0072B2", ("T_D", "non-tree"): "#56B4E9"}
COLOURS |= {("T_S", "all-links"): "#D55E00", ("T_S", "non-tree"): "#E69F00"}


def _degrees(n: int) -> list[int]:
    """Return the mean degrees to measure for `n` nodes."""
    dense = (round(p * (n - 1)) for p in DENSE)
    return [*DEGREES, *(degree for degree in dense if degree > DEGREES[-1])]


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute PSVR's extra messages over two kinds of tree for each size, density and number of subscribers.

    T_D is a tree rooted at the publisher, and T_S the single spanning tree. The scale `quick` takes seconds.
    """
    grid = [
        (n, degree, subscribers)
        for n in SIZES[scale]
        for degree in _degrees(n)
        for subscribers in SUBSCRIBERS
        if subscribers < n
    ]
    cells: list[Cell] = []
    common = {
        "publications": PUBLICATIONS,
        "seeds": list(range(GRAPHS[scale])),
        "ways": [*WAYS.values(), *SHORTCUTS.values()],
    }
    calls = [
        {**common, "n": n, "mean_degree": float(degree), "subscribers": subscribers}
        for n, degree, subscribers in grid
    ]
    results = map_calls(gains, calls, lambda done: on_progress(done / len(grid)))
    for (n, degree, subscribers), columns in zip(grid, results, strict=True):
        violations = sum(columns["duplicates"]) + sum(columns["missed"])
        if violations:
            raise AssertionError(
                f"n={n}, degree {degree}, s={subscribers}: {violations} duplicates or misses on legitimate networks"
            )
        for (tree_name, tree_column), (kind, psvr_column) in product(WAYS.items(), SHORTCUTS.items()):
            sample = [
                100 * psvr_messages / tree_messages - 100
                for tree_messages, psvr_messages in zip(
                    columns[tree_column], columns[psvr_column], strict=True
                )
            ]
            axes: dict[str, float] = {"nodes": n, "degree": degree, "subscribers": subscribers}
            cells.append(cell(f"over {tree_name}, {kind}", axes, "gain_percent", sample))
    return FigureResult(cells, _verdicts(cells), _draw, (12.0, 4.6))


def _text(c: Cell) -> str:
    """Format a data point with its confidence interval and its parameters."""
    n, degree, s = (int(c.axes[axis]) for axis in ("nodes", "degree", "subscribers"))
    return f"{c.mean:.1f} ± {c.half:.1f} % (n = {n}, degree {degree}, s = {s})"


def _by_density(cells: list[Cell], series: str, n: int, s: int) -> list[Cell]:
    """Return the data points of a series over all densities, for `n` nodes and `s` subscribers."""
    return [c for c in cells if (c.series, c.axes["nodes"], c.axes["subscribers"]) == (series, n, s)]


def _largest_size(cells: list[Cell]) -> int:
    """Return the largest measured network size up to 100 nodes, the range for which the paper claims under 8 % overhead."""
    return int(max(c.axes["nodes"] for c in cells if c.axes["nodes"] <= 100))


def _not_falling(cells: list[Cell], series: str) -> list[Cell]:
    """The points with 10 subscribers from which the overhead does not fall to the point with 40."""
    by_coordinates = {tuple(c.axes.values()): c for c in cells if c.series == series}
    return [
        by_coordinates[n, degree, 10]
        for (n, degree, s), c in by_coordinates.items()
        if s == 40 and c.mean >= by_coordinates[n, degree, 10].mean
    ]


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the paper's claims about PSVR's extra messages over per-publisher trees (T_D) and a single tree (T_S)."""
    in_paper_range = [c for c in cells if c.axes["nodes"] <= 100 and c.axes["subscribers"] >= 10]
    # The worst overhead with every link as a shortcut (the paper's Definition 2), and with only links outside the tree.
    worst_all_links, worst_non_tree = (
        max((c for c in in_paper_range if c.series == f"over T_D, {kind}"), key=lambda c: c.mean)
        for kind in SHORTCUTS
    )
    not_falling = [_not_falling(in_paper_range, f"over T_D, {kind}") for kind in SHORTCUTS]
    counterexamples = [c for of_kind in not_falling for c in of_kind]
    # For each kind of shortcuts and each size, the overhead with a single subscriber, by density.
    sizes = dict.fromkeys(c.axes["nodes"] for c in cells)
    one_subscriber = [[_by_density(cells, f"over T_S, {kind}", n, 1) for n in sizes] for kind in SHORTCUTS]
    sparsest, *_, densest = one_subscriber[-1][-1]
    return [
        Verdict(
            "for n ≤ 100 and s ≥ 10 the overhead of PSVR over T_D is less than 8 %",
            "PSVR §5, Fig. 7",
            f"the overhead is at most {_text(worst_all_links)} with the shortcuts of Definition 2, and at most "
            f"{_text(worst_non_tree)} with the shortcuts of the paper's examples",
            agreement_over(c.mean < 8 for c in (worst_all_links, worst_non_tree)),
            f"The claim holds if every mean is below 8 %. Each mean is taken over {worst_all_links.n} networks.",
            cause="The paper has two kinds of shortcuts, and does not say which kind it evaluated. By Definition 2, a "
            "tree link that skips a subtree is a shortcut too. The example in Fig. 4 does not use such links.",
        ),
        Verdict(
            "the difference decreases with the number of subscribers",
            "PSVR §5",
            "the overhead decreases from 10 to 40 subscribers at every size and density, with both kinds of shortcuts"
            if not counterexamples
            else f"the overhead does not decrease from {_text(counterexamples[0])}",
            agreement_over(not of_kind for of_kind in not_falling),
            "The test covers the paper's range, n ≤ 100 and s ≥ 10. In the densest networks the overhead is smallest "
            "with one subscriber, which most publishers reach directly.",
        ),
        _density(cells),
        _single_tree(cells, in_paper_range),
        Verdict(
            "with increasing density there are more shortcuts, allowing for shorter routing paths",
            "PSVR §5",
            f"overhead over T_S with one subscriber: from {_text(sparsest)} to {_text(densest)}",
            agreement_over(all(b.mean < a.mean for a, *_, b in rows) for rows in one_subscriber),
        ),
    ]


def _single_tree(cells: list[Cell], covered: list[Cell]) -> Verdict:
    """Judge the claim that PSVR's overhead over the single tree T_S is lower than over per-publisher trees T_D.

    The overhead must also fall with more subscribers. `covered` holds the data points in the paper's range.
    """
    by_coordinates = {(c.series, *c.axes.values()): c for c in cells}
    is_lower = all(
        c.mean < by_coordinates[c.series.replace("T_S", "T_D"), *c.axes.values()].mean
        for c in cells
        if c.series.startswith("over T_S")
    )
    # Count the combinations of size and density, and for each kind of shortcut the combinations in which the overhead
    # falls from 10 to 40 subscribers.
    combinations = sum(c.axes["subscribers"] == 40 for c in covered if c.series == "over T_S, non-tree")
    falling = {kind: combinations - len(_not_falling(covered, f"over T_S, {kind}")) for kind in SHORTCUTS}
    return Verdict(
        "the same trend, at a lower level, for T_S",
        "PSVR §5",
        f"the overhead over T_S is {'' if is_lower else 'not '}lower than the overhead over T_D at every data point. "
        f"Of {combinations} combinations of size and density, it decreases from 10 to 40 subscribers in "
        f"{falling['non-tree']} with the shortcuts of the paper's examples, and in {falling['all-links']} with the "
        "shortcuts of Definition 2",
        agreement_over(is_lower and count == combinations for count in falling.values()),
        "The claim holds for a kind of shortcuts if, at every size and density, the overhead is lower than that over "
        "T_D, and decreases from 10 to 40 subscribers. The overhead has a sign, as in the paper's formula "
        "“100B/A - 100”.",
        cause="With enough shortcuts, PSVR needs fewer messages than T_S. That advantage shrinks as "
        "more nodes subscribe, so the overhead rises towards zero.",
    )


def _density(cells: list[Cell]) -> Verdict:
    """Judge the claim that PSVR's overhead over per-publisher trees (T_D) decreases with increasing density."""
    # For each kind of shortcuts, the numbers of subscribers with which the claim fails at some size.
    failing = {kind: set[int]() for kind in SHORTCUTS}
    for kind, (n, s) in product(SHORTCUTS, {(c.axes["nodes"], c.axes["subscribers"]) for c in cells}):
        sparse, *_, dense = _by_density(cells, f"over T_D, {kind}", n, s)
        if dense.mean >= sparse.mean or overlap(sparse, dense):
            failing[kind].add(s)
    size = _largest_size(cells)
    all_links, non_tree = (", ".join(map(str, sorted(x))) or "none" for x in failing.values())
    rows = {s: _by_density(cells, "over T_D, all-links", size, s) for s in PLOTTED_SUBSCRIBERS}
    return Verdict(
        "the difference decreases with increasing density",
        "PSVR §5",
        f"the claim fails for s = {all_links} with the shortcuts of Definition 2, and for s = {non_tree} with the "
        "shortcuts of the paper's examples. "
        f"Overhead over T_D with Definition 2 and n = {size}, at degree "
        f"{', '.join(map(str, _degrees(size)))}: "
        + "; ".join(f"{', '.join(f'{c.mean:.1f}' for c in row)} % with s = {s}" for s, row in rows.items()),
        agreement_over(not subscribers for subscribers in failing.values()),
        "The paper uses “connected graphs G(n, p)”, and does not state p. The claim holds for a kind of shortcuts if "
        f"the overhead is significantly lower at p = {DENSE[-1]:g} than at degree {DEGREES[0]}, for every size and "
        "number of subscribers. It may rise in between, so the test is lenient.",
        cause="With few subscribers the overhead falls steeply. With more subscribers it is small, and "
        "peaks at a medium or high density.",
    )


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw PSVR's overhead by number of subscribers for each mean degree, and by link probability in a last panel."""
    size = _largest_size(cells)
    *panels, density_panel = figure.subplots(1, len(DEGREES) + 1, sharey=True)
    for axes, degree in zip(panels, DEGREES, strict=True):
        _panel(axes, [c for c in cells if c.axes["nodes"] == size and c.axes["degree"] == degree])
        axes.set_title(f"{size} nodes, mean degree {degree}", loc="left", fontsize=11)
    panels[0].set_ylabel("additional messages relative to the tree (%)", color=GREY)
    for (subscribers, colour), kind in product(PLOTTED_SUBSCRIBERS.items(), SHORTCUTS):
        line = _by_density(cells, f"over T_D, {kind}", size, subscribers)
        # In G(n, p), the link probability p is the mean degree divided by n - 1.
        x, dashes = [c.axes["degree"] / (size - 1) for c in line], "-" if kind == "all-links" else "--"
        draw_means(
            density_panel,
            x,
            line,
            colour,
            linestyle=dashes,
            markersize=4,
            label=f"{subscribers} subscribers, {kind}",
        )
    density_panel.axhline(0, color="#999999", linewidth=1)
    density_panel.set(xlabel="link probability p")
    density_panel.set_title(f"{size} nodes, relative to TD", loc="left", fontsize=11)
    style_axes(density_panel)
    density_panel.legend(frameon=False, fontsize=9)


def _panel(axes: Axes, cells: list[Cell]) -> None:
    """Draw the overhead of PSVR over both trees, by number of subscribers."""
    axes.axhline(0, color="#999999", linewidth=1)
    for (way, kind), colour in COLOURS.items():
        line = [c for c in cells if c.series == f"over {way}, {kind}"]
        x, dashes = [c.axes["subscribers"] for c in line], "-" if kind == "all-links" else "--"
        label = f"{way.replace('_', '')}, {kind}"
        draw_means(axes, x, line, colour, linestyle=dashes, markersize=4, label=label)
    axes.set(xscale="log", xlabel="subscribers")
    axes.set_xticks(SUBSCRIBERS, [str(s) for s in SUBSCRIBERS])
    style_axes(axes)
    axes.legend(frameon=False, fontsize=9)
