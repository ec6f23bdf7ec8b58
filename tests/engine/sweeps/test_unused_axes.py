"""Tests that a sweep refuses an axis that its scenario ignores, and that the runs of such an axis are indeed equal."""

import pytest

from engine.core.errors import ScenarioError
from engine.run.batch import play_one
from engine.sweeps import load_sweep
from engine.sweeps.unused_axes import unused_in

BASE = {
    "version": 1,
    "topology": {"kind": "line", "n": 3},
    "protocol": {"name": "shen"},
    "workload": {"publishers": 2, "subscribers": 2, "start_s": 4, "rate_per_s": 5},
    "duration_s": 5,
}
PLACES = {"A": (0, 0), "B": (20.5, 0), "C": (41, 3.5), "D": (20, 25), "E": (60.25, 10), "F": (80, 12)}
NODES = [{"id": id, "x": x, "y": y} for id, (x, y) in PLACES.items()]
PLACED = {"kind": "explicit", "nodes": NODES, "range_m": 31}
MEASURED = {"kind": "explicit", "nodes": NODES[:2], "links": [["A", "B"]], "rssi": [[-80, -80]]}
RANDOM = {"kind": "geometric", "n": 4, "mean_degree": 2.5}
IEEE = {"kind": "log-distance"}
MODULATED = {"kind": "lora", "spreading_factor": 7, "bandwidth_hz": 500e3, "coding_rate": 5}
CASES = [
    ("topology.range_m", [16, 120], {"topology": PLACED, "radio": IEEE}, "derives the links"),
    ("topology.side_m", [100, 900], {"topology": RANDOM}, "the mean degree decides"),
    ("topology.mean_degree", [2.5, 3], {"topology": RANDOM | {"side_m": 50}, "radio": IEEE}, "area is given"),
    ("topology.link_m", [10, 900], {}, "whatever their length"),
    ("radio.worst_delay_s", [0.1, 2], {}, "the same delay"),
    ("radio.retries", [0, 7], {"radio": {"kind": "unit-disk", "acks": False, "loss": 0.2}}, "no ACKs"),
    ("radio.coherence_s", [0.1, 9], {"radio": IEEE}, "no fading"),
    ("radio.measured_tx_dbm", [-9, 9], {"radio": IEEE}, "no measured signals"),
    (
        "radio.tx_dbm",
        [-9, 9],
        {"radio": IEEE | {"nodes": [{"match": "*", "tx_dbm": 3}]}, "topology": PLACED},
        "own power",
    ),
    ("radio.exponent", [2, 5], {"topology": MEASURED, "radio": IEEE | {"measured_tx_dbm": 0}}, "path loss"),
    (
        "radio.preset",
        ["long-fast", "short-fast"],
        {"radio": MODULATED, "duration_s": 60},
        "replace its values",
    ),
    ("workload.zipf", [0, 3], {}, "only one channel"),
    (
        "events.0.repair_s",
        [1, 9],
        {"events": [{"t": 0, "do": "storm", "churn_per_s": 3}]},
        "neither link flaps",
    ),
]


def document(changes, *axes):
    return {"version": 1, "base": BASE | changes, "axes": list(axes)}


@pytest.mark.slow
@pytest.mark.parametrize(("path", "values", "changes", "cause"), CASES, ids=[case[0] for case in CASES])
def test_an_axis_whose_runs_are_equal_is_refused_but_opens_if_it_was_stored(path, values, changes, cause):
    given = document(changes, {"path": path, "values": values})
    with pytest.raises(ScenarioError, match=rf"axes\[0\].path: the setting has no effect, because .*{cause}"):
        load_sweep(given)
    stored = load_sweep(given, checked=True)
    first, second = (play_one(stored.base, stored.run(run), "interpreted") for run in (0, 1))
    assert first["all_transmissions"] > 0
    assert first["digest"] == second["digest"]


def test_a_setting_that_some_point_uses_may_be_an_axis():
    delays = {"path": "radio.worst_delay_s", "values": [0.1, 2]}
    orders = {"path": "radio.order", "values": ["fifo", "slow-links"]}
    assert "radio.worst_delay_s" in unused_in(load_sweep(document({})))
    assert "radio.worst_delay_s" not in unused_in(load_sweep(document({}, orders, delays)))
    assert (
        load_sweep(document({}, {"zip": [{"path": "radio.delay_s", "values": [0.01, 0.1]}, delays]})).points
        == 2
    )
    assert (
        load_sweep(document({"topology": PLACED}, {"path": "topology.range_m", "values": [31, 62]})).points
        == 2
    )
