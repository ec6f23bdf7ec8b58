"""Turns the runs of a sweep into Arrow batches with a row for each delivery or node. Spark's workers run this module."""

import sys
from collections.abc import Iterable, Iterator
from typing import Any

import pyarrow as pa

from engine.run.measure.books import books_of
from engine.run.measure.tables import TABLES
from engine.run.measure.warning_list import all_warnings
from engine.run.measure.window import after_warmup
from engine.run.run import Run
from engine.sweeps import Sweep
from engine.sweeps.columns import NUMBERING, axis_columns
from engine.sweeps.rows import Rows, row_columns
from spark_batch.executor.chunks import TYPES
from spark_batch.executor.play import Player


def arrow_schema(table: str, sweep: Sweep) -> pa.Schema:
    """Return the schema of a table. The numbers of a run and its axes are named and typed as in the sweep's rows."""
    of_rows = row_columns(sweep)
    of_run = {name: of_rows[name] for name in (*NUMBERING, *axis_columns(sweep).values())}
    types = {**of_run, **TABLES[table].types, "warning_kinds": "string"}
    return pa.schema([(name, TYPES[kind]) for name, kind in types.items()])


def batches_of(table: str, sweep: Sweep, runs: Iterable[int]) -> Iterator[pa.RecordBatch]:
    """Simulate these runs, and yield their rows of the table.

    Raises: RuntimeError for a failed run, because its missing rows would bias every aggregate.
    """
    player, rows, schema, logged = Player(sweep), Rows(sweep), arrow_schema(table, sweep), set[str]()

    def read(run: Run) -> dict[str, Any]:
        return {"run": run, "warnings": all_warnings(run, books_of(run), after_warmup(run))}

    for number in runs:
        played = player.compute(number, read, ["missed_by"] if "cause" in schema.names else [])
        if played["error"] is not None:
            raise RuntimeError(f"{_title(sweep, number)} failed: {played['error']}")
        kinds = dict.fromkeys(warning.name for warning in played["warnings"])
        of_run, has_rows = rows.of(number, {}) | {"warning_kinds": ", ".join(kinds) or None}, False
        for part in TABLES[table].parts(played.pop("run")):
            size, has_rows = len(next(iter(part.values()))), True
            arrays = [
                pa.array(part[f.name], f.type)
                if f.name in part
                else pa.repeat(pa.scalar(of_run[f.name], f.type), size)
                for f in schema
            ]
            yield pa.RecordBatch.from_arrays(arrays, schema=schema)
        # No row can carry the warnings of a run without rows, so the executor's log gets each kind once.
        for warning in () if has_rows else played["warnings"]:
            if warning.name not in logged:
                logged.add(warning.name)
                sys.stderr.write(f"warning: {_title(sweep, number)} has no rows. {warning.text}\n")
                sys.stderr.flush()


def _title(sweep: Sweep, run: int) -> str:
    """Name a run for a message, as in "Run 3 (radio.loss = 0.1, seed 2)"."""
    values = [f"{path} = {value}" for path, value in sweep.shown(run // sweep.repetitions).items()]
    return f"Run {run} ({', '.join([*values, f'seed {sweep.seed(run)}'])})"
