"""Holds the data of the interpreted engine, which its event loop, `net` and its radio share.

`receivers[v]` lists who receives v's frames. It is updated when a fault or a repair changes it, so sending costs nothing
extra.
"""

from collections import deque
from collections.abc import Callable, Sequence
from typing import Any

from engine.core.contents import Packed, publications_in
from engine.core.declare import NONE, ProtocolSpec, has_list
from engine.core.medium.meter import (
    KIND_BYTES,
    KIND_COLUMNS,
    PUBLISHED,
    UPKEEP,
    Meter,
    carries_publication,
    default_air_time_s,
    settle,
)
from engine.core.own_metrics import new_totals
from engine.core.rng import P_LOSS, PURPOSES, Streams
from engine.core.trace import DEAD_LINK, DEAD_NODE, DROP, LOSS, REASONS, RECV, RECV_ALL, Digest, Record
from engine.core.underlay import Underlay
from engine.core.witness import Witness
from engine.interpreted.event_queue import Event, EventQueue
from engine.interpreted.held_copies import HeldCopies


class SimulatorState:
    """The links, pending events, counters and trace of a run. Only the subclass `Simulator` calls rules."""

    gates: list[Any]  # per message kind: the column that filters it, or None
    shares_medium: bool  # see engine.core.medium.meter.is_shared
    sizes: list[tuple[int, int, int]]  # see engine.core.medium.meter.frame_sizes
    payload_bytes: int
    publication_bytes: int  # see engine.core.medium.meter.publication_bytes
    radio: Any  # a `FramesInFlight`, or None

    def __init__(
        self,
        spec: ProtocolSpec,
        peers: list[list[int]],
        st: Any,
        seed: int,
        delay_s: float,
        loss: float,
        tries: int,
        home: Sequence[int],
    ) -> None:
        self.spec, self.st, self.seed, self.delay_s = spec, st, seed, delay_s
        self.n, self.peers = len(peers), peers
        self.names: Sequence[str] = ()  # of the nodes, for a plug-in's output and errors
        self.channel_names: Sequence[str] = ()
        self.position_of: Callable[[int], tuple[float, float]] = lambda v: (0.0, 0.0)  # a run replaces it
        self.air_time_of: Callable[[int], float] = default_air_time_s  # a run gives it its radio's times
        self.radio_slot_s = delay_s
        self.reverse_slots = [[peers[w].index(v) for w in row] for v, row in enumerate(peers)]
        self.alive = [True] * self.n
        self.on_since = [0.0] * self.n  # when each node was last switched on
        self.out_of_range = [False] * self.n  # of clients: see engine.core.underlay
        self.works = [[True] * len(row) for row in peers]
        # The slots whose nodes are in reach: all, unless nodes move.
        self.in_reach: list[Sequence[int]] = [range(len(row)) for row in peers]
        self.loss = [[loss] * len(row) for row in peers]
        self.lossy, self.tries = loss > 0.0, tries
        self.underlay = Underlay(peers, self.reverse_slots, self.works, self.alive, home)

        self.periods = [float(getattr(st.par, name)) for x in spec.layers for name in x.every.values()]
        self.kinds = {m.type: k for k, m in enumerate(spec.messages)}
        self.listed = [has_list(m.type) for m in spec.messages]
        self.packed = [issubclass(m.type, Packed) for m in spec.messages]

        self.now = 0.0
        self.seq = self.events = 0
        self.cause = NONE
        self.digest = Digest()
        self.counts = [0] * len(spec.messages)
        self.own_counters = new_totals(spec)  # behind the metrics of a protocol's class
        # By node and publication: the hops of a delivered copy that has counted them, until the trace is read.
        self.delivered_hops: dict[tuple[int, int], int] = {}
        # By publication: its transmissions since the trace was last read.
        self.new_transmissions: dict[int, int] = {}
        self.messages_by = [0] * self.n
        self.by_kind = [[0] * KIND_COLUMNS for _ in spec.messages]
        self.sent_by = [0] * self.n
        self.traffic, self.radio_s = Meter.starting(self.n)
        self.travel = [[0, 0, 0] for _ in spec.messages]
        self.dropped = [0] * len(REASONS)
        own_timers = 0 if spec.nodes.declares_timers else 1  # a guess, which affects only the speed
        self.event_queue = EventQueue(self.n * (own_timers + sum(1 / period for period in self.periods)))
        self.frames_in_flight: deque[Event] = deque()
        self.transmit: Callable[[Event], None] = self.frames_in_flight.append
        self.held = HeldCopies(spec)  # this, `delayed` and `split`: see engine.interpreted.scheduling
        self.delayed = self.held.copies
        self.split: set[int] = set()
        # By sequence number: the addressee of a unicast that may return, if its slot may be given to another node.
        self.addressees: dict[int, int] = {}
        self.streams = [Streams(seed, purpose, self.n) for purpose in PURPOSES]
        self.observing = True
        self.trace: list[Record] = []
        self.on_record: Callable[[Record], None] | None = None  # sees what `record` gets
        # This gets the node, the publication's number and the reason whenever a class calls `self.withhold`.
        self.on_withheld: Callable[[int, int, str], None] | None = None
        self.witness: Witness | None = None
        self.traced = [False] * len(spec.messages)
        self.traces_for_log = False  # whether only the delivery log reads the trace
        self.receivers: list[list[tuple[int, int]]] = [[] for _ in peers]
        self.receiver_nodes: list[list[int]] = [[] for _ in peers]
        self.unreachable: list[list[tuple[int, int]]] = [[] for _ in peers]
        for v in range(self.n):
            self.update_receivers(v)

    def update_receivers(self, v: int) -> None:
        """Recompute which neighbours in reach get node v's frames (`receivers`), and which do not (`unreachable`).

        Both list (neighbour, its slot for v). A neighbour gets the frames if it is alive and the link to it works.
        """
        # Cached routes may be outdated, and the bytes sent so far must be credited to the receivers before these change.
        self.underlay.forget()
        settle(self.traffic, v, self.receiver_nodes[v])
        peers, back, works, alive = self.peers[v], self.reverse_slots[v], self.works[v], self.alive
        near = self.in_reach[v]
        receivers = [(peers[j], back[j]) for j in near if works[j] and alive[peers[j]]]
        unreachable: list[tuple[int, int]] = []
        if len(receivers) < len(near):
            unreachable = [(peers[j], back[j]) for j in near if not (works[j] and alive[peers[j]])]
        self.receivers[v], self.unreachable[v] = receivers, unreachable
        self.receiver_nodes[v] = [w for w, _ in receivers]

    def update_receivers_around(self, v: int) -> None:
        """Update the receivers of v and its neighbours, after v has failed or recovered or one of its links changed."""
        self.update_receivers(v)
        for w in self.peers[v]:
            self.update_receivers(w)

    def meter(self) -> Meter:
        """Settle the bytes that each node has heard, and return a copy of the radio counters."""
        for v, receivers in enumerate(self.receiver_nodes):
            settle(self.traffic, v, receivers)
        return Meter([row[:] for row in self.traffic], [row[:] for row in self.radio_s])

    def frame_bytes(self, kind: int, m: Any) -> int:
        """Return the size in bytes of the frame with message m: the fixed size of its kind, plus its variable part.

        That part is the fields and payloads of a `Packed` message, or the entries of a list in the last field.
        """
        _, size, entry = self.sizes[kind]
        if self.packed[kind]:
            return int(size + entry * m.fields + self.payload_bytes * m.payloads)
        return size + entry * len(m[-1]) if self.listed[kind] else size

    def traffic_row(self, kind: int, m: Any) -> int:
        """Return the row of `traffic` in which the frame with message m counts, with its retries and ACKs."""
        return PUBLISHED if self.sizes[kind][0] == PUBLISHED and carries_publication(m) else UPKEEP

    def count_on_air(self, v: int, kind: int, m: Any, row: int, size: int) -> None:
        """Count a transmission of message m by node v, which has `size` bytes and this `traffic_row`."""
        self.sent_by[v] += 1
        counts = self.by_kind[kind]
        counts[row] += 1
        counts[KIND_BYTES + row] += size
        if row == PUBLISHED:
            self.count_publications(m)

    def count_publications(self, m: Any) -> None:
        """Count a transmission of message m for each publication in it."""
        if self.observing:
            for number in publications_in(m):
                self.new_transmissions[number] = self.new_transmissions.get(number, 0) + 1

    def return_message(self, v: int, j: int, kind: int, m: Any, seq: int = NONE) -> None:
        """Return the unacknowledged message `seq` for slot j to its sender v, if it has a rule in `Layer.back`."""
        if self.spec.returned[kind] != NONE:
            if seq in self.addressees:
                self.addressees[self.seq] = self.addressees.pop(seq)
            self.event_queue.push((self.now, self.seq, v, j, self.spec.returned[kind], m))
            self.seq += 1

    def record_drop(self, t: float, seq: int, v: int, kind: int, w: int, reason: int) -> None:
        """Count and trace that w does not receive a frame of v."""
        self.dropped[reason] += 1
        if self.observing:
            # `~reason` is negative, which distinguishes a drop from the node numbers of receptions in the digest.
            self.digest.words += (w, ~reason)
        if self.witness is not None:
            self.witness.dropped(seq, kind, w, reason)
        if self.traced[kind]:
            self.trace.append((DROP, t, seq, w, v, kind, reason))

    def record_receptions(
        self, t: float, seq: int, v: int, kind: int, receivers: list[tuple[int, int]]
    ) -> None:
        """Trace that these (node, slot) pairs receive a frame of v."""
        if self.witness is not None:
            self.witness.received(seq, kind, receivers)
        if self.traces_for_log:
            # `update_receivers` replaces its lists and never changes them, so the record can share a list.
            nodes = self.receiver_nodes[v] if receivers is self.receivers[v] else [w for w, _ in receivers]
            self.trace.append((RECV_ALL, t, seq, nodes))
        else:
            self.trace += [(RECV, t, seq, w, v, kind) for w, _ in receivers]

    def note_overtaking(self, seq: int, v: int, kind: int, receivers: list[tuple[int, int]]) -> None:
        """Mark the delayed copies that frame `seq` of v overtakes by reaching these receivers."""
        for w, _ in receivers:
            self.held.note_arrival(seq, v, w, kind)

    def loss_reason(self, v: int, slot: int, tries: int = 1) -> int:
        """Return why the link in this slot of v loses all `tries` attempts to send a frame now, or NONE if one arrives."""
        if not self.alive[self.peers[v][slot]]:
            return DEAD_NODE
        if not self.works[v][slot]:
            return DEAD_LINK
        share = self.loss[v][slot]
        for _ in range(tries):
            if share == 0.0 or self.streams[P_LOSS].next(v) >= share:
                return NONE
        return LOSS

    def record(self, entry: Record) -> None:
        """Add a record to the trace and the digest."""
        if self.on_record is not None:
            self.on_record(entry)
        self.trace.append(entry)
        # The digest hashes integers, so times are converted to nanoseconds.
        self.digest.words += [int(x * 1e9) if isinstance(x, float) else x for x in entry]
