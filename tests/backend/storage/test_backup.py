"""Runs the commands for a backup and a restore in docs/hosting.md, while sessions write to the database."""

import shutil
import subprocess
import threading
from contextlib import closing

import pytest

from backend.storage.store import Parked, Progress, Store
from tests.long.hosting import Hosting

pytestmark = pytest.mark.skipif(shutil.which("sqlite3") is None, reason="needs the program sqlite3")


def session(id, size=0):
    return Parked(id, "token", "3.0.0", {"version": 1}, 0.0, "", snapshot=bytes(size))


def test_the_backup_finishes_during_constant_writes_and_replaces_the_previous_backup(tmp_path):
    hosting, done = Hosting(tmp_path), threading.Event()

    def write():
        while not done.is_set():
            store.save_progress([Progress("running", store.clock(), True)])

    with closing(Store(hosting.data)) as store:
        hosting.shell("Backup")
        (tmp_path / "backups/new.sqlite3").write_text("an interrupted backup")
        store.save(session("large", 5_000_000))  # SQLite's `.backup` copies 400 kB between two restarts
        (writer := threading.Thread(target=write)).start()
        try:
            hosting.shell("Backup")
        finally:
            done.set()
            writer.join()
    hosting.shell("Restore")
    assert [folder.stat().st_mode & 0o777 for folder in (tmp_path / "backups", hosting.data)] == [0o700] * 2
    with closing(Store(hosting.data)) as restored:
        assert restored.load("large") == session("large", 5_000_000)


def test_a_backup_that_fails_says_so_and_keeps_the_previous_backup(tmp_path):
    hosting = Hosting(tmp_path)
    Store(hosting.data).close()
    hosting.shell("Backup")
    previous = (tmp_path / "backups/ringcast.sqlite3").read_bytes()
    (hosting.data / "ringcast.sqlite3").write_text("damaged" * 1_000)
    with pytest.raises(subprocess.CalledProcessError):
        hosting.shell("Backup")
    assert (tmp_path / "backups/ringcast.sqlite3").read_bytes() == previous
