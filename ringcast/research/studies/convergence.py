"""Tests on random networks that each self-stabilising protocol becomes legitimate from random variables.

Each case corrupts all variables while the stack still grows, so messages on their way are wrong too. A case that is not
legitimate at the end gets more time, LONG_S, before it counts as failed.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.run.batch import run_batch, varied
from ringcast.research.progress import OnProgress
from ringcast.research.studies.common import (
    CASES_PER_BATCH,
    Document,
    Outcome,
    histogram,
    node_count,
    random_nodes,
    random_topology,
    select_protocols,
    summary,
)
from ringcast.research.studies.corruption import Healed, corruption_events, healing_times

USUAL_S, LONG_S = 150.0, 1_500.0


def study(
    cases: int, seed: int, threads: int, names: Sequence[str], on_progress: OnProgress
) -> Iterator[Outcome]:
    """Corrupt all variables in `cases` random networks, and yield for each protocol how long it took to correct them.

    `names` selects the protocols; by default all self-stabilising protocols that can be judged. Raises ScenarioError.
    """
    specs = select_protocols(names, (), lambda spec: spec.stabilises and spec.is_wholly_judged)
    for spec in specs:
        if not spec.is_wholly_judged:
            state = "variables of its top layer" if spec.nodes.declares_state else "attributes of its class"
            problem = f"no judge tells when the {state} are correct"
            raise ScenarioError("--protocol", spec.name, "a protocol with declared state and judges", problem)
    for protocols_done, spec in enumerate(specs):
        outcome = Outcome()
        runs = [_case(Stream(seed, "convergence", number), spec) for number in range(cases)]
        healed: list[Healed] = []
        for first in range(0, cases, CASES_PER_BATCH):
            batch = runs[first : first + CASES_PER_BATCH]
            healed += _play(spec, batch, threads, outcome)
            on_progress((protocols_done + (first + len(batch)) / cases) / len(specs))
        failed = cases - len(healed)
        outcome.lines.append(f"{spec.name}: {cases:,} cases, {failed or 'none'} failed")
        if healed:
            outcome.lines += histogram([x.rounds for x in healed], "rounds to legitimacy of all layers")
            outcome.lines.append(summary([x.seconds for x in healed], "seconds"))
        yield outcome


def _base(spec: ProtocolSpec) -> Document:
    """Return the scenario fields that all cases of this protocol share."""
    return {
        "version": 1,
        "protocol": {"name": spec.name},
        "protocol_defaults": "declared",
        "duration_s": USUAL_S,
    }


def _case(stream: Stream, spec: ProtocolSpec) -> dict[str, Any]:
    """Return a random seed, network and subscriptions, with a command that corrupts all variables of all nodes.

    The network and the subscribers are the same for every protocol.
    """
    topology = random_topology(stream)
    nodes = random_nodes(stream, node_count(topology), 8) if "subscribe" in spec.services else []
    return {"seed": stream.below(2**31), "topology": topology, "events": corruption_events(nodes)}


def _play(spec: ProtocolSpec, runs: list[dict[str, Any]], threads: int, outcome: Outcome) -> list[Healed]:
    """Simulate the cases, and return the recovery times. Unfinished cases are retried for longer, and added to
    `outcome.failed` if they still do not recover.
    """
    healed, unfinished = [], []
    for run, recovery in zip(runs, _healed(spec, runs, threads), strict=True):
        if recovery is None:
            unfinished.append({**run, "duration_s": LONG_S})
        else:
            healed.append(recovery)
    for run, recovery in zip(unfinished, _healed(spec, unfinished, threads), strict=True):
        if recovery is None:
            outcome.failed.append(varied(_base(spec), run))
        else:
            healed.append(recovery)
    return healed


def _healed(spec: ProtocolSpec, runs: list[dict[str, Any]], threads: int) -> list[Healed | None]:
    """Simulate the runs, and return the recovery time of each, or None for a run that did not recover."""
    if not runs:
        return []
    engine = "compiled" if spec.compiled else "interpreted"
    return healing_times(run_batch(_base(spec), runs, threads=threads, engine=engine))
