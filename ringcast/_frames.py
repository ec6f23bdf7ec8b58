"""Converts pandas DataFrames to input: to a CSV table for the network readers, or to the entries of a scenario field.

Every run imports this module, so it imports the table readers only in the functions that need them.
"""

import csv
import io
import re
import sys
from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from functools import partial
from typing import Any

from engine.core.errors import ScenarioError
from engine.documents.field_types import as_whole
from engine.networks.explicit import Explicit
from engine.networks.formats.cells import listed_in
from engine.networks.formats.draft import Draft
from engine.networks.formats.titles import columns_of, is_delivery_ratio, is_id, is_loss, is_neighbour
from engine.networks.formats.unit_names import SECONDS, unit_in
from ringcast._labels import Labels, builtin, text_of
from ringcast.inputs.inputs import Input, Loaded
lazy from engine.networks.formats.tables.matrix import MATRICES, mark_in
lazy from engine.networks.formats.tables.positions import NO_IDS

LISTS = {
    re.compile(r"topology\.links"): ("source", "target"),
    re.compile(r"topology\.quality"): ("there", "back"),
    re.compile(r"mobility\.paths\..+"): ("time", "x", "y"),
}
"""The fields whose entries are lists instead of objects, with the meaning of each item."""


def is_frame(value: object) -> bool:
    """Whether the value is a pandas DataFrame. This does not import pandas: a program with a DataFrame has done so."""
    return isinstance(value, getattr(sys.modules.get("pandas"), "DataFrame", ()))


def is_table(value: object) -> bool:
    """Whether the value is a DataFrame, or a Series with a named index such as `groupby` returns."""
    series: Any = getattr(sys.modules.get("pandas"), "Series", ())
    return is_frame(value) or (isinstance(value, series) and any(value.index.names))


def as_frame(table: Any) -> Any:
    """Return a DataFrame unchanged, or convert a Series to a DataFrame with one column."""
    if is_frame(table):
        return table
    return table.to_frame("value" if table.name in (None, *table.index.names) else table.name)


def as_rows(frame: Any, path: str) -> list[Any]:
    """Convert a DataFrame to the list of entries of the scenario field at `path`. Raises: ScenarioError

    Each row becomes a dict without its empty cells, or a list if the field is in LISTS.
    """
    item_roles = next((item_roles for pattern, item_roles in LISTS.items() if pattern.fullmatch(path)), None)
    frame = _with_flat_columns(frame)
    # The index becomes columns, unless the columns alone can supply exactly the items of a list entry.
    if (
        item_roles is None
        or len(frame.columns) != len(item_roles)
        or _roles_of_index(frame).keys() & item_roles
    ):
        frame = _with_index(frame, "id" if path == "topology.nodes" and "id" not in frame.columns else "")
    names, rows = list(map(str, frame.columns)), _cells(frame)
    if item_roles is None:
        if duplicate := next((name for name in names if names.count(name) > 1), None):
            raise ScenarioError(
                path, duplicate, "a DataFrame whose columns have different names", "column given twice"
            )
        return [
            {name: cell for name, cell in zip(names, row, strict=True) if cell is not None} for row in rows
        ]
    # The items of a list entry are found by the names of the columns, or else taken in the order of the columns.
    column_of_role = columns_of(names)
    if set(item_roles) <= column_of_role.keys():
        return [[row[column_of_role[item]] for item in item_roles] for row in rows]
    if len(names) != len(item_roles):
        allowed = f"a DataFrame with the columns {', '.join(item_roles)}"
        raise ScenarioError(path, ", ".join(names), allowed, "unknown columns")
    return rows


def as_input(frame: Any, options: Mapping[str, Any]) -> Input:
    """Convert a DataFrame to a CSV file in memory, with the options for reading it. Raises: ScenarioError

    An adjacency matrix is written with its row labels. In any other table, an index with a meaning becomes columns.
    """
    if frame.empty:
        raise ScenarioError("DataFrame", "no rows", "a row for each link, node or position", "empty")
    options = dict(options)
    if "columns" not in options and (matrix := _as_matrix(frame, options.get("format"))) is not None:
        frame = matrix
        # The name of an axis may say that the cells are losses or ratios. The CSV's corner cell tells the reader.
        has_losses = any(is_loss(str(axis.name)) for axis in frame.axes)
        # If an extreme entry such as -1 may mean "no link", the reader is left to detect the kind of matrix.
        if not has_losses and not mark_in(frame.select_dtypes("number").fillna(0).to_numpy().tolist()):
            options.setdefault("format", "matrix")
        ratios = (str(axis.name) for axis in frame.axes if is_delivery_ratio(str(axis.name)))
        frame = frame.rename_axis(index=["loss" if has_losses else next(ratios, "")]).reset_index()
    else:
        frame = _with_flat_columns(frame)
        if _counts_index(frame, options.get("columns", ())):
            frame = _with_index(frame, _meaning_of_index(frame))
    has_header = any(isinstance(name, str) for name in frame.columns)
    rows = [list(frame.columns)] * has_header + _cells(frame)
    # `rows[has_header:]` are the rows below the header, if there is a header.
    _write_neighbours(list(map(str, frame.columns)), options.get("columns", ()), rows[has_header:])
    text = io.StringIO()
    csv.writer(text, quoting=csv.QUOTE_NONNUMERIC, lineterminator="\n").writerows(
        [cell if type(cell) in (int, float) else "" if cell is None else text_of(cell) for cell in row]
        for row in rows
    )
    data = text.getvalue().encode(errors="replace")
    return Input("DataFrame", {"header": int(has_header), **options}, data)


def _write_neighbours(names: list[str], roles: Sequence[str], rows: list[list[Any]]) -> None:
    """Replace the lists of neighbours in `rows` by text such as "[a, b]", except lists that are themselves node ids.

    `names` are the column names, and `roles` is the option `columns`. Raises: ScenarioError
    """
    # Find the columns with neighbours: the target column if it is known, and otherwise the likely columns.
    column_of_role = {role: k for k, role in enumerate(roles[: len(names)])} or columns_of(names)
    likely_columns = [
        k for k, name in enumerate(names) if not roles and (is_neighbour(name) or k == 1 == len(names) - 1)
    ]
    ids_are_sequences = any(isinstance(row[column_of_role.get("source", 0)], list | tuple) for row in rows)
    for k in [column_of_role["target"]] if "target" in column_of_role else likely_columns:
        for row in (row for row in rows if isinstance(row[k], list | set)):
            # If node ids are sequences, such as (x, y), a flat list is one id and not a list of neighbours.
            if ids_are_sequences and row[k] and not any(isinstance(item, list | tuple) for item in row[k]):
                continue
            row[k] = _list_as_text(row[k], names[k], is_end="source" in roles)


def _list_as_text(nodes: list[Any] | set[Any], column: str, *, is_end: bool) -> str:
    """Format a list of nodes as "[a, b]".

    Raises: ScenarioError if the column holds one end of a link (`is_end`), or if the text would be read as other ids.
    """
    items = [text_of(as_whole(node)) for node in nodes if sys.modules["pandas"].isna(node) is not True]
    text = f"[{', '.join(sorted(items) if isinstance(nodes, set) else items)}]"
    # Parsing the text again reveals ids that would not survive, such as an id that contains a separator.
    if is_end or sorted(listed_in(text)) != sorted(items):
        allowed = f"a row for each link, as frame.explode({column!r}) gives; or --columns without this column"
        raise ScenarioError("DataFrame", text[:60], allowed, "a list in place of a node")
    return text


def with_ids_of_index(frame: Any, loaded: Loaded, given: Input) -> Loaded:
    """Return the loaded network with node ids from the DataFrame's index, if it has positions but no column of ids.

    The names of the columns do not matter. Raises: ScenarioError if it is ambiguous whether the index holds the ids.
    """
    topology, index = loaded.topology, frame.index.to_flat_index()
    # An index with duplicates, or with times (the dtype kinds "m" and "M"), cannot hold node ids.
    if not isinstance(topology, Explicit) or not index.is_unique or index.dtype.kind in "mM":
        return loaded
    # The reader has numbered the nodes itself, so the labels of the index replace these numbers.
    if loaded.lacks_ids:
        draft = Draft()
        ids = [draft.id_of(text_of(as_whole(label)), "DataFrame, index") for label in index.tolist()]
        nodes = tuple(node.model_copy(update={"id": ids[int(node.id)]}) for node in topology.nodes)
        notes = tuple(note for note in loaded.notes if note != NO_IDS)
        return loaded._replace(topology=topology.model_copy(update={"nodes": nodes}), notes=notes)
    # With a header, the reader took the first column for the ids, although it may be an attribute.
    uses_header = given.options["header"] and "columns" not in given.options
    if loaded.format == "csv" and uses_header and _may_lack_ids(frame):
        column = builtin(frame.columns[0])
        allowed = f'frame.set_index({column!r}).rename_axis("id") for the column; or frame.rename_axis("id") for the index'
        # An index of mere row numbers is unlikely to hold the ids, so it gets a note instead of an error.
        if not _is_default(index.sort_values()):
            raise ScenarioError(
                "DataFrame", column, allowed, "ambiguous: the index or this column may hold the ids"
            )
        note = f'the column {column} was read as the ids; frame.rename_axis("id") takes them from the index'
        return loaded._replace(notes=(*loaded.notes, note))
    # Without a header or options, a text index beside numeric columns may name the nodes.
    is_guessed = not given.options["header"] and not {"columns", "format"} & given.options.keys()
    has_names = index.dtype.kind not in "iuf" and all(dtype.kind in "iuf" for dtype in frame.dtypes)
    if is_guessed and has_names and loaded.format not in MATRICES:
        allowed = "--columns x,y or --columns x,y,z for positions; or --columns source,target for links"
        raise ScenarioError("DataFrame", text_of(index[0]), allowed, "ambiguous: the index may name nodes")
    return loaded


def _lists_neighbours(frame: Any, topology: object) -> bool:
    """Return whether the DataFrame may be an adjacency list with the nodes in its index, which the reader ignored.

    `topology` is what the reader made of it. A numeric index counts only if all its nodes list each other, and a text
    index if one of its labels also occurs in a cell.
    """
    # If the index has a name or the column names have known meanings, the reader has not guessed.
    if (
        not isinstance(topology, Explicit)
        or _named_levels(frame)
        or columns_of(list(map(str, frame.columns)))
    ):
        return False
    rows = zip(_texts(frame.index), _cells(frame), strict=True)
    pairs = {(node, text_of(as_whole(cell))) for node, row in rows for cell in row if cell is not None}
    # A node that lists itself rules out an adjacency list. If both readings give the same links, nothing was lost.
    if any(a == b for a, b in pairs) or set(map(frozenset, pairs)) == set(map(frozenset, topology.links)):
        return False
    if frame.index.dtype.kind in "iuf":
        return all((b, a) in pairs for a, b in pairs)
    return not {a for a, _ in pairs}.isdisjoint(b for _, b in pairs)


def _may_lack_ids(frame: Any) -> bool:
    """Whether the first column, which was read as the ids, may be an attribute such as `battery`."""
    names, first = list(map(str, frame.columns)), frame.iloc[:, 0]
    # The first column is in doubt only if no name identifies the ids, and it holds numbers that differ from the index.
    is_named = (
        is_id(names[0]) or "id" in columns_of(names) or _named_levels(frame) or _meaning_of_index(frame)
    )
    return not is_named and first.dtype.kind in "iuf" and _texts(first) != _texts(frame.index)


def add_labels(frame: Any, ids: Collection[str], labels: Labels) -> None:
    """Remember the values that became these node ids, so that results name the nodes as the DataFrame does."""
    columns = [list(column) for column in zip(*_cells(frame), strict=True)]
    if _as_matrix(frame, None) is not None:  # the entries of a matrix are not nodes
        columns = []
    else:
        columns += [frame.index.get_level_values(k).tolist() for k in _named_levels(frame)]
    # A column or index is taken to hold node labels if all its values occur among the ids.
    for column in (*columns, frame.index.tolist()):
        label_by_text = {text_of(cell): cell for cell in map(as_whole, column) if cell is not None}
        if all(text in ids for text in label_by_text):
            for label in label_by_text.values():
                labels.add(tuple(label) if isinstance(label, list) else label)


def _texts(labels: Any) -> list[str]:
    """Return the labels of an index or the values of a Series as text, with 1.0 written as "1"."""
    return [text_of(as_whole(label)) for label in labels.tolist()]


def _is_default(labels: Any) -> bool:
    """Whether the labels are pandas' default 0, 1, 2, … in this order."""
    return _texts(labels) == list(map(str, range(len(labels))))


def _as_matrix(frame: Any, chosen: str | None) -> Any:
    """Return the DataFrame with its rows in the order of its columns if it is an adjacency matrix, or else None.

    A matrix has the same labels on both axes, as in `networkx.to_pandas_adjacency`. With default labels, a short list of
    links may be square too, so the cells decide. `chosen` is the format that the user gave.
    """
    if len(frame) != len(frame.columns) or sorted(row_labels := _texts(frame.index)) != sorted(
        _texts(frame.columns)
    ):
        return None
    column_of_label = {text: k for k, text in enumerate(_texts(frame.columns))}
    matrix = frame.iloc[sorted(range(len(row_labels)), key=lambda k: column_of_label[row_labels[k]])]
    if chosen in MATRICES or not _is_default(frame.columns) or frame.index.dtype.kind not in "iuf":
        return matrix
    # With default labels, require an empty diagonal, and either symmetry or a reordered index.
    cells, is_reordered = _cells(matrix), len(row_labels) > 2 and not _is_default(frame.index)
    is_regular = is_reordered or cells == list(map(list, zip(*cells, strict=True)))
    return matrix if is_regular and not any(row[k] for k, row in enumerate(cells)) else None


def check_labels(frame: Any, loaded: Loaded, given: Input) -> None:
    """Raise ScenarioError if reading the DataFrame has ignored row or column labels that may be the names of nodes.

    That can happen to an adjacency list with its nodes in the index, and to a matrix whose axes have different labels.
    """
    is_explicit = "columns" in given.options or given.options.get("format") == "edgelist"
    if (
        loaded.format in ("edgelist", "adjlist")
        and not is_explicit
        and _lists_neighbours(frame, loaded.topology)
    ):
        allowed = "frame.reset_index() with --format adjlist for neighbours; or --format edgelist for links"
        raise ScenarioError(
            "DataFrame", _texts(frame.index)[0], allowed, "ambiguous: the index may name nodes"
        )
    if loaded.format not in MATRICES or len(frame) != len(frame.columns):
        return
    if _as_matrix(frame, given.options.get("format")) is not None:
        return
    # The table was read as a matrix, although its axes have different labels. That is safe only if the row labels
    # are default numbers or a named index, and the column labels are default numbers or were written as a header.
    rows_are_understood = _is_default(frame.index) or None not in frame.index.names
    if not (rows_are_understood and (given.options["header"] or _is_default(frame.columns))):
        sample_labels = " and ".join(", ".join(_texts(labels[:3])) for labels in (frame.index, frame.columns))
        allowed = (
            "the same labels on both axes, with --format matrix; if rows and columns are in the same order, "
            "copy the labels with frame.set_axis(frame.index, axis=1) or frame.set_axis(frame.columns)"
        )
        raise ScenarioError(
            "DataFrame", sample_labels, allowed, "ambiguous: the labels of the rows and columns"
        )


def _meaning_of_index(frame: Any) -> str:
    """Guess what an unnamed index holds: "time", "id" for the ids of positions, or "" for mere row numbers."""
    column_of_role = columns_of(list(map(str, frame.columns)))
    # The dtype kinds "m" and "M" are durations and dates.
    if frame.index.dtype.kind in "mM":
        return "" if "time" in column_of_role else "time"
    has_positions = {"x", "y"} <= column_of_role.keys() or {"latitude", "longitude"} <= column_of_role.keys()
    if not has_positions or {"id", "source", "time"} & column_of_role.keys():
        return ""
    # An integer index counts as ids only if no column of unknown meaning could hold them instead.
    return "id" if len(column_of_role) == len(frame.columns) or frame.index.dtype.kind not in "iu" else ""


def _with_flat_columns(frame: Any) -> Any:
    """Flatten multi-level column names, so that `("pdr", "mean")` becomes `pdr_mean`."""
    if frame.columns.nlevels == 1:
        return frame
    return frame.set_axis(["_".join(filter(None, map(str, name))) for name in frame.columns], axis=1)


def _named_levels(frame: Any) -> list[int]:
    """Return the levels of the index that count as columns: none unless a level has a name that no column has."""
    levels = {k: name for k, name in enumerate(frame.index.names) if name not in list(frame.columns)}
    return list(levels) if any(name is not None for name in levels.values()) else []


def _roles_of_index(frame: Any) -> dict[str, int]:
    """Map each role that a name of the index stands for, such as "source", to its position among the named levels."""
    return columns_of([str(frame.index.names[k]) for k in _named_levels(frame)])


def _counts_index(frame: Any, roles: Sequence[str]) -> bool:
    """Return whether the DataFrame's index should become its first columns before it is read as a table.

    `roles` are the meanings that the user has given to the columns. If there is exactly one role for each column, the
    index is left out, unless its names match the first roles. Raises: ScenarioError if both readings are plausible.
    """
    if len(roles) != len(frame.columns):
        return True
    levels, index_roles = _named_levels(frame), _roles_of_index(frame)
    if index_roles and all(role in roles[k : k + 1] for role, k in index_roles.items()):
        return True
    if levels and {"id", "source"} & {*roles}:
        names = ", ".join(map(str, _with_index(frame, "").columns))
        allowed = f"a role or - for each of {names}; or frame.reset_index(drop=True)"
        raise ScenarioError("columns", ",".join(roles), allowed, "ambiguous: with or without the index")
    return False


def _with_index(frame: Any, name: str) -> Any:
    """Move the index into the first columns. An unnamed index becomes the column `name`, or stays if `name` is empty."""
    if levels := _named_levels(frame):
        return frame.reset_index(levels)
    if not name or None not in frame.index.names:
        return frame
    return frame.set_axis(frame.index.to_flat_index().rename(name)).reset_index()


def _cells(frame: Any) -> list[list[Any]]:
    """Return the rows as lists of built-in values: None if missing, and durations in the unit of the column's name."""
    columns = []
    for column in (frame.iloc[:, k] for k in range(len(frame.columns))):
        # Through text, a float32 of 1.2 stays 1.2 instead of becoming 1.2000000476837158.
        values = column.astype(str).tolist() if column.dtype == "float32" else column.tolist()
        unit_s = SECONDS.get(unit_in(str(column.name)), 1.0)
        convert = float if column.dtype == "float32" else partial(_cell, unit_s=unit_s)
        columns.append([None if gap else convert(x) for x, gap in zip(values, column.isna(), strict=True)])
    return list(map(list, zip(*columns, strict=True)))


def _cell(value: Any, unit_s: float) -> Any:
    """Convert a cell to a built-in value. A duration becomes a number of units of `unit_s` seconds."""
    return value.total_seconds() / unit_s if isinstance(value, timedelta) else builtin(value)
