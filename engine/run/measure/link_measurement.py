"""Estimates whether nodes are still measuring which of their links are good enough to use.

The web UI uses the estimate to explain why links are still unused, and to hurry through that time. The judges do not use
it. The measurement counts as running for the time that a good link needs, from the start and from each command that may
have brought new links. The changes of a trace do not count, like the steps of mobile nodes: they may never end.
"""

from math import log

from engine.commands.change_links import ChangeLinks
from engine.core.declare import Role
from engine.core.promises import Promise
from engine.layers.neighbourhood import STEP, WHOLE
from engine.run.state import RunState

HANDSHAKE_PERIODS = 3
"""A node hears its neighbour, learns that it is heard, and learns that it is wanted."""
SLACK = 1.25
"""Periods jitter, and even a good link loses some hellos."""


def required_quality(run: RunState) -> float:
    """The quality that a link needs to be used; 0: it is enough that both ends hear each other."""
    return float(run.params.get(run.protocol.name_of(Role.QUALITY_IN), 0.0))


def measuring_s(run: RunState) -> float:
    """Return the estimated seconds until both ends of a new, good link use it.

    A link's measured quality starts at 0, and each hello closes 1 / STEP of its gap to 1. The estimate counts the hello
    periods until the quality reaches the threshold, with some slack, plus the periods of the handshake.
    """
    quality = required_quality(run)
    periods = log(max(1 - quality, 1 / WHOLE)) / log(1 - 1 / STEP)  # of the moving average, from zero
    hello_s = run.params.get("hello_s")  # a class may have its own parameter of this name, of any type
    period_s = hello_s if isinstance(hello_s, int | float) else run.round_s
    return float(SLACK * periods + HANDSHAKE_PERIODS) * period_s


def measured_at(run: RunState) -> float:
    """Return the time at which the initial link measurement ends, or 0 if links are used without being measured."""
    return measuring_s(run) if run.simulation.by_use else 0.0


def is_measuring(run: RunState) -> bool:
    """Whether good links may still be unused because they have not been measured for long enough."""
    if not run.simulation.by_use:
        return False
    # Look for a command that may have brought links within the time that a measurement takes. A trace does not count.
    window_start_s = run.now - measuring_s(run)
    for command in reversed(run.disturbances()):
        if command.t <= window_start_s:
            break
        if isinstance(command, ChangeLinks):
            continue
        if command.t <= run.now and command.effect != "fault" and set(command.promises) - {Promise.QUIET}:
            return True
    # The measurement that began at power-on may still be running.
    return window_start_s < 0
