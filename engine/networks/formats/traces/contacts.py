"""Reads contact traces from tables, with a row for each sighting (`time a b`) or each contact (`a b start end`).

SocioPatterns publishes the first shape, and the Haggle project the second. Without a header, both look like an edge list
with weights, so these formats fit only if the values give evidence of times.
"""

from collections import defaultdict
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import chain, compress, pairwise
from math import inf
from statistics import fmean

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_TRACE_S
from engine.networks.explicit import SIGNALS
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.left_out import other_ratios, with_rivals
from engine.networks.formats.notes import Note
from engine.networks.formats.parsed_table import (
    Row,
    Table,
    cells_of,
    level_in,
    notes_on_ends,
    roles_at,
    series_in,
)
from engine.networks.formats.ratio_columns import MEASURES
from engine.networks.formats.ratio_notes import notes_on_measures
from engine.networks.formats.ratios import (
    channel_columns,
    on_channel,
    ratios_in,
    uncounted_lines,
)
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.times import durations_in, moments_in, title_with_unit
from engine.networks.formats.titles import (
    meaning_of,
    word_and_unit,
)
from engine.networks.formats.traces.contact_columns import (
    INTERVAL,
    SIGHTING,
    columns_to_read,
    fitting_formats,
    with_states,
)
from engine.networks.formats.traces.k7_bursts import Measurement, record
from engine.networks.formats.traces.recording import Contact, Recording
from engine.networks.formats.unit_names import SECONDS, unit_in

SHORTEST_S = 1.0
"""The length of a contact whose file gives it none."""

Columns = dict[str, int]
_Change = tuple[float, str, str, float]  # from this time on, the source reaches the target with this ratio
_OF_K7 = {"datetime", "src", "dst", "meanrssi", "pdr"}  # as a spreadsheet may save them, in any dialect
_EXTENSIONS = (".csv", ".tsv", ".xlsx")


def contact_readings(content: Content) -> list[Reading]:
    """Return the interpretations of a table as a contact trace, each followed by alternatives that use other columns.

    The alternatives take delivery ratios, states or durations from columns that the first interpretation ignores.
    """
    table, readings = table_of(content), []
    fit = Fit.BY_HEADER if table.titles or content.columns else Fit.BY_VALUES
    for format_name, used in fitting_formats(content).items():
        reading, measures = Reading(format_name, fit), with_states(table, used)
        rivals = [] if content.columns else with_rivals(table, reading, used, measures)[1:]
        if measures != used:  # only a further column with two values may still switch the links
            states = ((r, r.columns.index("state")) for r in rivals if "state" in r.columns)
            rivals = [r for r, k in states if k not in measures.values() and len(set(table.column(k))) == 2]
        readings += [
            reading,
            *([] if content.columns else other_ratios(table, reading, used, measures)),
            *rivals,
        ]
    return readings


class _Rows:
    """The rows of a table, with their ends as the nodes of a recording. Raises ScenarioError."""

    def __init__(self, content: Content, roles: Columns) -> None:
        """Parse the chosen channel of a contact table, find its columns for these `roles`, and register its nodes."""
        self.table = table = on_channel(table_of(content), content.channel)
        self.columns = columns_to_read(content, table, roles)
        if self.has_ratios and _has_several_channels(table):
            allowed = "--channel with the number of a channel"
            raise table.error(None, allowed, "delivery ratios of several channels")
        self.recording = Recording(table.name)
        self.recording.draft.notes += table.notes + notes_on_measures(table, self.columns)
        # Rows whose frame counts give no delivery ratio say nothing about their link.
        if lines := uncounted_lines(table, self.columns):
            self.table = replace(table, rows=[row for row in table.rows if row.line not in lines])
        self.ends = self._add_nodes()

    def _add_nodes(self) -> list[tuple[str, str]]:
        """Add the nodes to the recording, and return the source and the target of each row."""
        table, draft = self.table, self.recording.draft
        rows = [table.cells(row, self.columns) for row in table.rows]
        if not rows:
            raise ScenarioError(table.name, "0 rows", "at least one contact", "no contacts")
        pairs = [(cells["source"], cells["target"]) for cells in rows]
        draft.notes += notes_on_ends(table, pairs)
        ids = table.ids(chain.from_iterable(pairs), draft.notes)
        return [
            (draft.named(ids[a], where), draft.named(ids[b], where))
            for (a, b), where in zip(pairs, map(table.where, table.rows), strict=True)
        ]

    @property
    def has_ratios(self) -> bool:
        """Whether a column gives the quality of one direction of a link."""
        return not MEASURES.isdisjoint(self.columns)

    def seconds(self, *roles: str) -> list[float]:
        """Return the seconds of all rows in the time columns with these roles, as one list: first role first.

        The columns are parsed together, so that they share second 0. Raises ScenarioError for invalid times or mixed
        units.
        """
        table, notes = self.table, self.recording.draft.notes
        other_titles = [title_with_unit(table, self.columns[role], []) for role in roles[1:]]
        title = title_with_unit(table, self.columns[roles[0]], notes)
        for other_title in other_titles:
            unit = unit_in(other_title)
            if unit and SECONDS.get(unit) != SECONDS.get(unit_in(title) or "s"):
                raise ScenarioError(
                    table.name, other_title, f"the unit of {title}", "times in different units"
                )
        beside = [role for role in self.columns if role in ("date", "state", *MEASURES)]
        # The columns are stacked into one column of times, each beside its row's date, state and ratio.
        rows = [
            Row(row.line, [row.cells[self.columns[name]] for name in (role, *beside)])
            for role in roles
            for row in table.rows
        ]
        columns = {name: k for k, name in enumerate(("time", *beside))}
        stacked = replace(table, rows=rows, titles=[title, *beside])
        moments = moments_in(stacked, columns, self.ends, notes, is_one_log=True)
        moments.check_range(MAX_TRACE_S)
        return list(moments.seconds)

    def ratios(self) -> list[float]:
        """The delivery ratio of each row. It is 1 in a table without such a column, and where it is not reported."""
        ratios = ratios_in(self.table, self.columns)
        if unreported := ratios.count(None):
            self.recording.draft.notes.append(
                f"rows whose delivery ratio is empty count as lossless: {unreported:,}"
            )
        return [1.0 if ratio is None else ratio for ratio in ratios]

    def finish(self, kind: str, what: str) -> NetworkFile:
        """The network of the recording."""
        self.recording.draft.notes += self.table.left_out(self.columns.values())
        if signals := self.table.exactly(SIGNALS, self.columns.values(), is_chosen=False):
            remedy = f"--format edgelist leaves out the times instead, and averages {next(iter(signals))}"
            self.recording.draft.notes.append(
                Note.of("other-reading", f"signals cannot change over time; {remedy}")
            )
        return self.recording.finish(kind, self.table.read_as(what, self.columns))


def _has_several_channels(table: Table) -> bool:
    return any(len(set(table.column(k)) - {""}) > 1 for k in channel_columns(table))


def _read_sightings(content: Content) -> NetworkFile:
    """Read rows of a time and two nodes. A row is a short contact, unless it sets a ratio or a state."""
    rows = _Rows(content, SIGHTING)
    times = rows.seconds("time")
    if rows.has_ratios or ("state" in rows.columns and _are_switches(rows.table, rows.columns["state"])):
        changes = _reported(rows, times)
        # A table with all the column names of a K7 trace follows that format's rules.
        if not content.columns and {word_and_unit(title)[0] for title in rows.table.titles} >= _OF_K7:
            return _as_k7_trace(rows, changes)
        return _as_changes(rows, times, list(changes.values()))
    # Otherwise each row whose ratio is not 0 links its nodes for one sampling period.
    period_s = _period_s(times, rows.ends)
    sightings = compress(zip(times, rows.ends, strict=True), rows.ratios())
    rows.recording.add_contacts(
        [Contact(round(t, 6), round(t + period_s, 6), *ends) for t, ends in sightings]
    )
    return rows.finish("contacts", f"contacts of {period_s:g} s each")


def _reported(rows: _Rows, times: list[float]) -> dict[int, _Change]:
    """Return the change that each row reports, by the row's index.

    An empty ratio changes nothing, unless the row has a state, or is the first sign of its link. It is then lossless.
    """
    ratios: Sequence[float | None] = (
        rows.ratios() if "state" in rows.columns else ratios_in(rows.table, rows.columns)
    )
    changes = {k: (times[k], *rows.ends[k], ratio) for k, ratio in enumerate(ratios) if ratio is not None}
    if unreported := len(ratios) - len(changes):
        note = "rows whose delivery ratio is empty keep the link's last ratio, or else count as lossless"
        rows.recording.draft.notes.append(f"{note}: {unreported:,}")
        measured_since = {(a, b): t for t, a, b, _ in sorted(changes.values(), reverse=True)}
        for k, (t, ends) in enumerate(zip(times, rows.ends, strict=True)):
            # A direction that is never measured follows its reverse.
            since = measured_since.get(ends, -inf if ends[::-1] in measured_since else inf)
            if t < since:
                changes[k] = (t, *ends, 1.0)
    return changes


def _as_k7_trace(rows: _Rows, changes: dict[int, _Change]) -> NetworkFile:
    """Return the network of a K7 trace that a spreadsheet has saved in another dialect."""
    columns, table = channel_columns(rows.table), rows.table
    measurements = (
        Measurement(*change, None, bool(columns and table.rows[k].at(columns[0])))
        for k, change in changes.items()
    )
    record(sorted(measurements), rows.recording)
    return rows.finish("contacts", "the rows of a K7 trace")


def _as_changes(rows: _Rows, times: list[float], changes: list[_Change]) -> NetworkFile:
    """Return the network in which each row sets the ratio or the state of a link until the link's next row."""
    notes = rows.recording.draft.notes
    sent = series_in(rows.table, rows.columns["sent"]) if "sent" in rows.columns else []
    if "sent" not in rows.table.columns and _keeps_growing(sent, times, rows.ends):
        roles = ",".join(roles_at(**{role: k for role, k in rows.columns.items() if role != "date"}))
        allowed = (
            f"the differences between the totals; or --columns={roles} if each row counts its own interval"
        )
        raise rows.table.error(None, allowed, "the counts keep growing, as running totals do")
    # A bare state, such as `up`, applies to both directions of a link.
    if not rows.has_ratios:
        changes = _without_direction(changes)
    elif "state" not in rows.columns:
        changes = _averaged(changes, notes)
    rows.recording.add_ratios(changes)
    if "state" in rows.columns:
        rows.recording.note_first_failures(changes)
    return rows.finish("contacts", f"{'delivery ratios' if rows.has_ratios else 'states of links'} over time")


def _without_direction(changes: list[_Change]) -> list[_Change]:
    """Put the ends of each state in the same order, unless some link has rows for both directions at one time.

    >>> _without_direction([(0, "a", "b", 1), (5, "b", "a", 0)])
    [(0, 'a', 'b', 1), (5, 'a', 'b', 0)]
    """
    moments = {(t, a, b) for t, a, b, _ in changes}
    if any((t, b, a) in moments for t, a, b in moments):
        return changes
    return [(t, min(a, b), max(a, b), ratio) for t, a, b, ratio in changes]


def _averaged(changes: list[_Change], notes: list[str]) -> list[_Change]:
    """Return one change with the mean ratio for each direction and time.

    >>> _averaged([(0, "a", "b", 0.5), (0, "a", "b", 1.0)], [])
    [(0, 'a', 'b', 0.75)]
    """
    moments = defaultdict(list)
    for t, a, b, ratio in changes:
        moments[t, a, b].append(ratio)
    if len(moments) == len(changes):
        return changes
    notes.append("the delivery ratios of several rows for the same direction and time were averaged")
    return [(*moment, round(fmean(ratios), 12)) for moment, ratios in moments.items()]


def _keeps_growing(counts: list[float], times: list[float], ends: list[tuple[str, str]]) -> bool:
    """Return whether the counts of each pair never fall and mostly rise, as running totals do."""
    rows = sorted(zip(ends, times, counts, strict=False))
    steps = [b - a for (pair, _, a), (other, _, b) in pairwise(rows) if pair == other]
    return sum(step > 0 for step in steps) > max(1, len(steps) / 2) and min(steps) >= 0


def _are_switches(table: Table, k: int) -> bool:
    """Return whether the column switches links on and off. A signal strength only says whether a sighting counts."""
    return meaning_of(table.title(k)) == "state" or {*map(level_in, {*cells_of(table, k)})} <= {0, 1, None}


def _period_s(times: list[float], ends: list[tuple[str, str]]) -> float:
    """Return the sampling period of a contact trace, which is how long one sighting links two nodes.

    `times` and `ends` have each row's time and nodes. The period is the shortest interval between two times, unless
    most pairs recur at a regular interval that is at least ten times as long.
    """
    period_s = min((round(b - a, 6) for a, b in pairwise(sorted(set(times)))), default=0) or SHORTEST_S
    sightings = sorted(set(zip(ends, times, strict=True)))
    # These are the intervals between successive sightings of the same pair. Regular gaps are within 10 % of the shortest.
    gaps = sorted(round(b - a, 6) for (pair, a), (other, b) in pairwise(sightings) if pair == other)
    regular = [gap for gap in gaps if 10 * period_s <= gap <= 1.1 * gaps[0]]
    return regular[-1] if len(regular) > max(1, len(gaps) / 2) else period_s


def _read_intervals(content: Content) -> NetworkFile:
    """Read rows of two nodes with a start, and with an end or a duration."""
    rows = _Rows(content, INTERVAL)
    if "duration" in rows.columns:
        times = rows.seconds("start")
        notes = rows.recording.draft.notes
        durations = durations_in(rows.table, rows.columns["duration"], rows.columns["start"], notes)
        times += [round(t + duration, 6) for t, duration in zip(times, durations, strict=True)]
    else:
        times = rows.seconds("start", "end")
    # `times` has the starts of all rows, followed by their ends. A contact without a length lasts SHORTEST_S.
    contacts = []
    for k, (row, nodes, ratio) in enumerate(zip(rows.table.rows, rows.ends, rows.ratios(), strict=True)):
        start, end = times[k], times[len(rows.ends) + k]
        if end < start:
            allowed = "an end at or after the start; or --columns with duration instead of end"
            raise rows.table.error(row, allowed, "a contact ends before it starts")
        contacts.append(Contact(start, end if end > start else start + SHORTEST_S, *nodes, ratio))
    rows.recording.add_contacts(contacts, directed=rows.has_ratios)
    return rows.finish("contact-intervals", "contact intervals")


def _format(name: str, title: str, read: Callable[[Content], NetworkFile]) -> Format:
    return Format(
        name, title, lambda content: name in fitting_formats(content), read, None, _EXTENSIONS, True
    )


CONTACTS = (
    _format("contacts", "contacts (time, a, b)", _read_sightings),
    _format("contact-intervals", "contact intervals (a, b, start, end)", _read_intervals),
)
