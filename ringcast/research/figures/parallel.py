"""Calls a function many times: in this process, or on Spark in a process that is started for it.

    with on_spark("local[*]"):
        results = map_calls(geometric_routes, [{"n": 100, "mean_degree": 8.0, "seed": seed, …} for seed in range(1000)])

The results are the same either way.
"""

import json
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from backend.system.platforms import spark_problem
from engine.core.errors import ScenarioError
from engine.run.batch import columns, run_batch
from ringcast.research.line_process import LineProcess

CALLS_PER_REQUEST = 2_000
"""Calls that Spark gets at a time. Progress is reported between requests."""

_spark_process: ContextVar[LineProcess | None] = ContextVar("spark_process", default=None)


def _ignore_progress(done: int) -> None:
    """Do nothing; this is the default progress callback."""


@contextmanager
def on_spark(master: str) -> Iterator[None]:
    """Make `map_calls` use this Spark master within the `with` block. Raises: ScenarioError if it does not answer."""
    address = master.partition(";")[0]  # what follows may be a token
    if problem := spark_problem():
        raise ScenarioError("--master", address, "the same without --master", f"this {problem}")
    command = [sys.executable, "-P", "-m", "spark_batch", "calls", "--master", master]
    with LineProcess(command) as process:
        # The first line of the process tells whether it has started.
        answer = _read_answer(process)
        if "error" in answer:
            raise ScenarioError("--master", address, "see there", answer["error"])
        token = _spark_process.set(process)
        try:
            yield
        finally:
            _spark_process.reset(token)


def map_calls[T](
    function: Callable[..., T],
    arguments: Sequence[Mapping[str, Any]],
    on_progress: Callable[[int], None] = _ignore_progress,
) -> list[T]:
    """Call a function of `engine` with each of these keyword arguments. `on_progress` gets the number of calls done.

    On Spark, arguments and results travel as JSON.
    """
    process = _spark_process.get()
    results: list[T] = []
    if process is None:
        for keywords in arguments:
            on_progress(len(results))
            results.append(function(**keywords))
        return results
    name = f"{function.__module__}:{function.__name__}"
    for first in range(0, len(arguments), CALLS_PER_REQUEST):
        on_progress(first)
        request = {"function": name, "arguments": arguments[first : first + CALLS_PER_REQUEST]}
        process.send(json.dumps(request))
        answer = _read_answer(process)
        if "error" in answer:
            raise RuntimeError(answer["error"])
        results += answer["results"]
    return results


def play_runs(
    document: Mapping[str, Any],
    runs: Sequence[Mapping[str, Any]],
    threads: int,
    on_progress: Callable[[int], None] = _ignore_progress,
    *,
    judged: bool = True,
    metrics: Sequence[str] = (),
) -> dict[str, list[Any]]:
    """Simulate runs on the compiled engine, on local threads or on Spark, and return the columns of `run_batch`."""
    if _spark_process.get() is None:
        return run_batch(
            document,
            runs,
            threads=threads,
            engine="compiled",
            judged=judged,
            metrics=metrics,
            on_progress=on_progress,
        )
    # On Spark each run is a batch of its own. The single rows of these batches are then joined into columns.
    calls = [
        {"base": document, "runs": [dict(run)], "engine": "compiled", "judged": judged, "metrics": metrics}
        for run in runs
    ]
    batches = map_calls(run_batch, calls, on_progress)
    return columns({name: values[0] for name, values in batch.items()} for batch in batches)


def _read_answer(process: LineProcess) -> dict[str, Any]:
    """Return the Spark process's next line parsed as JSON, or `{"error": …}` if the process has ended."""
    line = process.receive()
    if not line:
        return {"error": f"the batch process ended with {process.wait()}"}
    answer: dict[str, Any] = json.loads(line)
    return answer
