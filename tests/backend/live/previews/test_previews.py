"""Tests previews over a session's socket: the moment that they are about, what they leave alone, and their limits."""

import threading

import pytest

from backend import examples
from backend.live.playback.clock import Pace
from backend.live.previews import preview_answers
from backend.live.previews import preview_queue as previews_module
from backend.live.previews.preview_answers import Moment
from backend.live.streaming import preview_limits
from engine.run.interactive import preview as _preview
from engine.run.interactive.preview import Trial
from tests.backend.live.timeline.test_past import ask, play_to, shown
from tests.backend.live.tracks.test_tracks import watch
from tests.backend.support import PATIENCE_S, kind, scenario, subscribers_in
from tests.engine.plain.test_tools import LINE, loaded
from tests.engine.support import publish, subscribe

FLOOD = {"protocol": {"name": "flooding"}}
CLASS = """from ringcast import Protocol

class Odd(Protocol):
    def start(self):
        {start}

    def publish(self, p):
        print("published")
        {publish}
"""


def preview(viewer, ref=1, **fields):
    """Request a preview, and return the answer."""
    viewer.send(type="preview", ref=ref, **fields)
    return viewer.until(lambda m: kind(m) in ("previewed", "error") and m["ref"] == ref)


def missed(outcome):
    return subscribers_in(outcome, "missed")


def unreachable(outcome):
    return subscribers_in(outcome, "out-of-reach", "switched-off")


def reason(viewer, **fields):
    """Return why there is no preview from node 0, or None if there is a preview."""
    answer = preview(viewer, **({"node": "0"} | fields))
    assert bool(answer["outcomes"]) != bool(answer["none"])
    return answer["none"] and answer["none"]["reason"]


def paused_at(server, t, document=None, **changes):
    """Create a session that is paused at time t."""
    return server.create({"scenario": document or scenario(**FLOOD | changes), "from_s": t, "play": False})


@pytest.fixture
def copies(monkeypatch):
    """Count snapshots and copies. While `gate` is cleared, a copy waits, and `started` tells that it does."""

    class Copies:
        snapshots, made, gate, started = 0, 0, threading.Event(), threading.Event()

    of, resume = Moment.of, Trial.resume

    def counted_of(track):
        Copies.snapshots += 1
        return of(track)

    def counted_resume(*arguments):
        Copies.made += 1
        is_first = not Copies.started.is_set()
        Copies.started.set()
        assert not is_first or Copies.gate.wait(PATIENCE_S)
        return resume(*arguments)

    Copies.gate.set()
    monkeypatch.setattr(Moment, "of", counted_of)
    monkeypatch.setattr(Trial, "resume", counted_resume)
    yield Copies
    Copies.gate.set()


@pytest.mark.hosts("local", "processes")
def test_a_link_is_tried_with_the_publishers_of_the_scenario_and_the_run_stays_unchanged(server):
    session = paused_at(server, 23.5, examples.scenario("psvr-fig5"))
    with server.viewer(session) as owner:
        report = server.http.get(f"/api/sessions/{session['id']}/report").json()
        answer = preview(owner, fail=["e", "c"])
        assert (answer["t"], answer["by_chance"]) == (23.5, False)
        assert [
            (o["node"], {v: d["hops"] for v, d in o["delivered"].items()}, missed(o), o["transmissions"])
            for o in answer["outcomes"]
        ] == [("r", {"b": 3}, ["a"], 4), ("d", {"a": 2, "b": 1}, [], 3)]
        (outcome,) = preview(owner, fail=["d"])["outcomes"]
        assert (outcome["node"], list(outcome["delivered"]), unreachable(outcome)) == ("r", ["a"], ["b"])
        assert (subscribers_in(outcome, "switched-off"), outcome["is_by_subscriber"]) == ([], False)
        (outcome,) = preview(owner, node="a", fail=["b"])["outcomes"]
        assert (subscribers_in(outcome, "switched-off"), outcome["is_by_subscriber"]) == (["b"], True)
        assert server.http.get(f"/api/sessions/{session['id']}/report").json() == report


@pytest.mark.slow
def test_previews_while_playing_leave_the_digest_of_a_lossy_run_alone(server):
    lossy, digests = {"radio": {"kind": "ideal", "loss": 0.2}}, []
    for previews in (0, 10):
        with server.viewer(server.create(**lossy)) as owner:
            owner.send(type="speed", value=20)
            owner.send(type="until", what="time", t=20)
            assert all(preview(owner, node="0", fail=["2"])["by_chance"] for _ in range(previews))
            owner.seen = 0
            digests.append(owner.until(lambda m: kind(m) == "run" and m["t"] == 20)["digest"])
    assert digests[0] == digests[1]


@pytest.mark.slow
def test_each_track_previews_the_past_and_a_branch_as_the_command_then_acts(server):
    session = server.create(compare=[FLOOD])
    with server.viewer(session) as owner, watch(server, session["id"] + ".1") as compared:
        play_to(owner, 20.1)
        owner.command(1, do="fail-node", node="3")  # it would meet the publication of 20 s
        play_to(owner, 25)
        assert unreachable(preview(owner, node="0")["outcomes"][0]) == ["4"]
        owner.send(type="seek", t=20)
        answers = [preview(owner, node="0"), preview(compared, node="0")]
        shown_outcomes = [answer["outcomes"][0] for answer in answers]
        assert [answer["t"] for answer in answers] == [20, 20]
        owner.command(2, do="publish", node="0", channel="c")
        play_to(owner, 24)
        for viewer, outcome in zip((owner, compared), shown_outcomes, strict=True):
            viewer.seen = 0
            real = viewer.until(lambda m: kind(m) == "publication" and m["final"])
            assert (real["delivered"], real["messages"]) == (outcome["delivered"], outcome["transmissions"])
            assert list(real["delivered"]) == ["4"]
        assert shown_outcomes[0]["transmissions"] != shown_outcomes[1]["transmissions"]
        ask(owner, "switch", 3, branch=owner.all("branches")[-1]["others"][0]["id"])
        assert unreachable(preview(compared, node="0")["outcomes"][0]) == ["4"]
        owner.send(type="seek", t=3)
        shown(owner, 3)
        assert preview(owner, node="0")["t"] == 3


def test_the_latest_request_wins_and_a_paused_run_needs_one_snapshot(server, copies):
    with server.viewer(paused_at(server, 2)) as owner:
        copies.gate.clear()
        owner.send(type="preview", ref=1, node="0")
        assert copies.started.wait(PATIENCE_S)
        for ref in (2, 3, 4):
            owner.send(type="preview", ref=ref, node=str(ref - 1))
        owner.send(type="ping", ref=0)
        owner.until("pong")
        copies.gate.set()
        assert owner.until("previewed")["outcomes"][0]["node"] == "3"
        assert preview(owner, 5, node="3")["outcomes"][0]["node"] == "3"
        assert [m["ref"] for m in owner.all("previewed")] == [4, 5]
        assert (copies.snapshots, copies.made) == (1, 2)
        owner.command(6, do="fail-link", link=["3", "4"])
        assert unreachable(preview(owner, 7, node="3")["outcomes"][0]) == ["4"]


def test_a_repeated_request_does_not_abandon_the_unfinished_preview(server, copies):
    with server.viewer(paused_at(server, 2)) as owner:
        copies.gate.clear()
        owner.send(type="preview", ref=1, node="0")
        assert copies.started.wait(PATIENCE_S)
        owner.send(type="preview", ref=2, node="0", holds=True)
        owner.send(type="ping", ref=0)
        owner.until("pong")
        copies.gate.set()
        answer = owner.until(lambda m: kind(m) == "previewed" and m["ref"] == 2)
        assert (list(answer["outcomes"][0]["delivered"]), copies.made) == (["4"], 1)


@pytest.mark.parametrize("release", ["cancel", "request", "disconnect"])
def test_only_the_owner_holds_a_run_that_has_fallen_behind(server, monkeypatch, release):
    monkeypatch.setattr(Pace, "achieved", lambda pace: 0.1 * pace.speed)
    session = paused_at(server, 2)
    with server.viewer(session, owner=False) as watcher:

        def state(held):
            watcher.send(type="ping", ref=0)
            watcher.until("pong")
            return watcher.until(lambda m: kind(m) == "run" and m["playing"] and m["held"] == held)

        assert reason(watcher, holds=True) is None
        with server.viewer(session) as owner:
            owner.send(type="play")
            state(held=False)
            t = preview(owner, node="0", holds=True)["t"]
            assert state(held=True)["t"] == t
            if release != "disconnect":
                owner.send(type="preview", ref=2, node="0" if release == "request" else None)
                state(held=False)
        watcher.until(lambda m: kind(m) == "run" and m["t"] > t and not m["held"])


def test_the_owner_does_not_wait_for_a_watcher_and_a_cancelled_request_gets_no_answer(server, copies):
    session = paused_at(server, 2)
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        copies.gate.clear()
        watcher.send(type="preview", ref=7, node="1")
        assert copies.started.wait(PATIENCE_S)
        assert reason(owner) is None
        assert kind(owner.command(2, do="fail-node", node="2")) == "done"
        watcher.send(type="preview", ref=8)
        watcher.send(type="ping", ref=0)
        watcher.until("pong")
        copies.gate.set()
        assert reason(watcher) is None
        assert [m["ref"] for m in watcher.all("previewed")] == [1]


@pytest.mark.parametrize(("share", "other"), [("WATCHER_SHARE", None), ("AUDIENCE_SHARE", "busy")])
def test_watchers_have_a_share_of_the_cpu_time(server, monkeypatch, copies, share, other):
    monkeypatch.setattr(previews_module, share, 1e-9)
    session = paused_at(server, 2)
    with (
        server.viewer(session) as owner,
        server.viewer(session, owner=False) as first,
        server.viewer(session, owner=False) as second,
    ):
        assert [reason(first), reason(first, node="1"), copies.made] == [None, "busy", 1]
        assert reason(second, node="2") == other
        assert [reason(owner, node=node) for node in "13"] == [None, None]


def test_previews_count_towards_the_limit_on_messages(own_server):
    server = own_server(command_rate=0.001, command_burst=2)
    with server.viewer(paused_at(server, 2)) as owner:
        assert [reason(owner), reason(owner)] == [None, None]
        assert preview(owner, 9, node="0")["message"].startswith("too many messages")


def test_a_large_run_tries_one_publisher_and_an_expensive_preview_is_refused(server, monkeypatch):
    events = [subscribe("4"), publish("0", 50), publish("1", 51)]
    with server.viewer(paused_at(server, 2, events=events)) as owner:
        monkeypatch.setattr(preview_answers, "SMALL", 4)
        assert [o["node"] for o in preview(owner, fail=["2"])["outcomes"]] == ["0"]
        monkeypatch.setattr(_preview, "MOST_EVENTS", 1)
        assert reason(owner) == "too-large"


@pytest.mark.parametrize(
    ("nodes", "announced", "reasons"),
    [
        (100, "all", [None, None]),
        (101, "owner", [None, "playing"]),
        (250, "owner", [None, "playing"]),
        (251, "nobody", ["playing", "playing"]),
        (501, "nobody", ["too-large", "too-large"]),
    ],
)
def test_the_size_of_a_playing_run_decides_who_gets_a_preview(server, monkeypatch, nodes, announced, reasons):
    monkeypatch.setattr(preview_limits, "copy_size", lambda run: nodes)
    session = paused_at(server, 2)
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        assert reason(watcher) == (None if nodes <= 500 else "too-large")
        owner.send(type="play")
        assert watcher.until(lambda m: kind(m) == "run" and m["playing"])["previews_for"] == announced
        assert [reason(owner), reason(watcher)] == reasons


def test_without_a_publisher_a_node_at_the_failure_publishes(server):
    with server.viewer(paused_at(server, 2)) as owner:
        # The scenario has no publisher, so an end of the link publishes on the subscribed channel.
        (outcome,) = preview(owner, fail=["1", "2"])["outcomes"]
        assert (outcome["node"], outcome["channel"], unreachable(outcome)) == ("1", "c", ["4"])


def test_no_preview_reveals_a_hidden_fault(server):
    plant = {"t": 2.1, "do": "plant", "fault": "silent-node", "where": ["3"]}
    session = paused_at(server, 2, events=[subscribe("4"), plant], compare=[{"protocol": {"name": "shen"}}])
    with server.viewer(session) as owner, watch(server, session["id"] + ".1") as compared:
        assert reason(owner) == "hidden-fault"  # it would be hidden while the publication travels
        play_to(owner, 3)
        assert [reason(owner), reason(compared)] == ["hidden-fault"] * 2
        owner.command(1, do="guess", where=["3"])
        assert [reason(owner), reason(compared)] == [None, None]


def test_no_preview_reveals_the_answer_to_an_open_question(server):
    session = paused_at(server, 2)
    with server.viewer(session) as owner, server.viewer(session, owner=False) as watcher:
        step = {"name": "first", "step": 2}
        for message, reasons in [
            ({"type": "look", "box": None, "lesson": step | {"has_run": False}}, [None, "question"]),
            ({"type": "look", "box": None, "lesson": step | {"has_run": True}}, [None, None]),
            ({"type": "ask", "question": "Who misses it?", "about": "node"}, ["question", "question"]),
            ({"type": "close-poll"}, [None, None]),
        ]:
            owner.send(**message)
            watcher.until(lambda m: kind(m) == "polled" or (kind(m) == "looked" and m["lesson"]))
            assert [reason(owner), reason(watcher)] == reasons


@pytest.mark.usefixtures("own_registry")
@pytest.mark.parametrize(
    ("start", "rule", "expected"),
    [("pass", "pass", None), ("pass", "1 / 0", "error"), ("self.g = (x for x in [1])", "pass", "unsaved")],
)
def test_a_class_that_prints_raises_or_cannot_be_saved_continues(server, capsys, start, rule, expected):
    loaded(CLASS.format(start=start, publish=rule))
    # The server caches the moment by its scenario, so each class needs a scenario of its own.
    changes = {"name": str(expected), "protocol": {"name": "odd"}, "events": LINE["events"][:1]}
    session = paused_at(server, 1.5, LINE | changes)
    with server.viewer(session) as owner:
        assert reason(owner, node="a") == expected
        assert play_to(owner, 2)["stopped"] == ""
    assert "published" not in capsys.readouterr().out
