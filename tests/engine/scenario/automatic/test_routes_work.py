"""Checks that routed protocols work with automatic values on every radio, as measured against flooding."""

from functools import cache
from itertools import product

import pytest

from engine.core.declare import Role
from engine.core.errors import ScenarioError
from engine.core.profile import Family
from engine.registry import BUILT_IN
from engine.run.batch import run_batch
from engine.scenario.automatic.parameters import SILENCES
from tests.engine.scenario.automatic.test_automatic_values import document, started
from tests.engine.scenario.automatic.test_every_network_on_every_radio import RADIOS
from tests.engine.support import long_unless

pytestmark = pytest.mark.slow

PROTOCOLS = ("psvr", "shen", "rb", "mft")
SEEDS, FRESH_SEEDS = range(11, 17), range(21, 33)
OWN_LIMITS = {
    # Nodes accept one lucky link after another, and each shorter way to the root renumbers the ring.
    ("log-distance/simple", 150, "psvr"),
    ("log-distance/low-power-listening", 150, "psvr"),
    # A publication takes dozens of hops, each with only three retries.
    ("log-distance/simple", 150, "rb"),
    # Frames take a large part of a second, so hidden terminals often collide.
    ("lora", 150, "mft"),
    ("lora/medium-fast", 150, "mft"),
    ("lora/meshcore", 150, "shen"),
}
"""In these cases a protocol stays below 85 % of flooding, and other timers do not help."""
OVERLOADED = {
    **{("lora/long-slow", name): 10 for name in PROTOCOLS},
    **{(radio, name): 10 for radio in ("lora", "lora/meshcore") for name in ("psvr", "rb")},
    ("lora", "shen"): 150,
    ("lora/medium-fast", "rb"): 10,
    ("lora/short-fast", "rb"): 50,
    ("unit-disk/low-power-listening", "rb"): 50,
    ("log-distance/low-power-listening", "rb"): 50,
}
"""By radio and protocol, the fewest nodes with which even the longest periods overload the channel."""


def scenario(radio, nodes, protocol, params=None):
    topology = {"kind": "geometric", "n": nodes, "mean_degree": min(8, nodes / 2)}
    workload = {"publishers": 3, "subscribers": 6}
    return document(topology, protocol, params, radio=RADIOS[radio], workload=workload)


def delivery_ratio(given, seeds=SEEDS):
    """Return the delivery ratio over the seeds that are not refused, or None if all are."""
    rows = run_batch(given, [{"seed": seed} for seed in seeds], engine="compiled", judged=False)
    assert all("even with long periods" in error for error in rows["error"] if error)
    if all(rows["error"]):
        return None
    return sum(filter(None, rows["delivered"])) / sum(filter(None, rows["expected"]))


def is_in_sample(radio, nodes, protocol):
    """CI tries PSVR on every radio, and every protocol on a radio that is fast enough for some and too slow for others."""
    return (nodes, protocol) == (10, "psvr") or (nodes, radio) == (50, "lora/short-fast")


@cache
def with_defaults(radio, nodes, protocol):
    return delivery_ratio(scenario(radio, nodes, protocol))


@pytest.mark.parametrize(
    ("radio", "nodes", "protocol"),
    [
        long_unless(is_in_sample(radio, nodes, name), radio, nodes, name)
        for name in PROTOCOLS
        for radio in RADIOS
        if RADIOS[radio]
        for nodes in (10, 50, 150)
    ],
)
def test_a_protocol_delivers_almost_as_much_as_flooding_or_is_refused(radio, nodes, protocol):
    ratio = with_defaults(radio, nodes, protocol)
    assert (ratio is None) == (nodes >= OVERLOADED.get((radio, protocol), 1000))
    if ratio is not None:
        is_enough = ratio >= 0.85 * with_defaults(radio, nodes, "flooding")
        assert is_enough != ((radio, nodes, protocol) in OWN_LIMITS), ratio


def other_timers(radio, nodes, protocol):
    """Yield a grid around the automatic periods, timeouts and renewals, within the ranges of the parameters."""
    automatic = started(scenario(radio, nodes, protocol) | {"seed": SEEDS[0]}).params
    times = [p for p in BUILT_IN[protocol].all_params() if p.unit == "s" and p.default and not p.size]
    grid = []
    for period, timeout, renewal in product((0.5, 1, 3), (0.5, 1, 3), (0.5, 1, 3)):
        params = {}
        for p in times:
            is_timeout = p.role is Role.TIMEOUT or p.name in SILENCES
            factor = renewal if p.renews or p.role is Role.FORGET else period * (timeout if is_timeout else 1)
            params[p.name] = min(p.hi, factor * automatic[p.name])
        if params not in grid:
            grid.append(params)
            yield params


@pytest.mark.long
@pytest.mark.parametrize(("radio", "nodes", "protocol"), sorted(OWN_LIMITS))
def test_no_other_timers_do_ten_points_better_at_a_protocols_own_limit(radio, nodes, protocol):
    case = radio, nodes, protocol
    # The best of many noisy results looks too good, so it is measured again on other seeds.
    best = max((scenario(*case, params) for params in other_timers(*case)), key=delivery_ratio)
    assert delivery_ratio(best, FRESH_SEEDS) < delivery_ratio(scenario(*case), FRESH_SEEDS) + 0.1


@pytest.mark.parametrize(
    ("radio", "degree"), [("unit-disk/low-power-listening", 14), ("lora/short-fast", 18)]
)
def test_a_node_with_more_children_than_its_queue_has_room_for_does_not_break_the_ring(radio, degree):
    dense = scenario(radio, 40, "psvr") | {"topology": {"kind": "geometric", "n": 40, "mean_degree": degree}}
    assert started(dense).params["max_neighbours"] == 14
    assert delivery_ratio(dense) > 0.9
    assert delivery_ratio(dense | {"protocol": {"name": "psvr", "params": {"max_neighbours": 256}}}) < 0.7


def test_the_protocols_cover_every_family():
    assert {BUILT_IN[name].profile.family for name in PROTOCOLS} == set(Family) - {Family.OTHERS}


@pytest.mark.parametrize(("protocol", "nodes"), [("shen", 17), ("psvr", 16)])
def test_no_limit_on_links_is_chosen_that_would_partition_the_network(protocol, nodes):
    given = document({"kind": "star", "n": nodes}, protocol, radio=RADIOS["unit-disk/low-power-listening"])
    assert started(given).params["max_neighbours"] == 256


def test_collisions_do_not_keep_breaking_the_ring_in_a_dense_network():
    dense = scenario("unit-disk/simple", 40, "psvr")
    assert delivery_ratio(dense | {"topology": {"kind": "geometric", "n": 40, "mean_degree": 20}}) > 0.97


@pytest.mark.parametrize(("protocol", "nodes"), [("shen", 18), ("psvr", 17)])
def test_a_star_whose_centre_overflows_its_queue_is_refused_with_a_queue_that_works(protocol, nodes):
    radio = RADIOS["unit-disk/low-power-listening"]
    given = document({"kind": "star", "n": nodes}, protocol, radio=radio, workload={"subscribers": 6})
    with pytest.raises(ScenarioError, match=f"{nodes + 1} or more") as refusal:
        started(given)
    assert refusal.value.path == "radio.queue"
    assert delivery_ratio(given | {"radio": radio | {"queue": nodes + 1}}) > 0.9
