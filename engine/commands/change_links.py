"""The internal command `change-links` makes links appear, disappear or change their loss, following a link trace."""

from collections.abc import Iterator
from itertools import groupby
from operator import attrgetter
from typing import Literal

from engine.commands.command import Command, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.world import World
from engine.core.promises import Promise
from engine.documents.limits import MAX_TIME_S
from engine.networks.network import Network


class ChangeLinks(Command):
    """Applies all changes that `topology.trace` has for one time. Only the schedule creates this command."""

    title = "Links change"
    wording = Wording(
        "the links", "change", "changed", "changes of links", story=("changed the links", "the links changed")
    )
    symbol, effect = "move", "change"
    covered_by = (Promise.LINK_FAILS, Promise.JOIN)
    in_testbed = True

    do: Literal["change-links"]
    ratios: tuple[tuple[str, str, float, float], ...]
    """The two ends of each link that changes, and its new delivery ratios in the forward and the reverse direction."""

    @property
    def promises(self) -> tuple[Promise, ...]:
        """The promises needed to recover from this change, including ONE_WAY if a link now works one way only."""
        is_one_way = any(bool(there) != bool(back) for _, _, there, back in self.ratios)
        return (Promise.ONE_WAY, *self.covered_by) if is_one_way else self.covered_by

    def follow(self, registry: NodeRegistry) -> None:
        """Record in the registry which link directions now deliver nothing, which is a delivery ratio of 0."""
        for a, b, there, back in self.ratios:
            for direction, ratio in (((a, b), there), ((b, a), back)):
                (registry.silent.discard if ratio else registry.silent.add)(direction)

    def has_target(self, simulation: World) -> bool:
        return any(simulation.is_working(a) and simulation.is_working(b) for a, b, _, _ in self.ratios)

    def apply(self, simulation: World, index: int) -> None:
        """Give the simulation the delivery ratio of each direction of the changed links, keyed by (sender, receiver)."""
        ratios = {}
        for first, second, there, back in self.ratios:
            a, b = simulation.network.index(first), simulation.network.index(second)
            ratios[a, b], ratios[b, a] = there, back
        simulation.set_ratios(ratios)


def changes_of(network: Network, delay_s: float = 0.0) -> Iterator[ChangeLinks]:
    """Yield one command for each time after the start at which the network's trace changes links, in order of time."""
    ids = network.ids
    for t, changes in groupby(network.changes, key=attrgetter("t")):
        if 0 < t <= MAX_TIME_S - delay_s:
            yield ChangeLinks.at(
                t + delay_s, ratios=tuple((ids[c.a], ids[c.b], c.there, c.back) for c in changes)
            )
