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
    if "mobility" in document:  # mobile nodes get another area
        mobile = load_scenario(kept | {"mobility": document["mobility"]})
        size = automatic_size(mobile.topology, mobile.radio, mobile.seed, mobile.mobility)
        kept = written_into(kept, {f"topology.{name}": x for name, x in size.items()})
    scenario = load_scenario(kept)
    network_without_layout = scenario.network(drawn=False)
    answer = SweepNetwork(facts=facts(network_without_layout), depth=None, picture=None)
    if network_without_layout.n > MAX_NODES or len(network_without_layout.links) > MAX_LINKS:
        return answer
    run = Run(scenario, trace="none")
    answer.picture = SweepPicture(
        x=[_short(x) for x in run.network.x],
        y=[_short(y) for y in run.network.y],
        links=[end for link in run.network.links for end in link],
        parent=None,
        roots=[] if run.root == NONE else [run.root],
        ids=list(run.network.ids),
        names=list(run.network.names),
        unit_m=run.network.scale_m,
    )
    # If nodes choose links by their quality or under a limit, the tree depends on the frames that they will receive.
    if "tree" in run.protocol.overlays and not (run.simulation.by_use or run.simulation.is_crowded):
        correct_tree = run.simulation.truth()
        answer.depth = max(correct_tree.dist)
        answer.picture.parent = correct_tree.parent
        answer.picture.roots = sorted(set(correct_tree.root) - {NONE})
    return answer


def _short(x: float) -> float:
    """Round to five significant digits."""
    return float(f"{x:.5g}")
