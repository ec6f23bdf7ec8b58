"""Tests Spark on an imitation of macOS (tests/like_macos), where the path of the data folder contains a space."""

import pytest

from tests import served

pytestmark = pytest.mark.long


def test_the_server_completes_a_sweep_on_macos(tmp_path):
    with served.visiting(served.start("serve", "--port", "0", env=served.like_macos(tmp_path))) as http:
        sweep = served.sweep_to_its_end(http)
        assert (sweep["state"], sweep["done"], sweep["failed"]) == ("done", 4, 0), sweep
    assert list((tmp_path / "Library/Application Support/ringcast/sweeps").rglob("summary.json"))


def test_a_local_spark_cluster_starts_and_stops_on_an_imitated_macos(tmp_path):
    env = served.like_macos(tmp_path)
    master = served.run("cluster", "start", "--workers", "1", env=env).strip()
    try:
        assert served.run("cluster", "status", env=env) == f"{master} master worker1\n"
    finally:
        assert served.run("cluster", "stop", env=env) == "2 processes ended\n"
