"""This ready-made bottom layer records which channels a node's application subscribes to. It sends nothing.

The layer above it needs a rule for `Publish`, and asks `is_subscribed` before it delivers. That layer may also have rules
for `Subscribe` and `Unsubscribe`: see `sharing_requests`.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any, NamedTuple

from engine.core.declare import Column, Handler, Input, Layer, Message, Net, ProtocolSpec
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


# --- for a higher layer that reacts to subscriptions


class Subscribed(NamedTuple):
    """The application has subscribed, or the node has restarted with this subscription."""

    channel: int


class Unsubscribed(NamedTuple):
    """The application has unsubscribed."""

    channel: int


def pass_subscribe_on(st: Any, net: Net, v: int, j: int, m: Subscribe) -> None:
    """Record a subscription, and notify the layer above with `Subscribed`."""
    on_subscribe(st, net, v, j, m)
    net.after(v, 0.0, Subscribed(m.channel))


def pass_unsubscribe_on(st: Any, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    """Record an unsubscription, and notify the layer above with `Unsubscribed`."""
    on_unsubscribe(st, net, v, j, m)
    net.after(v, 0.0, Unsubscribed(m.channel))


def sharing_requests(spec: ProtocolSpec) -> ProtocolSpec:
    """Return the protocol rewired so that a higher layer's rule for `Subscribe` or `Unsubscribe` runs after this layer's.

    Every engine has one rule for each type of message, and a layer writes only its own state. So this layer passes the
    request on in a message to the node itself, which has the same field. A restart erases what the other layer has made of
    the subscriptions, so `Environment.restore_node` repeats them.
    """
    layers = list(spec.layers)
    for request, passed, rule in (
        (Subscribe, Subscribed, pass_subscribe_on),
        (Unsubscribe, Unsubscribed, pass_unsubscribe_on),
    ):
        rules: list[object] = [x.on for x in layers]  # the declaration has not been checked yet
        # `having` indexes the layers with a rule for this request, and `own` those whose rule is this module's.
        having = [k for k, on in enumerate(rules) if isinstance(on, Mapping) and request in on]
        own = [k for k in having if layers[k].on[request] is HANDLERS[request]]
        # Rewire only if exactly two layers handle the request, and only the lower layer uses this module's rule.
        if len(having) == 2 and own == having[:1]:
            lower, upper = (layers[k] for k in having)
            local = Message(passed, passed.__name__.lower(), "local", passed.__doc__ or "")
            layers[having[0]] = replace(lower, on={**lower.on, request: rule})
            on = {passed if m is request else m: handler for m, handler in upper.on.items()}
            layers[having[1]] = replace(upper, on=on, messages=(*upper.messages, local))
    return spec if layers == list(spec.layers) else replace(spec, layers=tuple(layers))
