"""Tests `ringcast.sweep` in a user's process, with and without the user's own Spark session."""

import json
import os
import subprocess
import sys
from pathlib import Path

import networkx as nx
import numpy as np
import pytest

import ringcast
from spark_batch.spark.java import java_home, java_options
from tests.engine.run.measure.test_warmup import PLAIN
from tests.spark_batch.support import BASE, plain_loop, sweep

SWEEP = sweep(repetitions=2, method="interpreted")
WITH_OWN_SESSION = """
import json, os, signal, sys, threading, time
from pyspark.sql import SparkSession
import ringcast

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
found = ringcast.sweep("sweep.json")
after = state()
result = {
    "before": before, "after": after, "same": given.sparkSession is spark and found.sparkSession is spark,
    "rows": [[row.asDict() for row in frame.collect()] for frame in (given, found)],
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
WITHOUT_SESSION = """
import json, os, sys
import ringcast

before = dict(os.environ)
rows = [row.asDict() for row in ringcast.sweep("sweep.json").collect()]
json.dump({"rows": rows, "same environment": before == dict(os.environ)}, sys.stdout)
"""


def play(folder, script, *arguments, **env):
    """Run a script and return its JSON output. Its folder has an engine.py, which workers must not import."""
    (folder / "engine.py").write_text("raise SystemExit('the wrong engine')")
    (folder / "sweep.json").write_text(json.dumps(SWEEP.plain))
    command = [sys.executable, "-P", "-c", script, *arguments]
    done = subprocess.run(
        command, cwd=folder, env=os.environ | env, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr[-3000:]
    return json.loads(done.stdout)


@pytest.mark.slow
@pytest.mark.covers("spark")
def test_a_sweep_runs_on_a_users_spark_session_and_leaves_it_unchanged(tmp_path):
    env = {"JAVA_HOME": str(java_home()), "PYSPARK_PYTHON": sys.executable, "SPARK_LOCAL_IP": "127.0.0.1"}
    result = play(tmp_path, WITH_OWN_SESSION, java_options(), **env)
    assert result["rows"] == [plain_loop(SWEEP)] * 2
    assert result["before"]["properties"][0] == "my group"
    assert result["after"] == result["before"]
    assert result["same"]
    assert (result.get("other job"), result["same handler"]) == (["finished"], True)
    assert "this session has ended" in result["stopped"]
    assert json.loads((tmp_path / "out [1]" / "summary.json").read_text())["runs_done"] == SWEEP.runs


@pytest.mark.slow
def test_a_sweep_starts_a_local_spark_session_if_none_exists(tmp_path):
    assert play(tmp_path, WITHOUT_SESSION) == {"rows": plain_loop(SWEEP), "same environment": True}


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
