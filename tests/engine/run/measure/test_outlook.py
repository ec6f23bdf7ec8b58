"""Tests the outlook under settings with which a self-stabilising protocol does not recover."""

from dataclasses import replace

import pytest

import ringcast
from engine.protocols.flooding import FLOODING
from engine.run.measure.outlook import outlook
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast import declare

LATE = {"kind": "ideal", "delay_s": 0.1, "order": "stale", "worst_delay_s": 5}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("depth", "radio", "heals"),
    [(3, {"kind": "ideal"}, False), (4, {"kind": "ideal"}, True), (0, LATE, False)],
)
def test_a_run_predicts_recovery_only_with_settings_under_which_the_protocol_recovers(depth, radio, heals):
    document = {
        "version": 1,
        "topology": {"kind": "grid", "rows": 2, "cols": 3},
        "radio": radio,
        "protocol": {"name": "psvr2", "params": {"max_depth": depth, "root": "0"}},
        "events": [{"t": 50, "do": "fail-node", "node": "1"}],
        "duration_s": 200,
    }
    run = Run(load_scenario(document))
    run.advance(51)
    assert outlook(run).state == ("promised" if heals else "unpromised")
    run.advance(200)
    assert all(since is not None and since < 150 for since in run.since) == heals


def test_a_plug_in_can_declare_that_a_parameter_value_cancels_one_of_its_guarantees(own_registry):
    never = declare.Voids("never", tuple(declare.Promise), "A subscription is sent once.")
    renewal = declare.Param(
        "renewal", "never", choices=(("never", "once"), ("often", "always")), voids=(never,)
    )
    ringcast.register(replace(FLOODING, name="mine", params=(renewal,)))
    document = {
        "version": 1,
        "topology": {"kind": "line", "n": 2},
        "protocol": {"name": "mine"},
        "duration_s": 1,
    }
    assert outlook(Run(load_scenario(document))) == ("unpromised", f"renewal = never: {never.reason}")
