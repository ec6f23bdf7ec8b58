"""Tests whole runs on sleeping radios: their settings, times, battery life, load, snapshots and engines."""

import json
import re
from pathlib import Path
from random import Random

import pytest

from engine.core.errors import ScenarioError
from engine.core.medium.medium import M_SLOT, M_STATE, ON_AIR
from engine.radios.registry import load_radio
from engine.registry import protocols
from engine.run.batch import results
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import attempt, differences, seen
from tests.engine.compiled.test_standard_radio import NODES, command
from tests.engine.support import document_of, long_unless, play, publish, subscribe

ASLEEP = {"kind": "unit-disk", "mac": "low-power-listening"}
TIMES = ("air_time_s", "receiving_s", "listening_s", "sleeping_s")
AWAKE = [
    {"kind": "unit-disk"},
    {"kind": "log-distance"},
    {"kind": "log-distance", "mac": "ieee802.15.4"},
    {"kind": "lora"},
]


def floods(events, duration_s, radio=ASLEEP, **more):
    """Simulate three nodes in a line. Only publishers send, once for each publication."""
    more |= {"radio": radio, "params": {"hop_limit": 0, "slot_s": 0.0001}}
    return play(document_of("managed-flooding", {"kind": "line", "n": 3}, events, duration_s, **more))


@pytest.mark.parametrize("radio", AWAKE)
@pytest.mark.parametrize(
    "setting", [{"wake_interval_s": 0.125}, {"wake_check_s": 0.001}, {"phase_lock": True}]
)
def test_other_macs_refuse_the_settings_of_sleep_and_do_not_write_them(radio, setting):
    (name,) = setting
    with pytest.raises(ScenarioError, match=name):
        load_radio(radio | setting)
    assert name not in load_radio(radio).model_dump()


@pytest.mark.parametrize("kind", ["unit-disk", "log-distance"])
def test_the_mac_has_its_own_defaults_limits_and_hints(kind):
    given = ASLEEP | {"kind": kind}
    radio = load_radio(given)
    assert (radio.backoffs, radio.retries, radio.queue, radio.time_scale, radio.slow_hop_s) == (
        5,
        7,
        16,
        50,
        1.5,
    )
    assert radio.protocol_hints[:3] == (50, 100, type(radio).protocol_hints.values)
    assert load_radio({"kind": kind, "mac": "simple"}).protocol_hints.period_factor == 2
    for document in (given, given | {"backoffs": 7, "retries": 3, "queue": 64}):
        assert load_radio(document).model_dump(exclude_unset=True) == document
        assert load_radio(load_radio(document).model_dump()).model_dump() == load_radio(document).model_dump()
    refused = {"jitter_s": 0.01, "backoff_s": 0.016, "acks": False, "carrier_sense": False, "turnaround_s": 1}
    for name, value in (refused | {"wake_interval_s": 0.51, "wake_check_s": 0.006}).items():
        with pytest.raises(ScenarioError, match=name):
            load_radio(given | {name: value})


def test_a_quiet_hour_costs_no_events_and_only_the_checks():
    run = floods([], 3600, ASLEEP | {"battery_mah": 2500})
    assert run.events == floods([], 1).events
    budget = run_report(run)["radio_budget"]
    assert budget["nodes"]["radio_on_share"] == [0.00672] * 3
    assert budget["nodes"]["battery_days"] == pytest.approx([2500 / (0.00672 * 18.8) / 24] * 3)


def test_the_shares_and_the_battery_life_follow_from_the_trains_after_the_warm_up():
    radio = ASLEEP | {"battery_mah": 1000, "board_ma": 0.1, "field_bytes": 0, "payload_bytes": 33}
    run = floods([publish("0", 5), publish("0", 15)], 20, radio, warmup_s=10)
    sending, idle = 0.129 * 0.8 / 10, 0.00672
    shares = [idle + sending + 3 * 0.00084 / 10, idle + 0.004 / 10, idle]
    budget, row = run_report(run)["radio_budget"], results(run)
    assert budget["nodes"]["radio_on_share"] == pytest.approx(shares)
    assert budget["most_awake"] == {"node": "0", "radio_on_share": pytest.approx(shares[0])}
    assert (row["mean_radio_on_share"], row["most_radio_on_share"]) == pytest.approx(
        (sum(shares) / 3, shares[0])
    )
    mean_ma = 0.1 + 17.4 * sending + 18.8 * (shares[0] - sending)
    assert row["least_battery_days"] == pytest.approx(1000 / mean_ma / 24)


@pytest.mark.parametrize(("later_s", "trains"), [(0.0625, 1.5), (1, 2)])
def test_the_utilisation_of_a_sleeping_node_counts_whole_trains_and_their_overlap_once(later_s, trains):
    """The ends of the line do not hear each other. A train lasts an interval and two copies of 1 ms and a gap."""
    radio = ASLEEP | {"bitrate_bps": 1_000_000, "field_bytes": 0, "payload_bytes": 108}
    run = floods([publish("0", 1), publish("2", 1 + later_s)], 10, radio)
    train_s = 0.125 + 2 * 0.0014
    assert run_report(run)["radio_budget"]["nodes"]["channel_utilisation"] == pytest.approx(
        [train_s / 10, trains * train_s / 10, train_s / 10], rel=0.03
    )


def test_a_radio_that_is_always_on_has_a_share_of_1_and_its_utilisation_counts_damaged_frames():
    radio = {
        "kind": "unit-disk",
        "bitrate_bps": 1000,
        "field_bytes": 0,
        "payload_bytes": 108,
    }  # a frame takes 1 s
    run = floods([publish("0", 1), publish("2", 1.5)], 10, radio)
    report, row = run_report(run), results(run)
    assert row["dropped.collision"] == 2
    assert report["radio_use"]["total"]["sleeping_s"] == 0
    assert report["radio_budget"]["nodes"]["radio_on_share"] == [1, 1, 1]
    assert report["radio_budget"]["nodes"]["channel_utilisation"] == pytest.approx(
        [0.1, 0.15, 0.1], abs=0.001
    )
    assert (row["mean_channel_utilisation"], row["most_channel_utilisation"]) == pytest.approx(
        (0.35 / 3, 0.15), abs=0.001
    )


@pytest.mark.parametrize("fails_s", [0.05, 1.05, 4])
def test_the_four_times_add_up_to_the_time_switched_on_even_if_a_node_fails_during_its_train(fails_s):
    events = [publish("0", 0), publish("1", 9.95), {"t": fails_s, "do": "fail-node", "node": "0"}]
    events += [{"t": 2, "do": "fail-node", "node": "2"}, {"t": 5, "do": "restore-node", "node": "2"}]
    events += [{"t": 6, "do": "add-node", "id": "new", "x": 0, "y": 0, "links": ["1"]}]
    nodes = run_report(floods(events, 10))["radio_use"]["nodes"]
    assert [sum(nodes[name][v] for name in TIMES) for v in range(4)] == pytest.approx([fails_s, 10, 7, 4])
    assert min(min(nodes[name]) for name in TIMES) >= 0
    assert nodes["listening_s"][2] == pytest.approx(7 * 0.00672)


@pytest.mark.parametrize(("each", "is_overloaded"), [(19, False), (20, True)])
def test_a_run_is_overloaded_if_the_trains_around_a_node_exceed_half_of_the_time(each, is_overloaded):
    events = [publish(node, 10 + 0.4 * k) for node in "02" for k in range(each)]
    run = floods(events, 20, ASLEEP | {"field_bytes": 0, "payload_bytes": 33}, warmup_s=10)
    found = [text for text in run_report(run)["warnings"] if "overloaded" in text]
    assert len(found) == is_overloaded
    assert all("node 1 " in text and "0.516" in text and "not validated" in text for text in found)


def test_a_run_that_is_resumed_before_its_first_sample_has_the_same_report():
    run = play(document_of("psvr", {"kind": "line", "n": 3}, [], 1, radio=ASLEEP))
    assert not run.samples
    assert run_report(Run.resume(run.snapshot())) == run_report(run)


@pytest.mark.slow
def test_the_program_of_the_guide_prints_what_the_guide_shows(capsys):
    page = (Path(__file__).parents[3] / "docs" / "sleep.md").read_text("utf-8")
    blocks = dict(re.findall(r"```(\w+)\n(.*?)```", page, re.DOTALL))
    exec(blocks["python"], {})
    assert capsys.readouterr().out == blocks["text"]


def slowed(name, factor):
    """Return the protocol's times multiplied by a factor, within their limits."""
    times = (p for p in protocols()[name].all_params() if p.unit == "s" and isinstance(p.default, float))
    return {p.name: min(p.hi, factor * p.default) for p in times}


@pytest.mark.slow
def test_every_protocol_delivers_on_sleeping_radios_with_longer_periods():
    events, delivered = [subscribe("3", t=1000), *(publish("0", t) for t in (2500, 2600))], {}
    for name in (name for name, spec in protocols().items() if spec.services):
        topology = {"kind": "line", "n": 4}  # without hidden relays, whose broadcasts may collide
        document = document_of(name, topology, events, 2800, radio=ASLEEP, params=slowed(name, 50))
        delivered[name] = results(play(document))["received"]
    assert delivered == dict.fromkeys(delivered, 2)


@pytest.mark.slow
@pytest.mark.parametrize(
    "mobility",
    [
        {"kind": "static"},
        long_unless(
            False, {"kind": "waypoint", "width_m": 70, "height_m": 70, "speed_m_per_s": 0.1, "step_s": 0.5}
        ),
    ],
    ids=["static", "moving"],
)
def test_both_engines_agree_on_commands_and_snapshots_in_the_middle_of_trains(mobility):
    events = [subscribe(str(v)) for v in range(NODES)] + [publish(str(k % NODES), 200 + k) for k in range(40)]
    topology = {"kind": "geometric", "n": NODES, "side_m": 70, "range_m": 35}
    radio = ASLEEP | {
        "kind": "log-distance",
        "wake_interval_s": 0.03,
        "fading_db": 1,
        "coherence_s": 0.02,
        "loss": 0.02,
    }
    more = {"radio": radio, "mobility": mobility, "link_selection": "off", "params": slowed("psvr", 10)}
    scenario = load_scenario(document_of("psvr", topology, events, 300, **more))
    slow, fast = (Run(scenario, engine=x, trace="all") for x in ("interpreted", "compiled"))
    r, resumed = Random(1), []
    slow.advance(200)
    for step in range(18):
        slow.advance(slow.now + 0.2)
        while not any(
            x[M_STATE] == ON_AIR and (x[M_SLOT] < 0) == step % 2 for x in slow.simulation.sim.radio.frames
        ):
            slow.advance(slow.now + 0.005)
            assert slow.now < 300
        given = command(r, step)
        for run in (slow, fast, *resumed):
            run.advance(slow.now)
            attempt(lambda run=run, given=given: run.command(given))
            assert run.digest == slow.digest
            assert run.simulation.sim.meter() == slow.simulation.sim.meter()
        assert not differences(seen(slow), seen(fast))
        resumed = [Run.resume(json.loads(json.dumps(fast.snapshot())))]
    assert any(slow.simulation.checkpoint()["radio"]["locks"])
    assert results(slow)["delivered"] > 0
