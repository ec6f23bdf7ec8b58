"""Combines the loss rates from the radio, measurements, the trace, commands and bursts into one rate for each link."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import chain

from engine.commands.world import Pair
from engine.core.engine import Engine
from engine.run.environment.bursts import Bursts


@dataclass
class Losses:
    """The sources of frame loss in a run. Each loss is the share of frames that are lost on a directed link."""

    base: float
    measured: Mapping[Pair, float]
    by_link: dict[Pair, float] = field(default_factory=dict)  # where a command set it
    bursts: Bursts = field(default_factory=Bursts)
    ratios: Mapping[Pair, float] = field(default_factory=dict)  # those of the live network, from its trace

    def of(self, v: int, w: int) -> float:
        """Return the current loss rate from v to w.

        A rate that a command set for the link replaces the base and measured rates, and an active burst is a lower
        bound.
        """
        link_loss = self.by_link.get((v, w))
        if link_loss is None:
            # A delivery ratio from the link trace replaces the measured loss, and the base loss is a lower bound for both.
            ratio = self.ratios.get((v, w))
            link_loss = max(self.base, self.measured.get((v, w), 0.0) if ratio is None else _lost(ratio))
        return max(link_loss, self.bursts.of(v, w))

    @property
    def is_random(self) -> bool:
        """Whether any loss rate leaves the fate of a frame to chance. A rate of 1 does not."""
        rates = chain([self.base], self.by_link.values(), self.measured.values(), self.ratios.values())
        return self.bursts.random > 0 or any(0.0 < rate < 1.0 for rate in rates)

    def apply(self, sim: Engine, links: Sequence[Pair]) -> None:
        """Set the current loss rate of every link in the engine."""
        # Set one rate for all links first, and then override it on the directed links that have a rate of their own.
        sim.set_loss(max(self.base, self.bursts.highest()))
        targets = self.bursts.targets
        exceptions = {
            *self.measured,
            *self.ratios,
            *self.by_link,
            *(x for x in targets if isinstance(x, tuple)),
        }
        if nodes := {x for x in targets if isinstance(x, int)}:
            touched = [(v, w) for v, w in links if v in nodes or w in nodes]
            exceptions |= {*touched, *((w, v) for v, w in touched)}
        if exceptions:
            sim.set_link_losses({(v, w): self.of(v, w) for v, w in exceptions})


def _lost(ratio: float) -> float:
    """Convert a delivery ratio to a loss rate. A ratio of 0 closes the link like a failure, so it needs no random loss."""
    return 1.0 - ratio if ratio else 0.0
