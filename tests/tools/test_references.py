"""Tests that the protocols' sources and all prose cite the publications as docs_site/references.py defines them."""

import re

import pytest
import yaml

from docs_site import references
from engine.registry import BUILT_IN
from tools import install
from tools.console import ROOT

ALL = {x for each in references.OF_PROTOCOL.values() for x in each}
SECTIONS = {  # from the papers' headings; PSVR's are those of the long version
    "PSVR": "1 2 3 4 4.1 4.2 4.3 4.4 5 5.1",
    "Hash": "I II III III-A III-B III-C IV IV-A IV-B V",
    "SPINE": "1 2 3 3.1 3.2 3.3 4 4.1 4.1.1 4.1.2 5 6",
    "MFT": "1 2 2.1 2.2 2.3 3 3.1 3.2 4 5 6 6.1 6.2 6.3 7",
}


def surnames(reference):
    return [author.split()[-1] for author in reference.authors if author != "et al."]


FIRST_AUTHOR = "|".join({surnames(x)[0] for x in ALL})
YEAR = r"(?:19|20)\d\d"
# Authors, perhaps a title, and then a year as in "(2007)", "(SSS 2016)" or ", 2016)".
CITATION = re.compile(
    rf"\b(?P<authors>(?:{FIRST_AUTHOR})(?:(?:, | and )[A-Z][\w-]+)*)(?: et al\.)?"
    rf"(?:(?::|'s )[^;|]{{1,130}}?)?(?: \(|, )(?:(?P<venue>[A-Z]\w+) )?(?P<year>{YEAR})\)"
)
VENUE = re.compile(rf"\b({'|'.join({x.venue for x in ALL if x.venue})}) ({YEAR})\b")
RFC = re.compile(rf"\b(RFC \d+)(?:, | \()({YEAR})\)")
SECTION = re.compile(
    rf"\b({'|'.join(SECTIONS)})(?:(?::[^()§]{{1,80}})? \(\w+ {YEAR}\))?,?(?: long version,)? §([\dIVX]+(?:\.\d+|-[A-Z])*)"
)


def wrong_citations(text):
    """Return the citations whose authors, venue, year or section match no publication."""
    text = " ".join(text.split())
    wrong = []
    for found in CITATION.finditer(text):
        named = re.split(", | and ", found["authors"])
        if len(named) > 1 and not any(len({*named} & {*surnames(x)}) > 1 for x in ALL):
            continue  # another publication, whose first author has the same name
        candidates = [x for x in ALL if surnames(x)[: len(named)] == named and x.year == int(found["year"])]
        if not any(found["venue"] in (None, x.venue) for x in candidates):
            wrong.append(found[0])
    dated = {(name, str(x.year)) for x in ALL for name in (x.venue, x.details)}
    names = {name for name, _ in dated}
    wrong += [
        x[0] for y in (VENUE, RFC) for x in y.finditer(text) if x[1] in names and x.groups() not in dated
    ]
    return wrong + [x[0] for x in SECTION.finditer(text) if x[2] not in SECTIONS[x[1]].split()]


@pytest.mark.parametrize(
    ("form", "right", "wrong"),
    [
        ("**PSVR** (Siegemund and Turau, {})", "2016", "2014"),
        ("**SF** (Castelli, Costa and Picco, {})", "2007", "2008"),
        ("**SB** (Zheng et al., {})", "2007", "2008"),
        ("(Li, {}, 2011)", "Zhang and Xia", "Xia and Zhang"),
        ("Castelli, Costa, Picco: Modeling the\nCommunication Costs ({})", "DEBS 2007", "NCA 2007"),
        ("It appeared at SSS {}.", "2016", "2015"),
        ("**AODV** (RFC 3561, {})", "2003", "1999"),
        ("SPINE: Publish/Subscribe for Wireless Mesh Networks (I2CS 2008), §{}", "4.1.1", "V"),
        ("as in PSVR §{}.", "4.4", "4.5"),
    ],
)
def test_a_wrong_author_venue_year_or_section_is_found(form, right, wrong):
    assert wrong_citations(form.format(right)) == []
    assert wrong_citations(form.format(wrong))


@pytest.mark.slow
def test_all_prose_cites_the_publications_correctly():
    folders = ("backend", "docs", "docs_site", "engine", "examples", "frontend", "ringcast", "spark_batch")
    files = [*install.sources(*folders), *ROOT.glob("*.md"), ROOT / "CITATION.cff"]
    suffixes = (".md", ".py", ".svelte", ".ts", ".json", ".cff")
    texts = {x: x.read_text("utf-8") for x in files if x.suffix in suffixes and x.name != "CHANGELOG.md"}
    assert ROOT / "engine" / "protocols" / "rb.py" in texts
    assert {path: wrong for path, text in texts.items() if (wrong := wrong_citations(text))} == {}


def test_the_readme_cites_the_publications_correctly():
    text = (ROOT / "README.md").read_text("utf-8")
    assert "Siegemund" in {found["authors"].split()[0] for found in CITATION.finditer(text)}
    assert wrong_citations(text) == []


@pytest.mark.parametrize("name", BUILT_IN)
def test_a_protocols_source_names_the_author_title_and_year_of_its_publication(name):
    source = BUILT_IN[name].source
    assert wrong_citations(source) == []
    if name in ("flooding", "managed-flooding"):  # a baseline of the slides, and a firmware
        assert not re.search(YEAR, source)
        return
    reference = references.OF_PROTOCOL[name][0]
    authors, title = re.match(r"(.+?): (.+?)(?:, RFC \d+)? \([^()]*\d{4}\)", source).groups()
    assert surnames(reference)[0] in authors
    assert reference.title.startswith(title) or title == reference.details
    assert f"{reference.year})" in source


def test_every_built_in_protocol_has_an_entry():
    assert references.OF_PROTOCOL.keys() == BUILT_IN.keys()


def test_the_citation_file_cites_psvrs_paper_and_its_long_version():
    paper, long_version = yaml.safe_load((ROOT / "CITATION.cff").read_text("utf-8"))["references"]
    assert (paper["year"], paper["start"], paper["end"]) == (2016, 346, 351)
    assert paper["doi"] == "10.1007/978-3-319-49259-9_27"
    assert long_version["url"] == "https://arxiv.org/abs/1609.06841"
    assert [author["family-names"] for author in long_version["authors"]] == ["Siegemund", "Turau"]
