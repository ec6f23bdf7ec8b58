"""Tests that calls whose signals or node values cannot be used are refused, and that their stored runs still replay."""

import json
import warnings

import pytest

import ringcast
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.earlier.signals import with_usable_network
from engine.scenario.earlier.stored_runs import as_simulated_by
from engine.scenario.scenario import load_scenario
from ringcast._graphs import as_topology
from ringcast._labels import Labels
from tests.released.calls_with_signals import CALLS, TRAFFIC, call, graph
from tests.released.support import HERE, frozen

THEN = json.loads((HERE / "2.4.0/calls-with-signals.json").read_text("utf-8"))
PATHS = {
    "clients": "clients",
    "add-node": "events[2].do",
    "joins of a storm": "events[2].joins_per_s",
    "mobility with signals": "mobility.kind",
    "mobility with a power": "mobility.kind",
    "mobility with all values": "mobility.kind",
    "another power": "radio.measured_tx_dbm",
    "another bandwidth": "radio.measured_bandwidth_hz",
    "unusable snr": "topology.unusable.snr",
    "unusable rssi": "topology.unusable.rssi",
    "unusable power": "topology.unusable.tx_dbm",
    "unusable gain": "topology.unusable.gain_dbi",
    "unusable height": "topology.unusable.antenna_height_m",
    "table": "topology.unusable.tx_dbm",
}
CORRECTED = {"joins of a storm": "214494e0483ed44d"}
"""A node joins during a frame, which earlier versions let it receive."""
SIGNALS = frozen("2.7.0", "scenarios/default-signals-power.json")
SLOW = {"kind": "lora", "preset": "long-slow"}


@pytest.mark.parametrize("name", [*CALLS, "table"])
def test_a_call_is_refused_with_the_field_that_settles_it(name):
    with warnings.catch_warnings(action="ignore"), pytest.raises(ringcast.ScenarioError) as caught:
        call(name)
    assert caught.value.path == PATHS[name]


@pytest.mark.parametrize("name", [name for name in CALLS if name != "another power"])
def test_a_stored_run_keeps_its_digest(name):
    radio, of_edges, of_node, more = CALLS[name]
    stored = {
        "version": 1,
        "topology": as_topology(graph(radio["kind"], of_edges, of_node), Labels(), "topology"),
        "radio": radio,
        "protocol": {"name": "flooding"},
        "events": TRAFFIC,
        "duration_s": 5,
    } | more
    run = Run(load_scenario(as_simulated_by("2.7.0", stored)), engine="interpreted")
    run.advance(5)
    assert run.digest == CORRECTED.get(name, THEN[name]["digest"])


def test_stored_signals_count_as_measured_at_the_default_power():
    """At 14 instead of 22 dBm, the links have -16 - 8 = -24 dB, and Long Fast needs -17.5 dB."""
    scenario = load_scenario(as_simulated_by("2.7.0", SIGNALS))
    assert (scenario.radio.measured_tx_dbm, scenario.network().links) == (22, ())
    with pytest.raises(ScenarioError, match="measured_tx_dbm"):
        load_scenario(as_simulated_by("3.0.0", SIGNALS)).network()


def test_signals_go_if_the_main_run_of_a_comparison_ignored_them():
    alone = SIGNALS | {"radio": SLOW}
    compare = {"compare": [{"radio": {"kind": "lora"}}]}
    assert "snr" in alone["topology"].keys() - with_usable_network(alone)["topology"].keys()
    assert with_usable_network(alone | compare) == with_usable_network(alone) | compare


def test_signals_stay_if_the_main_run_used_them_or_has_no_use_for_them():
    stored = SIGNALS | {
        "radio": {"kind": "lora"},
        "compare": [{"radio": SLOW}, {"protocol": {"name": "psvr"}}],
    }
    measured = {"radio": SLOW | {"measured_bandwidth_hz": 250_000}}
    assert with_usable_network(stored) == stored | {"compare": [measured, stored["compare"][1]]}
    join = {"t": 1, "do": "add-node", "id": "new", "x": 0, "y": 9}
    stored = SIGNALS | {
        "radio": {"kind": "ideal"},
        "compare": [{"radio": {"kind": "lora"}}],
        "events": [join],
    }
    assert with_usable_network(stored) == stored


def test_a_stored_layout_stays_in_metres():
    nodes = [{"id": id, "x": x, "y": 0} for id, x in zip("abc", (-1, 0, 1), strict=True)]
    stored = SIGNALS | {"topology": {"kind": "explicit", "unit": "m", "nodes": nodes, "links": [["a", "b"]]}}
    assert load_scenario(as_simulated_by("2.7.0", stored)).network().links == ((0, 1), (0, 2), (1, 2))


@pytest.mark.parametrize(
    "change",
    [
        {"radio": {"kind": "pigeon"}},
        {"topology": {"kind": "explicit"}},
        {"events": 1},
        {"compare": 1, "mobility": 1},
    ],
)
def test_an_invalid_row_is_left_to_its_loader(change):
    assert with_usable_network(SIGNALS | change) == SIGNALS | change
