"""Tests each rule of low-power listening on a few nodes, against times that were calculated by hand."""

import pytest

from engine.core.medium.low_power_listening import PHASE, phase
from engine.core.medium.meter import HEARD_S, LISTENED_S, SENT_S, TRAINS_S, UPKEEP
from engine.core.trace import AIRBORNE, BUSY, COLLISION, DEAD_NODE
from engine.interpreted.simulator import Simulator
from engine.radios.registry import load_radio
from engine.registry import as_tuple, parameters
from tests.engine.radios.test_radio import heard, lost
from tests.engine.radios.test_standard_rules import fail
from tests.minimal import MINIMAL, Ping

# In ms. A frame of 50 bytes takes 1.6 ms, and a copy 2 ms. Every random number is 0.5.
T, COPY, PAUSE, LEAD, CHECK = 100, 2, 3, 8.8, 0.84
BROADCAST = T + 2 * COPY


def line(*wake_ups_ms, **settings):
    """Return a simulator without timers, for a line of nodes that first wake at these times."""
    given = {"kind": "unit-disk", "mac": "low-power-listening", "wake_interval_s": 0.1, "field_bytes": 33}
    n = len(wake_ups_ms)
    peers = [[w for w in (v - 1, v + 1) if 0 <= w < n] for v in range(n)]
    medium = load_radio(given | settings).medium(3, peers, [])
    values = parameters(MINIMAL, {}, [str(v) for v in range(n)])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), seed=3, medium=medium)
    sim.traced = [True]
    sim.event_queue.replace([])
    sim.radio.chance = lambda v: 0.5
    for row, ms in zip(sim.radio.wake_ups, wake_ups_ms, strict=True):
        row[PHASE] = ms / T
    return sim


def trains(sim):
    """Simulate until all queues are empty, and return the start and the end of every train in ms."""
    sim.run(sim.now + 20)
    return [pytest.approx((1000 * r[1], 1000 * r[3])) for r in sim.trace if r[0] == AIRBORNE]


def metered(sim, row):
    return pytest.approx([1000 * s for s in sim.radio_s[row]])


def after_a_unicast(**settings):
    """Return two nodes at 1 s, after node 0 has sent to node 1."""
    sim = line(10, 50, **settings)
    sim.net.unicast(0, 0, Ping(1))
    sim.run(1)
    sim.trace.clear()
    return sim


def test_phases_are_spread_evenly_and_depend_on_the_seed():
    phases = sorted(phase(1, v) for v in range(1000))
    assert phases == pytest.approx([k / 1000 for k in range(1000)], abs=0.05)
    assert phase(1, 0) != phase(2, 0)


def test_a_broadcast_lasts_an_interval_and_two_copies_and_its_sender_is_off_in_the_gaps():
    sim = line(2, 10, 50)
    sim.net.broadcast(1, Ping(1))
    assert trains(sim) == [(PAUSE, PAUSE + BROADCAST)]
    assert heard(sim) == [(0, 1), (2, 1)]
    assert metered(sim, SENT_S) == [0, 0.8 * BROADCAST, 0]
    assert metered(sim, HEARD_S) == [2 * COPY, 0, 2 * COPY]
    assert metered(sim, LISTENED_S) == [0, 3 * CHECK, 0]
    assert metered(sim, TRAINS_S) == [BROADCAST] * 3
    assert sim.traffic[UPKEEP] == [0, 50, 0]


@pytest.mark.parametrize(("wake_up", "overheard"), [(30, 2 * COPY), (60, 0)])
def test_a_unicast_ends_after_its_receivers_wake_up_and_its_ack_has_bytes_but_no_time(wake_up, overheard):
    sim = line(50, 10, wake_up)
    sim.net.unicast(1, 0, Ping(1))
    assert trains(sim) == [(PAUSE, 54)]
    assert metered(sim, SENT_S) == [0, 0.8 * 51, 0]
    assert metered(sim, LISTENED_S) == [0, 0.2 * 51 + 3 * CHECK, 0]
    assert metered(sim, HEARD_S) == [2 * COPY, 0, overheard]
    assert sim.traffic[UPKEEP] == [17, 50, 0]


@pytest.mark.parametrize(
    ("phase_lock", "sent", "train"),
    [(True, 1035, (1050 - LEAD, 1054)), (True, 1037, (1150 - LEAD, 1154)), (False, 1000, (1003, 1054))],
)
def test_a_locked_sender_aims_at_the_first_wake_up_that_is_11_ms_away(phase_lock, sent, train):
    sim = after_a_unicast(phase_lock=phase_lock)
    sim.run(sent / 1000)
    sim.net.unicast(0, 0, Ping(2))
    assert trains(sim) == [train]


@pytest.mark.parametrize(("restarted", "start"), [(0, 1003), (1, 1050 - LEAD)])
def test_a_failed_node_loses_its_locks_and_keeps_its_phase(restarted, start):
    sim = after_a_unicast()
    fail(sim, restarted)
    sim.set_alive(restarted, True)
    sim.net.unicast(0, 0, Ping(2))
    assert trains(sim) == [(start, 1054)]


def test_a_lock_survives_a_new_link_that_renumbers_the_others():
    sim = line(10, 50, 70)
    sim.net.unicast(2, 0, Ping(1))
    sim.run(1)
    sim.add_links(2, {0: 0.0})
    sim.radio.lay_out([[(w, 1.0) for w in row] for row in sim.peers])
    sim.net.unicast(2, 1, Ping(2))
    sim.net.unicast(2, 0, Ping(3))
    assert trains(sim)[1:] == [(1050 - LEAD, 1054), (1054 + PAUSE, 1114)]


def test_without_a_lock_each_retry_to_a_failed_node_is_a_whole_train_after_a_backoff_of_up_to_three_intervals():
    sim = line(10, 50)
    fail(sim, 1)
    sim.net.unicast(0, 0, Ping(1))
    starts = [PAUSE + k * (BROADCAST + 1.5 * T + PAUSE) for k in range(8)]
    assert trains(sim) == [(t, t + BROADCAST) for t in starts]
    assert lost(sim) == [(1, 0, DEAD_NODE)]
    assert metered(sim, HEARD_S) == [0, 0]


def test_with_a_lock_the_trains_to_a_failed_node_stay_short():
    sim = after_a_unicast(retries=1)
    fail(sim, 1)
    sim.net.unicast(0, 0, Ping(2))
    assert trains(sim) == [(1050 - LEAD, 1054), (1250 - LEAD, 1254)]


def test_a_link_that_works_one_way_delivers_once_and_gives_no_lock():
    sim = line(10, 50, retries=1)
    sim.set_links({(1, 0): False})
    sim.net.unicast(0, 0, Ping(1))
    assert trains(sim) == [(PAUSE, 54), (207, 254)]
    assert (heard(sim), lost(sim)) == ([(1, 0)], [])


@pytest.mark.parametrize(
    ("settings", "start", "attempts"),
    [({}, 3 + 53 + 153, 3), ({"backoffs": 1}, 3 + 53 + 3 + 53, 4), ({"backoffs": 1, "retries": 0}, None, 2)],
)
def test_a_busy_channel_doubles_the_backoff_until_a_retry_starts_it_again(settings, start, attempts):
    sim = line(10, 50, **settings)
    sim.net.broadcast(0, Ping(1))
    sim.net.broadcast(1, Ping(2))
    assert trains(sim)[1:] == ([(start, start + BROADCAST)] if start else [])
    assert lost(sim) == ([] if start else [(0, 1, BUSY)])
    assert metered(sim, LISTENED_S) == [3 * CHECK, attempts * 3 * CHECK]


@pytest.mark.parametrize(
    ("second_start", "losses", "wake_ups"),
    [(49, [0, 2], 1), (52.5, [0], 2), (52.7, [], 2)],  # the judged frame lasts from 51 to 52.6 ms
)
def test_hidden_trains_collide_only_in_the_frame_after_the_receivers_wake_up(second_start, losses, wake_ups):
    sim = line(10, 50, 20)
    sim.net.broadcast(0, Ping(1))
    sim.run((second_start - PAUSE) / 1000)
    sim.net.broadcast(2, Ping(2))
    sim.run(1)
    assert lost(sim) == [(1, v, COLLISION) for v in losses]
    assert metered(sim, HEARD_S) == [0, wake_ups * 2 * COPY, 0]


def test_without_a_lock_a_unicast_into_a_busy_channel_lasts_a_whole_interval():
    sim = line(10, 50, 20, retries=0)
    sim.net.broadcast(0, Ping(1))
    sim.net.unicast(2, 0, Ping(2))
    assert trains(sim) == [(PAUSE, PAUSE + BROADCAST)] * 2


@pytest.mark.parametrize(("wake_up", "start"), [(80, 82.6 + 50 + PAUSE), (20, 22.6 + 50 + 150 + PAUSE)])
def test_a_node_that_answers_a_broadcast_backs_off_from_the_end_of_its_frame(wake_up, start):
    sim = line(10, wake_up)
    sim.net.broadcast(0, Ping(1))
    while not heard(sim):
        sim.step()
    sim.net.broadcast(1, Ping(2))
    assert trains(sim)[1] == (start, start + BROADCAST)


def test_the_train_of_a_sender_that_fails_keeps_the_channel_busy():
    sim = line(10, 50)
    sim.net.broadcast(0, Ping(1))
    sim.run(0.06)
    fail(sim, 0)
    sim.net.broadcast(1, Ping(2))
    assert trains(sim)[1] == (116, 116 + BROADCAST)
