"""Tests AODV's parameter `subscribers`, which 2.0.1 removed. test_stored_data.py opens a link, a session and a sweep
that have it.
"""

from functools import cache

import pytest

from engine.core.errors import ScenarioError
from engine.core.warning_kinds import texts
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.test_compare import Two
from tests.released.support import frozen, get

OLD = frozen("2.0.0", "scenarios/aodv.json")


def played(name, **params):
    run = Run(load_scenario({**OLD, "protocol": {"name": name, "params": params}}))
    run.advance(OLD["duration_s"])
    return run


@cache
def without_it(**params):
    """Return the AODV run without the removed parameter."""
    return played("aodv", **params)


@pytest.mark.parametrize("subscribers", ["*", "s*", ["1", "2"], 3, {"share": 0.5}])
def test_the_removed_aodv_parameter_is_ignored_with_a_warning(subscribers):
    old, new = played("aodv", subscribers=subscribers, hello_s=2), without_it(hello_s=2)
    assert (old.digest, old.params["hello_s"]) == (new.digest, 2)
    (warning,) = set(texts(old.warnings())) - set(texts(new.warnings()))
    assert warning.startswith("subscribers has no effect")


@pytest.mark.parametrize(("name", "param"), [("psvr", "subscribers"), ("aodv", "subscriber")])
def test_a_parameter_that_never_existed_is_refused(name, param):
    with pytest.raises(ScenarioError, match="no such parameter"):
        played(name, **{param: "*"})


def test_the_parameter_check_route_accepts_the_removed_aodv_parameter(server_of):
    answer = server_of("2.0.0").http.post("/api/protocols/aodv/check", json={"params": {"subscribers": "*"}})
    assert answer.status_code == 200


@pytest.mark.slow
@pytest.mark.parametrize("source", ["link", "session"])
def test_a_compared_run_with_the_removed_aodv_parameter_still_runs(server_of, source):
    server = server_of("2.0.0")
    session = frozen("2.0.0", "sessions.json")["compare"]
    if source == "link":
        session = server.create({"link": frozen("2.0.0", "runs.json")["compare"]["link"]})
    get(server, f"sessions/{session['id']}/report")  # waits for the replay
    both = Two(server, {**session, "ws": f"/ws/{session['id']}"}, {"protocol": OLD["protocol"]})
    with both.owner, both.other:
        assert both.owner.all("welcome")[0]["compared"]
        assert both.check()["digest"] == without_it().digest
