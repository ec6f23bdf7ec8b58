"""Tests the records of the earlier sweep formats, and that reading a stored sweep changes none of its files."""

import json
import re
import shutil
import warnings
from contextlib import nullcontext

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from backend.jobs import exports, folders
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan, load_sweep
from engine.sweeps.earlier.formats import CURRENT, EARLIER, format_numbered, format_written_by
from engine.sweeps.rows import row_columns
from engine.sweeps.versions import FORMAT
from ringcast import read_sweep
from tests.backend.support import serving, settings_for
from tests.released.support import HERE

FOLDERS = sorted(path.parent for path in HERE.rglob("plan.json"))
SERVED = [path for path in FOLDERS if path.parent.name == "sweeps"]
LOSSY = {
    "version": 1,
    "topology": {"kind": "line", "n": 3},
    "protocol": {"name": "psvr"},
    "radio": {"loss": 0.1},
    "duration_s": 100,
}
"""Format 7 defined the healing time of this scenario differently."""
METRICS = ("healed_s", "energy_j", "listening_j")
ROUTES = (
    "",
    "/document",
    "/summary",
    "/dots?metric={metric}",
    "/runs/0",
    "/failures",
    "/rows.csv",
    "/rows.parquet",
    "/summary.csv",
)


def name_of(path):
    return path.relative_to(HERE).as_posix()


def files(path):
    """The content and the time of the last change of every file in or below `path`, including hidden files."""
    return {x: (x.read_bytes(), x.stat().st_mtime_ns) for x in (path, *path.rglob("*")) if x.is_file()}


def test_every_earlier_format_has_a_record():
    assert list(EARLIER) == list(range(1, FORMAT))
    assert format_numbered(FORMAT) == format_written_by(ENGINE_VERSION) == CURRENT


@pytest.mark.parametrize("path", FOLDERS, ids=name_of)
def test_the_engine_version_of_a_released_folder_tells_its_format(path):
    folder = Folder(path)
    assert format_written_by(folder.engine) == folder.format


def test_a_format_that_lacks_any_statistics_also_lacks_the_standings_by_metric():
    """The server relies on this when it decides whether to convert a summary."""
    for record in EARLIER.values():
        lacks_more = record.lacks_unhealed or record.lacks_reach or record.lacks_total_energy
        assert record.lacks_metric_standings or not lacks_more


def finished(path, number, engine):
    """Return a finished folder of one run, as the engine version `engine` wrote it in the format `number`."""
    sweep, folder = load_sweep({"version": 1, "base": LOSSY, "metrics": METRICS}), Folder(path)
    folder.claim(sweep)
    versions = {"format": number, "engine": engine}
    folder.write("versions.json", json.dumps(versions).encode())
    folder.write_plan(Plan.of(1, 1, 1, 1))
    row = dict.fromkeys(row_columns(sweep)) | dict.fromkeys(METRICS, 1.0)
    row |= {"run": 0, "point": 0, "seed": 1, "engine": engine}
    folder.chunk(0).parent.mkdir(parents=True)
    pq.write_table(pa.Table.from_pylist([row]), folder.chunk(0))
    point = {"point": 0, "values": {}, "metrics": {name: {} for name in METRICS}}
    folder.write("summary.json", json.dumps(versions | {"runs_done": 1, "points": [point]}).encode())
    folder.finish()
    return folder


@pytest.mark.parametrize(("number", "engine", "flaw"), [(8, "2.7.0", "the last fault"), (9, "3.0.0", None)])
def test_a_recent_format_opens_as_it_was_written(tmp_path, number, engine, flaw):
    assert "old definition of a recovery" in finished(tmp_path / "7", 7, "2.6.0").format_warning()
    folder = finished(tmp_path / "old", number, engine)
    assert re.findall(r"old definition of (.*?)\.", folder.format_warning() or "") == ([flaw] if flaw else [])
    assert folder.sweep().metrics == METRICS
    assert json.loads(folders.read_summary(tmp_path, "old")).items() >= folder.read_summary().items()
    (tmp_path / "old.parquet").write_bytes(b"".join(exports.export_rows(tmp_path, "old", "parquet")))
    for name in ("old", "old.parquet"):
        with pytest.warns(UserWarning, match=flaw) if flaw else nullcontext():
            assert read_sweep(tmp_path / name).metrics == list(METRICS)


@pytest.mark.parametrize("engine", ["2.7.0", ENGINE_VERSION], ids=["released", "pre-release"])
def test_format_8_gets_no_newer_rows(tmp_path, engine):
    folder = finished(tmp_path, 8, engine)
    folder.remove("_done")
    before = files(tmp_path)
    with pytest.raises(ScenarioError, match=f"simulated by engine {engine}"):
        folder.begin()
    assert files(tmp_path) == before


def read_quietly(path):
    with warnings.catch_warnings():
        warnings.simplefilter("ignore", UserWarning)  # other tests check these warnings
        assert len(read_sweep(path).summary)


@pytest.mark.slow
@pytest.mark.parametrize("path", FOLDERS, ids=name_of)
def test_opening_and_exporting_a_released_folder_changes_no_file(path, tmp_path):
    copy = shutil.copytree(path, tmp_path / "old")
    before = files(tmp_path)
    read_quietly(copy)
    folders.read_summary(tmp_path, "old")
    assert b"".join(exports.export_summary(tmp_path, "old"))
    if Folder(copy).exists("rows"):  # an interrupted extension has only earlier rows
        assert all(b"".join(exports.export_rows(tmp_path, "old", form)) for form in ("csv", "parquet"))
    assert files(tmp_path) == before


@pytest.mark.slow
@pytest.mark.parametrize("path", sorted(HERE.glob("*/exported*.parquet")), ids=name_of)
def test_opening_a_released_export_changes_no_file(path, tmp_path):
    copy = shutil.copy(path, tmp_path)
    before = files(tmp_path)
    read_quietly(copy)
    assert files(tmp_path) == before


@pytest.mark.slow
def test_serving_released_folders_changes_no_file(tmp_path):
    settings = settings_for(tmp_path)
    root = settings.data / "sweeps"
    ids = {path.name: path for path in SERVED}
    for id, path in ids.items():
        shutil.copytree(path, root / id)
    before = [files(root / id) for id in ids]
    with serving(settings) as server:
        for id in ids:
            metric = Folder(root / id).sweep().metrics[0]
            for route in ROUTES:
                answer = server.http.get(f"/api/sweeps/{id}{route.format(metric=metric)}")
                assert answer.status_code == 200, (id, route, answer.text)
    assert [files(root / id) for id in ids] == before
