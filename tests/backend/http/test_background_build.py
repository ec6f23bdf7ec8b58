"""Tests a server whose documentation and standalone HTML file are built while it runs, as `./run` does."""

import os

from backend.http import static_page
from tests.backend.http import test_static_page

page = test_static_page.page


def test_the_docs_route_shows_a_waiting_notice_until_the_docs_are_built(server, tmp_path, monkeypatch):
    monkeypatch.setattr(static_page, "DOCS", tmp_path)
    waiting = server.http.get("/docs/")
    assert (waiting.status_code, waiting.headers["content-type"]) == (503, "text/html; charset=utf-8")
    assert "not ready yet" in waiting.text
    assert 'http-equiv="refresh"' in waiting.text
    (tmp_path / "index.html").write_text("ready")
    assert server.http.get("/docs/").text == "ready"


def test_a_rebuilt_standalone_html_file_replaces_the_published_copy(own_server, page, tmp_path):
    http = own_server(page_file=page).http
    assert "built again" not in http.get("/page/").text
    os.utime(tmp_path / "data" / "page" / "index.html", (0, 0))
    page.write_text(page.read_text() + "<!-- built again -->")
    assert "built again" in http.get("/page/").text


def test_scripts_are_served_as_javascript_whatever_mime_type_the_system_guesses(
    server, tmp_path, monkeypatch
):
    monkeypatch.setattr(static_page, "DOCS", tmp_path)
    monkeypatch.setattr("starlette.responses.guess_type", lambda name: ("text/plain", None))
    for name in ("index.html", "site.js"):
        (tmp_path / name).touch()
    assert server.http.get("/docs/site.js").headers["content-type"].startswith("text/javascript")
