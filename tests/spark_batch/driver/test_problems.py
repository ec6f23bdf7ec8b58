"""Tests that every interface to a sweep's results reports the failed runs and the runs with warnings."""

import json
import sys

import pyarrow.parquet as pq
import pytest

import ringcast
from backend.jobs import folders, results
from engine.sweeps import Plan, load_sweep
from spark_batch.__main__ import main
from spark_batch.executor.play import Player
from tests.spark_batch.support import folder

LINE = {"kind": "line", "n": 5}
BASE = {
    "version": 1,
    "topology": LINE,
    "protocol": {"name": "flooding"},
    "duration_s": 12,
    "events": [
        *({"t": 0, "do": "subscribe", "node": node, "channel": "a"} for node in "134"),
        {"t": 1, "do": "fail-node", "node": "2"},
        {"t": 9, "do": "publish", "node": "0", "channel": "a"},
    ],
}
NETWORKS = {"whole": {"kind": "ring", "n": 5}, "cut": LINE, "too small": {"kind": "line", "n": 4}}
AXIS = {"path": "topology", "values": list(NETWORKS.values()), "labels": list(NETWORKS)}
SWEEP = load_sweep(
    {
        "version": 1,
        "base": BASE,
        "axes": [AXIS],
        "compare": "topology",
        "repetitions": 2,
        "method": "interpreted",
        "metrics": ["all_transmissions"],
    },
)


def test_a_row_has_the_delivery_counts_regardless_of_the_chosen_metrics():
    names = ("expected", "delivered", "missed", "kept", "on_its_way", "out_of_reach", "overflows")
    whole, cut, failed = map(Player(SWEEP).row, (0, 2, 4))
    assert [whole[name] for name in (*names, "warnings")] == [3, 3, 0, 0, 0, 0, 0, None]
    assert [cut[name] for name in names] == [1, 1, 0, 0, 0, 2, 0]
    assert "1 of 3 pairs" in cut["warnings"]
    assert {failed[name] for name in (*names, "warnings")} == {None}


@pytest.mark.slow
def test_the_python_api_the_cli_and_the_server_report_the_same_failures_and_warnings(
    session, tmp_path, monkeypatch, capsys
):
    out = folder(tmp_path / "id", SWEEP)
    out.write_plan(Plan.of(6, 1, 1, 2))
    warning, error = Player(SWEEP).row(2)["warnings"], Player(SWEEP).row(4)["error"]
    said = []
    for call in (
        lambda: ringcast.sweep(SWEEP.plain, spark=session.spark, out=out.path),
        lambda: ringcast.read_sweep(out.path),
    ):
        with pytest.warns(UserWarning, match="2 of 6 runs|cut reaches") as caught:
            call()
        said.append([str(w.message) for w in caught if w.filename == __file__])
    failed, warned, cheap = said[0]
    assert cheap.startswith(
        "cut reaches 33 % of all subscribers, against a rival's 100 %; its costs and times look"
    )
    assert said[1] == [failed]
    assert failed.startswith("2 of 6 runs failed")
    assert failed.endswith(f"Run 4: {error}")
    assert warned == f"2 of 6 runs have a warning, at 1 of 3 points (cut). Run 2: {warning}"

    monkeypatch.setattr("spark_batch.spark.session.connect", lambda *_: session)
    monkeypatch.setattr(type(session), "stop", lambda *_, **__: None)
    monkeypatch.setattr("gc.set_threshold", lambda *_: None)
    monkeypatch.setattr(
        sys, "argv", ["ringcast", "sweep", f"{out}/sweep.json", "--out", str(out), "--resume"]
    )
    assert main() == 0
    assert f"warning: {failed}\nwarning: {warned}\nwarning: {cheap}\n" in capsys.readouterr().err

    summary = json.loads(folders.read_summary(tmp_path, "id"))
    assert (summary["runs_warned"], summary["first_warning"]) == (2, f"Run 2: {warning}")
    assert summary["warnings"] == [
        {"kind": "out-of-reach", "runs": 2, "points": 1, "message": warned, "text": warned}
    ]
    run = results.run(tmp_path, "id", 2)
    assert (run.warnings, run.metrics["out_of_reach"], run.reach) == (warning, 2, 1 / 3)
    assert [point["reach"] for point in summary["points"]] == [1, 1 / 3, None]
    assert [point["standings"]["topology"]["is_starred"] for point in summary["points"]] == [
        False,
        True,
        False,
    ]
    assert pq.read_table(out.path / "summary.parquet")["reach"].to_pylist() == [1, 1 / 3, None]
    with pytest.warns(UserWarning, match="2 of 6 runs failed"):
        read = ringcast.read_sweep(out.path)
    assert read.warnings == [failed, warned, cheap]
    assert read.summary["reach"].fillna(-1).tolist() == [1, 1 / 3, -1]
    assert read.differences[["reach_a", "reach_b"]].to_numpy().tolist() == [[1, 1 / 3]]


@pytest.mark.slow
def test_a_sweep_without_metrics_says_a_warning_about_its_document_once(session):
    events = [event for event in BASE["events"] if event["do"] != "fail-node"]
    late = BASE | {"topology": NETWORKS["whole"], "duration_s": 5, "events": events}
    with pytest.warns(UserWarning, match="^2 of 2 runs have a warning.*after the end") as caught:
        ringcast.sweep(
            SWEEP.plain | {"base": late, "axes": [], "compare": None, "metrics": []}, spark=session.spark
        )
    assert len([x for x in caught if "fully support pandas" not in str(x.message)]) == 1
