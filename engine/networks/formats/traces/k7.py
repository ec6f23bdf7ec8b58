"""K7 connectivity traces, which the 6TiSCH Simulator and TSCH-Sim replay. Source: github.com/keomabrun/k7.

A line of JSON describes the experiment. CSV rows follow, each with the delivery ratio of one direction on one channel.

The nodes of a testbed take turns: one node sends a burst of frames, and every node that received any of them reports a
row. A receiver without a row for a burst therefore received nothing, while a sender without any row keeps its links.
The first round of bursts is the network at second 0, because the links existed before their turn came.

Some files also have rows that were filled in afterwards, at the time of a burst on another channel: rows without a
channel, and rows with a ratio of 0. They do not show that the sender sent anything on the chosen channel. A row without a
channel, or in a burst that nobody heard, therefore affects only its own direction.
"""

import csv
import math
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from itertools import groupby, islice
from operator import attrgetter
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.json_reader import parse_json
from engine.documents.wording import listed
from engine.networks.formats.cells import is_number
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.times import date_in
from engine.networks.formats.traces.recording import Recording

BURST_S = 60.0
"""The rows of one burst are at most this far apart. Receivers stamp their rows themselves, some seconds apart."""
DEAF_ROUNDS = 3
"""A node that receives nothing for so many of the last rounds has probably stopped reporting."""
MOST_LINES, MOST_FIELDS, MOST_ROWS = 1_000_000, 10_000_000, 300_000
"""Of a file, and rows of the channel that is read. Short rows cost far more time and memory than their bytes suggest."""

_NEEDED = ("datetime", "src", "dst", "pdr")


class Measurement(NamedTuple):
    """One row. `t` counts seconds from the earliest row of the channel; `rssi` is in dBm, or None if it is not given."""

    t: float
    source: str
    target: str
    ratio: float
    rssi: float | None
    has_channel: bool = True


class _Row(NamedTuple):
    """The cells of a row that are read. `channels` is empty where the channel is unknown."""

    line: int
    channels: tuple[int, ...]
    datetime: str
    source: str
    target: str
    ratio: str
    rssi: str


def channels_in(content: Content) -> list[int]:
    """The channels that have rows, in ascending order. Raises ScenarioError."""
    return sorted({channel for row in _rows(content) for channel in row.channels})


def measurements(content: Content, channel: int | None) -> list[Measurement]:
    """The rows of a channel and those of an unknown channel, in the order of time. Raises ScenarioError."""
    return _measurements(content, [row for row in _rows(content) if _is_on(row, channel) and _has_ends(row)])


def _is_on(row: _Row, channel: int | None) -> bool:
    return not row.channels or channel in row.channels


def _has_ends(row: _Row) -> bool:
    """A row without a sender or a receiver sums up several links."""
    return bool(row.source and row.target) and row.source != row.target


def _too_many(content: Content, what: str, count: int, most: int) -> ScenarioError:
    allowed = f"at most {most:,}; cut the trace to a shorter period"
    return ScenarioError(content.name, f"{count:,} {what}", allowed, f"too many {what}")


def _rows(content: Content) -> Iterator[_Row]:
    for what, sign, most in (("lines", "\n", MOST_LINES), ("fields", ",", MOST_FIELDS)):
        if (count := content.text.count(sign)) > most:
            raise _too_many(content, what, count, most)
    lines = content.text.lstrip().split("\n")
    if lines[0].startswith("{"):  # nothing in this line is needed, but damage shows that the file is broken
        parse_json(lines.pop(0), content.name)
    skipped = content.text.count("\n") + 1 - len(lines)
    reader = csv.reader(lines)
    channels_of = cache(_channels)
    try:
        filled = (cells for cells in reader if "".join(cells).strip())
        titles = [title.strip().lower() for title in next(filled, [])]
        if missing := [title for title in _NEEDED if title not in titles]:
            where, allowed = f"{content.name}, line {skipped + 1}", f"the columns {', '.join(_NEEDED)}"
            raise ScenarioError(where, ",".join(titles)[:60], allowed, f"no column {missing[0]}")
        when, source, target, ratio = map(titles.index, _NEEDED)
        channel = next((k for k, title in enumerate(titles) if title in ("channel", "channels")), None)
        rssi = titles.index("mean_rssi") if "mean_rssi" in titles else None
        least = 1 + max(when, source, target, ratio, channel or 0, rssi or 0)
        for cells in filled:
            line = skipped + reader.line_num
            if not least <= len(cells) <= len(titles):
                allowed = f"{len(titles)} fields: {', '.join(titles)[:200]}"
                problem = "too few fields" if len(cells) < least else "too many fields"
                raise ScenarioError(f"{content.name}, line {line}", ",".join(cells)[:60], allowed, problem)
            channels = () if channel is None else channels_of(cells[channel])
            if channels is None:
                where, allowed = f"{content.name}, line {line}", "a whole number such as 26, or nothing"
                raise ScenarioError(where, cells[channel or 0][:60], allowed, "not a channel")
            ends = cells[source].strip(), cells[target].strip()
            yield _Row(line, channels, cells[when], *ends, cells[ratio], "" if rssi is None else cells[rssi])
    except csv.Error as error:
        where = f"{content.name}, line {skipped + reader.line_num}"
        raise ScenarioError(where, str(error)[:60], "fields between commas", "not CSV") from None


def _channels(cell: str) -> tuple[int, ...] | None:
    """Early versions of the format write `[11]` or `[11;12]`, and pandas writes `11.0`. None: these are no channels."""
    words = [
        word.removesuffix(".0") for word in cell.strip(" []").replace(";", " ").replace(",", " ").split()
    ]
    is_whole = all(word.isascii() and word.isdigit() and len(word) < 6 for word in words)
    return tuple(map(int, words)) if is_whole else None


def _measurements(content: Content, rows: list[_Row]) -> list[Measurement]:
    found = []
    for row in rows:
        where, ratio, rssi = f"{content.name}, line {row.line}", row.ratio.strip(), row.rssi.strip()
        if (t := date_in(row.datetime.strip())) is None:
            allowed = "a date and a time such as 2018-01-11T16:32:22"
            raise ScenarioError(where, row.datetime[:60], allowed, "not a time")
        if not is_number(ratio) or not 0 <= float(ratio) <= 1:
            raise ScenarioError(where, ratio[:60], "a pdr from 0 to 1", "not a delivery ratio")
        ends = (_node(row.source), _node(row.target))
        dbm = float(rssi) if is_number(rssi) else None
        found.append(Measurement(t, *ends, abs(float(ratio)), dbm, bool(row.channels)))
    found.sort(key=attrgetter("t"))
    return [m._replace(t=round(m.t - found[0].t, 6)) for m in found]


def _node(cell: str) -> str:
    """pandas writes the id 3 as `3.0` if a column has empty cells."""
    return cell[:-2] if cell.endswith(".0") and cell[:-2].isdigit() else cell


def _bursts(measured: list[Measurement]) -> list[list[Measurement]]:
    """The rows of each burst, in the order of time. A burst ends after `BURST_S`, or when a receiver reports again."""
    by_sender = defaultdict(list)
    for m in measured:
        by_sender[m.source].append(m)
    bursts: list[list[Measurement]] = []
    for rows in by_sender.values():
        start, heard = -math.inf, set[str]()
        for t, group in groupby(rows, key=attrgetter("t")):
            now = list(group)
            receivers = {m.target for m in now}
            if t - start > BURST_S or heard & receivers:
                start, heard = t, set()
                bursts.append([])
            heard |= receivers
            bursts[-1] += now
    return sorted(bursts, key=lambda burst: burst[0].t)


def _is_heard(burst: list[Measurement]) -> bool:
    return any(m.ratio for m in burst)


def _second_round_s(bursts: list[list[Measurement]]) -> float:
    """When a sender is first heard in a second burst, or a direction first has a second row."""
    senders, directions = set[str](), set[tuple[str, str]]()
    for burst in bursts:
        sender = {burst[0].source} if _is_heard(burst) else set()
        measured = {(m.source, m.target) for m in burst}
        if sender & senders or measured & directions:
            return burst[0].t
        senders |= sender
        directions |= measured
    return math.inf


def record(measured: list[Measurement], recording: Recording) -> None:
    """Note the changes that these rows mean. They are in the order of time, and their nodes are in the recording."""
    has_channels = any(m.has_channel for m in measured)
    all_bursts = _bursts([m for m in measured if m.has_channel == has_channels])
    second_round_s = _second_round_s(all_bursts)
    bursts = list(filter(_is_heard, all_bursts))
    recording.draft.notes += _deaf_note(bursts, recording.draft.ids)
    single_rows = [m for m in measured if m.has_channel != has_channels]
    single_rows += [m for burst in all_bursts if not _is_heard(burst) for m in burst]
    first_round = {(m.source, m.target): m.t for burst in bursts for m in burst if m.t < second_round_s}
    end_s = max(first_round.values(), default=0.0)

    def in_run(t: float) -> float:
        return t if t >= second_round_s else 0.0

    # By sender: the receivers that hear it, and until when a burst without their row does not contradict that.
    receivers: defaultdict[str, dict[str, float]] = defaultdict(dict)
    changes = []
    groups = [([m], False) for m in single_rows] + [(burst, True) for burst in bursts]
    for rows, is_burst in sorted(groups, key=lambda group: group[0][0].t):
        first, hearing = rows[0], receivers[rows[0].source]
        if is_burst:
            gone = {target for target, until_s in hearing.items() if until_s < first.t}
            gone -= {m.target for m in rows}
            changes += [(in_run(first.t), first.source, target, 0.0) for target in sorted(gone)]
            changes += [(in_run(m.t), m.source, m.target, m.ratio) for m in rows]
            for target in gone:
                del hearing[target]
        else:
            is_start = first.t <= first_round.get((first.source, first.target), end_s)
            changes.append((0.0 if is_start else first.t, first.source, first.target, first.ratio))
        for m in rows:
            if m.ratio:
                hearing[m.target] = -math.inf if is_burst else m.t + BURST_S
            else:
                hearing.pop(m.target, None)
    if missing := len(changes) - len(measured):
        recording.draft.notes.append(
            f"missing rows that count as a ratio of 0, because other nodes heard the sender: {missing:,}; "
            "if the file lists only changes, see K7 traces in the manual"
        )
    for change in sorted(changes, key=lambda change: change[0]):
        recording.set_ratio(*change)


def _deaf_note(bursts: list[list[Measurement]], nodes: list[str]) -> list[str]:
    """Names the nodes that are still heard, but no longer report anything. Their links look like one-way links."""
    last_report = {m.target: burst[0].t for burst in bursts for m in burst}
    unanswered: dict[str, int] = defaultdict(int)
    for first, *_ in bursts:
        unanswered[first.source] += first.t > last_report.get(first.source, math.inf)
    deaf = [node for node in nodes if unanswered[node] > DEAF_ROUNDS]
    if not deaf:
        return []
    return [f"nodes that stop receiving but are still heard, so their links work one way: {listed(deaf)}"]


def _read(content: Content) -> NetworkFile:
    channels = channels_in(content)
    channel = max(channels, default=None) if content.channel is None else content.channel
    if channels and channel not in channels:
        allowed = ", ".join(map(str, channels[:40]))
        raise ScenarioError("channel", channel, allowed, f"{content.name} has no rows for this channel")
    chosen = (row for row in _rows(content) if _is_on(row, channel))
    rows = list(islice(chosen, MOST_ROWS))
    if more := sum(1 for _ in chosen):
        raise _too_many(content, "rows of one channel", len(rows) + more, MOST_ROWS)
    measured = _measurements(content, list(filter(_has_ends, rows)))
    recording = Recording(content.name)
    draft = recording.draft
    lines = {
        _node(end): row.line for row in reversed(rows) if _has_ends(row) for end in (row.source, row.target)
    }
    for node in sorted(lines, key=lambda node: (len(node), node)):  # 2 comes before 10
        draft.node(node, f"{content.name}, line {lines[node]}")
    if len(channels) > 1 and content.channel is None:
        draft.notes.append(
            f"the trace has {len(channels)} channels from {channels[0]} to {channels[-1]}; "
            "the highest was read, and --channel chooses another"
        )
    draft.without_end = len(rows) - len(measured)
    record(measured, recording)
    which = f", channel {channel}" if channels else ""
    return recording.finish("k7", f"read as a K7 trace{which}: {len(measured):,} rows")


K7 = Format("k7", "K7 connectivity trace", attrgetter("is_k7"), _read, None, (".k7",))
