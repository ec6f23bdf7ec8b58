"""Gives programs the meaning of the roles in a mesh, which the web UI applies to a file."""

from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.networks.mesh import ANY_FIRMWARE, FIRMWARES
from engine.networks.node_choice import ROLE


def mesh_roles(firmware: str | None = None) -> dict[str, list[str]]:
    """Return the parameters `routers` and `mute` of managed flooding, which make nodes act on their roles.

    `firmware` is "meshtastic" or "meshcore". Without it, the result has the roles of both, except `sensor`, which
    repeats only in Meshtastic. A mesh need not have all of these roles.

    Raises: ScenarioError for another firmware.
    """
    mesh = ANY_FIRMWARE if firmware is None else FIRMWARES.get(str(firmware).lower())
    if mesh is None:
        raise ScenarioError("firmware", firmware, one_of(firmware, list(FIRMWARES)), "unknown firmware")
    return {name: [ROLE + role for role in roles] for name, roles in mesh.roles.items()}
