"""Tests plug-ins on Spark's workers, which have neither the plug-ins' files nor their modules."""

import runpy
import sys

import pytest

import ringcast
from engine.registry import register
from engine.sweeps import load_sweep
from spark_batch.driver.job import Job
from spark_batch.executor import shipping
from tests.engine.plain.classes_for_runs import MyFlood, on_a_line
from tests.engine.plugins.support import DELIVER, GRID, written
from tests.engine.run.measure import measuring
from tests.ringcast.test_classes import CELL, run_cell
from tests.spark_batch.support import folder, plain_loop, rows, unequal_reach

pytestmark = pytest.mark.usefixtures("own_registry")
SWEEP = {"version": 1, "base": GRID, "axes": [{"path": "topology.rows", "values": [3, 4]}], "repetitions": 2}


def swept(session, out, **changes):
    """Run SWEEP with these changes on Spark, check its rows against a plain loop, and return them."""
    of = load_sweep(SWEEP | changes)
    results = folder(out, of)
    Job(session, results, "plug-in").play()
    assert rows(results) == plain_loop(of)
    return rows(results)


@pytest.mark.slow
def test_workers_run_a_plug_in_file_compiled_and_pick_up_its_changed_version(session, tmp_path):
    file = written(tmp_path)
    register(file)
    file.unlink()
    found = swept(session, tmp_path / "first", method="compiled")
    assert {(row["method"], row["delivery_ratio"]) for row in found} == {("compiled", 1.0)}

    register(written(tmp_path, DELIVER, "print(hops)"))
    found = swept(session, tmp_path / "second", method="interpreted")
    assert {row["error"].partition(": NameError")[0] for row in found} == {"mine.py:30"}


@pytest.mark.slow
def test_a_protocol_defined_in_a_notebook_is_sent_to_the_workers_by_value(session, tmp_path):
    file = written(tmp_path, '"""Each node passes', 'from __future__ import annotations\n"""Each node passes')
    with pytest.MonkeyPatch.context() as patch:
        patch.syspath_prepend(tmp_path)
        register(__import__(file.stem).PROTOCOL)
    try:
        found = swept(session, tmp_path / "module", method="interpreted")
    finally:
        del sys.modules[file.stem]  # other tests import another module of this name
    assert {row["delivery_ratio"] for row in found} == {1.0}

    register(
        runpy.run_path(str(written(tmp_path, DELIVER, "pass", "cell.py")), run_name="__main__")["PROTOCOL"]
    )
    base = GRID | {"duration_s": 30}  # long enough to count a miss
    found = swept(session, tmp_path / "cell", base=base, method="compiled")
    assert {(row["method"], row["delivery_ratio"]) for row in found} == {("compiled", 0.0)}


@pytest.mark.slow
def test_the_sources_sent_to_a_cluster_include_ringcast_declare_but_no_command():
    names = {path.name for path in (shipping.unpack(shipping.pack_sources()) / "ringcast").iterdir()}
    assert names & {"declare.py", "cli", "research"} == {"declare.py"}


@pytest.mark.slow
@unequal_reach
def test_workers_run_a_protocol_class_from_a_notebook_and_pick_up_its_redefinition(
    session, tmp_path, monkeypatch
):
    ratios = []
    for k, text in enumerate((CELL, CELL.replace('"hops": 5', '"hops": 1'))):
        axes = [{"path": "protocol", "values": [run_cell(text, monkeypatch), MyFlood]}]
        runs = ringcast.sweep(
            base=on_a_line(protocol=MyFlood), axes=axes, spark=session.spark, out=tmp_path / str(k)
        )
        found = runs.orderBy("run").collect()
        assert [(row["count.sum"], row["count.redundant"]) for row in found] == [
            (3 * sum(range(3000)), None),
            (None, 6),
        ]
        ratios.append([row["delivery_ratio"] for row in found])
    assert ratios == [[1, 1], [0, 1]]


@pytest.mark.slow
def test_custom_metrics_and_percentiles_in_a_spark_sweep_equal_those_of_single_runs(session, tmp_path):
    names = []
    for k, source in enumerate((measuring.CLASS, measuring.DECLARED.replace('"measuring"', '"declared"'))):
        (tmp_path / f"measuring{k}.py").write_text(source, "utf-8")
        ringcast.register(tmp_path / f"measuring{k}.py")
        names.append("declared" if k else "measuring")
    base, metrics = on_a_line(protocol="measuring"), ["count.copies", "mean.place", "delay_s.p12.5"]
    axes = [{"path": "protocol.name", "values": names}]
    runs = ringcast.sweep(
        base=base, axes=axes, metrics=metrics, method="interpreted", spark=session.spark, out=tmp_path / "out"
    )
    for name, row in zip(names, runs.orderBy("run").collect(), strict=True):
        run = ringcast.run(base | {"protocol": name, "seed": row["seed"]})
        delay_s = run.deliveries["delay_s"].quantile(0.125)
        expected = [run.report["counters"]["copies"], run.report["means"]["place"], delay_s]
        assert [row[metric] for metric in metrics] == pytest.approx(expected)
