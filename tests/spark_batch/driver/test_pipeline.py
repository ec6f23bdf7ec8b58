"""Tests that a sweep on Spark gives the same rows as a plain loop, also after interruptions and errors."""

import threading
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from engine.sweeps import Folder, load_sweep
from engine.sweeps.columns import COUNTS
from engine.sweeps.rows import row_columns
from spark_batch.driver import calibration, statistics, upload
from spark_batch.driver.job import Job
from spark_batch.driver.partial_summaries import PartialSummaries
from spark_batch.driver.progress import Progress
from spark_batch.driver.summary import Summaries
from spark_batch.executor.chunks import count_failed, to_parquet, to_table
from spark_batch.executor.play import Player
from spark_batch.spark.errors import reason
from spark_batch.spark.session import Session
from tests.spark_batch.support import BASE, check_summary, folder, plain_loop, rows, sweep


def test_a_sweep_on_spark_gives_the_same_rows_as_a_plain_loop(
    session: Session, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No other file has a fast test with Spark, so that only one process of pytest starts Java."""
    of = sweep()
    out = folder(tmp_path, of)
    progress: list[Progress] = []
    Job(session, out, "equal", progress.append).play()
    found, loop = rows(out), plain_loop(of)
    assert found == loop
    errors = [row["error"] for row in found if row["error"]]
    assert len(errors) == 12
    assert all("mean_degree" in error for error in errors)
    assert {row["method"] for row in found if not row["error"]} == {"compiled"}
    assert (progress[-1].done, progress[-1].failed, progress[-1].of) == (48, 12, 48)
    assert out.done
    check_summary(out, loop)
    monkeypatch.setattr(statistics, "DIRECT_VALUES", 0)
    monkeypatch.setattr(upload, "BATCH_VALUES", 400)  # points and pairs lie across batches
    plan = out.plan()
    assert plan is not None
    (out.path / "summary.json").unlink()
    Summaries(session, of, out, plan, "many").write_final(48, 12)
    check_summary(out, loop)


@pytest.mark.slow
def test_resuming_keeps_intact_chunks_and_recomputes_missing_or_truncated_chunks(
    session: Session, tmp_path: Path
) -> None:
    of = sweep(repetitions=4)
    out = folder(tmp_path, of)
    Job(session, out, "resume").play()
    whole = rows(out)
    written = {number: out.chunk(number).stat().st_mtime_ns for number in out.chunks()}
    lost = sorted(written)[1::2]
    for number in lost:  # as a kill in the middle of writing leaves it
        out.chunk(number).rename(out.chunk(number).with_name(".part.parquet.1"))
    lost.append(0)
    out.chunk(0).write_bytes(out.chunk(0).read_bytes()[:-9])
    (out.path / "_done").unlink()
    (out.path / "summary.json").unlink()
    Job(session, out, "resume").play()
    assert rows(out) == whole == plain_loop(of)
    assert not list(out.rows.rglob(".*"))
    again = {number: out.chunk(number).stat().st_mtime_ns for number in out.chunks()}
    assert {number for number in written if written[number] != again[number]} == set(lost)
    summary = out.read_summary()
    assert summary is not None
    assert summary["runs_done"] == of.runs


def test_a_folder_that_cannot_be_written_ends_the_job_with_the_reason(
    session: Session, tmp_path: Path
) -> None:
    out = folder(tmp_path, sweep())
    out.rows.mkdir()
    (out.rows / "chunk=000000").write_text("in the way")
    with pytest.raises(OSError, match="chunk=000000") as failed:
        Job(session, out, "trouble").play()
    assert reason(failed.value) == f"{out.rows / 'chunk=000000'}: File exists"


def test_writing_a_chunk_does_not_overwrite_an_existing_file(tmp_path: Path) -> None:
    of, out = sweep(), Folder(tmp_path)
    path = out.chunk(0)
    failed = to_table(
        of, [{**dict.fromkeys(row_columns(of)), "run": 0, "point": 0, "seed": 1, "error": "oh"}]
    )
    out.write_chunk(0, to_parquet(failed))
    before = path.stat()
    out.write_chunk(0, to_parquet(failed))
    assert (path.stat().st_ino, path.stat().st_mtime_ns) == (before.st_ino, before.st_mtime_ns)
    assert list(path.parent.iterdir()) == [path]
    assert count_failed(path.read_bytes()) == 1


@pytest.mark.slow
def test_computing_routes_directly_gives_the_same_sweep_metrics_as_a_simulation(
    session: Session, tmp_path: Path
) -> None:
    events = [event for event in BASE["events"] if event["do"] != "fail-node"]
    of = sweep(base={**BASE, "events": events}, axes=[], method="routes", compare=None)
    out = folder(tmp_path, of)
    Job(session, out, "routes").play()
    found = rows(out)
    assert found == plain_loop(of)
    played = plain_loop(load_sweep({**of.plain, "method": "compiled"}))
    for kernel, engine in zip(found, played, strict=True):
        assert kernel["method"] == "routes"
        assert kernel["delivery_ratio"] == engine["delivery_ratio"] == 1.0
        assert kernel["transmissions_per_delivery"] == engine["transmissions_per_delivery"]
        assert kernel["hops_per_delivery"] == engine["hops_per_delivery"]
        assert [kernel[name] for name in COUNTS] == [engine[name] for name in COUNTS]


def test_protocol_state_is_checked_only_if_the_sweep_has_a_per_layer_metric() -> None:
    judged = Player(sweep(metrics=["delivery_ratio", "wrong.ring"])).row(0)
    unjudged = Player(sweep(metrics=["delivery_ratio"])).row(0)
    assert judged["worst_why"] == "largest repair"
    assert unjudged["worst_why"] is None
    for name in ("digest", "delivery_ratio", "events"):
        assert judged[name] == unjudged[name]


def test_a_run_that_times_out_gives_a_row_with_a_timeout_error(monkeypatch: pytest.MonkeyPatch) -> None:
    of = sweep(method="interpreted", timeout_s=5.0)
    monkeypatch.setattr("engine.run.batch.SLICE", 100)
    ticks = iter(range(1000))
    row = Player(of, clock=lambda: float(next(ticks))).row(0)
    assert row["error"] == "timeout_s: not done within 5 s"
    assert row["digest"] is None
    assert row["run"] == 0


def test_an_exception_in_a_run_is_recorded_in_its_row_instead_of_raised(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def play_one(*_: Any, **__: Any) -> Any:
        raise ZeroDivisionError("oh")

    monkeypatch.setattr("spark_batch.executor.play.play_one", play_one)
    row = Player(sweep()).row(3)
    assert (row["error"], row["digest"]) == ("ZeroDivisionError: oh", None)


@pytest.mark.slow
@pytest.mark.parametrize(("watched", "is_long"), [(True, True), (True, False), (False, True)])
def test_a_running_sweep_writes_early_statistics_only_if_it_has_a_summary_callback(
    session, tmp_path, monkeypatch, watched, is_long
):
    partial = []
    monkeypatch.setattr(PartialSummaries, "SHORT_S", 0.0 if is_long else 1e6)
    monkeypatch.setattr(PartialSummaries, "MIN_INTERVAL_S", 0.01)
    monkeypatch.setattr(PartialSummaries, "UNWATCHED_S", 1e6)
    monkeypatch.setattr(calibration, "FIRST_CHUNK_S", 0.0)  # the first chunks must leave some runs
    monkeypatch.setattr(Summaries, "write_partial", lambda _, done, *__, **___: partial.append(done))
    out = folder(tmp_path, sweep(axes=[], compare=None, repetitions=6))
    Job(session, out, "early", on_summary=(lambda: None) if watched else None).play()
    assert bool(partial) == (watched and is_long)
    assert out.read_summary()["runs_done"] == 6


def test_a_long_sweep_gets_early_statistics_even_if_its_remaining_time_is_unknown(monkeypatch):
    monkeypatch.setattr(PartialSummaries, "SHORT_S", 0.02)
    monkeypatch.setattr(PartialSummaries, "MIN_INTERVAL_S", 0.01)
    session = SimpleNamespace(thread=lambda work, name: threading.Thread(target=work))
    written = threading.Event()

    def progress() -> Progress:
        counter.done = 1
        return Progress(1, 0, 2, left_s=None)

    counter = SimpleNamespace(done=0, progress=progress)
    with PartialSummaries(session, "", written.set, counter, is_watched=True):
        assert written.wait(30)
