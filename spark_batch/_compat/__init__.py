"""This package keeps the API that `spark_batch` had in earlier versions working. `engine.compat` explains the table."""

from engine.compat._forwards import Entry, constants, install, names

_UNUSED = "spark_batch._compat.unused"

_CHANGED: dict[str, list[Entry]] = {
    "spark_batch.calls": [names(_UNUSED, "call_on_spark")],
    "spark_batch.chunks": [names(_UNUSED, "play_chunk", instead="play_runs and Folder.write_chunk")],
    "spark_batch.tasks": [
        names(_UNUSED, "chunk_task", instead="rows_task"),
        constants("ROWS_SCHEMA", TASK_SCHEMA="chunk long, runs long, failed long"),
    ],
}

install({}, _CHANGED)
