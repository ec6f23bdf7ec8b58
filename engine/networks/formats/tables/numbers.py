"""Columns of numbers without titles: metres or nodes? Ids are whole, recur, and leave few gaps; metres do none of that."""

from engine.networks.formats.cells import is_name, number_in
from engine.networks.formats.tables.positions import untitled_columns
from engine.networks.formats.tables.table import Table


def places_or_links(table: Table) -> tuple[bool, bool]:
    """Whether the numbers in the first two columns may be metres, and whether they may be nodes."""
    columns = untitled_columns(table)
    rows = [row.cells for row in table.rows if len(row.cells) > 1]
    seconds = [number_in(row[1]) for row in rows]
    if None in seconds or not rows:
        return columns is not None and any("°" in row[1] for row in rows), not any(
            "°" in row[1] for row in rows
        )
    firsts = [number_in(row[0]) for row in rows]
    if None in firsts:  # names beside numbers
        if columns is not None and not any(firsts) and all(is_name(row[0]) for row in rows):
            return True, len(set(seconds)) == 1 < len(rows) and _are_digits(
                rows, 1
            )  # or a star around a sink
        return False, all(row[1].isdigit() for row in rows) or any(firsts)
    values = {value for value in (*firsts, *seconds) if value is not None}
    if not all(value >= 0 and value.is_integer() for value in values):
        return columns is not None and (
            len(columns) == 2 or columns[0] == "id" or not _are_digits(rows, 0)
        ), False
    has_loops = any(a == b for a, b in zip(firsts, seconds, strict=True))
    is_dense = max(values) <= len(values) + 1
    if not (_are_digits(rows, 0) and _are_digits(rows, 1)):  # 2.0 may be the node 2
        is_mixed = any(row[0].isdigit() for row in rows) and (columns is None or len(columns) == 2)
        are_links = is_dense and not has_loops
        return columns is not None and not (is_mixed and are_links), are_links
    return _whole_numbers(rows, columns, is_dense, has_loops)


def _are_digits(rows: list[list[str]], column: int) -> bool:
    return all(row[column].isdigit() for row in rows)


def _whole_numbers(
    rows: list[list[str]], columns: tuple[str, ...] | None, is_dense: bool, has_loops: bool
) -> tuple[bool, bool]:
    """The same for two columns of digits. `is_dense`: they use nearly all numbers up to the largest."""
    firsts, seconds = [row[0] for row in rows], [row[1] for row in rows]
    ids = {*firsts, *seconds}
    if len(rows) > 2 and len(rows[0]) > 2 and ids <= {"0", "1"}:  # a matrix that is not square, or movements
        return False, False
    starts = {row[0]: row[1] for row in reversed(rows)}
    begin_together = set(starts.values()) == {"0"} or len(set(starts.values())) == 1 < len(starts)
    if all(len(row) == 4 for row in rows) and len(starts) < len(rows) and begin_together:
        return False, False  # each node at the first time, then later
    if columns is None or len(rows) < 2:
        return False, True
    if columns[0] != "id":
        is_grid = has_loops and all(node.endswith(("0", "5")) for node in ids) and len(ids) > 1
        is_scattered = len(ids) > 1.7 * len(rows)
        return not is_dense and (is_grid or is_scattered), True
    known = set(firsts)
    are_metres = len(set(seconds)) > 1 and 2 * sum(second in known for second in seconds) < len(rows)
    is_counted = firsts in ([str(k + start) for k in range(len(rows))] for start in (0, 1))
    if are_metres and is_counted:
        return True, is_dense
    return has_loops or (not is_dense and (are_metres or is_counted) and seconds[0] not in known), True
