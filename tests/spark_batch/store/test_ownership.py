"""Tests that only one writer at a time owns a result folder, by a file lock or, where there are none, by a lease."""

import errno
import json
import os
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from pyarrow import fs

import ringcast
from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from spark_batch.driver.job import Job
from spark_batch.store import lease, ownership
from spark_batch.store.folders import claimed
from spark_batch.store.lease import FolderInUse, Lease
from spark_batch.store.ownership import owned
from spark_batch.store.s3 import S3Files
from spark_batch.store.s3_address import S3Address
from tests.spark_batch import support
from tests.spark_batch.store.test_s3_folder import Store

SWEEP = support.sweep(repetitions=1, method="interpreted")
OWNER = """
import sys
from engine.sweeps import Folder
from spark_batch.store.lease import Lease
from spark_batch.store.ownership import _FileLock

held = {"lock": _FileLock, "lease": Lease}[sys.argv[2]](Folder(sys.argv[1]))
print("mine", flush=True)
sys.stdin.read()
"""


@pytest.fixture(autouse=True)
def _frequent_renewals(monkeypatch):
    monkeypatch.setattr(lease, "RENEW_S", 0.02)
    monkeypatch.setattr(lease, "POLL_S", 0.01)


def without_locks(monkeypatch):
    """Make file locks fail as on a file system that does not support them."""

    def unsupported(descriptor, blocking):
        raise OSError(errno.ENOSYS, os.strerror(errno.ENOSYS))

    monkeypatch.setattr(ownership, "lock_descriptor", unsupported)


@pytest.fixture(params=["local", "without locks", "store"])
def open_folder(request, tmp_path, monkeypatch):
    """Return a function that opens the same folder, `bucket`, as a new `Folder` object on each call."""
    if request.param == "without locks":
        without_locks(monkeypatch)
    if request.param == "store":
        store = Store(str(tmp_path), fs.LocalFileSystem())
        return lambda: Folder(S3Files(store, S3Address("bucket", ""), "out"))
    return lambda: Folder(tmp_path / "bucket")


@contextmanager
def owner_process(path, kind):
    """Start a process that owns the folder by a "lock" or a "lease", and yield it."""
    words = [sys.executable, "-c", OWNER, str(path), kind]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout.readline() == b"mine\n"
        yield process


def test_a_second_writer_to_a_result_folder_is_refused_and_changes_nothing(open_folder, tmp_path):
    first = open_folder()
    with claimed(first, SWEEP):
        for second in (open_folder(), first):
            with pytest.raises(FolderInUse, match="another sweep is running"), claimed(second, SWEEP):
                pass
        with pytest.raises(FolderInUse):
            Job(None, open_folder(), "as the server starts it").play()
        with owned(first, "job"), pytest.raises(FolderInUse):
            Job(None, first, "a second job of the claim").play()
        assert first.exists("sweep.json")
    with claimed(open_folder(), SWEEP):
        pass
    assert not list((tmp_path / "bucket").iterdir())


def test_exactly_one_of_many_simultaneous_writers_gets_the_result_folders_lock(open_folder):
    barrier = threading.Barrier(6)

    def contend(_):
        barrier.wait()
        try:
            with owned(open_folder(), "claim"):
                barrier.wait()
                return True
        except FolderInUse:
            barrier.wait()
            return False

    with ThreadPoolExecutor(6) as pool:
        for _ in range(5):
            assert sum(pool.map(contend, range(6))) == 1


@pytest.mark.slow
def test_writers_that_repeatedly_lock_a_folder_never_hold_it_together(tmp_path):
    def contend(_):
        try:
            with owned(Folder(tmp_path), "claim"):
                (tmp_path / "inside").mkdir()  # fails if another writer is inside
                (tmp_path / "inside").rmdir()
        except FolderInUse:
            return False
        return True

    with ThreadPoolExecutor(4) as pool:
        assert any(list(pool.map(contend, range(2_000))))


@pytest.mark.slow
def test_the_cli_and_the_python_api_refuse_a_locked_folder_until_its_owner_is_killed(tmp_path):
    out = support.folder(tmp_path, SWEEP)
    with owner_process(tmp_path, "lock") as owner:
        done = subprocess.run(
            [*support.command(out), "--resume"], capture_output=True, text=True, check=False
        )
        assert (done.returncode, "another sweep is running in this folder" in done.stderr) == (2, True)
        with pytest.raises(ringcast.ScenarioError, match="another sweep is running"):
            ringcast.sweep(SWEEP.plain, out=tmp_path)
        owner.kill()
    with claimed(out, SWEEP):
        pass
    assert not list(tmp_path.glob(".*"))


@pytest.mark.slow
def test_the_lease_of_a_killed_local_process_is_taken_over_without_waiting(tmp_path, monkeypatch):
    monkeypatch.setattr(lease, "EXPIRY_S", float("inf"))
    with owner_process(tmp_path, "lease") as owner:
        owner.kill()
    assert list(tmp_path.iterdir())
    Lease(Folder(tmp_path)).release()
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize("content", [json.dumps({"machine": "another", "pid": 1}), "", "[]"])
def test_a_lease_that_is_not_renewed_expires(tmp_path, monkeypatch, content):
    monkeypatch.setattr(lease, "EXPIRY_S", 0.05)
    (tmp_path / f"{lease.PREFIX}dead").write_text(content)
    Lease(Folder(tmp_path)).release()
    assert not list(tmp_path.iterdir())


def test_a_suspended_writer_detects_that_it_has_lost_the_lease_on_its_result_folder(tmp_path, monkeypatch):
    monkeypatch.setattr(Lease, "_keep", lambda self: None)
    monkeypatch.setattr(lease, "EXPIRY_S", 0.05)
    suspended, successor = Lease(Folder(tmp_path)), Lease(Folder(tmp_path))
    with pytest.raises(FolderInUse, match="has lost the folder"):
        suspended.check()
    suspended.release()
    successor.check()
    successor.release()


def test_the_ownership_check_fails_after_the_lock_file_is_deleted(tmp_path):
    with owned(Folder(tmp_path), "claim") as first:
        (tmp_path / ownership.LOCK).unlink()
        with owned(Folder(tmp_path), "claim") as second:
            with pytest.raises(ScenarioError, match="was removed"):
                first.check()
            second.check()


@pytest.mark.slow
@support.unequal_reach
@support.ends_too_soon
def test_a_completed_sweep_can_be_read_from_a_read_only_folder(session, tmp_path, monkeypatch):
    def read_only(path):
        raise OSError(errno.EROFS, os.strerror(errno.EROFS))

    out = support.folder(tmp_path, SWEEP)
    Job(session, out, "writable").play()
    monkeypatch.setattr(ownership, "_open", read_only)
    with pytest.warns(UserWarning, match="2 of 8 runs failed"):
        assert ringcast.sweep(SWEEP.plain, spark=session.spark, out=tmp_path).count() == SWEEP.runs
    out.chunk(0).unlink()
    with pytest.raises(ScenarioError, match="Read-only file system"):
        Job(session, out, "needs a repair").play()
    assert out.done


@pytest.mark.slow
def test_a_second_sweep_is_refused_while_a_job_runs_in_the_folder(session, tmp_path):
    refused = []

    def start_another(progress):
        if progress.doing != "starting" and not refused:
            with pytest.raises(FolderInUse) as refusal:
                ringcast.sweep(SWEEP.plain, spark=session.spark, out=tmp_path)
            refused.append(refusal)

    out = support.folder(tmp_path, SWEEP)
    Job(session, out, "owner", start_another).play()
    assert refused
    assert support.rows(out) == support.plain_loop(SWEEP)
