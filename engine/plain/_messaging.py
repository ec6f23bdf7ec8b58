"""Builds the method that sends a message of a protocol's class, and the rule that receives the message."""

from collections.abc import Callable
from typing import Any

from engine.core.declare import NONE, Handler
from engine.plain.messages import Signature
from engine.plain.protocol import Recipients
from engine.plain.values import node_id


def sending_method(signature: Signature) -> Callable[..., None]:
    """Build the method of `self.all` and `self.to(node)` that sends this message."""
    pack, count = signature.pack, len(signature.names)

    def send(self: Recipients, /, *values: Any, **named: Any) -> None:
        """Encode the arguments as a message, and broadcast it (`self.all`) or send it to one neighbour (`self.to`)."""
        node = self._node
        # Keyword arguments and defaults are resolved only if the call needs that, because it is slow.
        m = pack(signature.bound(values, named) if named or len(values) != count else values)
        v, net = node._ringcast_id, node._ringcast_net
        # The slot NONE means a broadcast. On a real node `slot_of` may return None: the message is lost, and was counted.
        if (j := NONE if self._to is None else net.slot_of(v, self._to)) is not None:
            net.unicast(v, j, m)
        else:
            net.give_up(self._to, m)

    send.__name__ = signature.method.__name__  # a snapshot finds a bound method by its name
    return send


def receiving_rule(signature: Signature) -> Handler:
    """Build the rule that decodes this message and calls its `@message` method."""
    method, unpack = signature.method, signature.unpack

    def receive(st: Any, net: Any, v: int, j: int, m: Any) -> None:
        """Call the `@message` method of node v with the sender, who is in slot j, and the decoded arguments of m."""
        # Immutable arguments come with the message as `shared_values`. Otherwise each receiver decodes its own copy.
        w, values = net.sender(v, j), m.shared_values or unpack(m, net.node_name)
        node = st.own.node[v]
        node._ringcast_st, node._ringcast_net = st, net
        method(node, node_id(w, net.node_name(w)), *values)

    def receive_all(st: Any, net: Any, receivers: list[tuple[int, int]], m: Any) -> None:
        """Call the method at all receivers of a broadcast. One or two arguments are spelt out, as `*` is slow."""
        if not receivers:
            return
        # A receiver is a node and its slot for the sender. `values` is None if each node must decode its own copy.
        nodes, values = st.own.node, m.shared_values
        v, j = receivers[0]
        sender, count = nodes[net.sender(v, j)].id, -1 if values is None else len(values)
        for v, _ in receivers:
            node = nodes[v]
            node._ringcast_net = net
            if count == 1:
                method(node, sender, values[0])
            elif count == 2:
                method(node, sender, values[0], values[1])
            else:
                method(node, sender, *(values or unpack(m, net.node_name)))

    receive.__name__ = method.__name__
    # The simulator calls `fused` once for a whole broadcast, instead of `receive` for each receiver.
    vars(receive).update(method=method, fused=receive_all)
    return receive
