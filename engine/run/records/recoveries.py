"""Divides a run into episodes, and records how long the layers take to become legitimate in each, and at what cost.

The report, the metrics, the comparison and the web UI all read this list, and derive no times of their own from samples.

- Power-on opens the first episode. Each fault opens a new episode, and so ends an unfinished episode. A *fault* is any
  command that may make variables wrong, except a change of subscriptions. Commands of one moment share an episode.
- A change of subscriptions joins the latest episode while that episode is open, because the judges cannot tell whose
  errors they see. An episode is open until all layers are legitimate, and after a fault for at least a round, because a
  fault may take that long to show. That round begins when no effect is pending any more, such as a postponed timer.
  Otherwise the change opens an episode of its own, which leaves the fault's times alone.
- `Recovery.is_final` says when a time counts. Random losses and mobile nodes cause errors by chance. If chance has acted
  since the last fault, its final times are therefore fixed, bottom up, and later errors of those layers are *relapses*.
- All other errors that no subscription explains reopen the episode of the last fault, and the episodes of subscriptions
  since then join it.

Times are those of the samples. `healing.py` decides which episodes give a run's healing time.
docs/stabilisation.md explains the definition.
"""

from collections import deque
from collections.abc import Callable, Mapping, Sequence, Set
from copy import copy
from dataclasses import dataclass, field
from math import ceil
from typing import Any, Literal, NamedTuple

from engine.commands.registry import COMMANDS
from engine.core.declare import ProtocolSpec
from engine.run.records.relapses import Relapses

KEPT = 1_000
"""How many episodes are remembered: the latest episodes, and always the episode of the last fault."""
_SUBSCRIPTIONS = frozenset(("subscribe", "unsubscribe"))
_SHOW_AT_ONCE = _SUBSCRIPTIONS | {c.name() for c in COMMANDS if c.outage and c.outage.takes_out}
"""The judges see these commands in their next sample. Every other fault can hide in a lease or a timer."""
_GAP_S = 10.0
"""The field `relapsed_s` reports errors that return after all layers were legitimate for this long."""


class Patience(NamedTuple):
    """How long a protocol must be watched before a recovery time is final.

    `hold_s`: how long a layer must stay correct. `horizon_s`: how long errors can stay hidden in leases and timers.
    """

    hold_s: float
    horizon_s: float


@dataclass
class Recovery:
    """An episode that began at time `t`.

    `since`: by layer, since when it has been legitimate; None: it is not. `before`, `after`: messages sent by kind until
    the episode began, and until all layers were legitimate.
    """

    t: float
    before: list[int]
    since: list[float | None]
    caused_by: dict[str, int] = field(default_factory=dict)  # how many commands of time `t`, by name
    after: list[int] | None = None
    command: int | None = None  # the index of the first fault, or else subscription, in `caused_by`
    joined: dict[str, int] = field(default_factory=dict)  # how many other changes of subscriptions, by name
    joined_s: float = 0.0  # when the latest of these changes happened
    relapsed_s: float | None = None  # when errors last returned without a command
    overlaps_s: float | None = None  # when the episode or relapse began that was not final at time `t`
    lost_before: int = 0  # how many frames were lost at random until time `t`
    by_chance: bool = False  # whether frames were lost at random or nodes were mobile since then
    fixed: int = 0  # how many of the lowest layers have times that no later error changes
    began_correct: bool = False  # whether the sample after its commands found no error
    undoes_s: float | None = None  # the time of the first fault that its commands repair
    # For each publication with copies in flight at a fault: its number, followed by their addressees if all have one.
    in_flight: list[list[int]] = field(default_factory=list)

    @property
    def kind(self) -> Literal["start", "fault", "subscription"]:
        """What opened the episode. Faults at time 0 belong to the start."""
        if not self.t:
            return "start"
        return "subscription" if self.caused_by.keys() <= _SUBSCRIPTIONS else "fault"

    @property
    def faults(self) -> int:
        """The number of faults at time `t`."""
        return sum(count for do, count in self.caused_by.items() if do not in _SUBSCRIPTIONS)

    def only_faults_of(self, names: Set[str]) -> bool:
        """Return whether all faults at time `t` are commands with these names."""
        return self.caused_by.keys() - _SUBSCRIPTIONS <= names

    @property
    def outage_s(self) -> float:
        """When the outage began that this episode ends, or else `t`."""
        return self.t if self.undoes_s is None else self.undoes_s

    @property
    def changed_s(self) -> float:
        """The time of the episode's latest command."""
        return max(self.t, self.joined_s)

    @property
    def end(self) -> float | None:
        """When all judged layers had become legitimate; None: they are not, or none is judged."""
        times = [t for t in self.since if t is not None]
        return max(times, default=None) if len(times) == len(self.since) else None

    def is_final(self, layers: int, t: float, patience: Patience, acts_until_s: float) -> bool:
        """Return whether the times of the lowest `layers` are final at time t.

        `acts_until_s` is the end of the loss bursts and postponements so far.
        """
        if layers <= self.fixed:
            return layers > 0
        times = [since for since in self.since[:layers] if since is not None]
        if len(times) < layers or round(t - max(times) - patience.hold_s, 9) < 0:
            return False
        shows_at_once = self.t > 0 and self.caused_by.keys() <= _SHOW_AT_ONCE
        return shows_at_once or round(t - max(self.t, acts_until_s) - patience.horizon_s, 9) >= 0

    def is_judged(self, spec: ProtocolSpec) -> bool:
        """Return whether the judges are running and cover the whole protocol, so that `end` is the end of its recovery."""
        return bool(self.since) and spec.is_wholly_judged

    def healed_s(self, spec: ProtocolSpec) -> float | None:
        """Return the seconds from the fault to `end`, or None if the run has not recovered or that is unknown."""
        return self.end - self.t if self.end is not None and self.is_judged(spec) else None

    def seconds(self) -> list[float | None]:
        """Return for each layer the seconds from the fault until it was legitimate, or None if it is not."""
        return [None if t is None else t - self.t for t in self.since]

    def _note(self, t: float, wrong: Sequence[int], counts: Sequence[int]) -> None:
        """Update the times that are not fixed with a sample."""
        if t == self.t:
            self.began_correct = not any(wrong)
        # The extra sample after a subscription must not find a layer correct earlier than the regular samples would.
        is_extra = self.t < t == self.joined_s
        # `since[k]` is the time since which layer k has been correct without interruption.
        for k in range(self.fixed, len(wrong)):
            if wrong[k]:
                self.since[k] = None
            elif self.since[k] is None and not is_extra:
                self.since[k] = t
        # `after` keeps the message counts of the first sample since which all layers have been correct.
        if None in self.since or not self.since:
            self.after = None
        elif self.after is None:
            self.after = list(counts)

    def _join(self, t: float, changes: Mapping[str, int]) -> None:
        """Add changes of subscriptions, the latest of which happened at time t."""
        self.joined_s = max(self.joined_s, t)
        for do, count in changes.items():
            self.joined[do] = self.joined.get(do, 0) + count


class Recoveries:
    """The episodes of a run so far, in order. The first is the start-up.

    `round_s` is the length of a round. Subscriptions cannot disturb the lowest `independent` layers.
    """

    def __init__(self, layers: int, kinds: int, round_s: float = 1.0, independent: int = 0) -> None:
        self.layers, self._round_s, self._independent = layers, round_s, independent
        self.all: deque[Recovery] = deque([Recovery(0.0, [0] * kinds, [None] * layers)])
        self.left_out = 0  # how many episodes were dropped because of KEPT
        self.last_fault = self.last  # or else the start-up; `healing_of` looks behind it if it is harmless
        self.relapses = Relapses()
        self._repeated: tuple[Sequence[int], int] | None = (
            None  # a sample and `fixed` that would change nothing
        )

    @property
    def last(self) -> Recovery:
        """The latest episode, of any kind."""
        return self.all[-1]

    @property
    def of_faults(self) -> list[Recovery]:
        """The episodes of the start-up and the faults."""
        return [recovery for recovery in self.all if recovery.kind != "subscription"]

    def fault(
        self,
        t: float,
        do: str,
        counts: Sequence[int],
        index: int | None = None,
        pending_s: float = 0.0,
        lost: int = 0,
        was_final: bool = True,
        undoes_s: float | None = None,
        in_flight: Sequence[list[int]] = (),
    ) -> None:
        """Record that the command `do`, a fault or a change of subscriptions, took effect at time t.

        `counts` has the messages sent so far, by kind. `index` identifies the command, as in `Run.event`.
        Earlier faults may cause new errors until the time `pending_s`. `lost` frames were lost at random so far.
        `was_final` says whether the last fault's times were final before this command. `Recovery` explains the rest.
        """
        last, is_subscription, self._repeated = self.last, do in _SUBSCRIPTIONS, None
        if is_subscription and (not t or (last.t < t and self._is_open(last, t, pending_s))):
            last._join(t, {do: 1})
            return
        if last.t < t:
            self.all.append(last := Recovery(t, list(counts), [None] * self.layers, lost_before=lost))
        if not last.caused_by or not (is_subscription or last.faults):
            last.command = index
        last.caused_by[do] = last.caused_by.get(do, 0) + 1
        if undoes_s is not None:
            last.undoes_s = min(last.outage_s, undoes_s)
        if not is_subscription and last is not self.last_fault:
            last.in_flight = list(in_flight)
            self._replace_last_fault(last, was_final)
        if len(self.all) > KEPT:
            # If a subscription is the second entry, the first may be the last fault, which must stay.
            del self.all[self.all[1].kind == "subscription"]
            self.left_out += 1

    def _replace_last_fault(self, recovery: Recovery, was_final: bool) -> None:
        """Make an episode the episode of the last fault. It takes over the errors that are still there."""
        if (relapse := self.relapses.current) is not None:
            relapse.end, recovery.overlaps_s = recovery.t, relapse.t
        # A correct start-up suffices, because users and examples rarely wait for its hidden errors.
        if self.last_fault.end is None or (self.last_fault.kind == "fault" and not was_final):
            recovery.overlaps_s = self.last_fault.t
        self.last_fault = recovery

    def _is_open(self, recovery: Recovery, t: float, pending_s: float) -> bool:
        """Return whether a change of subscriptions at time t joins this episode."""
        may_show = recovery.kind != "subscription" and t < max(recovery.t, pending_s) + self._round_s
        return recovery.end is None or (may_show and recovery.fixed < self.layers)

    def fix_times(self, t: float, is_final: Callable[[Recovery, int, float], bool]) -> None:
        """Fix the last fault's times that are final at time t. Call it before `note` for that time, if chance has acted.

        `is_final` takes an episode, a number of layers and a time.
        """
        while self.can_fix(t, is_final):
            self.last_fault.fixed += 1

    def can_fix(self, t: float, is_final: Callable[[Recovery, int, float], bool]) -> bool:
        """Return whether `fix_times` would fix a further layer at time t."""
        fault = self.last_fault
        return (k := fault.fixed) < self.layers and fault.since[k] is not None and is_final(fault, k + 1, t)

    def ignores(self, wrong: Sequence[int]) -> bool:
        """Return whether `note` would change nothing for this sample, as for most samples."""
        if self._repeated == (wrong, self.last_fault.fixed):
            return True
        return self.last.after is not None and not any(wrong) and self.relapses.current is None

    def note(self, t: float, wrong: Sequence[int], counts: Sequence[int]) -> None:
        """Update the latest episode with a sample: the wrong variables by layer, and the messages sent so far by kind."""
        recovery, fault = self.all[-1], self.last_fault
        if self._repeated == (wrong, fault.fixed):
            return  # Most samples repeat the previous sample.
        self._repeated = (wrong, fault.fixed) if recovery is fault and t > fault.changed_s else None
        if recovery.after is not None and not any(wrong) and self.relapses.current is None:
            return
        is_spreading = recovery is not fault and (recovery.end is None or t - recovery.end < self._round_s)
        # A change of subscriptions that is still spreading explains the errors of the layers that it can disturb.
        unexplained = wrong[: self._independent] if is_spreading else wrong
        if any(unexplained):
            if any(unexplained[fault.fixed :]):
                recovery = self._reopen()
            if fault.after is not None and t - self._correct_since(t) >= _GAP_S:
                fault.relapsed_s = t
        if fault.fixed:
            relapsed = [k for k, count in enumerate(unexplained[: fault.fixed]) if count]
            self.relapses.note(t, fault.t, relapsed, wrong)
        if recovery is fault or is_spreading:
            recovery._note(t, wrong, counts)

    def _correct_since(self, t: float) -> float:
        """Return when the last fault's errors and its relapses had ended, or t if they have not."""
        ends = [self.last_fault.end, self.relapses.all[-1].end if self.relapses.all else 0.0]
        return max(t if end is None else end for end in ends)

    def _reopen(self) -> Recovery:
        """Make the episodes after the last fault join its episode, and return that episode."""
        fault = self.last_fault
        while self.last is not fault:
            subscription = self.all.pop()
            fault._join(subscription.t, subscription.caused_by)
            fault._join(subscription.joined_s, subscription.joined)
        return fault

    def as_plain(self) -> list[list[Any]]:
        """Return the episodes as plain data, for snapshots."""
        return [list(vars(recovery).values()) for recovery in self.all]

    def fill(self, saved: Sequence[Sequence[Any]]) -> None:
        """Replace the episodes with those that `as_plain` saved."""
        self.all = deque(Recovery(*map(copy, fields)) for fields in saved)
        self.last_fault, self._repeated = self.of_faults[-1], None


def rounds(seconds: float | None, round_s: float) -> int | None:
    """Convert seconds to rounds of length `round_s`, rounded up. None stays None."""
    return None if seconds is None else ceil(round(seconds / round_s, 9))
