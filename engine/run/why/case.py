"""Defines `Case`, the evidence from the replays of a publication, and `Reason`, the explanation of a missed delivery."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from engine.core.declare import NONE
from engine.layers.fallback_flood import Flood
from engine.run.air.notes import Withheld
from engine.run.measure.delivery_states import DeliveryState
from engine.run.records.structure import Links
from engine.run.why.departures import Departures
from engine.run.why.network_map import NetworkMap
from engine.run.why.story import Hop, Story
from engine.run.why.table_watch import Look

LOST = {
    "loss": "It got lost on the radio.",
    "fading": "The signal was too weak.",
    "collision": "It collided with another message.",
    "busy": "The channel was never free.",
    "dead-link": "The link had failed.",
    "dead-node": "{to} was off.",
    "filtered": "{to} did not accept {node} as a neighbour.",
    "command": "The command drop-message dropped it at {end:g} s.",
    "too-long": "It was too long for a frame of this radio.",
}


@dataclass(frozen=True)
class Reason:
    """The explanation of why a subscriber missed a publication: a short sentence in `title`, and the details in `text`.

    `nodes` are the other nodes involved, and `hop` is the index of the hop that went wrong. `entry` is the snapshot of a
    routing table with the key of the decisive entry.
    """

    kind: str
    title: str
    text: str
    nodes: tuple[int, ...] = ()
    hop: int = NONE
    entry: tuple[Look, int] | None = None


@dataclass
class Case:
    """The evidence from the replays of one publication. Nodes are given by index.

    `links`: the links that worked at the time of the publication.
    `stopped_at`: the cause of each miss, by `engine.run.measure.causes`.
    `left`: the nodes that failed or unsubscribed while the publication travelled.
    `rescued`: the subscribers that get the publication if nothing is lost, each with the last lost hop on its route.
    `waiting`: the subscribers that may still get the publication.
    `is_cut_short`: whether the replay stopped before the publication had got as far as in the run.
    `only_for`: for each message type that serves a single subscriber, the field that names the subscriber.
    `network`: the network at the time of the publication.
    `is_buffered`: whether nodes store publications for any node that lacks them.
    `counted`: the protocol's own counters that a node raised in an event, by the event and the node.
    `withheld`: the first reason that each node gave for not passing the publication on.
    `withheld_from`: the subscribers that get the publication if such a node does pass it on, each with that node.
    `collided`: the other sender of each collision, by the sequence number and the receiver of the lost copy.
    """

    story: Story
    publisher: int
    names: Sequence[str]
    looks: dict[tuple[int, int], Look]
    links: Links
    stopped_at: Mapping[int, str]
    left: Departures = field(default_factory=Departures)
    rescued: dict[int, int] = field(default_factory=dict)
    waiting: Mapping[int, DeliveryState] = field(default_factory=dict)
    is_cut_short: bool = False
    only_for: Mapping[type, str] = field(default_factory=dict)
    network: NetworkMap | None = None
    is_buffered: bool = False
    counted: Mapping[tuple[int, int], Sequence[str]] = field(default_factory=dict)
    withheld: Mapping[int, Withheld] = field(default_factory=dict)
    withheld_from: dict[int, int] = field(default_factory=dict)
    collided: Mapping[tuple[int, int], int] = field(default_factory=dict)

    @cached_property
    def holders(self) -> frozenset[int]:
        """The nodes that had the publication."""
        return frozenset(
            [self.publisher, *(h.to for h in self.story.hops if h.end is not None and not h.lost)]
        )

    def border(self, v: int) -> list[tuple[int, int]]:
        """Return the working links towards v from its nearest holders, where the rule for causes also looks."""
        nearest, beyond, *_ = *self.links.ways(self.holders - {v}, {v}), set[int]()
        return sorted((a, b) for a in nearest for b in self.links.working[a] & beyond)


def addressee(case: Case, hop: Hop) -> int:
    """Return the final destination that a hop's message names, or NONE if it names none."""
    return int(getattr(hop.message, case.only_for.get(type(hop.message), "to"), NONE))


def decided_by(case: Case, hop: Hop) -> tuple[Look, int] | None:
    """Return the sender's routing table at a hop, and the key of the entry that it followed; None if that is unclear."""
    snapshot = case.looks.get((hop.cause, hop.node))
    # A message with a final destination `to`, or a flooded message, is not attributed to a table entry.
    if snapshot is None or hasattr(hop.message, "to") or isinstance(hop.message, Flood):
        return None
    # An entry belongs to the ring position from which the message left, or else to the neighbour that received it.
    place = getattr(hop.message, "from_pos", hop.to)
    matching_keys = [key for key, entry in snapshot.entries.items() if entry.place == place]
    return (snapshot, matching_keys[0]) if len(matching_keys) == 1 else None


def lost(case: Case, v: int, k: int, entry: tuple[Look, int] | None = None) -> Reason:
    """Return the explanation that subscriber v missed the publication because hop k was lost."""
    hop = case.story.hops[k]
    title = f"The message to {case.names[hop.to]} was lost."
    if hop.to != v:
        title = f"The message for {case.names[v]} was lost on its way."
    return Reason("lost", title, how_lost(case, hop), (hop.node, hop.to), k, entry)


def withheld_by(case: Case, node: int) -> tuple[str, int]:
    """Return a node's reason for not passing the publication on as a clause, and the hop of the copy that decided."""
    withheld, hops = case.withheld[node], case.story.hops
    earlier = (
        k
        for k, h in reversed(list(enumerate(hops)))
        if h.to == node and not h.lost and h.end is not None and h.end <= withheld.t
    )
    k = case.story.received.get((withheld.event, node), next(earlier, NONE))
    return withheld.clause(case.names, NONE if k == NONE else hops[k].node), k


def how_lost(case: Case, hop: Hop) -> str:
    """Return two sentences that say between which nodes a hop was lost, and why."""
    node, to = case.names[hop.node], case.names[hop.to]
    link = (min(hop.node, hop.to), max(hop.node, hop.to))
    if hop.outcome == "dead-link" and case.network is not None and link not in case.network.links:
        return f"{node} sent it to {to}. They had no link at the time of the publication."
    removed = case.left.removed_at(hop.end or 0.0)
    if hop.outcome == "dead-node" and hop.to in removed.nodes:
        return f"{node} sent it to {to}. {to} had been removed."
    if hop.outcome == "dead-link" and (link in removed.links or not removed.nodes.isdisjoint(link)):
        return f"{node} sent it to {to}. The link had been removed."
    if hop.outcome == "collision" and (other := case.collided.get((hop.seq, hop.to))) is not None:
        how = (
            f"{to} was sending at that time"
            if other == hop.to
            else f"It collided with a frame from {case.names[other]}"
        )
        return f"{node} sent it to {to}. {how}."
    return f"{node} sent it to {to}. {LOST[hop.outcome].format(node=node, to=to, end=hop.end)}"
