"""Implements `python -m spark_batch archive`, which writes a class data sharing archive so that Spark starts faster.

Java loads some fifteen thousand classes before Spark's first statistics are ready. With the archive this takes half the
time. The archive fits one Java and one Spark. Another Java ignores it and starts as slowly as before.
"""

import os
import sys
import tempfile
from typing import Any

from engine.sweeps import Folder, load_sweep
from spark_batch.driver.job import Job
from spark_batch.spark.java import JAVA_OPTIONS, class_archive, quoted
from spark_batch.spark.session import Session, connect

SWEEP = {
    "version": 1,
    "base": {
        "version": 1,
        "topology": {"kind": "ring", "n": 4},
        "protocol": {"name": "psvr"},
        "duration_s": 2.0,
    },
    "axes": [{"path": "radio.loss", "values": [0.0, 0.1]}],
    "repetitions": 4,
    "compare": "radio.loss",
    "method": "interpreted",
}


def main() -> int:
    """Write Java's class data sharing archive, which makes Spark start faster. Return 0, or 1 if that fails.

    After a failure an older archive stays; Java ignores it if it is incompatible.
    """
    path = class_archive()
    temporary = path.with_suffix(f".{os.getpid()}")
    written = False
    try:
        options = f"{JAVA_OPTIONS} {quoted(f'-XX:ArchiveClassesAtExit={temporary}')}"
        session = connect("local[2]", {"spark.driver.extraJavaOptions": options})
        _load_classes(session)
        _stop(session)
        written = temporary.exists()
        if written:
            temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)
    sys.stdout.write(f"{path}\n" if written else "this Java wrote no class archive\n")
    return int(not written)


def _load_classes(session: Session) -> None:
    """Make Java load every class that sweeps need, by running a small sweep."""
    session.warm_up()
    session.spark.range(1).mapInArrow(lambda batches: batches, "id long").collect()  # as on a cluster
    with tempfile.TemporaryDirectory() as folder:
        session.spark.range(2).write.parquet(f"{folder}/rows")
        session.spark.read.parquet(f"{folder}/rows").collect()  # as `ringcast.sweep` returns its rows
        sweep_folder = Folder(f"{folder}/sweep")
        sweep_folder.claim(load_sweep(SWEEP))
        Job(session, sweep_folder, "archive").play()


def _stop(session: Session) -> None:
    """Stop Spark and wait for Java, which writes the archive when it exits."""
    gateway: Any = session.spark.sparkContext._gateway
    session.stop()
    gateway.shutdown()
    # PySpark's Java process exits when its standard input is closed.
    gateway.proc.stdin.close()
    gateway.proc.wait()
