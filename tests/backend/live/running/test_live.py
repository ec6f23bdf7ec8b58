"""Tests a live session through a client: watching, running, commands, steps, undo, leaving and returning."""

from copy import deepcopy
from typing import Any

import pytest

from backend import examples
from backend.live.wire.connection import VERSION
from backend.live.wire.inspection import Inspect
from backend.live.wire.welcome import Welcome
from tests.backend.decode import Frame
from tests.backend.support import Serving, kind, scenario

pytestmark = pytest.mark.hosts("local", "processes")

FIG5 = {"example": "psvr-fig5", "play": False, "from_s": 0}


def test_the_websocket_welcome_message_describes_the_session_and_the_state_of_its_run(
    server: Serving,
) -> None:
    session = server.create()
    with server.viewer(session) as viewer:
        welcome = viewer.all("welcome")[0]
        assert welcome["v"] == VERSION
        assert welcome["session"] == session["id"]
        assert welcome["role"] == "owner"
        assert welcome["scenario"]["name"] == "a line of five"
        assert [m["name"] for m in welcome["protocol"]["messages"]][:2] == ["PUB", "SUB"]
        assert welcome["columns"][0] == "flags"
        assert welcome["layers"] == ["neighbourhood", "tree", "ring", "pubsub"]
        assert welcome["world"]["links"] == [0, 1, 1, 2, 2, 3, 3, 4]
        assert welcome["world"]["components"] == [5]
        assert welcome["run"]["playing"] is False
        Welcome.model_validate(welcome)
        first = viewer.frames()[0]
        assert (first.n, first.m, first.epoch) == (5, 4, welcome["world"]["epoch"])


def test_mobile_clients_change_position_between_state_frames_while_routers_do_not(server: Serving) -> None:
    walk = {"kind": "waypoint", "speed_m_per_s": 60, "width_m": 400, "height_m": 400}
    zones = {"kind": "zones", "Z": 2, "clients": 4}
    session = server.create(topology=zones, protocol={"name": "hash"}, mobility=walk, events=[])
    with server.viewer(session) as viewer:
        before = viewer.mirror.places or []
        viewer.send(type="speed", value=20)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 8)
        after = viewer.mirror.places or []
        stand = [a == b for a, b in zip(before, after, strict=True)]
        assert stand == [True] * (len(before) - 4) + [False] * 4


@pytest.mark.parametrize(
    ("unit", "radio", "apart_m"),
    [(None, "ideal", None), ("m", "ideal", 0.5), ("km", "ideal", 500), ("km", "lora", 500)],
)
def test_the_world_gives_the_scale_of_real_positions(
    server: Serving, unit: str | None, radio: str, apart_m: float | None
) -> None:
    nodes = [{"id": "0", "x": 0, "y": 0}, {"id": "4", "x": 0.5, "y": 0}]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["0", "4"]], "unit": unit}
    session = server.create({"scenario": scenario(topology=topology, radio={"kind": radio}), "play": False})
    with server.viewer(session) as viewer:
        world = viewer.all("welcome")[0]["world"]
        assert (world["unit_m"] and world["unit_m"] * world["x"][1]) == apart_m


def test_frames_carry_the_coordinates_of_mobile_nodes(server: Serving) -> None:
    walk = {"kind": "waypoint", "speed_m_per_s": 8, "width_m": 110, "height_m": 90}
    topology = {"kind": "geometric", "n": 5, "side_m": 80, "range_m": 50}
    session = server.create({"scenario": scenario(topology=topology, mobility=walk), "play": False})
    with server.viewer(session) as viewer:
        world = viewer.all("welcome")[0]["world"]
        assert world["corners"] == [0, 0, 110, 90]
        assert len(world["links"]) == 2 * 10
        before = viewer.mirror.places or []
        assert [x for x, _ in before] == pytest.approx(world["x"])
        assert [y for _, y in before] == pytest.approx(world["y"])
        viewer.send(type="speed", value=20)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 5)
        assert all(a != b for a, b in zip(before, viewer.mirror.places or [], strict=True))
        worlds = [len(world["channels"]) for world in viewer.all("world")]
        assert len(set(worlds)) == len(worlds), "only a new channel makes the network a new one"


@pytest.mark.slow
def test_a_late_viewer_gets_the_history_of_broker_attachments(server: Serving) -> None:
    session = server.create({"example": "out-of-reach"})
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 60)
        viewer.send(type="pause")
        viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        with server.viewer(session) as newcomer:
            welcome = newcomer.all("welcome")[0]
    ids, attached = welcome["world"]["ids"], welcome["history"]["attached"]
    brokers = [b for v, b in zip(attached["node"], attached["broker"], strict=True) if ids[v] == "s"]
    assert [ids[b] if b >= 0 else None for b in brokers][-3:] == ["b2", None, "b5"]
    assert attached["t"] == sorted(attached["t"])


def test_virtual_time_stops_while_the_run_is_paused(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.send(type="speed", value=20)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 2)
        viewer.send(type="pause")
        held = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        viewer.send(type="ping", ref=1)
        viewer.until("pong")
        assert all(frame.t <= held["t"] for frame in viewer.frames())


def test_delta_frames_add_up_to_the_complete_frame_that_a_new_viewer_gets(server: Serving) -> None:
    session = server.create(
        {"scenario": scenario(topology={"kind": "gnp", "n": 40, "mean_degree": 4}, protocol={"name": "psvr"})}
    )
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=50)
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 30)
        for ref, node in enumerate(("7", "9", "11")):
            viewer.command(ref, do="fail-node", node=node)
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 60)
        viewer.send(type="pause")
        viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        with server.viewer(session, owner=False) as other:
            viewer.until(lambda m: kind(m) == "run" and m["viewers"] == 2)
            assert other.mirror.number == viewer.mirror.number
            assert other.mirror.state() == viewer.mirror.state()
            flags, links = other.mirror.columns[0], other.mirror.links
            assert [v for v, bits in enumerate(flags) if not bits & 1] == [7, 9, 11]
            assert any(byte & 3 == 0 for byte in links)
            assert any(byte == 15 for byte in links)


def test_the_effect_of_a_command_is_in_the_next_frame(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        before = len(viewer.frames())
        done = viewer.command(5, do="fail-node", node="2")
        assert done == {"type": "done", "ref": 5, "index": 1}
        assert len(viewer.frames()) == before + 1
        assert viewer.mirror.columns[0][2] & 1 == 0
        event = viewer.all("event")[-1]
        assert event["event"] == {"t": 0.0, "do": "fail-node", "node": "2"}
        assert event["by"] == "owner"


def test_two_viewers_see_the_same_state_and_only_the_owner_can_give_commands(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        assert watcher.all("welcome")[0]["role"] == "watcher"
        watcher.send(type="command", ref=3, event={"do": "fail-node", "node": "1"})
        refused = watcher.until("error")
        assert (refused["ref"], refused["message"]) == (3, "only the owner can do that")
        watcher.send(type="play")
        assert watcher.until("error")["ref"] is None
        owner.command(1, do="fail-node", node="3")
        event = watcher.until("event")
        assert event["event"]["node"] == "3"
        watcher.send(type="ping", ref=2)
        watcher.until("pong")
        assert watcher.mirror.state() == owner.mirror.state()


def test_watchers_receive_the_map_view_of_the_presenter_who_sees_how_many_are_following(
    server: Serving,
) -> None:
    session = server.create()
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        usual = {"type": "looked", "box": None, "pane": None, "selected": [], "lesson": None}
        assert watcher.until("looked") == usual
        owner.send(type="look", box=[0.0, 1.0, 2.0, 3.0])
        assert watcher.until("looked")["box"] == [0.0, 1.0, 2.0, 3.0]
        owner.send(type="look", box=[0.0, 1.0, 2.0, 3.0], pane="overlay")
        assert watcher.until("looked")["pane"] == "overlay"
        with server.viewer(session, owner=False) as late:
            assert late.until("looked") == {**usual, "box": [0.0, 1.0, 2.0, 3.0], "pane": "overlay"}
            late.send(type="follow", value=False)
            state = owner.until(lambda m: kind(m) == "run" and m["viewers"] == 3 and m["followers"] == 1)
            assert not state["playing"]
        watcher.send(type="look", box=None)
        assert watcher.until("error")["path"] == "look"


def test_frames_and_log_show_the_publication_route_of_figure_5_of_the_psvr_paper(server: Serving) -> None:
    """Fig. 5: PUB⟨7,8⟩ from 6, PUB⟨2,6⟩ from 8, PUB⟨3,4⟩ from 2; three messages in flight between the right nodes."""
    with server.viewer(server.create(FIG5)) as viewer:
        welcome = viewer.all("welcome")[0]
        ids = welcome["world"]["ids"]
        pub = next(k for k, m in enumerate(welcome["protocol"]["messages"]) if m["name"] == "PUB")
        viewer.send(type="speed", value=50)
        viewer.send(type="play")
        done = viewer.until(lambda m: kind(m) == "publication" and m["id"] == "p1" and m["done"])
        assert [
            (group["state"], group["expected"], sorted(group["ids"])) for group in done["subscribers"]
        ] == [("arrived", True, ["a", "b"])]
        assert {node: d["hops"] for node, d in done["delivered"].items()} == {"b": 1, "a": 2}
        assert (done["messages"], done["duplicates"]) == (3, 0)
        flown = [s for f in viewer.frames() for s in f.sends if s[7] == pub and s[6] == done["number"]]
        assert [(ids[s[2]], ids[s[3]], s[4], s[5]) for s in flown] == [
            ("d", "b", 6, 7),
            ("d", "c", 8, 2),
            ("c", "a", 2, 3),
        ]
        assert all(s[1] == pytest.approx(0.4) for s in flown)
        delivered = [ids[d[1]] for f in viewer.frames() for d in f.deliveries if d[2] == done["number"]]
        assert delivered == ["b", "a"]
        viewer.until(lambda m: kind(m) == "log" and any(line["kind"] == "completion" for line in m["lines"]))
        log = [line for message in viewer.all("log") for line in message["lines"]]
        # The run continues, so the log may already have lines about later publications.
        lines = {line["kind"]: line for line in log if line.get("publication") == "p1"}
        assert (lines["publication"]["channel"], lines["publication"]["expected"]) == ("news", 2)
        assert lines["completion"]["seconds"] == pytest.approx(0.8)
        assert (lines["completion"]["messages"], lines["completion"]["duplicates"]) == (3, 0)
        sent = next(line for line in log if line["kind"] == "send" and line["message"] == "PUB")
        assert (ids[sent["to"]], sent["fields"]) == ("b", {"from_pos": 6, "goal": 7, "ep": 8})


def test_counts_of_incorrect_node_variables_reach_viewers_in_frames_and_in_the_history(
    server: Serving,
) -> None:
    session = server.create(FIG5)
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        viewer.until(
            lambda m: isinstance(m, Frame) and any(s[0] > 30 and s[1] == (0, 0, 0, 0) for s in m.samples)
        )
        viewer.send(type="pause")
        viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        samples = [s for f in viewer.frames() for s in f.samples]
        assert [t for t, _ in samples] == sorted(t for t, _ in samples)
        assert samples[0][1][1] > 0
        with server.viewer(session, owner=False) as late:
            history = late.all("welcome")[0]["history"]
            assert history["t"] == [t for t, _ in samples]
            assert list(zip(*history["wrong"], strict=True)) == [wrong for _, wrong in samples]
            assert all(since is not None for since in history["since"])


def test_control_messages_are_streamed_only_to_viewers_who_ask_for_them(server: Serving) -> None:
    session = server.create(FIG5)
    with server.viewer(session) as viewer, server.viewer(session, owner=False) as plain:
        names = [m["name"] for m in viewer.all("welcome")[0]["protocol"]["messages"]]
        viewer.send(type="show", messages=["BEACON"])
        viewer.send(type="ping", ref=1)
        viewer.until("pong")
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and any(names[s[7]] == "BEACON" for s in m.sends))
        plain.until(lambda m: isinstance(m, Frame) and m.number == viewer.mirror.number)
        assert {names[s[7]] for f in plain.frames() for s in f.sends} <= {"PUB", "SUB"}
        assert plain.mirror.state() == viewer.mirror.state()
        viewer.send(type="show", messages=["NONSENSE"])
        assert "BEACON" in viewer.until("error")["allowed"]


def test_selecting_a_node_streams_the_state_and_the_messages_of_that_node_to_the_viewer(
    server: Serving,
) -> None:
    with server.viewer(server.create(FIG5)) as viewer:
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        viewer.until(lambda m: kind(m) == "publication" and m["done"])
        viewer.send(type="select", node="d", channel="news")
        inspect = viewer.until("inspect")
        Inspect.model_validate(inspect)
        assert (inspect["node"], inspect["name"]) == ("d", "d")
        assert [layer["name"] for layer in inspect["layers"]] == ["neighbourhood", "tree", "ring", "pubsub"]
        table = inspect["table"]
        assert [row["cells"][0] for row in table["rows"]] == ["6", "8"]
        assert table["rows"][0]["cells"][1] == "7 (b)"
        assert any(row["in_use"] for row in table["rows"])
        assert {line["kind"] for line in inspect["messages"]} >= {"send", "receive"}
        later = viewer.until("inspect")
        assert later["t"] > inspect["t"]
        viewer.send(type="select", node="nobody")
        assert viewer.until("error")["path"] == "select.node"


def test_a_step_advances_the_run_by_one_event_or_one_round(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 0)
        viewer.send(type="step", what="event")
        first = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        viewer.send(type="step", what="event")
        second = viewer.until(lambda m: kind(m) == "run" and m["events"] > first["events"])
        viewer.send(type="step", what="event")
        third = viewer.until(lambda m: kind(m) == "run" and m["events"] > second["events"])
        assert third["events"] == second["events"] + 1
        viewer.send(type="step", what="round")
        later = viewer.until(lambda m: kind(m) == "run" and m["t"] > third["t"] + 0.5)
        assert later["events"] > third["events"] + 10
        assert not later["playing"]


def test_undo_goes_back_to_the_moment_before_the_command(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.send(type="speed", value=50)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 20)
        viewer.send(type="pause")
        held = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        before = deepcopy(viewer.mirror.state())
        viewer.command(1, do="fail-node", node="2")
        viewer.command(2, do="fail-link", link=["0", "1"])
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > held["t"] + 5)
        viewer.send(type="undo", ref=3)
        assert viewer.until("done") == {"type": "done", "ref": 3, "index": 2}
        viewer.send(type="pause")
        viewer.until(lambda m: kind(m) == "run" and not m["playing"])
        viewer.send(type="undo", ref=4)
        assert viewer.until("done") == {"type": "done", "ref": 4, "index": 1}
        back = viewer.all("run")[-1]
        assert (back["t"], back["digest"]) == (held["t"], held["digest"])
        assert (back["replaying"], back["undoable"]) == (None, 0)
        viewer.send(type="ping", ref=5)
        viewer.until("pong")
        assert viewer.mirror.state() == before
        viewer.send(type="undo", ref=6)
        assert viewer.until("error")["message"] == "there is nothing to undo"


def test_adding_a_node_sends_the_new_network_before_the_next_frame(server: Serving) -> None:
    session = server.create()
    with server.viewer(session) as viewer, server.viewer(session, owner=False) as watcher:
        epoch = viewer.all("welcome")[0]["world"]["epoch"]
        viewer.command(1, do="add-node", id="new", x=10, y=20, links=["4"])
        watcher.until(lambda m: isinstance(m, Frame) and m.n == 6)
        for each in (viewer, watcher):
            world, frame = each.all("world")[-1], each.frames()[-1]
            assert world["ids"][-1] == "new"
            assert world["epoch"] > epoch
            assert world["links"][-2:] == [4, 5]
            assert (frame.kind, frame.n, frame.epoch) == (1, 6, world["epoch"])
            assert each.messages.index(world) < each.messages.index(frame)


def test_a_new_channel_reaches_the_viewers(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        viewer.command(1, do="subscribe", node="1", channel="brand new")
        assert viewer.all("world")[-1]["channels"] == ["brand new"]


def test_an_invalid_command_gets_an_error_with_allowed_values_and_changes_nothing(server: Serving) -> None:
    wrong: list[dict[str, Any]] = [
        {"do": "fail-node", "node": "nobody"},
        {"do": "fail-link", "link": ["0", "4"]},
        {"do": "explode", "node": "1"},
        {"do": "publish", "node": "1"},
        {"do": "set-loss", "loss": 7},
        {"do": "corrupt", "node": "1", "layer": "roof"},
        {"do": "subscribe", "node": "1", "channel": "c", "extra": 1},
        {"do": "fail-node", "node": "1", "t": 5},
        {},
    ]
    session = server.create()
    with server.viewer(session) as viewer:
        digest = viewer.all("welcome")[0]["run"]["digest"]
        for ref, event in enumerate(wrong):
            answer = viewer.command(ref, **event)
            assert kind(answer) == "error", event
            assert answer["path"].startswith("event"), answer
            assert answer["allowed"], answer
            assert answer["message"], answer
        assert server.http.get(f"/api/sessions/{session['id']}").json()["digest"] == digest
        assert len(server.http.get(f"/api/sessions/{session['id']}/scenario").json()["events"]) == 1


@pytest.mark.slow
def test_the_default_example_has_converged_and_is_running_when_a_viewer_connects(server: Serving) -> None:
    session = server.create({"example": "first-visit"})
    info = server.http.get(f"/api/sessions/{session['id']}").json()
    assert not info["playing"], "time must not pass before anybody watches"
    with server.viewer(session) as viewer:
        welcome = viewer.all("welcome")[0]
        assert len(welcome["world"]["ids"]) == 210
        assert welcome["run"]["playing"] is True
        assert welcome["run"]["t"] == examples.from_s("first-visit")
        assert [counts[-1] for counts in welcome["history"]["wrong"]] == [0, 0, 0, 0]
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 21.2)
        viewer.until(lambda m: kind(m) == "publication" and m["delivered"])


def test_a_cached_example_has_the_same_digest_as_one_simulated_from_the_start(server: Serving) -> None:
    name = "psvr-fig5"
    first, second = (server.create({"example": name, "play": False}) for _ in range(2))
    whole = server.create({"example": name, "play": False, "from_s": examples.from_s(name)})
    with server.viewer(whole) as viewer:
        digest = viewer.until(lambda m: kind(m) == "run" and m["replaying"] is None)["digest"]
    for session in (first, second):
        with server.viewer(session) as viewer:
            assert viewer.all("welcome")[0]["run"]["digest"] == digest


def test_invalid_speeds_are_refused_and_the_achieved_speed_is_reported(server: Serving) -> None:
    with server.viewer(server.create()) as viewer:
        for value in (0, 0.05, 101, -1, "fast", None):
            viewer.send(type="speed", value=value)
            assert viewer.until("error")["path"] == "value"
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        run = viewer.until(lambda m: kind(m) == "run" and m["t"] > 50)
        assert run["speed"] == 100
        assert 0 < run["achieved"] <= 130
