"""Tests the causes of misses, the bytes by layer and the optimum as metrics of sweeps."""

from itertools import count

import pytest

from engine.core.errors import ScenarioError
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from engine.sweeps.metrics import FAMILIES
from engine.sweeps.problems import Problems, sweep_warnings
from engine.sweeps.reuse import Reuse
from engine.sweeps.run_time import optima_seconds
from spark_batch.executor.play import Player
from tests.engine.support import publish, subscribe

BASE = {
    "version": 1,
    "topology": {"kind": "ring", "n": 6},
    "protocol": {"name": "psvr"},
    "radio": {"kind": "ideal"},
    "events": [subscribe("2"), subscribe("4"), publish("0", 20), publish("3", 21)],
    "duration_s": 22,
}


def sweep_of(metrics, **more):
    return load_sweep({"version": 1, "base": BASE, "method": "interpreted", "metrics": metrics, **more})


def rows_of(sweep):
    return list(map(Player(sweep).row, range(sweep.runs)))


def test_the_parts_of_a_family_add_up_to_its_total_and_those_that_do_not_occur_are_0():
    deaf = BASE | {"events": [*BASE["events"], {"t": 20.9, "do": "set-loss", "loss": 1}]}
    axes = [{"path": "protocol.name", "values": ["psvr", "flooding"]}]
    psvr, flooding = rows = rows_of(sweep_of(["missed_by", "bytes_for"], base=deaf, axes=axes))
    for row in rows:
        assert (row["missed_by.loss"], row["missed_by.dead-link"], row["missed"]) == (2, 0, 2)
        for family, total in (("missed_by.", "missed"), ("bytes_for.", "bytes")):
            assert sum(x for name, x in row.items() if name.startswith(family)) == row[total]
    assert psvr["bytes_for.ring"] > flooding["bytes_for.ring"] == 0


def test_a_document_keeps_the_name_of_a_family_and_can_grow():
    goal = {"minimise": "missed_by.dead-link", "choose": ["protocol.name"]}
    small, large = (
        sweep_of(
            ["missed_by.ring", "missed_by"], axes=[{"path": "protocol.name", "values": names}], goal=goal
        )
        for names in (["psvr", "shen"], ["psvr", "flooding", "shen"])
    )
    assert small.plain["metrics"] == ["missed_by.ring", "missed_by"]
    assert sorted(small.metrics) == sorted(FAMILIES["missed_by"])
    assert load_sweep(small.plain, checked=True).metrics == small.metrics
    assert list(map(Reuse(small, large).points, range(2))) == [[0], [2]]


@pytest.mark.parametrize(
    ("name", "more", "expected"),
    [
        ("missed_by.dead_link", {}, r"metrics\[0\].*mean .?missed_by.dead-link.*missed_by.not-forwarded"),
        ("bytes_for.hello", {}, r"bytes_for.publications, bytes_for.neighbours"),
        ("mised_by", {}, r"mean .?missed_by"),
        ("missed_by", {"method": "routes"}, "not a metric of method routes"),
        ("missed", {"goal": {"minimise": "missed_by", "choose": ["seed"]}}, r"goal.minimise.*missed_by.loss"),
    ],
)
def test_an_unknown_name_is_refused_with_the_known_names(name, more, expected):
    with pytest.raises(ScenarioError, match=expected):
        sweep_of([name], **more)


@pytest.mark.parametrize(
    ("metrics", "records"),
    [
        (["missed", "bytes_for"], (False, False)),
        (["missed_by.ring"], (True, False)),
        (["optimum"], (False, True)),
    ],
)
def test_a_run_records_only_what_its_metrics_need_and_is_simulated_once(metrics, records, monkeypatch):
    runs, start = [], Run.__init__
    monkeypatch.setattr(Run, "__init__", lambda run, *a, **k: (start(run, *a, **k), runs.append(run))[0])
    sweep = sweep_of(metrics)
    runs.clear()
    assert rows_of(sweep)[0]["error"] is None
    assert [(run.records_causes, bool(run.publications[0].links)) for run in runs] == [records]


@pytest.mark.parametrize("method", ["interpreted", pytest.param("routes", marks=pytest.mark.slow)])
def test_the_optimum_comes_with_the_count_of_its_approximations(method):
    # On the ring, node 0 needs 4 links to join nodes 2 and 4, and node 3 needs 2.
    (row,) = rows_of(sweep_of(["optimum_per_publication"], method=method))
    assert (row["optimum_per_publication"], row["approximate_optima"]) == (3, 0)
    events = [*(subscribe(str(v)) for v in range(2, 13)), publish("0", 1)]
    many = BASE | {"topology": {"kind": "line", "n": 14}, "events": events, "duration_s": 2}
    (row,) = rows_of(sweep_of(["optimum_per_publication"], method=method, base=many))
    assert (row["optimum_per_publication"], row["approximate_optima"]) == (12, 1)


def test_the_forecast_counts_an_optimum_again_only_after_a_change():
    def seconds(*events):
        return optima_seconds(Run(load_scenario(BASE | {"events": [subscribe("2"), *events]})))

    once, cut = seconds(publish("0", 5)), {"t": 6, "do": "fail-link", "link": ["0", "1"]}
    assert seconds(publish("0", 5), publish("1", 7)) == once > 0
    assert seconds(publish("0", 5), cut, publish("1", 7)) == 2 * once


def test_results_with_an_approximate_optimum_say_at_most():
    def said(*counts):
        chunks = (Problems.of_rows({"run": [k], "approximate_optima": [x]}) for k, x in enumerate(counts))
        return sweep_warnings(sweep, sum(chunks, Problems()).as_summary(sweep, len(counts)))

    sweep = sweep_of(["optimum"])
    assert said(0, None) == []
    assert "at most" in said(0, 1, 0)[0]


@pytest.mark.parametrize("method", ["interpreted", pytest.param("routes", marks=pytest.mark.slow)])
def test_the_timeout_covers_the_optima(method):
    def error(metric):
        sweep = sweep_of([metric], method=method, timeout_s=60)
        return Player(sweep, clock=count(step=40).__next__).row(0)["error"]

    assert (error("missed"), error("optimum")) == (None, "timeout_s: not done within 60 s")
