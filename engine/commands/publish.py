"""The command `publish` makes a node's application publish an event."""

from typing import Annotated, Literal

from pydantic import Field

from engine.commands.command import Menu, Wording
from engine.commands.request import Request
from engine.commands.world import World
from engine.documents.field_types import Text


class Publish(Request):
    """A node publishes an event on a channel, or an event with content attributes."""

    title = "Publish"
    wording = Wording(
        "{node}",
        "publishes[ on {channel}][ {content}]",
        "published[ on {channel}][ {content}]",
        "nodes publish",
        story=("published from {who}", "{who} published"),
        counterexample=("{node} publishes on {subject}", "publications start"),
    )
    symbol, effect = "pub", "none"
    menu = Menu("node", "p", when="works")

    do: Literal["publish"]
    data: Annotated[str, Text(1_000)] = Field(
        default="",
        description="a text that the report keeps with the publication; it changes no frame's size",
    )

    def number(self, simulation: World) -> int:
        """Return the number under which the simulation knows the published channel or content."""
        return simulation.topics.event(self.about)

    def ask(self, simulation: World, v: int, number: int) -> None:
        """Log that node v publishes the channel or content with this number."""
        simulation.publish(self.t, v, number, self.data)
