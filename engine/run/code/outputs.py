"""Records the calls that rules make to `net`, such as sends and deliveries, with their source lines."""

import sys
from collections.abc import Callable
from itertools import islice
from traceback import walk_stack
from typing import Any, NamedTuple

from engine.core.declare import NONE
from engine.core.underlay import access_slot
from engine.interpreted.simulator import Simulator
from engine.run.code.files import Files, Place
from engine.run.code.types import How

NEAREST_CALLERS = 4
"""The number of stack frames that are searched for the protocol's line, since methods call `net` through Ringcast."""


class Delivery(NamedTuple):
    """The arguments of `net.deliver`."""

    channel: int
    publication: int


class Output(NamedTuple):
    """One call of the method `how` of `net`.

    `to` is the destination node or NONE. `seq` is the message's sequence number, or NONE if no message was scheduled.
    `place` is the source line of the call.
    """

    how: How
    to: int
    message: Any
    seq: int
    place: Place | None
    sender: int = NONE


class WatchedNet:
    """A proxy for an engine's `net` that reports each call to `on_output`. It does not change the run."""

    def __init__(self, sim: Simulator, files: Files, on_output: Callable[[Output], None]) -> None:
        self._sim, self._net, self._files, self._on_output = sim, sim.net, files, on_output

    def __getattr__(self, name: str) -> Any:
        return getattr(self._net, name)

    def _note(self, v: int, how: How, to: int, m: Any, seq: int) -> None:
        """Report to `on_output` that node v has called the method `how` of `net` with message m for the node `to`.

        `seq` is the engine's next sequence number before the call. If it has not advanced, no message was scheduled.
        """
        # Skip this method and the proxy method, and take the nearest caller that is in one of the protocol's files.
        callers = islice(walk_stack(sys._getframe(2)), NEAREST_CALLERS)
        place = next(filter(None, (self._files.place_of_frame(frame) for frame, _ in callers)), None)
        self._on_output(Output(how, to, m, seq if self._sim.seq > seq else NONE, place, v))

    def broadcast(self, v: int, m: Any) -> None:
        seq = self._sim.seq
        self._net.broadcast(v, m)
        self._note(v, "broadcast", NONE, m, seq)

    def unicast(self, v: int, j: int, m: Any) -> None:
        """Send m through neighbour slot j, and report the call. A slot below NONE links a client and its router."""
        seq = self._sim.seq
        self._net.unicast(v, j, m)
        to = self._sim.peers[v][j] if j >= 0 else access_slot(j)  # slot NONE makes it a broadcast
        self._note(v, "broadcast" if j == NONE else "unicast", to, m, seq)

    def send(self, v: int, m: Any) -> None:
        seq = self._sim.seq
        self._net.send(v, m)
        self._note(v, "send", m.to, m, seq)

    def forward(self, v: int, m: Any) -> None:
        seq = self._sim.seq
        self._net.forward(v, m)
        self._note(v, "forward", m.to, m, seq)

    def after(self, v: int, delay: float, m: Any) -> None:
        seq = self._sim.seq
        self._net.after(v, delay, m)
        self._note(v, "after", NONE, m, seq)

    def deliver(self, v: int, channel: int, publication: int) -> None:
        self._net.deliver(v, channel, publication)
        self._note(v, "deliver", NONE, Delivery(channel, publication), self._sim.seq)


def watch_outputs(sim: Simulator, files: Files, on_output: Callable[[Output], None]) -> None:
    """Replace the simulator's `net` with a proxy that reports each call to `on_output`."""
    watched: Any = WatchedNet(sim, files, on_output)
    sim.net = watched
