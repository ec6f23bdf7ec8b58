"""Tests the radio models: path loss, collisions and retransmissions on a shared medium, and unfair schedulers."""

import math
from itertools import pairwise
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.core.medium import medium
from engine.core.trace import BUSY, COLLISION, DROP, RECV, SEND
from engine.interpreted.simulator import Simulator
from engine.radios.ideal import ORDERS, IdealRadio, Order
from engine.radios.log_distance import LogDistance
from engine.radios.scalar import erfc, milliwatts, normal
from engine.radios.unit_disk import UnitDisk
from engine.registry import as_tuple, parameters
from engine.run import views
from engine.run.report import run_report
from engine.scenario.scenario import load_scenario
from tests.engine.support import long_unless, play, publish, scenario, subscribe
from tests.minimal import MINIMAL, Ping

# --- numbers


@pytest.mark.parametrize("x", [0.0, 0.1, 1.0, 2.4999, 2.5, 4.0, 6.0])
def test_the_portable_erfc_agrees_with_the_c_library(x: float) -> None:
    assert erfc(x) == pytest.approx(math.erfc(x), rel=1e-9)


def test_the_normal_quantile_function_inverts_the_standard_normal_distribution_function() -> None:
    for p in (0.001, 0.2, 0.5, 0.841344746, 0.999):
        assert 0.5 * math.erfc(-normal(p) / math.sqrt(2)) == pytest.approx(p, abs=1e-9)


def test_the_survival_probability_of_a_frame_is_exp_of_minus_its_hazard() -> None:
    for hazard in (0.0, 1e-9, 0.003, 0.5, 1.0, 7.77, 39.9):
        assert medium.survival(medium.DECAY, hazard) == pytest.approx(math.exp(-hazard), rel=1e-10)


@pytest.mark.parametrize(("size", "metres"), [(23, 39.7), (35, 38.1), (125, 34.2)])
def test_half_of_the_frames_are_lost_at_the_same_distance_as_in_castalia(size: int, metres: float) -> None:
    radio = LogDistance(kind="log-distance", mac="simple", shadowing_db=0.0)
    power = radio.mean_power(1, (0.0, 0.0, 0.0), (metres, 0.0, 0.0))
    assert radio.quality(power, size) == pytest.approx(0.5, abs=0.03)


def test_carrier_sense_of_the_simple_log_distance_radio_reaches_46_metres() -> None:
    radio = LogDistance(kind="log-distance", mac="simple", shadowing_db=0.0)
    reach = [d for d in range(1, 80) if radio.mean_power(1, (0, 0, 0), (d, 0, 0)) >= milliwatts(-95.0)]
    assert reach[-1] == 46
    assert "37 m away" in radio.summary()


def test_shadowing_is_symmetric_and_has_the_configured_standard_deviation() -> None:
    radio = LogDistance(kind="log-distance", mac="simple")
    spots = [(10.0 * i, 10.0 * j, 0.0) for i in range(30) for j in range(30)]
    calm = LogDistance(kind="log-distance", mac="simple", shadowing_db=0.0)
    found = []
    for a, b in pairwise(spots):
        there, back = radio.mean_power(7, a, b), radio.mean_power(7, b, a)
        assert there == back
        found.append(10 * math.log10(there / calm.mean_power(7, a, b)))
    mean = sum(found) / len(found)
    spread = math.sqrt(sum((x - mean) ** 2 for x in found) / len(found))
    assert abs(mean) < 0.5
    assert 3.5 < spread < 4.5


# --- the shared medium, with pings on a few nodes


def air(links: list[tuple[int, int]], n: int, **given: Any) -> Simulator:
    """Return a simulator with a unit-disk radio and no timers, so that nodes send only what the test makes them send."""
    peers: list[list[int]] = [[] for _ in range(n)]
    for a, b in links:
        peers[a].append(b)
        peers[b].append(a)
    peers = [sorted(row) for row in peers]
    radio = UnitDisk(kind="unit-disk", **{"jitter_s": 0.0, **given})
    values = parameters(MINIMAL, {"ping_s": 60.0}, [str(v) for v in range(n)])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), seed=3, medium=radio.medium(3, peers, []))
    sim.traced = [True]
    sim.event_queue.replace([])  # no timers: only what a test sends
    return sim


def heard(sim: Simulator) -> list[tuple[int, int]]:
    """(receiver, sender) of every receipt."""
    return [(r[3], r[4]) for r in sim.trace if r[0] == RECV]


def lost(sim: Simulator) -> list[tuple[int, int, int]]:
    """(receiver, sender, reason) of every loss."""
    return [(r[3], r[4], r[6]) for r in sim.trace if r[0] == DROP]


def test_the_air_time_of_a_frame_is_its_size_divided_by_the_bit_rate() -> None:
    sim = air([(0, 1)], 2, bitrate_bps=1000.0, overhead_bytes=10, field_bytes=5)
    sim.net.broadcast(0, Ping(1))
    sim.run(10.0)
    assert [r[1] for r in sim.trace if r[0] == RECV] == [pytest.approx(8 * 15 / 1000)]


def test_two_simultaneous_frames_collide_only_at_a_receiver_that_hears_both() -> None:
    sim = air([(0, 1), (1, 2), (2, 3)], 4, carrier_sense=False)
    sim.net.broadcast(0, Ping(1))
    sim.net.broadcast(2, Ping(1))
    sim.run(1.0)
    assert heard(sim) == [(3, 2)]
    assert lost(sim) == [(1, 0, COLLISION), (1, 2, COLLISION)]


def test_a_node_cannot_receive_while_it_transmits() -> None:
    sim = air([(0, 1)], 2, carrier_sense=False)
    sim.net.broadcast(0, Ping(1))
    sim.net.broadcast(1, Ping(1))
    sim.run(1.0)
    assert lost(sim) == [(1, 0, COLLISION), (0, 1, COLLISION)]


def test_carrier_sense_prevents_collisions_except_between_hidden_terminals() -> None:
    near = air([(0, 1), (0, 2), (1, 2)], 3)
    near.net.broadcast(0, Ping(1))
    near.net.broadcast(2, Ping(1))
    near.run(1.0)
    assert sorted(heard(near)) == [(0, 2), (1, 0), (1, 2), (2, 0)]
    hidden = air([(0, 1), (1, 2)], 3)
    hidden.net.broadcast(0, Ping(1))
    hidden.net.broadcast(2, Ping(1))
    hidden.run(1.0)
    assert [reason for _, _, reason in lost(hidden)] == [COLLISION, COLLISION]


def test_a_frame_is_dropped_if_the_medium_is_busy_after_every_backoff() -> None:
    sim = air([(0, 1)], 2, bitrate_bps=1000.0, backoffs=2, backoff_s=0.001)
    sim.net.broadcast(0, Ping(1))
    sim.run(0.01)
    sim.net.broadcast(1, Ping(1))
    sim.run(1.0)
    assert lost(sim)[0] == (0, 1, BUSY)
    assert heard(sim) == [(1, 0)]


def test_a_full_transmit_queue_drops_the_newest_frame() -> None:
    sim = air([(0, 1)], 2, queue=2)
    for _ in range(3):
        sim.net.broadcast(0, Ping(1))
    sim.run(1.0)
    assert heard(sim) == [(1, 0), (1, 0)]
    assert lost(sim) == [(1, 0, BUSY)]


@pytest.mark.parametrize(("retries", "deaf"), [(0, 1), (3, 1), (3, 4)])
def test_a_unicast_frame_is_repeated_until_it_is_acknowledged(retries: int, deaf: int) -> None:
    """The link to node 1 is broken for the first `deaf` attempts."""
    sim = air([(0, 1)], 2, retries=retries, jitter_s=0.1)
    attempts: list[float] = []
    sim.works[0][0] = False
    sim.update_receivers(0)
    sim.net.unicast(0, 0, Ping(1))
    assert sim.radio is not None
    while sim.step():
        if (
            sim.radio.frames[0][medium.M_STATE] == medium.AWAITING_ACK
            and len(attempts) < sim.radio.frames[0][medium.M_RETRIES] + 1
        ):
            attempts.append(sim.now)
            sim.works[0][0] = len(attempts) >= deaf
            sim.update_receivers(0)
    delivered = deaf <= retries
    assert len(attempts) == min(deaf, retries) + 1
    assert heard(sim) == ([(1, 0)] if delivered else [])
    assert len(lost(sim)) == (0 if delivered else 1)


def test_a_retransmitted_frame_is_passed_to_the_protocol_only_once() -> None:
    """The reverse direction is broken, so no ACK ever arrives."""
    sim = air([(0, 1)], 2, retries=3)
    sim.radio.mac[medium.ACK_BITS] = 0  # type: ignore[union-attr]
    sim.radio.radio[medium.SENSITIVITY] = 0.5  # type: ignore[union-attr]
    sim.radio.mean_mw[1] = 0.0  # type: ignore[union-attr]
    sim.net.unicast(0, 0, Ping(1))
    sim.run(5.0)
    assert heard(sim) == [(1, 0)]
    assert lost(sim) == []


def test_the_transmit_queue_of_a_failed_node_is_discarded() -> None:
    sim = air([(0, 1)], 2)
    for _ in range(3):
        sim.net.broadcast(0, Ping(1))
    sim.alive[0] = False
    sim.clear_queue(0)
    sim.update_receivers_around(0)
    sim.run(1.0)
    assert heard(sim) == []
    sim.alive[0] = True
    sim.update_receivers_around(0)
    sim.net.broadcast(0, Ping(1))
    sim.run(2.0)
    assert heard(sim) == [(1, 0)]


# --- unfair schedulers


def arrivals(order: Order, sent: list[float]) -> list[tuple[float, float]]:
    """Send pings from node 0 to node 1 at these times, and return their (send time, arrival time) in order of arrival."""
    radio = IdealRadio(order=order, delay_s=0.01, worst_delay_s=1.0)
    peers = [[1], [0]]
    values = parameters(MINIMAL, {"ping_s": 60.0}, ["0", "1"])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), seed=3, medium=radio.medium(3, peers, []))
    sim.traced = [True]
    sim.event_queue.replace([])
    for t in sent:
        sim.run(t)
        sim.net.broadcast(0, Ping(1))
    sim.run(100.0)
    began = {r[2]: r[1] for r in sim.trace if r[0] == SEND}
    return [(began[r[2]], r[1]) for r in sim.trace if r[0] == RECV]


@pytest.mark.parametrize("order", ORDERS[1:])
def test_every_unfair_scheduler_delivers_all_messages_within_the_worst_delay(order: Order) -> None:
    sent = [0.1 * k for k in range(1, 40)]
    found = arrivals(order, sent)
    assert len(found) == len(sent)
    assert all(0.01 - 1e-9 <= there - began <= 1.0 + 1e-9 for began, there in found)


def test_unfair_schedulers_reorder_the_messages_on_a_link() -> None:
    sent = [0.1 * k for k in range(1, 40)]
    for order in ("random", "newest-first", "stale"):
        began = [t for t, _ in arrivals(order, sent)]
        assert began != sorted(began), order


# --- whole runs

SQUARE = {"kind": "geometric", "n": 16, "side_m": 60.0, "range_m": 30.0, "allow_disconnected": True}
RADIOS = [
    {"kind": "ideal", "order": "stale", "worst_delay_s": 0.5},
    {"kind": "unit-disk"},
    {"kind": "log-distance", "mac": "simple", "fading_db": 1.0},
]


@pytest.mark.slow
@pytest.mark.parametrize(
    "radio", [long_unless(r["kind"] != "ideal", r) for r in RADIOS], ids=lambda r: str(r["kind"])
)
def test_psvr_delivers_again_after_total_corruption_on_each_radio(radio: dict[str, Any]) -> None:
    """A link or two may flap, so most publications must arrive, but not all."""
    params = {"hello_s": 2.0, "hello_timeout_s": 20.0, "beacon_s": 2.0, "quality_in": 0.9, "quality_out": 0.2}
    if radio["kind"] == "ideal":
        params = {}
    events = [subscribe("3"), subscribe("9"), {"t": 60.0, "do": "corrupt", "node": "*", "layer": "*"}]
    events += [publish("5", 150.0 + 2 * k) for k in range(60)]
    run = play(scenario(SQUARE, events, 280.0, radio=radio, params=params, seed=5))
    expected = sum(len(p.expected) for p in run.publications)
    assert expected == 120
    assert sum(len(p.delivered) for p in run.publications) >= 0.85 * expected


@pytest.mark.slow
@pytest.mark.parametrize("radio", RADIOS, ids=lambda r: str(r["kind"]))
def test_a_resumed_snapshot_gives_the_same_run_on_each_radio(radio: dict[str, Any]) -> None:
    events = [
        subscribe("3"),
        *(publish("5", 10.0 + k) for k in range(10)),
        {"t": 12.0, "do": "fail-node", "node": "4"},
    ]
    document = scenario(SQUARE, events, 30.0, radio=radio, link_selection="off")
    straight = play(document)
    halved = play(document, until=11.0013)
    again = type(halved).resume(halved.snapshot())
    again.advance(30.0)
    assert again.digest == straight.digest
    assert run_report(again) == run_report(straight)


@pytest.mark.slow
def test_lost_frames_are_counted_by_reason_and_carrier_sense_reduces_collisions() -> None:
    crowd = {"kind": "geometric", "n": 40, "side_m": 90.0, "range_m": 30.0, "allow_disconnected": True}
    run = play(
        scenario(
            crowd,
            [],
            20.0,
            radio={"kind": "log-distance", "mac": "simple", "carrier_sense": False},
            link_selection="off",
        )
    )
    assert views.dropped(run.simulation)["fading"] > 0
    assert views.dropped(run.simulation)["collision"] > 0
    sensing = play(
        scenario(crowd, [], 20.0, radio={"kind": "log-distance", "mac": "simple"}, link_selection="off")
    )
    assert views.dropped(sensing.simulation)["collision"] < views.dropped(run.simulation)["collision"] / 2


def test_move_node_changes_the_links_of_the_log_distance_radio() -> None:
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 20, "y": 0}, {"id": "c", "x": 400, "y": 0}]
    document = scenario(
        {"kind": "explicit", "nodes": nodes, "range_m": 30},
        [{"t": 10.0, "do": "move-node", "node": "c", "x": 20, "y": 15}, subscribe("c"), publish("a", 40.0)],
        60.0,
        radio={"kind": "log-distance", "shadowing_db": 0.0},
    )
    run = play(document)
    assert len(run.network.links) == 3
    assert run.publications[0].delivered.keys() == {2}


@pytest.mark.parametrize(
    ("radio", "path", "says"),
    [
        ({"kind": "log-distance"}, "radio.kind", "metres"),
        ({"kind": "unit-disk", "bitrate_bps": 0}, "radio.bitrate_bps", "1,000"),
        ({"kind": "unit-disk", "retries": -1}, "radio.retries", "0 to 100"),
        ({"kind": "unit-disk", "delay_s": 1}, "radio.delay_s", "fields"),
        ({"kind": "ideal", "order": "fair"}, "radio.order", "stale"),
        ({"order": "random", "delay_s": 1.0, "worst_delay_s": 0.5}, "radio", "at least 1"),
    ],
)
def test_invalid_radio_settings_are_refused_with_their_path_and_the_allowed_values(
    radio: dict[str, Any], path: str, says: str
) -> None:
    with pytest.raises(ScenarioError) as caught:
        play(scenario({"kind": "gnp", "n": 3, "mean_degree": 2}, [], 1.0, radio=radio))
    assert caught.value.path == path
    assert says in f"{caught.value.problem} {caught.value.allowed}"


def test_a_radio_without_a_kind_is_the_ideal_radio() -> None:
    loaded = load_scenario(scenario({"kind": "line", "n": 3}, [], 1.0, radio={"loss": 0.5}))
    assert loaded.radio == IdealRadio(loss=0.5)


def test_link_quality_is_zero_for_a_signal_that_is_too_weak_for_a_link() -> None:
    radio = LogDistance(kind="log-distance", mac="simple", shadowing_db=0.0)
    near, far = ((0.0, 0.0, 0.0), (35.0, 0.0, 0.0)), ((0.0, 0.0, 0.0), (50.0, 0.0, 0.0))
    quality = radio.link_quality(1)
    assert quality(*near) > 0.5
    assert quality(*far) == 0.0
