"""Implements `python -m spark_batch calls`, which calls functions of `engine` on Spark on request of lines of JSON.

In: {"function": "engine.kernels.studies:gains", "arguments": [{…}, …]}, one call for each object of keyword arguments.
Out: {"is": "ready"}, then for each line {"results": […]} in the order of the calls, or {"error": text}.
"""

import json
import sys
from collections.abc import Callable, Mapping, Sequence
from functools import cache, partial
from typing import Any

from spark_batch.commands.json_lines import reserve_stdout, write_line
from spark_batch.executor import tasks
from spark_batch.spark.broadcast import broadcast
from spark_batch.spark.errors import reason
from spark_batch.spark.session import Session, connect
from spark_batch.spark.worker_check import check_workers

TASKS_PER_SLOT = 8
"""Short tasks keep all slots busy until the end."""


def _call(
    session: Session, make_task: Callable[..., tasks.Task], function: str, arguments: Sequence[Any]
) -> list[Any]:
    """Spread the calls over Spark tasks that `make_task` builds, and return the results in order."""
    texts = tuple(json.dumps(each) for each in arguments)
    task_count = min(len(texts), TASKS_PER_SLOT * session.slots)
    if not task_count:
        return []
    # Spark runs one task for each partition of this range, and a task makes the calls with the indices in it.
    indices = session.spark.range(0, len(texts), 1, task_count)
    rows = indices.mapInArrow(make_task(function, texts), "call long, result string").collect()
    return [json.loads(row.result) for row in sorted(rows, key=lambda row: int(row.call))]


def main(master: str | None, conf: Mapping[str, str]) -> int:
    """Start Spark, and answer each line of JSON on standard input with a line of JSON on standard output.

    A request names a function and a list of arguments to call it with. Return 0 at the end of the input, or 2 if Spark
    does not start.
    """
    answer = partial(write_line, reserve_stdout())

    @cache  # each state is reported only once
    def report(state: str) -> None:
        sys.stderr.write(f"{state}\n")

    try:
        session = connect(master, conf, report)
        check_workers(session, "ringcast calls", report, lambda: False)
    except Exception as error:
        answer(error=reason(error))
        return 2
    # Workers on other machines need Ringcast's code. The empty document means that no compiled code is packed.
    program = None if session.local else tasks.ship("")
    with broadcast(session, partial(tasks.call_task, program=program)) as make_task:
        answer(**{"is": "ready"})
        for line in sys.stdin:
            request = json.loads(line)
            try:
                answer(results=_call(session, make_task, request["function"], request["arguments"]))
            except Exception as error:
                answer(error=reason(error))
    session.stop()
    return 0
