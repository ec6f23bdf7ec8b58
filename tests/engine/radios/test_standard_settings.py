"""Tests the settings of the log-distance radio under IEEE 802.15.4, and the range that its summary states."""

import math
import re

import pytest

from engine.core.errors import ScenarioError
from engine.radios import ieee802154
from engine.radios.log_distance import LogDistance
from engine.radios.registry import load_radio
from engine.scenario.scenario import as_document, in_full, load_scenario
from engine.scenario.share_link import Shared, decode, encode
from engine.sweeps.document import load_sweep

STANDARD = {"kind": "log-distance", "mac": "ieee802.15.4"}


def scenario(radio):
    topology = {"kind": "geometric", "n": 5, "side_m": 50, "range_m": 80}
    return load_scenario(
        {
            "version": 1,
            "duration_s": 1,
            "topology": topology,
            "protocol": {"name": "flooding"},
            "radio": radio,
        }
    )


@pytest.mark.parametrize("ratio", [0.01, 0.3, 0.5, 1.0, 2.0, 10.0])
def test_the_bit_error_rate_follows_the_formula_of_ieee_802_15_4(ratio):
    terms = ((-1) ** k * math.comb(16, k) * math.exp(20 * ratio * (1 / k - 1)) for k in range(2, 17))
    assert ieee802154.bit_error_rate(ratio) == pytest.approx(8 / 15 / 16 * math.fsum(terms), rel=1e-9, abs=0)


@pytest.mark.parametrize("overhead", [17, 31])
def test_an_ack_takes_352_microseconds_whatever_the_header(overhead):
    medium = load_radio(STANDARD | {"overhead_bytes": overhead}).medium(1, [[]], [(0, 0, 0)])
    assert medium.radio.ack_s == pytest.approx(352e-6)
    assert (medium.mac.standard, medium.mac.backoffs, medium.mac.retries) == (1, 4, 3)


def test_the_worst_case_hop_time_includes_five_backoffs_for_each_fragment():
    waiting_s = (7 + 15 + 31 + 31 + 31) * 320e-6 + 5 * 128e-6 + 192e-6 + 640e-6
    assert load_radio(STANDARD).slow_hop_s == pytest.approx(waiting_s + 37 * 32e-6)
    assert load_radio(STANDARD | {"payload_bytes": 300}).slow_hop_s == pytest.approx(
        3 * waiting_s + 366 * 32e-6
    )


@pytest.mark.parametrize(
    ("name", "value", "allowed"),
    [
        ("jitter_s", 0.01, "leave it out"),
        ("backoff_s", 0.016, "leave it out"),
        ("turnaround_s", 0, "leave it out"),
        ("bitrate_bps", 1e6, "250000: "),
        ("bandwidth_hz", 194_000, "leave it out"),
        ("carrier_sense", False, "true: "),
        ("ack_bytes", 11, "5: "),
        ("backoffs", 7, "from 0 to 5"),
        ("retries", 8, "from 0 to 7"),
        ("overhead_bytes", 200, "from 15 to 64"),
        ("mac", "wifi", "ieee802.15.4"),
    ],
)
def test_a_setting_that_ieee_802_15_4_forbids_is_refused_with_its_name(name, value, allowed):
    with pytest.raises(ScenarioError) as refusal:
        scenario(STANDARD | {name: value})
    assert refusal.value.path == f"radio.{name}"
    assert allowed in refusal.value.allowed


@pytest.mark.parametrize("given", [{}, {"sensitivity_dbm": -95}, {"backoffs": 2, "noise_dbm": -92}])
def test_saved_scenarios_and_share_links_keep_the_ieee_802_15_4_settings(given):
    original = scenario(STANDARD | given)
    assert as_document(original)["radio"] == STANDARD | given
    assert load_scenario(as_document(original)) == original
    assert decode(encode(Shared(original, "1"))).scenario == original


def test_the_fixed_values_of_ieee_802_15_4_may_be_given_explicitly():
    assert scenario(STANDARD | {"ack_bytes": 5, "backoffs": 4, "bitrate_bps": 250_000}) == scenario(STANDARD)


def test_the_default_mac_is_ieee_802_15_4_and_is_not_written_into_a_saved_scenario():
    default = scenario({"kind": "log-distance"})
    assert as_document(default)["radio"] == {"kind": "log-distance"}
    assert in_full(default) == in_full(scenario(STANDARD))


@pytest.mark.parametrize("preset", LogDistance.presets, ids=lambda preset: preset.title)
def test_the_range_in_a_radio_presets_description_equals_the_computed_range(preset):
    summary = load_radio({"kind": "log-distance", **preset.settings}).summary()
    assert re.search(r" [\d.]+ m\b", preset.summary)[0] in summary
    assert ("802.15.4" in preset.title + preset.summary) == ("mac" not in preset.settings)


@pytest.mark.parametrize("given", [{"tx_dbm": -80}, {"loss": 0.6}, {"loss": 1}])
def test_the_radio_summary_gives_no_range_if_most_frames_are_lost_at_every_distance(given):
    assert "fewer than half" in load_radio(STANDARD | given).summary()


def test_a_sweep_over_mac_protocols_keeps_a_radio_setting_that_is_the_default_for_only_one_of_them():
    radio = {"kind": "log-distance", "sensitivity_dbm": -95}
    base = as_document(scenario(STANDARD)) | {"radio": radio}
    axes = [{"path": "radio.mac", "values": ["simple", "ieee802.15.4"]}]
    assert load_sweep({"version": 1, "base": base, "axes": axes}).plain["base"]["radio"] == radio
