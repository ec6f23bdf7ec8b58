"""Tells whether a command has had an effect. A command without effect begins no recovery."""

from engine.commands.command import Command
from engine.commands.fail_link import FailLink, RestoreLink
from engine.commands.fail_node import FailNode, RestoreNode
from engine.commands.partition import Partition, RestoreAll
from engine.commands.request import Request
from engine.run.simulation import Simulation


def takes_effect(command: Command, simulation: Simulation, index: int) -> bool:
    """Apply a command, and return False if it has certainly changed nothing.

    That is so for a request to a failed node, for nodes and links that already were in the state that the command asks for,
    and for a command that found no message to deliver, delay or drop.
    """
    is_alive, index_of, interventions = (
        simulation.is_alive,
        simulation.network.index,
        simulation.interventions,
    )
    is_needed = True
    if isinstance(command, Request):
        is_needed = is_alive(index_of(command.node))
    elif isinstance(command, FailNode | RestoreNode):
        is_needed = any(is_alive(index_of(node)) != command.changes_failed_nodes for node in command.ids)
    cut, without_effect = len(simulation.cut), len(interventions.without_effect)
    command.apply(simulation, index)
    if isinstance(command, FailLink | RestoreLink | Partition | RestoreAll):
        return len(simulation.cut) != cut
    return bool(is_needed) and len(interventions.without_effect) == without_effect
