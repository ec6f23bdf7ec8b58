"""Sweep folders of formats 4 to 9 keep their rows, and reproduce them with the plug-ins that they store."""

import json
import shutil
import warnings
from contextlib import nullcontext
from dataclasses import replace

import pyarrow.parquet as pq
import pytest

import ringcast
from backend.jobs import folders
from engine.plugin_transfer import unpack
from engine.registry import protocol
from engine.scenario.earlier.stored_runs import document_of_row
from engine.sweeps import Folder, load_sweep
from ringcast import read_sweep
from spark_batch.executor.play import Player
from tests.released.support import HERE, each, each_version, frozen
from tests.released.withdrawn import WITHDRAWN_WARNINGS

pytestmark = pytest.mark.filterwarnings("ignore:.*All publications were made during the warm-up:UserWarning")


def test_asking_for_trust_in_a_pickled_class_names_the_python_that_stored_it(own_registry):
    with pytest.warns(UserWarning, match="old definition"):
        results = read_sweep(HERE / "2.4.0" / "script-sweep")
    with pytest.raises(ringcast.ScenarioError, match=r"ran under Python 3\.11.*trust_plugins=True"):
        results.reproduce(0)


@pytest.mark.slow
@each_version("script-sweep")
def test_the_pickled_class_of_a_notebook_reproduces_the_rows_of_its_sweep(own_registry, version):
    is_old = version in ("2.4.0", "2.5.0", "2.7.0")
    with pytest.warns(UserWarning, match="old definition") if is_old else nullcontext():
        results = read_sweep(HERE / version / "script-sweep")
    with warnings.catch_warnings():
        if version in ("2.5.0", "2.7.0"):  # their runs have warnings, whose kinds the next test compares
            warnings.simplefilter("ignore", UserWarning)
        again = [results.reproduce(run, trust_plugins=True) for run in results.rows["run"].tolist()]
    assert [run.digest for run in again] == results.rows["digest"].tolist()


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "2.5.0/data/sweeps/d97e5430dfc931b2",
        "2.5.0/script-sweep",
        "2.6.0/data/sweeps/641673700df7d57a",
        "2.7.0/data/sweeps/222a653d6ef5f1a4",
    ],
)
def test_the_stored_kinds_of_warning_keep_their_names_and_their_meaning(name):
    """Each run is simulated again, and must give the kinds that its row has stored. The sentences may change."""
    folder = Folder(HERE / name)
    if (HERE / name / "plugins.json").exists():
        unpack(*frozen(name, "plugins.json"))
    rows, sweep = pq.read_table(folder.rows).to_pylist(), folder.sweep()

    def kinds(row):
        return set(json.loads(row["warnings_by_kind"] or "{}"))

    assert any(map(kinds, rows))
    for row in rows:
        document = document_of_row(row["engine"], sweep.as_written(row["run"]))
        single = {"version": 1, "base": document, "first_seed": row["seed"], "method": sweep.method}
        again = Player(load_sweep(single | {"metrics": sweep.plain.get("metrics", [])}, checked=True)).row(0)
        assert again["digest"] == row["digest"]
        assert kinds(row) - WITHDRAWN_WARNINGS <= kinds(again)


@pytest.mark.slow
@each_version("modules-sweep")
def test_a_pickled_class_with_parameters_records_and_a_second_module_reproduces_its_rows(version):
    """The class has its own `position` and `snr_db`, and depends on the unsorted order of a set in its second module."""
    with pytest.warns(UserWarning, match="old definition of the number of messages"):
        results = read_sweep(HERE / version / "modules-sweep")
    again = [results.reproduce(run, trust_plugins=True) for run in (0, 1)]
    assert [run.digest for run in again] == results.rows["digest"].tolist()


@pytest.mark.slow
@each_version("declared-sweep")
def test_a_pickled_declaration_reproduces_its_rows_and_gets_the_defaults_of_new_fields(own_registry, version):
    with pytest.warns(UserWarning, match="old definition of the number of messages"):
        results = read_sweep(HERE / version / "declared-sweep")
    again = [results.reproduce(run, trust_plugins=True) for run in (0, 1)]
    assert [run.digest for run in again] == results.rows["digest"].tolist()
    unpack(*frozen(version, "declared-sweep/plugins.json"))
    assert replace(protocol("newest")).tuning_candidates == {}


@pytest.mark.slow
@each("pickled-plugins.json")
def test_a_pickled_protocol_that_needs_private_helpers_keeps_its_digest(own_registry, version, name, then):
    """These protocols use `cache`, `singledispatch` and MPL's computed defaults, which no stored sweep does."""
    unpack(then["plugin"] | {"python": "3.11"})  # only the entries of a sweep record the version
    assert ringcast.run(then["scenario"]).digest == then["digest"]


@pytest.mark.parametrize("has_chunk", [False, True])
@each_version("extending-sweep")
def test_a_sweep_whose_extension_was_interrupted_keeps_its_earlier_rows(tmp_path, version, has_chunk):
    """`python-sweep` is the same sweep with three repetitions, and `has_chunk` adds a run that is stored twice."""
    folder = shutil.copytree(HERE / version / "extending-sweep", tmp_path / "id")
    finished = read_sweep(HERE / version / "python-sweep").rows
    with pytest.warns(UserWarning, match="unfinished"):
        rows = read_sweep(folder).rows
    assert rows["digest"].tolist() == finished["digest"].tolist()
    assert rows["run"].tolist() == [0, 1, 2, 5, 6, 7]
    if has_chunk:
        (chunk := folder / "rows/chunk=000000").mkdir(parents=True)
        first = pq.ParquetFile(HERE / version / "python-sweep/rows/chunk=000000/part.parquet").read()
        pq.write_table(first.replace_schema_metadata(), chunk / "part.parquet")
    summary, then = (
        json.loads(folders.read_summary(tmp_path, "id")),
        frozen(version, "python-sweep/summary.json"),
    )
    assert summary["runs_done"] == 6
    for now, was in zip(summary["points"], then["points"], strict=True):
        for name, statistics in was["metrics"].items():
            assert now["metrics"][name]["n"] == statistics["n"]
            assert now["metrics"][name]["mean"] == pytest.approx(statistics["mean"])
