"""Defines `Request`, the base class of the commands `subscribe`, `unsubscribe` and `publish`."""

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
    """Return the keyword argument, `channel` or `content`, for a command about this channel or content filter."""
    about = dict(subject)
    return about if about.keys() == {"channel"} else {"content": about}


class Request(Command):
    """A request from an application to its node, about a channel or a content. A failed node ignores requests."""

    service = True
    in_testbed = True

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
        """Rewrite the content {"channel": name} as the field `channel`, which protocols without content filters accept."""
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
        """The request's content attributes. A channel is represented as {"channel": name}."""
        return {"channel": self.channel} if self.content is None else self.content

    @property
    def channel_name(self) -> str | None:
        """The channel's name, which may contain wildcards, from `channel` or `content`; None for any other content."""
        name = self.about.get("channel")
        return name if isinstance(name, str) and len(self.about) == 1 else None

    @property
    def subject(self) -> Subject:
        """The content attributes in hashable form."""
        return tuple(sorted(self.about.items()))

    @property
    def topic(self) -> str:
        """The channel's name, or the content as readable text."""
        return in_words(self.about)

    def check_protocol(self, spec: ProtocolSpec, path: str) -> None:
        """Raise ScenarioError if the protocol lacks this service, or gets a content but supports only channels."""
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

    def has_target(self, simulation: World) -> bool:
        return simulation.is_working(self.node)

    def apply(self, simulation: World, index: int) -> None:
        """Record the request, or that a failed node ignores it. The engine passes it to its node (`engine.run.agenda`)."""
        v = simulation.network.index(self.node)
        number = self.number(simulation)
        if simulation.is_alive(v):
            self.ask(simulation, v, number)
        else:
            simulation.ignore_request()

    def number(self, simulation: World) -> int:
        """Return the number under which the simulation knows this request's filter or event."""
        return simulation.topics.filter(self.about)

    def ask(self, simulation: World, v: int, number: int) -> None:
        """Record the request to node v. `number` identifies its filter or event."""
        raise NotImplementedError
