"""Reproduces PSVR Fig. 10: messages saved per subscription against routing on the tree (Shen), by communication range.

One box for each range: every sample is one network with one subscriber, and all other nodes publish
(`ringcast.research.figures.routes`). Saved = 100 - 100·B/A for B messages of PSVR and A on the tree: the paper's gain (§5)
with the opposite sign.
"""

from collections.abc import Callable
from dataclasses import replace
from itertools import pairwise

from matplotlib.figure import Figure

from engine.networks.random_networks import Geometric, is_connected, range_for_degree
from engine.radios.log_distance import LogDistance
from ringcast.research.figures.drawing import draw_boxes
from ringcast.research.figures.evidence import all_of, judge, less, rises
from ringcast.research.figures.result import Cell, FigureResult, Verdict, cell
from ringcast.research.figures.routes import COLOURS, NODES, Hops, hops_by_degree, hops_on
from ringcast.research.plots import GREY, style_axes

DEGREES = (8, 10, 12, 16, 20, 25, 30)
NETWORKS = {"quick": 150, "full": 1000}
GOOD = 0.95  # links of this quality are used
KINDS = ("PSVR, all links", "PSVR, non-tree")


def ideal(degree: float, networks: int) -> list[Hops]:
    """Return the route lengths of each routing scheme on this many random networks with lossless links."""
    return hops_by_degree(degree, range(networks))


def log_distance(degree: float, networks: int) -> list[Hops]:
    """Return the route lengths on the log-distance radio, over links that deliver the share `GOOD` of 30-byte frames.

    The positions are those of `ideal`, scaled so that the radio's range without shadowing is the range of the box. Seeds
    whose network is not connected are skipped.
    """
    radio = LogDistance(kind="log-distance", mac="simple")
    unshadowed = radio.model_copy(update={"shadowing_db": 0.0})
    # Find, in steps of 0.1 m, the largest distance at which a link without shadowing is still good.
    reach_m = 1.0
    while radio.quality(unshadowed.mean_power(0, (0.0, 0.0, 0.0), (reach_m + 0.1, 0.0, 0.0))) >= GOOD:
        reach_m += 0.1
    side_m = reach_m / range_for_degree(NODES, degree)
    connected: list[tuple[int, list[tuple[int, int]]]] = []
    seed = 0
    while len(connected) < networks:
        placed = Geometric(
            kind="geometric", n=NODES, range_m=reach_m, side_m=side_m, allow_disconnected=True
        ).build(seed)
        with_links = radio.linked(placed, seed)
        assert with_links.quality is not None
        links = [
            pair
            for pair, (quality, _) in zip(with_links.links, with_links.quality, strict=True)
            if quality >= GOOD
        ]
        if is_connected(NODES, tuple(links)):
            connected.append((seed, links))
        seed += 1
    return hops_on(connected)


RADIOS: dict[str, tuple[Callable[[float, int], list[Hops]], float]] = {
    "ideal": (ideal, 1.0),
    "log-distance": (log_distance, 0.1),
}
"""By radio: the function that gives the hops for a mean degree and a number of networks, and the share of the networks to
compute."""


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute how many messages PSVR saves against the tree for each radio and density. `quick` takes seconds."""
    cells: list[Cell] = []
    done, total = 0, len(RADIOS) * len(DEGREES)
    for radio, (hops_of, networks_share) in RADIOS.items():
        for degree in DEGREES:
            saved_percent: dict[str, list[float]] = {name: [] for name in KINDS}
            for hops in hops_of(degree, int(networks_share * NETWORKS[scale])):
                on_progress(done / total)
                for name, sample in saved_percent.items():
                    sample.append(100 - 100 * sum(hops[name]) / sum(hops["tree"]))
            done += 1
            axes = {"degree": degree, "range": round(range_for_degree(NODES, degree), 4)}
            for name, sample in saved_percent.items():
                cells.append(cell(f"{name}, {radio}", axes, "saved_percent", sample, box=True))
    return FigureResult(cells, _verdicts(cells), _draw, (8.0, 4.4))


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the paper's claims that PSVR saves more messages against the tree in denser networks."""
    lines = {
        series: [c for c in cells if c.series == series] for series in dict.fromkeys(c.series for c in cells)
    }
    end_texts = {
        series: f"{series}: from {a.mean:.1f} ± {a.half:.1f} % to {b.mean:.1f} ± {b.half:.1f} %"
        for series, (a, *_, b) in lines.items()
    }
    # The paper's examples use only links outside the tree as shortcuts. Each series runs from sparse to dense.
    non_tree = lines["PSVR, non-tree, ideal"]
    step_rises = [less(a, b) for a, b in pairwise(non_tree)]
    lossy_series = [series for series in lines if not series.endswith("ideal")]
    *on_ideal_radio, on_lossy_radio = [
        judge(
            "the denser the network, the more messages are saved",
            "PSVR §5, Fig. 10",
            f"messages saved as the degree grows from {DEGREES[0]} to {DEGREES[-1]}: "
            f"{'; '.join(end_texts[x] for x in lines if x not in lossy_series)}",
            (rises(lines[series]) for series in lines if series not in lossy_series),
            f"{step_rises.count(True)} of the {len(step_rises)} steps from one radio range to the next are larger than the "
            "confidence intervals.",
        ),
        judge(
            "the gain varies substantially depending on the density",
            "PSVR §5, Fig. 10",
            "; ".join(
                f"{kind}, degree {c.axes['degree']:g}: 90 % of subscriptions save {c.quantiles[0]:.0f} to "
                f"{c.quantiles[-1]:.0f} %"
                for kind in KINDS
                for c in (lines[f"{kind}, ideal"][0], lines[f"{kind}, ideal"][-1])
            ),
            # Index 2 of the quantiles is the median, and index 3 the upper quartile.
            (
                all_of(less(a.quantiles[3], x) for x in (b.quantiles[2], b))
                for a, *_, b in (lines[f"{kind}, ideal"] for kind in KINDS)
            ),
            "The claim agrees if the median and the mean of the densest networks are above the upper quartile of the "
            "sparsest networks, with both readings of shortcuts.",
        ),
        judge(
            "the gain also grows with the density on a realistic radio model",
            "PSVR §5, Fig. 10",
            f"messages saved on the log-distance radio, using links of quality {GOOD:g} or better: "
            f"{'; '.join(end_texts[x] for x in lossy_series)}",
            [rises(lines[series]) for series in lossy_series] or [None],
            "The routes are those of the stabilised network, with path loss and shadowing. The paper's radio "
            "model also has slow fading.",
        ),
    ]
    return [
        *on_ideal_radio,
        on_lossy_radio if lossy_series else replace(on_lossy_radio, verdict="not-tested"),
    ]


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw box plots of the messages saved by radio range; the boxes of the log-distance radio are hatched."""
    axes = figure.subplots()
    series = list(dict.fromkeys(c.series for c in cells))
    width = 0.8 / len(series)
    for k, name in enumerate(series):
        line = [c for c in cells if c.series == name]
        # A series is named "routing scheme, radio", and its colour depends on the scheme.
        colour = COLOURS[name.rpartition(", ")[0]]
        box = {"facecolor": colour} if name.endswith("ideal") else {"facecolor": "#ffffff", "hatch": "////"}
        # The boxes of all series stand side by side, centred on their tick.
        shift = (k - (len(series) - 1) / 2) * width
        draw_boxes(axes, line, shift, colour, {**box, "alpha": 0.55}, widths=0.8 * width, label=name)
    axes.axhline(0, color="#999999", linewidth=1)
    ranges = [c for c in cells if c.series == series[0]]
    ticks = [f"{c.axes['range']:.2f}\n{c.axes['degree']:g}" for c in ranges]
    axes.set_xticks(range(len(ranges)), ticks)
    axes.set_xlabel("radio range (relative to the side of the square) and mean degree")
    axes.set_ylabel("messages saved relative to the tree (%)", color=GREY)
    style_axes(axes)
    axes.legend(frameon=False, fontsize=8, loc="lower center", bbox_to_anchor=(0.5, 1.0), ncols=len(series))
