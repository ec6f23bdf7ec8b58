"""More messages are lost than by the radio itself: from now on, or for a while.

Loss bursts may overlap, also with the loss that was set: the worst counts.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING, Literal, NamedTuple, TypeVar

from pydantic import Field, model_validator

from engine.commands.command import Command, Wording
from engine.commands.fail_link import directions
from engine.documents.field_types import Boolean, Duration, Fraction, Link, invalid
from engine.documents.limits import MAX_TIME_S
from engine.networks.node_choice import NodeChoice

if TYPE_CHECKING:
    from engine.commands.node_registry import NodeRegistry
    from engine.run.simulation import Simulation


class SetLoss(Command):
    """From now on this share of messages is lost, everywhere or on one link; 1 loses all, as when jammed.

    With `oneway` only from the link's first node to its second.
    """

    title = "Set the loss"
    wording = Wording("the loss[ on {link}]", "is set to {loss}", "was set to {loss}", "losses are set")
    symbol, effect = "loss", "fault"

    do: Literal["set-loss"]
    loss: Fraction = Field(
        description="the probability that a receiver misses a frame; it replaces the radio's `loss`"
    )
    link: Link | None = Field(
        default=None,
        description="only on this link; default: everywhere, and what was set for single links is forgotten",
    )
    oneway: Boolean = Field(default=False, description="only from the first node of `link` to the second")

    @model_validator(mode="after")
    def _way(self) -> SetLoss:
        return _with_link(self)

    def apply(self, simulation: Simulation, index: int) -> None:
        if self.link is None:
            simulation.base_loss = self.loss
            simulation.link_loss.clear()
        else:
            a, b = (simulation.network.index(node) for node in self.link)
            simulation.link_loss |= dict.fromkeys(directions((a, b), self.oneway), self.loss)
        set_losses(simulation)


class LossBurst(Command):
    """For a while this share of messages is lost: everywhere, on one link, or on all links of some nodes.

    With `oneway` only from the link's first node to its second.
    """

    title = "Loss burst"
    wording = Wording(
        "a burst of {loss} loss[ on {link}][ at {nodes}]",
        "begins, for {duration_s}",
        "began",
        "loss bursts begin",
    )
    symbol, effect = "loss", "fault"

    do: Literal["loss-burst"]
    loss: Fraction = Field(
        description="the probability that a receiver misses a frame; a higher loss that is in effect stays"
    )
    duration_s: Duration = Field(description="how long the burst lasts")
    link: Link | None = Field(default=None, description="only on this link")
    oneway: Boolean = Field(default=False, description="only from the first node of `link` to the second")
    nodes: NodeChoice | None = Field(
        default=None, description="instead of `link`: only on the links of these nodes, both ways"
    )

    @model_validator(mode="after")
    def _one_place(self) -> LossBurst:
        if self.link is not None and self.nodes is not None:
            raise invalid("both a link and nodes", "link, or nodes, or neither (everywhere)")
        return _with_link(self)

    def expand(
        self, registry: NodeRegistry, seed: int, index: int, taken: Iterable[str]
    ) -> Sequence[Command]:
        end = min(self.t + self.duration_s, MAX_TIME_S)
        return [LossBurstOver.at(end, burst=index)]

    def apply(self, simulation: Simulation, index: int) -> None:
        nodes = frozenset(map(simulation.network.index, self.node_ids))
        links: set[tuple[int, int]] = set()
        if self.link is not None:
            a, b = map(simulation.network.index, self.link)
            links = directions((a, b), self.oneway)
        simulation.bursts[index] = Burst(self.loss, nodes, frozenset(links))
        set_losses(simulation)


class LossBurstOver(Command):
    """The end of the loss burst that is event `burst` of the document; no document has it, a schedule writes it."""

    title = "End of a loss burst"
    wording = Wording("a loss burst", "is over", "was over", "loss bursts are over")
    symbol, effect = "restore", "repair"

    do: Literal["loss-burst-over"]
    burst: int

    def apply(self, simulation: Simulation, index: int) -> None:
        del simulation.bursts[self.burst]
        set_losses(simulation)


Losing = TypeVar("Losing", SetLoss, LossBurst)


def _with_link(command: Losing) -> Losing:
    if command.oneway and command.link is None:
        raise invalid("oneway without a link", "a link, from its first node to its second; or no oneway")
    return command


class Burst(NamedTuple):
    """Share that is lost on all links of `nodes`, or on `links`, from one node to another; both empty: everywhere."""

    loss: float
    nodes: frozenset[int] = frozenset()
    links: frozenset[tuple[int, int]] = frozenset()

    @property
    def is_everywhere(self) -> bool:
        """Whether all links suffer."""
        return not (self.nodes or self.links)

    def covers(self, v: int, w: int) -> bool:
        """Whether what v sends to w suffers."""
        return self.is_everywhere or v in self.nodes or w in self.nodes or (v, w) in self.links


def link_loss(simulation: Simulation, v: int, w: int) -> float:
    """The share that is lost from v to w now: what was set there, else what was measured; at least that of bursts."""
    own = simulation.link_loss.get((v, w))
    if own is None:
        own = max(simulation.base_loss, simulation.measured.get((v, w), 0.0))
    return max([own, *(burst.loss for burst in simulation.bursts.values() if burst.covers(v, w))])


def set_losses(simulation: Simulation) -> None:
    """Set the loss of every link, after a change of its own loss or of the bursts."""
    bursts = simulation.bursts.values()
    simulation.sim.set_loss(max([simulation.base_loss, *(b.loss for b in bursts if b.is_everywhere)]))
    special = {*simulation.measured, *simulation.link_loss}
    for burst in bursts:
        special |= burst.links
        if burst.nodes:
            touched = [(v, w) for v, w in simulation.network.links if burst.covers(v, w)]
            special |= {*touched, *((w, v) for v, w in touched)}
    if special:
        simulation.sim.set_link_losses({(v, w): link_loss(simulation, v, w) for v, w in special})
