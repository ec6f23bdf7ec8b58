"""The commands `fail-link` and `restore-link` cut and restore a link, in one direction or both."""

from typing import Literal

from pydantic import Field

from engine.commands.command import Command, Menu, Wording
from engine.commands.outage import Outage
from engine.commands.world import World, directions
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.documents.field_types import Boolean, Link


class FailLink(Command):
    """The link stops carrying messages; with `oneway`, only from its first node to its second."""

    title = "Cut"
    wording = Wording(
        "{link}",
        "fails",
        "failed",
        "links fail",
        story=("cut {link}", "{theLink} failed"),
        counterexample=("link {link} fails", "links fail"),
    )
    symbol, effect = "cross", "fault"
    outage = Outage("links", "fails")
    covered_by = (Promise.LINK_FAILS,)
    menu = Menu("link", "f", when="works")
    in_testbed = True

    do: Literal["fail-link"]
    link: Link = Field(description="the two ends of the link")
    oneway: Boolean = Field(default=False, description="fail only from the first node to the second")

    def apply(self, simulation: World, index: int) -> None:
        a, b = map(simulation.network.index, self.link)
        simulation.fail_links([(a, b)], oneway=self.oneway)


class RestoreLink(Command):
    """A failed link carries messages again; with `oneway` only from its first node to its second."""

    title = "Restore"
    wording = Wording(
        "{link}",
        "works again",
        "worked again",
        "links work again",
        story=("restored {link}", "{theLink} came back"),
        counterexample=("link {link} works again", "links work again"),
    )
    symbol, effect = "restore", "repair"
    outage = Outage("links", "restores")
    covered_by = (Promise.LINK_FAILS,)
    menu = Menu("link", "f", when="failed")
    in_testbed = True

    do: Literal["restore-link"]
    link: Link = Field(description="the two ends of the link")
    oneway: Boolean = Field(default=False, description="restore only from the first node to the second")

    def check_live(self, simulation: World, path: str) -> None:
        """Raise ScenarioError if the link is down only because of the network's link trace, which this cannot override."""
        a, b = map(simulation.network.index, self.link)
        if simulation.is_down_by_trace_alone(directions((a, b), self.oneway)):
            allowed, problem = (
                "a link that was cut",
                "the trace of the network keeps this link down, or its signal is too weak",
            )
            raise ScenarioError(f"{path}.link", list(self.link), allowed, problem)

    def apply(self, simulation: World, index: int) -> None:
        a, b = map(simulation.network.index, self.link)
        simulation.restore_link((a, b), oneway=self.oneway)
