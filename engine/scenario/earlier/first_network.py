"""Keeps the initial networks that versions before 3.1 have stored: mobile networks, and parts of testbeds."""

from engine.networks.builtin import Builtin
from engine.scenario.earlier.pinned import Document, part_of, topology_of, with_omitted


def with_first_network(document: Document) -> Document:
    """Return the document with the network from which its run has started."""
    if part_of(document, "topology").get("kind") != "builtin":
        return _with_first_positions(document)
    # A part of a testbed had the range of the whole, connected or not.
    topology = topology_of(document)
    range_m = topology.whole_range_m if isinstance(topology, Builtin) and topology.n else None
    return with_omitted(document, {"topology.range_m": range_m} if range_m else {})


def _with_first_positions(document: Document) -> Document:
    """Return the document with a mobile random network's first draw, connected or not, from which all nodes start."""
    kind = part_of(document, "mobility").get("kind")
    if part_of(document, "topology").get("kind") != "geometric" or kind not in ("waypoint", "trace"):
        return document
    # A written `false` had no effect, and every report has it.
    document = document | {"topology": document["topology"] | {"allow_disconnected": True}}
    return with_omitted(document, {"mobility.steady_start": False} if kind == "waypoint" else {})
