"""Tests that the sample traffic begins only when the nodes use their links."""

import pytest

from backend.choices.proposal import propose
from backend.settings import Settings
from engine.core.warning_kinds import texts
from engine.run.run import Run
from engine.scenario.proposal import proposed_workload
from engine.scenario.scenario import load_scenario


def document(hello_s, **traffic):
    return {
        "version": 1,
        "topology": {"kind": "geometric", "n": 12, "side_m": 70, "range_m": 40},
        "radio": {"kind": "log-distance"},
        "protocol": {"name": "psvr", "params": {"hello_s": hello_s, "hello_timeout_s": 10}},
        "workload": proposed_workload(12).model_dump(mode="json", exclude_defaults=True) | traffic,
        "duration_s": 300,
    }


@pytest.mark.parametrize(("hello_s", "is_postponed"), [(1, False), (2, True)])
def test_the_proposed_run_has_no_warning_about_early_publications(hello_s, is_postponed):
    """The web UI doubles the hello period on this radio, so links are accepted after 46 s instead of 23 s."""
    change = propose(document(hello_s), "radio", Settings()).change
    assert ("workload" in change) == is_postponed
    assert texts(Run(load_scenario(document(hello_s) | change)).warnings()) == []


@pytest.mark.parametrize("traffic", [{"start_s": 10}, {"end_s": 60}])
def test_times_that_the_user_has_chosen_stay(traffic):
    assert propose(document(2, **traffic), "radio", Settings()).change == {}
