"""Finds when and why a value of a node, such as its parent or an entry of its routing table, was set.

Theory of operation. Most values were set long ago, and replaying all the time since then would take too long. So snapshots
are compared: ever older snapshots until one has a different value, then the snapshots in between, by bisection. The
remaining interval is replayed and watched. The event that is found did set the value. If the value has since changed and
changed back between two snapshots, a later event set it again, and is not found.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from itertools import compress
from math import inf
from typing import Any

from engine.core.declare import NONE, Layer
from engine.core.errors import ScenarioError
from engine.documents.wording import capitalised, in_sentences
from engine.run import views
from engine.run.run import Run
from engine.run.simulation.simulation import Simulation
from engine.run.why.change_watch import Beginning, Carried, ChangeWatch, Read, Shown

FIRST_S, FURTHER = 1.0, 4.0
"""The age of the first snapshot, and the factor by which each further snapshot is older."""
SHORT_S = 1.5
"""An interval up to this length is replayed instead of being bisected."""
CAUSES_S = 1.0
"""The replay begins this much earlier, to include the messages that led to the change."""

Start = Callable[[float], Run]
"""A function that returns a copy of the run at or before the given time, which the caller may advance."""


@dataclass(frozen=True)
class Origin:
    """The time t at which a value of a node was set, and the cause.

    `messages` led to the change, the latest first, and `beginning` triggered the first of them. `on_timer` says that the
    node set the value on a timer after the latest message. `command` is the title of the command that changed the value.
    Without any of these, the value is the initial value (t = 0) or followed from a movement.
    """

    node: int
    t: float
    messages: list[Carried]
    beginning: Beginning | None = None
    on_timer: bool = False
    command: str = ""


def origin(start: Start, read: Read, v: int, key: Any, at: float) -> Origin:
    """Find when and why node v's value under `key` got the value that it has at time `at`. Raises ScenarioError.

    `start` returns a copy of the run at or before a time, and `read` returns a node's values by key.
    """
    run = start(at)
    run.advance(at)
    values = read(run.simulation, v)
    if key not in values:
        raise ScenarioError(
            "shown", str(key), "something that the node shows", "the node shows no such thing"
        )

    def same(run: Run) -> bool:
        """Return whether the value in this copy of the run equals the value at time `at`."""
        return bool(read(run.simulation, v).get(key) == values[key])

    # Go back in ever larger steps, until a snapshot has another value.
    age, same_since = FIRST_S, at
    while same(run := start(max(0.0, at - age))):
        if run.now <= 0.0:
            return Origin(v, 0.0, [])
        age, same_since = age * FURTHER, run.now
    different_at = run.now
    # Bisect the interval in which the value changed, as long as there is a snapshot within it.
    while (
        same_since - different_at > SHORT_S
        and (run := start((different_at + same_since) / 2)).now > different_at
    ):
        if same(run):
            same_since = run.now
        else:
            different_at = run.now
    # Replay the remaining interval, and watch for the change.
    run = start(max(0.0, different_at - CAUSES_S))
    watch = ChangeWatch(run, [v], read, key)
    run.advance(same_since)
    watch.take_records()
    return latest(watch, run, v, key, (inf, NONE)) or Origin(v, same_since, [])


def latest(watch: ChangeWatch, run: Run, v: int, key: Any, until: tuple[float, int]) -> Origin | None:
    """Return the origin of node v's value under `key` before the (time, event) in `until`; None if no change was seen."""
    change = watch.latest(v, key, until)
    if change is None:
        return None
    if change.command is not None:
        return Origin(v, change.t, [], command=run.event(change.command)[1].title)
    # If a timer set the value because of an earlier message, report the chain that led to that message.
    decisive_event = watch.acted_on.get(change.event)
    event = change.event if decisive_event is None else decisive_event
    return Origin(v, change.t, *watch.causes(event, v), on_timer=decisive_event is not None)


# --- functions that read the values of a node


def facts(layer: Layer) -> Read:
    """Return a function that reads a node's facts in this layer, such as its parent, by label."""

    def read(simulation: Simulation, v: int) -> Shown:
        """Return node v's displayed values in the layer by label, or {} if the node has not joined yet."""
        if v >= simulation.sim.n:
            return {}
        return {label: value for label, value, _ in views.facts(simulation, layer, v)}

    return read


def entries(layer: Layer, channel: int, now: float) -> Read:
    """Return a function that reads a node's routing table, without the counts and candidate positions that decide nothing.

    Ages are computed for the fixed time `now`, so an age changes only when its entry is renewed.
    """

    def read(simulation: Simulation, v: int) -> Shown:
        """Return the cells that affect routing in each row of node v's table, by row key; {} without a table or node."""
        if layer.table is None or v >= simulation.sim.n:
            return {}
        table = layer.table(simulation.state(), v, channel, now)
        kinds = [kind for _, kind in table["columns"]]
        # Of the columns with ring positions, only the first affects routing.
        affects_routing = [
            kind != "count" and (kind != "position" or "position" not in kinds[:i])
            for i, kind in enumerate(kinds)
        ]
        return {entry: tuple(compress(cells, affects_routing)) for entry, _, cells in table["rows"]}

    return read


# --- in words


def in_words(origin: Origin, names: Sequence[str]) -> str:
    """Describe the cause of a value, as the rest of a sentence that begins "At 58.2 s", unless it is the initial value."""
    beginning, names = origin.beginning, in_sentences(names)
    if origin.command:
        return f"the command “{origin.command}” set this."
    if not origin.messages and beginning is None:
        return "a movement set this." if origin.t > 0.0 else "It has been so since the start."
    text, verb = f"{names[origin.node]} set this itself", ""
    if origin.messages:
        # The messages are listed latest first: `last` reached this node, and `first` began the chain.
        last, first = origin.messages[0], origin.messages[-1]
        sender = names[last.sender]
        text += f", because of {last.name} from {sender}"
        if not origin.on_timer:
            text = f"this was set by {last.name} from {sender}"
        if first is not last:
            text += f". {capitalised(names[first.sender])} had begun it"
        else:
            verb = "sent "
    if beginning is None:
        return f"{text}."
    if beginning.request:
        return f"{text}, {verb}when asked to {beginning.request}."
    return f"{text}, {verb}on a timer that runs every {beginning.every_s:g} s."
