"""Passes the messages of the broker's clients into the network.

The bridge takes every message at once into its own queue, because a broker would drop a backlog without telling the
node. It acknowledges a message with QoS 1 only after the other bridges have confirmed that message. Until then the
broker's session keeps a copy, which the broker sends again if the node is killed and restarted.
"""

import asyncio
from collections import deque
from dataclasses import dataclass

from backend.real.context import put_bounded
from backend.real.delivery.publisher import Ticket
from backend.real.delivery.topic_checks import check
from backend.real.mqtt.claim import OLDEST_S
from backend.real.mqtt.client import RECEIVE_MAXIMUM, Connection
from backend.real.mqtt.packets import OVERHEAD_BYTES, Delivery, Publication
from backend.real.node import Node
from engine.core.errors import ScenarioError

MOST_BYTES = 30_000 * OVERHEAD_BYTES
"""The limit of the queue, and of the unacknowledged messages. The broker thus never reaches `RECEIVE_MAXIMUM`."""
QOS_0_BYTES = MOST_BYTES // 4
"""Messages with QoS 0 enter only a queue that is shorter than this, so that they displace no message with QoS 1."""
BACKLOG_S = 5.0
OTHER_IDS = 0
"""No packet has this id. In `Exporter.retained_times`, it stands for the messages that are not listed."""


@dataclass(slots=True)
class Receipt:
    """The progress of one message from the broker. `ticket` is set once the network has the message."""

    packet_id: int
    digest: int
    cost: int
    is_queued: bool = False
    ticket: Ticket | None = None
    is_repeated: bool = False
    retained_s: float | None = None  # when a retained message was published, once the bridge knows


@dataclass(slots=True)
class Queued:
    """A message that waits for the network. `stored` is an argument of `Topics.publish`."""

    message: Publication
    receipt: Receipt
    since_s: float
    stored: bool
    waited_s: float | None = None  # at the broker, or None until the bridge knows

    def date(self, waited_s: float) -> None:
        """Record how long the message has waited at the broker, and for a retained message when it was published."""
        self.waited_s = waited_s
        if self.message.retain:
            self.receipt.retained_s = self.since_s - waited_s


class Exporter:
    """Queues the broker's messages, publishes them, and acknowledges them in the order of their arrival."""

    def __init__(self, node: Node) -> None:
        self._node, self._context = node, node.context
        self._connection: Connection | None = None
        self._queue: deque[Queued] = deque()
        self._unacknowledged: deque[Receipt] = deque()
        self._queued_bytes = self._unacknowledged_bytes = 0
        self._recent: dict[int, Receipt] = {}  # the session's latest messages, by packet id
        self._has_work = asyncio.Event()
        self.has_serial_ids = False  # the broker uses all other packet ids before it uses an id again

    def on_connect(self, connection: Connection, has_session: bool) -> None:
        """Use a new connection, on which a resumed session repeats its unacknowledged messages."""
        self._connection = connection
        if not has_session:
            self._recent.clear()

    def date_backlog(self, absence_s: float | None, retained_s: dict[int, float]) -> None:
        """Estimate how long each undated message in the queue has waited at the broker, and let `run` publish it.

        A message counts as `absence_s` old, which is the time for which the broker had no node. A message that the broker
        has sent before is older, and gets its time from `retained_s`, an earlier result of `retained_times`.

        `absence_s` is None after a restart of the machine. A message that the broker has sent before then counts as very
        old, and the other messages count from the start of the machine's clock.
        """
        for queued in self._queue:
            if queued.waited_s is not None:
                continue
            receipt = queued.receipt
            if absence_s is None:
                queued.date(OLDEST_S if receipt.is_repeated else queued.since_s)
            elif receipt.is_repeated and OTHER_IDS in retained_s:
                queued.date(queued.since_s - retained_s.get(receipt.packet_id, retained_s[OTHER_IDS]))
            else:
                queued.date(absence_s)
        self._has_work.set()

    def retained_times(self, most: int) -> dict[int, float]:
        """Return when the latest `most` unacknowledged retained messages were published, by packet id.

        `OTHER_IDS` has the time of the oldest such message, so that no message counts as later than it was.
        """
        times = [(x.packet_id, x.retained_s) for x in self._unacknowledged if x.retained_s is not None]
        return {OTHER_IDS: times[0][1], **dict(times[max(0, len(times) - most) :])} if times else {}

    def on_disconnect(self) -> None:
        """Forget the pending acknowledgements, which are valid only on their connection."""
        self._connection, self._unacknowledged_bytes = None, 0
        self._unacknowledged.clear()

    def register(self, delivery: Delivery) -> Receipt | None:
        """Schedule the acknowledgement of a message. Return its receipt, or None if the bridge has the message already."""
        message, packet_id = delivery.message, delivery.packet_id
        receipt = fresh_receipt = Receipt(
            packet_id, hash((message.topic, message.payload)), message.cost, is_repeated=delivery.is_repeated
        )
        if message.qos:
            # A redelivery has the DUP flag, and the packet id and the content of a recent message. It reuses that receipt.
            earlier = self._recent.get(packet_id)
            if delivery.is_repeated and earlier and earlier.digest == fresh_receipt.digest:
                receipt = earlier
            put_bounded(self._recent, packet_id, receipt, RECEIVE_MAXIMUM)
            self._unacknowledged.append(receipt)
            self._unacknowledged_bytes += receipt.cost
        return fresh_receipt if receipt is fresh_receipt else None

    def add(self, m: Publication, receipt: Receipt, *, stored: bool, waited_s: float | None = 0.0) -> bool:
        """Queue a broker's message for the network. Return False only if the network cannot carry such a message at all.

        `stored` says that the message was only found among the broker's retained messages. `waited_s` is its time at the
        broker, or None until `date_backlog` estimates it. A long queue refuses messages with QoS 0, and a full queue drops
        its oldest messages. Every dropped message is counted.
        """
        try:
            check(m.topic, m.payload, m.qos, m.properties)
        except ScenarioError as error:
            self._context.lose("not carried", f"an MQTT message on {m.topic[:80]} is dropped: {error}")
            return False
        if m.qos == 0 and self._queued_bytes >= QOS_0_BYTES:
            self._lose_to_backlog(m)
            return True
        self._queue.append(Queued(m, receipt, self._context.time(), stored))
        if waited_s is not None:
            self._queue[-1].date(waited_s)
        self._queued_bytes += m.cost
        receipt.is_queued = True
        while self._queued_bytes > MOST_BYTES:
            self._lose_to_backlog(self._pop().message)
        self._has_work.set()
        return True

    def _lose_to_backlog(self, m: Publication) -> None:
        text = f"MQTT messages with QoS {m.qos} are dropped, because they arrive faster than the network carries them"
        self._context.lose("queue full", text)

    def _pop(self) -> Queued:
        queued = self._queue.popleft()
        self._queued_bytes -= queued.message.cost
        queued.receipt.is_queued = False
        return queued

    async def run(self) -> None:
        """Publish the queued messages as fast as the network takes them."""
        while True:
            # A message cannot be published before `date_backlog` has estimated its age.
            while not self._queue or self._queue[0].waited_s is None:
                self._has_work.clear()
                await self._has_work.wait()
            await self._node.ready_to_publish(self._queue[0].message.qos)
            self._publish(self._pop())

    def _publish(self, queued: Queued) -> None:
        """Publish a queued broker message into the network, and keep the ticket that tracks its confirmation.

        An expired message is counted as lost. If it is retained, a deletion of its topic is published instead.
        """
        m, now_s = queued.message, self._context.time()
        if m.has_expired(now_s):
            self._context.lose(
                "expired", f"an MQTT message on {m.topic[:80]} has expired in the node's queue"
            )
            if not m.retain:
                return
            m = Publication(m.topic, b"", m.qos, retain=True)  # the previous retained value must still go
        queued.receipt.ticket = self._node.topics.publish(
            m.topic,
            m.payload,
            m.qos,
            m.retain,
            stored=queued.stored,
            age_s=now_s - queued.since_s + (queued.waited_s or 0.0),
            properties=m.properties,
            lifetime_s=None if m.expires_s is None else m.expires_s - now_s,
        )

    def acknowledge(self) -> None:
        """Acknowledge, in order, the broker's messages that have left the queue and need no further confirmation.

        Also warn if the oldest queued message has waited for more than `BACKLOG_S`.
        """
        if self._queue and self._context.time() - self._queue[0].since_s > BACKLOG_S:
            text = (
                f"MQTT messages wait for more than {BACKLOG_S:g} s, because the network is too slow for them"
            )
            self._context.warn("backlog", text)
        while self._connection and self._unacknowledged:
            receipt = self._unacknowledged[0]
            # The broker should keep its copy of an unfinished message, unless too many bytes are unacknowledged.
            if receipt.is_queued or self._awaits_confirmation(receipt):
                if self._unacknowledged_bytes <= MOST_BYTES:
                    return
                text = (
                    "too many MQTT messages are unconfirmed; the oldest are lost if this node is killed now"
                )
                self._context.warn("acknowledged early", text)
            self._unacknowledged_bytes -= self._unacknowledged.popleft().cost
            self._connection.acknowledge(receipt.packet_id)
            if receipt.ticket is not None:
                self._node.topics.streams.release(receipt.ticket)
            if not self.has_serial_ids:  # the next message may have the same id and the same content
                self._recent.pop(receipt.packet_id, None)

    def _awaits_confirmation(self, receipt: Receipt) -> bool:
        return receipt.ticket is not None and not self._node.topics.streams.is_settled(receipt.ticket)

    @property
    def expects_confirmation(self) -> bool:
        """Whether the oldest message that the broker still holds for this node has already been sent into the network.

        A stopping bridge then waits for its confirmation, because the broker would otherwise send the message again.
        """
        return bool(self._unacknowledged) and not self._unacknowledged[0].is_queued

    @property
    def oldest_packet_id(self) -> int | None:
        """The id of the first unacknowledged message, with which a resumed session begins."""
        return self._unacknowledged[0].packet_id if self._unacknowledged else None

    def close(self, *, has_rival: bool = False) -> None:
        """Leave the unacknowledged messages to the broker's session, and count the other queued messages as lost.

        `has_rival` says that another node keeps the broker. That node has also received the messages of the earlier
        connections.
        """
        unconfirmed = sum(x.is_queued or self._awaits_confirmation(x) for x in self._unacknowledged)
        if unconfirmed and not has_rival:
            risk = (
                "they are lost if the broker restarts without saving them (persistence true), or after a day"
            )
            text = (
                f"the node stops and leaves unconfirmed messages ({unconfirmed:,}) to its MQTT broker; {risk}"
            )
            self._context.warn("left to the broker", text, unconfirmed)
        # Another node gets these messages from the broker, so they neither count as lost nor need a confirmation.
        for receipt in self._recent.values() if has_rival else self._unacknowledged:
            receipt.is_queued = False
            if receipt.ticket is not None:
                self._node.topics.streams.withdraw(receipt.ticket)
        if lost := sum(queued.receipt.is_queued for queued in self._queue):
            self._context.lose("shutdown", "the node stops with MQTT messages in its queue", lost)
