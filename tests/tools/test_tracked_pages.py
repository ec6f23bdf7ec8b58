"""Tests that the manual can be read in a clone: its generated text is current, and its links have tracked targets."""

import json
import os
import posixpath
import re
import subprocess
import sys
from collections import Counter
from itertools import pairwise
from urllib.parse import unquote, urlsplit

import pytest
from markdown_it import MarkdownIt

from docs_site import pages, tracked
from docs_site.markup import SITE, plain
from engine.registry import BUILT_IN
from tests.engine.support import slow_unless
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


@pytest.mark.slow
def test_every_anchor_that_the_manual_links_to_exists_on_a_git_host():
    """The site's build checks MkDocs' anchors, which differ: for example, a Git host keeps repeated hyphens."""
    texts = {path: path.read_text("utf-8") for path in (ROOT / "README.md", *pages.DOCS.rglob("*.md"))}
    anchors = {path: anchors_on_a_git_host(text) for path, text in texts.items()}
    assert {"report-layer", "the-run-report"} <= anchors[pages.DOCS / "reference.md"]
    missing = [
        f"{path.relative_to(ROOT)}: {url.geturl()}"
        for path, text in texts.items()
        for url in map(urlsplit, LINK.findall(CODE.sub("", text)))
        if url.fragment and not url.scheme
        if url.fragment not in anchors.get((path.parent / (url.path or path.name)).resolve(), {url.fragment})
    ]
    assert missing == []


def anchors_on_a_git_host(text):
    """Return the explicit anchors of a page, and those that GitHub derives from its headings."""
    anchors, earlier = set(re.findall(r'<a id="([^"]+)"', text)), Counter()
    for token, inline in pairwise(MarkdownIt().parse(text)):
        if token.type == "heading_open":
            title = "".join(x.content for x in inline.children if x.type in ("text", "code_inline"))
            anchor = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            anchors.add(f"{anchor}-{earlier[anchor]}" if earlier[anchor] else anchor)
            earlier[anchor] += 1
    return anchors


SLOW_PAGES = ("command-line.md", "comparison.md", "lessons.md", "python.md", "sweep-documents.md")


@pytest.mark.parametrize(
    "name", [slow_unless(x.name not in SLOW_PAGES, x.relative_to(ROOT).as_posix()) for x in tracked.files()]
)
def test_the_generated_text_is_current(name):
    path = ROOT / name
    is_current = path.exists() and path.read_text("utf-8") == tracked.current(path)
    assert is_current, f"{name} is out of date. Run `{tracked.COMMAND} {name}`."


@pytest.mark.slow
def test_the_generated_text_does_not_depend_on_the_terminal_or_the_machine(tmp_path):
    other = {"COLUMNS": "40", "FORCE_COLOR": "1", "PYTHON_CPU_COUNT": "13", "PYTHONHASHSEED": "7"}
    script = "from docs_site.tracked import *; print(json.dumps([current(path) for path in files()]))"
    env = os.environ | other | {"HOME": str(tmp_path), "TZ": "Asia/Tokyo"}
    texts = json.loads(subprocess.check_output([sys.executable, "-c", script], cwd=ROOT, env=env))
    assert [x for x, text in zip(tracked.files(), texts, strict=True) if x.read_text("utf-8") != text] == []


def test_every_generated_part_is_on_a_page():
    """Other tests check a part's text without its page."""
    manual = "".join(path.read_text("utf-8") for path in pages.DOCS.rglob("*.md"))
    assert set(re.findall(r"^<!-- generated: (\S+)", manual, re.MULTILINE)) == set(pages.PARTS)
    assert set(pages.ON_THE_SITE) <= set(pages.PARTS)


def test_each_protocols_page_has_its_title():
    titles = {name: pages.read(f"systems/{name}.md").partition("\n")[0] for name in BUILT_IN}
    assert titles == {name: f"# {spec.title}" for name, spec in BUILT_IN.items()}


STALE = "`one\n\n<!-- generated: link tour.md Tour -->\nstale\n<!-- /generated -->\n\ntwo`\n"


@pytest.fixture
def link_part(monkeypatch):
    monkeypatch.setitem(pages.PARTS, "link", lambda page, text: f"[{text}]({SITE}{page})")


@pytest.mark.usefixtures("link_part")
def test_the_command_rewrites_only_the_parts_of_the_given_page_with_relative_links(tmp_path, monkeypatch):
    monkeypatch.setattr(pages, "DOCS", tmp_path)
    (tmp_path / "adr").mkdir()
    given, other = tmp_path / "adr" / "a.md", tmp_path / "b.md"
    for path in (given, other):
        path.write_text(STALE, "utf-8")
    tracked.main([str(given)])
    assert given.read_text("utf-8") == STALE.replace("stale", "\n[Tour](../tour.md)\n")
    assert other.read_text("utf-8") == STALE


def test_the_command_refuses_a_file_that_is_no_page(capsys):
    with pytest.raises(SystemExit, match="2"):
        tracked.main(["docs/gone.md"])
    assert "not a page of the manual: docs/gone.md" in capsys.readouterr().err


@pytest.mark.usefixtures("link_part")
def test_the_site_shows_the_tracked_text_unless_the_part_has_a_form_for_the_site(monkeypatch):
    assert pages.for_the_site(STALE, "a.md") == "`one\n\nstale\n\ntwo`\n"
    monkeypatch.setitem(pages.ON_THE_SITE, "link", lambda page, text: f"{text} is live")
    assert pages.for_the_site(STALE, "a.md") == "`one\n\nTour is live\n\ntwo`\n"


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("<!-- generated: licenses -->\n<!-- /generated -->", "there is no part 'licenses'"),
        ("<!-- genrated: licences -->", "marks no part"),
        ("<!--Generated licences-->", "marks no part"),
        ("<!-- generated: licences --> \n<!-- /generated -->", "marks no part"),
        ("    <!-- generated: licences -->\n<!-- /generated -->", "marks no part"),
        ("`a` <!-- generated: licences --> `b`", "marks no part"),
        ("```\na\n```\n <!-- generated: licences -->\n```\nb\n```", "marks no part"),
        ("<!-- /generated -->", "marks no part"),
        # Without its end, the first part would take the written text with it.
        (
            "<!-- generated: role -->\nText\n<!-- generated: licences -->\n<!-- /generated -->",
            "role --> marks no",
        ),
    ],
)
@pytest.mark.parametrize("convert", [pages.refreshed, pages.for_the_site])
def test_a_wrong_marker_is_an_error(convert, text, problem):
    with pytest.raises(pages.ManualError, match=f"^a.md: .*{problem}"):
        convert(f"# Title\n\n{text}\n", "a.md")


@pytest.mark.parametrize(
    "text",
    ["Write `<!-- generated: NAME -->`.", "````md\n```\n<!-- generated: NAME -->\n````", "<!-- a remark -->"],
)
def test_a_quoted_marker_and_an_ordinary_comment_are_text(text):
    assert pages.refreshed(text, "a.md") == text


@pytest.mark.parametrize("paper", ["psvr", "ringps", "hash", "spine", "mft"])
@pytest.mark.parametrize("folder", ["systems", "figures"])
def test_a_papers_pages_show_each_plot_and_each_verdict_on_its_claims(folder, paper):
    page = (pages.DOCS / folder / f"{paper}.md").read_text("utf-8")
    files = list((pages.DOCS / "figures").glob(f"{paper}-*.verdict.json"))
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
