"""Tests the LoRa radio against Semtech's air times, the formula of pure ALOHA, and a model of its reception rule."""

import csv
import json
import math
from pathlib import Path
from random import Random

import pytest

from engine.core.errors import ScenarioError
from engine.core.trace import AIRBORNE, RECV
from engine.core.warning_kinds import texts
from engine.interpreted.simulator import Simulator
from engine.radios.lora import LoRa
from engine.radios.registry import load_radio
from engine.registry import PROTOCOLS, as_tuple, parameters
from engine.run import views
from engine.run.batch import results
from engine.run.run import Run
from engine.run.simulation.energy import radio_use
from engine.scenario.scenario import as_document, in_full, load_scenario
from engine.sweeps.document import load_sweep
from tests.engine import odd
from tests.engine.cases import differences, seen
from tests.engine.support import document_of, long_unless, play, publish, subscribe
from tests.minimal import MINIMAL, Ping

# Semtech's SX126x driver 2.3.2 computed these air times.
AIR_TIMES = list(
    csv.DictReader(Path(__file__).with_name("lora-air-time.csv").read_text("utf-8").splitlines())
)
SYMBOL_S, FRAME_S = 0.008192, 0.681984  # of Long Fast, for 56 bytes
NOISE_DBM = -174 + 10 * math.log10(250_000) + 6
SENSITIVITY_DBM = NOISE_DBM - 17.5


def lora(**settings):
    return load_radio({"kind": "lora", **settings})


def received_dbm(distance_m):
    return 22 - 13.15 - 44.9 * math.log10(distance_m)


def distance_for(dbm):
    return 10 ** ((22 - 13.15 - dbm) / 44.9)


def air(places, peers=None, **settings):
    """Return a simulator without timers, jitter or carrier sense, in which a ping has 56 bytes."""
    plain = {"shadowing_db": 0, "jitter_s": 0, "carrier_sense": False, "overhead_bytes": 54}
    nodes = range(len(places))
    peers = peers or [[w for w in nodes if w != v] for v in nodes]
    medium = lora(**plain | settings).medium(1, peers, [(x, y, 0.0) for x, y in places])
    values = parameters(MINIMAL, {"ping_s": 60.0}, list(map(str, nodes)))
    sim = Simulator(MINIMAL, peers, as_tuple(MINIMAL, values), medium=medium)
    sim.traced = [True]
    sim.event_queue.replace([])
    return sim


def send(sim, frames):
    """Broadcast a ping at each (time, sender), and return (receiver, sender) for every reception."""
    for t, v in frames:
        sim.run(t)
        sim.net.broadcast(v, Ping(1))
    sim.run(sim.now + 100)
    return [(r[3], r[4]) for r in sim.trace if r[0] == RECV]


# --- air time and settings


@pytest.mark.parametrize("row", AIR_TIMES, ids=lambda row: "-".join(row.values()))
def test_the_air_time_is_that_of_semtechs_driver(row):
    settings = {name: int(row[name]) for name in ("spreading_factor", "bandwidth_hz", "coding_rate")}
    settings["preamble_symbols"], size = int(row["preamble"]), int(row["bytes"])
    expected = pytest.approx(float(row["air_time_ms"]) / 1000, abs=1e-6)
    assert lora(**settings).air_time_s(size) == expected
    sim = air([(0, 0), (10, 0)], overhead_bytes=size - 2, **settings)
    send(sim, [(0, 0)])
    assert [r[1] for r in sim.trace if r[0] == RECV] == [expected]
    assert [r[3] for r in sim.trace if r[0] == AIRBORNE] == [expected]


@pytest.mark.parametrize(
    ("preset", "air_ms", "sensitivity_dbm", "slot_ms"),
    [
        ("short-fast", 57.984, -121.5, 8),
        ("medium-fast", 190.976, -126.5, 12),
        ("long-fast", 681.984, -131.5, 28),
        ("long-slow", 4071.424, -137.0, 89),
        ("meshcore", 488.448, -130.0, 17),
    ],
)
def test_everything_follows_the_preset_even_in_a_written_scenario(preset, air_ms, sensitivity_dbm, slot_ms):
    before = load_scenario(pair(radio={"preset": "long-slow", "overhead_bytes": 16}))
    for written in (as_document(before), in_full(before)):
        written["radio"]["preset"] = preset
        radio = load_scenario(written).radio
        assert radio.slot_s == slot_ms / 1000
        physical = radio.medium(1, [[]], [(0, 0, 0)]).radio
        assert (physical.jitter_s, physical.backoff_s) == pytest.approx((8 * slot_ms / 1000, air_ms / 1000))
        assert 10 * math.log10(physical.sensitivity_mw) == pytest.approx(sensitivity_dbm, abs=0.05)


def test_the_slow_hop_of_another_radio_has_its_released_value_to_the_last_bit():
    for size in range(20, 60):
        waits = {"jitter_s": 0, "backoff_s": 0, "backoffs": 0}
        radio = load_radio({"kind": "unit-disk", "payload_bytes": size, **waits})
        assert radio.slow_hop_s == 8 * (17 + size) / 250_000


def swept(axis, **radio):
    """Return the radios of a sweep over this axis, after its document has been written and read again."""
    sweep = load_sweep(load_sweep({"version": 1, "base": pair(radio=radio), "axes": [axis]}).plain)
    return [load_scenario(sweep.document(k)).radio for k in range(sweep.runs)]


def test_a_sweep_varies_the_preset_or_a_part_of_it():
    presets = swept({"path": "radio.preset", "values": ["short-fast", "long-slow"]}, preset="meshcore")
    factors = swept({"path": "radio.spreading_factor", "from": 7, "to": 12, "count": 3})
    assert [radio.waits_s[0] for radio in presets] == [0.064, 0.712]
    assert [radio.modulation.spreading_factor for radio in factors] == [7, 10, 12]


def test_a_sweep_over_radio_models_keeps_a_setting_that_is_loras_default():
    radios = swept({"path": "radio.kind", "values": ["lora", "log-distance"]}, tx_dbm=22)
    assert [radio.tx_dbm for radio in radios] == [22, 22]


def test_the_web_ui_offers_the_usual_presets_as_radios():
    offered = [lora(**preset.settings).preset for preset in LoRa.presets]
    assert offered == ["long-fast", "short-fast", "medium-fast", "long-slow", "meshcore"]


def test_the_settings_offer_every_preset_of_the_firmware():
    # The kHz, coding rate and spreading factor in `modemPresetToParams` of Meshtastic 2.8.0.
    firmware = {
        "short-turbo": (500, 5, 7), "short-fast": (250, 5, 7), "short-slow": (250, 5, 8), "medium-fast": (250, 5, 9),
        "medium-slow": (250, 5, 10), "medium-turbo": (500, 5, 9), "long-turbo": (500, 8, 11), "long-fast": (250, 5, 11),
        "long-moderate": (125, 8, 11), "long-slow": (125, 8, 12), "lite-fast": (125, 5, 9), "lite-slow": (125, 5, 10),
        "narrow-fast": (62.5, 6, 7), "narrow-slow": (62.5, 6, 8), "tiny-fast": (15.6, 5, 7), "tiny-slow": (15.6, 6, 8),
    }  # fmt: skip
    assert {*LoRa.model_json_schema()["properties"]["preset"]["enum"]} == {*firmware, "meshcore"}
    for name, (khz, rate, factor) in firmware.items():
        assert lora(preset=name).modulation == (factor, 1000 * khz, rate, 16)


def test_long_fast_reaches_as_far_as_in_meshtasticator():
    assert (lora().range_m(), lora(tx_dbm=30).range_m()) == pytest.approx((1340, 2010), abs=10)


@pytest.mark.parametrize("name", ["bitrate_bps", "noise_dbm", "sensitivity_dbm", "carrier_sense_dbm", "mac"])
def test_a_setting_that_lora_does_not_have_is_refused(name):
    assert name not in LoRa.model_json_schema()["properties"]
    with pytest.raises(ScenarioError, match=f"radio.{name}: unknown field"):
        lora(**{name: -100})


# --- reception


@pytest.mark.parametrize("strong_first", [False, True])
@pytest.mark.parametrize(("more_db", "capture_db", "arrives"), [(7, 6, True), (5, 6, False), (5, 4, True)])
def test_of_two_overlapping_frames_only_a_much_stronger_frame_arrives(
    more_db, capture_db, arrives, strong_first
):
    # Both signals are below the noise, which must not count as interference.
    sim = air([(0, 0), (distance_for(-130 + more_db), 0), (-distance_for(-130), 0)], capture_db=capture_db)
    first, second = (1, 2) if strong_first else (2, 1)
    assert send(sim, [(0, first), (FRAME_S - 1e-6, second)]) == [(0, 1)] * arrives


def test_a_sender_receives_nothing():
    assert send(air([(0, 0), (10, 0)]), [(0, 0), (FRAME_S - 1e-6, 1)]) == []
    assert send(air([(0, 0), (10, 0)]), [(0, 0), (FRAME_S + 1e-6, 1)]) == [(1, 0), (0, 1)]


@pytest.mark.parametrize(("symbols", "is_sensed"), [(2, False), (3, True)])
def test_a_frame_is_sensed_after_two_and_a_half_symbols(symbols, is_sensed):
    sim = air([(0, 0), (500, 0)], carrier_sense=True)
    sim.net.broadcast(0, Ping(1))
    sim.run(symbols * SYMBOL_S)
    assert (sim.radio.channel_busy(0), sim.radio.channel_busy(1)) == (True, is_sensed)
    assert send(sim, [(sim.now, 1)]) == ([(1, 0), (0, 1)] if is_sensed else [])


@pytest.mark.parametrize(
    ("below_db", "senders", "is_busy"), [(2.9, 1, True), (3.1, 1, False), (5.9, 2, True)]
)
def test_carrier_sense_adds_up_signals_that_are_too_weak_to_be_received(below_db, senders, is_busy):
    far = distance_for(SENSITIVITY_DBM - below_db)
    sim = air([(0, 0), (far, 0), (-far, 0)], carrier_sense=True)
    for v in range(senders):
        sim.net.broadcast(1 + v, Ping(1))
    sim.run(0.1)
    assert sim.radio.channel_busy(0) == is_busy


def arrives(places, frames, frame, w):
    """Whether node w receives a frame, given as (begin, sender), by the three rules alone."""
    begin, v = frame
    dbm = [received_dbm(math.dist(place, places[w])) if u != w else None for u, place in enumerate(places)]
    others = [(t, u) for t, u in frames if (t, u) != frame and abs(t - begin) < FRAME_S]
    if dbm[v] < SENSITIVITY_DBM or any(u == w for _, u in others):
        return False
    # The interference rises only when a frame begins.
    peak_mw = max(
        sum(10 ** (dbm[u] / 10) for t, u in others if t <= at < t + FRAME_S and dbm[u] >= SENSITIVITY_DBM - 6)
        for at in (begin, *(t for t, _ in others if t > begin))
    )
    return 10 ** ((dbm[v] - 6) / 10) >= peak_mw


@pytest.mark.parametrize("seed", range(3))
def test_random_frames_arrive_as_an_independent_model_says(seed):
    r = Random(seed)
    places = [(r.uniform(0, 3000), r.uniform(0, 3000)) for _ in range(12)]
    # A node's own frames never overlap, so none waits in a queue.
    frames = sorted((4 * k + r.uniform(0, 3), v) for v in range(12) for k in range(8))
    sim = air(places)
    send(sim, frames)
    found = {(round(x[1] - FRAME_S, 6), x[4], x[3]) for x in sim.trace if x[0] == RECV}
    pairs = [(frame, w) for frame in frames for w in range(12) if w != frame[1]]
    assert found == {(round(f[0], 6), f[1], w) for f, w in pairs if arrives(places, frames, f, w)}
    assert 30 < len(found) < sum(arrives(places, [], f, w) for f, w in pairs) - 30


@pytest.mark.slow
@pytest.mark.parametrize(
    ("load", "expected"), [long_unless(False, 0.25, 0.622), (0.5, 0.387), long_unless(False, 1.0, 0.150)]
)
def test_pure_aloha_delivers_the_share_that_its_formula_gives(load, expected):
    circle = [(500 * math.cos(k * math.tau / 20), 500 * math.sin(k * math.tau / 20)) for k in range(20)]
    sim = air([(0, 0), *circle], [list(range(1, 21)), *[[0]] * 20])
    r, t = Random(1), 0.0
    frames = [(t := t + r.expovariate(load / FRAME_S), r.randint(1, 20)) for _ in range(20_000)]
    assert len(send(sim, frames)) / 20_000 == pytest.approx(expected, abs=0.02)


def test_an_acknowledgement_takes_its_own_air_time_and_a_lost_unicast_is_repeated():
    for distance_m, begins in (
        (500, [0, FRAME_S + 0.354304]),
        (5000, [k * (FRAME_S + 0.354304) for k in range(4)]),
    ):
        sim = air([(0, 0), (distance_m, 0)], acks=True, ack_bytes=16, retries=1)
        sim.net.unicast(0, 0, Ping(1))
        sim.net.unicast(0, 0, Ping(2))
        sim.run(100)
        assert [r[1] for r in sim.trace if r[0] == AIRBORNE] == pytest.approx(begins, abs=0.001)


# --- whole runs


def pair(protocol="managed-flooding", radio=(), **more):
    """Return a scenario in which a publishes twice, and b repeats each publication."""
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 500, "y": 0}]
    events = [subscribe("b"), publish("a", 1), publish("a", 21)]
    topology, settings = {"kind": "explicit", "nodes": nodes, "range_m": 600}, {"kind": "lora", **dict(radio)}
    return document_of(protocol, topology, events, 40, radio=settings, **more)


def test_the_reported_air_time_is_the_sum_of_the_frames_air_times():
    use = radio_use(play(pair()).simulation)
    assert use.bytes == [2 * 56] * 2
    assert use.air_time_s == use.receiving_s == pytest.approx([2 * FRAME_S] * 2)
    row = results(play(pair(warmup_s=20)))
    assert row["air_time_s"] == pytest.approx(2 * FRAME_S)


def test_a_frame_of_more_than_255_bytes_is_dropped_counted_and_named():
    fitting, run = (play(pair(radio={"payload_bytes": size})) for size in (239, 240))
    assert "too-long" not in views.dropped(fitting.simulation)
    assert [len(p.delivered) for p in fitting.publications] == [1, 1]
    run = Run.resume(json.loads(json.dumps(run.snapshot())))
    assert views.dropped(run.simulation)["too-long"] == results(run)["dropped.too-long"] == 2
    assert radio_use(run.simulation).air_time_s == [0, 0]
    (warning,) = texts(run.warnings())
    assert "DATA frames of up to 256 bytes" in warning
    assert warning in results(run)["warnings"]


@pytest.mark.parametrize(
    ("radio", "has_jitter"),
    [
        ({}, False),
        ({"kind": "log-distance", "mac": "simple"}, False),
        ({"kind": "log-distance", "mac": "ieee802.15.4"}, True),
    ],
)
def test_the_simple_mac_has_no_jitter_under_a_protocol_with_its_own_backoff(radio, has_jitter):
    own, other = (Run(load_scenario(pair(name, radio))) for name in ("managed-flooding", "flooding"))
    assert (own.simulation.model.medium().radio.jitter_s > 0) == has_jitter
    assert other.simulation.model.medium().radio.jitter_s > 0


TOWN = {"kind": "geometric", "n": 14, "side_m": 2000, "range_m": 800}
WALKING = {"kind": "waypoint", "width_m": 2000, "height_m": 2000, "speed_m_per_s": 30, "step_s": 1}
CHANGES = [
    {"t": 7, "do": "add-node", "id": "new", "x": 900, "y": 900},
    {"t": 12, "do": "fail-node", "node": "2"},
]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("radio", "more", "reason"),
    [
        ({}, {}, "collision"),
        ({"acks": True, "fading_db": 4, "coherence_s": 0.5}, {"events": CHANGES}, "fading"),
        ({"acks": True, "fading_db": 2}, {"events": CHANGES, "mobility": WALKING}, "collision"),
        ({"field_bytes": 12}, {}, "too-long"),
    ],
    ids=["static", "changing", "mobile", "too long"],
)
def test_both_engines_agree_on_routed_messages_also_after_a_snapshot(radio, more, reason, monkeypatch):
    monkeypatch.setitem(PROTOCOLS, "asking", odd.ASKING)
    settings = {"kind": "lora", "preset": "short-fast", **radio}
    given = document_of("asking", TOWN, [], 20, radio=settings, params={"route_table_s": 8.0}) | more
    given["protocol_defaults"] = "declared"  # the load of these periods causes the losses
    runs = [Run(load_scenario(given), engine=name) for name in ("interpreted", "compiled")]
    for until in (5.3, 10.0):
        for run in runs:
            run.advance(until)
        assert not differences(seen(runs[0]), seen(runs[1]))
    runs += [Run.resume(json.loads(json.dumps(run.snapshot()))) for run in runs]
    for run in runs:
        run.advance(20)
    assert not differences(seen(runs[0]), seen(runs[1]))
    assert [(run.digest, radio_use(run.simulation)) for run in runs[1:]] == [
        (runs[0].digest, radio_use(runs[0].simulation))
    ] * 3
    assert views.dropped(runs[0].simulation)[reason] > 0
    assert sum(runs[0].simulation.sim.st.odd.heard) > 0


def test_the_summary_describes_the_frame_of_managed_flooding_and_says_if_it_is_too_long():
    def summary(**settings):
        return LoRa(kind="lora", **settings).summary()

    assert "56 bytes, with 4 fields, takes 0.68 s" in summary()
    assert "255 bytes, with 4 fields, takes" in summary(payload_bytes=239)
    assert "256 bytes, with 4 fields, is too long" in summary(payload_bytes=240)
