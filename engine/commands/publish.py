"""A node publishes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import Field

from engine.commands.command import Menu, Wording
from engine.commands.request import Request
from engine.documents.field_types import Text

if TYPE_CHECKING:
    from engine.run.simulation import Simulation


class Publish(Request):
    """A node publishes on a channel, or something with a content."""

    title = "Publish"
    wording = Wording(
        "{node}",
        "publishes[ on {channel}][ {content}]",
        "published[ on {channel}][ {content}]",
        "nodes publish",
    )
    symbol, effect = "pub", "none"
    menu = Menu("node", "p", when="works")

    do: Literal["publish"]
    data: Annotated[str, Text(1_000)] = Field(
        default="",
        description="a text that the report keeps with the publication; it changes no frame's size",
    )

    def number(self, simulation: Simulation) -> int:
        return simulation.topics.event(self.about)

    def ask(self, simulation: Simulation, v: int, number: int) -> None:
        publication = len(simulation.deliveries.all) + 1
        simulation.expect(v, number, self.data, publication)
        simulation.sim.inject(v, simulation.spec.services[self.do](number, publication))
