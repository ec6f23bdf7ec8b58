"""Finds connected networks for a radio, and simulates many compiled runs on them, for PSVR Fig. 8 and 11."""

import os
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from engine.networks.network import Network, components
from engine.run.batch import varied
from engine.scenario.scenario import load_scenario
from ringcast.research.figures.parallel import play_runs

THREADS = min(os.cpu_count() or 1, 8)
SETTLED = {
    "hello_s": 2.0,
    "hello_timeout_s": 20.0,
    "quality_in": 0.95,
    "quality_out": 0.2,
    "beacon_s": 2.0,
}
"""Parameters of the lower layers in all of these runs: a link is used once its quality is good, and given up late."""


def network_of(document: Mapping[str, Any]) -> Network:
    """The network of a scenario, with the links that its radio gives."""
    return load_scenario(dict(document)).network()


def connected(network: Network, min_quality: float = 0.0) -> bool:
    """Whether links of at least this quality (0 … 1) connect all nodes."""
    assert network.quality is not None
    neighbours: list[list[int]] = [[] for _ in network.ids]
    for (a, b), (there, back) in zip(network.links, network.quality, strict=True):
        if min(there, back) >= min_quality:
            neighbours[a].append(b)
            neighbours[b].append(a)
    return len(components(network.n, neighbours)) == 1


def connected_networks(
    document: Mapping[str, Any], count: int, min_quality: float = 0.0, first_seed: int = 0
) -> dict[int, Network]:
    """Return, by seed, the first `count` networks that are connected by links of at least `min_quality`."""
    networks: dict[int, Network] = {}
    seed = first_seed
    while len(networks) < count:
        network = network_of(varied(document, {"seed": seed}))
        if connected(network, min_quality):
            networks[seed] = network
        seed += 1
    return networks


def delivery_columns(
    document: Mapping[str, Any],
    runs: Sequence[Mapping[str, Any]],
    on_progress: Callable[[int], None] = lambda done: None,
) -> dict[str, list[Any]]:
    """Simulate the scenario `document` once with each set of changes in `runs`, and return the columns of `run_batch`.

    The added column `ratio` has the deliveries as a share of the expected deliveries.
    Raises: AssertionError if a run failed or expected no receiver.
    """
    columns = play_runs(document, runs, THREADS, on_progress)
    for run, error in zip(runs, columns["error"], strict=True):
        if error is not None:
            raise AssertionError(f"{dict(run)}: {error}")
    if not all(columns["expected"]):
        raise AssertionError("no publication of a run has an expected receiver: the run is too short")
    pairs = zip(columns["delivered"], columns["expected"], strict=True)
    columns["ratio"] = [delivered / expected for delivered, expected in pairs]
    return columns
