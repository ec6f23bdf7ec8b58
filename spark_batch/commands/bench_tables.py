"""Measures one sweep, table or join for `ringcast bench tables`, and prints its rows, CPU time and peak memory as JSON.

Usage: python -m spark_batch.commands.bench_tables sweep|deliveries|nodes|join RUNS. Each measurement needs a process of its
own, because neither Python nor Java returns its memory.
"""

import json
import os
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress

import psutil

from engine.sweeps import Sweep, load_sweep
from spark_batch.data_frame import play_sweep
from spark_batch.table_frame import lazy_table

SAMPLE_S = 0.1


def sweep_of(runs: int) -> Sweep:
    """Return a sweep of PSVR on 100 nodes, in which each run has 200 publications and about 10,000 deliveries."""
    traffic = {
        "publishers": 10,
        "subscribers": 50,
        "publications": "periodic",
        "rate_per_s": 1,
        "start_s": 40,
    }
    base = {
        "version": 1,
        "topology": {"kind": "geometric", "n": 100, "mean_degree": 12},
        "protocol": {"name": "psvr"},
        "workload": traffic,
        "duration_s": 60,
    }
    fields = {"repetitions": runs, "method": "compiled", "metrics": ["hops_per_delivery", "delay_s"]}
    return load_sweep({"version": 1, "base": base, **fields})


def busy_sweep_of(runs: int) -> Sweep:
    """Return a sweep of flooding on 100 nodes, in which each run has 400 publications and 39,600 deliveries."""
    traffic = {
        "publishers": 20,
        "subscribers": 100,
        "publications": "periodic",
        "rate_per_s": 1,
        "start_s": 1,
    }
    base = {
        "version": 1,
        "topology": {"kind": "grid", "rows": 10, "cols": 10},
        "protocol": {"name": "flooding"},
        "workload": traffic,
        "duration_s": 21,
    }
    fields = {"repetitions": runs, "method": "compiled", "metrics": ["delay_s"]}
    return load_sweep({"version": 1, "base": base, **fields})


def aggregate(kind: str, runs: int) -> int:
    """Simulate the runs, aggregate their rows on Spark, and return the number of rows."""
    if kind == "sweep":
        return play_sweep(sweep_of(runs), None, None).count()
    if kind == "join":
        deliveries, nodes = (lazy_table(x, busy_sweep_of(runs), None, None) for x in ("deliveries", "nodes"))
        subscribers = nodes.selectExpr("run", "node AS subscriber", "sent")
        table, key, value = subscribers.join(deliveries, ["run", "subscriber"]), "sent", "delay_s"
    else:
        table = lazy_table(kind, sweep_of(runs), None, None)
        key, value = ("hops", "delay_s") if kind == "deliveries" else ("node", "energy_j")
    return sum(row["count(1)"] for row in table.groupBy(key).agg({"*": "count", value: "avg"}).collect())


def cpu_seconds() -> float:
    """Return the CPU time of this process and its descendants, including those that have ended."""
    seconds = 0.0
    for process in (psutil.Process(), *psutil.Process().children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            times = process.cpu_times()
            seconds += times.user + times.system + times.children_user + times.children_system
    return seconds


@contextmanager
def peak_memory() -> Iterator[dict[str, int]]:
    """Yield a dict that holds the highest resident memory of this process and of Java while the block runs."""
    java = next(x for x in psutil.Process().children(recursive=True) if x.name().startswith("java"))
    processes = {"python_bytes": psutil.Process(), "java_bytes": java}
    peaks, ended = {name: x.memory_info().rss for name, x in processes.items()}, threading.Event()

    def sample() -> None:
        while not ended.wait(SAMPLE_S):
            peaks.update({name: max(peaks[name], x.memory_info().rss) for name, x in processes.items()})

    thread = threading.Thread(target=sample)
    thread.start()
    try:
        yield peaks
    finally:
        ended.set()
        thread.join()


def main(kind: str, runs: int) -> None:
    """Print the measurement of this kind and size."""
    # The session is the same as in a user's program. Spark fails a job whose results for the driver exceed 1 MB.
    os.environ["PYSPARK_SUBMIT_ARGS"] = "--master local[1] --conf spark.driver.maxResultSize=1m pyspark-shell"
    aggregate(kind, 2)  # loading code is not measured
    with peak_memory() as peaks:
        before = cpu_seconds()
        rows = aggregate(kind, runs)
        cpu_s = cpu_seconds() - before
    sys.stdout.write(json.dumps({"kind": kind, "runs": runs, "rows": rows, "cpu_s": cpu_s, **peaks}) + "\n")


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
