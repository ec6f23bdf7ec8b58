"""Tests that a run says which signals and settings it cannot use, and that noise does not change a measured power."""

import json

import pytest

from engine.scenario.ignored import ignored_warnings
from engine.scenario.scenario import load_scenario
from engine.sweeps.document import load_sweep
from spark_batch.executor.play import Player
from tests.engine.radios.test_own_mesh import LINKS, MASTS, SUMMIT, mesh, pair

POWERED = pair({"x": 0, "y": 0, "tx_dbm": 20}, {"x": 500, "y": 0, "tx_dbm": 20}, unit="m") | {"links": []}
LINE = {"kind": "line", "n": 2}
STORM = {"t": 1, "do": "storm", "duration_s": 9, "joins_per_s": 1}
CUSTOM = {"spreading_factor": 10, "bandwidth_hz": 250e3, "coding_rate": 5}
ALL = {"match": "*", "tx_dbm": 20}


def chain(*snr_db):
    nodes = [{"id": str(v)} for v in range(len(snr_db) + 1)]
    links = [[str(v), str(v + 1)] for v in range(len(snr_db))]
    return {"kind": "explicit", "nodes": nodes, "links": links, "snr": [[db, db] for db in snr_db]}


def warned(document):
    return {x.subject: x.text for x in ignored_warnings(load_scenario(document))}


@pytest.mark.parametrize(
    ("mac", "links"),
    [({"mac": "simple"}, [3, 3, 3]), ({"mac": "ieee802.15.4"}, [3, 4, 4])],
    ids=["simple", "standard"],
)
def test_less_noise_removes_no_measured_link(mac, links):
    """The powers are -80, -87, -93 and -104 dBm. The simple MAC has a sensitivity of -95 dBm."""
    documents = (
        mesh(chain(20, 13, 7, -4), kind="log-distance", noise_dbm=dbm, **mac) for dbm in (-100, -105, -110)
    )
    assert [len(load_scenario(x).network().links) for x in documents] == links


def test_measured_links_below_the_sensitivity_are_counted_and_named():
    """Long Fast receives down to -17.5 dB, and Medium Fast down to -12.5 dB."""
    topology = chain(5, -18, -13, -19, -14, -17.5)
    text = warned(mesh(topology))["weak-links"]
    assert text.startswith("2 of 6 measured links are too weak for the preset Long Fast, so")
    assert ": 1–2 at −18 dB, 3–4 at −19 dB. " in text
    text = warned(mesh(topology, preset="medium-fast"))["weak-links"]
    assert text.startswith("5 of 6 measured links are too weak for the preset Medium Fast, so")
    assert ": 1–2 at −18 dB, 2–3 at −13 dB, 3–4 at −19 dB and 2 more. " in text
    text = warned(mesh(chain(20, 4), kind="log-distance", mac="simple"))["weak-links"]
    assert text.startswith("The link 1–2, measured at 4 dB, is too weak for noise of")
    assert "sensitivity of -95.0 dBm" in text
    assert "too weak for spreading factor 7 at" in warned(mesh(topology, spreading_factor=7))["weak-links"]
    assert "measured at −140 dBm," in warned(mesh(pair(rssi=[[-145, -140]])))["weak-links"]
    assert not warned(mesh(pair(snr=[[0, -17]])))


def test_a_direction_below_the_sensitivity_is_named():
    text = warned(mesh(pair(snr=[[0, -19]])))["weak-links"]
    assert text.startswith("One link works in only one direction. Frames are")
    assert "too weak for the preset Long Fast from b to a at −19 dB. If that direction works in" in text
    text = warned(mesh(chain(0, 0, 0) | {"snr": [[-19.5, -12], [-21, None], [3, -18]]}))["weak-links"]
    assert text.startswith("The link 1–2, measured at −21 dB, is too weak")
    assert ". 2 links work in only one direction. " in text
    assert "too weak from 0 to 1 at −19.5 dB, 3 to 2 at −18 dB. If these links work" in text
    quiet = mesh(pair({"tx_dbm": 22}, {"tx_dbm": 2}, snr=[[-10, None]]))
    assert " from b to a (not measured). " in warned(quiet)["weak-links"]


@pytest.mark.parametrize(
    ("document", "subjects"),
    [
        (mesh(POWERED, tx_dbm=2), ["radio-power"]),
        (mesh(POWERED), []),
        (mesh(LINE, preset="short-fast", **CUSTOM), ["preset"]),
        (mesh(LINE, preset="meshcore", preamble_symbols=8, **CUSTOM), ["preset"]),
        *((mesh(LINE, preset=name, **CUSTOM), []) for name in ("long-fast", "medium-slow", "meshcore")),
        (mesh(LINE, preset="short-fast", coding_rate=8), []),
        (mesh(MASTS | {"nodes": [*MASTS["nodes"], {"id": "new", "x": 0, "y": 0}]}, tx_dbm=2), []),
        (mesh(POWERED, [SUMMIT], tx_dbm=2), []),
        (mesh(POWERED, [STORM], tx_dbm=2), []),
        (mesh(POWERED, tx_dbm=2) | {"clients": {"count": 1}}, []),
        (mesh(POWERED, tx_dbm=2, nodes=[ALL | {"match": "c0"}]) | {"clients": {"count": 1}}, ["radio-power"]),
        (mesh(LINE, [STORM], tx_dbm=2, nodes=[ALL]), ["radio-power"]),
        (mesh(LINE, tx_dbm=2, nodes=[ALL | {"match": "0"}]), []),
        (mesh(LINE, tx_dbm=2, nodes=[ALL | {"match": v} for v in "01"]), ["radio-power"]),
        (mesh(POWERED | {"links": [["a", "b"]], "snr": [[5, 5]]}, tx_dbm=2), ["radio-power"]),
        (mesh(POWERED | {"links": [["a", "b"]], "snr": [[5, 5]]}, measured_tx_dbm=2), ["measured-power"]),
        (mesh(POWERED | {"links": [["a", "b"]], "snr": [[5, 5]]}, measured_tx_dbm=22), []),
        (mesh(pair(rssi=[[-90, -90]]), measured_bandwidth_hz=125e3), ["measured-bandwidth"]),
        *((mesh(LINKS, **{name: 3}), ["path-loss"]) for name in ("path_loss_db", "exponent", "shadowing_db")),
        (mesh(LINKS, fading_db=3), []),
        (mesh(LINKS, tx_dbm=2), []),  # only the run refuses this
        *(
            (mesh(LINE, nodes=[{"match": first, name: 5}, {"match": later, name: 6}]), subjects)
            for name in ("tx_dbm", "gain_dbi", "antenna_height_m")
            for first, later, subjects in (("0", "*", ["node-settings"]), ("*", "0", []))
        ),
    ],
)
def test_a_setting_that_no_node_uses_is_named(document, subjects):
    assert [*warned(document)] == subjects


def test_a_stored_sweep_over_the_power_runs_and_its_rows_warn():
    axes = [{"path": "radio.tx_dbm", "values": [22, 2]}]
    sweep = load_sweep({"version": 1, "base": mesh(POWERED), "axes": axes, "repetitions": 1}, checked=True)
    usual, other = map(Player(sweep).row, range(2))
    assert (usual["error"], other["error"]) == (None, None)
    assert "ignored-data" not in (usual["warnings_by_kind"] or "")
    assert (
        'radio.nodes with {"match": "*"' in json.loads(other["warnings_by_kind"])["ignored-data.radio-power"]
    )
