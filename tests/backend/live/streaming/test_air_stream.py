"""Tests that viewers who ask for it get the frames of publications, once and completely."""

import asyncio
import json
from types import SimpleNamespace

import pytest

from backend.live.streaming import deferred_descriptions
from backend.live.streaming.description_stream import KINDS, DescriptionStream
from backend.live.streaming.viewer import Viewer as SessionViewer
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import Viewer, kind
from tests.engine.run.air.test_air import LORA, placed, recorded
from tests.engine.support import document_of, publish, subscribe

TOPOLOGY = placed({"P": (0, 0), "N": (100, 0), "F": (1100, 0), "S": (2000, 0)})
DOCUMENT = document_of("managed-flooding", TOPOLOGY, [subscribe("S"), publish("P", 1)], 12, radio=LORA)


def joined(news):
    assert [one["is_whole"] for one in news] == [True] + [False] * (len(news) - 1)
    return news[-1]["air"] | {
        name: [x for one in news for x in one["air"][name]] for name in KINDS["air"].lists
    }


def test_the_stream_and_why_describe_the_same_frames_and_an_old_client_gets_no_new_message(server):
    session = server.create({"scenario": DOCUMENT, "play": False, "from_s": 0})
    with (
        server.viewer(session) as old,
        Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False) as new,
    ):
        new.send(type="hello", v=1, air=True)
        new.until("welcome")
        old.send(type="speed", value=50)
        old.send(type="play")
        for viewer in (old, new):
            assert viewer.until(lambda m: kind(m) == "publication" and m["final"])["is_broadcast"]
        why = server.http.get(f"/api/sessions/{session['id']}/publications/1/why").json()
        assert joined(new.all("air")) == why["air"] == recorded(DOCUMENT)[1][0]
        assert not old.all("air")


FOUR = {**DOCUMENT, "events": [subscribe("S"), *(publish("P", t) for t in (1, 11, 21, 31))], "duration_s": 45}


def joining(server, session, token=None):
    viewer = Viewer(f"ws://127.0.0.1:{server.port}{session['ws']}", hello=False)
    viewer.send(type="hello", v=1, air=True, token=token)
    return viewer


@pytest.fixture
def lecture(server):
    """Yield a session that is paused after four publications, its presenter, and the id of its open poll."""
    session = server.create({"scenario": FOUR, "play": False, "from_s": 0})
    with joining(server, session, session["token"]) as owner:
        owner.send(type="speed", value=100)
        owner.send(type="play")
        owner.until(lambda m: kind(m) == "publication" and m["number"] == 4 and m["final"])
        owner.send(type="pause")
        owner.send(type="ask", question="Which?", about="option", options=["a", "b"])
        yield session, owner, owner.until("polled")["poll"]["id"]


def descriptions(viewer):
    numbers = dict.fromkeys(one["air"]["number"] for one in viewer.all("air"))
    return {n: joined([one for one in viewer.all("air") if one["air"]["number"] == n]) for n in numbers}


def test_a_late_viewer_gets_the_picture_the_poll_and_its_vote_before_any_description(
    server, lecture, monkeypatch
):
    monkeypatch.setattr(deferred_descriptions, "PATIENCE_S", 600)
    session, owner, poll = lecture
    with joining(server, session) as late:
        assert late.until("deferred")["left"] == 4
        assert late.frames()
        assert late.all("polled")
        # Each vote is confirmed before the description that is asked for after it.
        for serial, left in enumerate((3, 2, 1, 0)):
            late.send(type="vote", ref=serial, poll=poll, voter="v" * 16, answer=["a"], serial=serial)
            late.send(type="more")
            assert late.until("voted")["answer"] == ["a"]
            assert len(late.all("air")) == serial
            assert late.until("deferred")["left"] == left
        assert list(descriptions(late)) == [4, 3, 2, 1]
        assert descriptions(late) == descriptions(owner)


def test_a_client_that_never_asks_still_gets_every_description(server, lecture, monkeypatch):
    monkeypatch.setattr(deferred_descriptions, "PATIENCE_S", 0.001)
    session, owner, _ = lecture
    with joining(server, session) as late:
        late.until(lambda m: kind(m) == "deferred" and m["left"] == 0)
        assert descriptions(late) == descriptions(owner)


def test_a_jump_in_time_discards_the_deferred_descriptions(server, lecture, monkeypatch):
    monkeypatch.setattr(deferred_descriptions, "PATIENCE_S", 600)
    session, owner, _ = lecture
    with joining(server, session) as late:
        late.until("deferred")
        owner.send(type="seek", t=0.5)
        late.until(lambda m: kind(m) == "run" and m["jumps"] > 0 and m["t"] == 0.5)
        late.send(type="more")
        assert late.until("deferred")["left"] == 0
        assert not late.all("air")


def test_every_request_is_answered_with_a_count_even_if_its_description_is_gone():
    """A client asks for no replay until the count is 0, and the server may discard the descriptions at any moment."""

    async def counts():
        sent = []
        queue = deferred_descriptions.DeferredQueue(lambda message: sent.append(message.left))
        queue.waiting.update(dict.fromkeys("abc", lambda: None))
        queue.announce()
        queue.ask()
        queue.waiting.clear()  # a jump in time, before the viewer's queue has drained
        queue.announce()
        queue.ask()
        return sent

    assert asyncio.run(counts()) == [3, 2, 0]


def test_a_description_that_grows_while_it_is_deferred_arrives_once_and_completely():
    run, viewer, news = Run(load_scenario(DOCUMENT)), SessionViewer(SimpleNamespace(), "watcher", 1.0), []
    viewer.wants_air, viewer.send = True, lambda text: news.append(json.loads(text))
    stream = DescriptionStream(run)
    stream.watch([viewer])
    for t in range(1, 13):
        viewer.wants_full = t == 2  # it has lagged, and gets its complete frame
        run.advance(t)
        stream.read(run.drain())
        stream.emit()
    assert len(news) == 1
    viewer.deferred.ask()
    assert (joined(news), len(news)) == (recorded(DOCUMENT)[1][0], 2)


def test_a_lagging_viewer_catches_up_and_nothing_is_recorded_without_viewers():
    run, viewer, news = Run(load_scenario(DOCUMENT)), SessionViewer(SimpleNamespace(), "watcher", 1.0), []
    viewer.wants_air, viewer.wants_full = True, False
    viewer.send = lambda text: news.append(json.loads(text))
    stream = DescriptionStream(run)
    stream.watch([viewer])
    for t in range(1, 13):
        viewer.lagging = 2 < t < 12
        run.advance(t)
        stream.read(run.drain())
        stream.emit()
    assert (joined(news), len(news)) == (recorded(DOCUMENT)[1][0], 3)
    stream.watch([])
    assert (run.simulation.sim.on_withheld, run.simulation.sim.radio.watch) == (None, None)


def test_the_stream_a_preview_and_why_describe_the_same_copies_on_the_ring(server):
    events = [subscribe("2", t=10), subscribe("3", t=10)]
    document = document_of(
        "psvr", {"kind": "grid", "rows": 2, "cols": 2}, events, 30, radio={"kind": "ideal", "delay_s": 0.1}
    )
    session = server.create({"scenario": document, "play": False, "from_s": 20})
    with joining(server, session, session["token"]) as owner:
        owner.until(lambda m: kind(m) in ("welcome", "run") and m.get("run", m)["replaying"] is None)
        owner.send(type="preview", ref=1, node="0", channel="c")
        previewed = owner.until("previewed")["outcomes"][0]["intervals"]
        owner.command(2, do="publish", node="0", channel="c")
        owner.send(type="play")
        owner.until(lambda m: kind(m) == "publication" and m["final"])
        news = [one["intervals"] for one in owner.all("intervals")]
        streamed = news[-1] | {
            name: [x for one in news for x in one[name]] for name in KINDS["intervals"].lists
        }
        why = server.http.get(f"/api/sessions/{session['id']}/publications/1/why").json()
        assert streamed == previewed == why["intervals"]
        assert [end["fate"] for end in streamed["ends"]].count("delivered") == 2
