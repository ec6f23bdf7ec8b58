"""Tests a server below a root path, behind a proxy that either keeps that prefix or removes it."""

import re
import subprocess
from pathlib import Path

import httpx2
import pytest

from backend.http.app import ROUTERS
from backend.root_path import OWN_NAMES
from backend.settings import ROOT, Settings
from engine.core.errors import ScenarioError
from tests.backend.http.test_operator import RINGCAST, ringcast
from tests.backend.http.test_preview import short
from tests.backend.support import Viewer, scenario

PATH = "/teaching/ringcast"
SPELLINGS = [PATH, "", "/teaching/ring%63ast"]
PAGE = '<head><title>Ringcast</title><script type="module" src="./assets/a.js"></script></head>'


@pytest.fixture
def dist(tmp_path: Path) -> Path:
    """Write a minimal built web UI, and return its folder."""
    (tmp_path / "dist" / "assets").mkdir(parents=True)
    (tmp_path / "dist" / "index.html").write_text(PAGE)
    (tmp_path / "dist" / "assets" / "a.js").write_text("1")
    return tmp_path / "dist"


@pytest.mark.parametrize("root_path", ["", PATH])
def test_the_index_page_links_its_assets_correctly_at_every_url_depth(own_server, dist, root_path):
    server = own_server(dist=dist, root_path=root_path)
    for start in {"", root_path}:
        for path in ("/", "/index.html", "/sweep", "/sweep/x", "/s/unknown", short(server)):
            page = server.http.get(start + path).text
            assert f'src="{root_path}/assets/a.js"' in page
            assert re.findall(r'"ringcast-root-path" content="(.*?)"', page) == [PATH] * bool(root_path)
        assert "immutable" in server.http.get(f"{start}/assets/a.js").headers["cache-control"]


@pytest.mark.slow
def test_redirects_previews_and_the_api_description_name_the_root_path(own_server, dist):
    server = own_server(dist=dist, root_path=PATH)
    assert server.http.get(PATH).headers["location"] == f"{PATH}/"
    assert server.http.get(f"{PATH}?embed=a").headers["location"] == f"{PATH}/?embed=a"
    link = short(server)
    for start in SPELLINGS:
        assert server.http.get(f"{start}/docs").headers["location"] == f"{PATH}/docs/"
        assert server.http.get(f"{start}/api/openapi.json").json()["servers"] == [{"url": PATH}]
        (picture,) = re.findall(r'"og:image" content="(.*?)"', server.http.get(start + link).text)
        assert picture == f"http://127.0.0.1:{server.port}{PATH}{link}/preview.png"
    assert server.http.get(picture).headers["content-type"] == "image/png"


def test_the_notice_about_an_unbuilt_web_ui_has_links_below_the_root_path(own_server, tmp_path):
    notice = own_server(dist=tmp_path / "none", root_path=PATH).http.get(f"{PATH}/sweep/x").text
    assert re.findall(r'href="(.*?)"', notice) == [f"{PATH}/api/health", f"{PATH}/docs/"]


@pytest.mark.hosts("local", "processes")
def test_sessions_are_reachable_with_a_present_absent_or_escaped_root_path(own_server):
    server = own_server(root_path=PATH)
    session = server.http.post(f"{PATH}/api/sessions", json={"scenario": scenario(), "play": False}).json()
    for start in SPELLINGS:
        assert server.http.get(f"{start}/api/sessions/{session['id']}/scenario").json()["topology"]
        with Viewer(f"ws://127.0.0.1:{server.port}{start}{session['ws']}") as viewer:
            viewer.until("welcome")
    for start in (PATH * 2, f"{PATH}x", f"{PATH}/", "/teaching"):
        assert server.http.get(f"{start}/api/sessions/{session['id']}").status_code == 404


def test_request_guards_apply_with_a_present_absent_or_escaped_root_path(own_server, dist):
    http = own_server(dist=dist, root_path=PATH, max_body=1_000, sweep_key="k" * 32).http
    for start in SPELLINGS:
        assert http.get(f"{start}/api/work").status_code == 403
        assert http.delete(f"{start}/api/work/x").status_code == 403
        assert http.post(f"{start}/api/sweeps", json={}).status_code == 403
        assert http.get(f"{start}/", headers={"Host": "other.test"}).status_code == 421
        assert http.post(f"{start}/api/links", headers={"Origin": "http://other.test"}).status_code == 403
        assert http.post(f"{start}/api/links", content=b" " * 1_001).status_code == 413
        assert http.get(f"{start}/api/health").headers["cache-control"] == "no-store"
        assert http.get(f"{start}/sweep?embed").headers["x-frame-options"] == "DENY"
        assert "x-frame-options" not in http.get(f"{start}/?embed").headers


def test_urls_with_and_without_the_root_path_share_one_rate_limit(own_server):
    http = own_server(root_path=PATH, create_burst=3, create_rate=0.001).http
    answers = [http.post(f"{start}/api/links", json={}).status_code for start in SPELLINGS * 2]
    assert answers == [422] * 3 + [429] * 3


@pytest.mark.slow
def test_serve_prints_the_url_with_its_root_path_and_ringcast_list_reaches_it(tmp_path, monkeypatch):
    monkeypatch.setenv("RINGCAST_DATA", str(tmp_path))
    monkeypatch.setenv("RINGCAST_PROCESSES", "0")
    monkeypatch.setenv("RINGCAST_ROOT_PATH", "/overruled")
    command = [*RINGCAST, "serve", "--port", "0", "--root-path", f"{PATH}/"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as server:
        try:
            address = server.stdout.readline().split()[-1]
            assert re.fullmatch(rf"http://127\.0\.0\.1:\d+{PATH}/", address)
            made = httpx2.post(f"{address}api/sessions", json={"scenario": scenario()}, timeout=60).json()
            assert made["id"] in ringcast("list").stdout
        finally:
            server.terminate()


@pytest.mark.parametrize(
    ("given", "kept"), [("/", ""), ("/a/", "/a"), ("/~ada/docs", "/~ada/docs"), ("/apis/v2.1", "/apis/v2.1")]
)
def test_a_root_path_is_read_from_the_environment(given, kept):
    assert Settings.from_env({"RINGCAST_ROOT_PATH": given}).root_path == kept


@pytest.mark.parametrize(
    "given", ["a", "//", "//host", "/a//b", "/a/..", "/a b", '/a"', "/a;b", "/%61", "/ä", "/a\n", "/a" * 101]
)
def test_a_malformed_root_path_is_refused(given):
    with pytest.raises(ScenarioError, match=r"(?s)RINGCAST_ROOT_PATH.*looks like /ringcast"):
        Settings.from_env({"RINGCAST_ROOT_PATH": given})


def test_a_root_path_that_collides_with_a_route_of_the_server_is_refused():
    paths = [route.path for router in ROUTERS for route in router.api.routes]
    paths += [f"/{file.name}" for file in (ROOT / "frontend" / "public").iterdir()]
    assert {path.split("/")[1] for path in paths} - {"", "{path:path}"} | {"assets"} == set(OWN_NAMES)
    refused = ringcast("serve", "--root-path", "/docs/ringcast")
    assert refused.returncode == 2
    assert "the server uses /docs itself" in refused.stderr
