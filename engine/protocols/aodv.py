"""AODV as publish/subscribe: the publisher sends each event to every subscriber by itself.

Source: the baseline of MFT §6; routes as in RFC 3561 (engine/layers/aodv.py). In MFT, publishers know all subscribers
from the beginning. Here the engine tells them of every subscription at once, which costs no message.

An event takes as many messages as there are links on the ways to all subscribers, and the searches for these ways.
Stabilises: no.

Weaknesses, kept on purpose: publishers must know all subscribers, and searches flood the network.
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
    Table,
)
from engine.layers import application
from engine.layers.aodv import AODV_LAYER, AodvState, Arrived, Send
from engine.layers.application import Publish, Subscribe, Unsubscribe


class Unicasts(NamedTuple):
    """What a node wants, and what all others want."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    all_wants: Annotated[Table[int], "node", Input("its subscribed channels", 0, "channels")]


class Next(NamedTuple):
    """To oneself: send an event to the next subscriber, from node s on."""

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
    for s in range(max(0, m.s), st.env.n):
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
    summary="The publisher sends to each subscriber by itself, over routes that are looked for when needed.",
    source="Perkins, Belding-Royer, Das: Ad hoc On-Demand Distance Vector (AODV) Routing, RFC 3561 (2003)",
    layers=(AODV_LAYER, UNICASTS),
    params=(application.CHANNELS,),
    requests=application.REQUESTS,
    stabilises=False,
)
