"""Tests the compiled engine's buffers and searches at their limits. Most tests call its functions as plain Python."""

from bisect import bisect_right
from collections import deque
from itertools import combinations
from math import inf, nextafter
from random import Random
from types import SimpleNamespace

import numpy as np
import pytest

from engine.compiled import frames_in_flight, kernel
from engine.compiled.kernel import F_LIST, HEAD, LIST_TAIL, TAIL
from engine.core.steps import DUE, Step
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import differences, seen
from tests.engine.support import scenario, subscribe

ENGINES = ("interpreted", "compiled")
FRAMES, ROOM, NEED = 64, 20, 6


def empty_net():
    """Return the part of `net` that manages lists, with room for `ROOM` entries of which `NEED` must stay free."""
    k = np.zeros(kernel.NUMBERS, np.int64)
    k[kernel.LIST_ROOM], k[kernel.NEED_LIST] = ROOM, NEED
    frame = np.zeros((FRAMES, kernel.F_FIELDS), np.int64)
    unused = dict.fromkeys(("words", "deliveries_t", "sends_t", "trace"), ())
    return SimpleNamespace(k=k, frame=frame, frame_t=np.zeros(FRAMES), **unused)


def test_lists_in_flight_never_overlap_and_fit_unless_their_buffer_is_nearly_full():
    net, r, in_flight, refused, wrapped = empty_net(), Random(1), deque(), 0, 0
    for _ in range(2000):
        if in_flight and r.random() < 0.4:
            in_flight.popleft()
            net.k[HEAD] += 1
            continue
        size, is_nearly_full = r.choice([*range(1, NEED + 1), ROOM + 1]), kernel.nearly_full(net)
        used = set().union(*in_flight)
        assert is_nearly_full or len(used) + NEED <= ROOM
        try:
            start = kernel.allocate_list(net, 0, size)
        except kernel.Fault:
            assert is_nearly_full or size > NEED
            refused += 1
            continue
        assert set(range(start, start + size)) <= set(range(ROOM)) - used
        wrapped += bool(in_flight) and start == 0
        in_flight.append(range(start, start + size))
        net.frame[net.k[TAIL] % FRAMES, F_LIST] = start
        net.k[TAIL] += 1
    assert min(refused, wrapped) > 50


@pytest.mark.slow
def test_both_engines_agree_while_the_buffer_of_lists_wraps_around():
    """Frames take so long that some are always in flight, so the buffer never starts again empty."""
    document = scenario({"kind": "ring", "n": 30}, [subscribe("1")], radio={"kind": "ideal", "delay_s": 0.9})
    slow, fast = (Run(load_scenario(document), engine=name) for name in ENGINES)
    sim, wrapped = fast.simulation.sim, 0
    for step in range(1, 240):
        fast.advance(step / 4)
        oldest = sim.net.frame[sim.k[HEAD] % len(sim.net.frame_t), F_LIST]
        wrapped += sim.k[HEAD] < sim.k[TAIL] and sim.k[LIST_TAIL] < oldest
    slow.advance(fast.now)
    assert wrapped
    assert not differences(seen(slow), seen(fast))


@pytest.mark.slow
def test_a_command_enlarges_a_full_event_queue_before_it_queues_its_request():
    document = load_scenario(scenario({"kind": "line", "n": 4}, []))
    slow, fast = (Run(document, engine=name).simulation.sim for name in ENGINES)
    kind = fast.kinds[fast.spec.services["subscribe"]]
    fast.k[kernel.FREE] = 0
    for sim in (slow, fast):
        assert sim.play([Step(0.0, DUE, node=1, kind=kind)], 10.0)
    assert (slow.events, slow.digest_hex()) == (fast.events, fast.digest_hex())


@pytest.mark.slow
def test_a_full_log_of_sent_publications_stops_the_run():
    net = Run(load_scenario(scenario({"kind": "line", "n": 2}, [])), engine="compiled").simulation.sim.net
    net.k[kernel.SENDS] = len(net.sends) - 1
    kernel.log_send(net, 0, 0, 0, 1)
    assert net.sends[-1, :3].tolist() == [1, 0, 1], "publication 1 goes from node 0 to node 1"
    with pytest.raises(kernel.Fault):
        kernel.log_send(net, 0, 0, 0, 1)
    assert net.k[kernel.FAULT] == kernel.TOO_MANY_FRAMES


def test_the_search_for_split_broadcasts_finds_exactly_their_sequence_numbers():
    for split in (x for size in range(7) for x in combinations(range(1, 7), size)):
        net = SimpleNamespace(split=np.array(split, np.int64))
        assert tuple(seq for seq in range(8) if kernel.is_split(net, seq)) == split


def test_the_guided_search_for_a_signal_to_noise_ratio_equals_a_binary_search():
    """Several ratios are so close that they share an entry of the guide."""
    ratios = [0.25, 1.0, 1.0001, 1.0002, 1.0003, 3.0, 40.0, 40.001, 40.002]
    net = SimpleNamespace(ratios=np.array(ratios), ratio_guide=frames_in_flight.ratio_guide(ratios))
    tried = [0.0, 2.0, 1e9, *ratios, *(nextafter(x, side) for x in ratios for side in (0, inf))]
    assert [frames_in_flight.ratio_index(net, x) for x in tried] == [bisect_right(ratios, x) for x in tried]
