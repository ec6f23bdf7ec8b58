"""Reports what the rules did in the latest step of a run: their lines, values, messages and changes of state.

The run itself is never traced. A copy is replayed to the events in question, and only their rules are traced, always on
the interpreted engine. The report contains only calls of rules, which the nodes themselves know about, so that no lost
message or failed node reveals a hidden fault.
"""

from collections.abc import Callable
from dataclasses import dataclass
from math import inf, nextafter
from types import FrameType
from typing import Any, NamedTuple

from engine.core.author_code.nodes import Call
from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.run.code import words
from engine.run.code.attributes import ObjectState
from engine.run.code.files import Files, Place, code_place
from engine.run.code.lines import recorded, unfused, whole_statements
from engine.run.code.outputs import Output, watch_outputs
from engine.run.code.tables import changed_first, tables
from engine.run.code.types import Cause, MessageValue, RuleCall, StepTrace
from engine.run.code.values import LineValues
from engine.run.code.variables import NodeState
from engine.run.run import Progress, Run

MOST_EVENTS = 300_000
"""The largest number of engine events that a replay simulates."""
MOST_CALLS, MOST_LISTED = 64, 32
"""The largest number of rule calls in a report, and of outputs or changes that are listed for one call."""


@dataclass(frozen=True)
class Step:
    """The events at time t between `begin` and `end`. Without `begin`, the step starts with the first event at time t."""

    t: float
    begin: Progress | None
    end: Progress

    @classmethod
    def latest(cls, run: Run) -> Step:
        """Return the run's latest single step or command. If the run advanced otherwise, return all events at its time."""
        return cls(run.now, run.before_step, run.progress)

    def untraced(self) -> StepTrace:
        """Return the report for this step with empty lists of commands and calls."""
        return {"t": self.t, "events": self.end.events, "commands": [], "calls": [], "more_calls": 0}


def trace_step(start: Callable[[float], Run], step: Step, files: Files) -> StepTrace:
    """Replay a step, and return its commands and rule calls as JSON data. Raises ScenarioError.

    `start` returns a copy of the run at or before a time.
    """
    run = _before(start, step)
    begin = step.begin or run.progress
    _step_to(run, step.t, begin.events)
    # From here on, each call of a rule is recorded. `unfused` gives each receiver of a broadcast its own call.
    calls = _Calls(run, files, begin.events)
    with unfused(calls.sim):
        _step_to(run, step.t, step.end.events)
        if run.progress != step.end:
            run.advance(step.t)  # commands run after all other events of the same time
    commands = (run.event(index)[1].do for index in run.applied[begin.commands : step.end.commands])
    return {
        **step.untraced(),
        "commands": list(dict.fromkeys(commands)),
        "calls": calls.found,
        "more_calls": calls.more,
    }


def trace_failure(start: Callable[[float], Run], step: Step, files: Files) -> StepTrace | None:
    """Trace the rule call whose error stopped the run. Return None if the replay does not fail. Raises ScenarioError."""
    run = _before(start, step)
    # A first replay finds the event that raises, so that a second replay needs to trace only that event.
    if (events_before_error := _events_before_error(run, step.t)) is None:
        return None
    run = _before(start, step)
    _step_to(run, step.t, events_before_error)
    calls = _Calls(run, files, events_before_error)
    with unfused(calls.sim):
        _events_before_error(run, step.t)
    return {**step.untraced(), "calls": calls.found[-1:]} if calls.has_failed else None


def _before(start: Callable[[float], Run], step: Step) -> Run:
    """Return a copy of the run on the interpreted engine, just before the time of a step. Raises ScenarioError."""
    before = nextafter(step.t, -inf)
    run = start(before)
    if step.end.events - run.events > MOST_EVENTS:
        problem = "the run would have to be replayed for too long"
        raise ScenarioError("step", step.t, "a smaller network, or an earlier moment", problem)
    if run.now < before:
        run.advance(before)
    run.leave_compiled(judged=False)
    return run


def _events_before_error(run: Run, t: float) -> int | None:
    """Step through time t, and return the number of events before the step that raises; None: no step does."""
    while run.now <= t:
        events = run.events
        try:
            if not run.step_event():
                break
        except ScenarioError:
            return events
    return None


def _step_to(run: Run, t: float, events: int) -> None:
    """Step the run until it has simulated `events` events in total, or no event is left up to time t."""
    while (
        run.events < events and (next_time := run.simulation.sim.next_time()) is not None and next_time <= t
    ):
        run.step_event()


class _Trigger(NamedTuple):
    """What made a node call a rule, and the node's neighbours at that moment. `RuleCall` describes the fields."""

    cause: Cause
    neighbours: list[str]
    sender: str | None = None
    slot: int | None = None
    message: MessageValue | None = None


class _Calls:
    """Wraps the rules of a run, and records each call in `found` once the run has simulated `since` events."""

    def __init__(self, run: Run, files: Files, since: int) -> None:
        """Wrap each timer rule and message handler of the run, with the cause under which its calls are reported."""
        self.found: list[RuleCall] = []
        self.more = 0
        self.has_failed = False
        self.simulation = run.simulation.interpreted()
        self.sim = sim = self.simulation.sim
        self._files, self._since = files, since
        self._outputs: list[Output] = []
        # A message between a client and its router has no neighbour slot that identifies its sender.
        self._access_senders = {seq: v for _, seq, v, j, _, _ in sim.frames_in_flight if j < NONE}
        self._access_senders |= {copy.seq: copy.sender for copy in sim.delayed if copy.is_access}
        watch_outputs(sim, files, self._note)
        spec = run.protocol
        sim.timers[:] = [
            self._watched(*pair, "timer") for pair in zip(sim.timers, spec.timer_rules, strict=True)
        ]
        # A message type may also stand for a command, a node's start or a timer, and not for a received message.
        causes: dict[type, Cause] = {m.type: "command" for m in spec.requests}
        causes |= {type(spec.nodes.at_start): "start", type(spec.nodes.at_corruption): "command"}
        causes[spec.nodes.timer_type] = "timer"
        self._for_object = {m for layer in spec.layers if not layer.nodes.sees_slots for m in layer.on}
        for kind, message in enumerate(spec.message_types):
            # The kinds after the declared messages are those of messages that are returned to their sender.
            cause: Cause = "returned" if kind >= len(spec.messages) else causes.get(message, "message")
            sim.handlers[kind] = self._watched(sim.handlers[kind], spec.handler(kind), cause)
            sim.fused[sim.handlers[kind]] = None

    def _call_of(self, v: int, m: Any) -> Call | None:
        """Return the call that timer message m triggers at node v, or None unless m belongs to a pending timer."""
        nodes = self.sim.spec.nodes
        return nodes.timers(self.sim.st, v).get(m) if type(m) is nodes.timer_type else None

    def _note(self, output: Output) -> None:
        """Record a call to `net`. A timer is looked up at once, because the same rule may cancel it."""
        if len(self._outputs) < MOST_LISTED and (call := self._call_of(output.sender, output.message)):
            output = output._replace(how="timer", message=call)
        self._outputs.append(output)

    def _watched(self, handler: Callable[..., None], rule: object, cause: Cause) -> Callable[..., None]:
        """Wrap a handler so that each call is traced and appended to `found`. `cause` says what triggers the handler."""

        def handle(st: Any, net: Any, v: int, *received: Any) -> None:
            """Call the handler at node v, and record its message, executed lines, values and effects, even if it raises.

            `received` is (neighbour slot, message) for a message handler, and empty for a periodic timer.
            """
            self._outputs.clear()
            m = received[-1] if received else None
            timer = self._call_of(v, m)
            is_cancelled = cause == "timer" and m is not None and timer is None
            # Earlier events and cancelled timers are not reported. Calls beyond MOST_CALLS are only counted.
            is_reportable = self.sim.events >= self._since and not is_cancelled
            if not is_reportable or len(self.found) >= MOST_CALLS:
                self.more += is_reportable
                handler(st, net, v, *received)
                return
            trigger = _Trigger(cause, [self.simulation.network.ids[w] for w in self.sim.peers[v]])
            if received:
                trigger = self._received(v, trigger, received[0], timer or m)
            # A protocol that is written as a class does not see neighbour slots.
            if type(m) in self._for_object:
                trigger = trigger._replace(slot=None, neighbours=[])
            snapshots = NodeState(self.sim, v), ObjectState(self.simulation, v)
            entered: list[Place | None] = []
            values = LineValues(self.simulation, self._files, v, rule)

            def enter(frame: FrameType) -> None:
                """Remember the source line at which the call first enters one of the protocol's files."""
                entered.append(self._files.place_of_frame(frame))

            # This flag stays set if the handler raises.
            self.has_failed = True
            try:
                with recorded(self._files.of_frame, enter, values.trace) as lines:
                    handler(st, net, v, *received)
                self.has_failed = False
            finally:
                place = self._files.place_of_rule(rule) if lines else None
                if lines and self._for_object:  # Ringcast's own rules call the hooks and timers of an object
                    place = place or entered[0]
                self.found.append(self._finished(v, m, trigger, place, lines, values, *snapshots))

        return handle

    def _received(self, v: int, trigger: _Trigger, j: int, m: Any) -> _Trigger:
        """Return the trigger with the cause, sender, neighbour slot and fields of the message m that node v handles.

        `j` is the sender's neighbour slot, and is negative if the message did not come through a slot.
        """
        sim = self.sim
        sender = sim.peers[v][j] if j >= 0 else self._access_senders.get(sim.cause, NONE)
        cause = "own-message" if sender == NONE and trigger.cause == "message" else trigger.cause
        message = words.message(self.simulation, v, m)
        return _Trigger(cause, trigger.neighbours, self._id(sender), j if j >= 0 else None, message)

    def _finished(
        self,
        v: int,
        m: Any,
        trigger: _Trigger,
        rule: Place | None,
        lines: dict[str, set[int]],
        values: LineValues,
        state: NodeState,
        own: ObjectState,
    ) -> RuleCall:
        """Return the finished call at node v as JSON data, with its executed lines, outputs, changed variables and tables.

        `m` is the handled message, and `lines` has the executed lines by file. `state` and `own` are snapshots from before
        the call: of the node's declared variables, and of the attributes of its object.
        """
        texts, outputs, changes = self._files.texts, self._outputs, list(state.changes())
        object_changes, object_tables = own.effects(m)
        for table in object_tables:
            table["files"] = self._files.of_layer(self.simulation.spec.layers[-1])
        all_changes = [
            words.change(self.simulation, v, change) for change in changes[:MOST_LISTED]
        ] + object_changes
        line_values, lines_without_values = values.as_plain()
        return {
            "node": self.simulation.network.ids[v],
            "cause": trigger.cause,
            "sender": trigger.sender,
            "message": trigger.message,
            "slot": trigger.slot,
            "neighbours": trigger.neighbours,
            "rule": code_place(rule),
            "values": line_values,
            "lines_without_values": lines_without_values,
            "lines": [
                {"file": file, "lines": whole_statements(texts[file], line_numbers)}
                for file, line_numbers in lines.items()
            ],
            "outputs": [
                {
                    "how": output.how,
                    "to": self._id(output.to),
                    "message": words.message(self.simulation, v, output.message),
                    "place": code_place(output.place),
                }
                for output in outputs[:MOST_LISTED]
            ],
            "more_outputs": len(outputs[MOST_LISTED:]),
            "changes": all_changes[:MOST_LISTED],
            "more_changes": max(0, len(changes) + len(object_changes) - MOST_LISTED),
            "tables": changed_first(object_tables + tables(self.simulation, v, changes, self._files)),
        }

    def _id(self, v: int) -> str | None:
        """Return the id of the node with index v, or None if there is no such node."""
        ids = self.simulation.network.ids
        return ids[v] if 0 <= v < len(ids) else None
