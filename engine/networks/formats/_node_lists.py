"""Reads the node lists of Meshtastic and MeshCore, and the points of GeoJSON. They have positions, but no links."""

from collections import Counter
from typing import Any, NamedTuple

from engine.core.errors import ScenarioError
from engine.documents._device_info import is_node_list
from engine.documents.field_types import as_printable, is_blank
from engine.documents.wording import listed, plural
from engine.networks.explicit import OWN_KEYS
from engine.networks.formats._mesh import ANY_FIRMWARE, MESHCORE, MESHTASTIC, Mesh
from engine.networks.formats.attributes import Unused, number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.formats.json_nodes import _are_ids, plain_id
from engine.networks.formats.json_shapes import graph_in

_MESHCORE_ROLES = {"1": "companion", "2": "repeater", "3": "room", "4": "sensor"}
_APP_KEYS = {"name": "adv_name", "latitude": "adv_lat", "longitude": "adv_lon"}
_ALTITUDES = "altitudes left out, because they are above sea level and not above the ground"
_AXES = ("latitude", "longitude")
_OVERRULED = "nodes whose latitude or longitude was ignored, because latitudeI or longitudeI differs"


class _Node(NamedTuple):
    """A node as the file gives it. `values` may have OWN_KEYS."""

    id: object
    name: object
    latitude: object
    longitude: object
    values: dict[str, Any]


def _network(
    content: Content, kind: str, mesh: Mesh, nodes: list[_Node], counts: dict[str, int], notes: list[str]
) -> NetworkFile:
    """Return the network of the nodes that have a position. Each of the `counts` above 0 becomes a note."""
    draft = Draft(mesh=mesh)
    for k, node in enumerate(nodes, 1):
        where, place = f"{content.name}, entry {k:,}", place_in(node._asdict())
        draft.radio.node(draft.node(node.id, where, node.name, (), place), node.values, where)
    if not draft.places:
        allowed = "nodes with a latitude and a longitude; or a table of links with source, target and snr"
        raise ScenarioError(content.name, plural(len(nodes), "node"), allowed, "no node has a position")
    shared = sum(count for count in Counter(draft.places.values()).values() if count > 1)
    counts = counts | {"nodes that share their position with another node": shared}
    draft.notes += [*(f"{what}: {count:,}" for what, count in counts.items() if count), *notes]
    return draft.finish(kind, content.name, positions_only=True)


def _part(entry: object, key: str) -> dict[str, Any]:
    """Return the object under this key, or an empty object."""
    part = entry.get(key) if isinstance(entry, dict) else None
    return part if isinstance(part, dict) else {}


def _is_meshtastic(content: Content) -> bool:
    return is_node_list(content.json)


def _read_meshtastic(content: Content) -> NetworkFile:
    if not _is_meshtastic(content):
        allowed = "the output of meshtastic --info"
        raise ScenarioError(content.name, "other content", allowed, "no list of Meshtastic nodes")
    nodes, overruled, counts = [], [], Counter[str]()
    for node, entry in content.json.items():
        user, position = _part(entry, "user"), _part(entry, "position")
        latitude, longitude = (_degrees(position, axis) for axis in _AXES)
        if any(_is_overruled(position, axis) for axis in _AXES):
            overruled.append(as_printable(node[:40]))
        # Protocol buffers omit a field that has its default, and the default role is CLIENT.
        role = {"role": user.get("role") or "client"}
        nodes.append(_Node(node or entry["num"], user.get("longName"), latitude, longitude, role))
        is_coarse = position.get("precisionBits") in range(1, 17)
        counts["nodes with a coarse position, rounded to 700 m or more"] += is_coarse
        counts[_ALTITUDES] += "altitude" in position
        counts["values of snr left out, because they describe no link"] += "snr" in entry
    notes = [f"{_OVERRULED}: {len(overruled):,} ({listed(overruled)})"] if overruled else []
    return _network(content, "meshtastic", MESHTASTIC, nodes, dict(counts), notes)


def _degrees(position: dict[str, Any], axis: str) -> Any:
    """Return a latitude or longitude. The integer that the device sends, such as `latitudeI`, takes precedence."""
    scaled = number_in(position.get(f"{axis}I"))
    return position.get(axis) if scaled is None else scaled / 1e7


def _is_overruled(position: dict[str, Any], axis: str) -> bool:
    """Return whether the value in degrees differs from the integer by more than about a metre."""
    given, used = number_in(position.get(axis)), number_in(_degrees(position, axis))
    return (
        given is not None and used is not None and given != used and not used - 1e-5 <= given <= used + 1e-5
    )


def _entries(content: Content) -> list[Any]:
    """Return MeshCore's contacts. Its app lists them under `contacts`, with other keys than its library."""
    contacts = content.json.get("contacts") if isinstance(content.json, dict) else None
    if isinstance(contacts, list) and graph_in(content.json) is None:
        return [
            {_APP_KEYS.get(k, k): x for k, x in c.items()} if isinstance(c, dict) else c for c in contacts
        ]
    entries = list(content.json.values()) if isinstance(content.json, dict) else content.json
    return entries if isinstance(entries, list) else []


def _is_meshcore(content: Content) -> bool:
    entries = _entries(content)
    have_keys = all(isinstance(entry, dict) and "public_key" in entry for entry in entries)
    return have_keys and any("adv_name" in entry for entry in entries)


def _read_meshcore(content: Content) -> NetworkFile:
    if not _is_meshcore(content):
        allowed = "JSON whose entries have public_key and adv_name"
        raise ScenarioError(content.name, "other content", allowed, "no list of MeshCore contacts")
    entries, nodes, unused = _entries(content), {}, Unused()
    for entry in entries:
        node, role = str(entry["public_key"])[:12], _MESHCORE_ROLES.get(str(plain_id(entry.get("type"))))
        name, latitude, longitude = map(entry.get, ("adv_name", "adv_lat", "adv_lon"))
        nodes[node] = _Node(node, name, latitude, longitude, {"role": role} | entry)
        unused.node(entry, ("public_key", "adv_name", "adv_lat", "adv_lon", "type", *OWN_KEYS))
    counts = {
        "entries left out, because a later key has the same first 12 digits": len(entries) - len(nodes),
        "nodes of an unknown type, which have no role": sum(not x.values["role"] for x in nodes.values()),
    }
    return _network(content, "meshcore", MESHCORE, list(nodes.values()), counts, unused.notes())


def _is_geojson(content: Content) -> bool:
    """Whether it is a FeatureCollection. If that also lists nodes or links, the reader of graphs takes it."""
    tree = content.json
    return isinstance(tree, dict) and tree.get("type") == "FeatureCollection" and graph_in(tree) is None


def _read_geojson(content: Content) -> NetworkFile:
    features = content.json.get("features") if isinstance(content.json, dict) else None
    features = features if isinstance(features, list) else []
    points = [feature for feature in features if _part(feature, "geometry").get("type") == "Point"]
    if not points:
        allowed = "a GeoJSON FeatureCollection with a Point for each node"
        raise ScenarioError(content.name, plural(len(features), "feature"), allowed, "no GeoJSON points")
    properties = [{key.lower(): x for key, x in _part(point, "properties").items()} for point in points]
    # RFC 7946 puts the id beside the properties, but many programs write it among them.
    sources = ((points, "id"), (properties, "id"), (properties, "name"))
    choices = ([plain_id(entry.get(key)) for entry in entries] for entries, key in sources)
    ids = next((ids for ids in choices if _are_ids(ids) and not any(is_blank(str(x)) for x in ids)), None)
    nodes, unused = [], Unused()
    counts = {"features that are not points left out": len(features) - len(points), _ALTITUDES: 0}
    for k, (point, fields) in enumerate(zip(points, properties, strict=True)):
        latitude, longitude, altitude = _coordinates(point, f"{content.name}, point {k + 1:,}")
        counts[_ALTITUDES] += bool(altitude)
        unused.node(fields, ("id", "name", *OWN_KEYS), has_place=True)
        nodes.append(_Node(ids[k] if ids else k, fields.get("name"), latitude, longitude, fields))
    notes = [] if ids else ["no id or name is unique for all points: the nodes count from 0"]
    return _network(content, "geojson", ANY_FIRMWARE, nodes, counts, notes + unused.notes())


def _coordinates(point: dict[str, Any], where: str) -> tuple[float | None, float | None, float | None]:
    """Return a point's latitude, longitude and altitude. Raises ScenarioError if they cannot be degrees."""
    given = point["geometry"].get("coordinates")
    numbers = map(number_in, given if isinstance(given, list) else ())
    longitude, latitude, altitude = (next(numbers, None) for _ in range(3))
    if abs(latitude or 0) > 90 or abs(longitude or 0) > 360:
        allowed = "the longitude first, and then a latitude within ±90, in degrees (WGS 84)"
        raise ScenarioError(where, f"{longitude}, {latitude}", allowed, "not a position")
    return latitude, longitude, altitude


NODE_LISTS = (
    Format("meshtastic", "Meshtastic node list", _is_meshtastic, _read_meshtastic, extensions=(".json",)),
    Format("meshcore", "MeshCore contacts", _is_meshcore, _read_meshcore, extensions=(".json",)),
    Format("geojson", "GeoJSON points", _is_geojson, _read_geojson, extensions=(".geojson", ".json")),
)
