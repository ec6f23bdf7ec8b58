"""Tests that the command line and Python give the same verdicts, and that another goal simulates nothing."""

import json
from argparse import Namespace

import pytest

import ringcast
from spark_batch.commands import sweep as command
from tests.engine.support import document_of, publish, subscribe

GOAL = {
    "minimise": "transmissions",
    "bounds": [{"metric": "delivery_ratio", "at_least": 1}],
    "choose": ["protocol"],
}
SWEEP = {
    "version": 1,
    "base": document_of("shen", {"kind": "star", "n": 5}, [subscribe("1"), publish("2", 20)], 22),
    "axes": [
        {"path": "topology.n", "values": [5, 10]},
        {"path": "protocol", "values": [{"name": "flooding"}, {"name": "shen"}]},
    ],
    "repetitions": 2,
    "metrics": ["hops"],
    "method": "interpreted",
}


@pytest.mark.slow
def test_a_folder_answers_its_latest_goal_without_simulating_again(session, tmp_path, capsys):
    """In a star, a publication takes two hops. Every node repeats a flood, whereas a tree needs two transmissions."""
    out, file = tmp_path / "out", tmp_path / "sweep.json"
    ringcast.sweep(SWEEP, goal=GOAL, spark=session.spark, out=out)
    assert ringcast.read_sweep(out).decision[
        ["topology.n", "verdict", "choices", "reason"]
    ].to_numpy().tolist() == [
        [5, "winner", ["Shen"], "Shen wins, 60 % below Flooding"],
        [10, "winner", ["Shen"], "Shen wins, 80 % below Flooding"],
    ]
    written = {path: path.stat().st_mtime_ns for path in out.rglob("*.parquet")}

    file.write_text(json.dumps(SWEEP | {"goal": {"minimise": "hops", "choose": ["protocol"]}}))
    capsys.readouterr()
    assert (
        command.run(
            Namespace(file=str(file), examples=None, out=str(out), dry_run=False, resume=False, plugin=[])
        )
        == 0
    )
    assert capsys.readouterr().out.splitlines()[1:] == [
        "Fewest hops of all deliveries: Flooding and Shen tie in both cases (provisional).",
        "  5 nodes   tie     Flooding and Shen tie, within 5 %.",
        "  10 nodes  tie     Flooding and Shen tie, within 5 %.",
        "The verdict is provisional: 2 seeds can miss rare bad runs, so use 30.",
        "The answer covers an ideal radio, without faults.",
    ]
    assert (
        ringcast.read_sweep(out).decision[["verdict", "provisional"]].to_numpy().tolist()
        == [["tie", True]] * 2
    )
    assert {path: path.stat().st_mtime_ns for path in out.rglob("*.parquet")} == written
