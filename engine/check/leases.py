"""Tests whether the routes of an exercise's answer are leases, which end unless they are renewed.

Deliveries and message counts cannot show this: a protocol that keeps its routes until a message cancels them behaves like a
protocol with leases for as long as its messages arrive. So the test takes these messages away. It simulates the scenario
up to its first publication, when the routes are known to work. From then on the answer's rules receive nothing from their
neighbours, while the layers below work as usual. After the settling time the publications are made, and only the messages
that they cause are received. If they still reach every subscriber, the routes have not ended.

The same test is then made on a short line: for each channel by itself, while publications continue, and with each value
that a fault can write into a variable of the answer. Random corruption would rarely leave a route that never ends where it
costs enough messages.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise, product
from math import inf
from typing import Any

from engine.check.case import Case, Event
from engine.check.domains import own_fields
from engine.check.guard import Guard
from engine.check.stand_ins import document_of
from engine.core.declare import NONE, Env, Input, Kind, Seconds, Slot
from engine.interpreted.simulator import Simulator
from engine.plugins.parts import is_built_in
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

Rule = Callable[..., None]
MOST_EVENTS = 2_000_000  # ends a message storm that only the blocked messages provoke
LINE = ("A", "B", "C")
MOST_VALUES = 32  # the most values that corruption tries in one variable


def lasting_routes(
    example: Case, protocol: Mapping[str, Any], settle_s: float, deliver_s: float, channels: Sequence[str]
) -> Iterator[str]:
    """Test that routes expire when their renewals are blocked. Raises ScenarioError if a rule fails.

    Yields after each short step: an error message if the routes have not expired, or else "".
    """

    def deliveries(case: Case, start: float, *, blocked: bool = True) -> set[tuple[int, int, int]]:
        """Simulate a case, and return (channel, publisher, receiver) for each delivery of its last publications.

        These are made `settle_s` after `start`. If `blocked` is true, renewals are dropped from `start` on.
        """
        end = start + settle_s
        run = prepared(case, protocol, end + (case.deliver_s or deliver_s))
        if blocked:
            follow_publications(run.simulation.interpreted().sim, start, end)
        run.advance(run.scenario.duration_s, MOST_EVENTS)
        last = (p for p in run.simulation.delivery_log().all if p.t >= end)
        return {(p.channel, p.node, v) for p in last for v in p.delivered}

    def not_leases(which: str) -> str:
        """Return the error message for publications that were still delivered without renewals."""
        return (
            f"The routes are not leases. The check blocked the messages of your rules for {settle_s:g} s, so that nothing "
            f"was renewed, but {which} then still reached every subscriber. Let a route end by itself unless it is renewed."
        )

    # First test: postpone the example's publications by the settling time. Blocking the renewals must lose a delivery.
    start = next(event["t"] for event in example.events if event["do"] == "publish")
    earlier = [event for event in example.events if event["t"] < start]
    publications = [{**event, "t": start + settle_s} for event in example.events if event["do"] == "publish"]
    case = replace(example, events=(*earlier, *publications))
    yield (
        "" if deliveries(case, start, blocked=False) - deliveries(case, start) else not_leases("publications")
    )

    # Second test: on a line of three nodes, blocking must lose a delivery on every channel.
    line = _line(example.seed, settle_s, channels)
    with_renewals, without_renewals = deliveries(line, settle_s, blocked=False), deliveries(line, settle_s)
    expired_channels = {channel for channel, _, _ in with_renewals - without_renewals}
    yield "" if len(expired_channels) == len(channels) else not_leases("the publications of one channel")

    # A design may send in one direction without a route, so only additional deliveries count.
    # The ends publish in separate runs, because a publication may carry a renewal for the way back.
    for publisher in (LINE[0], LINE[-1]):
        busy = _line(example.seed, settle_s, channels, *traffic([publisher], channels, settle_s))
        if any(LINE[v] == publisher for _, v, _ in deliveries(busy, settle_s) - without_renewals):
            yield (
                f"Publications keep the routes alive. The check blocked your renewals for {settle_s:g} s while a node "
                "published once a second, and the routes did not end. Let only a renewal extend a lease."
            )
        yield ""

    # Last test: no value that a fault writes may keep a route alive.
    for fault, description in faults(line, protocol, settle_s):
        if deliveries(_line(example.seed, settle_s, channels, fault), settle_s) - without_renewals:
            yield (
                f"A stale route does not end. {description}, and nothing was renewed, but publications still followed the "
                f"routes {settle_s:g} s later. A route must end in that time, whichever declared value a fault writes."
            )
        yield ""


def prepared(case: Case, protocol: Mapping[str, Any], duration_s: float) -> Run:
    """Return a new run of the case with a `Guard` installed. Nothing has been simulated yet."""
    run = Run(load_scenario(document_of(case, protocol, duration_s)), trace="none", drawn=False, judged=False)
    Guard(run.simulation.interpreted().sim)
    return run


def requests(do: str, t: float, pairs: Iterable[tuple[str, str]]) -> list[Event]:
    """Return an event at time t for each (node, channel). `do` is "subscribe", "unsubscribe" or "publish"."""
    return [{"t": t, "do": do, "node": v, "channel": channel} for v, channel in pairs]


def traffic(publishers: Sequence[str], channels: Sequence[str], settle_s: float) -> list[Event]:
    """Return events by which each publisher publishes on each channel once a second, from `settle_s` to 2 · `settle_s`."""
    pairs = list(product(publishers, channels))
    return [event for k in range(int(settle_s)) for event in requests("publish", settle_s + k, pairs)]


def faults(network: Case, protocol: Mapping[str, Any], t: float) -> Iterator[tuple[Event, str]]:
    """Yield corruptions at time t that each write one value into one variable of the answer, each with its description."""
    sim = prepared(network, protocol, t).simulation.interpreted().sim
    layers = {layer.key: layer.name for layer in sim.spec.layers}
    source = sim.spec.origin.text if sim.spec.origin else ""
    for key, f in own_fields(sim.spec):
        for value in _values(f.kind, sim.st.env, source, t):
            fault = {
                "t": t,
                "do": "corrupt",
                "node": "*",
                "layer": layers[key],
                "field": f.name,
                "value": value,
            }
            shown = f"{value:,}".removesuffix(".0")
            yield fault, f"A fault wrote {shown} into every entry of st.{key}.{f.name}"


def on_line(seed: int, events: Sequence[Event] = ()) -> Case:
    """Return a case with these events on the line network A–B–C."""
    return Case(seed, LINE, tuple(pairwise(LINE)), events=tuple(events))


def _line(seed: int, settle_s: float, channels: Sequence[str], *meanwhile: Event) -> Case:
    """Return a case on A–B–C in which both ends subscribe to each channel, and publish after two settling times."""
    pairs = list(product((LINE[0], LINE[-1]), channels))
    events = (*requests("subscribe", 0, pairs), *meanwhile, *requests("publish", 2 * settle_s, pairs))
    return on_line(seed, events)


def _values(kind: Kind, env: Env, source: str, now: float) -> Sequence[float]:
    """Return the values that corruption should write into a variable of this kind.

    A small domain is tried completely. Of a large domain, the bounds and the numbers in the protocol's `source` code are
    tried, each ± 1. A time stamp gets 0, `now`, a time in the future and its upper bound.
    """
    if isinstance(kind, Input):
        return []
    if isinstance(kind, Seconds):
        return [0, min(now, kind.latest), min(3 * now, kind.latest), int(kind.latest)]
    low, high = (NONE, 0) if isinstance(kind, Slot) else (kind.lo, kind.top(env))
    if high - low < MOST_VALUES:
        return list(range(low, high + 1))
    numbers = [high, low, 0, *map(int, re.findall(r"\b\d{1,15}\b", source))]
    # Remove duplicates but keep the order. Beyond 2**53, a JSON number is not exact in JavaScript.
    near = dict.fromkeys(x + step for x in numbers for step in (0, -1, 1))
    return [x for x in near if max(low, -(2**53)) <= x <= min(high, 2**53)][:MOST_VALUES]


def follow_publications(sim: Simulator, since_s: float = inf, until_s: float = inf) -> dict[int, set[int]]:
    """Wrap the answer's handlers to track which nodes the messages caused by each publication reach.

    Returns these nodes by publication number. The dictionary is filled as the run proceeds.

    From `since_s` on, the answer receives no other messages. Until `until_s`, a publication then reaches each node only
    once, because a reply to it may be a renewal.
    """
    publish = sim.spec.services["publish"]
    by_number: dict[int, set[int]] = {}
    reached: dict[int, set[int]] = {}  # by the sequence number of each message that a publication has caused

    def blocking(rule: Rule) -> Rule:
        """Return a handler that tracks the messages of publications, and drops the other messages from `since_s` on."""

        def handle(st: Any, net: Any, v: int, j: int, m: Any) -> None:
            """Run the rule for a message that stems from a publication, is local (j < 0), or comes before `since_s`."""
            first_seq = sim.seq
            # `sim.cause` is the sequence number of the event that is being handled.
            if type(m) is publish or sim.cause in reached:
                visited = reached.get(sim.cause) or by_number.setdefault(m[1], set())  # the request's number
                if j < 0 or v not in visited or not since_s <= sim.now < until_s:
                    visited.add(v)
                    rule(st, net, v, j, m)
                    # The messages that the rule has just sent belong to the same publication.
                    reached.update(dict.fromkeys(range(first_seq, sim.seq), visited))
            elif j < 0 or sim.now < since_s:
                rule(st, net, v, j, m)

        return handle

    for kind, handler in enumerate(sim.handlers):
        if not is_built_in(sim.spec.handler(kind)):
            sim.handlers[kind] = blocking(handler)
            sim.fused[sim.handlers[kind]] = None
    return by_number
