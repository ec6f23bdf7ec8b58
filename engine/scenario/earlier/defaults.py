"""Writes the defaults of the versions before 3.0 into a stored document, where today's choice could differ."""

from typing import Any

from engine.networks.random_networks import Geometric
from engine.radios.ideal import IdealRadio
from engine.radios.shared_medium import SharedMedium
from engine.scenario.earlier.pinned import (
    Document,
    from_runs,
    part_of,
    pinned,
    radios_of,
    runs_of,
    topology_of,
    with_omitted,
)
from engine.scenario.earlier.signals import with_usable_network

_SIDE_M, _LORA_RANGE_M, _LORA_LINK_M = 1_000, 1_300, 750
_START_S, _RATE_PER_S = 30, 0.1


def with_old_defaults(document: Document) -> Document:
    """Return a copy of the document that gives the run of version 2.7.0."""
    # A radio is valid only with its MAC. Whether a run used its signals depends on the settings that it had written.
    document = pinned(with_usable_network(from_runs([with_simple_mac(run) for run in runs_of(document)])))
    return with_omitted(document, _area(document) | _traffic(document) | {"warmup_s": 0})


def with_simple_mac(run: Document) -> Document:
    """Return the document or the compared run with the simple MAC, if its log-distance radio names no MAC."""
    is_log_distance = part_of(run, "radio").get("kind") == "log-distance"
    return with_omitted(run, {"radio.mac": "simple"}) if is_log_distance else run


def _area(document: Document) -> dict[str, Any]:
    """Return the size of a generated network. Only LoRa enlarged a random network, and only as the main run's radio."""
    if not any(radio.needs_metres for radio in radios_of(document)):
        return _beside_field(document)
    if (topology := topology_of(document)) is not None and topology.regular:
        return {"topology.link_m": _LORA_LINK_M}
    if not isinstance(topology, Geometric) or topology.mean_degree is None:
        return _beside_field(document)
    is_lora = part_of(document, "radio").get("kind") == "lora"
    return {"topology.side_m": topology.side_for(_LORA_RANGE_M) if is_lora else _SIDE_M}


def _beside_field(document: Document) -> dict[str, Any]:
    """Return the side of a random network with waypoint mobility, which did not follow the field of movement."""
    kinds = [part_of(document, name).get("kind") for name in ("topology", "mobility")]
    return {"topology.side_m": _SIDE_M} if kinds == ["geometric", "waypoint"] else {}


def _traffic(document: Document) -> dict[str, Any]:
    radios, workload = radios_of(document), document.get("workload")
    if not isinstance(workload, dict):
        return {}
    values: dict[str, Any] = {"workload.start_s": _START_S, "workload.subscribers": 1}
    if any(isinstance(radio, SharedMedium) for radio in radios):
        values["workload.rate_per_s"] = _RATE_PER_S
    # The traffic ended with the run. Further traffic changes the last deliveries if frames or subscribers can get lost.
    if workload.get("churn_per_s") or any(
        not isinstance(radio, IdealRadio) or radio.loss for radio in radios
    ):
        times = document.get("duration_s"), workload.get("start_s", _START_S)
        if len(numbers := [t for t in times if isinstance(t, int | float)]) == len(times):
            values["workload.end_s"] = max(numbers)
    return values
