"""Loads the example scenarios and the example sweeps.

Each file in `backend/examples` has a title, two summaries, a scenario document and `from_s`. That is the virtual time
at which a session begins, shortly before the event that the example is about. The sweeps are ordinary sweep documents,
which the command line accepts too.
"""

import json
from functools import cache
from pathlib import Path
from typing import Any

from pydantic import BaseModel

from backend.errors import Refusal
from backend.settings import ROOT, built
from engine.documents.wording import one_of

FOLDER = Path(__file__).parent
INTRODUCTION = ("psvr-ring", "first-visit")
"""The examples that a first visit shows. They are simulated ahead, so that no visitor waits for them."""
ORDER = (
    *INTRODUCTION,
    "psvr-fig5",
    "psvr-fig4",
    "psvr-mesh",
    "end-point",
    "own-channels",
    "old-candidate",
    "same-fault-psvr",
    "same-fault-psvr2",
    "fan",
    "ringps-walk",
    "shen-loss",
    "flood",
    "leases",
    "hash-brokers",
    "rows-meet-columns",
    "hash-ring",
    "out-of-reach",
    "passenger",
    "psvr-walk",
)
SWEEPS_FOLDER = built("sweeps", ROOT / "examples" / "sweeps")
SWEEPS = {
    "map-shortcuts": "The protocol that needs the fewest transmissions per publication, by subscribers and density.",
    "map-bytes": "The protocol and timers that send the fewest bytes, by subscribers and publication rate.",
    "map-unstable-links": "The protocol and timers that send the fewest bytes while links fail and subscriptions move.",
    "psvr-fig7": "Fig. 7 of the PSVR paper for 100 nodes and two densities: the messages of PSVR, of a tree for each "
    "publisher and of a single tree, by the number of subscribers.",
    "psvr-fig8": "A small version of Fig. 8 of the PSVR paper, without fading: the delivery ratios of PSVR and Shen's "
    "protocol by density, with repair every 2 s and every 10 s.",
    "subscription-changes": "The transmissions and deliveries of PSVR with four leases, and of three other protocols, "
    "while subscriptions move from node to node.",
    "protocols": "Each protocol's publication cost, control overhead and memory use, and how long it needs to "
    "heal when a node restarts. The networks, subscribers and publications are the same for all.",
    "protocols-root": "Each protocol's delivery ratio and time to heal when its root, leader or rendezvous restarts.",
    "protocols-rates": "The total bytes that each protocol sends at two publication rates. Flooding falls behind "
    "as the rate grows.",
    "protocols-large": "Each protocol's cost and time to heal on 64 nodes, with six neighbours per node.",
    "protocols-dense": "Each protocol's cost and time to heal on 36 nodes, with twelve neighbours per node.",
    "protocols-lattice": "The setting that Hash and SPINE were designed for: routers in rows and columns, clients, "
    "and filters on content.",
    "protocols-clients-walk": "The setting that Phoenix was designed for: static brokers and publishers, "
    "and mobile subscribers.",
    "protocols-all-walk": "The setting that MFT-PubSub and AODV were designed for: all nodes move at 1 m/s.",
    "protocols-radio": "Each protocol's delivery ratio and cost on the IEEE 802.15.4 radio, where frames collide.",
    "protocols-weak-filtered": "Each protocol's delivery ratio and cost with weak, asymmetric links, like those of "
    "a real testbed.",
    "protocols-weak": "Weak, asymmetric links without automatic link selection, so that trees and rings use them too.",
    "protocols-lossy": "Each protocol's delivery ratio and cost on links that all lose 30 % of their frames.",
    "protocols-lora": "The delivery ratio, air time and delay of managed flooding and four other protocols on LoRa.",
    "everybody-walks": "The table of the MFT paper: brokers, subscribers and publishers are all mobile, in five "
    "network sizes and at five speeds. The figures mft-2 to mft-5 show these runs.",
    "lora-hops": "Managed flooding among 30 LoRa nodes, with hop limits from 1 to 7, and with 0 to 30 routers "
    "at random positions.",
    "wake-interval": "The battery life with flooding and with a single tree, on sleeping radios that wake every "
    "0.03 to 0.35 s.",
    "density": "PSVR and a single tree in random networks with more and more links, and with loss.",
}
"""The summary of each example sweep, by file name."""


class Example(BaseModel):
    """A scenario to start from, or a sweep."""

    name: str
    title: str
    summary: str
    is_sweep: bool = False


@cache
def _all() -> dict[str, dict[str, Any]]:
    """Return the parsed files of all example scenarios by name."""
    return {name: json.loads((FOLDER / f"{name}.json").read_text("utf-8")) for name in ORDER}


@cache
def _sweep(name: str) -> dict[str, Any]:
    """Return the document of the example sweep with this name."""
    found: dict[str, Any] = json.loads((SWEEPS_FOLDER / f"{name}.json").read_text("utf-8"))
    return found


def listed(*, sweeps: bool = True) -> list[Example]:
    """Return the example scenarios, beginning with that of the first screen, and then the sweeps if `sweeps` is set."""
    scenarios = [
        Example(name=name, title=example["title"], summary=example["summary"])
        for name, example in _all().items()
    ]
    if not sweeps:
        return scenarios
    return scenarios + [
        Example(name=name, title=_sweep(name)["name"], summary=summary, is_sweep=True)
        for name, summary in SWEEPS.items()
    ]


def scenario(name: str) -> dict[str, Any]:
    """Return the scenario document of an example. Raises Refusal for an unknown name."""
    if name not in _all():
        raise Refusal(404, "example", name, one_of(name, ORDER), "there is no such example")
    found: dict[str, Any] = _all()[name]["scenario"]
    return found


def brief(name: str) -> str:
    """Return a summary that is short enough for the example's card in Learn."""
    return str(_all()[name]["brief"])


def from_s(name: str) -> float:
    """Return the virtual time at which a session of this example begins."""
    return float(_all()[name]["from_s"])


def document(name: str) -> dict[str, Any]:
    """Return the scenario document or sweep document of an example. Raises Refusal for an unknown name."""
    return _sweep(name) if name in SWEEPS else scenario(name)
