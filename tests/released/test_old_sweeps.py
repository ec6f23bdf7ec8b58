"""Sweeps of released versions warn about their delivery ratios, and their statistics cover all stored rows."""

import csv
import io
import json
import re
import shutil
from statistics import fmean

import pyarrow.parquet as pq
import pytest

from backend.jobs import exports, folders, row_statistics
from engine import ENGINE_VERSION
from engine.core.errors import ScenarioError
from engine.plugin_transfer import unpack
from engine.sweeps import Folder, load_sweep
from engine.sweeps.earlier.definition_warnings import format_warning
from engine.sweeps.earlier.formats import format_numbered
from engine.sweeps.metrics import is_removed
from ringcast import read_sweep, register
from tests.released.support import (
    HERE,
    OLD_DEFINITIONS,
    SLOW_SERVERS,
    WRONG_RATIOS,
    each_version,
    frozen,
    get,
    plugin_files,
    within,
    without,
)

FOLDERS = sorted(path.parent for path in HERE.rglob("plan.json"))
ONLY_PICKLED = (
    "2.3.0/declared-sweep",
    "2.3.0/modules-sweep",
    "2.4.0/script-sweep",
    "2.5.0/script-sweep",
    "2.7.0/script-sweep",
    "3.0.0/script-sweep",
)
"""The sweeps whose protocol exists only as the stored pickle."""
QUIET = {"version": 1, "topology": {"kind": "line", "n": 3}, "protocol": {"name": "psvr"}, "duration_s": 9}
"""A scenario without any of the words on which some warnings about old definitions depend."""


def test_the_reach_of_a_stored_sweep_comes_from_all_its_rows_or_else_from_its_means(tmp_path):
    stored = HERE / "2.4.0/data/sweeps/a13dfb9ddc90aaea"
    whole, cut = (shutil.copytree(stored, tmp_path / name) for name in ("whole", "cut"))
    shutil.rmtree(cut / "rows/chunk=000007")
    rows = pq.read_table(sorted(map(str, whole.glob("rows/*/part.parquet"))), partitioning=None).to_pylist()
    last = [row for row in rows if row["point"] == 3]
    reach = sum(row["delivered"] for row in last) / sum(row["expected"] + row["out_of_reach"] for row in last)
    of_whole, of_cut = (
        json.loads(folders.read_summary(tmp_path, name))["points"][3] for name in ("whole", "cut")
    )
    assert of_whole["reach"] == pytest.approx(reach)
    assert of_cut["reach"] == of_cut["metrics"]["delivery_ratio"]["mean"]
    assert {standing["reachability"] for standing in of_cut["standings"].values()} == {"unknown"}


def test_the_export_of_format_5_keeps_the_warnings_of_its_rows_beside_the_warning_about_old_definitions():
    root, name = HERE / "2.4.0/data/sweeps", "a13dfb9ddc90aaea"
    now = list(csv.DictReader(io.StringIO(b"".join(exports.export_rows(root, name, "csv")).decode())))
    then = list(csv.DictReader(io.StringIO(frozen("2.4.0", "sweep-results.json")["rows.csv"])))
    assert within(now, then) == then
    assert all("delivery_while_healing" in row["format_warning"] for row in now)


@pytest.mark.parametrize("place", ["data/sweeps/*", "exported.parquet"])
def test_read_sweep_warns_about_the_healing_time_of_2_6_0_on_a_shared_medium(place):
    (path,) = (HERE / "2.6.0").glob(place)
    with pytest.warns(UserWarning, match="sweep|runs|compared") as caught:
        read_sweep(path)
    assert re.search("old definition of a recovery.*metrics: healed_s[.]", str(caught[0].message))


@pytest.mark.parametrize("engine", ["2.6.0", ENGINE_VERSION])
def test_a_folder_of_format_7_gets_no_rows_of_the_new_definition_even_from_its_own_version(tmp_path, engine):
    (released,) = HERE.glob("2.6.0/data/sweeps/*")
    folder = Folder(shutil.copytree(released, tmp_path / "old"))
    folder.remove("_done")
    folder.write("versions.json", json.dumps({"format": 7, "engine": engine}).encode())
    assert "old definition of a recovery" in folder.format_warning()
    with pytest.raises(ScenarioError, match=f"simulated by engine {engine}"):
        folder.begin()
    assert folder.versions().format == 7


def name_of(path):
    return path.relative_to(HERE).as_posix()


def is_finished_by_another_engine(path):
    """Only a folder that this engine cannot resume gets its statistics from its rows."""
    return (path / "_done").exists() and path.relative_to(HERE).parts[0] != ENGINE_VERSION


def fault_of(path):
    return WRONG_RATIOS.get(path.relative_to(HERE).parts[0])


@pytest.mark.slow
@pytest.mark.parametrize(
    "path", list(filter(fault_of, [*FOLDERS, *sorted(HERE.glob("*/exported.parquet"))])), ids=name_of
)
def test_read_sweep_warns_about_the_delivery_ratio_of_an_old_sweep(path, tmp_path):
    paths = [path]
    if path.is_dir():  # a new export of old rows has all the new columns
        paths.append(tmp_path / "exported.parquet")
        paths[1].write_bytes(b"".join(exports.export_rows(path.parent, path.name, "parquet")))
    for source in paths:
        with pytest.warns(UserWarning, match="sweep") as caught:
            read_sweep(source)
        *unfinished, ratio = (str(x.message) for x in caught)
        assert re.search(f"{fault_of(path)}.*delivery_ratio", ratio)
        assert ["is unfinished" in text for text in unfinished] == [True] * (
            path.is_dir() and not (path / "_done").exists()
        )
        assert {warning.filename for warning in caught} == {__file__}


@each_version("sweep-results.json", slow=SLOW_SERVERS)
def test_the_server_warns_about_the_delivery_ratio_of_an_old_sweep(server_of, version):
    job = get(server_of(version), f"sweeps/{frozen(version, 'sweep-results.json')['id']}").json()
    if version in OLD_DEFINITIONS:
        assert OLD_DEFINITIONS[version] in job["format_warning"]
    else:
        assert job["format_warning"] is None


@pytest.mark.slow
@pytest.mark.parametrize(
    "path", [path for path in FOLDERS if fault_of(path) and (path / "_done").exists()], ids=name_of
)
def test_csv_exports_warn_about_the_delivery_ratio_of_an_old_sweep(path):
    where = path.parent, path.name
    for parts in (exports.export_rows(*where, "csv"), exports.export_summary(*where)):
        [warning] = {row["warnings"] for row in csv.DictReader(io.StringIO(b"".join(parts).decode()))}
        assert re.search(f"{fault_of(path)}.*delivery_ratio", warning)


def test_the_old_format_warning_names_only_affected_metrics():
    others = ["bytes", "legitimate_s.ring", "publications"]
    sweep = load_sweep({"version": 1, "base": QUIET})
    assert [format_warning(format_numbered(number), others, sweep) for number in (1, 2, 3)] == [None] * 3
    assert format_warning(format_numbered(3), [*others, "delay_s", "hops"], sweep).endswith(
        ": delay_s, hops."
    )
    assert format_warning(format_numbered(4), ["delivery_ratio"], sweep) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    "path", [path for path in FOLDERS if is_finished_by_another_engine(path)], ids=name_of
)
def test_sweep_statistics_recomputed_from_stored_rows_equal_those_that_spark_computed(
    path, tmp_path, files_of, own_registry
):
    for file in plugin_files(files_of(path.relative_to(HERE).parts[0])):
        register(file)
    if name_of(path) in ONLY_PICKLED:
        for plugin in json.loads((path / "plugins.json").read_bytes()):
            unpack(plugin)
    folder = Folder(shutil.copytree(path, tmp_path / "id"))
    stored = json.loads(folders.read_summary(tmp_path, "id"))
    folder.remove("_done")
    folder.write("summary.json", json.dumps(stored | {"runs_done": 1, "differences": []}).encode())
    stored.pop("format", None)
    for statistics in (x for point in stored["points"] for x in point["metrics"].values()):
        if not statistics["n"] and not statistics["unhealed"]:
            statistics["worst_run"] = None  # format 1 named a run also for a layer that the protocol lacks
    for point in stored["points"]:
        point["metrics"].get("delivery_while_healing", {}).pop("worst_run", None)  # it ranks nothing
    # Removed metrics are not compared, and transmissions count every hop, which can also give a metric a substitute.
    stored["incomparable"] = [
        without(x, "instead")
        for x in stored["incomparable"]
        if not is_removed(x["metric"]) and "distant node" not in x["reason"]
    ]
    expected = json.loads(json.dumps(stored), parse_float=lambda text: pytest.approx(float(text)))
    if name_of(path).startswith("2.4.0/data"):  # both runs of a point are equally close to their median
        for point in expected["points"]:
            for statistics in (x for x in point["metrics"].values() if x["n"] == 2):
                statistics["median_run"] = pytest.approx(2 * point["point"] + 0.5, abs=0.5)
    assert within(json.loads(folders.read_summary(tmp_path, "id")), expected) == expected


@pytest.mark.parametrize(("name", "listed"), [("half-sweep", 2), ("python-sweep", 2), ("python-sweep", 1)])
def test_the_statistics_of_an_unfinished_sweep_cover_all_stored_rows(tmp_path, monkeypatch, name, listed):
    """`listed`: the points that a summary has room for. The CSV file has all points."""
    monkeypatch.setattr(row_statistics, "MAX_POINTS", listed)
    id = Folder(HERE / "2.2.0" / name).sweep_id()
    folder = Folder(shutil.copytree(HERE / "2.2.0" / name, tmp_path / id))
    folder.remove("_done")
    folder.remove_chunk(0)
    rows = pq.read_table(folder.rows).to_pylist()
    means = {
        point: fmean(row["messages"] for row in rows if row["point"] == point)
        for point in sorted({row["point"] for row in rows})
    }
    summary = json.loads(folders.read_summary(tmp_path, id))
    assert summary["runs_done"] == folders.recover(tmp_path, set())[0].done == len(rows)
    served = [(point["point"], point["metrics"]["messages"]["mean"]) for point in summary["points"]]
    assert served == list(means.items())[:listed]
    lines = csv.DictReader(io.StringIO(b"".join(exports.export_summary(tmp_path, id)).decode()))
    assert {int(x["point"]): float(x["mean"]) for x in lines if x["metric"] == "messages"} == means


@pytest.mark.parametrize(("version", "setting"), [("1.0.0", None), ("2.1.0", "off")])
def test_the_scenario_rebuilt_from_an_old_sweep_row_runs_without_automatic_link_selection(version, setting):
    """The sweep of 1.0.0 has perfect links, and its rows record no version."""
    (folder,) = HERE.glob(f"{version}/data/sweeps/*")
    with pytest.warns(UserWarning, match="old definition"):
        assert read_sweep(folder).scenario(0).get("link_selection") == setting


def test_a_row_of_2_3_0_with_a_mobile_node_says_why_its_run_differs(monkeypatch):
    """An older sweep stands in for the rows, because only their version and a different digest matter."""
    (folder,) = HERE.glob("2.1.0/data/sweeps/*")
    with pytest.warns(UserWarning, match="old definition"):
        found = read_sweep(folder)
    document = {"version": 1, "topology": {"kind": "geometric", "n": 8, "mean_degree": 4}, "duration_s": 1}
    document |= {"protocol": {"name": "psvr"}, "radio": {"loss": 0.2}}
    document |= {"mobility": {"kind": "trace", "paths": {"3": [[5, 0, 0]]}}}
    monkeypatch.setattr(type(found), "_engine", "2.3.0")
    monkeypatch.setattr(found, "_document", lambda _: document)
    with pytest.warns(UserWarning, match="link selection") as caught:
        found.reproduce(0)
    assert "The row is from engine 2.3.0. That engine selected links" in str(caught[-1].message)


def test_a_storm_sweep_of_3_0_0_counts_its_unhealed_runs_also_without_its_summary(tmp_path):
    """Its rows have the old definition, in which a run that ends during a storm is healed or unhealed."""
    folder = Folder(shutil.copytree(HERE / "3.0.0/storm-sweep", tmp_path / "old"))
    stored = [point["metrics"]["healed_s"]["unhealed"] for point in folder.read_summary()["points"]]
    folder.remove("summary.json")
    with pytest.warns(UserWarning, match="fault storm"):
        summary = read_sweep(folder.path).summary
    assert summary.query("metric == 'healed_s'")["unhealed"].tolist() == stored == [0, 1]
