"""Decides which episodes make up a run's last fault, and so gives its time to heal and the deliveries that it cost.

The time to heal counts from the last command that did harm, which may be a repair. Later commands leave it alone:

- A command after which no layer is wrong is harmless.
- The commands in `_INDIRECT` change no variable and no link, so the judges cannot see whether they did harm. If such a
  command interrupts a recovery, that recovery goes on. If chance or a subscription may have caused the errors after it,
  the longer of the two recoveries counts. A move is like them, unless it visibly disturbs a network that has recovered.

The misses are the sum of the `charges` of the fault, its repair and those later commands, because a loss burst can
destroy publications without making a variable wrong.

A run whose faults go on until its last instant has neither a time to heal nor such misses.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from engine.commands.registry import COMMANDS
from engine.run.records.recoveries import Recovery

_INDIRECT = frozenset(command.name() for command in COMMANDS if command.is_indirect)


class Healing(NamedTuple):
    """The last fault of a run, or else its start-up.

    `recovery` has the times to heal. `episodes` are the episodes whose misses count, in order. The last of them is the
    latest fault of any kind, which decides whether the times are final. `is_cut_off`: the faults have not ended.
    """

    recovery: Recovery
    episodes: Sequence[Recovery]
    is_cut_off: bool = False

    def cut_off(self) -> Healing:
        """Return the healing of a run whose faults have not ended, in which no layer has a time."""
        return Healing(replace(self.recovery, since=[None] * len(self.recovery.since)), self.episodes, True)


def healing_of(episodes: Sequence[Recovery]) -> Healing:
    """Return the healing after these episodes of the start-up and the faults."""
    current, rival, first = episodes[0], None, 0  # `rival`: an earlier recovery, if `current` may be harmless
    included_s = current.t  # the time of the latest episode that `current` includes
    for k, (previous, episode) in enumerate(pairwise(episodes), 1):
        is_indirect, is_correct = _is_indirect(episode, previous), episode.end == episode.t
        ends_current = episode.undoes_s == current.t
        if current.kind == "start":
            current, first = episode, k
        elif (
            is_correct and previous.end is not None and not (ends_current and episode.overlaps_s is not None)
        ):
            continue
        elif ends_current:
            current = episode
        elif is_indirect and episode.overlaps_s == included_s and current.end != current.t:
            current = _prolonged(current, episode)
        elif is_indirect and _has_other_cause(episode, previous):
            current, rival = episode, _longer(rival, current)
        else:
            current, rival, first = episode, None, k
        included_s = episode.t
    return Healing(_longer(rival, current), _since_fault(episodes, first))


def _since_fault(episodes: Sequence[Recovery], first: int) -> Sequence[Recovery]:
    """Return the episodes from index `first` on, preceded by those since the faults that they undo."""
    begin_s = episodes[first].t
    for k in reversed(range(len(episodes))):
        if episodes[k].t < begin_s:
            return episodes[k + 1 :]
        begin_s = min(begin_s, episodes[k].outage_s)
    return episodes


def _is_indirect(episode: Recovery, previous: Recovery) -> bool:
    """Return whether the judges cannot see if an episode's commands did harm. A small move may only change a position."""
    is_unclear = episode.began_correct or previous.end is None
    return episode.only_faults_of(_INDIRECT | {"move-node"} if is_unclear else _INDIRECT)


def _has_other_cause(episode: Recovery, previous: Recovery) -> bool:
    """Return whether chance, a subscription or errors that were already there may explain an episode's errors."""
    return (previous.by_chance and episode.by_chance) or bool(episode.joined) or not episode.began_correct


def _prolonged(recovery: Recovery, later: Recovery) -> Recovery:
    """Return a recovery with the errors of the later episode that interrupted it."""
    since = [
        before if k < recovery.fixed or (before is not None and after == later.t) else after
        for k, (before, after) in enumerate(zip(recovery.since, later.since, strict=True))
    ]
    return replace(recovery, since=since)


def _longer(earlier: Recovery | None, later: Recovery) -> Recovery:
    """Return the recovery that took longer. An earlier recovery without an end was only interrupted."""
    if earlier is None or earlier.end is None or later.end is None:
        return later
    return earlier if earlier.end - earlier.t >= later.end - later.t else later
