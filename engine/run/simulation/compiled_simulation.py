"""Implements the Simulation interface on the compiled engine."""

from collections.abc import Callable, Collection, Iterable, Sequence
from functools import partial
from itertools import pairwise
from math import inf
from typing import Any

import numpy as np

from engine.compiled import checkpoint, convert, kernel
from engine.compiled.lazy_rows import LazyRows, lazy
from engine.compiled.signals import hear
from engine.compiled.simulator import CompiledSimulator
from engine.compiled.state_view import StateView
from engine.core.declare import NONE, Layer
from engine.core.medium.medium import FRAME_DUE
from engine.core.steps import Step, Stretch
from engine.interpreted.simulator import Simulator
from engine.layers.good_links import GoodLinks
from engine.run.environment.environment import Model
from engine.run.records.deliveries import DeliveryLog, Publication
from engine.run.simulation.simulation import InterpretedSimulation, Simulation, Trees


class CompiledSimulation(Simulation):
    """A simulation on the compiled engine.

    `sample_s` is the time between two counts of wrong variables. Raises OutsideSubset if the protocol cannot be
    compiled.
    """

    compiled = True
    sim: CompiledSimulator

    def __init__(self, model: Model, sample_s: float, compiling: Callable[[str], None] | None = None) -> None:
        super().__init__(model, model.new_engine(CompiledSimulator))
        if compiling is not None and self.sim.stack.cold:
            compiling(model.spec.title)
        self.sim.run(-1.0)  # compiles, or raises OutsideSubset
        if model.movement is not None:
            model.movement.hear = hear
        self._overlays: dict[
            tuple[str, str], list[Any] | None
        ] = {}  # cached as lists until the state changes
        self.power_on()
        # The judges, which count the wrong variables of each layer, run in compiled code if they can be compiled too.
        self.counts_compiled = bool(self.legitimacy.layers) and self.sim.sample_layers(
            self.legitimacy.layers, sample_s
        )
        self.sim.by_use, self.sim.good = self.by_use, self.good
        if self.counts_compiled:
            self.sim.legitimate_structure()  # compiles it now
        self._logged_deliveries = self._logged_events = 0  # of the engine's own logs
        self._part, self._part_of = list[int](), (-1, -1)  # cached partitions, and their network version
        self._link_slots = np.zeros(0, np.int64)  # by link: its slot at the link's first node
        # For judges that run in Python: the state as lists, the latest result, and the truth it was compared with.
        self._state, self._wrong = StateView(self.sim), tuple[int, ...]()
        self._judged_truth = self.legitimacy.truth

    @property
    def takes_samples(self) -> bool:
        """Whether the compiled loop takes the samples itself, without returning to Python.

        It cannot if the ground truth depends on the links that the nodes choose, which may change with every sample.
        """
        return self.counts_compiled and not self.sim.follows_nodes

    # --- simulating

    def play(self, steps: Sequence[Step], until: float, budget: int | None = None) -> bool:
        """Simulate until time `until`, sampling in the compiled loop if possible. Return False if the budget ran out."""
        self._overlays.clear()
        # Samples clear this flag at the nodes that they find correct; `taken` then unmarks these nodes as corrupted.
        if self.corrupted:
            self.sim.net.never_right[:] = 1
        return self.sim.play(steps, until, budget, sample_until=until if self.takes_samples else -inf)

    def step(self) -> None:
        """Simulate the next event, and discard the cached overlays."""
        self._overlays.clear()
        super().step()

    def watch(self, kinds: list[bool] | None, nodes: Collection[int] | None) -> None:
        """Choose the message kinds and the nodes that the engine traces."""
        self.sim.watch(kinds, nodes)

    def taken(self) -> tuple[int, list[Stretch]] | None:
        """Return the number of regular samples so far and the compiled loop's samples since the last call, if any.

        Also update which layers are wrong at each node, and unmark the corrupted nodes that have been correct since.
        """
        net = self.sim.net
        if not net.k.item(kernel.SAMPLES):
            return None
        self.legitimacy.bits = net.bits.tolist()
        self.corrupted = {v for v in self.corrupted if net.never_right[v]}
        return net.k.item(kernel.TICKS), self.sim.take_samples()

    def judged(self) -> tuple[int, ...]:
        """Count the wrong variables of each layer now, with compiled judges if possible and in Python otherwise."""
        self.changes += self.sim.follows_nodes  # the links in use may have changed
        if self.counts_compiled:
            wrong = self.sim.count_wrong()
            self.legitimacy.bits = self.sim.net.bits.tolist()
            return wrong
        sim, counted_links = self.sim, self.counted_links()
        # Judging in Python is slow, so the previous result is reused while the state and the ground truth are unchanged.
        if self._state.changed() or self.legitimacy.truth is not self._judged_truth:
            state = self._state.state()
            self._wrong = tuple(self.legitimacy.judge(state, sim.peers, counted_links, sim.alive))
            self._judged_truth = self.legitimacy.truth
        self.legitimacy.show_latest()
        return self._wrong

    def links_in_use(self) -> list[list[int]]:
        """Return a flag for each node and neighbour slot that says whether the ground truth counts that link."""
        return self._by_node(self.sim.judged_links())

    def good_links(self, good: GoodLinks) -> list[list[int]]:
        return self._by_node(self.sim.good_links())

    def expect_links(self, good: GoodLinks | None) -> None:
        self.sim.good = good
        super().expect_links(good)

    def _by_node(self, flags: Any) -> list[list[int]]:
        """Split an array with an entry for each directed link into a list for each node."""
        flat = flags.tolist()
        return [flat[a:b] for a, b in pairwise(self.sim.links.offset.tolist())]

    # --- commands

    def part(self) -> list[int]:
        """Return each node's partition number, cached until the network changes."""
        if self._part_of != (self.changes, self.network.epoch):
            self._part, self._part_of = (
                self.with_clients(self.sim.parts()),
                (self.changes, self.network.epoch),
            )
        return self._part

    def world_changed(self) -> None:
        """Invalidate the ground truth, also the compiled engine's copy, because nodes or links have changed."""
        super().world_changed()
        self.sim.structure_valid = False

    def reshape(self, change: Callable[[Simulator], object]) -> None:
        """Apply `change` to an interpreted copy of the engine, and convert the result back."""
        self._overlays.clear()
        convert.reshape(self.sim, partial(self.witness.listening, change) if self.witness else change)

    # --- reading the state

    def overlay(self, name: str, part: str) -> list[Any] | None:
        """Return the state variable that the protocol exposes as `name`.`part`, such as a tree's parents, or None.

        The values are converted to Python lists by node, and cached until the simulation advances.
        """
        if (name, part) not in self._overlays:
            column: Any = super().overlay(name, part)
            self._overlays[name, part] = None if column is None else column.lists()
        return self._overlays[name, part]

    def state(self) -> Any:
        """Return a view of the state of all nodes that converts the engine's arrays to Python values on access."""
        return lazy(self.sim.st)._replace(par=self.par)

    def receivers(self, v: int) -> list[int]:
        """Return the nodes that node v's broadcasts reach over working links."""
        net = self.sim.net
        links = net.link[net.offset[v] : net.offset[v + 1]].tolist()
        return [link[kernel.L_NODE] for link in links if link[kernel.L_WORKS] == kernel.WORKS]

    def working_links(self) -> Iterable[tuple[int, int]]:
        links, works, alive = self.sim.links, self.sim.open_links(), self.sim.net.alive
        slots = np.flatnonzero(works & works[links.back])
        v, w = links.near[links.back[slots]], links.near[slots]
        kept = (v < w) & (alive[v] > 0) & (alive[w] > 0)
        return zip(v[kept].tolist(), w[kept].tolist(), strict=True)

    def wrong_at(self, v: int) -> dict[str, int]:
        """Count node v's wrong variables in each judged layer."""
        if not self.counts_compiled:
            return super().wrong_at(v)
        self.sim.count_wrong()
        counts = self.sim.net.wrong[:, v] * self.sim.alive[v]
        return dict(zip(self.legitimacy.layers, counts.tolist(), strict=True))

    def wrong_entries(self, layer: Layer, v: int, c: int, entries: Sequence[int]) -> list[bool]:
        """Return for each of these entries of node v's routing table whether it is wrong for channel c."""
        if not self.counts_compiled or layer.judge is None or layer.judge.entry is None:
            return super().wrong_entries(layer, v, c, entries)
        state, truth = self.state(), lazy(self.sim.truth)
        return [layer.judge.entry(state, truth, v, c, i) for i in entries]

    def trees(self) -> Trees:
        """Return each node's partition, root and depth according to the ground truth."""
        found = self.sim.legitimate_structure()
        return Trees(*(np.asarray(column).tolist() for column in (found.part, found.root, found.dist)))

    def link_states(self) -> bytes:
        """Return a status byte for each link; see `Simulation.link_bytes`."""
        if self.nodes_meet:
            return self.interpreted().link_states()
        sim, links = self.sim, self.sim.links
        if len(self._link_slots) != len(self.network.links):
            slots = [links.offset[a] + sim.peers[a].index(b) for a, b in self.network.links]
            self._link_slots = np.array(slots, np.int64)
        # For each link (a, b), these are the indices of a's slot for b and of b's slot for a in the engine's flat arrays.
        there, back = self._link_slots, links.back[self._link_slots]
        works = sim.open_links()
        # A protocol without a neighbourhood layer uses every working link.
        neighbour_flags: Any = super().overlay("neighbourhood", "up")
        up = works if neighbour_flags is None else neighbour_flags.data & 1
        both_alive = sim.net.alive[links.near[there]] & sim.net.alive[links.near[back]]
        # Bits 0 and 1: each direction works. Bits 2 and 3: each end uses the link.
        states = both_alive * (works[there] | works[back] << 1) | up[back] << 2 | up[there] << 3
        return bytes(states.astype(np.uint8))

    def update_log(self, numbers: Collection[int]) -> None:
        """Log the first deliveries since the last call, and update the times and messages of only these publications."""
        sim, published = self.sim, self.deliveries.all
        for number, v, hops, t in sim.first_deliveries(self._logged_deliveries):
            self.deliveries.note_first(published[number - 1], v, t, hops)
        self._logged_deliveries = int(sim.k[kernel.DELIVERIES])
        for p in (published[number - 1] for number in numbers):
            p.messages = sim.net.publication_counts.item(p.number, kernel.MESSAGES)
            p.last = sim.net.publication_t.item(p.number) or p.t

    def delivery_log(self) -> DeliveryLog:
        """Update the delivery log from the compiled engine's arrays, and return it."""
        sim, published = self.sim, self.deliveries.all
        # The totals can have changed only if events were simulated since the last call.
        if self._logged_events != sim.events:
            self._logged_events = sim.events
            for p, (totals, last) in zip(published, sim.publication_totals(len(published)), strict=False):
                p.messages, p.transmissions, p.duplicates = totals
                p.last = last or p.t
                if self.spec.counts_routed:
                    p.routed = sim.routed(p.number)
        self.update_log(())
        return self.deliveries

    def list_sends(self, publications: Sequence[Publication]) -> None:
        """Update the `sends` of these publications from the engine's log."""
        # A list is outdated if it is shorter than the count of messages, and than the limit on listed messages.
        outdated = {p.number: p for p in publications if len(p.sends) < min(p.messages, kernel.KEPT_SENDS)}
        for p in outdated.values():
            p.sends = []
        for number, t, sender, receiver, message in self.sim.publication_sends(list(outdated)):
            outdated[number].sends.append((t, sender, receiver, message))

    def receivers_of(self, publication: Publication) -> set[int]:
        """Return the nodes that have received the publication, whether or not they subscribe to it."""
        return set(np.flatnonzero(self.sim.net.received[publication.number]).tolist())

    def pending_messages(self, kinds: Collection[int]) -> list[Any]:
        """Return the messages of these kinds that are in flight, queued or delayed, decoded from the engine's arrays."""
        sim, wanted = self.sim, np.array(list(kinds), np.int64)
        net, counters = sim.net, sim.k
        # Frames in flight are in a ring buffer, and all other messages are in the table `local`.
        frames = net.frame[np.arange(counters[kernel.HEAD], counters[kernel.TAIL]) & (len(net.frame_t) - 1)]
        queued = (net.local[:, kernel.E_KIND, None] == wanted).any(1)  # also the frames of a shared medium
        # Leave out the free rows, and the messages that a node lost when it crashed.
        queued[net.free[: counters[kernel.FREE]] - counters[kernel.TIMERS]] = False
        discarded = (
            net.due[counters[kernel.TIMERS] :, kernel.D_SEQ] < net.crash_seq[net.local[:, kernel.E_NODE]]
        )
        queued[discarded & (net.local[:, kernel.E_SLOT] != FRAME_DUE)] = False
        frames = frames[(frames[:, kernel.F_KIND, None] == wanted).any(1)]
        # Reduce each row to (message kind, field values), and rebuild the message from it. A list field is left empty.
        rows = [(row[kernel.F_KIND], row[kernel.F_FIELDS :]) for row in frames.tolist()]
        rows += [(row[kernel.E_KIND], row[kernel.E_SIZE + 1 :]) for row in net.local[queued].tolist()]
        types, fields = self.spec.message_types, sim.stack.fields
        messages = [types[kind](*row[: len(fields[kind])], *[()] * sim.listed[kind]) for kind, row in rows]
        return messages + [copy.message for copy in sim.delayed if copy.kind in kinds]

    def entries_in_use(self, key: str, value: str) -> list[tuple[int, int]]:
        """Return the (value, key) pairs of two parallel state fields at working nodes, unless the key is NONE.

        `key` and `value` name the fields as `layer.field`.
        """
        keys, values = (next(c for c in self.sim.columns if c.path == path) for path in (key, value))
        alive = np.flatnonzero(self.sim.net.alive)
        # If both fields have the same layout, and keys that are not stored are NONE, only the stored entries matter.
        if keys.field.is_sparse == values.field.is_sparse and keys.field.kind.start == NONE:
            key_indices = value_indices = keys.stored(alive)[0]
        else:
            key_indices, value_indices = keys.entries(alive)[0], values.entries(alive)[0]
        used = keys.data[key_indices] != NONE
        return list(
            zip(values.data[value_indices[used]].tolist(), keys.data[key_indices[used]].tolist(), strict=True)
        )

    def last_sent(self, v: int) -> Publication | None:
        """Return the publication that node v has transmitted most recently, or None."""
        self.last_send = self.sim.last_sent([v])
        return super().last_sent(v)

    # --- snapshots

    def interpreted(self) -> InterpretedSimulation:
        """Convert this simulation, with its delivery log, to the interpreted engine."""
        converted = InterpretedSimulation(self.model._replace(par=self.par), convert.to_interpreted(self.sim))
        converted.losses, converted.cut, converted.corrupted = self.losses, self.cut, self.corrupted
        converted.changes, converted.interventions = self.changes, self.interventions
        converted.legitimacy.bits, converted.good = self.legitimacy.bits, self.good
        converted.deliveries = self.delivery_log()
        self.list_sends(converted.deliveries.all)
        converted.last_send = self.sim.last_sent(range(self.sim.n))
        # The compiled engine packs two numbers of a frame into one: hops + (addressed subscriber + 1) * FOR_ONE.
        converted.deliveries.set_frames(
            (seq, number, packed % kernel.FOR_ONE, packed // kernel.FOR_ONE - 1)
            for seq, (number, packed) in convert.publication_frames(self.sim).items()
        )
        # This table has the hops of the copies for single subscribers. Its first cell counts the rows that follow.
        copies = self.sim.net.copies[1 : self.sim.net.copies[0, 0] + 1].tolist()
        converted.deliveries.copy_hops = {
            (number, v, subscriber): hops for number, v, subscriber, hops, _ in copies
        }
        # The array `received` holds the hops plus 1, so that 0 can mean that the node has not received the publication.
        for p in converted.deliveries.all:
            p.hops = {v: hops - 1 for v, hops in enumerate(self.sim.net.received[p.number].tolist()) if hops}
        return converted

    def readable(self) -> Simulator:
        """Return an interpreted engine with the same pending events, only for reading them."""
        return convert.to_interpreted(self.sim, {c.path: LazyRows(c.table()) for c in self.sim.columns})

    def checkpoint(self) -> dict[str, Any]:
        """Return the compiled engine's state as plain data, which `restore` loads."""
        return checkpoint.save(self.sim)

    def restore(self, saved: dict[str, Any]) -> None:
        """Load the engine's state from a checkpoint, but keep this simulation's own sampling interval."""
        sample_s = self.sim.net.clock[kernel.SAMPLE_S]  # a run may go on without the judges that it had
        checkpoint.load(self.sim, saved)
        self.sim.net.clock[kernel.SAMPLE_S] = sample_s
