"""What subscribing, unsubscribing and publishing have in common."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from pydantic import Field, model_validator

from engine.commands.command import Command
from engine.commands.node_registry import Subject
from engine.commands.world import World
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.documents.content import Content, in_words, is_channel
from engine.documents.field_types import Channel, NodeId, invalid


def fields_of(subject: Subject) -> dict[str, Any]:
    """The fields by which a request names it."""
    about = dict(subject)
    return about if about.keys() == {"channel"} else {"content": about}


class Request(Command):
    """An application asks its node for something about a channel or a content. A failed node has no application."""

    service = True

    node: NodeId = Field(description="the node whose application asks")
    channel: Channel | None = Field(
        default=None, description="the name of the channel; give either this or `content`"
    )
    content: Content | None = Field(
        default=None,
        description="instead of `channel`: attributes and their values, for protocols with subscriptions by content",
    )

    @model_validator(mode="before")
    @classmethod
    def _name_the_channel(cls, given: Any) -> Any:
        """A content that is just a channel is one for protocols that know only channels, too."""
        if isinstance(given, Mapping) and given.get("channel") is None and is_channel(given.get("content")):
            return {**given, "content": None, **given["content"]}
        return given

    @model_validator(mode="after")
    def _is_about_one_thing(self) -> Request:
        if (self.channel is None) == (self.content is None):
            raise invalid("both or neither", "either a channel or a content")
        return self

    @property
    def about(self) -> dict[str, Any]:
        """The content; a channel is the content {"channel": its name}."""
        return {"channel": self.channel} if self.content is None else self.content

    @property
    def channel_name(self) -> str | None:
        """The channel, whichever field names it, also with wildcards; None for any other content."""
        name = self.about.get("channel")
        return name if isinstance(name, str) and len(self.about) == 1 else None

    @property
    def subject(self) -> Subject:
        """The same as a key."""
        return tuple(sorted(self.about.items()))

    @property
    def topic(self) -> str:
        """The channel, or the content in words."""
        return in_words(self.about)

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        super().check_protocol(spec, path)
        if self.channel_name is None and not spec.by_content:
            allowed = f"a channel with protocol {spec.name}, or another protocol"
            raise ScenarioError(
                f"{path}.content", self.content, allowed, f"{spec.title} supports only channels"
            )

    def check_state(self, simulation: World, path: str) -> None:
        if not simulation.serves(simulation.network.index(self.node)):
            problem = f"where a network has clients, {simulation.spec.title} serves only them"
            raise ScenarioError(f"{path}.node", self.node, "a client", problem)

    def check_live(self, simulation: World, path: str) -> None:
        if not simulation.is_alive(simulation.network.index(self.node)):
            allowed, problem = "a node that works; switch it on first", "this node has failed"
            raise ScenarioError(f"{path}.node", self.node, allowed, problem)

    def apply(self, simulation: World, index: int) -> None:
        v = simulation.network.index(self.node)
        number = self.number(simulation)
        if simulation.is_alive(v):
            self.ask(simulation, v, number)
        else:
            simulation.ignore_request()

    def number(self, simulation: World) -> int:
        """The number of what it is about."""
        return simulation.topics.filter(self.about)

    def ask(self, simulation: World, v: int, number: int) -> None:
        """Node v gets the request about this number."""
        raise NotImplementedError
