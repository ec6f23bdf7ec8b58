"""Tests that a compared track always equals a plain run of the session's scenario with the track's protocol or radio."""

from collections.abc import Iterator
from contextlib import contextmanager
from itertools import pairwise
from typing import Any
from unittest.mock import Mock

import pytest

from backend.live.timeline import snapshots
from backend.live.timeline.snapshots import Snapshots
from backend.live.tracks.compared_tracks import Follower
from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import Scenario, load_scenario
from tests.backend.live.timeline.test_past import ask, play_to, shown
from tests.backend.support import Serving, Viewer, kind, scenario, wait_for

pytestmark = pytest.mark.hosts("local", "processes")

FLOODING = {"protocol": {"name": "flooding", "params": {}}}
SLOW = {"radio": {"kind": "ideal", "delay_s": 0.2, "loss": 0.1}}


class Two:
    """The viewers of a session's main track (`owner`) and of one compared track (`other`)."""

    def __init__(self, server: Serving, session: dict[str, Any], variant: dict[str, Any]) -> None:
        self.server, self.session, self.variant = server, session, variant
        self.owner = server.viewer(session)
        infos = self.owner.all("welcome")[0]["compared"]
        if not infos:
            self.owner.send(type="compare", ref=1, runs=[variant])
            infos = self.owner.until("compared")["runs"]
        self.id = infos[0]["id"]
        self.other = server.viewer({"ws": f"/ws/{self.id}"}, owner=False)

    def check(self) -> dict[str, Any]:
        """Wait until the compared track has the main track's time and a plain run's digest, and return its state."""
        here = latest(self.owner)
        document = self.server.http.get(f"/api/sessions/{self.session['id']}/scenario").json()
        run = Run(load_scenario({**document, **self.variant, "compare": []}))
        run.advance(here["t"])
        expected = here["t"], here["present"], run.digest
        while (state := latest(self.other)) and (state["t"], state["present"], state["digest"]) != expected:
            self.other.until("run")
        return state


def latest(viewer: Viewer) -> dict[str, Any]:
    """Return the latest state of the run that this viewer has received."""
    return dict([viewer.all("welcome")[0]["run"], *viewer.all("run")][-1])


@contextmanager
def two(server: Serving, variant: dict[str, Any] = FLOODING, **changes: Any) -> Iterator[Two]:
    """Create a session with one compared track, and yield the viewers of both tracks."""
    made = Two(server, server.create(**changes), variant)
    with made.owner, made.other:
        yield made


@pytest.mark.slow
@pytest.mark.parametrize("variant", [FLOODING, SLOW])
def test_a_side_by_side_run_follows_the_clock_and_the_commands_of_its_session(
    server: Serving, variant: dict[str, Any]
) -> None:
    with two(server, variant) as runs:
        play_to(runs.owner, 10.0)
        runs.check()
        runs.owner.command(2, do="publish", node="0", channel="c")
        runs.owner.command(3, do="fail-link", link=["1", "2"])
        play_to(runs.owner, 20.0)
        state = runs.check()
        assert state["counts"] != runs.owner.all("run")[-1]["counts"]
        publication = next(m for m in runs.other.all("publication"))
        assert publication["node"] == "0"


@pytest.mark.slow
def test_a_side_by_side_run_follows_seeking_branching_undo_and_redo(server: Serving) -> None:
    with two(server) as runs:
        play_to(runs.owner, 10.0)
        runs.owner.command(2, do="fail-node", node="2")
        play_to(runs.owner, 20.0)
        runs.check()
        for t in (12.0, 5.0, 7.0):
            runs.owner.send(type="seek", t=t)
            shown(runs.owner, t)
            runs.check()
        runs.owner.command(3, do="fail-node", node="3")
        play_to(runs.owner, 9.0)
        runs.check()
        for ref, way in enumerate(("undo", "undo", "redo", "redo"), 10):
            ask(runs.owner, way, ref)
            runs.check()
        history = runs.server.viewer({"ws": f"/ws/{runs.id}"}, owner=False)
        with history:
            curves = history.all("welcome")[0]["history"]["t"]
            assert curves == sorted(curves)
            assert max(b - a for a, b in pairwise(curves)) <= 1.0, "no gap"


def test_a_side_by_side_run_replaces_an_unsupported_command_by_a_note_and_gets_the_same_random_faults(
    server: Serving,
) -> None:
    with two(server) as runs:
        play_to(runs.owner, 5.0)
        done = runs.owner.command(2, do="corrupt", node="*", layer="ring")
        assert kind(done) == "done"
        note = runs.other.until(lambda m: kind(m) == "event" and m["event"]["do"] == "note")["event"]
        assert note["text"].startswith("“Corrupt")
        runs.owner.command(3, do="storm", duration_s=5, crashes_per_s=2)
        play_to(runs.owner, 12.0)
        runs.other.until(lambda m: kind(m) == "run" and m["t"] == latest(runs.owner)["t"])
        faults = [
            [m["event"] for m in viewer.all("event") if m["by"] == "event"]
            for viewer in (runs.owner, runs.other)
        ]
        assert len(faults[0]) > 3
        assert faults[0] == faults[1], "the same nodes fail"


@pytest.mark.slow
def test_a_session_restored_from_disk_has_its_side_by_side_runs(own_server: Any) -> None:
    server = own_server(park_s=0.2, pause_s=0.1)
    with two(server, SLOW) as runs:
        play_to(runs.owner, 5.0)
        before = runs.check()
        session = runs.session
    wait_for(lambda: not server.sessions.live, "the session to be parked")
    again = Two(server, session, SLOW)
    with again.owner, again.other:
        assert again.check()["digest"] == before["digest"]


def test_a_share_link_includes_the_side_by_side_runs(server: Serving) -> None:
    with two(server) as runs:
        play_to(runs.owner, 5.0)
        fragment = server.http.get(f"/api/sessions/{runs.session['id']}/link").json()["fragment"]
        again = Two(server, server.create({"link": fragment}), FLOODING)
        with again.owner, again.other:
            again.owner.until(lambda m: kind(m) == "run" and m["verified"])
            again.check()


def test_requests_and_viewers_reach_a_side_by_side_run_by_its_id(server: Serving) -> None:
    with two(server) as runs:
        play_to(runs.owner, 5.0)
        runs.owner.command(2, do="publish", node="0", channel="c")
        play_to(runs.owner, 8.0)
        digest = runs.check()["digest"]
        report = server.http.get(f"/api/sessions/{runs.id}/report").json()
        assert (report["digest"], report["scenario"]["protocol"]["name"]) == (digest, "flooding")
        assert server.http.get(f"/api/sessions/{runs.id}/publications/1/why").json()["hops"]
        assert server.http.get(f"/api/sessions/{runs.id}9/report").status_code == 404
        runs.other.send(type="select", node="3")
        assert runs.other.until("inspect")["node"] == "3"
        runs.other.send(type="play")
        assert runs.other.until("error")["message"] == "only the owner can do that"
        runs.owner.send(type="compare", ref=3, runs=[])
        assert runs.other.until_closed()[1] == 4004


def test_an_invalid_comparison_is_refused_and_keeps_the_existing_side_by_side_runs(server: Serving) -> None:
    with two(server) as runs:
        for wrong in (
            {"protocol": {"name": "nothing"}},
            {"radio": {"kind": "ideal", "delay_s": -1}},
            {"x": 1},
        ):
            runs.owner.send(type="compare", ref=5, runs=[wrong])
            runs.owner.until(lambda m: kind(m) == "error" and m["ref"] == 5)
        document = server.http.get(f"/api/sessions/{runs.session['id']}/scenario").json()
        assert [choice["protocol"]["name"] for choice in document["compare"]] == ["flooding"]
        play_to(runs.owner, 3.0)
        runs.check()


@pytest.mark.slow
@pytest.mark.hosts("local")  # it looks into the session
def test_a_side_by_side_run_that_is_far_behind_catches_up_on_the_compiled_engine(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    Run(
        load_scenario(scenario(protocol=FLOODING["protocol"])), engine="compiled"
    )  # its machine code is there now
    monkeypatch.setattr(snapshots, "LONG_EVENTS", 100)
    engines, compiled = [], Snapshots.compiled

    def watched(self: Snapshots, document: Scenario, since: float, t: float) -> Run | None:
        """Call the real `Snapshots.compiled`, and record which engine its run uses."""
        run = compiled(self, document, since, t)
        engines.append(None if run is None else run.engine)
        return run

    session = server.create()
    with server.viewer(session) as viewer:
        play_to(viewer, 20.0)
        monkeypatch.setattr(Snapshots, "compiled", watched)
        runs = Two(server, session, FLOODING)
        with runs.owner, runs.other:
            runs.check()
    assert "compiled" in engines


def test_a_program_can_assign_and_clear_the_problem_of_a_compared_run() -> None:
    follower = Follower(Mock(), Mock(), Mock())
    follower.problem = "the disk is full"
    assert (follower.problem, follower.stop.text) == ("the disk is full", "The disk is full.")
    follower.problem = ""
    assert (follower.problem, follower.stop) == ("", None)


@pytest.mark.hosts("local")  # it looks into the session
def test_a_failing_side_by_side_run_reports_its_error_and_does_not_block_the_session(
    server: Serving, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def refuse(self: Follower, until: float) -> bool:
        raise ScenarioError("workload", 1, "less", "too many commands")

    with two(server) as runs:
        monkeypatch.setattr(Follower, "_advance", refuse)
        play_to(runs.owner, 5.0)
        # The main run can reach its goal in one slice, before the compared run has failed.
        while not (problem := runs.owner.all("compared")[-1]["runs"][0]["problem"]):
            runs.owner.until("compared")
        assert problem == "too many commands"
