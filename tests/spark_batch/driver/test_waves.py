"""Tests that the driver's memory is bounded, and that a slow wave (a small Spark job) delays no other wave."""

import sys
import threading
from zipimport import zipimporter

import pyarrow as pa
import pytest

from engine.sweeps import Plan
from spark_batch.driver import upload
from spark_batch.driver.progress import ChunkCounter
from spark_batch.driver.waves import Waves, wave_shape
from spark_batch.spark.errors import reason
from tests.spark_batch.support import folder, sweep

SWEEP = sweep(axes=[], compare=None, repetitions=7)


@pytest.mark.parametrize("slots", [1, 2, 17, 200, 5000])
@pytest.mark.parametrize("local", [True, False])
def test_spark_jobs_are_sized_to_give_each_task_slot_two_chunks_within_the_memory_limit(slots, local):
    count, size = wave_shape(slots, 10_000, local=local)
    assert 2 * slots <= count * size <= max(4, 3 * slots)
    assert local or size >= 2
    for chunk_bytes in (10_000, 700_000, 7_000_000):
        count, size = wave_shape(slots, chunk_bytes, local=local)
        assert 0 < count * size * chunk_bytes <= 256_000_000


@pytest.mark.slow
def test_a_blocked_chunk_does_not_delay_the_other_chunks(session):
    stored, all_others = [], threading.Event()

    def store(number, data):
        if number == 0:
            assert all_others.wait(300)
        stored.append(number)
        if len(stored) == 6:
            all_others.set()

    Waves(session, SWEEP, Plan.of(7, 1, 1, 1), "held up", None).play(range(7), store)
    assert (sorted(stored[:6]), stored[6:]) == ([1, 2, 3, 4, 5, 6], [0])


def test_upload_batches_read_their_source_tables_lazily(monkeypatch):
    monkeypatch.setattr(upload, "BATCH_VALUES", 10)
    read = []

    def tables():
        for first, end in ((0, 3), (3, 3), (3, 14), (14, 17)):
            read.append(end)
            yield pa.table(dict.fromkeys("ab", pa.array(range(first, end), pa.int64())))

    found = [(batch["a"].to_pylist(), read[-1]) for batch in upload.batches(tables())]
    assert found == [([0, 1, 2, 3, 4], 14), ([5, 6, 7, 8, 9], 14), ([10, 11, 12, 13, 14], 17), ([15, 16], 17)]


@pytest.mark.slow
def test_tasks_give_their_results_in_order_and_their_errors_in_one_line(session):
    assert session.collect(lambda index: bytes([index]), 3) == [b"\0", b"\1", b"\2"]
    with pytest.raises(Exception, match="ZeroDivisionError") as failed:
        session.collect(lambda index: 1 / 0, 1)
    assert reason(failed.value) == "Python worker: ZeroDivisionError: division by zero"


@pytest.mark.slow
def test_python_workers_have_no_zip_archives_on_their_import_path(session):
    def archives(_):
        return bytes([sum(isinstance(x, zipimporter) for x in sys.path_importer_cache.values())])

    assert session.collect(archives, 1) == [b"\0"]


def test_the_estimated_remaining_time_ignores_the_start_up_of_the_workers(tmp_path, monkeypatch):
    monkeypatch.setattr("spark_batch.driver.progress.count_failed", lambda data: 0)

    def kept(first, end):
        """The last 40 runs have rows already."""
        return max(0, end - max(first, 62)), 0

    clock = iter([0, 20, 50, 56, 57, 66]).__next__
    counter = ChunkCounter(folder(tmp_path, SWEEP), Plan(102, 10, 1, 2), clock, {}, kept)
    # Two small chunks wait for the workers, and two ordinary chunks then arrive almost together.
    for number in (0, 6, 1, 2):
        counter.store(number, b"")
        assert counter.update().left_s is None
    counter.store(3, b"")
    # 20 runs have taken 10 s, and 30 of the 62 new runs are missing.
    assert (counter.update().per_s, counter.progress().left_s) == (2, 15)


def test_another_thread_can_read_the_progress_at_every_moment_of_an_update(tmp_path, monkeypatch):
    monkeypatch.setattr("spark_batch.driver.progress.count_failed", lambda data: 0)
    counter = ChunkCounter(folder(tmp_path, SWEEP), Plan(7, 1, 1, 1), iter(range(0, 900, 100)).__next__, {})
    seen = set()

    def read_progress(frame, event, argument):
        seen.add(counter.progress().done)
        return read_progress

    earlier = sys.gettrace()
    sys.settrace(read_progress)  # is called before each line, where another thread could run
    try:
        counter.update()
        for number in range(3):
            counter.store(number, b"")
            counter.update()
    finally:
        sys.settrace(earlier)
    assert seen == {0, 1, 2, 3}
