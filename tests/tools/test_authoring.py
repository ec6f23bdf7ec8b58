"""Tests that the guides for authors of protocols show every promised member of a class, and every call of a rule."""

import re

import pytest

from docs_site.pages import read
from tools.console import ROOT

PROMISED = (ROOT / "tests" / "released" / "documented-names.txt").read_text("utf-8")


@pytest.mark.parametrize(
    ("page", "owner"),
    [
        ("your-own-protocol.md", r"ringcast\.Protocol"),
        ("declared-protocols.md", r"ringcast\.declare\.(?:Routed)?Net"),
    ],
    ids=["class", "declared"],
)
def test_the_guide_shows_every_promised_member(page: str, owner: str) -> None:
    names = set(re.findall(rf"^{owner}\.(\w+)$", PROMISED, re.MULTILINE))
    text = read(page)
    assert names
    assert names <= set(re.findall(r"`(?:self\.|net\.)?(\w+)", text))
    assert "|  |" not in text, "a member has no docstring"
