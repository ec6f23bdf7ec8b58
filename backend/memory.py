"""How much memory this process can get."""

import os
from contextlib import suppress
from pathlib import Path

MEMINFO = Path("/proc/meminfo")
CONTAINER_LIMITS = (Path("/sys/fs/cgroup/memory.max"), Path("/sys/fs/cgroup/memory/memory.limit_in_bytes"))


def available_bytes() -> int:
    """The memory that is available on this machine, or the limit of the container if that is less."""
    sizes = [os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")]
    with suppress(OSError, IndexError):
        sizes.append(1024 * int(MEMINFO.read_text().partition("MemAvailable:")[2].split()[0]))
    for path in CONTAINER_LIMITS:
        with suppress(OSError, ValueError):  # "max" is no limit
            sizes.append(int(path.read_text()))
    return min(sizes)
