"""Declares what a command takes out of service, or puts back into service."""

from collections.abc import Collection
from typing import Literal, NamedTuple, TypeAlias

from engine.commands.node_registry import NodeRegistry

Target: TypeAlias = tuple[str, ...]
"""A node as (id,), or one direction of a link as (sender, receiver)."""


class Outage(NamedTuple):
    """A lasting change of a command's `targets`. What fails can be restored, and what is removed is gone."""

    of: Literal["nodes", "links"]
    change: Literal["fails", "restores", "removes"]

    @property
    def takes_out(self) -> bool:
        """Whether the targets are out of service afterwards."""
        return self.change != "restores"

    def record(self, targets: Collection[Target], registry: NodeRegistry) -> None:
        """Record this change of the targets in the registry."""
        if self.of == "nodes":
            nodes = {node for (node,) in targets}
            (registry.failed.update if self.takes_out else registry.failed.difference_update)(nodes)
            if self.change == "removes":
                registry.removed_nodes |= nodes
        elif self.change == "removes":
            links = {registry.pair(*way) for way in targets}
            registry.removed |= links
            registry.cables -= links
        else:
            ways = {(a, b) for a, b in targets}
            (registry.cut.update if self.takes_out else registry.cut.difference_update)(ways)


def only_part(targets: Collection[Target]) -> Target | None:
    """Return the one node or link that these targets belong to, or None if there are several or none."""
    parts = {tuple(sorted(target)) for target in targets}
    return parts.pop() if len(parts) == 1 else None
