"""Binds a chunk to the sweep document that it was simulated from.

The origin of a chunk is a text in its Parquet metadata with two hashes of the document, and either identifies it. The
first is the hash of sweep.json as it is stored, which stays valid if a later release has another canonical form. The second
is the id of the sweep, which stays valid if the same sweep is written differently. Chunks of Ringcast 2.1.0 and earlier
have no origin.
"""

import re
from functools import lru_cache

from engine.sweeps.damage import checksum, matches_checksum
from engine.sweeps.document import load_sweep, sweep_id

ORIGIN_KEY = "origin"
_PREFIX = "ringcast-sweep:"
_STORED = re.compile(_PREFIX.encode() + rb"[0-9a-f]{32}:[0-9a-f]{16}")


@lru_cache(maxsize=4)
def origin_of(document: bytes) -> str:
    """Return the origin text for chunks that are simulated from this sweep.json. Raises: ScenarioError"""
    return f"{_PREFIX}{checksum(document)}:{sweep_id(load_sweep(document, 'sweep.json', checked=True))}"


def stored_origin(chunk: bytes) -> str | None:
    """Return the origin text stored in a chunk's file, or None if the file has none or is damaged."""
    # Search from the end, where Parquet keeps its metadata.
    stored = _STORED.match(chunk, max(0, chunk.rfind(_PREFIX.encode())))
    return stored[0].decode() if stored and matches_checksum(chunk) else None


def same_origin(a: str, b: str) -> bool:
    """Return whether two texts of the form `ringcast-sweep:FILE_HASH:SWEEP_ID` agree in either hash."""
    return not set(a.split(":")[1:]).isdisjoint(b.split(":")[1:])
