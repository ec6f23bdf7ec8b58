"""Implements the hunt, a classroom game in which viewers guess the location of a hidden fault.

This module tracks the guesses, and masks whatever would reveal the fault on the map. The state of a hunt follows from the
scenario document, so a share link or a copy has the same hunt. The document also names the fault: this is a game, not an
exam.
"""

from dataclasses import dataclass, field
from typing import Literal
from weakref import WeakKeyDictionary

from engine.commands.plant import Guess, Plant
from engine.core.declare import NONE
from engine.networks.network import components
from engine.run import views
from engine.run.run import Run
from engine.scenario.scenario import Scenario

VISIBLE = views.ALIVE | views.SUBSCRIBER | views.ROOT | views.PUBLISHER
"""The flags of a node without the verdicts of the judges."""
BOTH_WAYS, ABSENT = 0b11, 0b10000
"""Bits of a link's byte."""


@dataclass
class Hunt:
    """A hidden fault, and the guesses up to the right one."""

    plant: Plant
    guesses: list[tuple[str, ...]] = field(default_factory=list)
    state: Literal["open", "found", "given up"] = "open"

    def guess(self, where: tuple[str, ...]) -> None:
        """Record a guess of a node or a link, whose ends may come in any order. An empty guess gives up."""
        if not where:
            self.state = "given up"
            return
        self.guesses.append(where)
        if set(where) == set(self.plant.where):
            self.state = "found"

    @property
    def is_close(self) -> bool:
        """Whether the latest guess has a node in common with the fault."""
        return bool(self.guesses) and not set(self.guesses[-1]).isdisjoint(self.plant.where)

    def mask(
        self, run: Run, columns: dict[str, list[int]], links: bytes, lists: list[list[int]]
    ) -> tuple[dict[str, list[int]], bytes, list[list[int]]]:
        """Return the data for drawing the network, altered so that it does not reveal the fault that viewers must find.

        The arguments and the result are the per-node values by name, a status byte for each link, and each node's list of
        ring positions or contacts (`views.lists`).
        """
        flags, links = self.hide(run, columns["flags"], links)
        columns = columns | {"flags": flags}
        # A failed node or link would also show in the partitions and in the lists. A wrong routing table would not.
        if self.is_hidden(run) and self.plant.fault != "wrong-table":
            where = set(self._nodes(run))
            columns["part"] = _rejoined(run, columns, links, where)
            lists = _with_remembered(run, flags, lists, where)
        return columns, links, lists

    def hide(self, run: Run, flags: list[int], links: bytes) -> tuple[list[int], bytes]:
        """Return the node flags and link status bytes without the hidden fault, and without the marks for wrong variables.

        What the nodes themselves believe, such as being the root or using a link, remains visible.
        """
        if not self.is_hidden(run):
            return flags, links
        network, cut, fault_nodes = run.network, run.simulation.cut, self._nodes(run)
        flags, shown = [bits & VISIBLE for bits in flags], bytearray(links)
        if self.plant.fault == "silent-node":
            # Show the failed node as alive, and as a root if its state says so.
            for v in set(fault_nodes) - network.removed_nodes:
                flags[v] |= views.ALIVE | views.ROOT * views.believes_root(run.simulation, v)

        def works(v: int, w: int) -> bool:
            """Return whether the direction from v to w is shown as working."""
            return (v, w) == fault_nodes or (v, w) not in cut

        # Show the links at the fault as working. Bits 0 and 1 of a link's byte stand for its two directions.
        for k, (a, b) in enumerate(network.links):
            if (a in fault_nodes or b in fault_nodes) and flags[a] & flags[b] & views.ALIVE:
                shown[k] |= works(a, b) | works(b, a) << 1
        return flags, bytes(shown)

    def is_hidden(self, run: Run) -> bool:
        """Return whether the fault has happened, and the viewers have neither found it nor given up."""
        return self.state == "open" and run.now >= self.plant.t

    def _nodes(self, run: Run) -> tuple[int, ...]:
        """Return the indices of the nodes at which the fault is hidden."""
        return tuple(run.network.index(node) for node in self.plant.where if node in run.network)


def _rejoined(run: Run, columns: dict[str, list[int]], links: bytes, where: set[int]) -> list[int]:
    """Return each node's partition number as it would be without the hidden fault at the nodes `where`.

    The real numbers would reveal a fault that splits the network. `columns` and `links` must already hide the fault.
    """
    part, flags = columns["part"], columns["flags"]
    home = columns.get("home", range(len(part)))
    live_nodes = {v for v, router in enumerate(home) if flags[v] & flags[router] & views.ALIVE}
    representative = {component: v for v, component in enumerate(part) if component != NONE}
    # Build a graph that keeps the real partitions: link each node to one node of its partition, or else to its router.
    pairs = [(v, representative.get(part[v], home[v])) for v in live_nodes]
    # Add the links at the fault that are shown as present and working in both directions.
    pairs += [
        (a, b)
        for (a, b), byte in zip(run.network.links, links, strict=False)
        if (a in where or b in where) and byte & (BOTH_WAYS | ABSENT) == BOTH_WAYS
    ]
    adjacency: list[list[int]] = [[] for _ in part]
    for a, b in pairs:
        if a in live_nodes and b in live_nodes:
            adjacency[a].append(b)
            adjacency[b].append(a)
    live_components = (nodes for nodes in components(len(part), adjacency) if nodes[0] in live_nodes)
    numbers = {v: k for k, nodes in enumerate(live_components) for v in nodes}
    return [numbers.get(v, NONE) for v in range(len(part))]


def _with_remembered(run: Run, flags: list[int], lists: list[list[int]], where: set[int]) -> list[list[int]]:
    """Return `views.lists` with the contacts or ring positions that a silent node held before it failed.

    Otherwise it would stand out as the only node without any.
    """
    simulation, rows = run.simulation, list(lists)
    declared = (simulation.overlay(name, "contacts") for name in simulation.spec.overlays)
    contacts = next((column for column in declared if column is not None), None)
    ring_positions, sizes = simulation.overlay("ring", "positions"), simulation.overlay("ring", "size")
    for v in where - run.network.removed_nodes:
        if not flags[v] & views.ALIVE:
            continue
        if contacts is not None:
            rows[v] = contacts[v][:]
        elif ring_positions is not None and sizes is not None:
            rows[v] = ring_positions[v][: sizes[v]]
    return rows


def hunt_of(run: Run) -> Hunt | None:
    """Return the hunt for the latest hidden fault, or None if no fault has been hidden so far."""
    hunt = None
    for index, event in _moves(run):
        if event.t > run.now:
            break
        if index in run.schedule.notes:  # the radio leaves out the link, so no fault is hidden
            continue
        if event.do == "plant":
            hunt = Hunt(event)
        elif hunt is not None and hunt.state == "open":
            hunt.guess(event.where)
    return hunt


_searched: WeakKeyDictionary[Run, tuple[Scenario, list[tuple[int, Plant | Guess]]]] = WeakKeyDictionary()


def _moves(run: Run) -> list[tuple[int, Plant | Guess]]:
    """Return the scenario's `plant` and `guess` events with their indices, by time.

    The result is cached, because every state frame needs it.
    """
    if run not in _searched or _searched[run][0] is not run.scenario:
        moves = [(k, e) for k, e in enumerate(run.scenario.events) if type(e) is Plant or type(e) is Guess]
        _searched[run] = run.scenario, sorted(moves, key=lambda move: move[1].t)
    return _searched[run][1]
