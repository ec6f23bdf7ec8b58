"""Tests that the checker passes correct `Protocol` subclasses, and finds a counterexample for each wrong subclass."""

from dataclasses import replace

import pytest

from engine.check import exhaustive
from engine.check.case import Case
from engine.check.exhaustive.bench import Bench
from engine.check.exhaustive.interleavings import Interleavings, Script
from engine.check.exhaustive.orders import LINE, X, subscribed
from engine.check.exhaustive.referee import Referee, Setting
from engine.check.failure import Kind
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.check.verdict import verdict
from engine.core.errors import PluginError, ScenarioError
from engine.core.promises import Promise, Promises
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.headless import check_pool
from tests.engine.check.classes import (
    BATCHES,
    FLOOD,
    FORGETS,
    LEASES,
    PLUMTREE,
    TELLING,
    changed,
    line_of,
    loaded,
)
from tests.engine.check.exhaustive import search
from tests.engine.support import long_unless

pytestmark = pytest.mark.slow

DELIVER, PROMISES = "self.deliver(p)", "promises = Promises(settle_s=2.0)"
EVENTS = (
    {"t": 0, "do": "subscribe", "node": "B", "channel": "x"},
    {"t": 2, "do": "publish", "node": "A", "channel": "x"},
)
PAIR = Case(1, ("A", "B"), (("A", "B"),), events=EVENTS)
CORRECT = {
    "flooding": changed(FLOOD, PROMISES, ""),
    "stabilising": changed(FLOOD, PROMISES, "stabilises = True"),
    "corruptible": FLOOD + FORGETS,
    "plumtree": PLUMTREE,
    "leases": LEASES,
    "batches": BATCHES,
    "telling": TELLING,
}
QUICK = ("flooding", "corruptible", "telling")


def report_of(source, **options):
    """Check the protocol in this source code, and return the report."""
    return finished(check(loaded(source), Task(**options)))


def replays(report):
    """Return whether the report's counterexample fails again when it is simulated."""
    return verdict(load_scenario(report.failure.scenario)).fails


@pytest.mark.parametrize(
    "name", [long_unless(x in ("stabilising", "corruptible", "leases"), x) for x in CORRECT]
)
def test_a_correct_protocol_class_passes_the_random_cases_of_the_checker(name):
    report = report_of(CORRECT[name], cases=12 if name in QUICK else 4)
    assert report.outcome == "passed", report.sentence
    assert sum(promise.deliveries for promise in report.promises) > 0


@pytest.mark.parametrize("name", [long_unless(x in ("flooding", "batches"), x) for x in CORRECT])
def test_a_correct_protocol_class_passes_the_exhaustive_check(name):
    report = report_of(CORRECT[name], cases=0, exhaustive=True, nodes=3, promises=(Promise.QUIET,))
    assert report.outcome == "passed", report.sentence
    assert {entry.state for entry in report.searches} == {"complete"}
    assert "phases" not in [entry.family for entry in report.searches]
    assert "The search of timer phases was left out" in report.sentence
    assert "net.after" not in "".join(entry.fixed for entry in report.searches)


def test_exhaustive_check_explains_why_it_skips_timer_searches_for_a_protocol_class():
    assert exhaustive.left_out(loaded(FLOOD), Task()) == [
        "The search of late messages was left out, because the protocol has no periodic timers.",
        "The search of timer phases was left out, because the class sets no timers.",
    ]
    assert exhaustive.left_out(loaded(LEASES), Task()) == [
        "The search of timer phases was left out, because no command can make a timer of self.after or "
        "self.every fire at a chosen moment."
    ]


WRONG = {
    "delivers every copy": (
        changed(FLOOD, "        if p.id", f"        {DELIVER}\n        if p.id"),
        "quiet",
        Kind.TWICE,
    ),
    "does not forward": (
        changed(FLOOD, "self.all.flood(p)", "sender or self.all.flood(p)"),
        "quiet",
        Kind.MISSED,
    ),
    "never stops": (changed(FLOOD, "self.seen.add(p.id)", "pass"), "quiet", Kind.STORM),
    "raises": (changed(FLOOD, DELIVER, f"{DELIVER}; {{}}[p]"), "quiet", Kind.RAISES),
    "keeps one of a batch": (
        changed(BATCHES, "in publications", "in publications[:1]"),
        "quiet",
        Kind.MISSED,
    ),
    "has a short lease": (changed(LEASES, "self.now + 7", "self.now + 1"), "quiet", Kind.MISSED),
    "forgets at a reboot": (TELLING, "reboot", Kind.MISSED),
    "stays corrupted": (
        changed(FLOOD + FORGETS, "{-self.random.randrange(9)}", "set(range(999))"),
        "corruption",
        Kind.MISSED,
    ),
}


@pytest.mark.parametrize("name", WRONG)
def test_a_buggy_protocol_class_gets_a_small_counterexample_that_fails_again_on_replay(name):
    source, promise, kind = WRONG[name]
    report = report_of(source, cases=10, promises=(Promise(promise),))
    assert (report.outcome, report.failure.kind) == ("failed", kind)
    assert len(report.failure.scenario["topology"]["nodes"]) <= 3
    assert [x.promise for x in report.promises if x.state == "failed"] == [promise]
    assert replays(report)


def test_only_the_exhaustive_search_finds_a_bug_that_needs_reordered_updates():
    source = changed(TELLING, "if version > self.wants.get(who, (0,))[0]:", "if True:")
    assert report_of(source, cases=10).outcome == "passed"
    report = report_of(source, cases=0, exhaustive=True, nodes=2)
    assert (report.failure.search, report.failure.kind) == ("orders", Kind.MISSED)
    assert "TELL from B to A arrives first" in report.sentence
    assert "write this in the class: promises = Promises(assumptions=" in report.failure.advice
    assert replays(report)
    assumes_order = changed(
        source, "settle_s=2.0", 'settle_s=2.0, assumptions={Assumption.FIFO: "No numbers."}'
    )
    result, _ = search(loaded(assumes_order), "orders", short=True)
    assert (result.found, result.unconfirmed) == (None, "")


def test_search_over_delayed_messages_finds_a_bug_that_needs_a_late_beacon():
    source = changed(
        LEASES,
        "stamp > self.heard.get(origin, -1)",
        "stamp != self.heard.get(origin, -1)",
        "self.now + 7",
        "stamp + 2.1",
    )
    assert (
        Checker(loaded(source)).examine(replace(PAIR, events=(EVENTS[0], {**EVENTS[1], "t": 9})))[0] is None
    )
    result, _ = search(loaded(source), "late", short=True)
    assert "BEACON" in result.found.sentence()
    assert "is delayed by" in result.found.sentence()
    result, coverage = search(loaded(LEASES), "late", short=True)
    assert (result.found, coverage["late"].state, coverage["late"].cases > 0) == (None, "complete", True)


def test_exhaustive_search_finds_a_duplicate_delivery_caused_by_a_periodic_timer():
    """Only a timer that was started at power-on delivers again, so a search in which time stands still would pass."""
    source = changed(
        FLOOD,
        "self.seen = set()",
        "self.seen, self.got = set(), []; self.every(1.5, lambda: self.got and self.deliver(self.got.pop()))",
        DELIVER,
        f"{DELIVER}; self.got.append(p)",
    )
    assert search(loaded(source), "networks", nodes=2)[0].found.failure.kind is Kind.TWICE


def test_network_search_reports_too_many_copies_of_a_publication_as_a_storm():
    source = changed(FLOOD, "self.all.flood(p)", "[self.all.flood(p) for _ in range(100)]")
    assert search(loaded(source), "networks", nodes=2)[0].found.failure.kind is Kind.STORM


def test_restoring_a_search_snapshot_resets_node_objects_and_timers_but_not_metrics():
    setting = Setting(loaded(changed(BATCHES, DELIVER, f'{DELIVER}; self.count("got")')), Task())
    bench = Bench(setting, subscribed(setting.network(LINE), "C"), X, X)
    bench.settle(fully=True)
    before, keys = bench.save(), []
    for _ in range(2):
        bench.restore(before)
        assert bench.serves(0, [2], [2])  # with the same number, which a node that was not restored has seen
        keys.append(bench.save().key())
    assert keys[0] == keys[1] != before.key()
    assert bench.sim.own_counters == {"count.got": 6}


def test_replaying_a_schedule_of_the_exhaustive_search_gives_the_same_node_attributes():
    setting = Setting(loaded(TELLING), Task())
    space = Interleavings(Referee(setting), Script(setting.network(LINE), ("A", "C"), 2))
    list(space.explore())
    assert len(space.states) > 50
    for state in space.states[::7]:
        run = Run(load_scenario(space.case(state).document(setting.checker.protocol, 99)))
        run.advance(space.bench.sim.now)
        for v, node in enumerate(state.nodes):
            space.bench.restore_node(v, space._nodes.values[node][0])
            assert vars(space.bench.sim.st.own.node[v]) == vars(run.simulation.sim.st.own.node[v])


def test_exhaustive_search_reports_the_source_line_of_an_unserialisable_node_attribute():
    source = changed(
        FLOOD, "self.seen = set()", "self.seen = set()\n        self.ids = (k for k in range(9))"
    )
    with pytest.raises(
        PluginError, match=rf"mine.py:{line_of(source, 'self.ids')}: self.ids cannot be saved"
    ):
        search(loaded(source), "orders", short=True)


def test_checking_a_class_in_parallel_gives_the_same_report_as_one_process(monkeypatch):
    monkeypatch.setattr(check_pool, "START_AFTER_S", 0)
    name, task = loaded(TELLING), Task(cases=6, exhaustive=True, nodes=3)
    assert finished(check(name, task, check_pool.Pool(2))) == finished(check(name, task))


# --- values that nodes share

SHARED = {
    "a class attribute": ("self.kind = type(self); self.kind.last = p", "", "MyFlood.last"),
    "a class constant": ("self.table = self.TABLE; self.table[p.id] = 1", "    TABLE = {}", "MyFlood.TABLE"),
    "an alias": ("self.log = LOG; self.log.append(p)", "LOG = []", "LOG"),
    "a table of nodes": ("self.nodes = NODES; self.nodes[self.id] = self", "NODES = {}", "NODES"),
    "a weak table": (
        "self.nodes = NODES; self.nodes.add(self)",
        "import weakref; NODES = weakref.WeakSet()",
        "NODES",
    ),
    "an object": ("self.box = BOX; self.box.p = p", "class Box: pass\nBOX = Box()", "BOX"),
}


def failure_of(statement, definitions="", guarded=False):
    """Return the failure of flooding with this statement added before the delivery, and the statement's line number."""
    source = changed(FLOOD, DELIVER, f"{statement}  # here\n            {DELIVER}") + definitions + "\n"
    checker = Checker(loaded(source))
    first, again = (checker.examine(replace(PAIR, guarded=guarded))[0] for _ in range(2))
    assert first == again  # one case leaves nothing behind for the next
    return first, line_of(source, "# here")


@pytest.mark.parametrize("guarded", [False, True])
@pytest.mark.parametrize("name", SHARED)
def test_checker_reports_the_source_line_that_changes_a_value_shared_by_all_nodes(name, guarded):
    statement, definitions, value = SHARED[name]
    failure, line = failure_of(statement, definitions, guarded)
    assert failure.kind is Kind.NOT_LOCAL
    assert failure.text == f"at 2 s flood (mine.py:{line}) changes {value}, which all nodes share"


def test_endless_zero_delay_timers_are_reported_as_a_message_storm():
    failure, _ = failure_of("self.seen.clear(); return self.after(0, self.publish, p)")
    assert failure.kind is Kind.STORM
    assert failure.text.startswith("at 2 s timers without a delay start each other endlessly")


def test_checker_reports_the_source_line_of_a_timer_that_changes_a_global_variable():
    failure, line = failure_of("self.log = LOG; self.after(0.5, lambda: self.log.append(p))", "LOG = []")
    assert failure.text == f"at 2.5 s <lambda> (mine.py:{line}) changes LOG, which all nodes share"


def test_checker_fails_a_node_that_sends_through_the_protocol_object_of_another_node():
    definitions = "import functools\nfirst = functools.cache(lambda run: [])"
    statement = "nodes = first(self._ringcast_net); nodes.append(self); nodes[0].all.flood(p)"
    failure, line = failure_of(statement, definitions)
    assert failure.text == f"at 2.01 s flood (mine.py:{line}) uses the object of another node"


def test_constants_and_automatic_class_attributes_do_not_count_as_shared_state():
    definitions = (
        "import copy, enum\nLIMITS = {0: [1]}\nclass Box: pass\nclass Mark(enum.Flag):\n    A = 1\n    B = 2"
    )
    assert failure_of("self.x = copy.copy(Box()), LIMITS[0], Mark.A | Mark.B", definitions)[0] is None


# --- corruption


def test_a_class_without_a_corrupt_method_cannot_be_checked_for_corruption():
    name = loaded(CORRECT["stabilising"])
    assert Promise.CORRUPTION not in Checker(name).promises
    with pytest.raises(ScenarioError, match="its class has no method corrupt"):
        Checker(name, [Promise.CORRUPTION])


@pytest.mark.parametrize("neighbours", ["", "; self.neighbours"])
def test_corruption_cases_call_the_corrupt_method_of_the_class(neighbours):
    source = changed(FLOOD + FORGETS, "self.seen = {-self.random.randrange(9)}", f"1 / 0{neighbours}")
    for number in range(4):
        assert Checker(loaded(source), [Promise.CORRUPTION]).search([number]).failure.kind is Kind.RAISES


def test_an_exercise_with_state_corruption_rejects_an_answer_written_as_a_class():
    report = report_of(FLOOD + FORGETS, times=Promises(), promises=(Promise.CORRUPTION,))
    assert report.outcome == "error"
    assert report.sentence.endswith("Declare the state in a Layer, as the starting code does.")
