"""Checks the automatic thresholds and timeouts with mobile nodes, with lasting weak links, and for static brokers."""

import pytest

from tests.engine.scenario.automatic.test_automatic_values import GRID, document, started

TOWN = {"kind": "geometric", "n": 20, "mean_degree": 8}
IEEE = {"kind": "log-distance"}
LEIPZIG = {"kind": "builtin", "name": "leipzig"}


def selected(protocol="psvr", **fields):
    return started(document(TOWN, protocol, radio=IEEE, **fields)).selected


def walking(nodes, speed):
    return {"kind": "waypoint", "nodes": nodes, "speed_m_per_s": speed}


def one_metre(network):
    """Return a trace in which every node moves one metre within a second."""
    places = zip(network.ids, network.x, network.y, strict=True)
    return {"kind": "trace", "paths": {node: [[100, x, y], [101, x + 1, y]] for node, x, y in places}}


@pytest.mark.parametrize("protocol", ["psvr", "shen", "psvr2"])
def test_one_walker_or_a_move_of_one_metre_keeps_the_link_selection_of_the_static_run(protocol):
    static = started(document(TOWN, protocol, radio=IEEE))
    assert static.selected["quality_in"] == 0.95
    for mobility in (walking(["7"], 0.5), one_metre(static.setup.first_network)):
        assert selected(protocol, mobility=mobility) == static.selected


@pytest.mark.parametrize(
    ("protocol", "nodes", "speed", "is_selected"),
    [
        ("psvr", 20, 0.5, True),
        ("psvr", 10, 10, True),
        ("psvr", 11, 10, False),
        ("psvr2", 2, 0.5, True),
        ("psvr2", 3, 0.5, False),
        ("psvr2", 20, 0.01, True),
    ],
)
def test_links_are_selected_unless_half_of_the_nodes_are_fast_or_a_tenth_of_psvr_2s_nodes_move(
    protocol, nodes, speed, is_selected
):
    """PSVR 2 floods when a route breaks, so it needs new links sooner than good links."""
    assert ("quality_in" in selected(protocol, mobility=walking(nodes, speed))) == is_selected


@pytest.mark.parametrize(
    ("protocol", "defaults", "values"),
    [
        ("psvr", "auto", (0.7, 0, 19.2)),
        ("shen", "auto", (0.7, 0, 19.2)),
        ("psvr2", "auto", (0.55, 0.1, 9.6)),
        ("psvr", "declared", (0.55, 0.1, 9.6)),
    ],
)
def test_nodes_keep_the_weak_links_that_leipzig_needs(protocol, defaults, values):
    """Its bottleneck delivers 54 %. PSVR 2 and the declared defaults have the thresholds of version 3.0.0."""
    params = started(document(LEIPZIG, protocol, protocol_defaults=defaults)).params
    assert (params["quality_in"], params["quality_out"], params["hello_timeout_s"]) == values


@pytest.mark.parametrize(
    ("protocol", "fields", "periods"),
    [
        ("phoenix", {"radio": IEEE}, 18),
        ("phoenix", {"radio": {"kind": "unit-disk"}}, 18),
        ("simple-routing", {"radio": IEEE}, 18),
        ("phoenix", {"radio": IEEE, "mobility": walking(1, 1)}, 9),
        ("phoenix", {}, 3),
        ("mft", {"radio": IEEE}, 9),
    ],
)
def test_brokers_that_never_repair_routes_bear_a_long_silence_on_a_static_shared_medium(
    protocol, fields, periods
):
    params = started(document(GRID, protocol, **fields)).params
    assert params["silence_s"] == periods * params["heartbeat_s"]
