"""Stored sweeps of released versions get their standings by metric, and keep their default metrics."""

import json
import shutil

import pytest

from backend.jobs import folders
from engine.sweeps import Folder
from engine.sweeps.damage import checksum
from engine.sweeps.metrics import declaration
from tests.released.support import HERE

SERVED = sorted(path.parent for path in HERE.glob("*/data/sweeps/*/summary.json"))


def summary_of(path):
    return json.loads(folders.read_summary(path.parent, path.name))


def is_starred(point, metric, axis):
    return (point["standings"] | point.get("metric_standings", {}).get(metric, {}))[axis]["is_starred"]


@pytest.mark.parametrize("path", SERVED, ids=lambda path: path.relative_to(HERE).parts[0])
def test_a_stored_sweep_has_the_stars_that_its_reach_implies(path):
    for point in summary_of(path)["points"]:
        for axis, standing in point["standings"].items():
            is_behind = (standing["reach"] or 0) < 0.9 * (standing["best_reach"] or 0)
            exempt = {"delivery_of_published", "received", "subscribed"}
            exempt |= {"delivery_ratio"} if standing["reachability"] == "complete" else set()
            for metric in point["metrics"]:
                assert is_starred(point, metric, axis) == (is_behind and metric not in exempt), metric


def test_the_stored_standings_of_recovery_bar_only_the_metrics_of_recovery(tmp_path):
    path = shutil.copytree(HERE / "2.6.0/data/sweeps/641673700df7d57a", tmp_path / "old")
    summary = json.loads((path / "summary.json").read_text())
    point = summary["points"][0]
    axis, usual = next(iter(point["standings"].items()))
    point["standings"][axis] = usual | {"is_starred": False}
    point["recovery_standings"] = {axis: usual | {"reach": 0.1, "is_starred": True, "reachability": "nodes"}}
    data, done = json.dumps(summary).encode(), json.loads((path / "_done").read_text())
    (path / "summary.json").write_bytes(data)
    (path / "_done").write_text(json.dumps(done | {"summary.json": checksum(data)}))
    served = summary_of(path)["points"][0]
    assert [metric for metric in served["metrics"] if is_starred(served, metric, axis)] == ["healed_s"]


def test_a_stored_delivery_ratio_while_healing_ranks_nothing():
    points = summary_of(HERE / "2.4.0/data/sweeps/a13dfb9ddc90aaea")["points"]
    assert [point["metrics"]["delivery_while_healing"]["mean"] for point in points] == [0.75, 0.9, 0.75, 0.9]
    assert declaration("delivery_while_healing").better == ""


def test_a_stored_sweep_without_a_summary_keeps_its_default_metrics(tmp_path):
    path = shutil.copytree(HERE / "2.2.0/python-sweep", tmp_path / "old")
    stored = Folder(path).sweep().metrics
    (path / "summary.json").unlink()
    assert Folder(path).sweep().metrics == stored
