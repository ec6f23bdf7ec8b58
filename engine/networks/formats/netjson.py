"""Reads and writes NetJSON, and reads the JSON of NetworkX (node-link, adjacency, tree), D3 and Cytoscape.

Links name their ends by id, or by the index in the list of nodes. A position is `x` and `y`, `pos` or `position`.
"""

import json

from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.freifunk import FREIFUNK
from engine.networks.formats.json_graph import read_graph
from engine.networks.formats.node_lists import NODE_LISTS
from engine.networks.formats.own_files import OWN_UNIT, own_unit
from engine.networks.formats.topology_json import TOPOLOGY_JSON
from engine.networks.formats.zigbee2mqtt import ZIGBEE2MQTT
from engine.networks.network import Network


def _recognises(content: Content) -> bool:
    """Accept any JSON that no other format claims. The reader reports an error if it holds no graph."""
    others = (TOPOLOGY_JSON, FREIFUNK, ZIGBEE2MQTT, *NODE_LISTS)
    return content.json is not None and not any(form.recognises(content) for form in others)


def _read(content: Content) -> NetworkFile:
    head, draft = content.json if isinstance(content.json, dict) else {}, Draft()
    draft.take_own_unit(head.get(OWN_UNIT))
    is_netjson = head.get("type") == "NetworkGraph"
    return read_graph(content, "netjson" if is_netjson else "node-link", draft)


def _write(network: Network) -> str:
    """Return the network as a NetJSON NetworkGraph, with positions and delivery ratios in the `properties` objects."""
    nodes = [
        {"id": node, "label": name, "properties": {"x": x, "y": y}}
        for node, name, (x, y) in zip(network.ids, network.names, network.true_points(), strict=True)
    ]
    links = []
    for k, (i, j) in enumerate(network.links):
        link: dict[str, object] = {"source": network.ids[i], "target": network.ids[j], "cost": 1.0}
        if network.quality is not None:
            forward, reverse = network.quality[k]
            link["properties"] = {"source_tq": forward, "target_tq": reverse}
        links.append(link)
    graph_fields = {"type": "NetworkGraph", "protocol": "static", "version": None, "metric": None}
    graph_fields[OWN_UNIT] = own_unit(network)
    return json.dumps({**graph_fields, "nodes": nodes, "links": links}, ensure_ascii=False, indent=1) + "\n"


NETJSON = Format("netjson", "NetJSON NetworkGraph", _recognises, _read, _write, (".json", ".cyjs"))
