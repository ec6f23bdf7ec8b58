"""Runs Spark's Python daemon with the engine preloaded, so that its forked workers start at once and share memory.

Modules that start threads on import (pandas, pyarrow) must not be loaded here: threads do not survive a fork.
"""

import gc
import os
import sys
from pathlib import Path

if not sys.flags.safe_path:  # the working folder is first, and may have an `engine.py` of the user's
    sys.path.append(sys.path.pop(0))
# Spark puts a zip of pyspark first, which every process would compile again. The installed package is the same.
# Before each task, it also makes Python read the directory of every known archive again, including that of a large jar.
if _home := os.environ.get("SPARK_HOME"):  # Spark's launcher sets it, but a cluster manager need not
    _SPARK_HOME = Path(_home).resolve()
    sys.path[:] = [
        path
        for path in sys.path
        if not (path.endswith((".zip", ".jar")) and Path(path).parent.resolve().is_relative_to(_SPARK_HOME))
    ]
sys.path_importer_cache.clear()
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # nothing here multiplies matrices
gc.set_threshold(100_000, 20, 20)  # as in `spark_batch.__main__`

import pyspark.worker  # noqa: E402, F401
from pyspark.daemon import manager  # noqa: E402

# Preloaded, like pyspark.worker:
import engine.kernels.studies  # noqa: E402
import engine.run.simulation.compiled_simulation  # noqa: E402, F401
import spark_batch.executor.play  # noqa: E402
import spark_batch.executor.worker_state  # noqa: E402, F401

if __name__ == "__main__":
    gc.freeze()  # otherwise the workers' garbage collection would copy the shared memory
    manager()
