"""Compares PSVR 2 with PSVR, Shen's approach and flooding in deliveries, messages, control overhead and recovery time,
by density and fading.

Radio, subscribers and publications are those of PSVR Fig. 8. Protocols are compared network by network. Under that radio
no protocol is without wrong variables for long. So healing is measured on an ideal radio with the same links and the
protocols' own periods: after a neighbour of the root fails, and after all variables were corrupted.

PSVR and Shen's approach run with their declared periods, and on the tree of PSVR 2.
Verdicts compare PSVR 2 with the latter.
"""

from collections.abc import Callable
from statistics import fmean
from typing import Any

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from engine.networks.network import Network, central_node
from engine.registry import protocol
from engine.run.batch import varied
from ringcast.research.figures.by_density import line, means, plot_line
from ringcast.research.figures.evidence import all_of, at_most, judge, ratio
from ringcast.research.figures.parallel import play_runs
from ringcast.research.figures.psvr_8 import NODES, Plan, document
from ringcast.research.figures.radio_runs import (
    SETTLED,
    THREADS,
    connected_networks,
    delivery_columns,
)
from ringcast.research.figures.result import Cell, FigureResult, Verdict, cell, finding
from ringcast.research.plots import GREY, style_axes
from ringcast.research.tuning import QUIET_TREE, candidates

PLANS = {
    "quick": Plan((200.0, 120.0), 2, 180.0, 260.0),
    "full": Plan((200.0, 140.0, 100.0), 8, 300.0, 500.0),
}
QUICK_PSVR = "PSVR, same tree, lease of 5 s"
QUIET_SHEN, SLOW_SHEN = "Shen, same tree", "Shen, same tree, tables every 4 s"
PROTOCOLS: dict[str, tuple[str, dict[str, Any]]] = {
    "PSVR 2": ("psvr2", {"beacon_s": 0.25}),
    "PSVR": ("psvr", {}),
    QUICK_PSVR: ("psvr", candidates("psvr")["below ×1, top ×0.5"] | {"early_renewals": 0}),
    "Shen": ("shen", {}),
    QUIET_SHEN: ("shen", candidates("shen")["below ×1, top ×1"]),
    SLOW_SHEN: ("shen", candidates("shen")["below ×1, top ×2"]),
    "flooding": ("flooding", {}),
}
"""By title: the name, and parameters besides those of Fig. 8. PSVR 2 keeps its beacon period, since it repeats rarely."""
VARIANTS: dict[str, tuple[str, dict[str, Any]]] = {
    "PSVR 2, no floods": ("psvr2", {"beacon_s": 0.25, "memory": 0, "restless_s": 0}),
    "PSVR, same tree, lease of 2 s": ("psvr", QUIET_TREE | {"lease_s": 2.0}),
}
"""Measured on the lossy radio only. This PSVR renews as often as Shen exchanges tables, and keeps its T_wb of 25 s."""
STICKY = {"parent": "sticky"}
AT_ONCE = QUIET_TREE
STEPS: dict[str, dict[str, Any]] = {
    "PSVR, sticky parents": STICKY,
    "PSVR, and changes at once": AT_ONCE,
    "PSVR, and a lease of 3 s": AT_ONCE | {"lease_s": 3.0},
}
"""From PSVR towards PSVR 2: what its layers and a short lease bring by themselves."""
COLOURS = {
    "PSVR 2": "#009E73",
    "PSVR": "#0072B2",
    QUICK_PSVR: "#56B4E9",
    "Shen": "#D55E00",
    QUIET_SHEN: "#E69F00",
    SLOW_SHEN: "#CC79A7",
    "flooding": "#999999",
}
RADIOS: dict[str, dict[str, Any]] = {"": {}, ", slow fading": {"radio.fading_db": 3.0}}
FAULT_S = 100.0
HEALING_S = 150.0  # how long to watch; who takes longer counts with that
CLOSE = 0.05  # as in Fig. 8
FIRST_SEED = 1000  # PSVR 2 was designed on networks with lower seeds
METRICS = {
    "ratio": "delivered (%)",
    "messages": "transmissions per delivery",
    "upkeep": "control transmissions per node and second",
    "healed_failure": "healing time after a failure (s): ideal radio, hello 1 s",
}


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate PSVR 2 and its rivals at each density, and return the figure's data points and verdicts.

    Delivery and overhead are measured on the lossy radios, and recovery times on the ideal radio.
    """
    plan, cells = PLANS[scale], []
    total_steps = len(plan.sides) * (len(PROTOCOLS) * (len(RADIOS) + 1) + len(STEPS))
    done = 0
    for side in plan.sides:
        # The number of nodes is fixed, so the side of the square sets the density.
        scenario = varied(document(plan), {"topology.side_m": side})
        networks = connected_networks(scenario, plan.networks, first_seed=FIRST_SEED)
        degrees = [2 * len(network.links) / network.n for network in networks.values()]
        axes = {"side_m": side, "degree": fmean(degrees)}
        ratios: dict[str, list[float]] = {}
        for title, (name, own_params) in PROTOCOLS.items():
            for suffix, radio in RADIOS.items():
                samples = _deliveries(scenario, name, own_params, radio, list(networks))
                ratios[title + suffix] = samples["ratio"]
                cells += [cell(title + suffix, axes, metric, x) for metric, x in samples.items()]
                done += 1
                on_progress(done / total_steps)
            for metric, seconds in _healing(name, own_params, list(networks.values())).items():
                cells.append(cell(title, axes, metric, seconds))
            done += 1
            on_progress(done / total_steps)
        # These variants give PSVR some of PSVR 2's settings, one after the other.
        for title, params in STEPS.items():
            sample = _deliveries(scenario, "psvr", params, {}, list(networks))["ratio"]
            cells.append(cell(title, axes, "ratio", sample))
            done += 1
            on_progress(done / total_steps)
        for suffix, radio in RADIOS.items():
            for title, (name, own_params) in VARIANTS.items():
                samples = _deliveries(scenario, name, own_params, radio, list(networks))
                cells += [cell(title + suffix, axes, metric, x) for metric, x in samples.items()]
            # The differences in delivery ratio are paired by network.
            for rival in ("Shen", QUIET_SHEN):
                ratio_pairs = zip(ratios[f"PSVR 2{suffix}"], ratios[rival + suffix], strict=True)
                cells.append(
                    cell(f"PSVR 2 - {rival}{suffix}", axes, "difference", [a - b for a, b in ratio_pairs])
                )
    return FigureResult(cells, _verdicts(cells), _draw, (9.0, 7.0))


def _deliveries(
    square: dict[str, Any], name: str, own: dict[str, Any], radio: dict[str, Any], seeds: list[int]
) -> dict[str, list[float]]:
    """Simulate the protocol `name` on a lossy radio, and return delivery ratio, messages and overhead for each seed.

    `square` is the base scenario, `own` holds the protocol's parameters, and `radio` the changes to the radio.
    """
    # Of the common settings for the lower layers, use only the parameters that this protocol has.
    parameter_names = {p.name for p in protocol(name).all_params()}
    params = {key: value for key, value in SETTLED.items() if key in parameter_names} | own
    change = {"protocol": {"name": name, "params": params}, **radio}
    columns = delivery_columns(square, [{**change, "seed": seed} for seed in seeds])
    messages_and_deliveries = zip(columns["transmissions"], columns["delivered"], strict=True)
    overhead_parts = zip(columns["upkeep.structure"], columns["upkeep.subscriptions"], strict=True)
    return {
        "ratio": columns["ratio"],
        "messages": [a / b for a, b in messages_and_deliveries],
        "upkeep": [a + b for a, b in overhead_parts],
    }


def _healing(name: str, own: dict[str, Any], networks: list[Network]) -> dict[str, list[float]]:
    """Return each network's recovery time in seconds after a node failure and after state corruption, by metric.

    The protocol `name` runs with the parameters `own` on the ideal radio. Corruption is tested only if the protocol is
    self-stabilising. A run that does not recover counts as `HEALING_S`.
    """
    faults = {"healed_failure": [_failure(network) for network in networks]}
    if protocol(name).stabilises:
        faults["healed_corruption"] = [{"do": "corrupt", "node": "*", "layer": "*"}] * len(networks)
    base = {
        "version": 1,
        "radio": {"kind": "ideal"},
        "protocol": {"name": name, "params": own},
        "protocol_defaults": "declared",
        "duration_s": FAULT_S + HEALING_S,
    }
    healed = {}
    for metric, commands in faults.items():
        runs = [
            {
                "topology": _same_links(network),
                "events": [*_subscriptions(network), {"t": FAULT_S, **command}],
            }
            for network, command in zip(networks, commands, strict=True)
        ]
        seconds = play_runs(base, runs, THREADS)["healed_s"]
        healed[metric] = [HEALING_S if s is None else s for s in seconds]
    return healed


def _same_links(network: Network) -> dict[str, Any]:
    """Return an explicit topology with this network's links, so that they do not depend on a radio."""
    links = [[network.ids[a], network.ids[b]] for a, b in network.links]
    return {"kind": "explicit", "nodes": [{"id": node} for node in network.ids], "links": links}


def _subscriptions(network: Network) -> list[dict[str, Any]]:
    """Return the commands by which every tenth node subscribes."""
    return [{"t": 0.0, "do": "subscribe", "node": node, "channel": "c"} for node in network.ids[::10]]


def _failure(network: Network) -> dict[str, Any]:
    """Return the command that fails the root's neighbour with the highest degree."""
    around = network.adjacency
    busiest = max(around[central_node(network)], key=lambda v: len(around[v]))
    return {"do": "fail-node", "node": network.ids[busiest]}


def _verdicts(cells: list[Cell]) -> list[Verdict]:
    """Judge the claims of docs/psvr2.md about PSVR 2's delivery ratio, recovery time and control overhead."""
    degrees = ", ".join(f"{c.axes['degree']:.0f}" for c in line(cells, "PSVR", "ratio"))
    verdicts = []
    for suffix in RADIOS:
        differences = line(cells, f"PSVR 2 - {QUIET_SHEN}{suffix}", "difference")
        verdicts.append(
            judge(
                f"PSVR 2 with its fallback flooding delivers as much as Shen's protocol on the same tree{suffix}",
                "docs/psvr2.md",
                f"delivery ratio of PSVR 2 minus that of Shen, paired by network, at degree {degrees}: "
                f"{means(differences)}. Delivery ratios: PSVR 2 {means(line(cells, f'PSVR 2{suffix}', 'ratio'))}; PSVR "
                f"{means(line(cells, f'PSVR{suffix}', 'ratio'))} with its declared periods. Without its fallback "
                f"flooding, PSVR 2 delivers {means(line(cells, f'PSVR 2, no floods{suffix}', 'ratio'))}, and Shen's "
                f"protocol delivers {means(line(cells, QUIET_SHEN + suffix, 'ratio'))}",
                [all_of(at_most(-CLOSE, c) for c in differences)],
                f"The claim agrees if the difference's confidence interval lies above -{CLOSE:g} at every density.",
                whose="own",
            )
        )
    for metric, fault in (
        ("healed_failure", "one router fails"),
        ("healed_corruption", "all variables are corrupted"),
    ):
        psvr2, psvr = line(cells, "PSVR 2", metric), line(cells, QUICK_PSVR, metric)
        verdicts.append(
            judge(
                f"PSVR 2 recovers at least twice as fast as PSVR with the same tree and a lease of 5 s after {fault}",
                "docs/psvr2.md",
                f"healing time in seconds at degree {degrees}: PSVR 2 {means(psvr2)}; {QUICK_PSVR}: {means(psvr)}; "
                f"PSVR with declared periods {means(line(cells, 'PSVR', metric))}",
                [all_of(at_most(ratio(a, b), 0.5) for a, b in zip(psvr2, psvr, strict=True))],
                "The runs use the ideal radio, and both protocols have the same periods for hellos, the tree and the "
                "ring. PSVR waits for its leases, and runs without Ringcast's early renewals. Healing times are capped at "
                f"{HEALING_S:g} s.",
                whose="own",
            )
        )
    for suffix in RADIOS:
        psvr2, shen, slow_shen = (
            line(cells, title + suffix, "upkeep") for title in ("PSVR 2", QUIET_SHEN, SLOW_SHEN)
        )
        verdicts.append(
            Verdict(
                f"PSVR 2 has no more control overhead than Shen's protocol on the same tree with tables every 2 s{suffix}",
                "docs/psvr2.md",
                f"control transmissions per node and second at degree {degrees}: PSVR 2 {means(psvr2)}; Shen {means(shen)}",
                finding(all(a.mean <= b.mean for a, b in zip(psvr2, shen, strict=True))),
                "The finding holds for the means at every density. With tables every 4 s, Shen's protocol "
                f"needs only {means(slow_shen)} transmissions.",
                whose="own",
            )
        )
    return verdicts


def _draw(figure: Figure, cells: list[Cell]) -> None:
    """Draw one panel for each metric, with all protocols over the network density."""
    panels = figure.subplots(2, 2).flat
    for axes, (metric, label) in zip(panels, METRICS.items(), strict=True):
        _panel(axes, cells, metric, 100.0 if metric == "ratio" else 1.0)
        axes.set_title(label, loc="left", fontsize=11)
        axes.set_ylim(0)
    figure.legend(
        *panels[0].get_legend_handles_labels(), loc="outside upper center", ncols=4, frameon=False, fontsize=9
    )
    figure.supxlabel(
        f"mean number of neighbours ({NODES} nodes); dashed: slow fading; hello every 2 s, except for healing times",
        color=GREY,
        fontsize=10,
    )


def _panel(axes: Axes, cells: list[Cell], metric: str, scale: float) -> None:
    """Draw one metric of all protocols by density."""
    for title, colour in COLOURS.items():
        for suffix, dashes in zip(RADIOS, ("-", "--"), strict=True):
            points = line(cells, title + suffix, metric)
            plot_line(axes, points, scale, colour, dashes, None if suffix else title)
    style_axes(axes)
