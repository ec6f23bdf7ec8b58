"""Tests that a race between two threads or processes for one file does not make a healthy sweep fail."""

import io
import os
import threading
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from engine.sweeps import Folder
from spark_batch.executor import shipping
from spark_batch.store import lease
from spark_batch.store.lease import Lease


def test_a_folder_lease_check_does_not_fail_while_another_thread_renews_the_overdue_lease(
    tmp_path, monkeypatch
):
    monkeypatch.setattr(Lease, "_keep", lambda self: None)
    held, contend, decided = Lease(Folder(tmp_path)), Lease._contend, threading.Event()
    held._renewed_at -= lease.EXPIRY_S  # as after a pause of the store

    class ObservedLock:
        def __enter__(self):
            if lock.locked():
                decided.set()
            lock.acquire()

        def __exit__(self, *_):
            lock.release()

    lock, held._lock, checks = held._lock, ObservedLock(), []
    with ThreadPoolExecutor(1) as pool:

        def contend_during_a_check(self):
            checks.append(pool.submit(held.check))
            checks[0].add_done_callback(lambda _: decided.set())
            decided.wait()
            return contend(self)

        monkeypatch.setattr(Lease, "_contend", contend_during_a_check)
        held.check()
        checks[0].result()
    held.release()


@pytest.mark.parametrize("restored", [True, False])
def test_a_failed_file_replacement_is_ignored_only_if_another_worker_restored_the_file(
    tmp_path, monkeypatch, restored
):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        archive.writestr("code.nbc", "intact")

    def refuse(_, path):  # as Windows does while another process has the file open
        Path(path).write_text("intact" if restored else "damaged")
        raise PermissionError(13, "Access is denied")

    monkeypatch.setattr(os, "replace", refuse)
    if restored:
        shipping._restore(data.getvalue(), tmp_path)
    else:
        with pytest.raises(PermissionError, match=r"code\.nbc"):
            shipping._restore(data.getvalue(), tmp_path)
    assert os.listdir(tmp_path) == ["code.nbc"]
