"""Implements `net`, the only object through which a rule can act on the interpreted engine."""

from collections.abc import Sequence
from typing import Any

from engine.core.errors import ProtocolBug
from engine.core.medium.meter import UPKEEP, carries_publication, count_access, time_access
from engine.core.own_metrics import add_to_total
from engine.core.rng import P_PROTOCOL
from engine.core.trace import DEAD_LINK, DELIVER, ROUTE, SEND, UNTRACED
from engine.core.underlay import ACCESS, HOPS, ROUTED, access_slot
from engine.interpreted.simulator_state import SimulatorState

LOCAL = -1  # the pseudo-slot of a message from the node itself, or from its application
_new_tuple: Any = tuple.__new__  # faster than calling the class of a named tuple


class Port:
    """`net`, as handlers see it: send, deliver, draw a random number, read the clock."""

    __slots__ = ("_sim",)

    def __init__(self, sim: SimulatorState) -> None:
        self._sim = sim

    def broadcast(self, v: int, m: Any) -> None:
        """Send to all radio neighbours."""
        self.unicast(v, -1, m)

    def unicast(self, v: int, j: int, m: Any) -> None:  # noqa: C901 - it runs for every frame
        """Send message m from node v to its neighbour slot j: count it, add it to the digest and trace, and transmit it.

        The slot -1 means a broadcast, and lower slots mean the link between a client and its router.
        """
        sim = self._sim
        kind = sim.kinds[type(m)]
        if j >= len(sim.peers[v]):
            name = sim.spec.messages[kind].name
            raise self._bug(f"{name} is sent to slot {j} of a node with {len(sim.peers[v])} neighbours")
        sim.counts[kind] += 1
        sim.messages_by[v] += 1
        # `row` selects the byte counter (control overhead or publications). Each entry of a list field adds `entry` bytes.
        row, size, entry = sim.sizes[kind]
        if row != UPKEEP and not carries_publication(m):
            row = UPKEEP
        if sim.listed[kind]:
            if sim.packed[kind]:
                size += entry * m.fields + sim.payload_bytes * m.payloads
            else:
                m = self._own_list(m, kind)
                size += entry * m.size
        if j < -1:
            self._count_access(v, access_slot(j), kind, m, row, size)
        # A shared medium counts the frame and its bytes later, if it goes on the air.
        elif not sim.shares_medium:
            sim.traffic[row][v] += size
            sim.count_on_air(v, kind, m, row, size)
        seq = sim.seq
        sim.seq = seq + 1
        if sim.observing:
            # The digest gets the time in nanoseconds, the sender, the slot, the kind, and all numbers in the message.
            words = sim.digest.words
            words += (int(sim.now * 1e9), v, j, kind)
            if sim.listed[kind]:
                words += m[:-1]
                words += m[-1]
            else:
                words += m
            if sim.traced[kind]:
                to = sim.peers[v][j] if j >= 0 else access_slot(j)  # of a broadcast: -1
                sim.trace.append((SEND, sim.now, seq, sim.cause, v, to, kind, m))
                if sim.witness is not None:
                    sim.witness.sent(seq, v, to, kind, m)
        sim.transmit((sim.now + sim.delay_s, seq, v, j, kind, m))

    def _count_access(self, v: int, w: int, kind: int, m: Any, row: int, size: int) -> None:
        """Count a frame on the link between a client and its router, with its bytes and its air time."""
        sim = self._sim
        count_access(sim, v, w, row, size)
        if v != w:
            sim.count_on_air(v, kind, m, row, size)
        if sim.shares_medium:
            time_access(sim.radio, v, w, size)

    def send(self, v: int, m: Any) -> None:
        """Send to the node `m.to`, hop by hop over the routers."""
        sim = self._sim
        kind = sim.kinds[type(m)]
        sim.counts[kind] += 1
        sim.travel[kind][ROUTED] += 1
        self.forward(v, m)

    def forward(self, v: int, m: Any) -> None:
        """Send a message one hop further towards `m.to`. The engine calls this at each node of the route."""
        sim = self._sim
        kind, j = sim.kinds[type(m)], sim.underlay.next_slot(v, m.to)
        # -1 means that there is no route. Lower slots are links between a client and its router.
        if j == -1:
            sim.record_drop(sim.now, sim.seq, v, kind, m.to, DEAD_LINK)
            if sim.witness is not None:
                sim.witness.sent(-1, v, m.to, kind, m)
            return
        self.unicast(v, j, m)
        sim.counts[kind] -= 1  # it is still the same message
        sim.travel[kind][HOPS if j >= 0 else ACCESS] += 1

    def sender(self, v: int, j: int) -> int:
        """The neighbour in slot j of node v; -1 if there is no such slot, as for a message of v to itself."""
        peers = self._sim.peers[v]
        return peers[j] if 0 <= j < len(peers) else -1

    def distance(self, v: int, w: int) -> int:
        """Hops between the routers of two nodes, as the routing protocol has it; -1: there is no route."""
        return self._sim.underlay.distance(v, w)

    def after(self, v: int, delay: float, m: Any) -> None:
        """Send to the node itself, `delay` seconds from now."""
        sim = self._sim
        kind = sim.kinds[type(m)]
        # The negated comparison also rejects NaN.
        if not delay >= 0.0:
            raise self._bug(f"{sim.spec.messages[kind].name} is sent to the past")
        if sim.listed[kind]:
            m = self._own_list(m, kind)
        sim.event_queue.push((sim.now + delay, sim.seq, v, LOCAL, kind, m))
        sim.seq += 1

    def _own_list(self, m: Any, kind: int) -> Any:
        """Return the message with a copy of its list field, cut to `size` entries. Raises ProtocolBug for a bad size."""
        if not 0 <= m.size <= len(m[-1]):
            name = self._sim.spec.messages[kind].name
            raise self._bug(f"{name}.size is {m.size}, but {name}.{m._fields[-1]} has {len(m[-1])} entries")
        return _new_tuple(type(m), (*m[:-1], tuple(m[-1][: m.size])))

    def _bug(self, problem: str) -> ProtocolBug:
        """Return a ProtocolBug whose message begins with the protocol's name."""
        return ProtocolBug(f"{self._sim.spec.name}: {problem}")

    def deliver(self, v: int, channel: int, publication: int) -> None:
        """Deliver a publication to the application of node v."""
        sim = self._sim
        if sim.observing:
            sim.record((DELIVER, sim.now, sim.cause, v, channel, publication))

    def count_routed(self, v: int, publication: int) -> None:
        """Record that the nodes know a route to subscriber v for this publication. This affects only the metrics."""
        sim = self._sim
        if sim.observing:
            sim.trace.append((ROUTE, sim.now, sim.cause, v, publication))

    def uniform(self, v: int) -> float:
        """The next random number of node v, in [0, 1)."""
        return self._sim.streams[P_PROTOCOL].next(v)

    def now(self) -> float:
        """Return the simulated time in seconds."""
        return self._sim.now

    # --- only for `engine.plain`

    def node_name(self, w: int) -> str:
        """The name of node w."""
        names = self._sim.names
        return names[w] if 0 <= w < len(names) else str(w)

    def channel_names(self) -> Sequence[str]:
        """The names of the channels that have been used so far, by number."""
        return self._sim.channel_names

    def slot_of(self, v: int, w: int) -> int | None:
        """Return the neighbour slot through which node v sends to node w. Raises ProtocolBug if w is not a neighbour.

        A real node's port may instead return None. The loss has then been counted, and the caller calls `give_up`.
        """
        peers = self._sim.peers[v]
        if (
            w != v and peers and peers[-1] == v
        ):  # mobile nodes reuse slots, and the last slot loses every frame
            if self._sim.spec.layers[-1].back:
                self._sim.addressees[self._sim.seq] = int(w)  # the caller sends at once, under this number
            return peers.index(w) if w in peers else len(peers) - 1
        if w != v and w in peers:
            return peers.index(w)
        whom = "itself" if w == v else f"{self.node_name(w)}, which is not its neighbour"
        remedy = "self.to() reaches only a neighbour, such as `sender` or a node in self.neighbours"
        raise ProtocolBug(f"node {self.node_name(v)} sends to {whom}", remedy=remedy)

    def addressee(self, v: int, j: int) -> int:
        """Return the node for which the message was meant that has just returned to node v from slot j."""
        return self._sim.addressees.get(self._sim.cause, self.sender(v, j))

    def position(self, v: int) -> tuple[float, float]:
        """Return the current x and y of node v."""
        return self._sim.position_of(v)

    def snr_db(self, v: int, w: int | None) -> float | None:
        """Return the signal-to-noise ratio of the frame from node w that node v is handling; None if there is none."""
        radio = self._sim.radio
        found: float | None = None if radio is None else radio.snr_db(v, w)
        return found

    def channel_busy(self, v: int) -> bool:
        """Whether node v senses a carrier now. Without a shared medium it never does."""
        return self._sim.shares_medium and bool(self._sim.radio.channel_busy(v))

    def air_time_s(self, frame_bytes: int | None) -> float:
        """Return the air time of a frame of this size. None means a frame with a publication and one further field."""
        return self._sim.air_time_of(self._sim.publication_bytes if frame_bytes is None else frame_bytes)

    def radio_slot_s(self) -> float:
        """Return the time in which a node notices that a neighbour has begun to send."""
        return self._sim.radio_slot_s

    def note_hops(self, v: int, publication: int, hops: int) -> None:
        """Record the hop count of the copy of a publication that node v is about to deliver."""
        # A count from UNTRACED on means that the route of this copy is unknown.
        if self._sim.observing and hops < UNTRACED:
            self._sim.delivered_hops.setdefault((v, publication), hops)

    def note_withheld(self, v: int, publication: int, reason: str) -> None:
        """Tell an observer, if there is one, why node v does not pass a publication on."""
        if (observer := self._sim.on_withheld) is not None:
            observer(v, publication, reason)

    def repeat(self, v: int, period_s: float, m: Any) -> None:
        """Schedule the next firing of a periodic timer. This is `after` without its checks, which the timer has passed."""
        sim = self._sim
        sim.event_queue.push((sim.now + period_s, sim.seq, v, LOCAL, sim.kinds[type(m)], m))
        sim.seq += 1

    def add_to_counter(self, part: str, name: str, amount: float, v: int = -1) -> None:
        """Add to a total of the protocol's own metrics (see `engine.core.own_metrics`). Raises ProtocolBug.

        The totals cover all nodes, so only a proxy that watches the run uses `v`, the node that counts.
        """
        add_to_total(self._sim.own_counters, part, name, amount)
