"""Records what the web UI receives at moments of real runs, and what the scenario and final report say was true.

`python -m tests.backend.live.stories_at_moments` prints them as JSON for frontend/src/story/trueStory.slow.test.ts.
"""

import json
import sys

from backend import examples
from backend.demos.counterexamples import stored
from backend.live.streaming.publication_stream import publication
from backend.live.streaming.run_status import outlook_of, recovery
from backend.live.timeline import history
from engine.core.promises import Promise
from engine.registry import BUILT_IN, describe
from engine.run import views
from engine.run.measure.link_measurement import is_measuring, measured_at, required_quality
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.why.answer import why
from engine.run.why.json_data import as_json_data
from engine.scenario.scenario import load_scenario

LINKS = [list(pair) for pair in ("ab", "bc", "cd", "de", "ea", "be", "df")]
NETWORK = {"kind": "explicit", "nodes": [{"id": v} for v in "abcdef"], "links": LINKS}
EVENTS = [
    {"t": 30, "do": "subscribe", "node": "f", "channel": "x"},
    {"t": 45, "do": "publish", "node": "a", "channel": "x"},
    {"t": 49.9, "do": "set-loss", "loss": 1},
    {"t": 50, "do": "publish", "node": "a", "channel": "x"},
    {"t": 51, "do": "set-loss", "loss": 0},
    {"t": 80, "do": "publish", "node": "a", "channel": "x"},
    {"t": 120, "do": "fail-link", "link": ["d", "f"]},
    {"t": 150, "do": "restore-link", "link": ["d", "f"]},
    {"t": 190, "do": "unsubscribe", "node": "f", "channel": "x"},
]
"""The second publication is lost, and f is isolated for a while."""
EXAMPLE_S = 24
"""The virtual seconds of an example that are recorded, from the moment at which it opens."""


def documents():
    """Yield the title and scenario of each recorded run, apart from the examples."""
    story = {
        "topology": NETWORK,
        "radio": {"kind": "ideal", "delay_s": 0.15},
        "events": EVENTS,
        "duration_s": 200,
    }
    for name in ("psvr", "psvr2", "flooding", "shen"):
        yield name, {**story, "protocol": {"name": name}}
    yield (
        "quality",
        {
            "topology": NETWORK,
            "protocol": {"name": "psvr", "params": {"quality_in": 0.95, "quality_out": 0.2}},
            "duration_s": 60,
        },
    )
    found = (stored(spec, promise) for spec in BUILT_IN.values() for promise in Promise)
    yield "counterexample", next(one for one in found if one and one.failure.kind == "missed").document()
    fig5 = {**examples.scenario("psvr-fig5"), "duration_s": 70}
    cut = {"t": 31.5, "do": "fail-link", "link": ["e", "c"]}
    yield "cut", {**fig5, "events": [*fig5["events"], cut]}
    jam = {"t": 31, "do": "loss-burst", "loss": 1, "duration_s": 2, "link": ["r", "e"]}
    yield "cut and loss", {**fig5, "events": [*fig5["events"], jam, {**cut, "link": ["c", "d"]}]}


def cases():
    """Yield the recording of each scenario in `documents`, and of each example."""
    for title, document in documents():
        yield case(title, document, range(int(document["duration_s"])))
    for name in examples.ORDER:
        start = int(examples.from_s(name))
        document = {**examples.scenario(name), "duration_s": start + EXAMPLE_S}
        yield case(f"example {name}", document, range(start, start + EXAMPLE_S, 2))


def answers(run):
    """Return a list with the number and explanation of the first missed publication, or an empty list."""
    missed = [p for p in run.publications if p.missing()][:1]
    return [
        (p.number, as_json_data(why(lambda _: Run(run.scenario, trace="none", judged=False), p, run.now)))
        for p in missed
    ]


def moment(run, most=0):
    """Return what the web UI receives now. If `most` is given, only that many of the latest publications are included."""
    outlook = outlook_of(run, run)
    return {
        "t": run.now,
        "ids": list(run.network.ids),
        "columns": views.node_columns(run.simulation),
        "state": {
            "outlook": outlook and outlook.model_dump(),
            "recovery": recovery(run).model_dump(),
            "measuring": is_measuring(run),
            "by_quality": required_quality(run) > 0,
            "measured_at": measured_at(run),
        },
        "publications": [publication(run, p).model_dump() for p in run.publications[-most:]],
        "effects": [effect.model_dump() for effect in history.effects(run)],
        "reached": history.reached(run).model_dump(),
    }


def case(title, document, seconds):
    """Simulate a scenario, and record the web UI's data shortly after each of the `seconds`, and the final report."""
    run, moments = Run(load_scenario({"version": 1, **document}), drawn=False), []
    for k in seconds:
        run.advance(k + 0.25)
        moments.append(moment(run))
    report = [{**p, "sends": []} for p in run_report(run)["publications"]]
    return {
        "title": title,
        "scenario": document,
        "protocol": describe(run.protocol),
        "layers": run.layers,
        "samples": run.samples,
        "moments": moments,
        "lost": [p["t"] for p in report if set(p["expected"]) - set(p["delivered"])],
        "report": report,
        "answers": answers(run) if title.startswith("cut") else [],
    }


if __name__ == "__main__":
    json.dump(list(cases()), sys.stdout)
