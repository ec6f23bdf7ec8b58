"""Makes a network of a list of nodes that have a latitude and a longitude, but no links."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.networks.device import Device
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.geography import place_in
from engine.networks.geo_origin import Place
from engine.networks.mesh import ANY_FIRMWARE, Mesh

ALTITUDES = "altitudes left out, because they are above sea level and not above the ground"


class Node(NamedTuple):
    """A node as the file gives it. `values` may have OWN_KEYS."""

    id: object
    name: object
    latitude: object
    longitude: object
    values: dict[str, Any]

    @property
    def place(self) -> Place | None:
        """Its position, if that is valid."""
        return place_in(self._asdict())


def network_of(
    content: Content,
    kind: str,
    mesh: Mesh,
    nodes: list[Node],
    counts: dict[str, int],
    notes: list[str],
    device: Mapping[str, Any] = {},
) -> NetworkFile:
    """Return the network of the nodes that have a position. Each of the `counts` above 0 becomes a note.

    `device` has the fields of a Device, which must be valid or None.
    """
    draft = Draft(mesh=mesh)
    for k, node in enumerate(nodes, 1):
        where = f"{content.name}, entry {k:,}"
        draft.radio.node(draft.node(node.id, where, node.name, (), node.place), node.values, where)
    if not draft.places:
        allowed = "nodes with a latitude and a longitude; or a table of links with source, target and snr"
        raise ScenarioError(content.name, plural(len(nodes), "node"), allowed, "no node has a position")
    shared = sum(count for count in Counter(draft.places.values()).values() if count > 1)
    counts = counts | {"nodes that share their position with another node": shared}
    draft.notes += [*(f"{what}: {count:,}" for what, count in counts.items() if count), *notes]
    file = draft.finish(kind, content.name, positions_only=True)
    if mesh is ANY_FIRMWARE:
        return file
    # Even without settings, the device says that the nodes have LoRa radios.
    return replace(file, topology=file.topology.model_copy(update={"device": Device(**device)}))


def part_of(entry: object, key: str) -> dict[str, Any]:
    """Return the object under this key, or an empty object."""
    part = entry.get(key) if isinstance(entry, dict) else None
    return part if isinstance(part, dict) else {}
