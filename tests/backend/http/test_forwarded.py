"""Tests that forwarded headers are applied correctly, and only if they come from a trusted proxy."""

import json

import pytest
from websockets.exceptions import InvalidStatus

from backend.settings import Settings
from engine.core.errors import ScenarioError
from tests.backend.support import Viewer, serving, settings_for
from tests.engine.support import long_unless

HOST, PORT, PROTO = "X-Forwarded-Host", "X-Forwarded-Port", "X-Forwarded-Proto"


@pytest.fixture(scope="module")
def proxied(tmp_path_factory):
    """Provide a server that trusts a proxy on loopback, and has a public host name and a public IPv6 address."""
    folder = tmp_path_factory.mktemp("proxied")
    (folder / "index.html").write_text("<head></head>")
    with serving(settings_for(folder, hosts="class.example,[2001:DB8:0::1]", dist=folder)) as server:
        yield server


def post(server, origin, headers, path="/api/unlink"):
    """Post an empty body with this Origin, and return the status. It is 422 if the request gets past the guard."""
    headers = {"Host": "class.example", "Origin": origin, **headers}
    return server.http.post(path, json={}, headers=headers).status_code


@pytest.mark.parametrize(
    ("origin", "headers", "status"),
    [
        ("https://class.example", {PROTO: "https", PORT: "443"}, 422),
        ("https://class.example:8443", {PROTO: "https", PORT: "8443"}, 422),
        ("https://class.example:8443", {PROTO: "https", "Sec-Fetch-Site": "same-origin"}, 422),
        ("http://class.example:8080", {}, 422),
        ("https://class.example:8443", {"Host": "127.0.0.1:8000", HOST: "class.example:8443"}, 422),
        ("https://class.example:8443", {"Host": "class.example:8443", PORT: "443"}, 422),
        ("https://class.example:9999", {PORT: "8443"}, 403),
        ("https://class.example:9999", {PORT: "443"}, 403),
        ("https://class.example:9999", {"Sec-Fetch-Site": "same-site"}, 403),
        ("http://class.example:8080", {PROTO: "https"}, 403),
        ("http://class.example", {HOST: "class.example", PROTO: "https", PORT: "443"}, 403),
        ("http://class.example:8443", {PROTO: "https", PORT: "8443"}, 403),
        ("http://class.example", {PROTO: "http", PORT: "80"}, 422),
        ("https://class.example", {}, 422),
        ("https://other.example:8443", {}, 403),
        ("https://class.example.other.example", {}, 403),
        ("https://class.example:port", {}, 403),
        ("https://class.example:8443", {PORT: "9" * 5_000}, 403),
        ("null", {}, 403),
        ("https://other.example", {HOST: "other.example"}, 421),
        ("http://localhost", {"Host": "rebound.example", HOST: "localhost"}, 421),
    ],
)
def test_behind_a_proxy_only_the_public_origin_of_the_server_is_accepted(proxied, origin, headers, status):
    assert post(proxied, origin, headers) == status


def test_an_http_origin_cannot_open_a_websocket_to_an_https_server(proxied):
    url = f"ws://127.0.0.1:{proxied.port}{proxied.create()['ws']}"
    headers = {HOST: "class.example", PROTO: "https", PORT: "443"}
    with Viewer(url, origin="https://class.example", additional_headers=headers) as viewer:
        assert viewer.until("welcome")["role"] == "watcher"
    with pytest.raises(InvalidStatus, match="403"):
        Viewer(url, origin="http://class.example", additional_headers=headers)


def test_link_previews_use_the_public_address_behind_a_proxy(proxied):
    fragment = proxied.http.get(f"/api/sessions/{proxied.create()['id']}/link").json()["fragment"]
    path = proxied.http.post("/api/links", json={"fragment": fragment}).json()["path"]
    page = proxied.http.get(path, headers={"Host": "class.example", PROTO: "https", PORT: "8443"}).text
    assert f'"https://class.example:8443{path}/preview.png"' in page


@pytest.mark.parametrize(("proxies", "status"), [("none", 403), ("192.0.2.0/24", 403), ("127.0.0.0/8", 422)])
def test_forwarded_headers_are_trusted_only_from_configured_proxies(own_server, proxies, status):
    server = own_server(hosts="class.example", proxies=proxies)
    assert post(server, "https://class.example:8443", {PORT: "8443"}) == status
    assert post(server, "https://class.example", {"Host": "localhost", HOST: "class.example"}) == status


@pytest.mark.parametrize("headers", [{}, {"X-Forwarded-For": "127.0.0.1"}, {"X-Forwarded-For": "192.0.2.1"}])
def test_operator_routes_refuse_a_request_without_the_key_even_if_forwarded_for_localhost(proxied, headers):
    assert proxied.http.get("/api/work", headers=headers).status_code == 403
    assert proxied.http.delete("/api/work/some", headers=headers).status_code == 403


@pytest.mark.parametrize("text", ["*", "proxy.example", "10.0.0.1/8"])
def test_the_trusted_proxy_setting_must_be_an_ip_address_or_network(text):
    with pytest.raises(ScenarioError, match="RINGCAST_PROXIES"):
        Settings.from_env({"RINGCAST_PROXIES": text})


def socket_status(server, origin, headers):
    """Return the status of a WebSocket handshake with this Origin. It is 101 if the handshake gets past the guard."""
    try:
        with Viewer(
            f"ws://127.0.0.1:{server.port}/ws/x", hello=False, origin=origin, additional_headers=headers
        ):
            return 101
    except InvalidStatus as refusal:
        return refusal.response.status_code


def spellings(scheme, name, port):
    """Yield the different sets of headers with which proxies report that a browser has asked for this address."""
    yield {PROTO: scheme, HOST: f"{name}:{port}"}
    yield {PROTO: scheme, HOST: f"{name}:{port}", PORT: "8080"}
    yield {PROTO: scheme, HOST: name, PORT: str(port)}
    yield {PROTO: scheme.upper(), HOST: f"{name.upper()}:{port}"}
    yield {PROTO: f"{scheme}, http", HOST: f"{name}:{port}, inner.example:81"}
    yield {PROTO: scheme.replace("http", "ws"), HOST: f"{name}:{port}"}
    yield {"Forwarded": f'for=192.0.2.1;proto={scheme};host="{name}:{port}"'}
    yield {"Forwarded": f'Host="{name}:{port}"; Proto={scheme.upper()}, host=inner.example;proto=http'}
    yield {"Forwarded": "host=other.example;proto=http", PROTO: scheme, HOST: f"{name}:{port}"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scheme", "port", "suffix", "name", "sent"),
    [
        long_unless(scheme == "https" and port == port_in_ci, scheme, port, suffix, name, sent)
        for scheme, port, suffix in [
            ("https", 443, ""),
            ("http", 80, ""),
            ("https", 8443, ":8443"),
            ("http", 443, ":443"),
        ]
        for name, sent, port_in_ci in [
            ("class.example", "class.example", 8443),
            ("[2001:db8::1]", "[2001:db8:0:0::1]", 443),
        ]
    ],
)
def test_every_form_of_forwarded_headers_admits_only_the_public_origin(
    proxied, name, sent, scheme, port, suffix
):
    own, others = (
        f"{scheme}://{name}{suffix}",
        [f"{scheme}://{name}:9999", f"{scheme}://other.example{suffix}"],
    )
    others += [f"http://{name}{suffix}"] if scheme == "https" else []
    others += [f"{scheme}://{name}"] if suffix else []
    for headers in spellings(scheme, sent, port):
        assert (post(proxied, own, headers), socket_status(proxied, own, headers)) == (422, 101), headers
        for other in others:
            statuses = post(proxied, other, headers), socket_status(proxied, other, headers)
            assert statuses == (403, 403), (other, headers)


@pytest.mark.parametrize(
    ("origin", "headers", "status"),
    [
        ("https://class.example", {HOST: "class.example:443"}, 422),
        ("http://class.example", {HOST: "class.example:443"}, 403),
        ("https://class.example", {"Host": "class.example:443"}, 422),
        ("https://class.example", {HOST: "class.example:80", PROTO: "https"}, 422),  # behind a load balancer
        ("https://class.example:80", {HOST: "class.example:80", PROTO: "https"}, 422),
        ("HTTPS://Class.Example:443", {HOST: "class.example", PORT: "443"}, 422),
        ("https://other.example@class.example", {}, 403),
        ("ftp://class.example", {}, 403),
        ("https://class.example", {HOST: "\N{MICRO SIGN}".encode("latin-1")}, 421),
    ],
)
def test_the_origin_check_handles_default_ports_and_refuses_malformed_addresses(
    proxied, origin, headers, status
):
    assert post(proxied, origin, headers) == status


def test_explicit_default_ports_are_ignored_in_the_host_header_and_allowed_origins(own_server):
    server = own_server(hosts="Class.Example:8443", origins="HTTPS://Slides.Example:443/", proxies="none")
    assert post(server, "http://class.example", {"Host": "class.example:80"}) == 422
    assert post(server, "https://slides.example", {}) == 422
    assert post(server, "https://slides.example:8443", {}) == 403
    assert post(server, "https://class.example:1", {"Forwarded": 'host="class.example:1"'}) == 403


def test_the_client_address_comes_from_x_forwarded_for_or_else_from_forwarded(own_server):
    server = own_server(create_burst=1, create_rate=1e-6)

    def statuses(*headers):
        return [
            post(server, "http://localhost", {"Host": "localhost", **each}, "/api/links") for each in headers
        ]

    assert statuses({"Forwarded": "for=192.0.2.1"}, {"Forwarded": 'for="[2001:db8::1]:4711"'}) == [422, 422]
    assert (
        statuses(
            {"Forwarded": 'for="192.0.2.1:4711"'},
            {"Forwarded": 'for="192.0.2.9, for=192.0.2.1'},  # the visitor has sent the first element
            {"Forwarded": "for=192.0.2.9", "X-Forwarded-For": "192.0.2.1"},
            {"X-Forwarded-For": "2001:db8::1"},
        )
        == [429] * 4
    )


def test_the_error_for_a_refused_websocket_origin_names_the_host_that_the_proxy_forwarded(proxied):
    with pytest.raises(InvalidStatus) as refusal:
        Viewer(
            f"ws://127.0.0.1:{proxied.port}/ws/x",
            origin="https://class.example:8443",
            additional_headers={HOST: "class.example:444"},
        )
    error = json.loads(refusal.value.response.body)["error"]
    assert (error["path"], "class.example:444" in error["allowed"]) == ("Origin", True)
