"""Tells whether a command has had an effect. A command without effect begins no recovery.

A command has no effect if it acts only on failed nodes or their links, if it leaves the nodes, working links, losses,
movement and the positions that the protocol reads as they were, or if it finds no subscription to end, or no message to
reschedule or corrupt. A repeated `subscribe` has an effect, because it can repair a node that has lost its subscription.
`corrupt`, `inject` and `set-timer` on a working node, and changes of a link trace between working nodes, always count as
faults. Loss rates are compared to six decimal places, because no run could tell a smaller change from chance.
If errors of the top layer begin when no effect is pending any more, for example under a lasting loss, and a
subscription is spreading, they count for that subscription.
"""

from collections.abc import Collection

from engine.commands.command import Command
from engine.commands.outage import Target
from engine.run.simulation.simulation import Simulation


def takes_effect(command: Command, targets: Collection[Target], simulation: Simulation, index: int) -> bool:
    """Apply a command, and return False if it has certainly changed nothing for the nodes that work.

    `targets` are those of its `outage`.
    """
    ordinary = command.ordinary_command()
    has_target, before = ordinary.has_target(simulation), ordinary.affected_state(simulation, targets)
    command.apply(simulation, index)
    has_effect = has_target and (before is None or before != ordinary.affected_state(simulation, targets))
    if has_effect and command.changes_loss:
        simulation.interventions.lost_s = simulation.sim.now
    return has_effect
