"""Tests that `read_sweep` gives the statistics that Spark has written into the folder, also for an exported file."""

import io
import json

import pandas as pd
import pytest

import ringcast
from backend.jobs import exports, results
from backend.jobs.earlier import _with_reach, stored_rows
from engine.sweeps import Folder, extension, load_sweep
from tests.released.test_old_sweeps import FOLDERS, name_of
from tests.spark_batch.driver.test_extension import DOCUMENT

pytestmark = [pytest.mark.slow, pytest.mark.filterwarnings("ignore::UserWarning")]
INTERVAL = ["n", "mean", "ci95_low", "ci95_high"]


def assert_same(found, stored, columns):
    """Assert that these columns of the DataFrame `found` equal those of the `stored` rows, apart from rounding."""
    expected = pd.DataFrame(stored, columns=columns).astype(found[columns].dtypes.to_dict())
    pd.testing.assert_frame_equal(found[columns], expected, atol=1e-6)


def assert_statistics(found, summary, columns):
    """Assert that the statistics of the `read_sweep` result `found` equal those in the content of summary.json.

    `columns` names further columns to compare.
    """
    # summary.json has text for the null of a parameter, and the rows have a missing value.
    points = [
        {
            "point": point["point"],
            **{k: None if x == "null" else x for k, x in point["values"].items()},
            "axis.events": point["values"].get("events"),
            "metric": name,
            **statistics,
        }
        for point in summary["points"]
        for name, statistics in point["metrics"].items()
    ]
    assert_same(
        found.summary, points, ["point", *found.axes, "metric", *INTERVAL, "sd", "min", "max", *columns]
    )
    if "compare" in found.document:
        assert_same(found.differences, summary["differences"], ["point_a", "point_b", "metric", *INTERVAL])


def test_read_sweep_gives_the_confidence_intervals_and_differences_of_the_summary_files(session, tmp_path):
    document = DOCUMENT | {
        "axes": [
            {"path": "protocol.name", "values": ["flooding", "single-tree", "psvr"]},
            {"path": "workload.subscribers", "values": [1, 2]},
            {"path": "duration_s", "values": [0.01, 8]},
        ],
        "compare": "protocol.name",
        "repetitions": 3,
        "metrics": ["all_transmissions", "delivery_ratio", "stabilised_s.tree"],
    }
    ringcast.sweep(document, spark=session.spark, out=tmp_path / "out")
    summary = Folder(tmp_path / "out").read_summary()
    (tmp_path / "rows.parquet").write_bytes(b"".join(exports.export_rows(tmp_path, "out", "parquet")))
    extension.extend(Folder(tmp_path / "out"), load_sweep(document | {"repetitions": 4}), lambda: None)
    for name in ("out", "rows.parquet"):
        found = ringcast.read_sweep(tmp_path / name)
        assert_statistics(found, summary, ["unhealed"])
    assert found.summary["unhealed"].sum() > 0
    pair = found.differences.query("point_a == 3 and point_b == 11 and metric == 'all_transmissions'").iloc[0]
    assert list(pair[["workload.subscribers", "duration_s", "a", "b"]]) == [2, 8, "flooding", "psvr"]
    messages = found.rows["all_transmissions"]
    assert pair["mean"] == pytest.approx(sum(messages[33 + k] - messages[9 + k] for k in range(3)) / 3)


@pytest.mark.parametrize("path", [path for path in FOLDERS if Folder(path).done], ids=name_of)
def test_folders_of_released_versions_give_their_stored_statistics(path):
    found = ringcast.read_sweep(path)
    assert_statistics(found, Folder(path).read_summary(), ["unhealed"] * (Folder(path).versions().format > 1))
    if "compare" not in found.document:
        with pytest.raises(ringcast.ScenarioError, match="no paired differences"):
            _ = found.differences


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_mutating_a_scenario_returned_by_read_sweep_does_not_affect_the_scenarios_of_other_runs():
    found = ringcast.read_sweep(FOLDERS[0])
    before = json.dumps(found.scenario(1))
    for edited in (found.scenario(0), found.document["base"]):
        for field in edited.values():
            if isinstance(field, dict):
                field.clear()
    assert json.dumps(found.scenario(1)) == before


@pytest.mark.filterwarnings("ignore::UserWarning")
def test_editing_the_rows_does_not_change_the_statistics():
    edited, untouched = (ringcast.read_sweep(FOLDERS[0]) for _ in range(2))
    edited.rows[edited.metrics] *= 1000
    pd.testing.assert_frame_equal(edited.summary, untouched.summary)
    with pytest.raises(IndexError, match=r"no run 0\.5"):
        edited.scenario(0.5)


def test_axes_with_the_names_of_other_columns_run_and_all_readers_agree_with_spark(session, tmp_path):
    fault = {"t": 1, "do": "fail-node", "node": "1"}
    paths = ["events", "workload.content.a`", "workload.content.A`"]
    names = ["axis.events", paths[1], f"axis.{paths[2]}"]
    document = {
        "base": {
            "version": 1,
            "topology": {"kind": "line", "n": 4},
            "protocol": {"name": "rb"},
            "workload": {"content": {"a`": 2, "A`": 2}, "start_s": 1, "rate_per_s": 2},
            "duration_s": 4,
        },
        "axes": [
            {"path": paths[0], "values": [[], [fault]], "labels": ["none", "fault"]},
            {"path": paths[1], "values": [2]},
            {"path": paths[2], "values": [3]},
        ],
        "compare": "events",
        "repetitions": 5,
        "method": "interpreted",
        "metrics": ["events", "all_transmissions"],
    }
    rows = ringcast.sweep(document, spark=session.spark, out=tmp_path / "out").collect()
    assert [[row[name] for name in names] for row in rows[::5]] == [["none", 2, 3], ["fault", 2, 3]]
    assert all(row["events"] > 0 for row in rows)
    folder = Folder(tmp_path / "out")
    summary = folder.read_summary()
    assert summary["points"][1]["values"] == dict(zip(paths, ["fault", 2, 3], strict=True))
    run = results.run(tmp_path, "out", 5)
    assert (run.values, run.metrics["events"]) == (summary["points"][1]["values"], rows[5]["events"])
    local = _with_reach(folder, stored_rows(folder, folder.plan()).summary())
    approximate = json.loads(json.dumps(summary), parse_float=lambda text: pytest.approx(float(text)))
    assert local == {name: approximate[name] for name in local}
    (tmp_path / "rows.parquet").write_bytes(b"".join(exports.export_rows(tmp_path, "out", "parquet")))
    table = pd.read_parquet(folder.path / "summary.parquet").to_dict("records")
    exported = pd.read_csv(io.BytesIO(b"".join(exports.export_summary(tmp_path, "out"))))
    assert_same(exported, table, [*names, "metric", *INTERVAL])
    for name in ("out", "rows.parquet"):
        found = ringcast.read_sweep(tmp_path / name)
        assert found.axes == names
        assert_same(found.summary, table, [*names, "metric", *INTERVAL])
        assert_same(found.differences, summary["differences"], ["metric", *INTERVAL])
        assert found.differences[["a", "b", *names[1:]]].iloc[0].tolist() == ["none", "fault", 2, 3]
