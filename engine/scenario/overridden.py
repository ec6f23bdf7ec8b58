"""Warns about the radio's settings that signals, nodes or other settings replace entirely, so that they have no effect.

The scenario of a report spells out all defaults, so a setting counts as set only if it is written and is no default.
"""

from collections.abc import Iterator
from typing import NamedTuple

from engine.core.warning_kinds import NO_FORM, Advice
from engine.core.warning_text import titled
from engine.documents.wording import enumerated
from engine.documents.written import written
from engine.networks.explicit import SIGNALS, Explicit
from engine.radios.lora import LoRa
from engine.radios.own_mesh import has_all_powers, used_fields, uses_signals
from engine.radios.propagation import Propagation
from engine.scenario.scenario import Scenario

OF_POSITIONS = ("path_loss_db", "exponent", "shadowing_db")
"""The settings that turn positions into signals."""


class Ignored(NamedTuple):
    """The subject, the wording and the advice of a warning about data or settings that a run does not use."""

    subject: str
    text: str
    advice: Advice = NO_FORM


def overridden(scenario: Scenario, radio: Propagation) -> Iterator[Ignored]:
    """Yield a warning for each kind of setting that the scenario sets in vain."""
    used = used_fields(radio, scenario.topology)
    if uses_signals(radio, scenario.topology) and isinstance(scenario.topology, Explicit):
        yield from _by_signals(radio, scenario.topology)
    if isinstance(radio, LoRa) and _is_preset_replaced(radio):
        yield Ignored(
            "preset",
            f"{titled('radio.preset')} has no effect, because {titled('spreading_factor')}, {titled('bandwidth_hz')} "
            f"and {titled('coding_rate')} replace its values. To use the preset, remove these settings",
        )
    sites, has_power = scenario.sites(), _is_set(radio, "tx_dbm")
    if not (radio.nodes[1:] or (has_power and sites.has("tx_dbm"))):
        return
    if has_power and have_own_powers(scenario):
        yield Ignored(
            "radio-power",
            f"{titled('radio.tx_dbm')} has no effect, because every node has its own {titled('tx_dbm')}. "
            f'To change the power of all nodes, end radio.nodes with {{"match": "*", "tx_dbm": {radio.tx_dbm:g}}}',
        )
    if replaced := sites.replaced(_ids(scenario), [key for key in used if key not in SIGNALS]):
        (k, field), more = replaced[0], f" (and {len(replaced) - 1:,} more)" if replaced[1:] else ""
        yield Ignored(
            "node-settings",
            f"radio.nodes[{k}].{field}{more} has no effect, because later entries replace it at all its nodes. "
            "Move the entry behind these entries",
        )


def have_own_powers(scenario: Scenario) -> bool:
    """Return whether every node has its own power, which replaces the radio's. Raises ScenarioError."""
    sites = scenario.sites()
    return sites.has("tx_dbm") and all(sites.has_own_power(node) for node in _ids(scenario))


def _by_signals(radio: Propagation, topology: Explicit) -> Iterator[Ignored]:
    if paths := [titled(f"radio.{name}") for name in OF_POSITIONS if _is_set(radio, name)]:
        yield Ignored(
            "path-loss",
            f"The links' signals replace the model of path loss, so the run ignores {enumerated(paths)}. "
            "To strengthen or weaken the signals, set gain_dbi in radio.nodes",
        )
    # Stored runs spell out the measurement's power, even if it is the radio's default.
    usual_dbm = type(radio).model_fields["tx_dbm"].default
    if written(radio, "measured_tx_dbm") not in (None, usual_dbm) and has_all_powers(topology):
        yield Ignored(
            "measured-power",
            f"{titled('radio.measured_tx_dbm')} has no effect, "
            "because the network gives each node's power during the measurement",
        )
    if topology.rssi and _is_set(radio, "measured_bandwidth_hz"):
        yield Ignored(
            "measured-bandwidth",
            f"{titled('radio.measured_bandwidth_hz')} has no effect, "
            "because it converts only snr, and the links have rssi",
        )


def owes_nothing_to_preset(radio: LoRa) -> bool:
    """Return whether other settings replace all values of the preset. MeshCore's preset adds its preamble."""
    without_preset = radio.model_copy(update={"preset": LoRa.model_fields["preset"].default})
    is_given = None not in (radio.spreading_factor, radio.bandwidth_hz, radio.coding_rate)
    return is_given and without_preset.modulation == radio.modulation


def _is_preset_replaced(radio: LoRa) -> bool:
    """Return whether the modulation is not that of the written preset, and owes nothing to it."""
    return (
        _is_set(radio, "preset")
        and owes_nothing_to_preset(radio)
        and radio.modulation != LoRa(kind="lora", preset=radio.preset).modulation
    )


def _is_set(radio: Propagation, name: str) -> bool:
    field = type(radio).model_fields.get(name)
    return field is not None and written(radio, name) not in (None, field.default)


def _ids(scenario: Scenario) -> list[str]:
    """Return the ids of all nodes that the run may ever have. The empty id stands for the nodes of fault storms."""
    topology, events = scenario.topology, scenario.events
    if isinstance(topology, Explicit):
        ids = [node.id for node in topology.nodes]
    else:
        source = topology.for_moving_nodes() if scenario.mobility.moves else topology
        ids = list(source.build(scenario.seed, drawn=False).ids)
    if scenario.clients is not None:
        ids += [f"c{k}" for k in range(scenario.clients.count or len(ids))]
    ids += [event.id for event in events if event.do == "add-node"]
    return ids + ["" for event in events if event.do == "storm" and event.new_nodes]
