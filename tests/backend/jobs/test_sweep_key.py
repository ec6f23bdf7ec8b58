"""Tests that a server with a sweep key runs sweeps only for clients with the key, and shows results to everybody."""

import asyncio
import sys

import httpx2
import pytest

from backend.jobs.scheduler import Scheduler
from backend.settings import Settings
from engine.core.errors import ScenarioError
from ringcast.cli import parser
from tests.backend.jobs.test_sweeps import go, scripted, sweep, until  # noqa: F401
from tests.backend.support import settings_for

KEY = "correct-horse-battery"
HEADER = "ringcast-sweep-key"
RIGHT, WRONG = {HEADER: KEY}, {HEADER: KEY[:-1]}


@pytest.mark.slow
def test_starting_or_resuming_a_sweep_needs_the_key_but_reading_results_does_not(
    own_server, monkeypatch, caplog
):
    server, prepared = own_server(sweep_key=KEY), []
    http, document = server.http, sweep("wait")
    monkeypatch.setattr(server.server.state.jobs.scheduler, "prepare", lambda *sweep: prepared.append(sweep))
    assert http.post("/api/sweeps/estimate", json=document).json()["runs"] == 6
    assert http.post("/api/sweeps/estimate", json=document, headers=WRONG).status_code == 403
    assert http.post("/api/sweeps/prepare").json()["needs_key"]
    assert http.post("/api/sweeps/prepare", headers=WRONG).status_code == 403
    assert not prepared
    assert http.post("/api/sweeps/estimate", json=document, headers=RIGHT).status_code == 200
    assert len(prepared) == 1
    assert http.post("/api/sweeps/prepare", headers=RIGHT).status_code == 200
    assert prepared[1:] == [()]

    def check_refused(path):
        for headers in ({}, WRONG, {HEADER: "ä".encode()}, server.as_operator):
            answer = http.post(path, json=document, headers=headers, params=RIGHT)
            assert (answer.status_code, answer.json()["error"]["path"]) == (403, HEADER)
            assert KEY[:-1] not in answer.text

    check_refused("/api/sweeps")
    assert http.get("/api/sweeps").json() == []
    id = http.post("/api/sweeps", json=document, headers=RIGHT).json()["id"]
    assert http.post(f"/api/sweeps/{id}/cancel").status_code == 200
    check_refused(f"/api/sweeps/{id}/resume")
    until(server, id, "cancelled")
    assert http.post(f"/api/sweeps/{id}/resume", headers=RIGHT).status_code == 200
    go(server, id)
    until(server, id, "done")
    with httpx2.Client(base_url=http.base_url) as other:
        for part in ("", "/summary", "/document", "/runs/0"):
            assert other.get(f"/api/sweeps/{id}{part}").status_code == 200
        assert other.get("/api/work", headers={"Authorization": f"Bearer {KEY}", **RIGHT}).status_code == 403
    assert KEY not in caplog.text + repr(server.settings)


@pytest.mark.slow
def test_wrong_sweep_keys_are_rate_limited_without_locking_out_other_browsers(own_server):
    server = own_server(sweep_key=KEY)

    def resume(client, headers):
        return client.post("/api/sweeps/unknown/resume", headers=headers).status_code

    assert [resume(server.http, WRONG) for _ in range(11)] == [403] * 10 + [429]
    assert resume(server.http, RIGHT) == 429
    with httpx2.Client(base_url=server.http.base_url) as browser:
        browser.get("/")
        assert {resume(browser, RIGHT) for _ in range(12)} == {404}


def test_a_server_without_a_sweep_key_ignores_the_key_header(server):
    assert server.http.post("/api/sweeps/unknown/resume", headers=WRONG).status_code == 404


@pytest.mark.parametrize("key", ["hunter2", "hunter2 with some spaces", "hunter2-äöü-äöü-äöü"])
def test_an_invalid_sweep_key_setting_is_refused_without_revealing_it(key):
    with pytest.raises(ScenarioError, match="RINGCAST_SWEEP_KEY") as refusal:
        Settings.from_env({"RINGCAST_SWEEP_KEY": key})
    assert "hunter2" not in str(refusal.value) + str(refusal.value.as_dict())


@pytest.mark.parametrize("text", [None, "\n"])
def test_the_server_does_not_start_with_a_missing_or_empty_key_file(tmp_path, capsys, text):
    file = tmp_path / "key"
    if text is not None:
        file.write_text(text)
    with pytest.raises(SystemExit, match="2"):
        parser().parse_args(["serve", "--sweep-key-file", str(file)])
    assert "--sweep-key-file: the file" in capsys.readouterr().err


def test_the_token_of_a_master_is_not_in_the_command_line_of_the_batch_process(tmp_path):
    master, messages = "sc://localhost:443/;token=secret", []
    code = "import json, os; print(json.dumps({'is': 'waiting', 'reason': os.environ['RINGCAST_MASTER']}))"

    async def start():
        worker = Scheduler(settings_for(tmp_path, master=master), tmp_path, {}).worker
        assert "secret" not in " ".join(worker.command)
        ended = asyncio.Event()
        worker.command, worker.on_message, worker.on_exit = (
            [sys.executable, "-c", code],
            messages.append,
            ended.set,
        )
        worker.start()
        await ended.wait()

    asyncio.run(start())
    assert master in str(messages)
