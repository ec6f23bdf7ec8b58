"""Networks in tables. `table.table_of` reads the rows for all of them, and `readings` lists what fits."""

from collections.abc import Callable
from functools import partial
from typing import Any

from engine.networks.formats.draft import NetworkFile
from engine.networks.formats.format import Content, Format
from engine.networks.formats.tables.adjacency import read_blocks, read_lists
from engine.networks.formats.tables.evidence import LINK_EXTENSIONS, LIST_EXTENSIONS
from engine.networks.formats.tables.links import read_links, write_links
from engine.networks.formats.tables.matrix import read_matrix
from engine.networks.formats.tables.positions import read_positions, write_positions
from engine.networks.formats.tables.readings import readings_of
from engine.networks.formats.tables.tossim import read_gains

_SHEETS = (".csv", ".tsv", ".xlsx")


def _format(name: str, title: str, read: Callable[[Content], NetworkFile], *more: Any) -> Format:
    return Format(name, title, lambda c: any(r.fit for r in readings_of(c) if r.format == name), read, *more)


_read_marked, _LINKS = partial(read_matrix, kind="marked-matrix"), (*LINK_EXTENSIONS, *_SHEETS)
TABLES: tuple[Format, ...] = (
    _format("edgelist", "edge list (two ids a line)", read_links, write_links, _LINKS, True),
    _format("csv", "table of positions (CSV)", read_positions, write_positions, _SHEETS, True),
    _format("matrix", "adjacency matrix", read_matrix, None, _SHEETS),
    _format("marked-matrix", "adjacency matrix with a mark for no link", _read_marked, None, _SHEETS),
    _format("adjlist", "adjacency list", read_lists, None, (*LIST_EXTENSIONS, *_SHEETS)),
    _format("multiline-adjlist", "multiline adjacency list", read_blocks),
    _format("tossim", "TOSSIM gains", read_gains),
)
