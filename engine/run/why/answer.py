"""Replays a publication to explain why it reached some subscribers late or not at all.

A run is determined by its scenario, so any part of it can be simulated again. This module replays the publication, and
reads the routing tables along its route. If messages were lost, a second replay delivers them: a subscriber that now gets
the publication had missed it because of that loss. If stale entries may be the reason, a few seconds before the publication
are replayed too, to find out which node had caused those entries.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache
from math import nextafter

from engine.core.contents import publications_in
from engine.core.declare import NONE
from engine.core.errors import PluginError, ScenarioError
from engine.core.port import LOCAL
from engine.core.trace import DELIVER, DROP, REASONS, RECV, SEND, Record
from engine.run.code.files import Files, Place
from engine.run.code.outputs import Output, watch_outputs
from engine.run.deliveries import Publication
from engine.run.delivery_states import DeliveryState, is_final, is_travelling, pending
from engine.run.plugin_mistakes import has_stopped
from engine.run.run import Run
from engine.run.simulation import Simulation
from engine.run.why.case import Case, Reason, Unroutable, decided_by
from engine.run.why.change_watch import ChangeWatch
from engine.run.why.departures import Departures
from engine.run.why.network_map import NetworkMap
from engine.run.why.node_names import in_sentences
from engine.run.why.origin import Start, entries
from engine.run.why.reasons import NOTHING_CAME, reason
from engine.run.why.story import Hop, Story, read
from engine.run.why.table_watch import Look, TableWatch

LOOK_BACK_S = 8.0
"""How long before the publication the replay begins that searches for the origin of stale entries."""
SETTLE_S = 0.1
MOST_EVENTS = 300_000
"""The largest number of engine events that a replay simulates. Later events are not reported."""
BY_CHANCE = ("loss", "fading", "collision", "busy")
CAN_BE_SAVED = (*BY_CHANCE, "dead-link", "command")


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
) -> Answer:
    """Explain, by replaying the run, why each subscriber that lacks a publication at time `now` has not received it.

    `start` returns a copy of the run at or before a time. `waiting` has the publication's pending deliveries at `now`; if
    it is None, a replay finds them. `files` has the source files whose lines may be named; None means all files of the
    protocol. Raises ScenarioError if the replay is too long.
    """
    before = nextafter(publication.t, 0.0)  # a snapshot at time t may already include the first sends
    run = start(before)
    missed = publication.missing()
    watch = TableWatch(run, publication.number, publication.channel, missed)
    sent_at, unroutable = _watch_sends(run, publication.number, files or Files(run.protocol))
    run.watch("publications")
    # Replay up to the publication, and record the tree, the failures and the network at that moment.
    events_at_start = run.events
    if not _advance(run, publication.t, MOST_EVENTS):
        problem = "the run would have to be replayed for too long"
        raise ScenarioError("publication", publication.id, "a later one", problem)
    parents = None
    if run.simulation.overlay("tree", "parent") is not None:
        parents = run.simulation.parents(range(run.simulation.sim.n))
    failed_nodes = tuple(v for v, alive in enumerate(run.simulation.sim.alive) if not alive)
    failed_links = tuple(sorted({(min(pair), max(pair)) for pair in run.simulation.cut}))
    network = NetworkMap.of(run.simulation)
    records = run.drain()
    # Replay the publication's spread, and collect the evidence from its trace.
    departures = _replay_publication(
        run, publication, now, events_at_start + MOST_EVENTS, records, missed - set(waiting or ())
    )
    if waiting is None:
        waiting = _pending_at(start, run, publication.number, now)
    kinds = run.simulation.deliveries.kinds
    story = read(records, kinds, publication.number, run.simulation.deliveries)
    next_column = next((k for k, (_, kind) in enumerate(watch.columns) if kind == "position"), None)
    message_fields = [run.protocol.messages[kind].type.__annotations__ for kind in kinds]
    # The fields of the publication's messages show how the protocol routes: with an end point `ep`, copies branch on the
    # ring, and with a `key`, they go to a node that lists the subscribers. `Case` describes each argument.
    case = Case(
        story,
        publication.node,
        in_sentences(run.network.names),
        watch.looks,
        _originator_finder(start, watch, publication, run.now),
        parents,
        next_column,
        any("ep" in names for names in message_fields),
        departures,
        {},
        set(publication.routed) if run.protocol.counts_routed else None,
        waiting,
        run.events >= events_at_start + MOST_EVENTS and (run.now < publication.last or story.under_way()),
        {m.type: m.only_for for m in run.protocol.messages if m.only_for},
        network,
        watch.columns[:1] == (("subscriber", "node"),) and any("key" in names for names in message_fields),
        unroutable,
        run.protocol.overlays.get("store", {}).keys() == {"publication"},
    )
    # To test whether a loss is to blame, replay once more with the lost messages delivered.
    if missed - waiting.keys() and any(map(_can_be_saved, story.hops)):
        case.rescued = _with_lost_messages(start(before), publication, story, run.now)
    reasons = {v: reason(case, v) for v in sorted(missed, key=lambda v: (v in case.waiting, v))}
    unexplained = [v for v, explanation in reasons.items() if explanation.kind in NOTHING_CAME]
    if unexplained and any(hop.outcome in BY_CHANCE for hop in story.hops):
        # The radio may have lost further messages in that replay, so another replay saves these too.
        rescued = _with_lost_messages(start(before), publication, story, run.now, further=True)
        case.rescued |= {v: rescued[v] for v in unexplained if v in rescued}
        reasons |= {v: reason(case, v) for v in unexplained}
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
    )


def _advance(run: Run, t: float, budget: int | None = None) -> bool:
    """Like `Run.advance`. If a rule's error has stopped the run, the replay ends at the same error."""
    with suppress(PluginError):
        return run.advance(t, budget)
    return True


def _watch_sends(run: Run, number: int, files: Files) -> tuple[dict[int, Place], list[Unroutable]]:
    """Return two collections that fill as the run advances: this publication's sending lines and unroutable messages."""
    sim = run.simulation.interpreted().sim
    places: dict[int, Place] = {}
    unroutable: list[Unroutable] = []

    def note(output: Output) -> None:
        """Record the source line of a send of this publication, and the message if no route to its target existed."""
        if number not in publications_in(output.message):
            return
        if output.place is not None:
            places[output.seq] = output.place
        # A routed message gets no sequence number if there is no route to its target.
        if output.how in ("send", "forward") and output.seq == NONE:
            is_off = 0 <= output.to < sim.n and not sim.alive[output.to]
            m = output.message
            # A message with a list ends with its size and its entries. The sender reuses that list.
            targets = tuple(m[-1][: m.size]) if sim.listed[sim.kinds[type(m)]] else ()
            is_removed = output.to in run.network.removed_nodes
            unroutable.append(Unroutable(sim.cause, output.sender, output.to, m, targets, is_off, is_removed))

    watch_outputs(sim, files, note)
    return places, unroutable


def _pending_at(start: Start, replay: Run, number: int, now: float) -> dict[int, DeliveryState]:
    """The pending deliveries at time `now`, which `replay` may not have reached."""
    if replay.now < now and not is_final(replay, replay.publications[number - 1]):
        replay = start(now)
        _advance(replay, now)
    return pending(replay, replay.publications[number - 1])


def _replay_publication(
    run: Run, publication: Publication, now: float, last_event: int, records: list[Record], missed: set[int]
) -> Departures:
    """Simulate until the publication stops spreading or `now` is reached, and append the trace to `records`.

    The replay continues while a copy may still reach a subscriber in `missed`, but at most until the run has simulated
    `last_event` events. Return the failures and unsubscriptions of nodes during that time.
    """
    departures, replayed = Departures(), run.publications[publication.number - 1]
    kinds, end = run.simulation.deliveries.kinds, min(now, publication.last)
    departures.note(run.simulation, publication, missed)

    def advance(t: float) -> bool:
        """Simulate until time t within the remaining event budget. Return False if the budget ran out."""
        return _advance(run, t, max(1, last_event - run.events))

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
        records += run.drain()
        if has_stopped(run):
            break
        # Extend the replay in short steps while a delivery is pending or a message is in flight.
        if run.now >= end:
            if end >= now or not (waiting() or read(records, kinds, publication.number).under_way()):
                break
            end = min(now, end + SETTLE_S)
    return departures


def _originator_finder(
    start: Start, watch: TableWatch, publication: Publication, until: float
) -> Callable[[Look, int], int]:
    """Return a function that finds the node whose message first caused a table entry, or NONE if that was too long ago."""

    @cache
    def replayed() -> ChangeWatch | None:
        """Replay from LOOK_BACK_S before the publication, watching nodes with wrong entries; None if that is too long."""
        assert watch.layer is not None
        run = start(max(0.0, publication.t - LOOK_BACK_S))
        nodes = {look.node for look in watch.looks.values() if look.wrong}
        change_watch = ChangeWatch(run, nodes, entries(watch.layer, publication.channel, publication.t))
        is_complete = _advance(run, until, MOST_EVENTS)
        change_watch.take_records()
        return change_watch if is_complete else None

    def told_by(look: Look, entry: int) -> int:
        """Return the node that started the chain of messages that last changed this table entry, or NONE if unknown."""
        change_watch = replayed()
        change = change_watch and change_watch.latest(look.node, entry, (look.t, look.event))
        if not change_watch or not change:
            return NONE
        messages, _ = change_watch.causes(change.event, look.node)
        return messages[-1].sender if messages else NONE

    return told_by


def _can_be_saved(hop: Hop) -> bool:
    """Return whether a second replay should deliver this lost message.

    A message to a failed node qualifies only if it is routed. Otherwise, the tables show which subscribers it was for.
    """
    return hop.outcome in CAN_BE_SAVED or (hop.outcome == "dead-node" and hop.is_routed)


def _with_lost_messages(  # noqa: C901
    run: Run, publication: Publication, story: Story, until: float, *, further: bool = False
) -> dict[int, int]:
    """Replay with the lost messages delivered. Map each node that now gets the publication to the last lost hop before it.

    A receiver that was off continues with the state that it had. With `further`, the messages that follow from the lost
    messages are also delivered if the radio loses them.
    """
    sim, number, kinds = run.simulation.sim, publication.number, run.simulation.deliveries.kinds
    lost_hop_by_seq: dict[int, int] = {}  # the lost hop that a message follows from; NONE: from none
    # The same is kept by node, for what a node sends later, such as after a message to itself.
    lost_hop_by_node: dict[int, int] = {}
    rescued: dict[int, int] = {}

    messages: dict[int, object] = {}

    def save(k: int, node: int, to: int, message: object) -> None:
        """Deliver a lost message from `node` to `to`, and attribute its consequences to the lost hop k."""
        lost_hop_by_seq[sim.seq] = lost_hop_by_node[to] = k
        peers = sim.peers[to]
        sim.inject(to, message, peers.index(node) if node in peers else LOCAL)

    def play(t: float) -> bool:
        """Simulate up to time t. Return True if a further lost message was injected, which has yet to be handled."""
        run.advance(t)
        has_saved = False
        # The records are (SEND, t, seq, cause, sender, to, kind, message), (DROP, t, seq, receiver, sender, kind, reason),
        # (RECV, t, seq, receiver, …) and (DELIVER, t, cause, node, channel, publication).
        for record in run.drain():
            if record[0] == SEND and record[6] in kinds and number in publications_in(record[7]):
                lost_hop_by_seq[record[2]] = lost_hop_by_seq.get(
                    record[3], lost_hop_by_node.get(record[4], NONE)
                )
                messages[record[2]] = record[7]
            elif record[0] == DROP and further and record[2] in messages:
                if lost_hop_by_seq[record[2]] != NONE and REASONS[record[6]] in BY_CHANCE:
                    save(lost_hop_by_seq[record[2]], record[4], record[3], messages[record[2]])
                    has_saved = True
            elif record[0] == RECV and lost_hop_by_seq.get(record[2], NONE) != NONE:
                lost_hop_by_node[record[3]] = lost_hop_by_seq[record[2]]
            elif record[0] == DELIVER and record[5] == number:
                rescued.setdefault(
                    record[3], lost_hop_by_seq.get(record[2], lost_hop_by_node.get(record[3], NONE))
                )
        return has_saved

    run.watch("publications")
    with suppress(ScenarioError):  # a later command may not fit this other course of the run
        # Deliver each lost message at the time of its loss.
        for k, hop in enumerate(story.hops):
            if _can_be_saved(hop) and hop.end is not None:
                play(hop.end)
                if hop.outcome == "dead-node":
                    sim.set_alive(hop.to, True)
                save(k, hop.node, hop.to, hop.message)
        has_saved = play(until)
        last_event, replayed = run.events + MOST_EVENTS, run.publications[number - 1]
        # Continue while a subscriber lacks the publication and copies are still travelling.
        while replayed.missing() and run.events < last_event and (has_saved or is_travelling(run, replayed)):
            has_saved = play(run.now + SETTLE_S)
    return {v: k for v, k in rescued.items() if k != NONE}
