"""PSVR Fig. 8: delivery ratio by density, PSVR beside Shen's approach, on the log-distance radio.

The event engine plays the complete stack. Every series uses the same networks, tree layer, subscribers and publications, so
series are compared network by network. The side of the square sets the density. The networks are the first connected ones,
by seed. The paper's radio has slow fading of unknown strength: here one radio has none and one has 3 dB. One series differs
from PSVR only in a larger T_wb (`forget_s`): it shows how much is lost because subscriptions expire after two or three lost
renewals. PSVR 2 has lines of its own; verdicts are about the published PSVR.

The paper's claims are judged with the simple CSMA. IEEE 802.15.4 stands beside it, on the same places. It reaches farther,
so its power is reduced until nodes have as many neighbours.
"""

from collections.abc import Callable
from statistics import fmean
from typing import Any, NamedTuple

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from backend.research.figures.radio_runs import SETTLED, connected_networks, delivery_columns, network_of
from backend.research.figures.result import Cell, FigureResult, Verdict, agreement, cell
from backend.research.plots import GREY, style_axes
from engine.networks.network import Network, central_node, hops_from
from engine.radios.propagation import LEAST_QUALITY
from engine.run.batch import varied

NODES = 60
LAST_PUBLICATION_S = 10.0  # before the end
CLOSE = 0.05  # the largest difference in the ratio that counts as "close to identical"


class Plan(NamedTuple):
    """The amount of work: sides of the square (m), networks for each, start of publications and end of runs (s)."""

    sides: tuple[float, ...]
    networks: int
    start_s: float
    end_s: float


PLANS = {
    "quick": Plan((200.0, 155.0, 120.0), 2, 180.0, 260.0),
    "full": Plan((200.0, 165.0, 140.0, 120.0, 100.0), 20, 300.0, 600.0),
}
SHEN = {"protocol.name": "shen"}
PSVR_2 = {"protocol.name": "psvr2", "protocol.params.beacon_s": 0.25}  # its own: it repeats beacons rarely
FADING = {"radio.fading_db": 3.0}
PATIENT = {"protocol.params": SETTLED | {"forget_s": 60.0}}  # by default 25 s, of renewals every 10 s
SERIES: dict[str, dict[str, Any]] = {
    "PSVR": {},
    "Shen": SHEN,
    "PSVR, forgetting after 60 s": PATIENT,
    "PSVR, slow fading": FADING,
    "Shen, slow fading": SHEN | FADING,
    "PSVR 2": PSVR_2,
    "PSVR 2, slow fading": PSVR_2 | FADING,
}
IEEE = ", IEEE 802.15.4"  # ends the names of the series with the standard's radio
STANDARD = {"radio.mac": "ieee802.15.4", "radio.tx_dbm": -8.0}
ON_STANDARD = {name + IEEE: SERIES[name] | STANDARD for name in ("PSVR", "Shen", "PSVR 2")}
LAYERS = ("tree", "ring", "pubsub")  # the verdict names their wrong variables at the end
PAIRS = {
    "without fading": ("PSVR", "Shen"),
    "slow fading": ("PSVR, slow fading", "Shen, slow fading"),
    "IEEE 802.15.4": ("PSVR" + IEEE, "Shen" + IEEE),
}
STYLES = {
    "PSVR": ("#0072B2", "-"),
    "Shen": ("#D55E00", "-"),
    "PSVR, forgetting after 60 s": ("#56B4E9", ":"),
    "PSVR, slow fading": ("#0072B2", "--"),
    "Shen, slow fading": ("#D55E00", "--"),
    "PSVR 2": ("#009E73", "-"),
    "PSVR 2, slow fading": ("#009E73", "--"),
}


def document(plan: Plan) -> dict[str, Any]:
    """A run of the first series: a tenth of the nodes subscribes, all nodes publish in turn, one publication per second."""
    return {
        "version": 1,
        "topology": {
            "kind": "geometric",
            "n": NODES,
            "range_m": 40.0,  # for the drawing: links follow from the radio
            "side_m": plan.sides[0],
            "allow_disconnected": True,
        },
        "radio": {"kind": "log-distance"},
        "protocol": {"name": "psvr", "params": SETTLED},
        "workload": {
            "publishers": {"share": 1.0},
            "subscribers": {"share": 0.1},
            "publications": "periodic",
            "rate_per_s": 1.0 / NODES,
            "start_s": plan.start_s,
            "end_s": plan.end_s - LAST_PUBLICATION_S,
        },
        "duration_s": plan.end_s,
    }


def mean_degree(network: Network) -> float:
    """The mean number of neighbours, over links as good as those of the simple CSMA. The standard keeps poorer ones."""
    assert network.quality is not None
    return 2 * sum(min(both) >= LEAST_QUALITY for both in network.quality) / network.n


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Compute all cells. `quick` takes under a minute on two cores once the code is compiled."""
    plan = PLANS[scale]
    base, cells = document(plan), []
    total, done = len(plan.sides) * (len(SERIES) + len(ON_STANDARD)), 0
    for side in plan.sides:
        square = varied(base, {"topology.side_m": side})
        by_seed = connected_networks(square, plan.networks)
        seeds, networks = list(by_seed), list(by_seed.values())
        degrees = [2 * len(network.links) / NODES for network in networks]
        depths = [max(hops_from(central_node(net), net.adjacency).values()) for net in networks]
        on_standard = [network_of(varied(square, STANDARD | {"seed": seed})) for seed in seeds]
        axes = {"side_m": side, "degree": fmean(degrees)}
        cells += [
            cell("network", axes, "degree", degrees),
            cell("network", axes, "tree_depth", depths),
            cell("network" + IEEE, axes, "degree", [mean_degree(net) for net in on_standard]),
        ]
        ratios: dict[str, list[float]] = {}
        for name, changes in (SERIES | ON_STANDARD).items():
            columns = delivery_columns(square, [changes | {"seed": seed} for seed in seeds])
            done += 1
            on_progress(done / total)
            ratios[name] = columns["ratio"]
            sent = zip(columns["transmissions"], columns["publications"], strict=True)
            cells.append(cell(name, axes, "ratio", columns["ratio"]))
            cells.append(cell(name, axes, "messages", [a / b for a, b in sent]))
            per_delivery = zip(columns["transmissions"], columns["delivered"], strict=True)
            cells.append(cell(name, axes, "messages_per_delivery", [a / b for a, b in per_delivery]))
            for layer in LAYERS:
                if f"wrong.{layer}" in columns:
                    cells.append(cell(name, axes, f"wrong_{layer}", columns[f"wrong.{layer}"]))
        for name, (ours, theirs) in PAIRS.items():
            both = zip(ratios[ours], ratios[theirs], strict=True)
            cells.append(cell(f"PSVR - Shen, {name}", axes, "difference", [a - b for a, b in both]))
    return FigureResult(cells, _verdicts(cells), _draw, (10.5, 4.6))


def line(cells: list[Cell], series: str, metric: str) -> list[Cell]:
    """A series from the sparsest network to the densest."""
    points = [c for c in cells if (c.series, c.metric) == (series, metric)]
    return sorted(points, key=lambda c: c.axes["degree"])


def plot_line(
    axes: Axes,
    points: list[Cell],
    scale: float,
    colour: str,
    dashes: str,
    label: str | None,
    shift: float = 0.0,
) -> None:
    """Draw means and intervals by degree. `shift` moves the line sideways, so that intervals do not hide each other."""
    axes.errorbar(
        [c.axes["degree"] + shift for c in points],
        [scale * c.mean for c in points],
        [scale * c.half for c in points],
        color=colour,
        linestyle=dashes,
        marker="o",
        markersize=4,
        capsize=2,
        elinewidth=0.8,
        label=label,
    )


def means(cells: list[Cell]) -> str:
    """The means with their intervals, for a verdict."""
    return ", ".join(f"{c.mean:.2f} ± {c.half:.2f}" for c in cells)


def _wrong(cells: list[Cell], series: str) -> str:
    by_layer = {layer: line(cells, series, f"wrong_{layer}") for layer in LAYERS}
    return ", ".join(f"{layer} {fmean(c.mean for c in row):.1f}" for layer, row in by_layer.items() if row)


def _at_degrees(degrees: list[Cell]) -> str:
    return "at degree " + ", ".join(f"{c.mean:.0f}" for c in degrees)


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    depth, degree = line(cells, "network", "tree_depth"), line(cells, "network", "degree")
    places = _at_degrees(degree)
    verdicts: list[Verdict] = []
    for name, (ours, theirs) in PAIRS.items():
        apart = line(cells, f"PSVR - Shen, {name}", "difference")
        is_standard = ours in ON_STANDARD
        at = _at_degrees(line(cells, "network" + IEEE, "degree")) if is_standard else places
        verdicts.append(
            Verdict(
                f"the throughput of both approaches is close to identical ({name})",
                "PSVR's Fig. 8 on another radio" if is_standard else "PSVR §5, Fig. 8",
                f"delivery ratio {at}: PSVR {means(line(cells, ours, 'ratio'))}; Shen "
                f"{means(line(cells, theirs, 'ratio'))}; PSVR minus Shen, paired by network: {means(apart)}",
                agreement(all(abs(c.mean) <= CLOSE for c in apart)),
                f"The claim agrees if the mean difference is at most {CLOSE:g} at every density. The mean numbers "
                f"of wrong variables at the end of a run are: PSVR {_wrong(cells, ours)}; Shen "
                f"{_wrong(cells, theirs)}.",
                whose="own" if is_standard else "paper",
            )
        )
    patient = line(cells, "PSVR, forgetting after 60 s", "ratio")
    base, tree = line(cells, "PSVR", "ratio"), line(cells, "Shen", "ratio")
    gained = fmean(a.mean - b.mean for a, b in zip(patient, base, strict=True))
    gap = fmean(a.mean - b.mean for a, b in zip(tree, base, strict=True))
    sent, on_tree = (line(cells, name, "messages_per_delivery") for name in ("PSVR", "Shen"))
    fewer = [a.mean < b.mean for a, b in zip(sent, on_tree, strict=True)]
    return [
        *verdicts,
        Verdict(
            "shorter routes compensate the handicap of maintaining the ring",
            "PSVR §5",
            f"messages per delivery {places}: PSVR {means(sent)}; Shen {means(on_tree)}",
            agreement(all(fewer) and gap <= CLOSE),
            "The claim agrees if PSVR needs fewer messages at every density and its delivery ratio is at most "
            f"{CLOSE:g} lower. On average, the ratio is {gap:.2f} lower. If subscriptions expire after 60 s "
            f"instead of 25 s, with no other change, PSVR's ratio changes by {gained:+.2f}. That part of the loss "
            "is therefore caused by entries that expire between renewals. The rest is unexplained.",
        ),
        Verdict(
            "publications travel over several hops",
            "a precondition for a meaningful comparison",
            f"depth of the tree {places}: {means(depth)}",
            agreement(all(c.mean > 1.5 for c in depth)),
            "The depth is measured from a central node, and is about half the length of the longest route.",
            whose="own",
        ),
    ]


def _draw(figure: Figure, cells: list[Cell]) -> None:
    left, right = figure.subplots(1, 2, sharex=True, sharey=True)
    for k, (name, (colour, dashes)) in enumerate(STYLES.items()):
        plot_line(left, line(cells, name, "ratio"), 100, colour, dashes, name, shift=0.1 * (k - 3))
        if name + IEEE in ON_STANDARD:
            plot_line(
                right, line(cells, name + IEEE, "ratio"), 100, colour, dashes, name, shift=0.1 * (k - 3)
            )
    for axes, title in ((left, "simple CSMA"), (right, "IEEE 802.15.4 with the same range")):
        axes.set(xlabel=f"mean number of neighbours ({NODES} nodes)", ylim=(0, 104))
        axes.set_title(title, loc="left", fontsize=11)
        style_axes(axes)
        axes.legend(frameon=False, fontsize=9, loc="lower right")
    left.set_ylabel("publications delivered (%)", color=GREY)
