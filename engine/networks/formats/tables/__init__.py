"""Reads networks from tables: edge lists, positions, adjacency matrices and adjacency lists.

A table is read in three steps. `rows` divides the text into cells, `table` separates the header and the data from
other lines, and `readings` lists every format and assignment of columns that fits. `choice`, in the parent package,
then compares these readings, and asks the user if they differ. The set of rules is closed: a new misreading is answered
with that question and `--columns`, and not with another rule.

To find a rule, start from the step that it belongs to:

- Cells: `rows`, with `delimiters` and `arrows`.
- Header and data: `table` and `header`, with `column_names`, `header_levels` and `extra_rows`.
- Readings: `readings`, which calls `by_header` for known column names, `by_unknown_header` for other names, and
  `by_values` for a table without a header. Each `Reading` has a `Fit`, which says how strong its evidence is.

The examples in the docstrings give one line of a file in each argument. `table`, `rows` and `content` parse these lines,
`ends` takes two of their columns as `Ends`, and `show` prints the format, fit and columns of readings.
tests/engine/networks/formats/test_rule_examples.py defines these helpers and runs the examples.

In names, `titles` are column names, `divider` is the delimiter, and a `place` is a latitude with a longitude.
`is_placed` and `places_or_links` refer to positions of any kind. The "ends" of a link are its two nodes.
"""

from collections.abc import Callable
from functools import partial

from engine.networks.formats.format import Content, Format
from engine.networks.formats.tables.adjacency import read_blocks, read_lists
from engine.networks.formats.tables.evidence import LINK_EXTENSIONS, LIST_EXTENSIONS
from engine.networks.formats.tables.links import read_links, write_links
from engine.networks.formats.tables.matrix import read_matrix
from engine.networks.formats.tables.positions import read_positions, write_positions
from engine.networks.formats.tables.readings import readings_of
from engine.networks.formats.tables.tossim import read_gains

_SHEETS = (".csv", ".tsv", ".xlsx")
_LINKS = (*LINK_EXTENSIONS, *_SHEETS)
_marked = partial(read_matrix, kind="marked-matrix")


def _fits(name: str) -> Callable[[Content], bool]:
    """Return a function that says whether a file fits the table format with this name."""
    return lambda content: any(reading.format == name and reading.fit for reading in readings_of(content))


TABLES: tuple[Format, ...] = (
    Format(
        "edgelist", "edge list (two ids a line)", _fits("edgelist"), read_links, write_links, _LINKS, True
    ),
    Format("csv", "table of positions (CSV)", _fits("csv"), read_positions, write_positions, _SHEETS, True),
    Format("matrix", "adjacency matrix", _fits("matrix"), read_matrix, None, _SHEETS),
    Format(
        "marked-matrix",
        "adjacency matrix with a mark for no link",
        _fits("marked-matrix"),
        _marked,
        None,
        _SHEETS,
    ),
    Format("adjlist", "adjacency list", _fits("adjlist"), read_lists, None, (*LIST_EXTENSIONS, *_SHEETS)),
    Format("multiline-adjlist", "multiline adjacency list", _fits("multiline-adjlist"), read_blocks),
    Format("tossim", "TOSSIM gains", _fits("tossim"), read_gains),
)
