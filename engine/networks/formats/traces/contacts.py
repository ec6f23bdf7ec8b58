"""Contact traces as tables: a row for each sighting (`time a b`), or for each contact (`a b start end`).

SocioPatterns publishes the first shape, and the Haggle project the second. Without a header, both look like an edge list
with weights, so these formats fit only if the values give evidence of times.
"""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import replace
from itertools import compress, pairwise
from statistics import fmean

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import FLAGS, STATES, is_name, number_in
from engine.networks.formats.choice import Fit, Reading
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.left_out import other_ratios, with_rivals
from engine.networks.formats.parsed_table import Row, Table, cells_of, level_in, notes_on_ends, series_in
from engine.networks.formats.ratio_notes import notes_on_measures
from engine.networks.formats.ratios import (
    MEASURES,
    channel_columns,
    not_a_ratio,
    on_channel,
    ratios_in,
    uncounted_lines,
    with_measures,
)
from engine.networks.formats.tables.evidence import first_end
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.times import date_column, durations_in, seconds_in, time_column, title_with_unit
from engine.networks.formats.titles import (
    are_paired,
    is_time,
    meaning_of,
    pairs_of,
    sender_first,
    word_and_unit,
)
from engine.networks.formats.traces import k7
from engine.networks.formats.traces.recording import Contact, Recording
from engine.networks.formats.unit_names import SECONDS, unit_in

SHORTEST_S = 1.0
"""The length of a contact whose file gives it none."""

Columns = dict[str, int]
_SIGHTING = {"time": 0, "source": 1, "target": 2}
_INTERVAL = {"source": 0, "target": 1, "start": 2, "end": 3}
_LASTING = {"source": 0, "target": 1, "start": 2, "duration": 3}
_BOUNDS = {
    role: {
        spelling
        for word in words
        for spelling in (word, f"{word}time", f"time{word}", f"t{word}", f"{word}s")
    }
    for role, words in (
        ("start", ("start", "begin", "onset", "up")),
        ("end", ("end", "stop", "terminus", "down")),
        ("duration", ("duration", "dur")),
    )
}
_OF_K7 = {"datetime", "src", "dst", "meanrssi", "pdr"}  # as a spreadsheet may save them, in any dialect
_EXTENSIONS = (".csv", ".tsv", ".xlsx")


def _named(content: Content, table: Table, roles: Columns) -> Columns | None:
    """The columns with these roles according to the user or to the header; None if a role is missing."""
    if content.columns:
        found = table.columns
    else:
        words = [word_and_unit(title)[0] for title in table.titles]
        bare = [word.removesuffix(unit_in(title)) for word, title in zip(words, table.titles, strict=True)]
        found = {
            role: k for role in _BOUNDS for k in range(len(words)) if {words[k], bare[k]} & _BOUNDS[role]
        }
        time = next((k for k, title in enumerate(table.titles) if is_time(title)), time_column(table.titles))
        found |= {} if time is None else {"time": time}
    if "duration" in roles and "time" in found:
        found = {"start": found["time"]} | found
    found = {role: k for role, k in found.items() if role in roles}
    if content.columns:
        return found if len(found) == len(roles) else None
    others = ["" if k in found.values() else title for k, title in enumerate(table.titles)]
    directed = (sender_first(others, ends) for ends in pairwise(range(len(others))))
    paired = ((a, b) for a, b in directed if are_paired((others[a], others[b])))
    found |= dict(
        zip(("source", "target"), next(iter(pairs_of(others)), None) or next(paired, ()), strict=False)
    )
    return found if len(found) == len(roles) else None


def _of_intervals(content: Content, table: Table) -> Columns | None:
    return _named(content, table, _INTERVAL) or _named(content, table, _LASTING)


def _are_ends(table: Table, columns: Columns) -> bool:
    """Whether the two columns of a table without a header name different nodes in every row."""
    a, b = table.column(columns["source"]), table.column(columns["target"])
    is_full = len(a) == len(b) == len(table.rows) > 1 and all(map(str.__ne__, a, b))
    return is_full and all(is_name(cell) and not ("." in cell and number_in(cell)) for cell in {*a, *b})


def _overlap(table: Table, j: int, k: int) -> float:
    """The share of the values of two columns that both have."""
    a, b = set(table.column(j)), set(table.column(k))
    return len(a & b) / len(a | b)


def _fitting(content: Content) -> dict[str, Columns]:
    """The formats of contacts that fit, each with its columns."""
    table = table_of(content)
    if columns := _of_intervals(content, table):
        fits = content.columns or all(any(table.column(k)) for k in columns.values())
        return {"contact-intervals": columns} if fits else {}
    if columns := _named(content, table, _SIGHTING):
        # A column `time` after the ends of links that appear once each may be their latency or their age.
        pairs = list(zip(table.column(columns["source"]), table.column(columns["target"]), strict=False))
        is_log = columns["time"] < columns["source"] or len(set(pairs)) < len(pairs)
        fits = content.columns or (is_log and any(table.column(columns["time"])))
        return {"contacts": columns} if fits else {}
    if content.columns or table.titles:
        return {}
    found = {"contacts": _SIGHTING} if _are_sightings(table) else {}
    return found | {"contact-intervals": _INTERVAL} if _are_intervals(table) else found


def _are_sightings(table: Table) -> bool:
    times = series_in(table, 0) if _are_ends(table, _SIGHTING) and table.is_numeric(0) else []
    is_index = table.divider == "," and times[:1] == [0] and first_end(table)  # as pandas writes it
    is_index = is_index and len({*zip(table.column(1), table.column(2), strict=True)}) == len(times)
    goes_on = len(set(times)) > 1 and sorted(times) == times and not is_index
    by_chance = 0.15 if table.is_counted(0) else 0  # the coordinates of numbered nodes share a few values
    return goes_on and _overlap(table, 1, 2) > max(by_chance, 2 * _overlap(table, 0, 1))


def _are_intervals(table: Table) -> bool:
    lengths = [end - start for start, end in zip(series_in(table, 2), series_in(table, 3), strict=False)]
    if not lengths or min(lengths) < 0 or max(lengths) == 0 or not _are_ends(table, _INTERVAL):
        return False
    return _overlap(table, 0, 1) > 2 * max(_overlap(table, 1, 2), _overlap(table, 1, 3))


def _with_states(table: Table, used: Columns) -> Columns:
    """The columns, together with the delivery ratios, and with a column such as `state` that says `up` and `down`."""
    for k, title in enumerate(table.titles[:20] if "time" in used else ()):
        if meaning_of(title) == "state" and k >= table.settled and k not in used.values():
            levels = {None if cell in FLAGS else STATES.get(cell) for cell in cells_of(table, k)}
            used = {"state": k} | used if levels == {0, 1} else used
    return with_measures(table, used)


def contact_readings(content: Content) -> list[Reading]:
    """The readings as contacts that fit, each with the rivals that use more of the columns."""
    table, found = table_of(content), []
    fit = Fit.BY_HEADER if table.titles or content.columns else Fit.BY_VALUES
    for name, used in _fitting(content).items():
        reading, measures = Reading(name, fit), _with_states(table, used)
        rivals = [] if content.columns else with_rivals(table, reading, used, measures)[1:]
        if measures != used:  # only a further column with two values may still switch the links
            states = ((r, r.columns.index("state")) for r in rivals if "state" in r.columns)
            rivals = [r for r, k in states if k not in measures.values() and len(set(table.column(k))) == 2]
        found += [
            reading,
            *([] if content.columns else other_ratios(table, reading, used, measures)),
            *rivals,
        ]
    return found


class _Rows:
    """The rows of a table, with their ends as the nodes of a recording. Raises ScenarioError."""

    def __init__(self, content: Content, roles: Columns) -> None:
        self.table = table = on_channel(table_of(content), content.channel)
        found = _of_intervals(content, table) if roles is _INTERVAL else _named(content, table, roles)
        if found is None and (content.columns or table.has("source", "target")):
            given = ", ".join(content.columns or table.titles)[:60]
            allowed = f"{', '.join(roles)}, named by a header or by --columns"
            raise ScenarioError(table.name, given, allowed, "not a table of contacts")
        self.columns = _with_states(table, found or roles)
        date = date_column(table.titles)
        has_clocks = any(":" in cell[:4] for k in self.columns.values() for cell in table.column(k)[:1])
        if date is not None and date not in self.columns.values() and (has_clocks or not content.columns):
            self.columns["date"] = date
        if self.has_ratios and any(len(set(table.column(k)) - {""}) > 1 for k in channel_columns(table)):
            allowed = "--channel with the number of a channel"
            raise table.error(None, allowed, "delivery ratios of several channels")
        self.recording = Recording(table.name)
        draft = self.recording.draft
        draft.notes += table.notes + notes_on_measures(table, self.columns)
        if lines := uncounted_lines(table, self.columns):
            self.table = table = replace(table, rows=[row for row in table.rows if row.line not in lines])
        self.cells = [table.cells(row, self.columns) for row in table.rows]
        if not self.cells:
            raise ScenarioError(table.name, "0 rows", "at least one contact", "no contacts")
        pairs = [[cells["source"], cells["target"]] for cells in self.cells]
        draft.notes += notes_on_ends(table, pairs)
        ids = table.ids((cell for pair in pairs for cell in pair), draft.notes)
        self.ends = [
            (draft.named(ids[cells["source"]], where), draft.named(ids[cells["target"]], where))
            for cells, where in zip(self.cells, map(table.where, table.rows), strict=True)
        ]

    @property
    def has_ratios(self) -> bool:
        """Whether a column gives the quality of one direction of a link."""
        return not MEASURES.isdisjoint(self.columns)

    def seconds(self, *roles: str) -> list[float]:
        """The times in these columns, one column after the other and with the same origin."""
        table, notes = self.table, self.recording.draft.notes
        others = [title_with_unit(table, self.columns[role], []) for role in roles[1:]]
        title = title_with_unit(table, self.columns[roles[0]], notes)
        for other in others:
            unit = unit_in(other)
            if unit and SECONDS.get(unit) != SECONDS.get(unit_in(title) or "s"):
                raise ScenarioError(table.name, other, f"the unit of {title}", "times in different units")
        date = ["date"] if "date" in self.columns else []
        rows = [
            Row(row.line, [row.cells[self.columns[name]] for name in (role, *date)])
            for role in roles
            for row in table.rows
        ]
        # Only the first column is expected to be in order, so each later time is a series of its own.
        series = [0 if k < len(table.rows) else k for k in range(len(rows))]
        columns = {name: k for k, name in enumerate(("time", *date))}
        times = seconds_in(replace(table, rows=rows, titles=[title, *date]), columns, series, notes)
        for row, t in zip(rows, times, strict=True):
            if not 0 <= t < float("inf"):
                raise ScenarioError(table.where(row), row.cells[0][:60], "0 or more seconds", "not a time")
        return times

    def ratios(self) -> list[float]:
        """The delivery ratio of each row, which is 1 in a table without such a column."""
        ratios = ratios_in(self.table, self.columns)
        if None in ratios:
            raise not_a_ratio(self.table, self.table.rows[ratios.index(None)])
        return [ratio or 0.0 for ratio in ratios]

    def finish(self, kind: str, what: str) -> NetworkFile:
        """The network of the recording."""
        self.recording.draft.notes += self.table.left_out(self.columns.values())
        return self.recording.finish(kind, self.table.read_as(what, self.columns))


def _read_sightings(content: Content) -> NetworkFile:
    rows = _Rows(content, _SIGHTING)
    times = rows.seconds("time")
    if rows.has_ratios or ("state" in rows.columns and _are_switches(rows.table, rows.columns["state"])):
        measured = [(t, *ends, ratio) for t, ends, ratio in zip(times, rows.ends, rows.ratios(), strict=True)]
        if not content.columns and {word_and_unit(title)[0] for title in rows.table.titles} >= _OF_K7:
            columns = channel_columns(rows.table)
            channels = rows.table.column(columns[0]) if columns else [""] * len(measured)
            found = (k7.Measurement(*row, None, bool(x)) for row, x in zip(measured, channels, strict=True))
            k7.record(sorted(found), rows.recording)
            return rows.finish("contacts", "the rows of a K7 trace")
        sent = series_in(rows.table, rows.columns["sent"]) if "sent" in rows.columns else []
        if _keeps_growing(sent, times, rows.ends):
            note = "the growing counts were read per interval; if they are totals, use their differences"
            rows.recording.draft.notes.append(note)
        moments = defaultdict(list)
        for t, a, b, ratio in measured:
            moments[t, a, b].append(ratio)
        if rows.has_ratios and "state" not in rows.columns and len(moments) < len(measured):
            measured = [(*moment, round(fmean(ratios), 12)) for moment, ratios in moments.items()]
            note = "the delivery ratios of several rows for the same direction and time were averaged"
            rows.recording.draft.notes.append(note)
        if not rows.has_ratios and not any(
            (t, b, a) in moments for t, a, b in moments
        ):  # either end may be first
            measured = [(t, min(a, b), max(a, b), ratio) for t, a, b, ratio in measured]
        rows.recording.add_ratios(measured)
        if "state" in rows.columns:
            rows.recording.note_first_failures(measured)
        return rows.finish(
            "contacts", f"{'delivery ratios' if rows.has_ratios else 'states of links'} over time"
        )
    period_s = _period_s(times, rows.ends)
    seen = compress(zip(times, rows.ends, strict=True), rows.ratios())
    rows.recording.add_contacts([Contact(round(t, 6), round(t + period_s, 6), *ends) for t, ends in seen])
    return rows.finish("contacts", f"contacts of {period_s:g} s each")


def _keeps_growing(counts: list[float], times: list[float], ends: list[tuple[str, str]]) -> bool:
    rows = sorted(zip(ends, times, counts, strict=False))
    steps = [b - a for (pair, _, a), (other, _, b) in pairwise(rows) if pair == other]
    return sum(step > 0 for step in steps) > max(1, len(steps) / 2) and min(steps) >= 0


def _are_switches(table: Table, k: int) -> bool:
    """A quality such as a signal strength only says whether a sighting counts, and not that the link stays up."""
    return meaning_of(table.title(k)) == "state" or {*map(level_in, {*cells_of(table, k)})} <= {0, 1, None}


def _period_s(times: list[float], ends: list[tuple[str, str]]) -> float:
    """The shortest interval between two times, unless the pairs are sampled far more slowly, each on its own clock."""
    period_s = min((round(b - a, 6) for a, b in pairwise(sorted(set(times)))), default=0) or SHORTEST_S
    seen = sorted(set(zip(ends, times, strict=True)))
    gaps = sorted(round(b - a, 6) for (pair, a), (other, b) in pairwise(seen) if pair == other)
    regular = [gap for gap in gaps if 10 * period_s <= gap <= 1.1 * gaps[0]]
    return regular[-1] if len(regular) > max(1, len(gaps) / 2) else period_s


def _read_intervals(content: Content) -> NetworkFile:
    rows = _Rows(content, _INTERVAL)
    if "duration" in rows.columns:
        times = rows.seconds("start")
        notes = rows.recording.draft.notes
        durations = durations_in(rows.table, rows.columns["duration"], rows.columns["start"], notes)
        times += [round(t + duration, 6) for t, duration in zip(times, durations, strict=True)]
    else:
        times = rows.seconds("start", "end")
    contacts = []
    for k, (row, ends, ratio) in enumerate(zip(rows.table.rows, rows.ends, rows.ratios(), strict=True)):
        start, end = times[k], times[len(rows.ends) + k]
        if end < start:
            allowed = "an end at or after the start; or --columns with duration instead of end"
            raise rows.table.error(row, allowed, "a contact ends before it starts")
        contacts.append(Contact(start, end if end > start else start + SHORTEST_S, *ends, ratio))
    rows.recording.add_contacts(contacts, directed=rows.has_ratios)
    return rows.finish("contact-intervals", "contact intervals")


def _format(name: str, title: str, read: Callable[[Content], NetworkFile]) -> Format:
    return Format(name, title, lambda content: name in _fitting(content), read, None, _EXTENSIONS, True)


CONTACTS = (
    _format("contacts", "contacts (time, a, b)", _read_sightings),
    _format("contact-intervals", "contact intervals (a, b, start, end)", _read_intervals),
)
