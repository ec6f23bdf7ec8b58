"""Lists the readings of a table that has no evident header, from the shape of its values."""

from dataclasses import replace

from engine.core.errors import ScenarioError
from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table
from engine.networks.formats.tables.adjacency import are_lists
from engine.networks.formats.tables.delimiters import BLANK
from engine.networks.formats.tables.ends import Ends
from engine.networks.formats.tables.evidence import (
    LINK_EXTENSIONS,
    NAMES,
    are_ends_later,
    are_words,
    first_end,
    odd_row,
)
from engine.networks.formats.tables.first_row import may_be_header
from engine.networks.formats.tables.link_readings import as_links, offered_links, possible_ends
from engine.networks.formats.tables.positions import (
    offered_wide_positions,
    position_readings,
    untitled_columns,
)
from engine.networks.formats.tables.positions_or_links import places_or_links
from engine.networks.formats.tables.preambles import begins_with_counts, two_tables
from engine.networks.formats.titles import are_paired


def by_values(content: Content, table: Table) -> list[Reading]:
    """Return the interpretations of a table without an evident header, judged by its values.

    If the first row may be a header or a count of nodes and links, each comes with and without that row.

    >>> lines = "here,there", "a,b", "b,c"
    >>> [reading.header for reading in by_values(content(*lines), table(*lines))]
    [1, 0]
    """
    with_all_rows, count_rows = _of_rows(content, table), begins_with_counts(table)
    if content.header is not None or not (count_rows or _may_have_header(content, table, with_all_rows)):
        return with_all_rows + offered_wide_positions(table)
    skipped_rows = count_rows or 1
    doubt = table.error(table.rows[0], "", f"ambiguous: {'counts' if count_rows else 'a header'} or a link")
    # The keys are values of `--header`: the last line that is skipped, or 0 to read all rows as data.
    readings_by_header = {
        table.rows[skipped_rows - 1].line: _of_rows(content, replace(table, rows=table.rows[skipped_rows:])),
        0: with_all_rows,
    }
    return [
        reading.doubted(line, doubt) for line, readings in readings_by_header.items() for reading in readings
    ]


def _may_have_header(content: Content, table: Table, found: list[Reading]) -> bool:
    """Return whether the first row may be a header. In a file named as an edge list, only names like `u v` may be."""
    if content.extension in LINK_EXTENSIONS and not are_paired(table.rows[0].cells):
        return False
    return any(reading.format for reading in found) and may_be_header(table)


def _of_rows(content: Content, table: Table) -> list[Reading]:
    """Return the interpretations of a table without a header: as an adjacency list, as positions and as an edge list.

    >>> show(_of_rows(content(), table("10 20", "30 40")))
    edgelist BY_VALUES
    csv BY_VALUES
    """
    first_column = first_end(table)
    ends, odd_row_error = Ends(table, first_column, first_column + 1), odd_row(table, first_column)
    readings = []
    # An extension such as `.edges` settles the matter, unless some row cannot be a link.
    if content.extension in LINK_EXTENSIONS:
        if not odd_row_error:
            return [_plain_links(ends)]
    elif are_lists(table):
        readings.append(Reading("adjlist"))
        # Rows of three or more different lengths are taken only as an adjacency list.
        if len(_widths(table)) > 2:
            return readings
    position_roles = untitled_columns(table) or ()
    are_positions, are_links = places_or_links(table, ends, position_roles)
    if are_positions:
        readings += position_readings(table, position_roles)
    if odd_row_error:
        return _despite_odd_row(content, ends, odd_row_error, readings)
    return _with_links(ends, are_links, readings + _later_links(ends))


def _widths(table: Table) -> set[int]:
    return {len(row.cells) for row in table.rows}


def _plain_links(ends: Ends) -> Reading:
    """Return the reading as an edge list, with a doubt if the table also seems to list nodes."""
    return as_links(ends, Fit.BY_VALUES, two_tables(ends.table, ends))


def _unclear_numbers(table: Table) -> ScenarioError:
    return table.error(table.rows[0], f"{NAMES}; or --columns", "these numbers may mean several things")


def _despite_odd_row(content: Content, ends: Ends, odd: ScenarioError, found: list[Reading]) -> list[Reading]:
    """Return the interpretations `found`, plus edge lists to suggest, for a table that is not a plain edge list.

    `odd` is the error for the first row that does not fit. It is shown when the user is asked to choose.

    >>> show(_of_rows(content(), table("a,b,good", "b,c,bad"))[1:])
    edgelist POSSIBLE
    """
    table = ends.table
    if not found and ends.are_numbers and ends.is_graph:  # such as contacts with their times
        return offered_links(ends, _unclear_numbers(table), Fit.DOUBTFUL)
    offers = [as_links(other, Fit.POSSIBLE, odd) for other in filter(_may_be_graph, possible_ends(table)[:3])]
    # Rows of different lengths, in a file without spaces, may be an adjacency list. Otherwise the first entry has no
    # format, and only carries the error.
    is_ragged = len(_widths(table)) > 1 and BLANK not in content.text
    return [Reading("adjlist" if is_ragged else "", Fit.POSSIBLE, doubt=odd), *found, *offers]


def _may_be_graph(ends: Ends) -> bool:
    """Return whether the columns have several links that share nodes or could connect all nodes."""
    return len(ends.pairs) > 1 and (ends.overlap or ends.is_tight)


def _later_links(ends: Ends) -> list[Reading]:
    """Return the rival reading in which the second and third columns are the ends, if the values allow it.

    >>> show(_later_links(ends("100 1 2", "120 2 3")))
    edgelist DOUBTFUL -,source,target
    """
    # This applies only if `ends` are the first two columns, and every row has a third.
    if ends.at[0] or min(_widths(ends.table)) <= 2:
        return []
    later = Ends(ends.table, 1, 2)
    return [as_links(later, Fit.DOUBTFUL)] if are_ends_later(ends, later) else []


def _with_links(ends: Ends, are_links: bool, found: list[Reading]) -> list[Reading]:
    """Return the interpretations `found`, plus the edge list between the two columns of `ends` if they `are_links`.

    If the rows may be prose, code or settings, the edge list is only suggested. If nothing fits at all, both links and
    positions are suggested.
    """
    table = ends.table
    if not are_links:
        doubt = _unclear_numbers(table)
        return found or [Reading(name, Fit.POSSIBLE, doubt=doubt) for name in ("edgelist", "csv")]
    if are_words(table, ends):
        doubt = table.error(table.rows[0], NAMES, "no network format recognised: words, perhaps not links")
        return found + offered_links(ends, doubt)
    return [_plain_links(ends), *found]
