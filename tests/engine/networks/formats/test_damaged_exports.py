"""Tests that a damaged export of a device gives the whole file's settings, or names the line that cannot be read."""

import json

import pytest

from engine.core.errors import ScenarioError
from engine.scenario.read_file import open_file
from tests.engine.networks.formats.test_device_evidence import MESHCORE_APP

WHOLE = """Connected to radio
My info: {"myNodeNum": 1234, "deviceId": "Zq9Z"}
Nodes in mesh: {
  "!1": {"num": 1234, "position": {"latitude": 47.104, "longitude": 9.3}},
  "!2": {"num": 2, "user": {"longName": "\\"lora\\": {}"}, "position": {"latitude": 47.108, "longitude": 9.3}}
}
Preferences: {
  "network": {"wifiPsk": "Zq9Z"},
  "lora": {
    "usePreset": true, "modemPreset": "SHORT_FAST",
    "hopLimit": 5,
    "txPower": 14
  },
  "bluetooth": {"fixedPin": 111111}
}
"""


def read(text):
    return open_file(text.encode(), "info.txt").network


def cut(before):
    return WHOLE[: WHOLE.index(before)]


@pytest.mark.parametrize(
    "text",
    [
        WHOLE,
        cut('  "bluetooth"'),
        WHOLE.replace("111111", "XXXXXX"),
        WHOLE.replace('"Zq9Z"', "hidden"),
        WHOLE.replace('  "bluetooth"', 'WARNING the port was closed\n  "bluetooth"'),
        WHOLE.replace("Preferences: {\n", ""),
    ],
    ids=range(6),
)
def test_damage_outside_the_public_fields_changes_nothing(text):
    device = read(text).topology.device
    assert (device.node, device.radio.preset, device.radio.tx_dbm, device.hop_limit) == (
        "!1",
        "short-fast",
        14,
        5,
    )


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (cut('    "txPower"'), "line 11: the radio's settings .* cut off"),
        (cut('  "lora": {\n'), "line 8: the radio's settings .* cut off"),
        (
            WHOLE.replace('    "txPower"', 'DEBUG Zq9Z\n    "txPower"'),
            "line 12: the radio's settings .* damaged",
        ),
        (WHOLE.replace('"myNodeNum": 1234', '"myNodeNum": Zq9Z'), "line 2: the device's own node"),
        (WHOLE.replace('"myNodeNum": 1234', '"myNodeNum": 12XX'), "line 2: the device's own node"),
        (WHOLE.replace('  "!2"', 'DEBUG Zq9Z\n  "!2"'), "line 5: no complete list"),
    ],
    ids=range(6),
)
def test_damage_in_a_public_field_is_refused_with_its_line_and_without_a_quotation(text, message):
    with pytest.raises(ScenarioError, match=message) as caught:
        read(text)
    assert "Zq9Z" not in str(caught.value)
    assert caught.value.__context__ is None


@pytest.mark.parametrize(
    ("text", "note"),
    [
        (cut("Preferences"), "no settings of the radio"),
        (WHOLE.replace('"hopLimit": 5', '"hopLimit": "Zq9Z"'), "hopLimit was left out"),
        (WHOLE.replace('"txPower": 14', '"txPower": "Zq9Z"'), "txPower was left out"),
        (WHOLE.replace('"myNodeNum": 1234', '"myNodeNum": "Zq9Z"'), "own node is unknown"),
        (json.dumps(MESHCORE_APP | {"radio_settings": {"tx_power": "Zq9Z"}}), "tx_power was left out"),
    ],
    ids=range(5),
)
def test_a_setting_that_the_file_does_not_give_is_named(text, note):
    assert note in str(read(text).notes)
    assert "Zq9Z" not in repr(read(text))
    assert note not in str(read(WHOLE).notes)


@pytest.mark.parametrize(("after", "line"), [('"longitude": 9.3}}', 4), ('"hopLimit": 5', 11)])
def test_a_brace_too_many_does_not_drop_the_remaining_nodes_or_settings(after, line):
    with pytest.raises(ScenarioError, match=f"line {line}: .* this line is damaged"):
        read(WHOLE.replace(after, after + "}", 1))


def test_the_error_for_a_truncated_list_says_what_it_found():
    with pytest.raises(ScenarioError) as caught:
        read(cut('  "!2"'))
    assert caught.value.value == "the end of the file"
