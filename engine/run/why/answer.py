"""Replays a publication to explain why it reached some subscribers late or not at all.

A run is determined by its scenario, so any part of it can be simulated again. This module replays the publication, and
reads the routing tables along its route. If copies were lost or withheld, further replays deliver them: a subscriber that
now gets the publication had missed it for that reason. Any other cause needs many replays, so `search` looks for it only
on request, and for one subscriber.
"""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from math import nextafter

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.errors import PluginError, ScenarioError
from engine.core.trace import Record
from engine.documents.wording import in_sentences
from engine.run.air.recorder import Recorder
from engine.run.air.types import Air
from engine.run.code.files import Files, Place
from engine.run.code.outputs import Output, watch_outputs
from engine.run.intervals.types import Intervals
from engine.run.intervals.watch import IntervalWatch
from engine.run.measure.causes.misses import causes_now
from engine.run.measure.delivery_states import DeliveryState, is_final, is_travelling, pending
from engine.run.records.deliveries import Publication
from engine.run.records.structure import Links, Part
from engine.run.run import Run
from engine.run.simulation.plugin_mistakes import has_stopped
from engine.run.simulation.simulation import Simulation
from engine.run.why import cause as cause_module
from engine.run.why.case import Case, Reason, decided_by
from engine.run.why.departures import Departures
from engine.run.why.ending import watch_counters
from engine.run.why.network_map import NetworkMap
from engine.run.why.origin import Start
from engine.run.why.reasons import reason
from engine.run.why.replays import CAN_BE_SAVED, Repeated, Replays, Saved, TooLong
from engine.run.why.story import Story, read
from engine.run.why.table_watch import Look, TableWatch

SETTLE_S = 0.1
NEAREST_ROUNDS = 3
"""So many of the lost or withheld copies that are nearest to each subscriber are tried."""
MOST_EVENTS = 300_000
"""The largest number of engine events that a replay simulates. Later events are not reported."""


@dataclass
class Answer:
    """The fate of a publication up to time `until`, with a reason for each expected subscriber that has not received it."""

    publication: Publication
    until: float
    story: Story
    reasons: dict[int, Reason]
    case: Case
    columns: tuple[tuple[str, str], ...]
    simulation: Simulation
    """The replayed simulation at time `until`."""
    sent_at: dict[int, Place] = field(default_factory=dict)
    """The line that sent a message, by its sequence number."""
    failed_nodes: tuple[int, ...] = ()
    """The nodes that were switched off when the publication was made."""
    failed_links: tuple[tuple[int, int], ...] = ()
    """The links that were cut then, in at least one direction."""
    cause: cause_module.Cause | None = None
    """The cause for the subscriber that was asked about."""
    air: Air | None = None
    """The publication's frames."""
    intervals: Intervals | None = None
    """The publication's copies on the ring."""

    def decided_by(self, hop: int) -> tuple[Look, int] | None:
        """Return the sender's routing table at a hop, and the key of the entry that it followed; None if unknown."""
        return decided_by(self.case, self.story.hops[hop])

    def way_of_missed(self, v: int) -> list[int]:
        """Return the hops of the route that the publication took towards v, which missed it, as far as it is known."""
        reason = self.reasons[v]
        if reason.hop != NONE or reason.entry is None:
            return self.story.way(reason.hop)
        # The reason names only a table entry, so the route ends with the hop that reached the node with that table.
        look = reason.entry[0]
        return self.story.way(self.story.received.get((look.event, look.node), NONE))


def why(
    start: Start,
    publication: Publication,
    now: float,
    waiting: Mapping[int, DeliveryState] | None = None,
    files: Files | None = None,
    subscriber: int | None = None,
    stopped_at: Mapping[int, str] | None = None,
) -> Answer:
    """Explain, by replaying the run, why each subscriber that lacks a publication at time `now` has not received it.

    `start` returns a copy of the run at or before a time. `waiting` has the publication's pending deliveries at `now`,
    or is None for a replay to find them. `stopped_at` has the recorded causes of its misses. `files` has the source files
    whose lines may be named; None means all files of the protocol. With a `subscriber` that lacks the publication,
    further replays search for the corrections that deliver it. Raises ScenarioError if the replay is too long.
    """
    before = nextafter(publication.t, 0.0)  # a snapshot at time t may already include the first sends
    run = start(before)
    missed = publication.missing()
    watch = TableWatch(run, publication.number, publication.channel, missed)
    sent_at = _watch_sends(run, publication.number, files or Files(run.protocol))
    recorder, copies = Recorder(run), IntervalWatch(run, only=publication.number)
    counted = watch_counters(recorder.sim)
    run.watch("publications")
    # Replay up to the publication, and record the failures and the network at that moment.
    events_at_start = run.events
    if not _advance(run, publication.t, MOST_EVENTS):
        problem = "the run would have to be replayed for too long"
        raise ScenarioError("publication", publication.id, "a later one", problem)
    failed_nodes = tuple(v for v, alive in enumerate(run.simulation.sim.alive) if not alive)
    failed_links = tuple(sorted({(min(pair), max(pair)) for pair in run.simulation.cut}))
    network, links = NetworkMap.of(run.simulation), _working_links(run.simulation)
    records, described = run.drain(), recorder.follow(publication.number)
    recorder.read(records)
    # Replay the publication's spread, and collect the evidence from its trace.
    departures = _replay_publication(
        recorder, publication, now, events_at_start + MOST_EVENTS, records, missed - set(waiting or ())
    )
    copies.read(records)
    copies.stop()
    if waiting is None:
        waiting = _pending_at(start, run, publication.number, now)
    kinds = run.simulation.deliveries.kinds
    story = read(records, kinds, publication.number, run.simulation.deliveries)
    # The engine closes the deaf direction of a one-way link like a failed link, but the cause is the weak signal.
    for hop in story.hops:
        if hop.outcome == "dead-link" and run.network.is_too_weak(hop.node, hop.to):
            hop.outcome = "fading"
    case = Case(
        story,
        publication.node,
        in_sentences(run.network.names),
        watch.looks,
        links,
        stopped_at or {},
        left=departures,
        waiting=waiting,
        is_cut_short=run.events >= events_at_start + MOST_EVENTS
        and (run.now < publication.last or story.under_way()),
        only_for={m.type: m.only_for for m in run.protocol.messages if m.only_for},
        network=network,
        is_buffered=run.protocol.overlays.get("store", {}).keys() == {"publication"},
        counted=counted,
        withheld=described.withheld,
        collided={key: miss.rivals[0].frame.sender for key, miss in described.misses.items() if miss.rivals},
    )
    if missed - waiting.keys():
        with suppress(TooLong):
            _rescue(Replays(start, publication, 2 * MOST_EVENTS), case, missed - waiting.keys())
    reasons = {v: reason(case, v) for v in sorted(missed, key=lambda v: (v in case.waiting, v))}
    cause = None
    if subscriber is not None and subscriber in missed:
        replays = Replays(start, publication, cause_module.MOST_EVENTS)
        cause = cause_module.cause(replays, run, case, subscriber, reasons[subscriber], now)
        reasons[subscriber] = cause.reason
    return Answer(
        publication,
        run.now,
        story,
        reasons,
        case,
        watch.columns,
        run.simulation,
        sent_at,
        failed_nodes,
        failed_links,
        cause,
        described.air,
        copies.described.get(publication.number),
    )


def _advance(run: Run, t: float, budget: int | None = None) -> bool:
    """Like `Run.advance`. If a rule's error has stopped the run, the replay ends at the same error."""
    with suppress(PluginError):
        return run.advance(t, budget)
    return True


def _watch_sends(run: Run, number: int, files: Files) -> dict[int, Place]:
    """Return `Answer.sent_at` for this publication, which fills as the run advances."""
    places: dict[int, Place] = {}

    def note(output: Output) -> None:
        if output.place is not None and number in publications_in(output.message):
            places[output.seq] = output.place

    watch_outputs(run.simulation.interpreted().sim, files, note)
    return places


def _pending_at(start: Start, replay: Run, number: int, now: float) -> dict[int, DeliveryState]:
    """The pending deliveries at time `now`, which `replay` may not have reached."""
    if replay.now < now and not is_final(replay, replay.publications[number - 1]):
        replay = start(now)
        _advance(replay, now)
    return pending(replay, replay.publications[number - 1])


def causes_by_subscriber(run: Run, number: int) -> dict[int, str] | None:
    """Return the cause of each miss of a publication so far, or None if the run does not record causes."""
    found = causes_now(run, [run.publications[number - 1]])
    return None if found is None else {v: cause for (_, v), cause in found.items()}


def _working_links(simulation: Simulation) -> Links:
    """Return the links that work now."""
    sim = simulation.readable()
    peers = [list(row) for row in sim.peers]
    works = [[w in near for w in row] for row, near in zip(peers, map(set, sim.receiver_nodes), strict=True)]
    return Links(Part(peers.copy), Part(works.copy))


def _may_withhold(recorder: Recorder, p: Publication) -> bool:
    """Whether a node of a flood still holds the publication, and may decide at a timer to stay silent."""
    run = recorder.run
    if not run.publications[p.number - 1].is_broadcast or run.protocol.nodes.declares_state:
        return False
    return is_travelling(run, p) and (p.number in run.copies or p.number in run.held_by_nodes())


def _replay_publication(
    recorder: Recorder,
    publication: Publication,
    now: float,
    last_event: int,
    records: list[Record],
    missed: set[int],
) -> Departures:
    """Simulate until the publication stops spreading or `now` is reached, and append the trace to `records`.

    The replay continues while a copy may still reach a subscriber in `missed`, but at most until the run has simulated
    `last_event` events. Return the failures and unsubscriptions of nodes during that time.
    """
    run = recorder.run
    departures, replayed = Departures(), run.publications[publication.number - 1]
    kinds, end = run.simulation.deliveries.kinds, min(now, publication.last)
    departures.note(run.simulation, publication, missed)

    def advance(t: float) -> bool:
        """Simulate until time t within the remaining event budget. Return False if the budget ran out."""
        has_arrived, new = _advance(run, t, max(1, last_event - run.events)), run.drain()
        recorder.read(new)  # before a later command changes the links
        records.extend(new)
        return has_arrived

    def waiting() -> set[int]:
        """Return the subscribers in `missed` whose deliveries are still pending."""
        return missed & pending(run, replayed).keys() if missed else set()

    while run.events < last_event:
        next_command_t = run.schedule.due
        if next_command_t is None or next_command_t > end:
            advance(end)
        # Stop just before the next command, to see which deliveries were still pending when it took effect.
        elif advance(nextafter(next_command_t, 0.0)):
            pending_before = waiting()
            advance(next_command_t)
            departures.note(run.simulation, publication, pending_before)
        if has_stopped(run):
            break
        # Extend the replay in short steps while a delivery is pending or a message is in flight.
        if run.now >= end:
            if end >= now or not (
                waiting()
                or _may_withhold(recorder, replayed)
                or read(records, kinds, publication.number).under_way()
            ):
                break
            end = min(now, end + run.scaled_time(SETTLE_S))
    return departures


def _rescue(replays: Replays, case: Case, missed: set[int]) -> None:
    """Fill `case.rescued` and `case.withheld_from` by replays in which lost and withheld copies arrive. Raises TooLong.

    One replay undoes all losses, and blames the last loss on each subscriber's route. A copy nearer to the subscriber is
    preferred if that copy alone gets the publication there, even if another route would have been faster.
    """
    hops = case.story.hops
    lost = {(h.node, h.to): k for k, h in reversed(list(enumerate(hops))) if h.outcome in CAN_BE_SAVED}
    if lost:
        outcome = replays.replay([Saved(*link) for link in lost], missed, lucky=True)
        ways = ((v, (hop.node, hop.to)) for v in missed for hop in outcome.saved_on_way_to(v))
        case.rescued = {v: lost[link] for v, link in ways if link in lost}
    elif not case.withheld:
        return
    untried = {v: _nearest(case, v)[:NEAREST_ROUNDS] for v in sorted(missed)}
    while nearest := {v: corrections.pop(0) for v, corrections in untried.items() if corrections}:
        outcome = replays.replay(list(dict.fromkeys(nearest.values())), nearest.keys())
        for v, c in nearest.items():
            # The replay has the corrections for all subscribers, so v's copy must have come through its own.
            last = outcome.exit_to(v, case.holders)
            if isinstance(c, Repeated) and last is not None and last.node == c.node:
                case.withheld_from[v] = c.node
                case.rescued.pop(v, None)
            elif isinstance(c, Saved) and [(h.node, h.to) for h in outcome.saved_on_way_to(v)] == [
                (c.node, c.to)
            ]:
                case.rescued[v] = lost[c.node, c.to]
            else:
                continue
            del untried[v]


def _nearest(case: Case, v: int) -> list[Saved | Repeated]:
    """Return the lost and withheld copies that would have left the holders, the nearest to v first.

    At the same distance a weak signal comes last, because a broadcast has many receivers that are simply too far away.
    """
    hops, holders = case.story.hops, case.holders
    distance = {w: k for w, k in case.links.hops_to(v).items() if w == v or w not in holders}
    ranks: dict[Saved | Repeated, tuple[int, int]] = {}
    for hop in hops:
        if hop.outcome in CAN_BE_SAVED and hop.to in distance:
            ranks.setdefault(Saved(hop.node, hop.to), (distance[hop.to], 2 if hop.outcome == "fading" else 0))
    sent = {(hop.node, hop.to) for hop in hops}
    for node, withheld in case.withheld.items():
        near = case.links.working[node] if node < len(case.links.working) else ()  # it may have joined later
        if left_out := [distance[w] for w in near if w in distance and (node, w) not in sent]:
            ranks[Repeated(node, withheld.reason, holders)] = min(left_out), 1
    return sorted(ranks, key=ranks.__getitem__)
