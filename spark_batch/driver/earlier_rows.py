"""Finds the rows that an extended sweep has already, so that workers simulate only the other runs.

`engine.sweeps.extension` describes how a sweep is extended.
"""

import sys
from bisect import bisect_left
from collections.abc import Callable

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq

from engine.sweeps import Folder, Sweep
from engine.sweeps.damage import matches_checksum
from engine.sweeps.extension import read_earlier
from spark_batch.executor.chunks import arrow_schema, to_parquet


def decode_earlier(sweep: Sweep, data: bytes) -> pa.Table | None:
    """Decode a Parquet file of results from before the sweep got more repetitions, and renumber its runs for `sweep`.

    Return None if the file is damaged or empty.
    """
    if matches_checksum(data) is False:
        return None
    schema = arrow_schema(sweep)
    try:
        table = pq.ParquetFile(pa.BufferReader(data)).read(use_threads=False)
        table.validate(full=True)
        table = table.cast(schema)
    except (OSError, ValueError, pa.ArrowException):
        return None
    # A run's number is point * repetitions + (seed - first_seed), so it changes with the repetitions.
    runs = pc.add(
        pc.multiply(table["point"], sweep.repetitions), pc.subtract(table["seed"], sweep.first_seed)
    )
    return table.set_column(0, schema.field("run"), runs) if table.num_rows else None


class EarlierRows:
    """An index of a folder's earlier rows by run number. It is false if there are none.

    The constructor reads every file, and calls `poll` for each. Raises: ScenarioError
    """

    def __init__(self, folder: Folder, sweep: Sweep, poll: Callable[[], None]) -> None:
        self._folder, self._sweep = folder, sweep
        self._files: list[tuple[int, int, str]] = []  # the first run, the last run and the name
        for name, data in read_earlier(folder, sweep):
            poll()
            if (table := decode_earlier(sweep, data)) is None:
                sys.stderr.write(f"{name} in {folder} is damaged, and its runs will be simulated again\n")
            else:
                self._files.append((pc.min(table["run"]).as_py(), pc.max(table["run"]).as_py(), name))
        self._files.sort()
        self._longest = max((last - first for first, last, _ in self._files), default=0)

    def __bool__(self) -> bool:
        return bool(self._files)

    def between(self, first: int, end: int) -> bytes:
        """Return the earlier rows of the runs `first` to `end` - 1 as a Parquet file, or nothing if there are none."""
        # The files are sorted by their first run, and none spans more than `_longest` runs after it. So a binary
        # search narrows them down to the files that can overlap the range.
        start, stop = (bisect_left(self._files, (run,)) for run in (first - self._longest, end))
        names = [name for _, last, name in self._files[start:stop] if last >= first]
        tables = [decode_earlier(self._sweep, data) for data in self._folder.files.read_each(names)]
        is_wanted = (pc.field("run") >= first) & (pc.field("run") < end)
        wanted = [table.filter(is_wanted) for table in tables if table is not None]
        return to_parquet(pa.concat_tables(wanted)) if wanted else b""
