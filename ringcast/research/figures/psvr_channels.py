"""Tests what further channels cost PSVR: the SUB messages of §4.1, and the memory of §4.3.

The paper compares its single SUB with the SUB for each channel in its reference [14], which is RingPS. RingPS also needs
more messages with one channel, because its SUBs travel around the ring. That ratio is not part of the claimed factor.
"""

from collections.abc import Callable
from itertools import product
from typing import Any

from matplotlib.figure import Figure

from engine.core.rng import Stream
from engine.run.batch import play_one
from ringcast.research.figures.curves import Points
from ringcast.research.figures.drawing import draw_means
from ringcast.research.figures.evidence import all_of, by_construction, judge, ratio, within
from ringcast.research.figures.parallel import map_calls
from ringcast.research.figures.result import OPEN, Cell, FigureResult, Verdict, cell
from ringcast.research.plots import GREY, style_axes

CHANNELS = (1, 2, 4, 8)
NETWORKS = {"quick": 3, "full": 20}
NODES, DEGREE, SUBSCRIBERS = 50, 8, 5
FROM_S, UNTIL_S = 100.0, 300.0
PROTOCOLS = {"psvr": "PSVR", "ringps": "RingPS"}
ALL, HALF = "all channels", "half of the channels"
TOLERANCE = 0.2
MEMORY = "memory.subscriptions"
_COLOURS = {"PSVR": "#0072B2", "RingPS": "#D55E00", ALL: "#0072B2", HALF: "#56B4E9"}


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Count the SUBs of both protocols and PSVR's stored numbers, for each number of channels, on the same networks."""
    grid = [*product([ALL], CHANNELS), *product([HALF], CHANNELS[1:])]
    cells: list[Cell] = []
    for done, (wanted, channels) in enumerate(grid):
        on_progress(done / len(grid))
        axes, subs = {"channels": channels}, {}
        scenarios = [_scenario(seed, channels, wanted) for seed in range(NETWORKS[scale])]
        for name, title in PROTOCOLS.items():
            early, late = (_rows(scenarios, name, until_s) for until_s in (FROM_S, UNTIL_S))
            subs[name] = [b["sent.SUB"] - a["sent.SUB"] for a, b in zip(early, late, strict=True)]
            cells.append(cell(f"{title}, {wanted}", axes, "subs", subs[name]))
            if name == "psvr":
                cells.append(cell(f"{title}, {wanted}", axes, "numbers", [row[MEMORY] for row in late]))
        ratios = [a / b for a, b in zip(subs["ringps"], subs["psvr"], strict=True)]
        if channels == 1:
            with_one = ratios
        cells.append(cell(wanted, axes, "factor", [a / b for a, b in zip(ratios, with_one, strict=True)]))
    return FigureResult(cells, _verdicts(cells), _draw, (10.0, 3.8))


def _scenario(seed: int, channels: int, wanted: str) -> dict[str, Any]:
    """Return a network whose subscribers each subscribe to all channels, or to a random half of the channels."""
    stream, events = Stream(seed, "channels"), []
    for v in range(SUBSCRIBERS):
        own = list(range(channels))
        for _ in range(channels // 2 if wanted == HALF else 0):
            own.pop(stream.below(len(own)))
        events += [{"t": 0.0, "do": "subscribe", "node": str(v), "channel": f"c{c}"} for c in own]
    topology = {"kind": "geometric", "n": NODES, "mean_degree": DEGREE}
    return {"version": 1, "seed": seed, "topology": topology, "radio": {"kind": "ideal"}, "events": events}


def _rows(scenarios: list[dict[str, Any]], name: str, until_s: float) -> list[dict[str, Any]]:
    """Simulate each scenario with this protocol, and return the results."""
    changes = {"protocol": {"name": name}, "protocol_defaults": "declared", "duration_s": until_s}
    common = {"parameters": changes, "engine": "compiled", "judged": False, "metrics": [MEMORY]}
    rows = map_calls(play_one, [{"base": scenario, **common} for scenario in scenarios])
    if errors := [row["error"] for row in rows if row["error"]]:
        raise AssertionError(errors[0])
    return rows


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the claim on the SUBs, and list the formula for the memory."""
    points = Points("channels", cells)
    factors, of_half = points.line(ALL, "factor")[1:], points.line(HALF, "factor")
    psvr, ringps = (points.line(f"{title}, {ALL}", "subs") for title in PROTOCOLS.values())
    numbers = points.line(f"PSVR, {ALL}", "numbers")
    return [
        judge(
            "one SUB for all n_c channels reduces the number of SUBs by a factor of about n_c, if each subscriber wants "
            "all channels",
            "PSVR §4.1",
            f"with {points.places} channels, PSVR sends {_means(psvr, 0)} SUBs in {UNTIL_S - FROM_S:g} s, and RingPS "
            f"sends {_means(ringps, 0)}. From {factors[0].axes['channels']} channels on, the factor is "
            f"{_means(factors, 2)}. If each subscriber wants only a random half of the channels, it is "
            f"{_means(of_half, 2)}",
            [all_of(within(ratio(c, c.axes["channels"]), 1 - TOLERANCE, 1 + TOLERANCE) for c in factors)],
            f"The claim agrees if the factor is within {100 * TOLERANCE:.0f} % of n_c for every number of channels. "
            "RingPS is the paper's reference [14], and has the same lease. The factor is the ratio of both protocols' "
            "SUBs, divided by that ratio with one channel, which comes from sending SUBs over the tree instead of the "
            f"ring. {SUBSCRIBERS} of {NODES} nodes subscribe to all channels, as the claim presumes: a node with fewer "
            "channels has fewer SUBs to combine, and fewer other subscribers stop its SUB.",
            cause=OPEN,
        ),
        by_construction(
            "the scheme for unsubscriptions needs (2+4)·C_N bytes per node",
            "PSVR §4.3",
            f"with {points.places} channels, a node stores {_means(numbers, 1)} numbers on average, which are three for "
            "each position and channel",
            "The formula counts a candidate of 2 bytes and a time of 4 bytes for each ring position, and a node has at "
            "most C_N positions. It holds per channel: the paper considers a single channel unless it says otherwise "
            "(§3), and the table has a row for each channel. Beside these two values, each entry stores the next "
            "subscriber itself. The lower layers need further memory.",
        ),
    ]


def _means(line: list[Cell], decimals: int) -> str:
    """Format the means of a line."""
    return ", ".join(f"{c.mean:.{decimals}f}" for c in line)


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw the SUBs, the factor that a single SUB saves, and PSVR's memory, by the number of channels."""
    points = Points("channels", cells)
    panels = {
        f"SUBs in {UNTIL_S - FROM_S:g} s": {
            x: points.line(f"{x}, {ALL}", "subs") for x in PROTOCOLS.values()
        },
        "factor saved by a single SUB": {x: points.line(x, "factor") for x in (ALL, HALF)},
        "numbers that a node stores": {"PSVR": points.line(f"PSVR, {ALL}", "numbers")},
    }
    for axes, (label, lines) in zip(figure.subplots(1, len(panels)), panels.items(), strict=True):
        for name, line in lines.items():
            words = name if name in PROTOCOLS.values() else f"subscribers want {name}"
            draw_means(
                axes, [c.axes["channels"] for c in line], line, _COLOURS[name], markersize=4, label=words
            )
        axes.set(xlabel="channels", xticks=points.x, ylim=(0, 1.2 * axes.get_ylim()[1]))
        axes.set_ylabel(label, color=GREY)
        style_axes(axes)
        axes.legend(frameon=False, fontsize=9, loc="upper left")
