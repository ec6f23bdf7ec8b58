"""Prints the server's view of publications at random moments, and the finished runs' reports, for all protocols.

frontend/src/story/trueOfDeliveries.slow.test.ts reads the output. DELIVERY_SEEDS sets the scenarios for each protocol.
"""

import json
import os
import sys

from pydantic import TypeAdapter

from backend.live.streaming import event_log
from backend.live.streaming.publication_stream import publication
from backend.live.timeline import history
from engine.run.measure.delivery_states import pending
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from engine.run.why.types import Why
from engine.scenario.scenario import load_scenario
from tests.engine.deliveries_under_faults import FIRST_S, PUBLISHING, document, moments

WHY = TypeAdapter(Why)
SEEDS = int(os.environ.get("DELIVERY_SEEDS", "2"))


def counts_so_far(run):
    """Return MPL's message and duplicate counts so far, which can still grow when a node restarts. Else return {}."""
    entries = run_report(run)["publications"] if run.protocol.name == "mpl" else []
    return {p["id"]: {"messages": p["messages"], "duplicates": p["duplicates"]} for p in entries}


def case(protocol, seed):
    """Simulate one random scenario, and return the server's messages at several moments and the final report."""
    made = document(protocol, seed)
    run = Run(load_scenario(made), judged=False, trace="none")
    kept = {0.0: None}

    def start(t):
        """Return a run from the latest snapshot at or before time t."""
        return Run(run.scenario, trace="none", judged=False, saved=kept[max(x for x in kept if x <= t)])

    run.advance(FIRST_S - 1)
    kept[run.now], told = run.kept(), []
    for k, t in enumerate(moments(made)):
        run.advance(t)
        asked = run.publications[-1:] if k % 4 == seed % 4 else []
        answers = [WHY.validate_python(as_json_data(why(start, p, t, pending(run, p)))) for p in asked]
        lines = [line for line in event_log.of_past(run, [], 0.0) if line.kind == "completion"]
        told.append(
            {
                "t": t,
                "publications": [publication(run, p).model_dump() for p in run.publications],
                "reached": history.reached(run).model_dump(),
                "completions": [line.model_dump() for line in lines],
                "answers": [WHY.dump_python(answer, exclude={"hops"}) for answer in answers],
                "counts": counts_so_far(run),
            }
        )
    report = [{**p, "sends": []} for p in run_report(run)["publications"]]
    return {"title": f"{protocol}, seed {seed}", "moments": told, "report": report}


if __name__ == "__main__":
    firsts = enumerate(PUBLISHING, start=5)  # other scenarios than those of the engine's test
    json.dump([case(name, seed) for k, name in firsts for seed in range(k, k + SEEDS)], sys.stdout)
