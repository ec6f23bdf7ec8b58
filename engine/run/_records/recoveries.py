"""Divides a run into episodes, and records how long the layers take to become legitimate in each, and at what cost.

The report, the metrics, the comparison and the web UI all read this list, and derive no times of their own from samples.

- Power-on opens the first episode. Each fault opens a new episode, and so ends an unfinished episode. A *fault* is any
  command that may make variables wrong, except a change of subscriptions. Commands of one moment share an episode.
- A change of subscriptions joins the latest episode while that episode is open, because the judges cannot tell whose
  errors they see. An episode is open until all layers are legitimate, and after a fault for at least a round, because a
  fault may take that long to show. That round begins when no effect is pending any more, such as a postponed timer.
  Otherwise the change opens an episode of its own, which leaves the fault's times alone.
- A layer has recovered when it is legitimate and stays so. Errors that no subscription explains therefore reopen the
  episode of the last fault, and the episodes of subscriptions since then join it.

Times are those of the samples.
"""

from collections import deque
from collections.abc import Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field
from math import ceil, inf
from typing import Any, Literal

from engine.core.declare import ProtocolSpec
from engine.run._records.deliveries import Publication, made_between

KEPT = 1_000
"""How many episodes are remembered: the latest episodes, and always the episode of the last fault."""
_SUBSCRIPTIONS = frozenset(("subscribe", "unsubscribe"))
RELAPSE_S = 10.0
"""Errors count as a relapse if all layers were legitimate for this long. One fault can cause errors with shorter gaps."""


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

    @property
    def changed_s(self) -> float:
        """The time of the episode's latest command."""
        return max(self.t, self.joined_s)

    @property
    def end(self) -> float | None:
        """When all judged layers had become legitimate; None: they are not, or none is judged."""
        times = [t for t in self.since if t is not None]
        return max(times, default=None) if len(times) == len(self.since) else None

    def is_judged(self, spec: ProtocolSpec) -> bool:
        """Return whether the judges are running and cover the whole protocol, so that `end` is the end of its recovery."""
        return bool(self.since) and spec.is_wholly_judged

    def healed_s(self, spec: ProtocolSpec) -> float | None:
        """Return the seconds from the fault to `end`, or None if the run has not recovered or that is unknown."""
        return self.end - self.t if self.end is not None and self.is_judged(spec) else None

    def publications(
        self, spec: ProtocolSpec, published: Sequence[Publication], following_s: float = inf
    ) -> list[Publication]:
        """Return the publications that were made until the run recovered, or else until the next fault."""
        until_s = self.end if self.end is not None and self.is_judged(spec) else following_s
        return made_between(published, self.t, until_s)

    def seconds(self) -> list[float | None]:
        """Return for each layer the seconds from the fault until it was legitimate, or None if it is not."""
        return [None if t is None else t - self.t for t in self.since]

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

    @property
    def last(self) -> Recovery:
        """The latest episode, of any kind."""
        return self.all[-1]

    @property
    def last_fault(self) -> Recovery:
        """The episode of the last fault, or else the start-up. The healing time of a run refers to it."""
        return next(recovery for recovery in reversed(self.all) if recovery.kind != "subscription")

    def fault(
        self, t: float, do: str, counts: Sequence[int], index: int | None = None, pending_s: float = 0.0
    ) -> None:
        """Record that the command `do`, a fault or a change of subscriptions, took effect at time t.

        `counts` has the messages sent so far, by kind. `index` identifies the command, as in `Run.event`.
        Earlier faults may cause new errors until the time `pending_s`.
        """
        last, is_subscription = self.last, do in _SUBSCRIPTIONS
        if is_subscription and (not t or (last.t < t and self._is_open(last, t, pending_s))):
            last._join(t, {do: 1})
            return
        if last.t < t:
            self.all.append(last := Recovery(t, list(counts), [None] * self.layers))
        if not last.caused_by or not (is_subscription or last.faults):
            last.command = index
        last.caused_by[do] = last.caused_by.get(do, 0) + 1
        if len(self.all) > KEPT:
            # If a subscription is the second entry, the first may be the last fault, which must stay.
            del self.all[self.all[1].kind == "subscription"]
            self.left_out += 1

    def _is_open(self, recovery: Recovery, t: float, pending_s: float) -> bool:
        """Return whether a change of subscriptions at time t joins this episode."""
        may_show = recovery.kind != "subscription" and t < max(recovery.t, pending_s) + self._round_s
        return recovery.end is None or may_show

    def note(self, t: float, wrong: Sequence[int], counts: Sequence[int]) -> None:
        """Update the latest episode with a sample: the wrong variables by layer, and the messages sent so far by kind."""
        recovery = self.last
        if any(wrong):
            if recovery.kind == "subscription" and not self._explains(recovery, t, wrong):
                recovery = self._reopen()
            if recovery.after is not None and t - (recovery.end or 0.0) >= RELAPSE_S:
                recovery.relapsed_s = t
        # The extra sample after a subscription must not find a layer correct earlier than the regular samples would.
        is_extra = recovery.t < t == recovery.joined_s
        # `since[k]` is the time since which layer k has been correct without interruption.
        for k, count in enumerate(wrong):
            if count:
                recovery.since[k] = None
            elif recovery.since[k] is None and not is_extra:
                recovery.since[k] = t
        # `after` keeps the message counts of the first sample since which all layers have been correct.
        if None in recovery.since or not self.layers:
            recovery.after = None
        elif recovery.after is None:
            recovery.after = list(counts)

    def _explains(self, subscription: Recovery, t: float, wrong: Sequence[int]) -> bool:
        """Return whether the errors of a sample at time t can be due to this episode of subscriptions."""
        end = subscription.end
        return not any(wrong[: self._independent]) and (end is None or t - end < self._round_s)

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


def rounds(seconds: float | None, round_s: float) -> int | None:
    """Convert seconds to rounds of length `round_s`, rounded up. None stays None."""
    return None if seconds is None else ceil(round(seconds / round_s, 9))
