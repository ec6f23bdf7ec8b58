"""Chooses between the readings of a file, by comparing the networks that all fitting readings give.

A reading is a set of options that a user could give: a format, a sheet, a header line and the meaning of the columns.
The formats only list readings, each with the strength of its evidence; they never choose. This module reads the file
in each of these ways. If all readings give the same network, that network is the result. Otherwise the user is asked,
and the question shows each candidate with its size and the options that select it.
"""

import shlex
from collections.abc import Callable, Sequence
from itertools import islice, pairwise
from math import inf
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.networks.explicit import Explicit
from engine.networks.formats.attempt import Attempt, Fit, Reading, Result
from engine.networks.formats.format import Content, UnclearFormat

MOST_READINGS = 6
"""How many readings of one sheet are tried, which bounds the work. If more readings fit, the user is always asked."""
MOST_CANDIDATES = 12


class Candidate(NamedTuple):
    """An answer to the question how a file is to be read: the options, and a description of the result."""

    format: str
    columns: tuple[str, ...]
    sheet: str
    header: int | None
    size: str
    read_as: str
    sample: str

    @property
    def options(self) -> str:
        """The options as they are typed on the command line."""
        words = [f"--format {self.format}"]
        if self.columns:  # after a space, a leading hyphen would begin another option
            words.append(f"--columns{'=' if self.columns[0] == '-' else ' '}{','.join(self.columns)}")
        if self.header is not None:
            words.append(f"--header {self.header}")
        if self.sheet:
            words.append(f"--sheet{'=' if self.sheet[0] == '-' else ' '}{shlex.quote(self.sheet)}")
        return " ".join(words)


class Question(UnclearFormat):
    """The error that asks the user to choose one of `readings`."""

    def __init__(
        self, path: str, value: object, problem: str, readings: Sequence[Candidate], more: str
    ) -> None:
        answers = [f"{found.options} for {found.size} ({found.sample})" for found in readings]
        formats = list(dict.fromkeys(found.format for found in readings))
        super().__init__(path, value, "; or ".join(filter(None, [*answers, more])), problem, formats)
        self.readings = tuple(readings)


class SeveralTables(ScenarioError):
    """The error for a sheet or a text that has several tables. `lines` are the lines of their headers."""

    def __init__(self, path: str, header: Sequence[str], lines: Sequence[int]) -> None:
        super().__init__(path, ", ".join(header)[:60], "one table per file", "a second table")
        self.lines = lines


def settled[T: Result](
    content: Content, listed: Callable[[Content], list[Reading]], read: Callable[[str, Content], T]
) -> tuple[T, list[str]]:
    """Read the file in every plausible way, and return the result if all ways agree, with notes on skipped sheets.

    `listed` gives the readings of one sheet or text, or at least a doubt. `read` reads a sheet in the named format.

    Raises: Question if the user has to choose; ScenarioError if there is nothing to choose from.
    """
    attempts, doubts = _attempts(content, listed, read)
    fitting = [attempt for attempt in attempts if attempt.fits]
    # A sheet that only lists the nodes of another sheet's links does not compete with that sheet.
    rivals = [a for a in fitting if not any(_gives_way(a, other) for other in fitting)]
    if rivals:
        rivals += _rivals_on_other_sheets(rivals, attempts)
        best = max(rivals, key=lambda attempt: attempt.reading.fit)
        # The result needs sufficient evidence, and every competing attempt must give the same network.
        if best.reading.fit >= Fit.BY_VALUES and best.result and all(map(best.agrees, rivals)):
            return best.result, _notes_on_sheets(content, best, fitting)
    raise _question(content, rivals, attempts, doubts)


def _attempts[T: Result](
    content: Content, listed: Callable[[Content], list[Reading]], read: Callable[[str, Content], T]
) -> tuple[list[Attempt[T]], list[ScenarioError]]:
    """Return a lazy attempt to read each sheet in each possible way, and the reasons why some ways are uncertain.

    `listed` returns the possible interpretations of a sheet, and `read` reads a sheet in a named format.
    """
    attempts: list[Attempt[T]] = []
    doubts: list[ScenarioError] = []
    for index, sheet in enumerate(content.each_sheet()):
        for reading in _readings(sheet, listed):
            if reading.doubt:
                doubts.append(reading.doubt)
            if reading.format:
                attempts.append(Attempt(sheet.chosen(reading.columns, reading.header), reading, index, read))
    return attempts, doubts


def _rivals_on_other_sheets[T: Result](
    rivals: list[Attempt[T]], attempts: list[Attempt[T]]
) -> list[Attempt[T]]:
    """Return the attempts on other sheets of a workbook that the user must be asked about, despite lacking evidence.

    `rivals` are the plausible attempts. Another sheet matters if it may hold a larger network below unknown column
    names, or the links for a sheet that has only nodes.
    """
    sheets = {rival.sheet_index for rival in rivals}
    others = [a for a in attempts if not a.reading.fit and a.sheet_index not in sheets]
    if any(rival.has_links for rival in rivals):
        return [other for other in others if other.is_larger_than(rivals)]
    return [other for other in others if other.has_links and any(map(other.is_about, rivals))]


def _notes_on_sheets[T: Result](content: Content, best: Attempt[T], fitting: list[Attempt[T]]) -> list[str]:
    """Return a note on the sheets of a workbook that were not read, unless the user chose the sheet.

    `best` is the attempt whose result is used. The note also counts the nodes that it lacks, but that other plausible
    attempts (`fitting`) list for the same network.
    """
    left_out = ", ".join(title for title in content.sheets if title != best.content.sheet)
    if not left_out or content.has_chosen_sheet:
        return []
    note = f"the sheet {best.content.sheet} was read; sheets left out: {left_out}"
    if missing_nodes := {node for a in fitting if best.is_about(a) for node in a.nodes} - best.nodes:
        note += f"; nodes that only these sheets list were left out: {len(missing_nodes):,}"
    return [note]


def by_extension(readings: list[Reading], formats: Sequence[str]) -> list[Reading]:
    """Return the interpretations of a file, demoting to POSSIBLE those in formats that its extension does not suggest.

    `formats` are the formats of the extension. Nothing is demoted unless one of these fits, and an interpretation that
    the header supports is never demoted.
    """
    if not any(reading.format in formats and reading.fit >= Fit.BY_VALUES for reading in readings):
        return readings
    return [
        r if r.format in formats or r.fit == Fit.BY_HEADER else r._replace(fit=Fit.POSSIBLE) for r in readings
    ]


def chosen_readings(name: str, readings: list[Reading]) -> list[Reading]:
    """Return the interpretations of a file that remain after the user has chosen the format `name`.

    More than one remains only if the file has several tables, or its header names several suitable sets of columns.
    """
    if several := [reading for reading in readings if isinstance(reading.doubt, SeveralTables)]:
        return several
    return [r for r in readings if r.format == name and r.fit == Fit.BY_HEADER] or [Reading(name)]


def _readings(sheet: Content, listed: Callable[[Content], list[Reading]]) -> list[Reading]:
    """Return up to MOST_READINGS interpretations of one sheet from `listed`, those with the best evidence first.

    A sheet with several tables gets interpretations for each table. If a plausible interpretation has to be dropped,
    all become doubtful, so that the user is asked.
    """
    try:
        readings = listed(sheet)
    except ScenarioError as error:
        # A reading without a format only carries the error, which is reported if nothing else fits.
        readings = [Reading("", Fit.POSSIBLE, doubt=error)]
    several_tables = next((r.doubt for r in readings if isinstance(r.doubt, SeveralTables)), None)
    # Each table is examined as if the user had chosen its header line with `--header`.
    if several_tables and not any(reading.fit for reading in readings):
        readings = [
            reading.doubted(line, several_tables)
            for line in several_tables.lines[:MOST_READINGS]
            for reading in _readings(sheet.chosen((), line, is_chosen=sheet.is_chosen), listed)
        ]
    readings = sorted(readings, key=lambda reading: -reading.fit)
    if readings[MOST_READINGS:] and readings[MOST_READINGS].fit:
        readings = [reading._replace(fit=Fit.DOUBTFUL) for reading in readings]
    return readings[:MOST_READINGS]


def _gives_way[T: Result](attempt: Attempt[T], other: Attempt[T]) -> bool:
    """Return whether `attempt` can be ignored, because its sheet only accompanies the links on the sheet of `other`.

    That is typical of a workbook with one sheet of nodes and one sheet of links.
    """
    if attempt.sheet_index == other.sheet_index or attempt.has_links or not other.has_links:
        return False
    is_small_or_related = len(attempt.nodes) <= len(other.nodes) or not attempt.nodes.isdisjoint(other.nodes)
    # Either the links are mostly between this sheet's nodes, or a header declares them as links. In the second case,
    # only a larger set of unrelated nodes still competes, and only if the links could be read.
    return other.is_about(attempt) or (
        other.reading.fit == Fit.BY_HEADER and (is_small_or_related or not other.result)
    )


def _question[T: Result](
    content: Content, rivals: list[Attempt[T]], attempts: list[Attempt[T]], doubts: list[ScenarioError]
) -> ScenarioError:
    """Return the error to raise when a file has no single evident interpretation.

    It asks the user to choose among the different results. If every plausible attempt (`rivals`) failed, or there is no
    result, it is the reader's error or the first of the `doubts` instead.
    """
    plausible = rivals or [a for a in attempts if a.reading.fit]
    errors = [a.outcome for a in plausible if isinstance(a.outcome, ScenarioError)]
    if 0 < len(errors) == len(plausible):
        return next((doubt for doubt in doubts if isinstance(doubt, SeveralTables)), errors[0])
    choices = _distinct_results(rivals, attempts)
    if not choices:
        return doubts[0]
    return _question_about(content, choices, errors, _main_doubt(rivals, choices, doubts))


def _distinct_results[T: Result](rivals: list[Attempt[T]], attempts: list[Attempt[T]]) -> list[Attempt[T]]:
    """Return one attempt for each different network that the user can choose.

    The plausible attempts (`rivals`) come first, followed by the attempts without evidence on the same sheets.
    """
    sheets = {a.sheet_index for a in rivals or attempts}
    offers = [a for a in attempts if a.sheet_index in sheets and not a.reading.fit]
    shown: list[Attempt[T]] = []
    for attempt in rivals + offers:
        if attempt.result and not any(map(attempt.agrees, shown)):
            shown.append(attempt)
    return shown


def _main_doubt[T: Result](
    rivals: list[Attempt[T]], shown: list[Attempt[T]], doubts: list[ScenarioError]
) -> ScenarioError | None:
    """Return the error that best explains why the user must choose how to read the file, or None.

    It comes from the plausible attempts (`rivals`) or the offered attempts (`shown`). If no attempt is plausible, the
    first of all `doubts` serves.
    """
    for attempt in rivals + shown:
        if attempt.reading.doubt:
            return attempt.reading.doubt
    return doubts[0] if doubts and not rivals else None


def _question_about[T: Result](
    content: Content, shown: list[Attempt[T]], errors: list[ScenarioError], doubt: ScenarioError | None
) -> Question:
    """Return the question that offers the `shown` results. Its reason is the first error, the doubt, or a general one."""
    candidates = [_candidate(a, a.result) for a in shown[:MOST_CANDIDATES] if a.result]
    if errors:
        error = errors[0]
        problem = f"{error.problem}, and the file can also be read in another way"
        return Question(error.path, error.value, problem, candidates, error.allowed)
    if doubt:
        return Question(doubt.path, doubt.value, doubt.problem, candidates, doubt.allowed)
    problem = "ambiguous: the file can be read in several ways"
    if len(candidates) == 1:
        problem = "ambiguous: the header does not say what the columns are"
    # The message quotes the first line that is neither empty nor a comment.
    lines = (line for line in shown[0].content.text[:2_000].split("\n") if line.strip()[:1] not in "#%")
    first_line = " ".join(next(lines, "").split())[:60]
    return Question(content.name, first_line, problem, candidates, "")


def _percent(share: float) -> str:
    return f"{round(share * 100, 1):g} %"


def _first_link(topology: Explicit) -> str:
    """Return a phrase such as " delivers 90 % from 5 s to 20 s" about the network's first link, or "" if there is none.

    It lets the user tell apart interpretations of a file that have the same links, but other ratios or times.
    """
    if topology.trace is None:
        # These are the distinct percentages of the link's two directions. A quality of 0 means "not reported".
        shares = dict.fromkeys(_percent(q) for pair in (topology.quality or ())[:1] for q in pair if q)
        return f" delivers {' and back '.join(shares)}" if shares else ""
    # Each entry is (time, forward ratio, reverse ratio). The first period with a ratio above 0 is described.
    history = topology.trace.ratios[0]
    for (start, *ratios), (end, _, _) in pairwise([*history, (inf, 0, 0)]):
        if share := ratios[0] or ratios[1]:
            period = f" from {start:g} s" + (f" to {end:g} s" if end < inf else " onwards")
            return f" delivers {_percent(share)}{period}" if share < 1 else period
    return ""


def _candidate[T: Result](attempt: Attempt[T], result: T) -> Candidate:
    """Describe the result of an attempt for the user: its options, its size, and its first links or nodes."""
    content, topology = attempt.content, result.network.topology
    node_count = len(topology.nodes)
    if result.mobility is not None:
        size = plural(node_count, "mobile node")
    elif result.network.needs_range:
        size = f"{plural(node_count, 'node')} with positions"
    else:
        size = f"{plural(node_count, 'node')} and {plural(len(topology.links), 'link')}"
        size += "" if topology.trace is None else " over time"
    # The sample shows up to three links, the first with its ratio and times. Without links, it shows three nodes.
    examples = [f"{a[:20]} – {b[:20]}" for a, b in islice(topology.links, 3)]
    examples[:1] = [first + _first_link(topology) for first in examples[:1]]
    examples = examples or [node.id[:20] for node in islice(topology.nodes, 3)]
    sample = ", ".join(examples) + (", …" if len(topology.links or topology.nodes) > len(examples) else "")
    sheet = content.sheet if len(content.sheets) > 1 else ""
    read_as = result.network.read_as
    # As an option, a `-` would leave out a column that this reading has found by its name.
    found = {k: role for role, k in result.network.radio_columns}
    columns = tuple(found.get(k, role) for k, role in enumerate(content.columns))
    return Candidate(attempt.reading.format, columns, sheet, content.header, size, read_as, sample)
