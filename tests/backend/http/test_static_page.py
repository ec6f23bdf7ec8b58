"""Tests how the standalone HTML file becomes a folder for a static host, and how a server offers both."""

import base64
import errno
import gzip
import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from backend.http import static_page
from backend.http.static_page import DOCUMENT, publish
from backend.live.timeline.snapshot_cache import Prepared
from engine import ENGINE_VERSION
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.backend.support import Serving, scenario


def embedded(content: bytes) -> str:
    """Return the content as a base64 `data:` URL."""
    return f"data:application/gzip;base64,{base64.b64encode(content).decode()}"


PARTS = {"pyodide.asm.wasm": b"wasm" * 99, "python_stdlib.zip": b"library", "server.zst": b"server"}
CONTENT = {
    "address": "",
    "run": "",
    "docs": "",
    "worker": embedded(b"onmessage"),
    "files": {name: {"url": embedded(gzip.compress(part)), "bytes": 1} for name, part in PARTS.items()},
    "answers": {},
    "licences": "Do what you like.",
}


@pytest.fixture
def page(tmp_path: Path) -> Path:
    """The path of a minimal standalone HTML file whose JSON document is `CONTENT`."""
    file = tmp_path / "ringcast.html"
    document = json.dumps(CONTENT, separators=(",", ":"))
    file.write_text(
        f'<html><script type="application/json" id="ringcast-server">{document}</script><script>ä</script></html>'
    )
    return file


def document(page: str) -> dict[str, Any]:
    """Return the JSON document that is embedded in this HTML."""
    found = DOCUMENT.search(page)
    assert found is not None
    content: dict[str, Any] = json.loads(found[0])
    return content


def test_the_folder_for_a_static_host_has_the_embedded_assets_as_separate_files(
    page: Path, tmp_path: Path
) -> None:
    out = tmp_path / "site"
    publish(page, out, "https://mesh.example/</script>")
    made = (out / "index.html").read_text()
    assert made.endswith("</script><script>ä</script></html>")
    content = document(made)
    assert content["address"] == "https://mesh.example/</script>"
    for name, part in PARTS.items():
        url, version = content["files"][name]["url"].split("?")
        stored = (out / url).read_bytes()
        assert content["files"][name]["bytes"] == len(stored)
        assert (stored if name.endswith("wasm") else gzip.decompress(stored)) == part
        assert re.fullmatch("[0-9a-f]{8}", version)
    assert (out / content["worker"].split("?")[0]).read_bytes() == b"onmessage"
    assert (out / "python" / "LICENSES.txt").read_text("utf-8") == "\ufeffDo what you like."
    assert document((out / "ringcast.html").read_text()) == CONTENT | {"address": content["address"]}


def test_a_document_in_pieces_gives_the_same_folder_and_stays_in_pieces(page: Path, tmp_path: Path) -> None:
    publish(page, tmp_path / "whole", "https://mesh.example/")
    joint = '</script><script type="text/plain" data-continued>'
    page.write_text(page.read_text().replace("base64,", f"base{joint}64,"))
    publish(page, tmp_path / "pieces", "https://mesh.example/")
    assert (tmp_path / "pieces" / "index.html").read_text() == (tmp_path / "whole" / "index.html").read_text()
    assert (tmp_path / "pieces" / "ringcast.html").read_text().count(joint) == 4


def test_the_page_command_writes_the_folder_or_says_how_to_build_the_web_ui(
    page: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("RINGCAST_PAGE_FILE", str(page))
    assert main(["page", "--out", str(tmp_path / "site")]) == 0
    assert (tmp_path / "site" / "index.html").is_file()
    monkeypatch.setenv("RINGCAST_PAGE_FILE", str(tmp_path / "nothing.html"))
    assert main(["page", "--out", str(tmp_path / "site")]) == 2
    assert "make page" in capsys.readouterr().err


def test_a_server_offers_the_standalone_html_file_with_an_embedded_run(
    own_server: Callable[..., Serving], page: Path
) -> None:
    server = own_server(page_file=page)
    assert server.http.get("/api/health").json()["page_file"] is True
    plain = server.http.get("/ringcast.html")
    assert plain.headers["content-disposition"] == 'attachment; filename="ringcast.html"'
    assert plain.content == page.read_bytes()
    assert document(server.http.get("/ringcast.html?run=s1.abc").text)["run"] == "s1.abc"
    long = "s1." + "a" * 120_000
    assert document(server.http.post("/ringcast.html", json={"fragment": long}).text)["run"] == long
    page.unlink()
    assert server.http.get("/api/health").json()["page_file"] is False
    assert server.http.get("/ringcast.html").status_code == 404


@pytest.mark.slow
def test_a_server_serves_the_web_ui_that_simulates_in_the_visitors_browser(
    own_server: Callable[..., Serving], page: Path
) -> None:
    server = own_server(page_file=page)
    index = server.http.get("/page/")
    assert index.headers["cache-control"] == "no-cache"
    assert "'wasm-unsafe-eval'" in index.headers["content-security-policy"]
    worker = server.http.get(f"/page/{document(index.text)['worker']}")
    assert worker.content == b"onmessage"
    assert "immutable" in worker.headers["cache-control"]
    assert server.http.get("/page/%2e%2e/ringcast.sqlite3").status_code == 404
    assert own_server(page_file=page.parent / "nothing.html").http.get("/page/").status_code == 404


@pytest.mark.slow
def test_a_full_disk_gives_503_and_leaves_no_half_of_a_page(
    own_server: Callable[..., Serving], page: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    server, write = own_server(page_file=page), Path.write_bytes

    def write_half(path: Path, content: bytes) -> None:
        is_page = b'"worker":"python/' in content
        write(path, content[: len(content) // 2] if is_page else content)
        if is_page:
            raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(Path, "write_bytes", write_half)
        refused = server.http.get("/page/")
    assert (refused.status_code, refused.json()["error"]["message"]) == (503, "the server's disk is full")
    left = {path.name for path in (server.settings.data / "page").iterdir()}
    assert left == {".ringcast-page", "python", "ringcast.html"}
    for name in ("", f"{ENGINE_VERSION}.html"):
        assert server.http.get(f"/page/{name}").text.endswith("</html>")


@pytest.fixture
def docs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A folder with minimal built documentation, which replaces the real documentation."""
    folder = tmp_path / "docs"
    folder.mkdir()
    (folder / "index.html").write_text("<script>start()</script>")
    monkeypatch.setattr(static_page, "DOCS", folder)
    return folder


@pytest.mark.parametrize(
    ("address", "in_file"), [("", ""), ("https://mesh.example/a", "https://mesh.example/a/docs/index.html")]
)
def test_the_folder_for_a_static_host_includes_the_documentation(
    page: Path, docs: Path, tmp_path: Path, address: str, in_file: str
) -> None:
    out = tmp_path / "site"
    publish(page, out, address, docs)
    assert (out / document((out / "index.html").read_text())["docs"]).is_file()
    assert document((out / "ringcast.html").read_text())["docs"] == in_file


def test_a_server_serves_the_documentation_if_it_is_built(server: Serving, page: Path, docs: Path) -> None:
    assert server.http.get("/api/health").json()["docs"] is True
    index = server.http.get("/docs", follow_redirects=True)
    assert index.text == (docs / "index.html").read_text()
    assert "'sha256-" in index.headers["content-security-policy"]
    assert server.http.get(f"/docs/%2e%2e/{page.name}").status_code == 404
    (docs / "index.html").unlink()
    assert server.http.get("/api/health").json()["docs"] is False
    assert "make docs" in server.http.get("/docs/").text


def test_a_prepared_example_loads_from_a_file_without_being_simulated_again(tmp_path: Path) -> None:
    made, read = Prepared(tmp_path / "made", 0), Prepared(tmp_path / "read", 0)
    run, curves = made.example("ours", 5.0, lambda: Run(load_scenario(scenario()), trace="none"))
    made.save(tmp_path / "prepared.bin")
    read.load(tmp_path / "prepared.bin")
    again, same_curves = read.example("ours", 5.0, lambda: pytest.fail("it is played again"))
    assert (again.digest, again.now, same_curves) == (run.digest, 5.0, curves)


def test_publishing_a_new_version_of_the_web_ui_keeps_the_files_of_an_earlier_version(
    own_server: Callable[..., Serving], page: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    old = tmp_path / "old.html"
    worker = "data:;base64," + base64.b64encode(b"old").decode()
    old.write_text(page.read_text().replace("ä", "old()").replace(str(CONTENT["worker"]), worker))
    with monkeypatch.context() as then:
        then.setattr("backend.http.static_page.ENGINE_VERSION", "0.9.0")
        publish(old, tmp_path / "data" / "page")
    http = own_server(page_file=page).http
    latest, pinned = http.get("/page/"), http.get("/page/0.9.0.html")
    assert http.get(f"/page/{document(pinned.text)['worker']}").content == b"old"
    assert http.get(f"/page/{document(latest.text)['worker']}").content == b"onmessage"
    assert pinned.headers["content-security-policy"] != latest.headers["content-security-policy"]


def test_the_web_ui_may_be_shown_in_an_iframe_only_in_embed_mode(
    own_server: Callable[..., Serving], page: Path
) -> None:
    http = own_server(page_file=page).http
    for path, allowed in {
        "/?embed=": True,
        "/page/?embed=overlay": True,
        "/": False,
        "/sweep?embed=": False,
    }.items():
        headers = http.get(path).headers
        assert ("frame-ancestors 'none'" not in headers["content-security-policy"]) == allowed, path
        assert ("x-frame-options" not in headers) == allowed, path
