"""Describes what a file format knows about a mesh: the meaning of its roles, and its radio."""

from collections.abc import Mapping
from typing import NamedTuple


class Mesh(NamedTuple):
    """The meaning of a format's roles, in lower case, and the radio for its files as a scenario has it.

    `routers` always repeat, and `mute` nodes never repeat. All other roles repeat like ordinary nodes.
    """

    routers: tuple[str, ...]
    mute: tuple[str, ...]
    radio: Mapping[str, str]
    unsuited: Mapping[str, str] = {}
    """Radio settings of another firmware. The radio for a file keeps the user's other settings, but not these values."""


ANY_FIRMWARE = Mesh(
    ("router", "router_late", "repeater"), ("client_mute", "companion", "room"), {"kind": "lora"}
)
"""For formats that belong to no firmware. It leaves out `sensor`, which repeats in Meshtastic but not in MeshCore."""
