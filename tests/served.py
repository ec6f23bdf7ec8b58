"""Starts `ringcast serve` as a separate process, and acts as a visitor of that server."""

import os
import re
import signal
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

import httpx2

from backend.settings import ROOT
from tests.backend.decode import Frame
from tests.backend.support import Viewer, kind, scenario, wait_for

RINGCAST = Path(sys.executable).with_name("ringcast")
PATIENCE_S = 180.0
SWEEP = {
    "version": 1,
    "base": scenario(duration_s=5),
    "axes": [{"path": "radio.loss", "values": [0.0, 0.1]}],
    "repetitions": 2,
    "method": "interpreted",
}


def like_macos(home):
    """The environment of a user of macOS, as far as Linux can imitate it."""
    outside = {k: v for k, v in os.environ.items() if not k.startswith("XDG_") and k != "RINGCAST_DATA"}
    return outside | {"HOME": str(home), "PYTHONPATH": f"{ROOT / 'tests' / 'like_macos'}:{ROOT}"}


def start(*arguments, cwd=None, env=None):
    """Start `ringcast` with these arguments in its own process group, and return the process."""
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    return subprocess.Popen([RINGCAST, *arguments], cwd=cwd, env=env, start_new_session=True, **pipes)


def run(*arguments, cwd=None, env=None):
    """Run `ringcast` with these arguments, assert that it succeeds, and return its output."""
    with start(*arguments, cwd=cwd, env=env) as process:
        out, errors = process.communicate()
    assert process.returncode == 0, errors.decode()
    return out.decode()


@contextmanager
def visiting(process):
    """Yield an HTTP client for the server in this process. Afterwards, check that Ctrl-C stops the server cleanly."""
    with process:
        try:
            line = process.stdout.readline().decode()
            found = re.match(r"Ringcast is at (http://127\.0\.0\.1:\d+)/", line)
            assert found, line or process.stderr.read().decode()
            with httpx2.Client(base_url=found[1], timeout=PATIENCE_S) as http:
                yield http
            os.killpg(process.pid, signal.SIGINT)
            errors = process.communicate(timeout=PATIENCE_S)[1].decode(errors="replace")
            assert process.returncode == 0, errors
            # A spawned process that is just starting cannot ignore Ctrl-C yet.
            assert errors.count("Traceback") <= errors.count("\nKeyboardInterrupt"), errors
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)


def viewer_of(http, session):
    """Return a WebSocket client that is connected to a session as its owner."""
    return Viewer(f"ws://127.0.0.1:{http.base_url.port}{session['ws']}", session["token"])


def create(http, **changes):
    """Create a paused session from the test scenario with these changes, and return the server's JSON response."""
    response = http.post("/api/sessions", json={"scenario": scenario(**changes), "play": False})
    assert response.status_code == 201, response.text
    return response.json()


def publish_and_pause(http, session):
    """Run a session from `create` until a publication has arrived, pause it, and return the state of the run."""
    with viewer_of(http, session) as viewer:
        viewer.until("welcome")
        viewer.send(type="speed", value=20)
        viewer.send(type="play")
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 20)
        assert kind(viewer.command(1, do="publish", node="0", channel="c", data="δ→")) == "done"
        published = viewer.mirror.t
        viewer.until(lambda m: isinstance(m, Frame) and m.t > published + 10)
        viewer.send(type="pause")
        state = viewer.until(lambda m: kind(m) == "run" and not m["playing"])
    with viewer_of(http, session) as viewer:
        [publication] = viewer.until("welcome")["publications"]
    assert (publication["data"], len(publication["delivered"])) == ("δ→", 1)
    return state


def outgrow_200_mb(http):
    """Request a session that needs more than 200 MB, and return the error message that the visitor gets."""
    large = scenario(topology={"kind": "gnp", "n": 20_000, "mean_degree": 12.0})
    response = http.post("/api/sessions", json={"scenario": large})
    if response.status_code != 201:
        return response.json()["error"]["message"]
    with viewer_of(http, response.json()) as viewer:
        return viewer.until_closed()[0]["message"]


def sweep_to_its_end(http):
    """Start a small sweep as the web UI does, wait until it ends, and return its final status."""
    estimate = http.post("/api/sweeps/estimate", json=SWEEP)
    assert (estimate.status_code, estimate.json()["runs"]) == (200, 4)
    address = f"/api/sweeps/{http.post('/api/sweeps', json=SWEEP).json()['id']}"
    wait_for(lambda: http.get(address).json()["state"] in ("done", "failed"), "the sweep", PATIENCE_S)
    return http.get(address).json()
