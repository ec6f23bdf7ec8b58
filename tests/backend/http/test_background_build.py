"""A server whose documentation and one-file page are built while it runs, as `./run` does it."""

import os

from backend import static_page
from tests.backend import test_static_page

page = test_static_page.page


def test_the_documentation_says_that_it_is_not_ready_until_it_is(server, tmp_path, monkeypatch):
    monkeypatch.setattr(static_page, "DOCS", tmp_path)
    waiting = server.http.get("/docs/")
    assert (waiting.status_code, waiting.headers["content-type"]) == (503, "text/html; charset=utf-8")
    assert "not ready yet" in waiting.text
    assert 'http-equiv="refresh"' in waiting.text
    (tmp_path / "index.html").write_text("ready")
    assert server.http.get("/docs/").text == "ready"


def test_a_newer_file_replaces_the_published_one(own_server, page, tmp_path):
    http = own_server(page_file=page).http
    assert "built again" not in http.get("/page/").text
    os.utime(tmp_path / "data" / "page" / "index.html", (0, 0))
    page.write_text(page.read_text() + "<!-- built again -->")
    assert "built again" in http.get("/page/").text


def test_scripts_have_their_type_whatever_the_system_says(server, tmp_path, monkeypatch):
    monkeypatch.setattr(static_page, "DOCS", tmp_path)
    monkeypatch.setattr("starlette.responses.guess_type", lambda name: ("text/plain", None))
    for name in ("index.html", "site.js"):
        (tmp_path / name).touch()
    assert server.http.get("/docs/site.js").headers["content-type"].startswith("text/javascript")
