"""Converts the state of the compiled engine to the interpreted engine, and back.

Both directions go through the interpreted engine's checkpoint or its lists, so equal states give equal checkpoints.
"""

from collections.abc import Callable
from typing import Any

import numpy as np

from engine.compiled import arrays, kernel
from engine.compiled.frames_in_flight import M_HOPS, M_PUBLICATION
from engine.compiled.lazy_rows import LazyRows
from engine.compiled.simulator import CompiledSimulator
from engine.core.declare import NONE
from engine.core.medium.medium import (
    FIFO,
    FRAME_DUE,
    IN_QUEUE,
    M_KIND,
    M_NEXT,
    M_NODE,
    M_SEQ,
    M_STATE,
    ORDER,
    UNUSED,
)
from engine.interpreted import checkpoint, frames_in_flight
from engine.interpreted.simulator import Simulator

PublicationFrames = dict[int, tuple[int, int]]
"""Frames that carry publications, by sequence number: publication, F_HOPS."""


def reshape(sim: CompiledSimulator, change: Callable[[Simulator], object]) -> None:
    """Change the network of a compiled simulator, for example by adding a link, which its fixed arrays do not allow.

    `change` is applied to an interpreted copy, from which the arrays are rebuilt. Only the nodes that it touches are
    converted to lists.
    """
    old_columns, columns = sim.columns, {c.path: LazyRows(c.table()) for c in sim.columns}
    interpreted = to_interpreted(sim, columns)
    traced_kinds, watched_nodes = sim.watching
    # The interpreted engine filters its trace only by kind of message, so it traces all kinds if nodes are watched.
    if traced_kinds is not None:
        interpreted.traced = [True] * len(traced_kinds) if watched_nodes else traced_kinds
    change(interpreted)
    sim.trace += interpreted.trace
    _from_interpreted(sim, interpreted)
    for old, new in zip(old_columns, sim.columns, strict=True):
        new.fill(columns[new.path].rows, old)


def to_interpreted(sim: CompiledSimulator, columns: dict[str, Any] | None = None) -> Simulator:
    """Return an interpreted simulator in the same state. `columns` replaces the node state from `column_lists`."""
    env = sim.env
    interpreted = Simulator(
        sim.spec,
        sim.peers,
        sim.par,
        root=env.root,
        channels=env.channels,
        seed=sim.seed,
        delay_s=sim.delay_s,
        tries=sim.tries,
        medium=sim.medium,
        home=sim.home,
        content=sim.content,
        columns=columns or column_lists(sim),
    )
    if sim.reach is not None:
        interpreted.set_reach(sim.reach)
    checkpoint.load(interpreted, _checkpoint(sim))
    interpreted.observing = sim.observing
    return interpreted


def column_lists(sim: CompiledSimulator) -> dict[str, list[Any]]:
    """Return the state of all nodes as nested lists by `layer.field`, in the form of `engine.core.storage.plain`."""
    return {c.path: c.table().lists() for c in sim.columns}


def publication_frames(sim: CompiledSimulator) -> PublicationFrames:
    """Return (publication, hops) by sequence number for each frame in flight or delayed that carries a publication."""
    net, k = sim.net, sim.k
    # The frames in flight are the rows from HEAD to TAIL of a ring buffer. A shared medium has a table of its own.
    rows = net.frame[np.arange(k[kernel.HEAD], k[kernel.TAIL]) & (len(net.frame_t) - 1)]
    wanted_columns = [kernel.F_SEQ, kernel.F_PUBLICATION, kernel.F_HOPS]
    frames = rows[:, wanted_columns].tolist()
    if sim.medium is not None:
        frames += net.frames[net.frames[:, M_STATE] != UNUSED][:, [M_SEQ, M_PUBLICATION, M_HOPS]].tolist()
    return {
        seq: (publication, hops) for seq, publication, hops in frames if publication
    } | sim.delayed_publications


# --- to the interpreted engine


def _checkpoint(sim: CompiledSimulator) -> dict[str, Any]:
    """Return the checkpoint that the interpreted engine would make in this state, without the state of the nodes."""
    sim.hash_words()
    net, k = sim.net, sim.k
    radio, numbers = (None, {}) if sim.medium is None else _radio(sim)
    return {
        "n": sim.n,
        "root": sim.env.root,
        "peers": sim.peers,
        "alive": sim.alive,
        "on_since": net.on_since.tolist(),
        "out_of_range": net.out_of_range.astype(bool).tolist(),
        "crash_seq": net.crash_seq.tolist(),
        "works": sim.works,
        "loss": sim.loss,
        "lossy": sim.lossy,
        "now": sim.now,
        "seq": sim.seq,
        "events": sim.events,
        "digest": [sim.digest, net.words[: k[kernel.WORDS]].tolist()],
        "counts": sim.counts,
        "messages_by": sim.messages_by,
        "by_kind": sim.by_kind,
        "sent_by": sim.sent_by,
        "meter": list(sim.meter()),
        "dropped": sim.dropped,
        "travel": sim.travel,
        "drawn": net.drawn.tolist(),
        "event_queue": sorted(_events(sim, numbers)),
        "frames_in_flight": [_frame(sim, i) for i in range(k[kernel.HEAD], k[kernel.TAIL])],
        "delayed": [copy.as_plain() for copy in sim.delayed],
        "split": net.split.tolist(),
        "pending_receivers": None,
        "radio": radio,
        "columns": {},
    }


def _events(sim: CompiledSimulator, frame_numbers: dict[int, int]) -> list[list[Any]]:
    """Return the event queue as the interpreted engine's lists [time, sequence number, node, slot, kind, message].

    `frame_numbers` maps the index of each frame on the shared medium to its number in the interpreted engine.
    """
    net, timers, timers_per_node = sim.net, int(sim.k[kernel.TIMERS]), len(sim.periods)
    due = [(t, int(seq)) for t, seq in net.due.tolist()]
    # Queue entry x is a timer if x < timers, and the timers are ordered by node. The other entries hold messages.
    events: list[list[Any]] = [
        [t, seq, x // timers_per_node, kernel.TIMER, x % timers_per_node, None]
        for x, (t, seq) in enumerate(due[:timers])
    ]
    unused = set(net.free[: sim.k[kernel.FREE]].tolist())
    for x in range(timers, len(due)):
        if x in unused:
            continue
        i = x - timers
        row = net.local[i].tolist()
        # The slot FRAME_DUE marks a radio frame. It has no event while it waits behind other frames of its sender.
        if row[kernel.E_SLOT] != FRAME_DUE:
            message = _message(
                sim, row[kernel.E_KIND], row[kernel.E_SIZE + 1 :], net.local_list[i], row[kernel.E_SIZE]
            )
            events.append([*due[x], *row[: kernel.E_SIZE], message])
        elif net.frames[i, M_STATE] not in (UNUSED, IN_QUEUE):
            events.append([*due[x], row[kernel.E_NODE], FRAME_DUE, frame_numbers[i], None])
    return events


def _radio(sim: CompiledSimulator) -> tuple[dict[str, Any], dict[int, int]]:
    """Return the state of the shared medium for an interpreted checkpoint, and each frame's number in that checkpoint.

    The state has the form of `engine.interpreted.frames_in_flight.FramesInFlight.saved`.
    """
    net, frames = sim.net, sim.net.frames.tolist()
    # The message of frame i is in row i of `local`, behind the header, and its list is in row i of `local_list`.
    messages = [
        _message(sim, frame[M_KIND], row[kernel.E_SIZE + 1 :], entries, row[kernel.E_SIZE])
        for frame, row, entries in zip(frames, net.local.tolist(), net.local_list, strict=True)
    ]
    air, link_stamps = (
        frames_in_flight.plain_air(net),
        None if net.mac[ORDER] == FIFO else net.link_period.tolist(),
    )
    return frames_in_flight.plain(
        frames, net.start_s.tolist(), messages, net.queue.tolist(), air, link_stamps
    )


def _frame(sim: CompiledSimulator, number: int) -> list[Any]:
    """Return the frame in flight with this number as an event of the interpreted engine."""
    # The row in the ring buffer is the frame's number modulo the size of the buffer.
    f = number & (len(sim.net.frame_t) - 1)
    row = sim.net.frame[f].tolist()
    entries = sim.net.lists[row[kernel.F_LIST] :]
    message = _message(sim, row[kernel.F_KIND], row[kernel.F_FIELDS :], entries, row[kernel.F_SIZE])
    return [float(sim.net.frame_t[f]), *row[: kernel.F_KIND + 1], message]


def _message(sim: CompiledSimulator, kind: int, numbers: list[int], entries: Any, size: int) -> list[Any]:
    """Return a message as plain data: its integer fields, and then the first `size` of `entries` if it has a list."""
    fields: list[Any] = numbers[: len(sim.stack.fields[kind])]
    return [*fields, entries[:size].tolist()] if sim.listed[kind] else fields


# --- from the interpreted engine


def _from_interpreted(sim: CompiledSimulator, other: Simulator) -> None:
    """Copy the network and the events from an interpreted simulator of the same run. The log of publications is kept."""
    old_net, frames = sim.net, publication_frames(sim)
    # `reach` tells which mobile nodes are in range. It is set aside until the arrays are rebuilt.
    reach, sim.reach = sim.reach, None
    sim.n, sim.peers = other.n, [list(row) for row in other.peers]
    sim.alive, sim.works = list(other.alive), [list(row) for row in other.works]
    sim.home = list(other.underlay.home)
    sim.create_state(sim.env._replace(n=other.n))
    _keep_logs(sim, old_net)
    net, k = sim.net, sim.k
    # Copy the clock, the counters, the positions of the random streams, and the state of nodes and links.
    net.clock[kernel.NOW], net.clock[kernel.SAMPLE_S] = other.now, old_net.clock[kernel.SAMPLE_S]
    k[kernel.EVENTS], k[kernel.OBSERVE], k[kernel.LOSSY] = other.events, other.observing, other.lossy
    net.counts[:], net.dropped[:], net.travel.flat = other.counts, other.dropped, other.travel
    net.messages_by[:], net.by_kind.flat = other.messages_by, other.by_kind
    net.sent_by[:] = other.sent_by
    net.traffic[:], net.radio_s[:] = other.meter()
    net.drawn[:] = [streams.drawn for streams in other.streams]
    net.alive[:], net.crash_seq[:] = sim.alive, other.crash_seq
    net.on_since[:], net.out_of_range[:] = other.on_since, other.out_of_range
    for v, row in enumerate(other.loss):
        net.loss[sim.links.offset[v] : sim.links.offset[v + 1]] = row
        sim.update_receivers(v)
    # If nodes were added, the reach no longer fits the links, and the caller sets another.
    if reach is not None and len(reach.near) == len(sim.links.near):
        sim.set_reach(reach)
    # The digest consists of a hash and the words that are not hashed yet.
    sim.digest, words = other.digest.value, other.digest.words
    sim.net = arrays.doubled(sim.net, ("words",), len(words) + int(k[kernel.NEED_WORDS]))
    sim.net.words[: len(words)] = words
    k[kernel.WORDS] = len(words)
    _take_events(sim, other, frames)
    for t, seq, v, slot, kind, m in other.frames_in_flight:
        _take_frame(sim, t, (seq, v, slot, kind, *frames.get(seq, (0, 0))), m)
    sim.net = sim.net._replace(split=np.array(sorted(other.split), np.int64))
    sim.set_delayed(other.delayed, frames)
    # This comes last, because allocating queue entries above has used up sequence numbers.
    k[kernel.SEQ] = other.seq


def _keep_logs(sim: CompiledSimulator, old: Any) -> None:
    """Copy the log of publications and the samples from the arrays `old` into the simulator's new arrays."""
    log_counters = [
        kernel.PUBLICATIONS,
        kernel.DELIVERIES,
        kernel.SENDS,
        kernel.SAMPLES,
        kernel.TICKS,
        kernel.SAMPLING,
        kernel.EVENTS_BEFORE,
    ]
    sim.k[log_counters] = old.k[log_counters]
    logs = ("publication_counts", "publication_t", "deliveries", "deliveries_t", "sends", "sends_t")
    kept = {name: getattr(old, name) for name in (*logs, "copies", "sample", "sample_t")}
    for name in ("delivered", "routed", "received", "last_copy"):  # they have a column a node
        old_array, blank_array = getattr(old, name), getattr(sim.net, name)
        kept[name] = np.zeros((len(old_array), blank_array.shape[1]), blank_array.dtype)
        kept[name][:, : old_array.shape[1]] = old_array
    sim.net = sim.net._replace(**kept)


def _take_events(sim: CompiledSimulator, other: Simulator, frames: PublicationFrames) -> None:
    """Copy the event queue of the interpreted simulator `other` into the compiled simulator."""
    number_of = {} if other.radio is None else _take_radio(sim, other.radio, frames)
    entries = []
    # The slot tells the type of an event, and `kind` is accordingly a timer, a radio frame or a kind of message.
    # x is the event's entry number in the compiled queue.
    for t, seq, v, slot, kind, m in other.event_queue:
        if slot == kernel.TIMER:
            x = v * len(sim.periods) + kind
        elif slot == FRAME_DUE:
            x = number_of[kind] + int(sim.k[kernel.TIMERS])
        else:
            x = sim.add_entry(v, slot, kind, m)
        sim.net.due[x] = t, seq
        entries.append(x)
    sim.fill_queue(np.array(entries, np.int64))


def _take_radio(
    sim: CompiledSimulator, radio: frames_in_flight.FramesInFlight, frames: PublicationFrames
) -> dict[int, int]:
    """Copy the frames of the interpreted engine's shared medium, and return a map from their old to their new numbers."""
    number_of: dict[int, int] = {NONE: NONE}
    for x, m in enumerate(radio.messages):
        if m is not None:
            frame = radio.frames[x]
            i = sim.add_entry(frame[M_NODE], FRAME_DUE, frame[M_KIND], m) - int(sim.k[kernel.TIMERS])
            number_of[x] = i
            # A compiled frame has two more columns: its publication and its hop count.
            sim.net.frames[i] = [*frame, *frames.get(frame[M_SEQ], (0, 0))]
            sim.net.start_s[i] = radio.start_s[x]
    assert sim.medium is not None
    air = arrays.on_air(sim.medium, frames_in_flight.plain_air(radio), sim.net.signals_at, sim.net.signal_to)
    sim.net = net = sim.net._replace(**air)
    # The transmit queues are linked lists of frame numbers, so their links and ends must be renumbered too.
    for i in number_of.values():
        if i != NONE:
            net.frames[i, M_NEXT] = number_of[int(net.frames[i, M_NEXT])]
    for v, (first, last, count) in enumerate(radio.queue):
        net.queue[v] = (number_of[first], number_of[last], count) if count else (NONE, NONE, 0)
    if net.mac[ORDER] != FIFO and len(radio.link_period) == len(net.link_period):
        net.link_period[:] = radio.link_period  # else a link is new, and `update_signals` comes next
    return number_of


def _take_frame(sim: CompiledSimulator, t: float, header: tuple[int, ...], m: Any) -> None:
    """Append a frame with message m, which arrives at time t, to the compiled simulator, and enlarge buffers as needed.

    `header` is (sequence number, sender, neighbour slot, kind of message, publication, hops).
    """
    k = sim.k
    numbers, entries = sim.split(header[kernel.F_KIND], m)
    sim.net = arrays.allow_lists(sim.net, len(entries))
    # The buffers were empty before the conversion and have not wrapped around, so their tails are plain indices.
    if k[kernel.TAIL] + 1 >= len(sim.net.frame_t):
        sim.net = arrays.enlarge_frames(sim.net)
    begin = int(k[kernel.LIST_TAIL])
    end = begin + len(entries)
    if end + k[kernel.NEED_LIST] > k[kernel.LIST_ROOM]:
        k[kernel.LIST_ROOM] = 2 * (end + k[kernel.NEED_LIST])
        rows = int(k[kernel.LIST_ROOM]) + sim.net.local_list.shape[1]
        sim.net = sim.net._replace(lists=arrays.longer(sim.net.lists, rows))
    row = sim.net.frame[k[kernel.TAIL]]
    row[: kernel.F_FIELDS] = *header, begin, len(entries)
    row[kernel.F_FIELDS : kernel.F_FIELDS + len(numbers)] = numbers
    sim.net.lists[begin:end] = entries
    sim.net.frame_t[k[kernel.TAIL]] = t
    k[kernel.LIST_TAIL] = end
    k[kernel.TAIL] += 1
