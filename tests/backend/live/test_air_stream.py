"""Tests that viewers who ask for it get the frames of publications, once and completely."""

import json
from types import SimpleNamespace

from backend.live._air_stream import LISTS, AirStream
from backend.live.viewer import Viewer as SessionViewer
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.backend.support import Viewer, kind
from tests.engine.run.test_air import LORA, placed, recorded
from tests.engine.support import document_of, publish, subscribe

TOPOLOGY = placed({"P": (0, 0), "N": (100, 0), "F": (1100, 0), "S": (2000, 0)})
DOCUMENT = document_of("managed-flooding", TOPOLOGY, [subscribe("S"), publish("P", 1)], 12, radio=LORA)


def joined(news):
    assert [one["is_whole"] for one in news] == [True] + [False] * (len(news) - 1)
    return news[-1]["air"] | {name: [x for one in news for x in one["air"][name]] for name in LISTS}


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


def test_a_lagging_viewer_catches_up_and_nothing_is_recorded_without_viewers():
    run, viewer, news = Run(load_scenario(DOCUMENT)), SessionViewer(SimpleNamespace(), "watcher", 1.0), []
    viewer.wants_air, viewer.send = True, lambda text: news.append(json.loads(text))
    stream = AirStream(run)
    stream.watch([viewer])
    for t in range(1, 13):
        viewer.lagging = 2 < t < 12
        run.advance(t)
        stream.read(run.drain())
        stream.emit()
    assert (joined(news), len(news)) == (recorded(DOCUMENT)[1][0], 3)
    stream.watch([])
    assert (run.simulation.sim.on_withheld, run.simulation.sim.radio._watch) == (None, None)
