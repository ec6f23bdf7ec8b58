"""The search `faults` injects one fault at every point of the interleavings of a request and its messages."""

from collections.abc import Iterator, Sequence
from itertools import permutations
from typing import NamedTuple, TypeAlias

from engine.check.case import Case, Event
from engine.check.exhaustive.interleavings import CHANNELS, Interleavings, Script
from engine.check.exhaustive.job import Part, Scope
from engine.check.exhaustive.orders import (
    LINE,
    MOST_CASES,
    PAIR,
    TRIANGLE,
    X,
    order_of_messages,
    subscribed,
)
from engine.check.exhaustive.referee import Referee, Setting, extended, request
from engine.check.generate import NEED_CYCLES
from engine.core.promises import Promise

TITLE = "Faults at every moment"
OUTAGES_S = (0.5, 10)  # too short for a neighbour to notice, and long enough
LATER_S = 5  # from a fault to a request that follows it
Fault: TypeAlias = tuple[Event, ...]
"""Events whose times count from the moment of the fault."""


class Plan(NamedTuple):
    """One job of this search, which tries each of the faults in each state of the script."""

    script: Script
    faults: tuple[Fault, ...]


def obstacle(setting: Setting) -> str:
    """Return the reason why this search does not apply to the protocol, or "" if it applies."""
    if plan(setting, 0, short=False):
        return ""
    return (
        "none of the promises under test is about a fault" + " that can occur in a tree" * setting.task.trees
    )


def plan(setting: Setting, nodes: int, *, short: bool) -> list[Part]:
    """Return the jobs of the fault search: a small network with its single faults for each promise under test.

    The `short` search has no such jobs. `nodes` is ignored, because these networks have fixed sizes.
    """
    parts = []
    for promise in () if short else setting.promises:
        # Choose the network and its two end nodes. Some faults need a cycle, so that the network stays connected.
        if promise is Promise.CLIENT_MOVES:
            start, first, last = setting.network(PAIR, "AB"), "c0", "c1"
        elif promise in NEED_CYCLES and setting.task.trees:
            continue
        else:
            start, first, last = setting.network(TRIANGLE if promise in NEED_CYCLES else LINE), "A", "C"
        # Without publish/subscribe, the fault is interleaved with one timer firing. Otherwise the last node changes
        # one subscription: once with both ends already subscribed, and once in a network without subscribers.
        scripts = [Script(start, firings=1)]
        if setting.publishes:
            scripts = [
                Script(subscribed(subscribed(start, [first]), [last], CHANNELS[1]), (last,), 1),
                Script(start, (last,), 1, filters=X, contents=X),
            ]
        if faults := tuple(_faults(promise, start)):
            parts += [Part(len(start.nodes), promise, Plan(script, faults)) for script in scripts]
    return parts


def _faults(promise: Promise, case: Case) -> Iterator[Fault]:
    """Yield every single fault in the network that this promise covers."""

    def event(do: str, t: float = 0, **fields: object) -> Event:
        return {"t": t, "do": do, **fields}

    links = [list(link) for link in case.links]
    match promise:
        case Promise.LINK_FAILS | Promise.PARTITION:
            yield from ((event("fail-link", link=link),) for link in links)
        case Promise.ONE_WAY:
            yield from (
                (event("fail-link", link=list(way), oneway=True),) for way in permutations(case.routers, 2)
            )
        case Promise.NODE_FAILS:
            yield from ((event("fail-node", node=node),) for node in case.routers)
        case Promise.REBOOT:
            yield from (
                (event("fail-node", node=node), event("restore-node", t, node=node))
                for node in case.routers
                for t in OUTAGES_S
            )
        case Promise.MERGE:
            yield from (
                (event("fail-link", link=link), event("restore-link", t, link=link))
                for link in links
                for t in OUTAGES_S
            )
        case Promise.JOIN:
            yield (event("add-link", link=["A", "C"]),)
            yield from ((event("add-node", id="D", x=150, y=150, links=[node]),) for node in case.routers)
        case Promise.CLIENT_MOVES:
            homes = zip(case.clients, case.homes, strict=True)
            moves = ((client, to) for client, home in homes for to in case.routers if to != home)
            yield from ((event("attach", node=client, to=to),) for client, to in moves)
        case Promise.CORRUPTION:
            yield from ((event("corrupt", node=node, layer="*"),) for node in case.routers)
            yield (event("corrupt-messages", share=1),)


def describe(setting: Setting, parts: Sequence[Part]) -> Scope:
    """Return the report's description of what this search varies and holds fixed."""
    promises = list(dict.fromkeys(str(part.promise) for part in parts))
    step = "one change of a subscription" if setting.publishes else "one firing of a timer"
    traffic_clause = ", or followed by publications" if setting.publishes else ""
    corruption_note = (
        " Each corruption draws one set of random values." if Promise.CORRUPTION in promises else ""
    )
    # Multiplying a text by a Boolean keeps the text or makes it empty.
    or_ends = " or ends its only subscription" * setting.unsubscribes
    subscriber_note = (
        " Only the last node changes its subscriptions. It makes the first subscription of the network; or, if the "
        f"first and the last node are already subscribers, it adds a second subscription{or_ends}. The middle node and "
        "a node that joins never subscribe, so a fault that harms only their own deliveries is not found."
    ) * setting.publishes
    nodes = setting.spec.nodes
    timer_note = f"{nodes.wording.postponed} " * nodes.may_postpone
    corruption_note = corruption_note and (nodes.wording.corruption or corruption_note)
    return Scope(
        TITLE,
        f"up to {max(len(part.plan.script.start.routers) for part in parts)} routers, 1 fault",
        f"Every single fault of the promise{'s' * (len(promises) > 1)} {', '.join(promises)}, at every point of every "
        f"interleaving of {step} with its messages, and {LATER_S} s before that step{traffic_clause}. The networks have "
        f"3 routers, or 2 routers with a client each. {order_of_messages(setting)}",
        "The network is settled before. After the fault, messages and timers follow the engine's ordinary schedule. "
        f"{timer_note}An outage lasts {OUTAGES_S[0]:g} s or {OUTAGES_S[1]:g} s. Clients and their links do not fail."
        f"{subscriber_note}{corruption_note}",
    )


def search(referee: Referee, job: Plan) -> Iterator[None]:
    """Inject each fault of the job at each point of the interleavings, with the shortest schedules first.

    Yields between simulations. The referee keeps the result, and raises Stop at the first failure.
    """
    setting, result, interleavings = referee.setting, referee.result, Interleavings(referee, job.script)
    yield from interleavings.explore()
    now = interleavings.bench.sim.now
    first_steps = [
        step for step in interleavings.steps(interleavings.states[0]) if step.do != "deliver-message"
    ]
    # Each moment is a schedule that precedes the fault, and the events that follow the fault.
    moments: list[tuple[Case, Fault]] = [
        (interleavings.case(state), ()) for state in interleavings.states[:MOST_CASES]
    ]
    # Also let the fault come first, and each possible first step follow it after `LATER_S`.
    moments[1:1] = [
        (job.script.start, ({**interleavings.event(step, []), "t": LATER_S},)) for step in first_steps
    ]
    if end_nodes := [event["node"] for event in job.script.start.events]:
        # Each end has one channel, on which the other end publishes.
        traffic = (
            request(t, "publish", *pair)
            for t in (0, LATER_S)
            for pair in zip(end_nodes[::-1], CHANNELS, strict=True)
        )
        moments.insert(1, (job.script.start, tuple(traffic)))
    for case, later_events in moments:
        for fault in job.faults:
            if result.cases == MOST_CASES:
                result.cut_short = True
                return
            result.cases += 1
            events = (
                {**event, "t": now + event["t"]}
                for event in sorted(fault + later_events, key=lambda e: e["t"])
            )
            yield from referee.examine(setting.tested(extended(case, events), job.script.contents))
