"""Tests managed flooding against the firmware's rules, and its use as the first built-in class."""

import math
import random
from dataclasses import replace

import pytest

import ringcast
from backend.live.autosave import changed_program
from backend.live.timeline.session_start import Start
from engine import ENGINE_VERSION, plugin_transfer, registry
from engine.check.failure import Kind
from engine.check.report import check, finished
from engine.check.search import Checker
from engine.check.task import Task
from engine.core.declare import Count
from engine.core.errors import ScenarioError
from engine.core.trace import SEND
from engine.plugins import load
from engine.plugins.starting_point import copy_of
from engine.protocols.managed_flooding import HISTORY
from engine.run import sharing
from engine.run.measure.delivery_states import is_travelling
from engine.run.run import Run
from engine.run.why.answer import why
from engine.sweeps.document import load_sweep
from tests.engine.support import document_of, play, publish, reached, subscribe

NAME = "managed-flooding"
pytestmark = pytest.mark.usefixtures("own_registry")
LINE = {"kind": "line", "n": 10}
ALONG_LINE = [*(subscribe(str(v)) for v in range(1, 10)), publish("0", 1)]


def nodes_of(run):
    return run.simulation.sim.st.own.node


def on_lora(places, events, duration, name=NAME, preset="long-fast", **params):
    """Return a scenario with nodes along a straight line, at these distances in metres."""
    nodes = [{"id": node, "x": x, "y": 0} for node, x in places.items()]
    radio = {"kind": "lora", "preset": preset, "shadowing_db": 0}
    topology = {"kind": "explicit", "nodes": nodes, "unit": "m"}
    return document_of(name, topology, events, duration, radio=radio, params=params)


def distance_m(snr_db):
    """Return the distance at which a frame of 22 dBm has this SNR in a band of 250 kHz."""
    noise_dbm = -174 + 10 * math.log10(250e3) + 6
    return 10 ** ((22 - 13.15 - noise_dbm - snr_db) / 44.9)


def firmware_window(snr_db):
    """Return the exponent as the firmware computes it: a linear map of whole numbers from −20…10 dB to 3…8."""
    return (math.trunc(min(max(snr_db, -20), 10)) - -20) * (8 - 3) // (10 - -20) + 3


def test_the_possible_waits_follow_the_firmware_at_every_snr():
    client, router, *_ = nodes_of(play(document_of(NAME, LINE, [], 1, params={"routers": ["1"]})))
    for snr_db in (quarter / 4 for quarter in range(-120, 121)):
        w = firmware_window(snr_db)
        assert list(router.slots(snr_db)) == list(range(2 * w))
        assert list(client.slots(snr_db)) == [2 * 8 + r for r in range(1 << w)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("snr_db", "preset", "params", "air_s", "slot_s", "slots"),
    [
        (-15.5, "long-fast", {}, 0.681984, 0.028, range(16, 24)),  # 448 to 644 ms
        (-14.5, "long-fast", {}, 0.681984, 0.028, range(16, 32)),
        (-15.5, "long-fast", {"slot_s": 0.1}, 0.681984, 0.1, range(16, 24)),
        (12, "long-fast", {"routers": "r*"}, 0.681984, 0.028, range(16)),
        (-5, "short-fast", {"routers": "r*"}, 0.057984, 0.008, range(10)),
    ],
)
def test_on_lora_frames_wait_exactly_the_firmwares_slots(snr_db, preset, params, air_s, slot_s, slots):
    events = [publish("a", 1 + 10 * k) for k in range(120)]
    run = play(on_lora({"a": 0, "relay": distance_m(snr_db)}, events, 1200, preset=preset, **params))
    first = {round((p.sends[0][0] - p.t) / slot_s, 5) for p in run.publications}
    repeated = {round((p.sends[1][0] - p.sends[0][0] - air_s) / slot_s, 5) for p in run.publications}
    assert (first, repeated) == (set(range(8)), set(slots))


def test_a_node_waits_while_the_channel_is_busy():
    events = [subscribe("a"), subscribe("b"), publish("a", 1), publish("b", 1.3)]
    run = play(on_lora({"a": 0, "b": 500}, events, 5, hop_limit=0))
    first, second = (p.sends[0][0] for p in run.publications)
    assert 0 <= second - (first + 0.681984) <= 7 * 0.028 + 1e-9
    assert reached(run) == [["b"], ["a"]]


@pytest.mark.parametrize("hop_limit", range(8))
def test_a_publication_crosses_one_link_more_than_the_hop_limit(hop_limit):
    run = play(document_of(NAME, LINE, ALONG_LINE, 10, params={"hop_limit": hop_limit}))
    assert reached(run) == [[str(v) for v in range(1, hop_limit + 2)]]


def test_a_hop_limit_above_seven_is_refused():
    with pytest.raises(ScenarioError, match="from 0 to 7"):
        play(document_of(NAME, LINE, [], 1, params={"hop_limit": 8}))


@pytest.mark.slow
def test_in_random_networks_each_node_repeats_or_stays_silent_as_its_role_says():
    silent = routers_with_duplicates = 0
    for seed in range(30):
        dice = random.Random(seed)
        routers, mute = set(dice.sample(range(16), 4)), set(dice.sample(range(1, 16), 3))
        params = {"routers": [*map(str, routers)], "mute": [*map(str, mute)], "slot_s": 0.0137}
        topology = {"kind": "geometric", "n": 16, "mean_degree": 6}
        run = play(document_of(NAME, topology, [publish("0", 1)], 60, params=params, seed=seed), trace="all")
        sends, peers = [record for record in run.drain() if record[0] == SEND], run.network.peers()
        sent = {v: (t, m.arguments(str)["hops_left"]) for _, t, _, _, v, _, _, m in sends}
        assert len(sent) == len(sends)
        for v in range(1, 16):
            copies = [(t + 0.01, hops) for w, (t, hops) in sent.items() if w in peers[v]]
            if not copies or copies[0][1] == 0 or v in mute:
                assert v not in sent
            elif v in sent:
                heard = [t for t, _ in copies if t <= sent[v][0]]
                assert sent[v][1] == copies[0][1] - 1
                # Each reception restarts the wait. Without an SNR, the exponent is 6.
                slots = range(12) if v in routers else range(16, 80)
                assert round((sent[v][0] - heard[-1]) / 0.0137, 5) in slots
                assert len(heard) == 1 or v in routers
                routers_with_duplicates += len(heard) > 1
            else:
                assert v not in routers
                assert copies[1][0] <= copies[0][0] + 79 * 0.0137
                silent += 1
    assert min(silent, routers_with_duplicates) > 5


def test_a_node_remembers_only_the_latest_publications():
    events = [subscribe("1"), *(publish("0", 1 + k) for k in range(HISTORY + 10))]
    run = play(document_of(NAME, {"kind": "line", "n": 2}, events, HISTORY + 20))
    assert reached(run) == [["1"]] * (HISTORY + 10)
    assert [(x.seen, x.queue) for x in nodes_of(run)] == [(list(range(11, HISTORY + 11)), {})] * 2


def edited_copy():
    file, text = copy_of(registry.BUILT_IN[NAME])
    text = text.replace("HISTORY = 240", "HISTORY = 100")
    (spec,) = registry.add(load.load_answer(file, text, registry.BUILT_IN.values()))
    return spec.name


WITH_COPY = pytest.mark.parametrize("is_copy", [False, pytest.param(True, marks=pytest.mark.slow)])


@WITH_COPY
def test_why_names_a_frame_that_is_too_long(is_copy):
    events = [subscribe("b"), publish("a", 1)]
    document = on_lora({"a": 0, "b": 100}, events, 99, edited_copy() if is_copy else NAME)
    document["radio"]["payload_bytes"] = 250
    answer = why(lambda t: play(document, t), play(document, 5).publications[0], 5.0, subscriber=1)
    assert answer.cause.plain["confirmed"]
    assert "too long for a frame" in answer.cause.plain["sentence"]
    assert "too long for a frame" in str(answer.reasons)


@WITH_COPY
def test_a_publication_travels_exactly_while_a_node_has_it_in_its_queue_or_on_the_air(is_copy):
    name = edited_copy() if is_copy else NAME
    events = [subscribe("far"), publish("a", 1), publish("a", 1)]
    run = play(on_lora({"a": 0, "b": 100, "far": 9000}, events, 99, name, slot_s=0.1), 1)
    while run.counts["DATA"] < 4:
        assert is_travelling(run, run.publications[1])
        run.advance(run.now + 0.25)
    run.advance(run.now + 0.7)
    assert not any(is_travelling(run, p) for p in run.publications)


def test_its_metrics_are_declared_for_bytecode_without_columns():
    declared = sorted(ringcast.ManagedFlooding.metrics)
    assert registry.protocol(NAME).own_names(Count) == declared == ["over_duty_cycle", "withdrawn"]


def test_a_snapshot_keeps_the_waiting_frames():
    document = on_lora({"a": 0, "b": 900, "c": 1800}, [publish("a", 1), publish("a", 1)], 20)
    paused = play(document, 2)
    assert nodes_of(paused)[1].queue
    resumed = Run(paused.scenario, saved=paused.snapshot())
    resumed.advance(20)
    assert resumed.digest == play(document).digest


SUBCLASS = """
from ringcast import ManagedFlooding

class Eager(ManagedFlooding):
    def slots(self, snr_db):
        return range(1, 2)
"""


@pytest.mark.slow
def test_a_subclass_in_a_file_changes_one_rule_and_leaves_the_original_unchanged(tmp_path):
    places, events = {"a": 0, "b": 900}, [publish("a", 1)]
    before = play(on_lora(places, events, 9)).digest
    (tmp_path / "eager.py").write_text(SUBCLASS)
    (spec,) = ringcast.register(tmp_path / "eager.py")
    packed = plugin_transfer.packed(spec, "numba.cloudpickle")
    registry.remove("eager")
    plugin_transfer.unpack(packed)
    (first, *_), (second, *_) = play(on_lora(places, events, 9, "eager")).publications[0].sends
    assert second - first == pytest.approx(0.681984 + 0.028)
    assert play(on_lora(places, events, 9)).digest == before


@pytest.mark.slow
def test_the_class_in_place_of_its_name_runs_the_built_in_protocol():
    results = [
        ringcast.run(topology=LINE, protocol=x, events=ALONG_LINE, duration_s=9).report
        for x in (NAME, ringcast.ManagedFlooding)
    ]
    assert results[0] == results[1]
    assert registry.is_built_in(registry.protocol(NAME))


OWN = """
from ringcast import Protocol

class ManagedFlooding(Protocol):
    def publish(self, p):
        self.count("own")
"""


def test_a_plug_in_of_the_same_name_replaces_it_and_stored_data_tells_them_apart():
    document = document_of(NAME, LINE, ALONG_LINE, 9)
    (spec,) = registry.add(load.from_source("mine.py", OWN, registry.BUILT_IN.values()))
    run, sweep = play(document), load_sweep({"version": 1, "base": document, "axes": [], "repetitions": 1})
    assert (run.protocol, reached(run)) == (spec, [[]])
    link = sharing.shared(run.scenario)
    sharing.require_plugins(link)
    sweep.check_plugins()
    registry.remove(NAME)
    with pytest.raises(ScenarioError, match="needs the plug-in"):
        sharing.require_plugins(link)
    with pytest.raises(ScenarioError, match="is not loaded"):
        sweep.check_plugins()
    with pytest.raises(ScenarioError, match=f"used a plug-in named {NAME}"):
        changed_program.note(Start(), "2.3.0", play(document), replayed=True)
    assert changed_program.note(Start(), ENGINE_VERSION, play(document), replayed=True) is None


@pytest.mark.slow
def test_the_checker_passes_it_without_claiming_any_delivery():
    report = finished(check(NAME, replace(Task(), cases=3)))
    assert (report.outcome, {x.state for x in report.promises}) == ("passed", {"not promised"})
    assert "promises no delivery" in report.sentence


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "kind"),
    [("self.deliver(p); self.deliver(p)", Kind.TWICE), ("self.deliver(1 / 0)", Kind.RAISES)],
)
def test_the_checker_finds_faults_in_a_copy_although_it_promises_no_delivery(wrong, kind):
    file, text = copy_of(registry.BUILT_IN[NAME])
    text = text.replace("self.deliver(p)", wrong)
    (spec,) = registry.add(load.load_answer(file, text, registry.BUILT_IN.values()))
    assert Checker(spec.name).search(range(3)).failure.kind is kind
