"""The command `leave` shuts a node down gracefully, in contrast to a crash.

A `restore-node` before the node is switched off cancels only the switch-off, so the node stays unsubscribed.
"""

from collections.abc import Iterable, Sequence
from typing import Literal

from engine.commands.command import Command, Menu, Wording
from engine.commands.fail_node import FailNode
from engine.commands.node_command import NodeCommand
from engine.commands.node_registry import NodeRegistry
from engine.commands.request import fields_of
from engine.commands.subscribe import Unsubscribe
from engine.commands.world import World
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.limits import MAX_TIME_S
from engine.layers.leaving import LEAVE_S


class Leave(NodeCommand):
    """A node ends its subscriptions and is switched off one second later. Meanwhile, a peer of SPINE with
    `takeover = can` hands over its zones.
    """

    title = "Leave gracefully"
    wording = Wording(
        "[{node}][{nodes}]",
        "leaves",
        "left",
        "nodes leave",
        ("leave", "left"),
        story=("let {who} leave", "{who} left"),
    )
    symbol, effect = "move", "change"
    covered_by = (Promise.NODE_FAILS,)
    menu = Menu("node", "g", when="works")

    do: Literal["leave"]

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        if "subscribe" in spec.services and "unsubscribe" not in spec.services:
            allowed = f"fail-node with protocol {spec.name}, or another protocol"
            raise ScenarioError(f"{path}.do", self.do, allowed, f"{spec.title} has no unsubscribe")

    def expand(
        self, registry: NodeRegistry, seed: int, index: int, taken: Iterable[str]
    ) -> Sequence[Command]:
        """Return commands that end each working node's subscriptions now, and switch the node off LEAVE_S seconds later."""
        working = [node for node in self.ids if node not in registry.failed]
        unsubscriptions = [
            Unsubscribe.at(self.t, node=node, **fields_of(subject))
            for subject, subscribers in registry.subscribers.items()
            for node in working
            if node in subscribers
        ]
        return [
            *unsubscriptions,
            *(FailNode.at(min(self.t + LEAVE_S, MAX_TIME_S), node=node) for node in working),
        ]

    def apply(self, simulation: World, index: int) -> None:
        """Tell each working target node that it is leaving. The request to a failed node is ignored."""
        for node in self.ids:
            if simulation.is_alive(v := simulation.network.index(node)):
                simulation.leave(v)
            else:
                simulation.ignore_request()
