"""Builds and simulates the cases in which a node joins, for the study `joining` and the figure `psvr-joining`."""

from typing import NamedTuple

from engine.core.declare import ProtocolSpec
from engine.core.rng import Stream
from engine.run.records.recoveries import rounds as rounds_in
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.studies.common import Document, random_nodes

JOIN_S, INTERVAL_S, AFTER_S = 60.0, 0.55, 10.0
START_UP_S = (
    2.0  # for each node, in addition to JOIN_S, because a long line needs that time to become legitimate
)
MAX_ROUNDS = 3  # for each node
DEGREE = 5.0


class Joined(NamedTuple):
    """The timer rounds after a join. None means that the run ended first."""

    delivery_rounds: int | None
    """Until every later publication reaches all subscribers exactly once."""
    legitimacy_rounds: int | None
    was_legitimate: bool
    """Whether the start-up was over before the join. Otherwise the rounds include the rest of the start-up."""


def join_case(stream: Stream, spec: ProtocolSpec, kind: str, n: int) -> Document:
    """Return a random scenario in which a node joins a network of `n` nodes, whose kind is `gnp` or `line`."""
    topology = {"kind": kind, "n": n} | ({"mean_degree": DEGREE} if kind == "gnp" else {})
    subscribers, neighbours = random_nodes(stream, n, n // 2), random_nodes(stream, n, 3)
    join_s = JOIN_S + START_UP_S * n
    events: list[Document] = [{"t": 0.0, "do": "subscribe", "node": v, "channel": "c"} for v in subscribers]
    events += [
        {"t": join_s, "do": "add-node", "id": "new", "x": 0.0, "y": 0.0, "links": neighbours},
        {"t": join_s, "do": "subscribe", "node": "new", "channel": "c"},
    ]
    # From the join on, a random node publishes about twice per timer round, for `MAX_ROUNDS` * n rounds.
    for number in range(int(2 * MAX_ROUNDS * n)):
        v = stream.below(n + 1)
        node = "new" if v == n else str(v)
        events.append({"t": join_s + INTERVAL_S * number, "do": "publish", "node": node, "channel": "c"})
    return {
        "version": 1,
        "seed": stream.below(2**31),
        "topology": topology,
        "radio": {"kind": "ideal"},
        "protocol": {"name": spec.name},
        "protocol_defaults": "declared",
        "events": events,
        "duration_s": join_s + INTERVAL_S * 2 * MAX_ROUNDS * n + AFTER_S,
    }


def run_join(document: Document, spec: ProtocolSpec) -> Joined:
    """Simulate a scenario of `join_case`, and return how many timer rounds the recovery took."""
    engine = "compiled" if spec.compiled else "interpreted"
    run = Run(load_scenario(document), trace="none", engine=engine, drawn=False)
    join_s = next(event["t"] for event in document["events"] if event["do"] == "add-node")
    run.advance(join_s - INTERVAL_S)
    was_legitimate = run.recoveries.last.end is not None
    run.advance(document["duration_s"])
    # Deliveries are correct from the publication after the last publication with a duplicate or the wrong receivers.
    correct_s: float | None = join_s
    for k, p in enumerate(run.publications):
        if p.duplicates or p.delivered.keys() != p.expected:
            correct_s = run.publications[k + 1].t if k + 1 < len(run.publications) else None
    recovery = run.recoveries.last
    return Joined(
        None if correct_s is None else rounds_in(correct_s - join_s, run.round_s),
        None if recovery.end is None else rounds_in(recovery.end - join_s, run.round_s),
        was_legitimate,
    )
