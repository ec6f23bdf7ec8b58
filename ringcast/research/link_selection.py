"""Measures how automatic link selection and early renewal affect PSVR's delivery ratio, for docs/traces.md.

ringcast study link-selection grenoble.k7.gz
ringcast study link-selection-restarts
ringcast study link-selection-mobility

`restarts` shows that a node which reboots or joins misses more publications with the selection than without it.
`mobility` shows that thresholds harm where many nodes move fast, but help where one node moves slowly.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from engine.run.batch import play_one
from ringcast.research.bench.report import table
from ringcast.research.figures.result import cell
from ringcast.research.measured_links import BUSY, QUIET, read, read_trace, topologies
from ringcast.research.progress import OnProgress, tracked

SEEDS = range(201, 216)
"""The thresholds of link selection were chosen with other seeds."""
PLAIN = {"kind": "geometric", "n": 36, "mean_degree": 6, "side_m": 100}
BASE = {
    "version": 1,
    "topology": PLAIN | {"weak_links": 0.45},
    "radio": {"kind": "measured"},
    "protocol": {"name": "psvr"},
    "protocol_defaults": "declared",
    "workload": {"publishers": 4, "subscribers": 8, "subscribe_s": 40, "rate_per_s": 0.1}
    | {"start_s": 80, "end_s": 140},
    "duration_s": 170,
}
OUTAGE = [
    {"t": 100, "do": "fail-node", "nodes": {"role": "router", "count": 1}},
    {"t": 110, "do": "restore-node", "nodes": {"role": "failed"}},
]
NETWORKS: dict[str, list[dict[str, Any]]] = {
    "Weak links": [{}],
    "Weak links, a node fails for 10 s": [{"events": OUTAGE}],
    "Weak links, 20 nodes of degree 4": [{"topology.n": 20, "topology.mean_degree": 4}],
    "Weak links, 64 nodes of degree 10": [{"topology.n": 64, "topology.mean_degree": 10}],
    "20 % loss on every link": [{"topology": PLAIN, "radio.loss": 0.2}],
    "IEEE 802.15.4 in a square of 280 m": [
        {"topology": PLAIN | {"side_m": 280}, "radio": {"kind": "log-distance", "mac": "ieee802.15.4"}}
    ],
}
"""The changes to `BASE`. The seeds take the entries of a list in turn."""
VARIANTS: dict[str, dict[str, Any]] = {
    "selection off": {"link_selection": "off"},
    "default": {},
    "default, `early_renewals` = 3": {"protocol.params.early_renewals": 3},
}

FEW_SEEDS = range(301, 309)
SMALL = {"kind": "geometric", "n": 20, "mean_degree": 8, "side_m": 100}
ON_RADIO = {"topology": SMALL, "radio": {"kind": "log-distance", "mac": "simple"}}
EVENT_S = 50
ONE_MINUTE = {
    "protocol.name": "psvr2",
    "workload": {"publishers": ["1", "2"], "subscribers": 6, "publications": "periodic", "rate_per_s": 0.5}
    | {"start_s": EVENT_S, "end_s": EVENT_S + 60},
    "duration_s": EVENT_S + 65,
}
"""The changes to `BASE` for the tables of small networks. Publications begin with the event, if there is an event."""


def _restarts() -> dict[str, dict[str, Any]]:
    """Return the scenarios in which the only subscriber runs from the start, reboots or joins, by their row's name."""
    reboot = [
        {"t": EVENT_S - 10, "do": "fail-node", "node": "0"},
        {"t": EVENT_S, "do": "restore-node", "node": "0"},
    ]
    join = {"t": EVENT_S, "do": "add-node", "id": "new", "x": 50, "y": 50}
    networks: list[tuple[str, dict[str, Any], dict[str, Any]]] = [
        ("Weak links", {"topology": SMALL | {"weak_links": 0.45}}, join | {"links": ["3", "4", "5"]}),
        ("`log-distance`", ON_RADIO, join),
    ]
    publications = [
        {"t": EVENT_S + k + 0.5, "do": "publish", "node": str(1 + k % 2), "channel": "c"} for k in range(60)
    ]
    return {
        f"{links}, the subscriber {case}": ONE_MINUTE
        | network
        | {
            "workload": None,
            "events": [
                *events,
                {"t": EVENT_S if events else 0, "do": "subscribe", "node": node, "channel": "c"},
                *publications,
            ],
        }
        for links, network, joining in networks
        for case, node, events in (
            ("keeps running", "0", []),
            ("reboots", "0", reboot),
            ("joins", "new", [joining]),
        )
    }


def _mobility() -> dict[str, dict[str, Any]]:
    """Return the scenarios with different numbers of mobile nodes, by their row's name."""
    model = {"kind": "waypoint", "speed_m_per_s": [5, 10], "width_m": 100, "height_m": 100}
    model |= {"steady_start": False}
    anywhere = {"topology.allow_disconnected": True}
    sparse: dict[str, Any] = {
        "topology": SMALL | {"side_m": 210},
        "radio": {"kind": "log-distance", "mac": "ieee802.15.4"},
    }
    sparse |= {"protocol.name": "psvr"}
    slow = model | {"speed_m_per_s": 1, "width_m": 210, "height_m": 210, "nodes": 1}
    return {
        f"`log-distance`, {count} mobile": ONE_MINUTE
        | ON_RADIO
        | (anywhere | {"mobility": model | {"nodes": count}} if count else {})
        for count in (0, 1, 2, 5, 6, 10)
    } | {
        "PSVR on IEEE 802.15.4 in a square of 210 m, 0 mobile": ONE_MINUTE | sparse,
        "The same, 1 mobile at 1 m/s": ONE_MINUTE | sparse | anywhere | {"mobility": slow},
    }


BY_HAND = {"quality_in": 0.95, "quality_out": 0.2, "parent": "sticky", "hello_timeout_s": 9.6}
"""The values that the selection chooses for a static network on the radio `log-distance`."""
SMALL_TABLES: dict[str, tuple[dict[str, dict[str, Any]], dict[str, dict[str, Any]]]] = {
    "restarts": (_restarts(), {name: VARIANTS[name] for name in ("selection off", "default")}),
    "mobility": (
        _mobility(),
        {"selection off": VARIANTS["selection off"], "thresholds set by hand": {"protocol.params": BY_HAND}},
    ),
}
"""The rows and the columns of each table of small networks."""


def delivered(
    networks: Sequence[Mapping[str, Any]],
    variant: Mapping[str, Any],
    seeds: range = SEEDS,
    engine: str = "compiled",
) -> str:
    """Simulate PSVR with all seeds, and format the mean percentage delivered with its confidence interval.

    `networks` and `variant` are changes to the scenario `BASE`. The seeds use the entries of `networks` in turn.
    """
    percentages = []
    for seed in seeds:
        row = play_one(
            BASE, {**networks[seed % len(networks)], **variant, "seed": seed}, engine, judged=False
        )
        if row["error"]:
            raise RuntimeError(f"seed {seed}: {row['error']}")
        percentages.append(100 * row["delivered"] / row["expected"])
    summary = cell("psvr", {}, "delivered", percentages)
    return f"{summary.mean:.1f} ±{summary.half:.1f}"


def small_table(name: str, on_progress: OnProgress) -> str:
    """Return a table of SMALL_TABLES as Markdown."""
    cases, variants = SMALL_TABLES[name]
    rows = [
        [title, *(delivered([case], x, FEW_SEEDS, "interpreted") for x in variants.values())]
        for title, case in tracked(cases.items(), on_progress)
    ]
    return table(["links", *variants], rows)


def networks_table(trace: str, on_progress: OnProgress) -> str:
    """Return the table of NETWORKS as Markdown. `trace` is the name of a K7 file, or empty. Raises: ScenarioError"""
    networks = dict(NETWORKS)
    if trace:
        content = read(trace)
        # A quiet and a busy radio channel each get a row, with a network for each measurement round.
        for channel in (QUIET, BUSY):
            ratios = read_trace(content, channel).ratios
            networks[f"Grenoble, channel {channel}"] = [{"topology": x} for x in topologies(ratios)]
    rows = [
        [title, *(delivered(x, variant) for variant in VARIANTS.values())]
        for title, x in tracked(networks.items(), on_progress)
    ]
    return table(["links", *VARIANTS], rows)
