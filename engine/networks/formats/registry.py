"""The formats of network files. A new one is a file beside this one, and a name here."""

from engine.core.errors import ScenarioError
from engine.documents.wording import one_of
from engine.networks.formats.commented_json import COMMENTED_JSON
from engine.networks.formats.cooja import COOJA
from engine.networks.formats.dot import DOT
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.edge_list import EDGE_LIST
from engine.networks.formats.format import Content, Format
from engine.networks.formats.freifunk import FREIFUNK
from engine.networks.formats.gexf import GEXF
from engine.networks.formats.gml import GML
from engine.networks.formats.graph6 import GRAPH6
from engine.networks.formats.graphml import GRAPHML
from engine.networks.formats.netjson import NETJSON
from engine.networks.formats.otns import OTNS
from engine.networks.formats.pajek import PAJEK
from engine.networks.formats.positions import POSITIONS
from engine.networks.formats.topology_json import TOPOLOGY_JSON
from engine.networks.formats.unread import refuse_unread
from engine.networks.formats.zigbee2mqtt import ZIGBEE2MQTT
from engine.networks.network import Network

FORMATS: tuple[Format, ...] = (
    TOPOLOGY_JSON,
    COOJA,
    GEXF,
    GRAPHML,
    GML,
    FREIFUNK,
    ZIGBEE2MQTT,
    NETJSON,
    COMMENTED_JSON,
    PAJEK,
    DOT,
    GRAPH6,
    OTNS,
    POSITIONS,
    EDGE_LIST,
)
"""The first that recognises a file reads it."""


def read_content(content: Content) -> NetworkFile:
    """The network in a file. Raises ScenarioError."""
    allowed = ", ".join(form.title for form in FORMATS)
    refuse_unread(content, allowed)
    for form in FORMATS:
        if form.recognises(content):
            return form.read(content)
    start = content.text.strip()[:40]
    raise ScenarioError(f"{content.name}, line 1", start, allowed, "no network format recognised")


def write_network(network: Network, name: str) -> str:
    """The network as text in the format called `name`. Raises ScenarioError."""
    writers = {form.name: form.write for form in FORMATS if form.write is not None}
    if name not in writers:
        raise ScenarioError("format", name, one_of(name, list(writers)), "unknown format")
    return writers[name](network)
