"""Tests that errors name each damaged file of a result folder, and that running the sweep again repairs it."""

import glob
import json
import re
import shutil
import sys
from itertools import product
from pathlib import Path

import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

import ringcast
from backend.jobs import exports, folders, results, worker_process
from engine.sweeps import Folder, Plan, load_sweep, origin, sweep_id
from engine.sweeps.damage import DamagedFile
from spark_batch.driver import repair
from spark_batch.driver.job import Job
from spark_batch.executor.chunks import decode, play_runs, to_parquet
from tests.backend.jobs.test_sweeps import SCRIPT, job
from tests.backend.support import serving, settings_for
from tests.spark_batch import support

pytestmark = pytest.mark.slow

BASE = {
    "version": 1,
    "topology": {"kind": "line", "n": 3},
    "protocol": {"name": "flooding"},
    "duration_s": 2,
}
SWEEP = load_sweep(
    {"version": 1, "base": BASE, "repetitions": 12, "method": "interpreted", "metrics": ["all_transmissions"]}
)
PLAN = Plan.of(12, 4, 2, 2)
CHUNK, TABLE = "rows/chunk=000001/part.parquet", "summary.parquet/part-000000.parquet"
DAMAGE = {
    "empty": lambda data: b"",
    "cut": lambda data: data[: len(data) // 2],
    "zeros": lambda data: data[:10] + bytes(len(data) // 3) + data[10 + len(data) // 3 :],
    "other JSON": lambda data: b'{"points": [1], "runs": "12"}',
    "a digit": lambda data: data.replace(b"2", b"3", 1),
}


@pytest.fixture(scope="module")
def intact(session, tmp_path_factory):
    """Return the result folder of a complete, undamaged sweep."""
    made = support.folder(tmp_path_factory.mktemp("intact"), SWEEP)
    made.write_plan(PLAN)
    Job(session, made, "intact").play()
    return made


@pytest.fixture
def out(intact, tmp_path):
    """A copy of the complete sweep, where a server would keep it."""
    return Folder(shutil.copytree(intact.path, tmp_path / "data/sweeps" / sweep_id(SWEEP)))


def contents(folder):
    return {
        path.relative_to(folder.path): path.read_bytes() for path in folder.path.rglob("*") if path.is_file()
    }


def written(folder):
    """Return the modification time of each chunk, by its number."""
    return {number: folder.chunk(number).stat().st_mtime_ns for number in folder.chunks()}


def as_released(first, end):
    """Return a chunk with these runs as version 2.1.0 wrote it, without a checksum."""
    pq.write_table(play_runs(SWEEP, first, end), sink := pa.BufferOutputStream(), compression="zstd")
    return sink.getvalue().to_pybytes()


def test_a_flipped_bit_in_a_chunk_is_detected_or_leaves_the_rows_unchanged(tmp_path):
    table = play_runs(SWEEP, 0, 2)
    data, unnoticed = to_parquet(table), 0
    assert pq.read_table(pa.BufferReader(data)).equals(table)
    for k in range(len(data)):
        changed = data[:k] + bytes([data[k] ^ 1 << k % 8]) + data[k + 1 :]
        try:
            assert decode(Folder(tmp_path), CHUNK, changed).equals(table)
            unnoticed += 1
        except DamagedFile:
            pass
    assert unnoticed <= 49, "only a change inside the checksum's own text may go unnoticed"


@pytest.mark.parametrize(
    ("name", "kind"), list(product([CHUNK, TABLE, "summary.json", "plan.json"], [*DAMAGE, "lost"]))
)
def test_a_result_folder_with_a_damaged_file_does_not_count_as_a_complete_sweep(out, name, kind):
    assert repair.is_complete(out, SWEEP, repair.survey(out))
    if kind == "lost":
        out.remove(name)
    else:
        out.write(name, DAMAGE[kind](out.read(name)))
    assert not repair.is_complete(out, SWEEP, repair.survey(out))


@pytest.mark.parametrize(
    ("name", "kind"), list(product([CHUNK, "summary.json", "plan.json"], [*DAMAGE, "lost"]))
)
def test_the_servers_result_readers_name_the_damaged_file(out, name, kind):
    if kind == "lost":
        out.remove(name)
    else:
        out.write(name, DAMAGE[kind](out.read(name)))
    readers = [(results.dots, "all_transmissions", 100)]
    if name == "summary.json":
        readers += [(folders.read_summary,), (exports.export_summary,)]
    else:
        readers += [(results.run, 2), (results.failures, 5), (exports.export_rows, "csv")]
    for reader, *arguments in readers:
        with pytest.raises(DamagedFile, match=f"{name} is damaged"):
            reader(out.path.parent, out.path.name, *arguments)


@pytest.mark.parametrize("kind", ["empty", "cut", "zeros"])
@pytest.mark.parametrize("released", [False, True])
def test_read_sweep_names_a_damaged_chunk(out, kind, released):
    out.write(CHUNK, DAMAGE[kind](as_released(*PLAN.chunk(1)) if released else out.read(CHUNK)))
    with pytest.raises(ringcast.ScenarioError, match=f"{CHUNK} is damaged.*--resume"):
        ringcast.read_sweep(out.path)


@pytest.mark.parametrize("name", ["plan.json", "summary.json", TABLE, "_done", "versions.json"])
def test_read_sweep_needs_only_the_document_and_the_chunks(out, name):
    out.write(name, b"\xff")
    assert ringcast.read_sweep(out.path).rows["run"].tolist() == list(range(12))


@pytest.mark.parametrize(
    "names", [(CHUNK,), (TABLE,), ("summary.json", "_done"), ("plan.json", "versions.json")], ids=" ".join
)
def test_running_a_sweep_again_repairs_its_folder_and_keeps_intact_chunks(session, intact, out, names):
    before = written(out)
    for name in names:
        out.write(name, DAMAGE["zeros"](out.read(name)))
    rows = ringcast.sweep(SWEEP.plain, spark=session.spark, out=out.path).collect()
    assert [row.asDict() for row in rows] == support.plain_loop(SWEEP)
    assert contents(out) == contents(intact)
    assert {n for n, time in written(out).items() if time != before[n]} == ({1} if CHUNK in names else set())


def test_the_server_offers_to_resume_a_damaged_sweep(out, tmp_path, monkeypatch):
    monkeypatch.setattr(worker_process, "command_of", lambda: [sys.executable, str(SCRIPT)])
    out.write(CHUNK, DAMAGE["zeros"](out.read(CHUNK)))
    with serving(settings_for(tmp_path)) as server:
        answer = server.http.get(f"/api/sweeps/{out.path.name}/rows.csv")
        state = job(server, out.path.name)
    assert (answer.status_code, CHUNK in answer.json()["error"]["message"]) == (422, True)
    assert (state["state"], CHUNK in state["reason"]) == ("failed", True)


@pytest.mark.parametrize(
    ("spans", "says"),
    [
        ([(0, 2), (2, 7), (6, 8), (8, 12)], "0 of its 12 runs are missing, and 1 surplus"),
        ([(0, 2), (2, 5), (6, 8), (8, 12)], "1 of its 12 runs are missing, and 0 surplus"),
        ([(0, 1), (2, 6), (5, 7), (8, 12)], "2 of its 12 runs are missing, and 1 surplus"),
        ([(0, 2), (2, 6), (6, 8), (8, 12), (10, 12)], "0 of its 12 runs are missing, and 2 surplus"),
    ],
)
def test_duplicate_or_missing_runs_in_a_result_folder_of_version_2_1_0_are_reported_and_repaired(
    session, out, spans, says
):
    out.write("_done", b"")
    for number, span in enumerate(spans):
        out.write(f"rows/chunk={number:06d}/part.parquet", as_released(*span))
    with pytest.warns(UserWarning, match=says):
        runs = ringcast.read_sweep(out.path).rows["run"].tolist()
    assert runs == sorted({run for span in spans for run in range(*span)})
    with pytest.raises(DamagedFile, match="rows/chunk="):
        exports.export_rows(out.path.parent, out.path.name, "csv")
    Job(session, out, "two writers").play()
    assert support.rows(out) == support.plain_loop(SWEEP)
    assert json.loads(out.read("summary.json"))["points"][0]["metrics"]["all_transmissions"]["n"] == 12


def test_resuming_an_intact_folder_of_version_2_1_0_changes_no_file(session, out):
    out.write("_done", b"")
    for number in range(PLAN.chunks):
        out.chunk(number).write_bytes(as_released(*PLAN.chunk(number)))
    before = contents(out)
    Job(session, out, "released").play()
    assert contents(out) == before


def test_a_stray_copy_of_a_chunk_file_adds_no_rows(session, out):
    shutil.copy(out.chunk(1), out.chunk(1).with_name("part (conflicted copy).parquet"))
    shutil.copytree(out.chunk(1).parent, out.rows / "chunk=1")
    assert ringcast.sweep(SWEEP.plain, spark=session.spark, out=out.path).count() == 12
    assert len(ringcast.read_sweep(out.path).rows) == 12


@pytest.mark.parametrize("on_summary", [None, lambda: None], ids=["unwatched", "watched"])
def test_a_sweep_fails_if_another_writer_overwrites_one_of_its_result_chunks(session, tmp_path, on_summary):
    out = support.folder(tmp_path, SWEEP)
    out.write_plan(PLAN)

    def interfere(progress):
        if progress.doing == "summarising":
            out.write(CHUNK, as_released(2, 7))

    with pytest.raises(DamagedFile, match=CHUNK):
        Job(session, out, "disturbed", interfere, on_summary).play()
    assert not out.done


def test_a_small_sweeps_division_into_chunks_can_be_reconstructed_from_the_chunks():
    for values in product(range(1, 26), (1, 2, 3, 7, 30), (1, 2, 5), (1, 2, 4, 6)):
        runs, size, small, regions = values
        plan = Plan.of(runs, size, min(small, size), regions)
        chunks = {number: plan.chunk(number) for number in range(plan.chunks)}
        restored = Plan.fitting(runs, chunks)
        assert {number: restored.chunk(number) for number in range(restored.chunks)} == chunks, values


def test_the_chunk_plan_of_a_large_sweep_cannot_be_inferred_from_its_first_chunk_alone():
    assert Plan.fitting(100_000, {0: (0, 2)}) is None


OTHER = load_sweep({**SWEEP.plain, "base": {**BASE, "duration_s": 20}})


def copy_from_other_sweep(out, tmp_path, number):
    """Overwrite a chunk in `out` with the corresponding chunk of the sweep OTHER."""
    other = support.folder(tmp_path / "other", OTHER)
    out.chunk(number).write_bytes(to_parquet(play_runs(OTHER, *PLAN.chunk(number)), other.origin))


def test_summary_files_copied_from_another_sweep_are_detected_and_replaced(session, intact, out, tmp_path):
    other = support.folder(tmp_path / "complete", OTHER)
    Job(session, other, "other").play()
    for name in ("summary.json", TABLE, "_done"):
        out.write(name, other.read(name))
    assert other.read_summary()["points"] != intact.read_summary()["points"]
    for reader in (folders.read_summary, exports.export_summary):
        with pytest.raises(DamagedFile, match="it belongs to another sweep"):
            reader(out.path.parent, out.path.name)
    Job(session, out, "summaries").play()
    assert out.read_summary()["points"] == intact.read_summary()["points"]


def test_a_chunk_copied_from_another_sweep_is_reported_and_replaced(session, intact, out, tmp_path):
    copy_from_other_sweep(out, tmp_path, 1)
    with pytest.raises(DamagedFile, match=f"{CHUNK} is damaged: it belongs to another sweep"):
        ringcast.read_sweep(out.path)
    with pytest.raises(DamagedFile, match=CHUNK):
        exports.export_rows(out.path.parent, out.path.name, "csv")
    Job(session, out, "foreign").play()
    assert contents(out) == contents(intact)


@pytest.mark.parametrize("copied", [0, 1, 2])
@pytest.mark.parametrize("edit", [OTHER.plain, {"repetitions": 13}, {"metrics": ["delivery_ratio"]}])
def test_an_edited_sweep_json_is_reported_and_no_file_is_deleted(session, out, tmp_path, edit, copied):
    for number in range(copied):
        copy_from_other_sweep(out, tmp_path, number)
    out.write("sweep.json", json.dumps(SWEEP.plain | edit).encode())
    before = contents(out)
    for action in (lambda: ringcast.read_sweep(out.path), Job(session, out, "edited").play):
        with pytest.raises(ringcast.ScenarioError, match=r"sweep\.json is not the document"):
            action()
    assert contents(out) == before


def test_reserving_a_result_folder_reports_an_edited_sweep_json_and_restores_a_missing_one(intact, out):
    out.write("sweep.json", json.dumps(OTHER.plain).encode())
    with pytest.raises(ringcast.ScenarioError, match=r"sweep\.json is not the document"):
        out.claim(SWEEP)
    out.remove("sweep.json")
    with pytest.raises(ringcast.ScenarioError, match=r"sweep\.json is missing"):
        out.claim(OTHER)
    assert not out.claim(SWEEP)
    assert contents(out) == contents(intact)


def test_a_sweep_cannot_claim_an_old_result_folder_just_because_one_of_its_chunks_was_copied_there(
    out, tmp_path
):
    for number in range(PLAN.chunks):
        out.chunk(number).write_bytes(as_released(*PLAN.chunk(number)))
    copy_from_other_sweep(out, tmp_path, 1)
    out.remove("sweep.json")
    with pytest.raises(ringcast.ScenarioError, match=r"sweep\.json is missing"):
        out.claim(OTHER)


def test_a_result_folders_sweep_fingerprint_is_cached_while_sweep_json_is_unchanged(out, monkeypatch):
    known = out.origin
    for module in ("folder", "origin"):
        monkeypatch.delattr(f"engine.sweeps.{module}.load_sweep")
    assert Folder(out.path).origin == known


def test_reformatting_sweep_json_keeps_the_chunks_valid(out):
    out.write("sweep.json", json.dumps({**SWEEP.plain, "base": BASE, "first_seed": 1}, indent=4).encode())
    assert repair.is_complete(out, SWEEP, repair.survey(out))


def test_chunks_stay_valid_if_the_computation_of_sweep_ids_changes(out, monkeypatch):
    monkeypatch.setattr(origin, "sweep_id", lambda sweep: 16 * "f")
    monkeypatch.setattr("engine.sweeps.folder.origin_of", origin.origin_of.__wrapped__)
    assert out.origin.endswith(16 * "f")
    assert repair.is_complete(out, SWEEP, repair.survey(out))


@pytest.mark.parametrize("lost", [False, True])
def test_the_error_for_a_damaged_versions_json_says_how_to_restore_it(out, lost):
    out.write("versions.json", b"")
    if lost:
        out.remove("versions.json")
    out.write("summary.json", b"")
    with pytest.raises(DamagedFile, match="column engine") as error:
        out.begin()
    [engine] = set(ringcast.read_sweep(out.path).rows["engine"])
    out.write("versions.json", re.search(r"\{.*?\}", str(error.value))[0].replace("VERSION", engine).encode())
    out.begin()


def test_the_manuals_pandas_recipe_ignores_stray_copies(out):
    shutil.copy(out.chunk(1), out.chunk(1).with_name("part (1).parquet"))
    for name in ("chunk=000001 copy", "chunk=000001 2", "chunk=1"):
        shutil.copytree(out.chunk(1).parent, out.rows / name)
    manual = (Path(__file__).parents[3] / "docs/sweep-reference.md").read_text()
    [pattern] = re.findall(r'pandas\.read_parquet\(glob\.glob\("results/(.*?)"\)\)', manual)
    assert sorted(pd.read_parquet(glob.glob(f"{out.path}/{pattern}"))["run"]) == list(range(12))
