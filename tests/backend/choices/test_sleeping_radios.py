"""Tests the periods, traffic and start-up that the set-up panel, the command line and warnings give sleeping radios."""

import json
import re

import pytest

from backend.choices.proposal import propose
from backend.choices.remedies import changed
from backend.live.playback.fast_start_up import Hurry, hurrying_speed
from backend.live.timeline.session_start import usual_speed
from engine.core.warning_kinds import texts
from engine.registry import BUILT_IN
from engine.run.batch import results
from engine.run.run import Run
from engine.scenario.automatic.start_up import start_up_s
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.backend.choices.pickers import EXAMPLES, PLAIN, RADIOS, SETTINGS, pickers
from tests.engine.support import long_unless, play

ASLEEP = RADIOS["Sleeping radios"]
NETWORK = {"kind": "geometric", "n": 20, "mean_degree": 6}
HELLOS = {"hello_s": 50, "hello_timeout_s": 300}


def document(name, params=None, start_s=30, traffic_s=30, **radio):
    workload = {"publishers": 2, "subscribers": 4, "rate_per_s": 0.05, "start_s": start_s}
    return {
        "version": 1,
        "topology": NETWORK,
        "radio": ASLEEP | radio,
        "protocol": {"name": name, "params": params or {}},
        "workload": workload if BUILT_IN[name].services else None,
        "protocol_defaults": "declared",
        "warmup_s": start_s,
        "duration_s": start_s + traffic_s,
    }


def overloads(asked):
    return [text for text in texts(play(asked).warnings()) if "overload the channel" in text]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        long_unless(name in ("psvr", "flooding"), name)
        for name in BUILT_IN
        if name not in ("mpl", "managed-flooding")
    ],
)
def test_the_advised_periods_end_the_overload_and_deliver(name):
    (warning,) = overloads(document(name))
    params = {key: float(value) for key, value in re.findall(r"(\w+_\w+) to (\d+(?:\.\d+)?)", warning)}
    start_s = start_up_s(scenario := load_scenario(document(name)), scenario.network(), None)
    row = results(play(document(name, params, start_s, 400)))
    assert row["warnings"] is None
    assert not BUILT_IN[name].services or row["delivered"] > 0.9 * row["expected"]


@pytest.mark.slow
def test_periodic_unicasts_count_with_their_short_trains():
    """Each node tells its parent every 2 s. As broadcasts, seven such trains would need 7 · 0.125 / 2 = 44 %."""
    asked = document("single-tree", HELLOS | {"beacon_s": 50, "tell_s": 2}, 300, 300)
    asked["workload"]["rate_per_s"] = 1
    assert overloads(asked) == []


@pytest.mark.slow
def test_a_moderate_load_is_an_overload_only_with_short_periods():
    """In both runs, periodic messages need just under 30 % of the time."""
    periods = HELLOS | {"beacon_s": 50, "tell_s": 50}
    row = results(play(document("single-tree", periods, 1000, 400, wake_interval_s=0.5)))
    assert (row["delivered"], row["warnings"]) == (row["expected"], None)
    assert overloads(document("rb"))


def test_the_panel_warns_of_short_periods_and_offers_automatic_timers():
    asked = document("flooding", start_s=2000)
    proposal = propose(asked, "protocol", SETTINGS)
    assert "gives Flooding short timers" in proposal.warnings[0]
    assert proposal.way_out.label == "Start with automatic timers"
    after = propose(changed(asked, proposal.way_out.change), "radio", SETTINGS)
    assert after.warnings == []
    assert {f"protocol.params.{name}": x for name, x in HELLOS.items()}.items() <= after.automatic.items()


@pytest.mark.slow
def test_the_panel_changes_nothing_but_the_radio():
    with pickers() as user:
        for before in (EXAMPLES["first-visit"], user.changed(PLAIN, "network", NETWORK)):
            assert user.changed(before, "radio", ASLEEP) == before | {"radio": ASLEEP}


def test_a_session_hurries_through_the_warm_up_and_then_shows_single_trains():
    asked = document("flooding", HELLOS, 2000) | {"topology": {"kind": "line", "n": 4}}
    asked["events"] = [{"t": 2000, "do": "publish", "node": "0", "channel": "c1"}]
    run, hurry, wall_s = Run(load_scenario(asked)), Hurry(), 0.0
    while (limit := hurry.limit(run)) is not None:
        until = min(limit, run.now + 100)
        wall_s += (until - run.now) / hurrying_speed(run)
        run.advance(until)
    assert run.now == 1999.5
    assert wall_s < 4
    assert usual_speed(run.scenario) == 1


@pytest.mark.slow
def test_the_command_line_proposes_a_scenario_that_delivers(capsys):
    assert (
        main(["run", "--topology", "mesh-17", "--protocol", "single-tree", "--radio", json.dumps(ASLEEP)])
        == 0
    )
    out, _ = capsys.readouterr()
    report = json.loads(out)
    assert report["automatic"]["protocol.params.hello_s"] == 50
    assert report["warnings"] == []
    assert report["delivery"]["delivered"] > 0.95 * report["delivery"]["expected"] > 100
