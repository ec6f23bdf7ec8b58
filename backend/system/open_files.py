"""Raises this process's limit on open files."""

import sys

if sys.platform != "win32":
    import resource

MOST_FILES = 65_536


def allow_many_files() -> int:
    """Raise the limit on open files, and thus on connections, as far as the system allows. Return the new limit."""
    limit = MOST_FILES
    if sys.platform != "win32":
        soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
        if hard != resource.RLIM_INFINITY:
            limit = min(hard, limit)
        # Halve the requested limit until the system accepts it, or it is no higher than the present (soft) limit.
        while soft != resource.RLIM_INFINITY and soft < limit:
            try:
                resource.setrlimit(resource.RLIMIT_NOFILE, (limit, hard))
                break
            except ValueError, OSError:  # macOS names no hard limit, but has one
                limit = max(soft, limit // 2)
    return limit
