"""The commands `fail-node` and `restore-node` switch nodes off and on again."""

from typing import Literal

from engine.commands.command import Menu, Wording
from engine.commands.node_command import NodeCommand
from engine.commands.outage import Outage
from engine.commands.world import World
from engine.core.promises import Promise


class FailNode(NodeCommand):
    """A node stops: it neither sends nor receives."""

    title = "Switch off"
    wording = Wording(
        "[{node}][{nodes}]",
        "fails",
        "failed",
        "nodes fail",
        ("fail", "failed"),
        story=("switched off {who}", "{who} failed"),
        counterexample=("{node} fails", "nodes fail"),
    )
    symbol, effect = "cross", "fault"
    outage = Outage("nodes", "fails")
    covered_by = (Promise.NODE_FAILS,)
    menu = Menu("node", "f", when="works")
    in_testbed = True

    do: Literal["fail-node"]

    def apply(self, simulation: World, index: int) -> None:
        for node in self.ids:
            simulation.fail_node(simulation.network.index(node))


class RestoreNode(NodeCommand):
    """A failed node works again. It remembers nothing but what its application subscribes to."""

    title = "Switch on"
    wording = Wording(
        "[{node}][{nodes}]",
        "works again",
        "worked again",
        "nodes work again",
        ("work again", "worked again"),
        story=("switched {who} on again", "{who} came back"),
        counterexample=("{node} restarts", "nodes restart"),
    )
    symbol, effect = "restore", "repair"
    outage = Outage("nodes", "restores")
    covered_by = (Promise.REBOOT,)
    menu = Menu("node", "f", when="failed")
    changes_failed_nodes = True
    in_testbed = True

    do: Literal["restore-node"]

    def apply(self, simulation: World, index: int) -> None:
        for node in self.ids:
            simulation.restore_node(simulation.network.index(node))
