"""Builds a track's binary state frames from the state of its run and the messages that are in flight."""

from collections import Counter, deque
from typing import Any

from backend.live.streaming.trace_reader import TRAFFIC, TraceBatch
from backend.live.streaming.world_message import world_message
from backend.live.wire import binary_frames
from backend.live.wire.base import MAX_SENDS
from backend.live.wire.binary_frames import Drop, Send, State
from backend.live.wire.world import World
from engine.core.contents import publications_in
from engine.core.trace import AIRBORNE, BUSY, COLLISION, DROP, FADING, LOSS, SEND, TOO_LONG, Record
from engine.core.underlay import access_slot
from engine.interpreted.scheduling import all_copies
from engine.run import views
from engine.run.interactive.hunt import hunt_of
from engine.run.run import Run

Shown = frozenset[int]
"""The kinds of message that a viewer wants to see besides publications and subscriptions, and perhaps EVERY_LOSS."""
EVERY_LOSS = -1
"""In `Shown`, this value asks for the radio's losses of every kind of message."""
BY_RADIO = (LOSS, FADING, COLLISION, BUSY, TOO_LONG)
IN_BATCH = -2
"""As `from_pos`, this value marks a row as a further publication in the message of the previous row."""


def positions_in(m: Any, is_far: bool) -> tuple[int, int]:
    """Return a message's `from_pos` and `to_pos`, which are -1 if it has no such field.

    `to_pos` is the destination of a message to a distant node, or else a ring position.
    """
    return getattr(m, "from_pos", -1), m.to if is_far else getattr(m, "goal", -1)


class Frames:
    """Builds the state frames of one track.

    Call `replace_run` first. For each frame, call `take`, and then `encode` for each choice of messages to show.
    """

    def __init__(self) -> None:
        self.number = 0
        self._world: World | None = None  # None: no frame was taken yet

    def replace_run(self, run: Run, present: Run) -> None:
        """Build frames from this run from now on, and reset the cached state and messages in flight.

        `present` is the session's latest state. It differs from `run` while a replay of an earlier time is shown.
        """
        self.run, self._present = run, present
        self._kinds = {m.type: k for k, m in enumerate(run.protocol.messages)}
        self.traffic = frozenset(k for k, m in enumerate(run.protocol.messages) if m.shape in TRAFFIC)
        delay_s = run.scenario.radio.constant_delay_s
        # This is the type of trace record at which a flight begins. Without a constant delay, that is not the send.
        self._takes_off = AIRBORNE if delay_s is None else SEND  # a sent frame may wait for the medium
        self._delay_s = delay_s or 0.0
        self._in_flight: deque[Send] = deque(maxlen=MAX_SENDS)
        self._layers = len(run.layers)
        self._network: tuple[int, int] | None = None  # epoch and channels of the network in `world`
        self.forget()

    def forget(self) -> None:
        """Drop the cached state, so that the next frame is complete."""
        self._state: State | None = None
        self._newcomers: bytes | None = None

    @property
    def world(self) -> World:
        """The `world` message, which describes the nodes and links as of the latest frame."""
        assert self._world is not None
        return self._world

    def _has_new_world(self) -> bool:
        """Update the description of the network (`world`), and return whether it has changed since the latest frame.

        It is compared by content, because another run may have the same network. Each change gets the next epoch number.
        """
        # The network's own epoch and the number of channels are a cheap test for whether anything may have changed.
        network_key, previous_world = (self.run.network.epoch, len(self.run.channels)), self._world
        if network_key == self._network:
            return False
        self._network, epoch = network_key, 0 if previous_world is None else previous_world.epoch
        # Build the description with the previous epoch number, so that only the contents are compared.
        world = world_message(self.run, epoch)
        if world == previous_world:
            return False
        self._world = world.model_copy(update={"epoch": epoch + 1})
        return True

    @property
    def state(self) -> State:
        """The node variables, link states and positions as of the last frame, masked so as not to reveal a hidden fault."""
        if self._state is None:
            simulation, network = self.run.simulation, self.run.network
            places = None if simulation.movement is None else (list(network.x), list(network.y))
            columns, links = views.node_columns(simulation), simulation.link_bytes()
            lists = views.lists(simulation)
            if (hunt := hunt_of(self._present)) is not None:
                columns, links, lists = hunt.mask(self.run, columns, links, lists)
            self._state = State(self.run.now, columns, links, lists, places)
        return self._state

    def take(self) -> bool:
        """Capture the run's current state for the next frame. Return True if a new `world` message must be sent first."""
        previous_state = self._state
        self.forget()
        self.number += 1
        has_new_world = self._has_new_world()
        # A delta frame needs an earlier state of the same network.
        self.complete = has_new_world or previous_state is None
        self._sections = (
            self.state.full() if has_new_world or previous_state is None else self.state.since(previous_state)
        )
        return has_new_world

    def encode(self, batch: TraceBatch, shown: Shown) -> bytes:
        """Return the binary frame for the state that `take` captured, with the sends, losses and deliveries in `batch`.

        Publications and subscriptions are always included. `shown` has the further message kinds that viewers chose.
        """
        sends, drops, left_out = self._flights(batch, shown)
        # `shown` is empty in exactly one call for each frame. That call records the sends for viewers who join later.
        if not shown:
            self._in_flight.extend(sends)
        # These rows describe the messages whose arrival time a command has changed.
        rescheduled = [
            (old_end, new_end, sender, receiver, getattr(message, "publication", -1), kind)
            for _, _, _, new_end, sender, receiver, kind, message, old_end in batch.rescheduled[:MAX_SENDS]
            if kind in self.traffic or kind in shown
        ]
        events = binary_frames.events(
            self._layers, sends, drops, batch.samples, batch.deliveries, rescheduled
        )
        return self._frame(self.complete, [*self._sections, *events], left_out)

    def for_newcomers(self) -> bytes:
        """Return a complete frame for a viewer who joins or has lagged. It is cached until the next frame.

        It has the latest captured state, the route of the latest publication, and the messages that are still in flight.
        """
        if self._newcomers is None:
            state, path = self.state, self._latest_path()
            path_rows = set(path)
            # A `Send` row begins with the start time and the duration, so their sum is the arrival time.
            other_flights = [
                row for row in self._in_flight if row[0] + row[1] >= state.t and row not in path_rows
            ]
            recorded = [*path, *other_flights]
            # Extend delayed messages, remove lost hops, and add the messages in flight that no frame has recorded.
            rows = [*self._without_lost(self._with_delayed(recorded)), *self._not_among(recorded)]
            # The history describes the present, so a frame of the past carries its own count of wrong variables.
            samples = self.run.samples[-1:] if self.run is not self._present else []
            events = binary_frames.events(self._layers, sorted(rows, key=lambda row: row[0]), samples=samples)
            self._newcomers = self._frame(True, [*state.full(), *events], 0)
        return self._newcomers

    @property
    def _knows_flights(self) -> bool:
        """Whether the messages in flight can be read from the engine: it is interpreted, and the delay is constant."""
        return self._takes_off != AIRBORNE and not self.run.simulation.compiled

    def _not_among(self, rows: list[Send]) -> list[Send]:
        """Return a `Send` row for each publication or subscription message that is in flight but missing from `rows`.

        Such messages were sent during a replay, which produced no frames, so they are read from the engine's queue.
        """
        if not self._knows_flights:
            return []

        def arrival(row: Send) -> tuple[float, ...]:
            """Return a key that identifies a row by its arrival time and contents."""
            return round(row[0] + row[1], 6), *row[2:]

        sim, unmatched = self.run.simulation.readable(), Counter(map(arrival, rows))
        missing: list[Send] = []
        for arrival_s, _, sender, slot, kind, message in sim.frames_in_flight:
            if kind in self.traffic and len(missing) < MAX_SENDS:
                # A slot is an index into the sender's neighbours. `access_slot` decodes a negative slot, which stands
                # for a broadcast or for the link between a client and its router.
                to = sim.peers[sender][slot] if slot >= 0 else access_slot(slot)  # of a broadcast: -1
                for row in self._rows(arrival_s - self._delay_s, self._delay_s, sender, to, kind, message):
                    # Equal rows may repeat, so a row is missing only once its matches in `rows` are used up.
                    unmatched[arrival(row)] -= 1
                    missing += [row] * (unmatched[arrival(row)] < 0)
        return missing

    def _with_delayed(self, rows: list[Send]) -> list[Send]:
        """Return the `Send` rows, with each message that a command has delayed lasting until its new arrival time.

        A delayed message keeps the start time of its existing row. If it has no row, it gets a row that starts now.
        """
        rows, delayed = [*rows], list[Send]()
        for arrival_s, _, sender, receiver, kind, message, *_ in self.run.simulation.sim.delayed[:MAX_SENDS]:
            if kind in self.traffic:
                for row in self._rows(self.run.now, 0.0, sender, receiver, kind, message):
                    # The fields after the start time and the duration identify the message and its hop.
                    if old_row := next((other for other in reversed(rows) if other[2:] == row[2:]), None):
                        rows.remove(old_row)
                    start = (old_row or row)[0]
                    delayed.append((start, arrival_s - start, *row[2:]))
        return [*rows, *delayed]

    def _without_lost(self, rows: list[Send]) -> list[Send]:
        """Return the rows without the finished or dropped hops to nodes that never received the latest publication.

        A viewer who joins is not told of past losses, and would draw such a hop as if it had arrived. Routers that only
        relay a message to a distant node (`is_far`) do not count as receivers, so the hops of such a message stay.
        """
        if not self.run.publications:
            return rows
        latest, messages = self.run.publications[-1], self.run.protocol.messages
        receivers = self.run.simulation.receivers_of(latest)
        copies = all_copies(self.run.simulation.readable()) if self._knows_flights else ()
        hops_in_flight = {(copy.sender, copy.receiver, copy.kind) for copy in copies}

        def is_lost(row: Send) -> bool:
            """Whether this hop of the latest publication is over, although its receiver never got the publication."""
            start, duration, sender, receiver, _, _, number, kind = row
            has_ended = start + duration < self.run.now or (
                self._knows_flights and (sender, receiver, kind) not in hops_in_flight
            )
            return (
                number == latest.number
                and has_ended
                and receiver not in receivers
                and not messages[kind].is_far
            )

        return [row for row in rows if not is_lost(row)]

    def _latest_path(self) -> list[Send]:
        """Return rows for all messages that carried the latest publication, or no rows unless the delay is constant."""
        latest = self.run.publications[-1:]
        if not latest or self._takes_off == AIRBORNE:
            return []
        # This fills in the publication's `sends`, which the compiled engine lists only on request.
        self.run.simulation.list_sends(latest)
        sends = latest[0].sends[:MAX_SENDS]
        return [
            row
            for t, sender, receiver, message in sends
            for row in self._rows(
                t, self._delay_s, sender, receiver, self._kinds[type(message)], message, latest[0].number
            )
        ]

    def _rows(self, t: float, delay: float, v: int, to: int, kind: int, m: Any, only: int = -1) -> list[Send]:
        """Return the `Send` rows that draw a message: one for each receiver and each publication that it carries.

        Node v sends the message `m` at time t to node `to` (negative for a broadcast), and it travels for `delay` seconds.
        If `only` is a publication's number, the rows are limited to that publication.
        """
        from_pos, to_pos = positions_in(m, self.run.protocol.messages[kind].is_far)
        first_number = getattr(m, "publication", -1)
        numbers = (only,) if only >= 0 else publications_in(m) or (first_number,)
        # A message may carry several publications. The rows of all but the first have IN_BATCH instead of `from_pos`.
        carried = [(from_pos if number == first_number else IN_BATCH, to_pos, number) for number in numbers]
        receivers = (to,) if to >= 0 else views.receivers(self.run.simulation, v, kind)
        return [(t, delay, v, receiver, *fields, kind) for receiver in receivers for fields in carried]

    def _frame(self, complete: bool, sections: list[bytes], left_out: int) -> bytes:
        """Encode the sections as a complete or delta frame, with the header for the current state."""
        kind, state = binary_frames.FULL if complete else binary_frames.DELTA, self.state
        n, m = len(state.positions), len(state.links)
        return binary_frames.frame(kind, self.number, state.t, n, m, self.world.epoch, sections, left_out)

    def _flights(self, batch: TraceBatch, shown: Shown) -> tuple[list[Send], list[Drop], int]:
        """Convert the batch's trace records into rows for a frame. Return the sends, the losses, and how many did not fit.

        Publications and subscriptions are always included, and other messages only if their kind is in `shown`.
        """
        records = batch.traffic
        if shown:  # traffic first: it must not be crowded out
            records = records + [r for r in batch.records if self._is_shown(r, shown)]
        sends: list[Send] = []
        drops: list[Drop] = []
        left_out = 0
        for record in records:
            # `record[0]` is the record's type, and `_takes_off` is the type that marks the start of a message's flight.
            if record[0] == self._takes_off and left_out:
                left_out += 1  # a lower bound, which saves listing the receivers
            elif record[0] == self._takes_off:
                _, t, _, arrival_s, sender, receiver, kind, message = record
                delay = arrival_s - t if record[0] == AIRBORNE else self._delay_s
                rows = self._rows(t, delay, sender, receiver, kind, message)
                if len(sends) + len(rows) > MAX_SENDS:
                    left_out += len(rows)
                else:
                    sends += rows
            elif record[0] == DROP and len(drops) < MAX_SENDS:
                # A `Drop` row has the time, sender, receiver, message kind and reason.
                drops.append((record[1], record[4], record[3], record[5], record[6]))
        return sends, drops, left_out

    def _is_shown(self, record: Record, shown: Shown) -> bool:
        """Whether a trace record is the send or loss of a control message that a viewer has chosen to see (`shown`).

        Publications and subscriptions (`traffic`) give False, because every viewer gets them anyway.
        """
        # A record of the start of a flight has the message kind at index 6.
        if record[0] == self._takes_off:
            return record[6] in shown and record[6] not in self.traffic
        # A drop record has the message kind at index 5, and the reason at index 6.
        if record[0] != DROP or record[5] in self.traffic:
            return False
        return record[5] in shown or (EVERY_LOSS in shown and record[6] in BY_RADIO)
