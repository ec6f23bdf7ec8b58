"""Tests the comparison of a run with the links that a node list's device has measured, and with its settings.

Without shadowing, Long Fast reaches 1.3 km between antennas that are 1 m high. The expected links follow from that range.
"""

import json
import re

import pytest

from engine.core.warning_kinds import WarningKind as Kind
from engine.run.report import run_report
from ringcast.cli import main
from tests.engine.support import document_of, play

KILOMETRES = {"near": 1, "home": 0, "west": -1, "unheard": 0.5, "far": 2}
LORA = {"kind": "lora", "shadowing_db": 0}
HEARD = {"node": "home", "heard": {"near": 5, "west": None, "far": -3}}


def scenario(device, radio=(), protocol="managed-flooding", events=(), **more):
    nodes = [{"id": node, "x": 1000 * km, "y": 0} for node, km in KILOMETRES.items()]
    topology = {"kind": "explicit", "unit": "m", "nodes": nodes, "links": [], "device": device}
    return document_of(protocol, topology, list(events), 1, radio=LORA | dict(radio), **more)


def warned(document, kind):
    return [warning for warning in play(document).warnings() if warning.kind is kind]


def counted(document):
    links = run_report(play(document)).get("direct_links")
    return links and (links["found"], links["measured"], links["others"], links["missing"])


def off(node, t=0):
    return {"t": t, "do": "fail-node", "node": node}


def test_the_report_counts_the_measured_and_the_other_links():
    assert run_report(play(scenario(HEARD)))["direct_links"] == {
        "node": "home",
        "measured": 3,
        "found": 2,
        "others": 1,
        "missing": ["far"],
        "lacks_many": False,
        "longest_m": 2000,
        "checks_height": False,
        "note": "The simulation has 2 of 3 measured direct links to home, and adds 1 other neighbour there. "
        "The longest measured link is 2.0 km long. "
        "This count cannot check the height of all antennas, because 1 m is enough for 2 of the links.",
    }


@pytest.mark.parametrize("height_m", [1, 10, 200])
@pytest.mark.parametrize(
    ("heard", "known", "checks"),
    [
        (["unheard"], [], False),
        (["near", "far"], [], True),
        (["near", "far"], [{"match": "home", "antenna_height_m": 30}], False),
    ],
)
def test_links_that_exist_at_any_common_height_check_nothing(height_m, heard, known, checks):
    radio = {"shadowing_db": 20, "nodes": [{"match": "*", "antenna_height_m": height_m}, *known]}
    links = run_report(play(scenario({"node": "home", "heard": dict.fromkeys(heard)}, radio)))["direct_links"]
    assert links["checks_height"] == checks
    assert ("cannot check" in links["note"]) != checks
    assert links["longest_m"] == 1000 * KILOMETRES[heard[-1]]


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"match": "*", "antenna_height_m": 10}, (3, 3, 1, [])),
        ({"match": "far", "tx_dbm": 36}, (3, 3, 1, [])),
        # The device has heard these nodes, so its own power does not matter.
        ({"match": "home", "tx_dbm": 36}, (2, 3, 1, ["far"])),
        ({"match": "home", "tx_dbm": -20}, (2, 3, 1, ["far"])),
        # The network lists "near" before "home", and "west" after it.
        ({"match": "near", "tx_dbm": 0}, (1, 3, 1, ["near", "far"])),
        ({"match": "west", "tx_dbm": 0}, (1, 3, 1, ["west", "far"])),
    ],
)
def test_only_the_direction_towards_the_device_counts(values, expected):
    document = scenario(HEARD, {"nodes": [values]})
    assert counted(document) == expected
    assert len(warned(document, Kind.MISSING_LINKS)) == (expected[0] == 1)


@pytest.mark.parametrize(
    ("events", "expected"),
    [
        ([off("unheard")], (2, 3, 0, ["far"])),
        ([{"t": 0, "do": "fail-node", "nodes": ["far", "near"]}], (1, 1, 1, [])),
        ([{"t": 0, "do": "fail-node", "nodes": "un*"}], (2, 3, 0, ["far"])),
        ([{"t": 0, "do": "fail-node", "nodes": ["role:router", "n*"]}], (1, 1, 1, [])),
        ([{"t": 0, "do": "fail-node", "nodes": {"share": 1}}], None),
        ([off("home")], None),
        ([off("near", 0.5)], (2, 3, 1, ["far"])),
        ([off("near"), off("near") | {"do": "restore-node"}], (2, 3, 1, ["far"])),
    ],
)
def test_nodes_that_are_off_at_the_start_do_not_count(events, expected):
    assert (
        counted(scenario(HEARD, {"nodes": [{"match": "far", "role": "router"}]}, events=events)) == expected
    )


def test_nodes_that_the_network_lacks_do_not_count():
    assert counted(scenario({"node": "home", "heard": {"near": 1, "gone": 1}})) == (1, 1, 2, [])
    assert counted(scenario({"node": "gone", "heard": {"near": 1}})) is None
    assert counted(scenario({"node": "home"})) is None


def test_another_radio_is_not_compared_with_the_device():
    device = HEARD | {"radio": {"preset": "medium-fast", "tx_dbm": 19}, "hop_limit": 5}
    document = scenario(device, {"kind": "log-distance"})
    assert counted(document) is None
    assert warned(document, Kind.DEVICE_SETTINGS) + warned(document, Kind.MISSING_LINKS) == []


def test_the_device_changes_no_digest_if_its_settings_are_written():
    events = [{"t": 0, "do": "publish", "node": "home", "channel": "c"}]
    device = HEARD | {"radio": {"preset": "short-fast", "tx_dbm": 3}, "hop_limit": 0}
    more = {"radio": {"preset": "long-fast", "tx_dbm": 22}, "params": {"hop_limit": 3}, "events": events}
    assert play(scenario(device, **more)).digest == play(scenario(None, **more)).digest


MESHCORE = {"preset": "meshcore", "spreading_factor": 11, "bandwidth_hz": 250_000, "coding_rate": 5}


@pytest.mark.parametrize(
    ("settings", "radio", "advised"),
    [
        ({"preset": "medium-fast", "tx_dbm": 19}, {}, set()),
        (
            {"preset": "medium-fast", "tx_dbm": 19},
            {"preset": "long-fast", "tx_dbm": 22},
            {"preset", "tx_dbm"},
        ),
        ({"preset": "long-fast", "coding_rate": 8}, {"preset": "long-fast"}, {"preset"}),
        ({"preset": "medium-fast"}, {"spreading_factor": 12}, {"spreading_factor"}),
        (MESHCORE, {}, set()),
        (
            {"spreading_factor": 9, "bandwidth_hz": 250_000, "coding_rate": 5},
            {"preset": "medium-fast"},
            set(),
        ),
        ({"tx_dbm": 22}, {"preset": "short-fast"}, set()),
    ],
)
def test_leaving_out_the_settings_in_the_warnings_silences_them(settings, radio, advised):
    device = {"radio": settings}
    text = ", ".join(x.text for x in warned(scenario(device, radio), Kind.DEVICE_SETTINGS))
    assert set(re.findall(r"radio\.(\w+)", text)) == advised
    remaining = {name: x for name, x in radio.items() if name not in advised}
    assert warned(scenario(device, remaining), Kind.DEVICE_SETTINGS) == []


def test_the_power_of_the_device_is_compared_with_that_of_its_own_node():
    device, loud = {"node": "home", "radio": {"tx_dbm": 19}}, {"match": "*", "tx_dbm": 27}
    (warning,) = warned(scenario(device, {"tx_dbm": 19, "nodes": [loud]}), Kind.DEVICE_SETTINGS)
    assert warning.text.endswith("uses 27 dBm. To match the device, set tx_dbm = 19 for home in radio.nodes")
    assert not warned(
        scenario(device, {"nodes": [loud, {"match": "home", "tx_dbm": 19}]}), Kind.DEVICE_SETTINGS
    )


def test_each_setting_has_its_own_name_so_that_a_sweep_over_the_preset_hides_no_other_setting():
    device = {"radio": {"preset": "medium-fast", "tx_dbm": 19}, "hop_limit": 0}
    document = scenario(device, {"preset": "long-fast", "tx_dbm": 22}, params={"hop_limit": 3})
    assert [warning.name for warning in warned(document, Kind.DEVICE_SETTINGS)] == [
        "device-settings.preset",
        "device-settings.power",
        "device-settings.hop-limit",
    ]


def test_the_hop_limit_of_psvr_is_not_the_hop_limit_of_the_device():
    assert warned(scenario({"hop_limit": 5}, protocol="psvr"), Kind.DEVICE_SETTINGS) == []


def test_the_command_line_prints_the_count_and_warns_only_of_written_values(tmp_path, capsys):
    file = tmp_path / "mesh.json"
    file.write_text(json.dumps(scenario(HEARD | {"radio": {"tx_dbm": 21}, "hop_limit": 5})))

    def printed(*options):
        assert main(["run", str(file), "--engine", "interpreted", *options]) == 0
        return capsys.readouterr().err

    plain = printed()
    assert "note: The simulation has 2 of 3 measured direct links to home" in plain
    assert "warning" not in plain
    protocol = {"name": "managed-flooding", "params": {"hop_limit": 3}}
    changed = printed("--radio", json.dumps(LORA | {"tx_dbm": 22}), "--protocol", json.dumps(protocol))
    assert "leave out radio.tx_dbm" in changed
    assert "has 3. To match the device, leave out protocol.params.hop_limit" in changed
