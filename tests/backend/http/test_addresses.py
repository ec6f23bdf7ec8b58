"""Tests that a server that listens on all addresses reports its LAN address, and accepts requests there."""

import socket
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from backend.http import addresses
from backend.http.addresses import lan_host
from backend.server.server import listening, where
from ringcast.cli import parser
from tests.backend.support import serving, settings_for

V4, V6 = socket.AF_INET, socket.AF_INET6


@pytest.fixture
def routes(monkeypatch: pytest.MonkeyPatch) -> dict[int, str]:
    """Fake the machine's outgoing addresses. A test fills the dict by address family; other families have no route."""
    found: dict[int, str] = {}

    class Probe(socket.socket):
        def connect(self, address: Any) -> None:
            if self.family not in found:
                raise OSError("Network is unreachable")

        def getsockname(self) -> Any:
            return found[self.family], 40_000

    monkeypatch.setattr(socket, "socket", Probe)
    return found


@pytest.mark.parametrize(
    ("host", "found", "expected"),
    [
        ("0.0.0.0", {V4: "192.168.1.5", V6: "2001:db8::5"}, "192.168.1.5"),
        ("::", {V4: "192.168.1.5", V6: "2001:db8::5"}, "192.168.1.5"),
        ("::", {V6: "2001:db8::5"}, "2001:db8::5"),
        ("0.0.0.0", {V6: "2001:db8::5"}, None),
        ("::", {V6: "fe80::1"}, None),
        ("::", {}, None),
        ("127.0.0.1", {V4: "192.168.1.5"}, None),
        ("localhost", {V4: "192.168.1.5"}, None),
        ("10.0.0.7", {V4: "192.168.1.5"}, "10.0.0.7"),
    ],
)
def test_the_lan_address_is_derived_from_the_bind_address_and_the_os_routing_table(
    routes: dict[int, str], host: str, found: dict[int, str], expected: str | None
) -> None:
    routes.update(found)
    assert lan_host(host) == expected


def test_the_start_up_message_names_the_lan_address(routes: dict[int, str]) -> None:
    assert where("127.0.0.1", 8000) == "Ringcast is at http://127.0.0.1:8000/"
    assert "--host ADDRESS" in where("0.0.0.0", 8000)
    routes[V6] = "2001:db8::5"
    lines = where("::", 8000).splitlines()
    assert lines[0] == "Ringcast is at http://127.0.0.1:8000/"
    assert "    http://[2001:db8::5]:8000/" in lines


def test_serve_binds_to_loopback_by_default_and_to_all_addresses_with_the_class_flag() -> None:
    hosts = [parser().parse_args(["serve", *option]).host for option in ([], ["--class"])]
    assert hosts == ["127.0.0.1", "0.0.0.0"]


@pytest.mark.parametrize("host", ["0.0.0.0", "::"])
def test_requests_with_the_lan_address_as_origin_or_host_are_accepted(
    host: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Loopback stands in for the LAN, which the test machine may lack.
    monkeypatch.setattr(addresses, "_route_source", lambda family: "127.0.0.1")
    with serving(settings_for(tmp_path, hosts="play.example"), host) as server:
        url = server.http.get("/api/health").json()["lan_url"]
        assert url == f"http://127.0.0.1:{server.port}"
        made = server.http.post("/api/sessions", json={"example": "psvr-fig5"}, headers={"Origin": url})
        assert made.status_code == 201
        names = ("play.example", "192.168.1.5:8000", f"{socket.gethostname()}.local")
        for name in names:  # an address cannot be pointed elsewhere by another site
            assert server.http.get("/api/health", headers={"Host": name}).status_code == 200


@pytest.mark.parametrize("host", ["0.0.0.0", "127.0.0.1"])
def test_an_unknown_host_header_is_refused_wherever_the_server_listens(
    host: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(addresses, "_route_source", lambda family: "127.0.0.1")
    with serving(settings_for(tmp_path), host) as server:
        assert server.http.get("/api/health", headers={"Host": "evil.example"}).status_code == 421


def test_listening_on_all_ipv6_addresses_also_accepts_ipv4(monkeypatch: pytest.MonkeyPatch) -> None:
    sock = Mock()
    monkeypatch.setattr(socket, "socket", lambda family, kind: sock)
    listening("::", 8000)
    sock.setsockopt.assert_any_call(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    sock.bind.assert_called_once_with(("::", 8000, 0, 0))
