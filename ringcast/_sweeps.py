"""Defines `ringcast.sweep`, which runs a sweep on Spark, and `ringcast.read_sweep`, which reads a sweep's results."""

from __future__ import annotations

import os
import warnings
from typing import TYPE_CHECKING, Any

from backend.extras import missing
from backend.python.documents import Source, read_sweep_document
from engine.core.errors import ScenarioError
from ringcast._packages import check_packages

if TYPE_CHECKING:
    import pandas as pd
    from pyspark.sql import DataFrame, SparkSession


def sweep(
    document: Source | None = None,
    /,
    *,
    spark: SparkSession | None = None,
    out: str | os.PathLike[str] | None = None,
    **fields: Any,
) -> DataFrame:
    """Run a sweep on Spark, and return a row for each run.

    document: a dict, a file, or the name of an example. `fields` replace its fields.
    spark: a session, which is left as it was. Default: the one that is running, or a new local one.
    out: a folder for the results, as a path or as "s3://BUCKET/PATH". A sweep that was begun there is continued.
    Default: a temporary folder that lasts as long as this process.
    Warns if runs failed, or if their results come with warnings.
    Raises: ScenarioError, and RuntimeError if Spark fails.
    """
    _require_spark("ringcast.sweep")
    check_packages("spark_batch")
    from spark_batch.data_frame import play_sweep

    return play_sweep(read_sweep_document(document, fields), spark, out)


def read_sweep(path: str | os.PathLike[str]) -> SweepResults:
    """Read the folder of a sweep, also at "s3://BUCKET/PATH", or a Parquet file that the web UI exported.

    Starts no Spark. Warns if runs failed, if their results come with warnings, or if the sweep has delivery metrics with
    an old definition. Raises: ScenarioError
    """
    return SweepResults(path)


class SweepResults:
    """The results of a sweep.

    rows: a row for each run, in their order. document: the sweep document.
    axes: a column of `rows` for each axis. metrics: the columns that were measured.
    """

    def __init__(self, path: str | os.PathLike[str]) -> None:
        _require_spark("ringcast.read_sweep")
        check_packages("spark_batch")
        from backend.python.sweep_rows import read_rows
        from spark_batch.folders import open_folder

        self._sweep, table = read_rows(open_folder(path, "path"))
        self.rows: pd.DataFrame = table.to_pandas()
        self.document: dict[str, Any] = self._sweep.plain
        self.axes: list[str] = [axis.columns[0].path for axis in self._sweep.axes]
        self.metrics: list[str] = [name for name in self._sweep.metrics if name in self.rows]

    def scenario(self, run: int) -> dict[str, Any]:
        """The scenario of the run with this number, for `ringcast.run`. Raises: IndexError"""
        from engine.scenario.migrations import document_of_row
        from engine.sweeps.folder import UNRECORDED_ENGINE

        # All rows are of one version, which the earliest versions did not record.
        engine = next(iter(self.rows.get("engine", [])), None) or UNRECORDED_ENGINE
        document = document_of_row(engine, self._sweep.document(int(run)))
        try:
            self._sweep.check_plugins([document["protocol"]["name"]])
        except ScenarioError as error:
            warnings.warn(f"{error.problem}, so this scenario may not reproduce its row", stacklevel=2)
        return document

    def __repr__(self) -> str:
        return f"<SweepResults {self._sweep.name!r}: {len(self.rows):,} of {self._sweep.runs:,} runs>"


def _require_spark(name: str) -> None:
    """Raise ImportError, naming the function `name`, unless the extra `spark` is installed."""
    if advice := missing("spark"):
        raise ImportError(f"{name} {advice}")
