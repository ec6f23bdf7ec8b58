"""Kills the processes of a server at random moments, and checks that nothing is lost.

    python -m tests.backend.kills 50

In turn it kills the server, the session processes, the batch process and Java, while a client gives commands and a sweep
runs. No confirmed command may be missing from the session's document, and each run of the sweep must appear exactly once.
"""

import csv
import io
import os
import signal
import subprocess
import sys
import time
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory
from typing import Any

import httpx2

from tests.backend.support import Viewer, kind, scenario

PARTS = ("server", "session processes", "batch process", "Java")
PATIENCE_S = 120.0
SWEEP: dict[str, Any] = {
    "version": 1,
    "name": "killed",
    "base": scenario(duration_s=60),
    "axes": [{"path": "radio.loss", "from": 0.0, "to": 0.2, "count": 3}],
    "metrics": ["all_transmissions"],
}


class Victim:
    """The server under test, with the commands that it has confirmed."""

    def __init__(self, folder: Path, port: int) -> None:
        changes = {"DATA": str(folder), "CREATE_BURST": "100000"}
        self.env = {**os.environ, **{f"RINGCAST_{name}": value for name, value in changes.items()}}
        self.port = port
        self.log = (folder / "log").open("a")
        self.confirmed: list[str] = []
        self.http = httpx2.Client(base_url=f"http://127.0.0.1:{port}", timeout=PATIENCE_S)
        self.start()

    def start(self) -> None:
        command = [sys.executable, "-m", "ringcast", "serve", "--port", str(self.port)]
        self.process = subprocess.Popen(
            command, env=self.env, stdout=subprocess.PIPE, stderr=self.log, text=True
        )
        assert self.process.stdout is not None
        assert self.process.stdout.readline().startswith("Ringcast is at"), "the server did not start"

    def ask(self, path: str) -> dict[str, Any]:
        """Return the JSON response to a GET request, retrying on status 503 while a killed session restarts."""
        while (response := self.http.get(path)).status_code == 503:
            time.sleep(0.2)
        answer: dict[str, Any] = response.raise_for_status().json()
        return answer

    def go_on_with(self, sweep: str) -> dict[str, Any]:
        """Return a sweep's state. If it has failed after three kills in a row, resume it first, as a user would."""
        state = self.ask(f"/api/sweeps/{sweep}")
        if state["state"] == "failed":
            assert "died 3 times" in state["reason"], state
            state = self.http.post(f"/api/sweeps/{sweep}/resume").raise_for_status().json()
        return state

    def start_sweep(self, number: int) -> str:
        """Start a sweep that is different for each `number`, and return its id."""
        response = self.http.post("/api/sweeps", json=SWEEP | {"repetitions": 2_000 + number})
        return str(response.raise_for_status().json()["id"])

    def wait_for_runs(self, sweep: str) -> bool:
        """Wait until the sweep has finished more runs and return True, or return False once the sweep is done."""
        before = self.go_on_with(sweep)["done"]
        while (state := self.go_on_with(sweep))["state"] != "done":
            if state["done"] > before:
                return True
            time.sleep(0.2)
        return False

    def count_runs(self, sweep: str) -> int:
        """Wait until a sweep is done, assert that each run has exactly one row, and return the number of runs."""
        while self.wait_for_runs(sweep):
            pass
        runs = int(self.go_on_with(sweep)["runs"])
        rows = csv.DictReader(io.StringIO(self.http.get(f"/api/sweeps/{sweep}/rows.csv").text))
        assert [int(row["run"]) for row in rows] == list(range(runs))
        return runs

    def pids(self, part: str) -> list[int]:
        """Return the process ids of one of the server's `PARTS`."""
        if part == "server":
            return [self.process.pid]
        if part == "session processes":
            makers = [pid for pid in children(self.process.pid) if "forkserver" in command_line(pid)]
            return [pid for maker in makers for pid in children(maker)]
        batch = [pid for pid in children(self.process.pid) if "spark_batch" in command_line(pid)]
        if part == "batch process":
            return batch
        return [java for pid in batch for java in children(pid) if "java" in command_line(java)[:200]]

    def kill(self, part: str) -> None:
        """Kill the processes of one of the `PARTS` as soon as they exist. A killed server is started again."""
        end = time.monotonic() + PATIENCE_S
        while not (found := self.pids(part)):
            assert time.monotonic() < end, f"there is no {part}"
            time.sleep(0.1)
        for pid in found:
            try:
                os.kill(pid, signal.SIGKILL)
            except ProcessLookupError:
                continue
        if part == "server":
            self.process.wait()
            self.start()


def children(pid: int) -> list[int]:
    """Return the ids of a process's children."""
    found: list[int] = []
    for task in Path(f"/proc/{pid}/task").glob("*/children"):
        try:
            found += map(int, task.read_text().split())
        except OSError:
            continue
    return found


def command_line(pid: int) -> str:
    """Return a process's command line, or "" if it has ended."""
    try:
        return Path(f"/proc/{pid}/cmdline").read_text().replace("\0", " ")
    except OSError:
        return ""


def give_commands(victim: Victim, session: dict[str, Any], until: float) -> None:
    """Send publish commands as quickly as the server confirms them until the time `until`, and record each."""
    with Viewer(f"ws://127.0.0.1:{victim.port}{session['ws']}", session["token"]) as viewer:
        viewer.until(lambda m: kind(m) in ("run", "welcome") and m.get("run", m)["replaying"] is None)
        while time.monotonic() < until:
            data = f"number {len(victim.confirmed)}"
            done = viewer.command(1, do="publish", node="0", channel="c", data=data)
            assert kind(done) == "done", done
            victim.confirmed.append(data)


def say(line: str) -> None:
    sys.stdout.write(line + "\n")
    sys.stdout.flush()


def main(kills: int, port: int = 8799) -> int:
    """Kill a part of the server `kills` times, and assert that no command and no run is lost."""
    r = Random(kills)
    with TemporaryDirectory() as name:
        victim = Victim(Path(name), port)
        try:
            session = victim.http.post("/api/sessions", json={"scenario": scenario()}).json()
            job, runs = victim.start_sweep(kills), 0
            for number in range(kills):
                part = PARTS[number % len(PARTS)]
                if number % 3 == 0:  # else Spark would always be killed while it starts
                    victim.wait_for_runs(job)
                if victim.go_on_with(job)["state"] == "done":
                    runs += victim.count_runs(job)
                    job = victim.start_sweep(number)
                give_commands(victim, session, time.monotonic() + r.uniform(0.2, 3.0))
                victim.kill(part)
                document = victim.ask(f"/api/sessions/{session['id']}/scenario")
                kept = [event.get("data") for event in document["events"] if event["do"] == "publish"]
                missing = set(victim.confirmed) - set(kept)
                assert not missing, f"lost after the {part} was killed: {sorted(missing)}"
                state = victim.go_on_with(job)
                say(f"{number + 1}: {part}, {len(kept)} commands, {state['done']} of {state['runs']} runs")
            runs += victim.count_runs(job)
        finally:
            victim.process.terminate()
            victim.process.wait(60)
            victim.http.close()
            victim.log.close()
    say(f"{kills} kills: {len(victim.confirmed)} confirmed commands and {runs} runs are there, each once")
    return 0


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1])))
