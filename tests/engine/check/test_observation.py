"""Tests that the checker notices wrong channels, late duplicate deliveries, and messages that follow a back-off."""

from dataclasses import replace

import pytest

from engine.check import exhaustive
from engine.check.case import Case
from engine.check.counterexample import Counterexample
from engine.check.exhaustive.referee import request
from engine.check.failure import Kind
from engine.check.findings import Findings
from engine.check.model import Model
from engine.check.play import Delivery, Observed
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.check.verdict import verdict
from engine.core.promises import Promise
from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, PROTOCOLS, add
from engine.scenario.scenario import load_scenario
from tests.engine.check.exhaustive import finish, search
from tests.engine.check.test_exhaustive import ANY_NEW, FIFO, actions, telling
from tests.engine.support import long_unless

pytestmark = pytest.mark.usefixtures("own_registry")

DELIVER = "net.deliver(v, m.channel, m.publication)"
X = {"channel": "x"}
PAIR = Case(
    1, ("A", "B"), (("A", "B"),), events=(request(0, "subscribe", "B", X), request(5, "publish", "A", X))
)

REVERSE_PATHS = """
from ringcast.declare import REQUESTS, Annotated, Assumption, Layer, NamedTuple, Promise, Promises, ProtocolSpec
from ringcast.declare import Publish, Subscribe, Table, Unsubscribe

class Known(NamedTuple):
    version: Annotated[Table[int], "node"]
    wants: Annotated[Table[int], "node"]
    via: Annotated[Table[int], "node"]
class Interest(NamedTuple):
    who: int
    version: int
    wants: int
class Pub(NamedTuple):
    who: int
    channel: int
    publication: int

def tell(st, net, v, wants):
    st.known.version[v][v], st.known.wants[v][v] = st.known.version[v][v] + 1, wants
    net.broadcast(v, Interest(v, st.known.version[v][v], wants))
def on_subscribe(st, net, v, j, m):
    tell(st, net, v, st.known.wants[v][v] | 1 << m.channel)
def on_unsubscribe(st, net, v, j, m):
    tell(st, net, v, st.known.wants[v][v] & ~(1 << m.channel))
def on_interest(st, net, v, j, m):
    if m.who != v and m.version != st.known.version[v][m.who]:
        st.known.version[v][m.who], st.known.wants[v][m.who], st.known.via[v][m.who] = m.version, m.wants, j
        net.broadcast(v, m)
def on_publish(st, net, v, j, m):
    for w in range(st.env.n):
        if w != v and st.known.wants[v][w] >> m.channel & 1:
            net.unicast(v, st.known.via[v][w], Pub(w, m.channel, m.publication))
def on_pub(st, net, v, j, m):
    if m.who != v:
        net.unicast(v, st.known.via[v][m.who], m)
    elif st.known.wants[v][v] >> m.channel & 1:
        net.deliver(v, m.channel, m.publication)

RULES = {Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Interest: on_interest, Publish: on_publish, Pub: on_pub}
WEAK = {p: "No repair." for p in Promise if p.value not in ("quiet", "burst", "churn")}
PROMISES = Promises(WEAK, assumptions={Assumption.FIFO: "Old interests."}, settle_s=2.0, deliver_s=1.0)
PROTOCOL = ProtocolSpec("reverse", layers=(Layer("known", state=Known, on=RULES),), requests=REQUESTS, promises=PROMISES)
"""


def with_timer(fields, rule):
    """Return the source replacement that adds the message Later, with these fields and this rule."""
    declared = "".join(f"    {name}: int\n" for name in fields)
    text = f"class Later(NamedTuple):\n{declared}\n\ndef on_later(st, net, v, j, m):\n    {rule}\n\n\n"
    return "RULES = {", text + "RULES = {Later: on_later, "


def echoing(delay_s, field="publication", rule=None, where="True"):
    """Register a plug-in that sets a timer after each delivery. By default the timer repeats the delivery."""
    later = f"{DELIVER}\n            if {where}: net.after(v, {delay_s}, Later(m.channel, m.publication))"
    return telling(
        (DELIVER, later), with_timer(["channel", field], rule or f"net.deliver(v, m.channel, m.{field})")
    )


def backing_off(delay_s, *changes):
    """Register a plug-in that announces each change of its subscriptions only after this delay."""
    later = f"        net.after(v, {delay_s}, Later(*m)) if j == NONE else net.broadcast(v, m)\n"
    timer = with_timer(["who", "version", "channels"], "net.broadcast(v, Wants(*m))")
    return telling(("        net.broadcast(v, m)\n", later), timer, *changes)


def fails(document):
    """Return whether the scenario fails its expectation."""
    return verdict(load_scenario(document)).fails


@pytest.mark.slow
def test_a_delivery_on_the_wrong_channel_fails_every_check_and_correct_code_passes():
    name = telling((DELIVER, "net.deliver(v, m.channel ^ 1, m.publication)"))
    founds = [search(name, family, nodes=2)[0].found for family in ("orders", "networks")]
    founds.append(Checker(name).search(range(3)))
    documents = [found.document() for found in founds]
    for found in founds:
        assert (found.failure.kind, found.failure.text[-20:]) == (Kind.UNWANTED, "on the wrong channel")
    documents += [
        PAIR.document({"name": name}, 8) | {"expect": {"what": what, "by_s": 8}}
        for what in ("delivery", "judged-delivery", "no-delivery")
    ]
    assert all(map(fails, documents))
    assert telling() == name
    assert not any(map(fails, documents))


@pytest.mark.slow
@pytest.mark.parametrize("copies", [0, 1, 2])
def test_checker_lets_a_publisher_receive_its_own_publication_once_but_not_twice(copies):
    start = "def on_publish(st, net, v, j, m):\n"
    own = f"    for _ in range({copies} * (st.known.wants[v][v] >> m.channel & 1)):\n        {DELIVER}\n"
    name = telling((start, start + own))
    found, report = search(name, "networks", nodes=2)[0].found, finished(check(name, Task(cases=3)))
    if copies < 2:
        assert (found, report.outcome) == (None, "passed")
        return
    assert found.failure.kind == report.failure.kind == Kind.TWICE
    for document in (found.document(), report.failure.scenario):
        node = document["expect"]["node"]
        assert [(e["do"], e["node"]) for e in document["events"]] == [("subscribe", node), ("publish", node)]
        assert fails(document)


@pytest.mark.long
def test_shrinking_removes_a_repeated_message_exchange_from_a_counterexample():
    """Two versions of an interest chase each other round a triangle, and leave a cycle of routes."""
    name = add(load_answer("reverse.py", REVERSE_PATHS, BUILT_IN.values()))[-1].name
    found = search(name, "orders")[0].found
    assert found.failure.kind is Kind.STORM
    assert len(found.case.events) <= 7


def test_checker_fails_a_delivery_whose_content_differs_from_what_was_published(mutate):
    wanted = request(0, "subscribe", "B", {"temp": [10, 30]})
    events = (wanted, request(200, "publish", "A", {"temp": 12}), request(201, "publish", "A", {"temp": 22}))
    case = replace(PAIR, events=events)
    assert Checker("brokers").examine(case) == (None, 2)
    mutate("brokers", "Pub(m.event, m.publication, 1)", "Pub(0, m.publication, 1)")
    assert Checker("brokers").examine(case)[0].text.endswith("at 201 s with the wrong content")


@pytest.mark.parametrize(("t", "kinds"), [(1, [Kind.UNWANTED]), (8, []), (11, []), (31, [Kind.UNWANTED])])
def test_delivery_on_the_wrong_channel_is_tolerated_only_after_recent_state_corruption(t, kinds):
    events = (PAIR.events[0], request(10, "publish", "A", X), {"t": t, "do": "corrupt-messages", "share": 1})
    case = replace(PAIR, events=tuple(sorted(events, key=lambda event: event["t"])))
    seen = Observed([Delivery(30, "B", 1)], altered={Delivery(30, "B", 1)})
    found = Findings(PROTOCOLS[telling()], {Promise.QUIET}, Model(case), seen)
    assert [failure.kind for failure in found.failures if failure.kind is not Kind.MISSED] == kinds


@pytest.mark.slow
@pytest.mark.parametrize(
    ("delay_s", "field"), [(1, "number"), (3, "publication"), (15, "publication"), (59, "publication")]
)
def test_network_search_finds_a_late_duplicate_with_a_minimal_counterexample(delay_s, field):
    found = search(echoing(delay_s, field), "networks", nodes=2)[0].found
    assert (found.failure.kind, actions(found)) == (Kind.TWICE, ["subscribe", "publish"])
    assert fails(found.document())


@pytest.mark.parametrize("rule", ["pass", "net.after(v, 7.0, m)"])
def test_exhaustive_search_accepts_a_harmless_timer_that_carries_a_publication_number(rule):
    assert search(echoing(15, rule=rule), "networks", nodes=2)[1]["networks"].state == "complete"


def test_shrinking_a_counterexample_removes_an_event_that_only_lengthens_the_run():
    checker = Checker(echoing(15))
    case = replace(PAIR, events=(*PAIR.events, request(30, "subscribe", "A", {"channel": "y"})))
    found = checker.shrink(Counterexample(checker.protocol, case, checker.examine(case)[0]))
    assert (found.failure.kind, actions(found)) == (Kind.TWICE, ["subscribe", "publish"])
    assert fails(found.document())


@pytest.mark.slow
@pytest.mark.parametrize(
    "delay_s", [long_unless(False, 0.001), long_unless(False, 0.01), 0.1, "0.05 * net.uniform(v)"]
)
def test_search_finds_a_reordering_bug_even_if_updates_are_sent_after_a_back_off(delay_s):
    result = finish(exhaustive.jobs(backing_off(delay_s, ANY_NEW), Task(), nodes=2)[0])
    assert result.found.failure.kind is Kind.MISSED
    assert fails(result.found.document())


@pytest.mark.slow
@pytest.mark.parametrize("changes", [(), (ANY_NEW, FIFO)])
def test_search_accepts_updates_sent_after_a_back_off_if_they_are_versioned_or_links_are_fifo(changes):
    result = finish(exhaustive.jobs(backing_off(0.001, *changes), Task(), nodes=2)[0])
    assert (result.found, result.unconfirmed, result.cut_short) == (None, "", False)


def test_each_exhaustive_search_describes_what_it_does_not_test():
    name = telling(("settle_s=5.0", "settle_s=5.0, subscribe_s=1.0"), ("QUIET,)", "QUIET, Promise.REBOOT)"))
    fixed = {job.family: job.scope.fixed for job in exhaustive.jobs(name, Task(), nodes=2)}
    assert "are sent later and are not interleaved" in fixed["orders"]
    assert "The middle node and a node that joins never subscribe" in fixed["faults"]
    assert "subscribe_s is not tested" in fixed["networks"]
    assert "in a field named publication, for up to 60 s" in fixed["networks"]
