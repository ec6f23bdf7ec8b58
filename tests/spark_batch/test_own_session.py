"""Tests `ringcast.sweep` in a user's program, and on the program's own Spark session."""

import json
import os
import shutil
import sys
from pathlib import Path

import networkx as nx
import numpy as np
import pytest

import ringcast
from spark_batch.spark.java import java_home, java_options, spark_home
from tests.engine.run.measure.test_warmup import PLAIN
from tests.engine.support import long_unless
from tests.environment import succeed
from tests.spark_batch import study
from tests.spark_batch.support import BASE, plain_loop, sweep

SWEEP = sweep(repetitions=1, method="interpreted", metrics=["delivery_ratio"])
WITH_OWN_SESSION = """
import json, os, signal, sys, threading, time
import pyspark
from pyspark.sql import SparkSession

spark = (
    SparkSession.builder.master("local[2]").appName("mine")
    .config("spark.driver.host", "127.0.0.1").config("spark.ui.enabled", "false")
    .config("spark.driver.extraJavaOptions", sys.argv[1]).config("spark.sql.shuffle.partitions", "3")
    .getOrCreate()
)
context = spark.sparkContext
context.setJobGroup("my group", "my work")
context.addJobTag("my-tag")
context.setLocalProperty("spark.scheduler.pool", "my pool")
PROPERTIES = ("spark.jobGroup.id", "spark.job.description", "spark.job.interruptOnCancel", "spark.scheduler.pool")

def state():
    return {
        "conf": spark.conf.getAll,
        "context": sorted(context.getConf().getAll()),
        "properties": [context.getLocalProperty(name) for name in PROPERTIES],
        "tags": [sorted(context.getJobTags()), sorted(spark.getTags())],
        "views": spark.catalog.listTables(),
        "environment": dict(os.environ),
    }

before = state()
given = ringcast.sweep("sweep.json", spark=spark, out="out [1]")
found = ringcast.sweep(base=BASE, axes=[{"path": "topology.n", "values": [4, 5]}], out="class")
after = state()
result = {
    "before": before, "after": after, "same": given.sparkSession is spark and found.sparkSession is spark,
    "rows": [row.asDict() for row in given.collect()],
    "of the class": [[row["all_transmissions"], row["delivery_ratio"]] for row in found.collect()],
    "pyspark": pyspark.__file__,
}

def other_job():
    context.setJobGroup("other", "waits until the sweep has been interrupted")
    def wait(_):
        while not os.path.exists(interrupted):
            time.sleep(0.05)
        return "finished"
    result["other job"] = context.parallelize([0], 1).map(wait).collect()

def interrupt():
    while len(context.statusTracker().getActiveJobsIds()) < 2:
        time.sleep(0.05)
    os.kill(os.getpid(), signal.SIGINT)

interrupted, sparks_handler = os.path.abspath("interrupted"), signal.getsignal(signal.SIGINT)
(other := threading.Thread(target=other_job, daemon=True)).start()
while not context.statusTracker().getJobIdsForGroup("other"):
    time.sleep(0.05)
threading.Thread(target=interrupt, daemon=True).start()
try:
    ringcast.sweep("sweep.json", repetitions=10_000)
except KeyboardInterrupt:
    open(interrupted, "w").close()
other.join()
result["same handler"] = signal.getsignal(signal.SIGINT) is sparks_handler
spark.stop()
try:
    ringcast.sweep("sweep.json", spark=spark)
except ringcast.ScenarioError as error:
    result["stopped"] = str(error)
json.dump(result, sys.stdout)
"""
"""The end of a script that begins with the text of study.py."""


@pytest.mark.slow
@pytest.mark.parametrize(
    "of",
    [SWEEP, long_unless(False, sweep(repetitions=2, method="interpreted"))],
    ids=["small", "all metrics"],
)
def test_a_script_sweeps_on_its_own_session_of_a_spark_distribution_and_leaves_the_session_unchanged(
    tmp_path, of
):
    """The PySpark of a distribution is imported from zip files instead of being installed."""
    lib = shutil.copytree(spark_home() / "python" / "lib", tmp_path / "lib")
    (tmp_path / "study.py").write_text(Path(study.__file__).read_text("utf-8") + WITH_OWN_SESSION, "utf-8")
    (tmp_path / "engine.py").write_text("raise SystemExit('workers must not import this engine')")
    (tmp_path / "sweep.json").write_text(json.dumps(of.plain))
    path = os.pathsep.join([*map(str, lib.glob("*.zip")), *filter(None, [os.environ.get("PYTHONPATH")])])
    env = os.environ | {"PYTHONPATH": path, "SPARK_HOME": str(spark_home()), "JAVA_HOME": str(java_home())}
    env |= {"PYSPARK_PYTHON": sys.executable, "SPARK_LOCAL_IP": "127.0.0.1"}
    result = json.loads(succeed(sys.executable, "-P", "study.py", java_options(), cwd=tmp_path, env=env))
    assert Path(result["pyspark"]).is_relative_to(lib / "pyspark.zip")
    assert result["rows"] == plain_loop(of)
    assert json.loads((tmp_path / "out [1]" / "summary.json").read_text())["runs_done"] == of.runs
    assert result["of the class"] == [[4, 1], [5, 1]]  # each node sends the publication once
    (stored,) = json.loads((tmp_path / "class/plugins.json").read_bytes())
    assert list(stored["sources"]) == ["study.py"]
    assert result["before"]["properties"][0] == "my group"
    assert result["after"] == result["before"]
    assert result["same"]
    assert (result.get("other job"), result["same handler"]) == (["finished"], True)
    assert "this session has ended" in result["stopped"]


@pytest.mark.slow
def test_graphs_and_node_labels_as_axis_values_give_the_same_runs_as_ringcast_run(session, tmp_path):
    graphs, nodes = [nx.grid_2d_graph(2, 3), nx.grid_2d_graph(3, 3)], [(0, 1), (1, 2)]

    def fields(graph, node):
        events = [
            {"t": 1, "do": "subscribe", "node": node, "channel": "a"},
            {"t": 9, "do": "publish", "node": (0, 0), "channel": "a"},
        ]
        return {"topology": graph, "protocol": "flooding", "duration_s": 10, "events": events}

    axes = [{"path": "topology", "values": graphs}, {"path": "events.0.node", "values": nodes}]
    frame = ringcast.sweep(
        base=fields(graphs[0], nodes[0]),
        axes=axes,
        repetitions=np.int64(1),
        method="interpreted",
        spark=session.spark,
        out=tmp_path,
    )
    rows = frame.collect()
    assert [row["digest"] for row in rows] == [
        ringcast.run(fields(g, v)).digest for g in graphs for v in nodes
    ]
    assert [row["hops_per_delivery"] for row in rows] == [1, 3, 1, 3]
    assert [row["topology"] for row in rows] == ["graph 0"] * 2 + ["graph 1"] * 2
    assert ringcast.read_sweep(tmp_path).rows["digest"].tolist() == [row["digest"] for row in rows]


def test_invalid_sweep_arguments_are_refused_before_any_run_starts(tmp_path: Path):
    with pytest.raises(ringcast.ScenarioError, match="not a Spark session"):
        ringcast.sweep(base=BASE, spark="local[2]")
    with pytest.raises(ringcast.ScenarioError, match="density"):
        ringcast.sweep("densty")
    (tmp_path / "mine.txt").touch()
    with pytest.raises(ringcast.ScenarioError, match="the folder is not empty"):
        ringcast.sweep(base=BASE, out=tmp_path)


@pytest.mark.slow
def test_a_sweep_varies_the_warmup_and_its_rows_agree_with_the_time_series(session, tmp_path):
    axes = [{"path": "warmup_s", "values": [0, 10, 12.5]}]
    ringcast.sweep(
        base=PLAIN, axes=axes, repetitions=1, metrics=["bytes"], method="interpreted", out=tmp_path
    )
    results = ringcast.read_sweep(tmp_path)
    sent = ringcast.run(results.scenario(1)).over_time(2.5)["bytes"]
    assert results.rows["bytes"].tolist() == [sent.loc[t:].sum() for t in (0, 10, 12.5)]
    assert results.rows["digest"].nunique() == 1
