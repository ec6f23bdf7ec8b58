"""Records the evidence for the causes of missed deliveries. It only reads the simulation, so no digest depends on it.

A moment is taken before each publication. Frames may travel for long, on a slow radio or after they have waited, so a
further moment is taken before a copy is received if the latest moment is older than `GAP_S`.
"""

import marshal
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from itertools import accumulate, chain
from math import inf, nextafter
from operator import attrgetter
from typing import Any

from engine.core import survey
from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.trace import DEAD_LINK
from engine.core.witness import LOST_ON_THE_WAY, noted_sends, scope_fields
from engine.interpreted.simulator import Simulator
from engine.run.records.evidence import NEVER, Evidence, Frame, Moment, Outcome, Presence, Trail
from engine.run.records.structure import RING, Part, Structure
from engine.run.simulation.copies import ANYBODY, find_copies
from engine.run.simulation.simulation import Simulation

GAP_S = 0.2
"""The longest time for which a moment stands, before a slow radio stretches it."""


class Witness:
    """Writes the evidence of a simulation on the interpreted engine. `CompiledWitness` does so on the compiled engine."""

    def __init__(self, simulation: Simulation, evidence: Evidence) -> None:
        spec, time_scale = simulation.spec, simulation.radio.time_scale
        self.simulation, self.evidence, self.paths = simulation, evidence, survey.declared_parts(spec)
        self.has_tree = "parent" in self.paths
        self.has_ring = self.paths.keys() >= {*RING}
        self.is_judged = spec.layers[-1].judge is not None
        # Without a tree or a judge, the links at the publication are all that the causes depend on.
        has_state = spec.nodes.declares_state and (self.is_judged or self.has_tree)
        self.gap_s = GAP_S * time_scale if has_state else inf
        self._settle_s = spec.promised.settle_s * time_scale if spec.stabilises else NEVER
        self._holds_copies = spec.holds_only_to_send or not spec.overlays.keys().isdisjoint(
            ("queue", "store")
        )
        self.kinds = simulation.deliveries.kinds  # of the messages that carry publications
        self.scopes = {k: scope_fields(spec.messages[k]) for k in self.kinds}
        self.with_routers = {k for k in self.kinds if spec.messages[k].with_routers}
        self._surveyed = b"", b""  # the links and the fields of the latest survey, to notice changes
        self._links: tuple[list[int], list[tuple[int, int, int, int]]] = [], []
        self._looked_s = -inf

    def start(self) -> None:
        """Ask the engine for its frames."""
        self.simulation.readable().witness = self

    def collect(self) -> None:
        """Bring the trails up to date, and discard those of the publications that nobody misses."""
        self.evidence.close_complete(self.simulation.deliveries.all)

    def is_full(self, number: int) -> bool:
        """Return whether the evidence must be settled before this publication is made.

        That depends only on the scenario, so that no cause depends on the engine, or on when the run was read.
        """
        batch = max(8, min(64, 4096 // self.simulation.sim.n))
        return number % batch == 0

    # --- frames

    def _has_room(self, frames: list[Frame]) -> bool:
        return len(frames) < noted_sends(self.simulation.sim.n)

    def sent(self, seq: int, v: int, to: int, kind: int, m: Any) -> None:
        if (names := self.scopes.get(kind)) is None:
            return
        evidence, now = self.evidence, self.simulation.sim.now
        values = [getattr(m, name) for name in names if seq != NONE]
        scope = values[0] if values and isinstance(values[0], tuple) else values
        if kind in self.with_routers:
            scope = [target // self.simulation.sim.n for target in scope]
        outcomes: list[Outcome] = [(now, to, DEAD_LINK)] if seq == NONE else []
        frame: Frame = seq, now, v, to, kind, scope, outcomes
        for number in publications_in(m):
            if (trail := evidence.trails.get(number)) and self._has_room(trail.frames):
                trail.frames.append(frame)
                evidence.outcomes[seq] = outcomes, trail.frames

    def received(self, seq: int, kind: int, receivers: list[tuple[int, int]]) -> None:
        evidence, now = self.evidence, self.simulation.sim.now
        if (known := evidence.outcomes.get(seq)) and self._has_room(known[1]):
            known[0].extend([(now, w, NONE) for w, _ in receivers])
        if receivers and kind in self.scopes and now > self.next_moment_s:
            self.take_moment()

    def dropped(self, seq: int, kind: int, w: int, reason: int) -> None:
        if known := self.evidence.outcomes.get(seq):
            if self._has_room(known[1]):
                known[0].append((self.simulation.sim.now, w, reason))
        elif reason in LOST_ON_THE_WAY and self.simulation.spec.messages[kind].shape == "subscription":
            self.lose_subscription(self.simulation.sim.now)

    def listening(self, change: Callable[[Simulator], object], sim: Simulator) -> None:
        """Apply a change to an interpreted copy of the engine, and hear of the frames that it drops."""
        self.collect()
        sim.witness = self
        change(sim)

    def lose_subscription(self, t: float) -> None:
        """Note that a message about subscriptions was lost at time t, so no earlier subscription counts as spreading."""
        self.evidence.calm_s = max(self.evidence.calm_s, nextafter(t, inf))

    # --- commands

    def publishing(self, number: int) -> None:
        """Begin the trail of the publication that a command makes now."""
        self.take_moment(number)

    def fault(self) -> None:
        """Note that a command has disturbed the network."""
        self.evidence.faulty_until_s = min(self.simulation.sim.now + self._settle_s, NEVER)

    @contextmanager
    def moving(self) -> Iterator[None]:
        """Note that nodes move within the block. A link that breaks only until the next moment must count as a change."""
        evidence, network = self.evidence, self.simulation.network
        clients = list(network.home), set(network.out_of_range)
        yield
        if self.is_judged and any(states[-1].t >= evidence.calm_s for states in evidence.presence.values()):
            self._look(judge=False)
            if clients != (list(network.home), network.out_of_range):
                evidence.calm_s = max(evidence.calm_s, self.simulation.sim.now)

    def subscribing(self, v: int, topic: int, on: bool) -> None:
        """Note that node v is about to subscribe or unsubscribe."""
        evidence, now = self.evidence, self.simulation.sim.now
        # What has happened so far must not count as a disturbance of this subscription.
        if self.is_judged and self._looked_s < now:
            self._looked_s = now
            self._look(judge=now < evidence.faulty_until_s)
        subscriptions = dict(self._latest(v).subscriptions)
        if on:
            subscriptions.setdefault(topic, now)
        else:
            subscriptions.pop(topic, None)
            self._note_held(v)
        self._note_presence(v, self._latest(v).is_alive, list(subscriptions.items()))

    @contextmanager
    def switching(self, v: int) -> Iterator[None]:
        """Note that node v fails or restarts within the block, and which copies are lost with it."""
        simulation = self.simulation
        before = self._note_held(v) if simulation.sim.alive[v] else {}
        yield
        self._note_presence(v, simulation.sim.alive[v], self._latest(v).subscriptions)
        after = self._copies() if before else {}
        for number, addressees in before.items():
            lost = sorted(addressees - after.get(number, set()))
            self.evidence.trails[number].crashed += [(simulation.sim.now, s) for s in lost]

    def _copies(self) -> dict[int, set[int]]:
        """Return whom the copies of the open publications are for, if the protocol's nodes can hold copies."""
        trails = self.evidence.trails
        found = find_copies(self.simulation) if self._holds_copies and trails else {}
        return {number: x.travelling | x.kept for number, x in found.items() if number in trails}

    def _note_held(self, v: int) -> dict[int, set[int]]:
        """Note the publications that wait for subscriber v, which is leaving. Return `_copies`."""
        copies, store = self._copies(), self.simulation.spec.overlays.get("store")
        is_shared = store is not None and "kept_for" not in store
        for number, addressees in copies.items():
            if v in addressees or (is_shared and ANYBODY in addressees):
                self.evidence.trails[number].held.append((self.simulation.sim.now, v))
        return copies

    def _latest(self, v: int) -> Presence:
        return self.evidence.presence.get(v, [Presence(0, 0.0, True, [])])[-1]

    def _note_presence(self, v: int, is_alive: bool, subscriptions: Sequence[tuple[int, float]]) -> None:
        state = Presence(
            len(self.simulation.deliveries.all), self.simulation.sim.now, is_alive, subscriptions
        )
        states = self.evidence.presence.setdefault(v, [])
        if states and (states[-1][:2] == state[:2] or not self.evidence.trails):
            states.pop()
        states.append(state)

    # --- moments

    @property
    def next_moment_s(self) -> float:
        """The time after which the reception of a copy needs a new moment."""
        return self.evidence.moments[-1].t + self.gap_s if self.evidence.moments else inf

    def take_moment(self, number: int = 0) -> None:
        """Record the network as it is now. With a number, that publication is about to be made."""
        evidence, now = self.evidence, self.simulation.sim.now
        structure, wrong = self._look(judge=self.is_judged)
        moment = Moment(now, structure, wrong, NEVER if now < evidence.faulty_until_s else evidence.calm_s)
        evidence.moments.append(moment)
        if number:
            evidence.trails[number] = Trail(moment)

    def _look(self, *, judge: bool) -> tuple[Structure, frozenset[int]]:
        """Return the present structure, and with `judge` the nodes that have wrong variables."""
        evidence, now = self.evidence, self.simulation.sim.now
        known = evidence.structure.parts if evidence.structure else {}
        changed, wrong = self._read(known, judge=judge)
        if changed or evidence.structure is None:
            evidence.structure = Structure({**known, **changed}, evidence.structure)
        if changed or (judge and not wrong):
            evidence.calm_s = max(evidence.calm_s, now)
        if judge and not wrong:
            evidence.faulty_until_s = 0.0
        return evidence.structure, wrong

    def wrong_nodes(self) -> frozenset[int]:
        """Judge the nodes now. The views still show the result of the latest sample."""
        legitimacy = self.simulation.legitimacy
        shown = legitimacy.bits
        self.simulation.judged()
        bits, legitimacy.bits = legitimacy.bits, shown
        return frozenset(v for v, layers in enumerate(bits) if layers)

    def _read(self, known: Mapping[str, Part], *, judge: bool) -> tuple[dict[str, Part], frozenset[int]]:
        """Return the parts of the present structure that differ from the `known` parts, and the nodes as for `_look`."""
        sim, wrong = self.simulation.readable(), self.wrong_nodes() if judge else frozenset[int]()
        fields = {part: attrgetter(path)(sim.st) for part, path in self.paths.items()}
        links, state = marshal.dumps((sim.peers, sim.receiver_nodes), 2), b""
        with suppress(ValueError):  # the rows about a node with very many neighbours are not plain lists
            state = marshal.dumps(fields, 2)
        if state and (links, state) == self._surveyed:
            return {}, wrong
        tables = {name: fields[name] for name in RING if self.has_ring}
        if links != self._surveyed[0]:
            rows = zip(sim.peers, map(set, sim.receiver_nodes), strict=True)
            tables |= {"peers": sim.peers, "works": [[w in near for w in row] for row, near in rows]}
            self._links = _flat_links(sim, tables["works"])
        self._surveyed, found = (links, state), [[0] * sim.n for _ in range(survey.ROWS)]
        for step, names in survey.steps(fields):
            step(*self._links, found, *(fields[name] for name in names))
        tables["survey"] = found[: survey.RESULTS]
        changed = {name: x for name, x in tables.items() if name not in known or x != known[name].rows}
        return {name: Part(partial(marshal.loads, marshal.dumps(x))) for name, x in changed.items()}, wrong


def _flat_links(sim: Simulator, works: list[list[bool]]) -> tuple[list[int], list[tuple[int, int, int, int]]]:
    """Return `offset` and `link` for `engine.core.survey`."""
    offset = list(accumulate(map(len, sim.peers), initial=0))
    rows = zip(chain(*sim.peers), chain(*sim.reverse_slots), chain(*works), strict=True)
    return offset, [(w, offset[w] + i, i, is_working) for w, i, is_working in rows]
