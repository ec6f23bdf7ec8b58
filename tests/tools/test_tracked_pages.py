"""Tests that the manual can be read in a clone: its generated pages are current, and its links have tracked targets."""

import json
import posixpath
import re
import subprocess
from urllib.parse import unquote, urlsplit

import pytest

from docs_site import tracked
from docs_site.markup import WRITTEN_BY, plain
from tools.console import ROOT

CODE = re.compile(r"^ *(`{3,}).*?^ *\1|`[^`\n]*`", re.MULTILINE | re.DOTALL)
LINK = re.compile(r"""(?:\]\(<?|^\[[^\]\n]+\]: +|\b(?:href|src)=["'])([^\s"'>)]+)""", re.MULTILINE)


def broken_links(page, text, files):
    """Return the relative links of a page whose target is neither one of the files nor a folder of them."""
    broken = []
    for link in LINK.findall(CODE.sub("", text)):
        url = urlsplit(link)
        if url.path and not url.scheme and not url.netloc:
            target = posixpath.normpath(posixpath.join(posixpath.dirname(page), unquote(url.path)))
            if target not in files and not any(file.startswith(f"{target}/") for file in files):
                broken.append(f"{page}: {link}")
    return broken


def test_every_relative_link_in_a_tracked_markdown_file_has_a_tracked_target():
    if not (ROOT / ".git").exists():
        pytest.skip("only a clone knows which files are tracked")
    files = set(subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, encoding="utf-8").split("\0"))
    pages = sorted(file for file in files if file.endswith(".md") and (ROOT / file).exists())
    assert {"README.md", "docs/systems/psvr.md"} <= set(pages)
    assert [x for page in pages for x in broken_links(page, (ROOT / page).read_text("utf-8"), files)] == []


@pytest.mark.parametrize(
    "form", ["[a]({})", '[a]({} "title")', "[![a]({})](b.md)", "[a]: {}", '<a href="{}">', "<img src='{}'>"]
)
def test_each_form_of_a_link_is_checked(form):
    files = {"docs/b.md", "src/c.py"}
    for good in ("b.md#top", "../src/c.py", "../src", "#top", "https://mesh.example/gone.md"):
        assert broken_links("docs/a.md", form.format(good), files) == []
    for bad in ("gone.md#top", "../b.md", "/docs/b.md"):
        assert broken_links("docs/a.md", form.format(bad), files) == [f"docs/a.md: {bad}"]
        assert broken_links("docs/a.md", f"`{form.format(bad)}`\n```\n{form.format(bad)}\n```", files) == []


def test_the_tracked_generated_files_are_current():
    texts = tracked.generate()
    stale = [path for path, text in texts.items() if not path.exists() or path.read_text("utf-8") != text]
    assert stale == [], "Run `python -m docs_site.tracked`."
    marked = {path for path in tracked.DOCS.rglob("*.md") if WRITTEN_BY in path.read_text("utf-8")}
    assert marked <= texts.keys(), "Delete the pages that are no longer generated."


@pytest.mark.parametrize("paper", ["psvr", "ringps", "hash", "spine", "mft"])
@pytest.mark.parametrize("folder", ["systems", "figures"])
def test_a_papers_pages_show_each_plot_and_each_verdict_on_its_claims(folder, paper):
    page = (tracked.DOCS / folder / f"{paper}.md").read_text("utf-8")
    files = list((tracked.DOCS / "figures").glob(f"{paper}-*.verdict.json"))
    assert files
    for file in files:
        entries = [x for x in json.loads(file.read_text("utf-8")) if x["whose"] == "paper"]
        has_plot = re.search(rf"!\[[^]]+\]\((\.\./figures/)?{file.name.split('.')[0]}\.svg\)", page)
        # A protocol's page leaves out the figures that test only our own claims.
        assert bool(has_plot) == (folder == "figures" or bool(entries))
        for entry in entries:
            claim = ("**{}**" if folder == "figures" else "[{}](../figures/").format(plain(entry["claim"]))
            assert f">{entry['verdict'].replace('-', ' ')}</code> {claim}" in page
            if cause := entry.get("cause"):
                assert (plain(cause) in page) == (folder == "figures")
