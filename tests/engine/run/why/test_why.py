"""Tests the Why? explanations of missed deliveries, and checks each sentence against another replay of the run."""

from collections import Counter
from typing import Any

import pytest

from backend import examples
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.run.why.answer import Answer, causes_by_subscriber, why
from engine.run.why.json_data import as_json_data
from engine.run.why.origin import Start, entries, in_words, origin
from engine.scenario.scenario import load_scenario
from tests.engine.random_scenarios import case
from tests.engine.run.why import why_study
from tests.engine.run.why.why_facts import Facts
from tests.engine.support import long_unless, play, publish, scenario, subscribe

CASES = range(500, 800)
PASSED_THROUGH = 1907  # a case with this rare kind of reason
KINDS = {"lost", "not-sent", "passed-through"}


def answers(run: Run, most: int = 3) -> list[Answer]:
    """Return the Why? answers for the run's first `most` publications that have expected subscribers."""
    return [why(again(run), p, run.now) for p in [p for p in run.publications if p.expected][:most]]


def again(run: Run, *kept: tuple[float, bytes]) -> Start:
    """Return a function that restarts the run from the latest snapshot in `kept` up to a time, or from the beginning."""

    def start(t: float) -> Run:
        before = [data for when, data in kept if when <= t]
        return Run(run.scenario, trace="none", judged=False, saved=before[-1] if before else None)

    return start


def cause_of(run: Run, v: int, start: Start | None = None) -> dict[str, Any]:
    """Return why subscriber v missed the last publication, after an independent replay has verified the cause."""
    answer = why(start or again(run), run.publications[-1], run.now, subscriber=v)
    why_study.check(run, answer)
    return answer.cause.plain


def played(number: int) -> Run | None:
    """Simulate random scenario `number`, and return its run, or None if one of its commands cannot take effect."""
    try:
        run = Run(load_scenario(case(number)[0]))
        run.advance(run.scenario.duration_s)
    except ScenarioError:
        return None
    return run


@pytest.mark.slow
def test_a_replay_confirms_every_explanation_of_a_missed_delivery_in_random_scenarios() -> None:
    kinds: Counter[str] = Counter()
    for run in filter(None, map(played, (PASSED_THROUGH, *CASES))):
        for answer in answers(run):
            facts = Facts(answer, again(run))
            facts.check_hops()
            assert answer.reasons.keys() == answer.publication.missing()
            for v, reason in answer.reasons.items():
                facts.check(v, reason)
                kinds[reason.kind] += 1
            for v in list(answer.reasons)[:1]:
                cause = why(again(run), answer.publication, run.now, subscriber=v).cause.plain
                words = set(cause["sentence"].split())
                assert words & {"because", "after"} if cause["confirmed"] else "because" not in words
                kinds.update(correction["kind"] for correction in cause["corrections"])
        if kinds.keys() >= KINDS | {"message", "state"}:
            break
    assert kinds.keys() >= KINDS | {"message", "state"}


def test_a_missed_flooded_publication_is_explained_by_the_flood_and_not_by_routing_tables() -> None:
    events = [subscribe("4"), publish("0", 10.0), {"t": 10.005, "do": "fail-node", "node": "2"}]
    run = play(scenario({"kind": "line", "n": 5}, events, 11.0) | {"protocol": {"name": "psvr2"}})
    (answer,) = answers(run)
    assert cause_of(run, 4)["sentence"].endswith(
        "because node 2 failed 0.005 s after the publication, and node 1 still sent the copy to node 2."
    )
    Facts(answer, again(run)).check(4, answer.reasons[4])
    assert [k for k in range(len(answer.story.hops)) if answer.decided_by(k)] == [0, 1]


def on_grid(
    protocol: str, events: list[dict[str, Any]], until: float, *, confirmed=False, **more: Any
) -> dict[str, str]:
    """Simulate the events on a grid, and return the verified reason for each miss of the last publication.

    With `confirmed`, return the sentences of the causes instead.
    The grid has the rows 0 to 3 and 4 to 7, and a hop takes 0.1 s.
    """
    document = {
        "version": 1,
        "seed": 10,
        "topology": {"kind": "grid", "rows": 2, "cols": 4},
        "protocol": {"name": protocol},
        "radio": {"kind": "ideal", "delay_s": 0.1, "loss": 0},
        "duration_s": until,
        "events": events,
    }
    run = play(document | more, causes=True)
    answer = why(
        again(run), run.publications[-1], run.now, stopped_at=causes_by_subscriber(run, len(run.publications))
    )
    facts = Facts(answer, again(run))
    facts.check_hops()
    for v, reason in answer.reasons.items():
        facts.check(v, reason)
    found = {}
    for v, reason in answer.reasons.items():
        cause = cause_of(run, v)
        # A reason that names a loss or a departure blames the same node as the confirmed cause.
        if reason.kind in ("lost", "off", "unsubscribed", "holder-off"):
            assert (cause["confirmed"], cause["node"]) == (True, run.network.ids[[*reason.nodes, v][0]])
        found[run.network.names[v]] = cause["sentence"] if confirmed else f"{reason.title} {reason.text}"
    return found


def at(t: float, do: str, *nodes: str) -> list[dict[str, Any]]:
    """Return the command `do` at time t for each of these nodes."""
    channel = {} if do.endswith("-node") else {"channel": "a"}
    return [{"t": t, "do": do, "node": node, **channel} for node in nodes]


CLIENTS = {"clients": {"at": ["0", "3", "5", "7"]}}


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr2", long_unless(False, "aodv"), "mft", long_unless(False, "hash")])
@pytest.mark.parametrize(
    ("do", "did"),
    [
        ("unsubscribe", "unsubscribed"),
        ("fail-node", "was switched off"),
        long_unless(False, "remove-node", "was removed"),
    ],
)
def test_a_missed_delivery_is_explained_by_the_subscriber_leaving_during_transit(
    protocol: str, do: str, did: str
) -> None:
    publisher, v, more = ("c0", "c2", CLIENTS) if protocol == "mft" else ("0", "5", {})
    events = at(15, "subscribe", v) + at(47, "publish", publisher) + at(47.1, do, v)
    right = f"{v if protocol == 'mft' else f'Node {v}'} {did}. That was 0.1 s after the publication."
    if protocol == "mft" and do != "unsubscribe":
        right = "It is kept for c2. A node stores it until there is a route to c2."
    assert on_grid(protocol, events, 80, **more) == {v: right}


def test_a_missed_delivery_is_blamed_on_the_failed_node_on_the_route_to_the_broker() -> None:
    events = at(1, "subscribe", "3", "5") + at(50, "fail-node", "1") + at(50.1, "publish", "0")
    assert on_grid("hash", events, 55) == {
        v: f"The message for node {v} was lost on its way. Node 0 sent it to node 1. Node 1 was off."
        for v in "35"
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("faults", "how"),
    [
        (
            at(50, "remove-node", "1"),
            "because node 1 was removed 0.1 s earlier, and node 0 had not caught up.",
        ),
        (
            at(50.15, "remove-node", "1"),
            "because node 1 was removed 0.05 s after the publication, and node 0 still sent the copy to node 1.",
        ),
        (
            at(50, "fail-node", "1") + at(50.25, "remove-node", "1"),
            "because node 1 failed 0.1 s earlier and node 1 was removed 0.15 s after the publication, "
            "and node 0 had not caught up.",
        ),
        (
            [{"t": 50, "do": "remove-link", "link": ["0", "1"]}],
            "They had no link at the time of the publication.",
        ),
        ([{"t": 50.15, "do": "remove-link", "link": ["0", "1"]}], "The link had been removed."),
    ],
)
def test_explanations_of_missed_deliveries_distinguish_removed_from_failed_nodes_and_links(
    faults: list[dict[str, Any]], how: str
) -> None:
    found = on_grid(
        "hash", at(1, "subscribe", "3") + at(50.1, "publish", "0") + faults, 55, confirmed="because" in how
    )
    assert found["3"].endswith(how if "because" in how else f"ode 0 sent it to node 1. {how}"), found


@pytest.mark.slow
@pytest.mark.parametrize("later", [[], at(40.7, "unsubscribe", "c2")])
def test_a_missed_delivery_is_blamed_on_the_failed_node_on_the_route_from_the_broker(
    later: list[dict[str, Any]],
) -> None:
    events = at(15, "subscribe", "c1", "c2", "c3") + at(40, "publish", "c0") + at(40.2, "fail-node", "1")
    found = on_grid("hash", events + later, 45, **CLIENTS)
    assert list(found) == ["c2"]
    assert found["c2"].endswith("Node 2 sent it to node 1. Node 1 was off.")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("until", "do", "did"),
    [*((t, "fail-node", "switched off") for t in (47.15, 47.3, 60)), (60, "remove-node", "removed")],
)
def test_a_missed_delivery_is_blamed_on_a_node_that_failed_while_waiting_for_a_route(
    until: float, do: str, did: str
) -> None:
    """The copies for 3 and 7 pass through 5."""
    events = at(15, "subscribe", "3", "5", "7") + at(40, "publish", "0") + at(40.2, "fail-node", "1")
    events += at(42, "publish", "0") + at(47, "publish", "0") + at(47.15, do, "0")
    assert on_grid("aodv", events, until)["5"] == (
        f"Node 0 was {did} while it held the copy for node 5. The copy waited there for a route. "
        "That was 0.1 s after the publication."
    )


def test_a_missed_delivery_is_blamed_on_a_corrupted_node_that_received_but_did_not_deliver() -> None:
    seen = {"t": 19, "do": "corrupt", "node": "1", "layer": "flooding", "field": "seen", "value": 1}
    events = [
        *at(15, "subscribe", "1"),
        seen,
        seen | {"field": "seen_at", "value": 19},
        *at(20, "publish", "0"),
    ]
    assert on_grid("flooding", events, 22) == {
        "1": "Node 1 received it but did not deliver it. "
        "The message from node 0 arrived, but the protocol did not pass it to the application."
    }


def test_a_lost_message_is_not_named_as_the_certain_cause_of_a_miss_if_the_broker_also_failed() -> None:
    """The broker, 2, fails as well."""
    events = at(1, "subscribe", "3") + at(50, "fail-node", "1") + at(50.1, "publish", "0")
    assert on_grid("hash", events + at(50.25, "fail-node", "2"), 55, confirmed=True) == {
        "3": "Node 3 missed the publication because node 1 failed 0.1 s earlier and node 2 failed 0.15 s after "
        "the publication, and node 0 still sent the copy to node 1."
    }


@pytest.mark.slow
def test_a_missed_delivery_is_blamed_on_the_relay_that_found_no_route() -> None:
    """When the message reaches node 1, that node has just restarted, and its only next hop has failed."""
    events = at(15, "subscribe", "3") + at(40, "publish", "0") + at(42, "publish", "0")
    events += at(42.02, "fail-node", "1", "2") + at(42.04, "restore-node", "1")
    assert on_grid("aodv", events, 100, topology={"kind": "line", "n": 4}, confirmed=True) == {
        "3": "Node 3 missed the publication because node 2 failed 0.02 s after the publication, "
        "and node 1 had not caught up."
    }


@pytest.mark.slow
def test_a_route_explanation_names_the_routing_entry_of_each_hop_and_the_messages_that_set_it() -> None:
    line = {"kind": "line", "n": 4}
    run = play(scenario(line, [subscribe("3"), publish("0", 30.0)], 31.0, params={"root": "0"}))
    (answer,) = answers(run)
    hops = answer.story.hops
    assert [(hop.node, hop.to, hop.parent) for hop in hops] == [(0, 1, -1), (1, 2, 0), (2, 3, 1)]
    assert [hop.outcome for hop in hops] == ["passed-on", "passed-on", "delivered"]
    for k in range(3):
        entry = answer.decided_by(k)
        assert entry is not None
        look, key = entry
        assert look.entries[key].cells[:2] == (k, 3)
        read = entries(run.protocol.layer("pubsub"), 0, look.t)
        found = origin(again(run), read, look.node, key, look.t)
        assert [(m.name, m.sender, m.receiver) for m in found.messages] == [
            ("SUB", v + 1, v) for v in range(k, 3)
        ]
        assert 30.0 - 3.3 < found.messages[-1].sent < found.t < 30.0
        begun = ". Node 3 had begun it, on" if k < 2 else ", sent on"
        text = f"this was set by SUB from node {k + 1}{begun} a timer that runs every 3 s."
        assert in_words(found, run.network.names) == text


@pytest.mark.long
def test_missed_deliveries_are_explained_by_an_outdated_ring_position_or_a_parent_cycle() -> None:
    """Freifunk's mesh in Leipzig, 8 s after a router with many others behind it has failed. No message is lost."""
    psvr = {"name": "psvr", "params": {"number_s": 0.5, "lease_s": 3, "forget_s": 8}}
    document = {**examples.scenario("first-visit"), "protocol": psvr}
    run, kept = Run(load_scenario(document)), []
    index = run.network.names.index
    for t, name in ((62.0, "R22"), (80.0, "R202")):
        run.advance(t)
        run.command({"do": "fail-node", "node": run.network.ids[index(name)]})
        kept.append((run.now, run.kept()))
    for t in range(81, 91):
        run.advance(t)
        kept.append((run.now, run.kept()))
    p = run.publications[-1]
    start = again(run, *kept)
    answer = why(start, p, run.now)
    causes = [why(start, p, run.now, subscriber=v).cause.plain for v in answer.reasons]
    assert [cause["sentence"] for cause in causes] == [
        "R34 missed the publication 8 s after R202 failed. It got as far as R164.",
        "R174 missed the publication because R202 failed 8 s earlier, and R176 had not caught up.",
    ]
    assert "take too long" in causes[0]["note"]
    assert (causes[1]["belief"]["believed_positions"], causes[1]["belief"]["true_positions"]) == (
        [95, 131],
        [95, 171],
    )
    facts = Facts(answer, start)
    facts.check_hops()
    for v, reason in answer.reasons.items():
        facts.check(v, reason)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("t", "nodes", "links"),
    [(5, [], []), (15, ["2"], []), (25, ["2"], [["0", "1"]]), (35, [], [["0", "1"]]), (45, [], [])],
)
def test_the_explanation_of_a_publication_names_the_failures_present_when_it_was_published(t, nodes, links):
    events = [
        subscribe("3"),
        {"t": 10, "do": "fail-node", "nodes": {"role": "centre"}},
        {"t": 20, "do": "fail-link", "link": ["1", "0"], "oneway": True},
        {"t": 30, "do": "restore-node", "nodes": {"role": "failed"}},
        {"t": 40, "do": "restore-all"},
        publish("4", t),
    ]
    run = play(scenario({"kind": "line", "n": 5}, events))
    answer = as_json_data(why(again(run), run.publications[0], run.now))
    assert (answer["failed_nodes"], answer["failed_links"]) == (nodes, links)
