"""Recognises the drawings that store their positions like true positions, by the attributes of their nodes."""

from collections.abc import Iterable

_STYLES = (
    *("r", "g", "b", "size"),  # Gephi's GraphML
    *("color", "colour", "fill", "shape"),  # sigma.js, vis.js, igraph and OGDF
    *("vx", "vy", "fx", "fy", "px", "py"),  # D3's force layout
)


def has_styles(attributes: Iterable[str]) -> bool:
    """Return whether a node has attributes that drawing programs write."""
    return any(name.lower() in _STYLES for name in attributes)
