"""Why a publication reached some subscribers late and others not at all.

A run follows from its document, so any stretch of it can be played again. This replays the publication and reads the
routing tables on its way. If messages were lost, it is replayed once more with them: who gets it then had missed it because
of them. Only if old entries may be the reason, some seconds before it are replayed, too, to find out who had set them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from math import inf, nextafter

from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.core.port import LOCAL
from engine.core.trace import DELIVER, SEND, Record
from engine.run.deliveries import Publication
from engine.run.delivery_states import DeliveryState, is_final, pending
from engine.run.run import Run
from engine.run.simulation import Simulation
from engine.run.why.case import Case, Reason, decided_by
from engine.run.why.change_watch import ChangeWatch
from engine.run.why.origin import Start, entries
from engine.run.why.reasons import reason
from engine.run.why.story import Story, read
from engine.run.why.table_watch import Look, TableWatch

LOOK_BACK_S = 8.0
"""So long before the publication the replay begins that finds out who had set old entries."""
SETTLE_S = 0.1
MOST_EVENTS = 300_000
"""Engine events that a replay plays; what happens after them is not told."""
CAN_BE_SAVED = ("loss", "fading", "collision", "busy", "dead-link")


@dataclass
class Answer:
    """What became of a publication until time `until`, with a reason for each expected subscriber that lacks it."""

    publication: Publication
    until: float
    story: Story
    reasons: dict[int, Reason]
    case: Case
    columns: tuple[tuple[str, str], ...]
    simulation: Simulation
    """As it is at `until`."""

    def decided_by(self, hop: int) -> tuple[Look, int] | None:
        """What the sender of a hop knew, and the entry in that which it followed; None if it is not known."""
        return decided_by(self.case, self.story.hops[hop])

    def way_of_missed(self, v: int) -> list[int]:
        """The hops as far as the publication came towards v, if the reason tells."""
        reason = self.reasons[v]
        if reason.hop != NONE or reason.entry is None:
            return self.story.way(reason.hop)
        look = reason.entry[0]
        return self.story.way(self.story.received.get((look.event, look.node), NONE))


def why(
    start: Start, publication: Publication, now: float, waiting: Mapping[int, DeliveryState] | None = None
) -> Answer:
    """The answer for a publication of a run that is at time `now`. Raises ScenarioError if it is too long ago.

    `waiting`: its `pending` deliveries at that time; None: a replay finds them.
    """
    before = nextafter(publication.t, 0.0)  # a snapshot of that very moment may have its first messages
    run = start(before)
    missed = publication.missing()
    watch = TableWatch(run, publication.number, publication.channel, missed)
    run.watch("publications")
    events = run.events
    if not run.advance(publication.t, MOST_EVENTS):
        problem = "the run would have to be replayed for too long"
        raise ScenarioError("publication", publication.id, "a later one", problem)
    parents = None
    if run.simulation.overlay("tree", "parent") is not None:
        parents = run.simulation.parents(range(run.simulation.sim.n))
    records = run.drain()
    off = _play(run, publication, now, events + MOST_EVENTS, records)
    if waiting is None:
        waiting = _pending_at(start, run, publication.number, now)
    kinds = run.simulation.deliveries.kinds
    story = read(records, kinds, publication.number)
    next_column = next((k for k, (_, kind) in enumerate(watch.columns) if kind == "position"), None)
    case = Case(
        story,
        publication.node,
        run.network.names,
        watch.looks,
        _teller(start, watch, publication, run.now),
        parents,
        next_column,
        any("ep" in run.protocol.messages[kind].type.__annotations__ for kind in kinds),
        off,
        {},
        set(publication.routed) if run.protocol.counts_routed else None,
        waiting,
        run.events >= events + MOST_EVENTS and (run.now < publication.last or story.under_way()),
    )
    if missed - waiting.keys() and any(hop.outcome in CAN_BE_SAVED for hop in story.hops):
        case.rescued = _with_lost_messages(start(before), publication, story, run.now)
    reasons = {v: reason(case, v) for v in sorted(missed, key=lambda v: (v in case.waiting, v))}
    return Answer(publication, run.now, story, reasons, case, watch.columns, run.simulation)


def _pending_at(start: Start, replay: Run, number: int, now: float) -> dict[int, DeliveryState]:
    """The pending deliveries at time `now`, which `replay` may not have reached."""
    if replay.now < now and not is_final(replay, replay.publications[number - 1]):
        replay = start(now)
        replay.advance(now)
    return pending(replay, replay.publications[number - 1])


def _play(
    run: Run, publication: Publication, now: float, last_event: int, records: list[Record]
) -> dict[int, float]:
    """Play until the publication has got as far as it gets by `now`; who of those that missed it was off, and when."""
    off: dict[int, float] = {}
    end = min(now, publication.last)
    while run.events < last_event:
        due = run.schedule.due
        run.advance(min(end, inf if due is None else due), max(1, last_event - run.events))
        records += run.drain()
        for v in publication.missing():
            if not run.simulation.sim.alive[v]:
                off.setdefault(v, run.now - publication.t)
        if run.now >= end:
            if (
                end >= now
                or not read(records, run.simulation.deliveries.kinds, publication.number).under_way()
            ):
                break
            end = min(now, end + SETTLE_S)
    return off


def _teller(
    start: Start, watch: TableWatch, publication: Publication, until: float
) -> Callable[[Look, int], int]:
    """Finds the node that began to spread an entry; NONE if that was too long ago."""

    @cache
    def replayed() -> ChangeWatch | None:
        assert watch.layer is not None
        run = start(max(0.0, publication.t - LOOK_BACK_S))
        nodes = {look.node for look in watch.looks.values() if look.wrong}
        found = ChangeWatch(run, nodes, entries(watch.layer, publication.channel, publication.t))
        done = run.advance(until, MOST_EVENTS)
        found.take_records()
        return found if done else None

    def told_by(look: Look, entry: int) -> int:
        found = replayed()
        change = found and found.latest(look.node, entry, (look.t, look.event))
        if not found or not change:
            return NONE
        messages, _ = found.causes(change.event, look.node)
        return messages[-1].sender if messages else NONE

    return told_by


def _with_lost_messages(run: Run, publication: Publication, story: Story, until: float) -> dict[int, int]:
    """Who gets the publication if its lost messages arrive after all: each node with the last of these on its way."""
    sim, arrived = run.simulation.sim, dict[int, int]()
    run.watch("publications")
    for k, hop in enumerate(story.hops):
        if hop.outcome in CAN_BE_SAVED and hop.end is not None:
            run.advance(hop.end)
            arrived[sim.seq] = k
            peers = sim.peers[hop.to]
            sim.inject(hop.to, hop.message, peers.index(hop.node) if hop.node in peers else LOCAL)
    run.advance(until)
    records = run.drain()
    causes = {record[2]: record[3] for record in records if record[0] == SEND}
    found: dict[int, int] = {}
    for record in records:
        if record[0] == DELIVER and record[5] == publication.number and record[3] not in found:
            cause = record[2]
            while cause in causes:
                cause = causes[cause]
            found[record[3]] = arrived.get(cause, NONE)
    return {v: k for v, k in found.items() if k != NONE}
