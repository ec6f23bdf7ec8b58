"""Tests the field `weak_links` of random geometric networks."""

from math import dist
from statistics import fmean

import pytest

from engine.core.errors import ScenarioError
from engine.networks.explicit import to_explicit
from engine.scenario.scenario import as_document, load_scenario

PLAIN = {"kind": "geometric", "n": 200, "range_m": 15, "side_m": 100}


def scenario(ring=None, **fields):
    """Return a flooding scenario on a generated network. `ring` is its `weak_links` setting, if any."""
    topology = PLAIN if ring is None else PLAIN | {"weak_links": ring}
    document = {"version": 1, "topology": topology, "protocol": {"name": "flooding"}, "duration_s": 1}
    return load_scenario(document | fields)


@pytest.mark.parametrize("ring", [0, 0.45, 3])
def test_links_within_range_stay_lossless_and_weak_links_lie_just_beyond_it(ring):
    plain, network = scenario().network(), scenario(ring).network()
    quality = dict(zip(network.links, network.quality, strict=True))
    assert [quality.pop(link) for link in plain.links] == [(1, 1)] * len(plain.links)
    assert bool(quality) == bool(ring)
    for a, b in quality:
        assert 15 < dist(plain.positions[a], plain.positions[b]) <= 15 * (1 + ring) ** 0.5


def test_longer_links_are_weaker_and_some_work_in_one_direction_only():
    made = scenario(0.44, radio={"kind": "measured"})  # the ring ends at 18 m
    network = made.network()
    losses, at = made.radio.link_losses(network), network.positions
    near = [loss for (a, b), loss in losses.items() if 15 < dist(at[a], at[b]) < 16]
    far = [loss for (a, b), loss in losses.items() if dist(at[a], at[b]) > 17]
    assert fmean(near) < 0.1 < 0.9 < fmean(far)
    assert any(loss > 0.999 and losses[b, a] < 0.9 for (a, b), loss in losses.items())


def test_an_explicit_copy_of_a_network_keeps_its_weak_links():
    network = scenario(0.45).network()
    again = to_explicit(network).build()
    assert (again.links, again.quality) == (network.links, network.quality)


def test_a_scenario_without_weak_links_is_serialised_without_that_field():
    assert "weak_links" not in as_document(scenario())["topology"]


def test_weak_links_are_refused_with_mobile_nodes():
    mobility = {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 100, "height_m": 100}
    with pytest.raises(ScenarioError, match=r"topology\.weak_links.*mobile"):
        scenario(0.45, mobility=mobility).network()
