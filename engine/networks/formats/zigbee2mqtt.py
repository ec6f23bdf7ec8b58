"""Reads the raw network map of Zigbee2MQTT, alone or as the response on `zigbee2mqtt/bridge/response/networkmap`.

The id of a device is its IEEE address, and its display name is its friendly name.
"""

import re
from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format

_NO_ADDRESS = re.compile(r"0x(?:0{16}|f{16})", re.IGNORECASE)
"""What a router reports for a neighbour whose address it does not know."""


def _map_in(tree: Any) -> dict[str, Any] | None:
    """Return the map in JSON data, which may be wrapped in a response, or None."""
    # The wrappers are removed from the outside in, until an object with `nodes` is reached.
    for key in ("payload", "data", "value", "attributes"):
        if isinstance(tree, dict) and "nodes" not in tree and key in tree:
            tree = tree[key]
    nodes = tree.get("nodes") if isinstance(tree, dict) else None
    has_devices = isinstance(nodes, list) and any(isinstance(n, dict) and "ieeeAddr" in n for n in nodes)
    return dict(tree) if has_devices and isinstance(tree.get("links"), list) else None


def _read(content: Content) -> NetworkFile:
    """Return the devices and links of a Zigbee2MQTT network map. Raises ScenarioError."""
    network_map = _map_in(content.json)
    if network_map is None:
        allowed = 'the map of the type "raw": "nodes" with "ieeeAddr", and "links"'
        raise ScenarioError(content.name, "other content", allowed, "not a network map of Zigbee2MQTT")
    draft, failed_scans = Draft(), 0
    for i, node in enumerate(network_map["nodes"]):
        where = f"{content.name}, nodes[{i}]"
        if not isinstance(node, dict):
            raise ScenarioError(where, node, 'an object with "ieeeAddr"', "not a node")
        draft.node(node.get("ieeeAddr"), f"{where}.ieeeAddr", node.get("friendlyName"))
        failed_scans += bool(node.get("failed") or node.get("scanfailed"))
    for k, link in enumerate(network_map["links"]):
        where = f"{content.name}, links[{k}]"
        if not isinstance(link, dict):
            raise ScenarioError(where, link, 'an object with "source" and "target"', "not a link")
        source, target = _address(link, "source"), _address(link, "target")
        if source is None or target is None:
            draft.without_end += 1
        else:
            draft.link(draft.end(source, f"{where}.source"), draft.end(target, f"{where}.target"), where)
    draft.notes.append("types of devices, routes and link qualities left out: an LQI is not a delivery ratio")
    if failed_scans:
        draft.notes.append(f"devices that did not answer the scan, and may have more links: {failed_scans:,}")
    return draft.finish("zigbee2mqtt", content.name)


def _address(link: dict[str, Any], end: str) -> Any:
    """Return the IEEE address of a link's end, or None if it is unknown."""
    device = link.get(end, link.get(f"{end}IeeeAddr"))
    address = device.get("ieeeAddr") if isinstance(device, dict) else device
    return None if isinstance(address, str) and _NO_ADDRESS.fullmatch(address) else address


ZIGBEE2MQTT = Format(
    "zigbee2mqtt",
    "Zigbee2MQTT network map (raw)",
    lambda content: _map_in(content.json) is not None,
    _read,
    extensions=(".json",),
)
