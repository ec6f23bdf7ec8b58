"""A copy of the broker's retained messages, from which the bridge restores what a restarted broker has forgotten.

After each connection, the broker sends its retained messages. A message that it lacks is restored. A different value
may come from an outdated file, so it is replaced too, unless it has provably been published since the copy was made.
"""

from collections import OrderedDict
from enum import Enum, auto

from backend.real.mqtt.packets import Publication

MOST_BYTES = 16_000_000
MOST_INITIAL = 65_536


class Verdict(Enum):
    """How a value in the broker's store relates to the bridge's copy."""

    SAME = auto()
    NEWER = auto()
    OUTDATED = auto()
    UNKNOWN = auto()


class RetainedCopies:
    """The latest retained message of each topic. The oldest copies give way when they exceed `MOST_BYTES`."""

    def __init__(self) -> None:
        self._copies: OrderedDict[str, Publication] = OrderedDict()
        self._bytes = self._connections = 0
        self._initial: set[int] = set()  # hashes of the values that the broker had before the node started
        self._unconfirmed: set[str] = set()  # the topics that the broker has not shown on this connection
        self._outdated: set[str] = set()

    def __contains__(self, topic: str) -> bool:
        return topic in self._copies

    def on_connect(self) -> None:
        """Mark all copies as unconfirmed, until the newly connected broker sends the same retained messages."""
        self._connections += 1
        self._unconfirmed = set(self._copies)
        self._outdated.clear()

    def remember(self, m: Publication) -> None:
        """Record that the broker has retained this message. An empty payload is a deletion."""
        self.forget(m.topic)
        self._copies[m.topic] = m
        self._bytes += m.cost
        while self._bytes > MOST_BYTES:
            self.forget(next(iter(self._copies)))

    def forget(self, topic: str) -> None:
        """Remove the copy of a topic, if there is one."""
        self._unconfirmed.discard(topic)
        if copy := self._copies.pop(topic, None):
            self._bytes -= copy.cost

    def compare(self, stored: Publication, *, has_claim: bool) -> Verdict:
        """Return whether a retained message from the broker is the same as, newer or older than the bridge's copy.

        The verdict is UNKNOWN if the bridge has no copy and cannot tell that the message is new.

        `has_claim` says that the broker has kept state from an earlier connection of a node. If it has not, it has
        restarted empty or from an old file, so a value that it did not have at the first connection must be new.
        """
        topic, digest = stored.topic, hash((stored.topic, stored.payload))
        copy, is_first_connection = self._copies.get(topic), self._connections == 1
        # Remember the values that the broker had at the first connection, so that they never count as new later.
        if is_first_connection and len(self._initial) < MOST_INITIAL:
            self._initial.add(digest)
        is_new = not (is_first_connection or has_claim or digest in self._initial)
        if copy is None:
            return Verdict.NEWER if is_new else Verdict.UNKNOWN
        if copy.payload == stored.payload:
            self._unconfirmed.discard(topic)
            return Verdict.SAME
        # The store is at least as recent as a message that the session has delivered on this connection.
        if is_new or topic not in self._unconfirmed:
            return Verdict.NEWER
        self._outdated.add(topic)
        return Verdict.OUTDATED

    def missing(self, now_s: float) -> list[Publication]:
        """Return the messages and deletions that the broker lacks, once it has sent all its retained messages."""
        copies = (m for topic, m in self._copies.items() if topic in self._unconfirmed)
        return [m for m in copies if m.topic in self._outdated or (m.payload and not m.has_expired(now_s))]
