"""Tests how the server queues, runs, cancels, resumes and deletes sweeps, also when it or its batch process dies."""

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import httpx2
import pytest
from websockets.exceptions import ConnectionClosedError
from websockets.sync.client import connect

from backend.jobs import jobs, scheduler, worker_process
from backend.live.wire.connection import Close
from tests.backend.support import PATIENCE_S, Serving, scenario, serving, settings_for, wait_for

SLOWLY_S = 60.0  # a process takes seconds to start, and again after it died
SCRIPT = Path(__file__).parents[1] / "sweep_worker.py"
Post = Callable[..., dict[str, Any]]


def sweep(name: str = "", **changes: Any) -> dict[str, Any]:
    """Return a sweep document with six runs of a few milliseconds each: three loss rates and two seeds."""
    return {
        "version": 1,
        "name": name,
        "base": scenario(duration_s=5, events=[{"t": 4, "do": "publish", "node": "0", "channel": "c"}]),
        "axes": [{"path": "radio.loss", "values": [0.0, 0.1, 0.2]}],
        "repetitions": 2,
        "metrics": ["all_transmissions", "stabilised_s.tree"],
        **changes,
    }


@pytest.fixture(autouse=True)
def scripted(monkeypatch: pytest.MonkeyPatch) -> Callable[..., None]:
    """Replace the batch process by a script without Spark. Call the returned function to give the script arguments."""

    def begin(*arguments: str) -> None:
        command = [sys.executable, str(SCRIPT), *arguments]
        monkeypatch.setattr(worker_process, "command_of", lambda: command)

    begin()
    return begin


@pytest.fixture
def never_running(monkeypatch: pytest.MonkeyPatch) -> None:
    """Replace the batch process by a process that loads nothing and never gets ready, so that sweeps stay queued."""
    command = [sys.executable, "-S", "-c", "import sys; sys.stdin.readline()"]
    monkeypatch.setattr(worker_process, "command_of", lambda: command)


def post(server: Serving, name: str = "", status: int = 201, **changes: Any) -> dict[str, Any]:
    """Submit a test sweep with these changes, check the response's status, and return its JSON body."""
    response = server.http.post("/api/sweeps", json=sweep(name, **changes))
    assert response.status_code == status, response.text
    return dict(response.json())


def job(server: Serving, id: str) -> dict[str, Any]:
    return dict(server.http.get(f"/api/sweeps/{id}").json())


def until(server: Serving, id: str, state: str, **more: Any) -> dict[str, Any]:
    """Wait until the job has this state and the fields in `more`, and return it."""
    wanted = {"state": state, **more}.items()
    wait_for(lambda: wanted <= job(server, id).items(), f"{id} to be {state}", SLOWLY_S)
    return job(server, id)


def go(server: Serving, id: str) -> None:
    """Let a sweep that the scripted batch process is holding back continue."""
    (server.settings.data / "sweeps" / id / "go").touch()


def played(server: Serving, id: str) -> list[int]:
    """Return the numbers of the chunks that the scripted batch process has simulated, in that order."""
    return [int(n) for n in (server.settings.data / "sweeps" / id / "played").read_text().split()]


def pid(server: Serving) -> int:
    """Return the process id of the server's batch process."""
    found = server.server.state.jobs.scheduler.worker.pid
    assert found is not None
    return int(found)


def alive(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def test_a_submitted_sweep_is_queued_and_runs_to_completion(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    first = post(server, "a question")
    assert (first["state"], first["queue_place"], first["runs"], first["points"]) == ("queued", 1, 6, 3)
    assert first["name"] == "a question"
    done = until(server, first["id"], "done")
    assert (done["done"], done["failed"], done["queue_place"], done["reason"]) == (6, 0, None, None)
    assert done["summary_version"] > 0
    assert server.http.get("/api/sweeps").json() == [done]
    summary = server.http.get(f"/api/sweeps/{first['id']}/summary").json()
    assert summary["runs_done"] == 6
    assert [p["values"] for p in summary["points"]] == [{"radio.loss": x} for x in (0.0, 0.1, 0.2)]


@pytest.mark.slow
def test_submitting_the_same_document_again_returns_the_existing_sweep(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server()
    first = post(server)
    until(server, first["id"], "done")
    before = played(server, first["id"])
    again = post(server, status=200)
    assert (again["id"], again["state"]) == (first["id"], "done")
    spaced = server.http.post(
        "/api/sweeps", content=json.dumps(sweep(), indent=7), headers={"Content-Type": "application/json"}
    )
    assert spaced.json()["id"] == first["id"]
    assert played(server, first["id"]) == before
    assert post(server, repetitions=3)["id"] != first["id"]


@pytest.mark.slow
def test_requesting_a_sweep_estimate_starts_the_batch_process_which_exits_when_idle(
    own_server: Callable[..., Serving], caplog: pytest.LogCaptureFixture
) -> None:
    server = own_server(sweeps_idle_s=2.0)
    response = server.http.post("/api/sweeps/estimate", json=sweep("looked at") | {"method": "compiled"})
    found = response.json()
    assert response.status_code == 200, found
    assert (found["runs"], found["points"], found["method"]) == (6, 3, "compiled")
    assert found["seconds"] > 0
    assert found["metrics"] == ["all_transmissions", "stabilised_s.tree"]
    assert {"delivery_ratio", "sent.PUB"} <= set(found["measurable"])
    batch = server.server.state.jobs.scheduler.worker

    def is_ready_on_request() -> bool:
        """Keep wanting the process, whose start may take longer than the short idle time."""
        assert server.http.post("/api/sweeps/prepare").json()["refusal"] is None
        return batch.ready

    wait_for(lambda: batch.exists, "the estimate to start the process")
    wait_for(is_ready_on_request, "the process to be warm", SLOWLY_S)
    started = pid(server)
    warmed = server.settings.data / "sweeps" / "warmed"
    wait_for(lambda: warmed.exists() and warmed.read_text() == "looked at\n", "the order to load the code")
    server.http.post("/api/sweeps/estimate", json=sweep("looked at again") | {"method": "compiled"})
    os.kill(started, signal.SIGSTOP)  # Spark takes several turns of the scheduler to stop
    batch.message_at -= 600  # as with the default time without a sweep
    wait_for(lambda: batch.stopping, "the order to stop", SLOWLY_S)
    time.sleep(2 * jobs.TURN_S)
    os.kill(started, signal.SIGCONT)
    wait_for(lambda: not batch.exists, "the idle process to end", SLOWLY_S)
    assert "killed" not in caplog.text
    assert warmed.read_text() == "looked at\n", "once is enough"
    assert not alive(started)

    wait_for(is_ready_on_request, "the mere intention to start the process", SLOWLY_S)
    started = pid(server)
    wait_for(lambda: not batch.exists, "the unused process to end", SLOWLY_S)
    assert not alive(started)
    until(server, post(server)["id"], "done")


@pytest.mark.slow
def test_a_cancelled_sweep_keeps_its_finished_runs_and_resumes_after_them(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server()
    id = post(server, "wait")["id"]
    until(server, id, "running", done=1)
    response = server.http.post(f"/api/sweeps/{id}/cancel")
    assert response.json()["state"] == "cancelled", "when it is answered it is over"
    assert response.json()["done"] == 1
    assert played(server, id) == [0]
    started = pid(server)
    go(server, id)
    assert server.http.post(f"/api/sweeps/{id}/resume").json()["state"] == "queued"
    assert until(server, id, "done")["done"] == 6
    assert sorted(played(server, id)) == [0, 1, 2, 3], "no chunk twice, none left out"
    assert pid(server) == started, "the process is still warm"
    assert server.http.post(f"/api/sweeps/{id}/cancel").json()["state"] == "done", "too late"
    assert server.http.post(f"/api/sweeps/{id}/resume").json()["state"] == "done"


@pytest.mark.usefixtures("never_running")
def test_the_cookie_that_owns_sweeps_is_hidden_from_scripts_and_other_sites(own_server) -> None:
    cookie = own_server().http.post("/api/sweeps", json=sweep()).headers["set-cookie"].lower()
    assert "httponly" in cookie
    assert "samesite=strict" in cookie


@pytest.mark.slow
def test_the_operator_can_cancel_any_sweep(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    id = post(server, "wait")["id"]
    with httpx2.Client(base_url=server.http.base_url, headers=server.as_operator) as operator:
        assert [(work["id"], work["kind"]) for work in operator.get("/api/work").json()] == [(id, "sweep")]
        assert operator.delete(f"/api/work/{id}").status_code == 200
        until(server, id, "cancelled")
        assert [(work["id"], work["has_ended"]) for work in operator.get("/api/work").json()] == [(id, True)]


@pytest.mark.slow
def test_a_batch_process_that_ignores_a_cancel_is_killed_and_other_sweeps_continue(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server()
    deaf, other = post(server, "deaf")["id"], post(server, "wait")["id"]
    for id in (deaf, other):
        until(server, id, "running", done=1)
    started = pid(server)
    assert server.http.post(f"/api/sweeps/{deaf}/cancel").json()["state"] == "cancelled"
    assert not alive(started)
    until(server, other, "running")
    go(server, other)
    until(server, other, "done")
    assert server.server.state.jobs.all[other].entry.tries == 0, "it was not to blame"


@pytest.mark.slow
def test_sweeps_beyond_the_concurrency_limit_wait_in_the_queue_in_order(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(sweeps_at_once=2)
    a, b, c, d = (post(server, f"wait {name}")["id"] for name in "abcd")
    for id in (a, b):
        until(server, id, "running")
    assert [job(server, id)["queue_place"] for id in (c, d)] == [1, 2]
    assert job(server, c)["reason"] == "other sweeps are running"
    assert server.http.post(f"/api/sweeps/{c}/cancel").json()["state"] == "cancelled"
    assert job(server, d)["queue_place"] == 1
    go(server, b)
    until(server, b, "done")
    until(server, d, "running")
    assert job(server, a)["state"] == "running"


@pytest.mark.slow
def test_a_crash_of_the_batch_process_loses_no_finished_run(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    id = post(server, "die-once")["id"]
    assert until(server, id, "done")["done"] == 6
    assert sorted(played(server, id)) == [0, 1, 2, 3]


@pytest.mark.slow
def test_a_sweep_that_keeps_crashing_the_batch_process_fails_but_other_sweeps_finish(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server()
    bad, good = post(server, "die")["id"], post(server, "wait")["id"]
    failed = until(server, bad, "failed")
    assert f"died {scheduler.MAX_TRIES} times" in failed["reason"]
    assert failed["reason"].endswith("its last output: out of memory, or so (exit status 3)")
    go(server, good)
    until(server, good, "done")
    assert len(played(server, bad)) == scheduler.MAX_TRIES


@pytest.mark.slow
def test_queued_sweeps_fail_with_the_reason_if_spark_cannot_start(
    own_server: Callable[..., Serving], scripted: Callable[..., None]
) -> None:
    scripted("--trouble", "no Java was found")
    server = own_server()
    id = post(server)["id"]
    assert until(server, id, "failed")["reason"] == "no Java was found"
    warned = server.http.post("/api/sweeps/estimate", json=sweep()).json()["warnings"]
    assert warned[0] == "Spark could not be used the last time: no Java was found"
    assert not server.server.state.jobs.scheduler.worker.exists, "not tried over and over"


@pytest.mark.slow
def test_waiting_in_a_clusters_queue_is_shown_never_times_out_and_can_be_cancelled(
    own_server: Callable[..., Serving], scripted: Callable[..., None], tmp_path: Path
) -> None:
    scripted("--queue", str(tmp_path / "admitted"))
    server, waiting = own_server(), "Spark is waiting in the cluster's queue"
    worker = server.server.state.jobs.scheduler.worker
    id = post(server)["id"]
    until(server, id, "queued", reason=waiting)
    assert server.http.post(f"/api/sweeps/{id}/cancel").json()["state"] == "cancelled"
    wait_for(lambda: not worker.exists, "the process to leave the queue")
    server.http.post(f"/api/sweeps/{id}/resume")
    until(server, id, "queued", reason=waiting)
    process, since = pid(server), worker.message_at
    wait_for(lambda: worker.message_at > since + 1, "the scheduler to take some turns")
    (tmp_path / "admitted").touch()
    until(server, id, "done")
    assert pid(server) == process


@pytest.mark.slow
def test_a_silent_start_of_spark_never_times_out_and_can_be_cancelled(
    own_server: Callable[..., Serving], scripted: Callable[..., None], tmp_path: Path
) -> None:
    scripted("--slow", str(tmp_path / "started"))
    server = own_server()
    planner = server.server.state.jobs.scheduler
    id = post(server)["id"]
    wait_for(lambda: planner.worker.pid, "the process")
    assert server.http.post(f"/api/sweeps/{id}/cancel").json()["state"] == "cancelled"
    wait_for(lambda: not planner.worker.exists, "the start to be given up")
    server.http.post(f"/api/sweeps/{id}/resume")
    wait_for(lambda: planner.worker.pid, "the next process")
    process = pid(server)
    planner.turn(time.monotonic() + 3600)
    assert job(server, id)["reason"] == "Spark is starting"
    (tmp_path / "started").touch()
    until(server, id, "done")
    assert pid(server) == process


@pytest.mark.slow
def test_a_sweep_fails_if_the_batch_process_repeatedly_cannot_start(
    own_server: Callable[..., Serving], scripted: Callable[..., None]
) -> None:
    scripted("--broken", "No module named nowhere")
    server = own_server()
    reason = until(server, post(server)["id"], "failed")["reason"]
    words = "No module named nowhere (exit status 1)"
    assert reason == f"the batch process cannot be started; its last output: {words}"


@pytest.mark.slow
def test_a_sweep_that_fails_says_why_and_can_be_resumed(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    id = post(server, "full")["id"]
    failed = until(server, id, "failed")
    assert (failed["reason"], failed["done"]) == ("No space left on device", 1)
    assert server.http.post(f"/api/sweeps/{id}/resume").json()["reason"] != failed["reason"]


@pytest.mark.slow
def test_a_nearly_full_disk_fails_running_sweeps_with_an_explanation(
    own_server: Callable[..., Serving], monkeypatch: pytest.MonkeyPatch
) -> None:
    server = own_server()
    id = post(server, "wait")["id"]
    until(server, id, "running", done=1)
    monkeypatch.setattr(scheduler, "DISK_INTERVAL_S", 0.0)
    with monkeypatch.context() as patched:
        full = SimpleNamespace(free=7_000_000)
        patched.setattr(shutil, "disk_usage", lambda path: full)
        failed = until(server, id, "failed")
        assert failed["reason"] == "the disk is nearly full: 7 MB are left; free some space, then resume"
        assert failed["done"] == 1
        assert server.http.post(f"/api/sweeps/{id}/resume").status_code == 503, "still full"
    go(server, id)
    assert server.http.post(f"/api/sweeps/{id}/resume").json()["state"] == "queued"
    assert until(server, id, "done")["done"] == 6


@pytest.mark.slow
def test_a_restarted_server_resumes_its_running_and_queued_sweeps(tmp_path: Path) -> None:
    with serving(settings_for(tmp_path, sweeps_at_once=1)) as server:
        running, waiting = post(server, "wait")["id"], post(server, "second")["id"]
        until(server, running, "running", done=1)
        made = {id: job(server, id)["made"] for id in (running, waiting)}
        process = pid(server)
    assert not alive(process), "it must not outlive its server"
    go(server, running)
    with serving(settings_for(tmp_path, sweeps_at_once=1)) as server:
        for id in (running, waiting):
            done = until(server, id, "done")
            assert (done["done"], done["made"]) == (6, made[id])
        assert sorted(played(server, running)) == [0, 1, 2, 3]


@pytest.mark.slow
def test_the_batch_process_exits_when_its_server_is_killed(tmp_path: Path) -> None:
    """Only the end of its standard input tells the batch process to stop."""
    code = f"import backend.jobs.worker_process as w, sys; w.command_of = lambda: [sys.executable, {str(SCRIPT)!r}]; "
    code += "from ringcast.cli import main; sys.exit(main(['serve', '--port', '0']))"
    env = {**os.environ, "RINGCAST_DATA": str(tmp_path / "data")}
    made = subprocess.Popen([sys.executable, "-c", code], env=env, stdout=subprocess.PIPE, text=True)
    assert made.stdout is not None
    with made, made.stdout:
        address = made.stdout.readline().split()[-1]
        with httpx2.Client(base_url=address, timeout=PATIENCE_S) as http:
            id = http.post("/api/sweeps", json=sweep("wait")).json()["id"]
            wait_for(lambda: http.get(f"/api/sweeps/{id}").json()["done"] == 1, "the first chunk", SLOWLY_S)
        made.kill()
        made.wait(PATIENCE_S)
    with serving(settings_for(tmp_path)) as server:  # its own process waits until the other is gone
        until(server, id, "running")
        go(server, id)
        until(server, id, "done")
        assert sorted(played(server, id)) == [0, 1, 2, 3]


@pytest.mark.slow
def test_a_lost_database_is_rebuilt_from_the_result_folders(tmp_path: Path) -> None:
    with serving(settings_for(tmp_path)) as server:
        done, stopped = post(server)["id"], post(server, "wait")["id"]
        until(server, done, "done")
        until(server, stopped, "running", done=1)
        server.http.post(f"/api/sweeps/{stopped}/cancel")
    for file in (tmp_path / "data").glob("ringcast.sqlite3*"):
        file.unlink()
    (tmp_path / "data" / "sweeps" / "something else").mkdir()
    with serving(settings_for(tmp_path)) as server:
        assert {j["id"]: (j["state"], j["done"]) for j in server.http.get("/api/sweeps").json()} == {
            done: ("done", 6),
            stopped: ("cancelled", 1),
        }


@pytest.mark.slow
def test_deleting_a_running_or_finished_sweep_removes_its_results(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    for name, state in (("", "done"), ("wait", "running")):
        id = post(server, name)["id"]
        until(server, id, state)
        assert server.http.delete(f"/api/sweeps/{id}").json() == {"id": id}
        assert server.http.get(f"/api/sweeps/{id}").status_code == 404
        assert not (server.settings.data / "sweeps" / id).exists()
    assert server.http.get("/api/sweeps").json() == []
    assert post(server)["state"] == "queued", "it may come again"


@pytest.mark.usefixtures("never_running")
def test_a_name_with_control_characters_is_kept_in_the_document_but_not_shown(own_server) -> None:
    server = own_server()
    job = post(server, "a\u202eb\x1b")
    assert job["name"] == "a\ufffdb\ufffd"
    assert server.http.get(f"/api/sweeps/{job['id']}/document").json()["name"] == "a\u202eb\x1b"


@pytest.mark.usefixtures("never_running")
def test_a_sweep_that_cannot_be_deleted_stays_listed(own_server, monkeypatch) -> None:
    def read_only(*_: object) -> None:
        raise OSError("read-only file system")

    server = own_server()
    path = f"/api/sweeps/{post(server)['id']}"
    with monkeypatch.context() as patch:
        patch.setattr("backend.jobs.folders.remove", read_only)
        assert (server.http.delete(path).status_code, server.http.get(path).status_code) == (503, 200)
    assert (server.http.delete(path).status_code, server.http.get(path).status_code) == (200, 404)


def messages(server: Serving, id: str) -> tuple[list[dict[str, Any]], int]:
    """Return all messages from a sweep's WebSocket, and its close code."""
    received = []
    address = f"ws://127.0.0.1:{server.port}/api/sweeps/{id}/live"
    cookies = "; ".join(f"{name}={value}" for name, value in server.http.cookies.items())
    with connect(address, additional_headers={"Cookie": cookies}) as socket:
        with suppress(ConnectionClosedError):
            for text in socket:
                received.append(json.loads(text))  # noqa: PERF401 (keep the messages before an error)
        assert socket.close_code is not None
        return received, socket.close_code


@pytest.mark.slow
def test_a_sweeps_websocket_sends_its_progress_and_closes_when_it_ends(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server()
    id = post(server)["id"]
    received, code = messages(server, id)
    assert code == 1000
    assert received[0]["state"] == "queued"
    assert received[-1] == job(server, id)
    assert [m["done"] for m in received] == sorted(m["done"] for m in received)
    assert messages(server, id) == ([job(server, id)], 1000), "one that has ended is told once"
    assert messages(server, "nothing") == ([], 4004)


@pytest.mark.slow
def test_a_sweeps_websocket_closes_when_the_sweep_is_deleted(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    id = post(server, "wait")["id"]
    until(server, id, "running")
    with connect(f"ws://127.0.0.1:{server.port}/api/sweeps/{id}/live") as socket:
        assert json.loads(socket.recv(PATIENCE_S))["state"] == "running"
        wait_for(lambda: server.server.state.jobs.all[id].watchers == 1, "the watcher")
        socket.send("not a ping")
        socket.send(json.dumps({"type": "ping", "ref": 7}))
        answers = iter(lambda: json.loads(socket.recv(PATIENCE_S)), None)
        assert next(answer for answer in answers if "state" not in answer) == {"type": "pong", "ref": 7}
        server.http.delete(f"/api/sweeps/{id}")
        with suppress(ConnectionClosedError):
            for text in socket:
                assert json.loads(text)["state"] in ("running", "cancelled")
        assert socket.close_code in (1000, 4004)


@pytest.mark.slow
def test_the_server_shuts_down_cleanly_while_the_batch_process_is_starting(tmp_path: Path) -> None:
    with serving(settings_for(tmp_path)) as server:
        id = post(server)["id"]
        batch = server.server.state.jobs.scheduler.worker
        wait_for(lambda: batch.exists, "the process to be started")
        with connect(f"ws://127.0.0.1:{server.port}/api/sweeps/{id}/live") as socket:
            assert json.loads(socket.recv(PATIENCE_S))["reason"] == "Spark is starting"
            server.server.should_exit = True
            with suppress(ConnectionClosedError):
                for text in socket:
                    assert json.loads(text)["state"] == "queued"
            assert socket.close_code == Close.RESTARTING
    assert not batch.exists


@pytest.mark.slow
def test_a_sweep_waits_while_another_server_uses_the_same_data_folder(
    own_server: Callable[..., Serving],
) -> None:
    first = own_server()
    until(first, post(first, "wait")["id"], "running")
    second = own_server()
    id = post(second)["id"]
    words = "another server works in the same folder"
    wait_for(lambda: job(second, id)["reason"] == words, "the other server to be noticed")
