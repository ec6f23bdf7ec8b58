"""Runs what docs/hosting.md describes: its nginx configuration, its unit's command, its backup and its restore."""

import asyncio
import json
import re
import shutil
import subprocess
from contextlib import asynccontextmanager
from urllib.parse import quote, urljoin

import pytest

from engine import ENGINE_VERSION
from ringcast.research.bench.browser import Browser
from tests.backend.support import scenario, wait_for
from tests.long.hosting import Hosting, program
from tools.console import ROOT

VIEWERS = 50


@pytest.fixture(scope="module")
def hosting(tmp_path_factory):
    here = Hosting(tmp_path_factory.mktemp("hosting"))
    with here.server(RINGCAST_MAX_VIEWERS=str(VIEWERS)), here.nginx():
        yield here


@pytest.fixture
def browser(hosting):
    with hosting.client() as client:
        yield client


def new_run(browser):
    """A session, and a short link to it."""
    session = (
        browser.post("api/sessions", json={"scenario": scenario(), "play": False}).raise_for_status().json()
    )
    fragment = browser.get(f"api/sessions/{session['id']}/link").json()["fragment"]
    return session, browser.post("api/links", json={"fragment": fragment}).json()["path"].lstrip("/")


@asynccontextmanager
async def viewer(hosting, session, token=None):
    """A socket through nginx; yields its first message."""
    async with Browser(hosting.url, hosting.tls).socket(session["id"], token) as socket:
        yield json.loads(await socket.recv())


def test_web_ui_files_cookies_sockets_and_previews_work_behind_the_proxy(hosting, browser):
    page = browser.get(f"{hosting.origin}/ringcast", follow_redirects=True)
    assert str(page.url) == hosting.url
    assert "; Secure" in page.headers["set-cookie"]
    files = re.findall(r'(?:src|href)="([^":]+\.(?:js|css|svg))"', page.text)
    assert {browser.get(urljoin(hosting.url, file)).status_code for file in files} == {200}
    session, link = new_run(browser)

    async def role():
        async with viewer(hosting, session, session["token"]) as welcome:
            return welcome["role"]

    assert asyncio.run(role()) == "owner"
    assert f'"{hosting.url}{link}/preview.png"' in browser.get(link).text


@pytest.mark.parametrize("origin", ["https://other.example", "https://localhost:1", "https://localhost"])
def test_requests_from_other_origins_are_refused(browser, origin):
    forged = {"Origin": origin, "X-Forwarded-Host": origin.removeprefix("https://"), "X-Forwarded-Port": "1"}
    assert browser.post("api/sessions", json={"scenario": scenario()}, headers=forged).status_code == 403


def test_the_origin_check_works_when_the_public_port_differs_from_the_port_of_nginx(hosting, browser):
    """As behind the port mapping of a container: the browser's Host has the public port."""
    for host in ("localhost", "localhost:8443"):
        own = {"Host": host, "Origin": f"https://{host}"}
        assert browser.post("api/unlink", json={}, headers=own).status_code == 422
        other = own | {"Origin": "https://localhost:9999"}
        assert browser.post("api/unlink", json={}, headers=other).status_code == 403


def test_the_web_ui_arrives_compressed(hosting, browser):
    script = re.search(r'src="([^":]+\.js)"', browser.get("").text)[1]
    for path in (urljoin(hosting.url, script), f"page/python/{ENGINE_VERSION}/pyodide.asm.wasm"):
        response = browser.get(path).raise_for_status()
        assert response.num_bytes_downloaded < len(response.content) / 2


def test_operator_routes_are_refused_despite_a_forged_local_address(browser):
    assert browser.get("api/work", headers={"X-Forwarded-For": "127.0.0.1"}).status_code == 403


def test_the_longest_urls_of_the_web_ui_pass_through_the_proxy(browser):
    letter = quote("\N{SATELLITE ANTENNA}")
    upload = f"api/networks?filename={letter * 255}&format=edge-list&columns={quote('-,' * 1_000)}"
    origin = f"api/sessions/0/nodes/-/origin?node_id={letter * 64}&channel={letter * 64}&entry=1&t=1"
    for answer in (browser.post(upload, content=b"a b"), browser.get(origin)):
        assert answer.headers["content-type"] == "application/json"  # nginx refuses in HTML
    fragment = "s1." + "a" * 3_000_000
    assert (ROOT / "build" / "ringcast.html").is_file(), "make page"
    assert json.dumps(fragment) in browser.post("ringcast.html", json={"fragment": fragment}).text


def test_a_client_at_its_connection_limit_does_not_block_other_addresses(hosting, browser):
    sessions = []
    for _ in range(16):  # an address may have 4 * 50 + 600 sockets
        with hosting.client() as own:
            own.get("")
            sessions.append(new_run(own)[0])

    async def watch(session, arrived, done):
        async with viewer(hosting, session):
            arrived.release()
            await done.wait()

    async def take_all():
        arrived, done = asyncio.Semaphore(0), asyncio.Event()
        async with asyncio.TaskGroup() as group:
            for session in sessions:
                for _ in range(VIEWERS):
                    group.create_task(watch(session, arrived, done))
                for _ in range(VIEWERS):
                    await arrived.acquire()
            assert browser.get("api/health", headers={"X-Forwarded-For": "192.0.2.1"}).status_code == 429
            with hosting.client("127.0.0.2") as other:
                assert other.get("api/health").status_code == 200
            listed = hosting.shell("Limits and the key for sweeps", 1)
            assert listed.count(f"{VIEWERS} watching") == len(sessions)
            done.set()

    asyncio.run(take_all())


def test_a_classroom_of_viewers_behind_one_ip_address_is_neither_dropped_nor_refused(tmp_path):
    hosting = Hosting(tmp_path)
    with hosting.server(), hosting.nginx():
        printed = hosting.bench("--seconds", "5")
    assert re.search(r"300 viewers of 4 runs: dropped +\| 0 ", printed), printed
    assert re.search(r"100 visitors: refused +\| 0 ", printed), printed


def test_a_backup_of_a_running_server_brings_back_runs_links_and_sweeps(tmp_path):
    program("sqlite3", "sqlite3")
    hosting = Hosting(tmp_path)
    hosting.shell("Limits and the key for sweeps")
    key = {"Ringcast-Sweep-Key": (tmp_path / "ringcast.env").read_text().strip().partition("=")[2]}
    sweep = {"version": 1, "base": scenario(duration_s=5), "repetitions": 3, "metrics": ["all_transmissions"]}
    with hosting.nginx(), hosting.client() as browser:
        with hosting.server():
            session, link = new_run(browser)
            hosting.shell("Backup")  # before there is any sweep
            assert browser.post("api/sweeps", json=sweep).status_code == 403
            job = f"api/sweeps/{browser.post('api/sweeps', json=sweep, headers=key).raise_for_status().json()['id']}"
            wait_for(lambda: browser.get(job).json()["state"] == "done", "the sweep", 300)
            paths = [f"api/sessions/{session['id']}/scenario", f"{link}/preview.png", f"{job}/rows.csv"]
            browser.get("page/").raise_for_status()
            (hosting.data / "page" / "1.0.0.html").write_text("what an earlier version has published")
            paths.append("page/1.0.0.html")
            before = [browser.get(path).raise_for_status().content for path in paths]
            hosting.shell("Backup")
        shutil.rmtree(hosting.data)
        hosting.shell("Restore")
        with hosting.server():
            assert [browser.get(path).content for path in paths] == before


def test_the_systemd_unit_in_the_hosting_guide_passes_systemd_analyze_verify(tmp_path):
    unit = tmp_path / "ringcast.service"
    unit.write_text(Hosting(tmp_path).block("The service", 1))
    checked = subprocess.run(
        [program("systemd-analyze", "systemd"), "verify", unit], check=False, capture_output=True, text=True
    )
    assert (checked.returncode, checked.stderr) == (0, "")
    assert (
        "\nOOMPolicy=continue\n" in unit.read_text()
    )  # the default stops the unit when any of its processes is killed
