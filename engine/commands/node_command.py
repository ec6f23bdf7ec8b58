"""Commands for one node, or for several."""

from typing import Self

from pydantic import Field, model_validator

from engine.commands.command import Command
from engine.documents.field_types import NodeId, invalid
from engine.networks.node_choice import NodeChoice


class NodeCommand(Command):
    """It has either `node` or `nodes`."""

    node: NodeId | None = Field(default=None, description="the node; give either this or `nodes`")
    nodes: NodeChoice | None = Field(default=None, description="instead of `node`: several")

    @model_validator(mode="after")
    def _one_choice(self) -> Self:
        if (self.node is None) == (self.nodes is None):
            problem = "neither node nor nodes" if self.node is None else "both node and nodes"
            raise invalid(problem, "node (one id), or nodes (several)")
        return self

    @property
    def ids(self) -> tuple[str, ...]:
        """Whom it is for."""
        return self.node_ids if self.node is None else (self.node,)
