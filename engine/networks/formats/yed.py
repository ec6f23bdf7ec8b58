"""Reads the labels, positions and arrows that yEd and yFiles add to GraphML in their own elements."""

from typing import Any

from engine.networks.formats.attributes import number_in
from engine.networks.formats.xml_reader import local_name

_LABELS = ("NodeLabel", "Label.Text")
_SHAPES = ("Geometry", "RectD")

ARROWHEADS = ("standard", "delta", "white_delta", "plain", "concave", "convex", "short")
"""The shapes that point somewhere. Other shapes at the end of a line, such as circles and diamonds, give no direction."""


def label_and_middle(node: Any) -> tuple[str | None, list[float]]:
    """Return the first label of a GraphML node that yEd drew, or None, and the centre [x, y] of its shape, or [].

    In yEd, y grows downwards.
    """
    label: str | None = None
    centre: list[float] = []
    for part in (inner for data in node if local_name(data.tag) == "data" for inner in data.iter()):
        tag = local_name(part.tag)
        if tag in _LABELS and label is None:
            label = (part.text or "").strip() or None
        elif tag in _SHAPES and not centre:
            geometry = {key.lower(): value for key, value in part.attrib.items()}
            numbers = [geometry.get(key, "") for key in ("x", "y", "width", "height")]
            if None not in map(number_in, numbers):
                x, y, width, height = map(float, numbers)
                centre = [x + width / 2, y + height / 2]
    return label, centre


def arrowheads(edge: Any) -> tuple[bool, bool] | None:
    """Return whether an edge that yEd drew has an arrowhead at its source and at its target, or None for other edges.

    yEd declares every graph as directed, so only the arrowheads say what its user sees.
    """
    arrows = next((part for part in edge.iter() if local_name(part.tag) == "Arrows"), None)
    if arrows is None:
        return None
    return arrows.get("source") in ARROWHEADS, arrows.get("target") in ARROWHEADS


def is_folder(node: Any) -> bool:
    """Return whether the node is a group that only contains other nodes."""
    return node.get("yfiles.foldertype") in ("group", "folder")
