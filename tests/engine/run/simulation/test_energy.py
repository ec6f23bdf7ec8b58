"""Tests bytes, air time and energy against precomputed values, and against an independent count from the trace."""

from collections import Counter

import pytest

from engine.core.trace import AIRBORNE, SEND
from engine.radios.currents import CC2420
from engine.run.batch import play_one
from engine.run.report import run_report
from engine.run.run import Run
from engine.run.simulation.energy import radio_use
from tests.engine.support import document_of, play, publish, subscribe, subscriber_away

BYTE_S = 32e-6  # at 250 kbit/s
RECEIVE_W = 0.06204  # 18.8 mA at 3.3 V
PUB = 17 + 3 * 2 + 20  # of flooding: overhead, three numbers, payload
LINE = {"kind": "line", "n": 3}
STANDARD = {"kind": "log-distance", "mac": "ieee802.15.4"}
GRID = {"kind": "grid", "rows": 3, "cols": 3}


def size(run, kind, m):
    """Return the expected bytes of a message: headers, two for each number, and the payload of a publication."""
    numbers = sum(len(x) if isinstance(x, tuple) else 1 for x in m)
    return 17 + 2 * numbers + 20 * (run.protocol.messages[kind].shape == "publication")


def burst(events=(), sender="0", **more):
    """Flood one publication on a line of three, and return the change in each column of `radio_use`.

    No hello is due then.
    """
    document = document_of("flooding", LINE, [*events, publish(sender, 10)], 10.1, **more)
    run = play(document, 9.999)
    before, hellos = radio_use(run.simulation), run.counts["HELLO"]
    run.advance(10.1)
    assert run.counts["HELLO"] == hellos
    pairs = zip(before._fields, before, radio_use(run.simulation), strict=True)
    return {name: [y - x for x, y in zip(a, b, strict=True)] for name, a, b in pairs}


def test_a_flood_on_three_nodes_has_the_precomputed_bytes_air_time_and_energy():
    used, frame_s = burst(), PUB * BYTE_S
    assert used["bytes"] == used["publication_bytes"] == [43, 43, 43]
    assert used["air_time_s"] == pytest.approx([0.001376] * 3)
    assert used["receiving_s"] == pytest.approx([frame_s, 2 * frame_s, frame_s])
    assert used["listening_s"] == pytest.approx([0.101 - k * frame_s for k in (2, 3, 2)])
    assert used["energy_j"] == pytest.approx([164.37696e-6, 249.744e-6, 164.37696e-6])
    assert used["listening_j"] == pytest.approx([RECEIVE_W * s for s in used["listening_s"]])


def test_a_broadcast_costs_the_bytes_of_one_frame_even_under_the_unfair_scheduler():
    used = burst(radio={"kind": "ideal", "order": "random", "delay_s": 0.001, "worst_delay_s": 0.01})
    assert used["bytes"] == [PUB] * 3
    assert used["receiving_s"] == pytest.approx([k * PUB * BYTE_S for k in (1, 2, 1)])


@pytest.mark.parametrize(
    ("dbm", "ma"), [(0, 17.4), (-25, 8.5), (-10, 11.2), (-24, 8.64), (-2, 15.85), (-40, 8.5), (10, 17.4)]
)
def test_the_transmit_current_is_interpolated_from_the_transmit_power(dbm, ma):
    assert CC2420.send_ma(dbm) == pytest.approx(ma)


def test_a_node_uses_no_radio_time_or_energy_while_it_is_off():
    events = [
        {"t": 2, "do": "fail-node", "node": "0"},
        {"t": 5, "do": "restore-node", "node": "0"},
        {"t": 6, "do": "add-node", "id": "new", "x": 0, "y": 1, "links": ["1"]},
        {"t": 7, "do": "remove-node", "node": "2"},
    ]
    run = play(document_of("flooding", LINE, events, 10), 2)
    failed = radio_use(run.simulation).of(0)
    run.advance(4.9)
    assert radio_use(run.simulation).of(0) == failed
    run.advance(10)
    use = radio_use(run.simulation)
    on_s = map(sum, zip(use.air_time_s, use.receiving_s, use.listening_s, strict=True))
    assert list(on_s) == pytest.approx([7, 10, 7, 4])


def test_a_nodes_receiving_time_never_exceeds_the_time_for_which_it_is_switched_on():
    events = [publish(str(v), 0.001) for v in range(1, 9)]
    use = radio_use(play(document_of("flooding", {"kind": "star", "n": 9}, events, 0.005)).simulation)
    assert 8 * PUB * BYTE_S > 0.005
    assert use.receiving_s[0] + use.air_time_s[0] == pytest.approx(0.005)
    assert use.listening_s[0] == 0


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr", "shen", "hash", "aodv", "sb"])
def test_byte_counters_and_receiving_times_match_a_recount_from_the_trace(protocol):
    events = [
        *(subscribe(v, t=8) for v in "26"),
        *(publish("8", t) for t in (12, 18, 24)),
        {"t": 14, "do": "fail-node", "node": "4"},
        {"t": 16, "do": "fail-link", "link": ["0", "1"]},
        {"t": 20, "do": "restore-node", "node": "4"},
    ]
    run = play(document_of(protocol, GRID, events, 25, radio={"kind": "ideal", "loss": 0.05}), trace="all")
    sent, heard = {True: Counter(), False: Counter()}, Counter()
    for _, t, _, _, v, to, kind, m in (record for record in run.drain() if record[0] == SEND):
        if to == v:
            continue
        sent[run.protocol.messages[kind].shape == "publication"][v] += size(run, kind, m)
        for w in range(9):
            is_near = abs(v // 3 - w // 3) + abs(v % 3 - w % 3) == 1
            if is_near and not (w == 4 and 14 <= t < 20) and not ({v, w} == {0, 1} and t >= 16):
                heard[w] += size(run, kind, m)
    use = radio_use(run.simulation)
    assert sent[True]
    assert use.publication_bytes == [sent[True][v] for v in range(9)]
    assert use.upkeep_bytes == [sent[False][v] for v in range(9)]
    assert use.receiving_s == pytest.approx([heard[v] * BYTE_S for v in range(9)])


def covered_s(spans):
    """The length of the union of (begin, end)."""
    total = last = 0.0
    for begin, end in sorted(spans):
        total, last = total + max(0.0, end - max(begin, last)), max(last, end)
    return total


@pytest.mark.slow
@pytest.mark.parametrize("protocol", ["psvr", "flooding", "aodv"])
@pytest.mark.parametrize("radio", [{"kind": "unit-disk"}, STANDARD], ids=["simple", "standard"])
def test_sending_and_receiving_times_on_a_shared_medium_match_the_trace(protocol, radio):
    """Without ACKs, which the trace leaves out."""
    events = [subscribe("2", t=1), *(publish(str(v), 6) for v in range(9))]
    topology = {"kind": "geometric", "n": 12, "side_m": 150, "range_m": 70}
    radio = {**radio, "acks": False, "payload_bytes": 200}
    document = document_of(protocol, topology, events, 8, radio=radio, link_selection="off")
    # The declared periods are short enough for frames to overlap.
    run = play(document | {"protocol_defaults": "declared"}, trace="all")
    sent = [[] for _ in range(12)]
    for _, t, _, until, v, *_ in (record for record in run.drain() if record[0] == AIRBORNE):
        sent[v].append((t, until))
    near = [[span for w in row for span in sent[w]] for row in run.network.peers()]
    use = radio_use(run.simulation)
    assert use.air_time_s == pytest.approx(list(map(covered_s, sent)))
    expected = [covered_s(own + others) - covered_s(own) for own, others in zip(sent, near, strict=True)]
    assert use.receiving_s == pytest.approx(expected)
    assert sum(expected) < sum(end - begin for spans in near for begin, end in spans) - 1e-4, "some overlap"


def test_each_fragment_of_a_large_message_costs_the_bytes_of_its_headers_and_an_ack():
    """A fragment has 17 + 5 bytes of headers and up to 111 of the message."""
    pair = {"kind": "explicit", "nodes": [{"id": v, "x": 5 * int(v), "y": 0} for v in "01"], "range_m": 9}
    radio = {**STANDARD, "payload_bytes": 200, "tx_dbm": -10}
    run = play(document_of("shen", pair, [subscribe("1"), publish("0", 20)], 21, radio=radio))
    (publication,) = run.publications
    ((_, _, to, m),) = publication.sends
    use = radio_use(run.simulation)
    assert to == 1
    assert use.publication_bytes == [200 + 2 * len(m) + 2 * 22, 2 * 11]
    assert use.energy_j[0] == pytest.approx(0.03696 * use.air_time_s[0] + RECEIVE_W * use.receiving_s[0])


def test_other_nodes_do_not_overhear_frames_between_a_client_and_its_router():
    events = [subscribe("c0", t=1), publish("c1", 2)]
    run = play(document_of("hash", LINE, events, 3, clients={"at": ["0", "2"]}), trace="all")
    sent, got = Counter(), Counter()
    for _, _, _, _, v, to, kind, m in (record for record in run.drain() if record[0] == SEND):
        if to != v:
            sent[v] += size(run, kind, m)
            for w in [to] if max(v, to) > 2 else {v - 1, v + 1} & {0, 1, 2}:
                got[w] += size(run, kind, m)
    use = radio_use(run.simulation)
    assert all(sent[v] for v in range(5))
    assert use.bytes == [sent[v] for v in range(5)]
    assert use.receiving_s == pytest.approx([got[v] * BYTE_S for v in range(5)])


@pytest.mark.slow
def test_a_node_out_of_radio_range_spends_no_time_receiving():
    run = play(subscriber_away(40), 22)
    s, before = run.network.index("s"), radio_use(run.simulation)
    run.advance(38)
    away = radio_use(run.simulation)
    run.advance(45)
    assert 0 < before.receiving_s[s] == away.receiving_s[s] < radio_use(run.simulation).receiving_s[s]


def test_reading_the_counters_or_resuming_a_snapshot_does_not_change_the_radio_use():
    events = [publish("0", 3), {"t": 4, "do": "fail-node", "node": "4"}, publish("0", 6)]
    document = document_of("flooding", GRID, events, 8)
    run = play(document, 5)
    radio_use(run.simulation)
    again = Run.resume(run.snapshot())
    for each in (run, again):
        each.advance(8)
        assert radio_use(each.simulation) == radio_use(play(document).simulation)


def test_report_and_metrics_give_the_total_radio_use_and_that_of_the_busiest_node():
    document = document_of("flooding", LINE, [publish("0", 3)], 5)
    report, row = run_report(play(document))["radio_use"], play_one(document, {})
    nodes, total = report["nodes"], report["total"]
    assert nodes["node"] == ["0", "1", "2"]
    assert report["busiest"] == {name: column[1] for name, column in nodes.items()}
    assert row["bytes_for.publications"] == total["publication_bytes"] == 3 * PUB
    assert row["bytes_for.upkeep"] == total["upkeep_bytes"] == row["bytes"] - 3 * PUB
    for name in ("bytes", "air_time_s", "energy_j", "listening_j"):
        assert [row[name], total[name]] == pytest.approx([sum(nodes[name])] * 2, abs=1e-8)
    for name in ("bytes", "air_time_s", "energy_j"):
        assert row[f"most_{name}"] == pytest.approx(max(nodes[name]), abs=1e-8)
