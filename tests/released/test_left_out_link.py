"""Version 2.5.0 had the link a–c in this scenario, and a correction of the noise has made it too weak."""

import json

from backend.lessons.document import LessonFile
from backend.lessons.play import Player
from engine.scenario.scenario import as_document
from engine.scenario.share_link import decode
from tests.backend.support import kind, serving, settings_for

LINK = (
    "s1.fVTRDsIgDPwXnjeDIzPsWxYegKoxMSNxe92_e6WZI8p8gT60zV3bO0nTOobhQkPUdDVEnM2V3amvVxocb3F2O0DsZ_6DLgq8c"
    "4Z3tCDP5qOcZGYm9f4_8_LSvdMriitivD1TIratUtGbuaV7C79d_BQF7wMypQDVtLZHfim4Q5cbBXwA-BGv0PgQcs2393nF7HIY9"
    "jAqxj9PL26ISRuNJttvG-scG8HCW1jfnKalQg"
)
"""A share link of 2.5.0, whose second event cuts a–c at 10 s."""


def test_the_link_opens_and_its_session_is_restored_with_a_further_command_on_that_link(tmp_path):
    burst = {"do": "loss-burst", "link": ["a", "c"], "loss": 1, "duration_s": 1}
    with serving(settings_for(tmp_path)) as server:
        session = server.create({"link": LINK, "play": False})
        with server.viewer(session) as viewer:
            viewer.until(lambda m: kind(m) == "run" and m["t"] == 30)
            assert viewer.command(1, **burst)["type"] == "done"
    with serving(settings_for(tmp_path)) as server:
        report = server.http.get(f"/api/sessions/{session['id']}/report").json()
    assert [event["do"] for event in report["scenario"]["events"]][1::2] == ["fail-link", "loss-burst"]
    assert any(warning.startswith("events[1]: fail-link and 1 later") for warning in report["warnings"])


def test_viewers_get_the_warning_and_a_note_when_the_run_reaches_the_command(tmp_path):
    body = {"scenario": as_document(decode(LINK).scenario), "play": False}
    with serving(settings_for(tmp_path)) as server, server.viewer(server.create(body)) as viewer:
        viewer.send(type="speed", value=100)
        viewer.send(type="play")
        cut = viewer.until(lambda m: kind(m) == "event" and m["index"] == 1)
        viewer.send(type="pause")
        state = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
    assert (cut["event"]["do"], cut["named"]["do"]) == ("fail-link", "note")
    assert cut["named"]["text"] == "“Cut” had no effect, because the radio leaves out the link a–c"
    assert state["warning_details"][-1]["text"].startswith("Command 2: “Cut” had no effect")


def test_a_lesson_may_still_label_that_link():
    scenario = json.dumps(as_document(decode(LINK).scenario))
    text = f"Format: 5\n# Title\n```json\n{scenario}\n```\n## A\nLabel: a–c = weak"
    (step,) = Player(LessonFile("x.md", text)).lesson.steps
    assert [label.at for label in step.labels] == [["a", "c"]]
