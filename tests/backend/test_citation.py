"""Tests that CITATION.cff agrees with the package and the web UI."""

import re
import tomllib
from typing import Any

from backend.settings import ROOT
from engine import ENGINE_VERSION

CITATION = (ROOT / "CITATION.cff").read_text("utf-8")


def field(name: str) -> str:
    """Return the value of a one-line field of CITATION.cff."""
    found = re.search(rf"^(?:  - )?{name}: (.+)$", CITATION, re.MULTILINE)
    assert found is not None, name
    return found[1]


def test_the_citation_file_has_the_version_and_the_licence_of_the_package() -> None:
    project: dict[str, Any] = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    assert field("version") == ENGINE_VERSION
    assert field("license") == project["license"]
    assert project["description"] in CITATION


def test_the_web_ui_cites_the_authors_of_the_citation_file() -> None:
    page = (ROOT / "frontend" / "src" / "share" / "cite.ts").read_text("utf-8")
    assert f"'{field('name')}'" in page
