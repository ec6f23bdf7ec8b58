"""Tests the bytes and radio times that single frames add to the meter. A ping has 19 bytes."""

import pytest

from engine.core.medium.meter import HEARD, OVERLAP, UPKEEP
from engine.interpreted.simulator import Simulator
from engine.radios.log_distance import LogDistance
from engine.radios.unit_disk import UnitDisk
from engine.registry import as_tuple, parameters
from tests.minimal import MINIMAL, Ping

PAIR, LINE = [[1], [0]], [[1], [0, 2], [1, 3], [2]]


def nodes(peers, **options):
    """Return a simulator without timers, whose nodes send only what a test tells them to."""
    values = parameters(MINIMAL, {}, [str(v) for v in range(len(peers))])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), **options)
    sim.event_queue.replace([])
    return sim


def disk(**given):
    """Return a simulator of four nodes in a line, with a unit-disk radio and no jitter."""
    return nodes(LINE, medium=UnitDisk(kind="unit-disk", jitter_s=0.0, **given).medium(1, LINE, []))


def standard():
    """Return a simulator of two nodes with an IEEE 802.15.4 radio."""
    radio = LogDistance(kind="log-distance", mac="ieee802.15.4", shadowing_db=0.0)
    return nodes(PAIR, medium=radio.medium(1, PAIR, [(0.0, 0.0, 0.0), (5.0, 0.0, 0.0)]))


def receiving_us(sim):
    """Return the time that each node has spent receiving, in microseconds."""
    traffic, radio_s = sim.meter()
    return [32 * size - 1e6 * twice for size, twice in zip(traffic[HEARD], radio_s[OVERLAP], strict=True)]


@pytest.mark.parametrize(("loss", "tries", "within"), [(0.0, 1, 0), (0.5, 1.875, 0.06), (1.0, 4, 0)])
def test_the_bytes_of_a_lossy_unicast_match_the_expected_number_of_tries(loss, tries, within):
    sim = nodes(PAIR, loss=loss, tries=4)
    for _ in range(1000):
        sim.net.unicast(0, 0, Ping(1))
    sim.run(1.0)
    traffic = sim.meter().traffic
    assert traffic[UPKEEP][0] == traffic[HEARD][1] == pytest.approx(1000 * tries * 19, rel=within)


def test_a_unicast_to_a_failed_node_uses_all_retries_but_a_broadcast_is_sent_once():
    sim = nodes(PAIR, tries=4)
    sim.set_alive(1, False)
    sim.net.unicast(0, 0, Ping(1))
    sim.net.broadcast(0, Ping(1))
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [5 * 19, 0]
    assert sim.meter().traffic[HEARD] == [0, 0]


def test_the_radio_meter_counts_ack_bytes_as_sent_and_overhearing_as_receive_time():
    sim = disk()
    sim.net.unicast(1, 0, Ping(1))
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [17, 19, 0, 0]
    assert receiving_us(sim) == [608, 544, 608, 0]


def test_receive_time_counts_overlapping_frames_once_and_excludes_the_time_spent_sending():
    sim = disk(carrier_sense=False)
    sim.net.broadcast(0, Ping(1))
    sim.run(100e-6)
    sim.net.broadcast(2, Ping(1))
    sim.run(250e-6)
    sim.net.broadcast(3, Ping(1))
    sim.run(1.0)
    assert receiving_us(sim) == pytest.approx([0, 708, 150, 150])


def test_receive_time_includes_a_frame_that_begins_in_the_pause_before_an_ack():
    """Node 2 hears the ACK from 800 to 1,344 µs, and node 3 from 700 to 1,308."""
    sim = disk()
    sim.net.unicast(0, 0, Ping(1))
    sim.run(700e-6)
    sim.net.broadcast(3, Ping(1))
    sim.run(1.0)
    assert receiving_us(sim) == pytest.approx([544, 608, 644, 0])


def test_sent_bytes_include_retries_but_not_frames_dropped_before_transmission():
    sim = disk(queue=1, backoffs=0)
    sim.set_alive(0, False)
    sim.net.unicast(1, 0, Ping(1))
    sim.net.broadcast(1, Ping(1))  # finds the queue full
    sim.net.broadcast(2, Ping(1))  # finds the channel busy
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [0, 4 * 19, 0, 0]


def test_an_ieee_802154_ack_has_11_bytes():
    sim = standard()
    sim.net.unicast(0, 0, Ping(1))
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [19, 11]
    assert receiving_us(sim) == [352, 608]
