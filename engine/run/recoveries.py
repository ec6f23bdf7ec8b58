"""Records how long the layers take to become legitimate again after each fault, and how many messages that costs.

Every command but a publication counts as a fault, because it may make variables wrong. Faults of one moment count as one.
A layer has recovered when it is legitimate and stays so until the next fault; the layers below may upset it in between.
Times are those of the samples.
"""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import Any

from engine.core.declare import ProtocolSpec

KEPT = 1_000
"""How many faults are remembered, the latest ones."""


@dataclass
class Recovery:
    """The recovery from a fault at time `t`.

    `since`: by layer, since when it has been legitimate; None: it is not. `before`, `after`: messages sent by kind until
    the fault, and until all layers were legitimate.
    """

    t: float
    before: list[int]
    since: list[float | None]
    caused_by: dict[str, int] = field(default_factory=dict)  # how many commands, by name; none: power-on
    after: list[int] | None = None

    @property
    def end(self) -> float | None:
        """When all layers had become legitimate; None: they are not, or none is judged."""
        times = [t for t in self.since if t is not None]
        return max(times, default=None) if len(times) == len(self.since) else None

    def is_judged(self, spec: ProtocolSpec) -> bool:
        """Return whether the judges can see the damage. They cannot see corrupted attributes of ordinary-Python nodes."""
        return spec.objects is None or "corrupt" not in self.caused_by

    def healed_s(self, spec: ProtocolSpec) -> float | None:
        """Return the seconds from the fault to `end`, or None if the run has not recovered or that is unknown."""
        return self.end - self.t if self.end is not None and self.is_judged(spec) else None

    def seconds(self) -> list[float | None]:
        """Return for each layer the seconds from the fault until it was legitimate, or None if it is not."""
        return [None if t is None else t - self.t for t in self.since]


class Recoveries:
    """The recoveries from the faults of a run so far. The first is the start-up."""

    def __init__(self, layers: int, kinds: int) -> None:
        self.layers = layers
        self.all: deque[Recovery] = deque([Recovery(0.0, [0] * kinds, [None] * layers)], KEPT)

    @property
    def last(self) -> Recovery:
        """The recovery from the latest fault."""
        return self.all[-1]

    def fault(self, t: float, do: str, counts: Sequence[int]) -> None:
        """Record that the command `do` caused a fault at time t. `counts` has the messages sent so far, by kind."""
        # Faults at the same instant share one recovery. The start-up has no cause, and is never shared.
        if not (self.last.t == t and self.last.caused_by):
            self.all.append(Recovery(t, list(counts), [None] * self.layers))
        recovery = self.last
        recovery.caused_by[do] = recovery.caused_by.get(do, 0) + 1

    def note(self, t: float, wrong: Sequence[int], counts: Sequence[int]) -> None:
        """Update the latest recovery with a sample: the wrong variables by layer, and the messages sent so far by kind."""
        recovery = self.last
        # `since[k]` is the time since which layer k has been correct without interruption.
        for k, count in enumerate(wrong):
            if count:
                recovery.since[k] = None
            elif recovery.since[k] is None:
                recovery.since[k] = t
        # `after` keeps the message counts of the first sample since which all layers have been correct.
        if any(wrong) or not self.layers:
            recovery.after = None
        elif recovery.after is None:
            recovery.after = list(counts)

    def as_plain(self) -> list[list[Any]]:
        """Return the recoveries as plain data, for snapshots."""
        return [[r.t, r.before, r.since, r.caused_by, r.after] for r in self.all]

    def fill(self, saved: Sequence[Sequence[Any]]) -> None:
        """Replace the recoveries with those that `as_plain` saved."""
        self.all.clear()
        for t, before, since, caused_by, after in saved:
            self.all.append(Recovery(t, list(before), list(since), dict(caused_by), after))


def rounds(seconds: float | None, round_s: float) -> int | None:
    """Convert seconds to rounds of length `round_s`, rounded up. None stays None."""
    return None if seconds is None else ceil(round(seconds / round_s, 9))
