"""Records the evidence for the causes of missed deliveries on the compiled engine."""

from collections.abc import Mapping
from functools import partial
from typing import Any

import numpy as np

from engine.compiled import kernel
from engine.compiled.memory import Flat, Ragged
from engine.compiled.notes import Notes
from engine.core.declare import NONE
from engine.core.trace import DEAD_LINK
from engine.run.records.evidence import Frame
from engine.run.records.structure import Part
from engine.run.simulation.compiled_simulation import CompiledSimulation
from engine.run.simulation.witness import Witness


class CompiledWitness(Witness):
    """Keeps each moment as bytes, and the frames in the engine's arrays, until a miss needs them."""

    simulation: CompiledSimulation

    def start(self) -> None:
        sim = self.simulation.sim
        self._columns: object = None  # those that `_tables` belong to
        self._tables: dict[str, Flat] = {}
        self._bytes: dict[str, bytes] = {}
        sim.notes = Notes(sim.stack, self._on_moment, self.next_moment_s)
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
        trails, outcomes, sizes = evidence.trails, evidence.outcomes, self._scope_sizes
        scope: list[int] = []
        for number, code, seq, t, v, other, a, b in Notes.take(net, trails):
            if code == kernel.OUTCOME:
                if seq in outcomes:
                    outcomes[seq][0].append((t, v, other))
            elif code == kernel.TARGET:
                scope.append(a)
            elif seq == NONE:
                trails[number].frames.append((seq, t, v, other, code, [], [(t, other, DEAD_LINK)]))
            else:
                frame: Frame = seq, t, v, other, code, (scope := [a, b][: sizes[code]]), []
                trails[number].frames.append(frame)
                outcomes[seq] = frame[6], trails[number].frames

    @property
    def _scope_sizes(self) -> list[int]:
        """By kind of message, how many of the two values in a frame's note are in use."""
        places = self.simulation.sim.net.scopes[:, kernel.SCOPE_FIELDS : kernel.SCOPE_LIST]
        sizes: list[int] = (places != NONE).sum(axis=1).tolist()
        return sizes

    def _note_losses(self) -> None:
        if (t := self.simulation.sim.net.clock.item(kernel.LOST_SUBSCRIPTION_S)) >= 0:
            self.lose_subscription(t)

    def _wrong_nodes(self) -> frozenset[int]:
        simulation = self.simulation
        return (
            frozenset(simulation.sim.wrong_nodes()) if simulation.counts_compiled else super()._wrong_nodes()
        )

    def _changed_parts(self, known: Mapping[str, Part]) -> dict[str, Part]:
        self._note_losses()
        sim = self.simulation.sim
        if self._columns is not sim.columns:  # the arrays are new, so their bytes cannot be compared
            tables = {column.path: column.table() for column in sim.columns}
            self._tables = {part: tables[path] for part, path in self.paths.items()}
            self._tables["peers"] = Ragged(sim.links.near, sim.links.offset)
            self._tables["works"] = Ragged(np.zeros(len(sim.links.near), np.bool), sim.links.offset)
            self._columns, self._bytes = sim.columns, {}
        np.equal(sim.net.link[:, kernel.L_WORKS], kernel.WORKS, out=self._tables["works"].data)
        changed = {}
        for name, table in self._tables.items():
            if (data := table.data.tobytes()) != (old := self._bytes.get(name)):
                self._bytes[name], part = data, Part(partial(_decoded, table, data))
                if old is not None or name not in known or part.rows != known[name].rows:
                    changed[name] = part
        return changed


def _decoded(table: Flat, data: bytes) -> list[Any]:
    """Return the nested lists of a table when it held these bytes."""
    return type(table)(np.frombuffer(data, table.data.dtype), *table.offsets).lists()
