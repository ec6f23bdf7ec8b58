"""A copy of the broker's retained messages, from which the bridge restores what a restarted broker has forgotten.

After each connection, the broker sends its retained messages. A message that it lacks is restored. If it has another
value, a local client may have published that value while the bridge was away, so the value normally counts as new.
The exception is a value from the network on a broker that has kept the session: a change with QoS 1 would have arrived
through the session, so the broker has loaded an outdated file.
"""

from collections import OrderedDict
from typing import NamedTuple

from backend.real._mqtt_packets import Publication

MOST_BYTES = 16_000_000


class Copy(NamedTuple):
    message: Publication
    is_imported: bool


class RetainedCopies:
    """The latest retained message of each topic. The oldest copies give way when they exceed `MOST_BYTES`."""

    def __init__(self) -> None:
        self._copies: OrderedDict[str, Copy] = OrderedDict()
        self._bytes, self._has_session = 0, False
        self._unconfirmed: set[str] = set()  # the topics that the broker has not shown on this connection

    def on_connect(self, has_session: bool) -> None:
        """Begin a new comparison with the broker."""
        self._has_session = has_session
        self._unconfirmed = {topic for topic, copy in self._copies.items() if copy.message.payload}

    def remember(self, m: Publication, *, is_imported: bool) -> None:
        """Record that the broker has retained this message. An empty payload is a deletion."""
        self.forget(m.topic)
        self._copies[m.topic] = Copy(m, is_imported)
        self._bytes += m.cost
        while self._bytes > MOST_BYTES:
            self.forget(next(iter(self._copies)))

    def forget(self, topic: str) -> None:
        """Remove the copy of a topic, if there is one."""
        self._unconfirmed.discard(topic)
        if copy := self._copies.pop(topic, None):
            self._bytes -= copy.message.cost

    def compare(self, stored: Publication) -> bool:
        """Compare a message from the broker's store with its copy, and return whether the network should get it."""
        copy = self._copies.get(stored.topic)
        if copy and copy.message.payload == stored.payload:
            self._unconfirmed.discard(stored.topic)
            return False
        if copy and copy.is_imported and self._has_session:
            self._unconfirmed.add(stored.topic)
            return False
        return True

    def missing(self, now_s: float) -> list[Copy]:
        """Return the unexpired messages that the broker lacks, once it has sent all its retained messages."""
        copies = (copy for topic, copy in self._copies.items() if topic in self._unconfirmed)
        return [copy for copy in copies if not copy.message.has_expired(now_s)]
