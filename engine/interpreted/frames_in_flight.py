"""Simulates the frames on a shared radio medium in the interpreted engine, by running `engine.core.medium` on lists."""

from collections.abc import Callable, Collection, Sequence
from importlib import import_module
from itertools import accumulate, count
from typing import Any, TypeAlias

from engine.core import storage
from engine.core.declare import NONE
from engine.core.medium import ieee802154, low_power_listening, medium, transmissions
from engine.core.medium.gains import GainRows
from engine.core.medium.medium import (
    CANCELLED,
    DELAYED,
    FIFO,
    FRAME_DUE,
    M_BITS,
    M_KIND,
    M_NEXT,
    M_NODE,
    M_REASON,
    M_RECEIVED,
    M_SEQ,
    M_SLOT,
    M_STATE,
    MAX_HAZARD,
    NEGLIGIBLE_HAZARD,
    ON_AIR,
    ORDER,
    SLEEPS,
    STANDARD,
    UNUSED,
    Medium,
)
from engine.core.medium.meter import (
    BUSY_UNTIL,
    BYTE,
    HEARD_S,
    KIND_BYTES,
    PAUSE_BEGIN,
    PAUSE_END,
    SENT_S,
    UPKEEP,
    note_too_long,
    occupy,
)
from engine.core.medium.reach import SlotChange
from engine.core.portable_math import LN10, log
from engine.core.rng import GOLD, MASK, P_LOSS, mix, stream_base
from engine.core.trace import AIRBORNE, DEAD_NODE, FADING, FILTERED
from engine.interpreted.event_queue import Event
from engine.interpreted.simulator_state import SimulatorState

FRAME_WIDTH = 12  # columns of `frames`
NEVER, ALWAYS = -1.0, 2.0  # probabilities for which no random number is drawn
HandOver: TypeAlias = Callable[[float, int, int, int, Any, list[tuple[int, int]]], None]
"""Lets receivers handle a frame: time, sequence number, sender, kind, message, receivers."""


class FramesInFlight:
    """The state of the radio medium. It is the `net` argument of `engine.core.medium.medium`, and the simulator's `radio`.

    `frames`, `start_s` (when the transmission began) and `messages` have one entry per frame, and `free` lists the unused
    entries. `rules` is the module with the MAC protocol. Its `tables` and those of `transmissions` add attributes.
    """

    def __init__(self, sim: SimulatorState, given: Medium, hand_over: HandOver) -> None:
        self.sim, self._hand_over = sim, hand_over
        self.radio, self.mac = list(given.radio), list(given.mac)
        self.rules = ieee802154 if given.mac.standard else low_power_listening if given.mac.sleeps else medium
        if given.mac_rules:
            self.rules = import_module(given.mac_rules)
        self.alive, self.traffic, self.radio_s = sim.alive, sim.traffic, sim.radio_s
        self.on_since, self.out_of_range = sim.on_since, sim.out_of_range
        self.bit_hazards, self.ratio_index = given.bit_hazards, given.ratio_index
        self.decay, self.fades, self.air_s = medium.DECAY, given.fades, given.air_s
        self.noise_floor_mw, self._phase_seed = given.noise_floor_mw, given.phase_seed
        self._arrived = NONE, NONE  # the sequence number and the sender of the latest frame that has ended
        self.watch: Any = None  # a `MediumWatch`, while somebody watches
        self.fade_base = stream_base(sim.seed, "fading")
        self.chance = sim.streams[P_LOSS].next
        """The next random number of a node's radio, in [0, 1)."""
        self.frames: list[list[int]] = []
        self.start_s: list[float] = []
        self.messages: list[Any] = []
        self.free: list[int] = []
        self.queue = [[NONE, NONE, 0] for _ in range(sim.n)]
        self._take_signals(given.gain)
        self._take_air({})

    def lay_out(self, gain: GainRows) -> None:
        """Rebuild the signal and link tables for a changed network, keeping the frames in flight."""
        air = plain_air(self)
        self._take_signals(gain)
        self._take_air(air)

    def _take_air(self, air: dict[str, Any]) -> None:
        """Restore the ongoing transmissions and the transceivers from the result of `plain_air`."""
        tables = transmissions.tables(air, self.signals_at)
        if self.mac[STANDARD]:
            tables |= ieee802154.tables(air, self.signals_at, self.signal_to)
        if self.mac[SLEEPS]:
            tables |= low_power_listening.tables(air, self.signals_at, self.signal_to, self._phase_seed)
        self._set(tables)

    def _set(self, tables: dict[str, Any]) -> None:
        """Store each table as an attribute under its name."""
        for name, table in tables.items():
            setattr(self, name, table)

    def _take_signals(self, gain: GainRows) -> None:
        """Build the tables of links and signal powers. `gain[v]` lists (receiver, mW) for the frames of node v."""
        sim = self.sim
        # Each added node gets an empty send queue: first frame, last frame, number of frames.
        while len(self.queue) < sim.n:
            self.queue.append([NONE, NONE, 0])
        self._signal_of: list[
            dict[int, int]
        ] = []  # per node: who receives its signal -> index in `signal_mw`
        self.signals_at = [0]  # per node: its first signal
        self.signal_to: list[int] = []
        self.signal_mw: list[float] = []
        self.link: list[tuple[int, int]] = []
        self.mean_mw: list[float] = []
        # Links are numbered node by node, so slot j of node v is link `offset[v] + j`.
        self.offset = offset = [0, *accumulate(map(len, sim.peers))]
        for v, peers in enumerate(sim.peers):
            levels = dict(gain[v]) if v < len(gain) else {}
            # Each link is stored as (neighbour, index of the link in the opposite direction).
            self.link += [(w, offset[w] + slot) for w, slot in zip(peers, sim.reverse_slots[v], strict=True)]
            self.mean_mw += [levels.get(w, 0.0) for w in peers]
            self._signal_of.append(dict(zip(levels, count(len(self.signal_mw)), strict=False)))
            # A signal is a (sender, receiver) pair with a power. Signals also reach nodes that are not neighbours.
            self.signal_to += levels
            self.signal_mw += levels.values()
            self.signals_at.append(len(self.signal_to))
        # `medium.update_link` fills these three caches for each fading interval.
        self.link_mw = [0.0] * len(self.link)
        self.link_hazard = [0.0] * len(self.link)
        self.link_period = [NONE] * len(self.link)
        # Per node: a coherence time, and by size of a frame the probabilities of its links then.
        self.probabilities: list[tuple[int, dict[int, list[float]]]] = [(NONE, {})] * sim.n

    def set_powers(self, mean_mw: list[float], signal_mw: list[float]) -> None:
        """Set new mean powers per link and per pair after nodes have moved. An unfair scheduler ignores them."""
        if self.mac[ORDER] == FIFO:
            self.mean_mw, self.signal_mw = mean_mw, signal_mw
            # Invalidate everything that was computed from the old powers.
            self.link_period = [NONE] * len(mean_mw)
            self.probabilities = [(NONE, {})] * self.sim.n
            transmissions.clear_lists(self)

    def change_slots(self, changes: Sequence[SlotChange], left: Collection[tuple[int, int]]) -> None:
        """Assign slots to new neighbours. Frames for the slots in `left`, whose neighbour is gone, get the last slot."""
        for v, j, w, back in changes:
            self.link[self.offset[v] + j] = w, self.offset[w] + back
        for frame in self.frames:
            v = frame[M_NODE]
            if (v, frame[M_SLOT]) in left:
                frame[M_SLOT] = len(self.sim.peers[v]) - 1

    # --- for engine.core.medium.medium

    def signal_index(self, v: int, w: int) -> int:
        """The index in `signal_mw` of v's signal at w; NONE: w does not receive it."""
        return self._signal_of[v].get(w, NONE)

    def in_reach(self, e: int, v: int) -> bool:
        """Return whether the neighbour at the other end of node v's link e is in range of v's broadcasts."""
        return e - self.offset[v] in self.sim.in_reach[v]

    def link_works(self, e: int, v: int) -> bool:
        """Return whether node v's link e works, and the neighbour at its other end is switched on."""
        return self.sim.works[v][e - self.offset[v]] and self.alive[self.link[e][0]]

    def link_loss(self, e: int, v: int) -> int:
        """Return why node v's link e loses a frame now (dead node, dead link or configured loss), or NONE if it does not.

        Fading and collisions are decided elsewhere.
        """
        return self.sim.loss_reason(v, e - self.offset[v])

    def fade_index(self, pair: int, period: int) -> int:
        """Return a pseudo-random index (0 to 255) into the table of fading factors, fixed for this node pair and period.

        `pair` encodes two nodes as one number, and `period` numbers the coherence intervals.
        """
        # Hash the pair, and then the period. The top 8 bits of the 64-bit hash are the index.
        key = mix((self.fade_base + pair * GOLD) & MASK)
        return mix((key + (period + 1) * GOLD) & MASK) >> 56

    def call_at(self, x: int, t: float) -> None:
        """Schedule the next step of frame x for time t."""
        sim = self.sim
        sim.event_queue.push((t, sim.seq, self.frames[x][M_NODE], FRAME_DUE, x, None))
        sim.seq += 1

    def count_transmission(
        self, kind: int, v: int, bits: int, now: float, begin: float, end: float, x: int = NONE
    ) -> None:
        """Add a transmission by node v to its counters, and mark the radios of v and its receivers as busy.

        The transmission lasts from `begin` to `end`. For an ACK, `begin` may be later than `now`. The loop has the effect
        of `meter.occupy`, but is faster for an idle radio.
        """
        if self.watch is not None:
            self.watch.transmitted(x, v, begin, end)
        sim = self.sim
        radio_s, early = sim.radio_s, begin > now
        until, pause_begin, pause_end = radio_s[BUSY_UNTIL], radio_s[PAUSE_BEGIN], radio_s[PAUSE_END]
        # The message in frame x selects the row of `traffic`: control overhead or publications.
        if (row := sim.sizes[kind][0]) != UPKEEP and x != NONE:
            row = sim.traffic_row(kind, self.messages[x])
        size = bits // BYTE
        sim.traffic[row][v] += size
        if x != NONE and v == self.frames[x][M_NODE]:
            sim.count_on_air(v, kind, self.messages[x], row, size)
        else:  # an ACK
            sim.by_kind[kind][KIND_BYTES + row] += size
        if self.air_s:
            seconds = self.air_s[size]
            radio_s[SENT_S][v] += seconds
            for w in sim.receiver_nodes[v]:
                radio_s[HEARD_S][w] += seconds
        for w in (v, *sim.receiver_nodes[v]):
            if until[w] > begin:
                occupy(radio_s, w, now, begin, end)
            elif early:
                # The radio stays idle until `begin`. Remember that gap, because another frame may still use it.
                pause_begin[w], pause_end[w], until[w] = until[w], begin, end
            else:
                until[w] = end

    note_too_long = note_too_long

    def free_frame(self, x: int) -> None:
        """Release the entry of frame x for reuse."""
        self.frames[x][M_STATE] = UNUSED
        self.messages[x] = None
        self.free.append(x)

    def report_loss(self, x: int) -> None:
        """Record a drop of frame x for each addressee: all neighbours in reach if its slot is NONE, or else one neighbour.

        A lost unicast message is also returned to its sender, if the protocol has a rule for that.
        """
        frame, sim = self.frames[x], self.sim
        v, j, reason = frame[M_NODE], frame[M_SLOT], frame[M_REASON]
        if sim.observing:
            sim.digest.words.append(frame[M_SEQ])
        for slot in sim.in_reach[v] if j == NONE else (j,):
            sim.record_drop(sim.now, frame[M_SEQ], v, frame[M_KIND], sim.peers[v][slot], reason)
        if j != NONE:
            sim.return_message(v, j, frame[M_KIND], self.messages[x], frame[M_SEQ])

    # --- what a node can measure. Measuring draws no random number, and changes no result.

    def snr_db(self, v: int, w: int | None) -> float | None:
        """Return the faded power over the noise of the frame from node w that node v is handling, in dB.

        The result is None if v is handling anything else, or if the radio has no powers.
        """
        sim, (seq, sender) = self.sim, self._arrived
        if self.noise_floor_mw is None or sim.cause != seq or w != sender:
            return None
        return 10.0 * log(self.power_mw(sender, v, sim.now) / self.noise_floor_mw) / LN10

    def power_mw(self, v: int, w: int, t: float) -> float:
        """Return the faded power of node v's signal at node w at time t."""
        signal = self.signal_index(v, w)
        if signal == NONE:
            return 0.0
        return self.signal_mw[signal] * medium.fading(self, v, w, medium.fading_period(self, t))

    def channel_busy(self, v: int) -> bool:
        """Whether node v is sending or senses a carrier at this instant.

        The assessment of IEEE 802.15.4 looks back 128 µs, so it would always find the frame that is being handled. Here
        that MAC only adds its rule that a radio is busy while it follows a frame or turns around.
        """
        is_occupied = self.mac[STANDARD] and vars(self)["transceiver"][v][ieee802154.IDLE_AT] > self.sim.now
        is_busy = bool(is_occupied) or medium.channel_busy(self, v, self.sim.now)
        if is_busy and self.watch is not None:
            self.watch.found_busy(v)
        return is_busy

    # --- for the simulator

    def send(self, event: Event) -> None:
        """Put a frame into its node's queue. An unfair scheduler instead delays a separate frame for each receiver."""
        t, seq, v, j, kind, m = event
        if j < NONE:  # an access link is not part of this medium
            self.sim.frames_in_flight.append(event)
            return
        t = self.sim.now
        # FIFO means a shared medium with a MAC protocol. Any other order means an unfair scheduler.
        if self.mac[ORDER] == FIFO:
            self.rules.enqueue(self, self._frame(seq, v, j, kind, m), t)
            return
        # The slot NONE is a broadcast, which gets one frame for each neighbour in reach.
        for slot in self.sim.in_reach[v] if j == NONE else (j,):
            x = self._frame(seq, v, slot, kind, m)
            self.frames[x][M_STATE] = DELAYED
            arrival = t + medium.scheduler_delay_s(self, v, self.offset[v] + slot, t)
            self._record_airborne(x, t, arrival)
            self.call_at(x, arrival)

    def _record_airborne(self, x: int, t: float, until: float) -> None:
        """Record that frame x is transmitted from t until `until`."""
        frame, sim = self.frames[x], self.sim
        v, j, kind = frame[M_NODE], frame[M_SLOT], frame[M_KIND]
        if sim.observing and sim.traced[kind]:
            to = NONE if j == NONE else sim.peers[v][j]
            sim.trace.append((AIRBORNE, t, frame[M_SEQ], until, v, to, kind, self.messages[x]))

    def _frame(self, seq: int, v: int, j: int, kind: int, m: Any) -> int:
        """Allocate an entry for a new frame from node v to slot j, and return its index."""
        if not self.free:
            self.free.append(len(self.frames))
            self.frames.append([0] * FRAME_WIDTH)
            self.start_s.append(0.0)
            self.messages.append(None)
        x = self.free.pop()
        bits = BYTE * self.sim.frame_bytes(kind, m)
        # The columns are those of `medium`, from M_NODE to M_NEXT. The zeros are its counters and flags.
        self.frames[x] = [v, j, kind, bits, seq, UNUSED, 0, 0, 0, 0, NONE, NONE]
        self.messages[x] = m
        return x

    def play(self, x: int, t: float) -> int:
        """Simulate the next step of frame x. If its transmission has ended, let the receivers handle its message.

        Return the number of nodes that the ended frame was addressed to, or 0 if it has not ended.
        """
        if transmissions.lacks_room(self):
            self._set(transmissions.enlarged(self))
        # `rules` is the module with the MAC protocol. Its step returns 0 unless the frame's transmission has ended.
        rules = self.rules
        if not rules.continue_frame(self, x, t):
            frame = self.frames[x]
            if frame[M_STATE] == ON_AIR and self.sim.traced[frame[M_KIND]]:
                self._record_airborne(x, t, transmissions.latest_end(self))
            return 0
        # The transmission has ended. Find the receivers, let the MAC finish the frame, and call the handlers.
        sim, frame = self.sim, self.frames[x]
        v, j, kind, seq, m = frame[M_NODE], frame[M_SLOT], frame[M_KIND], frame[M_SEQ], self.messages[x]
        sim.cause, self._arrived = seq, (seq, v)
        slots = sim.in_reach[v] if j == NONE else (j,)
        # `clear`: a broadcast whose links all work. Without interference, it can take the fast path.
        clear = j == NONE and not (sim.lossy or sim.unreachable[v])
        simple = clear and frame[M_STATE] != DELAYED and rules is medium
        if simple and not transmissions.others_send(self, v, self.start_s[x], t):
            reached, heard = self._receivers_undisturbed(x, t), 0
        else:
            reached, heard = self._receivers(x, t, slots, clear)
        rules.finish_transmission(self, x, self.offset[v] + max(0, j), t, heard)
        self._hand_over(t, seq, v, kind, m, reached)
        return len(slots)

    def _receivers(  # noqa: C901 - it runs for every frame, and a call for each receiver would slow it down
        self, x: int, t: float, slots: Sequence[int], clear: bool
    ) -> tuple[list[tuple[int, int]], int]:
        """Return the (node, slot) pairs that receive frame x, and 1 if a unicast frame is to be acknowledged, else 0.

        Losses are recorded. `slots` are the addressed slots of the sender, and `clear` means that all their links work.
        """
        sim, frame, frame_loss = self.sim, self.frames[x], self.rules.frame_loss
        v, j, kind, seq = frame[M_NODE], frame[M_SLOT], frame[M_KIND], frame[M_SEQ]
        delayed, again = frame[M_STATE] == DELAYED, frame[M_RECEIVED] == 1
        # `awaited`: the sender waits for an ACK. `again`: the receiver already has an earlier copy.
        awaited = not delayed and j != NONE and self.mac[medium.ACKS] == 1
        # `gate` has each node's flags for the neighbours that it listens to, or is None if this message is not filtered.
        gate, heard, offset, back = sim.gates[kind], 0, self.offset[v], sim.reverse_slots[v]
        reached: list[tuple[int, int]] = []
        if sim.observing and not awaited:
            sim.digest.words.append(seq)
        for slot in slots:
            w, i = sim.peers[v][slot], back[slot]
            reason = NONE if clear else sim.loss_reason(v, slot)
            if reason == NONE and not delayed:
                reason = frame_loss(self, x, w, offset + slot, t)
            if awaited:
                heard = int(reason == NONE)
                # A repeated copy is not delivered twice. A lost copy is not yet a drop, because the sender may retry.
                if again or not heard:
                    frame[M_REASON] = reason
                    break
                if sim.observing:
                    sim.digest.words.append(seq)
            if reason == NONE and gate is not None and not gate[w][i]:
                reason = FILTERED
            if reason == NONE:
                reached.append((w, i))
                if sim.observing:
                    sim.digest.words.append(w)
            else:
                sim.record_drop(t, seq, v, kind, w, reason)
                if delayed and reason != FILTERED:
                    sim.return_message(v, slot, kind, self.messages[x], seq)
        return reached, heard

    def _receivers_undisturbed(self, x: int, t: float) -> list[tuple[int, int]]:
        """Return the receivers of broadcast frame x when no other node sends. This is a fast path of `_receivers`."""
        frame = self.frames[x]
        v, kind, seq, bits = frame[M_NODE], frame[M_KIND], frame[M_SEQ], frame[M_BITS]
        sim, gate, chance, period = self.sim, self.sim.gates[kind], self.chance, medium.fading_period(self, t)
        words = sim.digest.words if sim.observing else []
        known, by_size = self.probabilities[v]
        # The reception probabilities of v's links are cached by frame size, and are valid for the fading interval `known`.
        if known != period:
            known, by_size = self.probabilities[v] = period, {}
        if (probabilities := by_size.get(bits)) is None:
            probabilities = by_size[bits] = [
                self._probability(v, self.offset[v] + slot, bits, period) for slot in sim.in_reach[v]
            ]
        words.append(seq)
        reached, on_since, begin = [], self.on_since, self.start_s[x]
        for receiver, probability in zip(sim.receivers[v], probabilities, strict=True):
            w, i = receiver
            if probability == ALWAYS or (probability != NEVER and chance(v) < probability):
                if on_since[w] > begin:
                    sim.record_drop(t, seq, v, kind, w, DEAD_NODE)
                # The frame has arrived, but node w accepts it only if its gate flag for the sender's slot i is set.
                elif gate is None or gate[w][i]:
                    reached.append(receiver)
                    words.append(w)
                else:
                    sim.record_drop(t, seq, v, kind, w, FILTERED)
            else:
                sim.record_drop(t, seq, v, kind, w, FADING)
        return reached

    def _probability(self, v: int, e: int, bits: int, period: int) -> float:
        """Return the probability that a frame of `bits` bits crosses node v's link e when no other node sends.

        `period` is the current fading interval. A certain outcome gives ALWAYS or NEVER, so that no random number is drawn.
        """
        if self.link_period[e] != period:
            medium.update_link(self, v, self.link[e][0], e, period)
        # The hazard is -ln(probability that no bit is wrong), so the hazards of the bits add up.
        hazard = self.link_hazard[e] * bits
        if self.link_mw[e] < self.radio[medium.SENSITIVITY] or hazard >= MAX_HAZARD:
            return NEVER
        return ALWAYS if hazard < NEGLIGIBLE_HAZARD else medium.survival(self.decay, hazard)

    def clear_queue(self, v: int) -> None:
        """Drop what node v had to send and was receiving, because it failed."""
        medium.clear_queue(self, v)
        if self.mac[STANDARD] or self.mac[SLEEPS]:  # these MACs have tables of their own
            self.rules.switch_off(self, v)

    def move_slot(self, v: int, j: int) -> None:
        """Renumber the frames of node v after a new neighbour has been inserted at slot j."""
        for frame in self.frames:
            if frame[M_STATE] != UNUSED and frame[M_NODE] == v and frame[M_SLOT] >= j:
                frame[M_SLOT] += 1

    def rewrite(self, changed: Callable[[int, int, Any], Any]) -> None:
        """Replace the message of every frame by `changed(node, kind, message)`, in order of sending."""
        under_way = [x for x, m in enumerate(self.messages) if m is not None]
        for x in sorted(under_way, key=lambda x: (self.frames[x][M_SEQ], self.frames[x][M_SLOT])):
            self.messages[x] = changed(self.frames[x][M_NODE], self.frames[x][M_KIND], self.messages[x])

    # --- checkpoints

    def saved(self) -> tuple[dict[str, Any], dict[int, int]]:
        """Return the medium as plain data for a snapshot, and a map from each frame's index to its index in that data."""
        messages = [None if m is None else storage.listed(m) for m in self.messages]
        # An unfair scheduler keeps state in `link_period`. With FIFO order, it only caches the fading and is not saved.
        link_period = None if self.mac[ORDER] == FIFO else self.link_period
        return plain(self.frames, self.start_s, messages, self.queue, plain_air(self), link_period)

    def load(self, saved: dict[str, Any]) -> None:
        """Restore the medium from the data that `saved` returned for the same network."""
        self.frames, self.start_s, self.queue = saved["frames"], saved["start_s"], saved["queue"]
        self.free = []
        self._take_air(saved)
        kinds = [m.type for m in self.sim.spec.messages]
        # Rebuild each message from its saved fields. A list field was a tuple before it was saved.
        self.messages = [
            kinds[frame[M_KIND]](*(tuple(x) if isinstance(x, list) else x for x in m))
            for frame, m in zip(self.frames, saved["messages"], strict=True)
        ]
        if saved["link_period"] is not None:
            self.link_period = saved["link_period"]


def plain_air(net: Any) -> dict[str, Any]:
    """Return either engine's transmissions as plain data, with the state that its MAC keeps."""
    if net.mac[SLEEPS]:
        return transmissions.plain(net) | low_power_listening.plain(net)
    return transmissions.plain(net) | (ieee802154.plain(net) if net.mac[STANDARD] else {})


def plain(
    frames: list[list[int]],
    start_s: list[float],
    messages: list[Any],
    queue: list[list[int]],
    air: dict[str, Any],
    link_period: list[int] | None,
) -> tuple[dict[str, Any], dict[int, int]]:
    """Return the radio's frames and queues as snapshot data, and a map from old to new frame indices.

    Unused frames are left out and the others are renumbered in order of sending, so both engines give equal data.
    `air` has the ongoing transmissions (see `plain_air`), and `link_period` is the per-link state of an unfair scheduler.
    """
    used = [x for x, frame in enumerate(frames) if frame[M_STATE] != UNUSED]
    used.sort(key=lambda x: (frames[x][M_SEQ], frames[x][M_SLOT]))
    number = {x: i for i, x in enumerate(used)} | {NONE: NONE}
    rows = []
    for x in used:
        row = frames[x][:FRAME_WIDTH]
        # M_NEXT points to the next frame in the queue. A cancelled frame has left its queue, so its pointer is stale.
        row[M_NEXT] = number[row[M_NEXT]] if row[M_STATE] != CANCELLED else NONE
        rows.append(row)
    kept = {
        "frames": rows,
        "start_s": [start_s[x] if frames[x][M_STATE] == ON_AIR else 0.0 for x in used],
        "messages": [messages[x] for x in used],
        # Each node's queue is (first frame, last frame, number of frames).
        "queue": [[number[a], number[b], count] if count else [NONE, NONE, 0] for a, b, count in queue],
        **air,
        "link_period": link_period,
    }
    return kept, number
