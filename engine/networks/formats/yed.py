"""Reads the labels and positions of nodes that yEd and yFiles add to GraphML in their own elements."""

from typing import Any

from engine.networks.formats.attributes import number_in
from engine.networks.formats.xml_reader import local_name

_LABELS = ("NodeLabel", "Label.Text")
_SHAPES = ("Geometry", "RectD")


def label_and_middle(node: Any) -> tuple[str | None, list[float]]:
    """The first label of a node, and the middle of its shape; nothing where there is none. y grows downwards."""
    label: str | None = None
    middle: list[float] = []
    for part in (inner for data in node if local_name(data.tag) == "data" for inner in data.iter()):
        tag = local_name(part.tag)
        if tag in _LABELS and label is None:
            label = (part.text or "").strip() or None
        elif tag in _SHAPES and not middle:
            sizes = {key.lower(): value for key, value in part.attrib.items()}
            numbers = [sizes.get(key, "") for key in ("x", "y", "width", "height")]
            if None not in map(number_in, numbers):
                x, y, width, height = map(float, numbers)
                middle = [x + width / 2, y + height / 2]
    return label, middle


def is_folder(node: Any) -> bool:
    """Return whether the node is a group that only contains other nodes."""
    return node.get("yfiles.foldertype") in ("group", "folder")
