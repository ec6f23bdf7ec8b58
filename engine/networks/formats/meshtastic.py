"""Reads a list of Meshtastic nodes, as its command line prints it or its Android app exports it."""

from collections.abc import Container, Iterator, Sequence
from typing import Any, NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.device_info import is_node_list
from engine.documents.field_types import as_printable
from engine.documents.public_fields import MY_INFO, NODES, PREFERENCES
from engine.documents.wording import listed, plural
from engine.networks.device import SNR, Device
from engine.networks.formats.attributes import PLACING, number_in
from engine.networks.formats.device_settings import is_valid, meshtastic_settings
from engine.networks.formats.doubtful_nodes import SILENT_DAYS, cell_height_m, long_silent
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.json_shapes import LINK_LISTS
from engine.networks.formats.notes import Note
from engine.networks.formats.placed_nodes import ALTITUDES, Node, network_of, part_of
from engine.networks.mesh import MESHTASTIC

_AXES = ("latitude", "longitude")
_OVERRULED = "nodes whose latitude or longitude was ignored, because latitudeI or longitudeI differs"


class _Entry(NamedTuple):
    """A node, and the fields of its `NodeInfo`."""

    node: Node
    info: dict[str, Any]

    @property
    def id(self) -> str:
        return str(self.node.id)

    @property
    def position(self) -> dict[str, Any]:
        return part_of(self.info, "position")

    @property
    def is_from_mqtt(self) -> bool:
        return self.info.get("viaMqtt") is True

    @property
    def is_direct(self) -> bool:
        """Whether its last packet came without a relay. `hopsAway` is an optional field, so it is printed even if 0."""
        return number_in(self.info.get("hopsAway")) == 0 and not self.is_from_mqtt


def is_meshtastic(content: Content) -> bool:
    """Return whether the file is a list of Meshtastic nodes."""
    return is_node_list(_listed(content.json)) or _is_of_app(content.json)


def _listed(tree: Any) -> Any:
    """Return the node list of an excerpt of `meshtastic --info`. Any other JSON may itself be that list."""
    is_excerpt = isinstance(tree, dict) and tree.keys() <= {MY_INFO, NODES, PREFERENCES}
    return (is_excerpt and part_of(tree, NODES)) or tree


def _is_of_app(tree: Any) -> bool:
    """Return whether it is the app's `NodeDatabaseExport`. With added links or positions, it is a graph instead."""
    if not isinstance(tree, dict) or "schemaVersion" not in tree or tree.keys() & {*LINK_LISTS, "adjacency"}:
        return False
    nodes = tree.get("nodes")
    return (
        isinstance(nodes, list)
        and all(isinstance(x, dict) and "num" in x and _is_placed_as_in_app(x) for x in nodes)
        and any(str(x.get("id")).startswith("!") for x in nodes)
    )


def _is_placed_as_in_app(node: dict[str, Any]) -> bool:
    """Return whether the node has no coordinates other than `latitude` and `longitude` in its `position`."""
    outer, inner = ({key for key in x if key.lower() in PLACING} for x in (node, part_of(node, "position")))
    return outer <= {"position"} and inner <= {*_AXES} and isinstance(node.get("position"), dict | None)


def read_meshtastic(content: Content) -> NetworkFile:
    """Return the nodes that have a position, and what the file says about its device. Raises ScenarioError."""
    if not is_meshtastic(content):
        allowed = "the output of meshtastic --info"
        raise ScenarioError(content.name, "other content", allowed, "no list of Meshtastic nodes")
    entries, own = _entries(content.json)
    inactive, notes = _inactive(entries, own, content.active_only)
    if content.active_only:
        entries = _without(inactive, entries, content.name)
    placed = [entry for entry in entries if entry.node.place]
    lora = part_of(part_of(content.json, PREFERENCES), "lora")
    device = _evidence(placed, own, notes) | meshtastic_settings(lora, notes)
    notes += _missing(content.json, lora, own)
    notes += _overruled(entries)
    counts = _coarse(placed) | _unused(entries, heard=device.get("heard") or ())
    return network_of(content, "meshtastic", MESHTASTIC, [x.node for x in entries], counts, notes, device)


def _without(inactive: set[str], entries: list[_Entry], file_name: str) -> list[_Entry]:
    """Return the entries of the active nodes. Raises ScenarioError if only inactive nodes have a position."""
    active = [entry for entry in entries if entry.id not in inactive]
    if inactive and not any(entry.node.place for entry in active):
        problem = "no active node has a position"
        raise ScenarioError(file_name, plural(len(inactive), "inactive node"), "no --active-only", problem)
    return active


def _missing(tree: dict[str, Any], lora: dict[str, Any], own: _Entry | None) -> Iterator[str]:
    """Yield a note if the radio's settings or the device's own node are missing where the file should have them."""
    if NODES in tree and not lora:
        yield "the file has no settings of the radio, so runs use the defaults of the radio lora"
    if own is None and "myNodeNum" in (part_of(tree, MY_INFO) or tree):
        yield "the device's own node is unknown, because no node has the number myNodeNum"


def _overruled(entries: list[_Entry]) -> Iterator[str]:
    """Yield a note on the nodes whose two forms of a coordinate disagree, if there are any."""
    if overruled := [x.id for x in entries if any(_is_overruled(x.position, axis) for axis in _AXES)]:
        yield f"{_OVERRULED}: {_counted(overruled)}"


def _unused(entries: list[_Entry], heard: Container[str]) -> dict[str, int]:
    """Return the notes on values that the network does not keep, with their numbers."""
    return {
        ALTITUDES: sum("altitude" in entry.position for entry in entries),
        "values of snr left out, because they describe no link of this network": sum(
            "snr" in entry.info and entry.id not in heard for entry in entries
        ),
    }


def _entries(tree: dict[str, Any]) -> tuple[list[_Entry], _Entry | None]:
    """Return all entries, and the entry of the device itself if the file gives its number."""
    if _is_of_app(tree):
        # The app does not nest the fields of `user`, and omits the id of a node that has not sent its name.
        entries = [
            _entry(info.get("id", _default_id(info["num"])), info, info, info) for info in tree["nodes"]
        ]
        number = tree.get("myNodeNum")
    else:
        entries = [_entry(node, info, part_of(info, "user"), {}) for node, info in _listed(tree).items()]
        number = part_of(tree, MY_INFO).get("myNodeNum")
    return entries, next((x for x in entries if number and x.info["num"] == number), None)


def _default_id(number: object) -> str | None:
    return f"!{number:08x}" if isinstance(number, int) else None


def _entry(node: object, info: dict[str, Any], user: dict[str, Any], values: dict[str, Any]) -> _Entry:
    """Return an entry. `values` may have the node's own values, such as an antenna height that the user has added."""
    latitude, longitude = (_degrees(part_of(info, "position"), axis) for axis in _AXES)
    # Protocol buffers omit a field that has its default, and the default role is CLIENT.
    values = values | {"role": user.get("role") or "client"}
    return _Entry(Node(node or info["num"], user.get("longName"), latitude, longitude, values), info)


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


def _counted(names: Sequence[object]) -> str:
    return f"{len(names):,} ({listed([as_printable(str(name)[:40]) for name in names])})"


def _inactive(entries: list[_Entry], own: _Entry | None, are_left_out: bool) -> tuple[set[str], list[str]]:
    """Return the ids of the other nodes with a position that may not be on the air, and a note on each kind of them."""
    silences = long_silent([x.info.get("lastHeard") for x in entries], own and own.info.get("lastHeard"))
    others = [
        (x, silent) for x, silent in zip(entries, silences, strict=True) if x.node.place and x is not own
    ]
    kinds = {
        "were last heard through MQTT": [x for x, _ in others if x.is_from_mqtt],
        f"had been silent for over {SILENT_DAYS} days": [
            x for x, silent in others if silent and not x.is_from_mqtt
        ],
    }
    notes: list[str] = []
    for kind, found in kinds.items():
        count = _counted([x.node.name or x.id for x in found])
        if found and are_left_out:
            notes.append(Note.of("inactive-nodes", f"nodes left out, because they {kind}: {count}"))
        elif found:
            text = f"nodes that {kind}, and may not be on the air: {count}; --active-only leaves them out"
            notes.append(Note.of("inactive-nodes", text))
    return {x.id for found in kinds.values() for x in found}, notes


def _coarse(placed: list[_Entry]) -> dict[str, int]:
    """Return the note on coarse positions, with their number."""
    heights = [
        cell_height_m(place, x.position.get("precisionBits")) for x in placed if (place := x.node.place)
    ]
    km = max(heights, default=0) / 1000
    return {f"nodes with a coarse position, rounded to cells of up to {km:,.1f} km": sum(map(bool, heights))}


def _evidence(placed: list[_Entry], own: _Entry | None, notes: list[str]) -> dict[str, Any]:
    """Return the fields of a Device that say what it measured. Add a note if its direct links cannot be kept."""
    direct = [entry for entry in placed if entry.is_direct and entry is not own]
    percent = number_in(part_of(own and own.info, "deviceMetrics").get("channelUtilization"))
    fields: dict[str, Any] = {}
    if percent is not None and is_valid(Device, channel_utilisation=percent / 100):
        fields["channel_utilisation"] = round(percent / 100, 4)
    if own is not None and own.node.place:
        return fields | {"node": own.id, "heard": {x.id: _snr(x) for x in direct} or None}
    if direct:
        reason = (
            "the device's own node has no position; put latitude and longitude into the position of its entry, "
            "and add a position only if the entry has none"
            if own
            else "the file does not say which node is the device, as the whole output of meshtastic --info does"
        )
        notes.append(
            f"nodes with a position that the device heard directly: {len(direct):,}; "
            f"no run is compared with them, because {reason}"
        )
    return fields


def _snr(entry: _Entry) -> float | None:
    """Return the SNR in dB of the node's last packet. The firmware stores none if it is 0."""
    snr = number_in(entry.info.get("snr"))
    return snr if snr is not None and SNR.low < snr <= SNR.high else None
