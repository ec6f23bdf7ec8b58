"""Edge lists: each row has two node ids, and perhaps a delivery ratio. A single id is a node without links."""

from dataclasses import replace

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import NO_VALUE, as_field
from engine.networks.formats.draft import Draft, NetworkFile
from engine.networks.formats.format import Content
from engine.networks.formats.parsed_table import Table, notes_on_ends
from engine.networks.formats.ratio_notes import notes_on_measures, notes_on_zeros
from engine.networks.formats.ratios import add_links, on_channel, with_measures, without_odd_ratios
from engine.networks.formats.tables.evidence import begins_with_counts, first_end
from engine.networks.formats.tables.header import counts_columns, may_be_header
from engine.networks.formats.tables.rows import BLANK, OUR_EDGE_LIST
from engine.networks.formats.tables.table import table_of
from engine.networks.network import Network


def read_links(content: Content) -> NetworkFile:
    """The nodes are the ids that appear, in order of appearance."""
    table = without_odd_ratios(on_channel(table_of(content), content.channel))
    draft, is_named = Draft(notes=list(table.notes)), table.has("source", "target")
    if content.columns and not is_named:
        raise ScenarioError("columns", ",".join(content.columns), "source and target", "no ends of links")
    start = first_end(table)
    at = {end: table.columns[end] if is_named else start + k for k, end in enumerate(("source", "target"))}
    used = with_measures(table, at)
    ends = [row.cells[start : start + 2] for row in table.rows]
    if is_named:
        ends = [[*table.cells(row, at).values()] if row.cells[1:] else row.cells for row in table.rows]
    draft.notes += table.left_out(used.values())
    if not table.is_ours:
        if marks := {cell for cells in ends for cell in cells if cell.lower() in NO_VALUE}:
            ends = [["" if cell in marks else cell for cell in cells] for cells in ends]
            draft.notes.append(f"read as empty cells: {' '.join(sorted(marks))}")
        draft.notes += notes_on_ends(table, ends)
        if table.rows and not table.titles and content.header is None:
            draft.notes += _first_row_notes(table)
    ids = table.ids((cell for cells in ends for cell in cells), draft.notes)
    rows = zip(map(table.where, table.rows), ends, strict=True)
    ends = [[draft.named(ids[cell], where) for cell in cells if cell] for where, cells in rows]
    draft.without_end = sum(len(nodes) < 2 and table.has("source") for nodes in ends)
    alone = sorted(draft.nodes.keys() - {node for pair in ends if pair[1:] for node in pair})
    if draft.without_end and alone:
        listed = f"{len(alone):,}, such as {alone[0]}"
        draft.notes.append(f"nodes that appear only in rows with one end, and have no links: {listed}")
    add_links(table, used, ends, draft)
    draft.notes += [*notes_on_measures(table, used), *notes_on_zeros(table, used)]
    return replace(draft.finish("edgelist", content.name), read_as=table.read_as("links", used))


def _first_row_notes(table: Table) -> list[str]:
    """A note on a first row that was read as a link, although it may be none."""
    counts = begins_with_counts(table)
    line = table.rows[counts > 1].line
    is_apart = table.divider == BLANK and "0" not in table.column(0)[1:] + table.column(1)
    is_apart = is_apart and len(table.rows) > 2 and "1" not in table.column(0) + table.column(1)[1:]
    is_pandas = (is_apart or table.divider not in (BLANK, "->")) and counts_columns(table)
    is_unsure = bool(is_pandas or counts or may_be_header(table))
    return [f"line {line} was read as ids; if it is a header or a count, add --header {line}"] * is_unsure


def write_links(network: Network) -> str:
    """Two ids a line; one id alone where a node has no link, or would lose its place in the order."""
    cells = [as_field(node) for node in network.ids]
    lines = [f"{OUR_EDGE_LIST}: two node ids a line"]
    seen = 0
    for i, j in network.links:
        # Nodes are numbered by first appearance: the next ones must come next.
        fits = j < seen or (j == seen and i < seen) or (i == seen and j == seen + 1)
        if not fits:
            lines += cells[seen:j]
            seen = j
        seen = max(seen, j + 1)
        lines.append(f"{cells[i]} {cells[j]}")
    return "\n".join([*lines, *cells[seen:], ""])
