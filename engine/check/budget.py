"""The cost of a case in messages.

Every transmission counts, from the first publication until the last one is due: a broadcast once, and a far message
once a hop. What a protocol says about its messages changes nothing.
"""

from collections.abc import Mapping
from typing import Any

from engine.check.case import Case
from engine.check.guard import Guard
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

BEFORE_S = 1e-6


def window(case: Case, deliver_s: float) -> tuple[float, float]:
    """When counting begins and ends. The case must have a publication."""
    times = [event["t"] for event in case.events if event["do"] == "publish"]
    return times[0], times[-1] + deliver_s


def messages(case: Case, protocol: Mapping[str, Any], deliver_s: float) -> int:
    """The transmissions in the window of a case that is known to end."""
    begin, end = window(case, deliver_s)
    run = Run(load_scenario(case.document(protocol, end)), drawn=False)
    Guard(run.simulation.interpreted().sim)
    if begin > 0:
        run.advance(begin - BEFORE_S)
    before = sum(run.simulation.sim.sent_by)
    run.advance(end)
    return sum(run.simulation.sim.sent_by) - before
