"""Tests that the socket's bytes, air time and energy equal those of the report, and go only to viewers who ask."""

import pytest

from tests.backend.live.timeline.test_past import play_to, shown
from tests.backend.support import kind, scenario, wait_for
from tests.engine.run.measure.test_radio_budget import one_percent

pytestmark = pytest.mark.hosts("local", "processes")

EVENTS = [
    {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
    {"t": 20, "do": "publish", "node": "0", "channel": "c"},
    {"t": 22, "do": "fail-node", "node": "3"},
]
FLOODING = {"protocol": {"name": "flooding"}}


def reported(server, t, **changes):
    """Return `radio_use` from the report of a separate session that was simulated to time t without a viewer."""
    id = server.create({"scenario": scenario(events=EVENTS, **changes), "from_s": t, "play": False})["id"]
    wait_for(lambda: server.http.get(f"/api/sessions/{id}").json()["t"] == t, "the replay")
    return server.http.get(f"/api/sessions/{id}/report").json()["radio_use"]


def check(viewer, t, tint, report):
    """Wait for the `radio-use` message for time t and this tint, and assert that it agrees with the report."""
    found = viewer.until(lambda m: kind(m) == "radio-use" and (m["t"], m["tint"]) == (t, tint))
    assert found["values"] == pytest.approx(report["nodes"].get(tint, []), abs=1e-9)
    assert found["total"] == pytest.approx(report["total"], abs=1e-9)
    assert found["total"]["publication_bytes"] > 0
    assert found["busiest"] == report["busiest"]["node"]
    assert found["most_energy_j"] == pytest.approx(report["busiest"]["energy_j"], abs=1e-9)


@pytest.mark.slow
def test_the_byte_and_energy_metrics_that_viewers_receive_match_the_run_report_for_the_same_time(server):
    session = server.create(events=EVENTS, compare=[FLOODING])
    with (
        server.viewer(session) as owner,
        server.viewer(session, owner=False) as watcher,
        server.viewer({"ws": f"/ws/{session['id']}.1"}, owner=False) as track,
    ):
        watcher.send(type="show", messages=[], tint="energy_j")
        track.send(type="show", messages=[], tint="bytes")
        play_to(owner, 24.0)
        check(watcher, 24.0, "energy_j", reported(server, 24))
        check(track, 24.0, "bytes", reported(server, 24, **FLOODING))

        owner.send(type="seek", t=21.0)
        shown(owner, 21.0)
        report, flooded = reported(server, 21), reported(server, 21, **FLOODING)
        check(watcher, 21.0, "energy_j", report)
        check(track, 21.0, "bytes", flooded)
        watcher.send(type="show", messages=[], totals=True)
        check(watcher, 21.0, None, report)

        owner.send(type="select", node="3")
        own = owner.until("inspect")["radio_use"]
        assert own == pytest.approx({name: report["nodes"][name][3] for name in report["total"]}, abs=1e-9)
        assert not owner.all("radio-use")

        runs = server.http.get(f"/api/sessions/{session['id']}/comparison").json()["runs"]
        for figures, expected in zip(runs.values(), (report, flooded), strict=True):
            assert figures["most_bytes"] == max(expected["nodes"]["bytes"])
            for name in ("bytes", "air_time_s", "energy_j"):
                assert figures[name] == pytest.approx(expected["total"][name], abs=1e-9)


@pytest.mark.slow
def test_viewers_receive_the_share_of_air_time_the_battery_life_and_the_warning(server):
    document = one_percent(battery_mah=3000, duty_cycle=0.005)
    with server.viewer(server.create({"scenario": document, "play": False})) as viewer:
        viewer.send(type="show", messages=[], totals=True)
        play_to(viewer, document["duration_s"])
        found = viewer.until(lambda m: kind(m) == "radio-use" and m["t"] == document["duration_s"])
        expected = {"node": "b", "air_time_share": 0.01, "battery_days": pytest.approx(21.8, abs=0.01)}
        assert found["budget"] == found["first_empty"] == expected
        assert found["warnings"][0].startswith("Node b sent for 1 % of the time")
        viewer.send(type="select", node="a")
        assert viewer.until("inspect")["budget"]["battery_days"] == pytest.approx(3000 / 4.6 / 24)


def test_an_unknown_metric_for_colouring_nodes_is_refused(server):
    with server.viewer(server.create()) as viewer:
        viewer.send(type="show", messages=[], tint="count")
        assert "tint" in viewer.until("error")["path"]


@pytest.mark.parametrize(("duty_cycle", "warns"), [(0.005, True), (0.02, False)])
@pytest.mark.slow
def test_the_warnings_of_the_run_include_the_duty_cycle(server, duty_cycle, warns):
    document = one_percent(duty_cycle=duty_cycle)
    with server.viewer(server.create({"scenario": document, "play": False})) as viewer:
        play_to(viewer, document["duration_s"])
        assert any("duty_cycle allows" in text for text in viewer.all("run")[-1]["warnings"]) == warns
