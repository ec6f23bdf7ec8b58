"""Tests result folders at S3 addresses against a fake store. tests/long/test_s3.py uses a real store."""

import json
import os
import threading
from contextlib import nullcontext
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from unittest.mock import Mock

import pyarrow as pa
import pyarrow.parquet as pq
import pytest
from pyarrow import fs

import ringcast
from engine.core.errors import ScenarioError
from engine.sweeps import Folder, Plan
from ringcast._sweep_rows import read_rows
from spark_batch.driver.job import Job
from spark_batch.store.folders import claimed, open_folder
from spark_batch.store.s3 import S3Files
from spark_batch.store.s3_address import S3Address, parse
from spark_batch.store.s3_proxy import proxy_for
from tests.spark_batch import support

SECRET = "hidden"


@pytest.fixture(autouse=True)
def _only_loopback(monkeypatch, closed_address):
    """Point the AWS variables at a closed local port, so that no test can reach a real S3 store."""
    for name, value in support.aws_variables(f"http://{closed_address}", "key", SECRET).items():
        monkeypatch.setenv(name, value)


class Store(fs.SubTreeFileSystem):
    """A fake S3 store on the local disk. As in S3, a new file needs no parent folder."""

    def open_output_stream(self, path, **options):
        self.create_dir(path.rpartition("/")[0])
        return super().open_output_stream(path, **options)

    def open_input_file(self, path):
        if not self.get_file_info(path).is_file:
            raise FileNotFoundError(path)
        return super().open_input_file(path)


@pytest.fixture
def remote(tmp_path):
    """Return an S3 result folder whose store is imitated by a local directory."""
    store = Store(str(tmp_path), fs.LocalFileSystem())
    return Folder(S3Files(store, S3Address("bucket", "a/b"), "out"))


@pytest.fixture(params=["local", "remote"])
def folder(request, tmp_path, remote):
    return remote if request.param == "remote" else Folder(tmp_path / "bucket/a/b")


def test_local_and_s3_folders_store_list_and_remove_chunks_alike(folder, tmp_path):
    folder.claim(support.sweep())
    for number in range(20):
        folder.write_chunk(number, b"%d" % number)
    folder.write_chunk(3, b"a second writer")
    folder.write("rows/chunk=000099/.part.parquet.1", b"cut")
    folder.remove_chunk(7)
    folder.remove_chunk(7)
    kept = [number for number in range(20) if number != 7]
    assert sorted(folder.chunks()) == kept
    assert list(folder.read_chunks(kept)) == [b"%d" % number for number in kept]
    assert (tmp_path / "bucket/a/b/rows/chunk=000003/part.parquet").read_bytes() == b"3"
    with pytest.raises(FileNotFoundError):
        folder.read_chunk(7)
    folder.remove("rows")
    assert not folder.exists("rows")
    assert (folder.plan(), folder.read_summary(), folder.done) == (None, None, False)


def test_a_sweep_interrupted_before_its_first_run_leaves_the_folder_free_for_another(folder):
    with pytest.raises(KeyboardInterrupt), claimed(folder, support.sweep()):
        raise KeyboardInterrupt
    other = support.sweep(repetitions=2)
    with claimed(folder, other):
        folder.write_plan(Plan.of(other.runs, 1, 1, 1))
    assert folder.sweep().repetitions == 2


def test_releasing_a_result_folder_keeps_a_sweep_json_that_existed_before(folder):
    folder.claim(support.sweep())
    with claimed(folder, support.sweep()):
        pass
    assert folder.exists("sweep.json")


def test_an_s3_folder_with_unrelated_files_or_another_engine_version_is_refused(remote):
    remote.write("notes/mine.txt", b"")
    with pytest.raises(ScenarioError, match=r'the folder is not empty \(found "s3://bucket/a/b"\)'):
        remote.claim(support.sweep())
    remote.remove("notes")
    remote.claim(support.sweep())
    with pytest.raises(ScenarioError, match="it holds another sweep"):
        remote.claim(support.sweep(repetitions=2))
    remote.write_chunk(0, b"")
    remote.write("versions.json", json.dumps({"format": 2, "engine": "0.1"}).encode())
    with pytest.raises(ScenarioError, match=r"simulated by engine 0\.1"):
        remote.begin()
    remote.write("versions.json", b"{")
    with pytest.raises(ScenarioError, match=r'damaged \(found "s3://bucket/a/b/versions\.json"\)'):
        remote.begin()


@pytest.mark.slow
@support.unequal_reach
@support.ends_too_soon
def test_a_store_that_stops_answering_ends_the_sweep_which_can_be_resumed(session, remote, monkeypatch):
    sweep, working = support.sweep(repetitions=2), Store.open_output_stream

    def failing(self, path, **options):
        if "chunk=000002" in path:
            raise OSError("AWS Error NETWORK_CONNECTION during PutObject operation: curlCode: 7")
        return working(self, path, **options)

    remote.claim(sweep)
    remote.write_plan(Plan.of(sweep.runs, 4, 4, 1))
    with monkeypatch.context() as patch:
        patch.setattr(Store, "open_output_stream", failing)
        with pytest.raises(ScenarioError, match="does not answer"):
            Job(session, remote, "failing store").play()
    assert not remote.done
    Job(session, remote, "working store").play()
    assert remote.done
    with pytest.warns(UserWarning, match="4 of 16 runs failed"):
        assert read_rows(remote)[1].to_pylist() == support.plain_loop(sweep)


@support.rows_without_format
def test_rows_are_read_from_a_folder_in_the_order_of_their_runs(folder):
    with pytest.raises(ScenarioError, match="no such file or folder"):
        read_rows(folder)
    folder.claim(support.sweep())
    with pytest.raises(ScenarioError, match="no run has been simulated"):
        read_rows(folder)
    for number, runs in enumerate(([2, 3], [0, 1])):
        pq.write_table(pa.table({"run": runs}), sink := pa.BufferOutputStream())
        folder.write_chunk(number, sink.getvalue().to_pybytes())
    with pytest.warns(UserWarning, match="unfinished: it has 4 of 48 runs"):
        assert read_rows(folder)[1].to_pydict() == {"run": [0, 1, 2, 3]}
    folder.write_chunk(2, b"cut")
    with pytest.raises(ScenarioError, match="not readable as Parquet"):
        read_rows(folder)


@pytest.mark.parametrize(
    "text", ["s3://bucket/a/b", "S3://bucket/a/b/", " s3://bucket//a/b\r\n", "s3://bucket/a%2Fb?"]
)
def test_equivalent_spellings_of_an_s3_address_parse_equal(text):
    assert parse(text, "out", {}) == S3Address("bucket", "a/b")


def test_options_in_an_s3_address_override_environment_variables():
    env = {"AWS_ENDPOINT_URL": "http://127.0.0.1:1/", "AWS_DEFAULT_REGION": "r1", "AWS_ENDPOINT_URL_S3": ""}
    assert parse("s3://bucket", "out", env) == S3Address("bucket", "", "127.0.0.1:1", "http", "r1")
    address = parse("s3://key:a%2Fb@bucket/x?endpoint_override=127.0.0.1:2&region=r2", "out", env)
    assert address == S3Address("bucket", "x", "127.0.0.1:2", "https", "r2", "key", "a/b")
    assert str(address) == "s3://bucket/x"
    assert "a/b" not in repr(address)
    assert parse("s3://bucket?endpoint_override=127.0.0.1:2&scheme=http", "out", {}) == S3Address(
        "bucket", "", "127.0.0.1:2", "http", "us-east-1"
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("s3://", "no name of a bucket"),
        ("s3:///bucket/x", "no name of a bucket"),
        ("s3://127.0.0.1:9000/bucket", "no name of a bucket"),
        ("s3://key:hidden/hidden@bucket/x", "in the key"),
        ("s3://key:hidden?hidden@bucket/x", "in the key"),
        ("s3://hidden@bucket/x", "half of a key"),
        ("s3://bucket/gr%F6n", "names in UTF-8"),
        ("s3://bucket/a/../b", "not a path in a bucket"),
        ("s3://bucket/x?secret_key=hidden@hidden", "unknown, empty or repeated option"),
        ("s3://bucket/x?region=a&region=b", "unknown, empty or repeated option"),
        ("s3://bucket/x?scheme=ftp", "unknown scheme"),
        ("s3://bucket/x?region=a/b", "the region is not a name"),
        ("s3://bucket/x?endpoint_override=http://key:hidden@127.0.0.1", "the endpoint is not"),
        ("s3a://key:hidden@bucket/x", "allowed: a path on this machine, or s3://BUCKET/PATH"),
        ("s3:/bucket/x?secret_key=hidden", "allowed: a path on this machine, or s3://BUCKET/PATH"),
    ],
)
def test_an_invalid_s3_address_is_refused_without_revealing_its_secret(text, problem, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for call in (lambda: ringcast.sweep(support.sweep().plain, out=text), lambda: ringcast.read_sweep(text)):
        with pytest.raises(ScenarioError, match=problem) as raised:
            call()
        assert SECRET not in str(raised.value)
    assert not list(tmp_path.iterdir())


@pytest.mark.parametrize(
    ("status", "code", "problem"),
    [
        (403, "InvalidAccessKeyId", "refuses the keys"),
        (403, "SignatureDoesNotMatch", "refuses the keys"),
        (404, "NoSuchBucket", "has no bucket results"),
        (400, "AuthorizationHeaderMalformed", "another region"),
        (400, "QuotaExceeded", "reports an error"),
    ],
)
def test_an_s3_error_is_explained_without_quoting_the_stores_message(status, code, problem, monkeypatch):
    class Refusing(BaseHTTPRequestHandler):
        def do_HEAD(self):
            self.send_response(status)
            self.end_headers()

        def do_GET(self):
            self.do_HEAD()
            self.wfile.write(f"<Error><Code>{code}</Code><Message>{SECRET}</Message></Error>".encode())

    with ThreadingHTTPServer(("127.0.0.1", 0), Refusing) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        monkeypatch.setenv("AWS_ENDPOINT_URL_S3", f"http://127.0.0.1:{server.server_port}")
        try:
            with pytest.raises(ScenarioError, match=problem) as raised:
                open_folder("s3://results/x")
        finally:
            server.shutdown()
    assert SECRET not in str(raised.value)


def test_the_error_for_an_unreachable_s3_store_names_its_address(closed_address):
    with pytest.raises(ScenarioError, match=f"the store at http://{closed_address} does not answer"):
        open_folder("s3://results/x")


def test_an_s3_folder_works_if_the_store_answers_403_for_missing_files(remote, monkeypatch):
    def refusing(method):
        def call(self, path, **options):
            if (
                isinstance(path, str)
                and self.base_fs.get_file_info(self.base_path + path).type == fs.FileType.NotFound
            ):
                raise OSError("AWS Error ACCESS_DENIED during HeadObject operation")
            return method(self, path, **options)

        return call

    for name in ("open_input_file", "get_file_info"):
        monkeypatch.setattr(Store, name, refusing(getattr(Store, name)))
    with claimed(remote, support.sweep()):
        assert (remote.plan(), remote.done) == (None, False)
        remote.write_chunk(0, b"rows")
        assert remote.read_chunk(0) == b"rows"


def test_a_folder_is_removed_where_the_store_cannot_delete_many_files_at_once(remote, monkeypatch):
    def refusing(self, path):
        raise OSError("AWS Error UNKNOWN (HTTP status 400) during DeleteObjects operation")

    monkeypatch.setattr(Store, "delete_dir", refusing)
    for name in ("summary.parquet/a", "summary.parquet/b/c"):
        remote.write(name, b"")
    remote.remove("summary.parquet")
    assert not list(remote.names("summary.parquet"))


def test_reading_an_s3_file_that_is_deleted_after_opening_raises_file_not_found(remote, monkeypatch):
    open_file = Store.open_input_file

    def open_and_delete(self, path):
        open_file(self, path).close()
        self.delete_file(path)
        return nullcontext(Mock(read=Mock(side_effect=OSError("AWS Error INTERNAL_FAILURE"))))

    remote.write("lease", b"x")
    monkeypatch.setattr(Store, "open_input_file", open_and_delete)
    with pytest.raises(FileNotFoundError):
        remote.read("lease")


@pytest.fixture
def set_proxies(monkeypatch):
    """Clear all proxy variables, and return a function that sets the given environment variables."""
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    return lambda **variables: [monkeypatch.setenv(name, value) for name, value in variables.items()]


@pytest.mark.parametrize(
    ("endpoint", "variables", "expected"),
    [
        (None, {"HTTPS_PROXY": "http://u:p%40@proxy:3128/"}, ("http", "proxy", 3128, "u", "p@")),
        (None, {"https_proxy": "proxy"}, ("http", "proxy", 80, "", "")),
        (None, {"ALL_PROXY": "https://proxy"}, ("https", "proxy", 443, "", "")),
        (None, {"ALL_PROXY": "socks5://proxy:1080"}, None),
        (None, {"HTTP_PROXY": "proxy:1"}, None),
        (None, {"HTTPS_PROXY": "proxy:1", "NO_PROXY": "localhost, .amazonaws.com"}, None),
        ("s3.example.edu:9000/x", {"HTTPS_PROXY": "proxy:1", "no_proxy": "example.edu"}, None),
        ("10.1.2.3:9000", {"HTTPS_PROXY": "proxy:1", "NO_PROXY": "a,10.0.0.0/8"}, None),
        ("11.1.2.3", {"HTTPS_PROXY": "proxy:1", "NO_PROXY": "10.0.0.0/8"}, ("http", "proxy", 1, "", "")),
    ],
)
def test_the_s3_proxy_is_chosen_from_the_proxy_environment_variables(
    set_proxies, endpoint, variables, expected
):
    set_proxies(**variables)
    proxy = proxy_for(S3Address("bucket", "", endpoint), "out")
    assert (proxy and tuple(proxy.values())) == expected


@pytest.mark.parametrize("proxy", [f"socks5://user:{SECRET}@proxy:1080", f"http://user:{SECRET}@proxy:port"])
def test_an_unusable_proxy_is_named_without_its_password(set_proxies, proxy):
    set_proxies(HTTPS_PROXY=proxy)
    with pytest.raises(ScenarioError, match=r"HTTPS_PROXY cannot be used.*NO_PROXY") as raised:
        proxy_for(S3Address("bucket", ""), "out")
    assert SECRET not in str(raised.value)


def test_s3_requests_go_through_the_configured_proxy(set_proxies, closed_address):
    asked = []

    class Proxy(BaseHTTPRequestHandler):
        def do_GET(self):
            asked.append(self.path)
            self.send_response(403)
            self.end_headers()

        def do_HEAD(self):
            self.do_GET()

    with ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        set_proxies(HTTP_PROXY=f"http://user:{SECRET}@127.0.0.1:{server.server_port}")
        try:
            with pytest.raises(ScenarioError, match=r"through the proxy 127\.0\.0\.1.*NO_PROXY") as raised:
                open_folder("s3://results/x")
        finally:
            server.shutdown()
    assert asked[0].startswith(f"http://{closed_address}/results")
    assert SECRET not in str(raised.value)


@support.rows_without_format
def test_read_sweep_accepts_the_file_url_of_an_export(tmp_path):
    sweep, file = support.sweep(), tmp_path / "all runs.parquet"
    pq.write_table(pa.table({"run": [1, 0]}, metadata={"sweep": json.dumps(sweep.plain)}), file)
    results = ringcast.read_sweep(file.as_uri())
    assert (results.rows["run"].tolist(), results.document) == ([0, 1], sweep.plain)
