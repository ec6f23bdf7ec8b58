"""Bridges a node and the MQTT 5 broker on its machine, of which the node is an ordinary client.

Everything that the broker's other clients publish goes into the network (`from_broker`), and everything that the node
receives goes to the broker (`to_broker`). The subscription's option No Local keeps these messages from coming back.
This module keeps the connection and the session, and hands each event to the part that it concerns.

Mosquitto numbers the messages for a client before it decides to drop them. A gap in its packet ids therefore reveals a
loss at the broker, for example while the node was stopped. A node that stops cleanly leaves the next id in its claim, so
that its successor also sees a gap before the first message. Other brokers may choose packet ids freely.
"""

import asyncio
from contextlib import suppress
from typing import Any

from backend.real.context import log
from backend.real.delivery.retained import warn_of_conflict
from backend.real.mqtt import claim as mqtt_claim
from backend.real.mqtt import session_memory
from backend.real.mqtt.client import Connection
from backend.real.mqtt.from_broker import Exporter, Receipt
from backend.real.mqtt.packets import Delivery
from backend.real.mqtt.retained_copies import RetainedCopies, Verdict
from backend.real.mqtt.session_memory import Memory
from backend.real.mqtt.to_broker import Importer
from backend.real.node import Node
from engine.core.errors import ScenarioError

STORED, LIVE = 1, 2
"""Subscription identifiers. The first subscription fetches the retained messages, and the second replaces it at once."""
VERSION_TOPIC = "$SYS/broker/version"
"""This retained message identifies Mosquitto. Its packet id also reveals a gap after the last queued message."""
PACKET_IDS = 65_535
FIRST_RETRY_S, LONGEST_RETRY_S = 0.25, 2.0
DATED_MESSAGES = 256
"""The number of unconfirmed retained messages whose exact times survive a restart of the node."""
POLL_S = 0.05
FINISH_S = 2.0
"""The longest time that a stopping bridge waits for the confirmation of messages in transit."""


class Bridge:
    """Connects a running node to a broker, and connects again whenever the connection is lost."""

    def __init__(self, node: Node, host: str, port: int) -> None:
        self._node, self._host, self._port = node, host, port
        self._copies, self._claimant = RetainedCopies(), mqtt_claim.Claimant(node.name, f"{host}:{port}")
        self._exporter, self._importer = Exporter(node), Importer(node, self._copies)
        self._connection = Connection(self)
        self._has_session = self._has_been_ready = self._is_mosquitto = False
        self._last_subscription = self._first_packet_id = self._last_packet_id = self._skipped_ids = 0
        self._backlog_subscription = 0  # its SUBACK follows the session's waiting messages and the claim
        self._has_claim = False  # on this connection
        self._waited_s: float | None = None  # as in `Queued`, for the messages that arrive now
        self._retry_s = FIRST_RETRY_S
        self._is_ready, self._saved = False, Memory()  # the memory in the claim at the broker
        self._ended: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        node.topics.keep_session()

    async def run(self, stop: asyncio.Event) -> None:
        """Pass messages in both directions until `stop` is set. Raise ScenarioError if another node has the broker."""
        async with asyncio.TaskGroup() as group:
            forwarders = group.create_task(self._exporter.run()), group.create_task(self._importer.run())
            connection_tasks = (
                group.create_task(self._stay_connected()),
                group.create_task(self._acknowledge()),
            )
            stopped: asyncio.Future[Any] = group.create_task(stop.wait())
            try:
                # `_ended` gets an exception if another node wins the broker.
                await asyncio.wait([stopped, self._ended], return_when=asyncio.FIRST_COMPLETED)
            finally:  # Ctrl-C cancels this coroutine
                # Take no further messages, but keep the connection until the messages in transit are confirmed.
                for task in forwarders:
                    task.cancel()
                if not self._ended.done():
                    await self._finish()
                self._exporter.close(has_rival=self._ended.done())
                if self._is_ready:  # a stopping node counts its losses itself
                    # Tell the next node which packet id to expect, so that it can detect losses. Ids wrap around to 1,
                    # and 0 means that none was seen.
                    following_id = self._last_packet_id and self._last_packet_id % PACKET_IDS + 1
                    self._claimant.resign(self._exporter.oldest_packet_id or following_id)
                    self._claim(Memory(self._memory().sessions))
                stopped.cancel()
                for task in connection_tasks:
                    task.cancel()
        if self._ended.done():
            # This raises the error that has ended the bridge.
            self._ended.result()

    async def _finish(self) -> None:
        """Wait briefly for the messages in transit, which would otherwise arrive twice after a restart."""
        with suppress(TimeoutError):
            async with asyncio.timeout(FINISH_S):
                while self._exporter.expects_confirmation or self._importer.expects_acknowledgement:
                    await asyncio.sleep(POLL_S)

    async def _acknowledge(self) -> None:
        """Periodically acknowledge the broker's confirmed messages, and refresh this node's claim at the broker."""
        while True:
            await asyncio.sleep(POLL_S)
            self._exporter.acknowledge()
            if self._is_ready and ((memory := self._memory()) != self._saved or self._claimant.needs_stamp):
                self._claim(memory)

    def _memory(self) -> Memory:
        """Return what this node must know about the other bridges after a restart."""
        return session_memory.save(self._node.topics.streams.publisher, self._node.context)

    def _claim(self, memory: Memory) -> None:
        """Publish the retained message that marks the broker as this node's and stores `memory` for a restart.

        Optional content is left out until the message fits the broker's packet size.
        """
        limits, self._saved = self._connection.limits, memory
        claim = self._claimant.publication(memory, self._exporter.retained_times(DATED_MESSAGES))
        if claim.packet_bytes > limits.packet_bytes:
            claim = self._claimant.publication(memory, self._exporter.retained_times(0))
        if claim.packet_bytes > limits.packet_bytes:
            self._warn("accepts too small packets to remember the other bridges for a restart of this node")
            claim = self._claimant.publication(Memory())
        self._connection.publish(claim._replace(retain=limits.has_retain))

    async def _stay_connected(self) -> None:
        """Run the connection to the broker, and reconnect whenever it ends, with an exponential back-off."""
        while True:
            problem = await self._connection.run(self._host, self._port)
            self._is_ready = False
            self._exporter.on_disconnect()
            self._importer.on_disconnect()
            self._warn(f"{problem}; the node keeps trying")
            await asyncio.sleep(self._retry_s)
            self._retry_s = min(2 * self._retry_s, LONGEST_RETRY_S)
            self._connection = Connection(self)

    def _warn(self, problem: str, counter: str = "broker errors") -> None:
        self._node.context.warn(counter, f"the MQTT broker at {self._host}:{self._port} {problem}")

    # --- the events of the connection

    def on_connect(self, has_session: bool) -> None:
        """Reset the state of the connection, and subscribe to the claim, the broker's version and all topics.

        A resumed session (`has_session`) subscribes too, so that the broker sends its retained messages.
        """
        self._has_session = has_session
        self._first_packet_id = self._last_packet_id = self._skipped_ids = 0
        self._exporter.on_connect(self._connection, has_session)
        self._copies.on_connect()
        # The age of the messages that have waited in a session is unknown until the previous node's claim has arrived.
        self._has_claim, self._waited_s = False, None if has_session else 0.0
        self._connection.subscribe(mqtt_claim.TOPIC, qos=0)
        self._backlog_subscription = self._connection.subscribe(VERSION_TOPIC, qos=1)
        # The first subscription to # fetches the retained messages, and the second replaces it at once. Their identifiers
        # tell stored messages from live messages.
        self._connection.subscribe("#", qos=1, identifier=STORED)
        self._last_subscription = self._connection.subscribe(
            "#", qos=1, fetch_retained=False, identifier=LIVE
        )

    def on_subscribe(self, packet_id: int, problem: str | None) -> None:
        """Handle a SUBACK, which shows that the messages for the earlier subscriptions have arrived.

        After the session's waiting messages, estimate their ages. After the last subscription, claim the broker for this
        node and begin to send to it, or end the bridge if another node has won the broker.
        """
        if packet_id == self._backlog_subscription:
            self._waited_s = 0.0
            self._exporter.date_backlog(self._claimant.absence_s(), self._claimant.retained_s)
        if packet_id != self._last_subscription or self._ended.done():
            return
        log.info("connected to the MQTT broker at %s:%d", self._host, self._port)
        if problem:
            self._warn(f"refuses the subscription to all topics ({problem})")
        self._check_session()
        try:
            self._claimant.contest()
        except ScenarioError as error:
            self._ended.set_exception(error)
            return
        self._claim(self._memory())
        self._is_ready = self._has_been_ready = True
        self._retry_s = FIRST_RETRY_S
        self._importer.on_ready(self._connection)

    def _check_session(self) -> None:
        """Warn about messages that the broker may have lost while no node was connected.

        The evidence is a missing MQTT session, an unclean stop of the previous node, or a gap in the packet ids.
        """
        claim = self._claimant.found
        if not self._has_session and (self._has_been_ready or claim):
            risk = "an unknown number of its clients' messages may be lost"
            self._warn(f"has lost the node's session, so {risk}", "sessions lost")
        # The remaining checks concern the previous node, so they apply only to the first connection.
        if self._has_been_ready:
            return
        # Only the other bridges can tell a node's first start from a restart with a broker that has lost everything.
        self._node.topics.streams.subscriber.is_fresh = not self._has_session
        if not (self._has_session and claim):
            return
        self._importer.left_s = self._node.context.time() - (self._claimant.absence_s() or 0.0)
        # A node that stops cleanly leaves the packet id that the broker should use next.
        if claim.next_packet_id is None:
            risk = (
                "if the broker has crashed, it has lost the messages since its last save (autosave_interval)"
            )
            self._warn(f"has no record that the previous node stopped cleanly; {risk}", "unclean stops")
        elif claim.next_packet_id and self._first_packet_id:
            self._count_skipped(self._first_packet_id - claim.next_packet_id)

    def on_message(self, delivery: Delivery) -> None:
        """Handle a message from the broker: a node's claim, the broker's version, or a client's message for the network.

        With QoS 1, its packet id also shows whether the broker has dropped earlier messages.
        """
        message, receipt = delivery.message, self._exporter.register(delivery)
        if message.topic == mqtt_claim.TOPIC:
            if problem := self._claimant.read(message.payload):
                effect = "the node replaces it, and cannot count what the previous node has lost"
                self._warn(
                    f"has an unreadable claim in {message.topic} ({problem}); {effect}", "unreadable claims"
                )
            self._has_claim = True
            if self._claimant.found and not self._has_been_ready:
                self._succeed(self._claimant.found)
        elif message.topic == VERSION_TOPIC:
            self._is_mosquitto = self._exporter.has_serial_ids = message.payload.startswith(b"mosquitto")
        # A redelivery of a message that the bridge has already gets no receipt.
        elif receipt:
            self._export(delivery, receipt)
        if message.qos:
            self._count_gap(delivery.packet_id)

    def _succeed(self, claim: mqtt_claim.Claim) -> None:
        """Restore the state that the previous node on this broker has saved in its claim, and resume its session."""
        session_memory.restore(self._node.topics.streams.publisher, self._node.context, claim.memory)
        # Under a new name, a resumed session would get every message that the publishers still store.
        if self._has_session and claim.name == self._node.name:
            self._node.topics.keep_session(is_resumed=True)

    def on_published(self, packet_id: int, problem: str | None) -> None:
        """Pass the broker's answer to the importer."""
        self._importer.on_published(packet_id, problem)

    def _export(self, delivery: Delivery, receipt: Receipt) -> None:
        """Queue a broker's message for the network, unless it is a retained value that is already known or outdated."""
        message = delivery.message
        verdict = Verdict.NEWER
        # A live message is always new, but a value from the broker's store must be compared with the bridge's copy.
        if message.retain and delivery.identifier == STORED:
            verdict = self._copies.compare(message, has_claim=self._has_claim or self._has_session)
        if verdict is Verdict.OUTDATED:
            warn_of_conflict(self._node.context, message.topic)
        if verdict in (Verdict.SAME, Verdict.OUTDATED):
            return
        is_carried = self._exporter.add(
            message, receipt, stored=verdict is Verdict.UNKNOWN, waited_s=self._waited_s
        )
        # Keep the copies in step with the broker, so that they can be restored if it restarts.
        if message.retain and is_carried:
            self._copies.remember(message)
        elif message.retain:
            self._copies.forget(message.topic)

    def _count_gap(self, packet_id: int) -> None:
        """Count the packet ids skipped since the previous message, because each is a message that Mosquitto dropped."""
        if self._last_packet_id:
            self._count_skipped(packet_id - self._last_packet_id - 1)
        else:
            self._first_packet_id = packet_id
        self._last_packet_id = packet_id

    def _count_skipped(self, difference: int) -> None:
        """Add a difference of packet ids to the losses, which count once the broker is known to be Mosquitto."""
        self._skipped_ids += difference % PACKET_IDS
        if self._is_mosquitto and self._skipped_ids:
            text = "the MQTT broker has dropped messages for this node that expired or exceeded its max_queued_messages"
            self._node.context.lose("dropped by the broker", text, self._skipped_ids)
            self._skipped_ids = 0
