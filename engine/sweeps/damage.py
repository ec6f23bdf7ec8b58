"""Detects damaged files in a result folder.

Parquet's own checksums cover only the pages, and damage elsewhere can also give wrong values without an error. So a Parquet
file has a checksum of all its bytes in its metadata, computed while a placeholder stood there. Files of Ringcast 2.1.0 and
earlier have no checksum: their damage shows only if they cannot be decoded or hold the wrong runs.
"""

import re
from hashlib import blake2b

from engine.core.errors import ScenarioError

CHECKSUM_KEY = "checksum"
PLACEHOLDER = b"ringcast-blake2b:" + 32 * b"0"
_STORED = re.compile(rb"ringcast-blake2b:[0-9a-f]{32}")
REPAIR = (
    "the same sweep again in this folder (--resume, the same call in Python, or Resume in the web UI), "
    "which repairs it; a new folder if another engine version wrote the results"
)


class DamagedFile(ScenarioError):
    """A generated file in a sweep's result folder cannot be used. `name` is relative to the folder."""

    def __init__(self, folder: str, name: str, why: str = "", allowed: str = REPAIR) -> None:
        self.name = name
        problem = f"{name} is damaged: {why}" if why else f"{name} is damaged"
        super().__init__("out", f"{folder}/{name}", allowed, problem)


def checksum(data: bytes) -> str:
    """Return the BLAKE2b hash of the data as 32 hexadecimal digits."""
    return blake2b(data, digest_size=16).hexdigest()


def with_checksum(data: bytes) -> bytes:
    """Return the Parquet file with the PLACEHOLDER in its metadata replaced by the file's checksum."""
    head, _, tail = data.rpartition(PLACEHOLDER)
    # Keep the placeholder's prefix, and replace its 32 zeros.
    return head + PLACEHOLDER[:-32] + checksum(data).encode() + tail


def matches_checksum(data: bytes) -> bool | None:
    """Return whether a Parquet file matches its embedded checksum, or None if it has no checksum."""
    # Find the checksum by its prefix, which is the placeholder without its 32 zeros.
    start = data.rfind(PLACEHOLDER[:-32])
    if start < 0 or not (stored := _STORED.match(data, start)):
        return None
    # Put the placeholder back and compute the checksum again, which must reproduce the file.
    return with_checksum(data[:start] + PLACEHOLDER + data[stored.end() :]) == data
