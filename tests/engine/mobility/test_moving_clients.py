"""Tests mobile clients, each of which is attached to the nearest router in range."""

import json
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.support import document_of, long_unless, play, publish, subscribe

ROUTERS = {
    "kind": "explicit",
    "nodes": [{"id": f"r{k}", "x": 50 * k, "y": 0} for k in range(5)],
    "range_m": 60,
}
ALONG = {"kind": "trace", "paths": {"c1": [[10, 0, 5], [30, 200, 5], [40, 200, 500]]}}
WALK = {"kind": "waypoint", "speed_m_per_s": 20, "width_m": 200, "height_m": 40}


def document(protocol: str, mobility: dict[str, Any] = ALONG, **more: Any) -> dict[str, Any]:
    """Return a scenario with five routers in a row, a static client at the first, and a client that moves along the row."""
    clients = {"at": ["r0"], "count": 2}
    return document_of(protocol, ROUTERS, [], 40, seed=3, clients=clients, mobility=mobility) | more


def test_a_mobile_client_attaches_to_the_nearest_router_in_range() -> None:
    run = play(document("hash"), 0.0)
    walker, found = run.network.index("c1"), []
    for t in (10, 16, 20.5, 26, 30, 39):
        run.advance(t)
        found.append(run.network.ids[run.network.home[walker]])
    assert found == ["r0", "r1", "r2", "r3", "r4", "r4"], "out of reach of all it keeps the last"
    assert run.network.home[run.network.index("c0")] == 0
    assert run.simulation.sim.underlay.home == run.network.home


@pytest.mark.slow
@pytest.mark.parametrize(
    "protocol",
    ["hash", long_unless(False, "rb"), long_unless(False, "spine"), long_unless(False, "phoenix"), "mft"],
)
def test_a_mobile_client_receives_the_publications_while_in_range_in_both_engines(protocol: str) -> None:
    """At 35 s, the client is 250 m from the last router. A run that is resumed half-way has the same digest, too."""
    events = [subscribe("c1"), *(publish("c0", t) for t in (9, 18, 28, 35))]
    runs = [play(document(protocol, events=events), engine=engine) for engine in ("interpreted", "compiled")]
    assert run_report(runs[0]) == run_report(runs[1])
    walker = runs[0].network.index("c1")
    assert [walker in p.delivered for p in runs[0].publications] == [True, True, True, False]
    half = play(document(protocol, events=events), 17.23)
    resumed = Run.resume(json.loads(json.dumps(half.snapshot())))
    resumed.advance(40.0)
    assert resumed.digest == runs[0].digest


def test_simple_routing_stops_delivering_to_a_client_that_changes_its_router() -> None:
    run = play(document("simple-routing", events=[subscribe("c1"), publish("c0", 9), publish("c0", 28)]))
    assert [len(p.delivered) for p in run.publications] == [1, 0]


def test_by_default_all_clients_are_mobile_and_all_routers_are_static() -> None:
    run = play(document("hash", WALK, clients={"at": "*"}), 0.0)
    before = list(run.network.x)
    run.advance(10.0)
    assert [x == old for x, old in zip(run.network.x, before, strict=True)] == [True] * 5 + [False] * 5


@pytest.mark.parametrize(
    ("more", "says"),
    [
        ({"protocol": {"name": "psvr"}}, "here a client keeps its router"),
        ({"mobility": WALK | {"nodes": ["r1"]}}, "routers are static in a network with clients"),
        ({"events": [{"t": 1, "do": "attach", "node": "c1", "to": "r2"}]}, "changes its router by moving"),
        ({"events": [{"t": 1, "do": "fail-link", "link": ["r0", "r3"]}]}, "no such link"),
    ],
)
def test_settings_and_commands_that_conflict_with_mobile_clients_are_refused(
    more: dict[str, Any], says: str
) -> None:
    with pytest.raises(ScenarioError, match=says):
        Run(load_scenario(document("hash") | more))
