"""Notes when the positions of a drawing count as metres. The positions stay as they are, because they may be to scale."""

from collections.abc import Collection, Iterable

from engine.documents.wording import listed

_STYLES = (
    *("r", "g", "b", "size"),  # Gephi's GraphML
    *("color", "colour", "fill", "shape"),  # sigma.js, vis.js, igraph and OGDF
    *("vx", "vy", "fx", "fy", "px", "py"),  # D3's force layout
)
_REMEDY = "a range, movements and the radios log-distance and lora need true positions"


def styles_in(attributes: Iterable[str]) -> dict[str, None]:
    """Return those of a node's attributes that drawing programs write, as an ordered set."""
    return dict.fromkeys(name for name in map(str.lower, attributes) if name in _STYLES)


def drawing_note(signs: Collection[str] = ()) -> str:
    """Return the note that a drawing was read as metres. Without `signs`, the format says that it is a drawing."""
    what = f"look like a drawing ({listed(list(signs))})" if signs else "have no unit"
    return f"the positions {what}, but were read as metres; {_REMEDY}"
