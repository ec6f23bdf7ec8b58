"""Defines what a node list says about the device that made it: the nodes that it heard, and its public settings.

The nodes that it heard are evidence with which a run is compared, and make no links. Its settings are the automatic
values of a run on LoRa.
"""

from collections.abc import Container
from typing import Annotated

from pydantic import Field, model_validator

from engine.documents.field_types import Fraction, NodeId, Number, Part, WholeNumber, invalid, optional
from engine.documents.limits import MAX_NODES
from engine.networks.lora_settings import Bandwidth, CodingRate, PresetName, SpreadingFactor

SNR = Number(-32.0, 31.75, "dB")
"""LoRa's chips report an SNR as a signed byte, in quarters of a dB."""
_Heard = Annotated[dict[NodeId, Annotated[float, SNR] | None], Field(max_length=MAX_NODES)]


class DeviceRadio(Part):
    """The device's settings, under the names that the radio `lora` has for them."""

    preset: PresetName | None = optional("its preset")
    spreading_factor: SpreadingFactor | None = optional("its spreading factor, if the preset does not set it")
    bandwidth_hz: Bandwidth | None = optional("its bandwidth, if the preset does not set it")
    coding_rate: CodingRate | None = optional("its coding rate, if the preset does not set it")
    tx_dbm: Annotated[float, Number(-150.0, 50.0, "dBm")] | None = optional("its transmit power")

    @property
    def has_modulation(self) -> bool:
        """Whether the settings determine the modulation. They may state only the power."""
        return self.preset is not None or self.spreading_factor is not None


class Device(Part):
    """The device whose node list gave the network. Ids that the network lacks are ignored, so nodes can be removed."""

    node: NodeId | None = optional("the id of its own node")
    heard: _Heard | None = optional(
        "the nodes that it heard directly, each with the SNR in dB, or `null` where not reported"
    )
    channel_utilisation: Fraction | None = optional(
        "the share of the last minute in which its channel was busy"
    )
    radio: DeviceRadio | None = optional("the settings of its radio")
    hop_limit: Annotated[int, WholeNumber(0, 7)] | None = optional("how often its messages may be repeated")

    @model_validator(mode="after")
    def _heard_by_a_node(self) -> Device:
        if self.heard and self.node is None:
            raise invalid("heard without node", "heard together with the node that heard them")
        if self.node in (self.heard or ()):
            raise invalid("a node that heard itself", "other nodes in heard")
        return self

    def heard_among(self, ids: Container[str]) -> dict[str, float | None]:
        """Return the part of `heard` that a network with these ids has, which is nothing if it lacks `node`."""
        if self.heard is None or self.node not in ids:
            return {}
        return {node: snr for node, snr in self.heard.items() if node in ids}
