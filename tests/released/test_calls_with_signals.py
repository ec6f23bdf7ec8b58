"""Tests that calls whose signals or node values cannot be used give the links and digests of 2.4.0, and warn."""

import json

import pytest

from tests.released.calls_with_signals import CALLS, call, outcome
from tests.released.support import HERE

THEN = json.loads((HERE / "2.4.0/calls-with-signals.json").read_text("utf-8"))
WORDS = {
    "clients": "ignores rssi, because clients would have no signal",
    "add-node": "ignores rssi, because new nodes",
    "joins of a storm": "ignores snr, because new nodes",
    "mobility with signals": "ignores snr, because measured signals do not follow mobile nodes",
    "mobility with a power": "own tx_dbm, because mobility",
    "mobility with all values": "own gain_dbi and antenna_height_m, because mobility",
    "another power": "ignores rssi, because radio.measured_tx_dbm is needed",
    "another bandwidth": "ignores snr, because radio.measured_bandwidth_hz is needed",
    "unusable snr": 'ignores snr, because the edge from 0 to 1 has "good"',
    "unusable rssi": 'ignores rssi, because the edge from 0 to 1 has "87"',
    "unusable power": 'unusable tx_dbm get the default value: node 0 has "max"',
    "unusable gain": 'unusable gain_dbi get the default value: node 0 has "omni"',
    "unusable height": 'unusable antenna_height_m get the default value: node 0 has "0.5"',
    "table": "unusable antenna_height_m get the default value: nodes.csv, line 2",
}


@pytest.mark.parametrize("name", [*CALLS, "table"])
def test_a_call_of_2_4_0_runs_as_before_and_warns(name):
    with pytest.warns(UserWarning, match=".") as caught:
        run = call(name)
    assert outcome(run) == THEN[name]
    assert any(WORDS[name] in str(x.message) for x in caught), [str(x.message) for x in caught]
