"""Tests that the web UI's files are compressed once, with correct ETags, ranges and HEAD responses (RFC 9110)."""

import gzip
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import pytest

from backend.http import static_files, static_page
from tests.backend.http.test_static_page import page  # noqa: F401

TEXT = b"<head><title>Ringcast</title></head>" + b"publish and subscribe\n" * 9_000
FILES = [
    "/assets/a.js",
    "/assets/a.css",
    "/icon.svg",
    "/docs/",
    "/docs/search.json",
    "/ringcast.html",
    "/page/",
]
FILES += [f"/page/python/{static_page.ENGINE_VERSION}/pyodide.asm.wasm"]


@pytest.fixture
def site(own_server, page, tmp_path, monkeypatch):  # noqa: F811
    """Provide a function that starts a server with a fake web UI, documentation and standalone HTML file."""
    for name in (
        "index.html",
        "assets/a.js",
        "assets/a.css",
        "icon.svg",
        "a.png",
        "d/index.html",
        "d/search.json",
    ):
        file = tmp_path / "dist" / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(TEXT)
    page.write_text("<title>Ringcast</title>" + page.read_text("utf-8"), "utf-8")
    monkeypatch.setattr(static_page, "DOCS", tmp_path / "dist" / "d")
    return lambda **settings: own_server(dist=tmp_path / "dist", page_file=page, **settings)


def fetch(server, path, encoding="gzip", method="GET", **headers):
    """Return the response for a path, and its body as it was sent, without decompression."""
    headers = {name.replace("_", "-"): value for name, value in headers.items()} | {
        "Accept-Encoding": encoding
    }
    with server.http.stream(method, path, headers=headers) as response:
        return response, b"".join(response.iter_raw())


@pytest.mark.slow
@pytest.mark.parametrize("root_path", ["", "/lab"])
def test_every_part_of_the_web_ui_is_compressed(site, root_path):
    server = site(root_path=root_path)
    for path in ["/", "/s/unknown", *FILES]:
        (plain, content), (packed, sent) = fetch(server, path, "identity"), fetch(server, path)
        assert (plain.status_code, "content-encoding" in plain.headers) == (200, False), path
        assert (packed.headers["content-encoding"], gzip.decompress(sent)) == ("gzip", content), path
        assert int(packed.headers["content-length"]) == len(sent) < len(content), path
        assert plain.headers["vary"] == packed.headers["vary"] == "Accept-Encoding", path
        for name in ("content-type", "cache-control", "content-security-policy", "content-disposition"):
            assert plain.headers.get(name) == packed.headers.get(name), path
        head, nothing = fetch(server, path, method="HEAD")
        assert nothing == b""
        for name in ("content-length", "content-encoding", "etag"):
            assert head.headers.get(name) == packed.headers.get(name), path
    assert (b'content="/lab"' in fetch(server, "/page/", "identity")[1]) == bool(root_path)


@pytest.mark.slow
def test_compressed_and_uncompressed_responses_have_different_etags(site):
    server = site()
    for path in FILES:
        full = {encoding: fetch(server, path, encoding)[0].headers for encoding in ("identity", "gzip")}
        for asked, headers in full.items():
            for known, other in full.items():
                response, _ = fetch(server, path, asked, if_none_match=f'"x", W/{other["etag"]}')
                assert response.status_code == (304 if asked == known else 200), path
                # A browser replaces its stored headers with those of a 304.
                for name in ("etag", "vary", "content-security-policy"):
                    assert response.headers[name] == headers[name], path


def test_a_range_request_gets_bytes_of_the_uncompressed_file(site):
    server = site()
    part, sent = fetch(server, "/assets/a.js", range="bytes=6-12")
    assert (part.status_code, sent, part.headers.get("content-encoding")) == (206, b"<title>", None)
    etag = fetch(server, "/assets/a.js")[0].headers["etag"]
    restarted, sent = fetch(server, "/assets/a.js", range="bytes=6-", if_range=etag)
    assert (restarted.status_code, sent) == (200, TEXT)


def test_gzip_is_used_only_if_the_client_accepts_it_and_the_file_type_compresses(site):
    server = site()
    for header in ("GZIP", "br, gzip;q=0.5", "*", "x-gzip", "gzip;q=0.001"):
        assert gzip.decompress(fetch(server, "/icon.svg", header)[1]) == TEXT, header
    for header in ("", "br", "gzip;q=0", "gzip; q=0.000, *", "*;q=0, identity"):
        assert fetch(server, "/icon.svg", header)[1] == TEXT, header
    assert fetch(server, "/a.png")[1] == TEXT


def test_each_version_of_a_file_is_compressed_once(site, monkeypatch):
    compress = Mock(side_effect=static_files.compress)
    monkeypatch.setattr(static_files, "compress", compress)
    server = site()
    with ThreadPoolExecutor(8) as pool:
        assert len(set(pool.map(lambda k: fetch(server, f"/assets/a.js?{k}")[1], range(16)))) == 1
    assert compress.call_count == 1
    monkeypatch.setattr(static_files, "MAX_CACHED_BYTES", 1)
    (server.settings.dist / "assets" / "a.js").write_bytes(b"rebuilt")
    assert gzip.decompress(fetch(server, "/assets/a.js")[1]) == b"rebuilt"
    assert compress.call_count == 2


def test_get_head_and_post_downloads_of_the_standalone_html_file_with_a_run_share_a_rate_limit(site):
    server = site(create_burst=3, create_rate=1e-6)
    server.http.get("/")  # gives the client the cookie by which it is counted
    asks = [
        lambda: server.http.get("/ringcast.html?run=s1.a"),
        lambda: server.http.head("/ringcast.html?run=s1.a"),
        lambda: server.http.post("/ringcast.html", json={"fragment": "s1.a"}),
    ]
    assert [ask().status_code for ask in asks * 2] == [200] * 3 + [429] * 3
    assert server.http.get("/ringcast.html").status_code == 200
