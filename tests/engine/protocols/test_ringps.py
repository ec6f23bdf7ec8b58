"""Tests RingPS against the papers' examples, and tests its rules and the cost of its renewals."""

from itertools import pairwise
from typing import Any

import pytest

from engine.core.declare import NONE
from engine.interpreted.simulator import Simulator
from engine.layers.application import Publish
from engine.protocols.ringps import RINGPS, Pub, Sub, clean, on_pub, on_publish, on_sub, renew, walk
from engine.registry import as_tuple, parameters
from engine.run import views
from engine.run.report import run_report
from engine.run.run import Run
from tests.engine.support import FakeNet, converge, play, publish, rings, scenario, subscribe

FAST = {"lease_s": 3.0, "forget_s": 8.0}


def ringps(
    topology: dict[str, Any], events: list[dict[str, Any]], duration: float = 60.0, **more: Any
) -> Any:
    """Return a RingPS scenario with short leases."""
    protocol = {"name": "ringps", "params": {**FAST, **more.pop("params", {})}}
    return scenario(topology, events, duration, protocol=protocol, **more)


def fig_5(**params: Any) -> Run:
    """Simulate the example of PSVR's Fig. 5, in which d publishes to a and b."""
    events = [subscribe("a"), subscribe("b"), publish("d", 60)]
    return play(ringps({"kind": "builtin", "name": "psvr-fig5"}, events, 61, params={"root": "r", **params}))


def fig_4(**params: Any) -> Run:
    """Simulate the example of PSVR's Fig. 4, in which a publishes to three subscribers."""
    events = [subscribe("n2"), subscribe("n5"), subscribe("n16"), publish("a", 60)]
    return play(ringps({"kind": "builtin", "name": "psvr-fig4"}, events, 61, params={"root": "X", **params}))


def positions(run: Run) -> list[int]:
    """Return the ring positions that the first publication visited, in order."""
    sends = [m for _, _, _, m in run.publications[0].sends]
    assert all(a.goal == b.from_pos for a, b in pairwise(sends))
    return [sends[0].from_pos, *(m.goal for m in sends)]


def hops_from(run: Run, start: int) -> int:
    """Return the number of messages that a publication from this ring position would take with the run's current tables."""
    st, owner, net = run.simulation.sim.st, rings(run.simulation.truth())[0], FakeNet()
    p = start
    while True:
        walk(st, net, owner[p], p, start, 0, 1, 0)
        if len(net.sent) == 0 or net.sent[-1][2].from_pos != p:
            return len(net.sent)
        p = net.sent[-1][2].goal


# --- the papers' examples


@pytest.mark.parametrize("shortcuts", ["all-links", "non-tree", "on-path"])
def test_a_publication_visits_the_ring_positions_given_for_figure_5_of_the_psvr_paper(shortcuts: str) -> None:
    run = fig_5(shortcuts=shortcuts)
    assert positions(run) == [6, 7, 8, 2, 3, 4]
    report = run_report(run)["publications"][0]
    assert {node: d["hops"] for node, d in report["delivered"].items()} == {"b": 1, "a": 4}
    assert report["duplicates"] == 0
    assert report["sends"][0]["fields"] == {"from_pos": 6, "goal": 7, "start": 6}


@pytest.mark.slow
def test_the_hop_count_for_figure_4_of_the_paper_depends_on_the_start_position_and_the_shortcuts() -> None:
    """PSVR counts twelve. With its non-tree shortcuts that is so from positions 3 and 7 of the publisher, 1, 3, 7; from the
    first of them, where publications begin, the walk has 13 hops, and 10 when links of the tree are shortcuts too.
    """
    run = fig_4(shortcuts="non-tree")
    assert positions(run) == [1, 2, 3, 4, 5, 6, 7, 13, 14, 15, 16, 17, 18, 19]
    assert [hops_from(run, start) for start in (1, 3, 7)] == [13, 12, 12]
    assert positions(fig_4(shortcuts="all-links")) == [1, 2, 3, 4, 5, 6, 7, 14, 15, 16, 19]


def test_a_publication_continues_around_the_ring_after_the_last_subscriber() -> None:
    # PSVR Fig. 6. On the line 0 – 1 – … – 5, node 1 publishes and 2 subscribes: PSVR needs one message.
    line = {"kind": "line", "n": 6}
    run = play(ringps(line, [subscribe("2"), publish("1", 30)], 31, params={"root": "0"}))
    assert run_report(run)["ring"]["positions"]["1"] == [1, 9]
    assert positions(run) == [1, 2, 3, 8, 9]  # where node 2 leaves the ring, the next subscriber is itself
    assert run.publications[0].delivered.keys() == {2}


# --- rules


def stack(**params: Any) -> Any:
    """Return the state of the ring ⟨0, 1, 0, 2⟩ of a root with two children."""
    values = {**parameters(RINGPS, params, []), "max_depth": 3}
    sim = Simulator(RINGPS, [[1, 2], [0], [0]], as_tuple(RINGPS, values), root=0, channels=2)
    for v, own in enumerate(([0, 2], [1], [3])):
        sim.st.hood.degree[v], sim.st.ring.length[v], sim.st.ring.size[v] = len(sim.peers[v]), 4, len(own)
        sim.st.ring.pos[v][:] = own
        for j, near in enumerate(([1], [3]) if v == 0 else ([0, 2],)):
            sim.st.hood.up[v][j], sim.st.ring.near_size[v][j] = 1, len(near)
            sim.st.ring.near[v][j][: len(near)] = near
    return sim.st


def test_a_subscriber_sends_one_renewal_per_channel_from_its_first_ring_position(net: FakeNet) -> None:
    st = stack()
    st.pubsub.wants[0] = 0b11
    renew(st, net, 0)
    assert net.sent == [(0, 0, Sub(0, 1, 1, c, 2, [0, 2])) for c in (0, 1)]


def test_a_subscription_updates_the_routes_of_all_ring_positions_of_a_node_and_stops_after_one_lap(
    net: FakeNet,
) -> None:
    st = stack()
    on_sub(st, net, 0, 0, Sub(1, 2, 1, 1, 1, [1]))
    assert st.pubsub.ns[0][1] == [1, 1]
    assert st.pubsub.ns[0][0] == [NONE, NONE]
    on_sub(st, net, 0, 1, Sub(3, 0, 1, 1, 1, [3]))
    assert st.pubsub.ns[0][1] == [1, 3]  # from position 2 the other comes first
    assert net.sent == [(0, 1, Sub(2, 3, 2, 1, 1, [1])), (0, 0, Sub(0, 1, 2, 1, 1, [3]))]
    net.sent.clear()
    on_sub(st, net, 0, 1, Sub(3, 0, 3, 1, 1, [1]))
    assert net.sent == []


def test_a_node_never_stores_itself_as_its_next_subscriber(net: FakeNet) -> None:
    st = stack()
    on_sub(st, net, 0, 0, Sub(1, 2, 2, 0, 2, [0, 2]))
    assert st.pubsub.ns[0][0] == [NONE, NONE]


def test_periodic_cleanup_deletes_expired_routes_and_resets_timestamps_in_the_future(net: FakeNet) -> None:
    st = stack(**FAST)
    st.pubsub.ns[0][0][:], st.pubsub.heard[0][0][:] = [1, 3], [5.0, 500.0]
    net.time = 13.5
    clean(st, net, 0)
    assert st.pubsub.ns[0][0] == [NONE, 3]
    assert st.pubsub.heard[0][0][1] == 13.5


def test_without_a_known_subscriber_a_publication_goes_to_the_next_ring_position(net: FakeNet) -> None:
    st = stack()
    on_publish(st, net, 0, NONE, Publish(0, 7))
    on_pub(st, net, 1, 0, Pub(0, 1, 0, 0, 7, 1))
    assert net.sent == [(0, 0, Pub(0, 1, 0, 0, 7, 1)), (1, 0, Pub(1, 2, 0, 0, 7, 2))]
    net.sent.clear()
    on_pub(st, net, 2, 0, Pub(2, 3, 0, 0, 7, 3))
    assert net.sent == [], "the next hop would reach the start"


def test_a_subscriber_with_several_ring_positions_delivers_only_at_the_first_one_visited(
    net: FakeNet,
) -> None:
    st = stack()
    st.pubsub.wants[0] = 1
    on_pub(st, net, 0, 1, Pub(3, 0, 3, 0, 7, 1))
    assert net.sent[0] == (0, 0, 7)
    net.sent.clear()
    on_pub(st, net, 0, 0, Pub(1, 2, 3, 0, 7, 3))
    assert net.sent == []  # and position 3, the next, is the start


def test_inconsistent_messages_are_dropped_without_an_exception(net: FakeNet) -> None:
    st = stack()
    on_sub(st, net, 1, 0, Sub(0, 3, 1, 0, 3, [0, 2, 1]))  # position 3 is another's
    on_pub(st, net, 1, 0, Pub(0, 3, 2, 0, 7, 1))
    st.ring.length[1] = 0
    on_sub(st, net, 1, 0, Sub(0, 1, 1, 0, 1, [0]))
    on_pub(st, net, 1, 0, Pub(0, 1, 0, 0, 7, 1))
    assert net.sent == []


# --- whole networks


def test_renewing_a_subscription_sends_one_message_around_the_whole_ring_per_channel() -> None:
    events = [subscribe("4", "x"), subscribe("4", "y")]
    run = play(ringps({"kind": "grid", "rows": 3, "cols": 3}, events, 20))
    before = run.counts["SUB"]
    run.advance(20 + 10 * FAST["lease_s"])
    walks, rest = divmod(run.counts["SUB"] - before, 15)  # L - 1
    assert rest == 0
    assert 18 <= walks <= 22


@pytest.mark.parametrize("made", [ringps, scenario])
def test_an_ended_subscription_expires_and_routing_stays_correct_meanwhile(made: Any) -> None:
    events = [
        subscribe("2"),
        subscribe("9"),
        {"t": 15, "do": "unsubscribe", "node": "2", "channel": "c"},
        publish("5", 16),
    ]
    run = play(made({"kind": "grid", "rows": 3, "cols": 4}, events), 17.0)
    assert set(run.publications[0].delivered) == run.publications[0].expected == {9}
    assert run.samples[-1][1][3] > 0
    converge(run, 30.0)


def test_the_inspector_shows_a_failed_nodes_stale_ring_positions_without_node_names() -> None:
    run = fig_5()
    run.command({"do": "fail-node", "node": "c"})
    run.advance(run.now + 30)
    table = views.inspect(run.simulation, run.network.index("c"), "c")["table"]
    assert [row["cells"][:2] for row in table["rows"]] == [["2", "3"], ["4", "7"]]


def test_the_inspector_shows_the_next_subscribers_and_marks_wrong_entries() -> None:
    run = fig_5()
    d = run.network.index("d")
    inspected = views.inspect(run.simulation, d, "c")
    assert inspected["layers"][-1]["facts"][0]["value"] == "2"
    table = inspected["table"]
    assert table["columns"] == ["Position", "Next", "Renewed"]
    assert [row["cells"][:2] for row in table["rows"]] == [["6", "7 (b)"], ["8", "3 (a)"]]
    assert [row["in_use"] for row in table["rows"]] == [True, True]
    # Clients get what the texts say as fields.
    *_, position, age = table["rows"][0]["details"]
    assert position == {"column": 1, "position": 7, "owner": "b"}
    assert (age["column"], age["stale"], f"{age['seconds']} s ago") == (
        2,
        False,
        table["rows"][0]["cells"][2],
    )
    assert (table["channel"], table["note"]) == ("c", f"Channel c. {table['remark']}")
    facts = {fact["label"]: fact for layer in inspected["layers"] for fact in layer["facts"]}
    assert facts["Routing entries"]["precedes_label"]
    assert facts["Neighbours"]["neighbour_limit"] == run.params["max_neighbours"]
    for fact in facts["Parent"], facts["Children"]:
        [neighbour] = fact["neighbours"]
        assert neighbour["name"] + fact["more"] == fact["value"]
        assert run.network.names[neighbour["node"]] == neighbour["name"]
    assert not any(row["wrong"] for row in table["rows"])
    run.command({"do": "corrupt", "node": "d", "layer": "pubsub", "field": "ns", "value": 5})
    assert all(row["wrong"] for row in views.inspect(run.simulation, d, "c")["table"]["rows"])
    assert views.inspect(run.simulation, d, "c")["layers"][-1]["wrong"] == 2 * run.params["channels"]
