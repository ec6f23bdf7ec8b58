"""Tests that the targeted cases and the optional deadlines find bugs that the random cases miss.

Where a test names a single case, a default check includes that case.
"""

from dataclasses import replace

import pytest

from engine.check.case import Case
from engine.check.failure import Kind
from engine.check.findings import Findings
from engine.check.model import Model
from engine.check.play import Delivery, Observed
from engine.check.search import Checker
from engine.check.targeted import settled_cases
from engine.core.errors import ScenarioError
from engine.core.promises import Promise, Promises
from engine.layers import dead_ends, duplicates, records, undelivered
from engine.registry import PROTOCOLS, protocol
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import long_unless


def known_case(number, among):
    """Parametrise `numbers` with the case that finds a bug, and in a long test with all of the first `among` cases."""
    return pytest.mark.parametrize(
        "numbers", [[number], long_unless(False, range(among))], ids=["known", "all"]
    )


def smallest(name, numbers, promises=(), params=None):
    """Return the shrunk counterexample of a protocol, which must fail in one of the cases with these numbers."""
    checker = Checker(name, promises, params)
    found = checker.search(numbers)
    assert found is not None
    return checker.shrink(found)


@pytest.mark.slow
@known_case(58, among=100)
def test_checker_finds_a_psvr_message_storm_caused_by_corrupted_ring_state(mutate, monkeypatch, numbers):
    mutate(
        "psvr", "return pay_for_copy(st, v, room, 1 + room_between(p, new_ep, st.env.n))", "return True, room"
    )
    found = Checker("psvr").search(numbers)
    assert found.failure.kind is Kind.STORM
    assert any(event.get("layer") == "ring" for event in found.case.events)
    monkeypatch.undo()
    assert Checker("psvr").examine(found.case)[0] is None


@pytest.mark.slow
def test_checker_finds_a_flooding_duplicate_filter_that_never_expires(mutate):
    mutate("flooding", " and now - st.flood.seen_at[v][k] <= st.par.remember_s", "")
    found = smallest("flooding", range(100))
    (corruption,) = [event for event in found.case.events if event["do"] == "corrupt"]
    assert (corruption["field"], corruption["value"], len(found.case.nodes)) == ("seen", 1, 2)
    run = Run(load_scenario(found.document()))
    run.advance(found.failure.end_s)
    assert [len(p.missing()) for p in run.publications] == [1]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["hash", "spine", "rb"])
@known_case(11, among=12)
def test_checker_finds_a_broker_duplicate_filter_that_never_expires(name, monkeypatch, numbers):
    def is_new(st, net, table, v, publication):
        return is_first(table, v, publication)  # noqa: F821

    assert duplicates.is_first is records.is_first
    monkeypatch.setattr(duplicates.is_new, "__code__", is_new.__code__)
    found = Checker(name).search(numbers)
    assert found.failure.kind is Kind.MISSED
    assert any(event.get("field") == "served" for event in found.case.events)


@pytest.mark.slow
def test_checker_finds_a_duplicate_filter_that_fails_after_256_publications(mutate):
    mutate(
        "flooding", "if seen[k] == publication and now - ", "if seen[k] % 256 == publication % 256 and 0 * "
    )
    found = Checker("flooding", [Promise.QUIET], {"memory": 300}).search(range(10))
    assert found.failure.kind is Kind.MISSED
    assert sum(event["do"] == "publish" for event in found.case.events) > 256


@pytest.mark.slow
@pytest.mark.parametrize("channels", [4, 8])
def test_checker_finds_a_bug_that_affects_only_the_last_channel(mutate, channels):
    promises, params = [Promise.QUIET], {"channels": channels}
    assert Checker("flooding", promises, params).search([7]) is None
    mutate("flooding", "net.deliver(", f"m.channel == {channels - 1} or net.deliver(")
    found = smallest("flooding", [7], promises, params)
    assert found.failure.kind is Kind.MISSED
    assert len({event["channel"] for event in found.case.events}) == channels


@pytest.mark.parametrize("channels", ["abc", None, [1]])
def test_an_invalid_channels_parameter_raises_an_error_that_names_it(channels):
    with pytest.raises(ScenarioError, match=r"params\.channels"):
        Checker("flooding", params={"channels": channels}).search([7])


def test_checker_requires_deliveries_to_remaining_subscribers_right_after_an_unsubscribe():
    (case,) = settled_cases(protocol("flooding"), [Promise.QUIET], 1, 8, trees=False, channels="xyz")
    model, spec = Model(case), protocol("flooding")
    owed = [(p.t, s.node, k) for k, p in enumerate(model.publications, 1) for s in p.subscriptions]
    later = [Delivery(*delivery) for delivery in owed if delivery[0] >= 2 * spec.promised.settle_s]
    found = Findings(spec, {Promise.QUIET, Promise.CHURN}, model, Observed(later))
    assert [(failure.kind, failure.node) for failure in found.failures] == [
        (Kind.MISSED, "B"),
        (Kind.MISSED, "C"),
    ]


@pytest.mark.slow
def test_checker_finds_an_unsubscribe_handler_that_toggles_the_subscription(mutate):
    assert Checker("flooding", [Promise.QUIET]).search([8]) is None
    mutate("flooding", "&= ~(1 << m.channel)", "^= 1 << m.channel")
    found = smallest("flooding", [8], [Promise.QUIET])
    assert found.failure.kind is Kind.UNWANTED
    assert [event["do"] for event in found.case.events] == ["unsubscribe", "publish"]


@pytest.mark.parametrize("unrelated", [0, 1])
def test_checker_reports_a_missed_delivery_with_or_without_an_unrelated_subscription(unrelated):
    """Otherwise the shrinker keeps an unrelated subscription, which only silences the judges."""
    spec = protocol("psvr")
    t = spec.promised.settle_s + 10
    events = [("subscribe", "B", "x", t), ("publish", "A", "x", t + 5), ("subscribe", "A", "y", t + 5)]
    events = [dict(zip(("do", "node", "channel", "t"), e, strict=True)) for e in events[: 2 + unrelated]]
    model = Model(Case(1, ("A", "B"), (("A", "B"),), events=tuple(events)))
    found = Findings(spec, {Promise.QUIET, Promise.CHURN}, model, Observed())
    assert [failure.kind for failure in found.failures] == [Kind.MISSED]


@pytest.mark.slow
def test_checker_finds_a_subscription_that_is_lost_because_another_circles_in_a_dense_network(mutate):
    mutate("psvr", "(m.down == 0 and from_child(st, v, j))", "m.down == 0")
    found = Checker("psvr").search([59])
    assert (found.failure.kind, len(found.case.links)) == (Kind.MISSED, 15)


@pytest.mark.slow
def test_checker_finds_a_subscription_that_is_announced_only_at_its_first_renewal(mutate):
    mutate("psvr", "renew(st, net, v)  # deviation 8", "pass  # deviation 8")
    assert "the 1 s for a new subscription have passed" in smallest("psvr", range(5)).sentence()


@pytest.mark.slow
@known_case(19, among=20)
def test_checker_finds_a_bug_that_makes_psvr_miss_a_subscriber_after_another_unsubscribes(mutate, numbers):
    mutate("psvr", "nstmp[k] = sp", "pass")
    found = Checker("psvr").search(numbers)
    assert found.failure.kind is Kind.MISSED
    assert (
        Checker("psvr", times=replace(protocol("psvr").promised, single_leaver=False)).examine(found.case)[0]
        is None
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mft", "phoenix"])
def test_checker_finds_that_nothing_is_stored_for_a_disconnected_subscriber(name, monkeypatch):
    for module in (undelivered, dead_ends):
        monkeypatch.setattr(module, "keep", lambda *_: None)
    assert "must be stored" in Checker(name).search(range(10)).failure.text


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mft", "phoenix"])
def test_checker_finds_that_too_few_publications_are_stored_during_an_outage(name):
    assert "must be stored" in Checker(name, params={"store": 4}).search(range(20)).failure.text


@pytest.mark.slow
@known_case(22, among=100)
def test_checker_finds_that_mft_drops_instead_of_stores_unforwardable_publications(monkeypatch, numbers):
    monkeypatch.setattr(dead_ends, "keep", lambda *_: None)
    assert "must be stored" in Checker("mft").search(numbers).failure.text


# --- what is owed, on the line A-B-C with client c0 at A


def failures(promises, *events, deliveries=()):
    """Return the kinds of failure that these deliveries have, given (time, command, target) events and extra promises."""
    names = {"subscribe": "node", "unsubscribe": "node", "publish": "node", "corrupt": "node"}
    written = [
        {"t": t, "do": do, **({names[do]: what, "channel": "x"} if do in names else {"link": what})}
        for t, do, what in events
    ]
    case = Case(1, tuple("ABC"), (("A", "B"), ("B", "C")), ("A",), tuple(written))
    spec = replace(PROTOCOLS["flooding"], promises=Promises({Promise.CHURN: "No."}, 10, 1, **promises))
    seen = Observed([Delivery(*delivery) for delivery in deliveries])
    return [f.kind for f in Findings(spec, set(spec.promised.made), Model(case), seen).failures]


@pytest.mark.parametrize(
    ("subscribe_s", "subscribed", "published", "owed"),
    [(2, 10, 12, 1), (2, 10, 11.5, 0), (2, 9, 12, 0), (None, 10, 12, 0), (None, 10, 20, 1)],
)
def test_checker_applies_the_short_subscription_deadline_only_after_the_network_has_converged(
    subscribe_s, subscribed, published, owed
):
    events = (subscribed, "subscribe", "C"), (published, "publish", "A")
    assert failures({"subscribe_s": subscribe_s}, *events) == [Kind.MISSED] * owed


@pytest.mark.parametrize(
    ("declared", "leavers", "owed"),
    [
        (True, [(10, "B")], 1),
        (False, [(10, "B")], 0),
        (True, [(9, "B")], 0),
        (True, [(10, "B"), (11, "c0")], 0),
    ],
)
def test_checker_demands_delivery_right_after_one_unsubscription_but_not_after_two(declared, leavers, owed):
    events = [(0, "subscribe", node) for node in ("B", "C", "c0")]
    events += [*((t, "unsubscribe", node) for t, node in leavers), (12, "publish", "A")]
    assert (
        failures({"single_leaver": declared}, *events, deliveries=[(12.1, "c0", 1)][: len(leavers) % 2])
        == [Kind.MISSED] * owed
    )


@pytest.mark.parametrize(
    ("stores", "link", "cut", "arrivals", "expected"),
    [
        (2, ["B", "C"], 10, [31], []),
        (2, ["B", "C"], 10, [], [Kind.MISSED]),
        (2, ["B", "C"], 10, [32], [Kind.MISSED]),
        (2, ["B", "C"], 10, [21, 22], [Kind.TWICE]),
        (1, ["B", "C"], 10, [], []),  # more publications than it stores
        (2, ["B", "C"], 9, [], []),  # the subscription had not settled
        (2, ["c0", "A"], 10, [], []),  # the publisher has no router
    ],
)
def test_checker_requires_publications_stored_during_an_outage_to_arrive_once_and_in_time(
    stores, link, cut, arrivals, expected
):
    events = [(0, "subscribe", "C"), (cut, "fail-link", link), (12, "publish", "c0"), (13, "publish", "c0")]
    deliveries = [(21, "C", 1), *((t, "C", 2) for t in arrivals)]
    assert (
        failures({"stores": stores}, *events, (20, "restore-link", link), deliveries=deliveries) == expected
    )


@pytest.mark.parametrize(("published", "expected"), [(19.9, []), (20.1, [Kind.UNWANTED])])
def test_delivery_to_a_non_subscriber_is_tolerated_only_if_the_publication_precedes_a_corruption(
    published, expected
):
    events = sorted([(20, "corrupt", "*"), (published, "publish", "A")])
    assert failures({}, *events, deliveries=[(20.2, "C", 1), (20.2, "B", 77)]) == expected
