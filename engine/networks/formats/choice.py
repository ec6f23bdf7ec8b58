"""The rule that chooses between the ways to read a file: list every reading that fits, and compare the results.

A reading is a set of options that a user could give: a format, a sheet, a header line and the meaning of the columns.
The formats only list readings, each with the strength of its evidence; they never choose. This module reads the file
in each of these ways. If all readings give the same network, that network is the result. Otherwise the user is asked,
and the question shows each candidate with its size and the options that select it.
"""

import shlex
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import IntEnum
from functools import cached_property
from itertools import islice, pairwise
from math import inf
from typing import Generic, NamedTuple, Protocol, TypeVar

from engine.core.errors import ScenarioError
from engine.documents.wording import plural
from engine.networks.explicit import Explicit
from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, UnclearFormat

MOST_READINGS = 6
"""How many readings of one sheet are tried, which bounds the work. If more readings fit, the user is always asked."""
MOST_CANDIDATES = 12
_WITHOUT_LINKS = ("csv", "movement-table")


class Fit(IntEnum):
    """The evidence for a reading."""

    POSSIBLE = 0
    """There is no evidence. The reading is only offered, if the user has to be asked anyway."""
    DOUBTFUL = 1
    """The evidence is enough to contradict another reading, but not to accept this reading without asking."""
    BY_VALUES = 2
    """The values have the shape of this format."""
    BY_HEADER = 3
    """The header names the columns. If such a reading fails, no other reading takes its place without a question."""


class Reading(NamedTuple):
    """One way to read a sheet or a text. `doubt` says why the evidence is not enough.

    Empty `columns` and `header` leave these choices to the reader. Without a `format` there is only the doubt.
    """

    format: str
    fit: Fit = Fit.BY_VALUES
    columns: tuple[str, ...] = ()
    header: int | None = None
    doubt: ScenarioError | None = None

    def doubted(self, header: int, doubt: ScenarioError) -> "Reading":
        """The same reading with this header line, where other lines may be the header, too."""
        return self._replace(fit=min(self.fit, Fit.DOUBTFUL), header=header, doubt=self.doubt or doubt)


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
    """The user has to choose one of `readings`."""

    def __init__(
        self, path: str, value: object, problem: str, readings: Sequence[Candidate], more: str
    ) -> None:
        answers = [f"{found.options} for {found.size} ({found.sample})" for found in readings]
        formats = list(dict.fromkeys(found.format for found in readings))
        super().__init__(path, value, "; or ".join(filter(None, [*answers, more])), problem, formats)
        self.readings = tuple(readings)


class SeveralTables(ScenarioError):
    """A sheet or a text has a header in each of `lines`."""

    def __init__(self, path: str, header: Sequence[str], lines: Sequence[int]) -> None:
        super().__init__(path, ", ".join(header)[:60], "one table per file", "a second table")
        self.lines = lines


class Result(Protocol):
    """What a reader returns."""

    @property
    def network(self) -> NetworkFile:
        """The nodes and links."""

    @property
    def mobility(self) -> object:
        """How the nodes move, or None."""


T = TypeVar("T", bound=Result)


@dataclass
class _Attempt(Generic[T]):
    """A reading of one sheet, which is carried out when its result is first needed."""

    content: Content
    reading: Reading
    place: int  # of the sheet in its workbook
    read: Callable[[str, Content], T]

    @cached_property
    def outcome(self) -> T | ScenarioError:
        try:
            self.content.sheets.check(self.content.sheet)
            return self.read(self.reading.format, self.content)
        except ScenarioError as error:
            return error

    @property
    def result(self) -> T | None:
        return None if isinstance(self.outcome, ScenarioError) else self.outcome

    @cached_property
    def nodes(self) -> set[str]:
        return {node.id for node in self.result.network.topology.nodes} if self.result else set()

    @property
    def links(self) -> int:
        return len(self.result.network.topology.links) if self.result else 0

    @property
    def has_links(self) -> bool:
        if self.result is None:
            return self.reading.format not in _WITHOUT_LINKS
        return bool(self.links)

    @cached_property
    def meaning(self) -> object:
        """What two readings must share to be the same: nodes and links in any order, and everything else."""
        if self.result is None:
            return self.outcome
        topology = self.result.network.topology
        nodes = {(node.id, node.x, node.y, node.z) for node in topology.nodes}
        rest = topology.model_copy(update={"nodes": (), "links": ()})
        return nodes, set(map(frozenset, topology.links)), rest, self.result.mobility

    def agrees(self, other: "_Attempt[T]") -> bool:
        """Whether both readings give the same network."""
        return other is self or other.meaning == self.meaning

    def is_about(self, other: "_Attempt[T]") -> bool:
        """Whether most of its links, or most of its nodes if it has no links, lie within the other reading."""
        links = self.result.network.topology.links if self.result else ()
        items = links or [(node,) for node in self.nodes]
        return 2 * sum(map(other.nodes.issuperset, items)) > len(items)


def settled(
    content: Content, listed: Callable[[Content], list[Reading]], read: Callable[[str, Content], T]
) -> tuple[T, list[str]]:
    """The result on which all fitting readings agree, and notes on the choice.

    `listed` gives the readings of one sheet or text, or at least a doubt. `read` reads a sheet in the named format.

    Raises: Question if the user has to choose; ScenarioError if there is nothing to choose from.
    """
    attempts: list[_Attempt[T]] = []
    doubts: list[ScenarioError] = []
    for place, sheet in enumerate(content.each_sheet()):
        readings = _readings(sheet, listed)
        doubts += [reading.doubt for reading in readings if reading.doubt]
        attempts += [
            _Attempt(sheet.chosen(reading.columns, reading.header), reading, place, read)
            for reading in readings
            if reading.format
        ]
    fitting = [a for a in attempts if a.reading.fit == Fit.BY_HEADER or (a.reading.fit and a.result)]
    rivals = [a for a in fitting if not any(_gives_way(a, other) for other in fitting)]
    if rivals:  # another sheet may link these nodes, or have a larger network below unknown names
        others = [a for a in attempts if not a.reading.fit and all(a.place != b.place for b in rivals)]
        if any(a.has_links for a in rivals):
            rivals += [a for a in others if a.links + 1 >= len(a.nodes) > max(len(b.nodes) for b in rivals)]
        else:
            rivals += [a for a in others if a.has_links and any(map(a.is_about, rivals))]
    best = max(rivals, key=lambda a: a.reading.fit, default=None)
    if best and best.reading.fit >= Fit.BY_VALUES and best.result and all(map(best.agrees, rivals)):
        left_out = ", ".join(title for title in content.sheets if title != best.content.sheet)
        note = f"the sheet {best.content.sheet} was read; sheets left out: {left_out}"
        if lost := {node for a in fitting if best.is_about(a) for node in a.nodes} - best.nodes:
            note += f"; nodes that only these sheets list were left out: {len(lost):,}"
        return best.result, [note] if left_out and not content.has_chosen_sheet else []
    raise _question(content, rivals, attempts, doubts)


def by_extension(readings: list[Reading], formats: Sequence[str]) -> list[Reading]:
    """If a fitting reading has one of the `formats` that the file's extension names, the other formats are no rivals."""
    if not any(reading.format in formats and reading.fit >= Fit.BY_VALUES for reading in readings):
        return readings
    return [
        r if r.format in formats or r.fit == Fit.BY_HEADER else r._replace(fit=Fit.POSSIBLE) for r in readings
    ]


def chosen_readings(name: str, readings: list[Reading]) -> list[Reading]:
    """The readings in the format that the user chose. Only a header that names rival columns still leads to a question."""
    if several := [reading for reading in readings if isinstance(reading.doubt, SeveralTables)]:
        return several
    return [r for r in readings if r.format == name and r.fit == Fit.BY_HEADER] or [Reading(name)]


def _readings(sheet: Content, listed: Callable[[Content], list[Reading]]) -> list[Reading]:
    """The readings of one sheet, the strongest first."""
    try:
        readings = listed(sheet)
    except ScenarioError as error:
        readings = [Reading("", Fit.POSSIBLE, doubt=error)]
    several = next((r.doubt for r in readings if isinstance(r.doubt, SeveralTables)), None)
    if several and not any(reading.fit for reading in readings):
        readings = [
            reading.doubted(line, several)
            for line in several.lines[:MOST_READINGS]
            for reading in _readings(sheet.chosen((), line, is_chosen=sheet.is_chosen), listed)
        ]
    readings = sorted(readings, key=lambda reading: -reading.fit)
    if readings[MOST_READINGS:] and readings[MOST_READINGS].fit:
        readings = [reading._replace(fit=Fit.DOUBTFUL) for reading in readings]
    return readings[:MOST_READINGS]


def _gives_way(attempt: _Attempt[T], other: _Attempt[T]) -> bool:
    """Whether a sheet without links only accompanies a sheet of links, as a list of their nodes does."""
    if attempt.place == other.place or attempt.has_links or not other.has_links:
        return False
    is_lesser = len(attempt.nodes) <= len(other.nodes) or not attempt.nodes.isdisjoint(other.nodes)
    return other.is_about(attempt) or (other.reading.fit == Fit.BY_HEADER and (is_lesser or not other.result))


def _question(
    content: Content, rivals: list[_Attempt[T]], attempts: list[_Attempt[T]], doubts: list[ScenarioError]
) -> ScenarioError:
    """The question for the user, or the error that keeps the file from being read."""
    tried = rivals or [a for a in attempts if a.reading.fit]
    errors = [a.outcome for a in tried if isinstance(a.outcome, ScenarioError)]
    if errors and len(errors) == len(tried):
        return next((doubt for doubt in doubts if isinstance(doubt, SeveralTables)), errors[0])
    places = {a.place for a in rivals or attempts}
    shown: list[_Attempt[T]] = []
    for attempt in (*rivals, *(a for a in attempts if a.place in places and not a.reading.fit)):
        if attempt.result and not any(map(attempt.agrees, shown)):
            shown.append(attempt)
    doubt = next((a.reading.doubt for a in (*rivals, *shown) if a.reading.doubt), None)
    if not shown:
        return doubts[0]
    candidates = [_candidate(a, a.result) for a in shown[:MOST_CANDIDATES] if a.result]
    if errors:
        error = errors[0]
        problem = f"{error.problem}, and the file can also be read in another way"
        return Question(error.path, error.value, problem, candidates, error.allowed)
    if doubt := doubt or (None if rivals else next(iter(doubts), None)):
        return Question(doubt.path, doubt.value, doubt.problem, candidates, doubt.allowed)
    problem = "ambiguous: the file can be read in several ways"
    if len(candidates) == 1:
        problem = "ambiguous: the header does not say what the columns are"
    lines = (line for line in shown[0].content.text[:2_000].split("\n") if line.strip()[:1] not in "#%")
    first_line = " ".join(next(lines, "").split())[:60]
    return Question(content.name, first_line, problem, candidates, "")


def _percent(share: float) -> str:
    return f"{round(share * 100, 1):g} %"


def _first_link(topology: Explicit) -> str:
    """When and how well the first link works, which tells candidates with the same links apart."""
    if topology.trace is None:
        shares = dict.fromkeys(_percent(q) for pair in (topology.quality or ())[:1] for q in pair if q)
        return f" delivers {' and back '.join(shares)}" if shares else ""
    history = topology.trace.ratios[0]
    for (start, *ratios), (end, _, _) in pairwise([*history, (inf, 0, 0)]):
        if share := ratios[0] or ratios[1]:
            period = f" from {start:g} s" + (f" to {end:g} s" if end < inf else " onwards")
            return f" delivers {_percent(share)}" * (share < 1) + period
    return ""


def _candidate(attempt: _Attempt[T], result: T) -> Candidate:
    content, topology = attempt.content, result.network.topology
    count = len(topology.nodes)
    if result.mobility is not None:
        size = plural(count, "mobile node")
    elif result.network.needs_range:
        size = f"{plural(count, 'node')} with positions"
    else:
        size = f"{plural(count, 'node')} and {plural(len(topology.links), 'link')}"
        size += "" if topology.trace is None else " over time"
    items = [f"{a[:20]} – {b[:20]}" for a, b in islice(topology.links, 3)]
    items[:1] = [first + _first_link(topology) for first in items[:1]]
    items = items or [node.id[:20] for node in islice(topology.nodes, 3)]
    sample = ", ".join(items) + (", …" if len(topology.links or topology.nodes) > len(items) else "")
    sheet = content.sheet if len(content.sheets) > 1 else ""
    read_as = result.network.read_as
    return Candidate(attempt.reading.format, content.columns, sheet, content.header, size, read_as, sample)
