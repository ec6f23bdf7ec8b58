"""Handles differences between Linux, macOS and Windows. The standalone HTML file imports this module too."""

import io
import os
import sys

NO_SPARK = "needs Spark, which Ringcast runs only on Linux and macOS: on Windows, install Ringcast in WSL"


def cores() -> int:
    """Return the number of cores that this process may use."""
    if sys.platform == "linux":
        count = len(os.sched_getaffinity(0))
    else:
        count = os.cpu_count() or 1
    return count


def use_utf8_output() -> None:
    """Let standard output and error write UTF-8: also into a pipe or file on Windows, and in an ASCII locale."""
    for stream in (sys.stdout, sys.stderr):
        if not isinstance(stream, io.TextIOWrapper):
            continue
        if (sys.platform == "win32" and not stream.isatty()) or stream.encoding.lower() == "ascii":
            stream.reconfigure(encoding="utf-8", errors=stream.errors, newline="\n")


def spark_problem() -> str | None:
    """Return why Spark cannot run on this system, worded to follow a command's name, or None if it can run."""
    return NO_SPARK if sys.platform == "win32" else None
