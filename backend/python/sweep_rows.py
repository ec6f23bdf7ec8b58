"""The rows of a sweep, from its folder or from a Parquet file that the page exported."""

from collections.abc import Iterable
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep, load_sweep

ALLOWED = "the folder of a sweep, or the file from its page: Export, All runs, Parquet"


def read_rows(folder: Folder) -> tuple[Sweep, pa.Table]:
    """The sweep, and its finished rows in the order of their runs. `folder` may be the file. Raises: ScenarioError"""
    name = str(folder)
    if folder.local and folder.path.is_file():
        return _read_export(folder.path)
    if not folder.exists("sweep.json"):
        exists = folder.path.exists() if folder.local else folder.files.entries()
        problem = "this folder has no sweep.json" if exists else "no such file or folder"
        raise ScenarioError("path", name, ALLOWED, problem)
    if not (numbers := list(folder.chunks())):
        raise ScenarioError("path", name, "a sweep with results", "no run has been played")
    table = _table(map(pa.BufferReader, folder.read_chunks(numbers)), name)
    return folder.sweep(), table.sort_by("run")


def _read_export(path: Path) -> tuple[Sweep, pa.Table]:
    name = str(path)
    table = _table([path], name)
    document = (table.schema.metadata or {}).get(b"sweep")
    if document is None or "run" not in table.column_names:
        raise ScenarioError("path", name, ALLOWED, "this file holds no sweep document")
    return load_sweep(document, name, checked=True), table.sort_by("run")


def _table(files: Iterable[Path | pa.BufferReader], name: str) -> pa.Table:
    try:
        return pa.concat_tables(pq.ParquetFile(file).read() for file in files)
    except (OSError, pa.ArrowException) as error:
        raise ScenarioError("path", name, ALLOWED, "not readable as Parquet") from error
