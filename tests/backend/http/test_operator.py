"""Tests the operator's tools: HTTPS with a generated certificate, and listing and ending sessions."""

import re
import ssl
import subprocess
import sys
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path

import httpx2
import pytest

from backend.live.wire.connection import Close
from backend.server import certificate
from backend.server.data_folder import CERTIFICATE
from tests.backend.support import Serving, Viewer, kind, scenario

pytestmark = pytest.mark.hosts("local", "processes")

RINGCAST = [sys.executable, "-m", "ringcast"]


def ringcast(*arguments: str) -> subprocess.CompletedProcess[str]:
    """Run the command `ringcast` with these arguments, and capture its output."""
    return subprocess.run([*RINGCAST, *arguments], capture_output=True, text=True, check=False)


@pytest.mark.slow
def test_the_operator_ends_a_session_over_https(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("RINGCAST_DATA", str(tmp_path))
    command = [*RINGCAST, "serve", "--https", "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            assert server.stdout is not None
            (address,) = re.findall(r"https://(\S+)/", server.stdout.readline())
            trust = ssl.create_default_context(cafile=tmp_path / CERTIFICATE)
            # Under load, the threaded client of websockets can hang in its handshake over TLS 1.3.
            trust.maximum_version = ssl.TLSVersion.TLSv1_2
            with httpx2.Client(base_url=f"https://{address}", verify=trust, timeout=60) as http:
                session = http.post("/api/sessions", json={"scenario": scenario()}).json()
                with Viewer(f"wss://{address}{session['ws']}", ssl=trust) as viewer:
                    viewer.until("welcome")
                    assert re.match(
                        f"{session['id']} +session +psvr on 5 nodes, 1 watching", ringcast("list").stdout
                    )
                    assert ringcast("end", session["id"]).returncode == 0
                    assert viewer.until_closed()[1] == Close.ENDED
                assert http.get(f"/api/sessions/{session['id']}").status_code == 404
            assert "no such session" in ringcast("end", session["id"]).stderr
        finally:
            server.terminate()
    assert "no server answers" in ringcast("list").stderr


def test_only_the_operator_can_list_and_end_sessions(own_server: Callable[..., Serving]) -> None:
    server = own_server()
    session, other = server.create(), server.create()
    path = f"/api/work/{session['id']}"
    for headers in ({}, {"Authorization": f"Bearer {session['token']}"}):
        assert server.http.get("/api/work", headers=headers).status_code == 403
        assert server.http.delete(path, headers=headers).status_code == 403
    with server.viewer(session) as viewer, server.viewer(other) as bystander:
        server.http.delete(path, headers=server.as_operator)
        assert viewer.until_closed()[1] == Close.ENDED
        assert kind(bystander.command(1, do="fail-node", node="1")) == "done"
    assert [work["id"] for work in server.http.get("/api/work", headers=server.as_operator).json()] == [
        other["id"]
    ]


def test_a_certificate_is_reused_unless_it_lacks_a_host_is_damaged_or_expires_soon(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / CERTIFICATE

    def made_for(*hosts: str) -> str:
        """Ensure that there is a certificate for these hosts, and return its fingerprint."""
        certificate.ensure(file, hosts)
        return certificate.fingerprint(file)

    first = made_for("localhost", "192.0.2.7")
    assert file.stat().st_mode & 0o077 == 0, "the key is private"
    assert made_for("192.0.2.7") == first
    assert made_for("192.0.2.8") != first
    file.write_text("damaged")
    monkeypatch.setattr(certificate, "VALID", timedelta(days=1))
    expiring = made_for("localhost")
    assert made_for("localhost") != expiring
