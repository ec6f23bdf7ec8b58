"""What single frames add to the meter. A ping has 19 bytes."""

import pytest

from engine.core.meter import HEARD, OVERLAP, UPKEEP
from engine.core.simulator import Simulator
from engine.radios.log_distance import LogDistance
from engine.radios.unit_disk import UnitDisk
from engine.registry import as_tuple, parameters
from tests.minimal import MINIMAL, Ping

PAIR, LINE = [[1], [0]], [[1], [0, 2], [1, 3], [2]]


def nodes(peers, **options):
    """Nodes that only send what a test tells them to."""
    values = parameters(MINIMAL, {}, [str(v) for v in range(len(peers))])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), **options)
    sim.event_queue.replace([])
    return sim


def disk(**given):
    return nodes(LINE, medium=UnitDisk(kind="unit-disk", jitter_s=0.0, **given).medium(1, LINE, []))


def standard():
    radio = LogDistance(kind="log-distance", mac="ieee802.15.4", shadowing_db=0.0)
    return nodes(PAIR, medium=radio.medium(1, PAIR, [(0.0, 0.0, 0.0), (5.0, 0.0, 0.0)]))


def receiving_us(sim):
    traffic, radio_s = sim.meter()
    return [32 * size - 1e6 * twice for size, twice in zip(traffic[HEARD], radio_s[OVERLAP], strict=True)]


@pytest.mark.parametrize(("loss", "tries", "within"), [(0.0, 1, 0), (0.5, 1.875, 0.06), (1.0, 4, 0)])
def test_three_retries_send_a_frame_1_plus_p_plus_p2_plus_p3_times(loss, tries, within):
    sim = nodes(PAIR, loss=loss, tries=4)
    for _ in range(1000):
        sim.net.unicast(0, 0, Ping(1))
    sim.run(1.0)
    traffic = sim.meter().traffic
    assert traffic[UPKEEP][0] == traffic[HEARD][1] == pytest.approx(1000 * tries * 19, rel=within)


def test_a_frame_for_a_failed_node_takes_all_tries_and_a_broadcast_one():
    sim = nodes(PAIR, tries=4)
    sim.set_alive(1, False)
    sim.net.unicast(0, 0, Ping(1))
    sim.net.broadcast(0, Ping(1))
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [5 * 19, 0]
    assert sim.meter().traffic[HEARD] == [0, 0]


def test_an_ack_counts_for_the_node_that_answers_and_others_overhear():
    sim = disk()
    sim.net.unicast(1, 0, Ping(1))
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [17, 19, 0, 0]
    assert receiving_us(sim) == [608, 544, 608, 0]


def test_frames_that_overlap_count_once_and_a_sender_receives_nothing():
    sim = disk(carrier_sense=False)
    sim.net.broadcast(0, Ping(1))
    sim.run(100e-6)
    sim.net.broadcast(2, Ping(1))
    sim.run(250e-6)
    sim.net.broadcast(3, Ping(1))
    sim.run(1.0)
    assert receiving_us(sim) == pytest.approx([0, 708, 150, 150])


def test_a_frame_that_begins_in_the_pause_before_an_ack_counts_from_there():
    """Node 2 hears the ACK from 800 to 1,344 µs, and node 3 from 700 to 1,308."""
    sim = disk()
    sim.net.unicast(0, 0, Ping(1))
    sim.run(700e-6)
    sim.net.broadcast(3, Ping(1))
    sim.run(1.0)
    assert receiving_us(sim) == pytest.approx([544, 608, 644, 0])


def test_retries_count_but_not_what_never_gets_the_channel():
    sim = disk(queue=1, backoffs=0)
    sim.set_alive(0, False)
    sim.net.unicast(1, 0, Ping(1))
    sim.net.broadcast(1, Ping(1))  # finds the queue full
    sim.net.broadcast(2, Ping(1))  # finds the channel busy
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [0, 4 * 19, 0, 0]


def test_the_standard_answers_with_11_bytes():
    sim = standard()
    sim.net.unicast(0, 0, Ping(1))
    sim.run(1.0)
    assert sim.meter().traffic[UPKEEP] == [19, 11]
    assert receiving_us(sim) == [352, 608]
