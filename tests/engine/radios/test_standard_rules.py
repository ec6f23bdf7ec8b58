"""Tests the MAC rules of IEEE 802.15.4 on a few nodes. Times are in µs at 2.4 GHz: a symbol takes 16, and a byte 32."""

import json
from typing import Any

import pytest

from engine.core.medium.medium import CARRIER_SENSE
from engine.core.trace import AIRBORNE, BUSY, COLLISION, DEAD_LINK, DEAD_NODE, RECV
from engine.interpreted import checkpoint
from engine.interpreted.simulator import Simulator
from engine.radios.registry import load_radio
from engine.registry import as_tuple, parameters
from tests.engine.radios.test_radio import heard, lost
from tests.minimal import MINIMAL, Ping

SLOT, CCA, TURNAROUND, SIFS, LIFS, ACK, ACK_WAIT, BYTE = 320, 128, 192, 192, 640, 352, 864, 32
ACCESS = CCA + TURNAROUND  # without a backoff
FRAME = 43 * BYTE
FULL, REST = 133 * BYTE, (17 + 5 + 78) * BYTE  # fragments of 300 bytes: 111, 111 and 78
NEAR, HIDDEN = [0, 5, 10], [0, 65, 130]  # metres


def line(places: list[float], payload: int = 26, chance: float | None = 0.0, **given: Any) -> Simulator:
    """Return a simulator without timers, with IEEE 802.15.4 nodes at these x coordinates in metres.

    `chance` replaces all random numbers unless it is None; 0 means no backoff and no bit errors.
    """
    radio = load_radio({"kind": "log-distance", "mac": "ieee802.15.4", "shadowing_db": 0, **given})
    peers = [[w for w, b in enumerate(places) if w != v and abs(a - b) < 70] for v, a in enumerate(places)]
    medium = radio.medium(3, peers, [(x, 0.0, 0.0) for x in places])
    medium = medium._replace(mac=medium.mac._replace(field_bits=8 * payload))
    values = parameters(MINIMAL, {}, [str(v) for v in range(len(places))])
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), seed=3, medium=medium)
    sim.traced = [True]
    sim.event_queue.replace([])  # no timers
    if chance is not None:
        sim.radio.chance = lambda v: chance
    return sim


def on_air(sim: Simulator) -> list[tuple[int, int]]:
    """Return the start and the duration in µs of every frame except the ACKs."""
    return [(round(r[1] * 1e6), round((r[3] - r[1]) * 1e6)) for r in sim.trace if r[0] == AIRBORNE]


def set_link(sim: Simulator, at_us: float, v: int, w: int, works: bool) -> None:
    """Advance to `at_us` microseconds, and then cut or restore the direction from v to w."""
    sim.run(at_us / 1e6)
    sim.set_links({(v, w): works})


def fail(sim: Simulator, v: int) -> None:
    """Switch node v off, and discard its transmit queue."""
    sim.set_alive(v, False)
    sim.clear_queue(v)


# --- channel access


def test_sending_an_ack_restarts_the_nodes_pending_backoff() -> None:
    sim, end = line(NEAR[:2]), ACCESS + FRAME
    sim.net.unicast(0, 0, Ping(1))
    sim.run((end - 100) / 1e6)
    sim.radio.chance = lambda v: 0.999  # seven slots, which last beyond the ACK
    sim.net.broadcast(1, Ping(2))
    sim.radio.chance = lambda v: 0.0
    sim.run(1)
    assert on_air(sim)[1] == (end + TURNAROUND + ACK + TURNAROUND + ACCESS, FRAME)


def test_clear_channel_assessment_misses_a_frame_that_begins_at_its_very_end() -> None:
    sim = line(NEAR[:2])
    sim.net.broadcast(0, Ping(1))
    sim.run((TURNAROUND + 0.1) / 1e6)
    sim.net.broadcast(1, Ping(2))
    sim.run(1)
    assert [begin for begin, _ in on_air(sim)] == [ACCESS, TURNAROUND + ACCESS]


def test_a_frame_starts_after_0_to_7_backoff_slots_plus_channel_assessment_and_turnaround_time() -> None:
    sim = line(NEAR, chance=None)
    for second in range(100):
        sim.run(second)
        sim.net.broadcast(0, Ping(1))
    sim.run(100)
    assert {(begin % 10**6, took) for begin, took in on_air(sim)} == {
        (slots * SLOT + ACCESS, FRAME) for slots in range(8)
    }


@pytest.mark.parametrize(("payload", "pause"), [(7, SIFS), (8, LIFS)])
def test_the_interframe_space_is_short_after_frames_of_up_to_18_bytes(payload: int, pause: int) -> None:
    sim, took = line(NEAR, payload), (17 + payload) * BYTE
    sim.net.broadcast(0, Ping(1))
    sim.net.broadcast(0, Ping(1))
    sim.run(1)
    assert on_air(sim) == [(ACCESS, took), (ACCESS + took + pause + ACCESS, took)]


def test_a_frame_is_dropped_after_five_attempts_with_growing_backoffs_on_a_busy_channel() -> None:
    sim = line(NEAR[:2], chance=0.999)
    sim.radio.radio[CARRIER_SENSE] = 0.0  # no power is below this threshold
    sim.net.broadcast(0, Ping(1))
    sim.run(1)
    assert lost(sim) == [(1, 0, BUSY)]
    assert sim.trace[-1][1] * 1e6 == pytest.approx((7 + 15 + 31 + 31 + 31) * SLOT + 5 * CCA)


@pytest.mark.parametrize(("later_us", "collide"), [(TURNAROUND - 1, True), (TURNAROUND + 1, False)])
def test_frames_of_neighbours_collide_only_if_they_start_within_the_turnaround_time(
    later_us: int, collide: bool
) -> None:
    sim = line(NEAR[:2])
    sim.net.broadcast(0, Ping(1))
    sim.run(later_us / 1e6)
    sim.net.broadcast(1, Ping(1))
    sim.run(1)
    assert lost(sim) == ([(1, 0, COLLISION), (0, 1, COLLISION)] if collide else [(0, 1, BUSY)])


def test_signals_too_weak_to_receive_add_up_to_a_busy_channel() -> None:
    """At 52 m a signal has -96.2 dBm, so two exceed the threshold of -95."""
    for senders in ([0], [0, 2]):
        sim = line([0, 52, 104], noise_dbm=-88)
        for v in senders:
            sim.net.broadcast(v, Ping(1))
        sim.run(ACCESS / 1e6)
        sim.net.broadcast(1, Ping(1))
        sim.run(1)
        assert len(on_air(sim)) == 2
        assert ((0, 1, BUSY) in lost(sim)) == (len(senders) == 2)


# --- the receiver


def test_a_receiver_locks_onto_the_first_of_two_overlapping_frames() -> None:
    sim = line(HIDDEN)
    sim.net.broadcast(2, Ping(1))
    sim.run(1e-3)
    sim.net.broadcast(0, Ping(1))
    sim.run(1)
    assert (heard(sim), lost(sim)) == ([(1, 2)], [(1, 0, COLLISION)])


def test_a_much_stronger_frame_destroys_the_frame_that_is_being_received() -> None:
    sim = line([0, 60, 65])
    sim.net.broadcast(0, Ping(1))
    sim.run(100e-6)
    sim.net.broadcast(2, Ping(1))
    sim.run(1)
    assert heard(sim) == []


@pytest.mark.parametrize("order", [(0, 2), (2, 0)])
def test_a_node_receives_the_frame_of_the_nearer_sender_if_two_frames_start_simultaneously(
    order: tuple[int, int],
) -> None:
    sim = line([0, 60, 65])
    for v in order:
        sim.net.broadcast(v, Ping(1))
    sim.run(1)
    assert heard(sim) == [(1, 2)]


# --- ACKs


def test_the_next_frame_waits_for_the_ack_and_the_interframe_space() -> None:
    sim = line(NEAR)
    sim.net.unicast(0, 0, Ping(1))
    sim.net.unicast(0, 0, Ping(1))
    sim.run(1)
    assert [begin for begin, _ in on_air(sim)] == [ACCESS, 2 * ACCESS + FRAME + TURNAROUND + ACK + LIFS]


@pytest.mark.parametrize("broken", [(0, 1), (1, 0)])
def test_without_an_ack_a_frame_is_sent_four_times(broken: tuple[int, int]) -> None:
    sim = line(NEAR)
    set_link(sim, 0, *broken, works=False)
    sim.net.unicast(0, 0, Ping(1))
    sim.run(1)
    assert [begin for begin, _ in on_air(sim)] == [ACCESS + k * (FRAME + ACK_WAIT + ACCESS) for k in range(4)]
    assert (heard(sim), lost(sim)) == (([], [(1, 0, DEAD_LINK)]) if broken == (0, 1) else ([(1, 0)], []))


def test_a_receiver_sends_its_ack_before_its_own_frame() -> None:
    sim = line(NEAR)
    sim.net.unicast(0, 0, Ping(1))
    sim.run((ACCESS + FRAME - 1) / 1e6)
    sim.net.broadcast(1, Ping(1))
    sim.run(1)
    assert on_air(sim)[1:] == [(ACCESS + FRAME + TURNAROUND + ACK + TURNAROUND + ACCESS, FRAME)]


def test_a_node_that_overhears_an_ack_misses_an_overlapping_frame() -> None:
    sim = line([0, 60, 120, 180])
    sim.net.unicast(0, 0, Ping(1))
    sim.run((FRAME + TURNAROUND + 100) / 1e6)
    sim.net.broadcast(3, Ping(1))
    sim.run(1)
    assert lost(sim) == [(2, 3, COLLISION)]


def test_a_node_that_fails_sends_no_ack() -> None:
    sim = line(NEAR)
    sim.net.unicast(0, 0, Ping(1))
    sim.run((ACCESS + FRAME + 1) / 1e6)
    fail(sim, 1)
    sim.run(1)
    assert (len(on_air(sim)), heard(sim), lost(sim)) == (4, [(1, 0)], [])


# --- fragments


@pytest.mark.parametrize(("payload", "sizes"), [(116, [133]), (117, [133, 28]), (222, [133, 133])])
def test_no_frame_has_more_than_127_bytes_after_its_preamble(payload: int, sizes: list[int]) -> None:
    sim = line(NEAR, payload)
    sim.net.broadcast(0, Ping(1))
    sim.run(1)
    assert [took // BYTE for _, took in on_air(sim)] == sizes
    assert heard(sim) == [(1, 0), (2, 0)]


def test_each_fragment_has_its_own_channel_access_and_ack() -> None:
    sim, step = line(NEAR, 300), ACCESS + FULL + TURNAROUND + ACK + LIFS
    sim.net.unicast(0, 0, Ping(1))
    sim.run(1)
    assert on_air(sim) == [(ACCESS, FULL), (ACCESS + step, FULL), (ACCESS + 2 * step, REST)]
    assert [round(r[1] * 1e6) for r in sim.trace if r[0] == RECV] == [ACCESS + 2 * step + REST]


@pytest.mark.parametrize("missed", range(3))
def test_a_fragmented_broadcast_is_received_only_if_every_fragment_arrives(missed: int) -> None:
    sim, step = line(NEAR, 300), ACCESS + FULL + LIFS
    sim.net.broadcast(0, Ping(1))
    sim.net.broadcast(0, Ping(2))
    set_link(sim, missed * step, 0, 1, works=False)
    set_link(sim, (missed + 1) * step, 0, 1, works=True)
    sim.run(1)
    assert (heard(sim), lost(sim)) == ([(2, 0), (1, 0), (2, 0)], [(1, 0, DEAD_LINK)])


def test_a_message_is_lost_if_one_of_its_fragments_is_never_acknowledged() -> None:
    sim = line(NEAR, 300)
    sim.net.unicast(0, 0, Ping(1))
    sim.run(6e-3)
    fail(sim, 1)
    sim.run(1)
    assert (len(on_air(sim)), heard(sim), lost(sim)) == (1 + 4, [], [(1, 0, DEAD_NODE)])


@pytest.mark.parametrize(
    ("how", "payload", "off_us", "on_us", "arrives"),
    [
        ("broadcast", 26, 100, 200, True),  # back before the frame begins
        ("broadcast", 26, 100, 500, False),
        ("broadcast", 26, 500, 600, False),
        ("broadcast", 300, 1000, 1100, False),
        ("broadcast", 300, ACCESS + FULL + 100, ACCESS + FULL + 200, False),  # between two fragments
        ("unicast", 300, 1000, 1100, True),  # the first fragment is sent again
        ("unicast", 300, ACCESS + FULL + 50, ACCESS + FULL + 100, True),  # also if its ACK was due
        ("unicast", 300, ACCESS + FULL + 700, ACCESS + FULL + 800, False),  # but not after its ACK
        ("unicast", 300, 7000, 7100, False),
    ],
)
def test_a_restarted_receiver_loses_partly_received_frames_and_messages(
    how: str, payload: int, off_us: int, on_us: int, arrives: bool
) -> None:
    sim = line(NEAR[:2], payload)
    for number in (1, 2):  # the second message always arrives
        sim.net.broadcast(0, Ping(number)) if how == "broadcast" else sim.net.unicast(0, 0, Ping(number))
    sim.run(off_us / 1e6)
    fail(sim, 1)
    sim.run(on_us / 1e6)
    sim.set_alive(1, True)
    sim.run(1)
    assert (len(heard(sim)), lost(sim)) == ((2, []) if arrives else (1, [(1, 0, DEAD_NODE)]))


@pytest.mark.slow
def test_each_fragment_of_a_broadcast_is_lost_independently_at_the_configured_loss_rate() -> None:
    sim = line(NEAR[:2], 300, chance=None, queue=1000)
    sim.set_loss(0.2)
    for _ in range(1000):
        sim.net.broadcast(0, Ping(1))
    sim.run(100)
    assert len(heard(sim)) == pytest.approx(1000 * 0.8**3, abs=50)
    assert len(heard(sim)) + len(lost(sim)) == 1000


def test_clearing_the_transmit_queue_mid_message_makes_the_next_message_start_at_its_first_fragment() -> None:
    sim = line(NEAR[:2], 300)
    sim.net.broadcast(0, Ping(1))
    sim.run(7e-3)
    sim.clear_queue(0)
    sim.net.broadcast(0, Ping(2))
    sim.run(1)
    assert [took for _, took in on_air(sim)] == [FULL, FULL, FULL, FULL, REST]
    assert heard(sim) == [(1, 0)]


@pytest.mark.slow
def test_restoring_a_checkpoint_after_every_event_gives_the_same_digest() -> None:
    def started() -> Simulator:
        sim = line([0, 30, 60, 90, 120], 300, chance=None)
        sim.set_loss(0.1)
        for v in range(5):
            sim.net.broadcast(v, Ping(1))
            sim.net.unicast(v, 0, Ping(2))
        return sim

    straight, sim = started(), started()
    straight.run(1)
    while sim.step():
        saved, sim = json.loads(json.dumps(checkpoint.save(sim))), started()
        checkpoint.load(sim, saved)
    assert (sim.digest_hex(), sim.events) == (straight.digest_hex(), straight.events)
    assert heard(straight)
    assert lost(straight)
