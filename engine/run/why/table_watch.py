"""Takes a snapshot of a node's routing table whenever the node handles a given publication."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from engine.core.declare import NONE, Message
from engine.run.run import Run


@dataclass(frozen=True)
class Entry:
    """An entry of a routing table. `place` is the ring position or neighbour that it belongs to; see `Layer.table`."""

    place: int
    cells: tuple[Any, ...]


@dataclass(frozen=True)
class Look:
    """A snapshot of a node's routing state after it handled the publication in this event.

    `message` is what the node handled: its application's request, or a message from another node. `wrong` has the keys of
    the entries that differed from the ground truth. `positions` are the node's ring positions, and `others` are those of
    the subscribers on its ring that missed the publication. `wants` says whether the node knew that it subscribes to the
    channel (None if unknown). `roots` has the root variable of the node and of each such subscriber, if there is a tree.
    """

    event: int
    t: float
    node: int
    message: Any
    entries: dict[int, Entry]
    wrong: frozenset[int]
    positions: list[int]
    length: int
    others: dict[int, list[int]] = field(default_factory=dict)
    wants: bool | None = None
    roots: dict[int, int] = field(default_factory=dict)


class TableWatch:
    """Collects table snapshots while the run advances, for the publication with this `number` and `channel`."""

    def __init__(self, run: Run, number: int, channel: int, missed: Iterable[int]) -> None:
        run.leave_compiled(judged=False)
        self.simulation, self.number, self.channel = run.simulation.interpreted(), number, channel
        self.missed = sorted(missed)
        self.looks: dict[tuple[int, int], Look] = {}
        """By the event and the node that handled the publication in it."""
        self.layer = next((layer for layer in run.protocol.layers if layer.table is not None), None)
        self.columns: tuple[tuple[str, str], ...] = ()
        if self.layer is not None:
            self._watch_rules()

    def _watch_rules(self) -> None:
        """Wrap the routing layer's handlers of all messages that carry a publication."""
        assert self.layer is not None
        sim, spec = self.simulation.sim, self.simulation.spec
        for kind, message in enumerate(spec.message_types):
            carries = "publication" in message.__annotations__
            if carries and (message in self.layer.on or message in self.layer.back):
                declared = next(m for m in spec.messages if m.type is message)
                sim.handlers[kind] = self._watched(sim.handlers[kind], declared)
                sim.fused[sim.handlers[kind]] = None

    def _watched(self, rule: Callable[..., None], message: Message) -> Callable[..., None]:
        """Wrap a rule so that it takes a snapshot after handling the publication, unless the node only relays it."""

        def handle(st: Any, net: Any, v: int, j: int, m: Any) -> None:
            """Handle message m at node v, and snapshot v's table if m is the watched publication and is meant for v."""
            rule(st, net, v, j, m)
            if m.publication == self.number and (not message.is_far or m.to in (v, NONE)):
                self._look(v, m)

        return handle

    def _rows(self, v: int) -> dict[int, Entry]:
        """Return the current entries of node v's routing table, by key."""
        simulation = self.simulation
        if self.layer is None or self.layer.table is None or self.channel >= len(simulation.topics.names):
            return {}
        table = self.layer.table(simulation.sim.st, v, self.channel, simulation.sim.now)
        self.columns = tuple(table["columns"])
        return {entry: Entry(place, tuple(cells)) for entry, place, cells in table["rows"]}

    def _look(self, v: int, m: Any) -> None:
        """Store a snapshot of node v's routing state after it has handled the message m."""
        assert self.layer is not None
        simulation, sim, entries = self.simulation, self.simulation.sim, self._rows(v)
        # Compare the entries with the ground truth, the correct values for the current network.
        simulation.truth()
        wrong = simulation.legitimacy.entries(sim.st, self.layer, v, self.channel, list(entries))
        roots, ring_lengths = simulation.overlay("tree", "root"), simulation.overlay("ring", "length")
        wants = simulation.overlay("subscriptions", "wants")
        # Ring positions are comparable only between nodes that have the same root.
        missed_on_same_ring = [w for w in self.missed if roots is not None and roots[w] == roots[v]]
        # `wants[v]` is a bit mask of the channels to which node v subscribes.
        self.looks[sim.cause, v] = Look(
            sim.cause,
            sim.now,
            v,
            m,
            entries,
            frozenset(entry for entry, is_wrong in zip(entries, wrong, strict=True) if is_wrong),
            self.positions(v),
            0 if ring_lengths is None else ring_lengths[v],
            {w: self.positions(w) for w in missed_on_same_ring},
            None if wants is None or simulation.spec.by_content else bool(wants[v] >> self.channel & 1),
            {} if roots is None else {w: roots[w] for w in (v, *self.missed)},
        )

    def positions(self, v: int) -> list[int]:
        """Return the ring positions that node v currently believes it has."""
        all_positions, sizes = (
            self.simulation.overlay("ring", "positions"),
            self.simulation.overlay("ring", "size"),
        )
        return [] if all_positions is None or sizes is None else list(all_positions[v][: sizes[v]])
