"""Tests that every bundled package has a licence notice.

The expected packages come from imports, lock files and source maps, which the generators do not read.
"""

import json
import re
from importlib.resources import files

import pytest

from backend.http.static_page import publish
from tools import parts
from tools.console import ROOT

TERMS = re.compile(r"permission|redistribution|hereby grants|licensed|public domain", re.IGNORECASE)
DEPENDENCIES_FOR_NODE = {"svelte", "pyodide"}


def with_terms(notices: str) -> set[str]:
    """Return the packages whose heading is followed by the terms of a licence."""
    sections = re.split(r"^## ", notices, flags=re.MULTILINE)[1:]
    return {text.split()[0].lower().replace("_", "-") for text in sections if TERMS.search(text)}


def npm_packages(*, without: str) -> set[str]:
    """Return the packages that the web UI imports, and their dependencies."""
    locked = json.loads((ROOT / "package-lock.json").read_text("utf-8"))["packages"]
    paths = [path for path in (ROOT / "frontend/src").rglob("*") if path.suffix in (".ts", ".svelte", ".css")]
    source = "".join(path.read_text("utf-8") for path in paths)
    imported = re.findall(r"(?:from |import[ (])'((?:@[\w.-]+/)?[\w.-]+)", source)
    found, new = set(), set(imported) & set(locked[""]["dependencies"]) - {without}
    while new:
        found |= new
        entries = [locked[f"node_modules/{name}"] for name in new - DEPENDENCIES_FOR_NODE]
        new = {name for entry in entries for name in entry.get("dependencies", ())} - found
    assert {"svelte", "@lezer/python"} <= found
    return found


def assert_credits(notices: str) -> None:
    networks = [f"\n{path.stem}: " for path in (ROOT / "engine/networks/data").glob("*.json")]
    sources = ["Moritz Warning", "mercator", "Amozarrain", "Meshtasticator", "ns-3", "Contiki"]
    assert [name for name in networks + sources if name not in notices] == []


@pytest.mark.slow
def test_the_web_ui_and_the_standalone_file_have_a_notice_for_each_package(tmp_path):
    npm = npm_packages(without="pyodide")
    assert npm - with_terms((ROOT / parts.PAGE / "licences.txt").read_text("utf-8")) == set()
    # Only sweeps use Plot, and they need a server. This is the class name that Plot gives its charts.
    assert b"plot-d6a7b5" not in (ROOT / parts.PAGE_FILE).read_bytes()
    npm = npm_packages(without="@observablehq/plot")
    publish(ROOT / parts.PAGE_FILE, tmp_path)
    notices = (tmp_path / "python" / "LICENSES.txt").read_text("utf-8")
    wheels = re.findall(r"^([\w-]+)==", (ROOT / parts.PAGE_LOCK).read_text("utf-8"), re.MULTILINE)
    assert "numpy" in wheels
    assert (
        "Unicode, Inc." in notices.partition("## The standard text of Unicode-DFS-2016")[2]
    )  # of a Rust crate
    assert {*npm, *wheels, "python", "emscripten", "ringcast"} - with_terms(notices) == set()
    assert_credits(notices)


@pytest.mark.slow
def test_the_manual_has_a_notice_for_each_package():
    site = ROOT / parts.DOCS
    bundled = {"mkdocs-material", "iframe-worker"}
    for path in site.glob("assets/**/*.min.*"):
        source_map = files("material") / "templates" / f"{path.relative_to(site)}.map"
        sources = "\n".join(json.loads(source_map.read_text("utf-8"))["sources"])
        bundled.update(re.findall(r"node_modules/((?:@[\w.-]+/)?[\w.-]+)", sources))
    assert "lunr" in bundled
    notices = (site / "licences.txt").read_text("utf-8")
    assert "This work is being provided by the copyright holders" in notices  # focus-visible's W3C licence
    assert bundled - with_terms(notices) == set()
    assert_credits(notices)
