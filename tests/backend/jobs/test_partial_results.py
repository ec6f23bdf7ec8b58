"""Tests that the charts and exports of an unfinished sweep cover all its finished runs, and say that they are partial."""

import csv
import io
import warnings
from statistics import fmean

import pytest

import ringcast
from backend.jobs import earlier
from backend.jobs.results import count_merged
from backend.jobs.submission import Submission
from backend.jobs.worker_process import Progress
from engine.scenario.scenario import dump
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.extension import extend
from spark_batch.driver.earlier_rows import EarlierRows
from spark_batch.driver.preparation import announce_change
from spark_batch.driver.progress import ChunkCounter
from spark_batch.executor.chunks import play_runs, to_parquet
from spark_batch.executor.play import Player
from tests.backend.jobs.test_sweeps import job, post, scripted, sweep, until  # noqa: F401
from tests.backend.support import wait_for

pytestmark = pytest.mark.slow
METRIC = "all_transmissions"


def simulate(folder, number):
    """Write a chunk as Spark's workers make it. The scripted batch process adds no checksums."""
    folder.remove_chunk(number)
    folder.write_chunk(
        number, to_parquet(play_runs(folder.sweep(), *folder.plan().chunk(number)), folder.origin)
    )


def assert_shows(server, id, document, runs, tmp_path):
    """Assert that every view of the sweep has exactly these runs, with the results of simulating them here."""

    def get(path):
        response = server.http.get(f"/api/sweeps/{id}/{path}")
        assert response.status_code == 200, response.text
        return response

    of = load_sweep(document)
    rows = [Player(of).row(run) for run in runs]
    means = {x["point"]: fmean(y[METRIC] for y in rows if y["point"] == x["point"]) for x in rows}
    partial = f"partial: the sweep is unfinished, and they cover {len(runs)} of its {of.runs} runs"
    wait_for(lambda: job(server, id)["done"] == len(runs), "the finished runs to be counted")
    summary = get("summary").json()
    assert summary["runs_done"] == len(runs)
    assert {x["point"]: x["metrics"][METRIC]["mean"] for x in summary["points"]} == means
    dots = get(f"dots?metric={METRIC}").json()
    assert (dots["run"], dots["value"], dots["of"]) == (runs, [x[METRIC] for x in rows], len(runs))
    assert get(f"runs/{runs[-1]}").json()["digest"] == rows[-1]["digest"]
    statistics, lines = (list(csv.DictReader(io.StringIO(get(f"{x}.csv").text))) for x in ("summary", "rows"))
    assert {int(x["point"]): float(x["mean"]) for x in statistics if x["metric"] == METRIC} == means
    assert [(int(x["run"]), float(x["radio.loss"]), x["digest"]) for x in lines] == [
        (x["run"], x["radio.loss"], x["digest"]) for x in rows
    ]
    assert all(partial in x["partial"] for x in statistics + lines)
    (exported := tmp_path / "rows.parquet").write_bytes(get("rows.parquet").content)
    with warnings.catch_warnings(record=True, action="always") as warned:
        assert list(ringcast.read_sweep(exported).rows["run"]) == runs
    assert any(partial in str(x.message) for x in warned)


def test_a_killed_sweep_shows_the_runs_that_its_last_summary_lacks(own_server, tmp_path):
    server = own_server()
    id = post(server, "deaf")["id"]
    until(server, id, "running", done=1)
    wait_for(lambda: job(server, id)["summary_version"], "the first summary")
    folder = Folder(server.settings.data / "sweeps" / id)
    simulate(folder, 2)
    before = job(server, id)["summary_version"]
    assert server.http.post(f"/api/sweeps/{id}/cancel").json()["summary_version"] > before
    assert_shows(server, id, sweep("deaf"), [0, 3, 4], tmp_path)
    # The statistics follow the runs that a later attempt adds.
    simulate(folder, 3)
    assert server.http.get(f"/api/sweeps/{id}/summary").json()["runs_done"] == 4


def test_a_stopped_sweep_that_is_too_large_to_summarise_again_shows_its_last_summary(own_server, monkeypatch):
    server = own_server()
    id = post(server, "wait")["id"]
    wait_for(lambda: job(server, id)["summary_version"], "the first summary")
    folder = Folder(server.settings.data / "sweeps" / id)
    server.http.post(f"/api/sweeps/{id}/cancel")
    simulate(folder, 2)
    monkeypatch.setattr(earlier, "MAX_COMPUTED_RUNS", 0)
    assert earlier.current_summary(folder)["runs_done"] == folder.read_summary()["runs_done"] == 1


def test_a_grown_sweep_shows_its_earlier_runs_from_the_start(own_server, tmp_path, monkeypatch):
    server = own_server()
    folder = Folder(server.settings.data / "sweeps" / until(server, post(server)["id"], "done")["id"])
    for number in list(folder.chunks()):
        simulate(folder, number)
    monkeypatch.setattr(server.server.state.jobs.scheduler, "_start_jobs", lambda: None)
    changes = {"repetitions": 3, "axes": [{"path": "radio.loss", "values": [0.3, 0.2, 0.0, 0.1]}]}
    grown = post(server, **changes)
    assert (grown["state"], grown["done"], grown["runs"]) == ("queued", 6, 12)
    assert server.http.post(f"/api/sweeps/{grown['id']}/cancel").json()["done"] == 6
    assert_shows(server, grown["id"], sweep(**changes), [3, 4, 6, 7, 9, 10], tmp_path)
    assert server.http.get(f"/api/sweeps/{grown['id']}/runs/5").status_code == 404


@pytest.mark.slow
def test_a_stopped_grown_sweep_takes_the_runs_that_the_smaller_sweep_has_finished_since(
    own_server, tmp_path, monkeypatch
):
    server = own_server()
    small = until(server, post(server, "wait")["id"], "running", done=1)["id"]
    server.http.post(f"/api/sweeps/{small}/cancel")
    folder = Folder(server.settings.data / "sweeps" / small)
    simulate(folder, 0)
    monkeypatch.setattr(server.server.state.jobs.scheduler, "_start_jobs", lambda: None)
    id, document = post(server, "wait", repetitions=4)["id"], sweep("wait", repetitions=4)
    grown = Folder(folder.path.with_name(id))
    grown.begin()
    grown.write_plan(plan := Plan.of(12, per_chunk=2, per_small=1, regions=1))
    assert plan.chunk(1) == (1, 3)
    simulate(grown, 1)
    assert server.http.post(f"/api/sweeps/{id}/cancel").json()["done"] == 3
    for number in (1, 2):  # runs 1 to 4, which are runs 1, 4, 5 and 8 of the grown sweep
        simulate(folder, number)
    assert server.http.post("/api/sweeps/estimate?timed=false", json=document).json()["kept_runs"] == 6
    assert post(server, "wait", 200, repetitions=4)["done"] == 6
    assert_shows(server, id, document, [0, 1, 2, 4, 5, 8], tmp_path)
    # The batch process reports the same number, and counts a run only once when it copies it into a chunk.
    counter = ChunkCounter(grown, plan, earlier=EarlierRows(grown, grown.sweep(), lambda: None).count)
    assert counter.progress().done == 6
    counter.store(2, to_parquet(play_runs(grown.sweep(), 3, 5), grown.origin))
    assert counter.progress().done == 7


@pytest.mark.parametrize(("added", "kept"), [(1, 1), (120, 0)])
def test_a_new_value_that_delays_the_start_replaces_finished_runs_with_a_note(tmp_path, capsys, added, kept):
    def of(*leases):
        base = {
            "version": 1,
            "topology": {"kind": "line", "n": 2},
            "protocol": {"name": "psvr"},
            "workload": {},
        }
        axis = {"path": "protocol.params.lease_s", "values": list(leases)}
        return load_sweep({"version": 1, "base": base, "axes": [axis], "method": "interpreted"})

    folder, grown = Folder(tmp_path), of(2, added)
    folder.write("sweep.json", dump(of(2).plain) + b"\n")
    folder.begin()
    folder.write_plan(Plan.of(1, per_chunk=1, per_small=1, regions=1))
    simulate(folder, 0)
    assert count_merged(tmp_path.parent, Submission.of(grown), [tmp_path.name]) == kept
    assert announce_change(folder, grown) == 2 - kept
    extend(folder, grown, lambda: None)
    assert EarlierRows(folder, grown, lambda: None).count(0, 2) == (kept, 0)
    assert ("simulated again" in capsys.readouterr().err) == (not kept)


def test_a_resumed_sweep_keeps_its_count_until_the_batch_process_has_read_the_folder(own_server):
    server = own_server()
    id = post(server, "wait")["id"]
    until(server, id, "running", done=1)
    grown = server.server.state.jobs.find(id)
    grown.entry.done = 4
    counts = []
    for done, doing in [(0, "starting"), (2, None), (5, None)]:  # two runs were in a damaged chunk
        report = {"is": "progress", "job": id, "done": done, "failed": 0, "of": 6, "doing": doing}
        grown.update(Progress.model_validate(report))
        counts.append(job(server, id)["done"])
    assert counts == [4, 2, 5]
