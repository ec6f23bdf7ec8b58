"""Forwarded headers count only from the proxies that the operator names."""

import pytest
from websockets.exceptions import InvalidStatus

from backend.settings import Settings
from engine.core.errors import ScenarioError
from tests.backend.support import Viewer, serving, settings_for

HOST, PORT, PROTO = "X-Forwarded-Host", "X-Forwarded-Port", "X-Forwarded-Proto"


@pytest.fixture(scope="module")
def proxied(tmp_path_factory):
    folder = tmp_path_factory.mktemp("proxied")
    (folder / "index.html").write_text("<head></head>")
    with serving(settings_for(folder, hosts="class.example", dist=folder)) as server:
        yield server


def post(server, origin, headers):
    """422 if the request gets past the guard."""
    headers = {"Host": "class.example", "Origin": origin, **headers}
    return server.http.post("/api/unlink", json={}, headers=headers).status_code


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
def test_own_pages_get_in_and_no_others(proxied, origin, headers, status):
    assert post(proxied, origin, headers) == status


def test_an_http_page_gets_no_socket_of_an_https_server(proxied):
    url = f"ws://127.0.0.1:{proxied.port}{proxied.create()['ws']}"
    headers = {HOST: "class.example", PROTO: "https", PORT: "443"}
    with Viewer(url, origin="https://class.example", additional_headers=headers) as viewer:
        assert viewer.until("welcome")["role"] == "watcher"
    with pytest.raises(InvalidStatus, match="403"):
        Viewer(url, origin="http://class.example", additional_headers=headers)


def test_previews_name_the_public_address(proxied):
    fragment = proxied.http.get(f"/api/sessions/{proxied.create()['id']}/link").json()["fragment"]
    path = proxied.http.post("/api/links", json={"fragment": fragment}).json()["path"]
    page = proxied.http.get(path, headers={"Host": "class.example", PROTO: "https", PORT: "8443"}).text
    assert f'"https://class.example:8443{path}/preview.png"' in page


@pytest.mark.parametrize(("proxies", "status"), [("none", 403), ("192.0.2.0/24", 403), ("127.0.0.0/8", 422)])
def test_only_named_proxies_are_believed(own_server, proxies, status):
    server = own_server(hosts="class.example", proxies=proxies)
    assert post(server, "https://class.example:8443", {PORT: "8443"}) == status
    assert post(server, "https://class.example", {"Host": "localhost", HOST: "class.example"}) == status


@pytest.mark.parametrize("headers", [{}, {"X-Forwarded-For": "127.0.0.1"}, {"X-Forwarded-For": "192.0.2.1"}])
def test_no_address_opens_the_operators_routes(proxied, headers):
    assert proxied.http.get("/api/work", headers=headers).status_code == 403
    assert proxied.http.delete("/api/work/some", headers=headers).status_code == 403


@pytest.mark.parametrize("text", ["*", "proxy.example", "10.0.0.1/8"])
def test_a_proxy_must_be_an_address_or_a_network(text):
    with pytest.raises(ScenarioError, match="RINGCAST_PROXIES"):
        Settings.from_env({"RINGCAST_PROXIES": text})
