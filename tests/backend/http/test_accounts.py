"""Tests the routes behind the web UI's causes, bytes and optimum."""

import pytest

from tests.backend.support import Serving, scenario, serving, settings_for

SUBSCRIBERS = ("4", "12", "20", "24")
CUT = scenario(
    topology={"kind": "grid", "rows": 5, "cols": 5},
    protocol={"name": "psvr", "params": {"hello_timeout_s": 20}},
    compare=[{"protocol": {"name": "flooding"}}],
    warmup_s=14,
    events=[
        *({"t": 10, "do": "subscribe", "node": node, "channel": "c"} for node in SUBSCRIBERS),
        {"t": 15, "do": "publish", "node": "0", "channel": "c"},
        # Nobody notices these failures in time, and only a flood finds the remaining link of node 12.
        *({"t": 16, "do": "fail-link", "link": ["12", other]} for other in ("7", "11", "13")),
        *({"t": t, "do": "publish", "node": "12", "channel": "c"} for t in (16.1, 16.2, 16.3)),
    ],
)

pytestmark = pytest.mark.slow


def test_the_accounts_of_compared_runs_add_up_and_survive_a_rewind(server: Serving) -> None:
    session = server.create({"scenario": CUT, "from_s": 18, "play": False})
    url = f"/api/sessions/{session['id']}"

    def figures():
        return list(server.http.get(f"{url}/comparison?accounts=true").json()["runs"].values())

    psvr, flooding = both = figures()
    for run in both:
        accounts = run["accounts"]
        assert sum(row["missed"] for row in accounts["causes"]) == run["expected"] - run["delivered"]
        assert sum(row["bytes"] for row in accounts["layers"]) == run["bytes"]
    [cause], [same_row] = psvr["accounts"]["causes"], flooding["accounts"]["causes"]
    assert (cause["name"], cause["missed"]) == ("dead-link", 9)
    assert cause["typical"] == {"publication": 3, "subscriber": "20"}
    assert (same_row["name"], same_row["missed"], same_row["typical"]) == ("dead-link", 0, None)
    unused = [row["name"] for row in flooding["accounts"]["layers"] if not row["bytes"]]
    assert unused == ["tree", "ring", "routes"]
    assert "accounts" not in server.http.get(f"{url}/comparison").json()["runs"][session["id"]]

    with server.viewer(session) as owner:
        for t, missed in ((15.9, []), (17.5, [9])):
            owner.send(type="seek", t=t)
            owner.until(lambda m, t=t: isinstance(m, dict) and m["type"] == "run" and m["t"] == t)
            assert [row["missed"] for row in figures()[0]["accounts"]["causes"]] == missed


def test_the_optimal_route_uses_the_links_of_the_moment_of_publication(server: Serving) -> None:
    url = f"/api/sessions/{server.create({'scenario': CUT, 'from_s': 18, 'play': False})['id']}/publications"
    before, after = (server.http.get(f"{url}/{number}/optimum").json() for number in (1, 2))
    # An H joins the corners and the centre. Later, the centre hangs below node 17 and three corners remain.
    assert (len(before["links"]), before["is_exact"]) == (12, True)
    assert len(after["links"]) == 10
    assert [sorted(link) for link in after["links"] if "12" in link] == [["12", "17"]]
    assert server.http.get(f"{url}/5/optimum").json()["error"]["kind"] == "no-such-publication"


def test_the_optimal_route_does_not_reveal_a_hidden_fault(server: Serving) -> None:
    events = [
        {"t": 1, "do": "subscribe", "node": "2", "channel": "c"},
        {"t": 2, "do": "plant", "fault": "silent-node", "where": ["1"]},
        {"t": 3, "do": "publish", "node": "0", "channel": "c"},
    ]
    hunt = scenario(topology={"kind": "grid", "rows": 2, "cols": 3}, events=events)
    id = server.create({"scenario": hunt, "from_s": 4, "play": False})["id"]
    assert server.http.get(f"/api/sessions/{id}/publications/1/optimum").json()["links"] is None


def test_the_causes_survive_a_restart_of_the_server(tmp_path) -> None:
    def missed(server, session):
        runs = server.http.get(f"/api/sessions/{session['id']}/comparison?accounts=true").json()["runs"]
        return {row["name"]: row["missed"] for row in runs[session["id"]]["accounts"]["causes"]}

    with serving(settings_for(tmp_path)) as server:
        session = server.create({"scenario": CUT, "from_s": 18, "play": False})
        assert missed(server, session) == {"dead-link": 9}
    with serving(settings_for(tmp_path)) as server, server.viewer(session) as viewer:
        viewer.until(lambda m: isinstance(m, dict) and m["type"] == "run" and m["t"] == 18)
        assert missed(server, session) == {"dead-link": 9}
