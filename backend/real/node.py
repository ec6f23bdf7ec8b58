"""Defines `ringcast.Node`, which runs one node of a real network in an asyncio program."""

import asyncio
import os
import secrets
import socket
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from math import isfinite
from typing import Any, Self

from backend.real.context import Context
from backend.real.delivery.inbox import Delivery, Inbox, Message
from backend.real.delivery.store import KEEP_S
from backend.real.delivery.streams import PERIOD_S, Streams
from backend.real.delivery.topic_checks import check
from backend.real.delivery.topics import Topics
from backend.real.host import Host
from backend.real.keys import own_key, read_key
from backend.real.link import Link, shown
from backend.real.program import configure, node_id, real_protocol
from backend.real.udp import Datagrams, Endpoint
from engine.core.declare import ProtocolSpec
from engine.core.errors import ScenarioError
from engine.plain.protocol import Protocol
from engine.plugin_reload import current_plugins
from engine.plugins.classes import is_protocol_class
from engine.registry import register

YIELD_EVERY = 64
"""The number of calls of `publish` after which the event loop has its turn, even if no queue is full."""
LINGER_S = 1.0
ROUTES_S = 5.0
"""The time after the start by which a small network has found its routes and repeated the first messages."""
SILENCE_S = 5.0
"""The time after the start at which the node names the peers that have not answered."""


class Node:
    """One node that runs a protocol over UDP, within `async with`. Iterating over it yields the messages that arrive.

        async with ringcast.Node(listen="7264", peers=["7263"]) as node:
            node.subscribe("chat/#")
            await node.publish("chat/hall", "Hello")
            async for message in node:
                print(message.topic, message.payload)

    listen, peers: addresses as HOST:PORT, HOST, or a PORT on loopback. interface: use multicast there instead of peers.
    key_file: the file with the shared key, which is required beyond loopback. By default, only this user's nodes can join.
    name: unique in the network; by default the machine's name with a random suffix.
    protocol, params, nodes: the same on all nodes. `nodes` is an upper bound for their number.
    position: the node's x and y, for a protocol that reads `self.position`.

    The attribute `confirm_s` limits how long the node waits at its end for subscribers to confirm messages with QoS 1.

    Raises ScenarioError for arguments that cannot work.
    """

    def __init__(
        self,
        *,
        listen: str | int | None = None,
        peers: Sequence[str | int] | str | int = (),
        interface: str | None = None,
        key_file: str | os.PathLike[str] | None = None,
        name: str | None = None,
        protocol: str | ProtocolSpec | type[Protocol] = "psvr2",
        params: Mapping[str, Any] | None = None,
        nodes: int = 64,
        position: Sequence[float] | None = None,
    ) -> None:
        self._position = None if position is None else _coordinates(position)
        if isinstance(protocol, ProtocolSpec) or is_protocol_class(protocol):
            protocol = register(protocol)[0].name
        if not isinstance(protocol, str):
            allowed = 'a name such as "psvr2", a subclass of Protocol, or a ProtocolSpec'
            raise ScenarioError("protocol", repr(protocol), allowed, "not a name")
        if params is not None and not _has_names(params):
            raise ScenarioError(
                "params", repr(params), 'values by name, such as {"hello_s": 0.5}', "not a mapping of names"
            )
        with current_plugins() as used:
            used.append((spec := real_protocol(protocol)).name)
        self._program, self._settings = configure(spec, params or {}, nodes)
        self.name = f"{socket.gethostname()[:40]}-{secrets.token_hex(3)}" if name is None else str(name)
        self._has_fixed_name = name is not None
        self._id = node_id(spec, self.name, nodes)
        # `peers` is either a single address or a collection of addresses.
        peer_addresses = (
            list(map(str, peers))
            if isinstance(peers, Iterable) and not isinstance(peers, str)
            else [str(peers)]
        )
        self._endpoint = Endpoint(None if listen is None else str(listen), peer_addresses, interface)
        if key_file is None and not self._endpoint.is_loopback:
            allowed = "--key-file FILE with the same file on all nodes; `ringcast key FILE` creates it"
            raise ScenarioError("key file", "nothing", allowed, "a key is required beyond loopback")
        self._key = own_key() if key_file is None else read_key(key_file)
        self._inbox = Inbox()
        self._has_mail, self._has_progressed = asyncio.Event(), asyncio.Event()
        self._topics: Topics | None = None
        self._is_open, self._published, self.confirm_s = False, 0, KEEP_S

    async def __aenter__(self) -> Self:
        """Open the socket, build the layers (link, protocol host and topics), and start the protocol."""
        if self._is_open:
            raise RuntimeError("the node is running already")
        spec, endpoint = self._program.spec, self._endpoint
        sock = endpoint.open()
        self.address = shown(sock.getsockname())
        self.context = context = Context(asyncio.get_running_loop())
        self._datagrams = Datagrams(context, sock)
        self._link = link = Link(
            context,
            self._id,
            self.name,
            self._settings,
            self._key,
            self._datagrams.send,
            endpoint.listed,
            multicast=endpoint.interface is not None,
        )
        link.on_progress = self._has_progressed.set
        context.every(PERIOD_S, self._has_progressed.set)  # stored parts become old enough to discard
        # On a real network, a parameter that fills an input always selects all of them, and thus this node.
        chosen = {p.name: 1 for p in spec.all_params() if p.fills_input}
        self._host = host = Host(context, self._program, self._id, link, chosen)
        host.coordinates = self._position
        self._datagrams.listen(link.receive)
        if endpoint.interface is not None:
            self._datagrams.follow_interface(endpoint)
        host.start()
        context.later(SILENCE_S, link.warn_about_silence)
        # Only a publish/subscribe protocol can carry an application's topics.
        if {"subscribe", "unsubscribe", "publish"} <= spec.services.keys():
            self._topics = Topics(context, host, link, self.name, self._arrived, self._inbox.has_room)
        self._is_open, self._started_s = True, context.time()
        return self

    async def __aexit__(self, *error: object) -> None:
        """Stop the node, after at most `LINGER_S` for the messages that its neighbours have not acknowledged.

        A node that has recently published with QoS 1 first waits for its subscribers, but only briefly after an exception.
        """
        try:
            if self._topics and self._topics.streams.close(ends_session=not self._has_fixed_name):
                await self._confirmation(self._topics.streams, LINGER_S if any(error) else self.confirm_s)
            with suppress(TimeoutError):
                async with asyncio.timeout(LINGER_S):
                    while not self._link.is_idle:
                        await self._progress()
        finally:
            self._count_unconfirmed()
            self._is_open, self.context.stopped = False, True
            self._datagrams.close()
            # Wake all waiting readers and publishers, so that they notice the end.
            self._has_mail.set()
            self._has_progressed.set()

    async def _confirmation(self, streams: Streams, most_s: float) -> None:
        """Wait up to `most_s` until the subscribers have confirmed this node's messages with QoS 1.

        The node does not know all its subscribers, so it first gives all of them time to answer.
        """
        with suppress(TimeoutError):
            async with asyncio.timeout(most_s):
                # Wait for one period of announcements, and longer if the node is too young to have found its routes.
                await asyncio.sleep(max(PERIOD_S, self._started_s + ROUTES_S - self.context.time()))
                while self._link.neighbours and not streams.is_confirmed:
                    await self._progress()

    def _count_unconfirmed(self) -> None:
        """Count the messages with QoS 1 that end with this node although a subscriber may lack them."""
        count, sessions = self._topics.streams.publisher.unconfirmed() if self._topics else (0, [])
        if not count:
            return
        if sessions:
            text = (
                f"stops, but its latest messages are not confirmed by {', '.join(sessions)}; they may be lost"
            )
        elif self._link.neighbours:
            text = "stops, but its latest messages are not confirmed; they may be lost, or have no subscriber"
        else:
            text = "stops without neighbours, so its latest messages are lost"
        self.context.lose("shutdown", f"node {self.name} {text}", count)

    @property
    def neighbours(self) -> list[str]:
        """The names of the nodes that this node has heard directly within the last minute."""
        return sorted(x.name for x in self._link.neighbours.values())

    @property
    def counters(self) -> dict[str, float]:
        """The numbers of sent frames and of dropped frames and messages by reason, and the protocol's own metrics."""
        return dict(sorted({**self.context.counters, **self._host.own_metrics()}.items()))

    def subscribe(self, topic_filter: str) -> None:
        """Receive other nodes' messages on these topics; + and # are wildcards as in MQTT. Raises ScenarioError."""
        self.topics.subscribe(topic_filter)

    def unsubscribe(self, topic_filter: str) -> None:
        """Undo `subscribe` with the same filter."""
        self.topics.unsubscribe(topic_filter)

    async def publish(self, topic: str, payload: bytes | str, *, qos: int = 1, retain: bool = False) -> None:
        """Send at most 64 kB to the subscribers on other nodes. It waits while the network is congested.

        With `qos=1`, subscribers get the messages once and in order, while this node runs and its store of 32 MB
        covers their backlog. With `qos=0`, a message is sent once. Later subscribers also get a message with
        `retain`. Raises ScenarioError.
        """
        try:
            data = payload.encode() if isinstance(payload, str) else bytes(memoryview(payload))
        except TypeError, UnicodeError:
            allowed = "bytes or text; convert a number with str()"
            raise ScenarioError(
                "payload", ascii(payload)[:80], allowed, "neither bytes nor valid text"
            ) from None
        check(topic, data, qos)
        (await self.ready_to_publish(qos)).publish(topic, data, int(qos), retain)

    async def ready_to_publish(self, qos: int) -> Topics:
        """Wait until the network has room for a message, and return the layer that takes it."""
        self._published += 1
        if self._published % YIELD_EVERY == 0:
            await asyncio.sleep(0)
        while self.topics.must_wait(qos):
            await self._progress()
        return self.topics

    async def _progress(self) -> None:
        """Wait until the link has sent something or a periodic timer fires, so that the caller can check again."""
        self._has_progressed.clear()
        await self._has_progressed.wait()

    @property
    def topics(self) -> Topics:
        """The topic layer of the running node, for the MQTT bridge. Raises RuntimeError and ScenarioError."""
        if not self._is_open:
            raise RuntimeError("the node is not running; use it within `async with`")
        if self._topics is None:
            spec = self._program.spec
            problem = f"{spec.title} serves no applications"
            raise ScenarioError("protocol", spec.name, "a publish/subscribe protocol", problem)
        return self._topics

    def _arrived(self, delivery: Delivery) -> None:
        self._inbox.append(delivery)
        self._has_mail.set()

    def __aiter__(self) -> Self:
        return self

    async def __anext__(self) -> Message:
        return (await self.next_delivery()).message

    async def next_delivery(self) -> Delivery:
        """Return the next message that has not expired, with its properties. Raises StopAsyncIteration at the end."""
        while True:
            while self._topics and (delivery := self._inbox.pop()):
                if valid := self._topics.apply_expiry(delivery):
                    return valid
            if not self._is_open:
                raise StopAsyncIteration
            self._has_mail.clear()
            await self._has_mail.wait()


def _coordinates(position: Any) -> tuple[float, float]:
    """Return a position as two floats. Raises ScenarioError."""
    with suppress(TypeError, ValueError, OverflowError):
        x, y = position
        if isfinite(x) and isfinite(y):
            return float(x), float(y)
    raise ScenarioError("position", repr(position), "x and y as two finite numbers", "not a position")


def _has_names(params: object) -> bool:
    return isinstance(params, Mapping) and all(isinstance(name, str) for name in params)
