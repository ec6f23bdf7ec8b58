"""Declares the state, the messages and the constants (RFC 3561 §10) of `engine.layers.aodv`."""

from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import (
    NONE,
    Column,
    Flag,
    Hops,
    Input,
    Int,
    Ints,
    NodeId,
    Overflows,
    Seconds,
    Slot,
    Sparse,
    Table,
)
from engine.layers.event_store import KEPT, LARGEST, LATEST, OVERWRITTEN, OWED, TOPIC
from engine.layers.stack_state import StackState

NEVER = -1000.0
ACTIVE_ROUTE_S, NODE_TRAVERSAL_S, PATH_DISCOVERY_S = 3.0, 0.04, 5.6
NET_TRAVERSAL_S = 2.8  # a round trip through the network, for which the times of a search suffice
MY_ROUTE_MS = 6000
SEARCH_S, SEARCH_REQUESTS = 22.0, 7  # of a search that finds nothing; the blacklist lasts as long (§6.8)
ECHO_S = 0.2  # between two echo requests to a neighbour
HELLO_LOSS = 2.2  # periods: two, which jitter makes up to a tenth longer
BUSY_S = 0.1  # between two checks whether the rate limit allows another request
TTL_START, TTL_INCREMENT, TTL_THRESHOLD, NET_DIAMETER = 1, 2, 7, 35
MOST_HOPS = (
    255  # the largest hop count that a fault writes, and the automatic diameter unless routes are longer
)
RREQ_RETRIES, RREQ_RATELIMIT = 2, 10
WINDOW = 31  # requests of one origin that a node tells apart
NUMBER = Int("sequence number", 0, LARGEST)
LATE = Overflows("nodes dropped route replies because the route back had expired", parameter="timeout_factor")
CUT_SHORT = Overflows("route requests or events reached the hop limit", parameter="diameter")


class Aodv(NamedTuple):
    """A node's routes to all other nodes, its route discoveries, and the events that wait for a route."""

    peer: Annotated[Table[int], "slot", Input("neighbour", 0, "node")]
    heard: Annotated[Table[float], "slot", Seconds("Last heard", start=NEVER)]
    sent_s: Annotated[Table[float], "slot", Seconds("Last event sent to it", start=NEVER)]
    failed_s: Annotated[Table[float], "slot", Seconds("On the blacklist since", start=NEVER)]
    has_run: Annotated[Column[int], Input("has been switched on before")]
    reboot_s: Annotated[Column[float], Seconds("Start of the wait after a reboot", start=NEVER)]
    active_s: Annotated[Column[float], Seconds("Last event sent or received", start=NEVER)]
    broadcast_s: Annotated[Column[float], Seconds("Last request sent or passed on", start=NEVER)]
    own: Annotated[Column[int], Int("Own sequence number", 0, LARGEST)]
    request: Annotated[Column[int], Int("Own latest request", 0, LARGEST)]
    second: Annotated[
        Column[float], Seconds("Start of the second in which requests are counted", start=NEVER)
    ]
    requests: Annotated[Column[int], Int("Requests in that second", 0, LARGEST)]
    next: Annotated[Sparse[int], "node", Slot("Next hop")]
    hops: Annotated[Sparse[int], "node", Hops("Hops")]
    number: Annotated[Sparse[int], "node", Int("Sequence number of the route", 0, LARGEST)]
    until: Annotated[Sparse[float], "node", Seconds("Valid until", start=NEVER)]
    used_s: Annotated[Sparse[float], "node", Seconds("Last used by a precursor", start=NEVER)]
    answered: Annotated[Sparse[int], "node", NodeId("Last told of the route")]
    seen: Annotated[Sparse[int], "node", Int("Latest request seen from this node", 0, LARGEST)]
    seen_s: Annotated[Sparse[float], "node", Seconds("Time of that request", start=NEVER)]
    window: Annotated[Sparse[int], "node", Int("Requests seen up to that one, as bits", 0, LARGEST)]
    radius: Annotated[Sparse[int], "node", Int("Search radius in hops", 0, MOST_HOPS)]
    retries: Annotated[Sparse[int], "node", Int("Repeated network-wide searches", 0, RREQ_RETRIES)]
    due_s: Annotated[Sparse[float], "node", Seconds("Next step of the search", start=NEVER)]
    waiting: Annotated[Sparse[int], "node", Flag("Events may wait for it")]
    lost: Annotated[Table[int], "node", NodeId("No longer reached")]
    latest: Annotated[Column[int], LATEST]
    kept: Annotated[Sparse[int], "store", KEPT]
    topic: Annotated[Sparse[int], "store", TOPIC]
    owed: Annotated[Sparse[int], "store", OWED]
    store_overflows: Annotated[Column[int], OVERWRITTEN]
    late_replies: Annotated[Column[int], LATE]
    cut_short: Annotated[Column[int], CUT_SHORT]


class Send(NamedTuple):
    """From the layer above: an event for one node."""

    target: Annotated[int, NodeId("to")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]


class Arrived(NamedTuple):
    """To the layer above: an event for this node."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]


class Search(NamedTuple):
    """A timer message that makes the node send a route request for `target`."""

    target: Annotated[int, NodeId("to")]
    radius: Annotated[int, Int("hops", 0, MOST_HOPS)]


class Wait(NamedTuple):
    """A timer message: the wait for a route reply has timed out."""

    target: Annotated[int, NodeId("to")]
    radius: Annotated[int, Int("hops", 0, MOST_HOPS)]


class Data(NamedTuple):
    """An event for one node."""

    target: Annotated[int, NodeId("to")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]
    ttl: Annotated[int, Int("hops to go", 0, MOST_HOPS)]
    origin: Annotated[int, NodeId("from")] = NONE


class Rreq(NamedTuple):
    """A request for a route to `target` that is at least as new as `number` (NONE: the sender knows no number)."""

    origin: Annotated[int, NodeId("from")]
    own: Annotated[int, NUMBER]
    request: Annotated[int, Int("request", 0, LARGEST)]
    target: Annotated[int, NodeId("to")]
    number: Annotated[int, Int("sequence number", NONE, LARGEST)]
    hops: Annotated[int, Hops("hops")]
    ttl: Annotated[int, Int("hops to go", 0, MOST_HOPS)]


class Rrep(NamedTuple):
    """A reply for `origin` with the number of hops to node `target`."""

    target: Annotated[int, NodeId("to")]
    number: Annotated[int, NUMBER]
    hops: Annotated[int, Hops("hops")]
    origin: Annotated[int, NodeId("for")]
    lifetime_ms: Annotated[int, Int("lifetime", 0, MY_ROUTE_MS, unit="ms")] = MY_ROUTE_MS


class Rerr(NamedTuple):
    """The sender no longer has a route to these nodes."""

    size: Annotated[int, Int("nodes", 0, "n")]
    lost: Annotated[Ints, NodeId("node")]


class Hello(NamedTuple):
    """Announces that the sender is alive."""

    number: Annotated[int, NUMBER]


class Echo(NamedTuple):
    """Tests whether a neighbour hears the sender, or confirms it if `reply` is set."""

    reply: Annotated[int, Flag("reply")]


class AodvState(StackState, Protocol):
    """A protocol's state with this layer."""

    @property
    def aodv(self) -> Aodv: ...
