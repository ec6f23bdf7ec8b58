"""Reads the verdicts that `ringcast figure` has written, counts them, and generates the table of all verdicts."""

import json
from collections.abc import Iterable
from typing import NamedTuple

from backend.settings import ROOT
from docs_site.markup import blocks, plain, table
from ringcast.research.figures import FIGURES

PAPERS = {"psvr": "PSVR", "ringps": "RingPS", "hash": "Hash", "spine": "SPINE", "mft": "MFT-PubSub"}
"""By how the names of their figures begin."""
MEANINGS = {
    "agrees": "The claim holds with every plausible setting that we tested.",
    "differs": "The claim fails with every setting that we tested. Unless we show a counterexample,"
    " that does not mean that the paper is wrong.",
    "undetermined": "The result depends on a setting that the paper's text leaves open, or the runs do not decide it."
    " The claim may still fail in most settings.",
    "not-tested": "The claim is true by construction, so it is not counted.",
    "finding": "We fitted our own statement to the data, so it is not counted.",
}
GUARANTEES = "psvr-guarantees"
"""Stands for a figure in the claims that the checker tests."""
_WORDS = {
    "agrees": ("agrees", "agree"),
    "differs": ("differs", "differ"),
    "undetermined": ("is undetermined", "are undetermined"),
}


class Claim(NamedTuple):
    """An entry of a figure's verdict file. `number` counts the entries of that file from 1."""

    figure: str
    number: int
    claim: str
    source: str
    measured: str
    verdict: str
    why: str
    whose: str
    engine: str
    cause: str = ""

    @property
    def anchor(self) -> str:
        return f"{self.figure}-claim-{self.number}"

    @property
    def link(self) -> str:
        """The address of the evidence, relative to the folder of the figures."""
        return f"{self.figure.split('-')[0].removesuffix('2')}.md#{self.anchor}"

    @property
    def paper(self) -> str | None:
        """The key in `PAPERS`, or None for our own claim. A figure of RingPS also tests a claim of the PSVR paper."""
        if self.whose != "paper":
            return None
        return "psvr" if self.source.startswith("PSVR §") else self.figure.split("-")[0]


_RANDOM_CASES = (
    "With [the errata corrected](../systems/psvr.md#errata-and-deviations), it holds in"
    " [the checker's 1,000 random cases](../checker.md#what-each-protocol-promises), and in"
    " [the study `{}`](../stabilisation.md#studies)."
)
_COUNTEREXAMPLE = "[A counterexample](../psvr2.md#when-subscribers-leave) on a line of {} nodes refutes it."
_CHECKED = [
    (
        "without errors, each subscriber receives each publication exactly once",
        "Theorem 1",
        "agrees",
        _RANDOM_CASES.format("exactly-once"),
    ),
    ("PSVR is self-stabilising", "§4.4", "agrees", _RANDOM_CASES.format("convergence")),
    ("no subscriber is skipped while others unsubscribe", "§4.3", "differs", _COUNTEREXAMPLE.format("four")),
    (
        "the routing tables are consistent within T_wb after an unsubscription",
        "§4.3",
        "differs",
        _COUNTEREXAMPLE.format("three"),
    ),
]
"""The guarantees of the PSVR paper: the claim, its place, the verdict, and the evidence in Markdown."""


def claims_in(*figures: str) -> list[Claim]:
    """Return the claims of these figures, or else all claims."""
    return [claim for name in figures or (*FIGURES, GUARANTEES) for claim in _claims(name)]


def _claims(name: str) -> list[Claim]:
    if name == GUARANTEES:
        return [
            Claim(name, number, claim, f"PSVR {place}", evidence, verdict, why="", whose="paper", engine="")
            for number, (claim, place, verdict, evidence) in enumerate(_CHECKED, 1)
        ]
    entries = json.loads((ROOT / "docs" / "figures" / f"{name}.verdict.json").read_text("utf-8"))
    return [Claim(name, number, **entry) for number, entry in enumerate(entries, 1)]


def label(verdict: str) -> str:
    """Return a verdict as a coloured label. Git hosts ignore classes, but they set `code` apart too."""
    return f'<code class="verdict {verdict}">{verdict.replace("-", " ")}</code>'


def totals(claims: Iterable[Claim], subject: str = "") -> str:
    """Return the sentence that counts the verdicts on these claims, such as "Of 3 verdicts, 2 agree, 1 differs, …"."""
    verdicts = [x.verdict for x in claims if x.verdict in _WORDS]
    agree, differ, undetermined = (
        f"{verdicts.count(verdict)} {words[verdicts.count(verdict) != 1]}"
        for verdict, words in _WORDS.items()
    )
    return f"Of {len(verdicts)} verdicts{subject and ' on '}{subject}, {agree}, {differ}, and {undetermined}."


def headline() -> str:
    """Return the totals of all papers, as the README quotes them."""
    return totals((x for x in claims_in() if x.paper), "the papers' claims")


def overview() -> str:
    """Return the table with a row for each claim: the papers' claims by paper, and then our own claims."""
    claims, rows = claims_in(), []
    for paper, title in [*PAPERS.items(), (None, "")]:
        group = [x for x in claims if x.paper == paper]
        heading = (
            f"**The {title} paper.** {totals(group)}"
            if paper
            else f"**Our own claims, which say nothing about the papers.** {totals(group)} We narrow or withdraw a claim"
            " when a measurement refutes it, so this count is no evidence."
        )
        rows += [("", f'<a id="{paper or "own"}" class="group"></a>{heading}'), *map(_row, group)]
    groups = " · ".join(f"[{title}](#{key})" for key, title in (PAPERS | {"own": "Our own claims"}).items())
    return blocks(
        f"**{headline()}** Each claim links to its evidence, and to the cause of any difference."
        " We compared with the papers' texts and captions, not with their plots, and"
        " [we chose the thresholds](README.md#how-claims-are-judged).",
        "\n".join(f"- {label(verdict)} {meaning}" for verdict, meaning in MEANINGS.items()),
        f"Go to: {groups}",
        table(("Verdict", "Claim"), rows),
    )


def _row(claim: Claim) -> tuple[str, str]:
    """Return the cells of a claim. A paper's claim names its section, and our own claim names its figure."""
    source = plain(claim.source) if claim.paper else f"our own, `{claim.figure}`"
    return label(claim.verdict), f"[{plain(claim.claim)}]({claim.link}) ({source})"
