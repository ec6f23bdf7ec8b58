"""Tests whether a scenario's protocol meets the scenario's field `expect`, and explains the result.

The scenario is simulated again each time, so the verdict is about the code that is loaded now. The code that the checker
once found at fault may have been corrected since.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from math import inf

from engine.check.budget import cost_from
from engine.check.failure import Kind
from engine.check.findings import CALM_S, wrongly
from engine.check.memory import MemoryWatch
from engine.check.play import Delivery, Observed, play
from engine.check.resuming import difference
from engine.core.errors import ScenarioError
from engine.documents.wording import called
from engine.run.records.deliveries import Publication
from engine.run.run import Run
from engine.scenario.earlier.counterexamples import expectation_of
from engine.scenario.expectation import Expectation
from engine.scenario.scenario import Scenario, as_document

MOST_NODES = 64  # a larger network is no counterexample, and would take long to test
BEFORE_S = 0.001
"""A run cannot continue past an error, so it is shown this long before the error."""
OUTSIDE_FIFO = (
    "This breaks no promise, because the protocol assumes FIFO links and this run reorders messages."
)
SHOULD = {
    Kind.NOT_LOCAL: "A rule should use only the state of its own node.",
    Kind.RAISES: "Every rule should finish without an error.",
    Kind.STOPS: "The run should continue to its end.",
    Kind.STORM: "The messages should die down.",
}


@dataclass(frozen=True)
class Verdict:
    """Whether a run fails its expectation, with a sentence on what `should` happen and a sentence on what `happened`.

    `t` is the time that shows the outcome, and `node` is the id of the node concerned.
    """

    fails: bool
    t: float
    node: str | None
    should: str
    happened: str


def verdict(scenario: Scenario, check_time: Callable[[], None] = lambda: None) -> Verdict | None:
    """Simulate the scenario, and return whether it meets its expectation, or None if it expects nothing.

    `check_time` is called often, and may raise GivenUp. Raises ScenarioError.
    """
    expect = expectation_of(scenario)
    if expect is None:
        return None
    # `play` does not return its run, so the callback `look` stores it in this list.
    runs: list[Run] = []
    watch = MemoryWatch(expect.at_most) if expect.what == "memory" and expect.at_most is not None else None

    def look(run: Run) -> None:
        """Keep a reference to the run, count its memory if required, and check the time limit."""
        runs[:] = [run]
        if watch is not None:
            watch.on_second(run)
        check_time()

    document = as_document(scenario) | {"duration_s": max(expect.by_s, BEFORE_S), "warmup_s": 0}
    seen = play(
        document, guarded=expect.what == "locality", on_second=look, check_time=check_time, as_shown=True
    )
    outcome = _outcome(expect, runs[0], seen, check_time)
    if not outcome.fails and watch is not None:
        watch.count()
        if (memory_failure := watch.failure) is not None:
            # The failure's text begins with "at", which is capitalised to make a sentence.
            outcome = Verdict(
                True, memory_failure.t, memory_failure.node, outcome.should, f"A{memory_failure.text[1:]}."
            )
    if outcome.fails and runs[0].broken_assumption():
        return replace(outcome, happened=f"{outcome.happened} {OUTSIDE_FIFO}")
    return outcome


def _outcome(expect: Expectation, run: Run, seen: Observed, check_time: Callable[[], None]) -> Verdict:
    """Compare a finished run with `expect`, and return the error that ended it, its earliest failure, or a pass."""
    if (failure := seen.failure) is not None:
        # Show the moment just before the error. Its text begins with "at", which is capitalised to make a sentence.
        t = max(0.0, failure.t - BEFORE_S)
        return Verdict(True, t, failure.node, SHOULD[failure.kind], f"A{failure.text[1:].rstrip('.')}.")
    _check_names(expect, run)
    verdicts = []
    for one in _verdicts(expect, run, seen, check_time):
        check_time()
        verdicts.append(one)
    failed = min((one for one in verdicts if one.fails), key=lambda one: one.t, default=None)
    if failed is not None:
        return failed
    passed = verdicts[0] if len(verdicts) == 1 else Verdict(False, 0.0, None, _in_general(expect), "")
    return replace(passed, t=expect.by_s, happened="This code does not fail here.")


def _check_names(expect: Expectation, run: Run) -> None:
    """Raise ScenarioError if the expectation names a node or a publication that does not exist."""
    if expect.node is not None and expect.node not in run.network.ids:
        raise ScenarioError("expect.node", expect.node, "the id of a node", "there is no such node")
    # An expectation about deliveries needs at least one publication, even if it names none.
    least = 1 if expect.what in ("delivery", "judged-delivery") else 0
    if (expect.publication or least) > len(run.publications):
        allowed = f"the number of a publication that is made by {expect.by_s:g} s"
        raise ScenarioError("expect.publication", expect.publication, allowed, "there is no such publication")


def _in_general(expect: Expectation) -> str:
    """Return a sentence that states the expectation without naming a node or a publication."""
    return {
        "delivery": "Every subscriber should deliver each publication exactly once.",
        "judged-delivery": "Publications should arrive while the judges call every layer correct.",
        "no-delivery": "Only subscribers should deliver a publication, and only a real publication.",
        "no-route": "A publication should not follow a route that leads to no subscriber.",
        "correct": f"Every layer should be correct at {expect.by_s:g} s.",
        "locality": SHOULD[Kind.NOT_LOCAL],
        "no-error": "The run should have no error and no message storm.",
        "memory": "The memory of a node should be limited.",
        "budget": "The nodes should send few messages.",
        "no-warning": "The protocol's code should cause no warning.",
        "resumable": "A run that is resumed from a snapshot should equal the uninterrupted run.",
    }[expect.what]


def _verdicts(
    expect: Expectation, run: Run, seen: Observed, check_time: Callable[[], None]
) -> Iterator[Verdict]:
    """Yield the verdicts on the deliveries, routes, layers or message count that the expectation is about."""
    if expect.what == "correct":
        yield from _wrong_layers(expect, run, seen)
    elif expect.what == "no-delivery":
        yield from _unwanted(expect, run, seen)
    elif expect.what == "no-route":
        yield from _stale(expect, run)
    elif expect.what == "budget":
        yield from _costly(expect, run, check_time)
    elif expect.what == "no-warning":
        if failure := seen.warned:
            yield Verdict(True, failure.end_s, None, _in_general(expect), f"T{failure.text[1:]}.")
    elif expect.what == "resumable":
        if failure := difference(run.scenario, check_time):
            yield Verdict(True, failure.t, None, _in_general(expect), f"A{failure.text[1:]}.")
    elif expect.what in ("delivery", "judged-delivery"):
        yield from _deliveries(expect, run, seen)


def _deliveries(expect: Expectation, run: Run, seen: Observed) -> Iterator[Verdict]:
    """Yield a verdict for each delivery that the expectation asks for."""
    arrivals: defaultdict[tuple[str, int], list[Delivery]] = defaultdict(list)
    for delivery in seen.deliveries:
        arrivals[delivery.node, delivery.publication].append(delivery)
    last_wrong_s = max((t for t, wrong in seen.verdicts if wrong), default=-inf)
    # If the expectation names no publication or no node, it applies to all publications or all their subscribers.
    for p in run.publications:
        if expect.publication in (None, p.number):
            nodes = [expect.node] if expect.node else [run.network.ids[v] for v in sorted(p.expected)]
            for node in nodes:
                node_deliveries = arrivals[node, p.number]
                if node_deliveries and node_deliveries[0] in seen.altered:
                    yield _altered(run, p, node_deliveries[0])
                else:
                    times = [delivery.t for delivery in node_deliveries]
                    yield _delivery(expect, run, p, node, times, last_wrong_s)


def _delivery(
    expect: Expectation, run: Run, p: Publication, node: str, times: list[float], wrong_s: float
) -> Verdict:
    """Return the verdict on whether one node has delivered one publication exactly once.

    `times` says when the node got the publication. `wrong_s` is the last time at which a judge called a layer wrong.
    """
    name = _name(run, node)
    should = f"Node {name} should deliver {_named(run, p)} exactly once."
    if len(times) > 1:
        return Verdict(
            True, times[1], node, should, f"Node {name} delivers it a second time at {times[1]:.2f} s."
        )
    happened = f"Node {name} has not delivered it to its application by {expect.by_s:g} s"
    if expect.what == "delivery":
        return Verdict(not times, expect.by_s, node, should, f"{happened}.")
    # For "judged-delivery", a miss counts only if no layer was wrong from `CALM_S` before the publication on.
    is_judged = run.protocol.layers[-1].judge is not None
    is_correct = is_judged and wrong_s < p.t - CALM_S
    happened += ", although the judges call every layer correct."
    return Verdict(is_correct and not times, expect.by_s, node, should, happened)


def _altered(run: Run, p: Publication, delivery: Delivery) -> Verdict:
    """Return the failing verdict for a delivery on the wrong channel or with the wrong content."""
    name, t = _name(run, delivery.node), delivery.t
    should = f"Node {name} should deliver {_named(run, p)} as it was published."
    return Verdict(
        True, t, delivery.node, should, f"Node {name} delivers it {wrongly(run.protocol)} at {t:.2f} s."
    )


def _unwanted(expect: Expectation, run: Run, seen: Observed) -> Iterator[Verdict]:
    """Yield a failing verdict for each delivery that has no subscription or publication, or that was altered."""
    for delivery in seen.deliveries:
        t, node, number = delivery
        if expect.node not in (None, node):
            continue
        name = _name(run, node)
        # No publication with this number had been made at the time of the delivery.
        if not 1 <= number <= len(run.publications) or run.publications[number - 1].t > t:
            if expect.publication is None:
                should = f"Node {name} should deliver only what has been published."
                yield Verdict(
                    True, t, node, should, f"At {t:.2f} s it delivers a publication that nobody made."
                )
            continue
        p = run.publications[number - 1]
        is_unsubscribed = run.network.index(node) not in {p.node, *p.expected, *p.out_of_reach}
        # The delivery fails if the expectation forbids this publication, or names no node and this node has not subscribed.
        if expect.publication == number or (expect.node is None and is_unsubscribed):
            should = f"Node {name} has no subscription, so it should not deliver {_named(run, p)}."
            yield Verdict(True, t, node, should, f"Node {name} delivers it at {t:.2f} s.")
        elif delivery in seen.altered and expect.publication is None:
            yield _altered(run, p, delivery)


def _stale(expect: Expectation, run: Run) -> Iterator[Verdict]:
    """Yield a failing verdict for each publication that was sent to a node to which no route should lead."""
    for p in run.publications:
        # `p.hops` has the nodes that the publication has reached.
        for v in p.hops if expect.publication in (None, p.number) else ():
            node, name = run.network.ids[v], run.network.names[v]
            # The expectation names the forbidden node. Otherwise, a publication without subscribers must reach nobody.
            if v != p.node and (expect.node == node or (expect.node is None and not p.expected)):
                should = f"No route should lead to node {name} any more, so it should not be sent {_named(run, p)}."
                yield Verdict(True, expect.by_s, node, should, f"The publication still reaches node {name}.")


def _costly(expect: Expectation, run: Run, check_time: Callable[[], None]) -> Iterator[Verdict]:
    """Yield the verdict on whether the run keeps to the message budget `expect.at_most`."""
    if expect.at_most is not None and run.publications:
        cost = cost_from(run.publications[0].t, as_document(run.scenario), check_time)
        should = f"The nodes should send at most {expect.at_most:,} messages from {cost.begin:g} s to {cost.end:g} s."
        yield Verdict(cost.sent > expect.at_most, expect.by_s, None, should, f"They send {cost.sent:,}.")


def _wrong_layers(expect: Expectation, run: Run, seen: Observed) -> Iterator[Verdict]:
    """Yield a failing verdict for the lowest layer that is wrong at the end of the run, if any."""
    # The loop runs at most once: for the first wrong layer in the last sample.
    for layer in [name for _, wrong in seen.verdicts[-1:] for name in wrong][:1]:
        title = next(x.title for x in run.protocol.layers if x.name == layer)
        node = next(
            (id for v, id in enumerate(run.network.ids) if run.simulation.wrong_at(v).get(layer)), None
        )
        where = "" if node is None else f" at node {_name(run, node)}"
        yield Verdict(
            True, expect.by_s, node, _in_general(expect), f"The layer {title} is still wrong{where}."
        )


def _name(run: Run, node: str) -> str:
    """Return the display name of the node with this id."""
    return run.network.names[run.network.index(node)] if node in run.network else node


def _named(run: Run, p: Publication) -> str:
    """Return a phrase that identifies a publication by its publisher and time."""
    return f"what {called(run.network.names[p.node])} publishes at {p.t:g} s"
