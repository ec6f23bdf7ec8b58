"""Reproduces the slide "Comparison vs Flooding": messages of PSVR, RingPS and flooding on grids, by density and
subscribers.

The static kernels count the messages of a publication on legitimate grids of 10 × 10 nodes with the root at a centre. The
event engine counts those of flooding. The structure overhead is the number of messages per second in the lower layers
(neighbourhood, tree and ring): the event engine counts them with declared periods once the run is legitimate, and the
renewals of subscriptions apart from them. `ringps_radio` repeats the comparison with collisions and fading.
"""

from collections.abc import Callable
from itertools import product
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from engine.kernels.studies import messages, workload
from engine.networks.network import Network, central_node, linked_within
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.figures import ringps_radio
from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import all_less, all_of, by_construction, falls, judge, rises
from ringcast.research.figures.result import OPEN, Cell, FigureResult, Verdict, cell
from ringcast.research.plots import GREY, style_axes

SIDE = 10
NODES = SIDE * SIDE
RANGES = {4: 1.0, 8: 2.0, 12: 4.0, 20: 5.0}  # neighbours of an inner node: squared range in grid steps
SUBSCRIBERS = (1, 2, 5, 10, 20, 40, 80)
PUBLICATIONS = 10
WORKLOADS = {"quick": 40, "full": 1000}
WAYS = {"PSVR": "psvr_all_links", "RingPS": "ringps"}
LAYERS = ("neighbourhood", "tree", "ring")
COUNTED_SUBSCRIBERS = 10
# Virtual seconds: messages are counted between the two.
SETTLED_S, UNTIL_S = 40.0, {"quick": 60.0, "full": 240.0}
RATES = (0.1, 0.3, 1.0, 3.0, 10.0, 30.0, 100.0)  # publications per second in the whole network
COLOURS = {4: "#0072B2", 8: "#009E73", 12: "#E69F00", 20: "#D55E00"}


def grid(in_range: int) -> Network:
    """The grid whose inner nodes have this many neighbours."""
    x = tuple(float(i % SIDE) for i in range(NODES))
    y = tuple(float(i // SIDE) for i in range(NODES))
    ids = tuple(map(str, range(NODES)))
    return Network(ids, ids, x, y, linked_within(x, y, RANGES[in_range] ** 0.5))


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Count the messages of PSVR, RingPS and flooding on grids of each density, and return the figure.

    The scale `quick` takes about twenty seconds, mostly in the event engine.
    """
    cells: list[Cell] = []
    for k, in_range in enumerate(RANGES):
        network = grid(in_range)
        for subscribers in SUBSCRIBERS:
            on_progress((k + SUBSCRIBERS.index(subscribers) / len(SUBSCRIBERS) / 2) / len(RANGES))
            cells += _publication_messages(network, in_range, subscribers, WORKLOADS[scale])
        cells += _structure_messages(network, in_range, UNTIL_S[scale])
        cells.append(_flooding_messages(network, in_range))
    # The sparsest and the densest grid are also simulated on a radio with collisions and fading.
    for in_range in (min(RANGES), max(RANGES)):
        cells += ringps_radio.measure(ringps_radio.PLANS[scale], in_range, RANGES[in_range])
    return FigureResult(cells, _verdicts(cells), _draw, (13.0, 4.4))


def _publication_messages(network: Network, in_range: int, subscribers: int, workloads: int) -> list[Cell]:
    """Return data points for the messages per publication of PSVR and RingPS, and their saving against flooding.

    `in_range` is the number of neighbours of an inner grid node. Each of the random `workloads` gives one sample.
    """
    root = central_node(network)
    samples: dict[str, list[float]] = {name: [] for name in WAYS}
    for seed in range(workloads):
        columns = messages(
            NODES,
            network.links,
            root,
            *workload(NODES, subscribers, PUBLICATIONS, seed),
            list(WAYS.values()),
        )
        for name, way in WAYS.items():
            samples[name].append(sum(columns[way]) / PUBLICATIONS)
    axes: dict[str, float] = {"in_range": in_range, "subscribers": subscribers}
    cells = []
    for name, sample in samples.items():
        cells.append(cell(name, axes, "messages", sample))
        # Flooding needs one message per node.
        cells.append(cell(name, axes, "saved_percent", [100 - 100 * x / NODES for x in sample]))
    return cells


def _structure_messages(network: Network, in_range: int, until: float) -> list[Cell]:
    """Simulate PSVR and RingPS, and return data points for their control messages per second, by layer.

    Subscription renewals are a series of their own. Every ten seconds after start-up give one sample.
    """
    cells = []
    axes: dict[str, float] = {"in_range": in_range, "subscribers": COUNTED_SUBSCRIBERS}
    for name, protocol in (("PSVR", "psvr"), ("RingPS", "ringps")):
        run = Run(load_scenario(_document(network, protocol, until)), trace="none", drawn=False)
        run.advance(SETTLED_S)
        # `run.since` has None for each layer whose variables are not yet all correct.
        if None in run.since:
            raise AssertionError(f"{protocol} on the grid with {in_range} in range is not legitimate in time")
        # Map the name of each message to the layer that handles it.
        layer_of = {
            m.name: layer.name
            for layer in run.protocol.layers
            for m in run.protocol.messages
            if m.type in layer.on
        }
        rates: dict[str, list[float]] = {layer: [] for layer in dict.fromkeys(layer_of.values())}
        while run.now < until:
            before = dict(run.counts)
            run.advance(run.now + 10.0)
            for layer, sample in rates.items():
                sent = sum(n - before[m] for m, n in run.counts.items() if layer_of[m] == layer)
                sample.append(sent / 10.0)
        for layer, sample in rates.items():
            # These runs have no publications, so the messages above the lower layers are subscription renewals.
            if layer not in LAYERS:
                cells.append(cell(f"{name}, renewals", axes, "messages_per_second", sample))
            elif protocol == "psvr":  # both protocols have the same lower layers
                cells.append(cell(layer, axes, "messages_per_second", sample))
    return cells


def _flooding_messages(network: Network, in_range: int) -> Cell:
    """Simulate flooding after a start-up of 10 s, and return the data point for its messages per publication."""
    run = Run(load_scenario(_document(network, "flooding", SETTLED_S)), trace="none", drawn=False)
    run.advance(10.0)
    for v in range(PUBLICATIONS):
        run.command({"do": "publish", "node": str(v), "channel": "c"})
        run.advance(run.now + 2.0)
    sample = [float(p.messages) for p in run.publications]
    return cell("flooding", {"in_range": in_range, "subscribers": COUNTED_SUBSCRIBERS}, "messages", sample)


def _document(network: Network, protocol: str, until: float) -> dict[str, Any]:
    """Return a scenario that runs this protocol on the network for `until` seconds, with ten subscribers."""
    subscribers, _ = workload(NODES, COUNTED_SUBSCRIBERS, PUBLICATIONS, 0)
    return {
        "version": 1,
        "topology": {
            "kind": "explicit",
            "nodes": [{"id": v} for v in network.ids],
            "links": [[str(a), str(b)] for a, b in network.links],
        },
        "radio": {"kind": "ideal"},
        "protocol": {"name": protocol},
        "protocol_defaults": "declared",
        "events": [{"t": 0.0, "do": "subscribe", "node": str(v), "channel": "c"} for v in subscribers],
        "duration_s": until,
    }


def _by_cell(cells: list[Cell], metric: str = "messages") -> dict[tuple[str, int, int], Cell]:
    """Index the data points of a metric by series, density and number of subscribers."""
    return {
        (c.series, int(c.axes["in_range"]), int(c.axes["subscribers"])): c
        for c in cells
        if c.metric == metric
    }


def structure_rate(cells: list[Cell], in_range: int) -> float:
    """Return the control messages per second of the neighbourhood, tree and ring layers at this grid density."""
    rates = _by_cell(cells, "messages_per_second")
    return sum(rates[layer, in_range, COUNTED_SUBSCRIBERS].mean for layer in LAYERS)


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the claims about the message counts of PSVR, RingPS and flooding, by subscribers and density."""
    # The keys are (protocol, r, s), where r is the number of nodes in range and s the number of subscribers.
    per_publication, rates = _by_cell(cells), _by_cell(cells, "messages_per_second")
    lines = {
        (name, r): [per_publication[name, r, s] for s in SUBSCRIBERS] for name, r in product(WAYS, RANGES)
    }
    psvr_is_cheaper = all_of(all_less(lines["PSVR", r], lines["RingPS", r]) for r in RANGES)
    costliest_ringps = max(
        (c for c in per_publication.values() if c.series == "RingPS"), key=lambda c: c.mean
    )
    end_texts = [
        f"{name}, {r} in range: {line[0].mean:.1f} ± {line[0].half:.1f} with {SUBSCRIBERS[0]}, "
        f"{line[-1].mean:.1f} ± {line[-1].half:.1f} with {SUBSCRIBERS[-1]}"
        for (name, r), line in lines.items()
        if r in (4, 20)
    ]
    flooded = {r: per_publication["flooding", r, COUNTED_SUBSCRIBERS] for r in RANGES}
    densities = list(RANGES)
    denser_wins = [
        falls([per_publication[name, r, s] for r in RANGES]) for name, s in product(WAYS, SUBSCRIBERS)
    ]
    # The publication rates above which PSVR's saving against flooding outweighs its control messages.
    break_even_rates = [
        structure_rate(cells, r) / (NODES - per_publication["PSVR", r, COUNTED_SUBSCRIBERS].mean)
        for r in RANGES
    ]
    renewals = [f"{name} {rates[f'{name}, renewals', 20, COUNTED_SUBSCRIBERS].mean:.0f}" for name in WAYS]
    return [
        judge(
            "more subscribers, increased routing efforts, less gain",
            "slides, Comparison vs Flooding",
            f"messages per publication, by number of subscribers: {'; '.join(end_texts)}; flooding {NODES}",
            [all_of(map(rises, lines.values()))],
            f"RingPS needs up to {costliest_ringps.mean:.0f} messages, because a publication may "
            "travel around the whole ring. "
            f"Maintaining the neighbourhood, the tree and the ring takes another {structure_rate(cells, max(RANGES)):.0f} "
            f"messages per second. With these messages and {COUNTED_SUBSCRIBERS} subscribers, PSVR costs less than "
            f"flooding above {min(break_even_rates):.1f} to {max(break_even_rates):.1f} "
            "publications per second, depending on the density. "
            f"Renewals add these messages per second: {', '.join(renewals)}.",
        ),
        ringps_radio.verdict(cells),
        by_construction(
            "with broadcast the number of messages is constant (not considering message loss)",
            "slides, Message overhead",
            "messages per publication with flooding: "
            + ", ".join(f"{c.mean:g} ± {c.half:g} with {r} in range" for r, c in flooded.items()),
            "Every node transmits the publication once, regardless of which nodes subscribe.",
        ),
        judge(
            "PSVR needs fewer messages than RingPS",
            "PSVR §4.2, Resolving drawbacks of [14]",
            "PSVR needs fewer messages at every data point"
            if psvr_is_cheaper
            else "PSVR does not need significantly fewer messages at every data point",
            [psvr_is_cheaper],
            "In PSVR, a publication can branch, and it stops at the last subscriber.",
        ),
        judge(
            "in denser networks shortcuts make paths shorter",
            "slides, Shorter Path; PSVR §5",
            f"with {', '.join(map(str, densities))} nodes in range, the messages per publication fall with the density "
            f"in {denser_wins.count(True)} of {len(denser_wins)} combinations of protocol and number of subscribers",
            [all_of(denser_wins)],
            "The claim agrees if the messages fall over all densities, for both protocols and every number of "
            "subscribers.",
            cause=OPEN,
        ),
    ]


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw the messages per publication without and with control overhead, and RingPS's saving on the lossy radio."""
    left, right, lossy = figure.subplots(1, 3)
    per_publication = _by_cell(cells)
    for in_range, colour in COLOURS.items():
        for name, dashes in (("PSVR", "-"), ("RingPS", "--")):
            line = [per_publication[name, in_range, s] for s in SUBSCRIBERS]
            label = f"{name}, {in_range} in range"
            draw_means(left, SUBSCRIBERS, line, colour, linestyle=dashes, markersize=3.5, label=label)
            control_per_s, messages_each = (
                structure_rate(cells, in_range),
                per_publication[name, in_range, COUNTED_SUBSCRIBERS].mean,
            )
            # At x publications per second, each publication bears 1/x of a second's control messages.
            right.plot(RATES, [messages_each + control_per_s / x for x in RATES], dashes, color=colour)
    _finish(left, "without control overhead", "subscribers", SUBSCRIBERS)
    _finish(
        right, f"with control overhead, {COUNTED_SUBSCRIBERS} subscribers", "publications per second", RATES
    )
    left.set_ylabel("messages per publication", color=GREY)
    left.set_ylim(0)
    right.set_yscale("log")
    right.yaxis.set_major_formatter(lambda x, _: f"{x:,.0f}")
    left.legend(frameon=False, fontsize=8, ncols=2, loc="upper left")
    style_axes(right)
    _draw_gains(lossy, cells)


def _draw_gains(axes: Axes, cells: list[Cell]) -> None:
    """Draw the percentage of flooding's messages that RingPS saves, by subscribers, for each density and fading."""
    gains = ringps_radio.lines(cells, ringps_radio.GAIN, "gain_percent")
    weakest_db = min(fading_db for _, fading_db in gains)
    for (in_range, fading_db), line in gains.items():
        x, dashes = [c.axes["subscribers"] for c in line], "--" if fading_db == weakest_db else ":"
        draw_means(
            axes,
            x,
            line,
            COLOURS[in_range],
            linestyle=dashes,
            markersize=3.5,
            label=f"{in_range} in range, {fading_db:g} dB",
        )
    axes.set(xscale="log", xlabel="subscribers")
    axes.set_xticks(x, [str(s) for s in x])
    axes.set_ylabel("messages per delivery that RingPS saves (%)", color=GREY)
    axes.set_title("with collisions and fading, smaller grid", loc="left", fontsize=11)
    style_axes(axes)
    axes.legend(frameon=False, fontsize=8, loc="lower left")


def _finish(axes: Axes, title: str, label: str, ticks: tuple[float, ...]) -> None:
    """Add the title, the x axis and the reference line of flooding to a panel."""
    axes.axhline(NODES, color="#000000", linewidth=1.4)
    axes.annotate("flooding", (ticks[0], NODES), xytext=(0, 3), textcoords="offset points", fontsize=9)
    axes.set(xscale="log", xlabel=label)
    axes.set_xticks(ticks, [f"{x:g}" for x in ticks])
    axes.set_title(title, loc="left", fontsize=11)
    style_axes(axes)
