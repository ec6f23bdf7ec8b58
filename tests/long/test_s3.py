"""Tests sweeps that write to a real S3 store on loopback: SeaweedFS, from conda-forge."""

import json
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import quote

import psutil
import pyarrow.parquet as pq
import pytest
from pyarrow import fs

import ringcast
from engine.core.errors import ScenarioError
from engine.sweeps import Plan
from spark_batch.store.folders import open_folder
from spark_batch.store.lease import FolderInUse
from spark_batch.store.ownership import owned
from tests.spark_batch import support
from tests.spark_batch.gate import Gate

pytestmark = pytest.mark.skipif(shutil.which("micromamba") is None, reason="needs micromamba")
KEY, SECRET = "ringcast", "not/a+real-secret"
PORTS = [f"{part}.port{kind}" for part in ("master", "volume", "filer", "s3") for kind in ("", ".grpc")]


def wait_for(condition):
    deadline = time.monotonic() + 180
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.1)


@pytest.fixture(scope="module")
def port(tmp_path_factory):
    """The port of a running store."""
    home = tmp_path_factory.mktemp("seaweedfs")
    install = [
        "micromamba",
        "create",
        "-qy",
        "-p",
        home / "conda",
        "--override-channels",
        "-c",
        "conda-forge",
    ]
    subprocess.run([*install, "seaweedfs"], check=True)
    user = {"name": "test", "credentials": [{"accessKey": KEY, "secretKey": SECRET}], "actions": ["Admin"]}
    reader = {
        "name": "r",
        "credentials": [{"accessKey": "reader", "secretKey": "secret"}],
        "actions": ["List", "Read"],
    }
    (home / "s3.json").write_text(json.dumps({"identities": [user, reader]}))
    with ExitStack() as stack:
        ports = {
            n: stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for n in PORTS
        }
    command = [
        *[home / "conda/bin/weed", "server", f"-dir={home}", "-ip=127.0.0.1", "-ip.bind=127.0.0.1"],
        *[
            "-master.telemetry=false",
            "-master.volumeSizeLimitMB=64",
            "-volume.max=32",
            "-volume.preStopSeconds=0",
        ],
        *["-s3", f"-s3.config={home}/s3.json", "-s3.port.iceberg=0"],
        *[f"-{name}={number}" for name, number in ports.items()],
    ]
    with (
        (home / "log").open("wb") as log,
        subprocess.Popen(command, cwd=home, stdout=log, stderr=log) as server,
    ):

        def is_listening():
            assert server.poll() is None, (home / "log").read_text()
            found = [c.laddr for c in psutil.Process(server.pid).net_connections() if c.status == "LISTEN"]
            assert {address.ip for address in found} <= {"127.0.0.1"}
            return set(ports.values()) <= {address.port for address in found}

        try:
            wait_for(is_listening)
            yield ports["s3.port"]
        finally:
            server.kill()
            for number in ports.values():
                for leftover in Path("/tmp").glob(f"seaweedfs-*-{number}.sock"):
                    leftover.unlink()


@pytest.fixture(autouse=True)
def store(port, monkeypatch):
    """A client of the test's own, and the variables for Ringcast's. The bucket `results` exists."""
    endpoint = f"http://127.0.0.1:{port}"
    for name, value in support.aws_variables(endpoint, KEY, SECRET).items():
        monkeypatch.setenv(name, value)
    client = fs.S3FileSystem(
        access_key=KEY,
        secret_key=SECRET,
        region="us-east-1",
        endpoint_override=endpoint,
        allow_bucket_creation=True,
    )
    client.create_dir("results")
    return client


def command(sweep, tmp_path, out):
    (tmp_path / "sweep.json").write_text(json.dumps(sweep.plain))
    return ["sweep", str(tmp_path / "sweep.json"), "--master", "local[2]", "--out", out]


def files(store, path):
    found = store.get_file_info(fs.FileSelector(path, allow_not_found=True, recursive=True))
    return {file.path: file.mtime for file in found if file.is_file}


def rows(store, path):
    return pq.read_table(f"{path}/rows", filesystem=store, partitioning=None).sort_by("run").to_pylist()


def test_a_sweep_stored_on_s3_has_the_same_rows_as_a_sequential_run_and_never_reveals_the_secret_key(
    store, port, tmp_path
):
    sweep = support.sweep()
    out = f"s3://{KEY}:{quote(SECRET, safe='')}@results/a b?endpoint_override=127.0.0.1:{port}&scheme=http"
    words = command(sweep, tmp_path, out)
    done = support.ringcast(*words, AWS_SECRET_ACCESS_KEY="the address wins")
    assert done.returncode == 0, done.stderr
    assert done.stdout.endswith(": s3://results/a b\n")
    expected = support.plain_loop(sweep)
    assert rows(store, "results/a b") == expected
    with pytest.warns(UserWarning, match="12 of 48 runs failed"):
        assert ringcast.read_sweep(out).rows["run"].tolist() == list(range(sweep.runs))
    summary = pq.read_table("results/a b/summary.parquet", filesystem=store)
    assert summary.num_rows == sweep.points * len(sweep.metrics)
    again = support.ringcast(*words)
    assert (again.returncode, "this sweep has been started there" in again.stderr) == (2, True)
    stored = b"".join(store.open_input_file(name).read() for name in files(store, "results/a b"))
    assert "real-secret" not in f"{done.stdout}{done.stderr}{again.stderr}{stored}"


def test_a_resumed_sweep_simulates_only_the_missing_and_the_damaged_chunks(store, tmp_path):
    sweep, path = support.sweep(repetitions=40), "results/interrupted"
    folder = open_folder(f"s3://{path}")
    folder.claim(sweep)
    folder.write_plan(Plan.of(sweep.runs, 4, 4, 1))
    words = [*command(sweep, tmp_path, f"s3://{path}"), "--resume"]
    gate = Gate(tmp_path / "gate", "waves")
    gate.hold(list(folder.plan().order())[-1:])
    with subprocess.Popen([*gate.command, *words], stderr=subprocess.PIPE, text=True) as first:
        try:
            wait_for(lambda: len(files(store, f"{path}/rows")) >= 3 or first.poll() is not None)
        finally:
            first.send_signal(signal.SIGINT)
        assert f"--resume continues in s3://{path}\n" in first.communicate()[1]
    kept = files(store, f"{path}/rows")
    assert 3 <= len(kept) < folder.plan().chunks
    with store.open_output_stream(kept.popitem()[0]) as damaged:
        damaged.write(b"PAR1")
    done = support.ringcast(*words)
    assert done.returncode == 0, done.stderr
    assert "is damaged and will be simulated again" in done.stderr
    assert kept.items() <= files(store, f"{path}/rows").items()
    assert rows(store, path) == support.plain_loop(sweep)


def test_an_s3_folder_refuses_a_concurrent_sweep_but_lets_a_killed_sweep_resume(store, tmp_path):
    sweep, out = support.sweep(repetitions=2, method="interpreted"), "s3://results/owned"
    gate, words = Gate(tmp_path / "gate", "waves"), [*command(sweep, tmp_path, out), "--resume"]
    gate.hold([0])
    with subprocess.Popen([*gate.command, *words]) as first:
        try:
            wait_for(lambda: files(store, "results/owned/rows") or first.poll() is not None)
            second = support.ringcast(*words)
        finally:
            first.kill()
    assert (second.returncode, "another sweep is running in this folder" in second.stderr) == (2, True)
    third = support.ringcast(*words)
    assert third.returncode == 0, third.stderr
    assert rows(store, "results/owned") == support.plain_loop(sweep)
    assert not [name for name in files(store, "results/owned") if "/." in name]


def test_exactly_one_of_four_simultaneous_writers_gets_ownership_of_an_s3_folder():
    barrier = threading.Barrier(4)

    def contend(_):
        folder = open_folder("s3://results/contended")
        barrier.wait()
        try:
            with owned(folder, "claim"):
                barrier.wait()
                return True
        except FolderInUse:
            barrier.wait()
            return False
        except ScenarioError as error:  # the other threads must not wait for ever
            barrier.wait()
            pytest.fail(f"{error}, after {error.__context__}")

    with ThreadPoolExecutor(4) as pool:
        assert [sum(pool.map(contend, range(4))) for _ in range(3)] == [1, 1, 1]


def test_the_python_api_writes_a_sweep_to_s3_and_returns_the_rows(store):
    sweep = support.sweep(repetitions=2)
    script = (
        "import json, sys, ringcast; table = ringcast.sweep(json.load(sys.stdin), out='s3://results/python')"
    )
    script += "; print(json.dumps([row.asDict() for row in table.collect()]))"
    printed = subprocess.check_output(
        [sys.executable, "-c", script], input=json.dumps(sweep.plain), text=True
    )
    assert json.loads(printed) == rows(store, "results/python") == support.plain_loop(sweep)


def test_listing_result_chunks_on_s3_takes_one_request_per_thousand_files(port, monkeypatch):
    folder, requests = open_folder("s3://results/many"), []
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda number: folder.write_chunk(number, b"x"), range(1_500)))

    class Counting(BaseHTTPRequestHandler):
        def do_GET(self):
            requests.append(self.path)
            with closing(HTTPConnection("127.0.0.1", port)) as connection:
                connection.request("GET", self.path, headers=dict(self.headers))
                answer = connection.getresponse()
                self.send_response(answer.status)
                self.end_headers()
                self.wfile.write(answer.read())

    with ThreadingHTTPServer(("127.0.0.1", 0), Counting) as proxy:
        threading.Thread(target=proxy.serve_forever).start()
        monkeypatch.setenv("AWS_ENDPOINT_URL_S3", f"http://127.0.0.1:{proxy.server_port}")
        try:
            counted = open_folder("s3://results/many")
            requests.clear()
            assert sorted(counted.chunks()) == list(range(1_500))
        finally:
            proxy.shutdown()
    assert len(requests) == 2


@pytest.mark.parametrize(
    ("out", "problem"),
    [
        ("s3://missing/x", "has no bucket missing"),
        (f"s3://{KEY}:wrong-secret@results/x", "refuses the keys"),
        ("s3://nobody:wrong-secret@results/x", "refuses the keys"),
        ("s3://reader:secret@results/x", "refuses the keys"),
        ("s3://results/mine", "the folder is not empty"),
        ("s3://results/mine/notes.txt", "this is a file"),
    ],
)
def test_an_invalid_s3_target_gives_a_one_line_error_and_writes_nothing(store, tmp_path, out, problem):
    with store.open_output_stream("results/mine/notes.txt") as file:
        file.write(b"mine")
    before = files(store, "")
    done = support.ringcast(*command(support.sweep(), tmp_path, out))
    [line] = [line for line in done.stderr.splitlines() if not line.startswith("warning")]
    assert (done.returncode, problem in line, "secret" in line) == (2, True, False), line
    assert files(store, "") == before
