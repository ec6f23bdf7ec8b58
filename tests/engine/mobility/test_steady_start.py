"""Tests that mobile nodes start in the distribution that they keep, and that a few of them change nothing else."""

import random
from math import dist
from statistics import fmean

import pytest

from backend.jobs.networks import network_of
from engine.core.errors import ScenarioError
from engine.core.rng import Stream
from engine.layers.good_links import USABLE
from engine.mobility.places import Places
from engine.mobility.steady_state import SteadyState
from engine.networks.network import linked_within
from engine.run.run import Run
from engine.run.setup.settled import settled
from engine.scenario.automatic.record import automatic_values
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import as_document, load_scenario
from tests.engine.support import long_unless

WAYPOINT = {"kind": "waypoint", "speed_m_per_s": 5}
ONE_METRE = {"kind": "trace", "paths": {"7": [[0, 50, 50], [100, 51, 50]]}}


def document(mobility, radio="ideal", **fields):
    return {
        "version": 1,
        "topology": {"kind": "geometric", "n": 40, "mean_degree": 6},
        "radio": {"kind": radio},
        "mobility": mobility,
        "protocol": {"name": "flooding"},
    } | fields


def after_a_long_walk(state, draw):
    """Return the position, the speed and the rest of the leg of a node that has followed random waypoint for hours."""
    width, height = state.corner
    here, left_s = (0.0, 0.0), draw.uniform(5_000, 10_000)
    while True:
        goal, speed = (
            (draw.uniform(0, width), draw.uniform(0, height)),
            draw.uniform(state.slowest, state.fastest),
        )
        if left_s < (leg_s := dist(here, goal) / speed):
            return (
                [a + (b - a) * left_s / leg_s for a, b in zip(here, goal, strict=True)],
                speed,
                leg_s - left_s,
            )
        here, left_s = goal, left_s - leg_s - state.pause_s
        if left_s < 0:
            return here, 0.0, -left_s


@pytest.mark.slow
@pytest.mark.parametrize("state", [SteadyState((600, 200), 1, 20, 0), SteadyState((300, 300), 2, 2, 60)])
def test_the_first_leg_is_distributed_as_after_a_long_walk(state):
    def features(position, speed, left_s):
        return dist(position, [x / 2 for x in state.corner]), speed, speed == 0, left_s

    draw, stream = random.Random(1), Stream(1, "test")
    walked = [features(*after_a_long_walk(state, draw)) for _ in range(6_000)]
    legs = [state.first_leg(stream) for _ in walked]
    drawn = [features(leg[2:4], dist(leg[2:4], leg[4:]) / leg.end_s, leg.end_s) for leg in legs]
    means = [[fmean(column) for column in zip(*rows, strict=True)] for rows in (drawn, walked)]
    assert means[0] == pytest.approx(means[1], rel=0.06)


def degrees(given):
    """Return the mean number of usable links of a node at 1 s and at 1,000 s."""
    scenario, network = settled(load_scenario(given))
    places, quality = Places(scenario.mobility.ways(network, scenario.seed)), scenario.link_quality()
    x, y = list(network.x), list(network.y)
    for t in (1, 1_000):
        places.put(t, x, y)
        links = linked_within(x, y, 3 * network.range_m if quality else network.range_m)
        usable = [
            (a, b) for a, b in links if not quality or quality((x[a], y[a], 0), (x[b], y[b], 0)) >= USABLE
        ]
        yield 2 * len(usable) / network.n


@pytest.mark.slow
@pytest.mark.parametrize(
    ("radio", "settings"),
    [
        ("ideal", {}),
        ("ideal", {"speed_m_per_s": [0.1, 20], "pause_s": 100}),
        ("ideal", {"pause_s": 2_000}),
        ("ideal", {"nodes": 20}),
        ("ideal", {"width_m": 900, "height_m": 100, "nodes": 30}),
        ("log-distance", {"pause_s": 10}),
        long_unless(False, "lora", {}),
    ],
)
def test_the_mean_degree_is_the_written_one_at_the_start_and_later(radio, settings):
    runs = [degrees(document(WAYPOINT | settings, radio, seed=seed)) for seed in range(60)]
    assert [fmean(column) for column in zip(*runs, strict=True)] == pytest.approx([6, 6], rel=0.05)


def test_the_run_begins_with_the_network_of_the_steady_start():
    scenario = load_scenario(document(WAYPOINT))
    run = Run(scenario)
    assert list(run.network.x) == list(scenario.network().x)
    assert automatic_values(run.scenario, {})["mobility.steady_start"] is True
    assert as_document(run.scenario) == document(WAYPOINT)


@pytest.mark.parametrize("radio", ["ideal", "log-distance"])
@pytest.mark.parametrize("mobility", [WAYPOINT | {"nodes": ["7"]}, ONE_METRE])
def test_one_mobile_node_leaves_the_other_nodes_and_their_links_alone(radio, mobility):
    def others(network):
        return network.x[:7], network.x[8:], [link for link in network.links if 7 not in link]

    for seed in range(1, 4):
        mobile, static = (
            load_scenario(document(x, radio, seed=seed)) for x in (mobility, {"kind": "static"})
        )
        assert others(mobile.network()) == others(static.network())


@pytest.mark.parametrize("radio", ["ideal", "log-distance", "lora"])
def test_nodes_that_hardly_move_get_the_static_network_whatever_the_duration(radio):
    for seed in range(1, 4):
        slow = document(WAYPOINT | {"speed_m_per_s": 0.01}, radio, seed=seed, duration_s=10 ** (2 * seed))
        mobile, static = (load_scenario(x).network() for x in (slow, slow | {"mobility": {"kind": "static"}}))
        assert (mobile.x, mobile.links, len(mobile.components())) == (static.x, static.links, 1)
    walking = load_scenario(document(WAYPOINT | {"speed_m_per_s": 1}, radio, duration_s=1))
    assert walking.with_mobility().mobility.steady_start is True


def test_the_picture_of_a_sweep_shows_the_first_positions():
    given = document(WAYPOINT, "log-distance")
    assert network_of(given).picture.x == pytest.approx(load_scenario(given).network().x, rel=1e-4)
    routers = network_of(document(WAYPOINT | {"nodes": "c*"}, "log-distance", clients={"count": 20}))
    assert routers == network_of(document({"kind": "static"}, "log-distance"))


def test_a_network_that_is_too_sparse_to_be_connected_may_have_a_mobile_node():
    sparse = {"kind": "geometric", "n": 40, "mean_degree": 1}
    assert len(load_scenario(document(ONE_METRE, topology=sparse)).network().components()) > 1


@pytest.mark.parametrize(
    "fields", [{"topology": {"kind": "grid", "rows": 3, "cols": 3}}, {"clients": {"count": 3}}]
)
def test_given_positions_stay(fields):
    scenario, network = settled(load_scenario(document(WAYPOINT, "log-distance", **fields)))
    for v, legs in scenario.mobility.ways(network, 1).legs.items():
        assert next(legs)[2:4] == (network.x[v], network.y[v])
    with pytest.raises(ScenarioError, match="given positions"):
        load_scenario(document(WAYPOINT | {"steady_start": True}, **fields))


@pytest.mark.parametrize(
    ("mobility", "digest"),
    [
        (WAYPOINT, "3427361875441197"),
        (WAYPOINT | {"nodes": 1}, "23ca69ee3d9a993b"),
        (ONE_METRE, "8fbb66bc54bbad29"),
    ],
)
def test_a_run_of_version_3_0_keeps_its_digest(mobility, digest):
    stored = document(mobility, duration_s=5, seed=2)
    run = Run(load_scenario(as_simulated_by("3.0.0", stored, {})))
    run.advance(5)
    assert run.digest == digest
