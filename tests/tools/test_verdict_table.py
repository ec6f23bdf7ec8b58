"""Tests that one table has all verdicts, and that every total and PSVR's summary follow from it."""

import json
import re
from collections import Counter

import pytest

from docs_site import psvr_summary, verdicts
from docs_site.markup import plain
from engine.registry import protocol
from tests.ringcast.research.published_figures import rows_of
from tools.console import ROOT

FOLDER = ROOT / "docs" / "figures"
TABLE = (FOLDER / "verdicts.md").read_text("utf-8")
KINDS = ("agrees", "differs", "undetermined")
ROW = re.compile(
    r'^\| <code class="verdict ([\w-]+)">.+?</code> \| \[(.+)\]\((\w+\.md)#(([\w-]+)-claim-\d+)\) ', re.M
)
TOTAL = re.compile(r"\b(\d+) verdicts\b[^.]*?(\d+) agrees?, (\d+) differs?, and (\d+) \w+ undetermined")


def tally(text, *figures):
    """Count the rows of the table in this text, optionally only for some figures: all verdicts, and each kind."""
    counts = Counter(row[0] for row in ROW.findall(text) if not figures or row[4] in figures)
    return (sum(counts[kind] for kind in KINDS), *(counts[kind] for kind in KINDS))


def stated(text):
    """Return the totals that a text states, without regard to its links."""
    return [tuple(map(int, x)) for x in TOTAL.findall(re.sub(r"\]\(.*?\)", "", text).replace("none", "0"))]


def papers_rows():
    return TABLE.partition('<a id="own"')[0]


def test_each_claim_has_one_row_on_the_right_side_of_our_own_claims():
    files = FOLDER.glob("*.verdict.json")
    entries = [(file.name.split(".")[0], x) for file in files for x in json.loads(file.read_text("utf-8"))]
    entries += [(x.figure, x._asdict()) for x in verdicts.claims_in(verdicts.GUARANTEES)]
    for whose, text in zip(("paper", "own"), TABLE.split('<a id="own"'), strict=True):
        wanted = [(x["verdict"], plain(x["claim"]), name) for name, x in entries if x["whose"] == whose]
        assert sorted((row[0], row[1], row[4]) for row in ROW.findall(text)) == sorted(wanted)
    assert {x["whose"] for _, x in entries if x["verdict"] == "finding"} == {"own"}
    assert ROW.search(TABLE)[5] == "psvr-7"


def test_each_row_links_to_the_evidence_for_its_claim():
    for verdict, claim, page, anchor, _ in ROW.findall(TABLE):
        wanted = f'<a id="{anchor}"></a>{verdicts.label(verdict)} **{claim}**'
        assert (FOLDER / page).read_text("utf-8").count(wanted) == 1


def test_the_totals_of_the_table_count_its_rows():
    top, *groups = re.split(r'<a id="\w+" class="group">', TABLE)
    assert stated(top) == [tally(papers_rows())]
    assert [stated(group) for group in groups] == [[tally(group)] for group in groups]
    assert stated((FOLDER / "psvr.md").read_text("utf-8")) == [tally(groups[0])]


def test_the_totals_include_the_two_guarantees_that_hold_and_the_two_that_counterexamples_refute():
    """`tests/engine/protocols/test_leaving.py` runs the counterexamples."""
    assert tally(papers_rows(), verdicts.GUARANTEES) == (4, 2, 2, 0)


def test_the_readme_quotes_the_totals_of_the_table():
    text = (ROOT / "README.md").read_text("utf-8")
    of_psvr = re.split(r'<a id="\w+" class="group">', TABLE)[1]
    assert stated(text) == [tally(of_psvr), tally(papers_rows())]
    assert "](docs/figures/verdicts.md)" in text


def test_the_bound_of_figure_7_holds_with_the_default_shortcuts_as_the_summary_says():
    default = next(x.default for x in protocol("psvr").params if x.name == "shortcuts")
    highs = [
        float(row["ci95_high"])
        for row in rows_of("psvr-7")
        if row["series"] == f"over T_D, {default}"
        and int(row["nodes"]) <= 100
        and int(row["subscribers"]) >= 10
    ]
    assert max(highs) < 8


def test_no_other_page_counts_verdicts():
    pages = [*(ROOT / "docs").rglob("*.md"), ROOT / "tools/DESCRIPTION.md", ROOT / "CONTRIBUTING.md"]
    counting = {x for x in pages if re.search(r"\d+ verdicts|\d+ agree, \d+ differ", x.read_text("utf-8"))}
    assert counting == {FOLDER / "verdicts.md", FOLDER / "psvr.md"}


@pytest.mark.parametrize(
    ("card", "figures"),
    [
        ("psvr-fig7", ["psvr-7"]),
        ("psvr-fig8", ["psvr-8"]),
        ("everybody-walks", ["mft-2", "mft-3", "mft-4", "mft-5"]),
    ],
)
def test_the_cards_of_the_web_ui_quote_the_totals_of_the_table(card, figures):
    cards = (ROOT / "frontend" / "src" / "sweep" / "cards.gen.ts").read_text("utf-8")
    text = re.search(rf'"name":"{card}".*?"verdicts":"([^."]*)', cards)[1]
    found = (
        re.search(rf"(\d+)\s{word}", text) for word in ("verdicts", "agree", "differ", r"\w+ undetermined")
    )
    assert tuple(int(x[1]) if x else 0 for x in found) == tally(papers_rows(), *figures)


def test_the_summary_of_psvr_refuses_a_changed_a_new_or_a_removed_verdict():
    first, *others = verdicts.claims_in()
    assert "psvr-7-claim-1" in psvr_summary.first_screen([first, *others])
    for changed in ([first._replace(verdict="agrees")], [first, first._replace(number=9)], []):
        with pytest.raises(ValueError, match=r"Rewrite the summary .*psvr-7:"):
            psvr_summary.first_screen([*changed, *others])
