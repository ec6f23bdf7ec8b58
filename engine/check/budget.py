"""The cost of a case in messages.

Every transmission counts, from the first publication until the last one is due: a broadcast once, and a far message
once a hop. What a protocol says about its messages changes nothing.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.failure import Failure, Kind
from engine.check.guard import Guard
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

BEFORE_S = 1e-6


class Cost(NamedTuple):
    """The transmissions from `begin` until `end`. `by_name` counts a far message only once."""

    sent: int
    by_name: Counter[str]
    begin: float
    end: float


def window(case: Case, deliver_s: float) -> tuple[float, float]:
    """When counting begins and ends. The case must have a publication."""
    times = [event["t"] for event in case.events if event["do"] == "publish"]
    return times[0], times[-1] + deliver_s


def messages(case: Case, protocol: Mapping[str, Any], deliver_s: float) -> int:
    """The number of transmissions in `cost`."""
    return cost(case, protocol, deliver_s).sent


def cost(case: Case, protocol: Mapping[str, Any], deliver_s: float) -> Cost:
    """The transmissions in the window of a case that is known to end."""
    begin, end = window(case, deliver_s)
    return cost_from(begin, case.document(protocol, end))


def cost_from(begin: float, document: dict[str, Any], check_time: Callable[[], None] | None = None) -> Cost:
    """The transmissions from this time until the end of a scenario that is known to end. `check_time`: as in `play`."""
    run = Run(load_scenario(document), drawn=False)
    Guard(run.simulation.interpreted().sim, check_time)
    if begin > 0:
        run.advance(begin - BEFORE_S)
    before, by_name = sum(run.simulation.sim.sent_by), Counter(run.counts)
    run.advance(run.scenario.duration_s)
    return Cost(
        sum(run.simulation.sim.sent_by) - before,
        Counter(run.counts) - by_name,
        begin,
        run.scenario.duration_s,
    )


def overspent(case: Case, protocol: Mapping[str, Any], spent: Cost, budget: int) -> Counterexample:
    """The case as a run that shows where the messages go."""
    text = f"the nodes send {spent.sent:,} messages instead of at most {budget:,}"
    return Counterexample(protocol, case, Failure(Kind.COSTLY, text, spent.begin, spent.end, limit=budget))
