"""Makes calls whose networks have signals or values of nodes, all of which 2.4.0 ignored and 2.5.0 refused.

As a program with 2.4.0 on its path, this module has printed `2.4.0/calls-with-signals.json`.
"""

import json
import sys
import tempfile
import warnings
from pathlib import Path

import networkx as nx

import ringcast

SPACING_M = {"log-distance": 20, "lora": 600}
TRAFFIC = [
    {"t": 0, "do": "subscribe", "node": 3, "channel": "a"},
    {"t": 1, "do": "publish", "node": 0, "channel": "a"},
]
MOBILE = {"mobility": {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 90, "height_m": 90}}
CLIENTS = {"clients": {"count": 2}}
JOIN = {"events": [*TRAFFIC, {"t": 0.5, "do": "add-node", "id": "new", "x": 10, "y": 10}]}
STORM = {"events": [*TRAFFIC, {"t": 0.5, "do": "storm", "duration_s": 2, "joins_per_s": 2}]}
RSSI, SNR = {"rssi": -70}, {"snr": 5}

CALLS = {
    # The radio, the attributes of all edges, those of the first node, and further arguments.
    "clients": ({"kind": "log-distance"}, RSSI, {}, CLIENTS),
    "add-node": ({"kind": "log-distance"}, RSSI, {}, JOIN),
    "joins of a storm": ({"kind": "lora"}, SNR, {}, STORM),
    "mobility with signals": ({"kind": "log-distance"}, SNR, {}, MOBILE),
    "mobility with a power": ({"kind": "log-distance"}, {}, {"tx_dbm": 9}, MOBILE),
    "mobility with all values": ({"kind": "lora"}, SNR, {"gain_dbi": 3, "antenna_height_m": 9}, MOBILE),
    "another power": ({"kind": "log-distance", "tx_dbm": 3}, RSSI, {}, {}),
    "another bandwidth": ({"kind": "lora", "preset": "long-slow"}, SNR, {}, {}),
    "unusable snr": ({"kind": "lora"}, {"snr": "good"}, {}, {}),
    "unusable rssi": ({"kind": "log-distance"}, {"rssi": 87}, {}, {}),
    "unusable power": ({"kind": "lora"}, {}, {"tx_dbm": "max"}, {}),
    "unusable gain": ({"kind": "log-distance"}, {}, {"gain_dbi": "omni"}, {}),
    "unusable height": ({"kind": "lora"}, {}, {"antenna_height_m": 0.5}, {}),
}
TABLE = "id,x_m,y_m,antenna_height_m,gain_dbi,tx_dbm\n0,0,0,0.5,omni,max\n1,600,0,,,\n3,1200,0,,,\n"


def graph(kind, of_edges, of_node):
    path = nx.path_graph(4)
    for node in path:
        path.nodes[node]["pos"] = (SPACING_M[kind] * node, 0)
    for edge in path.edges:
        path.edges[edge].update(of_edges)
    path.nodes[0].update(of_node)
    return path


def call(name):
    """Return the result of a call in CALLS, or of the call "table"."""
    common = {"protocol": "flooding", "events": TRAFFIC, "duration_s": 5, "engine": "interpreted"}
    if name == "table":
        with tempfile.TemporaryDirectory() as folder:
            (file := Path(folder, "nodes.csv")).write_text(TABLE, "utf-8")
            return ringcast.run(topology=file, radio={"kind": "lora"}, **common)
    radio, of_edges, of_node, more = CALLS[name]
    return ringcast.run(graph(radio["kind"], of_edges, of_node), radio=radio, **common | more)


def outcome(run):
    return {"digest": run.digest, "links": sorted("-".join(sorted(map(str, x))) for x in run.graph().edges)}


if __name__ == "__main__":
    warnings.simplefilter("ignore")
    json.dump({name: outcome(call(name)) for name in (*CALLS, "table")}, sys.stdout, indent=1)
