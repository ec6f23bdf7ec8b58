"""Defines the base class of commands that act on one node or on several, and the selection of nodes by role."""

from typing import Annotated, ClassVar, Literal, Self, get_args

from pydantic import Field, model_validator

from engine.commands.command import Command
from engine.commands.node_registry import NodeRegistry
from engine.core.rng import Stream
from engine.documents.field_types import NetworkSize, NodeId, Part, invalid
from engine.networks.network import central_node
from engine.networks.node_choice import Ids, NodeChoiceType, ShareOfNodes, draw, is_role, is_vacant

Role = Literal["router", "centre", "failed"]
COUNT = NetworkSize(1, "nodes")


class NodesByRole(Part):
    """The nodes that have a role when the command runs. It does not depend on the protocol."""

    role: Role = Field(
        description="router: a working node that is not a client (for restore-node, a failed "
        "router); centre: the default root of a tree; failed: a node that is "
        "switched off"
    )
    count: Annotated[int, COUNT] | None = Field(
        default=None, description="the maximum number of these nodes, chosen at random; default: all"
    )

    def chosen(self, registry: NodeRegistry, stream: Stream, *, failed: bool) -> list[str]:
        """Return the ids of the selected nodes, possibly none. With `failed`, the role `router` means failed routers."""
        nodes = registry.ids()
        if self.role == "router":
            # `home` maps a client to its router, and a router to itself.
            nodes = [v for v in nodes if registry.home(v) == v and (v in registry.failed) == failed]
        elif self.role == "failed":
            nodes = [node for node in nodes if node in registry.failed]
        else:
            centre = registry.network.ids[central_node(registry.network)]
            nodes = [centre] if registry.has(centre) else []
        return nodes if self.count is None else draw(min(self.count, len(nodes)), nodes, stream, "nodes")


class _ChoiceOrRole(NodeChoiceType):
    """Validates a selection of nodes, which may also be a role such as {"role": "router"}."""

    def allowed(self) -> str:
        return f'{super().allowed()}, or a role such as {{"role": "router", "count": 1}}'

    def check(self, value: object) -> object:
        """Return the value if it is a valid role with an optional count, or another valid selection; raise otherwise."""
        if isinstance(value, NodesByRole):
            return value
        if not isinstance(value, dict) or "role" not in value:
            return super().check(value)
        if value["role"] not in get_args(Role):
            raise invalid("no such role", f"one of the roles {', '.join(get_args(Role))}")
        if not value.keys() <= NodesByRole.model_fields.keys():
            raise invalid("not a choice of nodes", "role, and perhaps count")
        if value.get("count") is not None:
            COUNT.check(value["count"])
        return value


ChoiceOrRole = Annotated[
    int | str | ShareOfNodes | NodesByRole | Ids, Field(union_mode="left_to_right"), _ChoiceOrRole()
]


class NodeCommand(Command):
    """A command that names its targets in either `node` or `nodes`."""

    changes_failed_nodes: ClassVar[bool] = False
    """Whether the command affects only nodes that are switched off."""

    node: NodeId | None = Field(default=None, description="the node; give either this or `nodes`")
    nodes: ChoiceOrRole | None = Field(default=None, description="instead of `node`: several nodes")

    @model_validator(mode="after")
    def _one_choice(self) -> Self:
        if (self.node is None) == (self.nodes is None):
            problem = "neither node nor nodes" if self.node is None else "both node and nodes"
            raise invalid(problem, "node (one id), or nodes (several)")
        return self

    def named(self, registry: NodeRegistry, seed: int, index: int, path: str) -> Self:
        """Return this command with `nodes` resolved to a list of ids, also if the nodes are selected by role."""
        entries = (self.nodes,) if isinstance(self.nodes, str) else self.nodes
        # Unlike a fault storm or a burst of loss, these commands do not take an empty list to mean all nodes.
        if isinstance(entries, tuple) and all(
            is_role(x) and not registry.has(x) and is_vacant(x, registry.roles().values()) for x in entries
        ):
            return self.model_copy(update={"nodes": ()})
        if not isinstance(self.nodes, NodesByRole):
            return super().named(registry, seed, index, path)
        stream = Stream(seed, "nodes of a command", index)
        nodes = self.nodes.chosen(registry, stream, failed=self.changes_failed_nodes)
        return self.model_copy(update={"nodes": tuple(nodes)})

    @property
    def ids(self) -> tuple[str, ...]:
        """The ids of the nodes that the command acts on."""
        return self.node_ids if self.node is None else (self.node,)
