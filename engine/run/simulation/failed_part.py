"""Finds out whether the link or node that a command is about to fail is a part of the protocol's tree."""

from collections.abc import Collection
from typing import Annotated, Literal, TypedDict

from pydantic import Field, with_config

from engine.commands.outage import Target, only_part
from engine.run.simulation.simulation import Simulation


@with_config(extra="forbid")
class FailedPart(TypedDict):
    """The role that a failed link or node had in the protocol's tree, as the nodes saw it just before the fault."""

    what: Annotated[Literal["link", "node"], Field(description="what has failed or was removed")]
    in_tree: Annotated[
        bool, Field(description="whether the link joined a node to its parent, or the node had a child")
    ]


def failed_part(targets: Collection[Target], simulation: Simulation) -> FailedPart | None:
    """Return the role of the link or node that a command takes out of service. Call it before the command acts.

    The result is None unless the targets are a single link or node, and for a protocol without a tree.
    """
    part = only_part(targets)
    if part is None or "parent" not in simulation.spec.overlays.get("tree", {}):
        return None
    if len(part) == 2:
        a, b = map(simulation.network.index, part)
        in_tree = any(simulation.is_alive(v) and simulation.parent(v) == w for v, w in ((a, b), (b, a)))
        return FailedPart(what="link", in_tree=in_tree)
    v, parents = simulation.network.index(part[0]), simulation.parents(range(simulation.sim.n))
    has_child = any(parent == v != w and simulation.is_alive(w) for w, parent in enumerate(parents))
    return FailedPart(what="node", in_tree=has_child)
