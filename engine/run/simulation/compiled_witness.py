"""Records the evidence for the causes of missed deliveries on the compiled engine."""

from collections.abc import Mapping
from functools import partial
from itertools import pairwise
from typing import Any

import numpy as np
from numpy.typing import NDArray

from engine.compiled import kernel
from engine.compiled.notes import Notes
from engine.core import survey
from engine.core.declare import NONE
from engine.core.trace import DEAD_LINK
from engine.run.records.evidence import Frame
from engine.run.records.structure import RING, Part
from engine.run.simulation.compiled_simulation import CompiledSimulation
from engine.run.simulation.witness import Witness


class CompiledWitness(Witness):
    """Keeps each moment as bytes, and the frames in the engine's arrays, until a miss needs them."""

    simulation: CompiledSimulation

    def start(self) -> None:
        sim = self.simulation.sim
        self._columns: object = None  # those that `_tables` belong to
        self._tables: dict[str, tuple[NDArray[Any], list[slice]]] = {}
        self._bytes: dict[str, bytes] = {}
        judges = self.is_judged and self.simulation.counts_compiled
        sim.notes = Notes(sim.stack, self._on_moment, self.next_moment_s, judges=judges)
        sim.watch(*sim.watching)

    def publishing(self, number: int) -> None:
        """Do nothing, because the engine pauses at each publication, which it may make before the run logs it."""

    def _on_moment(self, number: int) -> float:
        self.take_moment(number)
        return self.next_moment_s

    def collect(self) -> None:
        evidence, net = self.evidence, self.simulation.sim.net
        self.simulation.update_log(evidence.trails)
        super().collect()
        self._note_losses()
        trails, outcomes, lists = evidence.trails, evidence.outcomes, self.simulation.sim.stack.lists
        sizes = {kind: sum(name != lists[kind] for name in names) for kind, names in self.scopes.items()}
        # The notes are collected before a node is added, so the number of nodes is that at the time of their frames.
        divisors = dict.fromkeys(self.with_routers, self.simulation.sim.n)
        scope, divisor = list[int](), 1
        frames, ends = Notes.take(net, trails)
        for number, code, seq, t, v, other, a, b in frames:
            if code == kernel.TARGET:
                scope.append(a // divisor)
            elif seq == NONE:
                trails[number].frames.append((seq, t, v, other, code, [], [(t, other, DEAD_LINK)]))
            else:
                scope = [a // (divisor := divisors.get(code, 1)), b][: sizes[code]]
                frame: Frame = seq, t, v, other, code, scope, []
                trails[number].frames.append(frame)
                outcomes[seq] = frame[6], trails[number].frames
        for seq, found in ends:
            if seq in outcomes:
                outcomes[seq][0].extend(found)

    def _note_losses(self) -> None:
        if (t := self.simulation.sim.net.clock.item(kernel.LOST_SUBSCRIPTION_S)) >= 0:
            self.lose_subscription(t)

    def _read(self, known: Mapping[str, Part], *, judge: bool) -> tuple[dict[str, Part], frozenset[int]]:
        self._note_losses()
        simulation, sim = self.simulation, self.simulation.sim
        wrong = frozenset(sim.survey(judge=judge and simulation.counts_compiled))
        if judge and not simulation.counts_compiled:
            wrong = self.wrong_nodes()
        if self._columns is not sim.columns:  # the arrays are new, so their bytes cannot be compared
            self._columns, self._bytes, self._tables = sim.columns, {}, self._find_tables()
        np.equal(sim.net.link[:, kernel.L_WORKS], kernel.WORKS, out=self._tables["works"][0])
        changed = {}
        for name, (array, rows) in self._tables.items():
            if (data := array.tobytes()) != (old := self._bytes.get(name)):
                self._bytes[name], part = data, Part(partial(_decoded, data, array.dtype, rows))
                if old is not None or name not in known or part.rows != known[name].rows:
                    changed[name] = part
        return changed, wrong

    def _find_tables(self) -> dict[str, tuple[NDArray[Any], list[slice]]]:
        """Return the array of each part of the structure, and the slices of its rows if it has any."""
        sim, columns = self.simulation.sim, {column.path: column for column in self.simulation.sim.columns}
        found = sim.net.surveyed[: survey.RESULTS]
        tables = {
            "peers": (sim.links.near, sim.links.offset.tolist()),
            "works": (np.zeros(len(sim.links.near), np.bool), sim.links.offset.tolist()),
            "survey": (found, range(0, found.size + 1, sim.n)),
        }
        for name in RING if self.has_ring else ():
            column = columns[self.paths[name]]
            tables[name] = column.data, column.offsets[0].tolist() if column.offsets else []
        return {name: (array, [slice(*x) for x in pairwise(ends)]) for name, (array, ends) in tables.items()}


def _decoded(data: bytes, dtype: np.dtype[Any], rows: list[slice]) -> list[Any]:
    """Return the entries of an array with these bytes, divided into rows if there are any."""
    entries: list[Any] = np.frombuffer(data, dtype).tolist()
    return [entries[row] for row in rows] if rows else entries
