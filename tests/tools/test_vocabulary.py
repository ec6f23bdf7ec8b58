"""The manual uses the standard terms of the field. Code, released names and the button *Play* are exempt."""

import json
import re

import pytest

from tools.console import ROOT

STANDARD_TERMS = {
    r"play(s|ed|ing)?": "simulate, run",
    r"players?": "session process",
    r"upkeep": "control overhead",
    r"halls?": "audience",
    r"mend(s|ed|ing)?": "fix, repair",
    r"mistakes?": "error",
    r"the one file": "the standalone HTML file",
    r"standing (nodes?|routers?|brokers?)": "static nodes",
    r"walking (nodes?|routers?|clients?|subscribers?)": "mobile nodes",
}
NOT_PROSE = re.compile(r"(`+).*?\1|<!--.*?-->|\]\([^)]*\)|\*Play\b[^*\n]*\*", re.DOTALL)
PAGES = [
    "README.md",
    "tools/DESCRIPTION.md",
    "CONTRIBUTING.md",
    *sorted(p.relative_to(ROOT).as_posix() for p in ROOT.glob("docs/**/*") if p.suffix in (".md", ".ipynb")),
]


def house_words(markdown):
    prose = " ".join(NOT_PROSE.sub("…", markdown).split())
    return [
        f"{found[0]}: write {term}"
        for word, term in STANDARD_TERMS.items()
        for found in re.finditer(rf"\b{word}\b", prose, re.IGNORECASE)
    ]


@pytest.mark.slow
@pytest.mark.parametrize("page", PAGES)
def test_each_page_of_the_manual_uses_the_standard_terms(page):
    text = (ROOT / page).read_text("utf-8")
    if page.endswith(".ipynb"):
        cells = json.loads(text)["cells"]
        text = "\n".join("".join(cell["source"]) for cell in cells if cell["cell_type"] == "markdown")
    assert house_words(text) == []


@pytest.mark.slow
def test_nonstandard_terms_are_reported_in_prose_but_not_in_code():
    exempt = "Press *Play* to display `upkeep`, as [you shall](#ask-the-hall).\n```\nplay `it`\n```\n"
    assert house_words(exempt) == []
    assert house_words(f"{exempt}The one\nfile [plays](a.md).") == [
        "plays: write simulate, run",
        "The one file: write the standalone HTML file",
    ]
