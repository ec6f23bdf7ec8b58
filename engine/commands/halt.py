"""Everybody stands still, and walks on."""

from typing import ClassVar, Literal

from engine.commands.command import Command, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.world import World
from engine.core.errors import ScenarioError


class _Walking(Command):
    """Of all nodes that move by themselves."""

    stands: ClassVar[bool]
    """Whether they stand from now on."""

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        if not registry.moving:
            allowed = "a scenario with mobility"
            raise ScenarioError(f"{path}.do", self.do, allowed, "this scenario has no mobile nodes")

    def apply(self, simulation: World, index: int) -> None:
        simulation.set_standing(self.stands)


class Halt(_Walking):
    """Stops all mobile nodes."""

    title = "Stop all mobile nodes"
    wording = Wording("everybody", "stops", "stopped", "stops")
    symbol, effect, stands = "halt", "change", True
    covered_by = ()

    do: Literal["halt"]


class Go(_Walking):
    """All mobile nodes continue from their current positions."""

    title = "Let mobile nodes move"
    wording = Wording("everybody", "moves again", "moved again", "starts")
    symbol, effect, stands = "move", "change", False
    covered_by = ()

    do: Literal["go"]
