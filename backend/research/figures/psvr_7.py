"""PSVR Fig. 7: how many more messages PSVR needs than trees, by size, density and number of subscribers.

The static kernels (`engine.kernels`) count on connected G(n, p) without faults; their counts equal those of the event
engine. T_D is a pruned breadth-first tree of the publisher, T_S one tree from a central node. Gain = 100·B/A - 100 for B
messages of PSVR and A of the tree, summed over the publications of one network (PSVR §5).
"""

from collections.abc import Callable
from itertools import product

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from backend.research.figures.drawing import draw_means
from backend.research.figures.parallel import map_calls
from backend.research.figures.result import Cell, FigureResult, Verdict, agreement, cell, overlap
from backend.research.plots import GREY, style_axes
from engine.kernels.studies import gains

SIZES = {"quick": (50, 100), "full": (20, 40, 60, 80, 100, 200)}
GRAPHS = {"quick": 300, "full": 2000}
DEGREES = (8, 16)
SUBSCRIBERS = (1, 2, 5, 10, 20, 40)
PUBLICATIONS = 10
WAYS = {"T_D": "tree_of_publisher", "T_S": "tree_of_root"}
SHORTCUTS = {"all-links": "psvr_all_links", "non-tree": "psvr_non_tree"}
COLOURS = {("T_D", "all-links"): "#0072B2", ("T_D", "non-tree"): "#56B4E9"}
COLOURS |= {("T_S", "all-links"): "#D55E00", ("T_S", "non-tree"): "#E69F00"}


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute all cells. `quick` takes seconds."""
    grid = [
        (n, degree, s)
        for n, degree, s in product(SIZES[scale], DEGREES, SUBSCRIBERS)
        if s < n and degree < n - 1
    ]
    cells: list[Cell] = []
    common = {
        "publications": PUBLICATIONS,
        "seeds": list(range(GRAPHS[scale])),
        "ways": [*WAYS.values(), *SHORTCUTS.values()],
    }
    calls = [{**common, "n": n, "mean_degree": float(degree), "subscribers": s} for n, degree, s in grid]
    results = map_calls(gains, calls, lambda done: on_progress(done / len(grid)))
    for (n, degree, s), columns in zip(grid, results, strict=True):
        wrong = sum(columns["duplicates"]) + sum(columns["missed"])
        if wrong:
            raise AssertionError(
                f"n={n}, degree {degree}, s={s}: {wrong} duplicates or misses on legitimate networks"
            )
        for (way, tree), (kind, psvr) in product(WAYS.items(), SHORTCUTS.items()):
            sample = [100 * b / a - 100 for a, b in zip(columns[tree], columns[psvr], strict=True)]
            axes: dict[str, float] = {"nodes": n, "degree": degree, "subscribers": s}
            cells.append(cell(f"over {way}, {kind}", axes, "gain_percent", sample))
    return FigureResult(cells, _verdicts(cells), _draw, (9.5, 4.6))


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    def worst(series: str, *, least: int) -> Cell:
        return max(
            (
                c
                for c in cells
                if c.series == series and c.axes["nodes"] <= 100 and c.axes["subscribers"] >= least
            ),
            key=lambda c: c.mean,
        )

    def text(c: Cell) -> str:
        n, degree, s = (int(c.axes[axis]) for axis in ("nodes", "degree", "subscribers"))
        return f"{c.mean:.1f} ± {c.half:.1f} % (n = {n}, degree {degree}, s = {s}; {c.n} networks)"

    printed, literal = worst("over T_D, non-tree", least=10), worst("over T_D, all-links", least=10)
    at = {(c.series, *c.axes.values()): c for c in cells}
    not_lower = [
        c
        for c in cells
        if c.series.startswith("over T_S")
        and c.mean >= at[c.series.replace("T_S", "T_D"), *c.axes.values()].mean
    ]
    by_density = [
        (c, at[c.series, c.axes["nodes"], DEGREES[1], c.axes["subscribers"]])
        for c in cells
        if (c.series, c.axes["degree"]) == ("over T_D, non-tree", DEGREES[0])
    ]
    apart = [(a, b) for a, b in by_density if not overlap(a, b)]
    rising = [(a, b) for a, b in apart if b.mean > a.mean]
    sparse = [
        c
        for c in cells
        if c.series == "over T_S, non-tree" and (c.axes["subscribers"], c.axes["degree"]) == (1, 8)
    ]
    denser = [(c, at[c.series, c.axes["nodes"], 16, 1]) for c in sparse]

    def not_falling(series: str) -> list[Cell]:
        return [
            c
            for c in cells
            if c.series == series and c.axes["subscribers"] == 40 and c.axes["nodes"] <= 100
            if c.mean >= at[c.series, c.axes["nodes"], c.axes["degree"], 10].mean
        ]

    against_t_d, against_t_s = (
        not_falling("over T_D, non-tree"),
        not_lower + not_falling("over T_S, non-tree"),
    )
    return [
        Verdict(
            "for n ≤ 100 and s ≥ 10 the overhead of PSVR over T_D is less than 8 %",
            "PSVR §5, Fig. 7",
            f"the overhead is at most {text(printed)} with the shortcuts of the paper's examples",
            agreement(printed.mean - printed.half < 8),
            ""
            if printed.mean < 8
            else "The claim agrees if the confidence interval extends below 8 %. The paper may have used other "
            "sizes and densities.",
        ),
        Verdict(
            "the overhead over T_D is also less than 8 % with every link as a shortcut (Definition 2)",
            "PSVR §5 with Def. 2",
            f"the overhead is at most {text(literal)}",
            agreement(literal.mean - literal.half < 8),
            "With this definition, tree links that skip a subtree also save messages.",
        ),
        Verdict(
            "the difference decreases with the number of subscribers",
            "PSVR §5",
            "the overhead decreases from 10 to 40 subscribers at every size and density"
            if not against_t_d
            else f"the overhead does not decrease at {text(against_t_d[0])}",
            agreement(not against_t_d),
        ),
        Verdict(
            "the difference decreases with increasing density",
            "PSVR §5",
            f"from degree {DEGREES[0]} to {DEGREES[1]}, in {len(by_density)} combinations of size and number of "
            f"subscribers, the overhead over T_D decreases significantly in {len(apart) - len(rising)} and "
            f"increases significantly in {len(rising)}",
            agreement(bool(apart) and not rising),
            "The claim agrees if the overhead decreases in at least one combination and increases in none."
            + "".join(
                f" For example, it increases from {text(a)} to {text(b)}."
                for a, b in sorted(rising, key=lambda x: x[0].mean - x[1].mean)[:1]
            ),
        ),
        Verdict(
            "the same trend, at a lower level, for T_S",
            "PSVR §5",
            "the overhead over T_S is lower than the overhead over T_D at every data point, and decreases from 10 "
            "to 40 subscribers"
            if not against_t_s
            else f"the trend does not hold at {text(against_t_s[0])}",
            agreement(not against_t_s),
        ),
        Verdict(
            "with increasing density there are more shortcuts, allowing for shorter routing paths",
            "PSVR §5",
            "overhead over T_S with one subscriber: "
            + "; ".join(f"{text(a)}, then {text(b)}" for a, b in denser[-1:]),
            agreement(all(b.mean < a.mean for a, b in denser)),
        ),
    ]


def _draw(figure: Figure, cells: list[Cell]) -> None:
    size = max(c.axes["nodes"] for c in cells if c.axes["nodes"] <= 100)
    panels = figure.subplots(1, len(DEGREES), sharey=True)
    for axes, degree in zip(panels, DEGREES, strict=True):
        _panel(axes, [c for c in cells if c.axes["nodes"] == size and c.axes["degree"] == degree])
        axes.set_title(f"{size:g} nodes, mean degree {degree}", loc="left", fontsize=11)
    panels[0].set_ylabel("additional messages relative to the tree (%)", color=GREY)


def _panel(axes: Axes, cells: list[Cell]) -> None:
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
