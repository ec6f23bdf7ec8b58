"""Test whether the routes of an exercise's answer are leases, which end unless they are renewed.

Deliveries and message counts cannot show this: a protocol that keeps its routes until a message cancels them behaves like a
protocol with leases for as long as its messages arrive. So the test takes these messages away. It simulates the scenario
up to its first publication, when the routes are known to work. From then on the answer's rules receive nothing from their
neighbours, while the layers below work as usual. After the settling time the publications are made, and only the messages
that they cause are received. If they still reach every subscriber, the routes have not ended.

The same test is then made on a short line, for each channel by itself, and with each value that a fault can write into a
variable of the answer. Random corruption would rarely leave a route that never ends where it costs enough messages.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import pairwise, product
from typing import Any

from engine.check.case import Case, Event
from engine.check.domains import own_fields
from engine.check.generate import CHANNELS
from engine.check.guard import Guard
from engine.core.declare import NONE, Env, Input, Kind, Seconds, Slot
from engine.core.simulator import Simulator
from engine.plugins.parts import is_built_in
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

Rule = Callable[..., None]
MOST_EVENTS = 2_000_000  # ends a message storm that only the blocked messages provoke
LINE = ("A", "B", "C")
MOST_VALUES = 32  # of one variable


def lasting_routes(
    example: Case, protocol: Mapping[str, Any], settle_s: float, deliver_s: float
) -> Iterator[str]:
    """After each short step: a sentence about routes that do not end, or else "". Raises ScenarioError if a rule fails."""

    def deliveries(case: Case, start: float, *, blocked: bool = True) -> set[tuple[int, int]]:
        run = _run(case, protocol, start + settle_s + (case.deliver_s or deliver_s))
        if blocked:
            _block_renewals(run.simulation.interpreted().sim, start)
        run.advance(run.scenario.duration_s, MOST_EVENTS)
        return {(p.number, v) for p in run.simulation.delivery_log().all for v in p.delivered}

    def not_leases(which: str) -> str:
        return (
            f"The routes are not leases. The check blocked the messages of your rules for {settle_s:g} s, so that nothing "
            f"was renewed, but {which} then still reached every subscriber. Let a route end by itself unless it is renewed."
        )

    start = next(event["t"] for event in example.events if event["do"] == "publish")
    earlier = [event for event in example.events if event["t"] < start]
    publications = [{**event, "t": start + settle_s} for event in example.events if event["do"] == "publish"]
    case = replace(example, events=(*earlier, *publications))
    yield (
        "" if deliveries(case, start, blocked=False) - deliveries(case, start) else not_leases("publications")
    )

    line = _line(example.seed, settle_s)
    renewed, usual = deliveries(line, settle_s, blocked=False), deliveries(line, settle_s)
    ended = {(number - 1) % len(CHANNELS) for number, _ in renewed - usual}
    yield "" if len(ended) == len(CHANNELS) else not_leases("the publications of one channel")

    sim = _run(line, protocol, settle_s).simulation.interpreted().sim
    layers = {layer.key: layer.name for layer in sim.spec.layers}
    source = sim.spec.origin.text if sim.spec.origin else ""
    for key, f in own_fields(sim.spec):
        for value in _values(f.kind, sim.st.env, source, settle_s):
            fault = {"do": "corrupt", "node": "*", "layer": layers[key], "field": f.name, "value": value}
            # A design may send in one direction without a route, so only additional deliveries count.
            if deliveries(_line(example.seed, settle_s, fault), settle_s) - usual:
                yield (
                    f"A stale route does not end. A fault wrote {value:,} into every entry of st.{key}.{f.name}, and "
                    f"nothing was renewed, but publications still followed the routes {settle_s:g} s later. "
                    "A route must end in that time, whichever declared value a fault writes."
                )
            yield ""


def _run(case: Case, protocol: Mapping[str, Any], duration_s: float) -> Run:
    run = Run(load_scenario(case.document(protocol, duration_s)), trace="none", drawn=False, judged=False)
    Guard(run.simulation.interpreted().sim)
    return run


def _line(seed: int, settle_s: float, *faults: Event) -> Case:
    """Both ends subscribe to each channel. The faults follow after one settling time, and publications after two."""
    requests = list(product((LINE[0], LINE[-1]), CHANNELS))
    events = (
        *({"t": 0, "do": "subscribe", "node": v, **channel} for v, channel in requests),
        *({"t": settle_s, **fault} for fault in faults),
        *({"t": 2 * settle_s, "do": "publish", "node": v, **channel} for v, channel in requests),
    )
    return Case(seed, LINE, tuple(pairwise(LINE)), events=events)


def _values(kind: Kind, env: Env, source: str, now: float) -> Sequence[float]:
    """All values of a small domain. Of a large domain: its ends, and the values at and beside the numbers in the source."""
    if isinstance(kind, Input):
        return []
    if isinstance(kind, Seconds):
        return [0, min(now, kind.latest), int(kind.latest)]
    low, high = (NONE, 0) if isinstance(kind, Slot) else (kind.lo, kind.top(env))
    if high - low < MOST_VALUES:
        return list(range(low, high + 1))
    numbers = [high, low, 0, *map(int, re.findall(r"\b\d{1,15}\b", source))]
    near = dict.fromkeys(x + step for x in numbers for step in (0, -1, 1))
    return [x for x in near if max(low, -(2**53)) <= x <= min(high, 2**53)][:MOST_VALUES]


def _block_renewals(sim: Simulator, since_s: float) -> None:
    publish = sim.spec.services["publish"]
    caused: set[int] = set()  # the sequence numbers of the messages that publications have caused

    def blocking(rule: Rule) -> Rule:
        def handle(st: Any, net: Any, v: int, j: int, m: Any) -> None:
            first = sim.seq
            if type(m) is publish or sim.cause in caused:
                rule(st, net, v, j, m)
                caused.update(range(first, sim.seq))
            elif j < 0 or sim.now < since_s:
                rule(st, net, v, j, m)

        return handle

    for kind, handler in enumerate(sim.handlers):
        if not is_built_in(sim.spec.handler(kind)):
            sim.handlers[kind] = blocking(handler)
            sim.fused[sim.handlers[kind]] = None
