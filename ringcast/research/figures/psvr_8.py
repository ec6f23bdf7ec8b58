"""Reproduces PSVR Fig. 8: delivery ratio by density, PSVR beside Shen's approach, on the log-distance radio.

The event engine simulates the complete stack. In each setting, both protocols have the same networks, tree layer,
subscribers, publications and repair period, so they are compared network by network. The square's side sets the density.

The paper's text states neither its timer periods, nor the strength of its slow fading, nor C_N, so the settings vary them
one at a time. The paper's claims are judged with the simple CSMA. IEEE 802.15.4 has a longer range, so its power is reduced
until nodes have as many neighbours.
"""

from collections.abc import Callable
from statistics import fmean
from typing import Any, NamedTuple

from engine.networks.network import Network, central_node, hops_from
from engine.radios.propagation import LEAST_QUALITY
from engine.run.batch import varied
from ringcast.research.figures import psvr_8_claims as claims
from ringcast.research.figures.psvr_8_plot import SIZE, draw
from ringcast.research.figures.radio_runs import SETTLED, connected_networks, delivery_columns, network_of
from ringcast.research.figures.result import FigureResult, cell

NODES = 60
LAST_PUBLICATION_S = 10.0  # before the end
FIRST_SEED = 100  # the period of 2 s was first tried on other networks


class Plan(NamedTuple):
    """The amount of work: sides of the square (m), networks for each, start of publications and end of runs (s)."""

    sides: tuple[float, ...]
    networks: int
    start_s: float
    end_s: float


PLANS = {
    "quick": Plan((200.0, 120.0), 2, 120.0, 190.0),
    "full": Plan((200.0, 140.0, 100.0), 10, 200.0, 400.0),
}
SAME_TREE = SETTLED | {"parent": "sticky"}
STANDARD = {"radio.mac": "ieee802.15.4", "radio.tx_dbm": -8.0}


def _pair(period_s: float, changes: dict[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the scenario changes for PSVR and for Shen, by protocol, each including `changes`.

    For a fair comparison, PSVR renews subscriptions and Shen exchanges tables with the same period `period_s`.
    """
    psvr = SAME_TREE | {"number_s": SETTLED["beacon_s"], "lease_s": period_s}
    return {
        "PSVR": {"protocol": {"name": "psvr", "params": psvr}, **changes},
        "Shen": {"protocol": {"name": "shen", "params": SAME_TREE | {"exchange_s": period_s}}, **changes},
    }


SETTINGS = {
    **{name: _pair(period_s, {}) for name, period_s in claims.PERIODS.items()},
    **{name: _pair(2.0, {"radio.fading_db": db}) for name, db in claims.FADINGS.items()},
    **{name: _pair(s, {"workload.subscribers": 1}) for name, s in claims.ONE_SUBSCRIBER.items()},
    **{name: _pair(2.0, {"protocol.params.max_neighbours": c}) for name, c in claims.BOUNDS.items()},
    claims.IEEE: _pair(2.0, STANDARD),
}
SERIES = {f"{name}, {setting}": run for setting, pair in SETTINGS.items() for name, run in pair.items()}
SERIES[claims.PATIENT] = SETTINGS[claims.SLOW]["PSVR"] | {"protocol.params.forget_s": 125.0}
SERIES[claims.DEFAULTS] = {}
MAIN_SETTINGS = (claims.FAST, claims.SLOW, claims.TESTBED_FADING, claims.IEEE)
"""The settings that are measured at every density. The others use the two sparsest, where PSVR loses most."""


def document(plan: Plan) -> dict[str, Any]:
    """A run of PSVR with its declared lease: a tenth of the nodes subscribes, and in every second one node publishes."""
    return {
        "version": 1,
        "topology": {
            "kind": "geometric",
            "n": NODES,
            "range_m": 40.0,  # for the drawing: links follow from the radio
            "side_m": plan.sides[0],
            "allow_disconnected": True,
        },
        "radio": {"kind": "log-distance", "mac": "simple"},
        "protocol": {"name": "psvr", "params": SETTLED},
        "protocol_defaults": "declared",
        "workload": {
            "publishers": {"share": 1.0},
            "subscribers": {"share": 0.1},
            "publications": "periodic",
            "rate_per_s": 1.0 / NODES,
            "start_s": plan.start_s,
            "end_s": plan.end_s - LAST_PUBLICATION_S,
        },
        "warmup_s": plan.start_s,
        "duration_s": plan.end_s,
    }


def mean_degree(network: Network) -> float:
    """Return the mean number of neighbours over links with a quality of at least `LEAST_QUALITY` in both directions.

    The IEEE 802.15.4 model keeps poorer links than the simple CSMA model, so this makes the two comparable.
    """
    assert network.quality is not None
    return 2 * sum(min(both) >= LEAST_QUALITY for both in network.quality) / network.n


def measure(scale: str, on_progress: Callable[[float], None]) -> FigureResult:
    """Simulate PSVR and Shen in each setting and density, and return the figure with their paired differences.

    The scale `quick` takes under a minute on two cores once the code is compiled.
    """
    plan = PLANS[scale]
    base, cells = document(plan), []
    for density_index, side in enumerate(plan.sides):
        # The number of nodes is fixed, so the side of the square sets the density.
        scenario = varied(base, {"topology.side_m": side})
        by_seed = connected_networks(scenario, plan.networks, first_seed=FIRST_SEED)
        seeds, networks = list(by_seed), list(by_seed.values())
        degrees = [2 * len(network.links) / NODES for network in networks]
        depths = [max(hops_from(central_node(net), net.adjacency).values()) for net in networks]
        ieee_networks = [network_of(varied(scenario, STANDARD | {"seed": seed})) for seed in seeds]
        axes = {"side_m": side, "degree": fmean(degrees)}
        cells += [
            cell("network", axes, "degree", degrees),
            cell("network", axes, "tree_depth", depths),
            cell(f"network, {claims.IEEE}", axes, "degree", [mean_degree(net) for net in ieee_networks]),
        ]
        samples: dict[str, dict[str, list[float]]] = {}
        # The two sparsest densities get all settings, and the other densities only the main settings.
        names = [name for name in SERIES if density_index < 2 or name.endswith(MAIN_SETTINGS)]
        for done, name in enumerate(names, 1):
            columns = delivery_columns(scenario, [SERIES[name] | {"seed": seed} for seed in seeds])
            on_progress((density_index + done / len(names)) / len(plan.sides))
            samples[name] = _samples(columns)
            cells += [cell(name, axes, metric, sample) for metric, sample in samples[name].items()]
        # Subtract Shen's delivery ratio and hop count from PSVR's, network by network.
        for setting in SETTINGS if density_index < 2 else MAIN_SETTINGS:
            for metric, difference in (("ratio", "difference"), ("hops", "hops_difference")):
                pairs = zip(
                    samples[f"PSVR, {setting}"][metric], samples[f"Shen, {setting}"][metric], strict=True
                )
                cells.append(cell(f"PSVR - Shen, {setting}", axes, difference, [a - b for a, b in pairs]))
    return FigureResult(cells, claims.verdicts(cells), draw, SIZE)


def _samples(columns: dict[str, list[Any]]) -> dict[str, list[float]]:
    """Convert the result columns of a batch into this figure's metrics, each with one value per run."""

    def per(total: str, count: str) -> list[float]:
        """Divide the column `total` by the column `count`, run by run."""
        return [a / b for a, b in zip(columns[total], columns[count], strict=True)]

    samples = {
        "ratio": columns["ratio"],
        "messages": per("transmissions", "publications"),
        "messages_per_delivery": per("transmissions", "delivered"),
        "hops": per("hops", "delivered"),
        "upkeep": [
            a + b for a, b in zip(columns["upkeep.structure"], columns["upkeep.subscriptions"], strict=True)
        ],
    }
    # `wrong.LAYER` counts a layer's incorrect variables. A protocol without that layer has no such column.
    for layer in ("tree", "ring", "pubsub"):
        if f"wrong.{layer}" in columns:
            samples[f"wrong_{layer}"] = columns[f"wrong.{layer}"]
    return samples
