"""Chooses the radio that suits what was measured in a network, and the settings that the network's device had."""

from typing import Any

from engine.documents.validation import load_part
from engine.documents.written import with_automatic, written
from engine.networks.explicit import Explicit
from engine.networks.mesh import mesh_with
from engine.networks.source import Source
from engine.radios.lora import LoRa, Modulation
from engine.radios.registry import AnyRadio, load_radio

_MODULATION = ("preset", *Modulation._fields)


def radio_for(topology: Source, given: AnyRadio | None) -> AnyRadio:
    """Return the written radio `given` with the settings that follow from the network, or else the network's radio."""
    radio = given or load_radio(kind_settings(topology))
    # An earlier choice may have been made for another network.
    if isinstance(radio, LoRa) or written(radio, "kind") is None:
        radio = with_kind(topology, radio.model_dump(mode="json", exclude_unset=True))
    return with_automatic(radio, **device_settings(topology, radio)) if isinstance(radio, LoRa) else radio


def with_kind(topology: Source, settings: dict[str, Any], path: str = "radio") -> AnyRadio:
    """Validate a radio's written settings, with the network's kind of radio if they name none. Raises ScenarioError."""
    automatic = {} if "kind" in settings else kind_settings(topology)
    radio: AnyRadio = load_part(AnyRadio, automatic | settings, path)
    radio.model_fields_set.intersection_update(settings)
    return radio


def kind_settings(topology: Source) -> dict[str, Any]:
    """Return the kind of radio that suits the network, and the preset of its firmware."""
    if topology.has_losses:
        return {"kind": "measured"}
    if not isinstance(topology, Explicit) or not (topology.device or topology.snr or topology.rssi):
        return {"kind": "ideal"}
    # Node lists and lists of signals come from the firmware of LoRa meshes.
    has_modulation = topology.device and topology.device.radio and topology.device.radio.has_modulation
    roles = () if has_modulation else (node.role for node in topology.nodes)
    return dict(mesh_with(roles).radio)


def device_settings(topology: Source, radio: LoRa) -> dict[str, Any]:
    """Return the settings of the device that listed the network's nodes, as far as the radio omits them."""
    if not isinstance(topology, Explicit) or topology.device is None or topology.device.radio is None:
        return {}
    settings = topology.device.radio.model_dump()
    # The device has measured the signals with its own settings, whatever the run uses.
    if topology.snr is not None and topology.device.radio.has_modulation:
        settings["measured_bandwidth_hz"] = LoRa(kind="lora", **settings).modulation.bandwidth_hz
    if (topology.snr or topology.rssi) and "tx_dbm" in settings:
        settings["measured_tx_dbm"] = settings["tx_dbm"]
    # A written preset replaces the device's whole modulation.
    replaced = _MODULATION if written(radio, "preset") else ()
    return {name: x for name, x in settings.items() if written(radio, name) is None and name not in replaced}
