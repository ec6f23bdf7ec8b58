"""Prints sweeps of every protocol, without and with loss, for frontend/src/sweep/mirror.slow.test.ts."""

import json
import sys

from engine.registry import PROTOCOLS
from tests.backend.jobs.ready_questions import simulate

BASE = {
    "version": 1,
    "topology": {"kind": "grid", "rows": 2, "cols": 3},
    "protocol": {"name": "psvr"},
    "events": [{"t": 15, "do": "fail-node", "node": "1"}],
    "duration_s": 40,
}
TRAFFIC = {"workload": {"publishers": ["0"], "subscribers": ["2", "5"], "rate_per_s": 0.5, "start_s": 12}}


def document(names, changes):
    return {
        "version": 1,
        "base": BASE | changes,
        "axes": [{"path": "protocol", "values": [{"name": name} for name in names]}],
        "compare": "protocol",
        "repetitions": 3,
        "method": "interpreted",
        "metrics": ["missed", "bytes", "healed_s", "delivery_ratio"],
    }


if __name__ == "__main__":
    documents = {}
    for loss in (0, 0.1):
        radio = {"radio": {"loss": loss}}
        # The token ring refuses a workload, so it gets a sweep without traffic.
        others = [name for name in PROTOCOLS if name != "token-ring"]
        documents[f"all protocols with traffic at loss {loss}"] = document(others, radio | TRAFFIC)
        documents[f"the token ring at loss {loss}"] = document(["token-ring", "flooding"], radio)
    json.dump({name: {"document": d, **simulate(d)} for name, d in documents.items()}, sys.stdout)
