"""Tests sweeps with spaces, quotes, percent signs and non-ASCII letters in every path that they touch."""

import json
import os
import shutil
import subprocess
import sys

import pytest

import ringcast
from engine.sweeps import Folder
from spark_batch import data_frame
from spark_batch.driver import upload
from spark_batch.driver.job import Job
from spark_batch.executor import shipping
from spark_batch.spark import java
from tests.spark_batch.support import folder, plain_loop, rows, sweep

NAME = "my clone ü 'a' \"b\" 100% %20 $HOME `c` #+,;&(1)"
SWEEP = sweep(axes=[], compare=None, repetitions=2, method="interpreted", metrics=["all_transmissions"])


@pytest.fixture(scope="module")
def complete(session, tmp_path_factory):
    """Run a sweep to its end, and return the path of its result folder."""
    made = folder(tmp_path_factory.mktemp("complete"), SWEEP)
    Job(session, made, "paths").play()
    return made.path


@pytest.mark.slow
@pytest.mark.parametrize("name", [NAME, NAME.replace("ü", "u"), "12:30", "a\\b", "[a]{b,c}*?", "_a/.b/c=1"])
def test_rows_are_read_from_an_output_folder_with_special_characters(session, complete, tmp_path, name):
    out = shutil.copytree(complete, tmp_path / name)
    found = ringcast.sweep(SWEEP.plain, spark=session.spark, out=out).collect()
    assert [row.asDict() for row in found] == plain_loop(SWEEP)


@pytest.mark.slow
def test_the_returned_rows_have_a_second_copy_if_spark_is_not_local(session, complete, monkeypatch):
    """A long test in test_site.py kills an executor of a real cluster."""
    monkeypatch.setattr(data_frame, "is_local", lambda master: False)
    monkeypatch.setattr(upload, "BATCH_VALUES", 1)  # a batch for each of the two runs
    stored = session.spark.sparkContext._jsc.getPersistentRDDs
    before = set(stored())
    found = ringcast.sweep(SWEEP.plain, spark=session.spark, out=complete)
    assert [rdd.getStorageLevel().replication() for k, rdd in stored().items() if k not in before] == [2, 2]
    assert [row.asDict() for row in found.collect()] == plain_loop(SWEEP)


@pytest.mark.slow
def test_both_of_sparks_parsers_read_a_quoted_java_option_correctly(session):
    option, jvm = f"-XX:SharedArchiveFile=/{NAME}/a\\b", session.spark.sparkContext._jvm
    options = f"-Xa {java.quoted(option)} -Xb"
    launcher = jvm.org.apache.spark.launcher.CommandBuilderUtils
    parse = jvm.java.lang.Class.forName(launcher._fqn).getDeclaredMethods()
    [method] = [method for method in parse if method.getName() == "parseOptionString"]
    method.setAccessible(True)
    arguments = session.spark.sparkContext._gateway.new_array(jvm.java.lang.Object, 1)
    arguments[0] = options
    assert list(method.invoke(None, arguments)) == ["-Xa", option, "-Xb"]
    assert jvm.org.apache.spark.util.Utils.splitCommandString(options).mkString("\n") == f"-Xa\n{option}\n-Xb"


def test_the_java_wrapper_script_works_with_special_characters_in_paths(tmp_path, monkeypatch):
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path / NAME / "cache"))
    (tmp_path / NAME).mkdir()
    (program := tmp_path / NAME / "java").write_text('#!/bin/sh\necho "$@"\n')
    program.chmod(0o755)
    assert subprocess.check_output([java._wrap(program, 25) / "bin/java", "-version"]) == b"-version\n"


@pytest.fixture(scope="module")
def installation(tmp_path_factory):
    """Install Ringcast, Spark and Python in a folder called NAME. Return it, and a function to run `spark_batch` there."""
    root = tmp_path_factory.mktemp("paths") / NAME
    for package in (*shipping.PACKAGES, "backend"):
        shutil.copytree(shipping.ROOT / package, root / package)

    def link_or_copy(source, target):
        try:
            os.link(source, target)
        except OSError:
            shutil.copy2(source, target)

    shutil.copytree(java.spark_home(), root / "pyspark", copy_function=link_or_copy)
    (root / "venv").symlink_to(sys.prefix)
    (root / "tmp").mkdir()
    env = {name: value for name, value in os.environ.items() if not name.startswith(("JAVA_HOME", "PYSPARK"))}
    env |= {"PYTHONPATH": str(root), "RINGCAST_CACHE": str(root / "cache"), "TMPDIR": str(root / "tmp")}
    (root / "sweep.json").write_text(json.dumps(SWEEP.plain))

    def run(*words, **more):
        command = [root / "venv/bin/python", "-m", "spark_batch", *words]
        done = subprocess.run(command, cwd=root, env=env | more, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        return done

    return root, run


@pytest.mark.slow
@pytest.mark.parametrize("locale", [pytest.param("C.UTF-8", marks=pytest.mark.long), "xx_XX.UTF-8"])
def test_a_sweep_runs_from_an_installation_path_with_special_characters(installation, locale):
    root, run = installation
    done = run(
        "sweep",
        "sweep.json",
        "--out",
        str(root / locale),
        "--master",
        "local[1]",
        LC_ALL=locale,
        PYTHONUTF8="1",
    )
    assert rows(Folder(root / locale)) == plain_loop(SWEEP)
    assert "log4j" not in done.stderr.lower(), "Spark has not found its logging settings"
    assert "WARN" not in done.stderr


@pytest.mark.long
def test_a_cluster_runs_from_an_installation_path_with_special_characters(installation):
    root, run = installation
    try:
        master = run("cluster", "start", "--workers", "1").stdout.strip()
        run("sweep", "sweep.json", "--out", str(root / "on a cluster"), "--master", master)
    finally:
        run("cluster", "stop")
    assert rows(Folder(root / "on a cluster")) == plain_loop(SWEEP)
