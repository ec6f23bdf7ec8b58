"""The command `partition` splits the network in two, and `restore-all` restores all failed links."""

from collections.abc import Set
from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Outage, Target
from engine.commands.world import World
from engine.core.promises import Promise
from engine.networks.node_choice import NodeChoice


class Partition(Command):
    """Every link between these nodes and all others fails."""

    title = "Partition the network"
    wording = Wording(
        "the network",
        "is partitioned",
        "was partitioned",
        "cuts",
        story=("partitioned the network", "the network was partitioned"),
    )
    symbol, effect = "cross", "fault"
    outage = Outage("links", "fails")
    covered_by = (Promise.PARTITION,)
    in_testbed = True

    do: Literal["partition"]
    nodes: NodeChoice = Field(description="the nodes on one side of the cut")

    def targets(self, registry: NodeRegistry) -> Set[Target]:
        """Return both directions of all links between the selected nodes and the other nodes."""
        inside = set(self.node_ids)
        return {
            way for a, b in registry.links() if (a in inside) != (b in inside) for way in ((a, b), (b, a))
        }

    def apply(self, simulation: World, index: int) -> None:
        inside = {simulation.network.index(node) for node in self.node_ids}
        between = [(a, b) for a, b in simulation.network.links if (a in inside) != (b in inside)]
        simulation.fail_links(between)


class RestoreAll(Command):
    """Every failed link carries messages again, also after a partition."""

    title = "Restore all links"
    wording = Wording(
        "every link",
        "works again",
        "worked again",
        "repairs of all links",
        story=("restored all links", "all links were restored"),
    )
    symbol, effect = "restore", "repair"
    outage = Outage("links", "restores")
    covered_by = (Promise.LINK_FAILS,)
    in_testbed = True

    do: Literal["restore-all"]

    def targets(self, registry: NodeRegistry) -> Set[Target]:
        return set(registry.cut)

    def apply(self, simulation: World, index: int) -> None:
        simulation.restore_all_links()
