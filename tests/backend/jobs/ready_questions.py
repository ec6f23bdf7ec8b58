"""Runs the engine for frontend/src/sweep/questions/questions.slow.test.ts.

`starts` prints the runs from which a user can ask questions. `check` and `simulate` read sweep documents from stdin, and
treat them as the server does, but in a plain loop instead of on Spark.
"""

import json
import sys
from contextlib import suppress
from itertools import combinations
from statistics import fmean, stdev

from backend import demos, examples
from backend.catalogue import networks
from backend.http.json_schemas import schema
from backend.jobs.limits import load_within_limits
from backend.settings import Settings
from engine import registry
from engine.core.errors import ScenarioError
from engine.networks.explicit import to_explicit
from engine.radios.log_distance import LogDistance
from engine.radios.measured import Measured
from engine.radios.unit_disk import UnitDisk
from engine.run.batch import columns
from engine.run.setup.checks import checked
from engine.scenario.scenario import as_document, load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.chart_names import chart_names
from engine.sweeps.decision.decide import decide
from engine.sweeps.forecast import foreseen_values
from engine.sweeps.goal import load_goal
from engine.sweeps.incomparable import incomparable_points
from engine.sweeps.metrics import declaration, null_is_unhealed
from engine.sweeps.reach import Reaches
from engine.sweeps.student_t import TABLE
from spark_batch.executor.play import Player

SMALL = {"kind": "geometric", "n": 12, "mean_degree": 5, "side_m": 60}
MESH = {"kind": "builtin", "name": "mesh-17"}
RING = {"kind": "ring", "n": 8}


def plain(topology, protocol="psvr2", **rest):
    """Return a scenario of 600 s with the ideal radio on this topology. `rest` adds or replaces fields."""
    radio = {"kind": "ideal", "delay_s": 0.12}
    base = {"version": 1, "topology": topology, "radio": radio, "protocol": {"name": protocol}}
    return base | {"duration_s": 600} | rest


def radio(model):
    """Return the field `radio` for the first preset of this radio model."""
    return {"kind": model.model_fields["kind"].annotation.__args__[0], **model.presets[0].settings}


def played():
    """Return scenarios, by title, like those that users leave after experimenting in the web UI."""
    cut = {"t": 590, "do": "fail-link", "link": ["0", "1"]}
    joined = {"t": 5, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["0", "4"]}
    storm = {"t": 30, "do": "storm", "duration_s": 200, "crashes_per_s": 0.05}
    a, b = load_scenario(plain(SMALL)).network().links[0]
    subscribe = {"t": 6, "do": "subscribe", "channel": "news"}
    rivals = [{"protocol": {"name": name}} for name in ("aodv", "sf")]
    waypoint = {"kind": "waypoint", "speed_m_per_s": [1, 2], "width_m": 60, "height_m": 60}
    return {
        "a cut after ten minutes": plain(RING, events=[cut]),
        "a cut in a random network": plain(SMALL, events=[cut | {"link": [str(a), str(b)]}]),
        "a cut at a new node": plain(
            RING, events=[joined, subscribe | {"node": "new"}, cut | {"link": ["0", "new"]}]
        ),
        "a removed subscriber": plain(
            RING, events=[subscribe | {"node": "3"}, {"t": 9, "do": "remove-node", "node": "3"}]
        ),
        "only a subscriber": plain(RING, events=[subscribe | {"node": "3"}]),
        "a storm": plain(RING, events=[storm]),
        "a storm with joins": plain(RING, events=[storm | {"joins_per_s": 0.05, "leaves_per_s": 0.02}]),
        "a loss burst": plain(RING, events=[{"t": 9, "do": "loss-burst", "loss": 1, "duration_s": 10}]),
        "lasting loss": plain(RING, events=[{"t": 9, "do": "set-loss", "loss": 0.3}]),
        "a lossy radio": plain(MESH, radio={"kind": "ideal", "loss": 0.2}),
        "Phoenix on a lossy radio": plain(MESH, "phoenix", radio={"kind": "ideal", "loss": 0.5}),
        "Phoenix in a storm": plain(MESH, "phoenix", events=[storm]),
        "a loss burst beside Phoenix": plain(
            MESH,
            compare=[{"protocol": {"name": "phoenix"}}],
            events=[{"t": 9, "do": "loss-burst", "loss": 0.5, "duration_s": 60}],
        ),
        "a small workload": plain(RING, workload={"publishers": 1, "subscribers": 2}),
        "a comparison": plain(RING, compare=rivals, events=[cut]),
        "a comparison of parameters": plain(
            RING, "psvr", compare=[{"protocol": {"name": "psvr", "params": {"lease_s": 4, "forget_s": 10}}}]
        ),
        "clients": plain(SMALL, "hash", clients={"count": 3}),
        "a single node": plain({"kind": "line", "n": 1}),
        "two nodes": plain({"kind": "line", "n": 2}),
        "a line": plain({"kind": "line", "n": 30}),
        "mobile nodes": plain(SMALL, "mft", mobility=waypoint),
        "a mobile token ring": plain(SMALL, "token-ring", mobility=waypoint),
        "unit disk": plain(MESH, radio=radio(UnitDisk)),
        "IEEE 802.15.4": plain(SMALL, radio=radio(LogDistance)),
        "measured loss": plain({"kind": "builtin", "name": "leipzig"}, radio=radio(Measured)),
    }


def scenarios():
    """Yield (group, title, document) for every example, protocol, demo, built-in network and edited run."""
    for name in examples.ORDER:
        yield "example", name, examples.scenario(name)
    for name, spec in registry.BUILT_IN.items():
        yield "protocol", name, plain(SMALL, name)
        found = demos.of(spec)
        cases = {"show": found.show, "break it": found.break_it}
        for title, demo in (cases | {p.promise: p.counterexample for p in found.promises}).items():
            if demo is not None:
                yield "demo", f"{name}, {title}", demo.scenario
    for entry in networks.catalogue():
        reach = {} if entry.range_m is None else {"range_m": entry.range_m}
        yield "network", entry.name, plain({"kind": "builtin", "name": entry.name, **reach})
    for title, document in played().items():
        yield "run", title, document


def starts():
    """Return every starting scenario with its network, and the protocols and the schema that the web UI needs."""
    found = []
    for group, title, document in scenarios():
        scenario = load_scenario(document)
        network = scenario.network()
        generated = scenario.topology.build(scenario.seed) if scenario.topology.random else None
        written = generated and to_explicit(generated).model_dump(mode="json", exclude_none=True)
        found.append({
            "group": group, "title": title, "scenario": as_document(scenario), "ids": network.ids,
            "links": network.links, "judged": bool(registry.protocol(scenario.protocol.name).judged),
            "written": written, "radio": scenario.radio.model_dump(mode="json"),
        })  # fmt: skip
    protocols = [registry.describe(spec) for spec in registry.BUILT_IN.values()]
    return {"starts": found, "protocols": protocols, "schema": schema("scenario")}


def load(document):
    return load_within_limits(document, Settings())


def check(document):
    """Return why the server would refuse the sweep or why its first or last run cannot start, or else None."""
    try:
        sweep = load(document)
        for run in (0, sweep.runs - 1):
            checked(load_scenario(sweep.document(run)), drawn=False)
    except ScenarioError as error:
        return str(error)
    return None


def interval(values):
    """Return the count, the mean and the 95 % confidence interval of the values."""
    n, mean = len(values), fmean(values) if values else None
    if n < 2:
        return {"n": n, "mean": mean, "ci95_low": None, "ci95_high": None}
    half = TABLE[n - 2] * stdev(values) / n**0.5
    return {"n": n, "mean": mean, "ci95_low": mean - half, "ci95_high": mean + half}


def simulate(document):
    """Run the sweep, and return its rows, the fields of the summary that a chart reads, and its verdicts by metric."""
    sweep = load(document)
    player, seeds = Player(sweep), sweep.repetitions
    rows = [player.row(run) for run in range(sweep.runs)]
    stride, specs = sweep.protocol_axis

    def column(point, metric):
        return [row[metric] for row in rows[point * seeds : (point + 1) * seeds]]

    def spread(point, metric):
        values = [value for value in column(point, metric) if value is not None]
        unhealed = seeds - len(values) if null_is_unhealed(metric, specs[point // stride % len(specs)]) else 0
        ends = {"min": min(values, default=None), "max": max(values, default=None)}
        return interval(values) | ends | {"unhealed": unhealed}

    def difference(a, b, metric):
        pairs = zip(column(a, metric), column(b, metric), strict=True)
        return interval([y - x for x, y in pairs if None not in (x, y)])

    points = [
        {"point": k, "values": sweep.shown(k), "metrics": {name: spread(k, name) for name in sweep.metrics}}
        for k in range(sweep.points)
    ]
    differences = [
        {"point_a": a, "point_b": b, "metric": name, **difference(a, b, name)}
        for a, b in combinations(range(sweep.points if sweep.compared else 0), 2)
        for name in sweep.metrics
    ]
    reaches = Reaches(sweep)
    reaches.add(columns(rows))
    summary = {
        "points": reaches.added_to(points),
        "differences": differences,
        "reach_warning": reaches.warning(),
        "incomparable": incomparable_points(sweep, sweep.points),
    }
    decisions = {}
    choose = [x.columns[0].path for x in sweep.axes if any(c.path == sweep.compare for c in x.columns)]
    for name in sweep.metrics if choose else ():
        direction = "minimise" if declaration(name).better == "less" else "maximise"
        goal = load_goal({direction: name, "choose": choose})
        with suppress(ScenarioError):  # the metric cannot compare these values
            decisions[name] = decide(sweep, goal, lambda _: [columns(rows)]).model_dump()
    return {
        "rows": rows,
        "summary": summary,
        "decisions": decisions,
        "dims": chart_names(sweep).model_dump()["axes"],
    }


def automatic(document):
    """Return the automatic values of a sweep, as the server tells them to the web UI."""
    return foreseen_values(load_sweep(document, checked=True))


def dims(document):
    """Return the words for the axes of a sweep, as the server tells them to the web UI."""
    return chart_names(load_sweep(document)).model_dump()["axes"]


TASKS = {"dims": dims, "check": check, "simulate": simulate, "automatic": automatic}

if __name__ == "__main__":
    if sys.argv[1] == "starts":
        json.dump(starts(), sys.stdout)
    else:
        json.dump(list(map(TASKS[sys.argv[1]], json.load(sys.stdin))), sys.stdout)
