"""Defines a tiny store-and-forward protocol: each node stores the latest publication, and forwards it on a timer."""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import Column, Flag, Input, Int, Layer, Message, Net, Period, ProtocolSpec
from engine.layers import application
from engine.layers.application import Publish, Subscribe, Unsubscribe


class Store(NamedTuple):
    """The state of a node: its subscriptions, and the latest publication that it has received."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]
    publication: Annotated[Column[int], Int("publication", 0, 1 << 30)]
    channel: Annotated[Column[int], Int("channel", 0, "channel")]
    waiting: Annotated[Column[int], Flag("to be passed on")]


class Pub(NamedTuple):
    """A publication."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("publication", 0, 0)]


def on_subscribe(st: Any, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.store.wants[v] |= 1 << m.channel


def on_unsubscribe(st: Any, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.store.wants[v] &= ~(1 << m.channel)


def on_pub(st: Any, net: Net, v: int, j: int, m: Pub) -> None:
    if m.publication > st.store.publication[v]:
        st.store.publication[v], st.store.channel[v], st.store.waiting[v] = m.publication, m.channel, 1


def pass_on(st: Any, net: Net, v: int) -> None:
    """If the stored publication is new, deliver it if the node subscribes, and broadcast it."""
    if st.store.waiting[v]:
        st.store.waiting[v] = 0
        if st.store.wants[v] >> st.store.channel[v] & 1:
            net.deliver(v, st.store.channel[v], st.store.publication[v])
        net.broadcast(v, Pub(st.store.channel[v], st.store.publication[v]))


STORE_AND_FORWARD = ProtocolSpec(
    name="store-and-forward",
    title="Store and forward",
    summary="Nodes keep the latest publication, and their timers pass it on.",
    source="",
    layers=(
        Layer(
            name="store",
            key="store",
            title="Store",
            summary="The latest publication.",
            state=Store,
            every={pass_on: "pass_on_s"},
            on={Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Publish: on_pub, Pub: on_pub},
            messages=(Message(Pub, "PUB", "publication", "A publication."),),
            overlays={"subscriptions": {"wants": "wants"}},
            params=(Period("pass_on_s", 1.0, "Period", "How often publications leave."),),
        ),
    ),
    params=(application.CHANNELS,),
    requests=application.REQUESTS,
    stabilises=False,
)
