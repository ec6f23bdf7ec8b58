"""Keeps each released version of the code that the editor starts from, so that a link with a patch outlives an update.

A `c1.` link names its origin (a protocol, `template`, `template:plain` or `exercise:NAME`) and the CRC-32 of the text
that its patch was made for. This folder has one gzip file for each such pair.
`python -m tools.keep_originals` adds the present texts at a release.
A file is never changed or deleted: see docs/adr/0015-keep-the-originals-of-patches.md.
"""

import gzip
import zlib
from pathlib import Path

from backend.errors import Refusal

FOLDER = Path(__file__).parent


def checksum(text: str) -> int:
    """The CRC-32 by which a link refers to this text."""
    return zlib.crc32(text.encode())


def file_name(origin: str, crc: int) -> str:
    """The name of the file that keeps this version. Windows allows no colon in it."""
    return f"{origin.replace(':', '.')}.{crc:08x}.gz"


def kept() -> dict[tuple[str, int], Path]:
    """The files, by origin and checksum."""
    names = {path: path.stem.rpartition(".") for path in FOLDER.glob("*.gz")}
    return {(origin.replace(".", ":"), int(crc, 16)): path for path, (origin, _, crc) in names.items()}


def read(origin: str, crc: int) -> str:
    """The text of this version. Raises Refusal."""
    if (path := kept().get((origin, crc))) is None:
        allowed = "a built-in protocol, the template or a built-in exercise, of this or an earlier Ringcast"
        raise Refusal(404, "origin", origin, allowed, "this version of the original code is not known")
    return gzip.decompress(path.read_bytes()).decode()
