"""Replays a publication in copies of the run, with corrections, within a budget of engine events."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from math import nextafter
from typing import Any, TypeAlias

from engine.commands.add_link import AddLink
from engine.commands.command import Command
from engine.commands.outage import Target
from engine.commands.subscribe import Subscribe, Unsubscribe
from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.errors import Interruption, PluginError, ProtocolBug, ScenarioError
from engine.core.trace import BY_CHANCE, DELIVER, REASONS, RECV, SEND, Record
from engine.interpreted.port import LOCAL
from engine.interpreted.simulator import Simulator
from engine.run.agenda import apply_now
from engine.run.measure.delivery_states import pending
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.run.why.origin import Start
from engine.run.why.story import Hop, Story, read
from engine.run.why.variables import Place, Source

CAN_BE_SAVED = (*BY_CHANCE, "dead-link", "dead-node", "command", "too-long")
FIRST_STEP_S = 0.25
LONGER_S = 20.0
"""How much longer than in the run a publication may travel in a replay."""
EVENTS_PER_COPIED_NODE = 300
"""Copying a run counts as this many events for each node."""


@dataclass(frozen=True)
class Saved:
    """The copies that are lost from `node` to `to` arrive. A receiver that is off continues with its old state."""

    node: int
    to: int


@dataclass(frozen=True)
class Restored:
    """Just before time t, `node` gets the values that it has in `source` at these `places`."""

    node: int
    t: float
    source: Source
    places: tuple[Place, ...]


@dataclass(frozen=True)
class LeftOut:
    """The command with this index, which made `node` leave (or NONE), is skipped, or takes place at `earlier_t`."""

    node: int
    index: int
    command: Command
    earlier_t: float | None = None


@dataclass(frozen=True)
class Repeated:
    """`node` broadcasts the copy that it withholds. So does each node outside `holders` that gives the same reason."""

    node: int
    reason: str
    holders: frozenset[int]


Correction: TypeAlias = Saved | Restored | LeftOut | Repeated


class TooLong(Exception):
    """The replays have used up their budget."""


@dataclass
class Outcome:
    """The hops of a replay. `saved` has the reason of each loss that was undone, by sequence number and receiver."""

    story: Story = field(default_factory=Story)
    saved: dict[tuple[int, int], str] = field(default_factory=dict)
    records: list[Record] = field(default_factory=list)

    def actions(self, t: float) -> list[Record]:
        """Return the sends and deliveries of publications up to time t, without their sequence numbers."""
        return [
            (x[1], *x[4 if x[0] == SEND else 3 :])
            for x in self.records
            if x[0] in (SEND, DELIVER) and x[1] <= t
        ]

    def way_to(self, v: int) -> list[Hop]:
        """Return the route to subscriber v, which is empty if it is unknown."""
        return [self.story.hops[k] for k in self.story.way(self.story.arrivals.get(v, NONE))]

    def exit_to(self, v: int, holders: Collection[int]) -> Hop | None:
        """Return the hop by which subscriber v's first copy has left the `holders`, if v has delivered the publication.

        This follows each node's first copy, because a repeated message keeps its old hop count, which misleads `way_to`.
        """
        first = {hop.to: hop for hop in reversed(self.story.hops) if hop.end is not None and not hop.lost}
        hop = first.pop(v, None) if v in self.story.delivered else None
        while hop is not None and hop.node not in holders:
            hop = first.pop(hop.node, None)
        return hop

    def saved_on_way_to(self, v: int) -> list[Hop]:
        """Return the hops of the route to subscriber v that would have been lost."""
        return [hop for hop in self.way_to(v) if (hop.seq, hop.to) in self.saved]


class Replays:
    """Makes the replays of one publication. Together they simulate about `events` events, and then raise TooLong."""

    def __init__(self, start: Start, publication: Publication, events: int) -> None:
        self.start, self.publication, self.events_left = start, publication, events
        self.publish_index: int | None = None
        """The index of the command that publishes. `prepare` finds it."""
        self.can_copy_nodes = True
        self.sources: dict[int, int] = {}
        """For each generated command, the index of the event that has generated it."""
        self.targets: dict[int, tuple[Target, ...]] = {}
        """The targets of each command's `outage`, by index."""
        self.commands: dict[int, Command] = {}
        """The commands that the replays with corrections have come to, by index."""
        self._copy: Callable[[], Run] = lambda: self.before(publication.t)

    def note_source(self, run: Run, index: int) -> None:
        """Enter a command that the run has come to into `targets`, and into `sources` if an event has generated it."""
        self.targets[index] = run.schedule.targets.get(index, ())
        if index < 0 and (source := run.event(index)[0]) is not None:
            self.sources[index] = source

    def before(self, t: float) -> Run:
        """Return a copy of the run on the interpreted engine, before anything has happened at time t."""
        run = self.start(nextafter(t, 0.0))
        run.leave_compiled(judged=False)
        if t > 0.0:
            self.advance(run, nextafter(t, 0.0))
        return run

    def prepare(self) -> None:
        """Take a snapshot just before the publication, from which all further replays begin, and find its command."""
        run = self._copy()
        try:
            self._copy = self.copier(run)
        except ProtocolBug, PluginError:  # a node's object may hold anything
            self.can_copy_nodes = False

        def note(index: int, command: Command) -> bool:
            """Remember the latest command that began before the publication existed."""
            if len(run.publications) < self.publication.number:
                self.publish_index = index
            return False

        run.leaves_out = note
        with suppress(PluginError):
            self.advance(run, self.publication.t)
        discard(run)

    def copier(self, run: Run) -> Callable[[], Run]:
        """Return a function that makes copies of the run as it is now."""
        saved, scenario = run.kept(), run.scenario
        return lambda: Run(scenario, trace="none", drawn=False, judged=False, saved=saved, causes=False)

    def copy(self) -> Run:
        """Return a copy of the run just before the publication."""
        run = self._copy()
        self.events_left -= EVENTS_PER_COPIED_NODE * run.simulation.sim.n
        return run

    def advance(self, run: Run, t: float, most: int | None = None) -> bool:
        """Simulate until time t, and return False if `most` events did not suffice."""
        if self.events_left <= 0:
            raise TooLong
        events = run.events
        try:
            is_done = run.advance(t, min(self.events_left, most or self.events_left))
        finally:
            self.events_left -= run.events - events
        if not is_done and self.events_left <= 0:
            raise TooLong
        return is_done

    def just_before(self, t: float, corrections: Sequence[Correction] = ()) -> Run:
        """Return a replay with the earlier corrections, at the moment at which a correction for time t takes effect."""
        run, _ = self._begin(corrections, lucky=False, held=t == self.publication.t)
        with _until_failure(run, corrections):
            self._restore_until(run, corrections, t)
            self.advance(run, t if t == self.publication.t else nextafter(t, 0.0))
        return run

    def replay(
        self,
        corrections: Sequence[Correction],
        subscribers: Collection[int],
        *,
        lucky: bool = False,
        known: Sequence[Outcome] = (),
    ) -> Outcome:
        """Replay until these subscribers have the publication or have missed it. If `lucky`, the radio loses no copy.

        If the actions up to the last correction of a state equal those of a `known` outcome, that outcome is returned at
        once. This is only a guess, because the nodes' states may differ.
        """
        run, saved = self._begin(corrections, lucky=lucky)
        outcome, number, similar = Outcome(saved=saved), self.publication.number, None
        with _until_failure(run, corrections):
            self.advance(run, self.publication.t)
            self._restore_until(run, corrections, self.publication.last + run.scaled_time(LONGER_S))
            if known:
                t = max(c.t for c in corrections if isinstance(c, Restored))
                self.advance(run, t)
                outcome.records += run.drain()
                similar = next((x for x in known if x.actions(t) == outcome.actions(t)), None)
            if similar is None:
                self.spread(run, number, subscribers)
        outcome.records += run.drain()
        log = run.simulation.deliveries
        outcome.story = read(outcome.records, log.kinds, number, log)
        discard(run)
        return similar or outcome

    def without_losses(self, since: float, v: int) -> bool:
        """Return whether subscriber v gets the publication if the radio loses no frame between `since` and its start."""
        run, t = self.before(since), self.publication.t
        sim = run.simulation.interpreted().sim
        _save_frames(sim, {}, lambda frame: frame[0] < t, lambda v, w, how: how in BY_CHANCE)
        with suppress(PluginError, ScenarioError):
            self.advance(run, t)
            self.spread(run, self.publication.number, {v})
        return any(v in p.delivered for p in run.publications[self.publication.number - 1 :][:1])

    def spread(self, run: Run, number: int, subscribers: Collection[int]) -> None:
        """Advance in growing steps while a publication of this run can still reach one of the subscribers."""
        if number > len(run.publications):
            return
        publication, step_s = run.publications[number - 1], FIRST_STEP_S
        end = publication.t + self.publication.last - self.publication.t + run.scaled_time(LONGER_S)
        while run.now < end and not pending(run, publication).keys().isdisjoint(subscribers):
            self.advance(run, min(end, run.now + step_s))
            step_s *= 1.5

    def _begin(
        self, corrections: Sequence[Correction], *, lucky: bool, held: bool = False
    ) -> tuple[Run, dict[tuple[int, int], str]]:
        """Return a copy that is set up for the corrections, and its `Outcome.saved`. If `held`, it does not publish."""
        publication = self.publication
        left_out = {c.index: c for c in corrections if isinstance(c, LeftOut)}
        moved = sorted((c.earlier_t, k) for k, c in left_out.items() if c.earlier_t is not None)
        first_s = min([publication.t, *(c.command.t for c in left_out.values()), *(t for t, _ in moved)])
        run = self.before(first_s) if first_s < publication.t else self.copy()

        def leaves_out(index: int, command: Command) -> bool:
            """Return whether to skip a command, and correct the publisher just before it publishes."""
            self.commands[index] = command
            self.note_source(run, index)
            if index == self.publish_index:
                for c in corrections:
                    if isinstance(c, Restored) and c.t == publication.t:
                        c.source.copy_to(run.simulation, c.node, c.places)
                return held
            is_left_out = index in left_out or self.sources.get(index) in left_out
            return is_left_out or (bool(left_out) and _is_obsolete(command, run, left_out.values()))

        run.leaves_out = leaves_out
        with suppress(PluginError, ScenarioError):
            for t, index in moved:
                self.advance(run, t)
                if getattr(left_out[index].command, "node", None) in run.network.ids:  # it may join later
                    apply_now(run.simulation, index, left_out[index].command)
        run.watch("publications")
        run.drain()
        sim = run.simulation.interpreted().sim
        return run, _correct_copies(sim, publication.number, corrections, lucky=lucky)

    def _restore_until(self, run: Run, corrections: Sequence[Correction], until: float) -> None:
        """Advance to each correction of a node's state after the publication and before `until`, and make it."""
        for c in sorted((c for c in corrections if isinstance(c, Restored)), key=lambda c: c.t):
            if self.publication.t < c.t < until:
                self.advance(run, nextafter(c.t, 0.0))
                c.source.copy_to(run.simulation, c.node, c.places)


@contextmanager
def _until_failure(run: Run, corrections: Sequence[Correction]) -> Iterator[None]:
    """End a replay if a rule fails on the corrected state, or a later command does not fit this other course of the run.

    A class may rely on its attributes agreeing with each other and with its timers, which a correction can break. The
    declared built-in protocols must tolerate any state, so their exceptions remain bugs.
    """
    try:
        yield
    except TooLong, Interruption, MemoryError:
        raise
    except Exception as error:
        is_corrected = any(isinstance(c, Restored) for c in corrections)
        if not (isinstance(error, ScenarioError) or (is_corrected and not run.protocol.nodes.declares_state)):
            raise


def _is_obsolete(command: Command, run: Run, changes: Iterable[LeftOut]) -> bool:
    """Whether a command would end a subscription that was made earlier, or needs a link that was left out."""
    if isinstance(command, Unsubscribe):
        return any(
            isinstance(c.command, Subscribe)
            and c.earlier_t is not None
            and c.earlier_t <= command.t <= c.command.t
            and (c.command.node, c.command.subject) == (command.node, command.subject)
            for c in changes
        )
    link, network = getattr(command, "link", None), run.network
    if link is None or isinstance(command, AddLink):
        return False
    return not set(link) <= set(network.ids) or network.link(*map(network.index, link)) is None


def discard(run: Run) -> None:
    """Free a replay that is no longer used, by breaking its reference cycles.

    Otherwise a search leaves dozens of runs to the garbage collector, which then keeps traversing the whole process.
    """
    for part in (run.simulation.sim, run.simulation, run):
        vars(part).clear()


def story_of(run: Run, number: int) -> Story:
    """Return the hops of a publication that the run has traced."""
    log = run.simulation.deliveries
    return read(run.drain(), log.kinds, number, log)


def _correct_copies(
    sim: Simulator, number: int, corrections: Sequence[Correction], *, lucky: bool
) -> dict[tuple[int, int], str]:
    """Make a publication's saved and repeated copies arrive. Return `Outcome.saved`, which fills during the run."""
    links = {(c.node, c.to) for c in corrections if isinstance(c, Saved)}
    copies: dict[int, Any] = {}
    repeated = [c for c in corrections if isinstance(c, Repeated)]
    repeaters = _repeat_copies(sim, number, repeated, copies)

    def is_copy(frame: Any) -> bool:
        """Whether the frame carries the publication."""
        return bool(sim.traced[frame[4]]) and number in publications_in(frame[5])

    def is_chosen(v: int, w: int, how: str) -> bool:
        """Whether a copy from v that w misses for this reason is to be saved."""
        # A repetition is sent without the protocol's own wait, so it must not collide for that reason.
        is_repetition = v in repeaters and how in ("collision", "busy")
        return is_repetition or ((v, w) in links and how in CAN_BE_SAVED) or (lucky and how in BY_CHANCE)

    return _save_frames(sim, copies, is_copy, is_chosen) if links or lucky or repeated else {}


def _save_frames(
    sim: Simulator,
    frames: dict[int, Any],
    is_watched: Callable[[Any], bool],
    is_chosen: Callable[[int, int, str], bool],
) -> dict[tuple[int, int], str]:
    """Enter the watched frames into `frames` by sequence number, and undo the chosen losses. Return `Outcome.saved`."""
    saved: dict[tuple[int, int], str] = {}
    transmit, record_drop, return_message = sim.transmit, sim.record_drop, sim.return_message

    def note(frame: Any) -> None:
        """Transmit a frame, which is (time, sequence number, sender, slot, kind, message), and remember a watched frame."""
        if is_watched(frame):
            frames[frame[1]] = frame
        transmit(frame)

    def drop(t: float, seq: int, v: int, kind: int, w: int, reason: int) -> None:
        """Let w receive the frame if it is to be saved and w accepts v as a neighbour, and otherwise record its loss."""
        how = REASONS[reason]
        if seq not in frames or not is_chosen(v, w, how):
            return record_drop(t, seq, v, kind, w, reason)
        slot, gate = sim.peers[w].index(v) if v in sim.peers[w] else LOCAL, sim.gates[kind]
        if slot != LOCAL and gate is not None and not gate[w][slot]:
            return record_drop(t, seq, v, kind, w, reason)
        if not sim.alive[w]:
            sim.alive[w], sim.crash_seq[w] = True, 0
            sim.update_receivers_around(w)
        saved[seq, w] = how
        sim.trace.append((RECV, t, seq, w, v, kind))
        return sim.event_queue.push((t, seq, w, slot, kind, frames[seq][5]))

    def give_back(v: int, j: int, kind: int, m: Any, seq: int = NONE) -> None:
        """Return a lost message to its sender, unless it was saved."""
        if not any(seq == saved_seq for saved_seq, _ in saved):
            return_message(v, j, kind, m, seq)

    vars(sim).update(transmit=note, record_drop=drop, return_message=give_back)
    return saved


def _repeat_copies(
    sim: Simulator, number: int, repeated: Sequence[Repeated], copies: dict[int, Any]
) -> set[int]:
    """Make the chosen nodes broadcast what they withhold. Return these nodes, a set that fills during the run."""
    repeaters: set[int] = set()

    def repeat(v: int, publication: int, reason: str) -> None:
        """Broadcast the copy that v is handling, or else the latest copy that a neighbour has sent."""
        is_chosen = any(v == c.node or (reason == c.reason and v not in c.holders) for c in repeated)
        if publication == number and is_chosen and v not in repeaters:
            nearby = (frame for frame in reversed(copies.values()) if frame[2] in sim.peers[v])
            if frame := copies.get(sim.cause) or next(nearby, None):
                repeaters.add(v)
                sim.net.broadcast(v, frame[5])

    sim.on_withheld = repeat
    return repeaters
