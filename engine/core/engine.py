"""Defines the interface of `engine.interpreted.simulator.Simulator` and `engine.compiled.simulator.CompiledSimulator`.

Equal calls give equal digests on both. Callers change the network only through the methods, between calls of `run`.
"""

from collections.abc import Mapping, Sequence
from typing import Any, Protocol

from engine.core.medium.medium import Medium
from engine.core.medium.meter import Meter
from engine.core.medium.reach import Reach, SlotChange
from engine.core.message_copy import MessageCopy
from engine.core.rng import Stream
from engine.core.steps import Played, Step
from engine.core.trace import Record

JITTER = 0.1
"""Each period of a timer is longer or shorter at random, by up to this share."""


class Engine(Protocol):
    """One network running one protocol stack. Nodes are indices; a slot is an index into a node's `peers`."""

    n: int
    st: Any  # `st.layer.field[v]`; each protocol declares its own type
    kinds: dict[type, int]  # the number of each message class
    peers: list[list[int]]  # per node: its radio neighbours
    alive: list[bool]
    works: list[list[bool]]  # per node and slot: whether the link out of it works
    trace: list[Record]  # whoever reads the records clears them
    played: Played  # by the latest call of `play`, also if a rule has raised an error
    observing: bool  # whether records are part of the digest

    @property
    def now(self) -> float:
        """The simulated time in seconds."""

    @property
    def seq(self) -> int:
        """The next sequence number."""

    @property
    def events(self) -> int:
        """The number of events that the engine has processed."""

    @property
    def events_before(self) -> int:
        """The value of `events` before the latest step, which is the target of a step back."""

    @property
    def counts(self) -> list[int]:
        """The messages that rules have sent, by kind, whether or not they went on the air, and however far they went."""

    @property
    def messages_by(self) -> list[int]:
        """The messages that each node has handed to its radio, one at every hop."""

    @property
    def by_kind(self) -> list[list[int]]:
        """Transmissions and bytes by kind of message, in the columns that `engine.core.medium.meter` names.

        Transmissions are the frames that went on the air, with retries and fragments, but no ACKs.
        """

    @property
    def sent_by(self) -> list[int]:
        """The same transmissions by node."""

    @property
    def dropped(self) -> list[int]:
        """The number of times that a receiver missed a message, by reason (see `engine.core.trace.REASONS`)."""

    @property
    def travel(self) -> list[list[int]]:
        """For each message kind: routed messages, hops between routers, and hops to or from clients (see `underlay`)."""

    @property
    def delayed(self) -> list[MessageCopy]:
        """The messages that commands have delayed, in order of arrival. `run` and `step` do not release them."""

    def meter(self) -> Meter:
        """Return a copy of each node's radio counters: the bytes sent and heard, and the radio's times."""

    def digest_hex(self) -> str:
        """The digest of everything so far, 16 hexadecimal digits."""

    # --- running

    def run(self, until: float, budget: int | None = None) -> bool:
        """Simulate all events up to and including time `until`. Return False if it stopped after about `budget` events."""

    def play(self, steps: Sequence[Step], until: float, budget: int | None = None) -> bool:
        """Like `run`, but take these steps on the way. The budget never interrupts the moment of a command.

        The engine may stop at the time of a step that is `LOOK` or `AHEAD`, without taking it, and returns True then. It
        must do so if a table is too small, or if a node is at the step's `depth_limit`.
        """

    def step(self) -> bool:
        """Simulate the next event. Return False if there is no event left."""

    def next_time(self) -> float | None:
        """Return the time of the next event, or None if no event is left."""

    def inject(self, v: int, m: Any, slot: int = ...) -> None:
        """Give node v a message now: from its application, or as if received at a slot."""

    def record(self, entry: Record) -> None:
        """Add a record to the trace and the digest."""

    # --- changes of the network

    def set_alive(self, v: int, alive: bool) -> None:
        """Switch node v on or off. Switching it off discards the timers that it has set with `net.after`."""

    def set_links(self, works: Mapping[tuple[int, int], bool]) -> None:
        """Set whether these links work, from one node to another."""

    def set_loss(self, share: float) -> None:
        """Set the probability that a receiver misses a frame, on all links."""

    def set_link_losses(self, losses: Mapping[tuple[int, int], float]) -> None:
        """Set the loss probability of each given (sender, receiver) pair. Pairs without a link are ignored."""

    def attach(self, v: int, router: int) -> None:
        """Attach client v to another router."""

    def set_out_of_range(self, v: int, is_out: bool) -> None:
        """Set whether client v is out of its router's range, where the link of `engine.core.underlay` loses every frame."""

    def update_signals(self, medium: Medium) -> None:
        """Use the signal strengths of a changed network."""

    def set_reach(self, reach: Reach) -> None:
        """Update which nodes are in reach of each other, and their signal strengths, after nodes have moved."""

    def change_slots(self, changes: Sequence[SlotChange]) -> None:
        """Assign slots to new neighbours and reset their state. Frames for the old neighbours move to the last slot."""

    # --- changes of nodes

    def clear_queue(self, v: int) -> None:
        """Drop the frames that node v has not sent yet."""

    def reset_node(self, v: int) -> None:
        """Reset node v to its state at power-on, except for its inputs."""

    def corrupt(self, stream: Stream, nodes: list[int], **which: Any) -> None:
        """Give variables of these nodes random values of their domain; `which` as for `engine.core.storage.corrupt`."""

    def set_parameter(self, name: str, value: int) -> None:
        """Change what rules read as `st.par.<name>`."""
