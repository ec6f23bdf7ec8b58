"""Describes what a file format knows about a mesh: the meaning of its roles, and its radio."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple


class Mesh(NamedTuple):
    """The meaning of a format's roles, in lower case, and the radio for its files as a scenario has it.

    `routers` always repeat, and `mute` nodes never repeat. All other roles repeat like ordinary nodes.
    """

    routers: tuple[str, ...]
    mute: tuple[str, ...]
    radio: Mapping[str, str]

    @property
    def roles(self) -> dict[str, tuple[str, ...]]:
        """The roles that each parameter of managed flooding should select."""
        return {"routers": self.routers, "mute": self.mute}


MESHTASTIC = Mesh(("router", "router_late", "repeater"), ("client_mute",), {"kind": "lora"})
"""Source: the firmware's `FloodingRouter`. `router_late` never stays silent, but it waits like a client, or longer.

Current firmware turns `router_client` into `client`, and `client_base` is a router only for its favourite nodes.
"""
MESHCORE = Mesh(("repeater",), ("companion", "room", "sensor"), {"kind": "lora", "preset": "meshcore"})
"""Source: the firmware's defaults. Room servers and sensors start with `disable_fwd`."""
ANY_FIRMWARE = Mesh(
    ("router", "router_late", "repeater"), ("client_mute", "companion", "room"), {"kind": "lora"}
)
"""For formats that belong to no firmware. It leaves out `sensor`, which repeats in Meshtastic but not in MeshCore."""

FIRMWARES = {"meshtastic": MESHTASTIC, "meshcore": MESHCORE}
_LIKE_CLIENTS = (
    *("client", "client_base", "client_hidden", "router_client", "lost_and_found"),
    *("sensor", "tak", "tak_tracker", "tracker"),
)
"""The other roles of Meshtastic. Source: `Config.DeviceConfig.Role` in its protocol buffers."""
_MESHCORE_ROLES = {*MESHCORE.routers, *MESHCORE.mute}
_MESHTASTIC_ROLES = {*MESHTASTIC.routers, *MESHTASTIC.mute, *_LIKE_CLIENTS}
KNOWN_ROLES = frozenset(_MESHCORE_ROLES | _MESHTASTIC_ROLES)


def mesh_with(roles: Iterable[str | None]) -> Mesh:
    """Return the meaning of these roles where the format is unknown. Only MeshCore has companions and rooms."""
    known = KNOWN_ROLES & {role.lower() for role in roles if role}
    return MESHCORE if known <= _MESHCORE_ROLES and known - _MESHTASTIC_ROLES else ANY_FIRMWARE
