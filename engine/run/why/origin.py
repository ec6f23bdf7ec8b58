"""Who set what a node shows, such as its parent or an entry of its routing table, and what had caused that.

Theory of operation. Most of what a node knows was set long ago, and to replay all the time since would take too long. So
snapshots are compared: ever older ones until one shows something else, then those in between. What is left is replayed and
watched. The event that is found did set what is shown. If that has changed since and changed back between two snapshots,
there was a later one, too.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import compress
from math import inf
from typing import Any

from engine.core.declare import NONE, Layer
from engine.core.errors import ScenarioError
from engine.run import views
from engine.run.run import Run
from engine.run.simulation import Simulation
from engine.run.why.change_watch import Beginning, Carried, ChangeWatch, Read, Shown
from engine.run.why.node_names import capitalised, in_sentences

FIRST_S, FURTHER = 1.0, 4.0
"""How old the first snapshot is, and how many times as old each further one."""
SHORT_S = 1.5
"""A stretch is replayed rather than divided."""
CAUSES_S = 1.0
"""The replay begins so much earlier, to have the messages that had led there."""

Start = Callable[[float], Run]
"""Gives a run of the document, at a time of its choice but not after the one given. It is played on."""


@dataclass(frozen=True)
class Origin:
    """What node v shows is so since time t.

    `messages` had led to it, the latest first, and `beginning` to the first of them. `on_timer`: v did not do it when the
    latest message came, but then on a timer. `command`: the title of the one that changed it. Without any of these it
    was so at the start (t = 0), or followed from a movement.
    """

    node: int
    t: float
    messages: list[Carried]
    beginning: Beginning | None = None
    on_timer: bool = False
    command: str = ""


def origin(start: Start, read: Read, v: int, key: Any, at: float) -> Origin:
    """Since when node v has shown what it shows under this key at time `at`, and why. Raises ScenarioError."""
    run = start(at)
    run.advance(at)
    shown = read(run.simulation, v)
    if key not in shown:
        raise ScenarioError(
            "shown", str(key), "something that the node shows", "the node shows no such thing"
        )

    def same(run: Run) -> bool:
        return bool(read(run.simulation, v).get(key) == shown[key])

    age, since = FIRST_S, at
    while same(run := start(max(0.0, at - age))):
        if run.now <= 0.0:
            return Origin(v, 0.0, [])
        age, since = age * FURTHER, run.now
    before = run.now
    while since - before > SHORT_S and (run := start((before + since) / 2)).now > before:
        if same(run):
            since = run.now
        else:
            before = run.now
    run = start(max(0.0, before - CAUSES_S))
    watch = ChangeWatch(run, [v], read, key)
    run.advance(since)
    watch.take_records()
    return latest(watch, run, v, key, (inf, NONE)) or Origin(v, since, [])


def latest(watch: ChangeWatch, run: Run, v: int, key: Any, until: tuple[float, int]) -> Origin | None:
    """Why node v showed what it did under this key right before a time and event; None: it did not change while watched."""
    change = watch.latest(v, key, until)
    if change is None:
        return None
    if change.command is not None:
        return Origin(v, change.t, [], command=run.event(change.command)[1].title)
    message = watch.acted_on.get(change.event)
    event = change.event if message is None else message
    return Origin(v, change.t, *watch.causes(event, v), on_timer=message is not None)


# --- what nodes show


def facts(layer: Layer) -> Read:
    """The facts of a layer, by their labels."""

    def read(simulation: Simulation, v: int) -> Shown:
        if v >= simulation.sim.n:
            return {}
        return {label: value for label, value, _ in views.facts(simulation, layer, v)}

    return read


def entries(layer: Layer, channel: int, now: float) -> Read:
    """The entries of the routing table, without what decides nothing: counts, and positions that are only candidates.

    `now`: an age is that at this time, whenever it is read. So it changes only when the entry is renewed.
    """

    def read(simulation: Simulation, v: int) -> Shown:
        if layer.table is None or v >= simulation.sim.n:
            return {}
        found = layer.table(simulation.state(), v, channel, now)
        kinds = [kind for _, kind in found["columns"]]
        decides = [
            kind != "count" and (kind != "position" or "position" not in kinds[:i])
            for i, kind in enumerate(kinds)
        ]
        return {entry: tuple(compress(cells, decides)) for entry, _, cells in found["rows"]}

    return read


# --- in words


def in_words(origin: Origin, names: Sequence[str]) -> str:
    """Who set it, and what had caused that. Goes on from "At 58.2 s", unless it was so at the start."""
    beginning, names = origin.beginning, in_sentences(names)
    if origin.command:
        return f"the command “{origin.command}” set this."
    if not origin.messages and beginning is None:
        return "a movement set this." if origin.t > 0.0 else "It has been so since the start."
    text, sent = f"{names[origin.node]} set this itself", ""
    if origin.messages:
        last, first = origin.messages[0], origin.messages[-1]
        sender = names[last.sender]
        text += f", because of {last.name} from {sender}"
        if not origin.on_timer:
            text = f"this was set by {last.name} from {sender}"
        if first is not last:
            text += f". {capitalised(names[first.sender])} had begun it"
        else:
            sent = "sent "
    if beginning is None:
        return f"{text}."
    if beginning.request:
        return f"{text}, {sent}when asked to {beginning.request}."
    return f"{text}, {sent}on a timer that runs every {beginning.every_s:g} s."
