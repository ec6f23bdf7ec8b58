"""Records the relapses of a run: the periods in which chance made a layer wrong after its recovery time was final."""

from collections import deque
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

KEPT = 1_000
"""How many of the latest relapses are remembered."""


@dataclass
class Relapse:
    """A period of errors from time `t` until `end`, which is None while the period lasts.

    `fault_s`: when the episode began whose times were final. `layers`: the indices of the layers that were wrong.
    """

    t: float
    fault_s: float
    layers: list[int]
    end: float | None = None


class Relapses:
    """The relapses of a run so far, in order."""

    def __init__(self) -> None:
        self.all: deque[Relapse] = deque(maxlen=KEPT)
        self.left_out = 0  # how many relapses were dropped because of KEPT

    @property
    def current(self) -> Relapse | None:
        """The relapse that has not ended yet, if any."""
        return self.all[-1] if self.all and self.all[-1].end is None else None

    def after(self, fault_s: float) -> list[Relapse]:
        """Return the relapses after the episode that began at this time."""
        return [relapse for relapse in self.all if relapse.fault_s == fault_s]

    def note(self, t: float, fault_s: float, relapsed: list[int], wrong: Sequence[int]) -> None:
        """Update the list with a sample, in which the layers `relapsed` have errors that no subscription explains."""
        relapse = self.current
        if relapse is None:
            if relapsed:
                self.left_out += len(self.all) == KEPT
                self.all.append(Relapse(t, fault_s, relapsed))
        elif relapsed:
            relapse.layers = sorted({*relapse.layers, *relapsed})
        elif not any(wrong[k] for k in relapse.layers):
            relapse.end = t

    def as_plain(self) -> list[Any]:
        """Return the relapses as plain data, for snapshots."""
        return [self.left_out, [list(vars(relapse).values()) for relapse in self.all]]

    def fill(self, left_out: int, saved: Sequence[Sequence[Any]]) -> None:
        """Replace the relapses with the relapses that `as_plain` saved."""
        self.left_out, self.all = left_out, deque((Relapse(*fields) for fields in saved), KEPT)
