"""Tests which secret a new Spark session gets."""

import os
import subprocess
import sys

import psutil
import pytest
from pyspark import SparkConf

from spark_batch.spark import access


def protected(master, **settings):
    conf = SparkConf(loadDefaults=False).setAll(list(settings.items()))
    access.protect(conf, master)
    return dict(conf.getAll())


@pytest.fixture
def master(closed_address):
    """Start a process with the arguments and the environment of a test cluster's master, and yield its address."""
    words = [sys.executable, "-S", "-c", "print(flush=True); input()", access.MASTER_CLASS]
    words += ["--port", closed_address.partition(":")[2]]
    env = os.environ | {access.SECRET_VARIABLE: "s3cret"}
    with subprocess.Popen(words, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        process.stdout.readline()
        yield f"spark://{closed_address}"
        process.communicate(b"\n")


def test_only_the_users_own_test_cluster_gets_its_secret(master, monkeypatch):
    settings = protected(master, **{"spark.authenticate.secret": "of another cluster"})
    assert (settings["spark.authenticate"], settings["spark.authenticate.secret"]) == ("true", "s3cret")
    for other in (master.replace("127.0.0.1", "elsewhere"), "spark://127.0.0.1:1", "yarn"):
        assert not protected(other).keys() & {"spark.authenticate", "spark.authenticate.secret"}
    monkeypatch.setattr(psutil.Process, "username", lambda self: f"user of {self.pid}")
    assert access.cluster_secret(master) is None


def test_each_local_session_has_new_secrets_unless_the_user_has_settings(monkeypatch):
    monkeypatch.delenv("SPARK_CONNECT_AUTHENTICATE_TOKEN", raising=False)
    first, second = protected("local[2]"), protected("local[2]")
    assert (first["spark.authenticate"], first["spark.ui.killEnabled"]) == ("true", "false")
    for name in ("spark.authenticate.secret", "spark.connect.authenticate.token"):
        assert first[name] != second[name]
    mine = {"spark.authenticate": "false", "spark.ui.killEnabled": "true"}
    assert mine.items() <= protected("local[2]", **mine).items()
