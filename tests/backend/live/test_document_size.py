"""Tests that live commands cannot grow a scenario beyond the size at which it opens again."""

import pytest

from backend.live.tracks import document_size

MOST = 6_000


@pytest.mark.slow
@pytest.mark.parametrize(
    "event",
    [
        {"do": "note", "text": "ü" * 300},
        {"do": "fail-node", "nodes": 100},  # the document lists the chosen nodes
    ],
    ids=["long text", "many nodes"],
)
def test_a_full_document_refuses_commands_and_still_opens(own_server, monkeypatch, event):
    monkeypatch.setattr(document_size, "MAX_DOCUMENT", MOST)
    monkeypatch.setattr(document_size, "RESERVE", 300)
    server = own_server(max_body=MOST)
    session = server.create(topology={"kind": "line", "n": 100}, events=[])
    with server.viewer(session) as owner:
        answers = [owner.command(k, **event) for k in range(15)]
        assert (answers[0]["type"], answers[-1]["message"]) == ("done", "the document is full")
        file = server.http.get(f"/api/sessions/{session['id']}/scenario")
        assert MOST - 1_200 < len(file.content) <= MOST
        assert len(file.json()["events"]) == sum(answer["type"] == "done" for answer in answers)
        server.create({"scenario": file.json()})
        owner.send(type="undo", ref=20)
        owner.until("done")
        assert [owner.command(k, **event)["type"] for k in (21, 22)] == ["done", "error"]
