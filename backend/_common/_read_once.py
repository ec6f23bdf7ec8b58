"""Remembers the latest results of file readers, because a study passes the same file for each seed.

Only the Python package uses this. The server must keep no visitor's file, and the command line reads a file once anyway.
"""

from collections.abc import Callable
from functools import lru_cache
from hashlib import sha256
from typing import Any, TypeVar, cast

_Read = TypeVar("_Read", bound=Callable[..., Any])
MOST_KEPT = 4
"""The readers limit the size of each result, so this number limits the memory."""


def read_once(read: _Read) -> _Read:
    """Return a reader that reuses its result for the same bytes, which are its first argument, and the same options.

    Callers share the result, so they must not change it or pass it on to a user. Errors are not remembered.
    """

    def remembering(data: bytes, *arguments: Any, **options: Any) -> Any:
        # Only a hash of the content is kept, because a file may have secret keys that its result lacks.
        slot = _slot(read, sha256(data).digest(), repr((arguments, sorted(options.items()))))
        if not slot:
            slot.append(read(data, *arguments, **options))
        return slot[0]

    return cast("_Read", remembering)


@lru_cache(maxsize=MOST_KEPT)
def _slot(read: object, content_hash: bytes, options: str) -> list[Any]:
    """Return the list that holds the result for this key. It is empty until the file has been read."""
    return []
