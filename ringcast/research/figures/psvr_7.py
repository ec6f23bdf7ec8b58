"""Reproduces PSVR Fig. 7: how many more messages PSVR needs than trees, by size, density and number of subscribers.

The static kernels (`engine.kernels`) count on connected G(n, p) without faults; their counts equal those of the event
engine. T_D is a pruned breadth-first tree of the publisher, T_S one tree from a central node. Gain = 100·B/A - 100 for B
messages of PSVR and A of the tree, summed over the publications of one network (PSVR §5).

The paper's text does not state p, so the densities range from a mean degree of 8 to p = 0.9, and the end of that range
is a setting. So is the largest size, because the text names sizes only in an example. We read the paper's shortcuts in
two ways: §3 introduces them as links outside the ring, as in its examples, but Definition 2 also allows tree links.
"""

from collections.abc import Callable
from itertools import product

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from engine.kernels.studies import gains
from ringcast.research.figures import psvr_7_optimum as optimum
from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import Outcome, Value, all_of, falls, judge, less, magnitude
from ringcast.research.figures.parallel import map_calls
from ringcast.research.figures.result import Cell, FigureResult, Verdict, cell
from ringcast.research.plots import GREY, style_axes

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
_KINDS = {"all-links": "the shortcuts of Definition 2", "non-tree": "the shortcuts of the paper's examples"}
_LIMIT, _LIMIT_FROM = 8, 10  # the paper's example: an overhead below 8 % with at least 10 subscribers
_RANGE_ENDS = (0.2, *DENSE)  # values of p
_SIZE_ENDS = (100, 200)  # the largest size in the paper's example, and the largest measured size
_DENSITIES = (
    f"Each range of densities is a setting. It begins at degree {DEGREES[0]}, and ends at p = "
    f"{', '.join(map(str, _RANGE_ENDS[:-1]))} or {_RANGE_ENDS[-1]}."
)
_RANGES = (
    f"{_DENSITIES} The range of sizes is a setting too, and ends at n = {' or '.join(map(str, _SIZE_ENDS))}."
)
_SIZE = (11.0, 9.6)
_KERNELS_SHARE = 0.2  # of the time; the optimum takes the rest


def _degrees(n: int) -> list[int]:
    """Return the mean degrees to measure for `n` nodes."""
    dense = (round(p * (n - 1)) for p in DENSE)
    return [*DEGREES, *(degree for degree in dense if degree > DEGREES[-1])]


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute PSVR's extra messages over two kinds of tree for each size, density and number of subscribers.

    T_D is a tree rooted at the publisher, and T_S the single spanning tree. Both PSVR and T_D are also compared with
    the optimum, on fewer networks. The scale `quick` takes seconds, and `full` about six minutes.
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
    results = map_calls(gains, calls, lambda done: on_progress(_KERNELS_SHARE * done / len(grid)))
    for done, ((n, degree, subscribers), columns) in enumerate(zip(grid, results, strict=True)):
        on_progress(_KERNELS_SHARE + (1 - _KERNELS_SHARE) * done / len(grid))
        axes = {"nodes": n, "degree": degree, "subscribers": subscribers}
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
            cells.append(cell(f"over {tree_name}, {kind}", axes, "gain_percent", sample))
        if n in optimum.SIZES[scale]:
            cells += optimum.cells_at(axes, PUBLICATIONS, optimum.GRAPHS[scale], columns)
    return FigureResult(cells, _verdicts(cells), _draw, _SIZE)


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


def _lines(cells: list[Cell], series: str, axis: str) -> list[list[Cell]]:
    """Return the lines of a series along the axis "degree" or "subscribers": a line for each value of the other axes."""
    lines: dict[tuple[float, ...], list[Cell]] = {}
    for c in cells:
        if c.series == series:
            lines.setdefault(tuple(x for name, x in c.axes.items() if name != axis), []).append(c)
    return [line for line in lines.values() if len(line) > 1]


def _ranges(cells: list[Cell]) -> dict[tuple[int, float], list[Cell]]:
    """Return the data points of each range of sizes and densities, by the n and p at its end.

    A range needs at least two densities. The last range has all data points.
    """
    largest = max(c.axes["nodes"] for c in cells)
    ranges = {
        (n, p): [
            c
            for c in cells
            if c.axes["nodes"] <= n and round(c.axes["degree"] / (c.axes["nodes"] - 1), 1) <= p
        ]
        for n, p in product((min(end, largest) for end in _SIZE_ENDS), _RANGE_ENDS)
    }
    return {ends: part for ends, part in ranges.items() if len({c.axes["degree"] for c in part}) > 1}


def _in_example(cells: list[Cell]) -> list[Cell]:
    """Return the data points that the paper's example covers: up to 100 nodes, and at least 10 subscribers."""
    return [c for c in cells if c.axes["nodes"] <= 100 and c.axes["subscribers"] >= _LIMIT_FROM]


def _pairs(cells: list[Cell], kind: str) -> list[tuple[Cell, Cell]]:
    """Return the overhead over T_S and the overhead over T_D at each data point, for one reading of shortcuts."""
    single, separate = ([c for c in cells if c.series == f"over {x}, {kind}"] for x in ("T_S", "T_D"))
    return list(zip(single, separate, strict=True))


def _settings(cells: list[Cell], tree: str, axis: str) -> list[Outcome]:
    """Return for each range and each reading of shortcuts whether all lines of `_trend` fall."""
    return [all_of(x) for part in _ranges(cells).values() for x in _trend(part, tree, axis).values()]


def _by_range(cells: list[Cell], axis: str) -> str:
    """Say for each range of sizes and densities in how many lines the overhead over T_D falls along `axis`."""
    rows = (
        f"Up to n = {n} and p = {p}, it falls {' / '.join(map(_tally, _trend(part, 'T_D', axis).values()))}"
        for (n, p), part in _ranges(cells).items()
    )
    return ". ".join([f"The counts are for {' / '.join(_KINDS.values())}", *rows])


def _tally(outcomes: list[Outcome]) -> str:
    """Say how many of these outcomes hold, and how many are undecided."""
    undecided = f" ({outcomes.count(None)} undecided)" if None in outcomes else ""
    return f"in {outcomes.count(True)} of {len(outcomes)} cases{undecided}"


def _by_kind(outcomes: dict[str, list[Outcome]]) -> str:
    """Give the `_tally` for each reading of shortcuts."""
    return ", and ".join(f"{_tally(outcomes[kind])} with {words}" for kind, words in _KINDS.items())


def _trend(cells: list[Cell], tree: str, axis: str) -> dict[str, list[Outcome]]:
    """Return for each reading of shortcuts whether the overhead over `tree` falls in each of its lines along `axis`."""
    return {kind: [falls(line) for line in _lines(cells, f"over {tree}, {kind}", axis)] for kind in SHORTCUTS}


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the paper's claims about PSVR's extra messages over per-publisher trees (T_D) and a single tree (T_S)."""
    over_trees = [c for c in cells if c.series.startswith("over ")]
    claims = (_limit, _subscribers, _density, _single_tree, _shorter_paths)
    return [*(claim(over_trees) for claim in claims), optimum.verdict(cells, _LIMIT)]


def _limit(cells: list[Cell]) -> Verdict:
    """Judge the paper's example, which limits the overhead for up to 100 nodes and at least 10 subscribers."""
    covered = _in_example(cells)
    by_kind = {kind: [c for c in covered if c.series == f"over T_D, {kind}"] for kind in SHORTCUTS}
    worst = {kind: max(points, key=lambda c: c.mean) for kind, points in by_kind.items()}
    holds = {
        (end, kind): all_of(less(c, _LIMIT) for c in part if c.series == f"over T_D, {kind}")
        for ((_, end), part), kind in product(_ranges(covered).items(), SHORTCUTS)
    }
    narrow = [end for (end, kind), outcome in holds.items() if outcome and kind == "non-tree"]
    return judge(
        f"for n ≤ 100 and s ≥ {_LIMIT_FROM} the overhead of PSVR over separate trees (T_D) is less than {_LIMIT} %",
        "PSVR §5, Fig. 7",
        "the overhead is "
        + ", and ".join(f"at most {_text(worst[kind])} with {words}" for kind, words in _KINDS.items()),
        holds.values(),
        f"The claim holds if every data point is below {_LIMIT} %. Each data point has {covered[0].n} networks. "
        + _DENSITIES,
        cause="The result depends on how we read the paper's shortcuts. §3 introduces them as links that are not part of "
        "the ring, and the example in Fig. 4 uses only such links. Definition 2 allows a wider reading, in which a tree "
        "link that skips a subtree is a shortcut too. The claim holds with the wider reading."
        + (f" With the narrower reading, it holds up to p = {max(narrow)}." if narrow else "")
        + " Both results assume that T_D breaks ties as PSVR's tree does. The last claim below measures other tie-breaks.",
    )


def _subscribers(cells: list[Cell]) -> Verdict:
    """Judge the claim that PSVR's overhead over per-publisher trees (T_D) decreases as more nodes subscribe."""
    size = _largest_size(cells)
    of_size = [c for c in cells if c.axes["nodes"] == size]
    sparsest, *_, densest = _lines(of_size, "over T_D, all-links", "subscribers")
    on_many = _trend(_in_example(cells), "T_D", "subscribers")
    failing = [
        line[0].axes["degree"] / (line[0].axes["nodes"] - 1)
        for kind in SHORTCUTS
        for line in _lines(cells, f"over T_D, {kind}", "subscribers")
        if falls(line) is False
    ]
    return judge(
        "the overhead over separate trees decreases with the number of subscribers",
        "PSVR §5",
        f"each case is the overhead over T_D for one size and density. {_by_range(cells, 'subscribers')}. "
        f"With Definition 2, n = {size} "
        f"and s = {', '.join(str(c.axes['subscribers']) for c in sparsest)}, it is "
        + "; ".join(f"{_means(row)} % at degree {row[0].axes['degree']}" for row in (sparsest, densest)),
        _settings(cells, "T_D", "subscribers"),
        "The claim holds for a reading of shortcuts if the overhead falls over all numbers of subscribers, at every size "
        f"and density. {_RANGES} These are the same data points as for the density, which is the other half of the "
        "sentence. "
        f"In the range of the paper's later example, n ≤ 100 and s ≥ {_LIMIT_FROM}, the overhead falls "
        f"{_by_kind(on_many)}.",
        cause="The paper's text does not state its densities. The claim holds in sparse networks, and "
        f"fails only from p = {min(failing, default=1):.1f} on. In such dense networks, most publishers reach a single "
        "subscriber directly. The overhead therefore starts low and first rises with the number of subscribers.",
    )


def _density(cells: list[Cell]) -> Verdict:
    """Judge the claim that PSVR's overhead over per-publisher trees (T_D) decreases with increasing density."""
    size = _largest_size(cells)
    few = _trend([c for c in cells if c.axes["subscribers"] <= 2], "T_D", "degree")
    densest = _trend([c for c in cells if c.axes["degree"] >= _degrees(c.axes["nodes"])[-2]], "T_D", "degree")
    rows = {s: _by_density(cells, "over T_D, all-links", size, s) for s in PLOTTED_SUBSCRIBERS}
    return judge(
        "the overhead over separate trees decreases with increasing density",
        "PSVR §5",
        f"each case is the overhead over T_D for one size and number of subscribers. {_by_range(cells, 'degree')}. "
        f"With one or two subscribers, it falls over the whole range {_by_kind(few)}. "
        f"Between the two highest densities alone, it falls {_by_kind(densest)}. With "
        f"Definition 2 and n = {size}, at degree {', '.join(map(str, _degrees(size)))}, it is "
        + "; ".join(f"{_means(row)} % with s = {s}" for s, row in rows.items()),
        _settings(cells, "T_D", "degree"),
        f"The paper uses “connected graphs G(n, p)”, and its text states neither p nor the range of n. {_RANGES} The "
        "claim holds for a reading of shortcuts if the overhead falls over the range of densities, for every size in "
        "the range and every number of subscribers.",
        cause="With few subscribers the overhead falls steeply, as the paper says. With more subscribers it is small, "
        "and first rises to a peak at a medium or high density. The claim therefore fails in all other settings. "
        "It would differ if it failed in that setting too (Definition 2, n ≤ 100 and p ≤ 0.2), but there the overhead "
        "neither falls nor rises significantly with five or more subscribers. A plot of few subscribers, or of very "
        "dense networks alone, would mostly support the claim.",
    )


def _single_tree(cells: list[Cell]) -> Verdict:
    """Judge the claim that the overhead over the single tree T_S falls like the overhead over T_D, and is lower.

    PSVR often needs fewer messages than T_S, so the "difference" can mean the signed overhead or its magnitude.
    The sentence directly follows the paper's example, so the "trend" can also mean that the overhead is small.
    """
    readings: dict[str, Callable[[Cell], Value]] = {
        "The signed overhead": lambda c: c,
        "Its magnitude": magnitude,
    }
    outcomes, texts = [], []
    for (kind, words), (reading, value) in product(_KINDS.items(), readings.items()):
        for part in _ranges(cells).values():
            lower = [less(value(a), value(b)) for a, b in _pairs(part, kind)]
            by_density, by_subscribers = (
                [falls([value(c) for c in line]) for line in _lines(part, f"over T_S, {kind}", axis)]
                for axis in ("degree", "subscribers")
            )
            outcomes.append(all_of([*lower, *by_density, *by_subscribers]))
        # The last range has all sizes and densities.
        texts.append(
            f"{reading} with {words} falls with the density {_tally(by_density)}, and with the subscribers "
            f"{_tally(by_subscribers)}; it is lower than for T_D {_tally(lower)}"
        )
    for kind, words in _KINDS.items():
        for part in _ranges(_in_example(cells)).values():
            pairs = _pairs(part, kind)
            lower = [less(a, b) for a, b in pairs]
            outcomes.append(all_of([*lower, *(less(a, _LIMIT) for a, _ in pairs)]))
        texts.append(
            f"For n ≤ 100 and s ≥ {_LIMIT_FROM}, the signed overhead with {words} is at most "
            f"{_text(max((a for a, _ in pairs), key=lambda c: c.mean))}, and it is lower than for T_D {_tally(lower)}"
        )
    level = [less(a, b) for kind in SHORTCUTS for a, b in _pairs(cells, kind)]
    return judge(
        "the overhead over a single tree (T_S) follows the same trend, at a lower level",
        "PSVR §5",
        "the overhead over T_S is often negative, so it is read in two ways. " + ". ".join(texts),
        outcomes,
        "The “trend” can mean the fall with the density and the subscribers. The claim then holds if the overhead "
        "falls with both, and is lower than the overhead over T_D at every data point. "
        "The paper's formula “100B/A - 100” has a sign, but its word “difference” can also mean the magnitude. "
        f"The sentence directly follows the bound of {_LIMIT} %, so the “trend” can also mean that bound. The claim then "
        f"holds if the signed overhead is below both {_LIMIT} % and the overhead over T_D, for n ≤ 100 and "
        f"s ≥ {_LIMIT_FROM}. " + _RANGES,
        cause=f"The lower level is confirmed {_tally(level)}, over both readings of shortcuts. If the “trend” means the "
        f"bound of {_LIMIT} %, no data point contradicts the claim. If it means the fall with the density and the "
        "subscribers, the claim fails: with enough shortcuts, PSVR needs fewer messages than T_S, and that advantage "
        "grows with the density and vanishes as more nodes subscribe. "
        "§5 itself predicts that the advantage over Shen's tree vanishes: “Increasing the "
        "number of subscribers diminishes the gain of PSVR”.",
    )


def _shorter_paths(cells: list[Cell]) -> Verdict:
    """Judge the claim that the shortcuts of denser networks shorten PSVR's routes."""
    outcomes = _trend(cells, "T_S", "degree")
    single = [c for c in cells if c.axes["subscribers"] == 1]
    routes = _trend(single, "T_S", "degree")
    sparsest, *_, densest = _lines(single, "over T_S, non-tree", "degree")[-1]
    return judge(
        "with increasing density there are more shortcuts, allowing for shorter routing paths",
        "PSVR §5",
        f"over all sizes and numbers of subscribers, the overhead over T_S falls with the density {_by_kind(outcomes)}. "
        f"With one subscriber alone, it falls {_by_kind(routes)}, for example from "
        f"{_text(sparsest)} to {_text(densest)}",
        [*_settings(cells, "T_S", "degree"), *_settings(single, "T_S", "degree")],
        "T_S has no shortcuts, so the overhead over T_S shows their effect. A “routing path” can mean the route to one "
        "subscriber, or all messages of a publication, as in the paper's Fig. 7. The claim holds for a reading of paths "
        "and of shortcuts if the overhead falls over a range of densities, at every size in the range. "
        + _RANGES,
        cause="The route to one subscriber gets shorter. With several subscribers, the overhead over T_S can first rise "
        "with the density, mostly with the shortcuts of the paper's examples.",
    )


def _means(line: list[Cell]) -> str:
    """Format the means of a line."""
    return ", ".join(f"{c.mean:.1f}" for c in line)


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw PSVR's overhead over the trees for each mean degree and by link probability, and that over the optimum."""
    size = _largest_size(cells)
    panels, (density_panel, optimum_panel) = figure.subplots(2, len(DEGREES), sharey="row")
    for axes, degree in zip(panels, DEGREES, strict=True):
        _panel(axes, [c for c in cells if c.axes["nodes"] == size and c.axes["degree"] == degree])
        axes.set_title(f"{size} nodes, mean degree {degree}, relative to the trees", loc="left", fontsize=11)
    for axes in (panels[0], density_panel):
        axes.set_ylabel("additional messages (%)", color=GREY)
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
    density_panel.set(xlabel="link probability p")
    density_panel.set_title(f"{size} nodes, relative to TD", loc="left", fontsize=11)
    _finish(density_panel, density_panel.get_xlim()[0])
    optimum.draw(optimum_panel, cells, DEGREES[0])
    _by_subscribers(optimum_panel)
    _finish(optimum_panel, SUBSCRIBERS[0], f"our limit for “close”: {_LIMIT} %")


def _panel(axes: Axes, cells: list[Cell]) -> None:
    """Draw the overhead of PSVR over both trees, by number of subscribers."""
    for (way, kind), colour in COLOURS.items():
        line = [c for c in cells if c.series == f"over {way}, {kind}"]
        x, dashes = [c.axes["subscribers"] for c in line], "-" if kind == "all-links" else "--"
        label = f"{way.replace('_', '')}, {kind}"
        draw_means(axes, x, line, colour, linestyle=dashes, markersize=4, label=label)
    _by_subscribers(axes)
    _finish(axes, _LIMIT_FROM)


def _by_subscribers(axes: Axes) -> None:
    axes.set(xscale="log", xlabel="subscribers")
    axes.set_xticks(SUBSCRIBERS, [str(s) for s in SUBSCRIBERS])


def _finish(
    axes: Axes, limit_from: float, label: str = f"paper: TD below {_LIMIT} %, s ≥ {_LIMIT_FROM}"
) -> None:
    """Draw the limit from this x value to the right edge, and put the legend below the panel, off the data."""
    left, right = axes.get_xlim()
    axes.axhline(0, color="#999999", linewidth=1, zorder=1)
    axes.plot([limit_from, right], [_LIMIT] * 2, color="#000000", linestyle=":", linewidth=1.5, label=label)
    axes.set_xlim(left, right)
    style_axes(axes)
    axes.legend(
        frameon=False, fontsize=9, loc="upper left", bbox_to_anchor=(0, -0.16), handlelength=3, ncols=2
    )
