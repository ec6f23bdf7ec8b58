"""A simulation on the compiled engine. Commands act on it as on any other; readers get an interpreted copy, `view`."""

from collections.abc import Callable
from itertools import pairwise
from math import inf
from typing import Any

from engine.compiled import convert
from engine.compiled.signals import hear
from engine.compiled.simulator import CompiledSimulator
from engine.compiled.state_view import StateView
from engine.core.simulator import Simulator
from engine.run.deliveries import DeliveryLog
from engine.run.simulation import Simulation, Trees


class CompiledSimulation(Simulation):
    """Arguments as for `Simulation`; `sample_s`: time between two counts of wrong variables. Raises OutsideSubset."""

    compiled = True

    def __init__(
        self, *args: Any, sample_s: float, compiling: Callable[[str], None] | None = None, **given: Any
    ) -> None:
        self._on_compile, self._given = compiling, given
        if (movement := given.get("movement")) is not None:
            movement.hear = hear
        super().__init__(*args, **given)
        self._counts_compiled = bool(self.legitimacy.layers) and self.sim.sample_layers(
            self.legitimacy.layers, sample_s
        )
        if self._counts_compiled:
            self.sim.legitimate_structure()  # compiles it now
        # With `by_use` the truth may change with every sample.
        self._samples_in_run = self._counts_compiled and not self.by_use
        self.sim.by_use = self.by_use
        self._view: Simulation | None = None
        # Where Python judges: the state as lists, the latest result, and the truth it was compared with.
        self._state, self._wrong = StateView(self.sim), tuple[int, ...]()
        self._judged_truth = self.legitimacy.truth

    def _simulator(self, *args: Any, **given: Any) -> Any:
        sim = CompiledSimulator(*args, **given)
        if self._on_compile is not None and sim.stack.cold:
            self._on_compile(sim.spec.title)
        sim.run(-1.0)  # compiles, or raises OutsideSubset
        return sim

    # --- playing

    def run(self, until: float, budget: int | None = None) -> bool:
        self._view = None
        self.sim.net.never_right[:] = 1
        done: bool = self.sim.run(until, budget, sample_until=until if self._samples_in_run else -inf)
        return done

    def next_sample(self, due: float) -> float:
        return inf if self._samples_in_run else due

    def taken(self) -> list[tuple[float, tuple[int, ...], list[int]]]:
        if not self._samples_in_run:
            return []
        found: list[tuple[float, tuple[int, ...], list[int]]] = self.sim.take_samples()
        if found:
            net = self.sim.net
            self.legitimacy.bits = net.bits.tolist()
            self.corrupted = {v for v in self.corrupted if net.never_right[v]}
        return found

    def judged(self) -> tuple[int, ...]:
        if self._counts_compiled:
            wrong: tuple[int, ...] = self.sim.count_wrong()
            self.legitimacy.bits = self.sim.net.bits.tolist()
            return wrong
        sim, counted = self.sim, self._counted()
        self._view = None
        if self._state.changed() or self.legitimacy.truth is not self._judged_truth:
            state = self._state.state()
            self._wrong = tuple(self.legitimacy.judge(state, sim.peers, counted, sim.alive))
            self._judged_truth = self.legitimacy.truth
        return self._wrong

    def _counted(self) -> list[list[bool]]:
        sim = self.sim
        if not self.by_use:
            works: list[list[bool]] = sim.works
            return works
        flat = (sim.judged_links() != 0).tolist()
        used = [flat[a:b] for a, b in pairwise(sim.links.offset.tolist())]
        if used != self._used:
            self._used = used
            self.legitimacy.network_changed()
        return used

    # --- commands

    def part(self) -> list[int]:
        return self.with_clients(self.sim.parts())

    def world_changed(self) -> None:
        super().world_changed()
        self.sim.structure_valid = False

    def expect(self, v: int, channel: int, data: str | None, number: int) -> None:
        super().expect(v, channel, data, number)
        self.sim.add_publication(number, v)

    def reshape(self, change: Callable[[Simulator], object]) -> None:
        sim = convert.to_interpreted(self.sim)
        change(sim)
        convert.from_interpreted(self.sim, sim)

    # --- looking

    def digest(self) -> str:
        found: str = self.sim.digest_hex()
        return found

    def overlay(self, name: str, part: str) -> list[Any] | None:
        column: Any = super().overlay(name, part)
        return None if column is None else column.lists()

    def trees(self) -> Trees:
        found = self.sim.judged_structure()
        return Trees(found.part.tolist(), found.root.tolist(), found.dist.tolist())

    def view(self) -> Simulation:
        if self._view is None:
            view = Simulation(self.spec, self.network, self.par, **self._given)
            view.sim = convert.to_interpreted(self.sim)
            view.base_loss, view.cut, view.topics = self.base_loss, set(self.cut), self.topics
            view.link_loss, view.bursts = dict(self.link_loss), dict(self.bursts)
            view.corrupted = set(self.corrupted)
            view.truth()
            view.legitimacy.bits = list(self.legitimacy.bits)
            view.deliveries = self.delivery_log()
            view.deliveries.frames = convert.publication_frames(self.sim)
            for p in view.deliveries.all:
                p.hops = {
                    v: hops - 1 for v, hops in enumerate(self.sim.net.received[p.number].tolist()) if hops
                }
            self._view = view
        return self._view

    def delivery_log(self, *, with_sends: bool = True) -> DeliveryLog:
        """The same as the interpreted engine collects from its records."""
        found = DeliveryLog(self.deliveries.kinds)
        for p in self.deliveries.all:
            entry = found.published(p.t, p.node, p.channel, p.data, p.expected, p.out_of_reach, p.number)
            if self.spec.counts_routed:
                entry.routed = self.sim.routed(p.number)
            entry.messages, entry.duplicates, last = self.sim.publication_totals(p.number)
            entry.last = last or p.t
        for number, v, t, hops in self.sim.first_deliveries():
            found.all[number - 1].delivered[v] = (t, hops)
        for number, t, v, w, m in self.sim.publication_sends() if with_sends else ():
            found.all[number - 1].sends.append((t, v, w, m))
        return found
