"""Reads and writes the topology part of a scenario as a file of its own."""

import json

from engine.networks.explicit import Explicit, to_explicit
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.network import Network
from engine.networks.topology import load_topology


def _recognises(content: Content) -> bool:
    return isinstance(content.json, dict) and "kind" in content.json


def _read(content: Content) -> NetworkFile:
    topology = load_topology(content.json)
    explicit = topology if isinstance(topology, Explicit) else to_explicit(topology.build())
    return NetworkFile(explicit, "json")


def _write(network: Network) -> str:
    """Return JSON with one node or link on each line, so that versions of the file can be compared."""
    topology = to_explicit(network).model_dump(mode="json", exclude_none=True)
    parts = [
        f' "{key}": {json.dumps(value)}' for key, value in topology.items() if not isinstance(value, list)
    ]
    for key, value in topology.items():
        if isinstance(value, list):
            rows = ",\n  ".join(json.dumps(row, ensure_ascii=False) for row in value)
            parts.append(f' "{key}": [\n  {rows}\n ]' if rows else f' "{key}": []')
    return "{\n" + ",\n".join(parts) + "\n}\n"


TOPOLOGY_JSON = Format("json", "JSON (a scenario or its topology)", _recognises, _read, _write, (".json",))
