"""Tests that starts of Spark, which have no time limit, fail where waiting would not help."""

import socket
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from engine.core.errors import ScenarioError
from spark_batch.commands.cluster import HOST, Cluster
from tests.spark_batch.support import folder, ringcast, sweep

pytestmark = pytest.mark.long


def test_a_cluster_whose_port_is_taken_fails_instead_of_waiting_for_its_workers(tmp_path):
    cluster = Cluster(tmp_path)
    with socket.create_server((HOST, 0)) as other, pytest.raises(ScenarioError, match=r"ended.*master\.log"):
        cluster.start(workers=1, port=other.getsockname()[1])
    assert "Address already in use" in (tmp_path / "master.log").read_text()
    assert not cluster.processes()


def test_a_cluster_starts_although_a_proxy_is_configured(tmp_path, monkeypatch, closed_address):
    monkeypatch.setenv("http_proxy", f"http://{closed_address}")
    monkeypatch.setenv("no_proxy", "")
    cluster = Cluster(tmp_path)
    try:
        assert cluster.start(workers=0) == cluster.master
    finally:
        cluster.stop()


def test_a_web_server_is_refused_as_a_connect_server(tmp_path):
    out = folder(tmp_path, sweep(method="interpreted")).path
    with HTTPServer((HOST, 0), BaseHTTPRequestHandler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        master = f"sc://{HOST}:{server.server_port}"
        done = ringcast("sweep", str(out / "sweep.json"), "--out", str(out), "--master", master)
        server.shutdown()
    assert done.returncode == 2
    assert "error: master: Spark did not start: failed to connect" in done.stderr
    assert "Traceback" not in done.stderr
