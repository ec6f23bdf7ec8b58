"""Reads topologies of TinyOS's simulator TOSSIM: `gain 1 2 -60.5` for a link in dB, `noise 1 -105.0 4.0` for a node."""

from engine.networks.formats.cells import number_in
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Row, Table
from engine.networks.formats.tables.table import table_of


def is_tossim(cells: list[str]) -> bool:
    """Return whether the cells are a `gain` or a `noise` line."""
    return len(cells) == 4 and cells[0].lower() in ("gain", "noise") and None not in map(number_in, cells[1:])


def read_gains(content: Content) -> NetworkFile:
    """Read the gains. Each gives one direction, unless a signal of 0 dBm arrives below the receiver's noise floor."""
    table = table_of(content)
    draft = Draft(notes=list(table.notes))
    draft.ratios.is_always_directed = True
    for row in table.rows:
        if not is_tossim(row.cells):
            allowed = "gain, two nodes and dB; or noise, a node and two numbers"
            raise table.error(row, allowed, "not a line of TOSSIM")
    noise_rows = _rows_of(table, "noise")
    # A row `noise 1 -105.0 4.0` has the node in its second cell and the noise floor in its third.
    weak_count = _link_gains(
        table, {row.cells[1]: number_in(row.cells[2]) or 0.0 for row in noise_rows}, draft
    )
    for row in noise_rows:
        draft.named(row.cells[1], table.where(row))
    draft.notes.append("gains were left out: each direction with a gain loses nothing")
    if weak_count:
        draft.notes.append(f"gains below the receiver's noise floor give no link: {weak_count:,}")
    return draft.finish("tossim", content.name)


def _rows_of(table: Table, keyword: str) -> list[Row]:
    return [row for row in table.rows if row.cells[0].lower() == keyword]


def _link_gains(table: Table, noise_floors: dict[str, float], draft: Draft) -> int:
    """Add a link for each gain that reaches the receiver's noise floor, and return how many gains do not.

    >>> _link_gains(table("gain 1 2 -60", "gain 2 3 -110"), {"3": -105.0}, Draft())
    1
    """
    weak = 0
    for row in _rows_of(table, "gain"):
        where = table.where(row)
        sender, receiver = (draft.named(cell, where) for cell in row.cells[1:3])
        # A row is `gain sender receiver dB`. The two directions of a pair give one link.
        if receiver in noise_floors and (number_in(row.cells[3]) or 0.0) < noise_floors[receiver]:
            weak += 1
        else:
            draft.edge(sender, receiver, {}, where, is_directed=True)
    return weak
