"""Passes the network's messages to the broker, within the limits that the broker has announced.

A broker may also close the connection over a message without saying which message it was. After a broken connection,
the bridge therefore sends the unacknowledged messages one at a time, and drops a message that breaks it repeatedly.
"""

import asyncio
from collections import deque
from dataclasses import dataclass

from backend.real.context import printable
from backend.real.delivery import inbox
from backend.real.delivery.store import NEVER
from backend.real.delivery.topic_checks import check
from backend.real.mqtt.client import Connection, Limits
from backend.real.mqtt.packets import Publication
from backend.real.mqtt.retained_copies import RetainedCopies
from backend.real.node import Node
from engine.core.errors import ScenarioError

WINDOW = 64
"""The largest number of messages that wait for the broker's acknowledgement."""
MOST_FAILURES = 3
"""A message is dropped when so many connections have ended before its acknowledgement."""


@dataclass(slots=True)
class Pending:
    """A message for the broker. `delivery` is None if the message restores a retained value."""

    message: Publication
    delivery: inbox.Delivery | None
    failures: int = 0


class Importer:
    """Sends the node's messages to the broker. While the broker is away or slow, they stay in the node's inbox."""

    def __init__(self, node: Node, copies: RetainedCopies) -> None:
        self._node, self._context, self._copies = node, node.context, copies
        self._connection: Connection | None = None
        self._queue: deque[Pending] = deque()
        self._in_flight: dict[int, Pending] = {}  # by packet id
        self._is_drained = asyncio.Event()
        self.left_s = NEVER  # when the previous node left the session that this node has resumed

    async def run(self) -> None:
        """Take the next message from the node whenever the previous message has been sent."""
        while True:
            await self._is_drained.wait()
            delivery = await self._node.next_delivery()
            self._warn_if_revived(delivery)
            m = delivery.message
            message = Publication(
                m.topic, m.payload, m.qos, m.retain, delivery.properties, delivery.expires_s
            )
            self._queue.append(Pending(message, delivery))
            self._send()

    def _warn_if_revived(self, delivery: inbox.Delivery) -> None:
        """Warn if the network restores a retained value that a client may have deleted while this node was stopped.

        That is possible if the value was published before the node stopped, and the broker does not have it now.
        """
        m, published_s = delivery.message, delivery.published_s
        if (
            published_s is not None
            and published_s < self.left_s
            and m.payload
            and m.topic not in self._copies
        ):
            risk = "this undoes any deletion or expired update during this node's absence"
            text = (
                f"the broker lacks the retained value on {m.topic[:80]} and gets it from the network; {risk}"
            )
            self._context.warn("retained conflicts", printable(text))

    @property
    def expects_acknowledgement(self) -> bool:
        """Whether the broker has yet to acknowledge a message."""
        return bool(self._in_flight)

    def on_ready(self, connection: Connection) -> None:
        """Begin to send on a new connection, and restore the retained messages that the broker has lost."""
        self._connection = connection
        queued = {pending.message.topic for pending in self._queue if pending.message.retain}
        for message in self._copies.missing(self._context.time()):
            if message.topic not in queued:
                self._queue.append(Pending(message, None))
        self._send()

    def on_disconnect(self) -> None:
        """Queue the unacknowledged messages with QoS 1 again, in their original order.

        Messages with QoS 0 are dropped, and so are messages that were in flight on `MOST_FAILURES` broken connections.
        """
        self._connection = None
        while self._in_flight:
            _, pending = self._in_flight.popitem()
            pending.failures += 1
            if pending.message.qos and pending.failures < MOST_FAILURES:
                self._queue.appendleft(pending)
            else:
                self._drop(pending, "the connection to the broker has ended at every attempt to send it")
        # The next comparison with the broker decides anew which retained messages are missing.
        self._queue = deque(pending for pending in self._queue if pending.delivery or pending.failures)
        self._is_drained.clear()

    def on_published(self, packet_id: int, problem: str | None) -> None:
        """Finish the message with this packet id, and send further messages. `problem`: why the broker refused it."""
        if (pending := self._in_flight.pop(packet_id, None)) is None:
            return
        if problem:
            self._drop(pending, f"the broker refuses it ({problem})")
        else:
            if pending.message.retain:
                self._copies.remember(pending.message)
            self._settle(pending)
        self._send()

    def _send(self) -> None:
        """Send queued messages while the broker has room for them, and let `run` continue once the queue is empty."""
        while self._connection and self._queue and self._has_room(self._connection.limits):
            pending = self._queue.popleft()
            if self._adapt(pending, self._connection.limits):
                self._in_flight[self._connection.publish(pending.message)] = pending
        if self._queue or not self._connection:
            self._is_drained.clear()
        else:
            self._is_drained.set()

    def _has_room(self, limits: Limits) -> bool:
        """Whether the next message may be sent. A message that may have broken a connection travels alone."""
        if not self._in_flight:
            return True
        is_suspect = self._queue[0].failures or next(iter(self._in_flight.values())).failures
        return not is_suspect and len(self._in_flight) < min(WINDOW, limits.receive_maximum)

    def _adapt(self, pending: Pending, limits: Limits) -> bool:
        """Fit a message to its expiry and the broker's limits. If that is impossible, drop it and return False."""
        message = pending.message
        try:
            check(message.topic, message.payload, message.qos, message.properties)
        except ScenarioError as error:  # only a faulty node sends such a message
            self._drop(pending, str(error))
            return False
        if message.has_expired(self._context.time()):
            self._context.lose(
                "expired", f"a message on {message.topic[:80]} has expired before the broker took it"
            )
            if not message.retain:
                self._settle(pending)
                return False
            message = Publication(
                message.topic, b"", message.qos, retain=True
            )  # the previous retained value must still go
        if message.qos > limits.qos:
            self._context.warn("QoS lowered", "the MQTT broker accepts only QoS 0, so messages may get lost")
            message = message._replace(qos=0)
        if message.retain and not limits.has_retain:
            self._context.warn(
                "not retained", "the MQTT broker retains nothing, so it gets ordinary messages"
            )
            message = message._replace(retain=False)
        if message.packet_bytes > limits.packet_bytes:
            self._drop(pending, f"the broker accepts packets of at most {limits.packet_bytes:,} bytes")
            return False
        pending.message = message
        return True

    def _drop(self, pending: Pending, reason: str) -> None:
        """Count a message as lost for this reason, and make sure that it is not sent to the broker again."""
        topic = pending.message.topic
        self._context.lose("refused by the broker", f"a message on {topic[:80]} is dropped: {reason}")
        if pending.delivery is None:
            self._copies.forget(topic)
        self._settle(pending)

    def _settle(self, pending: Pending) -> None:
        """Tell the node that this message is finished, so that it is not requested again after a restart."""
        if pending.delivery:
            self._node.topics.settle(pending.delivery)
