"""Runs `ringcast sweep` under `spark-submit`, with the same arguments. `ringcast cluster script` prints this path."""

import sys
from pathlib import Path

if __name__ == "__main__":
    # Python puts this folder first, where our statistics.py would hide the standard library's.
    sys.path[:] = [path for path in sys.path if Path(path).resolve() != Path(__file__).resolve().parent]
    try:
        from spark_batch.__main__ import main
    except ImportError as error:
        advice = "Set PYSPARK_DRIVER_PYTHON to the Python in which ringcast[spark] is installed."
        sys.exit(f"error: {sys.executable} cannot run Ringcast: {error}. {advice}")
    sys.argv.insert(1, "sweep")
    sys.exit(main())
