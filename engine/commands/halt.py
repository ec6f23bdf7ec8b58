"""The commands `halt` and `go` stop all mobile nodes and let them move again."""

from collections.abc import Collection
from typing import ClassVar, Literal

from engine.commands.command import Command, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Target
from engine.commands.world import World
from engine.core.errors import ScenarioError


class _MobilityCommand(Command):
    """The base class of the commands that stop or restart all mobile nodes."""

    stands: ClassVar[bool]
    """Whether the mobile nodes are stopped after this command."""

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        if not registry.moving:
            allowed = "a scenario with mobility"
            raise ScenarioError(f"{path}.do", self.do, allowed, "this scenario has no mobile nodes")

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        return simulation.is_halted

    def apply(self, simulation: World, index: int) -> None:
        simulation.set_standing(self.stands)


class Halt(_MobilityCommand):
    """Stops all mobile nodes."""

    title = "Stop all mobile nodes"
    wording = Wording(
        "everybody",
        "stops",
        "stopped",
        "stops",
        story=("stopped all mobile nodes", "all mobile nodes stopped"),
    )
    symbol, effect, stands = "halt", "change", True
    covered_by = ()

    do: Literal["halt"]


class Go(_MobilityCommand):
    """All mobile nodes continue from their current positions."""

    title = "Let mobile nodes move"
    wording = Wording(
        "everybody",
        "moves again",
        "moved again",
        "starts",
        story=("let the mobile nodes move again", "the mobile nodes began to move again"),
    )
    symbol, effect, stands = "move", "change", False
    covered_by = ()

    do: Literal["go"]
