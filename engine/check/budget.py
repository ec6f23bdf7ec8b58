"""Counts the messages that a test case sends, for the message budget of an exercise.

Every transmission counts, from the first publication until the deadline of the last publication. A broadcast counts once,
and a message to a distant node counts once per hop. How the protocol classifies its messages makes no difference.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.guard import Guard
from engine.check.stand_ins import document_of
from engine.core.source import reachable
from engine.core.underlay import ACCESS, HOPS, ROUTED
from engine.plugins.parts import is_foreign
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

BEFORE_S = 1e-6


class Cost(NamedTuple):
    """The number of transmissions from `begin` until `end`. `by_name` counts each type of message, but not its hops.

    `built_in` is the part of `sent` that only Ringcast's own code handles, such as hellos.
    """

    sent: int
    by_name: Counter[str]
    begin: float
    end: float
    built_in: int = 0


def window(case: Case, deliver_s: float) -> tuple[float, float]:
    """Return the time of the first publication and the deadline of the last. The case must have a publication."""
    times = [event["t"] for event in case.events if event["do"] == "publish"]
    return times[0], times[-1] + deliver_s


def messages(case: Case, protocol: Mapping[str, Any], deliver_s: float) -> int:
    """Simulate a case, and return only the number of transmissions that `cost` counts."""
    return cost(case, protocol, deliver_s).sent


def cost(case: Case, protocol: Mapping[str, Any], deliver_s: float) -> Cost:
    """Simulate a case, and count the transmissions from its first publication until the deadline of its last.

    `deliver_s` is the time that a delivery may take. The case must not have a message storm.
    """
    begin, end = window(case, deliver_s)
    return cost_from(begin, document_of(case, protocol, end))


def cost_from(begin: float, document: dict[str, Any], check_time: Callable[[], None] | None = None) -> Cost:
    """Simulate a scenario that has no message storm, and count the transmissions from `begin` until its end.

    `check_time` is called before each rule that may act, and can interrupt the run.
    """
    run = Run(load_scenario(document), drawn=False)
    Guard(run.simulation.interpreted().sim, check_time)
    # Stop just short of `begin`, so that the messages sent at that very time are counted.
    if begin > 0:
        run.advance(begin - BEFORE_S)
    sent_before, counts_before = sum(run.simulation.sim.messages_by), Counter(run.counts)
    built_in_before = _built_in(run)
    run.advance(run.scenario.duration_s)
    return Cost(
        sum(run.simulation.sim.messages_by) - sent_before,
        Counter(run.counts) - counts_before,
        begin,
        run.scenario.duration_s,
        _built_in(run) - built_in_before,
    )


def _built_in(run: Run) -> int:
    """Count at every hop the messages so far whose rules call no code of the plug-in."""
    sim = run.simulation.interpreted().sim
    kinds = {
        sim.kinds[message]
        for layer in sim.spec.layers
        for message, rule in layer.on.items()
        if not layer.nodes.functions and message in sim.kinds and not any(map(is_foreign, reachable([rule])))
    }
    # `counts` has a message to a distant node once, and `travel` has its hops.
    return sum(
        sim.counts[k] - sim.travel[k][ROUTED] + sim.travel[k][HOPS] + sim.travel[k][ACCESS] for k in kinds
    )


def overspent(case: Case, protocol: Mapping[str, Any], spent: Cost, budget: int) -> Counterexample:
    """Return the counterexample for a case that has exceeded its message budget."""
    text = f"the nodes send {spent.sent:,} messages instead of at most {budget:,}"
    return Counterexample(protocol, case, Failure(Kind.COSTLY, text, spent.begin, spent.end, limit=budget))
