"""Defines the smallest possible protocol for tests: one layer and one timer, without a judge or an overlay."""

from typing import Annotated, Any, NamedTuple

from engine.core.declare import Column, Input, Int, Layer, Message, Net, Period, ProtocolSpec, Table


class Heard(NamedTuple):
    """The state of a node: its neighbours, and the number of pings that it has received."""

    degree: Annotated[Column[int], Input("neighbours")]
    peer: Annotated[Table[int], "slot", Input("neighbour")]
    pings: Annotated[Column[int], Int("Pings heard", 0, 1 << 30)]


class Ping(NamedTuple):
    """A periodic broadcast that announces its sender."""

    number: Annotated[int, Int("number", 0, 9)]


def ping(st: Any, net: Net, v: int) -> None:
    net.broadcast(v, Ping(st.heard.degree[v] % 10))


def on_ping(st: Any, net: Net, v: int, j: int, m: Ping) -> None:
    st.heard.pings[v] += 1


MINIMAL = ProtocolSpec(
    name="minimal",
    title="Minimal",
    summary="Nodes say that they are there.",
    source="",
    layers=(
        Layer(
            name="heard",
            key="heard",
            title="Heard",
            summary="How often a neighbour was heard.",
            state=Heard,
            every={ping: "ping_s"},
            on={Ping: on_ping},
            messages=(Message(Ping, "PING", "structure", "I am here."),),
            params=(Period("ping_s", 1.0, "Period", "How often a node pings."),),
        ),
    ),
    stabilises=False,
)
