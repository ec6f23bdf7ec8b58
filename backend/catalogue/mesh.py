"""Says how the mesh in an uploaded file is simulated, if a scenario names no radio."""

from typing import Any

from pydantic import BaseModel, Field

from engine.radios.lora import LoRa
from engine.scenario.automatic_radio import device_settings, kind_settings, radio_for
from engine.scenario.proposal import SLOW_PROTOCOL
from engine.scenario.read_file import OpenedFile


class MeshProposal(BaseModel):
    """How to simulate the mesh in a file."""

    radio: dict[str, Any] = Field(description="the automatic radio, which a scenario need not name")
    protocol: str = Field(description="the name of a protocol that does not overload this radio")


def proposed_mesh(opened: OpenedFile) -> MeshProposal | None:
    """Return the proposal for a network whose automatic radio is LoRa, or None for any other network."""
    file, _ = opened
    topology = file.topology
    radio = radio_for(topology, None)
    if not isinstance(radio, LoRa):
        return None
    settings = kind_settings(topology) | device_settings(topology, radio)
    return MeshProposal(radio=settings, protocol=SLOW_PROTOCOL)
