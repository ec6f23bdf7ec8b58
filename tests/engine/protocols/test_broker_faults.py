"""Tests MFT-PubSub, Phoenix and Simple Routing after faults, joins and moves. Expected receivers follow from the paper."""

import json
from pathlib import Path

import pytest

from engine.core.errors import ScenarioError
from engine.run.run import Run
from tests.engine.support import document_of, legitimate, play, publish, reached, subscribe

ALL = ["mft", "phoenix", "simple-routing"]
MOBILE = ["mft", "phoenix"]
CASES = [
    ("mft-one-link-fails", ["mft"], [["a"], ["a"]]),
    ("joined-node-is-no-broker", ALL, [["z"], ["a"]]),
    ("phoenix-client-moves", MOBILE, [["c1"], ["c1"]]),
    ("delivery-after-unsubscribe", ALL, [["s"], []]),
    ("content-refused", ALL, [["c"], []]),
    ("stays-simple-routing-client-moves", ["simple-routing"], [["c1"], []]),
]


def scenario(protocol, links, events, **params):
    """Return a scenario on links between letters, such as "ab bc", that ends 2 s after its last event."""
    nodes = [{"id": node} for node in sorted(set(links) - {" "})]
    topology = {"kind": "explicit", "nodes": nodes, "links": list(map(list, links.split()))}
    return document_of(protocol, topology, events, max(event["t"] for event in events) + 2, params=params)


def join(node, to, t):
    """Return the command that adds a node at time t, with a link to the node `to`."""
    return {"t": t, "do": "add-node", "id": node, "x": 0, "y": 0, "links": [to]}


def outage(what, begin, end, **which):
    """Return the commands that fail a node or link (`what`) at `begin`, and restore it at `end`."""
    return [{"t": begin, "do": f"fail-{what}", **which}, {"t": end, "do": f"restore-{what}", **which}]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "protocol", "expected"), [(name, p, who) for name, protocols, who in CASES for p in protocols]
)
def test_stored_fault_scenarios_deliver_to_the_expected_subscribers(name, protocol, expected):
    document = json.loads((Path(__file__).with_name("broker_cases") / f"{name}.json").read_text("utf-8"))
    document["protocol"]["name"] = protocol
    run = play(document)
    assert reached(run) == expected
    assert legitimate(run) != name.startswith("stays")


@pytest.mark.parametrize("mode", ["paper", "access"])
def test_mft_without_route_repair_still_delivers_after_one_broker_changes_its_parent(mode):
    events = [*(subscribe(v, t=5) for v in "abc"), {"t": 10, "do": "fail-link", "link": ["a", "c"]}]
    events += [publish(v, 16) for v in "abc"]
    run = play(scenario("mft", "ab bc ac", events, repair="none", mode=mode))
    assert reached(run) == [["b", "c"], ["a", "c"], ["a", "b"]]


@pytest.mark.slow
@pytest.mark.parametrize(
    "faults",
    [
        outage("link", 9.9, 10.1, link=["a", "b"]),
        outage("link", 9.9, 10.1, link=["b", "s"]),
        outage("node", 12, 12.1, node="b"),
    ],
    ids=["between brokers", "from the client", "by a restart"],
)
@pytest.mark.parametrize(("repair", "expected"), [("renew", ["s"]), ("none", [])])
def test_mft_restores_a_silently_lost_subscription_only_if_route_repair_is_on(faults, repair, expected):
    events = [*faults, subscribe("s", t=10), publish("a", 40)]
    run = play(scenario("mft", "ab bs", events, brokers=["a", "b"], repair=repair))
    assert reached(run) == [expected]
    assert legitimate(run) == bool(expected)
    before = run.counts
    run.advance(70)
    # After the restart, a still knows s. Without repair the event is stored, and the brokers keep looking for s.
    retries = ["REP", "BQUERY"] if repair == "none" and faults[0]["do"] == "fail-node" else []
    assert [name for name in before if run.counts[name] != before[name]] == [*retries, "HB"]
    if retries:  # a hands the event to b once, and b asks for s once in each period of 10 s
        run.advance(170)
        assert run.counts["REP"] == 1
        assert run.counts["BQUERY"] <= (170 - 40) / 9


def test_mft_repairs_its_routes_when_a_link_flaps_while_a_broker_changes_its_parent():
    events = [subscribe("g", t=4), {"t": 6.57, "do": "fail-link", "link": ["c", "h"]}]
    events += [*outage("link", 6.79, 10.13, link=["a", "e"]), publish("a", 36), publish("h", 36)]
    run = play(scenario("mft", "ae ah be bf cd cg ch de ef eh", events) | {"seed": 5897}, 35.5)
    assert legitimate(run)
    run.advance(37.0)
    assert reached(run) == [["g"], ["g"]]


def test_mft_still_delivers_after_a_hub_failure_turns_the_tree_into_a_long_line():
    rim = "bcdefghijklmnopqrstuvwxyz"
    links = " ".join([*(f"a{v}" for v in rim), *(rim[k : k + 2] for k in range(len(rim) - 1))])
    events = [subscribe("b", t=5), subscribe("z", t=5), {"t": 10, "do": "fail-node", "node": "a"}]
    run = play(scenario("mft", links, [*events, publish("b", 35), publish("z", 35)]))
    assert reached(run) == [["z"], ["b"]]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ALL)
@pytest.mark.parametrize("after_s", [0, 0.5, 1])
def test_a_subscription_made_before_its_broker_joined_the_tree_takes_effect(protocol, after_s):
    events = [join("c", "b", 10), join("d", "c", 10), subscribe("d", t=10 + after_s), publish("a", 20)]
    assert reached(play(scenario(protocol, "ab", events))) == [["d"]]


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ALL)
def test_a_chain_of_newly_added_brokers_learns_the_existing_subscriptions(protocol):
    row = "bcdefghijklmnop"
    events = [subscribe("a", f"c{k}", t=5) for k in range(40)]
    events += [join(row[k], row[k - 1], 10) for k in range(1, len(row))]
    run = play(scenario(protocol, "ab", [*events, publish("p", 25, "c0"), publish("p", 25, "c39")]))
    assert reached(run) == [["a"], ["a"]]
    assert legitimate(run)


@pytest.mark.parametrize("protocol", ALL)
@pytest.mark.parametrize("brokers", [["a"], ["a", "c"]])
@pytest.mark.parametrize(("subscriber", "publisher"), ["ac", "ca"])
def test_nothing_is_delivered_and_the_state_is_incorrect_if_the_only_path_crosses_a_client(
    protocol, brokers, subscriber, publisher
):
    run = play(
        scenario(protocol, "ab bc", [subscribe(subscriber, t=5), publish(publisher, 10)], brokers=brokers)
    )
    assert reached(run) == [[]]
    assert not legitimate(run)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("choice", "brokers"),
    [
        ("*", "b c b2 x"),
        ("b*", "b b2"),
        ("c*", "c"),
        ("x*", "x"),
        (["b", "c0", "x"], "b c0 x"),
        (2, "b c"),
        (4, "b c c0 c1"),
        ({"share": 1}, "b c b2 x"),
    ],
)
def test_the_brokers_parameter_can_select_routers_or_clients_or_nodes_that_join_later(choice, brokers):
    document = scenario("mft", "bc", [join("b2", "b", 1), join("x", "b2", 3)], brokers=choice)
    run = Run.resume(play(document | {"clients": {"at": "*"}}, 2.0).snapshot())
    run.advance(4.0)
    is_broker = run.simulation.sim.st.overlay.brokers
    assert [node for v, node in enumerate(run.network.ids) if is_broker[v]] == brokers.split()


@pytest.mark.slow
@pytest.mark.parametrize("protocol", MOBILE)
def test_filter_changes_of_a_disconnected_client_take_effect_when_it_returns(protocol):
    def request(t, do, node, temp):
        return {"t": t, "do": do, "node": node, "content": {"temp": temp}}

    events = [request(5, "subscribe", "s", [10 * k, 10 * k + 5]) for k in range(70)]
    events += outage("link", 10, 20, link=["b", "s"])
    events += [request(15, "unsubscribe", "s", [600, 605]), request(15, "subscribe", "s", [900, 905])]
    events += [request(t, "publish", "a", temp) for t in (17, 35) for temp in (3, 7, 603, 693, 903)]
    document = scenario(protocol, "ab bs", events, brokers=["a", "b"])
    run = play(document)
    assert reached(run) == [["s"], [], [], ["s"], [], ["s"], [], [], ["s"], ["s"]]
    assert legitimate(run)
    resumed = Run.resume(json.loads(json.dumps(play(document, 12.0).snapshot())))
    resumed.advance(run.now)
    assert resumed.digest == run.digest


@pytest.mark.parametrize("protocol", ALL)
def test_an_explicit_limit_on_channels_is_enforced(protocol):
    with pytest.raises(ScenarioError, match="too many channels"):
        play(scenario(protocol, "ab", [subscribe("a", name) for name in "xyz"], channels=2))


@pytest.mark.slow
def test_by_default_a_broker_stores_140_publications_for_each_of_8_disconnected_clients():
    clients = "stuvwxyz"
    events = [subscribe(v, t=5) for v in clients] + [publish("a", 12)] * 140
    events += [event for v in clients for event in outage("link", 10, 16, link=["a", v])]
    run = play(scenario("phoenix", " ".join(f"a{v}" for v in clients), events, brokers=["a"]), 25.0)
    assert reached(run) == [list(clients)] * 140
