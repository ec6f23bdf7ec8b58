"""Reads Cooja's simulation files (`.csc`), which give the ids and positions of motes.

The radio medium lists the share of frames that each direction of a link delivers, or derives it from the distance.

`MRM`, and `LogisticLoss` with time variation or without `transmitting_range`, are refused, because their losses cannot
be converted. A lossy medium gives listed links, so mobile nodes need `--range`, which discards the losses.
"""

from math import dist
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_LINKS
from engine.networks.formats.attributes import Unused, number_in
from engine.networks.formats.cooja_media import BY_DISTANCE, Medium, Settings
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.xml_reader import elements, local_name
from engine.networks.network import linked_within

_GRAPH = "DirectedGraphMedium"
_AXES = ("x", "y", "z")


def _read(content: Content) -> NetworkFile:
    """Return the network in a Cooja simulation file: its motes, and the links that its radio medium gives them."""
    draft, medium, mote_count = Draft(knows_unit=True), None, 0
    for tag, element in elements(content, "simconf", "a simulation of Cooja"):
        if tag == "radiomedium":
            medium = element
        elif tag == "mote" and len(element):  # plugins have a list of bare mote numbers
            mote_count += 1
            where = f"{content.name}, mote {mote_count:,}"
            texts = _texts(element)
            draft.node(texts.get("id") or str(mote_count), where, None, _position(element, texts, where))
            # This frees the memory of a mote that has been read.
            element.clear()
    if medium is None:
        return draft.finish("cooja", content.name, positions_only=True)
    # The name of the medium's class comes after that of its package, which differs between versions.
    name = (medium.text or "").strip().rpartition(".")[2]
    if name == _GRAPH:
        _add_edges(draft, medium, content.name)
    elif name in BY_DISTANCE:
        by_distance = BY_DISTANCE[name](Settings(_texts(medium), content.name))
        if by_distance.range_m and by_distance.ratio_at is None:
            return draft.finish("cooja", content.name, positions_only=True, range_m=by_distance.range_m)
        _link_by_distance(draft, by_distance, content.name)
        if draft.links:
            draft.notes.append(f"each link has the delivery ratio that {name} gives its length")
    else:
        raise _unknown_medium(name, content.name)
    draft.lists_links = True
    if not draft.links:
        draft.notes.append(f"the radio medium {name} links no motes")
    return draft.finish("cooja", content.name)


def _unknown_medium(name: str, file_name: str) -> ScenarioError:
    cause = "it traces rays around obstacles" if name == "MRM" else "its model is unknown"
    return ScenarioError(
        f"{file_name}, radiomedium",
        name[:60],
        f"{', '.join((*BY_DISTANCE, _GRAPH))}; or delete <radiomedium> to read only the positions",
        f"the losses of this medium cannot be converted, because {cause}",
    )


def _add_edges(draft: Draft, medium: Any, file_name: str) -> None:
    """Add the edges of a DirectedGraphMedium, each of which leads from `source` to `radio`. Raises ScenarioError."""
    edges, unused = [_texts(part) for part in medium if local_name(part.tag) == "edge"], Unused()
    for k, edge in enumerate(edges, 1):
        where = f"{file_name}, edge {k:,}"
        a, b = (draft.end(edge.get(end), f"{where}, {end}") for end in ("source", "radio"))
        ratio = number_in(edge.get("ratio", "1"))
        if ratio is None or not 0 <= ratio <= 1:
            raise ScenarioError(f"{where}, ratio", edge["ratio"][:60], "a share from 0 to 1", "not a share")
        draft.edge(a, b, {"pdr": ratio}, where, is_directed=True)
        unused.link({"delay": None} if number_in(edge.get("delay")) else {})
    if len({edge.get("channel", "-1") for edge in edges}) > 1:
        draft.notes.append("the edges are for different channels: each direction has the mean of its ratios")
    draft.notes += unused.notes()


def _link_by_distance(draft: Draft, medium: Medium, file_name: str) -> None:
    """Link the motes within the medium's range, with its delivery ratio in both directions. Raises ScenarioError."""
    if not (medium.range_m and medium.ratio_at and draft.nodes):
        return
    draft.leave_out_unplaced(file_name)
    motes = list(draft.nodes.values())
    points = [(mote.x or 0.0, mote.y or 0.0, mote.z or 0.0) for mote in motes]
    x, y, z = zip(*points, strict=True)
    for i, j in linked_within(x, y, medium.range_m, z, most=MAX_LINKS):
        # Rounding hides the last digits, in which the mathematical functions of platforms differ.
        if ratio := round(medium.ratio_at(dist(points[i], points[j])), 5):
            draft.link(motes[i].id, motes[j].id, file_name, (ratio, ratio))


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
