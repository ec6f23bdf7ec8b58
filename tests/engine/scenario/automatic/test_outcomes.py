"""Simulates plain scenarios whose deliveries depend on the automatic ACKs, link selection and rate."""

from operator import itemgetter
from statistics import fmean, stdev

import pytest

from engine.run.batch import run_batch
from tests.engine.scenario.automatic.test_automatic_values import document, started

IEEE = {"kind": "log-distance"}
FEW = {"publishers": 3, "subscribers": 6}
EVERYONE = {"publishers": "*", "subscribers": "*"}


def town(nodes, protocol="psvr", radio=IEEE, workload=FEW, **fields):
    topology = {"kind": "geometric", "n": nodes, "mean_degree": 8}
    return document(topology, protocol, radio=radio, workload=workload, **fields)


def delivery_ratios(rows):
    return [x / expected for x, expected in zip(rows["delivered"], rows["expected"], strict=True)]


def simulated(given, runs):
    return run_batch(given, runs, engine="compiled", judged=False)


@pytest.mark.parametrize("protocol", ["psvr", "flooding"])
def test_the_rate_falls_if_many_nodes_publish(protocol):
    """Ten neighbours that each flood 40 publishers' frames of 5 ms fill a tenth of the air time at 0.05 per second."""
    for workload, rate_per_s in ((FEW, 0.1), (EVERYONE, 0.05)):
        assert started(town(40, protocol, workload=workload)).scenario.workload.rate_per_s == rate_per_s


@pytest.mark.slow
@pytest.mark.parametrize(
    ("given", "least"),
    [
        pytest.param(town(50, radio={"kind": "lora", "preset": "short-fast"}), 0.85, id="LoRa"),
        pytest.param(
            town(30, mobility={"kind": "waypoint", "speed_m_per_s": 0.5, "nodes": ["7"]}), 0.82, id="walker"
        ),
        pytest.param(town(40, workload=EVERYONE), 0.85, id="all publish"),
    ],
)
def test_psvr_delivers_most_publications(given, least):
    """Version 3.0.0 delivered 46 %, 33 % and 70 %."""
    (ratio,) = delivery_ratios(simulated(given, [{"seed": 1}]))
    assert ratio > least


@pytest.mark.slow
def test_a_node_that_moves_one_metre_changes_the_results_by_less_than_the_seeds_do():
    # A trace lengthens an automatic duration, so the duration is written to compare the bytes.
    seeds, given = range(1, 5), town(30) | {"duration_s": 370}
    moved = []
    for seed in seeds:
        network = started(given | {"seed": seed}).setup.first_network
        x, y = network.x[7], network.y[7]
        trace = {"kind": "trace", "paths": {network.ids[7]: [[150, x, y], [151, x + 1, y]]}}
        moved.append({"seed": seed, "mobility": trace})
    static, mobile = simulated(given, [{"seed": seed} for seed in seeds]), simulated(given, moved)
    assert set(static["digest"]).isdisjoint(mobile["digest"])
    assert static["end_s"] == mobile["end_s"]
    for metric in (delivery_ratios, itemgetter("upkeep_per_s"), itemgetter("bytes")):
        assert fmean(metric(mobile)) == pytest.approx(fmean(metric(static)), abs=stdev(metric(static)))
