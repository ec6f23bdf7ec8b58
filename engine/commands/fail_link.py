"""A link fails, one way or both, and works again."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal, TypeVar

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.documents.field_types import Boolean, Link

if TYPE_CHECKING:
    from engine.commands.node_registry import NodeRegistry
    from engine.run.simulation import Simulation

T = TypeVar("T")
"""A node: its id or its index."""


class FailLink(Command):
    """Nothing crosses a link any more; with `oneway` only from its first node to its second."""

    title = "Cut"
    wording = Wording("{link}", "fails", "failed", "links fail")
    symbol, effect = "cross", "fault"
    menu = Menu("link", "f", when="works")

    do: Literal["fail-link"]
    link: Link = Field(description="the two ends of the link")
    oneway: Boolean = Field(default=False, description="fail only from the first node to the second")

    def follow(self, registry: NodeRegistry) -> None:
        registry.cut |= directions(self.link, self.oneway)

    def apply(self, simulation: Simulation, index: int) -> None:
        a, b = (simulation.network.index(node) for node in self.link)
        simulation.cut |= directions((a, b), self.oneway)
        simulation.refresh_links([(a, b)])


class RestoreLink(Command):
    """A failed link carries messages again; with `oneway` only from its first node to its second."""

    title = "Restore"
    wording = Wording("{link}", "works again", "worked again", "links work again")
    symbol, effect = "restore", "repair"
    menu = Menu("link", "f", when="failed")

    do: Literal["restore-link"]
    link: Link = Field(description="the two ends of the link")
    oneway: Boolean = Field(default=False, description="restore only from the first node to the second")

    def follow(self, registry: NodeRegistry) -> None:
        registry.cut -= directions(self.link, self.oneway)

    def apply(self, simulation: Simulation, index: int) -> None:
        a, b = (simulation.network.index(node) for node in self.link)
        simulation.cut -= directions((a, b), self.oneway)
        simulation.refresh_links([(a, b)])


def directions(link: tuple[T, T], oneway: bool) -> set[tuple[T, T]]:
    """The directed links that a link stands for."""
    a, b = link
    return {(a, b)} if oneway else {(a, b), (b, a)}
