"""Records when the lowest wrong layer has changed since the latest fault, and how long each layer was that layer.

A session discards old samples, so the log reads each sample when it is taken, and is a part of every snapshot. Each sample
holds until the next sample. `engine.run.measure.repair_steps` turns the log into the steps of the repair.
"""

from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass, field
from typing import Any

from engine.run.simulation.failed_part import FailedPart

KEPT = 101
"""How many of the latest changes are remembered. The totals include the earlier changes."""


def lowest_wrong(wrong: Sequence[int]) -> int:
    """Return the index of a sample's lowest wrong layer, or the number of layers if no layer is wrong."""
    return next((k for k, count in enumerate(wrong) if count), len(wrong))


@dataclass
class StepLog:
    """The changes since the latest fault. The index after the top layer stands for no errors.

    A change is a tuple of its time, the lowest wrong layer from then on, and whether that layer has been wrong since
    before the fault. The end of the healing time is a change too, also if a relapse of a lower layer continues.
    """

    sums: list[float]  # by layer, until the latest change
    changes: list[Sequence[Any]] = field(default_factory=list)  # empty until the first sample
    left_out: int = 0
    healing: list[float] | None = None  # `sums` at the end of the healing time
    wrong: tuple[int, ...] = ()  # the latest sample
    still_wrong: list[int] = field(default_factory=list)  # the layers that were never correct since the fault
    was_wrong: bool = False  # whether the last sample before the fault had errors
    failed: FailedPart | None = None
    from_s: float = 0.0

    @classmethod
    def empty(cls, layers: int) -> StepLog:
        """Return the log of a run that has not begun."""
        return cls([0.0] * (layers + 1))

    def after_fault(self, t: float, failed: FailedPart | None) -> StepLog:
        """Return the log for a fault at time t. The latest sample holds until the next sample."""
        log = StepLog.empty(len(self.sums) - 1)
        log.from_s, log.failed, log.was_wrong = t, failed, any(self.wrong)
        log.still_wrong = [k for k, count in enumerate(self.wrong) if count]
        if self.wrong:
            log.note(t, self.wrong, has_healed=False)
        return log

    def note(self, t: float, wrong: tuple[int, ...], *, has_healed: bool) -> None:
        """Read a sample. `has_healed` says whether the healing time has ended by then."""
        if wrong == self.wrong and has_healed == (self.healing is not None):
            return
        self.wrong, lowest = wrong, lowest_wrong(wrong)
        self.still_wrong = [k for k in self.still_wrong if wrong[k]]
        ends_healing = has_healed and self.healing is None
        if not self.changes:  # the first sample also stands for the time before it
            self.changes.append((self.from_s, lowest, lowest in self.still_wrong))
        if lowest != self.changes[-1][1] or ends_healing:
            self._change(t, lowest)
        if ends_healing or not has_healed:
            self.healing = list(self.sums) if has_healed else None

    def _change(self, t: float, lowest: int) -> None:
        self.sums = self.sums_at(t)
        if self.changes[-1][0] == t:  # of several samples at one moment, the last sample counts
            self.changes.pop()
        self.changes.append((t, lowest, lowest in self.still_wrong))
        if len(self.changes) > KEPT:
            del self.changes[0]
            self.left_out += 1

    def sums_at(self, t: float) -> list[float]:
        """Return `sums` at time t, which is not before the latest change."""
        sums = list(self.sums)
        for since_s, lowest, _ in self.changes[-1:]:
            sums[lowest] += t - since_s
        return sums

    def as_plain(self) -> dict[str, Any]:
        """Return the log as plain data, for snapshots."""
        return vars(self) | {"changes": list(map(list, self.changes)), "wrong": list(self.wrong)}

    @classmethod
    def from_plain(cls, saved: dict[str, Any]) -> StepLog:
        """Return the log that `as_plain` saved."""
        fields = {name: copy(value) for name, value in saved.items()}
        fields["wrong"] = tuple(saved["wrong"])
        return cls(**fields)
