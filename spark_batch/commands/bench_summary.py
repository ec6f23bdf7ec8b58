"""Measures one summary for `ringcast bench summary`, and prints its CPU time, tasks and peak memory as JSON.

Usage: python -m spark_batch.commands.bench_summary POINTS REPETITIONS. Each measurement needs a process of its own, because
neither Python nor Java returns its memory.
"""

import json
import sys
import tempfile
import time
from typing import Any

import numpy as np
import pyarrow as pa

from engine.sweeps import Folder, Plan, Sweep, load_sweep
from spark_batch.commands.bench_tables import cpu_seconds, peak_memory
from spark_batch.driver.summary import Summaries
from spark_batch.executor.chunks import FAILED, arrow_schema, to_parquet
from spark_batch.spark.session import Session, connect

METRICS = ("delivery_ratio", "delay_s", "hops", "bytes")
CHUNK_RUNS = 10_000


def sweep_of(points: int, repetitions: int) -> Sweep:
    """Return a sweep of this shape. Its runs are never simulated."""
    base = {
        "version": 1,
        "topology": {"kind": "ring", "n": 6},
        "protocol": {"name": "flooding"},
        "duration_s": 4,
    }
    axes = [{"path": "radio.loss", "from": 0, "to": 0.5, "count": points}] if points > 1 else []
    fields = {"axes": axes, "repetitions": repetitions, "metrics": list(METRICS)}
    return load_sweep({"version": 1, "base": base, **fields})


def write_rows(sweep: Sweep, folder: Folder) -> Plan:
    """Fill the folder with random results of the sweep's runs, and return the plan of its chunks."""
    plan, random = Plan.of(sweep.runs, CHUNK_RUNS, CHUNK_RUNS, 1), np.random.default_rng(1)
    folder.claim(sweep)
    schema = arrow_schema(sweep).with_metadata({FAILED: "0"})
    for number in range(plan.chunks):
        run = np.arange(*plan.chunk(number))
        point, repetition = divmod(run, sweep.repetitions)
        known: dict[str, Any] = {"run": run, "point": point, "seed": sweep.first_seed + repetition}
        known |= {"subscribed": np.full(len(run), 100), "received": random.integers(90, 101, len(run))}
        known |= {name: random.random(len(run)) for name in sweep.metrics}
        table = pa.table([known.get(x.name, pa.nulls(len(run), x.type)) for x in schema], schema=schema)
        folder.write_chunk(number, to_parquet(table, folder.origin))
    return plan


def stages(session: Session, tag: str) -> list[Any]:
    """Return Spark's records (StageData) of the stages that have run under this tag."""
    context = session.spark.sparkContext
    tracker, java_context = context.statusTracker(), context._jsc.sc()
    java_context.listenerBus().waitUntilEmpty()  # Spark updates its status asynchronously
    jobs = filter(None, map(tracker.getJobInfo, tracker.getJobIdsForGroup(tag)))
    numbers = sorted({number for job in jobs for number in job.stageIds})
    return [java_context.statusStore().lastStageAttempt(number) for number in numbers]


def summarise(session: Session, sweep: Sweep, tag: str) -> dict[str, float]:
    """Summarise random results of the sweep, and return the cost. `tasks` are those of the costliest stage."""
    with tempfile.TemporaryDirectory() as path:
        folder = Folder(path)
        plan = write_rows(sweep, folder)
        with peak_memory() as peaks:
            before, python_before = cpu_seconds(), time.process_time()
            Summaries(session, sweep, folder, plan, tag).write_final(sweep.runs, 0)
            times = {"cpu_s": cpu_seconds() - before, "python_s": time.process_time() - python_before}
    costs = [(stage.executorCpuTime() / 1e9, stage.numCompleteTasks()) for stage in stages(session, tag)]
    return {
        **times,
        "tasks_s": sum(seconds for seconds, _ in costs),
        "tasks": max(costs, default=(0, 0))[1],
        **peaks,
    }


def main(points: int, repetitions: int) -> None:
    """Print the measurement of a sweep of this shape."""
    # By default, Spark forgets all but the last 1,000 jobs and stages.
    session = connect("local[2]", {f"spark.ui.retained{kind}": "1000000" for kind in ("Jobs", "Stages")})
    try:
        summarise(session, sweep_of(2, 5), "loading")  # loading the driver's code is not measured
        cost = summarise(session, sweep_of(points, repetitions), "measured")
    finally:
        session.stop()
    sys.stdout.write(json.dumps({"points": points, "runs": points * repetitions, **cost}) + "\n")


if __name__ == "__main__":
    main(int(sys.argv[1]), int(sys.argv[2]))
