"""Networks in tables. `table.table_of` reads the rows for all of them, and `evidence` says which formats fit."""

from collections.abc import Callable

from engine.networks.formats.format import Content, Format
from engine.networks.formats.tables.adjacency import read_blocks, read_lists
from engine.networks.formats.tables.evidence import LINK_EXTENSIONS, LIST_EXTENSIONS, fits
from engine.networks.formats.tables.links import read_links, write_links
from engine.networks.formats.tables.matrix import read_matrix
from engine.networks.formats.tables.positions import read_positions, write_positions
from engine.networks.formats.tables.tossim import read_gains

_SHEETS = (".csv", ".tsv", ".xlsx")


def _fitting(name: str) -> Callable[[Content], bool]:
    return lambda content: name in fits(content)


TABLES: tuple[Format, ...] = (
    Format(
        "edgelist",
        "edge list (two ids a line)",
        _fitting("edgelist"),
        read_links,
        write_links,
        (*LINK_EXTENSIONS, *_SHEETS),
        has_columns=True,
    ),
    Format(
        "csv",
        "table of positions (CSV)",
        _fitting("csv"),
        read_positions,
        write_positions,
        _SHEETS,
        has_columns=True,
    ),
    Format("matrix", "adjacency matrix", _fitting("matrix"), read_matrix, None, _SHEETS),
    Format("adjlist", "adjacency list", _fitting("adjlist"), read_lists, None, (*LIST_EXTENSIONS, *_SHEETS)),
    Format("multiline-adjlist", "multiline adjacency list", _fitting("multiline-adjlist"), read_blocks),
    Format("tossim", "TOSSIM gains", _fitting("tossim"), read_gains),
)
