"""Reads K7 connectivity traces, which the 6TiSCH Simulator and TSCH-Sim replay. Source: github.com/keomabrun/k7.

A line of JSON describes the experiment. CSV rows follow, each with the delivery ratio of one direction on one channel.

The nodes of a testbed take turns: one node sends a burst of frames, and every node that received any of them reports a
row. A receiver without a row for a burst therefore received nothing, while a sender without any row keeps its links.
The first round of bursts is the network at second 0, because the links existed before their turn came.

Some files also have rows that were filled in afterwards, at the time of a burst on another channel: rows without a
channel, and rows with a ratio of 0. They do not show that the sender sent anything on the chosen channel. A row without a
channel, or in a burst that nobody heard, therefore affects only its own direction.
"""

import csv
from collections.abc import Iterator
from functools import cache
from itertools import islice
from operator import attrgetter
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.json_reader import parse_json
from engine.documents.limits import MAX_TRACE_S
from engine.networks.formats.cells import is_number
from engine.networks.formats.clock_changes import clock_notes
from engine.networks.formats.dates import cause_of_refusal, date_in
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.moments import Moments
from engine.networks.formats.notes import Note
from engine.networks.formats.traces.k7_bursts import Measurement, record
from engine.networks.formats.traces.recording import Recording

MOST_LINES, MOST_FIELDS, MOST_ROWS = 1_000_000, 10_000_000, 300_000
"""Limits for a file's lines and fields, and for the rows of one channel. Short rows cost more than their bytes suggest."""

_NEEDED = ("datetime", "src", "dst", "pdr")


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
    rows = [row for row in _rows(content) if _is_on(row, channel) and _has_ends(row)]
    return _measurements(content, rows, [])


def _is_on(row: _Row, channel: int | None) -> bool:
    """Return whether the row belongs to this channel, or has no channel."""
    return not row.channels or channel in row.channels


def _has_ends(row: _Row) -> bool:
    """Return whether the row has two different nodes. A row without a sender or a receiver sums up several links."""
    return bool(row.source and row.target) and row.source != row.target


def _too_many(content: Content, what: str, count: int, most: int) -> ScenarioError:
    allowed = f"at most {most:,}; cut the trace to a shorter period"
    return ScenarioError(content.name, f"{count:,} {what}", allowed, f"too many {what}")


def _rows(content: Content) -> Iterator[_Row]:
    """Yield the rows of all channels. Raises ScenarioError."""
    lines = _csv_lines(content)
    lines_above = content.text.count("\n") + 1 - len(lines)
    reader = csv.reader(lines)
    try:
        non_empty_rows = (cells for cells in reader if "".join(cells).strip())
        header = _Header(content.name, next(non_empty_rows, []), lines_above + 1)
        for cells in non_empty_rows:
            yield header.row(cells, lines_above + reader.line_num)
    except csv.Error as error:
        where = f"{content.name}, line {lines_above + reader.line_num}"
        raise ScenarioError(where, str(error)[:60], "fields between commas", "not CSV") from None


def _csv_lines(content: Content) -> list[str]:
    """Return the lines after the line of JSON. Raises ScenarioError if the file is too large or that line is broken."""
    for what, sign, most in (("lines", "\n", MOST_LINES), ("fields", ",", MOST_FIELDS)):
        if (count := content.text.count(sign)) > most:
            raise _too_many(content, what, count, most)
    lines = content.text.lstrip().split("\n")
    if lines[0].startswith("{"):  # nothing in this line is needed, but damage shows that the file is broken
        parse_json(lines.pop(0), content.name)
    return lines


class _Header:
    """The columns of a trace, by which its rows are read. Raises ScenarioError if a required column is missing."""

    def __init__(self, file: str, cells: list[str], line: int) -> None:
        self.file = file
        self.names = names = [cell.strip().lower() for cell in cells]
        if missing := [name for name in _NEEDED if name not in names]:
            allowed = f"the columns {', '.join(_NEEDED)}"
            raise ScenarioError(
                f"{file}, line {line}", ",".join(names)[:60], allowed, f"no column {missing[0]}"
            )
        self.needed = tuple(map(names.index, _NEEDED))
        self.channel = next((k for k, name in enumerate(names) if name in ("channel", "channels")), None)
        self.rssi = names.index("mean_rssi") if "mean_rssi" in names else None
        self.least_fields = 1 + max(*self.needed, self.channel or 0, self.rssi or 0)
        self.channels_of = cache(_channels)

    def row(self, cells: list[str], line: int) -> _Row:
        """Return the cells that are read. Raises ScenarioError for a wrong number of fields or an invalid channel."""
        if not self.least_fields <= len(cells) <= len(self.names):
            allowed = f"{len(self.names)} fields: {', '.join(self.names)[:200]}"
            problem = "too few fields" if len(cells) < self.least_fields else "too many fields"
            raise ScenarioError(f"{self.file}, line {line}", ",".join(cells)[:60], allowed, problem)
        channel = "" if self.channel is None else cells[self.channel]
        if (channels := self.channels_of(channel)) is None:
            allowed = "a whole number such as 26, or nothing"
            raise ScenarioError(f"{self.file}, line {line}", channel[:60], allowed, "not a channel")
        # These are the column indices of `datetime`, `src`, `dst` and `pdr`.
        when, source, target, ratio = self.needed
        rssi = "" if self.rssi is None else cells[self.rssi]
        return _Row(
            line, channels, cells[when], cells[source].strip(), cells[target].strip(), cells[ratio], rssi
        )


def _channels(cell: str) -> tuple[int, ...] | None:
    """Return the channels in a cell such as `11`, `11.0` or `[11;12]`, or None if the cell is invalid."""
    words = [
        word.removesuffix(".0") for word in cell.strip(" []").replace(";", " ").replace(",", " ").split()
    ]
    is_whole = all(word.isascii() and word.isdigit() and len(word) < 6 for word in words)
    return tuple(map(int, words)) if is_whole else None


def _measurements(content: Content, rows: list[_Row], notes: list[str]) -> list[Measurement]:
    """Parse the rows, and sort them by their time since the earliest row. Raises ScenarioError."""
    parsed = []
    for row in rows:
        where, ratio, rssi = f"{content.name}, line {row.line}", row.ratio.strip(), row.rssi.strip()
        if (t := date_in(row.datetime.strip())) is None:
            allowed = "a date and a time such as 2018-01-11T16:32:22"
            raise ScenarioError(
                where, row.datetime[:60], allowed, f"not a time{cause_of_refusal(row.datetime.strip())}"
            )
        if not is_number(ratio) or not 0 <= float(ratio) <= 1:
            raise ScenarioError(where, ratio[:60], "a pdr from 0 to 1", "not a delivery ratio")
        ends = (_node(row.source), _node(row.target))
        dbm = float(rssi) if is_number(rssi) else None
        parsed.append(Measurement(t, *ends, abs(float(ratio)), dbm, bool(row.channels)))
    cells = [row.datetime.strip() for row in rows]
    moments = Moments(content.name, [row.line for row in rows], cells, [m.t for m in parsed])
    notes += clock_notes(moments, [(row.source, row.target) for row in rows])
    first = min(moments.seconds, default=0.0)
    moments._replace(seconds=[t - first for t in moments.seconds]).check_range(MAX_TRACE_S)
    return [m._replace(t=round(m.t - first, 6)) for m in sorted(parsed, key=attrgetter("t"))]


def _node(cell: str) -> str:
    """Return the id in a cell. pandas writes the id 3 as `3.0` if a column has empty cells."""
    return cell[:-2] if cell.endswith(".0") and cell[:-2].isdigit() else cell


def _read(content: Content) -> NetworkFile:
    """Read the chosen channel of a K7 trace, by default the highest. Raises ScenarioError."""
    channels = channels_in(content)
    channel = max(channels, default=None) if content.channel is None else content.channel
    if channels and channel not in channels:
        allowed = ", ".join(map(str, channels[:40]))
        raise ScenarioError("channel", channel, allowed, f"{content.name} has no rows for this channel")
    channel_rows = (row for row in _rows(content) if _is_on(row, channel))
    rows = list(islice(channel_rows, MOST_ROWS))
    # Rows beyond the limit are only counted, for the error message.
    if excess := sum(1 for _ in channel_rows):
        raise _too_many(content, "rows of one channel", len(rows) + excess, MOST_ROWS)
    recording = Recording(content.name)
    draft = recording.draft
    measured = _measurements(content, list(filter(_has_ends, rows)), draft.notes)
    # The rows are reversed, so that each node keeps the line of its first mention.
    first_line_of = {
        _node(end): row.line for row in reversed(rows) if _has_ends(row) for end in (row.source, row.target)
    }
    for node in sorted(first_line_of, key=lambda node: (len(node), node)):  # 2 comes before 10
        draft.node(node, f"{content.name}, line {first_line_of[node]}")
    if len(channels) > 1 and content.channel is None:
        note = (
            f"the trace has {len(channels)} channels from {channels[0]} to {channels[-1]}; "
            "the highest was read, and --channel chooses another"
        )
        draft.notes.append(Note.of("other-channel", note))
    draft.without_end = len(rows) - len(measured)
    record(measured, recording)
    channel_text = f", channel {channel}" if channels else ""
    return recording.finish("k7", f"read as a K7 trace{channel_text}: {len(measured):,} rows")


K7 = Format("k7", "K7 connectivity trace", attrgetter("is_k7"), _read, None, (".k7",))
