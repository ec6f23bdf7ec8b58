"""Tests that the `run` message, the comparison and the report of a session have the same count of misses."""

import json
from importlib.resources import files

import pytest

from tests.backend.live.timeline.test_past import play_to, shown

MESH = json.loads(files("backend.examples").joinpath("psvr-mesh.json").read_text())["scenario"]
PUBLISH = {"do": "publish", "node": "F", "channel": "news"}


def get(server, session, what):
    return server.http.get(f"/api/sessions/{session['id']}/{what}").json()


def latest_healings(server, session):
    return [figures["healings"][-1] for figures in get(server, session, "comparison")["runs"].values()]


def joined(server, track):
    """Return the misses and the publications that a new viewer of a track gets."""
    with server.viewer({"ws": f"/ws/{track}"}, owner=False) as viewer:
        welcome = viewer.all("welcome")[0]
    return welcome["run"]["recovery"]["misses"], welcome["publications"]


@pytest.mark.slow
def test_a_cut_ahead_of_a_publication_costs_its_delivery(server):
    session = server.create({"scenario": MESH, "from_s": 125, "play": False})
    with server.viewer(session) as owner:
        owner.command(1, **PUBLISH)
        play_to(owner, 125.2)
        owner.command(2, do="fail-link", link=["G", "J"])
        play_to(owner, 170)
        owner.command(3, **PUBLISH)
        play_to(owner, 180)
        misses, _ = joined(server, session["id"])
        report = get(server, session, "report")
        assert (report["delivery"]["delivered"], report["delivery"]["expected"]) == (43, 44)
        assert misses["total"]["missed"] == report["stabilisation"]["healing"]["missed"] == 1
        assert misses["last"] == misses["last_earlier"] == {"number": 10, "t": 125}
        assert latest_healings(server, session)[0]["missed"] == 1


@pytest.mark.slow
def test_after_rewinding_no_count_includes_the_deliveries_on_their_way(server):
    """The publication at 52 s has just been sent to its four subscribers."""
    scenario = MESH | {"events": [*MESH["events"], {"t": 42, "do": "fail-node", "node": "K"}]}
    compare = [{"protocol": {"name": name}} for name in ("ringps", "aodv")]
    session = server.create({"scenario": scenario | {"compare": compare}, "from_s": 58, "play": False})
    with server.viewer(session) as owner:
        latest_healings(server, session)  # waits for the compared runs
        owner.send(type="seek", t=52)
        shown(owner, 52)
        counts = []
        for track, figures in get(server, session, "comparison")["runs"].items():
            misses, publications = joined(server, track)
            groups = [group for p in publications if p["t"] > 42 for group in p["subscribers"]]
            marked = sum(len(group["ids"]) for group in groups if group["state"] == "missed")
            assert misses["total"]["missed"] - misses["earlier"]["missed"] == marked
            assert misses["total"]["missed"] == figures["healings"][-1]["missed"]
            assert misses["total"]["pending"] >= 4
            counts.append(misses["total"]["missed"])
        assert counts[:2] == [5, 8]
