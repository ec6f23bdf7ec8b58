"""The interface of both engines: `engine.core.simulator.Simulator` and `engine.compiled.simulator.CompiledSimulator`.

Equal calls give equal digests on both. Callers change the network only through the methods, between calls of `run`.
"""

from collections.abc import Mapping, Sequence
from typing import Any, Protocol

from engine.core.medium import Medium
from engine.core.message_copy import MessageCopy
from engine.core.meter import Meter
from engine.core.reach import Reach, SlotChange
from engine.core.rng import Stream
from engine.core.trace import Record


class Engine(Protocol):
    """One network running one protocol stack. Nodes are indices; a slot is an index into a node's `peers`."""

    n: int
    st: Any  # `st.layer.field[v]`; each protocol declares its own type
    kinds: dict[type, int]  # the number of each message class
    peers: list[list[int]]  # per node: its radio neighbours
    alive: list[bool]
    works: list[list[bool]]  # per node and slot: whether the link out of it works
    trace: list[Record]  # whoever reads the records clears them
    observing: bool  # whether records are part of the digest

    @property
    def now(self) -> float:
        """Virtual seconds."""

    @property
    def seq(self) -> int:
        """The next sequence number."""

    @property
    def events(self) -> int:
        """Engine events played."""

    @property
    def events_before(self) -> int:
        """The same before the latest `step`, or what would have been that."""

    @property
    def counts(self) -> list[int]:
        """Messages sent, by kind; a broadcast counts once."""

    @property
    def sent_by(self) -> list[int]:
        """Messages sent, by node, one at every hop."""

    @property
    def dropped(self) -> list[int]:
        """Receivers that missed a message, by reason."""

    @property
    def travel(self) -> list[list[int]]:
        """What `engine.core.underlay` counts, by kind."""

    @property
    def delayed(self) -> list[MessageCopy]:
        """The messages that commands have delayed, in order of arrival. `run` and `step` do not release them."""

    def meter(self) -> Meter:
        """What the radio of each node has done so far; a copy."""

    def digest_hex(self) -> str:
        """The digest of everything so far, 16 hexadecimal digits."""

    # --- running

    def run(self, until: float, budget: int | None = None) -> bool:
        """Play all events up to and including time `until`; False if it stopped after about `budget` events."""

    def step(self) -> bool:
        """Play the next event; False if there is none left."""

    def next_time(self) -> float | None:
        """When the next event is due; None: there is none."""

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
        """The same from one node to another; those without a link are left out."""

    def attach(self, v: int, router: int) -> None:
        """Attach client v to another router."""

    def update_signals(self, medium: Medium) -> None:
        """Use the signal strengths of a changed network."""

    def set_reach(self, reach: Reach) -> None:
        """Nodes have moved: update who hears whom, and how loud."""

    def change_slots(self, changes: Sequence[SlotChange]) -> None:
        """Slots are for other neighbours now, of whom nothing is known. Frames for the old ones go to the last slot."""

    # --- changes of nodes

    def clear_queue(self, v: int) -> None:
        """Drop the frames that node v has not sent yet."""

    def reset_node(self, v: int) -> None:
        """Reset node v to its state at power-on, except for its inputs."""

    def corrupt(self, stream: Stream, nodes: list[int], **which: Any) -> None:
        """Give variables of these nodes random values of their domain; `which` as for `engine.core.storage.corrupt`."""

    def set_parameter(self, name: str, value: int) -> None:
        """Change what rules read as `st.par.<name>`."""
