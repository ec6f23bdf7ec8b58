"""Finds out whether the link or node that a command is about to fail is a part of the protocol's tree."""

from typing import Annotated, Literal

from pydantic import Field, with_config
from typing_extensions import TypedDict

from engine.commands.add_link import RemoveLink
from engine.commands.command import Command
from engine.commands.fail_link import FailLink
from engine.commands.fail_node import FailNode
from engine.commands.plant import Plant
from engine.commands.remove_node import RemoveNode
from engine.run.simulation.simulation import Simulation


@with_config(extra="forbid")
class FailedPart(TypedDict):
    """The role that a failed link or node had in the protocol's tree, as the nodes saw it just before the fault."""

    what: Annotated[Literal["link", "node"], Field(description="what has failed or was removed")]
    in_tree: Annotated[
        bool, Field(description="whether the link joined a node to its parent, or the node had a child")
    ]


def failed_part(command: Command, simulation: Simulation) -> FailedPart | None:
    """Return the role of the single link or node that a command fails or removes. Call it before the command acts.

    The result is None for other commands, and for a protocol without a tree.
    """
    command = command.ordinary_command() if isinstance(command, Plant) else command
    if "parent" not in simulation.spec.overlays.get("tree", {}):
        return None
    if isinstance(command, FailLink | RemoveLink):
        a, b = map(simulation.network.index, command.link)
        in_tree = any(simulation.is_alive(v) and simulation.parent(v) == w for v, w in ((a, b), (b, a)))
        return FailedPart(what="link", in_tree=in_tree)
    if not isinstance(command, FailNode | RemoveNode):
        return None
    ids = command.ids if isinstance(command, FailNode) else (command.node,)
    if len(ids) != 1:
        return None
    v, parents = simulation.network.index(ids[0]), simulation.parents(range(simulation.sim.n))
    has_child = any(parent == v != w and simulation.is_alive(w) for w, parent in enumerate(parents))
    return FailedPart(what="node", in_tree=has_child)
