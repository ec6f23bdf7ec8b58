"""Writes the lines of JSON with which the commands `worker` and `calls` answer on standard output."""

import json
import os
from typing import IO, Any


def reserve_stdout() -> IO[str]:
    """Return a stream to standard output. From now on, whatever else is printed, even by Spark, goes to standard error."""
    out = os.fdopen(os.dup(1), "w", encoding="utf-8")
    os.dup2(2, 1)
    return out


def write_line(out: IO[str], /, **message: Any) -> None:
    """Write a message as a line of JSON, and flush it."""
    out.write(json.dumps(message) + "\n")
    out.flush()
