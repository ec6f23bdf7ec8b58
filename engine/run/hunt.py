"""The hunt for a hidden fault: whether it was found, and what the map must not show until then.

All of it follows from the document, so a link or a copy has the same hunt. The document also names the fault: this is a
game, not an exam.
"""

from dataclasses import dataclass, field
from typing import Literal
from weakref import WeakKeyDictionary

from engine.commands.plant import Guess, Plant
from engine.run import views
from engine.run.run import Run
from engine.scenario.scenario import Scenario

VISIBLE = views.ALIVE | views.SUBSCRIBER | views.ROOT | views.PUBLISHER
"""The flags of a node without the verdicts of the judges."""


@dataclass
class Hunt:
    """A hidden fault, and the guesses up to the right one."""

    plant: Plant
    guesses: list[tuple[str, ...]] = field(default_factory=list)
    state: Literal["open", "found", "given up"] = "open"

    def guess(self, where: tuple[str, ...]) -> None:
        """Judge a guess; the ends of a link may come in any order."""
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

    def hide(self, run: Run, flags: list[int], links: bytes) -> tuple[list[int], bytes]:
        """Node flags and link bytes of a moment, without the fault and the verdicts. What nodes believe remains."""
        if self.state != "open" or run.now < self.plant.t:
            return flags, links
        network, cut = run.network, run.simulation.cut
        where = tuple(network.index(node) for node in self.plant.where if node in network)
        flags, shown = [bits & VISIBLE for bits in flags], bytearray(links)
        if self.plant.fault == "silent-node":
            for v in set(where) - network.removed_nodes:
                flags[v] |= views.ALIVE | views.ROOT * views.believes_root(run.simulation, v)

        def works(v: int, w: int) -> bool:
            return (v, w) == where or (v, w) not in cut

        for k, (a, b) in enumerate(network.links):
            if (a in where or b in where) and flags[a] & flags[b] & views.ALIVE:
                shown[k] |= works(a, b) | works(b, a) << 1
        return flags, bytes(shown)


def hunt_of(run: Run) -> Hunt | None:
    """The hunt for the latest hidden fault; None: no fault has been hidden so far."""
    hunt = None
    for event in _moves(run):
        if event.t > run.now:
            break
        if event.do == "plant":
            hunt = Hunt(event)
        elif hunt is not None and hunt.state == "open":
            hunt.guess(event.where)
    return hunt


_searched: WeakKeyDictionary[Run, tuple[Scenario, list[Plant | Guess]]] = WeakKeyDictionary()


def _moves(run: Run) -> list[Plant | Guess]:
    """Hidden faults and guesses by time. Every frame asks, so a document is searched only once."""
    if run not in _searched or _searched[run][0] is not run.scenario:
        moves = (event for event in run.scenario.events if event.do in ("plant", "guess"))
        _searched[run] = run.scenario, sorted(moves, key=lambda event: event.t)
    return _searched[run][1]
