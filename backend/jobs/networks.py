"""Builds the network of one run of a sweep, with the data for a small drawing. Call it in a worker."""

from contextlib import suppress
from pathlib import Path
from typing import Any

from backend.catalogue.networks import facts
from backend.errors import Refusal
from backend.jobs import folders, results
from backend.jobs.roles import roles_of
from backend.jobs.schemas import SweepNetwork, SweepPicture
from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.networks.network import Network
from engine.networks.random_networks import Geometric
from engine.run.environment.live_network import LiveNetwork
from engine.run.run import Run
from engine.scenario.automatic.record import written_into
from engine.scenario.automatic_area import automatic_size
from engine.scenario.earlier.stored_runs import document_of_row
from engine.scenario.scenario import load_scenario
from engine.sweeps.damage import DamagedFile
from engine.sweeps.versions import is_other_engine

MAX_NODES, MAX_LINKS = 1_000, 12_000
"""Larger networks are unreadable in a small drawing, and their layout takes seconds."""
FIELDS = (
    "version",
    "seed",
    "topology",
    "protocol",
    "protocol_defaults",
    "link_selection",
    "radio",
    "duration_s",
)
"""The fields that determine the network and its tree. Without the events, failed runs have a network too."""


def network(root: Path, id: str, number: int) -> SweepNetwork:
    """Describe the network of a run, simulated or not. Raises Refusal if there is no such run, and ScenarioError."""
    sweep, engine, automatic = folders.sweep_with_run(root, id, number), folders.engine_of(root, id), None
    if is_other_engine(engine):
        with suppress(Refusal, DamagedFile):  # a run without a row has a network too
            automatic = results.row_of(root, id, number)["automatic"]
    document = document_of_row(engine, sweep.document(number, engine), automatic)
    answer = network_of(document)
    if picture := answer.picture:
        with suppress(ScenarioError):  # a run with an invalid workload still has a network
            picture.publishers, picture.subscribers, picture.roles_seed = roles_of(load_scenario(document))
    return answer


def network_of(document: dict[str, Any]) -> SweepNetwork:
    """Describe the network at the start of a scenario. Raises ScenarioError.

    A network that is small enough also gets the data for a drawing, with the correct spanning tree if that is predictable.
    """
    kept = {key: document[key] for key in FIELDS if key in document}
    if kept.get("radio", {}).get("nodes"):  # these settings may name nodes that join later
        kept["events"] = [event for event in document.get("events", ()) if event.get("do") == "add-node"]
    if "mobility" in document:  # a random network with mobile nodes has its own area and first positions
        mobile = load_scenario(
            kept | {key: document[key] for key in ("mobility", "clients") if key in document}
        )
        if mobile.mobility.moves and isinstance(mobile.topology, Geometric) and mobile.clients is None:
            first = mobile.network()
            picture = _picture(first, NONE) if _is_drawable(first) else None
            return SweepNetwork(facts=facts(first), depth=None, picture=picture)
        size = automatic_size(mobile.topology, mobile.radio, mobile.seed, mobile.mobility)
        kept = written_into(kept, {f"topology.{name}": x for name, x in size.items()})
    scenario = load_scenario(kept)
    network_without_layout = scenario.network(drawn=False)
    answer = SweepNetwork(facts=facts(network_without_layout), depth=None, picture=None)
    if not _is_drawable(network_without_layout):
        return answer
    run = Run(scenario, trace="none")
    answer.picture = _picture(run.network, run.root)
    # If nodes choose links by their quality or under a limit, the tree depends on the frames that they will receive.
    if "tree" in run.protocol.overlays and not (run.simulation.by_use or run.simulation.is_crowded):
        correct_tree = run.simulation.truth()
        answer.depth = max(correct_tree.dist)
        answer.picture.parent = correct_tree.parent
        answer.picture.roots = sorted(set(correct_tree.root) - {NONE})
    return answer


def _is_drawable(network: Network) -> bool:
    return network.n <= MAX_NODES and len(network.links) <= MAX_LINKS


def _picture(network: Network | LiveNetwork, root: int) -> SweepPicture:
    return SweepPicture(
        x=[_short(x) for x in network.x],
        y=[_short(y) for y in network.y],
        links=[end for link in network.links for end in link],
        parent=None,
        roots=[] if root == NONE else [root],
        ids=list(network.ids),
        names=list(network.names),
        unit_m=network.scale_m,
    )


def _short(x: float) -> float:
    """Round to five significant digits."""
    return float(f"{x:.5g}")
