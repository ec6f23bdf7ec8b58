"""Defines the sweeps that compare all protocols. `ringcast study systems-sweeps --out examples/sweeps` writes them.

Each sweep varies the tuning scenario, with other seeds. Each protocol runs with its defaults, and again with its tuned
parameters if those differ.

Hash uses multicast only on the lattice, and elsewhere sends a copy to each subscriber. Only MFT-PubSub, Phoenix and
Simple Routing tell mobile clients from brokers. The ideal radio retransmits nothing at 30 % loss, whereas a real radio
would help the protocols that send unicasts. AODV and MPL have no judge, and so no recovery time.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple

from backend.system.outputs import examine_folder
from engine.registry import PROTOCOLS
from engine.run.batch import varied
from ringcast.research.tuning import SCENARIO, SYSTEMS, TUNED, routing

Document = dict[str, Any]

SEEDS = 30
DEFAULT, TUNED_VARIANT = "default", "tuned"
CENTRE = {"role": "centre"}
LEADERS = {"simple-routing": "0", "phoenix": "0", "mft": "0", "hash": "18", "rb": "22"}
"""Each protocol's elected leader or channel rendezvous among the 36 nodes. All other trees have the centre as root."""
RATES_PER_S = (0.4, 1.2)
"""The rates of each publisher. These runs check a linear prediction from the first sweep, for the defaults only."""

TRAFFIC = (
    "delivery_ratio",
    "delay_s",
    "publications",
    "expected",
    "bytes",
    "bytes_for.publications",
    "bytes_for.upkeep",
)
RESTLESS_S = 170
"""The duration where faults never end, so that there is no healing to wait for."""
WALK = {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 100, "height_m": 100, "step_s": 0.5}
STANDARD = {"kind": "log-distance", "mac": "ieee802.15.4", "shadowing_db": 0, "sensitivity_dbm": -95}
"""This radio reaches 46.4 m and has no weak links, so in a square of 176.3 m the networks are those of the first sweep."""
WEAK_LINKS = {"topology.weak_links": 0.45, "radio": {"kind": "measured"}, "duration_s": RESTLESS_S}
"""The networks of the first sweep with weak links added, about as many as on channel 26 of the Grenoble trace."""
BROKERS = [{"id": f"b{k + 1}", "x": 12.5 + k % 4 * 25, "y": 12.5 + k // 4 * 25} for k in range(16)]
PUBLISHERS = [{"id": f"p{k + 1}", "x": 20 + k % 2 * 60, "y": 20 + k // 2 * 60} for k in range(4)]
SUBSCRIBERS = [{"id": f"s{k + 1}", "x": 20 + k % 4 * 20, "y": 35 + k // 4 * 30} for k in range(8)]


class Setting(NamedTuple):
    """A sweep, given by its `changes` to the tuning scenario, and its table in the figure `systems`."""

    name: str
    heading: str
    changes: Mapping[str, Any]
    metrics: tuple[str, ...] = TRAFFIC
    columns: tuple[str, ...] = ("delivered", "upkeep", "publication", "delay_ms")
    params: Mapping[str, Any] = {}
    """Parameter values for those protocols that have these parameters."""


def _standing(name: str, heading: str, changes: Mapping[str, Any]) -> Setting:
    """Return a setting on a static network with a single fault, which also reports healing time and memory."""
    metrics = (*TRAFFIC, "healed_s", "memory.subscriptions", "memory.structure")
    columns = ("delivered", "upkeep", "publication", "delay_ms", "memory", "healed_s")
    return Setting(name, heading, changes, metrics, columns)


FIRST, ROOT, RATES = "protocols", "protocols-root", "protocols-rates"
LATTICE, RADIO = "protocols-lattice", "protocols-radio"
LARGE, DENSE = "protocols-large", "protocols-dense"
CLIENTS_WALK, ALL_WALK = "protocols-clients-walk", "protocols-all-walk"
WEAK, FILTERED, LOSSY = "protocols-weak", "protocols-weak-filtered", "protocols-lossy"
WEAK_COLUMNS = ("delivered", "upkeep", "publication", "total", "delay_ms")
SETTINGS = {
    FIRST: _standing("All protocols on the same networks", "A random node fails", {}),
    ROOT: Setting(
        "All protocols when the root or leader fails",
        "Root or leader fails",
        {},
        (*TRAFFIC, "healed_s"),
        ("delivered", "healed_s"),
    ),
    RATES: Setting(
        "All protocols by rate of publications",
        "Bytes by rate",
        {"workload.end_s": SCENARIO["duration_s"] - 1},
        ("bytes", *(name for name in TRAFFIC if name != "bytes")),
        ("total",),
    ),
    LARGE: _standing("All protocols on 64 nodes", "64 nodes", {"topology.n": 64}),
    DENSE: _standing(
        "All protocols with twice the neighbours", "Twice the neighbours", {"topology.mean_degree": 12}
    ),
    LATTICE: _standing(
        "Protocols with filters on a lattice with clients",
        "Lattice with clients",
        {
            "topology": {"kind": "zones", "Z": 6, "clients": 36},
            "workload.subscribers": 24,
            "workload.content": {"room": 12, "kind": 6},
        },
    ),
    CLIENTS_WALK: Setting(
        "All protocols where clients walk among standing brokers",
        "Mobile clients",
        {
            "topology": {"kind": "explicit", "range_m": 28, "nodes": BROKERS + PUBLISHERS + SUBSCRIBERS},
            "mobility": WALK | {"nodes": "s*"},
            "workload.publishers": "p*",
            "workload.subscribers": "s*",
            "events": [],
            "duration_s": RESTLESS_S,
        },
        params={"brokers": "b*"},
    ),
    ALL_WALK: Setting(
        "All protocols where everybody walks",
        "All nodes mobile",
        {
            "topology.allow_disconnected": True,
            "mobility": WALK | {"steady_start": False},
            "duration_s": RESTLESS_S,
        },
    ),
    RADIO: Setting(
        "All protocols on IEEE 802.15.4",
        "IEEE 802.15.4",
        {"topology.side_m": 176.3, "radio": STANDARD, "duration_s": RESTLESS_S},
    ),
    FILTERED: Setting("All protocols on weak links", "Weak links", WEAK_LINKS, columns=WEAK_COLUMNS),
    WEAK: Setting(
        "All protocols on weak links, without link selection",
        "No link selection",
        WEAK_LINKS | {"link_selection": "off"},
        columns=WEAK_COLUMNS,
    ),
    LOSSY: Setting(
        "All protocols with 30 % loss on every link",
        "30 % loss",
        {"radio": {"kind": "ideal", "loss": 0.3}, "duration_s": RESTLESS_S},
        columns=WEAK_COLUMNS,
    ),
}
"""The settings by the file name of their sweep."""


def label(system: str, variant: str) -> str:
    """Return the label of a protocol's variant on the sweep's axis `protocol`."""
    return PROTOCOLS[system].title + ("" if variant == DEFAULT else f", {variant}")


def document(file: str) -> Document:
    """Return the sweep document that compares the protocols in the setting `SETTINGS[file]`.

    Each protocol appears with its default parameters, and again with its tuned parameters if these differ. The sweep of
    publication rates has only the defaults.
    """
    setting = SETTINGS[file]
    base = varied(SCENARIO, setting.changes)
    # A workload with content filters excludes the protocols that support only channels.
    systems = [name for name in SYSTEMS if PROTOCOLS[name].by_content or "content" not in base["workload"]]
    protocols = {}
    for name in systems:
        # Both variants get the routing parameters, and the setting's parameters as far as the protocol has them.
        shared_params = routing(name) | {
            p.name: setting.params[p.name] for p in PROTOCOLS[name].all_params() if p.name in setting.params
        }
        protocols[label(name, DEFAULT)] = {"name": name} | (
            {"params": shared_params} if shared_params else {}
        )
        if TUNED[name] and file != RATES:
            protocols[label(name, TUNED_VARIANT)] = {"name": name, "params": TUNED[name] | shared_params}
    values = list(protocols.values())
    axes: list[Document] = [{"path": "protocol", "values": values, "labels": list(protocols)}]
    if file == ROOT:
        # The failing node depends on the protocol, so a "zip" axis varies both together.
        failing_nodes = [[LEADERS[p["name"]]] if p["name"] in LEADERS else CENTRE for p in values]
        axes = [
            {"zip": [*axes, {"path": "events.0.nodes", "name": "failing_nodes", "values": failing_nodes}]}
        ]
    if file == RATES:
        axes.append({"path": "workload.rate_per_s", "name": "rate_per_s", "values": list(RATES_PER_S)})
    return {
        "version": 1,
        "name": setting.name,
        "base": base | {"protocol": values[0]},
        "axes": axes,
        "repetitions": SEEDS,
        "compare": "protocol",
        "metrics": list(setting.metrics),
        "timeout_s": 600,
    }


def write(folder: Path, others: Mapping[str, Document]) -> list[Path]:
    """Write the sweep of each setting, and the sweeps `others` by name, and return the files. Raises: ScenarioError"""
    by_name = {name: document(name) for name in SETTINGS} | dict(others)
    sweeps = {f"{name}.json": sweep for name, sweep in by_name.items()}
    examine_folder(folder, *sweeps)
    folder.mkdir(parents=True, exist_ok=True)
    for name, sweep in sweeps.items():
        (folder / name).write_text(json.dumps(sweep) + "\n", encoding="utf-8", newline="")
    return [folder / name for name in sweeps]
