"""Tests the data that the web UI shows: link quality, reasons for losses, deliveries and parameter warnings."""

from typing import Any

import pytest

from backend.live.timeline.history import Curves, history
from engine.core.trace import COLLISION, FADING
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.decode import Frame
from tests.backend.http.test_http import refused
from tests.backend.support import Serving, scenario

AIRY: dict[str, Any] = scenario(
    topology={"kind": "geometric", "n": 30, "range_m": 30, "side_m": 100},
    radio={"kind": "log-distance"},
    protocol={"name": "psvr", "params": {"hello_s": 2, "hello_timeout_s": 7, "beacon_s": 2}},
    events=[],
)


def test_viewers_receive_link_qualities_taken_from_the_network_data_or_the_radio_model(
    server: Serving,
) -> None:
    def quality(document: dict[str, Any]) -> tuple[dict[str, Any], list[float]]:
        """Return the `world` message of a new session, and the link qualities in it."""
        with server.viewer(server.create({"scenario": document, "play": False})) as viewer:
            world = viewer.all("welcome")[0]["world"]
            return world, world["quality"]

    assert quality(scenario())[1] == []
    world, reported = quality(
        scenario(topology={"kind": "builtin", "name": "leipzig"}, protocol={"name": "psvr"}, events=[])
    )
    assert len(reported) == len(world["links"])
    assert any(a != b for a, b in zip(reported[::2], reported[1::2], strict=True))
    world, heard = quality(AIRY)
    assert len(heard) == len(world["links"])
    assert heard[::2] == heard[1::2]
    assert all(0 <= q <= 1 for q in heard)
    assert max(heard) > 0.9
    assert min(heard) < 0.7


def test_moving_a_node_changes_the_quality_of_only_its_own_links() -> None:
    run = Run(load_scenario(AIRY), trace="none")
    before = dict(zip(run.network.links, run.link_quality(), strict=True))
    run.command(
        {"do": "move-node", "node": run.network.ids[0], "x": run.network.x[0] + 4, "y": run.network.y[0]}
    )
    after = dict(zip(run.network.links, run.link_quality(), strict=True))
    same = [link for link in before if link in after]
    assert any(before[link] != after[link] for link in same if 0 in link)
    assert all(before[link] == after[link] for link in same if 0 not in link)


@pytest.mark.slow
def test_a_viewer_can_ask_to_be_sent_every_lost_message_with_its_reason(server: Serving) -> None:
    with server.viewer(server.create({"scenario": AIRY, "play": False})) as viewer:
        viewer.send(type="show", messages=[], losses=True)
        viewer.send(type="speed", value=20)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 20)
        reasons = {reason for frame in viewer.frames() for *_, reason in frame.drops}
        assert {FADING, COLLISION} & reasons


def test_the_history_counts_the_subscribers_that_each_publication_reached(server: Serving) -> None:
    body = {
        "scenario": scenario(protocol={"name": "psvr", "params": {"root": "0", "lease_s": 2}}),
        "play": False,
    }
    session = server.create(body)
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=50)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 25)
        viewer.command(1, do="publish", node="1", channel="c")
        viewer.until(lambda m: m.get("done") is True if isinstance(m, dict) else False)
        with server.viewer(session, owner=False) as other:
            publications = other.all("welcome")[0]["history"]["publications"]
    assert publications == {
        "first": 1,
        "t": [viewer.all("publication")[0]["t"]],
        "expected": [1],
        "reached": [1],
        "on_its_way": [0],
        "kept": [0],
    }


@pytest.mark.slow
def test_the_history_lists_only_the_latest_2000_publications() -> None:
    work = {"publishers": 1, "subscribers": 2, "rate_per_s": 50, "publications": "periodic", "start_s": 1}
    run = Run(load_scenario(scenario(workload=work, events=[])), trace="none")
    run.advance(50.0)
    publications = history(run, Curves(), []).publications
    assert len(publications.t) == len(publications.expected) == len(publications.reached) == 2_000
    assert publications.first + 1_999 == len(run.publications)


def test_the_parameter_check_warns_of_risky_values_and_refuses_invalid_values(server: Serving) -> None:
    def check(params: dict[str, Any]) -> Any:
        return server.http.post("/api/protocols/psvr/check", json={"params": params})

    assert check({"root": "anything"}).json() == []
    [caution] = check({"hello_timeout_s": 2.1}).json()
    assert caution["params"][0] == "hello_timeout_s"
    assert "2.1 s" in caution["text"]
    assert refused(check({"hello_timeout_s": 0.9}), 422)["path"] == "protocol.params.hello_timeout_s"
    assert refused(check({"hello_s": "often"}), 422)["path"] == "protocol.params.hello_s"
    refused(server.http.post("/api/protocols/psfr/check", json={}), 404)


def test_the_radio_route_reports_the_range_and_refuses_invalid_settings(server: Serving) -> None:
    def check(radio: dict[str, Any]) -> Any:
        return server.http.post("/api/radio", json={"radio": radio})

    assert "37 m away" in check({"kind": "log-distance", "mac": "simple"}).json()["summary"]
    assert round(check({"kind": "log-distance"}).json()["range_m"]) == 85  # as in ns-3
    assert check({"kind": "unit-disk"}).json() == {"summary": "", "range_m": None}
    assert refused(check({"kind": "wifi"}), 422)["path"] == "radio.kind"
    assert refused(check({"order": "random", "delay_s": 1.0, "worst_delay_s": 0.5}), 422)["path"] == "radio"
