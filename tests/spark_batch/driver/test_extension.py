"""Tests that more seeds or values extend a sweep, which simulates only the missing runs, and survives being killed."""

import json
import shutil
import sys
import threading
import warnings
from argparse import ArgumentParser
from itertools import count
from types import SimpleNamespace

import pyarrow.parquet as pq
import pytest
from pyarrow import fs

import ringcast
from backend.jobs import worker_process
from backend.jobs.decisions import decision
from engine.core.errors import ScenarioError
from engine.registry import register
from engine.sweeps import Folder, extension, load_sweep
from engine.sweeps.folder import chunk_name
from ringcast._sweep_rows import read_rows
from spark_batch import data_frame
from spark_batch.commands import sweep as sweep_command
from spark_batch.driver import job
from spark_batch.executor.chunks import read_runs, to_parquet
from spark_batch.executor.play import Player
from spark_batch.spark import session as sessions
from spark_batch.store.s3 import S3Files
from spark_batch.store.s3_address import S3Address
from tests.backend.jobs.test_sweeps import SCRIPT, until
from tests.backend.support import serving, settings_for
from tests.engine.plugins.support import GRID, written
from tests.spark_batch import support
from tests.spark_batch.store.test_s3_folder import Store

pytestmark = pytest.mark.slow

DOCUMENT = {
    "version": 1,
    "base": {
        "version": 1,
        "topology": {"kind": "line", "n": 3},
        "protocol": {"name": "flooding"},
        "workload": {"publishers": 1, "subscribers": 2, "rate_per_s": 2, "start_s": 0.5},
        "duration_s": 3,
    },
    "axes": [{"path": "radio.loss", "values": [0.2, 0.4]}],
    "compare": "radio.loss",
    "first_seed": 7,
    "method": "interpreted",
    "metrics": ["all_transmissions", "delivery_ratio"],
}
GOAL = json.dumps({"maximise": "delivery_ratio", "choose": ["radio.loss"]})


def sweep(repetitions, **changes):
    return load_sweep(DOCUMENT | {"repetitions": repetitions} | changes)


def with_losses(repetitions, *losses):
    return sweep(repetitions, axes=[{"path": "radio.loss", "values": list(losses)}])


class InProcess:
    """Stands in for a Spark session, and runs the tasks of a job one after the other in this process."""

    slots, local, is_waiting, connect = 1, True, False, False

    def thread(self, work, name):
        return threading.Thread(target=work) if name.endswith("summaries") else SimpleNamespace(start=work)

    def run_tagged(self, tag, action, title):
        return action()

    def collect(self, task, size):
        return list(map(task, range(size)))

    def cancel(self, tag):
        pass

    def stop(self, exiting):
        pass


@pytest.fixture
def simulated(monkeypatch):
    """Run sweeps without Java. The list collects the point and seed of each simulated run."""
    runs, row = [], Player.row

    def recorded(player, run):
        result = row(player, run)
        runs.append((result["point"], result["seed"]))
        return result

    monkeypatch.setattr(Player, "row", recorded)
    monkeypatch.setattr(job, "check_workers", lambda *_, sweep_name: None)
    monkeypatch.setattr(sessions, "connect", lambda *_: InProcess())
    monkeypatch.setattr(data_frame, "session_or_default", lambda _: InProcess())
    monkeypatch.setattr(data_frame, "_folder", lambda folder: folder)
    monkeypatch.setattr(data_frame, "rows_of", lambda *_: SimpleNamespace(orderBy=str))
    return runs


class Killed(Exception):
    pass


def opened(path, kind="local", before_change=lambda: None):
    """Open a local folder or a fake S3 folder that calls `before_change` before it writes or deletes a result file."""
    store = Store(str(path.parent.parent), fs.LocalFileSystem())
    folder = Folder(
        path if kind == "local" else S3Files(store, S3Address(path.parent.name, path.name), "out")
    )

    def announced(change):
        def call(name, *data):
            if not name.startswith("."):
                before_change()
            change(name, *data)

        return call

    folder.files.write, folder.files.remove = announced(folder.files.write), announced(folder.files.remove)
    return folder


def play(folder, of):
    data_frame.play_sweep(of, None, folder)


def play_until(path, kind, of, changes):
    """Run the sweep, and kill it after so many changes of files. Return whether it has finished."""
    made = count()

    def die():
        if next(made) >= changes:
            raise Killed

    try:
        play(opened(path, kind, die), of)
    except (Killed, RuntimeError) as error:
        assert isinstance(error.__cause__ or error, Killed)  # noqa: PT017
        return False
    return True


def stored(folder):
    """Return the digest of each run that a reader finds, by loss and seed."""
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", ".* is unfinished")
        of, table = read_rows(folder)
    rows = table.to_pylist()
    assert [row["run"] for row in rows] == [row["point"] * of.repetitions + row["seed"] - 7 for row in rows]
    assert [row["radio.loss"] for row in rows] == [of.point(row["point"])["radio.loss"] for row in rows]
    return {(row["radio.loss"], row["seed"]): row["digest"] for row in rows}


@pytest.mark.parametrize("kind", ["local", pytest.param("s3", marks=pytest.mark.long)])
@support.unequal_reach
def test_adding_repetitions_to_a_sweep_loses_no_row_if_killed_at_any_moment(kind, simulated, tmp_path):
    play(first := opened(tmp_path / "first", kind), sweep(1))
    larger = with_losses(2, 0.2, 0.3, 0.4), with_losses(2, 0, 0.2, 0.3, 0.4)
    had, expected = stored(first), [support.plain_loop(of) for of in larger]
    for changes in count():
        path = shutil.copytree(tmp_path / "first", tmp_path / str(changes))
        if play_until(path, kind, larger[0], changes):
            break
        kept = stored(opened(path, kind))
        assert had.items() <= kept.items()
        had, k = kept, changes % 2  # an unfinished extension can be continued or extended
        simulated.clear()
        play(opened(path, kind), larger[k])
        assert support.rows(Folder(path)) == expected[k]
        missing = [row for row in expected[k] if (row["radio.loss"], row["seed"]) not in kept]
        assert set(simulated) == {(row["point"], row["seed"]) for row in missing}
        assert Folder(path).done
        assert not extension.stored_files(Folder(path))
    assert changes > 15
    assert len(had) == 6


def test_a_reader_gets_all_rows_while_adding_repetitions_moves_the_result_files(simulated, tmp_path):
    play(Folder(tmp_path / "first"), sweep(1))
    for reads in count():
        path = shutil.copytree(tmp_path / "first", tmp_path / str(reads))
        reader, made = Folder(path), count()

        def read(name, path=path, made=made, reads=reads):
            if next(made) == reads:
                extension.extend(Folder(path), with_losses(3, 0, 0.2, 0.4), lambda: None)
            return (path / name).read_bytes()

        reader.files.read = read
        assert stored(reader).keys() == {(0.2, 7), (0.4, 7)}
        if next(made) <= reads:
            break
    assert reads > 3


@support.unequal_reach
def test_an_extended_sweep_on_spark_equals_a_sweep_that_had_all_seeds_from_the_start(
    session, tmp_path, monkeypatch
):
    small = ringcast.sweep(DOCUMENT, repetitions=2, spark=session.spark, out=tmp_path / "extended")
    earlier_rows = small.collect()
    monkeypatch.setattr(data_frame, "BATCH_VALUES", 0)  # large results are read lazily
    earlier = ringcast.sweep(DOCUMENT, repetitions=2, spark=session.spark, out=tmp_path / "extended")
    assert earlier.cache().count() == sweep(2).runs  # Spark must not return these rows for the extension
    larger = with_losses(5, 0.2, 0.3, 0.4)
    frames = [
        ringcast.sweep(larger.plain, spark=session.spark, out=tmp_path / name)
        for name in ("extended", "fresh")
    ]
    for frame in frames:
        assert [row.asDict() for row in frame.collect()] == support.plain_loop(larger)
    assert small.collect() == earlier_rows
    with pytest.raises(Exception, match=r"has changed|FAILED_READ_FILE"):
        earlier.unpersist().select("seed").collect()
    extended, fresh = Folder(tmp_path / "extended"), Folder(tmp_path / "fresh")
    assert {*extended.files.entries()} == {*fresh.files.entries(), "earlier-rows"}
    for name in ("sweep.json", "summary.json", "summary.parquet/part-000000.parquet"):
        assert extended.read(name) == fresh.read(name)


def test_the_command_extends_a_sweep_without_resume(simulated, tmp_path, capsys):
    def command(repetitions):
        (tmp_path / "in.json").write_text(json.dumps(DOCUMENT | {"repetitions": repetitions}))
        sweep_command.add_options(parser := ArgumentParser())
        parser.set_defaults(plugin=[])
        return sweep_command.run(
            parser.parse_args([str(tmp_path / "in.json"), "--out", str(tmp_path / "out")])
        )

    play(Folder(tmp_path / "out"), sweep(1))
    simulated.clear()
    assert command(3) == 0
    assert "keeping 2 runs, simulating 4" in capsys.readouterr().err
    assert set(simulated) == {(0, 8), (0, 9), (1, 8), (1, 9)}
    assert support.rows(Folder(tmp_path / "out")) == support.plain_loop(sweep(3))


@pytest.mark.usefixtures("own_registry")
def test_extending_a_sweep_is_refused_and_changes_no_file_if_its_scenarios_or_engine_differ(
    simulated, tmp_path
):
    def refused(message, **changes):
        before = {path: path.read_bytes() for path in out.path.rglob("*") if path.is_file()}
        with pytest.raises(ScenarioError, match=message):
            play(Folder(out.path), sweep(3, **{"base": GRID} | changes))
        assert before == {path: path.read_bytes() for path in out.path.rglob("*") if path.is_file()}

    register(written(tmp_path))
    play(out := Folder(tmp_path / "out"), sweep(1, base=GRID))
    refused("differs in base, repetitions.*a scenario in common", base=GRID | {"duration_s": 7})
    out.write("sweep.json", json.dumps(sweep(3, base=GRID).plain).encode())
    refused("edit a copy")
    out.write("sweep.json", json.dumps(sweep(1, base=GRID).plain).encode())
    out.write("versions.json", b'{"format": 3, "engine": "2.2.0"}')
    refused(r"simulated by engine 2\.2\.0")


def test_extending_a_sweep_refuses_rows_without_their_document_and_simulates_damaged_rows_again(
    simulated, tmp_path, capsys
):
    play(out := Folder(tmp_path), sweep(1))
    extension.extend(out, sweep(2), lambda: None)
    document = out.read("earlier-rows/1/sweep.json")
    out.remove("earlier-rows/1/sweep.json")
    for use in (lambda: ringcast.read_sweep(tmp_path), lambda: play(Folder(tmp_path), sweep(2))):
        with pytest.raises(ScenarioError, match="does not belong to the sweep"):
            use()
    out.write("earlier-rows/1/sweep.json", document)
    name = extension.earlier_files(out)[0]
    lost = pq.read_metadata(tmp_path / name).num_rows
    out.write(name, out.read(name)[:-9])
    with pytest.raises(ScenarioError, match=f"{name} is damaged"):
        ringcast.read_sweep(tmp_path)
    simulated.clear()
    play(Folder(tmp_path), sweep(2))
    assert f"{name} in {tmp_path} is damaged" in capsys.readouterr().err
    assert (len(set(simulated)), support.rows(Folder(tmp_path))) == (2 + lost, support.plain_loop(sweep(2)))


def test_an_interrupted_extension_answers_a_goal_beside_the_plan_of_the_smaller_sweep(simulated, tmp_path):
    play(out := Folder(tmp_path / "out"), sweep(2))
    extension.extend(out, with_losses(2, 0, 0.2, 0.4), lambda: None)
    assert decision(tmp_path, "out", GOAL).cells[0].reason == "Only 4 of 6 runs have finished"


def test_a_goal_is_answered_while_a_finished_extension_deletes_its_earlier_rows(
    simulated, tmp_path, monkeypatch
):
    play(out := Folder(tmp_path / "out"), sweep(2))
    expected, listed = decision(tmp_path, "out", GOAL), extension.earlier_files
    extension.copy_rows(out, out)
    out.remove("_done")

    def list_and_delete(folder):
        names = listed(folder)
        for name in names[:1]:
            folder.remove(name)
        return names

    # Every listing names a file that is gone before it is read.
    for k in range(6):
        out.write(f"earlier-rows/2-{k:032x}.parquet", out.read(listed(out)[0]))
    monkeypatch.setattr(extension, "earlier_files", list_and_delete)
    assert decision(tmp_path, "out", GOAL) == expected


@pytest.mark.parametrize("repetitions", [1, 2])
def test_a_folder_whose_rows_have_other_columns_is_refused_and_stays_readable(
    simulated, tmp_path, repetitions
):
    play(out := Folder(tmp_path), sweep(1))
    for number in list(out.chunks()):
        (table,) = read_runs(out, [number])
        out.write(chunk_name(number), to_parquet(table.drop_columns("titled_warnings"), out.origin))
    before = {path: path.read_bytes() for path in tmp_path.rglob("part*.parquet")}
    with pytest.raises(ScenarioError, match=r"other columns \(titled_warnings\)"):
        play(Folder(tmp_path), sweep(repetitions))
    assert before == {path: path.read_bytes() for path in tmp_path.rglob("part*.parquet")}
    assert len(stored(out)) == 2


def test_a_sweep_resubmitted_with_more_repetitions_reuses_the_runs_of_the_earlier_sweep(
    simulated, tmp_path, monkeypatch
):
    monkeypatch.setattr(worker_process, "command_of", lambda: [sys.executable, str(SCRIPT)])
    with serving(settings_for(tmp_path, max_sweeps=3)) as server:

        def post(repetitions, visitor, **changes):
            server.http.cookies.clear()
            document = DOCUMENT | {"repetitions": repetitions} | changes
            return server.http.post("/api/sweeps", json=document, headers={"ringcast-visitor": 32 * visitor})

        first = post(2, "a").json()["id"]
        until(server, first, "done")
        rows = server.http.get(f"/api/sweeps/{first}/rows.csv").text
        monkeypatch.setattr(server.server.state.jobs.scheduler, "_start_jobs", lambda: None)
        axes = [{"path": "radio.loss", "values": [0.2, 0.3, 0.4]}]
        for changes, kept in (({"axes": axes}, 4), ({"first_seed": 8}, 0)):
            estimate = server.http.post("/api/sweeps/estimate", json=DOCUMENT | {"repetitions": 3} | changes)
            assert estimate.json()["kept_runs"] == kept
        extended, other = post(3, "b", axes=axes).json(), post(3, "b", first_seed=8).json()
        assert (extended["kept_runs"], other["kept_runs"]) == (4, 0)
        assert post(4, "b").status_code == 503
        assert (extended["yours"], server.http.get(f"/api/sweeps/{first}/rows.csv").text) == (True, rows)
        assert (
            server.http.delete(f"/api/sweeps/{first}", headers={"ringcast-visitor": 32 * "b"}).status_code
            == 403
        )
        root = server.settings.data / "sweeps"
    assert not extension.earlier_files(Folder(root / other["id"]))
    job.Job(InProcess(), folder := Folder(root / extended["id"]), "extended").play()
    assert set(simulated) == {(0, 9), (1, 7), (1, 8), (1, 9), (2, 9)}
    assert support.rows(folder) == support.plain_loop(sweep(3, axes=axes))


def axis(path, *values):
    return {"path": path, "values": list(values)}


def timers(*hellos_s):
    hello = axis("protocol.params.hello_s", *hellos_s)
    return {"zip": [hello, {"path": "protocol.params.hello_timeout_s", "times": 3}]}


POWERED = DOCUMENT["base"] | {"topology": {"kind": "geometric", "n": 6, "mean_degree": 3}}
WEAK, STRONG = ({"kind": "log-distance", "tx_dbm": dbm} for dbm in (-10, 10))
FLOODING = {"name": "flooding"}
GROWTHS = {
    "both axes": (
        [axis("topology.n", 3, 5), {"path": "radio.loss", "from": 0.1, "to": 0.2, "step": 0.1}],
        [axis("topology.n", 3, 4, 5), axis("radio.loss", 0.2, 0, 0.1)],
        5,
    ),
    "another type": ([axis("radio.loss", 0, 1)], [axis("radio.loss", 0, 0.5, 1)], 1),
    "a zip": ([timers(1, 4)], [timers(1, 1.1, 4)], 1),
    "other labels": (
        [axis("protocol", FLOODING)],
        [axis("protocol", FLOODING | {"params": {"hello_s": 2}}, FLOODING)],
        1,
    ),
    "further default metrics": (
        [axis("protocol.name", "flooding")],
        [axis("protocol.name", "psvr", "flooding")],
        1,
    ),
    "the same area": ([axis("radio", WEAK)], [axis("radio", WEAK, STRONG)], 1),
    "another area": ([axis("radio", WEAK)], [axis("radio", STRONG, WEAK)], 2),
}


@pytest.mark.parametrize("case", GROWTHS)
@pytest.mark.filterwarnings("ignore:.*The delivery ratio covers only")
@support.unequal_reach
def test_a_sweep_with_further_values_equals_a_sweep_that_had_them_from_the_start(case, simulated, tmp_path):
    old, new, missing = GROWTHS[case]
    changes = {"compare": None, "metrics": []} | ({"base": POWERED} if "area" in case else {})
    play(Folder(tmp_path), sweep(1, axes=old, **changes))
    simulated.clear()
    play(Folder(tmp_path), larger := sweep(1, axes=new, **changes))
    assert len(set(simulated)) == missing
    assert support.rows(Folder(tmp_path)) == support.plain_loop(larger)
    simulated.clear()
    play(Folder(tmp_path), smaller := sweep(1, axes=old, **changes))
    assert not simulated
    assert support.rows(Folder(tmp_path)) == support.plain_loop(smaller)
