"""The rows of a sweep, from its folder or from a Parquet file that the page exported."""

import os
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Sweep, load_sweep

ALLOWED = "the folder of a sweep, or the file from its page: Export, All runs, Parquet"


def read_rows(path: str | os.PathLike[str]) -> tuple[Sweep, pa.Table]:
    """The sweep, and its finished rows in the order of their runs. Raises: ScenarioError"""
    folder, name = Folder(Path(path)), os.fspath(path)
    if not folder.path.exists():
        raise ScenarioError("path", name, ALLOWED, "no such file or folder")
    if folder.path.is_dir() and not (folder.path / "sweep.json").exists():
        raise ScenarioError("path", name, ALLOWED, "this folder has no sweep.json")
    files = [folder.chunk(number) for number in folder.chunks()] if folder.path.is_dir() else [folder.path]
    if not files:
        raise ScenarioError("path", name, "a sweep with results", "no run has been played")
    try:
        table = pa.concat_tables(pq.read_table(file, partitioning=None) for file in files)
    except (OSError, pa.ArrowException) as error:
        raise ScenarioError("path", name, ALLOWED, "not readable as Parquet") from error
    if folder.path.is_dir():
        return folder.sweep(), table.sort_by("run")
    document = (table.schema.metadata or {}).get(b"sweep")
    if document is None or "run" not in table.column_names:
        raise ScenarioError("path", name, ALLOWED, "this file holds no sweep document")
    return load_sweep(document, name, checked=True), table.sort_by("run")
