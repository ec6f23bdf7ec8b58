"""Merges the chunks of a grown sweep with its earlier rows, which are finished runs although no chunk has them yet.

`engine.sweeps.extension` describes how a sweep grows. This module needs Arrow, so functions import it late.
"""

from collections.abc import Callable, Iterator, Sequence

import pyarrow as pa

from backend.jobs import parquet
from engine.sweeps import Folder, Sweep, extension
from engine.sweeps.columns import NUMBERING
from engine.sweeps.reuse import NEEDED, best_rows
from engine.sweeps.rows import row_columns

type Read = Callable[[parquet.Source, Sequence[str]], pa.Table]
"""Returns columns of a Parquet file, with nulls for the columns that it lacks."""


def merged_rows(folder: Folder, sweep: Sweep, columns: Sequence[str], read: Read) -> pa.Table:
    """Return these columns of all finished runs, in the order of the runs. Raises DamagedFile, ScenarioError."""
    names = list(dict.fromkeys([*NUMBERING, "error", *columns]))
    # A job deletes the earlier rows once its chunks have them all, so the chunks are listed afterwards.
    try:
        earlier = list(_earlier_rows(folder, sweep, names, read))
    except FileNotFoundError:
        earlier = []
    # An interrupted change may have left the plan of another sweep, so the chunks are not compared with it.
    tables = [read(parquet.chunk(folder, None, number), names) for number in folder.chunks()] + earlier
    if not tables:
        return pa.table({name: pa.nulls(0) for name in columns})
    table = pa.concat_tables(tables, promote_options="permissive")
    # A run may be in a chunk, among the earlier rows, or in both places.
    in_chunks = len(table) - sum(map(len, earlier))
    best = best_rows(table["run"].to_numpy(), table["error"].is_valid().to_numpy(), in_chunks)
    return table.select(list(columns)).take(best)


def _earlier_rows(folder: Folder, sweep: Sweep, names: Sequence[str], read: Read) -> Iterator[pa.Table]:
    """Yield the rows from before the sweep grew, with the numbers and the axis values that they have now."""
    kinds = row_columns(sweep)
    for name, data, reuse in extension.read_earlier(folder, sweep):
        table = read(parquet.earlier_reader(folder, name, data), list(dict.fromkeys([*names, *NEEDED])))
        indices, renewed = reuse.renewed(table.select(NEEDED).to_pydict())
        table = table.take(pa.array(indices, pa.int64()))
        yield pa.table(
            {x: pa.array(renewed[x], parquet.TYPES[kinds[x]]) if x in renewed else table[x] for x in names}
        )
