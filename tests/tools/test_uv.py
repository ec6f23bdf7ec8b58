"""Tests that uv takes packages from the same indexes as pip, and that no password is shown."""

import base64
import os
import socket
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from tools import steps, uv
from tools.console import Stop

pytestmark = pytest.mark.slow

LOGIN = "anna:s3cret"


class Index(BaseHTTPRequestHandler):
    """Has no package, and notes who asks for which."""

    def do_GET(self):
        login = base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode()
        self.server.asked.add((self.path, login))
        self.send_error(404)

    def log_message(self, *arguments):
        pass


@pytest.fixture
def index():
    with ThreadingHTTPServer(("127.0.0.1", 0), Index) as server:
        server.asked, server.host = set(), f"127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


@pytest.fixture
def configure(monkeypatch, tmp_path, index):
    """Sets pip.conf and variables in place of the user's."""
    for name in [name for name in os.environ if name.startswith(("PIP_", "UV_")) or "proxy" in name.lower()]:
        monkeypatch.delenv(name)

    def configure(text="", **variables):
        # The machine's own pip.conf is read before this one.
        first = (
            f"index-url = http://{index.host}/first\nextra-index-url =\nfind-links =\nno-index =\nproxy =\n"
        )
        (tmp_path / "pip.conf").write_text(f"[global]\n{first}[install]\n{text}")
        own = {"PIP_CONFIG_FILE": str(tmp_path / "pip.conf"), "UV_NO_CONFIG": "1", "UV_NO_CACHE": "1"}
        for name, value in (own | variables).items():
            monkeypatch.setenv(name, value)

    return configure


def fail_to_install():
    """Try to install a missing package, and return all that a user or another process can see of the attempt."""
    command, env = uv.prepare("install", "--dry-run", f"--python={sys.executable}", "absent")
    with pytest.raises(Stop, match="registry does not answer or lacks a package") as stop:
        steps.carry_out("find an absent package", command, env)
    return f"{command} {stop.value} {(steps.LOGS / 'find-an-absent-package.log').read_text()}"


def test_uv_queries_every_index_in_pip_conf_with_its_credentials_and_does_not_print_the_password(
    configure, index
):
    url = f"http://{LOGIN}@{index.host}"
    configure(
        f"index-url = {url}/main\nextra-index-url =\n  {url}/a\n  {url}/b\nfind-links = /no/folder\nquiet = 1"
    )
    assert "s3cret" not in fail_to_install()
    assert index.asked == {(f"/{name}/absent/", LOGIN) for name in ("main", "a", "b")}


@pytest.mark.parametrize(
    ("variables", "asked"),
    [(["PIP_INDEX_URL"], "PIP_INDEX_URL"), (["PIP_INDEX_URL", "UV_INDEX_URL"], "UV_INDEX_URL")],
)
def test_uv_variables_override_pip_variables_which_override_pip_conf(configure, index, variables, asked):
    configure(**{name: f"http://{index.host}/{name}" for name in variables})
    fail_to_install()
    assert index.asked == {(f"/{asked}/absent/", "")}


def test_uv_uses_no_index_if_pip_is_configured_with_no_index(configure, index):
    configure("no-index = yes")
    assert "--no-index" in fail_to_install()
    assert index.asked == set()


def test_pips_proxy_is_used(configure, index):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        configure(f"proxy = http://{LOGIN}@{index.host}\nindex-url = {url}")
        assert "s3cret" not in fail_to_install()
    assert index.asked == {(f"{url}/absent/", "")}


@pytest.mark.parametrize("login", [LOGIN, "s3cret"])
def test_an_unreachable_registry_is_reported_without_its_password(configure, login):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        configure(f"retries = 0\nindex-url = http://{login}@127.0.0.1:{closed.getsockname()[1]}")
        assert "s3cret" not in fail_to_install()


def test_pip_certificates_trusted_hosts_and_find_links_are_passed_to_uv(configure, tmp_path):
    text = f"cert = /ca.pem\nclient-cert = /me.pem\ntrusted-host = a\n  b:8\nfind-links = {tmp_path} {tmp_path.as_uri()}"
    configure(text, PIP_DEFAULT_TIMEOUT="90.0")
    _, env = uv.prepare()
    assert (env["SSL_CERT_FILE"], env["SSL_CLIENT_CERT"]) == ("/ca.pem", "/me.pem")
    assert (env["UV_INSECURE_HOST"], env["UV_HTTP_TIMEOUT"]) == ("a b:8", "90")
    assert env["UV_FIND_LINKS"] == f"{tmp_path},{tmp_path.as_uri()}"


def test_a_broken_pip_conf_is_reported_without_its_content(configure):
    configure(LOGIN.replace(":", " "))
    with pytest.raises(Stop, match="pip cannot read its configuration") as stop:
        uv.prepare()
    assert "s3cret" not in str(stop.value)
