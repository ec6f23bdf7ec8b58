"""Implements the link layer of a real node over datagrams: neighbours, broadcast, and acknowledged unicast.

Theory of operation. A node accepts a sender's frames only after the sender has answered a random challenge with its
present boot number, and then only with rising counters (as in RFC 8967, section 4.3). So a recorded frame cannot be
replayed, and nobody needs a common clock or a disk. The reply also has the sender's name and settings; a sender with
other settings never becomes a neighbour.

Each neighbour has one unicast frame in flight at a time, which keeps the order. Messages that wait meanwhile share the
next frame. After the last try, the frame's messages and all waiting messages return to the host. Broadcasts are not
acknowledged, and can overtake unicasts. A node with long queues answers BUSY instead of ACK (`backlogs`).
"""

import asyncio
from collections import deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol, TypeAlias

from cryptography.exceptions import InvalidTag
from msgspec import DecodeError, Raw, msgpack

from backend.real.backlogs import BUSY_ITEMS, Backlogs, Queue
from backend.real.context import Context, log, printable, put_bounded
from backend.real.frames import HEADER, OVERHEAD, Cipher, What, decode_body, encode
from backend.real.versions import Settings, differences

Address: TypeAlias = tuple[Any, ...]

ACK_WAITS_S = (0.05, 0.1, 0.2, 0.4)
"""The time that each try waits for its acknowledgement, unless the neighbour's round trip needs longer."""
LONGEST_ROUND_TRIP_S = 1.0
BUSY_PAUSE_S = 0.02
QUEUE_BYTES, DATA_BYTES = 8 << 20, 1 << 20
"""The limit of a queue, and the lower limit for a neighbour's application data, which leaves room for control messages."""
BROADCASTS_PER_S, BROADCAST_BURST = 400, 32
"""Nothing else limits broadcast frames. Wi-Fi sends them at its lowest rate, of a few Mbit/s."""
KEEPALIVE_S, FORGET_S = 2.0, 60.0
HANDSHAKE_S = 0.04
"""The least time between two challenges, or two replies, to one sender."""
MOST_STRANGERS = 1024
_decode_introduction = msgpack.Decoder(tuple[str, Settings]).decode


class Upper(Protocol):
    """The layer above a link. Neighbours are node ids."""

    def meet(self, w: int) -> bool:
        """Add a new neighbour, or return False to refuse it."""

    def part(self, w: int) -> None:
        """Remove a neighbour that has long been silent."""

    def receive(self, w: int, item: Raw) -> None:
        """Handle an item from a neighbour."""

    def came_back(self, w: int, item: Raw) -> None:
        """Handle an item that the neighbour has not acknowledged."""


@dataclass(slots=True)
class Neighbour:
    """A sender that has answered a challenge."""

    name: str
    cipher: Cipher
    address: Address
    counters: list[int]  # the latest, of other frames and of broadcasts: Wi-Fi reorders these two classes
    heard_s: float = 0.0
    earlier_boots: deque[int] = field(default_factory=lambda: deque(maxlen=8))
    taken: int = -1  # the number of its latest unicast
    queue: Queue = field(default_factory=Queue)
    round_trip_s: float = 0.0
    sent_s: float = 0.0  # the first try of the frame in flight
    in_flight: list[Raw] = field(default_factory=list)
    number: int = 0  # of the frame in flight
    timer: asyncio.Handle | None = None  # for the next try, or for the end of a pause


@dataclass(slots=True)
class Stranger:
    """A sender with the key that is not a neighbour, or whose boot number is new."""

    nonce: int
    challenged_s: float = float("-inf")
    answered_s: float = float("-inf")
    refused_boot: int | None = None


class Link:
    """The link layer of node `v`. Broadcasts go to `listed`, and unless that is a multicast group, to all neighbours."""

    upper: Upper

    def __init__(
        self,
        context: Context,
        v: int,
        name: str,
        settings: Settings,
        key: bytes,
        send: Callable[[bytes, Address], object],
        listed: Sequence[Address],
        *,
        multicast: bool = False,
    ) -> None:
        """Create the link without sending anything yet.

        `settings` must be equal on all neighbours, `key` is the network's shared key, and `send` transmits one datagram.
        """
        self._context, self._counters, self._v, self._key = context, context.counters, v, key
        self.name = name
        self._settings, self._introduction = settings, [Raw(encode((name, settings)))]
        self._transmit, self._listed, self._multicast = send, listed, multicast
        self._cipher, self._counter = Cipher(key, v, context.random.getrandbits(64)), 0
        self.neighbours: dict[int, Neighbour] = {}
        self._strangers: dict[int, Stranger] = {}
        self._unheard = dict.fromkeys(listed)  # the listed addresses that have sent no authentic frame
        self._broadcasts = Queue()
        self.backlogs = Backlogs(context, self._broadcasts)
        self._broadcast_s = float("-inf")  # when the broadcasts so far would have ended at the highest rate
        self._waiting: dict[int, Neighbour] = {}  # neighbours whose queue may be due
        self._flush_is_due = self._is_paced = False
        self.on_progress: Callable[[], None] = lambda: None

    def start(self) -> None:
        """Announce the node to its neighbours, now and periodically."""
        self._keep_up()
        self._context.every(KEEPALIVE_S, self._keep_up)

    def _keep_up(self) -> None:
        """Send a keep-alive if needed, warn about backlogs, and forget the neighbours that have long been silent."""
        now = self._context.time()
        if now - self._broadcast_s >= KEEPALIVE_S:
            self._broadcast([])
        self.backlogs.check(self._broadcasts, "broadcasts")
        for w, neighbour in list(self.neighbours.items()):
            self.backlogs.check(neighbour.queue, f"messages for {neighbour.name}")
            if now - neighbour.heard_s > FORGET_S and neighbour.timer is None and not neighbour.queue:
                del self.neighbours[w], self.backlogs.queues[w]
                self.upper.part(w)
                log.info("neighbour %s is gone", neighbour.name)

    def warn_about_silence(self) -> None:
        """Warn about each configured peer that has not answered since the start; with multicast, if nobody has answered.

        A node with another key never answers.
        """
        advice = "check that a node with the same key runs there, and that no firewall blocks the port"
        if not self._multicast:
            heard = {x.address for x in self.neighbours.values()}
            for address in [address for address in self._unheard if address not in heard]:
                log.warning("no answer from %s yet; %s", shown(address), advice)
        elif not self._strangers:
            log.warning("no answer on the interface yet; %s", advice)

    # --- sending

    @property
    def is_busy(self) -> bool:
        """Whether the node's own publishers should wait."""
        return self.backlogs.slows(None)

    @property
    def is_idle(self) -> bool:
        """Whether everything has been sent, and acknowledged or given up."""
        return not (self._broadcasts or any(x.queue or x.in_flight for x in self.neighbours.values()))

    def broadcast(self, item: Raw) -> None:
        """Send to all neighbours."""
        self._enqueue(self._broadcasts, item, QUEUE_BYTES)

    def unicast(self, w: int, item: Raw, is_data: object = False) -> None:
        """Queue an item for neighbour w. If w is unknown, the item soon returns to the layer above as unacknowledged.

        `is_data` is true if the item carries an application's message. Such items have a lower queue limit, which leaves
        room for control messages.
        """
        if (
            neighbour := self.neighbours.get(w)
        ) is None:  # a testbed gives slots to nodes that were never heard
            self._context.later(ACK_WAITS_S[0], self.upper.came_back, w, item)
            return
        self._waiting[w] = neighbour
        queue = neighbour.queue
        if is_data:
            queue.served_s = self._context.time()
        self._enqueue(queue, item, DATA_BYTES if is_data else QUEUE_BYTES)
        # `Backlogs` needs to know since when a queue has been long, to decide whom to slow down.
        if len(queue) == BUSY_ITEMS:
            queue.busy_since_s = self._context.time()

    def _enqueue(self, queue: Queue, item: Raw, most_bytes: int) -> None:
        """Queue an item and schedule its sending, or drop it with a warning if the queue holds `most_bytes` already."""
        if queue.bytes >= most_bytes:
            text = (
                "messages are dropped, because a link's queue is full; those with QoS 1 are sent again later"
            )
            self._context.warn("queue full", text)
            return
        queue.put(item)
        if not self._flush_is_due:
            self._flush_is_due = True
            self._context.later(0.0, self._flush)

    def _flush(self) -> None:
        """Send queued broadcasts up to the rate limit, and the next frame to each neighbour that has none in flight."""
        self._flush_is_due = False
        while self._broadcasts and not self._is_paced:
            # Each broadcast moves `_broadcast_s` on. Pause when it is more than a burst ahead of the clock.
            ahead_s = self._broadcast_s - self._context.time()
            if ahead_s > BROADCAST_BURST / BROADCASTS_PER_S:
                self._is_paced = True
                self._context.later(1 / BROADCASTS_PER_S, self._resume_broadcasts)
            else:
                self._broadcast(self._broadcasts.take_frame())
        for w, neighbour in self._waiting.items():
            # A neighbour has a timer while a frame awaits its acknowledgement, and during a pause.
            if neighbour.queue and neighbour.timer is None:
                neighbour.in_flight, neighbour.number, neighbour.sent_s = (
                    neighbour.queue.take_frame(),
                    self._counter,
                    self._context.time(),
                )
                self._try(w, neighbour, 0)
        self._waiting.clear()
        self.on_progress()

    def _resume_broadcasts(self) -> None:
        self._is_paced = False
        self._flush()

    def _broadcast(self, items: list[Raw]) -> None:
        """Send one broadcast frame now, and charge it to the rate limit. Without multicast, each peer gets a copy."""
        self._broadcast_s = max(self._broadcast_s, self._context.time()) + 1 / BROADCASTS_PER_S
        others = () if self._multicast else (x.address for x in self.neighbours.values())
        self._send(list(dict.fromkeys((*self._listed, *others))), What.BROADCAST, -1, 0, items)

    def _try(self, w: int, x: Neighbour, tries: int) -> None:
        """Send the unacknowledged frame to neighbour x, whose id is w, and schedule a retry.

        `tries` counts the earlier attempts. After the last attempt, the frame's items and all queued items return to the
        layer above as undelivered.
        """
        if tries < len(ACK_WAITS_S):
            if tries:
                self._counters["retries"] += 1
            wait_s = max(ACK_WAITS_S[tries], 1.5 * x.round_trip_s)
            x.timer = self._context.later(wait_s, self._try, w, x, tries + 1)
            self._send((x.address,), What.UNICAST, w, x.number, x.in_flight)
            return
        lost, x.in_flight, x.timer = [*x.in_flight, *x.queue.take_all()], [], None
        self._counters["unacknowledged"] += len(lost)
        for item in lost:
            self.upper.came_back(w, item)
        self.on_progress()

    def _resume(self, w: int, x: Neighbour) -> None:
        """Continue sending to neighbour w after the pause that its BUSY answer asked for."""
        x.timer, self._waiting[w] = None, x
        self._flush()

    def _send(self, addresses: Sequence[Address], what: What, to: int, number: int, items: list[Raw]) -> None:
        """Encrypt a frame for node `to` (-1 for all), and send it to each address. An answer repeats its `number`."""
        self._counter += 1
        frame = self._cipher.seal(self._counter, encode((what, to, number, items)))
        for address in addresses:
            self._transmit(frame, address)
            self._counters["frames sent"] += 1
            self._counters["bytes sent"] += len(frame)

    # --- receiving

    def receive(self, frame: bytes, address: Address) -> None:
        """Handle a datagram. Whatever is not a fresh frame of a neighbour is counted and dropped."""
        # Pretend that a flush is scheduled, so that the answers to this frame queue up and leave together below.
        was_due, self._flush_is_due = self._flush_is_due, True
        if refusal := self._take(frame, address):
            self._counters[refusal] += 1
        self._flush_is_due = was_due
        if self._waiting or self._broadcasts:
            self._flush()

    def _take(self, frame: bytes, address: Address) -> str | None:
        """Decrypt a frame, check that it is fresh, and handle it as a handshake, unicast, broadcast or acknowledgement.

        Return the name of the counter for a dropped frame, or None if nothing remains to be counted.
        """
        if len(frame) < OVERHEAD:
            return "not authentic"
        _, sender, boot, counter = HEADER.unpack_from(frame)
        neighbour = self.neighbours.get(sender)
        # Another boot number means that the neighbour has restarted, so it has to repeat the handshake.
        if neighbour is not None and neighbour.cipher.boot != boot:
            neighbour = None
        cipher = Cipher(self._key, sender, boot) if neighbour is None else neighbour.cipher
        try:
            what, to, number, items = decode_body(cipher.open(frame))
        except InvalidTag:
            text = f"frames from {shown(address)} are not authentic; does that node have another key?"
            self._context.warn("not authentic", text)
            return None
        except DecodeError, RecursionError:
            return "malformed"
        if sender == self._v:
            self._take_own(boot, address)
            return None
        is_broadcast = what is What.BROADCAST
        if not is_broadcast and to != self._v:
            return "for another node"
        if neighbour is None:
            return self._shake_hands(cipher, counter, address, what, number, items)
        # Counters must rise. Broadcasts have their own latest counter, because they can overtake other frames.
        if counter <= neighbour.counters[is_broadcast]:
            return "replayed"
        neighbour.counters[is_broadcast], neighbour.address, neighbour.heard_s = (
            counter,
            address,
            self._context.time(),
        )
        return self._take_fresh(sender, neighbour, what, number, items)

    def _take_own(self, boot: int, address: Address) -> None:
        """Handle a frame with this node's id: it is our own frame, or comes from a node with the same name."""
        if boot != self._cipher.boot:
            self._context.warn("own name", f"a node at {shown(address)} has the same name as this node")
        elif address in self._unheard:
            log.warning("the peer %s is this node itself", shown(address))
        self._unheard.pop(address, None)

    def _take_fresh(
        self, sender: int, neighbour: Neighbour, what: What, number: int, items: list[Raw]
    ) -> str | None:
        """Handle a neighbour's frame that has passed all checks. The result is that of `_take`."""
        if what is What.UNICAST:
            return self._take_unicast(sender, neighbour, number, items)
        if what is What.BROADCAST:
            for item in items:
                self.upper.receive(sender, item)
        else:
            self._control(sender, neighbour, what, number)
        return None

    def _take_unicast(self, w: int, x: Neighbour, number: int, items: list[Raw]) -> str | None:
        """Acknowledge a unicast, and pass it up unless it is a repetition, whose first acknowledgement was lost."""
        answer = What.BUSY if self.backlogs.slows(x.queue) else What.ACK
        self._send((x.address,), answer, w, number, [])
        if number <= x.taken:
            return "repeated"
        x.taken = number
        for item in items:
            self.upper.receive(w, item)
        return None

    def _control(self, w: int, x: Neighbour, what: What, number: int) -> None:
        """Answer a challenge of neighbour x, whose id is w, or handle its acknowledgement (ACK or BUSY) of frame `number`.

        An acknowledgement of the frame in flight ends the retries and updates the round-trip estimate. The next frame may
        follow at once, or after a pause if the answer was BUSY.
        """
        if what is What.CHALLENGE:
            self._send((x.address,), What.REPLY, w, number, self._introduction)
        elif what is not What.REPLY and x.timer is not None and x.in_flight and number == x.number:
            x.timer.cancel()
            # After a lost frame the measured time is too long, so the estimate falls at once but rises slowly.
            x.round_trip_s = min(x.heard_s - x.sent_s, 1.25 * x.round_trip_s + 0.001, LONGEST_ROUND_TRIP_S)
            x.in_flight, x.timer = [], None
            if what is What.BUSY:
                x.timer = self._context.later(BUSY_PAUSE_S, self._resume, w, x)
            elif x.queue:
                self._waiting[w] = x
            else:
                self.on_progress()

    def _shake_hands(
        self, cipher: Cipher, counter: int, address: Address, what: What, number: int, items: list[Raw]
    ) -> str | None:
        """Run one step of the challenge-response handshake with a sender that is new or has restarted.

        The frame may be a replay, so the sender is challenged. After a correct reply with equal settings, the sender
        becomes a neighbour. Return the reason for dropping the frame, or None.
        """
        sender, now = cipher.sender, self._context.time()
        stranger = self._strangers.get(sender) or Stranger(self._context.random.getrandbits(63))
        put_bounded(self._strangers, sender, stranger, MOST_STRANGERS)
        self._unheard.pop(address, None)
        # The sender checks this node in the same way, so its challenge is answered, at a limited rate.
        if what is What.CHALLENGE and now - stranger.answered_s >= HANDSHAKE_S:
            stranger.answered_s = now
            self._send((address,), What.REPLY, sender, number, self._introduction)
        if stranger.refused_boot == cipher.boot:
            return "other settings"
        # Anything but a reply with this node's nonce proves nothing, so the sender is challenged (again).
        if what is not What.REPLY or number != stranger.nonce:
            if now - stranger.challenged_s >= HANDSHAKE_S:
                stranger.challenged_s = now
                self._send((address,), What.CHALLENGE, sender, stranger.nonce, [])
            return "before handshake"
        stranger.nonce = self._context.random.getrandbits(63)  # a reply counts only once
        try:
            name, settings = _decode_introduction(items[0])
        except DecodeError, IndexError, UnicodeError:
            return "malformed"
        name = printable(name)
        if settings != self._settings:
            stranger.refused_boot = cipher.boot
            text = f"node {name} at {shown(address)} is ignored: {differences(settings, self._settings)}"
            self._context.warn("other settings", printable(text))
        elif (neighbour := self.neighbours.get(sender)) is not None:  # it has restarted, or has a namesake
            if (
                cipher.boot in neighbour.earlier_boots
            ):  # a process that has ended cannot answer a new challenge
                text = (
                    f"several neighbours are named {name}, so messages are lost; give each node its own name"
                )
                self._context.warn("same name", text)
            neighbour.earlier_boots.append(neighbour.cipher.boot)
            # Start afresh with the new process, which has its own cipher and counters, and has sent no unicast yet.
            neighbour.cipher, neighbour.address, neighbour.counters, neighbour.heard_s, neighbour.taken = (
                cipher,
                address,
                [counter] * 2,
                now,
                -1,
            )
        elif self.upper.meet(sender):
            self.neighbours[sender] = Neighbour(name, cipher, address, [counter] * 2, now)
            self.backlogs.queues[sender] = self.neighbours[sender].queue
            log.info("neighbour %s is at %s", name, shown(address))
        else:
            why = f"the network has more nodes than --nodes, counting nodes that left within {FORGET_S:g} s"
            self._context.warn("no room", f"node {name} is ignored: {why}")
        return None


def shown(address: Address) -> str:
    """Return an address as HOST:PORT."""
    return f"[{address[0]}]:{address[1]}" if ":" in address[0] else f"{address[0]}:{address[1]}"
