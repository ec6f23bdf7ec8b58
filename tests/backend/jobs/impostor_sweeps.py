"""Prints sweeps of an honest value and an impostor, with every metric, for frontend/src/sweep/impostors.slow.test.ts."""

import json
import sys

import ringcast
from engine.registry import protocol
from engine.sweeps.metrics import metrics_of
from tests import impostors
from tests.backend.jobs.ready_questions import simulate

FAULT = {"t": 25, "do": "fail-node", "node": "1"}
HALF_FAILED = [*({"t": 5, "do": "fail-node", "node": str(node)} for node in range(9, 16)), FAULT]
CUT_OFF = [
    {"t": t, "do": do, "link": ["0", end]}
    for t, do in ((1, "fail-link"), (30, "restore-link"))
    for end in "14"
]
SUBSCRIBERS = [str(node) for node in range(2, 16)]
BASE = {
    "version": 1,
    "topology": {"kind": "grid", "rows": 4, "cols": 4},
    "protocol": {"name": "psvr2"},
    "workload": {
        "publishers": ["0"], "subscribers": SUBSCRIBERS, "rate_per_s": 2, "publications": "periodic", "start_s": 20,
    },
    "events": [FAULT],
    "duration_s": 40,
}  # fmt: skip
METRES = (0, 20, 40, 72)
ON_RADIO = {
    "topology": {
        "kind": "explicit",
        "range_m": 35,
        "nodes": [{"id": str(k), "x": METRES[k % 4], "y": METRES[k // 4]} for k in range(16)],
    },
    "radio": {"kind": "unit-disk", "battery_mah": 2000},
}
SWEEPS = {
    "silent": ("protocol", {"name": "psvr2"}, {"name": "silent"}, {}),
    "frozen-tree": ("protocol", {"name": "psvr2"}, {"name": "frozen-tree"}, {}),
    "few-neighbours": ("protocol", {"name": "psvr2"}, {"name": "psvr2", "params": {"max_neighbours": 2}}, {}),
    "skips-farthest": ("protocol", {"name": "honest"}, {"name": "skips-farthest"}, {}),
    "late": ("protocol", {"name": "honest"}, {"name": "late"}, {}),
    "postpones": ("protocol", {"name": "honest"}, {"name": "postpones"}, {}),
    "drops-backlog": (
        "protocol.params.drops",
        False,
        True,
        {"protocol": {"name": "backlog"}, "warmup_s": 30},
    ),
    "late-in-a-partition": (
        "protocol.params.until_s",
        37,
        41,
        {"protocol": {"name": "backlog"}, "events": CUT_OFF},
    ),
    "short-range": ("topology.range_m", 35, 22, ON_RADIO),
    "half-failed": ("events", [FAULT], HALF_FAILED, {}),
    "short-run": ("duration_s", 40, 32, {}),
    # The remaining metrics exist only for some protocols.
    "own-metrics": ("events", [FAULT], HALF_FAILED, {"protocol": {"name": "counting"}}),
    "by-content": ("events", [FAULT], HALF_FAILED, {"protocol": {"name": "sb"}}),
    "routed": ("events", [FAULT], HALF_FAILED, {"protocol": {"name": "simple-routing"}}),
    # In this control, the second value is honest too, and cheaper.
    "control": ("protocol", {"name": "honest"}, {"name": "flooding"}, {}),
}


class Counting(impostors.Honest):
    """Floods, and has metrics of its own."""

    def take(self, p):
        self.count("taken")
        self.observe("degree", len(self.neighbours))
        self.deliver(p)


class Backlog(impostors.Honest):
    """Holds its publications until `until_s`. If it `drops`, it discards the publications of the first 30 s."""

    until_s: float = 31.0
    drops: bool = False

    def publish(self, p):
        if self.now >= 30 or not self.drops:
            self.after(max(0, self.until_s - self.now), self.data, None, p, 0)


def document(path, honest, impostor, changes):
    base = BASE | changes
    names = [value["name"] for value in ((honest, impostor) if path == "protocol" else (base["protocol"],))]
    return {
        "version": 1,
        "base": base,
        "axes": [{"path": path, "values": [honest, impostor], "labels": ["Honest", "Impostor"]}],
        "compare": path,
        "repetitions": 3,
        "method": "interpreted",
        "metrics": metrics_of([protocol(name) for name in names]),
    }


if __name__ == "__main__":
    for name in ("Honest", "Silent", "SkipsFarthest", "Late", "Postpones", "FrozenTree"):
        ringcast.register(getattr(impostors, name))
    ringcast.register(Counting)
    ringcast.register(Backlog)
    documents = {name: document(*sweep) for name, sweep in SWEEPS.items()}
    json.dump({name: {"document": d, **simulate(d)} for name, d in documents.items()}, sys.stdout)
