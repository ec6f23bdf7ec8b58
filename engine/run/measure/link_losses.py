"""Describes the losses that the radio and commands have set at the moment, so that the map can mark lossy links."""

from collections.abc import Iterator
from itertools import islice
from typing import Annotated, TypedDict

from pydantic import Field, with_config

from engine.commands.losses import LossBurst
from engine.commands.world import Pair
from engine.run.state import RunState

MOST_LINKS = 100


@with_config(extra="forbid")
class LossyLink(TypedDict):
    """A link to which a command has given a loss of its own."""

    a: Annotated[int, Field(description="the index of a node")]
    b: Annotated[int, Field(description="the index of the other node, which is greater")]
    loss: Annotated[float, Field(description="the share of the frames from a to b that are lost")]
    back: Annotated[float, Field(description="the same from b to a")]
    until_s: Annotated[
        float | None, Field(description="when the burst ends that sets the higher loss; null: no burst does")
    ]


@with_config(extra="forbid")
class LinkLosses(TypedDict):
    """The current losses, except for those of measured links and signals, which are in `world.quality`."""

    everywhere: Annotated[float, Field(description="the loss of all links that are not listed")]
    until_s: Annotated[
        float | None, Field(description="when the burst ends that sets `everywhere`; null: no burst does")
    ]
    links: Annotated[list[LossyLink], Field(description="the links that differ from `everywhere`")]
    left_out: Annotated[int, Field(description="how many more such links there are")]


def link_losses(run: RunState) -> LinkLosses:
    """Return the loss of all links, and the links to which commands have given another loss."""
    losses = run.simulation.losses
    global_bursts = {key: burst.loss for key, burst in losses.bursts.items() if burst.is_everywhere}
    everywhere = max([losses.base, *global_bursts.values()])
    differing = (
        (a, b) for a, b in sorted(set(_commanded(run))) if {losses.of(a, b), losses.of(b, a)} != {everywhere}
    )
    links = [_link(run, a, b) for a, b in islice(differing, MOST_LINKS)]
    causes = [key for key, loss in global_bursts.items() if loss == everywhere > losses.base]
    return LinkLosses(
        everywhere=everywhere, until_s=_end_s(run, causes), links=links, left_out=sum(1 for _ in differing)
    )


def _commanded(run: RunState) -> Iterator[Pair]:
    """Yield the links that a command has named, directly or by one of their nodes, with the lower index first."""
    losses = run.simulation.losses
    ways = [*losses.by_link, *(way for burst in losses.bursts.values() for way in burst.links)]
    if nodes := {v for burst in losses.bursts.values() for v in burst.nodes}:
        ways += [(a, b) for a, b in run.network.links if a in nodes or b in nodes]
    return ((min(way), max(way)) for way in ways if not run.network.is_gone(*way))


def _link(run: RunState, a: int, b: int) -> LossyLink:
    losses = run.simulation.losses
    loss, back = losses.of(a, b), losses.of(b, a)
    causes = [
        key
        for key, burst in losses.bursts.items()
        if burst.loss == max(loss, back) and (burst.covers(a, b) or burst.covers(b, a))
    ]
    return LossyLink(a=a, b=b, loss=loss, back=back, until_s=_end_s(run, causes))


def _end_s(run: RunState, bursts: list[int]) -> float | None:
    """Return when the last of the bursts ends that the commands with these indices began."""
    commands = (run.event(index)[1] for index in bursts)
    return max((c.t + c.duration_s for c in commands if isinstance(c, LossBurst)), default=None)
