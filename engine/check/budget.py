"""Counts the messages that a test case sends, for the message budget of an exercise.

Every transmission counts, from the first publication until the deadline of the last publication. A broadcast counts once,
and a message to a distant node counts once per hop. How the protocol classifies its messages makes no difference.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from engine.check._stand_ins import document_of
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.guard import Guard
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

BEFORE_S = 1e-6


class Cost(NamedTuple):
    """The number of transmissions from `begin` until `end`. `by_name` counts each type of message, but not its hops."""

    sent: int
    by_name: Counter[str]
    begin: float
    end: float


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
    sent_before, counts_before = sum(run.simulation.sim.sent_by), Counter(run.counts)
    run.advance(run.scenario.duration_s)
    return Cost(
        sum(run.simulation.sim.sent_by) - sent_before,
        Counter(run.counts) - counts_before,
        begin,
        run.scenario.duration_s,
    )


def overspent(case: Case, protocol: Mapping[str, Any], spent: Cost, budget: int) -> Counterexample:
    """Return the counterexample for a case that has exceeded its message budget."""
    text = f"the nodes send {spent.sent:,} messages instead of at most {budget:,}"
    return Counterexample(protocol, case, Failure(Kind.COSTLY, text, spent.begin, spent.end, limit=budget))
