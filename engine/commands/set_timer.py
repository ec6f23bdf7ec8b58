"""The command `set-timer` makes a node's periodic timer fire at a chosen time."""

from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.world import World
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.field_types import Name, NodeId, Time


class SetTimer(Command):
    """Moves the next firing of one periodic timer of a node. After that firing, the timer keeps its usual period."""

    title = "Set a timer"
    wording = Wording(
        "the {timer} timer of {node}",
        "is set to fire in {in_s}",
        "was set",
        "timers are set",
        story=("set the {timer} timer of {who}", "the {timer} timer of {who} was set"),
        counterexample=("the timer {timer} of {node} fires", "timers fire early"),
    )
    symbol, effect = "halt", "change"
    covered_by = ()
    reshapes = True
    is_indirect = True

    do: Literal["set-timer"]
    node: NodeId = Field(description="the node whose timer is set")
    timer: Name = Field(
        description="the name of the timer's rule, such as `hello`; `layer.rule` if several layers have a rule of that name"
    )
    in_s: Time = Field(description="the time from the command until the timer fires; 0 fires it at once")

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        """Raise ScenarioError unless the protocol has a periodic timer with this name."""
        names = timer_names(spec)
        if self.timer not in names:
            allowed = ", ".join(names) or f"another protocol; {spec.title} declares no periodic timers"
            problem = spec.nodes.wording.unknown_timer.format(title=spec.title)
            raise ScenarioError(f"{path}.timer", self.timer, allowed, problem)

    def has_target(self, simulation: World) -> bool:
        return simulation.is_working(self.node)

    def apply(self, simulation: World, index: int) -> None:
        timer = timer_names(simulation.spec).index(self.timer)
        simulation.set_timer(simulation.network.index(self.node), timer, self.in_s)


def timer_names(spec: ProtocolSpec) -> list[str]:
    """Return the names that `set-timer` uses for the periodic timers, in the order in which the engines number them."""
    rules = [(layer.key, rule.__name__) for layer in spec.layers for rule in layer.every]
    names = [name for _, name in rules]
    # A name that several layers use is qualified with the key of its layer.
    return [name if names.count(name) == 1 else f"{key}.{name}" for key, name in rules]
