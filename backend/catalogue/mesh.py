"""Proposes a radio, a protocol and traffic for an uploaded file that describes a mesh."""

from typing import Any

from pydantic import BaseModel, Field

from engine.networks.device import Device
from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.draft import NetworkFile
from engine.networks.mesh import ANY_FIRMWARE, mesh_with
from engine.radios.lora import Modulation
from engine.scenario.proposal import SLOW_PROTOCOL
from engine.scenario.read_file import OpenedFile


class MeshProposal(BaseModel):
    """How to simulate the mesh in a file."""

    radio: dict[str, Any] = Field(description="the radio, ready for a scenario document")
    unsuited: dict[str, Any] = Field(
        default={},
        description="values of an earlier radio that belong to another firmware, and should not be kept",
    )
    stated: list[str] = Field(
        default=[],
        description="the settings of the radio that the file decides, so that no earlier value is kept",
    )
    params: dict[str, Any] = Field(default={}, description="the file's values for parameters of `protocol`")
    protocol: str = Field(description="the name of a protocol that does not overload this radio")
    roles: dict[str, list[str]] = Field(
        description="by parameter of that protocol, the roles that it should select, in lower case; "
        "the file need not have all of these roles"
    )
    workload: dict[str, Any] = Field(description="the fields to replace in the proposed workload")


def proposed_mesh(opened: OpenedFile) -> MeshProposal | None:
    """Return the proposal for the file of a static mesh, or None for any other file."""
    file, mobility = opened
    mesh = file.mesh or (ANY_FIRMWARE if _has_radio_values(file) else None)
    if mesh is None or mobility is not None or file.topology.trace is not None:
        return None
    of_roles = mesh_with(node.role for node in file.topology.nodes) if mesh is ANY_FIRMWARE else mesh
    device = file.topology.device or Device()
    settings = device.radio.model_dump() if device.radio else {}
    has_modulation = device.radio is not None and device.radio.has_modulation
    return MeshProposal(
        radio={**mesh.radio, **settings},
        stated=sorted({*settings, *(("preset", *Modulation._fields) if has_modulation else ())}),
        params={} if device.hop_limit is None else {"hop_limit": device.hop_limit},
        unsuited=dict(mesh.unsuited),
        protocol=SLOW_PROTOCOL,
        roles={name: list(roles) for name, roles in of_roles.roles.items()},
        workload={},
    )


def _has_radio_values(file: NetworkFile) -> bool:
    """Return whether the links have signals, or nodes with true positions have values of their own."""
    topology = file.topology
    if topology.snr is not None or topology.rssi is not None:
        return True
    # Graphs of any kind have roles, so a role counts only in a list of positions.
    keys = [key for key in OWN_KEYS if key != "role" or file.needs_range]
    is_metric = topology.unit is not None or topology.range_m is not None
    return is_metric and any(getattr(node, key) is not None for node in topology.nodes for key in keys)
