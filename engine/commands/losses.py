"""The commands `set-loss` and `loss-burst` make links lose messages, permanently or for a limited time.

Loss bursts may overlap with each other and with the loss that was set. The highest loss then applies.
"""

from collections.abc import Collection, Iterable, Sequence
from typing import Literal

from pydantic import Field, model_validator

from engine.commands.command import Command, Wording
from engine.commands.node_registry import NodeRegistry
from engine.commands.outage import Target
from engine.commands.world import Burst, Pair, World, directions
from engine.documents.field_types import Boolean, Duration, Fraction, Link, invalid
from engine.documents.limits import MAX_TIME_S
from engine.networks.node_choice import NodeChoice


class _LossCommand(Command):
    """The base class of the commands that change loss rates."""

    covered_by = ()
    changes_loss = True
    is_indirect = True

    def affected_state(self, simulation: World, targets: Collection[Target]) -> object:
        return simulation.link_state(self.target_link)


class SetLoss(_LossCommand):
    """From now on this share of messages is lost, everywhere or on one link; 1 loses all, as when jammed.

    With `oneway` only from the link's first node to its second.
    """

    title = "Set the loss"
    wording = Wording(
        "the loss[ on {link}]",
        "is set to {loss}",
        "was set to {loss}",
        "losses are set",
        story=("set the loss[ on {link}] to {loss}", "the loss[ on {link}] was set to {loss}"),
    )
    symbol, effect = "loss", "fault"
    in_testbed = True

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
    def _check_oneway(self) -> SetLoss:
        return _with_link(self)

    def apply(self, simulation: World, index: int) -> None:
        simulation.set_loss(
            self.loss, None if self.link is None else _directed(simulation, self.link, self.oneway)
        )


class LossBurst(_LossCommand):
    """For a while this share of messages is lost: everywhere, on one link, or on all links of some nodes.

    With `oneway` only from the link's first node to its second.
    """

    title = "Loss burst"
    wording = Wording(
        "a burst of {loss} loss[ on {link}][ at {nodes}]",
        "begins, for {duration_s}",
        "began",
        "loss bursts begin",
        story=(
            "started a burst of {loss} loss[ on {link}][ at {who}]",
            "a burst of {loss} loss began[ on {link}][ at {who}]",
        ),
    )
    symbol, effect = "loss", "fault"
    in_testbed = True

    do: Literal["loss-burst"]
    loss: Fraction = Field(
        description="the probability that a receiver misses a frame; a higher loss that is in effect stays"
    )
    duration_s: Duration = Field(description="how long the burst lasts")
    link: Link | None = Field(default=None, description="only on this link")
    oneway: Boolean = Field(default=False, description="only from the first node of `link` to the second")
    nodes: NodeChoice | None = Field(
        default=None, description="instead of `link`: only on the links of these nodes, in both directions"
    )

    @model_validator(mode="after")
    def _check_link_or_nodes(self) -> LossBurst:
        if self.link is not None and self.nodes is not None:
            raise invalid("both a link and nodes", "link, or nodes, or neither (everywhere)")
        return _with_link(self)

    def expand(
        self, registry: NodeRegistry, seed: int, index: int, taken: Iterable[str]
    ) -> Sequence[Command]:
        """Return the command that ends this loss burst."""
        end = min(self.t + self.duration_s, MAX_TIME_S)
        return [LossBurstOver.at(end, burst=index)]

    def apply(self, simulation: World, index: int) -> None:
        nodes = frozenset(map(simulation.network.index, self.node_ids))
        links = frozenset(() if self.link is None else _directed(simulation, self.link, self.oneway))
        simulation.begin_burst(index, Burst(self.loss, nodes, links))


class LossBurstOver(_LossCommand):
    """Ends the loss burst that is event number `burst` of the scenario. Only the schedule creates this command."""

    title = "End of a loss burst"
    wording = Wording(
        "a loss burst",
        "is over",
        "was over",
        "loss bursts are over",
        story=("ended a loss burst", "a loss burst ended"),
    )
    symbol, effect = "restore", "repair"

    do: Literal["loss-burst-over"]
    burst: int

    def apply(self, simulation: World, index: int) -> None:
        simulation.end_burst(self.burst)


def _with_link[Losing: (SetLoss, LossBurst)](command: Losing) -> Losing:
    """Return the command after checking that it does not have `oneway` without a `link`."""
    if command.oneway and command.link is None:
        raise invalid("oneway without a link", "a link, from its first node to its second; or no oneway")
    return command


def _directed(simulation: World, link: Link, oneway: bool) -> set[Pair]:
    """Return the affected directions of a link, as pairs of node indices."""
    a, b = map(simulation.network.index, link)
    return directions((a, b), oneway)
