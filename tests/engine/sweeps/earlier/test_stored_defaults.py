"""Tests that a sweep of version 2.7.0 keeps its values and metrics, although its base has other defaults today."""

import pytest

from engine.sweeps import load_sweep
from engine.sweeps.earlier.formats import format_numbered
from engine.sweeps.earlier.stored_metrics import with_stored_metrics

NODES = [{"id": "a"}, {"id": "b"}]
SIGNALS = {"kind": "explicit", "nodes": NODES, "links": [["a", "b"]], "snr": [[5, 5]]}
BASE = {"version": 1, "topology": SIGNALS, "protocol": {"name": "managed-flooding"}, "duration_s": 40}
HOPS = {"path": "protocol.params.hop_limit", "from": 1, "to": 4, "count": 3}


def stored(base, *axes):
    sweep = load_sweep({"version": 1, "base": BASE | base, "axes": list(axes)}, checked=True)
    return with_stored_metrics(sweep, format_numbered(8))


@pytest.mark.parametrize(
    ("base", "axes"),
    [
        ({"topology": {"kind": "line", "n": 3}, "radio": {"kind": "log-distance", "bitrate_bps": 50000}}, []),
        ({}, [{"path": "radio.delay_s", "values": [0.1]}]),
    ],
)
def test_a_range_is_rounded_although_the_base_needs_its_old_defaults(base, axes):
    sweep = stored(base, *axes, HOPS)
    assert [sweep.point(k)[HOPS["path"]] for k in range(3)] == [1, 2, 4]


@pytest.mark.parametrize(
    ("base", "had_mesh"), [({}, False), ({"radio": {"kind": "lora", "tx_dbm": 10}}, True)]
)
def test_the_default_metrics_follow_the_radio_of_the_stored_runs(base, had_mesh):
    assert ("delivery_of_published" in stored(base, HOPS).metrics) == had_mesh
