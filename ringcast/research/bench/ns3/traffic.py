"""Implements the traffic of a case as a protocol, and simulates it in Ringcast. `traffic.cpp` does the same in ns-3."""

import time
from typing import Annotated, Any, NamedTuple

from engine import registry
from engine.core.declare import Column, Input, Int, Layer, Message, Net, Param, ProtocolSpec, Seconds, Table
from engine.layers import application
from engine.layers.application import Publish, Subscribe, Unsubscribe
from engine.radios.radio import Radio
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.research.bench.ns3.cases import DRAIN_S, Case, Outcome

PATTERNS = ("broadcast", "unicast", "chain", "flood")
BROADCAST, UNICAST, CHAIN, FLOOD = range(4)
LARGEST = (1 << 31) - 1


class Tally(NamedTuple):
    """What a node has sent and received."""

    degree: Annotated[Column[int], Input("neighbours")]
    peer: Annotated[Table[int], "slot", Input("neighbour", 0, "node")]
    offered: Annotated[Column[int], Int("messages offered", 0, LARGEST)]
    delivered: Annotated[Column[int], Int("messages delivered", 0, LARGEST)]
    delay_sum_s: Annotated[Column[float], Seconds("sum of their delays")]
    flooded: Annotated[Column[int], Int("floods up to the latest one seen", 0, LARGEST)]


class Data(NamedTuple):
    """A message, and when it was offered."""

    channel: Annotated[int, Int("channel", 0, "channel")]
    publication: Annotated[int, Int("number of the flood", 0, LARGEST)]
    offered_us: Annotated[int, Int("microseconds", 0, LARGEST)]


class Due(NamedTuple):
    """A sender's next message is due."""


def on_subscribe(st: Any, net: Net, v: int, j: int, m: Subscribe) -> None:
    """Start sending. The cases use a subscription to make a node a sender."""
    plan(st, net, v)


def on_unsubscribe(st: Any, net: Net, v: int, j: int, m: Unsubscribe) -> None:
    """Do nothing, because no case unsubscribes."""


def on_publish(st: Any, net: Net, v: int, j: int, m: Publish) -> None:
    """Start a flood."""
    st.tally.flooded[v] = m.publication + 1
    offer(st, net, v, m.publication)


def on_due(st: Any, net: Net, v: int, j: int, m: Due) -> None:
    """Send a new message when node v's traffic timer expires, and schedule the next message."""
    offer(st, net, v, 0)
    plan(st, net, v)


def on_data(st: Any, net: Net, v: int, j: int, m: Data) -> None:
    """Count a received message, forward it, or both, as the traffic pattern requires."""
    if st.par.pattern == FLOOD:
        # Floods are numbered in order. Node v ignores a flood if it has already seen this flood or a later flood.
        if m.publication >= st.tally.flooded[v]:
            st.tally.flooded[v] = m.publication + 1
            count(st, net, v, m)
            send(st, net, v, m)
    # In all other patterns, node 0 is the only destination.
    elif v == 0:
        count(st, net, v, m)
    elif st.par.pattern == CHAIN:
        send(st, net, v, m)


def plan(st: Any, net: Net, v: int) -> None:
    """Schedule node v's next message after a random gap, unless that falls after the end of the traffic."""
    gap_s = net.uniform(v) * 2.0 / st.par.rate_per_s
    if net.now() + gap_s < st.par.duration_s:
        net.after(v, gap_s, Due())


def offer(st: Any, net: Net, v: int, number: int) -> None:
    """Send a new message with the current time, and count it as offered."""
    st.tally.offered[v] += 1
    send(st, net, v, Data(0, number, int(net.now() * 1e6 + 0.5)))


def send(st: Any, net: Net, v: int, m: Data) -> None:
    """Broadcast the message, or unicast it to its next hop, depending on the traffic pattern."""
    if st.par.pattern == BROADCAST or st.par.pattern == FLOOD:
        net.broadcast(v, m)
    else:
        to = v - 1 if st.par.pattern == CHAIN else 0
        for j in range(st.tally.degree[v]):
            if st.tally.peer[v][j] == to:
                net.unicast(v, j, m)


def count(st: Any, net: Net, v: int, m: Data) -> None:
    """Count a message as delivered at node v, and add its delay to the sum."""
    st.tally.delivered[v] += 1
    st.tally.delay_sum_s[v] += net.now() - m.offered_us / 1e6


LAYER = Layer(
    name="traffic",
    key="tally",
    title="Traffic",
    summary="Sends messages in a pattern, and counts those that arrive.",
    state=Tally,
    every={},
    on={
        Subscribe: on_subscribe,
        Unsubscribe: on_unsubscribe,
        Publish: on_publish,
        Due: on_due,
        Data: on_data,
    },
    messages=(
        Message(Data, "DATA", "publication", "A message of the case."),
        Message(Due, "due", "local", "The next message is due."),
    ),
    params=(
        Param("pattern", 0, "Pattern", "Broadcast, unicast, chain or flood.", 0, len(PATTERNS) - 1),
        Param("rate_per_s", 1.0, "Rate", "Messages of each sender.", 0.001, 10_000.0),
        Param("duration_s", 1.0, "Duration", "How long messages are offered.", 0.0, 2000.0),
    ),
)
TRAFFIC = ProtocolSpec(
    name="ns3-traffic",
    title="Traffic beside ns-3",
    summary=LAYER.summary,
    source="",
    layers=(LAYER,),
    params=(application.CHANNELS,),
    requests=application.REQUESTS,
    stabilises=False,
)


def document(case: Case, seed: int, radio: Radio) -> dict[str, Any]:
    """Return the scenario document of a case."""
    # Each start is (command, node, time). In this protocol, "subscribe" makes a node begin to send.
    if case.pattern == "flood":
        starts = [("publish", v, k / case.rate_per_s) for k, v in enumerate(case.origins, 1)]
    else:
        first_sender = case.nodes - 1 if case.pattern == "chain" else 1
        starts = [("subscribe", v, 0.0) for v in range(first_sender, case.nodes)]
    nodes = [{"id": v, "x": x, "y": y} for v, (x, y) in enumerate(case.positions(seed))]
    params = {"rate_per_s": case.rate_per_s, "duration_s": case.duration_s}
    return {
        "version": 1,
        "seed": seed,
        "topology": {"kind": "explicit", "nodes": nodes, "range_m": 1},  # the radio makes the links
        "radio": radio.model_dump(),
        "protocol": {"name": TRAFFIC.name, "params": {"pattern": PATTERNS.index(case.pattern), **params}},
        "events": [{"t": t, "do": do, "node": v, "channel": "c"} for do, v, t in starts],
        "duration_s": case.duration_s + DRAIN_S,
    }


def play(case: Case, seed: int, engine: str, radio: Radio | None = None) -> Outcome:
    """Simulate a case in Ringcast, with the digest and without judges. `radio`, if given, replaces the case's radio."""
    # A scenario can name only a registered protocol, so the traffic protocol is registered for this run.
    registry.PROTOCOLS[TRAFFIC.name] = TRAFFIC
    try:
        start = time.process_time()
        scenario = load_scenario(document(case, seed, radio or case.radio))
        run = Run(scenario, trace="none", engine=engine, drawn=False, judged=False)
        run.advance(0.0)
        ready = time.process_time()
        run.advance(run.scenario.duration_s)
        end = time.process_time()
    finally:
        del registry.PROTOCOLS[TRAFFIC.name]
    tally = run.simulation.state().tally
    return Outcome(
        sum(tally.offered), sum(tally.delivered), sum(tally.delay_sum_s), ready - start, end - ready
    )
