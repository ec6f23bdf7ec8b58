"""Holds the records that modules of `backend.real` had in Ringcast 2.2.0, and that no code uses any more."""

from collections import deque
from dataclasses import dataclass, field
from typing import Any, NamedTuple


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


@dataclass(slots=True)
class Kept:
    """A part that can be sent again until `expires_s`."""

    data: bytes
    published_s: float
    expires_s: float
    sent_s: float = 0.0


@dataclass(slots=True)
class Outgoing:
    """The kept parts of a node's own stream. `expired_s` is the time of the latest part that has expired."""

    began_s: float
    expired_s: float
    announced_s: float = float("-inf")
    first: int = 0
    goal: int = 0
    kept: deque[Kept] = field(default_factory=deque)
    reached: dict[int, int] = field(default_factory=dict)

    @property
    def end(self) -> int:
        return self.first + len(self.kept)


@dataclass(slots=True)
class Incoming:
    """Another node's stream. `next` is the number to take next, and `end` follows the highest known number."""

    owed: int = 1 << 62
    next: int = 0
    end: int = 0
    taken: int = 0
    sender: str = "another node"
    since_s: float = 0.0
    latest_s: float = 0.0
    heard_s: float = 0.0
    asked_s: float = float("-inf")
    early: dict[int, bytes] = field(default_factory=dict)
