"""Keeps the first positions of the mobile networks that versions before 3.1 have stored."""

from engine.scenario.earlier.pinned import Document, part_of, with_omitted


def with_first_positions(document: Document) -> Document:
    """Return the document with a mobile random network's first draw, connected or not, from which all nodes start."""
    kind = part_of(document, "mobility").get("kind")
    if part_of(document, "topology").get("kind") != "geometric" or kind not in ("waypoint", "trace"):
        return document
    # A written `false` had no effect, and every report has it.
    document = document | {"topology": document["topology"] | {"allow_disconnected": True}}
    return with_omitted(document, {"mobility.steady_start": False} if kind == "waypoint" else {})
