"""Tests routes to distant nodes, clients of routers, and the counts of hops. The protocol Hash uses all of these."""

from typing import Any

import pytest

from engine.core.declare import NONE
from engine.core.errors import ScenarioError
from engine.core.trace import SEND
from engine.core.underlay import ACCESS, HOPS, ROUTED, access_slot
from engine.interpreted.simulator import Simulator
from engine.protocols.hash import HASH, Event, Sub
from engine.registry import as_tuple, parameters
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

SUB = [m.type for m in HASH.messages].index(Sub)


def simulator(peers: list[list[int]], home: list[int], **more: Any) -> Simulator:
    values = {**parameters(HASH, {"records": 4}, []), "renewal": "never"}
    return Simulator(HASH, peers, as_tuple(HASH, values), home=home, **more)


def test_converting_a_client_id_to_its_negative_neighbour_slot_and_back_gives_the_same_id() -> None:
    assert [access_slot(access_slot(w)) for w in (0, 7)] == [0, 7]
    assert access_slot(NONE) == NONE
    assert all(access_slot(w) < NONE for w in range(3))


def test_routes_are_shortest_paths_and_ties_go_to_the_first_neighbour() -> None:
    """A square 0-1-3-2-0 with a client at each of two opposite corners."""
    sim = simulator([[1, 2], [0, 3], [0, 3], [1, 2], [], []], [0, 1, 2, 3, 0, 3])
    route = sim.underlay
    assert [route.distance(v, 5) for v in range(6)] == [2, 1, 1, 0, 2, 0]
    assert route.next_slot(4, 5) == access_slot(0)
    assert route.next_slot(0, 5) == 0
    assert route.next_slot(3, 5) == access_slot(5)
    sim.works[0][0] = False
    sim.update_receivers(0)
    assert (route.next_slot(0, 5), route.distance(1, 4)) == (1, 3), "a link must work both ways"
    sim.alive[3] = False
    sim.update_receivers_around(3)
    assert (route.next_slot(0, 5), route.distance(0, 5)) == (NONE, NONE)


@pytest.mark.parametrize("to", [NONE, 6, 1 << 30])
def test_a_message_to_a_nonexistent_node_has_no_route_and_is_dropped(to: int) -> None:
    sim = simulator([[1], [0]], [0, 1])
    assert (sim.underlay.next_slot(0, to), sim.underlay.distance(0, to)) == (NONE, NONE)
    sim.net.send(0, Event(to, 0, 0))
    sim.run(0.1)
    assert sum(sim.dropped) == 1


def test_a_multi_hop_message_counts_once_and_its_router_hops_and_client_hops_are_counted_separately() -> None:
    """From client 3 at router 0 to client 4 at router 2."""
    sim = simulator([[1], [0, 2], [1], [], []], [0, 1, 2, 0, 2], delay_s=0.1)
    for v in range(5):
        sim.st.hood.up[v][:] = [1] * len(sim.peers[v])  # links that no hello has found carry nothing
    sim.traced = [m.is_far for m in HASH.messages]
    sim.net.send(3, Sub(4, 3, 0, 0, 0))
    sim.run(0.45)
    travel = sim.travel[SUB]
    assert (sim.counts[SUB], travel[ROUTED], travel[HOPS], travel[ACCESS]) == (1, 1, 2, 2)
    sent = [record[4:6] for record in sim.trace if record[0] == SEND]
    assert sent == [(3, 0), (0, 1), (1, 2), (2, 4)]


def document(events: list[dict[str, Any]], protocol: str = "hash") -> dict[str, Any]:
    return {
        "version": 1,
        "topology": {"kind": "zones", "Z": 3, "clients": 4},
        "protocol": {"name": protocol},
        "events": events,
        "duration_s": 40,
    }


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["hash", "psvr"])
def test_a_subscribed_client_gets_publications_after_moving_to_another_router(protocol: str) -> None:
    events = [
        {"t": 8, "do": "subscribe", "node": "c0", "channel": "news"},
        {"t": 12, "do": "attach", "node": "c0", "to": "r0-0"},
        {"t": 36, "do": "publish", "node": "r2-2", "channel": "news"},
    ]
    run = Run(load_scenario(document(events, protocol)))
    run.advance(11)
    assert run.network.home[run.network.index("c0")] != run.network.index("r0-0")
    run.advance(40)
    (publication,) = run.publications
    assert publication.expected == publication.delivered.keys() == {run.network.index("c0")}
    again = Run.resume(run.snapshot())
    assert again.network.home == run.network.home


def test_a_snapshot_preserves_messages_in_flight_between_a_client_and_its_router() -> None:
    for router in ("r0-0", "r1-0", "r2-0"):
        attach = {"t": 8, "do": "attach", "node": "c0", "to": router}
        run = Run(
            load_scenario(document([attach, {"t": 9, "do": "subscribe", "node": "c0", "channel": "news"}]))
        )
        run.advance(9.005)
        assert run.simulation.sim.frames_in_flight
        again = Run.resume(run.snapshot())
        for each in (run, again):
            each.advance(20)
        assert again.digest == run.digest


def test_the_attach_command_refuses_to_move_a_router_or_to_attach_to_a_client() -> None:
    for node, to, path in (("r0-0", "r1-1", "events[0].node"), ("c0", "c1", "events[0].to")):
        with pytest.raises(ScenarioError) as refused:
            Run(load_scenario(document([{"t": 1, "do": "attach", "node": node, "to": to}])))
        assert refused.value.path == path


def test_a_client_is_in_the_partition_of_its_router_until_the_router_fails() -> None:
    run = Run(load_scenario(document([])))
    run.advance(5)
    assert set(run.simulation.part()) == {0}
    v = run.network.home[run.network.index("c0")]
    run.command({"do": "fail-node", "node": run.network.ids[v]})
    assert run.simulation.part()[run.network.index("c0")] == NONE
