"""Adapts a scenario's defaults to a slow radio with a long range."""

from typing import Any

from backend.choices.links import is_out_of_range
from backend.choices.remedies import Remedy
from engine.networks.random_networks import Geometric
from engine.run.setup.setup import Setup
from engine.run.warnings.radio_fit import is_clique
from engine.scenario.proposal import DURATION_S, MARGIN, RATE_PER_S, proposed_workload
from engine.scenario.scenario import Scenario
from engine.scenario.workload import Workload


def adapted(document: dict[str, Any], scenario: Scenario) -> tuple[dict[str, Any], list[str]]:
    """Return the top-level fields with which default sizes, traffic and duration suit the radio, and notes on them."""
    if scenario.radio.protocol_hints.start_up_s:
        # The set-up panel moves the traffic itself, because only it knows the previous radio.
        note = f"The run hurries through a start-up of {scenario.warmup_s:,g} s, which the metrics leave out."
        if scenario.mobility.moves or getattr(scenario.topology, "trace", None):
            note += " Movement and link traces do not wait for its end."
        return {}, [note] if scenario.warmup_s else []
    topology, workload, scale = scenario.topology, scenario.workload, scenario.radio.time_scale
    change: dict[str, Any] = {}
    notes = []
    # Mobile nodes would gather in the field of their own model, so their network keeps its size.
    is_default = (
        isinstance(topology, Geometric) and topology.side_m == Geometric.model_fields["side_m"].default
    )
    if is_default and not scenario.mobility.moves and (side_m := scenario.default_side_m):
        change["topology"] = {**document["topology"], "side_m": side_m}
        notes.append(f"The network is {side_m / 1000:.1f} km wide, to suit the range of this radio.")
    if workload is not None and _is_sample(workload) and workload.rate_per_s > RATE_PER_S / scale:
        change["workload"] = {**document["workload"], "rate_per_s": RATE_PER_S / scale}
        notes.append(
            f"Each publisher publishes about every {scale / RATE_PER_S:g} s, because frames are slow."
        )
        if workload.end_s is None and scenario.duration_s < scale * DURATION_S:
            change["duration_s"] = scale * DURATION_S
    return change, notes


def _is_sample(workload: Workload) -> bool:
    """Return whether a workload has the default rate, or the timing of the sample traffic of some radio."""
    sample = proposed_workload(1)
    timing = ("publications", "subscribe_s", "start_s")
    is_timed_alike = all(getattr(workload, name) == getattr(sample, name) for name in timing)
    return workload.rate_per_s == RATE_PER_S or (is_timed_alike and workload.rate_per_s < RATE_PER_S)


def narrower(document: dict[str, Any], made: Setup) -> Remedy | None:
    """Return the remedy for a random network that is too wide for the radio's settings, or None.

    A network's default size suits the usual range, so that all settings of a radio can be compared on the same network.
    """
    topology, range_m = made.scenario.topology, made.scenario.radio.range_m()
    if not isinstance(topology, Geometric) or topology.mean_degree is None or made.scenario.mobility.moves:
        return None
    if (
        not range_m
        or not is_out_of_range(made)
        or (side_m := topology.side_for(MARGIN * range_m)) >= topology.side_m
    ):
        return None
    change = {"topology": {**document["topology"], "side_m": side_m}}
    return Remedy("", f"on a network that is {side_m / 1000:.1f} km wide", change)


def single_hop(made: Setup) -> list[str]:
    """Return a note if the network is so small for a radio with a long range that no node needs a relay."""
    if made.scenario.radio.usual_range_m is None or not is_clique(made.first_network):
        return []
    return [
        "With this radio, every node hears every other node. For several hops, generate a network, "
        "or open a file with positions that are kilometres apart."
    ]
