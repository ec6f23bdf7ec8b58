"""Lists the settings that cannot affect a scenario's run, whatever their values are, because of its other settings.

A sweep refuses such a setting as an axis, and its form does not offer it.
"""

from collections.abc import Iterator, Sequence
from typing import TypeAlias

from engine.commands.storm import Storm
from engine.networks.builtin import Builtin
from engine.networks.explicit import Explicit
from engine.networks.random_networks import Geometric
from engine.networks.regular_networks import Regular
from engine.radios.ideal import IdealRadio
from engine.radios.lora import LoRa
from engine.radios.own_mesh import has_all_powers, uses_signals
from engine.radios.propagation import Propagation
from engine.radios.shared_medium import SharedMedium
from engine.scenario.overridden import OF_POSITIONS, have_own_powers, owes_nothing_to_preset
from engine.scenario.scenario import Scenario

_PLACING = ("add-node", "move-node")
_Unused: TypeAlias = Iterator[tuple[Sequence[str], str]]
"""The names of some settings, and the cause."""


def unused_settings(scenario: Scenario, *, knows_places: bool) -> dict[str, str]:
    """Return the cause for each unused setting, by its path. The cause completes "It has no effect, because …".

    `knows_places` says whether the protocol reads the positions of its nodes. Raises: ScenarioError
    """
    parts = {
        "topology": _of_topology(scenario, knows_places),
        "radio": _of_radio(scenario),
        "workload": _of_workload(scenario),
        "events": _of_events(scenario),
    }
    found = ((part, names, cause) for part, unused in parts.items() for names, cause in unused)
    return {f"{part}.{name}": cause for part, names, cause in found for name in names}


def _of_topology(scenario: Scenario, knows_places: bool) -> _Unused:
    topology, radio = scenario.topology, scenario.radio
    if not radio.needs_metres:
        if isinstance(topology, Regular):
            yield ["link_m"], "this radio uses the network's links, whatever their length"
        uses_metres = (
            knows_places or scenario.mobility.moves or any(e.do in _PLACING for e in scenario.events)
        )
        if isinstance(topology, Geometric) and topology.mean_degree is not None and not uses_metres:
            yield ["side_m"], "the mean degree decides the links on this radio, whatever the size of the area"
        return
    cause = "this radio derives the links from the positions and its power"
    if isinstance(topology, Builtin | Explicit | Geometric):
        yield ["range_m"], cause
    if isinstance(topology, Geometric) and (
        "side_m" in topology.model_fields_set or scenario.mobility.written_side_m
    ):
        yield ["mean_degree"], f"{cause}, and the size of the area is given"


def _of_radio(scenario: Scenario) -> _Unused:
    radio = scenario.radio
    if isinstance(radio, IdealRadio) and radio.order == "fifo":
        yield (
            ["worst_delay_s"],
            "frames arrive in the order in which they were sent, all after the same delay",
        )
    if isinstance(radio, SharedMedium) and not radio.acks:
        yield ["retries", "ack_bytes", "turnaround_s"], "this radio sends no ACKs"
    if isinstance(radio, LoRa) and owes_nothing_to_preset(radio):
        yield ["preset"], "the spreading factor, the bandwidth and the coding rate replace its values"
    if isinstance(radio, Propagation):
        yield from _of_signals(scenario, radio)


def _of_signals(scenario: Scenario, radio: Propagation) -> _Unused:
    topology = scenario.topology
    if not radio.fading_db:
        yield ["coherence_s"], "this radio has no fading"
    if have_own_powers(scenario):
        yield ["tx_dbm"], "every node has its own power"
    if not (uses_signals(radio, topology) and isinstance(topology, Explicit)):
        yield ["measured_tx_dbm", "measured_bandwidth_hz"], "the links have no measured signals"
        return
    yield OF_POSITIONS, "the links' measured signals replace the model of path loss"
    if has_all_powers(topology):
        yield ["measured_tx_dbm"], "the network gives each node's power during the measurement"
    if topology.rssi:
        yield ["measured_bandwidth_hz"], "it converts only an SNR, and the links have an RSSI"


def _of_workload(scenario: Scenario) -> _Unused:
    if (workload := scenario.workload) is not None and workload.content is None:
        yield ["attributes"], "the traffic has channels instead of content"
        if workload.channels == 1:
            yield ["zipf"], "the traffic has only one channel"


def _of_events(scenario: Scenario) -> _Unused:
    for k, event in enumerate(scenario.events):
        if isinstance(event, Storm) and not (event.link_flaps_per_s or event.crashes_per_s):
            yield [f"{k}.repair_s", f"{k}.repair_all"], "this fault storm has neither link flaps nor crashes"
