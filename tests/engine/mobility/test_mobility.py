"""Tests the mobility models: the positions of nodes over time, and the errors for invalid settings."""

from itertools import pairwise
from math import hypot
from typing import Any

import pytest

from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.mobility.places import Places
from engine.scenario.scenario import Scenario, canonical, load_scenario
from engine.scenario.share_link import Shared, decode, encode
from tests.engine.support import document_of

WAYPOINT = {"kind": "waypoint", "speed_m_per_s": 8, "width_m": 110, "height_m": 90}
PATHS = {"s1": [[0, 12.5, 40], [30, 80, 44]], "s2": [[5, 0, 0]]}


def scenario(mobility: dict[str, Any], **topology: Any) -> Scenario:
    """Four nodes in two groups, some of which move."""
    groups = {"kind": "geometric", "groups": {"s": 3, "p": 1}, "side_m": 80, "range_m": 38}
    return load_scenario(document_of("psvr", groups | topology, [], 10, seed=7, mobility=mobility))


def places(given: Scenario, times: list[float]) -> list[dict[str, tuple[float, float]]]:
    """Return the position of every node at each of these times."""
    network = given.network()
    x, y = list(network.x), list(network.y)
    moving, found = Places(given.mobility.ways(network, given.seed)), []
    for t in times:
        moving.put(t, x, y)
        found.append(dict(zip(network.ids, zip(x, y, strict=True), strict=True)))
    return found


def test_a_node_moves_straight_between_the_waypoints_of_its_trace() -> None:
    given = scenario({"kind": "trace", "paths": PATHS})
    (start,) = places(scenario({"kind": "trace", "paths": {"p1": [[99, 0, 0]]}}), [0.0])
    found = places(given, [0.0, 2.5, 15.0, 30.0, 99.0])
    assert [at["s1"] for at in found] == [
        (12.5, 40),
        (18.125, pytest.approx(40 + 1 / 3)),
        (46.25, 42),
        (80, 44),
        (80, 44),
    ]
    on_the_way = start["s2"][0] / 2, start["s2"][1] / 2
    assert [at["s2"] for at in found] == [start["s2"], pytest.approx(on_the_way), (0, 0), (0, 0), (0, 0)]
    assert {at["s3"] for at in found} == {start["s3"]}


def test_waypoint_nodes_move_at_their_speed_and_stay_in_the_field() -> None:
    every_tenth = [k / 10 for k in range(3000)]
    found = places(scenario(WAYPOINT), every_tenth)
    for node in found[0]:
        steps = [hypot(b[node][0] - a[node][0], b[node][1] - a[node][1]) for a, b in pairwise(found)]
        assert max(steps) == pytest.approx(0.8)
        assert sum(step == pytest.approx(0.8) for step in steps) > 0.9 * len(
            steps
        )  # the others turn a corner
        assert all(0 <= at[node][0] <= 110 and 0 <= at[node][1] <= 90 for at in found)
        assert max(at[node][0] for at in found) > 90


def test_waypoint_nodes_keep_to_their_speed_range_and_pause() -> None:
    every_tenth = [k / 10 for k in range(5000)]
    found = places(scenario(WAYPOINT | {"speed_m_per_s": [1, 3], "pause_s": 10}), every_tenth)
    steps = [hypot(b["p1"][0] - a["p1"][0], b["p1"][1] - a["p1"][1]) for a, b in pairwise(found)]
    walking = [step for step in steps if step > 0]
    assert 0.1 <= sorted(walking)[len(walking) // 10] < sorted(walking)[-1] <= 0.3 + 1e-9
    assert len(steps) - len(walking) >= 400


def test_the_mobility_setting_nodes_selects_which_nodes_are_mobile() -> None:
    def walkers(nodes: Any) -> list[str]:
        before, after = places(scenario(WAYPOINT | {"nodes": nodes}), [0.0, 9.0])
        return [node for node in before if before[node] != after[node]]

    assert walkers("*") == ["s1", "s2", "s3", "p1"]
    assert walkers("s*") == ["s1", "s2", "s3"]
    assert walkers(["p1"]) == ["p1"]
    assert len(walkers(2)) == len(walkers({"share": 0.5})) == 2


def test_making_more_nodes_mobile_does_not_change_the_path_of_a_node() -> None:
    few, many = scenario(WAYPOINT | {"nodes": ["s1"]}), scenario(WAYPOINT)
    assert places(few, [50.0])[0]["s1"] == places(many, [50.0])[0]["s1"]


def test_a_mobile_network_may_be_disconnected_at_the_start() -> None:
    far_apart = {"side_m": 10_000, "range_m": 1}
    assert scenario(WAYPOINT, **far_apart).network().links == ()
    with pytest.raises(ScenarioError, match="no connected network"):
        scenario({"kind": "static"}, **far_apart).network()


def test_a_scenario_shared_as_a_url_keeps_the_order_of_its_node_groups_and_paths() -> None:
    given = scenario({"kind": "trace", "paths": PATHS})
    shared = decode(encode(Shared(given, engine=ENGINE_VERSION))).scenario
    assert shared.network().ids == ("s1", "s2", "s3", "p1")
    assert canonical(shared) == canonical(given)


@pytest.mark.parametrize(
    ("mobility", "path", "says"),
    [
        (WAYPOINT | {"speed_m_per_s": 0}, "mobility.speed_m_per_s", "0.01 to 100"),
        (WAYPOINT | {"speed_m_per_s": [3, 1]}, "mobility.speed_m_per_s", "slowest"),
        (WAYPOINT | {"speed_m_per_s": [3]}, "mobility.speed_m_per_s", "[1, 3]"),
        (WAYPOINT | {"width_m": 0.2, "height_m": 0.2}, "mobility", "within one step"),
        (WAYPOINT | {"nodes": "b*"}, "mobility.nodes", "s1, s2, s3, p1"),
        (WAYPOINT | {"nodes": "s1"}, "mobility.nodes", '"s*"'),
        (WAYPOINT | {"nodes": {"share": 2}}, "mobility.nodes", "up to 1"),
        ({"kind": "trace", "paths": {}}, "mobility.paths", "1 or more"),
        ({"kind": "trace", "paths": {"s1": []}}, "mobility.paths.s1", "[seconds, x, y]"),
        ({"kind": "trace", "paths": {"s1": [[0, 1]]}}, "mobility.paths.s1", "[seconds, x, y]"),
        ({"kind": "trace", "paths": {"s1": [[4, 1, 1], [3, 1, 1]]}}, "mobility.paths.s1[1]", "at least 4"),
        ({"kind": "trace", "paths": {"s9": [[0, 1, 1]]}}, "mobility.paths.s9", "s1, s2, s3, p1"),
    ],
)
def test_invalid_mobility_settings_give_an_error_with_field_and_remedy(
    mobility: dict[str, Any], path: str, says: str
) -> None:
    with pytest.raises(ScenarioError) as refused:
        places(scenario(mobility), [0.0])
    assert refused.value.path == path
    assert says in f"{refused.value.problem} {refused.value.allowed}"
