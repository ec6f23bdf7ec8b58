"""The commands `add-link` and `remove-link` add and remove a link, regardless of the positions of its nodes."""

from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Outage
from engine.commands.world import World
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import Link


class AddLink(Command):
    """Adds a link between two nodes. If links depend on a range, the new link acts as a cable and works at any distance."""

    title = "Link"
    wording = Wording(
        "{link}",
        "are linked",
        "were linked",
        "links are added",
        story=("added {theLink}", "{theLink} appeared"),
        counterexample=("link {link} is added", "links are added"),
    )
    symbol, effect = "join", "change"
    outage = Outage("links", "restores")
    covered_by = (Promise.JOIN,)
    edits_network = True
    reshapes = True
    menu = Menu("node", "k", when="router")

    do: Literal["add-link"]
    link: Link = Field(description="two nodes without a link; neither is a client")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        _check_ends(registry, self.link, f"{path}.link")
        registry.check_can_grow(f"{path}.do", self.do)
        if registry.link_quality is not None:
            allowed = "a radio without signal strength, such as unit-disk; or move a node closer"
            raise ScenarioError(
                f"{path}.link", list(self.link), allowed, "links depend on signal strength in this scenario"
            )
        if registry.linked(*self.link):
            allowed = f"two nodes without a link; {registry.neighbours_of(self.link[0])}"
            raise ScenarioError(f"{path}.link", list(self.link), allowed, "these nodes are already linked")

    def check_state(self, simulation: World, path: str) -> None:
        simulation.check_room(path, [simulation.network.index(node) for node in self.link])

    def follow(self, registry: NodeRegistry) -> None:
        """Record the new link in the registry, which validates later commands. An earlier removal or failure is undone."""
        registry.cables.add(registry.pair(*self.link))
        registry.removed.discard(registry.pair(*self.link))
        super().follow(registry)

    def apply(self, simulation: World, index: int) -> None:
        simulation.add_link(*map(simulation.network.index, self.link))


class RemoveLink(Command):
    """Removes a link permanently; restoring all links does not bring it back."""

    title = "Remove"
    wording = Wording(
        "{link}",
        "is removed",
        "was removed",
        "links are removed",
        story=("removed {theLink}", "{theLink} disappeared"),
    )
    symbol, effect = "cross", "fault"
    outage = Outage("links", "removes")
    covered_by = (Promise.LINK_FAILS,)
    edits_network = True
    menu = Menu("link", "delete")
    in_testbed = True

    do: Literal["remove-link"]
    link: Link = Field(description="the two ends of a link; neither is a client")

    def check_network(self, registry: NodeRegistry, path: str) -> None:
        super().check_network(registry, path)
        _check_ends(registry, self.link, f"{path}.link")

    def apply(self, simulation: World, index: int) -> None:
        simulation.remove_link(*map(simulation.network.index, self.link))


def _check_ends(registry: NodeRegistry, link: tuple[str, str], path: str) -> None:
    """Raise ScenarioError if an end of the link is unknown or a client, or if the links depend on mobile nodes."""
    for node in link:
        registry.check_node(node, path)
        registry.check_router(node, path)
    if registry.nodes_meet:
        allowed = "a scenario without mobility; or fail-link, which separates two nodes for some time"
        raise ScenarioError(path, list(link), allowed, "the links of mobile nodes depend on their positions")
