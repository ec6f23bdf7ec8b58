"""What single frames add to the meter. A ping has 19 bytes."""

import pytest

from engine.core.meter import HEARD, UPKEEP
from engine.core.simulator import Simulator
from engine.registry import as_tuple, parameters
from tests.minimal import MINIMAL, Ping

PAIR = [[1], [0]]


def nodes(peers, **options):
    """Nodes that only send what a test tells them to."""
    values = parameters(MINIMAL, {}, [str(v) for v in range(len(peers))])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), **options)
    sim.event_queue.replace([])
    return sim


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
