"""Tests the batch process that the server starts: its JSON messages, and what remains after it is killed."""

import errno
import io
import json
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from engine.sweeps import Folder, Plan
from spark_batch.commands import worker as batch
from spark_batch.driver.job import Job
from tests.engine.support import long_unless
from tests.spark_batch.gate import Gate
from tests.spark_batch.support import folder, plain_loop, rows, sweep

Line = dict[str, Any]


class Worker:
    """`python -m spark_batch worker`, in a process group of its own."""

    def __init__(self, *options: str, gate: Gate | None = None) -> None:
        program = gate.command if gate else [sys.executable, "-m", "spark_batch"]
        self.process = subprocess.Popen(
            [*program, "worker", *options],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        self.lines: list[Line] = []

    def say(self, **what: object) -> None:
        """Send a command to the process as a line of JSON."""
        assert self.process.stdin is not None
        self.process.stdin.write(json.dumps(what) + "\n")
        self.process.stdin.flush()

    def until(self, right: Callable[[Line], bool]) -> Line:
        """Read messages until one satisfies `right`, and return it. Fail if a job ends first."""
        assert self.process.stdout is not None
        for line in self.process.stdout:
            self.lines.append(json.loads(line))
            if right(self.lines[-1]):
                return self.lines[-1]
            assert self.lines[-1]["is"] != "ended", self.lines[-3:]
        raise AssertionError(f"it ended with {self.process.wait()} after {self.lines[-3:]}")

    def ended(self, job: str) -> Line:
        """Wait for the message that this job has ended, and return it."""
        return self.until(lambda line: line["is"] == "ended" and line["job"] == job)

    def close(self) -> None:
        assert self.process.stdin is not None
        assert self.process.stdout is not None
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()
        self.process.stdin.close()
        self.process.stdout.close()


@pytest.fixture
def worker() -> Iterator[Callable[..., Worker]]:
    """Yield a function that starts a batch process with these options, and close all such processes afterwards."""
    made: list[Worker] = []

    def make(*options: str, gate: Gate | None = None) -> Worker:
        made.append(Worker(*options, gate=gate))
        return made[-1]

    yield make
    for one in made:
        one.close()


def _some_done(job: str) -> Callable[[Line], bool]:
    """Return a predicate for a progress message in which this job has finished at least one run."""
    return lambda line: line["is"] == "progress" and line["job"] == job and line["done"] > 0


@pytest.mark.slow
@pytest.mark.parametrize("resumed_by", ["this process", long_unless(False, "a second batch process")])
def test_the_batch_process_runs_and_cancels_jobs_and_a_killed_job_can_be_resumed(
    worker: Callable[..., Worker], request: pytest.FixtureRequest, tmp_path: Path, resumed_by: str
) -> None:
    short = sweep(repetitions=2)
    of = sweep(repetitions=24)
    one, other = folder(tmp_path / "one", short), folder(tmp_path / "other", of)
    other.write_plan(plan := Plan.of(of.runs, 24, 2, 4))
    gate, later = Gate(tmp_path / "gate", "tasks"), list(plan.order())[plan.regions :]
    first = worker("--master", "local[2]", gate=gate)
    first.until(lambda line: line["is"] == "ready")
    first.say(do="warm", sweep=short.plain)
    first.say(do="nothing that it knows")
    first.say(do="run", job="a", out=str(one.path))
    assert first.ended("a") == {"is": "ended", "job": "a", "state": "done", "reason": None}
    assert {"is": "summary", "job": "a"} in first.lines
    last = next(line for line in reversed(first.lines) if line["is"] == "progress")
    assert (last["done"], last["failed"], last["of"]) == (16, 4, 16)
    assert rows(one) == plain_loop(short)

    cut = one.chunk(min(one.chunks()))
    cut.write_bytes(cut.read_bytes()[:-100])
    first.say(do="run", job="a", out=str(one.path))
    assert first.ended("a")["state"] == "done"
    assert rows(one) == plain_loop(short)

    first.say(do="run", job="c", out=str(tmp_path / "nothing"))
    failed = first.ended("c")
    assert failed["state"] == "failed"
    assert "a folder with a sweep.json" in failed["reason"]

    gate.hold(later)
    first.say(do="run", job="b", out=str(other.path))
    first.until(lambda line: line["is"] == "progress" and line["done"] == plan.regions * plan.small)
    first.say(do="cancel", job="b")
    assert first.ended("b")["state"] == "cancelled"

    first.say(do="run", job="b", out=str(other.path))
    done = first.until(_some_done("b"))["done"]
    gate.hold(later[-1:])
    first.until(lambda line: line["is"] == "progress" and line["done"] > done)
    first.process.send_signal(signal.SIGKILL)
    first.process.wait()
    kept = {number: other.chunk(number).stat().st_mtime_ns for number in other.chunks()}
    assert kept
    assert not other.done
    gate.hold([])

    if resumed_by == "this process":
        Job(request.getfixturevalue("session"), other, "b").play()
    else:
        second = worker("--master", "local[2]")
        second.say(do="run", job="b", out=str(other.path))
        assert second.ended("b")["state"] == "done"
        assert second.process.stdin is not None
        second.process.stdin.close()
        assert second.process.wait(60) == 0
    assert other.done
    assert rows(other) == plain_loop(of)
    now = {number: other.chunk(number).stat().st_mtime_ns for number in other.chunks()}
    # A task of the killed process may just have finished its chunk; chunks that were complete are not rewritten.
    assert {number for number in kept if kept[number] != now[number]} == set()


@pytest.mark.slow
def test_the_batch_process_exits_when_its_java_process_dies(
    worker: Callable[..., Worker], tmp_path: Path
) -> None:
    out = folder(tmp_path / "long", sweep(repetitions=250))
    out.write_plan(plan := Plan.of(out.sweep().runs, 100, 10, 4))
    gate = Gate(tmp_path / "gate", "tasks")
    gate.hold(list(plan.order())[-1:])
    one = worker("--master", "local[2]", gate=gate)
    one.say(do="run", job="a", out=str(out.path))
    one.until(_some_done("a"))
    children = Path(f"/proc/{one.process.pid}/task/{one.process.pid}/children").read_text().split()
    (java,) = [int(pid) for pid in children if Path(f"/proc/{pid}/comm").read_text().strip() == "java"]
    os.kill(java, signal.SIGKILL)
    assert one.process.wait(60) == 1
    assert all(line["is"] != "ended" for line in one.lines)


@pytest.mark.slow
def test_the_batch_process_reports_an_unreachable_master_and_exits(
    closed_address: str, worker: Callable[..., Worker]
) -> None:
    one = worker("--master", f"spark://{closed_address}")
    message = one.until(lambda line: True)
    assert message["is"] == "trouble"
    assert "the master does not answer" in message["reason"]
    assert one.process.wait(60) == 1


def test_a_result_folder_loads_its_stored_sweep_definition(tmp_path: Path) -> None:
    assert Folder(folder(tmp_path, sweep()).path).sweep().name == "small"


def test_a_job_on_a_full_disk_fails_and_says_so_although_the_log_cannot_be_written(tmp_path, monkeypatch):
    def full(*_):
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    def thread(work, name):
        return SimpleNamespace(start=work, is_alive=lambda: False, join=lambda timeout: None)

    out, command = io.StringIO(), {"do": "run", "job": "a", "out": str(tmp_path)}
    session = SimpleNamespace(thread=thread, has_died=lambda: False)
    with monkeypatch.context() as patch:
        patch.setattr(batch.Job, "play", full)
        patch.setattr("sys.stderr", SimpleNamespace(write=full))
        batch.Worker(session, out).serve(io.StringIO(json.dumps(command)))
    ended = json.loads(out.getvalue().splitlines()[-1])
    assert (ended["is"], ended["state"]) == ("ended", "failed")
    assert ended["reason"].startswith("the disk is full")
