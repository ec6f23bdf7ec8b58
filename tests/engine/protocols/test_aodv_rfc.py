"""Tests AODV against RFC 3561: single rules with the RFC's numbers, and delivery in the situations that it covers."""

import pytest

from engine.core.declare import NONE
from engine.layers.aodv import AODV_LAYER
from engine.layers.aodv_routes import has_route
from engine.layers.aodv_state import Data, Echo, Rerr, Rrep, Rreq, Search, Send
from tests.engine.support import FakeNet, document_of, play, publish, subscribe

ORIGIN, TARGET, LARGEST = 4, 5, 2**31 - 1


def played(topology, events, duration=60, params=None, **more):
    """Simulate AODV, and return the run. `topology` is a document, or a string of links between letters such as "ab bc"."""
    if isinstance(topology, str):
        nodes = [{"id": name, "x": k, "y": 0} for k, name in enumerate(sorted(set(topology) - {" "}))]
        topology = {"kind": "explicit", "nodes": nodes, "links": list(map(list, topology.split()))}
    return play(document_of("aodv", topology, events, duration, params=params or {}, **more))


def deliveries(run):
    """Return the number of deliveries of each publication, including duplicates."""
    return [len(p.delivered) + p.duplicates for p in run.publications]


@pytest.fixture
def st():
    """Node 0 has three neighbours. ORIGIN is behind slot 0, TARGET behind slots 1 and 2."""
    return played("ab ac ad be cf df", [], 1).simulation.sim.st


def handle(st, t, slot, message):
    """Give node 0 a message from this slot at time t, and return the messages that it sends."""
    net = FakeNet(t)
    AODV_LAYER.on[type(message)](st, net, 0, slot, message)
    return [sent[-1] for sent in net.sent]


def request(k, number=NONE):
    """Return ORIGIN's k-th request for a route to TARGET."""
    return Rreq(ORIGIN, k, k, TARGET, number, 1, 5)


def reply(number, hops=1, origin=0):
    """Return a reply with a route to TARGET that has this sequence number."""
    return Rrep(TARGET, number, hops, origin, 6000)


def test_a_reply_from_a_cached_route_carries_its_remaining_lifetime(st):
    handle(st, 10, 1, reply(7))
    assert handle(st, 14.5, 0, request(1)) == [Rrep(TARGET, 7, 2, ORIGIN, 1500)]


@pytest.mark.parametrize(
    ("known", "t", "number", "hops", "is_taken"),
    [
        (7, 11, 8, 4, True),
        (7, 11, 7, 1, True),
        (7, 11, 7, 2, False),
        (7, 11, 6, 1, False),
        (7, 17, 6, 1, False),  # the route expires at 16 s
        (7, 17, 7, 3, False),
        (7, 17, 8, 3, True),
        (7, 30.9, 6, 1, False),
        (7, 31.1, 6, 1, True),  # and is deleted 15 s later
        (LARGEST, 11, 0, 4, True),
        (0, 11, LARGEST, 1, False),
    ],
)
def test_a_route_reply_is_accepted_only_if_it_is_newer_or_equally_new_and_shorter(
    st, known, t, number, hops, is_taken
):
    handle(st, 10, 1, reply(known, 2))
    handle(st, t, 2, reply(number, hops))
    assert (st.aodv.next[0][TARGET] == 2) == is_taken


def test_repeated_route_replies_are_forwarded_only_if_they_offer_a_shorter_route(st):
    handle(st, 10, 0, request(1))
    assert [len(handle(st, 10, 1, reply(7, hops, ORIGIN))) for hops in (2, 2, 3, 1)] == [1, 0, 0, 1]


def test_a_route_request_is_forwarded_once_within_the_path_discovery_time(st):
    arrivals = [(10, 3), (10, 1), (10, 3), (10, 2), (10, 1), (15.5, 3)]
    assert [len(handle(st, t, 0, request(k))) for t, k in arrivals] == [1, 1, 0, 1, 0, 0]
    assert len(handle(st, 15.7, 0, request(3)._replace(own=9))) == 1


def test_a_forwarded_request_carries_the_newest_known_sequence_number(st):
    handle(st, 10, 1, reply(7))
    assert [m.number for m in handle(st, 17, 0, request(1, 3))] == [8]


def test_forwarding_data_extends_the_routes_to_its_source_and_destination(st):
    handle(st, 10, 0, request(1))
    handle(st, 10, 1, reply(7))
    handle(st, 15, 0, Data(TARGET, 0, 1, 9, ORIGIN))
    for w in (ORIGIN, TARGET):
        assert [has_route(st, FakeNet(t), 0, w) for t in (17.9, 18.1)] == [True, False]


def test_rediscovering_a_route_starts_with_a_ttl_of_the_last_hop_count_plus_two(st):
    handle(st, 10, 1, reply(7, 3))
    assert handle(st, 20, NONE, Send(TARGET, 0, 1)) == [Search(TARGET, 4 + 2)]


@pytest.mark.parametrize("precursors", [0, 1])
def test_a_route_error_is_forwarded_only_if_other_nodes_use_the_route(st, precursors):
    handle(st, 10, 1, reply(7))
    if precursors:
        handle(st, 10, 0, request(1))
    assert len(handle(st, 11, 1, Rerr(1, [TARGET]))) == precursors
    assert not has_route(st, FakeNet(11), 0, TARGET)


def test_only_nodes_on_an_active_route_send_hellos():
    run = played("ab bc", [subscribe("c"), publish("a", 10)])
    assert 3 <= run.counts["HELLO"] <= 3 * 4
    assert run.counts["RERR"] == 0


def test_no_event_is_lost_where_routes_of_several_publishers_meet():
    links = "ab ae ag ak be bg bk cd ce cf ch de df eh ek hj hl ik jl"
    events = [subscribe("a"), subscribe("c"), *map(publish, "adlc", (10, 11.59, 13.71, 15.3))]
    assert deliveries(played(links, events)) == [1, 2, 2, 1]


@pytest.mark.slow
def test_no_event_is_lost_while_a_route_expires():
    for k in range(25):
        events = [subscribe("e"), publish("a", 1), publish("a", 7.55 + k / 100)]
        assert deliveries(played("ab bc cd de", events, 12)) == [1, 1]


@pytest.mark.slow
@pytest.mark.parametrize(("params", "count"), [({}, 1), ({"diameter": 35}, 0)])
def test_the_hop_limit_grows_with_the_network_unless_the_diameter_parameter_is_set(params, count):
    run = played({"kind": "line", "n": 80}, [subscribe("79"), publish("0", 1)], 25, params)
    assert deliveries(run) == [count]


@pytest.mark.slow
def test_by_default_100_publications_can_wait_for_route_discovery_without_loss():
    events = [*(subscribe(str(v)) for v in range(1, 12)), *100 * [publish("0", 1)]]
    assert deliveries(played({"kind": "line", "n": 12}, events)) == 100 * [11]


@pytest.mark.slow
@pytest.mark.parametrize("link", ["ab", "ba", "bc", "cb"])
@pytest.mark.parametrize("t", [0, 5.2])
def test_routes_avoid_a_one_way_link(link, t):
    events = [subscribe("a"), subscribe("c"), *map(publish, 10 * "ac", range(1, 21))]
    events.append({"t": t, "do": "fail-link", "link": list(link), "oneway": True})
    assert deliveries(played("ab bc ad de ec", events)) == 20 * [1]


def test_route_requests_from_a_blacklisted_neighbour_are_ignored_until_it_answers_an_echo(st):
    AODV_LAYER.back[Rrep](st, FakeNet(10), 0, 0, reply(7))
    assert handle(st, 11, 0, request(1)) == [Echo(0)]
    assert [type(m) for m in handle(st, 11, 1, request(1))] == [Rreq]
    handle(st, 11, 0, Echo(1))
    assert [type(m) for m in handle(st, 12, 0, request(2))] == [Rreq]


def test_without_acknowledgements_a_silent_next_hop_triggers_a_new_route_discovery(st):
    handle(st, 10, 1, reply(7))
    sent = [handle(st, t, NONE, Send(TARGET, 0, t)) for t in (10, 11, 12, 13)]
    assert [type(m) for (m,) in sent] == [Data, Data, Data, Search]


@pytest.mark.parametrize("node", "abc")
def test_a_rebooted_node_takes_no_part_in_routing_for_the_rfcs_delete_period(node):
    events = [subscribe("c"), publish("a", 1), publish("a", 20), publish("a", 45)]
    events += [{"t": 9, "do": "fail-node", "node": node}, {"t": 10, "do": "restore-node", "node": node}]
    run = played("ab bc", events)
    assert deliveries(run) == [1, 1, 1]
    assert run.publications[1].delivered[2][0] >= 10 + 15
