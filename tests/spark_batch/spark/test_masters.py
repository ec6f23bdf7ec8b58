"""Tests how the URLs of Spark masters are parsed and checked, and how Spark's errors are shown to the user."""

import itertools
import socket
import threading
import tomllib
from types import SimpleNamespace

import pytest
from packaging.requirements import Requirement

import ringcast
from engine.core.errors import ScenarioError
from spark_batch.executor import shipping
from spark_batch.spark import launch, masters
from spark_batch.spark import session as sessions
from spark_batch.spark.errors import reason
from spark_batch.spark.masters import addresses, check_master, is_on_this_machine
from spark_batch.spark.worker_check import PACKAGES, WorkerError, check_packages, requirement
from tests.spark_batch.support import sweep


@pytest.mark.parametrize(
    ("master", "expected"),
    [
        ("local[*]", []),
        ("yarn", []),
        ("k8s://host:443", [("host", 443)]),
        ("k8s://host", [("host", 443)]),
        ("k8s://https://host:6443", [("host", 6443)]),
        ("k8s://https://host/k8s/clusters/c-1", [("host", 443)]),
        ("k8s://http://host", [("host", 80)]),
        ("k8s://[2001:db8::1]:6443", [("2001:db8::1", 6443)]),
        ("spark://[::1]", [("::1", 7077)]),
        ("spark://a:7001,b,[::1]:7003", [("a", 7001), ("b", 7077), ("::1", 7003)]),
        ("sc://host", [("host", 15002)]),
        ("sc://host:443/;use_ssl=true;token=a:b,c@d/e=", [("host", 443)]),
        ("sc://[::1]:15003/;token=x", [("::1", 15003)]),
    ],
)
def test_a_master_url_is_parsed_into_hosts_and_ports(master, expected):
    assert addresses(master) == expected


@pytest.mark.parametrize(
    "master",
    ["spark://", "spark://a:x", "spark://a:99999", "spark://::1", "spark://a,", "k8s://[::1", "sc://a..b"],
)
def test_a_master_url_with_an_invalid_host_or_port_is_refused(master):
    with pytest.raises(ScenarioError, match="not a valid host and port"):
        addresses(master)


@pytest.mark.parametrize(
    "master",
    ["localhost:7077", "localhost", "local-spark:7077", "local[", "local[x]", "yarn01:8032", "host:7077"],
)
def test_a_host_name_without_a_scheme_is_refused_as_a_master_url(master):
    with pytest.raises(ScenarioError, match=r"not a Spark master URL.*spark://HOST:PORT"):
        sessions.connect(master)
    assert not is_on_this_machine(master)


@pytest.mark.parametrize(
    "master", ["local", "local[4]", "local[*, 2]", "local[2,3]", "local-cluster[2, 1, 1024]"]
)
def test_every_spelling_of_a_local_master_is_recognised(master):
    assert (addresses(master), is_on_this_machine(master)) == ([], True)


@pytest.mark.parametrize("master", ["custom:emr-serverless", "nomad", "armada://queue"])
def test_a_vendor_specific_master_from_spark_submit_is_not_validated(master, monkeypatch):
    def start(given, conf):
        raise RuntimeError(f"asked for {given}")

    monkeypatch.setattr(launch, "submitted_master", lambda: master)
    monkeypatch.setattr(launch, "start_submitted", start)
    with pytest.raises(ScenarioError, match=f"asked for {master}"):
        sessions.connect()


def test_an_old_pyspark_is_refused_before_anything_starts(monkeypatch, tmp_path):
    monkeypatch.setattr("pyspark.__version__", "3.5.10")
    for start in (sessions.connect, lambda: ringcast.sweep(sweep().plain, out=tmp_path)):
        with pytest.raises(
            ScenarioError, match=r'too old for sweeps \(found "3\.5\.10"\); allowed: Spark 4\.0'
        ):
            start()
    assert not list(tmp_path.iterdir())


def test_an_old_connect_server_is_refused(monkeypatch):
    monkeypatch.setattr(sessions, "check_master", lambda master: None)
    monkeypatch.setattr(launch, "start_connect", lambda master, conf: SimpleNamespace(version="3.5.1-amzn-0"))
    with pytest.raises(ScenarioError, match="this Spark is too old"):
        sessions.connect("sc://127.0.0.1")


def test_the_master_check_passes_if_any_listed_address_is_reachable(closed_address):
    with socket.create_server(("127.0.0.1", 0)) as server:
        place = f"127.0.0.1:{server.getsockname()[1]}"
        check_master(f"spark://{closed_address},{place}")
        check_master(f"k8s://{place}")
    with pytest.raises(ScenarioError, match="the master does not answer"):
        check_master(f"k8s://{closed_address}")


def test_only_local_and_loopback_standalone_masters_count_as_this_machine():
    urls = ["local[2]", "spark://127.0.0.1:1,localhost:2", "spark://a:1", "k8s://127.0.0.1:8001", "yarn"]
    assert list(map(is_on_this_machine, urls)) == [True, True, False, False, False]


@pytest.mark.parametrize(
    "master",
    ["sc://CLOSED/;token=s3cret", "sc://CLOSED;s3cret", "sc://:x/;token=s3cret", "cs://a/;token=s3cret"],
)
def test_error_messages_omit_the_token_in_a_master_url(master, closed_address):
    with pytest.raises(ScenarioError) as refusal:
        check_master(master.replace("CLOSED", closed_address))
    assert "s3cret" not in f"{refusal.value} {refusal.value.as_dict()}"
    assert "s3cret" not in reason(RuntimeError(f"cannot reach {master}"))


def test_a_spark_session_that_waits_in_the_yarn_queue_is_reported(monkeypatch):
    states, ended = [], threading.Event()

    def start(master, conf):
        ended.wait()
        raise RuntimeError("Application killed by the administrator")

    def on_wait(state):
        states.append(state)
        ended.set()

    monkeypatch.setattr(launch, "set_environment", lambda master: None)
    monkeypatch.setattr(launch, "start_own", start)
    monkeypatch.setattr(sessions, "YARN_START_S", 0)
    with pytest.raises(ScenarioError, match="Spark did not start: Application killed by the administrator"):
        sessions.connect("yarn", on_wait=on_wait)
    assert set(states) == {"waiting in the cluster's queue"}


@pytest.mark.parametrize("scheme", ["spark", "sc"])
def test_a_start_takes_any_time_but_fails_when_the_master_goes_away(scheme, monkeypatch):
    ended, checks, hours = threading.Event(), [], itertools.count(0, 3600)
    server = socket.create_server(("127.0.0.1", 0))

    def check(master):
        check_master(master)
        checks.append(master)
        if len(checks) == 2:
            server.close()

    monkeypatch.setattr(sessions, "_launcher", lambda master, submitted: lambda master, conf: ended.wait())
    monkeypatch.setattr(sessions, "POLL_S", 0)
    monkeypatch.setattr(masters, "check_master", check)
    for module in (sessions, masters):
        monkeypatch.setattr(module, "time", SimpleNamespace(monotonic=lambda: next(hours)))
    with server, pytest.raises(ScenarioError, match="the master does not answer"):
        sessions.connect(f"{scheme}://127.0.0.1:{server.getsockname()[1]}")
    ended.set()
    assert len(checks) == 2


@pytest.mark.parametrize(
    ("master", "conf", "says"),
    [
        ("local[2]", {}, "--master: spark-submit has chosen yarn"),
        (None, {"spark.driver.memory": "4g"}, "--conf: Java has started already"),
    ],
)
def test_under_spark_submit_another_master_or_driver_memory_is_refused(master, conf, says, monkeypatch):
    monkeypatch.setattr(launch, "submitted_master", lambda: "yarn")
    with pytest.raises(ScenarioError, match=says):
        sessions.connect(master, conf)


@pytest.mark.slow
def test_a_spark_exception_is_reduced_to_its_own_one_line_message(session, tmp_path):
    with pytest.raises(Exception, match="PATH_NOT_FOUND") as analysis:
        session.spark.read.parquet(str(tmp_path / "nothing"))
    assert reason(analysis.value) == f"Spark: [PATH_NOT_FOUND] Path does not exist: file:{tmp_path}/nothing."
    with pytest.raises(Exception, match="An error occurred while calling") as java:
        session.spark.read.parquet("nothing://at/all")
    assert reason(java.value).endswith('UnsupportedFileSystemException: No FileSystem for scheme "nothing"')
    with pytest.raises(Exception, match="ZeroDivisionError") as python:
        session.spark.range(0, 1, 1, 1).mapInArrow(lambda batches: 1 / 0, "id long").collect()
    assert reason(python.value) == "Python worker: ZeroDivisionError: division by zero"


def test_the_package_versions_for_workers_match_pyproject_toml():
    project = tomllib.loads((shipping.ROOT / "pyproject.toml").read_text())["project"]
    declared = map(Requirement, project["optional-dependencies"]["spark"] + project["dependencies"])
    by_name = {one.name: one for one in declared}  # the extra limits pandas only to avoid a warning
    assert [Requirement(requirement(name)) for name in PACKAGES] == [by_name[name] for name in PACKAGES]


def test_the_manuals_recipe_for_the_workers_python_installs_all_required_packages():
    page = (shipping.ROOT / "docs/spark.md").read_text("utf-8")
    assert f"pip install -c versions.txt {' '.join(PACKAGES)}\n" in page


def test_the_package_check_refuses_a_numba_that_is_too_new_and_names_the_supported_range():
    worker = {"host": "a", "python": "/p", "versions": {"numba": "9.0.0rc1"}, "faults": {}}
    with pytest.raises(WorkerError, match=r"numba 9.0.0rc1, which is too new.* 'numba>=[\d.]+,<[\d.]+' "):
        check_packages([worker])


def test_the_package_check_names_only_the_workers_with_a_problem():
    fine = {"python": "/p", "versions": {"pydantic": "2.14.0", "filelock": "3.100.1"}, "faults": {}}
    old = {**fine, "versions": {"pydantic": "2.9.2"}}
    with pytest.raises(WorkerError) as refusal:
        check_packages([{**fine, "host": "z"}, *({**old, "host": host} for host in "abcdea")])
    assert refusal.value.problem == "on workers a, b, c and 2 more, /p has pydantic 2.9.2, which is too old"
