"""Reads any of the JSON graph formats below lines of comment: `// …`, `# …` or `/* … */`."""

import re
from dataclasses import replace

from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.freifunk import FREIFUNK
from engine.networks.formats.netjson import NETJSON
from engine.networks.formats.node_lists import NODE_LISTS
from engine.networks.formats.topology_json import TOPOLOGY_JSON
from engine.networks.formats.zigbee2mqtt import ZIGBEE2MQTT

_COMMENTS = re.compile(r'(?>(?:\s*+(?://[^\n]*+|#[^\n]*+|/\*(?s:.*?)\*/))+)\s*+(?=(?:\[\s*+)?\{\s*+")')


def _recognises(content: Content) -> bool:
    return not content.is_xml and _COMMENTS.match(content.text) is not None


def _read(content: Content) -> NetworkFile:
    """Remove the comment above a JSON graph, and read the rest in the JSON format that recognises it."""
    comments = _COMMENTS.match(content.text)
    comment_text = comments[0] if comments else ""
    # The line breaks move behind the first bracket, so that errors name the right line.
    bracket, rest = content.text[len(comment_text)], content.text[len(comment_text) + 1 :]
    plain_json = Content(
        (bracket + "\n" * comment_text.count("\n") + rest).encode(),
        content.name,
        content.max_size,
        content.columns,
        active_only=content.active_only,
    )
    json_format = next(
        (
            json_format
            for json_format in (TOPOLOGY_JSON, FREIFUNK, ZIGBEE2MQTT, *NODE_LISTS)
            if json_format.recognises(plain_json)
        ),
        NETJSON,
    )
    network = json_format.read(plain_json)
    return (
        replace(network, notes=("the comment above the JSON was left out", *network.notes))
        if comment_text
        else network
    )


COMMENTED_JSON = Format("jsonc", "JSON below a comment", _recognises, _read, extensions=(".jsonc",))
