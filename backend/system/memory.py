"""Finds out how much memory this process can get."""

from contextlib import suppress
from pathlib import Path

import psutil

CONTAINER_LIMITS = (Path("/sys/fs/cgroup/memory.max"), Path("/sys/fs/cgroup/memory/memory.limit_in_bytes"))


def available_bytes() -> int:
    """Return the memory that is available on this machine, or the limit of the container if that is less."""
    sizes = [psutil.virtual_memory().available]
    for path in CONTAINER_LIMITS:
        with suppress(OSError, ValueError):  # "max" is no limit
            sizes.append(int(path.read_bytes()))
    return min(sizes)
