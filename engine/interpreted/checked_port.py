"""Provides the `net` object for plug-ins. It rejects an invalid call at once, so the error names the line that made it."""

from collections import Counter
from numbers import Integral
from typing import Any

from engine.core.author_code.wording import SENT_BACK
from engine.core.contents import Packed, without_hops
from engine.core.errors import ProtocolBug
from engine.interpreted.port import Port
from engine.interpreted.simulator_state import SimulatorState

LARGEST = (1 << 63) - 1
MAX_IN_FLIGHT = 1_000  # messages per node; the limit counts 100 more nodes, so small networks have room
MOST_REPEATS = 200
"""How often a node may send the same message with a publication to one slot within a second.

The starting code of the exercise on the forwarding rule repeats a PUB 128 times and then ends. It must not be stopped.
"""
ECHO_S = 10
"""The window in which `_Echoes` counts. A shared medium carries only about 100 frames per second."""
STORM = "message storm"


class MessageStorm(ProtocolBug):
    """Raised to stop a run in which messages keep multiplying, while the message storm is still small."""


class ManyInFlight(ProtocolBug):
    """Raised to stop a message storm that has grown until its messages threaten the memory."""


class _Echoes:
    """Counts the messages with a publication that nodes send in direct reaction to the same type and publication.

    This finds a flood that never ends but cannot multiply, as on a shared medium or between two nodes. What a timer sends,
    such as a retransmission, does not count. `bounce` names two nodes that have sent each other's echoes back.
    """

    def __init__(self) -> None:
        self._window = 0
        self._sent: dict[int, tuple[Any, int]] = {}  # by sequence number: (type, publication) and sender
        self._counts: Counter[Any] = Counter()
        self._returned: set[tuple[Any, int, int]] = set()  # (type, publication), from and to
        self.bounce: dict[int, tuple[int, int]] = {}  # by publication; the first node began

    def count(self, sim: SimulatorState, v: int, j: int, m: Any) -> int:
        """Record that node v sends message m to its neighbour slot j, and return how often it has echoed m there recently.

        An echo is sent while the node handles a message of the same type and publication. Return 0 if m is no echo.
        The counts restart every ECHO_S seconds.
        """
        if sim.now // ECHO_S != self._window:
            self._window = int(sim.now // ECHO_S)
            # Keep only the message being handled, so that a reaction to it still counts as an echo in this window.
            self._sent = {sim.cause: self._sent.get(sim.cause, (object, 0))}
            self._counts.clear()
            self._returned.clear()
        # `sim.seq` is the sequence number that m gets, and `sim.cause` is that of the event being handled.
        subject = type(m), m.publication
        self._sent[sim.seq] = subject, v
        handled, sender = self._sent.get(sim.cause, (object, 0))
        if handled != subject:
            return 0
        if j == -1 or (0 <= j < len(sim.peers[v]) and sim.peers[v][j] == sender):
            self._returned.add((subject, v, sender))
            if (subject, sender, v) in self._returned:
                self.bounce.setdefault(m.publication, (sender, v))
        key = v, j, subject, without_hops(m) if isinstance(m, Packed) else m
        self._counts[key] += 1
        return self._counts[key]


class CheckedPort(Port):
    """A `Port` that checks its arguments. The built-in protocols have tests instead, and stay faster."""

    __slots__ = (
        "_at_once",
        "_echoes",
        "_is_made_by_ringcast",
        "_latest",
        "_remedies",
        "_returned_s",
        "_returns",
        "_second",
        "_timers",
        "repeats",
    )

    def __init__(self, sim: SimulatorState) -> None:
        super().__init__(sim)
        self._is_made_by_ringcast = sim.spec.nodes.packs_messages  # then its messages need no check
        self._remedies = sim.spec.nodes.wording
        self._timers = 0  # calls of `after`
        self._latest, self._at_once = 0.0, 0  # the time of the latest call, and the calls at that time
        self._returned_s, self._returns = 0.0, 0  # the same for `addressee`
        self.repeats: Counter[Any] | None = None
        self._second, self._echoes = 0, _Echoes()
        self.end_storms_in_editor()

    def end_storms_in_editor(self) -> None:
        """Enable the early detection of message storms where it is needed, by creating the counter `repeats`.

        It is needed in the web UI's editor. It is also needed for a protocol in ordinary Python with a real radio or an
        unfair scheduler, because their frames are not in `frames_in_flight`, whose length reveals a storm elsewhere.
        """
        if self._is_in_editor() or (
            self._is_made_by_ringcast and getattr(self._sim, "radio", None) is not None
        ):
            self.repeats = Counter()

    def _is_in_editor(self) -> bool:
        origin = self._sim.spec.origin
        return origin is not None and origin.in_editor

    def unicast(self, v: int, j: int, m: Any) -> None:
        """Send message m from node v to neighbour slot j. Raises ProtocolBug for bad arguments or a message storm."""
        if not self._is_made_by_ringcast:
            self._check_message(v, m)
        sim = self._sim
        if j < -1 and not sim.spec.has_far_messages:  # the underlay has such slots for clients
            raise ProtocolBug(f"there is no slot {j}", remedy="Use a slot from 0 on, or net.broadcast(v, m)")
        if len(sim.frames_in_flight) > MAX_IN_FLIGHT * (sim.n + 100):
            raise ManyInFlight(
                f"messages multiply: {len(sim.frames_in_flight):,} are in flight",
                remedy=self._storm_remedy(m),
            )
        # `repeats` exists only if the early detection of message storms is enabled.
        if self.repeats is not None:
            if self._is_in_editor():
                self._count_repeat(self.repeats, v, j, m)
            if self._is_made_by_ringcast and getattr(m, "publication", 0) > 0:
                self._count_echo(v, j, m)
        Port.unicast(self, v, j, m)  # faster than super()

    def _count_repeat(self, repeats: Counter[Any], v: int, j: int, m: Any) -> None:
        """Count that node v sends m to slot j, and raise MessageStorm if it has done so too often within this second.

        This stops a message storm while it is small, when the number of messages in flight still looks like heavy traffic.
        In a storm, the nodes near its origin soon repeat themselves, however large the network is. Correct code has more
        reason to repeat a message without a publication, such as an acknowledgement, or to send a publication in copies
        that differ, such as one for each subscriber. Their limit is higher, and grows with the network.
        """
        sim, kind = self._sim, self._sim.kinds[type(m)]
        if int(sim.now) != self._second:
            self._second = int(sim.now)
            repeats.clear()
        # Messages are compared without unused list entries and without hop counts.
        content = (*m[:-1], *m[-1][: m.size]) if sim.listed[kind] else m
        content = without_hops(m) if sim.packed[kind] else content
        same, generous = (v, j, kind, content), 5 * MOST_REPEATS + 4 * sim.n
        number = getattr(m, "publication", 0)
        # Each pair is (key of a counter, its limit). A publication is counted both by content and by its number alone.
        limits = (
            ((same, MOST_REPEATS), ((v, j, kind, number), generous)) if number > 0 else ((same, generous),)
        )
        for key, most in limits:
            repeats[key] += 1
            if repeats[key] > most:
                what = f"publication {number}" if number > 0 else f"the same {type(m).__name__}"
                problem = f"messages multiply into a {STORM}: {what} was sent {most:,} times within a second"
                raise MessageStorm(problem, remedy=self._storm_remedy(m))

    def _count_echo(self, v: int, j: int, m: Any) -> None:
        """Raise MessageStorm if node v has forwarded this publication to slot j too often within ECHO_S seconds."""
        most = MOST_REPEATS + len(self._sim.peers[v])  # a node may answer each of its neighbours
        if self._echoes.count(self._sim, v, j, m) > most:
            what = f"publication {m.publication} was passed on {most:,} times within {ECHO_S} seconds"
            raise MessageStorm(f"messages multiply into a {STORM}: {what}", remedy=self._storm_remedy(m))

    def _storm_remedy(self, m: Any) -> str:
        """Return the advice for a storm of message m. Without cycles, a node need not remember what it has sent."""
        bounce = self._echoes.bounce.get(getattr(m, "publication", 0))
        if bounce is None or _has_cycle(self._sim.peers):
            return self._remedies.storm
        return SENT_BACK.format(*map(self.node_name, bounce))

    def send(self, v: int, m: Any) -> None:
        """Send message m from node v to the distant node `m.to`. Raises ProtocolBug if m is invalid or lacks `to`."""
        self._check_message(v, m)
        if not hasattr(m, "to"):
            remedy = "Give it a field `to`, or send it to a neighbour with net.unicast(v, j, m)"
            raise ProtocolBug(f"net.send cannot find the destination of {type(m).__name__}", remedy=remedy)
        super().send(v, m)

    def after(self, v: int, delay: float, m: Any) -> None:
        """Deliver message m to node v itself in `delay` seconds. Raises ProtocolBug if timers are set without end."""
        if not self._is_made_by_ringcast:
            self._check_message(v, m)
        sim = self._sim
        # Two runaway cases are detected: too many timers set at one instant, and too many events waiting in the queue.
        most = MAX_IN_FLIGHT * (sim.n + 100)
        self._timers += 1
        self._latest, self._at_once = sim.now, self._at_once + 1 if sim.now == self._latest else 1
        if self._at_once > most:  # a run cannot pause within a moment
            remedy = self._remedies.standstill
            raise ProtocolBug(f"time stands still: {most:,} timers are set at {sim.now:g} s", remedy=remedy)
        if self._timers % MAX_IN_FLIGHT == 0 and (waiting := len(sim.event_queue)) > most:  # `len` is slow
            raise ProtocolBug(
                f"timers multiply: {waiting:,} are waiting", remedy=self._remedies.multiplying_timers
            )
        super().after(v, delay, m)

    def addressee(self, v: int, j: int) -> int:
        """Return the node for which a returned message was meant. Raises ProtocolBug if messages return without end."""
        sim = self._sim
        self._returned_s, self._returns = sim.now, self._returns + 1 if sim.now == self._returned_s else 1
        if self._returns > (most := MAX_IN_FLIGHT * (sim.n + 100)):
            problem = f"time stands still: send_failed is called {most:,} times at {sim.now:g} s"
            remedy = (
                "A full queue refuses a message at once. Limit the attempts, or send again with self.after"
            )
            raise ProtocolBug(problem, remedy=remedy)
        return super().addressee(v, j)

    def deliver(self, v: int, channel: int, publication: int) -> None:
        """Deliver a publication to node v's application. Raises ProtocolBug for an invalid argument."""
        self._check_numbers("net.deliver", {"v": v, "channel": channel, "publication": publication})
        self._check_node(v)
        if not (0 <= channel < self._sim.st.env.channels or self._sim.spec.by_content):
            raise ProtocolBug(
                f"there is no channel {channel}", remedy="Write net.deliver(v, channel, publication)"
            )
        super().deliver(v, channel, publication)

    def count_routed(self, v: int, publication: int) -> None:
        """Record that the nodes know a route to subscriber v. Raises ProtocolBug for an unknown node."""
        self._check_node(v)
        super().count_routed(v, publication)

    def sender(self, v: int, j: int) -> int:
        """Return the neighbour in slot j of node v, or -1. Raises ProtocolBug for an unknown node v."""
        self._check_node(v)
        return Port.sender(self, v, j)  # faster than super()

    def distance(self, v: int, w: int) -> int:
        """Return the hops between the routers of two nodes, or -1. Raises ProtocolBug for an unknown node v."""
        self._check_node(v)
        return super().distance(v, w)

    def uniform(self, v: int) -> float:
        """Return the next random number of node v. Raises ProtocolBug for an unknown node."""
        self._check_node(v)
        return super().uniform(v)

    def _check_node(self, v: int) -> None:
        if not 0 <= v < self._sim.n:
            remedy = "The first argument is usually v, the node that runs the rule"
            raise ProtocolBug(f"there is no node {v}", remedy=remedy)

    def _check_message(self, v: int, m: Any) -> None:
        """Raise ProtocolBug unless m is a message of this protocol, v is a node, and all fields of m are valid integers."""
        kind = self._sim.kinds.get(type(m))
        if kind is None:
            raise _no_message(m)
        # If the last field is a list, its entries are checked too.
        numbers = (*m[:-1], *m[-1]) if self._sim.listed[kind] else m
        for x in (v, *numbers):
            if type(x) is not int or not -LARGEST <= x <= LARGEST:
                # The quick test has failed, so run the full check, which accepts other integer types and names the bad
                # field. The name of the last field is repeated, so that each entry of a list has a name.
                names = [*m._fields[:-1], *[m._fields[-1]] * len(numbers)] if m._fields else []
                for name, value in (("v", v), *zip(names, numbers, strict=False)):
                    self._check_numbers(type(m).__name__, {name: value})
                break
        self._check_node(v)

    def _check_numbers(self, what: str, values: dict[str, Any]) -> None:
        """Raise ProtocolBug unless all values are integers of up to 63 bits. `what` names the call or message."""
        for name, value in values.items():
            # `int` comes first, because the test for an abstract class is slow.
            if not (isinstance(value, (int, Integral)) and abs(int(value)) <= LARGEST):
                remedy = "Use whole numbers of up to 63 bits"
                if isinstance(value, float):
                    remedy += ". Divide with //, and write int(1000 * net.now()) for a time"
                elif hasattr(value, "_fields"):
                    remedy += ". Take a number from a message as m.FIELD"
                raise ProtocolBug(f"{name} of {what} is {value!r:.40}", remedy=remedy)


def _has_cycle(peers: list[list[int]]) -> bool:
    """Return whether the network with these neighbours has a cycle."""
    parents: dict[int, int] = {}
    for root in range(len(peers)):
        stack = [] if root in parents else [root]
        parents.setdefault(root, root)
        while stack:
            v = stack.pop()
            children = set(peers[v]) - {v, parents[v]}
            if any(w in parents for w in children):
                return True
            parents |= dict.fromkeys(children, v)
            stack += children
    return False


def _no_message(m: Any) -> ProtocolBug:
    """Return the error for an attempt to send m, which is not a message of the protocol."""
    if isinstance(m, type):
        remedy = f"Make a message with {m.__name__}({', '.join(getattr(m, '_fields', ()))})"
        return ProtocolBug(f"{m.__name__} is a class, and not a message", remedy=remedy)
    remedy = "The last argument must be a message, as in net.unicast(v, j, m) and net.broadcast(v, m)"
    if hasattr(m, "_fields"):
        remedy = f"Give its class a rule in the Layer: on={{{type(m).__name__}: rule}}"
    return ProtocolBug(f"{m!r:.60} is not a message of this protocol", remedy=remedy)
