"""Turns the rows of a K7 trace into changes of links, by the rules on bursts that the module `k7` explains."""

import math
from collections import defaultdict
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from engine.documents.wording import listed
from engine.networks.formats.traces.recording import Recording

BURST_S = 60.0
"""The rows of one burst are at most this far apart. Receivers stamp their rows themselves, some seconds apart."""
DEAF_ROUNDS = 3
"""A node that receives nothing for so many of the last rounds has probably stopped reporting."""


class Measurement(NamedTuple):
    """One row. `t` counts seconds from the earliest row of the channel; `rssi` is in dBm, or None if it is not given."""

    t: float
    source: str
    target: str
    ratio: float
    rssi: float | None
    has_channel: bool = True


def _bursts(measured: list[Measurement]) -> list[list[Measurement]]:
    """Group the rows of a K7 trace into bursts, in time order. A burst is one sender's turn, with a row for each receiver.

    A burst ends after `BURST_S`, or when a receiver reports again. `measured` must be in time order.
    """
    by_sender = defaultdict(list)
    for row in measured:
        by_sender[row.source].append(row)
    bursts: list[list[Measurement]] = []
    for rows in by_sender.values():
        burst_start, reported = -math.inf, set[str]()
        for t, group in groupby(rows, key=attrgetter("t")):
            simultaneous = list(group)
            receivers = {row.target for row in simultaneous}
            if t - burst_start > BURST_S or reported & receivers:
                burst_start, reported = t, set()
                bursts.append([])
            reported |= receivers
            bursts[-1] += simultaneous
    return sorted(bursts, key=lambda burst: burst[0].t)


def _is_heard(burst: list[Measurement]) -> bool:
    """Return whether any node received a frame of the burst."""
    return any(m.ratio for m in burst)


def _second_round_s(bursts: list[list[Measurement]]) -> float:
    """Return the time when a sender is first heard in a second burst, or a direction first has a second row."""
    earlier_senders, earlier_directions = set[str](), set[tuple[str, str]]()
    for burst in bursts:
        sender = {burst[0].source} if _is_heard(burst) else set()
        burst_directions = {(m.source, m.target) for m in burst}
        if sender & earlier_senders or burst_directions & earlier_directions:
            return burst[0].t
        earlier_senders |= sender
        earlier_directions |= burst_directions
    return math.inf


def record(measured: list[Measurement], recording: Recording) -> None:
    """Add the changes that the rows mean to the recording, which already has their nodes. The rows are in time order."""
    bursts, single_rows, second_round_s = _bursts_and_single_rows(measured)
    recording.draft.notes += _deaf_note(bursts, recording.draft.ids)
    replay = _Replay(bursts, second_round_s)
    # Single rows and bursts are replayed together, in the order of their first rows.
    groups = [([m], False) for m in single_rows] + [(burst, True) for burst in bursts]
    for rows, is_burst in sorted(groups, key=lambda group: group[0][0].t):
        if is_burst:
            replay.add_burst(rows)
        else:
            replay.add_single_row(rows[0])
    # Each row gives one change, so any further changes are the zeros for receivers that lacked a row.
    if missing := len(replay.changes) - len(measured):
        recording.draft.notes.append(
            f"missing rows that count as a ratio of 0, because other nodes heard the sender: {missing:,}; "
            "if the file lists only changes, see K7 traces in the manual"
        )
    for change in sorted(replay.changes, key=lambda change: change[0]):
        recording.set_ratio(*change)


def _bursts_and_single_rows(
    measured: list[Measurement],
) -> tuple[list[list[Measurement]], list[Measurement], float]:
    """Split a K7 trace into the bursts of frames that some node received, and rows that concern only their own link.

    The latter lack a channel, or belong to a burst that nobody received. The third result is the time at which the
    senders begin their second turn.
    """
    has_channels = any(m.has_channel for m in measured)
    bursts = _bursts([m for m in measured if m.has_channel == has_channels])
    single_rows = [m for m in measured if m.has_channel != has_channels]
    single_rows += [m for burst in bursts if not _is_heard(burst) for m in burst]
    return list(filter(_is_heard, bursts)), single_rows, _second_round_s(bursts)


class _Replay:
    """Turns bursts and single rows, given in time order, into `changes`: a time, a sender, a receiver and a ratio."""

    def __init__(self, bursts: list[list[Measurement]], second_round_s: float) -> None:
        self.second_round_s = second_round_s
        self.first_round = {
            (m.source, m.target): m.t for burst in bursts for m in burst if m.t < second_round_s
        }
        self.first_round_end_s = max(self.first_round.values(), default=0.0)
        # By sender: the receivers that hear it, and until when a burst without their row does not contradict that.
        self.receivers: defaultdict[str, dict[str, float]] = defaultdict(dict)
        self.changes: list[tuple[float, str, str, float]] = []

    def add_burst(self, rows: list[Measurement]) -> None:
        """Set the ratio of each row, and a ratio of 0 for each former receiver that has no row."""
        first, known_receivers = rows[0], self.receivers[rows[0].source]
        silent_receivers = {target for target, until_s in known_receivers.items() if until_s < first.t} - {
            row.target for row in rows
        }
        for target in sorted(silent_receivers):
            self.changes.append((self._in_run(first.t), first.source, target, 0.0))
            del known_receivers[target]
        for row in rows:
            self._add(self._in_run(row.t), row, until_s=-math.inf)

    def add_single_row(self, m: Measurement) -> None:
        """Set the ratio of one direction. It applies from second 0 unless the first round measured it earlier."""
        is_start = m.t <= self.first_round.get((m.source, m.target), self.first_round_end_s)
        self._add(0.0 if is_start else m.t, m, until_s=m.t + BURST_S)

    def _in_run(self, t: float) -> float:
        """Return the time in the run, where the whole first round happens at second 0."""
        return t if t >= self.second_round_s else 0.0

    def _add(self, t: float, m: Measurement, until_s: float) -> None:
        """Record the row's ratio from time t on, and update whether its receiver hears its sender."""
        self.changes.append((t, m.source, m.target, m.ratio))
        if m.ratio:
            self.receivers[m.source][m.target] = until_s
        else:
            self.receivers[m.source].pop(m.target, None)


def _deaf_note(bursts: list[list[Measurement]], nodes: list[str]) -> list[str]:
    """Return a note on nodes that are still heard but no longer report, so that their links seem to be one-way."""
    last_report = {m.target: burst[0].t for burst in bursts for m in burst}
    bursts_since_report: dict[str, int] = defaultdict(int)
    # Count the bursts that each node sent after it last reported a reception.
    for first, *_ in bursts:
        bursts_since_report[first.source] += first.t > last_report.get(first.source, math.inf)
    deaf = [node for node in nodes if bursts_since_report[node] > DEAF_ROUNDS]
    if not deaf:
        return []
    return [f"nodes that stop receiving but are still heard, so their links work one way: {listed(deaf)}"]
