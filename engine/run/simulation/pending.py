"""Says until when the effect of a fault may still be pending. Until then, a subscription joins the recovery."""

from math import inf

from engine.run.simulation.simulation import Simulation

_LOSS_PENDING_S = 10.0
"""For this long after a command has lost a message or changed a loss, subscriptions join its episode."""


def postponed_until(simulation: Simulation) -> float:
    """Return the latest due time of a message or timer that a command has rescheduled, or 0 if there is none."""
    interventions = simulation.interventions
    timers = [
        due
        for node, due_by_timer in interventions.timers.items()
        if simulation.is_alive(simulation.network.index(node))
        for due in due_by_timer.values()
    ]
    messages = [copy.due for copy in simulation.sim.delayed[-1:]]
    return max([interventions.released_s, *messages, *timers])


def acts_until(simulation: Simulation) -> float:
    """Return until when the faults so far keep acting: for as long as a loss burst lasts, or an event is postponed."""
    return inf if simulation.losses.bursts else postponed_until(simulation)


def pending_until(simulation: Simulation) -> float:
    """Return until when a rescheduled message or timer, or a change of a loss, may cause new errors.

    A lasting loss is treated like the loss of the radio. Otherwise every later subscription would join its episode.
    """
    lost_s = simulation.interventions.lost_s
    # A lost message may show only when the state that it should have renewed expires.
    return max(postponed_until(simulation), 0.0 if lost_s is None else lost_s + _LOSS_PENDING_S)
