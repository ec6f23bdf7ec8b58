"""Tests that the automatic warm-up, start and duration survive a session's commands, undo, comparisons and storage."""

import pytest

from backend.live.hosting.session_builder import stored_scenario
from backend.live.timeline import stored_branches
from backend.live.timeline.branches import Branch, Branches
from engine.run.measure.live_metrics import compared_metrics
from engine.run.run import Run
from engine.scenario.automatic.shared_times import compared_run
from engine.scenario.scenario import load_scenario
from tests.backend.live.timeline.test_past import ask, play_to, shown
from tests.backend.support import kind

TRAFFIC = {"publishers": ["0"], "subscribers": ["1"], "publications": "periodic-at-once"}
PAIR = {
    "version": 1,
    "topology": {"kind": "line", "n": 2},
    "protocol": {"name": "flooding"},
    "workload": TRAFFIC,
}
START_S, END_S = 40, 340
"""30 periods and 1.8 for the only hop are rounded up to tens, and 30 publications follow at 0.1 a second."""
PUBLISH = {"do": "publish", "node": "0", "channel": "c1"}
LATER = {"radio": {"kind": "unit-disk"}}
"""Its periods are longer, so its traffic starts later."""
LATER_S = 2 * START_S


def session_at(server, t, **changes):
    return server.create({"scenario": PAIR | changes, "from_s": t, "play": False})


def counted(server, session):
    """Return the warm-up and the deliveries of each run of a session."""
    runs = server.http.get(f"/api/sessions/{session['id']}/comparison").json()["runs"]
    return [(figures.get("warmup_s", 0), figures["delivered"]) for figures in runs.values()]


def stored_run(server, session):
    """Return the run that a killed server would restore."""
    return Run(load_scenario(stored_scenario(server.sessions.store.load(session["id"]))))


def test_a_publication_in_the_warm_up_counts_in_all_runs_until_it_is_undone(own_server):
    server = own_server()
    session = session_at(server, 5, compare=[{"protocol": {"name": "flooding", "params": {"memory": 9}}}])
    with server.viewer(session) as owner:
        assert counted(server, session) == [(START_S, 0)] * 2
        owner.command(1, **PUBLISH)
        assert stored_run(server, session).scenario.warmup_s == 0
        play_to(owner, 8)
        assert counted(server, session) == [(0, 1)] * 2
        owner.send(type="seek", t=7)
        shown(owner, 7)
        assert counted(server, session) == [(0, 1)] * 2
        ask(owner, "undo", 2)
        assert counted(server, session) == [(START_S, 0)] * 2
        ask(owner, "redo", 3)
        assert counted(server, session) == [(0, 1)] * 2


def test_a_command_after_the_end_is_stored_with_the_duration_and_changes_no_compared_run(own_server):
    server = own_server()
    session = session_at(server, 400, compare=[LATER])
    with server.viewer(session) as owner:
        before = counted(server, session)
        assert kind(owner.command(1, do="fail-node", node="1")) == "done"
        run = stored_run(server, session)
        assert run.scenario.duration_s == LATER_S + 300
        compared = Run(compared_run(run.scenario, run.scenario.compare[0]))
        compared.advance(400)
        assert counted(server, session) == before
        assert server.http.get(f"/api/sessions/{session['id']}.1").json()["digest"] == compared.digest


def test_a_restored_branch_with_a_late_command_keeps_its_duration():
    run = Run(load_scenario(PAIR))
    first = run.scenario
    run.advance(END_S + 20)
    run.command(PUBLISH)
    branches, restored = Branches(Branch(run.scenario, run.now, 0)), Branches(Branch(first, 0, 0))
    branches.switch(Branch(first, 0, 0))
    stored_branches.restore(restored, stored_branches.store(branches))
    assert Run(restored.others[0].scenario).scenario.duration_s == END_S


def test_a_restored_branch_keeps_the_delay_of_its_trace():
    nodes = [{"id": "0", "x": 0, "y": 0}, {"id": "1", "x": 10, "y": 0}]
    topology = {"kind": "explicit", "nodes": nodes, "range_m": 30}
    mobility = {"kind": "trace", "paths": {"1": [[0, 10, 0], [5, 10, 0], [35, 50, 0]]}}
    run = Run(load_scenario(PAIR | {"topology": topology, "mobility": mobility}))
    first = run.scenario
    run.advance(START_S + 10)
    run.command(PUBLISH)
    branches, restored = Branches(Branch(run.scenario, run.now, 0)), Branches(Branch(first, 0, 0))
    branches.switch(Branch(first, 0, 0))
    stored_branches.restore(restored, stored_branches.store(branches))
    assert Run(restored.others[0].scenario).scenario.trace_delay_s == START_S


def test_sizes_that_a_command_writes_are_stored_with_the_session_and_with_its_branch(own_server):
    server = own_server()
    session = session_at(server, 1, workload=None, protocol={"name": "sf"}, duration_s=500)
    with server.viewer(session) as owner:
        assert kind(owner.command(1, do="subscribe", node="1", channel="q")) == "done"
        live = server.http.get(f"/api/sessions/{session['id']}/scenario").json()["protocol"]["params"]
        scenario = stored_run(server, session).scenario
    assert scenario.protocol.params == live != {}
    first = load_scenario(PAIR | {"protocol": {"name": "sf"}})
    branches, restored = Branches(Branch(scenario, 1, 0)), Branches(Branch(first, 0, 0))
    branches.switch(Branch(first, 0, 0))
    stored_branches.restore(restored, stored_branches.store(branches))
    assert restored.others[0].scenario.protocol.params == live


def test_runs_with_different_starts_are_neither_starred_nor_ranked_by_totals():
    main = Run(load_scenario(PAIR | {"compare": [LATER | {"start_s": LATER_S, "warmup_s": LATER_S}]}))
    runs = [main, Run(compared_run(main.scenario, main.scenario.compare[0]))]
    for run in runs:
        run.advance(START_S + 5)
    early, late = compared_metrics(runs)
    assert (early["delivered"], late["publications"]) == (1, 0)
    assert early["own_start_s"] == START_S < late["own_start_s"]
    assert not late["standing"]["is_starred"]
    assert "unknown" in late["standing"]["caveats"]
    assert {"bytes", "duplicates"} <= early["incomparable"].keys()
    assert "different publications" in early["incomparable"]["missed_while_healing"]["reason"]


@pytest.mark.parametrize(
    "changes",
    [{"compare": [LATER]}, LATER | {"compare": [{"radio": {"kind": "ideal"}}]}],
    ids=["rival", "main"],
)
def test_compared_runs_share_the_later_start_and_are_paired(changes):
    main = Run(load_scenario(PAIR | changes))
    runs = [main, Run(compared_run(main.scenario, main.scenario.compare[0]))]
    for run in runs:
        run.advance(run.scenario.duration_s)
        assert [p.t for p in run.publications] == list(range(LATER_S, LATER_S + 301, 10))
    assert main.automatic["workload.start_s"] == main.automatic["warmup_s"] == LATER_S
    first, _ = compared_metrics(runs)
    assert "own_start_s" not in first
    assert not {"bytes", "duplicates"} & first.get("incomparable", {}).keys()


def test_a_compared_run_waits_for_the_written_lease_of_its_rival():
    slow = {"protocol": {"name": "psvr", "params": {"lease_s": 120}}}
    alone, compared = (Run(load_scenario(PAIR | x)).scenario for x in (slow, {"compare": [slow]}))
    assert compared.workload.start_s == alone.workload.start_s > 120
    assert (compared.warmup_s, compared.duration_s) == (alone.warmup_s, alone.duration_s)


@pytest.mark.parametrize(
    ("before", "after", "start_s"), [([], [LATER], START_S), ([LATER], [], LATER_S)], ids=["added", "removed"]
)
def test_a_session_keeps_its_times_when_a_slower_run_comes_or_goes(own_server, before, after, start_s):
    server = own_server()
    session = session_at(server, 95, compare=before)
    url = f"/api/sessions/{session['id']}"
    with server.viewer(session) as owner:
        owner.command(1, **PUBLISH)
        owner.send(type="compare", ref=2, runs=after)
        owner.until("compared")
        ask(owner, "undo", 3)  # the other branch was made before the change
        play_to(owner, 105)
        delivered = len(range(start_s, 105, 10))
        assert counted(server, session) == [(start_s, delivered)] * (1 + len(after))
        main = Run(load_scenario(server.http.get(f"{url}/scenario").json()))
        assert stored_run(server, session).scenario.workload.start_s == start_s
        replays = [main, *(Run(compared_run(main.scenario, x)) for x in main.scenario.compare)]
        for run, suffix in zip(replays, ("", ".1"), strict=False):
            run.advance(105)
            assert server.http.get(url + suffix).json()["digest"] == run.digest


def test_a_comparison_that_changes_no_time_leaves_the_times_automatic(server):
    session = session_at(server, 0, **LATER)
    with server.viewer(session) as owner:
        owner.send(type="compare", ref=1, runs=[{"radio": {"kind": "ideal"}}])
        owner.until("compared")
        document = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
        assert counted(server, session) == [(LATER_S, 0)] * 2
    assert document["workload"] == TRAFFIC
    assert not {"warmup_s", "duration_s"} & document.keys()


def test_viewers_get_a_compared_run_without_its_automatic_values(server):
    with server.viewer(session_at(server, 0)) as owner:
        owner.send(type="compare", ref=1, runs=[LATER])
        assert [run["variant"] for run in owner.until("compared")["runs"]] == [LATER]


def test_an_expected_digest_is_compared_at_the_automatic_end(server):
    run = Run(load_scenario(PAIR))
    run.advance(END_S)
    session = server.create({"scenario": PAIR, "digest": run.digest, "from_s": END_S, "play": False})
    with server.viewer(session) as owner:
        state = owner.all("welcome")[0]["run"]
        while state["verified"] is None:
            state = owner.until("run")
        assert state["verified"]


def test_the_size_limit_applies_before_the_duration_of_an_expected_digest_is_chosen(own_server, monkeypatch):
    server = own_server(max_nodes=10)
    monkeypatch.setattr("engine.scenario.scenario.Scenario.network", lambda *_, **__: pytest.fail("built"))
    document = PAIR | {"topology": {"kind": "line", "n": 11}}
    response = server.http.post("/api/sessions", json={"scenario": document, "digest": "0" * 16})
    assert "too many nodes" in response.text
