"""Simulates every protocol after every kind of fault, and records what the web UI receives and whether the run heals.

`python -m tests.backend.live.faults_played_on [SEED]` prints that as JSON for frontend/src/story/healing.slow.test.ts.
"""

import json
import random
import sys

from backend.live.streaming.run_status import outlook_of, recovery
from backend.live.timeline.history import effects
from engine.registry import BUILT_IN, describe
from engine.run import views
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

ROUTERS = list("abcdef")
LINKS = [list(pair) for pair in ("ab", "bc", "cd", "de", "ea", "be", "df")]
"""Only f can be cut off by one fault."""
VARIANTS = [
    *((name, {}) for name in BUILT_IN),
    ("mft", {"repair": "none"}),
    ("sb", {"renewal": "never"}),
    ("hash", {"renewal": "never"}),
]
SAMPLE_S = 1.0
CALM_S = 6.0
"""A run that is correct for this long has healed."""


def start(name, params, seed):
    """Return a run of the protocol that has become legitimate, with three subscribers if the protocol has any."""
    spec = BUILT_IN[name]
    has_clients = spec.has_far_messages or "brokers" in spec.overlays
    document = {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "explicit", "nodes": [{"id": v} for v in ROUTERS], "links": LINKS},
        "protocol": {"name": name, "params": params},
        "duration_s": 1000,
        **({"clients": {"count": 3, "at": ["a", "c", "f"]}} if has_clients else {}),
    }
    run = Run(load_scenario(document), drawn=False)
    run.sample_s = SAMPLE_S
    play_on(run)
    for node in (["c0", "c1", "c2"] if has_clients else "acf") if "subscribe" in spec.services else ():
        run.command({"do": "subscribe", "node": node, "channel": "x"})
    assert play_on(run), name
    return run


def play_on(run):
    """Continue the run, and return whether it becomes legitimate and stays so within its settling time."""
    began = run.now
    while run.now < began + run.protocol.promised.settle_s + CALM_S:
        run.advance(run.now + SAMPLE_S)
        if None not in run.since and run.now - max([began, *run.since]) >= CALM_S:
            return True
    return False


def faults(dice, has_clients):
    """Return the steps of each kind of fault. A step is a command, or a pause in seconds."""
    link, node = dice.choice(LINKS[:-1]), dice.choice("abce")
    subscribe = {"do": "subscribe", "node": "c0" if has_clients else "e", "channel": "y"}
    return {
        "link": [{"do": "fail-link", "link": link}],
        "one-way": [{"do": "fail-link", "link": link, "oneway": True}],
        "node": [{"do": "fail-node", "node": node}],
        "reboot": [{"do": "fail-node", "node": node}, 2, {"do": "restore-node", "node": node}],
        "join": [{"do": "add-node", "id": "g", "x": 0, "y": 0, "links": ["a", "f"]}],
        "partition": [{"do": "partition", "nodes": ["d", "f"]}],
        "merge": [{"do": "partition", "nodes": ["d", "f"]}, 8, {"do": "restore-all"}],
        "corruption": [{"do": "corrupt", "node": "*", "layer": "*"}],
        "burst": [{"do": "loss-burst", "loss": 1, "duration_s": 5}, subscribe],
        "jam": [{"do": "set-loss", "loss": 1}, 6],
        **({"client": [{"do": "attach", "node": "c1", "to": "e"}]} if has_clients else {}),
    }


def moment(run):
    """Return the data that the web UI has about the run at its current time."""
    outlook = outlook_of(run, run)
    return {
        "t": run.now,
        "ids": run.network.ids,
        "columns": views.node_columns(run.simulation),
        "effects": [effect.model_dump() for effect in effects(run)],
        "state": {
            "outlook": outlook and outlook.model_dump(),
            "recovery": recovery(run).model_dump(),
        },
    }


def case(before, kind, steps, dice):
    """Apply one fault to a copy of the run `before`, and return some moments after it and whether the run heals."""
    run = Run(before.scenario, drawn=False, saved=before.kept())
    run.sample_s = SAMPLE_S
    for step in steps:
        if not isinstance(step, dict):
            run.advance(run.now + step)
        elif step["do"] != "subscribe" or "subscribe" in run.protocol.services:
            run.command(step)
    moments = [moment(run)]
    for _ in range(2):
        run.advance(run.now + dice.randint(1, 4))
        moments.append(moment(run))
    heals = play_on(run)
    return {
        "kind": kind,
        "events": [e.model_dump(mode="json", by_alias=True, exclude_none=True) for e in run.scenario.events],
        "samples": run.samples,
        "moments": [*moments, moment(run)],
        "heals": heals,
    }


def variant(name, params, seed):
    """Return the cases of all faults for one protocol with these parameters."""
    dice, run = random.Random(f"{name} {seed}"), start(name, params, seed)
    return {
        "title": " ".join([name, *(f"{key}={value}" for key, value in params.items())]),
        "protocol": describe(run.protocol),
        "layers": run.layers,
        "cases": [case(run, *fault, dice) for fault in faults(dice, run.network.has_clients).items()],
    }


if __name__ == "__main__":
    seed = int(sys.argv[1]) if sys.argv[1:] else 1
    json.dump([variant(name, params, seed) for name, params in VARIANTS], sys.stdout)
