"""Tests the goal of a sweep document: what is refused, what is recorded, and what a folder keeps."""

import json
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.sweeps import Folder, extension, load_sweep, sweep_id
from engine.sweeps.reuse import Reuse
from engine.sweeps.stored_goal import keep_goal, read_goal, with_recorded_metrics
from tests.engine.support import document_of

PROTOCOLS = {"path": "protocol", "values": [{"name": "psvr"}, {"name": "shen"}]}
LEASES = {
    "zip": [
        {"path": "protocol.params.lease_s", "values": [4, 8]},
        {"path": "protocol.params.forget_s", "times": 2.5},
    ]
}
RADIOS = {
    "path": "radio",
    "values": [{"kind": "unit-disk"}, {"kind": "unit-disk", "mac": "low-power-listening"}],
}
BYTES = {"minimise": "bytes", "choose": ["protocol"]}
HEALS = {"metric": "healed_s", "at_most": 15, "share": 0.9}


def bounded(metric: str, **limit: float) -> dict[str, Any]:
    return BYTES | {"bounds": [{"metric": metric, **limit}]}


def sweep_with(goal: dict[str, Any] | None, *axes: Any, **more: Any):
    base = document_of("psvr", {"kind": "line", "n": 4}, [], 5)
    document = {"version": 1, "base": base, "axes": list(axes) or [PROTOCOLS], "repetitions": 24, **more}
    return load_sweep(document | ({"goal": goal} if goal else {}))


@pytest.mark.parametrize(
    ("goal", "axis", "path", "words"),
    [
        (BYTES | {"minimise": "byts"}, PROTOCOLS, "goal.minimise", "did you mean 'bytes'"),
        (BYTES | {"minimise": "messages"}, PROTOCOLS, "goal.minimise", "not recorded"),
        (BYTES | {"maximise": "bytes"}, PROTOCOLS, "goal", "either `minimise` or `maximise`"),
        (BYTES | {"bounds": [{"metric": "bytes"}]}, PROTOCOLS, "goal.bounds[0]", "either `at_most`"),
        (BYTES | {"bounds": [HEALS]}, PROTOCOLS, "goal.bounds[0].share", "at most 89 %, or 25 seeds"),
        (BYTES | {"bounds": [HEALS | {"share": 1}]}, PROTOCOLS, "goal.bounds[0].share", "cannot show"),
        (bounded("delivery_ratio", at_least=1.5), PROTOCOLS, "goal.bounds[0].at_least", "150 % is outside"),
        (bounded("delivery_ratio", at_most=-0.05), PROTOCOLS, "goal.bounds[0].at_most", "0 to 100 %"),
        (bounded("delay_s", at_most=-1), PROTOCOLS, "goal.bounds[0].at_most", "0 or more"),
        (BYTES | {"choose": ["protocl"]}, PROTOCOLS, "goal.choose[0]", "did you mean 'protocol'"),
        (BYTES | {"choose": ["protocol"] * 2}, PROTOCOLS, "goal.choose[1]", "twice"),
        (BYTES | {"choose": ["protocol.params.forget_s"]}, LEASES, "goal.choose[0]", "its first path"),
        (BYTES | {"choose": ["radio"]}, RADIOS, "goal.minimise", "cannot be compared by “bytes sent”"),
    ],
)
def test_a_goal_that_the_sweep_cannot_answer_is_refused(goal, axis, path, words):
    with pytest.raises(ScenarioError) as caught:
        sweep_with(goal, axis)
    assert caught.value.path == path
    assert words in str(caught.value)


def test_a_goal_changes_the_sweep_only_by_the_metrics_that_it_adds():
    plain, goal = sweep_with(None, repetitions=25), BYTES | {"bounds": [HEALS]}
    added = sweep_with(goal, repetitions=25)
    assert added.metrics == (*plain.metrics, "bytes", "healed_s")
    assert sweep_id(added) == sweep_id(sweep_with(None, repetitions=25, metrics=added.metrics))
    assert sweep_id(sweep_with(BYTES | {"minimise": "duplicates"}, repetitions=25)) == sweep_id(plain)
    assert load_sweep(added.with_goal) == added


def test_a_goal_on_the_optimum_fits_a_folder_that_has_it_after_other_metrics(tmp_path):
    folder, goal = Folder(tmp_path), BYTES | {"minimise": "optimum"}
    folder.claim(sweep_with(BYTES | {"bounds": [{"metric": "optimum", "at_most": 9}]}))
    assert not folder.claim(with_recorded_metrics(sweep_with(goal), folder))


def test_a_folder_accepts_every_goal_over_its_metrics_and_keeps_the_latest(tmp_path):
    folder, first = Folder(tmp_path), sweep_with(BYTES | {"bounds": [{"metric": "delay_s", "at_most": 1}]})
    folder.claim(first)
    latest = None
    for goal in (BYTES | {"minimise": "delay_s"}, BYTES | {"minimise": "duplicates"}, None, BYTES):
        sweep = with_recorded_metrics(sweep_with(goal), folder)
        assert not folder.claim(sweep)
        keep_goal(folder, sweep.goal)
        latest = sweep_with(goal).goal or latest
        assert read_goal(folder) == latest
    assert (
        "air_time_s" in with_recorded_metrics(sweep_with(BYTES | {"minimise": "air_time_s"}), folder).metrics
    )
    (tmp_path / "goal.json").write_text("{")
    assert read_goal(folder) is None


def test_a_sweep_with_a_goal_grows_by_a_protocol_that_has_other_default_metrics():
    small, large = (
        sweep_with(BYTES, PROTOCOLS | {"values": [{"name": "flooding"}]}),
        sweep_with(BYTES, PROTOCOLS | {"values": [{"name": "psvr"}, {"name": "flooding"}]}),
    )
    assert {*small.metrics} < {*large.metrics}
    assert Reuse(small, large).points(0) == [1]


def test_a_users_own_sweep_json_gets_the_seeds_of_a_goal_unless_an_earlier_release_ran_it(tmp_path):
    document = sweep_with(BYTES).with_goal
    del document["repetitions"]
    (tmp_path / "sweep.json").write_text(json.dumps(document))
    assert not Folder(tmp_path).claim(load_sweep(document))
    (tmp_path / "versions.json").write_text('{"format": 9, "engine": "3.0.0"}')
    (tmp_path / "plan.json").write_text("{}")
    assert Folder(tmp_path).sweep().repetitions == 1


def test_the_rows_of_a_users_own_document_are_read_with_the_seeds_of_its_goal(tmp_path):
    sweep, rows = sweep_with(BYTES, repetitions=30), f"earlier-rows/1/{'0' * 32}.parquet"
    written = {key: x for key, x in sweep.with_goal.items() if key != "repetitions"}
    (folder := Folder(tmp_path)).claim(sweep)
    folder.write("earlier-rows/1/sweep.json", json.dumps(written).encode())
    folder.write(rows, b"")
    ((_, _, reuse),) = extension.read_earlier(folder, sweep, [rows])
    assert extension.versions(folder)[1].repetitions == reuse.earlier.repetitions == 30
