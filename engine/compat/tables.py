"""Keeps the functions with which version 2.1.0 detected table formats. They call the current table reader."""

from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.formats.choice import Fit
from engine.networks.formats.format import Content, UnclearFormat
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.tables import TABLES, evidence
from engine.networks.formats.tables.positions import untitled_columns
from engine.networks.formats.tables.readings import readings_of


class Evidence(NamedTuple):
    """The names of the formats that fit, or perhaps the reason why no format fits."""

    fits: tuple[str, ...] = ()
    doubt: UnclearFormat | None = None


def weigh(content: Content) -> Evidence:
    """Return the table formats that fit a file's content, and the error that explains any ambiguity."""
    # XML and JSON are not tables.
    if content.is_xml or (content.text.lstrip().startswith("{") and not content.columns):
        return Evidence()
    # A reading is one interpretation of the file. `names` are the formats that fit; `candidates` have any reading.
    readings = [r for r in readings_of(content) if r.format in ("", *(form.name for form in TABLES))]
    names = tuple(dict.fromkeys(r.format for r in readings if r.fit >= Fit.BY_VALUES))
    candidates = list(dict.fromkeys(r.format for r in readings if r.format))
    return Evidence(names, _unclear(next((r.doubt for r in readings if r.doubt), None), candidates))


def fits(content: Content) -> tuple[str, ...]:
    """Return the names of the table formats that fit a file's content."""
    return weigh(content).fits


def odd_end(table: Table, columns: tuple[int, int]) -> UnclearFormat | None:
    """Return an error if the last row reads like a remark instead of a link in these two columns, and None otherwise."""
    return _unclear(evidence.odd_end(table, evidence.Ends(table, *columns)), ["edgelist"])


def places_or_links(table: Table) -> tuple[bool, bool]:
    """Return whether a table of numbers could hold node positions, and whether it could hold links."""
    return evidence.places_or_links(table, evidence.Ends(table, 0, 1), untitled_columns(table) or ())


def _unclear(doubt: ScenarioError | None, candidates: list[str]) -> UnclearFormat | None:
    """Convert an error to an UnclearFormat that lists the candidate formats. None stays None."""
    if doubt is None:
        return None
    return UnclearFormat(doubt.path, doubt.value, doubt.allowed, doubt.problem, candidates)
