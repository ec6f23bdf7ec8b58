"""A ready-made bottom layer: which channels the application of a node subscribes to. It sends nothing.

The layer above it needs a rule for `Publish`, and asks `is_subscribed` before it delivers.
"""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import Column, Handler, Input, Layer, Net
from engine.layers.application import CHANNELS, REQUESTS, Subscribe, Unsubscribe


class Subscriptions(NamedTuple):
    """The channels that the application of each node subscribes to."""

    wants: Annotated[Column[int], Input("subscribed channels", 0, "channels")]


def is_subscribed(st: Any, v: int, channel: int) -> bool:
    """Whether the application of node v subscribes to this channel."""
    return bool(st.subscriptions.wants[v] >> channel & 1)


def on_subscribe(st: Any, net: Net, v: int, j: int, m: Subscribe) -> None:
    st.subscriptions.wants[v] |= 1 << m.channel


def on_unsubscribe(st: Any, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    st.subscriptions.wants[v] &= ~(1 << m.channel)


HANDLERS: dict[type, Handler] = {Subscribe: on_subscribe, Unsubscribe: on_unsubscribe}
SUBSCRIPTIONS = Layer(
    "subscriptions",
    state=Subscriptions,
    on=HANDLERS,
    params=(CHANNELS,),
    overlays={"subscriptions": {"wants": "wants"}},
    requests=REQUESTS,
)
