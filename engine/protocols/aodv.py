"""In publish/subscribe over AODV, the publisher sends each event to every subscriber separately.

Source: the baseline of MFT §6; routes as in RFC 3561 (engine/layers/aodv.py). In MFT, publishers know all subscribers
from the beginning. Here the engine tells them of every subscription at once, which costs no message.

An event costs one message per link on the route to each subscriber, plus the discovery of these routes.
Stabilises: no; the RFC does not claim it, and no judge looks at the routes. Corrupted routes expire like any other routes.

Deviations: a node that cannot pass on an event sends a RERR, but also keeps the event and searches like its publisher; the
local repair of §6.12 tries once, nearby, and before the RERR. A RREP that changes no route is passed on once, with the
node's own route; §6.7 drops it, so that two searches for the same node hinder each other. A RERR goes to all neighbours,
without a rate limit, and they raise their sequence numbers themselves (§6.11). There are no routes without a sequence
number (§6.5), and a node distinguishes only the latest 31 requests of another node. The radio's acknowledgements replace
RREP-ACK; a lost event also puts a neighbour on the blacklist, and an echo takes it off (§6.8). Only next hops in
use are watched for silence (§6.9). The timeouts of §10 grow in proportion to `timeout_factor`, except those of hellos
and of routes in use. Only a reboot is followed by the wait of §6.13, not the first start.

Weaknesses, kept on purpose: publishers must know all subscribers, and searches flood the network. A node sends at most ten
requests per second, so many subscribers are found slowly. After a reboot it routes nothing for 15 s. Each one-way link on
the route can cost a search one of its three to seven requests.
"""

from typing import Annotated, NamedTuple, Protocol

from engine.core.declare import (
    Column,
    Input,
    Int,
    Layer,
    Message,
    Net,
    NodeId,
    ProtocolSpec,
    Sparse,
)
from engine.core.profile import Family, Profile
from engine.core.promises import Promises
from engine.core.search import where_not
from engine.layers import application
from engine.layers.aodv import AODV_LAYER, AodvState, Arrived, Send
from engine.layers.application import Publish, Subscribe, Unsubscribe


class Unicasts(NamedTuple):
    """A node's own subscriptions, and the subscriptions of all other nodes."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    all_wants: Annotated[Sparse[int], "node", Input("its subscribed channels", 0, "channels")]


class Next(NamedTuple):
    """A message to the publisher itself: send an event to the next subscriber, from node s on."""

    s: Annotated[int, NodeId("subscriber")]
    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]


class UnicastState(AodvState, Protocol):
    """The complete state, as rules see it."""

    @property
    def unicasts(self) -> Unicasts: ...


def on_subscribe(st: UnicastState, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.unicasts.wants[v] |= 1 << m.channel


def on_unsubscribe(st: UnicastState, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.unicasts.wants[v] &= ~(1 << m.channel)


def on_publish(st: UnicastState, net: Net, v: int, j: int, m: Publish) -> None:
    net.after(v, 0.0, Next(0, m.channel, m.publication))


def on_next(st: UnicastState, net: Net, v: int, j: int, m: Next) -> None:
    """Hand the event to AODV for the first subscriber from `m.s` on, and schedule the same for the next subscriber."""
    # `all_wants[v][s]` has one bit for each channel of node s. The search skips the nodes without subscriptions.
    for s in where_not(st.unicasts.all_wants[v], 0, m.s):
        if s != v and st.unicasts.all_wants[v][s] >> m.channel & 1:
            net.after(v, 0.0, Send(s, m.channel, m.publication))
            if s + 1 < st.env.n:
                net.after(v, 0.0, Next(s + 1, m.channel, m.publication))
            return


def on_arrived(st: UnicastState, net: Net, v: int, j: int, m: Arrived) -> None:
    if st.unicasts.wants[v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)


UNICASTS = Layer(
    name="unicasts",
    key="unicasts",
    title="Unicasts",
    summary="The publisher sends one message to each subscriber.",
    state=Unicasts,
    every={},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Next: on_next,
        Arrived: on_arrived,
    },
    messages=(Message(Next, "next", "local", "The next subscriber of an event."),),
    overlays={"subscriptions": {"wants": "wants"}},
)


AODV = ProtocolSpec(
    name="aodv",
    title="AODV",
    summary="The publisher sends a separate copy to each subscriber, over routes that are discovered on demand.",
    source="Perkins, Belding-Royer, Das: Ad hoc On-Demand Distance Vector (AODV) Routing, RFC 3561 (2003)",
    layers=(AODV_LAYER, UNICASTS),
    params=(application.CHANNELS,),
    requests=application.REQUESTS,
    stabilises=False,
    promises=Promises(settle_s=40.0, deliver_s=25.0, subscribe_s=0.0),
    profile=Profile(
        full_name="Ad hoc On-Demand Distance Vector (AODV)",
        family=Family.MOVING,
        how="The publisher sends a separate copy to each subscriber. If it has no route, it "
        "floods a request, and the reply sets up a route on its way back. A broken route is "
        "reported, and discovered again when needed.",
        assumes=(
            "Publishers know all subscribers at once, and this costs no message.",
            "For quick repair, the radio tells a sender that a message was not acknowledged.",
        ),
    ),
)
