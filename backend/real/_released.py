"""Holds the constants and records that modules of this package had in Ringcast 2.2.0, and that no code uses any more."""

from dataclasses import dataclass
from typing import Any, NamedTuple

from engine.core.deprecation import keep_constants


class Waiting(NamedTuple):
    """A message of the broker, with the number of the connection on which it arrived."""

    message: Any
    connection: int
    is_duplicate: bool
    is_of_later_session: bool


@dataclass(slots=True)
class Latest:
    """What a node knows about the retained message of a topic."""

    version: int
    sender: str
    digest: int
    heard_s: float


_NAMES: dict[str, dict[str, Any]] = {
    "link": {"MOST_ITEMS": 8192},
    "node": {"BUSY_INBOX": 256, "MOST_INBOX": 4096},
    "mqtt": {
        "MARK": "ringcast-sender", "MOST_WAITING": 4096, "WINDOW": 64, "SESSION_S": 600, "RETAIN_HANDLING": {1: 0, 2: 2},
        "Waiting": Waiting,
    },
    "topics": {
        "PART_BYTES": 1024, "MOST_UNFINISHED": 1024, "MOST_RETAINED": 1024, "MOST_VERSIONS": 65_536, "REPEAT_S": 10.0,
        "REPEATED_BYTES_PER_S": 65_536, "SILENT_S": 25.0, "ORIGIN_BITS": 16, "STORED": 1, "LAST_TIME": (1 << 46) - 1,
        "Latest": Latest,
    },
}  # fmt: skip


def keep_released_names(module: str) -> None:
    """Keep the old names of this module readable, with a deprecation warning."""
    keep_constants(module, "ringcast.Node", **_NAMES[module.rpartition(".")[2]])
