"""Defines the attributes with which Ringcast's graph files keep a whole network, and restores the network from them.

Other programs give names such as `z` other meanings, so these attributes count only in a file that has OWN_UNIT.
A value that is no number or text is written as JSON, because GraphML has no nested values.
"""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from engine.documents.json_reader import parse_json
from engine.documents.validation import load_part
from engine.networks.explicit import SIGNALS, Explicit, NodeSpec, unit_of
from engine.networks.formats.attributes import Unused, number_in
from engine.networks.geo_origin import GeoOrigin
from engine.networks.network import Network

OWN_UNIT = "ringcast_unit"
"""An attribute of the graph in the files that Ringcast writes. It holds the unit of the positions, or "none"."""
_OF_GRAPH = {f"ringcast_{key}": key for key in ("range_m", "origin", "to_scale", "unusable", "device")}
_OF_NODES = ("z", "role")
_TRACE = "trace"
_BACK = {f"{key}_back": key for key in SIGNALS}


def own_unit(network: Network) -> str:
    """Return the unit of the network's positions as it is written to an exported file: "m", "km" or "none"."""
    return unit_of(network) or "none"


def graph_attributes(topology: Explicit) -> dict[str, Any]:
    """Return the range, the device and the other values of the whole network."""
    fields = topology.model_dump(mode="json", include=set(_OF_GRAPH.values()), exclude_none=True)
    if not isinstance(topology.origin, GeoOrigin):  # the nodes have their true x and y
        fields.pop("origin", None)
    return {
        name: fields[key] if key == "range_m" else json.dumps(fields[key])
        for name, key in _OF_GRAPH.items()
        if key in fields
    }


def link_attributes(topology: Explicit, k: int) -> dict[str, Any]:
    """Return the delivery ratios, the signals and the trace of link number `k`."""
    values: dict[str, Any] = {}
    for key, pairs in (("tq", topology.quality), ("snr", topology.snr), ("rssi", topology.rssi)):
        if pairs:
            named = zip((key, f"{key}_back"), pairs[k], strict=True)
            values |= {name: float(value) for name, value in named if value is not None}
    if topology.trace and topology.trace.ratios[k]:
        values[_TRACE] = json.dumps(topology.trace.ratios[k])
    return values


@dataclass
class OwnValues:
    """Collects these attributes while a file is read, because GraphML may give OWN_UNIT after the nodes and edges."""

    graph: dict[str, Any] = field(default_factory=dict)
    _nodes: dict[str, dict[str, Any]] = field(default_factory=dict)
    _traces: dict[tuple[str, str], Any] = field(default_factory=dict)

    @property
    def has_origin(self) -> bool:
        """Whether the file says that x and y count from a latitude and a longitude."""
        return "ringcast_origin" in self.graph

    def add_node(self, node: str, fields: Mapping[str, Any]) -> None:
        """Record a node's attributes."""
        self._nodes[node] = {key: fields[key] for key in _OF_NODES if fields.get(key) not in (None, "")}

    def link(self, a: str, b: str, fields: Mapping[str, Any]) -> None:
        """Record the trace of the edge from a to b."""
        if _TRACE in fields:
            self._traces[a, b] = fields[_TRACE]

    def signals_back(self, fields: Mapping[str, Any]) -> dict[str, Any]:
        """Return the signals that an edge's source hears from its target. Readers add edges after the graph's values."""
        return {key: fields[name] for name, key in _BACK.items() if name in fields and OWN_UNIT in self.graph}

    def are_used(self, unused: Unused) -> None:
        """Keep these attributes out of the notes on what was left out, if Ringcast wrote the file."""
        if OWN_UNIT in self.graph:
            unused.of_nodes = {key: None for key in unused.of_nodes if key not in _OF_NODES}
            unused.of_links = {key: None for key in unused.of_links if key not in (*_BACK, _TRACE)}

    def restored(self, topology: Explicit, what: str, notes: list[str]) -> Explicit:
        """Return the topology with the recorded values, if Ringcast wrote the file `what`. Raises ScenarioError."""
        if OWN_UNIT not in self.graph:
            return topology
        document = topology.model_dump(mode="json", exclude_none=True)
        if self._traces:
            texts = (str(self._traces.get(link, [])) for link in topology.links)
            document[_TRACE] = {"ratios": [parse_json(text, f"{what}, {_TRACE}") for text in texts]}
        document["nodes"] = [self._of_node(node) for node in topology.nodes]
        for name in _OF_GRAPH.keys() & self.graph.keys():
            document[_OF_GRAPH[name]] = parse_json(str(self.graph[name]), f"{what}, {name}")
        if topology.unit is None and isinstance(topology.origin, GeoOrigin | None):
            document.pop("origin", None)  # somebody has added a node without a position
        range_m = document.pop("range_m", None)
        listed: Explicit = load_part(Explicit, document, what)
        if range_m is None:
            return listed
        # The edges count, because somebody may have edited them, or the positions, in another program.
        if listed.unit == "m" and not (listed.quality or listed.trace or listed.snr or listed.rssi):
            ranged: dict[str, Any] = document | {"range_m": range_m, "links": [], "unit": None}
            by_range: Explicit = load_part(Explicit, ranged, what)
            if by_range.build().links == listed.build().links:
                return by_range
        notes.append("the range was left out, because the file's links no longer follow from it")
        return listed

    def _of_node(self, node: NodeSpec) -> dict[str, Any]:
        own = self._nodes.get(node.id, {})
        height = {"z": _as_number(own["z"])} if "z" in own else {}
        # The readers of all other files write a role in lower case.
        role = {"role": str(own["role"])} if "role" in own else {}
        return node.model_dump(exclude_none=True) | height | role


def _as_number(value: object) -> object:
    """Return the number that a text spells. Any other value stays, so that the error can quote it."""
    return value if (number := number_in(value)) is None else number
