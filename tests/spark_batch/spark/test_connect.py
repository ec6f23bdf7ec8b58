"""Tests sweeps on a Spark Connect server."""

import json
import os
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from spark_batch.spark.java import java_home, java_options, spark_home
from tests.spark_batch import joins, study
from tests.spark_batch.support import command, folder, plain_loop, rows, sweep

pytestmark = pytest.mark.long

SERVER = "org.apache.spark.sql.connect.service.SparkConnectServer"


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Start a Connect server with three cores, and yield its URL."""
    tmp_path = tmp_path_factory.mktemp("connect")
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = probe.getsockname()[1]
    command = [str(spark_home() / "bin" / "spark-class"), "org.apache.spark.deploy.SparkSubmit"]
    command += [
        "--master",
        "local[3]",
        "--driver-java-options",
        java_options(),
        "--conf",
        f"spark.connect.grpc.binding.port={port}",
    ]
    command += ["--conf", "spark.connect.grpc.binding.address=127.0.0.1", "--conf", "spark.ui.enabled=false"]
    command += ["--class", SERVER, "spark-internal"]
    env = {name: value for name, value in os.environ.items() if name not in ("SPARK_HOME", "SPARK_REMOTE")}
    env |= {"JAVA_HOME": str(java_home()), "SPARK_LOCAL_IP": "127.0.0.1", "PYSPARK_PYTHON": sys.executable}
    process = subprocess.Popen(
        command,
        env=env,
        cwd=tmp_path,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )
    assert process.stdout is not None
    said = []
    for line in process.stdout:
        said.append(line)
        if "Spark Connect server started" in line:
            break
    else:
        raise AssertionError("".join(said))
    with (tmp_path / "server.log").open("w") as log:
        drain = subprocess.Popen(["cat"], stdin=process.stdout, stdout=log)
        yield f"sc://127.0.0.1:{port}"
        process.terminate()
        process.wait()
        process.stdout.close()
        drain.wait()


def test_spark_connect_gives_the_same_rows_as_a_plain_loop(server: str, tmp_path: Path) -> None:
    of = sweep(repetitions=3)
    out = folder(tmp_path / "out", of)
    result = subprocess.run(
        [*command(out), "--master", server], check=False, capture_output=True, text=True, timeout=900
    )
    assert result.returncode == 0, result.stderr
    assert rows(out) == plain_loop(of)
    summary = out.read_summary()
    assert summary is not None
    assert (summary["runs_done"], len(summary["points"])) == (of.runs, of.points)


SETTINGS = """
import json, sys
from engine.core.errors import ScenarioError
from spark_batch.spark.session import connect

try:
    connect(sys.argv[1], {"spark.executor.memory": "3g", "spark.sql.ansi.enabled": "false", "spark.executorEnv.A": "b"})
except ScenarioError as error:
    refusal = str(error)
session = connect(sys.argv[1], {"spark.sql.shuffle.partitions": "7", "spark.ui.enabled": "false"})
partitions = session.spark.sql("set spark.sql.shuffle.partitions").collect()[0].value
json.dump([refusal, partitions, session.slots, session.master], sys.stdout)
"""


def test_spark_connect_applies_session_settings_refuses_static_ones_and_counts_task_slots(
    server: str,
) -> None:
    address = server.replace("127.0.0.1", "localhost")  # elsewhere a token needs TLS
    words = [sys.executable, "-c", SETTINGS, f"{address}/;token=s3cret"]
    result = subprocess.run(words, check=False, capture_output=True, text=True, timeout=900)
    assert result.returncode == 0, result.stderr
    refusal, *rest = json.loads(result.stdout)
    assert "a running Connect server cannot change spark.executor.memory, spark.executorEnv.A" in refusal
    assert rest == ["7", 3, f"{address}/"]
    assert "s3cret" not in result.stdout + result.stderr


LARGE_PROGRAM = """
import os, sys
from spark_batch.spark.broadcast import broadcast
from spark_batch.spark.session import connect
from pyspark import cloudpickle

padding, session = os.urandom(2_000_000), connect(sys.argv[1])
for _ in range(2):  # the second time, the session has the artifact already
    with broadcast(session, lambda: lambda batches: batches if padding else None) as make_task:
        rows = session.spark.range(0, 3, 1, 1).mapInArrow(make_task(), "id long")
        print(len(cloudpickle.dumps(make_task())), rows.count())
"""


def test_large_task_code_is_uploaded_once_instead_of_with_each_task(server: str, tmp_path: Path) -> None:
    (temporary := tmp_path / "tmp #1 ü%20?").mkdir()
    words = [sys.executable, "-c", LARGE_PROGRAM, server]
    printed = subprocess.check_output(words, text=True, env=os.environ | {"TMPDIR": str(temporary)})
    assert [(int(size) < 10_000, count) for size, count in map(str.split, printed.splitlines())] == [
        (True, "3")
    ] * 2


OWN_SESSION = """
import json, sys
from pyspark.sql import SparkSession
import ringcast, spark_batch.driver.upload, study

spark = SparkSession.builder.remote(sys.argv[1]).getOrCreate()
spark.addTag("mine")
before = spark.conf.getAll
rows = [row.asDict() for row in ringcast.sweep("sweep.json", spark=spark).collect()]
spark_batch.driver.upload.BATCH_VALUES = 60
in_batches = [row.asDict() for row in ringcast.sweep("sweep.json", spark=spark, out="out").collect()]
json.dump([rows, in_batches, study.totals(spark), spark.conf.getAll == before, list(spark.getTags())], sys.stdout)
"""


def test_a_sweep_on_a_users_connect_session_leaves_its_settings_and_tags_unchanged(
    server: str, tmp_path: Path
) -> None:
    of = sweep(repetitions=1, method="interpreted")
    (tmp_path / "sweep.json").write_text(json.dumps(of.plain))
    shutil.copy(study.__file__, tmp_path)
    words = [sys.executable, "-c", OWN_SESSION, server]
    result = subprocess.run(words, cwd=tmp_path, check=False, capture_output=True, text=True, timeout=900)
    assert result.returncode == 0, result.stderr
    assert json.loads(result.stdout) == [plain_loop(of), plain_loop(of), study.TOTALS, True, ["mine"]]


JOINS = """
import json, ringcast, joins
table = ringcast.sweep_nodes(base=joins.BASE, name="mine", repetitions=4, method="interpreted", partitions=3)
tasks = table.selectExpr("spark_partition_id()").distinct().count()
table.explain()
print(json.dumps([tasks, joins.all_broadcasts(table.sparkSession)]))
"""


def test_over_spark_connect_a_join_broadcasts_no_generated_table(server: str, tmp_path: Path) -> None:
    shutil.copy(joins.__file__, tmp_path)
    env = os.environ | {"SPARK_REMOTE": server}
    printed = subprocess.check_output([sys.executable, "-c", JOINS], cwd=tmp_path, env=env, text=True)
    assert 'MapInArrow Ringcast: nodes of "mine"' in printed
    assert json.loads(printed.splitlines()[-1]) == [3, [[joins.EXPECTED] * len(joins.CASES), ["table"]]]


def test_over_spark_connect_the_summary_of_many_runs_agrees_with_numpy(server: str, tmp_path: Path) -> None:
    subprocess.run(
        [sys.executable, "-m", "tests.spark_batch.driver.large_summary", server, tmp_path], check=True
    )
