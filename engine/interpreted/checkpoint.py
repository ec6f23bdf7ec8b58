"""Saves and restores checkpoints, which hold the engine's complete state. Runs with equal checkpoints continue alike."""

from typing import Any

from engine.core import storage
from engine.core.medium.medium import FRAME_DUE
from engine.core.message_copy import MessageCopy
from engine.core.trace import Digest
from engine.interpreted.simulator import Simulator


def save(sim: Simulator) -> dict[str, Any]:
    """Return the simulator's complete state as lists, numbers and strings, which JSON preserves exactly.

    The lists are shared with the simulator, so copy or write them before the run continues.
    """

    # Saving renumbers the radio's frames. `numbers` maps the index of each frame to its saved index.
    radio, numbers = (None, {}) if sim.radio is None else sim.radio.saved()

    def event(e: Any) -> list[Any]:
        """Return a pending event as plain data."""
        t, seq, v, slot, kind, m = e
        # In an event for the next step of a radio frame, `kind` holds the frame's index, which must be renumbered.
        is_due = slot == FRAME_DUE and m is None  # a message to a client may have the same slot
        return [t, seq, v, slot, numbers[kind] if is_due else kind, None if m is None else storage.listed(m)]

    return {
        "n": sim.n,
        "root": sim.st.env.root,
        "peers": sim.peers,
        "alive": sim.alive,
        "on_since": sim.on_since,
        "out_of_range": sim.out_of_range,
        "crash_seq": sim.crash_seq,
        "works": sim.works,
        "loss": sim.loss,
        "lossy": sim.lossy,
        "now": sim.now,
        "seq": sim.seq,
        "events": sim.events,
        "digest": [sim.digest.value, sim.digest.words],
        "counts": sim.counts,
        "messages_by": sim.messages_by,
        "by_kind": sim.by_kind,
        "sent_by": sim.sent_by,
        "meter": list(sim.meter()),
        "dropped": sim.dropped,
        "travel": sim.travel,
        "drawn": [streams.drawn for streams in sim.streams],
        "event_queue": sorted(map(event, sim.event_queue), key=lambda e: e[:2]),
        "frames_in_flight": [event(e) for e in sim.frames_in_flight],
        "delayed": [copy.as_plain() for copy in sim.delayed],
        "split": sorted(sim.split),
        "pending_receivers": None
        if sim.pending_receivers is None
        else [list(x) for x in sim.pending_receivers],
        "radio": radio,
        "columns": storage.save(sim.spec, sim.st),
        **({"addressees": sorted(map(list, sim.addressees.items()))} if sim.addressees else {}),
        **({"counters": sim.own_counters} if sim.own_counters else {}),
    }


def load(sim: Simulator, saved: dict[str, Any]) -> None:
    """Restore a checkpoint into a new simulator of the same protocol, seed and network, which takes over its lists."""

    def event(e: list[Any]) -> tuple[float, int, int, int, int, Any]:
        """Rebuild a pending event and its message from plain data."""
        t, seq, v, slot, kind, m = e
        if m is not None:
            m = sim.spec.message_types[kind](*(tuple(x) if isinstance(x, list) else x for x in m))
        return (t, seq, v, slot, kind, m)

    sim.alive[:] = saved["alive"]
    sim.on_since[:] = saved["on_since"]
    sim.out_of_range[:] = saved["out_of_range"]
    sim.crash_seq[:] = saved["crash_seq"]
    sim.works[:] = saved["works"]
    sim.loss[:] = saved["loss"]
    sim.lossy = saved["lossy"]
    sim.now, sim.seq, sim.events = saved["now"], saved["seq"], saved["events"]
    sim.digest = Digest(saved["digest"][0], saved["digest"][1])
    sim.counts[:] = saved["counts"]
    sim.messages_by[:] = saved["messages_by"]
    sim.by_kind[:] = saved["by_kind"]
    sim.sent_by[:] = saved["sent_by"]
    sim.traffic[:], sim.radio_s[:] = saved["meter"]
    sim.dropped[:] = saved["dropped"]
    sim.travel[:] = saved["travel"]
    for streams, drawn in zip(sim.streams, saved["drawn"], strict=True):
        streams.restore(drawn)
    sim.event_queue.replace(map(event, saved["event_queue"]))
    sim.frames_in_flight.clear()
    sim.frames_in_flight.extend(event(e) for e in saved["frames_in_flight"])
    sim.held.replace(MessageCopy.from_plain(sim.spec, copy) for copy in saved["delayed"])
    sim.split = set(saved["split"])
    sim.addressees = dict(saved.get("addressees", ()))
    if sim.radio is not None:
        sim.radio.load(saved["radio"])
    sim.pending_receivers = (
        None if saved["pending_receivers"] is None else [(w, i) for w, i in saved["pending_receivers"]]
    )
    storage.refill(sim.spec, sim.st, saved["columns"], sim.net)
    sim.own_counters.update(saved.get("counters", {}))
    for v in range(sim.n):
        sim.update_receivers(v)
