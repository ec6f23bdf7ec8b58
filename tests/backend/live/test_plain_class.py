"""Tests live sessions of a protocol that is written as an ordinary Python class."""

import pytest

from backend.live.streaming.state_frames import IN_BATCH
from backend.live.timeline.snapshots import Snapshots
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.live.timeline.test_past import play_to, shown
from tests.engine.plain.test_tools import BATCHER, LINE, line_of, loaded

pytestmark = pytest.mark.usefixtures("own_registry")

HOARDER = """from ringcast import Protocol

class Hoarder(Protocol):
    def start(self):
        self.hoard = []
        self.every(1, self.grow)

    def grow(self):
        self.hoard.append(self.random.getrandbits(8 * 250))

    def publish(self, p): pass
"""


@pytest.mark.slow
def test_a_message_carrying_several_publications_appears_in_frames_the_log_and_the_in_flight_list(own_server):
    loaded()
    server = own_server(show_plugins=True)
    assert server.http.get("/api/protocols/batcher/source").json()["start"] == {
        "file": "mine.py",
        "function": "batch",
        "line": line_of("@message"),
    }
    session = server.create({"scenario": LINE, "play": False})
    with server.viewer(session) as viewer:
        before = play_to(viewer, 3.25)
        (copy,) = server.http.get(f"/api/sessions/{session['id']}/in-flight").json()["messages"]
        assert [tuple(x.values()) for x in copy["message"]["fields"]] == [
            ("publications", "[p1, p2]"),
            ("via", "A"),
        ]
        with server.viewer(session, owner=False) as newcomer:
            assert sorted(send[4:7] for send in newcomer.frames()[-1].sends) == [
                (IN_BATCH, -1, 2),
                (-1, -1, 1),
            ]
        play_to(viewer, 9)
        viewer.send(type="seek", t=3.25)
        assert shown(viewer, 3.25)["digest"] == before["digest"]
        sends = [send[2:7] for frame in viewer.frames() for send in frame.sends]
        assert sends[:2] == [(0, 1, -1, -1, 1), (0, 1, IN_BATCH, -1, 2)]
        lines = [line for log in viewer.all("log") for line in log["lines"] if line["kind"] == "send"]
        assert lines[0]["fields"] == {"publications": "[p1, p2]", "via": "A"}


@pytest.mark.slow
def test_snapshots_of_a_protocol_with_growing_state_stay_within_the_memory_limit():
    """The 100 nodes gain 25 kB of random bytes a second, so a single snapshot exceeds the limit before 40 s."""
    loaded(HOARDER)
    grid = {
        "topology": {"kind": "grid", "rows": 10, "cols": 10},
        "protocol": {"name": "hoarder"},
        "events": [],
    }
    run = Run(load_scenario(LINE | grid), trace="none")
    snapshots, hoards, taken = Snapshots(1_000_000, 0, run), {}, []
    for t in range(4, 45, 4):
        run.advance(t)
        taken.append(snapshots.add(run) is not None)
        hoards[t] = run.simulation.state().own.node[99].hoard[:]
        assert 0 < sum(len(snapshot.data) for snapshot in snapshots.all) <= 1_000_000
    assert (taken[:4], taken[-2:]) == ([True] * 4, [False] * 2)
    for t in (8, 44):
        past = snapshots.run_towards(run.scenario, t)
        past.advance(t)
        assert past.simulation.state().own.node[99].hoard == hoards[t]


def test_a_protocol_with_unserialisable_node_state_runs_without_snapshots():
    loaded(BATCHER.replace("self.channel = channel", "self.channel = (x for x in [channel])"))
    run = Run(load_scenario(LINE), trace="none")
    run.advance(2)
    assert Snapshots(1_000_000, 0, run).add(run) is None


@pytest.mark.parametrize("name", ["snapshot", "saved", "simulation"])
def test_a_visitor_cannot_supply_a_snapshot(server, name):
    """A snapshot has pickles, so only those that the server has written may be read."""
    loaded()
    run = Run(load_scenario(LINE))
    run.advance(2)
    for body in ({"scenario": LINE, name: run.snapshot()}, {"scenario": LINE | {name: run.snapshot()}}):
        answer = server.http.post("/api/sessions", json=body)
        assert (answer.status_code, name in answer.json()["error"]["path"]) == (422, True)
