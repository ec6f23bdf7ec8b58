"""Tests that the documentation site builds strictly, matches what the code declares, and has no broken link."""

import csv
import json
import re
import tomllib
from contextlib import closing
from pathlib import Path

import pytest
from fastapi.testclient import TestClient

from backend import lessons
from backend.http.app import create_app, state_of
from backend.lessons.subjects import SUBJECTS, subject_of
from backend.settings import PREFIX, Settings
from docs_site import docstring, figures, links, pages, project, promises
from docs_site.__main__ import build
from docs_site.markup import plain
from engine.core.declare import Derived, fields
from engine.core.promises import Promise
from engine.registry import PROTOCOLS
from engine.run.run import Run
from engine.scenario import share_link
from ringcast import cli
from ringcast.research.figures import FIGURES
from tools import docs, parts
from tools.console import ROOT


@pytest.fixture(scope="module")
def site() -> Path:
    """The built site. A broken link or anchor fails the build."""
    docs.build()
    return docs.SITE


@pytest.mark.slow
@pytest.mark.parametrize("name", PROTOCOLS)
def test_each_protocol_has_a_page_with_its_declaration_and_a_demo_run(site: Path, name: str) -> None:
    spec, page = PROTOCOLS[name], (site / "systems" / f"{name}.html").read_text("utf-8")
    declared = {p.name for p in spec.all_params()} | {m.name for m in spec.messages if m.shape != "local"}
    declared |= {
        f.name for layer in spec.layers for f in fields(layer.state) if not isinstance(f.kind, Derived)
    }
    assert declared <= set(re.findall(r"<td><code>([^<]+)</code>", page))
    fragment = re.findall(r'href="../../index.html#([^"]+)"', page)[0]
    assert share_link.decode(fragment).scenario.protocol.name == name
    if spec.services:
        assert 'id="weaknesses"' in page
        ((reached, subscribers),) = re.findall(r"Reaches (\d+) of (\d+)", page)
        # Simple Routing loses subscribers that walk, and managed flooding those beyond its hop limit.
        assert (reached == subscribers) == (name not in ("simple-routing", "managed-flooding"))


@pytest.mark.slow
def test_the_manual_links_each_guarantee_that_a_protocol_lacks_to_a_counterexample_run(site):
    table = re.search(r'<div class="promises">.*?</table>', (site / "checker.html").read_text("utf-8"), re.S)
    rows = re.findall(r'<tr>\s*<td><a href="systems/([\w-]+)\.html">(.*?)</tr>', table[0], re.S)
    assert [name for name, _ in rows] == [name for name, spec in PROTOCOLS.items() if spec.services]
    for name, row in rows:
        spec, cells = PROTOCOLS[name], re.findall(r"<td>(.*?)</td>", row)[1:]
        for promise, cell in zip(Promise, cells, strict=True):
            assert (cell == "yes") == (promise in spec.promised.made)
            if cell != "yes":
                scenario = share_link.decode(re.search(r'#(s1[^"]+)', cell)[1]).scenario
                run = Run(scenario)
                run.advance(scenario.duration_s)
                assert (scenario.protocol.name, len(run.network.ids) <= 5) == (name, True)
                assert any(p.missing() for p in run.publications)


def test_the_deadline_table_in_the_manual_marks_protocols_that_assume_one_unsubscription_at_a_time():
    header, _, *rows = (line.strip("| ").split(" | ") for line in promises.deadlines().splitlines())
    cells = {re.search(r"systems/(.+)\.md", row[0])[1]: row[header.index("single leaver")] for row in rows}
    assert (cells["psvr"], cells["psvr2"], cells["ringps"]) == ("yes", "yes", "–")


@pytest.mark.slow
def test_every_lesson_is_listed(site: Path) -> None:
    linked = re.findall(r'#lesson\.([\w-]+)"', (site / "lessons.html").read_text("utf-8"))
    by_subject = sorted(lessons.titles(), key=lambda title: list(SUBJECTS).index(subject_of(title.name)))
    assert linked == [title.name for title in (*by_subject, *lessons.exercise_titles())]


def test_every_figure_has_a_section():
    text = "\n".join(map(figures.of_paper, figures.PAPERS))
    assert set(re.findall(r"^## (.+)", text, re.MULTILINE)) == {*FIGURES, "Guarantees"}


def verdicts_of(pattern="*"):
    files = sorted((ROOT / "docs" / "figures").glob(f"{pattern}.verdict.json"))
    return {file.name.split(".")[0]: json.loads(file.read_text("utf-8")) for file in files}


def test_the_manual_names_the_parameters_that_a_protocols_promises_need_instead_of_their_defaults():
    text = (ROOT / "docs" / "checker.md").read_text("utf-8")
    needed = [
        (spec.title, f"`{p.name} = {spec.promised_with[p.name]}`")
        for spec in PROTOCOLS.values()
        for p in spec.all_params()
        if spec.promised_with.get(p.name, p.default) != p.default
    ]
    assert needed
    for title, value in needed:
        assert any(title in line and value in line for line in text.splitlines())


@pytest.mark.parametrize("name", FIGURES)
def test_a_published_claim_that_is_not_reproduced_or_undetermined_has_a_stated_cause(name):
    for verdict in verdicts_of(name)[name]:
        assert verdict["verdict"] in ("agrees", "differs", "undetermined", "not-tested", "finding")
        needs_cause = verdict["verdict"] in ("differs", "undetermined")
        assert bool(verdict.get("cause")) == needs_cause, verdict["claim"]


@pytest.mark.parametrize("name", FIGURES)
def test_all_files_of_a_figure_name_the_same_engine_version(name):
    folder = ROOT / "docs" / "figures"
    (engine,) = {verdict["engine"] for verdict in verdicts_of(name)[name]}
    assert {
        row["engine"] for row in csv.DictReader((folder / f"{name}.csv").read_text("utf-8").splitlines())
    } == {engine}
    assert f">engine {engine}<" in (folder / f"{name}.svg").read_text("utf-8")


def test_every_verdict_on_a_published_claim_cites_the_section_or_slides_that_make_the_claim():
    for name, verdicts in verdicts_of().items():
        for verdict in verdicts:
            if verdict["whose"] == "paper":
                assert re.match(r"(PSVR|Hash|SPINE|MFT) §|slides, ", verdict["source"]), name


@pytest.mark.slow
def test_the_built_manual_lists_every_route_and_every_setting(site, tmp_path):
    app = create_app(Settings(data=tmp_path))
    with closing(state_of(app).store):  # the application is not started, so it does not close its database
        paths = TestClient(app, base_url="http://127.0.0.1").get("/api/openapi.json").json()["paths"]
    listed = re.findall(r"<td><code>(\w+ /api/[^<]*)</code></td>", (site / "api.html").read_text("utf-8"))
    assert set(listed) == {f"{method.upper()} {path}" for path in paths for method in paths[path]}
    page = (site / "settings.html").read_text("utf-8")
    assert [name for name in Settings.model_fields if f"{PREFIX}{name.upper()}<" not in page] == []


@pytest.mark.slow
def test_the_manual_defines_every_custom_property_that_its_style_sheets_use(site):
    styles = "".join(file.read_text("utf-8") for file in (site / "assets").glob("*.css"))
    used, defined = (set(re.findall(pattern, styles)) for pattern in (r"var\((--[\w-]+)", r"(--[\w-]+):"))
    assert "--ink" in used
    assert used - defined == set()


@pytest.mark.slow
def test_no_page_has_a_path_that_github_pages_would_hide(site):
    assert list(site.rglob("private_*")), (
        "the manual shows a source file whose name begins with an underscore"
    )
    assert list(site.rglob("_*")) == []


def named_in(folders, suffixes, pattern):
    """Return the matches of the pattern in the source files, apart from tests."""
    files = [path for folder in folders for path in (ROOT / folder).rglob("*") if path.suffix in suffixes]
    files = [path for path in files if ".test" not in path.suffixes]
    return {address for path in files for address in re.findall(pattern, path.read_text("utf-8"))}


@pytest.mark.slow
def test_every_page_and_anchor_that_the_web_ui_or_the_python_source_names_exists(site):
    link = r"""(?:<DocsLink\s[^>]*?page=|docsPage\(|"page":)["'`]([^"'`]+)"""
    in_web_ui = named_in(["frontend/src"], (".svelte", ".ts"), link)
    in_python = named_in(parts.PACKAGES, (".py",), r"\bdocs/([\w/-]+\.md(?:#[\w-]+)?)")
    assert {"tour.html", "comparison.html#where-psvr-wins", "figures/psvr.html#psvr-7"} <= in_web_ui
    assert "your-own-protocol.md" in in_python
    addresses = {address.replace("{name}", "psvr") for address in in_web_ui}
    addresses |= {address.replace("README.md", "index.md").replace(".md", ".html") for address in in_python}

    def exists(address):
        page, _, anchor = address.partition("#")
        file = site / page
        return file.is_file() and (not anchor or f' id="{anchor}"' in file.read_text("utf-8"))

    assert [address for address in sorted(addresses) if not exists(address)] == []


@pytest.mark.parametrize("name", ["site", "site-src"])
def test_the_build_refuses_to_replace_a_folder(tmp_path, name):
    mine = tmp_path / name / "mine.txt"
    mine.parent.mkdir()
    mine.touch()
    with pytest.raises(pages.ManualError, match=f"{name} already exists"):
        build(tmp_path / "site", strict=True)
    assert sorted(tmp_path.rglob("*")) == [mine.parent, mine]


def test_a_page_outside_the_navigation_and_an_entry_without_a_page_are_errors():
    navigation = [{"Start": ["a.md", {"Title": "b.md"}, {"Group": ["gone.md"]}]}]
    with pytest.raises(pages.ManualError) as error:
        project.check_navigation(navigation, {"a.md", "b.md", "new.md"})
    assert [line.split()[0] for line in str(error.value).splitlines()] == ["new.md", "gone.md"]


@pytest.mark.slow
def test_the_search_index_of_the_manual_has_every_command(site: Path) -> None:
    index = json.loads((site / "search" / "search_index.json").read_text("utf-8"))["docs"]
    titles = [entry["title"].split() for entry in index if "command-line.html#" in entry["location"]]
    indexed = {words[1] for words in titles if words[0] == "ringcast"}
    assert indexed == set(re.findall(r"^    (\w+)", cli.parser().format_help(), re.MULTILINE))


@pytest.mark.parametrize(
    ("tag", "address", "problem"),
    [
        ("a href", "gone.html", "is missing"),
        ("img src", "gone.png", "is missing"),
        ("a href", "page.html#gone", "names a missing anchor"),
        ("a href", "#gone", "names a missing anchor"),
        ("a href", "../index.html#lesson.gone", "is no run and no lesson"),
        ("a href", "../index.html#s1.cut", "is no run and no lesson"),
        ("link href", "https://fonts.example/a.css", "is loaded from another host"),
    ],
)
def test_the_link_checker_reports_missing_targets_and_resources_from_other_hosts(
    tmp_path: Path, tag: str, address: str, problem: str
) -> None:
    good = '<a id="top" href="#top"><a href="https://mesh.example"><a href="../index.html#lesson.leases">'
    (tmp_path / "page.html").write_text(f'{good}<{tag}="{address}">')
    assert links.problems(tmp_path) == [f"page.html: {address} {problem}"]


def test_a_protocol_docstring_is_split_into_description_deviations_and_weaknesses() -> None:
    text = "Title.\n\nSource: X. Deviations:\n  1. One,\n     more.\n\n  SUB, UNSUB  go\n    up.\nWeakness, kept: slow."
    assert docstring.read(text) == docstring.Description(
        ["**Source:** X.", "- **SUB, UNSUB**: go up."],
        ["1. One, more."],
        ["Kept: slow."],
    )


def test_text_from_the_code_is_escaped_for_markdown() -> None:
    assert plain("<b> s* | `a_b`") == r"&lt;b&gt; s\* \| `a_b`"


def test_the_installation_page_names_the_required_versions_of_python_and_node():
    page = (ROOT / "docs/install.md").read_text("utf-8")
    python, node = re.search(r"Python (\S+) or newer.*?Node\.js (\d+) or newer", page, re.DOTALL).groups()
    assert f'"node": ">={node}"' in (ROOT / "package.json").read_text("utf-8")
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    assert project["requires-python"] == f">={python}"
