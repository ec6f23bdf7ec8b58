"""Provides reliable, ordered delivery (QoS 1) by negative acknowledgements, over any publish/subscribe protocol.

A stream is the sequence of numbered parts that one node publishes on one channel between its start and its end. The
publisher (`publisher`) stores the parts, and sends them again on request. It also keeps announcing its latest number,
so that a subscriber (`subscriber`) notices the loss of the last part.

Each stream has a clock, which is the age of its part 0, and a request states two times on that clock. The first is the
start of the subscription. The publisher tells the subscriber to skip older parts, so a node that joins does not receive
the past. The second is the time of the latest record that has arrived. Parts that were sent after it may still wait in
a queue, so they are not repeated yet. No wall clocks are compared.

A bridge has a session, which is known by the node's name. It sends receipts with the positions up to which its broker
has accepted the messages, and the publishers remember these positions. A restarted bridge continues there, and a
publishing bridge acknowledges a message to its own broker only after these receipts. So neither bridge needs a disk.
"""

from collections.abc import Callable

from backend.real.context import Context
from backend.real.delivery.publisher import Publisher, Ticket
from backend.real.delivery.records import Ask, Part, Receipt, Record, Skip
from backend.real.delivery.subscriber import Subscriber, Take
from backend.real.link import Link

PERIOD_S = 0.5


class Streams:
    """The outgoing and incoming streams of one node. `send(channel, record)` publishes a record."""

    def __init__(
        self,
        context: Context,
        origin: int,
        link: Link,
        *,
        send: Callable[[int, Record], None],
        take: Take,
        has_room: Callable[[], bool],
    ) -> None:
        self.publisher = Publisher(context, origin, link, send)
        self.subscriber = Subscriber(context, origin, send, take, has_room)
        context.every(PERIOD_S, self.publisher.announce)
        context.every(PERIOD_S, self.subscriber.request_missing_parts)
        context.later(PERIOD_S, self._send_receipts, context)

    def _send_receipts(self, context: Context) -> None:
        """Send the receipts that are due. They reach every node, so they become rarer in a large network."""
        context.later(max(PERIOD_S, len(self.publisher.sessions) / 10), self._send_receipts, context)
        self.subscriber.send_receipts()

    def receive(self, channel: int, record: Part | Ask | Skip | Receipt) -> None:
        """Pass a received record to the publisher (requests and receipts) or to the subscriber (parts and skips)."""
        if isinstance(record, Ask):
            self.publisher.answer(record)
        elif isinstance(record, Part):
            self.subscriber.receive_part(channel, record)
        elif isinstance(record, Skip):
            self.subscriber.skip(channel, record)
        else:
            self.publisher.note_receipt(record)

    def is_settled(self, ticket: Ticket) -> bool:
        """Return whether a message is safely delivered, so that its broker may drop it. See `Publisher.is_settled`."""
        return self.publisher.is_settled(ticket)

    def release(self, ticket: Ticket) -> None:
        """Record that the MQTT broker no longer has a copy of this message or of the earlier messages of its stream."""
        out = self.publisher.store.streams[ticket.channel]
        out.released = max(out.released, ticket.end)

    def withdraw(self, ticket: Ticket) -> None:
        """Stop awaiting confirmation of this and later messages, because the broker resends them after a restart."""
        self.publisher.withdraw(ticket)

    def close(self, *, ends_session: bool = False) -> bool:
        """Confirm the received parts, and ask subscribers to confirm the sent parts. Return whether to wait for them."""
        self.subscriber.close(ends_session)
        return self.publisher.close()

    @property
    def is_confirmed(self) -> bool:
        """Whether subscribers of each stream have answered since `close`, and none of them lacks a part."""
        return self.publisher.is_confirmed
