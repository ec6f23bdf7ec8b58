"""Lists every reading of a table that fits: by its header if that names the columns, and otherwise by its values.

Nothing is chosen here. `engine.networks.formats.choice` compares the readings, and asks the user if they differ.
"""

import re

from engine.networks.formats.attempt import Fit, Reading
from engine.networks.formats.coordinate_pairs import column_of_pairs
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import (
    DATA,
    Table,
    roles_at,
)
from engine.networks.formats.ratio_notes import doubt_of_losses
from engine.networks.formats.tables.adjacency import blocks_in, lists_in
from engine.networks.formats.tables.by_header import by_header
from engine.networks.formats.tables.by_unknown_header import by_unknown_header
from engine.networks.formats.tables.by_values import by_values
from engine.networks.formats.tables.evidence import LINK_EXTENSIONS, LIST_EXTENSIONS
from engine.networks.formats.tables.matrix import MATRICES, Matrix, mark_in, matrix_in
from engine.networks.formats.tables.table import table_of
from engine.networks.formats.tables.tossim import is_tossim

_NETWORKX = re.compile(r"#.*\n# GMT ")
_NO_TABLES = re.compile(r"\.(py|js|ts|c|h|cc|cpp|java|go|rs|sh|sql|log|md|rst|ini|cfg|conf|toml|ya?ml)")


def readings_of(content: Content) -> list[Reading]:
    """Return the possible interpretations of a table as a static network, such as an edge list, positions or a matrix.

    Raises ScenarioError if the text cannot be divided into one table.
    """
    table = table_of(content)
    # Nothing has to be guessed if the user named the columns, or if Ringcast wrote the file.
    if content.columns or table.is_ours:
        return _by_given_roles(content, table)
    # Lines such as `a -> b` have a fourth column only if further words surround the ids.
    if table.divider == "->" and table.column(3):
        return _of_words_around_arrows(table)
    matrix = matrix_in(table) if content.extension not in LINK_EXTENSIONS else None
    if table.has("source", "target") or table.is_placed:
        return _with_known_names(table, matrix)
    return _without_known_names(content, table, matrix)


def _by_given_roles(content: Content, table: Table) -> list[Reading]:
    """Return the reading that `--columns` asks for, or that of an edge list which Ringcast wrote.

    With a time, the table belongs to the readers of contacts or of movements.
    """
    if content.columns and not table.has("source", "target"):
        return [Reading("csv")] if table.is_placed and not table.has("time", "id") else []
    is_timed = table.has("time") or table.has("start")
    return [Reading("edgelist", Fit.POSSIBLE if is_timed else Fit.BY_VALUES)]


def _of_words_around_arrows(table: Table) -> list[Reading]:
    """Return two readings of arrows amid other text: the ids are the words next to the arrow, or the whole sides.

    >>> show(readings_of(content("a -> b (0.9)", "b -> c (0.8)")))
    edgelist DOUBTFUL -,-,source,target
    edgelist DOUBTFUL source,target
    """
    doubt = table.error(table.rows[0], "", "ambiguous: the words around the arrows may be parts of names")
    # Columns 2 and 3 hold the words next to the arrow, and columns 0 and 1 the whole sides.
    return [Reading("edgelist", Fit.DOUBTFUL, roles_at(source=k, target=k + 1), 0, doubt) for k in (2, 0)]


def _as_matrix(table: Table, matrix: Matrix | None) -> list[Reading]:
    """Return the readings as a matrix, with a doubt if an entry may mark missing links or the entries may be losses.

    >>> show(readings_of(content(",a,b,c", "a,0,5,-1", "b,5,0,7", "c,-1,7,0")))
    marked-matrix BY_HEADER
    matrix BY_HEADER
    """
    if matrix is None or not (matrix.fit or matrix.names):
        return []
    readings = [Reading("matrix", matrix.fit)]
    if placeholder := mark_in(matrix.entries):
        doubt = table.error(table.rows[0], "", f"ambiguous: {placeholder:g} may mean that there is no link")
        readings = [Reading(name, matrix.fit, doubt=doubt) for name in MATRICES[::-1]]
    if loss_doubt := doubt_of_losses(table, matrix.entries):
        readings = [Reading(r.format, min(r.fit, Fit.DOUBTFUL), doubt=loss_doubt) for r in readings]
    return readings


def _with_known_names(table: Table, matrix: Matrix | None) -> list[Reading]:
    """Return the readings of a table whose header names ends or axes. The nodes of a matrix may have such names.

    >>> show(readings_of(content(",x,y,z", "x,0,1,0", "y,1,0,1", "z,0,1,0")))
    matrix BY_HEADER
    """
    # An empty corner cell shows that the names belong to the nodes of a matrix.
    if matrix and matrix.fit and not table.titles[0]:
        return _as_matrix(table, matrix)
    return (by_header(table) or by_unknown_header(table)) + _as_matrix(table, matrix)


def _without_known_names(content: Content, table: Table, matrix: Matrix | None) -> list[Reading]:
    """Return the readings of a table without known column names. A file named as source code or a log has none."""
    if not table.rows or _NO_TABLES.fullmatch(content.extension):
        return []
    if declared := _declared(content, table):
        return declared
    if not _has_pairs(table):
        return []
    if matrix and matrix.is_certain:
        return _as_matrix(table, matrix)
    readings = by_unknown_header(table) if table.titles else by_values(content, table)
    return _as_matrix(table, matrix) + _with_advice_on_pairs(table, readings)


def _with_advice_on_pairs(table: Table, readings: list[Reading]) -> list[Reading]:
    """Return the readings with the advice to split a column of coordinate pairs, unless other columns are evident links.

    >>> show(readings_of(content('gate,"47.371, 8.541"', 'barn,"47.375, 8.546"'))[1:])
    edgelist POSSIBLE
    """
    k = column_of_pairs(table)
    if k is None or (k > 1 and any(reading.fit >= Fit.BY_VALUES for reading in readings)):
        return readings
    allowed = f"{table.title(k)} split into two columns, named latitude and longitude, or x and y"
    advice = table.error(table.rows[0], allowed, "two coordinates in one cell")
    return [r._replace(fit=Fit.POSSIBLE, doubt=advice) for r in (Reading(""), *readings)]


def _has_pairs(table: Table) -> bool:
    """Return whether any row has a second id. A single column is no network."""
    return any(table.column(1)) or any(row.cells[1:] for row in lists_in(table))


def _declared(content: Content, table: Table) -> list[Reading]:
    """Return the reading that TOSSIM's keywords, NetworkX's comment or the file's extension declare, if any.

    >>> show(readings_of(content("a b", "b c", name="farm.adjlist")))
    adjlist BY_VALUES
    """
    if all(is_tossim(row.cells) for row in table.rows):
        return [Reading("tossim")]
    is_networkx = _NETWORKX.match(content.text) is not None
    if _is_multiline_list(table, is_networkx):
        return [Reading("multiline-adjlist")]
    if is_networkx or content.extension in LIST_EXTENSIONS:
        return [_as_declared_list(table, is_networkx)]
    return []


def _is_multiline_list(table: Table, is_networkx: bool) -> bool:
    """Return whether the numbers count the lines after them, and braces or NetworkX's comment confirm the format.

    >>> _is_multiline_list(table("a 1", "b {}", "b 0"), is_networkx=False)
    True
    """
    blocks = blocks_in(table)
    if not blocks:
        return False
    # As many blocks as rows means that no node has neighbours, so there can be no braces.
    return any(row.cells[-1] == DATA for row in table.rows) or (
        is_networkx and len(blocks) == len(table.rows)
    )


def _as_declared_list(table: Table, is_networkx: bool) -> Reading:
    """Return the reading as an adjacency list, with a doubt if names with spaces seem to have been cut apart.

    NetworkX gives each node a line of its own, so a word without such a line is part of a name.

    >>> show([_as_declared_list(table("old mill barn", "barn"), is_networkx=True)])
    adjlist DOUBTFUL
    """
    rows = lists_in(table)
    nodes = {row.cells[0] for row in rows}
    for row in rows:
        if DATA in row.cells or (is_networkx and not nodes.issuperset(row.cells)):
            doubt = table.error(row, "another delimiter", "ambiguous: neighbours or parts of names")
            return Reading("adjlist", Fit.DOUBTFUL, doubt=doubt)
    return Reading("adjlist")
