"""Reads the node lists of Meshtastic and MeshCore, and the points of GeoJSON. They have positions, but no links."""

from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.field_types import is_blank
from engine.documents.wording import plural
from engine.networks.explicit import OWN_KEYS
from engine.networks.formats.attributes import Unused, number_in
from engine.networks.formats.device_settings import meshcore_settings
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.geography import place_in
from engine.networks.formats.json_nodes import are_ids, plain_id
from engine.networks.formats.json_shapes import graph_in
from engine.networks.formats.meshtastic import is_meshtastic, read_meshtastic
from engine.networks.formats.placed_nodes import ALTITUDES, Node, network_of, part_of
from engine.networks.mesh import ANY_FIRMWARE, MESHCORE

_MESHCORE_ROLES = {"1": "companion", "2": "repeater", "3": "room", "4": "sensor"}
_APP_KEYS = {"name": "adv_name", "latitude": "adv_lat", "longitude": "adv_lon"}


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
        nodes[node] = Node(node, name, latitude, longitude, {"role": role} | entry)
        unused.node(entry, ("public_key", "adv_name", "adv_lat", "adv_lon", "type", *OWN_KEYS))
    counts = {
        "entries left out, because a later key has the same first 12 digits": len(entries) - len(nodes),
        "nodes of an unknown type, which have no role": sum(not x.values["role"] for x in nodes.values()),
    }
    notes = unused.notes()
    device = _exporting_node(content.json, nodes, notes)
    device |= meshcore_settings(part_of(content.json, "radio_settings"), notes)
    return network_of(content, "meshcore", MESHCORE, list(nodes.values()), counts, notes, device)


def _exporting_node(export: Any, contacts: dict[str, Node], notes: list[str]) -> dict[str, Any]:
    """Return the field `node` of a Device if the app's own device is a contact. Otherwise add a note on its position.

    It is not added to the nodes, because a further node would change the results of users' existing files.
    """
    if not isinstance(export, dict):
        return {}
    own = contacts.get(str(export.get("public_key"))[:12])
    if own and own.place:
        return {"node": own.id}
    if place := place_in(part_of(export, "position_settings")):
        notes.append(
            f"the exporting device at {place[0]:.5f}, {place[1]:.5f} was left out, because it is not among its contacts; "
            "to simulate it, add a contact with its public_key, name, latitude and longitude, and the type 1"
        )
    return {}


def _is_geojson(content: Content) -> bool:
    """Whether it is a FeatureCollection. If that also lists nodes or links, the reader of graphs takes it."""
    tree = content.json
    return isinstance(tree, dict) and tree.get("type") == "FeatureCollection" and graph_in(tree) is None


def _read_geojson(content: Content) -> NetworkFile:
    features = content.json.get("features") if isinstance(content.json, dict) else None
    features = features if isinstance(features, list) else []
    points = [feature for feature in features if part_of(feature, "geometry").get("type") == "Point"]
    if not points:
        allowed = "a GeoJSON FeatureCollection with a Point for each node"
        raise ScenarioError(content.name, plural(len(features), "feature"), allowed, "no GeoJSON points")
    properties = [{key.lower(): x for key, x in part_of(point, "properties").items()} for point in points]
    # RFC 7946 puts the id beside the properties, but many programs write it among them.
    sources = ((points, "id"), (properties, "id"), (properties, "name"))
    choices = ([plain_id(entry.get(key)) for entry in entries] for entries, key in sources)
    ids = next((ids for ids in choices if are_ids(ids) and not any(is_blank(str(x)) for x in ids)), None)
    nodes, unused = [], Unused()
    counts = {"features that are not points left out": len(features) - len(points), ALTITUDES: 0}
    for k, (point, fields) in enumerate(zip(points, properties, strict=True)):
        latitude, longitude, altitude = _coordinates(point, f"{content.name}, point {k + 1:,}")
        counts[ALTITUDES] += bool(altitude)
        unused.node(fields, ("id", "name", *OWN_KEYS), has_place=True)
        nodes.append(Node(ids[k] if ids else k, fields.get("name"), latitude, longitude, fields))
    notes = [] if ids else ["no id or name is unique for all points: the nodes count from 0"]
    return network_of(content, "geojson", ANY_FIRMWARE, nodes, counts, notes + unused.notes())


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
    Format("meshtastic", "Meshtastic node list", is_meshtastic, read_meshtastic, extensions=(".json",)),
    Format("meshcore", "MeshCore contacts", _is_meshcore, _read_meshcore, extensions=(".json",)),
    Format("geojson", "GeoJSON points", _is_geojson, _read_geojson, extensions=(".geojson", ".json")),
)
