"""Implements the interpreted engine, whose state is nested lists. It can be traced, stepped, saved and restored.

Theory of operation. Future events are ordered by (time, sequence number) and are kept in two queues:

- `frames_in_flight`: a double-ended queue. All frames take the same time, so they arrive in the order they were sent and
  need no heap. A broadcast is one frame; its receivers handle it in slot order.
- `event_queue`: timers, messages of a node to itself, and messages that a fault injects. Under a real radio, or an unfair
  scheduler, frames are here too, and `frames_in_flight` stays empty (see engine.core.medium.medium).

Sequence numbers break ties. They are given in order of sending, so a run depends on its inputs alone. Random numbers come
from counter-based streams, one per (purpose, node). Their counters are the complete random state.

A crash discards the timers that the node has set with `net.after`. Finding them would take a search of the whole queue, so
they stay in it, and their sequence numbers show that they are older than the crash.

Commands may change the state between calls of `run`. During `run` only handlers change it, each only its own
node and layer.
"""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from heapq import heappop, heapreplace
from typing import Any

from engine.core import storage
from engine.core.author_code.simulating import in_run
from engine.core.contents import Packed
from engine.core.declare import NONE, Content, Env, ProtocolSpec, fields
from engine.core.engine import JITTER
from engine.core.medium.medium import FRAME_DUE, M_SEQ, Medium
from engine.core.medium.meter import (
    frame_sizes,
    further_rows,
    is_shared,
    part_sizes,
    publication_bytes,
    switch,
)
from engine.core.medium.reach import Reach, SlotChange
from engine.core.rng import P_TIMER, Stream
from engine.core.steps import DUE, NO_STEPS, Played, Step
from engine.core.trace import CHUNK, COMMAND, DEAD_LINK, DEAD_NODE, FILTERED
from engine.core.underlay import access_slot, access_works, uses_etx
from engine.interpreted.checked_port import CheckedPort
from engine.interpreted.event_queue import Event
from engine.interpreted.frames_in_flight import FramesInFlight
from engine.interpreted.loop_fusion import Fused, fuse
from engine.interpreted.numpy_rules import converting_rules
from engine.interpreted.port import LOCAL, Port
from engine.interpreted.simulator_state import SimulatorState

TIMER = -2  # the pseudo-slot of an event that is a timer of the node


class Simulator(SimulatorState):
    """The interpreted `Engine`. Beyond that interface, it can add nodes and links, and tools can observe its rules.

    `peers[v]` lists v's radio neighbours in node order; a slot is an index into it. `delay_s` is the time a frame takes,
    `loss` the probability that a receiver misses it, and `tries` how often a unicast is sent before it is lost. With a
    `medium`, the medium determines all three. `home` is the router of each node (engine.core.underlay); by default all
    nodes are routers. `columns` gives the nodes' fields if the run does not start from the state at power-on.
    """

    played = NO_STEPS

    def __init__(
        self,
        spec: ProtocolSpec,
        peers: Sequence[Sequence[int]],
        par: Any,
        *,
        root: int = NONE,
        channels: int = 8,
        seed: int = 1,
        delay_s: float = 0.01,
        loss: float = 0.0,
        tries: int = 1,
        medium: Medium | None = None,
        guard: storage.Wrap = list,
        home: Sequence[int] | None = None,
        content: Content | None = None,
        columns: dict[str, Any] | None = None,
    ) -> None:
        nodes = list(range(len(peers)))  # lists share one int object per node: fewer cache misses
        rows = [[nodes[w] for w in row] for row in peers]
        env = Env(len(rows), root, channels, storage.crowded(spec, par, max(map(len, rows), default=0)))
        st = storage.create(spec, env, par, rows, guard, content, columns)
        super().__init__(spec, rows, st, seed, delay_s, loss, tries, nodes if home is None else home)
        self.sizes, self.shares_medium = frame_sizes(spec, medium, self.underlay.home), is_shared(medium)
        byte_rows, time_rows = further_rows(spec, medium)
        self.traffic += [[0] * self.n for _ in range(byte_rows)]
        self.radio_s += [[0.0] * self.n for _ in range(time_rows)]
        self.payload_bytes, self.publication_bytes = part_sizes(medium)[2], publication_bytes(medium)
        self._medium = medium  # for its sizes and qualities; the signals are in `radio`
        if uses_etx(spec, par):
            self.underlay.ratios = self._delivery_ratios
        self.crash_seq = [
            0
        ] * self.n  # per node: `seq` at its latest crash, which discards its earlier events
        # `guard` wraps each column of the state. Tests pass a list type that checks which node writes to it.
        self.guarded = guard is not list
        self.acting_node = NONE  # the node whose handler runs, for guards
        self._converting = converting_rules(spec)
        self.timers = [self._guarded_rule(rule) for rule in spec.timer_rules]
        self.handlers, self.gates = self._dispatch()
        # A fused handler serves all receivers of a broadcast in one call (see engine.interpreted.loop_fusion).
        self.fused: dict[Any, Fused | None] = {
            h: None if self.guarded else fuse(h, getattr(h, "__code__", None)) for h in self.handlers
        }
        # The receivers that the first frame in flight has yet to reach, while `step` serves them one by one.
        self.pending_receivers: list[tuple[int, int]] | None = None
        self.radio: FramesInFlight | None = (
            None if medium is None else FramesInFlight(self, medium, self.hand_over)
        )
        if self.radio is not None:
            self.transmit = self.radio.send
        # Only a plug-in has an origin, and only its calls of `net` are checked.
        self.net = Port(self) if spec.origin is None else CheckedPort(self)
        if columns is None:  # otherwise the checkpoint has the timers
            for v in nodes:
                self._start_timers(v)

    def _dispatch(self) -> tuple[list[Any], list[Any]]:
        """Return two lists indexed by message kind: the handler, and the gate that filters the kind, or None.

        A gate is a layer's table of flags per neighbour. It filters the messages of the layers above that layer.
        """
        handlers: dict[int, Any] = {}
        gates: dict[int, Any] = {}
        gate = None
        for layer in self.spec.layers:
            for message, handler in layer.on.items():
                rule, kind = self._guarded_rule(handler), self.kinds[message]
                # A message for a distant node is handled only at its destination, and forwarded elsewhere.
                handlers[kind] = _or_forward(rule) if self.spec.messages[kind].is_far else rule
                gates[self.kinds[message]] = gate
            if layer.gate:
                gate = getattr(getattr(self.st, layer.key), layer.gate)
        for kind in range(
            len(self.kinds), len(self.spec.message_types)
        ):  # messages that come back pass no gate
            handlers[kind], gates[kind] = self._guarded_rule(self.spec.handler(kind)), None
        order = range(len(self.spec.message_types))
        return [handlers[k] for k in order], [gates[k] for k in order]

    def _guarded_rule(self, rule: Callable[..., None]) -> Callable[..., None]:
        """Wrap the rule, where needed, so that it converts NumPy's numbers and sets `acting_node` for a write guard."""
        rule = self._converting.get(rule, rule)
        if not self.guarded:
            return rule

        def guarded(st: Any, net: Any, v: int, *rest: Any) -> None:
            self.acting_node = v
            rule(st, net, v, *rest)
            self.acting_node = NONE

        return guarded

    def _delivery_ratios(self) -> list[list[float]]:
        """Per node and slot: the share of frames that arrive while the link works and nobody else sends."""
        ratios = [[1.0 - share for share in row] for row in self.loss]
        if self.radio is None or self._medium is None or self._medium.qualities is None:
            return ratios
        # On a real radio, the configured loss combines with the quality that follows from the link's mean power.
        links = [(v, j) for v, near in enumerate(self.in_reach) for j in near]
        powers = [self.radio.mean_mw[self.radio.offset[v] + j] for v, j in links]
        for (v, j), quality in zip(links, self._medium.qualities(powers), strict=True):
            ratios[v][j] *= quality
        return ratios

    def start_object(self, v: int) -> None:
        """Send node v the message that creates its object, if the protocol is written in ordinary Python."""
        if (at_start := self.spec.nodes.at_start) is not None:
            self.inject(v, at_start)

    def _start_timers(self, v: int) -> None:
        """Start node v: create its object if any, and schedule each periodic timer at a random time in its first period."""
        self.start_object(v)
        for k, period in enumerate(self.periods):
            self.event_queue.push(
                (self.now + period * self.streams[P_TIMER].next(v), self.seq, v, TIMER, k, None)
            )
            self.seq += 1

    # --- running

    @in_run
    def run(self, until: float, budget: int | None = None) -> bool:  # noqa: C901 - the hot loop, inlined for speed
        """Simulate all events up to and including time `until`. Return False if it stopped after `budget` events.

        Each iteration handles the earliest event: either the first frame in flight, or the first entry of the event queue.
        For speed, attributes are copied into locals, and the common cases are inlined.
        """
        until = float(until)  # the digest treats times and numbers differently
        if self.pending_receivers is not None:
            self._finish_frame()
        event_queue, frames, st, net = self.event_queue, self.frames_in_flight, self.st, self.net
        near, far, inverse = event_queue.near, event_queue.far, event_queue.inverse
        timers, periods, handlers, gates = self.timers, self.periods, self.handlers, self.gates
        alive, receivers_of, receiver_nodes, unreachable = (
            self.alive,
            self.receivers,
            self.receiver_nodes,
            self.unreachable,
        )
        jitters, refill = self.streams[P_TIMER].rows, self.streams[P_TIMER].more
        fused = [self.fused.get(handler) for handler in handlers]
        last_event = None if budget is None else self.events + budget
        undisturbed, observing = not (self.lossy or self.delayed), self.observing
        words, most_words, traced = self.digest.words, 16 * CHUNK, self.traced
        shortest, span = 1 - JITTER, 2 * JITTER
        events = finished = self.events
        try:
            while True:
                finished = events
                # The next event is a frame: find its receivers, and call their handlers.
                if frames and (not near or frames[0] < near[0]):
                    if frames[0][0] > until:
                        break
                    t, seq, v, j, kind, m = frames.popleft()
                    self.now = t
                    self.cause = seq
                    handler, gate = handlers[kind], gates[kind]
                    # Fast path: a broadcast that no link can lose. Only the gate may filter it.
                    if j == NONE and undisturbed and not unreachable[v]:
                        receivers = receivers_of[v]
                        events += len(receivers)
                        for w, i in receivers if gate is not None else ():
                            if not gate[w][i]:
                                receivers = self._let_through(t, seq, v, kind, gate)
                                break
                        else:
                            if observing:
                                words.append(seq)
                                words += receiver_nodes[v]
                    else:
                        receivers = self._receivers_of(t, seq, v, j, kind, m)
                        events += 1 if j != NONE else len(receivers_of[v]) + len(unreachable[v])
                    if traced[kind]:
                        self.record_receptions(t, seq, v, kind, receivers)
                    if j == NONE and (handle_all := fused[kind]) is not None:
                        handle_all(st, net, receivers, m)
                    else:
                        for w, i in receivers:
                            handler(st, net, w, i, m)
                elif near:
                    t, seq, v, j, kind, m = near[0]
                    if t > until:
                        break
                    self.now = t
                    self.cause = seq
                    events += 1
                    # A periodic timer fires, and restarts with a jittered period.
                    if j == TIMER:
                        if alive[v]:
                            timers[kind](st, net, v)
                        next_t = t + periods[kind] * (
                            shortest + span * (row.pop() if (row := jitters[v]) else refill(v))
                        )
                        # This event is still the first of `near`: the rule's events have later (time, sequence).
                        if (bucket := int(next_t * inverse)) <= event_queue.at:
                            heapreplace(near, (next_t, self.seq, v, TIMER, kind, None))
                        else:
                            far[bucket].append((next_t, self.seq, v, TIMER, kind, None))
                            heappop(near)
                            if not near:
                                event_queue.refill()
                        self.seq += 1
                    else:
                        event_queue.pop()
                        if j == FRAME_DUE and self.radio is not None:
                            events += (self.radio.watch or self.radio).play(kind, t)
                        else:
                            self._handle_local(v, j, kind, m)
                    if len(words) >= most_words:
                        self.digest.settle()
                else:
                    break
                if last_event is not None and events >= last_event:
                    self.events = events
                    return False
        except BaseException:
            # The timer or frame whose rule has raised counts as one event, so a step back ends right before it.
            self.events = finished + 1
            raise
        self.events = events
        self.now = max(self.now, until)
        return True

    def play(self, steps: Sequence[Step], until: float, budget: int | None = None) -> bool:
        """Take the step that is due, and simulate until the time of the next step, or else until `until`.

        This engine takes no step ahead, because the log of deliveries must read its trace before each publication.
        """
        self.played = NO_STEPS
        for step in steps:
            if step.action < DUE:
                return self.run(step.t, budget)
            self.played, events_before = Played(1), self.events
            if step.action == DUE:
                self.record((COMMAND, self.now, step.command))
            if step.node != NONE:
                self.inject(step.node, step.request(self.spec))
            self.run(self.now)
            self.played = Played(1, self.events - events_before)
        return (bool(steps) and until <= self.now) or self.run(until, budget)

    def _handle_local(self, v: int, j: int, kind: int, m: Any) -> None:
        """Handle a message of v to itself, or one that a fault injected at slot j."""
        # `cause` is this event's sequence number. Events from before the node's latest crash are discarded.
        if not self.alive[v] or self.cause < self.crash_seq[v]:
            return
        gate = self.gates[kind]
        # An injected message is filtered if its slot does not exist, or if the node's gate flag for that slot is not set.
        if j >= 0 and (j >= len(self.peers[v]) or (gate is not None and not gate[v][j])):
            self.dropped[FILTERED] += 1
            return
        self.handlers[kind](self.st, self.net, v, j, m)

    def _let_through(self, t: float, seq: int, v: int, kind: int, gate: Any) -> list[tuple[int, int]]:
        """Return the (node, slot) pairs that accept node v's lossless broadcast, and record a drop for each other receiver.

        Node w accepts it if `gate[w][slot]`, its flag for the sender, is set. This is a fast path of `_receivers_of`.
        """
        reached, words = [], self.digest.words if self.observing else []
        words.append(seq)
        for receiver in self.receivers[v]:
            w, i = receiver
            if gate[w][i]:
                reached.append(receiver)
                words.append(w)
            else:
                self.record_drop(t, seq, v, kind, w, FILTERED)
        return reached

    def _receivers_of(  # noqa: C901 - it runs for every frame, and a call for each receiver would slow it down
        self, t: float, seq: int, v: int, j: int, kind: int, m: Any
    ) -> list[tuple[int, int]]:
        """Return the (node, slot) pairs that receive a frame, in slot order, and record the drops.

        This is determined before the first handler runs. Handlers cannot change it: they do not change links, and handlers
        above the layer of the gate do not change the gate.
        """
        gate, observing = self.gates[kind], self.observing
        reached: list[tuple[int, int]] = []
        if observing:
            self.digest.words.append(seq)
        # A slot below NONE is the link between a client and its router, which loses no frame by chance.
        if j < NONE:
            w = access_slot(j)
            if access_works(self, v, w):
                if observing:
                    self.digest.words.append(w)
                if self.delayed:
                    self.note_overtaking(seq, v, kind, [(w, NONE)])
                return [(w, NONE)]
            self.record_drop(t, seq, v, kind, w, DEAD_LINK if self.alive[w] else DEAD_NODE)
            return []
        # The slot NONE is a broadcast. Below, w is the receiver, and i is its slot for the sender v.
        for slot in self.in_reach[v] if j == NONE else (j,):
            w, i = self.peers[v][slot], self.reverse_slots[v][slot]
            reason = self.loss_reason(v, slot)
            # Only a true unicast is retried and returned to its sender. `split` has the broadcasts that were split up.
            if reason != NONE and j != NONE and seq not in self.split:
                reason = self._retry(v, j, kind, m, reason)
            if reason == NONE and gate is not None and not gate[w][i]:
                reason = FILTERED
            if reason != NONE:
                self.record_drop(t, seq, v, kind, w, reason)
                if j != NONE and reason != FILTERED and seq not in self.split:
                    self.return_message(v, j, kind, m, seq)
                continue
            reached.append((w, i))
            if observing:
                self.digest.words.append(w)
        if self.delayed:
            self.note_overtaking(seq, v, kind, reached)
        return reached

    def _retry(self, v: int, j: int, kind: int, m: Any, reason: int) -> int:
        """Send a lost frame to slot j again until it arrives; returns why the last try was lost, or NONE."""
        # Each retry adds the frame's bytes to the sender's counter in this row of `traffic`.
        row, size = self.traffic_row(kind, m), self.frame_bytes(kind, m)
        for _ in range(self.tries - 1):
            if self.alive[v]:
                self.traffic[row][v] += size
                self.count_on_air(v, kind, m, row, size)
            if (reason := self.loss_reason(v, j)) == NONE:
                break
        return reason

    def hand_over(
        self, t: float, seq: int, v: int, kind: int, m: Any, receivers: list[tuple[int, int]]
    ) -> None:
        """Call the handler of node v's message m at each receiver, which is given as (node, its slot for v).

        A fused handler, if there is one, serves all receivers in a single call.
        """
        if self.delayed:
            self.note_overtaking(seq, v, kind, receivers)
        if self.traced[kind]:
            self.record_receptions(t, seq, v, kind, receivers)
        handler = self.handlers[kind]
        if (fused := self.fused[handler]) is not None and len(receivers) > 1:
            fused(self.st, self.net, receivers, m)
        else:
            for w, i in receivers:
                handler(self.st, self.net, w, i, m)

    def next_time(self) -> float | None:
        """Return the time of the earliest queued event or frame in flight, or None if there is neither."""
        return min(
            (queue[0][0] for queue in (self.event_queue.near, self.frames_in_flight) if queue), default=None
        )

    @property
    def events_before(self) -> int:
        return self.events - 1

    @in_run
    def step(self) -> bool:
        """Simulate one event: a timer, a local message, or one receiver of a frame. Return False if none is left."""
        # Unless a frame is partly delivered or is the earliest event, `run` handles one entry of the event queue.
        if self.pending_receivers is None and not (
            self.frames_in_flight
            and (not self.event_queue.near or self.frames_in_flight[0] < self.event_queue.near[0])
        ):
            if not self.event_queue.near:
                return False
            self.run(self.event_queue.near[0][0], 1)
            return True
        # The next event is a frame. Its first step finds the receivers, and each step serves one of them.
        t, seq, v, j, kind, m = self.frames_in_flight[0]
        self.now = t
        self.cause = seq
        if self.pending_receivers is None:
            self.pending_receivers = self._receivers_of(t, seq, v, j, kind, m)
            # Each addressee that misses the frame counts as an event too, as it does in `run`.
            addressed = 1 if j != NONE else len(self.in_reach[v])
            self.events += addressed - len(self.pending_receivers)
            if self.traced[kind]:
                self.record_receptions(t, seq, v, kind, self.pending_receivers)
        if self.pending_receivers:
            w, i = self.pending_receivers.pop(0)
            self.events += 1
            self.handlers[kind](self.st, self.net, w, i, m)
        if not self.pending_receivers:
            self.pending_receivers = None
            self.frames_in_flight.popleft()
        return True

    def _finish_frame(self) -> None:
        """Serve the remaining receivers of a broadcast that `step` has begun."""
        while self.pending_receivers is not None:
            self.step()

    def digest_hex(self) -> str:
        return self.digest.hex()

    def inject(self, v: int, m: Any, slot: int = LOCAL) -> None:
        """Give node v a message now: from its application, or as if received at a slot."""
        self.event_queue.push((self.now, self.seq, v, slot, self.kinds[type(m)], m))
        self.seq += 1

    # --- changes of the network, between calls of `run`

    def set_alive(self, v: int, alive: bool) -> None:
        """Switch node v on or off. A crash discards its pending one-shot timers; a restart creates its node object anew."""
        if alive != self.alive[v]:
            switch(self.radio_s, v, alive, self.now)
        if not alive:
            self.crash_seq[v] = self.seq
        elif not self.alive[v]:
            self.on_since[v] = self.now
            self.start_object(v)
        self.alive[v] = alive
        self.update_receivers_around(v)

    def set_links(self, works: Mapping[tuple[int, int], bool]) -> None:
        """Set whether each directed link (sender, receiver) works."""
        for (v, w), is_open in works.items():
            self.works[v][bisect_left(self.peers[v], w)] = is_open
        for v in {v for v, _ in works}:
            self.update_receivers(v)

    def set_loss(self, share: float) -> None:
        self.loss[:] = [[share] * len(row) for row in self.peers]
        self.lossy = share > 0.0
        self.underlay.ratios_changed()

    def set_link_losses(self, losses: Mapping[tuple[int, int], float]) -> None:
        for (v, w), share in losses.items():
            if w in self.peers[v]:
                self.loss[v][self.peers[v].index(w)] = share
        self.lossy = self.lossy or any(share > 0.0 for share in losses.values())
        self.underlay.ratios_changed()

    def add_node(self) -> int:
        """Add a node without links, the last in node order; returns its index."""
        v = self.n
        self.n += 1
        self.st.env.n = self.n
        self.peers.append([])
        self.in_reach.append(())
        for table in (
            self.reverse_slots,
            self.works,
            self.loss,
            self.receivers,
            self.receiver_nodes,
            self.unreachable,
        ):
            table.append([])
        self.alive.append(True)
        self.on_since.append(self.now)
        self.out_of_range.append(False)
        self.crash_seq.append(0)
        self.messages_by.append(0)
        self.sent_by.append(0)
        for sizes in self.traffic:
            sizes.append(0)
        for times in self.radio_s:
            times.append(0.0)
        switch(self.radio_s, v, True, self.now)
        self.underlay.home.append(v)
        self.underlay.forget()
        self.sizes = frame_sizes(self.spec, self._medium, self.underlay.home)
        for streams in self.streams:
            streams.grow()
        storage.append_node(self.spec, self.st, self.peers)
        self._start_timers(v)
        return v

    def add_links(self, v: int, losses: Mapping[int, float]) -> None:
        """Add radio links from v to the nodes in `losses`, with the loss of each.

        Slots stay in node order, so pending events and pointers get new slots.
        """
        # By node: its new slots, one after the other.
        inserted: defaultdict[int, list[int]] = defaultdict(list)
        changed = {v, *losses}
        for w, loss in losses.items():
            # `ends` gets v's slot for w, and then w's slot for v.
            ends = []
            for a, b in ((v, w), (w, v)):
                j = bisect_left(self.peers[a], b)
                # The neighbours from slot j on move up by one slot, so their reverse slots change.
                for x, back in zip(self.peers[a][j:], self.reverse_slots[a][j:], strict=True):
                    self.reverse_slots[x][back] += 1
                    changed.add(x)
                self.peers[a].insert(j, b)
                self.reverse_slots[a].insert(j, NONE)
                self.works[a].insert(j, True)
                self.in_reach[a] = range(len(self.peers[a]))
                self.loss[a].insert(j, loss)
                storage.insert_slot(self.spec, self.st, a, j, self.peers)
                if self.radio is not None:
                    self.radio.move_slot(a, j)
                inserted[a].append(j)
                ends.append(j)
            self.reverse_slots[v][ends[0]], self.reverse_slots[w][ends[1]] = ends[1], ends[0]
            self.lossy = self.lossy or loss > 0.0
        storage.make_room_for_positions(self.spec, self.st, inserted, self.peers, self.reverse_slots)
        # Some fields are allocated only once a node has more neighbours than the protocol may use.
        degree = max(len(self.peers[a]) for a in changed)
        if not self.st.env.crowded and storage.crowded(self.spec, self.st.par, degree):
            storage.make_crowded(self.spec, self.st, self.peers)

        def moved(event: Event) -> Event:
            """Return the event with its slot renumbered for the inserted slots."""
            t, seq, x, slot, kind, m = event
            for j in inserted.get(x, ()):
                slot += slot >= j
            return (t, seq, x, slot, kind, m)

        self._move_slots(moved)
        for a in changed:
            self.update_receivers(a)

    def set_parameter(self, name: str, value: int) -> None:
        setattr(self.st.par, name, value)

    def attach(self, v: int, router: int) -> None:
        self.underlay.home[v] = router

    def set_out_of_range(self, v: int, is_out: bool) -> None:
        self.out_of_range[v] = is_out

    def clear_queue(self, v: int) -> None:
        if self.radio is not None:
            self.radio.clear_queue(v)

    def update_signals(self, medium: Medium) -> None:
        if self.radio is not None:
            self.radio.lay_out(medium.gain)
            self.underlay.ratios_changed()

    def set_reach(self, reach: Reach) -> None:
        """Update links and signal powers after nodes have moved."""
        # The arrays in `reach` are flat, with one entry per slot, so each node takes the next slice.
        end = 0
        for v, peers in enumerate(self.peers):
            begin, end = end, end + len(peers)
            self.in_reach[v] = reach.near[begin:end].nonzero()[0].tolist()
            self.works[v] = reach.works[begin:end].tolist()
            self.update_receivers(v)
        if self.radio is not None:
            self.radio.set_powers(reach.mean_mw.tolist(), reach.signal_mw.tolist())
        if self.addressees:
            self._forget_addressees()

    def _forget_addressees(self) -> None:
        """Keep only the addressees of the unicasts that are still under way or on their way back."""
        pending = {event[1] for event in (*self.event_queue, *self.frames_in_flight, *self.delayed)}
        if self.radio is not None:
            frames = zip(self.radio.frames, self.radio.messages, strict=True)
            pending.update(frame[M_SEQ] for frame, m in frames if m is not None)
        self.addressees = {seq: w for seq, w in self.addressees.items() if seq in pending}

    def change_slots(self, changes: Sequence[SlotChange]) -> None:
        """Assign slots to new neighbours, and redirect the frames for the old neighbours to the last slot."""
        # `left` gets the (node, slot) pairs that lose a neighbour. A free slot holds the node itself.
        left = set()
        for v, j, w, back in changes:
            if self.peers[v][j] != v:
                left.add((v, j))
            self.peers[v][j], self.reverse_slots[v][j] = w, back
            storage.reset_slot(self.spec, self.st, v, j)

        def moved(event: Event) -> Event:
            """Return the event, redirected to the last slot if the neighbour in its slot has gone."""
            t, seq, v, slot, kind, m = event
            return (t, seq, v, len(self.peers[v]) - 1, kind, m) if (v, slot) in left else event

        self._move_slots(moved)
        if self.radio is not None:
            self.radio.change_slots(changes, left)

    def _move_slots(self, moved: Callable[[Event], Event]) -> None:
        """Give pending events their new slots."""
        self._rewrite_frames(moved)
        # `event[3]` is the slot. Timers and local messages have negative pseudo-slots, so the queue often needs no change.
        if any(event[3] >= 0 for event in self.event_queue):
            self.event_queue.replace(list(map(moved, self.event_queue)))

    def _rewrite_frames(self, changed: Callable[[Event], Event]) -> None:
        """Replace each frame in flight by `changed(frame)`."""
        frames = list(map(changed, self.frames_in_flight))
        self.frames_in_flight.clear()
        self.frames_in_flight.extend(frames)

    def reset_node(self, v: int) -> None:
        storage.reset_node(self.spec, self.st, v, self.peers)

    def corrupt(self, stream: Stream, nodes: list[int], **which: Any) -> None:
        """Corrupt the memory of these nodes, and call the method `corrupt` of a protocol's class if it has one."""
        storage.corrupt(self.spec, self.st, stream, nodes, self.peers, now=self.now, **which)
        at_corruption, top = self.spec.nodes.at_corruption, self.spec.layers[-1].name
        # The class is the top layer, so its method is called only if the fault hits that layer or all layers.
        if at_corruption is not None and which.get("layer") in (None, top):
            for v in nodes:
                self.inject(v, at_corruption)

    def corrupt_messages(self, stream: Stream, share: float) -> int:
        """Give this share of the messages in flight random fields, and return their number. A list keeps its length."""
        count = 0

        def changed(v: int, kind: int, m: Any) -> Any:
            """Return a corrupted version of message m with probability `share`, and otherwise m itself."""
            nonlocal count
            if stream.uniform() >= share:
                return m
            count += 1
            if isinstance(m, Packed):
                return m.corrupted(stream, self.st.env)
            env, declared = self.st.env, fields(self.spec.messages[kind].type)
            made: dict[str, Any] = {f.name: f.kind.draw(stream, env, len(self.peers[v])) for f in declared}
            # The last field is a list. Draw each of its entries, and make the field `size` match its length.
            if self.listed[kind]:
                entry = next(f for f in declared if f.name == m._fields[-1])
                made[entry.name] = tuple(entry.kind.draw(stream, env, 0) for _ in m[-1])
                made["size"] = len(m[-1])
            return type(m)(**made)

        # A frame is (time, sequence number, sender, slot, kind, message). Radio frames and delayed copies follow.
        self._rewrite_frames(lambda e: (*e[:5], changed(e[2], e[4], e[5])))
        if self.radio is not None:
            self.radio.rewrite(changed)
        self.delayed[:] = [c._replace(message=changed(c.sender, c.kind, c.message)) for c in self.delayed]
        return count


def _or_forward(rule: Callable[..., None]) -> Callable[..., None]:
    """Wrap the rule of a routed message, so that it runs only at the destination and other nodes forward the message."""

    def handle(st: Any, net: Any, v: int, j: int, m: Any) -> None:
        if m.to == v or m.to == NONE:
            rule(st, net, v, j, m)
        else:
            net.forward(v, m)

    return handle
