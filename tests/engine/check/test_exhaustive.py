"""Tests that the exhaustive search covers what it claims, and that its counterexamples are ordinary scenarios."""

import marshal
import re
from dataclasses import replace
from math import comb, factorial

import networkx as nx
import pytest

from engine.check import exhaustive
from engine.check.exhaustive import graphs, interleavings
from engine.check.exhaustive.interleavings import Interleavings, Script
from engine.check.exhaustive.orders import FILTERS, LINE, PAIR, TRIANGLE, subscribed
from engine.check.exhaustive.referee import Referee, Setting, Stop, extended, request
from engine.check.failure import Kind
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.core import storage
from engine.core.errors import ScenarioError
from engine.core.promises import Promise
from engine.plugins.load import load_answer
from engine.registry import BUILT_IN, PROTOCOLS, add
from engine.run.run import Run
from engine.scenario.scenario import as_document, load_scenario
from engine.scenario.share_link import decode
from tests.engine.check.exhaustive import finish, forget_assumptions, search
from tests.engine.support import long_unless

TELLING = '''
"""Subscribers tell their neighbours, which pass it on. Publications are flooded if anybody else subscribes."""
from ringcast.declare import NONE, SUBSCRIPTIONS, Annotated, Assumption, Layer, NamedTuple, Promise, Promises
from ringcast.declare import ProtocolSpec, Publish, Table, is_subscribed
from engine.layers.application import CHANNELS, REQUESTS, Subscribe, Unsubscribe


class Known(NamedTuple):
    version: Annotated[Table[int], "node"]
    wants: Annotated[Table[int], "node"]
    seen: Annotated[Table[int], "64"]


class Wants(NamedTuple):
    who: int
    version: int
    channels: int


class Pub(NamedTuple):
    channel: int
    publication: int
    hops: int


def on_subscribe(st, net, v, j, m):
    on_wants(st, net, v, NONE, Wants(v, st.known.version[v][v] + 1, st.known.wants[v][v] | 1 << m.channel))


def on_unsubscribe(st, net, v, j, m):
    on_wants(st, net, v, NONE, Wants(v, st.known.version[v][v] + 1, st.known.wants[v][v] & ~(1 << m.channel)))


def on_wants(st, net, v, j, m):
    if m.version > st.known.version[v][m.who]:
        st.known.version[v][m.who], st.known.wants[v][m.who] = m.version, m.channels
        net.broadcast(v, m)


def on_publish(st, net, v, j, m):
    for w in range(st.env.n):
        if w != v and st.known.wants[v][w] >> m.channel & 1:
            on_pub(st, net, v, NONE, Pub(m.channel, m.publication, 0))


def on_pub(st, net, v, j, m):
    if st.known.seen[v][m.publication % 64] != m.publication:
        st.known.seen[v][m.publication % 64] = m.publication
        if j != NONE and st.known.wants[v][v] >> m.channel & 1:
            net.deliver(v, m.channel, m.publication)
        net.broadcast(v, Pub(m.channel, m.publication, m.hops + 1))


RULES = {Subscribe: on_subscribe, Unsubscribe: on_unsubscribe, Publish: on_publish, Wants: on_wants, Pub: on_pub}
LAYER = Layer("known", state=Known, on=RULES, params=(CHANNELS,), requests=REQUESTS)
MADE = (Promise.QUIET,)
PROMISES = Promises({p: "No." for p in Promise if p not in MADE}, settle_s=5.0, assumptions={})
PROTOCOL = ProtocolSpec("telling", layers=(LAYER,), promises=PROMISES)
'''
NEWER = "if m.version > st.known.version[v][m.who]:"
FORWARD = "net.broadcast(v, Pub(m.channel, m.publication, m.hops + 1))"
FIFO = ("assumptions={}", "assumptions={Assumption.FIFO: 'It must.'}")
ANY_NEW = (NEWER, "if j == NONE or (m.who != v and m.version != st.known.version[v][m.who]):")
ONE_HOP = ("        net.broadcast(v, m)\n", "        if j == NONE:\n            net.broadcast(v, m)\n")


def telling(*changes):
    """Register the plug-in `TELLING` with these (old, new) replacements in its source, and return its name."""
    text = TELLING
    for right, wrong in changes:
        assert text.count(right) == 1
        text = text.replace(right, wrong)
    return add(load_answer("telling.py", text, BUILT_IN.values()))[-1].name


def on_two_nodes(name):
    """Run the first job of the short search, in which B makes three requests on two nodes, and return its result."""
    return finish(exhaustive.jobs(name, Task(), short=True)[0])


def actions(found):
    """Return the command names of a counterexample's events."""
    return [event["do"] for event in found.case.events]


def explored(name, script):
    """Explore all interleavings of the script that `script(setting)` builds, and return them."""
    setting = Setting(name, Task())
    space = Interleavings(Referee(setting), script(setting))
    list(space.explore())
    return space


# --- graphs


@pytest.mark.slow
def test_counts_of_enumerated_connected_graphs_match_the_published_oeis_sequences():
    assert [len(graphs.connected(n)) for n in range(1, 8)] == [1, 1, 2, 6, 21, 112, 853]  # A001349
    assert [len(graphs.numbered(n)) for n in range(1, 6)] == [1, 1, 4, 38, 728]  # A001187


@pytest.mark.slow
@pytest.mark.parametrize("n", [4, 5])
def test_each_connected_graph_of_the_networkx_atlas_is_enumerated_once(n):
    ours = [nx.Graph(list(graph)) for graph in graphs.connected(n)]
    for known in nx.graph_atlas_g():
        if len(known) == n and nx.is_connected(known):
            assert sum(nx.is_isomorphic(known, graph) for graph in ours) == 1


# --- coverage


@pytest.mark.slow
def test_network_search_has_one_case_per_combination_of_graph_root_subscribers_and_publisher():
    _, coverage = search("psvr", "networks", nodes=3)
    entry = coverage["networks"]
    assert (entry.state, entry.bounds) == ("complete", "2 to 3 nodes")
    assert entry.cases == sum(count * n * 2**n * n for n, count in ((2, 1), (3, 4)))


@pytest.mark.parametrize("is_fifo", [False, True])
def test_search_visits_every_interleaving_of_three_messages(is_fifo):
    """A stores the versions in the order of their arrival, so each order of each subset is a state of its own."""
    log = (
        NEWER,
        "if j != NONE:\n        st.known.seen[v][0] = 10 * st.known.seen[v][0] + m.version\n    else:",
    )
    name = telling(log, *[FIFO] * is_fifo)
    space = explored(
        name, lambda setting: Script(setting.network(PAIR), ("B",), 3, filters=({"channel": "x"},))
    )
    orders = [1 if is_fifo else comb(sent, k) * factorial(k) for sent in range(4) for k in range(sent + 1)]
    assert len(space.states) == sum(orders)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "links", "homes", "actor"),
    [
        ("psvr", TRIANGLE, "", "B"),
        ("mft", LINE, "", "A"),
        ("hash", PAIR, "AB", "c0"),
        ("aodv", LINE, "", "B"),
    ],
)
def test_replaying_a_schedule_of_the_interleaving_search_gives_the_same_node_variables(
    name, links, homes, actor
):
    def script(setting):
        start = setting.network(links, homes)
        return Script(subscribed(start, start.nodes[-1:]), (actor,), 1, (actor,), 1, firings=1)

    space = explored(name, script)
    assert len(space.states) > 30
    # An automatic table size follows from the scenario, so the scenario gets the size of the search.
    records = getattr(space.bench.sim.st.par, "records", None)
    protocol = {"name": name, "params": {"records": records} if records else {}}
    for state in space.states[:: -len(space.states) // 4]:
        run = Run(load_scenario(space.case(state).document(protocol, 500)), drawn=False, judged=False)
        run.advance(space.bench.sim.now)
        assert run.simulation.interventions.without_effect == []
        columns = storage.plain(run.simulation.sim.st)
        for v, node in enumerate(state.nodes):
            searched = dict(zip(columns, marshal.loads(space._nodes.values[node][0]), strict=True))
            # The search brings this input up to date only when the node takes a step.
            assert [p for p in columns if searched[p] != columns[p][v] and "all_wants" not in p] == []


def test_a_search_that_reaches_its_state_limit_is_marked_cut_short(monkeypatch):
    monkeypatch.setattr(interleavings, "MOST_STATES", 5)
    last, coverage = search(telling(), "orders", short=True)
    assert (last.found, last.cut_short, coverage["orders"].state) == (None, True, "cut short")


def test_a_search_with_jobs_still_to_run_is_reported_as_not_finished():
    jobs = exhaustive.jobs(telling(), Task(), nodes=3)
    assert {entry.state for entry in exhaustive.summarise(jobs, [finish(jobs[0])])} == {"not finished"}


@pytest.mark.parametrize("nodes", [1, 8])
def test_exhaustive_search_refuses_network_sizes_outside_2_to_7_nodes(nodes):
    with pytest.raises(ScenarioError, match="2 to 7"):
        exhaustive.jobs("psvr", Task(), nodes=nodes)


def test_search_refuses_parameters_that_allow_too_few_channels():
    with pytest.raises(ScenarioError, match="cannot run with these parameters"):
        search("shen", "orders", task=Task(params={"channels": 1}), short=True)


def test_a_search_failure_that_a_normal_run_does_not_reproduce_is_marked_unconfirmed(monkeypatch):
    name = telling((FORWARD, "pass"))
    monkeypatch.setattr(Checker, "examine", lambda *arguments: (None, 0))
    last, coverage = search(name, "networks", nodes=2)
    assert (last.found, coverage["networks"].state) == (None, "unconfirmed")
    assert "does not fail" in coverage["networks"].note


# --- faults of built-in protocols


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        long_unless(False, "mft"),
        "sf",
        long_unless(False, "phoenix"),
        long_unless(False, "simple-routing"),
        "token-ring",
    ],
)
def test_default_schedule_search_finds_a_counterexample_if_a_protocol_needs_fifo_links(name):
    forget_assumptions(name)
    last, _ = search(name, short=True)
    assert last.needs_reordering
    assert len(last.found.case.events) <= 4
    assert Checker(name).examine(last.found.case)[0] == last.found.failure


@pytest.mark.slow
def test_a_reordering_counterexample_is_described_by_its_network_events_and_failure():
    forget_assumptions("mft")
    assert on_two_nodes("mft").found.sentence() == (
        "In the network A–B: B subscribes to x at 25 s, B subscribes to y at 25 s, the second SUB from B to A arrives "
        "first, and B does not get what A publishes on x at 50 s."
    )


@pytest.mark.slow
def test_search_finds_from_deliveries_alone_that_reordering_breaks_the_sf_protocol():
    times = replace(PROTOCOLS["sf"].promised, assumptions={})
    found = search("sf", "orders", task=Task(times=times), short=True)[0].found
    assert found.failure.kind is Kind.MISSED
    assert {"unsubscribe", "deliver-message"} <= set(actions(found))


@pytest.mark.long
@pytest.mark.parametrize(("name", "leavers"), [("psvr", 2), ("ringps", 1)])
def test_search_over_timer_offsets_finds_a_missed_delivery_after_other_nodes_unsubscribe(name, leavers):
    found = search(name, "phases", task=Task(promises=(Promise.CHURN,)))[0].found
    assert found.failure.kind is Kind.MISSED
    assert actions(found).count("unsubscribe") == leavers


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "promises"), [("mft", ()), ("token-ring", ()), long_unless(False, "psvr", (Promise.CHURN,))]
)
def test_a_counterexample_opens_from_its_link_and_has_the_same_digest_in_both_engines(name, promises):
    forget_assumptions(name)
    found = search(name, task=Task(promises=promises), short=True)[0].found
    scenario = load_scenario(found.document())
    opened = decode(found.link()).scenario
    assert as_document(opened) == as_document(scenario)
    runs = [Run(opened, engine=engine) for engine in ("interpreted", "compiled")]
    for run in runs:
        run.advance(scenario.duration_s)
        assert run.simulation.interventions.without_effect == []
    assert runs[0].digest == runs[1].digest


# --- faults of plug-ins


@pytest.mark.slow
def test_a_correct_plugin_passes_every_exhaustive_search():
    _, coverage = search(telling(), nodes=3)
    assert {entry.state for entry in coverage.values()} == {"complete"}


@pytest.mark.slow
def test_a_plugin_that_forwards_after_a_random_delay_passes_the_exhaustive_search():
    later = (FORWARD, "net.after(v, 0.1 * net.uniform(v), Later(m.channel, m.publication))")
    rule = (
        "RULES = {",
        "class Later(NamedTuple):\n    channel: int\n    publication: int\n\n\n"
        "def on_later(st, net, v, j, m):\n    net.broadcast(v, Pub(m.channel, m.publication, 0))\n\n\n"
        "RULES = {Later: on_later, ",
    )
    _, coverage = search(telling(later, rule), nodes=3)
    assert {entry.state for entry in coverage.values()} == {"complete"}


@pytest.mark.slow
def test_a_plugin_that_accepts_outdated_updates_fails_unless_it_assumes_fifo_links():
    result = on_two_nodes(telling(ANY_NEW, ONE_HOP))
    assert (result.found.failure.kind, result.needs_reordering) == (Kind.MISSED, True)
    assert actions(result.found) == ["subscribe", "subscribe", "deliver-message", "publish"]
    assert on_two_nodes(telling(ANY_NEW, ONE_HOP, FIFO)).found is None


@pytest.mark.slow
def test_search_finds_an_exception_that_needs_one_message_order_and_names_its_line():
    gap = (NEWER, f"1 // (m.version - st.known.version[v][m.who] - 3)\n    {NEWER}")
    found = on_two_nodes(telling(gap)).found
    assert found.failure.kind is Kind.RAISES
    assert "telling.py:35: ZeroDivisionError" in found.sentence()
    assert "the third WANTS from B to A arrives first" in found.sentence()


@pytest.mark.slow
@pytest.mark.parametrize("copies", [1, long_unless(False, 2)])
def test_search_finds_a_message_storm_that_needs_one_message_order(copies):
    """Two nodes keep answering each other once a version has been skipped."""
    skipped = "m.version == st.known.version[v][m.who] + 2 or m.version < 0"
    answer = "; ".join(["net.broadcast(v, Wants(v, -1, 0))"] * copies)
    name = telling(
        (NEWER, f"if {skipped}:\n        {answer}\n    {NEWER}"), ("settle_s=5.0", "settle_s=25.0")
    )
    result = on_two_nodes(name)
    assert (result.found.failure.kind, result.needs_reordering) == (Kind.STORM, True)


def test_search_finds_a_rule_that_reads_the_state_of_another_node():
    found = on_two_nodes(
        telling((NEWER, "if m.version > st.known.version[v][m.who] + 0 * st.known.seen[0][0]:"))
    )
    assert found.found.failure.kind is Kind.NOT_LOCAL


@pytest.mark.slow
def test_exhaustive_search_finds_a_too_low_hop_limit_with_five_nodes_but_not_with_four():
    name = telling((FORWARD, f"if m.hops < 3:\n            {FORWARD}"))
    assert search(name, "networks", nodes=4)[1]["networks"].state == "complete"
    found = search(name, "networks", nodes=5)[0].found
    assert nx.is_isomorphic(nx.Graph(list(found.case.links)), nx.path_graph(5))
    assert actions(found) == ["subscribe", "publish"]


def test_exhaustive_search_finds_a_duplicate_delivery_caused_by_a_one_shot_timer():
    deliver = "            net.deliver(v, m.channel, m.publication)\n"
    name = telling(
        (deliver, deliver + "            net.after(v, 1.0, Again(m.channel, m.publication))\n"),
        (
            "class Wants(",
            "class Again(NamedTuple):\n    channel: int\n    publication: int\n\n\nclass Wants(",
        ),
        ("RULES = {", "def again(st, net, v, j, m):\n" + deliver + "\n\nRULES = {Again: again, "),
    )
    assert search(name, "networks", nodes=2)[0].found.failure.kind is Kind.TWICE


@pytest.mark.slow
def test_fault_search_finds_a_subscription_that_is_lost_in_a_link_failure():
    """The plug-in never repeats a subscription, so it is lost if the link fails at just that moment."""
    last, _ = search(telling(), "faults", task=Task(promises=(Promise.MERGE,)))
    assert last.found.failure.kind is Kind.MISSED
    assert sorted(actions(last.found)) == ["fail-link", "publish", "restore-link", "subscribe"]


@pytest.mark.slow
@pytest.mark.parametrize(("repeated_from", "fails"), [(2, [False, True]), (1, [False, False])])
def test_fault_search_finds_a_plugin_that_never_resends_a_nodes_first_subscription(repeated_from, fails):
    """The plug-in repeats what it knows of a node only from a certain version on. The first subscription is version 1."""
    repeat = (
        "def repeat(st, net, v):\n"
        "    for w in range(st.env.n):\n"
        f"        if st.known.version[v][w] >= {repeated_from}:\n"
        "            net.broadcast(v, Wants(w, st.known.version[v][w], st.known.wants[v][w]))\n"
    )
    name = telling(
        ("RULES = {", f"{repeat}\n\nRULES = {{"),
        ("import ProtocolSpec,", "import Period, ProtocolSpec,"),
        ("params=(CHANNELS,)", "every={repeat: 'repeat_s'}, params=(CHANNELS, Period('repeat_s', 1.0))"),
    )
    jobs = [job for job in exhaustive.jobs(name, Task(promises=(Promise.MERGE,))) if job.family == "faults"]
    found = [finish(job).found for job in jobs]
    assert [x is not None for x in found] == fails
    for x in filter(None, found):
        assert x.failure.kind is Kind.MISSED
        assert sorted(actions(x)) == ["fail-link", "publish", "restore-link", "subscribe"]


@pytest.mark.slow
def test_search_over_timer_offsets_finds_a_subscription_that_is_announced_after_its_deadline():
    """B announces a subscription only when its timer fires, so the moment of subscribing leaves no trace in the state."""
    name = telling(
        (
            "        net.broadcast(v, m)\n",
            "        if j != NONE or v != 1:\n            net.broadcast(v, m)\n",
        ),
        (
            "RULES = {",
            "def repeat(st, net, v):\n"
            "    net.broadcast(v, Wants(v, st.known.version[v][v], st.known.wants[v][v]))\n\n\nRULES = {",
        ),
        ("import ProtocolSpec,", "import Period, ProtocolSpec,"),
        (
            "params=(CHANNELS,)",
            "every={repeat: 'repeat_s'}, params=(CHANNELS, Period('repeat_s', 3.0, 'R', 'R.'))",
        ),
        ("settle_s=5.0", "settle_s=5.0, subscribe_s=1.5"),
    )
    found = search(name, "phases")[0].found
    assert found.failure.kind is Kind.MISSED
    assert "B does not get" in found.sentence()
    assert "the 1.5 s for a new subscription" in found.sentence()


def test_interleaving_search_tries_a_wide_and_a_narrow_content_filter_in_both_orders():
    scripts = [job.plan for job in exhaustive.jobs("sf", Task()) if job.family == "orders"]
    spaces = [explored("sf", lambda _, s=script: s) for script in scripts if FILTERS[0] in script.filters]
    tried = {
        tuple((e["do"], *e["content"]["temp"]) for e in space.case(state).events if "content" in e)
        for space in spaces
        for state in space.states
    }
    wide, narrow = (("subscribe", *wanted["temp"]) for wanted in FILTERS)
    assert {(wide, narrow), (narrow, wide)} <= tried


def from_a_timer(*changes):
    """Register a variant of the plug-in that applies and announces a request only when its timer fires."""
    announce = (
        "def announce(st, net, v):\n"
        "    if st.known.asked[v][0] != st.known.wants[v][v]:\n"
        "        on_wants(st, net, v, NONE, Wants(v, st.known.version[v][v] + 1, st.known.asked[v][0]))\n"
    )
    request = "on_wants(st, net, v, NONE, Wants(v, st.known.version[v][v] + 1, st.known.wants[v][v] {}))"
    return telling(
        ("    seen: ", '    asked: Annotated[Table[int], "1"]\n    seen: '),
        (request.format("| 1 << m.channel"), "st.known.asked[v][0] |= 1 << m.channel"),
        (request.format("& ~(1 << m.channel)"), "st.known.asked[v][0] &= ~(1 << m.channel)"),
        ("RULES = {", f"{announce}\n\nRULES = {{"),
        ("import ProtocolSpec,", "import Period, ProtocolSpec,"),
        ("params=(CHANNELS,)", "every={announce: 'tick_s'}, params=(CHANNELS, Period('tick_s', 1.0))"),
        *changes,
    )


@pytest.mark.slow
@pytest.mark.parametrize("short", [False, True])
def test_search_finds_a_bug_that_needs_two_messages_of_a_periodic_timer_reordered(short):
    last, _ = search(from_a_timer(ANY_NEW, ONE_HOP, ("wants[v][v] >> m", "asked[v][0] >> m")), short=short)
    assert (last.found.failure.kind, last.needs_reordering) == (Kind.MISSED, True)
    assert (last.found.case.nodes, actions(last.found).count("set-timer")) == (["A", "B"], 2)


def test_search_over_timer_offsets_finds_an_unwanted_delivery_right_after_an_unsubscription():
    found = search(from_a_timer(), "phases")[0].found
    assert found.failure.kind is Kind.UNWANTED
    assert actions(found) == ["subscribe", "unsubscribe", "publish"]


@pytest.mark.slow
@pytest.mark.parametrize("family", ["late", "phases"])
def test_search_confirms_an_exception_that_occurs_long_after_the_last_scheduled_event(family):
    """The timer raises an exception long after the last event of the schedule."""
    name = from_a_timer(
        ("def announce(st, net, v):\n", "def announce(st, net, v):\n    1 // (net.now() < 9)\n"),
        ("wants[v][v] >> m", "asked[v][0] >> m"),
        ("Period('tick_s', 1.0)", "Period('tick_s', 5.0)"),
        ("settle_s=5.0", "settle_s=6.0, deliver_s=0.5"),
    )
    assert search(name, family)[0].found.failure.kind is Kind.RAISES


def test_exhaustive_search_ignores_an_exception_that_occurs_only_because_it_stops_the_clock():
    rate = "    1 // int(100 * (net.now() - st.known.last[v][0]) + (net.now() < 1))\n    st.known.last[v][0] = net.now()\n"
    name = telling(
        ("    seen: ", '    last: Annotated[Table[float], "1"]\n    seen: '),
        ("        if j != NONE and", rate.replace("    ", "        ") + "        if j != NONE and"),
    )
    assert search(name, "networks", nodes=2)[1]["networks"].state == "complete"


@pytest.mark.slow
@pytest.mark.parametrize("seed", [long_unless(x == 1, x) for x in range(1, 5)])
@pytest.mark.parametrize(("period_s", "short"), [(0.3, True), (1.0, True), (10.0, True), (20.0, False)])
def test_search_over_delayed_messages_finds_a_reordering_bug_for_various_timer_periods_and_seeds(
    period_s, short, seed
):
    """C announces a new version in each period. A node that gets an older version than it has stops forwarding."""
    name = telling(
        (
            NEWER,
            f"if j != NONE and m.version < st.known.version[v][m.who]:\n        st.known.seen[v][0] = 1\n    {NEWER}",
        ),
        (FORWARD, f"if not st.known.seen[v][0]:\n            {FORWARD}"),
        (
            "RULES = {",
            "def announce(st, net, v):\n    if v == 2:\n"
            "        on_wants(st, net, v, NONE, Wants(v, st.known.version[v][v] + 1, st.known.wants[v][v]))\n\n\n"
            "RULES = {",
        ),
        ("import ProtocolSpec,", "import Period, ProtocolSpec,"),
        (
            "params=(CHANNELS,)",
            f"every={{announce: 'tick_s'}}, params=(CHANNELS, Period('tick_s', {period_s}))",
        ),
    )
    last, _ = search(name, "late", task=Task(seed=seed), short=short)
    assert (last.found.failure.kind, last.needs_reordering) == (Kind.MISSED, True)
    assert "the WANTS from C to B is delayed" in last.found.sentence()


def after_a_detour(condition, *, is_fifo):
    """Register a variant in which C delivers again if the direct copy arrives after a copy that has taken a detour.

    This failure needs no reordering on a link.
    """
    again = (
        f"{FORWARD}\n        st.known.hops[v][0] = m.hops\n"
        f"    elif v == 2 and m.hops == 1 and st.known.hops[v][0] == 2 and {condition}:\n"
        "        net.deliver(v, m.channel, m.publication)"
    )
    field = ("    seen: ", '    hops: Annotated[Table[int], "1"]\n    seen: ')
    return telling(field, (FORWARD, again), *[FIFO] * is_fifo)


@pytest.mark.slow
@pytest.mark.parametrize(("is_fifo", "delivered"), [(False, ["PUB"]), (True, ["WANTS", "PUB"])])
def test_shrinking_a_counterexample_never_introduces_reordering_on_fifo_links(is_fifo, delivered):
    """The failure needs the subscription of A, whose message is ahead of the publication on each link."""
    setting = Setting(after_a_detour("st.known.wants[v][0]", is_fifo=is_fifo), Task((Promise.CHURN,)))
    events = [request(5, do, "A", {"channel": "x"}) for do in ("subscribe", "publish")] + [
        {"t": 5, "do": "deliver-message", "from": v, "to": w, "message": message}
        for v, w in ("AB", "BC")
        for message in ("WANTS", "PUB")
    ]
    referee = Referee(setting)
    with pytest.raises(Stop):
        list(referee.examine(extended(subscribed(setting.network(TRIANGLE), "C"), events)))
    assert [e["message"] for e in referee.result.found.case.events if "message" in e] == delivered * 2
    assert referee.result.needs_reordering != is_fifo


@pytest.mark.slow
@pytest.mark.parametrize("is_fifo", [False, True])
def test_a_counterexample_lists_only_the_necessary_events_in_chronological_order(is_fifo):
    name = after_a_detour("True", is_fifo=is_fifo)
    last, _ = search(name, "orders")
    assert not last.needs_reordering
    assert last.found.sentence() == (
        "In the network A–B, A–C, B–C: C subscribes to x at 0 s, A publishes on x at 5 s, the PUB from A to B arrives "
        "first, the PUB from B to C arrives first, and C gets what A publishes on x at 5 s twice."
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("delivery", "ending"),
    [
        (
            "net.after(v, 2.5, Again(m.channel, m.publication))",
            " within the deadline of 2 s (deliver_s), but only after 2.51 s.",
        ),
        ("pass", "."),
    ],
)
@pytest.mark.parametrize("task", [Task(cases=1), Task(cases=0, exhaustive=True)])
def test_check_report_names_the_deadline_for_a_late_delivery_but_not_for_a_lost_one(task, delivery, ending):
    deliver = "net.deliver(v, m.channel, m.publication)"
    name = telling(
        (deliver, delivery),
        (
            "class Wants(",
            "class Again(NamedTuple):\n    channel: int\n    publication: int\n\n\nclass Wants(",
        ),
        ("RULES = {", f"def again(st, net, v, j, m):\n    {deliver}\n\n\nRULES = {{Again: again, "),
    )
    sentence = finished(check(name, task)).sentence
    assert re.search(rf"does not get what . publishes on . at [\d.]+ s{re.escape(ending)}$", sentence), (
        sentence
    )


def test_timer_searches_are_listed_as_left_out_for_a_protocol_without_timers():
    name = telling()
    assert [job.scope for job in exhaustive.jobs(name, Task()) if "timer" in str(job.scope)] == []
    assert exhaustive.left_out(name, Task())[1:] == [
        f"The search of {title} was left out, because the protocol has no periodic timers."
        for title in ("late messages", "timer phases")
    ]
