"""Finds the message that a node's timer acted on: without that message, the timer would have had a different result.

Many protocols store what their neighbours send, and evaluate it on a timer. A rule depends only on the state of its own
node. So the time since the timer last fired can be replayed for that node alone, with one message left out.
"""

from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any

from engine.core.declare import NONE
from engine.core.storage import columns
from engine.interpreted.port import Port
from engine.run.simulation.simulation import InterpretedSimulation


@dataclass
class Memory:
    """A node's state after a timer last fired, and the rule calls since then, as (event, net, rule, arguments)."""

    rows: list[Any]
    since: list[tuple[int, Silence, Callable[..., None], tuple[Any, ...]]] = field(default_factory=list)


class Silence:
    """A stand-in for `net` that sends nothing, and has a fixed time and a fixed random number.

    It keeps what node v can measure now, while it handles a message from slot j, because a replay comes later.
    """

    def __init__(self, simulation: InterpretedSimulation, now: float, v: int = 0, j: int = NONE) -> None:
        self._now, net = now, simulation.sim.net
        port = Port(simulation.sim)  # `net` may count or report its calls
        self._position, self._is_busy = port.position(v), port.channel_busy(v)
        self._sender, self._addressee = port.sender(v, j), port.addressee(v, j)
        self.channel_names = port.channel_names
        self.air_time_s, self.radio_slot_s = port.air_time_s, port.radio_slot_s
        self._snr_db = port.snr_db(v, self._sender)
        self.distance, self.sender, self.node_name, self.slot_of = (
            net.distance,
            net.sender,
            net.node_name,
            net.slot_of,
        )

    def now(self) -> float:
        return self._now

    def position(self, v: int) -> tuple[float, float]:
        return self._position

    def snr_db(self, v: int, w: int | None) -> float | None:
        return self._snr_db if w == self._sender else None

    def channel_busy(self, v: int) -> bool:
        return self._is_busy

    def addressee(self, v: int, j: int) -> int:
        return self._addressee

    def uniform(self, v: int) -> float:
        """Return a constant instead of a random number, so that a replay does not consume the run's random stream."""
        return 0.5

    def send(self, *_: Any) -> None:
        # Discard the output, so that replaying a rule does not affect the simulation.
        pass

    broadcast = unicast = after = deliver = count_routed = forward = repeat = add_to_counter = send
    note_hops = note_withheld = send


class Memories:
    """Records one node's state and rule calls, so that the time since each timer last fired can be replayed."""

    def __init__(self, simulation: InterpretedSimulation, v: int) -> None:
        self._simulation, self._v = simulation, v
        self._columns = [
            getattr(getattr(simulation.sim.st, key), f.name) for key, f in columns(simulation.spec)
        ]
        self._nodes = simulation.spec.nodes
        self._holds_objects = [
            f"{key}.{f.name}" in self._nodes.object_fields for key, f in columns(simulation.spec)
        ]
        self._by_timer: dict[Any, Memory] = {}

    def note(self, event: int, rule: Callable[..., None], *rest: Any) -> None:
        """Record that the node calls a rule with these arguments."""
        net = Silence(self._simulation, self._simulation.sim.now, self._v, *rest[:1])
        for memory in self._by_timer.values():
            memory.since.append((event, net, rule, rest))

    def timer_ran(self, rule: Callable[..., None]) -> None:
        """Save the node's state after this timer has fired, as the start of the timer's next replay."""
        self._by_timer[rule] = Memory(self._rows())

    def decisive(self, timer: Callable[..., None], read: Callable[[], Any]) -> int:
        """Return the event of the latest message that changed the outcome of the timer that has just fired, or NONE.

        The node's rule calls since the timer's previous firing are replayed, each time without one message, until the
        outcome differs. `read` returns the outcome from the node's state. The real state is restored afterwards.
        """
        memory, result, real_state = self._by_timer.get(timer), read(), self._rows()
        if memory is None:
            return NONE
        try:
            if self._again(memory, NONE, read) != result:
                return NONE  # the result depends on random numbers
            # Only the calls of message handlers have further arguments; those of timers have none.
            message_events = (event for event, _, _, arguments in reversed(memory.since) if arguments)
            return next(
                (event for event in message_events if self._again(memory, event, read) != result), NONE
            )
        finally:
            self._restore(real_state)

    def _again(self, memory: Memory, left_out: int, read: Callable[[], Any]) -> Any:
        """Replay the recorded rule calls without the event `left_out`, and return the result of `read` or the exception."""
        self._restore(deepcopy(memory.rows))
        try:
            for event, net, rule, rest in memory.since:
                if event != left_out:
                    self._nodes.scope.call(rule, self._simulation.sim.st, net, self._v, *rest)
        except Exception as error:  # a plug-in may rely on the event that was left out
            return error
        return read()

    def _rows(self) -> list[Any]:
        """Return a copy of all the node's variables."""
        pairs = zip(self._columns, self._holds_objects, strict=True)
        return [
            (self._nodes.saved if is_object else deepcopy)(column[self._v]) for column, is_object in pairs
        ]

    def _restore(self, rows: list[Any]) -> None:
        """Set the node's variables to a copy that `_rows` has returned."""
        sim = self._simulation.sim
        for column, is_object, row in zip(self._columns, self._holds_objects, rows, strict=True):
            column[self._v] = self._nodes.restored(row, sim.st, sim.net) if is_object else row
