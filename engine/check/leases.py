"""Test whether the routes of an exercise's answer are leases, which end unless they are renewed.

Deliveries and message counts cannot show this: a protocol that keeps its routes until a message cancels them behaves like a
protocol with leases for as long as its messages arrive. So the test takes these messages away. It simulates the scenario
up to its first publication, when the routes are known to work. From then on the answer's rules receive nothing from their
neighbours, while the layers below work as usual. After the settling time the publications are made, and only the messages
that they cause are received. If they still reach every subscriber, the routes have not ended.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from engine.check.case import Case
from engine.check.guard import Guard
from engine.core.simulator import Simulator
from engine.plugins.parts import is_built_in
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

Rule = Callable[..., None]
MOST_EVENTS = 2_000_000  # ends a message storm that only the blocked messages provoke


def lasting_routes(example: Case, protocol: Mapping[str, Any], settle_s: float, deliver_s: float) -> str:
    """A sentence about routes that do not end; empty if they end. Raises ScenarioError if a rule fails."""
    start = next(event["t"] for event in example.events if event["do"] == "publish")
    earlier = [event for event in example.events if event["t"] < start]
    publications = [{**event, "t": start + settle_s} for event in example.events if event["do"] == "publish"]
    case = replace(example, events=(*earlier, *publications))
    document = case.document(protocol, start + settle_s + (example.deliver_s or deliver_s))

    def deliveries(*, blocked: bool) -> set[tuple[int, int]]:
        run = Run(load_scenario(document), trace="none", drawn=False, judged=False)
        sim = run.simulation.interpreted().sim
        Guard(sim)
        if blocked:
            _block_renewals(sim, start)
        run.advance(document["duration_s"], MOST_EVENTS)
        return {(p.number, v) for p in run.simulation.delivery_log().all for v in p.delivered}

    if deliveries(blocked=False) - deliveries(blocked=True):
        return ""
    return (
        f"The routes are not leases. The check blocked the messages of your rules for {settle_s:g} s, so that nothing "
        "was renewed, but publications then still reached every subscriber. Let a route end by itself unless it is renewed."
    )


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
