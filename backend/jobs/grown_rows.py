"""Merges the chunks of a grown sweep with its earlier rows, which are finished runs although no chunk has them yet.

`engine.sweeps.extension` describes how a sweep grows. This module needs Arrow, so functions import it late.
"""

from collections.abc import Callable, Iterator, Sequence

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from backend.jobs import parquet
from engine.sweeps import Folder, Sweep, extension
from engine.sweeps.columns import NUMBERING, axis_columns
from engine.sweeps.rows import Rows

type Read = Callable[[parquet.Source, Sequence[str]], pa.Table]
"""Returns columns of a Parquet file, with nulls for the columns that it lacks."""


def merged_rows(folder: Folder, sweep: Sweep, columns: Sequence[str], read: Read) -> pa.Table:
    """Return these columns of all finished runs, in the order of the runs. Raises DamagedFile, ScenarioError."""
    names = list(dict.fromkeys([*NUMBERING, *columns]))
    # A job deletes the earlier rows once its chunks have them all, so the chunks are listed afterwards.
    try:
        earlier = list(_earlier_rows(folder, sweep, names, read))
    except FileNotFoundError:
        earlier = []
    # An interrupted extension may have left the plan of the smaller sweep, so the chunks are not compared with it.
    tables = [read(parquet.chunk(folder, None, number), names) for number in folder.chunks()] + earlier
    if not tables:
        return pa.table({name: pa.nulls(0) for name in columns})
    table = pa.concat_tables(tables, promote_options="permissive")
    # A run may be in a chunk, among the earlier rows, or in both places.
    _, firsts = np.unique(table["run"].to_numpy(), return_index=True)
    return table.select(list(columns)).take(firsts)


def _earlier_rows(folder: Folder, sweep: Sweep, names: Sequence[str], read: Read) -> Iterator[pa.Table]:
    """Yield the rows from before the sweep grew, with the numbers and the axis values that they have now."""
    rows = Rows(sweep)
    renewed = ["point", *(name for name in axis_columns(sweep).values() if name in names)]
    for name, data, growth in extension.read_earlier(folder, sweep):
        table = read(parquet.earlier_reader(folder, name, data), names)
        first_rows = {
            old: rows.of(new * sweep.repetitions, {})
            for old in pc.unique(table["point"]).to_pylist()
            if (new := growth.point(old)) is not None
        }
        # The other points must be simulated again.
        places = pc.index_in(table["point"], pa.array(first_rows.keys(), pa.int64()))
        columns = dict(zip(names, table.filter(places.is_valid()).columns, strict=True))
        for column in renewed:
            values = pa.array(
                [row[column] for row in first_rows.values()], parquet.TYPES[rows.columns[column]]
            )
            columns[column] = values.take(places.drop_null())
        repetition = pc.subtract(columns["seed"], sweep.first_seed)
        yield pa.table(
            columns | {"run": pc.add(pc.multiply(columns["point"], sweep.repetitions), repetition)}
        )
