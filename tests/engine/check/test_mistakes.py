"""Tests that the checker finds one-line bugs, names the kind of failure, and shrinks the counterexample."""

from dataclasses import replace

import pytest

from engine.check.case import Case
from engine.check.failure import Kind
from engine.check.search import Checker
from engine.core.declare import Judge
from engine.core.promises import Promise
from engine.registry import PROTOCOLS
from tests.engine.support import long_unless

DELIVER = "net.deliver(v, m.channel, m.publication)"
SEND = "Pub(p, goal, new_ep, c, m.publication, m.hops + 1))  # sendOnRing"
IN_PSVR = {
    "delivers to everybody": ("if st.pubsub.wants[v] >> m.channel & 1:", "if True:"),
    "never unsubscribes": ("st.pubsub.wants[v] &= ~(1 << m.channel)", "pass"),
    "unsubscribes from all": ("wants[v] &= ~(1 << m.channel)", "wants[v] = 0"),
    "one channel a node": ("wants[v] |= 1 << m.channel", "wants[v] = 1 << m.channel"),
    "never renews": ('{renew_when_due: "lease_s", clean: "clean_s"}', '{clean: "clean_s"}'),
    "never forgets": ("if now - t_s[k] > forget:", "if False:"),
    "forwards no SUB": ("if rest != 0 and has_child(st, v)", "if False"),
    "only own channels": ("if st.par.update == OWN_CHANNELS:", "if True:"),
    "the printed rule": ("if st.par.rule == AS_PRINTED:", "if True:"),
    "keeps the end point": (SEND, SEND.replace("new_ep", "ep")),
    "first position only": ("for k in range(count):  # for all", "for k in range(1):  # for all"),
    "any subscriber is next": ("if ns[k] == NONE or in_half(sp, p, ns[k], length):", "if True:"),
}
IN_CI = ("unsubscribes from all", "delivers to everybody")


def smallest(name, cases, promises=()):
    """Return the shrunk counterexample of a protocol, which must fail within this number of cases."""
    checker = Checker(name, promises)
    found = checker.search(range(cases))
    assert found is not None
    return checker.shrink(found)


@pytest.mark.slow
@pytest.mark.parametrize("mistake", [long_unless(name in IN_CI, name) for name in IN_PSVR])
def test_a_bug_in_psvr_is_found_within_seven_cases_and_shrunk_to_four_nodes(mistake, mutate, monkeypatch):
    mutate("psvr", *IN_PSVR[mistake])
    found = smallest("psvr", 7)
    assert len(found.case.nodes) <= 4
    monkeypatch.undo()
    assert Checker("psvr").examine(found.case)[0] is None


@pytest.mark.slow
def test_a_bug_that_needs_corrupt_state_is_found_only_by_corruption_cases(mutate):
    mutate("psvr", "if t_s[k] > now:", "if False:")
    assert Checker("psvr", [Promise.QUIET]).search(range(5)) is None
    assert "corrupt" in [event["do"] for event in smallest("psvr", 5, [Promise.CORRUPTION]).case.events]


@pytest.mark.parametrize(
    ("wrong", "kind", "words"),
    [
        ("pass", Kind.MISSED, "does not get what"),
        (f"{DELIVER}; {DELIVER}", Kind.TWICE, "twice"),
        (f"{DELIVER}; net.deliver(v, 0, 9999)", Kind.UNWANTED, "that nobody has published"),
        ("1 // 0", Kind.RAISES, "raises ZeroDivisionError"),
        ("net.unicast(v, 99, m)", Kind.RAISES, "on_pub (mutant.py:"),
        (f"{DELIVER}; st.flood.wants[st.hood.peer[v][j]]", Kind.NOT_LOCAL, "st.flood.wants of another node"),
        (f"{DELIVER}; max(st.flood.wants)", Kind.NOT_LOCAL, "on_pub (mutant.py:"),
        ("net.deliver(st.hood.peer[v][j], m.channel, m.publication)", Kind.NOT_LOCAL, "net.deliver"),
    ],
)
def test_counterexample_names_the_kind_of_failure_for_each_bug(wrong, kind, words, mutate):
    mutate("flooding", DELIVER, wrong)
    found = smallest("flooding", 7)
    assert (found.failure.kind, len(found.case.nodes)) == (kind, 2)
    assert words in found.sentence()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("net.broadcast(v, m)", "one publication has been sent"),
        ("net.broadcast(v, m); net.broadcast(v, m)", "messages multiply"),
        ("net.broadcast(v, Pub(0, 0, 0)); return", "do not die down"),
        ("net.after(v, 0.0, m)", "virtual time does not advance"),
    ],
)
def test_checker_stops_and_reports_each_kind_of_message_storm(line, words, mutate):
    mutate("flooding", "m: Pub) -> None:\n", f"m: Pub) -> None:\n    {line}\n")
    publications = tuple({"t": t, "do": "publish", "node": "A", "channel": "x"} for t in (10, 40))
    failure, _ = Checker("flooding").examine(Case(1, ("A", "B"), (("A", "B"),), events=publications))
    assert failure.kind is Kind.STORM
    assert words in failure.text


@pytest.mark.slow
@pytest.mark.parametrize(("wrong", "kind"), [(0, Kind.MISJUDGED), (1, Kind.UNSETTLED)])
def test_checker_detects_a_faulty_state_check_that_always_passes_or_always_fails(wrong, kind, monkeypatch):
    psvr = PROTOCOLS["psvr"]
    layers = tuple(replace(layer, judge=Judge(lambda st, truth, v: wrong)) for layer in psvr.layers)
    monkeypatch.setitem(PROTOCOLS, "psvr", replace(psvr, layers=layers))
    assert Checker("psvr").search(range(20)).failure.kind is kind


@pytest.mark.slow
def test_checker_finds_a_tree_depth_limit_that_is_too_low_after_a_node_fails():
    found = Checker("single-tree", [Promise.NODE_FAILS], {"max_depth": 10}).search(range(90, 100))
    assert found.failure.kind is Kind.MISSED


@pytest.mark.slow
@pytest.mark.parametrize(
    "mistake",
    [
        "one channel a node",
        *(long_unless(False, name) for name in ("any subscriber is next", "keeps the end point")),
    ],
)
def test_early_exit_during_shrinking_never_skips_a_case_with_the_same_kind_of_failure(
    mistake, mutate, monkeypatch
):
    mutate("psvr", *IN_PSVR[mistake])
    examine, kinds = Checker.examine, set()

    def both_ways(checker, case, sought=None):
        """Examine a case with and without the early exit, and assert that the early exit misses no sought failure."""
        quick, whole = examine(checker, case, sought), examine(checker, case)
        kinds.add(sought)
        if quick != whole:
            assert all(failure is None or failure.kind is not sought for failure, _ in (quick, whole))
        return quick

    monkeypatch.setattr(Checker, "examine", both_ways)
    smallest("psvr", 7)
    assert kinds & {Kind.MISSED, Kind.MISJUDGED, Kind.TWICE}
