"""Tests that a network and its field of movement have the same size, whichever of them is omitted."""

import pytest

from engine.core.errors import ScenarioError
from engine.registry import protocol
from engine.run.setup.settled import settled
from engine.scenario.automatic.record import (
    automatic_values,
    values_of_variant,
    with_compared_runs,
    written_into,
)
from engine.scenario.earlier.defaults import with_old_defaults
from engine.scenario.scenario import as_document, load_scenario
from engine.scenario.warnings import of_document


def document(radio, field=None, **fields):
    return {
        "version": 1,
        "topology": {"kind": "geometric", "n": 30, "mean_degree": 7},
        "radio": {"kind": radio},
        "mobility": {"kind": "waypoint", "speed_m_per_s": 2} | (field or {}),
        "protocol": {"name": "flooding"},
    } | fields


def record(scenario):
    return automatic_values(settled(scenario)[0], {})


def field_warnings(given):
    scenario, _ = settled(load_scenario(given))
    return [str(w) for w in of_document(scenario, protocol("flooding")) if "field of movement" in str(w)]


@pytest.mark.parametrize("radio", ["ideal", "log-distance", "lora"])
def test_an_omitted_field_is_the_square_of_a_random_network(radio):
    scenario, network = settled(load_scenario(document(radio)))
    side_m = scenario.topology.side_m
    assert scenario.mobility.ways(network, 1).corners == ((0, 0), (side_m, side_m))
    assert automatic_values(scenario, {})["mobility.width_m"] == side_m
    assert as_document(scenario) == document(radio)
    assert field_warnings(document(radio)) == []


def test_an_omitted_field_ends_at_the_farthest_nodes_of_a_grid():
    grid = {"kind": "grid", "rows": 2, "cols": 4, "link_m": 10}
    scenario, network = settled(load_scenario(document("log-distance", topology=grid)))
    assert (scenario.mobility.width_m, scenario.mobility.height_m) == (max(network.x), max(network.y))
    fast = {"speed_m_per_s": 100, "step_s": 1}
    with pytest.raises(ScenarioError, match="within one step"):
        settled(load_scenario(document("log-distance", fast, topology=grid)))


@pytest.mark.parametrize(
    ("radio", "warning"), [("ideal", None), ("log-distance", "too large"), ("lora", "too small")]
)
def test_a_written_field_sizes_the_network_and_a_radio_that_does_not_fit_it_gets_a_warning(radio, warning):
    given = document(radio, {"width_m": 1600, "height_m": 400})
    assert record(load_scenario(given))["topology.side_m"] == 800
    assert [warning in text for text in field_warnings(given)] == ([True] if warning else [])


def test_a_stored_run_keeps_the_side_that_ignored_its_field():
    stored = with_old_defaults(document("ideal", {"width_m": 100, "height_m": 100}))
    assert load_scenario(stored).with_area().topology.side_m == 1000


def test_a_compared_radio_keeps_its_own_field_when_the_recorded_values_are_written():
    given = document("log-distance", compare=[{"radio": {"kind": "lora"}}])
    scenario = load_scenario(given)
    other = record(scenario.of(scenario.compare[0]))
    automatic = with_compared_runs(record(scenario), scenario.compare, [other])
    variant = written_into(given["compare"][0], values_of_variant(given, automatic, 0))
    stored = load_scenario(written_into(given, record(scenario)) | {"compare": [variant]})
    assert stored.of(stored.compare[0]).mobility.width_m == other["topology.side_m"] > stored.mobility.width_m
