"""What differs between Linux, macOS and Windows for the user. The page without a server imports this, too."""

import io
import os
import sys

NO_SPARK = "needs Spark, which Ringcast runs only on Linux and macOS: on Windows, install Ringcast in WSL"


def cores() -> int:
    """The number of cores that this process may use."""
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
    """Why Spark cannot run on this system, as the rest of a sentence about a command; None if it can."""
    return NO_SPARK if sys.platform == "win32" else None
