"""Tests that sweeps of another engine version stay readable, and that this version adds no runs to them."""

import csv
import io
import json
import shutil
import sys
from pathlib import Path

import pyarrow.parquet as pq
import pytest

from backend.jobs import exports, folders, networks, parquet, results, worker_process
from backend.jobs.table import Entry, Table
from backend.storage.store import Store
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.columns import COUNTS
from spark_batch.driver.job import Job
from spark_batch.executor.chunks import to_parquet, to_table
from tests import known_rows
from tests.backend.jobs.test_sweeps import SCRIPT, job, until
from tests.backend.support import serving, settings_for
from tests.backend.sweep_worker import write_chunk
from tests.spark_batch.commands.test_command import ringcast

ID = "5220bb464c5ff1a1"
RELEASED = Path(__file__).parents[2] / "released/2.0.1/data/sweeps" / ID
OLD = "2.0.1 or older"


@pytest.fixture
def old(tmp_path, monkeypatch):
    """A sweep that version 2.0.1 simulated, in a server's data folder."""
    monkeypatch.setattr(worker_process, "command_of", lambda: [sys.executable, str(SCRIPT)])
    return Folder(shutil.copytree(RELEASED, tmp_path / "data/sweeps" / ID))


def interrupt(folder):
    """Make a complete sweep look unfinished, by deleting `_done` and a chunk."""
    (folder.path / "_done").unlink()
    folder.chunk(3).unlink()


def files(folder):
    return {path: path.read_bytes() for path in folder.path.rglob("*") if path.is_file()}


def engines(server, id):
    """Return the engine versions that the responses and exports of a sweep name."""

    def get(part):
        return server.http.get(f"/api/sweeps/{id}{part}")

    rows = [get(part).json() for part in ("", "/summary", "/runs/0")]
    rows += pq.read_table(io.BytesIO(get("/rows.parquet").content)).to_pylist()
    for part in ("/rows.csv", "/summary.csv"):
        rows += csv.DictReader(io.StringIO(get(part).text))
    return {row["engine"] for row in rows}


def resume(folder):
    return ringcast("sweep", str(folder.path / "sweep.json"), "--out", str(folder.path), "--resume")


@pytest.mark.slow
def test_resubmitting_an_old_engines_sweep_creates_a_new_sweep_and_keeps_the_old_results(old, tmp_path):
    before, document = files(old), old.sweep().plain
    with serving(settings_for(tmp_path)) as server:
        made = server.http.post("/api/sweeps", json=document)
        assert made.status_code == 201
        new = until(server, made.json()["id"], "done", outdated=False)["id"]
        assert (engines(server, ID), engines(server, new)) == ({OLD}, {ENGINE_VERSION})
        assert job(server, ID)["outdated"]
    assert files(old) == before
    assert {entry.id for entry in folders.recover(old.path.parent, set())} == {ID, new}
    with serving(settings_for(tmp_path)) as server:
        assert server.http.delete(f"/api/sweeps/{ID}").status_code == 200
        again = server.http.post("/api/sweeps", json=document)
        assert (again.status_code, again.json()["id"]) == (200, new)
    folders.remove(old.path.parent, new)
    assert not list(old.path.parent.glob(f"*{ID}*"))


@pytest.mark.slow
@pytest.mark.parametrize("state", ["running", "queued", "cancelled"])
def test_an_upgraded_server_does_not_resume_a_sweep_of_the_old_engine(old, own_server, tmp_path, state):
    interrupt(old)
    before, store = files(old), Store(tmp_path / "data")
    Table(store).save(Entry(ID, "tiny", state, 0.0, 0.0, runs=6, points=2, done=4))
    store.close()
    server = own_server()
    refusal = server.http.post(f"/api/sweeps/{ID}/resume")
    assert refusal.status_code == 409
    assert "as a new sweep" in refusal.json()["error"]["allowed"]
    assert job(server, ID)["state"] == "cancelled"
    assert files(old) == before


@pytest.mark.slow
@pytest.mark.parametrize("engine", [OLD, "9.0.0"])
def test_resume_refuses_a_sweep_that_another_engine_version_began(old, engine):
    interrupt(old)
    if engine != OLD:
        old.write("versions.json", json.dumps({"format": 2, "engine": engine}).encode())
    before, done = files(old), resume(old)
    assert done.returncode == 2
    assert all(words in done.stderr for words in (engine, ENGINE_VERSION, "a new folder"))
    with pytest.raises(ScenarioError, match=engine):
        Job(None, old, "refused before Spark is needed").play()
    assert files(old) == before


@pytest.mark.slow
def test_resuming_a_complete_old_sweep_reports_the_engine_version_of_its_results(old):
    before, done = files(old), resume(old)
    assert (done.returncode, done.stdout) == (0, f"6 runs of 2 points: {old.path}\n")
    assert OLD in done.stderr
    assert "warning: This sweep uses an old definition" in done.stderr
    assert files(old) == before


@pytest.mark.slow
@pytest.mark.parametrize(("version", "number"), [("2.1.0", 2), ("2.2.0", 3)])
@pytest.mark.parametrize("is_pre_release", [False, True])
@pytest.mark.parametrize("with_versions", [True, False])
def test_results_in_an_old_format_can_be_exported_but_not_resumed(
    tmp_path, version, number, is_pre_release, with_versions
):
    engine = ENGINE_VERSION if is_pre_release else version
    (released,) = (RELEASED.parents[3] / version / "data/sweeps").glob("[0-9a-f]*")
    folder = Folder(shutil.copytree(released, tmp_path / released.name))
    folder.remove("_done")
    folder.write("summary.json", json.dumps(folder.read_summary() | {"engine": engine}).encode())
    folder.write("versions.json", json.dumps({"format": number, "engine": engine}).encode())
    if not with_versions:
        folder.remove("versions.json")
    before = files(folder)
    assert folder.versions().format == number
    with pytest.raises(ScenarioError, match=f"simulated by engine {engine}"):
        folder.begin()
    exported = pq.read_table(io.BytesIO(b"".join(exports.export_rows(tmp_path, released.name, "parquet"))))
    stored = [row for path in sorted(released.glob("rows/*/*.parquet")) for row in parquet.rows(path)]
    newer = (
        *COUNTS,
        "subscribed",
        "received",
        "received_in_time",
        "received_backlog",
        "connected_share",
        "warnings",
        "warnings_by_kind",
        "titled_warnings",
        "automatic",
    )
    assert exported.to_pylist() == [dict.fromkeys(newer) | row for row in stored]
    assert files(folder) == before


@pytest.mark.slow
def test_resubmitting_a_sweep_stored_by_a_prerelease_leaves_the_old_folder_listed_and_unchanged(
    old, tmp_path
):
    early = Folder(shutil.copytree(old.path, old.path.with_name(folders.id_with_engine(ID))))
    early.write("versions.json", json.dumps({"format": 2, "engine": ENGINE_VERSION}).encode())
    before = files(early)
    with serving(settings_for(tmp_path)) as server:
        made = server.http.post("/api/sweeps", json=old.sweep().plain).json()["id"]
        until(server, made, "done", outdated=False)
        assert job(server, early.path.name)["outdated"]
    assert files(early) == before


def test_an_old_sweep_folder_without_results_is_stamped_with_the_current_engine_version(tmp_path):
    shutil.copy(RELEASED / "sweep.json", tmp_path)
    Folder(tmp_path).begin()
    assert json.loads((tmp_path / "versions.json").read_text()) == {"format": 10, "engine": ENGINE_VERSION}


@pytest.mark.parametrize(
    ("text", "says"),
    [(b"", "damaged"), (b"\xff", "damaged"), (b'{"format": 2}', "damaged"), (b'{"format": 11}', "newer")],
)
def test_a_damaged_or_newer_versions_json_is_an_error(old, text, says):
    old.write("versions.json", text)
    with pytest.raises(ScenarioError, match=says):
        old.begin()


def test_a_sweep_with_a_metric_of_a_later_version_is_an_error_that_names_the_metric(old):
    document = json.loads(old.read("sweep.json")) | {"metrics": ["delay_spread_s"]}
    old.write("sweep.json", json.dumps(document).encode())
    with pytest.raises(ScenarioError, match='not a metric of this version \\(found "delay_spread_s"'):
        old.sweep()


@pytest.mark.parametrize("summarised", [True, False])
def test_old_sweep_results_stay_readable_when_the_default_metrics_have_changed(old, monkeypatch, summarised):
    monkeypatch.setattr("engine.sweeps.metrics.default_metrics", lambda *_, **__: ["messages", "healed_s"])
    if not summarised:
        old.summary.unlink()
    metrics = results.run(old.path.parent, ID, 0).metrics
    assert (metrics["messages"], "duplicates" in metrics) == (1958, summarised)
    assert b"".join(exports.export_rows(old.path.parent, ID, "csv")).count(b"\n") == 7


def test_an_old_sweep_summary_is_served_with_counts_of_runs_that_never_recovered(old):
    psvr, shen = (p["metrics"] for p in json.loads(folders.read_summary(old.path.parent, ID))["points"])
    assert (psvr["stabilised_s.pubsub"]["unhealed"], shen["stabilised_s.ring"]["unhealed"]) == (3, 0)


def test_an_old_sweep_summary_is_served_with_the_worst_run_per_metric_recomputed(tmp_path):
    folder = Folder(tmp_path / "known")
    (tmp_path / "known").mkdir()
    folder.write_chunk(0, to_parquet(to_table(known_rows.SWEEP, known_rows.ROWS).drop_columns("engine")))
    folder.write("sweep.json", json.dumps(known_rows.DOCUMENT).encode())
    wrong = dict.fromkeys((*exports.STATISTICS, "q", "median_run"), None) | {"worst_run": known_rows.HIGHEST}
    metrics = dict.fromkeys(("delivery_of_published", "delivery_of_routed", "received", "healed_s"), wrong)
    point = {"point": 0, "values": known_rows.SWEEP.shown(0), "metrics": metrics}
    folder.write("summary.json", json.dumps({"points": [point]}).encode())
    folder.write("_done", b"")
    served = json.loads(folders.read_summary(tmp_path, "known"))["points"][0]["metrics"]
    exported = csv.DictReader(io.StringIO(b"".join(exports.export_summary(tmp_path, "known")).decode()))
    for metric, row in zip(metrics, exported, strict=True):
        for found in (row, served[metric]):
            assert (int(found["worst_run"]), int(found["unhealed"])) == known_rows.expected(0, metric)


def test_the_network_of_another_versions_row_has_the_recorded_area(tmp_path):
    """The run at -15 dBm shares the area of the run at 0 dBm, and would get a smaller area by itself."""
    topology, radio = {"kind": "geometric", "n": 6, "mean_degree": 3}, {"kind": "log-distance"}
    base = {
        "version": 1,
        "topology": topology,
        "radio": radio,
        "protocol": {"name": "flooding"},
        "duration_s": 1,
    }
    axes = [{"path": "radio.tx_dbm", "values": [0, -15]}]
    sweep = load_sweep({"version": 1, "base": base, "axes": axes, "method": "interpreted"})
    folders.make(tmp_path, "a", sweep)
    folder = Folder(tmp_path / "a")
    folder.write_plan(Plan.of(2, 2, 2, 1))
    write_chunk(folder, sweep, range(2))
    drawn = networks.network(tmp_path, "a", 1)
    folder.write(
        "versions.json", json.dumps({"format": folder.versions().format, "engine": "3.0.99"}).encode()
    )
    assert networks.network(tmp_path, "a", 1) == drawn
