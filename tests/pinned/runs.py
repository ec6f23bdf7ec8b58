"""Defines the runs whose digests are pinned: one small run for each protocol and kind of radio.

    python -m tests.pinned.runs psvr mft      rewrites the pins of these protocols

A changed digest changes what shared links and stored sessions show. Rewrite a pin only where the result was wrong.

The comparison of the two engines cannot detect an error in code that they share, whereas these digests can.
"""

import argparse
import json
import sys
from pathlib import Path

from engine.registry import protocol, protocols
from engine.run.run import Run
from engine.scenario.earlier.rules_3_0.record import record_of
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import load_scenario

FOLDER = Path(__file__).with_name("digests")
RADIOS = {
    "ideal": {"kind": "ideal"},
    "unfair": {"kind": "ideal", "order": "random"},
    "measured": {"kind": "measured"},
    "unit-disk": {"kind": "unit-disk"},
    "log-distance": {"kind": "log-distance", "mac": "simple", "tx_dbm": -5.0, "shadowing_db": 1.0},
    # The fastest modulation leaves room for the default periods of all protocols.
    "lora": {
        "kind": "lora",
        "acks": False,
        "spreading_factor": 7,
        "bandwidth_hz": 5e5,
        "tx_dbm": -40,
        "shadowing_db": 1.0,
    },
}
SLOW_RADIOS = {
    "automatic lora": {"kind": "lora"},
    "automatic ieee802.15.4": {"kind": "log-distance"},
    "automatic low-power-listening": {"kind": "log-distance", "mac": "low-power-listening"},
}
ON_SLOW_RADIOS = ("psvr", "mpl")
"""These protocols also run on the slow radios, with the area, timers and traffic that version 3.0.0 has chosen."""

# a - b - c
# |   |   |
# d - e - f
NODES = [{"id": node, "x": 20 * (k % 3), "y": 20 * (k // 3)} for k, node in enumerate("abcdef")]
LINKS = [list(link) for link in ("ab", "bc", "de", "ef", "ad", "be", "cf")]
FAULTS = [
    {"t": 22, "do": "fail-link", "link": ["a", "b"]},
    {"t": 24, "do": "fail-node", "node": "c"},
    {"t": 30, "do": "restore-node", "node": "c"},
    {"t": 47, "do": "corrupt", "node": "e", "layer": "*"},
]
REQUESTS = [
    *({"t": 12, "do": "subscribe", "node": node, "channel": "x"} for node in "aef"),
    *({"t": t, "do": "publish", "node": "c", "channel": "x"} for t in (18, 44)),
    *({"t": t, "do": "publish", "node": "d", "channel": "x"} for t in (20, 45)),
]


def radios(name):
    """Return the kinds of radio on which a protocol has a pinned run."""
    return [*RADIOS, *(SLOW_RADIOS if name in ON_SLOW_RADIOS else ())]


def document(name, radio):
    """Return the pinned scenario for this protocol and kind of radio."""
    if radio in SLOW_RADIOS:
        scenario = {
            "version": 1,
            "topology": {"kind": "geometric", "n": 6, "mean_degree": 3},
            "radio": SLOW_RADIOS[radio],
            "protocol": {"name": name},
            "workload": {"publishers": 1, "subscribers": 3},
        }
        return as_simulated_by("3.0.0", scenario, record_of(scenario, protocol))
    links = {"links": LINKS, "quality": [[0.95, 0.9]] * len(LINKS)}
    return {
        "version": 1,
        "seed": 1,
        "topology": {"kind": "explicit", "nodes": NODES}
        | (links if radio == "measured" else {"range_m": 25}),
        "radio": RADIOS[radio],
        "protocol": {"name": name},
        # As in the links and sessions of the versions that these digests come from.
        "protocol_defaults": "declared",
        "link_selection": "off",
        "events": FAULTS + (REQUESTS if protocol(name).services else []),
        "duration_s": 52,
    }


def outcome(scenario, engine="interpreted"):
    """The digest of a run, and two counts that tell a reader of a diff what has changed."""
    run = Run(scenario, engine=engine)
    run.advance(run.scenario.duration_s)
    deliveries = sum(len(publication.delivered) for publication in run.publications)
    return {"digest": run.digest, "messages": sum(run.counts.values()), "deliveries": deliveries}


def pins(name):
    """Return a protocol's stored results, by kind of radio."""
    return json.loads((FOLDER / f"{name}.json").read_text("utf-8"))


def rewrite(name):
    """Simulate a protocol's pinned scenarios, and overwrite its stored results."""
    found = {radio: outcome(load_scenario(document(name, radio))) for radio in radios(name)}
    (FOLDER / f"{name}.json").write_text(json.dumps(found, indent=2) + "\n", "utf-8")
    sys.stdout.write(f"{name}: {', '.join(str(pin['deliveries']) for pin in found.values())} deliveries\n")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Rewrite the pinned digests of some protocols.")
    parser.add_argument("names", nargs="+", choices=protocols(), metavar="PROTOCOL")
    for name in parser.parse_args().names:
        rewrite(name)
