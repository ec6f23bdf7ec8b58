"""Defines protocols that violate the engines' limits or stress the event queue, for tests of the engines."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Annotated, Any, NamedTuple

import numpy as np

from engine.core.declare import (
    Column,
    Input,
    Int,
    Ints,
    Layer,
    Message,
    Net,
    NodeId,
    Param,
    ProtocolSpec,
    RoutedNet,
    Table,
)
from engine.layers.routing import routed

(
    NOTHING,
    LONG_LIST,
    NEGATIVE_SIZE,
    BAD_SLOT,
    PAST,
    TOO_LARGE,
    FLOOD,
    FLOOD_LISTS,
    FLOOD_SELF,
    FLOOD_APPLICATION,
    FLOOD_TRACE,
    CONSTANT_LIST,
    NO_NODE,
) = range(13)
LONGER_THAN_ANY_ROW = np.zeros(99, np.int64)


class Odd(NamedTuple):
    """The state of a node in these test protocols."""

    degree: Annotated[Column[int], Input("neighbours", 0, "n")]
    peer: Annotated[Table[int], "slot", Input("neighbour", 0, "node")]
    small: Annotated[Column[int], Int("few", 0, 9)]
    heard: Annotated[Column[int], Int("messages heard", 0, 1 << 40)]
    latest: Annotated[Column[int], Int("a number from the latest", 0, 1 << 40)]


class Ping(NamedTuple):
    """A message with one number."""

    number: Annotated[int, Int("number", 0, 1 << 40)]


class Roll(NamedTuple):
    """A message with a list of the sender's neighbours."""

    size: Annotated[int, Int("nodes", 0, "n")]
    who: Annotated[Ints, Int("node", 0, "node")]


def stray(st: Any, net: Net, v: int) -> None:  # noqa: C901 - the compiled subset of Python has no tables of functions
    """At node 1, commit the violation that the parameter `fault` selects, such as an invalid slot or endless sends."""
    fault, odd = st.par.fault, st.odd
    if v != 1:
        return
    if fault == NOTHING:
        net.broadcast(v, Roll(odd.degree[v], odd.peer[v]))
    elif fault == LONG_LIST:
        net.broadcast(v, Roll(odd.degree[v] + 7, odd.peer[v]))
    elif fault == NEGATIVE_SIZE:
        net.after(v, 1.0, Roll(-1, odd.peer[v]))
    elif fault == BAD_SLOT:
        net.unicast(v, odd.degree[v], Ping(1))
    elif fault == PAST:
        net.after(v, -0.5, Ping(1))
    elif fault == TOO_LARGE:
        odd.small[v] = 1000
    elif fault == CONSTANT_LIST:
        net.after(v, 1.0, Roll(len(LONGER_THAN_ANY_ROW), LONGER_THAN_ANY_ROW))
    while fault == FLOOD:
        net.broadcast(v, Ping(2))
    while fault == FLOOD_LISTS:
        net.broadcast(v, Roll(odd.degree[v], odd.peer[v]))
    while fault == FLOOD_SELF:
        net.after(v, 1.0, Ping(3))
    while fault == FLOOD_APPLICATION:
        net.deliver(v, 0, 1)
    while fault == FLOOD_TRACE:
        net.count_routed(v, 1)


def on_ping(st: Any, net: Net, v: int, j: int, m: Ping) -> None:
    """Count the message, and mix its number into a checksum that depends on the order of arrival."""
    st.odd.heard[v] += 1
    st.odd.latest[v] = (st.odd.latest[v] * 31 + m.number) % 1000003


def on_roll(st: Any, net: Net, v: int, j: int, m: Roll) -> None:
    """Count the message, and mix its list into a checksum that depends on the order of arrival."""
    st.odd.heard[v] += 1
    for i in range(m.size):
        st.odd.latest[v] = (st.odd.latest[v] * 31 + m.who[i]) % 1000003


def hurry(st: Any, net: Net, v: int) -> None:
    """Schedule four messages to this node: within an hour, within 5 s, at a full second, and a list in 0.25 s."""
    number = st.odd.heard[v]
    net.after(v, 3600.0 * net.uniform(v), Ping(number))
    u = net.uniform(v)
    net.after(v, 5.0 * u * u * u, Ping(number + 1))
    net.after(v, float(int(net.now()) + 2) - net.now(), Ping(number + 2))
    net.after(v, 0.25, Roll(st.odd.degree[v], st.odd.peer[v]))


def rest(st: Any, net: Net, v: int) -> None:
    """Broadcast the node's checksum of received messages. This timer has a very long period."""
    net.broadcast(v, Ping(st.odd.latest[v]))


def spec(name: str, every: Mapping[Any, str], params: tuple[Param, ...]) -> ProtocolSpec:
    """Return a protocol with one layer that has these periodic timers and parameters."""
    layer = Layer(
        name="odd",
        key="odd",
        title="Odd",
        summary="",
        state=Odd,
        every=every,
        on={Ping: on_ping, Roll: on_roll},
        messages=(Message(Ping, "PING", "structure", ""), Message(Roll, "ROLL", "structure", "")),
        params=params,
    )
    return ProtocolSpec(name, name, "", "", (layer,), stabilises=False)


STRAYING = spec(
    "straying",
    {stray: "stray_s"},
    (Param("stray_s", 1.0, "", "", 0.1, 60.0), Param("fault", 0, "", "", 0, NO_NODE)),
)
UNEVEN = spec(
    "uneven",
    {hurry: "hurry_s", rest: "rest_s"},
    (
        Param("hurry_s", 0.001, "", "", 0.0001, 60.0),
        Param("rest_s", 1000.0, "", "", 1.0, 1e4),
    ),
)


def with_timer(rule: Any, name: str = "made-up") -> ProtocolSpec:
    """Return the protocol STRAYING with this rule as its periodic timer."""
    (layer,) = STRAYING.layers
    return replace(STRAYING, name=name, layers=(replace(layer, every={rule: "stray_s"}),))


class Ask(NamedTuple):
    """A routed request to any node, or the reply to such a request."""

    to: Annotated[int, NodeId("to")]
    sender: Annotated[int, NodeId("sender")]
    answers: Annotated[int, Int("answers to come", 0, 1)]


def ask(st: Any, net: RoutedNet, v: int) -> None:
    """Send a request to a random node, after the violation that the parameter `fault` selects."""
    if st.par.fault == NO_NODE:
        net.send(v, Ask(st.env.n + v, v, 1))
    elif st.par.fault == BAD_SLOT:
        net.unicast(v, st.odd.degree[v], Ask(v, v, 0))
    while st.par.fault == FLOOD:
        net.unicast(v, 0, Ask(v, v, 0))
    net.send(v, Ask(int(net.uniform(v) * st.env.n), v, 1))


def on_ask(st: Any, net: RoutedNet, v: int, j: int, m: Ask) -> None:
    """Count the message, add its last hop to a checksum, and send a reply if it is a request."""
    st.odd.heard[v] += 1
    st.odd.latest[v] += net.sender(v, j) + 1
    if m.answers == 1:
        net.send(v, Ask(m.sender, v, 0))


_ASKING = replace(
    STRAYING,
    name="asking",
    layers=(
        replace(
            STRAYING.layers[0],
            every={ask: "stray_s"},
            on={Ask: on_ask},
            messages=(Message(Ask, "ASK", "structure", ""),),
        ),
    ),
)
ASKING = routed(_ASKING)
"""A protocol that sends only routed messages to distant nodes."""
