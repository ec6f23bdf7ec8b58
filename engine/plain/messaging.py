"""Builds the method that sends a message of a protocol's class, and the rule that receives the message."""

from collections.abc import Callable
from typing import Any

from engine.core.declare import NONE, Handler
from engine.plain.copies import copiers
from engine.plain.messages import Signature
from engine.plain.protocol import Recipients
from engine.plain.values import node_id


def sending_method(signature: Signature) -> Callable[..., None]:
    """Build the method of `self.all` and `self.to(node)` that sends this message."""
    pack, count = signature.pack, -1 if signature.keywords else len(signature.names)

    def send(self: Recipients, /, *values: Any, **named: Any) -> None:
        """Encode the arguments as a message, and broadcast it (`self.all`) or send it to one neighbour (`self.to`)."""
        v, net = self._node._ringcast_id, self._node._ringcast_net
        # Keyword arguments and defaults are resolved only if the call needs that, because it is slow.
        m = pack(signature.bound(values, named) if named or len(values) != count else values, net.node_name)
        # The slot NONE means a broadcast. On a real node `slot_of` may return None: the message is lost, and was counted.
        if (j := NONE if self._to is None else net.slot_of(v, self._to)) is not None:
            net.unicast(v, j, m)
        else:
            net.give_up(self._to, m)

    send.__name__ = signature.method.__name__  # a snapshot finds a bound method by its name
    return send


def receiving_rule(signature: Signature) -> Handler:
    """Build the rule that calls the `@message` method of this message, with arguments that are the receiver's own."""
    method = signature.method
    call = _with_keywords(method, signature.keywords) if signature.keywords else method

    def receive(st: Any, net: Any, v: int, j: int, m: Any) -> None:
        """Call the `@message` method of node v with the sender, who is in slot j, and the arguments of m."""
        node, w = st.own.node[v], net.sender(v, j)
        node._ringcast_st, node._ringcast_net = st, net
        values = m.arriving if type(m.arriving) is tuple else _take(m, net)
        call(node, node_id(w, net.node_name(w)), *values)

    def receive_all(st: Any, net: Any, receivers: list[tuple[int, int]], m: Any) -> None:
        """Call the method at all receivers of a broadcast. One or two arguments are spelt out, as `*` is slow."""
        if not receivers:
            return
        nodes, values, mutable = st.own.node, m.arriving, None
        if type(values) is not tuple:
            mutable = copiers(values := _take(m, net))
        # A receiver is a node and its slot for the sender.
        v, j = receivers[0]
        sender, count = nodes[net.sender(v, j)].id, len(values)
        for v, _ in receivers:
            node = nodes[v]
            node._ringcast_net = net
            if mutable:
                for k, copy in mutable:
                    values[k] = copy()
            if count == 1:
                call(node, sender, values[0])
            elif count == 2:
                call(node, sender, values[0], values[1])
            else:
                call(node, sender, *values)

    receive.__name__ = method.__name__
    # The simulator calls `fused` once for a whole broadcast, instead of `receive` for each receiver.
    vars(receive).update(method=method, fused=receive_all)
    return receive


def _take(m: Any, net: Any) -> Any:
    """Return arguments that no other caller gets: first those that came with message m, and afterwards decoded copies."""
    values, m.arriving = m.arriving, None
    return m.signature.unpack(m, net.node_name) if values is None else values


def _with_keywords(method: Callable[..., Any], keywords: tuple[str, ...]) -> Callable[..., Any]:
    """Return a function that passes its last arguments to `method` under these names."""

    def call(*values: Any) -> None:
        split = len(values) - len(keywords)
        method(*values[:split], **dict(zip(keywords, values[split:], strict=True)))

    return call
