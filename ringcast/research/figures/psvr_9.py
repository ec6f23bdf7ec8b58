"""Reproduces PSVR Fig. 9: the lengths of routes to one subscriber from every node, beside those on the tree (Shen).

The static kernels count, see `ringcast.research.figures.routes`. A sample has one value for each network.
"""

import math
from collections.abc import Callable
from statistics import fmean

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ringcast.research.figures.evidence import Estimate, all_less, all_of, judge, ratio, rises, within
from ringcast.research.figures.result import Cell, FigureResult, Verdict, cell
from ringcast.research.figures.routes import COLOURS, NODES, WAYS, hops_by_degree, share
from ringcast.research.plots import GREY, style_axes

DEGREES = (8, 16, 30)
NETWORKS = {"quick": 150, "full": 1000}
SUBSCRIBERS = (1, 5, 20, NODES)  # with more subscribers the gain shrinks
SUBSCRIBERS_DEGREE = 16
LONGEST = 16  # hops; the last bar holds all longer routes
SHORT = 3  # hops: "short routes" in the paper's words
REFERENCE = {
    ("mean_hops", 8): (5.8, 6.2, 6.8),
    ("mean_hops", 16): (3.6, 3.9, 4.7),
    ("share_short", 16): (0.50, 0.47, 0.23),
}
"""Results of an independent model of the paper, for the series of `WAYS`. Its values for degree 30 are left out: Ringcast
matches them at degree 24, and the degree of that model's networks is not known."""
REFERENCE_NETWORKS = 60  # assumed: the number that the model used for Fig. 7


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute the route lengths of PSVR and the tree by density and number of subscribers. `quick` takes seconds."""
    cells: list[Cell] = []
    networks = NETWORKS[scale]
    for k, degree in enumerate(DEGREES):

        def part(done: int, k: int = k) -> None:
            """Report the progress after `done` networks of this degree."""
            on_progress((k + done / networks) / (len(DEGREES) + 1))

        results = hops_by_degree(degree, range(networks), on_progress=part)
        for name in WAYS:
            axes: dict[str, float] = {"degree": degree, "subscribers": 1}
            hops = [row[name] for row in results]
            cells.append(cell(name, axes, "mean_hops", [fmean(row) for row in hops]))
            cells.append(cell(name, axes, "share_short", [share(row, 0, SHORT) for row in hops]))
            # These are the bars of the histogram. The last bar includes all longer routes.
            for length in range(1, LONGEST + 1):
                max_length = length if length < LONGEST else NODES
                cells.append(
                    cell(
                        name,
                        axes | {"hops": length},
                        "share",
                        [share(row, length, max_length) for row in hops],
                    )
                )
    # At one density, count the messages for several numbers of subscribers, on a quarter of the networks.
    for subscribers in SUBSCRIBERS:
        on_progress((len(DEGREES) + SUBSCRIBERS.index(subscribers) / len(SUBSCRIBERS)) / (len(DEGREES) + 1))
        results = hops_by_degree(SUBSCRIBERS_DEGREE, range(networks // 4), subscribers)
        for name in WAYS:
            sample = [fmean(row[name]) for row in results]
            cells.append(
                cell(name, {"degree": SUBSCRIBERS_DEGREE, "subscribers": subscribers}, "messages", sample)
            )
    return FigureResult(cells, _verdicts(cells), _draw, (11.0, 3.9))


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the paper's claims that PSVR's routes are shorter than the tree's, and compare with a reference model."""
    # The bars of the histogram, which have a coordinate "hops", are not needed for the claims.
    by_key = {
        (c.metric, c.series, c.axes["degree"], c.axes["subscribers"]): c
        for c in cells
        if "hops" not in c.axes
    }

    def find(metric: str, name: str, degree: int, subscribers: int = 1) -> Cell:
        """Return the data point of the routing scheme `name` for this metric, mean degree and number of subscribers."""
        return by_key[metric, name, degree, subscribers]

    def compare(metric: str, scale: float, places: int) -> str:
        """Format a metric of all routing schemes for each degree, with `places` decimal places."""
        texts = []
        for degree in DEGREES:
            row = [find(metric, name, degree) for name in WAYS]
            numbers = " / ".join(f"{scale * c.mean:.{places}f} ± {scale * c.half:.{places}f}" for c in row)
            texts.append(f"degree {degree}: {numbers}")
        return f"{' / '.join(WAYS)}: " + "; ".join(texts)

    def by_degree(metric: str, name: str) -> list[Cell]:
        """Return the data points of a routing scheme for all degrees."""
        return [find(metric, name, degree) for degree in DEGREES]

    def relative(name: str, subscribers: int) -> Estimate:
        """Return the messages of this PSVR variant as a share of the tree's messages."""
        return ratio(*(find("messages", x, SUBSCRIBERS_DEGREE, subscribers) for x in (name, "tree")))

    # The two variants of PSVR are our two readings of the shortcuts in §3 of the paper.
    variants = list(WAYS)[:2]
    shares = {name: [relative(name, s) for s in SUBSCRIBERS] for name in variants}
    all_subscribe = [find("messages", name, SUBSCRIBERS_DEGREE, NODES) for name in WAYS]
    return [
        judge(
            "PSVR constructs more short routes (up to 3 hops) than Shen's approach",
            "PSVR §5, Fig. 9",
            f"percentage of short routes for {compare('share_short', 100, 0)}",
            (all_less(by_degree("share_short", "tree"), by_degree("share_short", name)) for name in variants),
            "The radio is ideal, whereas the paper used “a radio model and the complete network stack”. Shen's "
            "protocol routes on the same tree as PSVR.",
        ),
        judge(
            "PSVR's routes are shorter on average",
            "PSVR §5, Fig. 9",
            f"hops, {compare('mean_hops', 1, 2)}",
            (all_less(by_degree("mean_hops", name), by_degree("mean_hops", "tree")) for name in variants),
        ),
        judge(
            "more subscribers diminish the gain, until all nodes subscribe and PSVR takes no shortcut any more",
            "PSVR §5",
            f"messages saved at degree {SUBSCRIBERS_DEGREE}, with {', '.join(map(str, SUBSCRIBERS))} subscribers: "
            + "; ".join(
                f"{name} {', '.join(f'{100 - 100 * x.mean:.1f}' for x in row)} %"
                for name, row in shares.items()
            ),
            (
                all_of([rises(row), *(within(c, NODES - 1, NODES - 1) for c in all_subscribe)])
                for row in shares.values()
            ),
            "The claim holds for a reading of shortcuts if the saving falls with each larger number of subscribers. "
            f"When all {NODES} nodes subscribe, every routing scheme needs exactly {NODES - 1} messages.",
            cause="The result depends on how we read the paper's shortcuts. With only the links outside the tree, "
            "the gain turns into a small loss, which shrinks again as more nodes subscribe.",
        ),
        *(
            _compare_with_reference(find, metric, degree, expected)
            for (metric, degree), expected in REFERENCE.items()
        ),
    ]


def _compare_with_reference(
    find: Callable[[str, str, int], Cell], metric: str, degree: int, expected: tuple[float, ...]
) -> Verdict:
    """Judge whether the means of `metric` at this mean degree equal the values `expected` from an independent model.

    `expected` has a value for each routing scheme of `WAYS`. `find(metric, scheme, degree)` returns a data point.
    """

    def near(c: Cell, x: float) -> bool:
        """Return whether the mean equals the reference value `x`, within its rounding and both sampling errors."""
        # The reference gives hops with one decimal place, and shares with two.
        rounding_error = 0.05 if metric == "mean_hops" else 0.005
        # The square root widens the confidence interval by the sampling error of the reference's own networks.
        return abs(c.mean - x) <= rounding_error + c.half * math.sqrt(1 + c.n / REFERENCE_NETWORKS)

    row = [find(metric, name, degree) for name in WAYS]
    what = "mean hops" if metric == "mean_hops" else f"share of routes of up to {SHORT} hops"
    return judge(
        f"{what} at degree {degree}: {' / '.join(f'{x:g}' for x in expected)} ({' / '.join(WAYS)})",
        "a reference model of PSVR §4 on the same kind of networks",
        " / ".join(f"{c.mean:.2f} ± {c.half:.2f}" for c in row),
        [all(near(c, x) for c, x in zip(row, expected, strict=True))],
        "The tolerance covers the rounding of the reference values, the sampling error of this measurement, and "
        f"the sampling error of the reference model's {REFERENCE_NETWORKS} networks.",
        whose="own",
    )


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw a histogram of route lengths for each mean degree."""
    panels = figure.subplots(1, len(DEGREES), sharey=True)
    for axes, degree in zip(panels, DEGREES, strict=True):
        _panel(axes, [c for c in cells if c.axes["degree"] == degree and c.axes["subscribers"] == 1])
        axes.set_title(f"mean degree {degree}", loc="left", fontsize=11)
    panels[0].set_ylabel("routes (%)", color=GREY)
    panels[0].set_ylim(0, 1.2 * panels[0].get_ylim()[1])
    panels[-1].legend(frameon=False, fontsize=9, loc="center right")


def _panel(axes: Axes, cells: list[Cell]) -> None:
    """Draw the histogram of route lengths for one density, with a labelled dotted line at each routing scheme's mean."""
    width = 0.28
    for k, (name, colour) in enumerate(COLOURS.items()):
        bars = [c for c in cells if c.metric == "share" and c.series == name]
        x = [c.axes["hops"] + (k - 1) * width for c in bars]
        errors = [100 * c.half for c in bars]
        axes.bar(
            x,
            [100 * c.mean for c in bars],
            width,
            color=colour,
            label=name,
            yerr=errors,
            error_kw={"elinewidth": 0.7, "ecolor": "#333333"},
        )
        (mean,) = (c for c in cells if c.metric == "mean_hops" and c.series == name)
        axes.axvline(mean.mean, color=colour, linewidth=1.2, linestyle=":", zorder=0)
        # The labels are staggered, and the first stands left of its line, so that they do not overlap.
        axes.text(
            mean.mean + (-0.12 if k == 0 else 0.12),
            0.98 - 0.07 * k,
            f"{mean.mean:.1f}",
            transform=axes.get_xaxis_transform(),
            color=colour,
            fontsize=9,
            ha="right" if k == 0 else "left",
            va="top",
            bbox={"facecolor": "white", "edgecolor": "none", "pad": 1},
        )
    axes.set(xlabel="hops to the subscriber", xlim=(0.4, LONGEST + 0.6))
    ticks = range(1, LONGEST + 1, 3)
    axes.set_xticks(ticks, [f"{h}+" if h == LONGEST else str(h) for h in ticks])
    style_axes(axes)
