"""Reads Cooja's simulation files (`.csc`), which give the ids and positions of motes.

Links follow from the range of a unit disk, or are listed with the share of frames that each direction delivers.
"""

from typing import Any

from engine.core.errors import ScenarioError
from engine.networks.formats.attributes import number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.xml_reader import elements, local_name

_AXES = ("x", "y", "z")


def _read(content: Content) -> NetworkFile:
    """Return the network in a Cooja simulation file: its motes, and either its listed links or its radio range."""
    draft, range_m, mote_count = Draft(), 0.0, 0
    links: list[tuple[str, dict[str, str]]] = []
    for tag, element in elements(content, "simconf", "a simulation of Cooja"):
        if tag == "transmitting_range":
            range_m = _number(element.text, f"{content.name}, transmitting_range")
        elif tag == "edge":
            links.append((f"{content.name}, edge {len(links) + 1:,}", _texts(element)))
        elif tag == "mote" and len(element):  # plugins have a list of bare mote numbers
            mote_count += 1
            where = f"{content.name}, mote {mote_count:,}"
            texts = _texts(element)
            draft.node(texts.get("id") or str(mote_count), where, None, _position(element, texts, where))
            # This frees the memory of a mote that has been read.
            element.clear()
    for where, link in links:
        a, b = (draft.end(link.get(end), f"{where}, {end}") for end in ("source", "radio"))
        ratio = _number(link.get("ratio", "1"), f"{where}, ratio")
        if not 0 <= ratio <= 1:
            raise ScenarioError(f"{where}, ratio", f"{ratio:g}", "a share from 0 to 1", "not a share")
        # A Cooja edge has one direction, from `source` to `radio`. The reverse ratio comes from its own edge.
        draft.link(a, b, where, (ratio, 0.0))
    return draft.finish(
        "cooja", content.name, positions_only=not links, range_m=range_m if range_m > 0 else None
    )


def _texts(element: Any) -> dict[str, str]:
    """Return the text of each element inside this element, by its tag."""
    return {local_name(part.tag): (part.text or "").strip() for part in element.iter()}


def _position(mote: Any, texts: dict[str, str], where: str) -> list[float]:
    """Return x, y and z from <pos x="1" y="2"/>, or from the <x>, <y> and <z> of older versions, or nothing."""
    attributes = next((part.attrib for part in mote.iter() if local_name(part.tag) == "pos"), texts)
    if not attributes.get("x") and not attributes.get("y"):
        return []
    return [
        _number(attributes.get(axis) or ("0" if axis == "z" else ""), f"{where}, {axis}") for axis in _AXES
    ]


def _number(text: str | None, where: str) -> float:
    cell = (text or "").strip()
    if number_in(cell) is None:
        raise ScenarioError(where, cell[:60], "metres, such as 12.5", "not a number")
    return float(cell)


COOJA = Format(
    "cooja", "Cooja simulation (.csc)", lambda content: content.root == "simconf", _read, extensions=(".csc",)
)
