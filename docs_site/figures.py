"""Generates a page for each paper, with the figures and verdicts that `ringcast figure` has written."""

import json

from backend.research.figures import FIGURES
from backend.settings import ROOT
from docs_site.markup import WRITTEN_BY, blocks, plain
from engine.registry import BUILT_IN

PAPERS = {
    "psvr": "PSVR",
    "ringps": "RingPS",
    "hash": "Hash",
    "spine": "SPINE",
    "mft": "MFT-PubSub",
    "systems": "the comparison of all protocols",
    "tuning": "the parameter tuning",
}
"""By how the names of their figures begin."""
NOTES = {
    "psvr-11": "The paper's Fig. 11 shows a real deployment at the FIT IoT-LAB. Ringcast only simulates that"
    " experiment, on the positions of its testbed in Grenoble. The paper does not name the site."
}
"""What a reader must know before seeing a figure."""


def pages() -> dict[str, str]:
    """Return the Markdown of each page by its path."""
    return {
        f"figures/{prefix}.md": blocks(
            f"# Figures of {title}",
            WRITTEN_BY,
            "This page is for readers who want to check a claim against Ringcast's results. Below each figure are the"
            " command that produces it, the claims that it tests, and a verdict on each claim."
            " [The overview](README.md) describes the method."
            + f" [The protocol's page](../systems/{prefix}.md) describes the algorithm."
            * (prefix in BUILT_IN),
            *(_figure(name) for name in FIGURES if name.startswith(prefix)),
        )
        for prefix, title in PAPERS.items()
    }


def summary(protocol: str) -> str:
    """Return the plots of a protocol's paper with the verdicts on its claims, for the protocol's page."""
    parts = []
    for name in (name for name in FIGURES if name.startswith(f"{protocol}-")):
        number = name.removeprefix(f"{protocol}-")
        claims = [_summary_item(entry) for entry in _verdicts(name) if entry["whose"] == "paper"]
        parts += [
            f"### Fig. {number}" if number.isdigit() else f"### {name}",
            NOTES.get(name, ""),
            f"[![The figure {name}](../figures/{name}.svg)](../figures/{name}.svg)",
            "\n".join(claims),
            f"[The measurements and reasons for `{name}`](../figures/{protocol}.md#{name})",
        ]
    introduction = (
        "Ringcast has measured the paper's figures anew. Below each plot are the paper's claims, each with"
        " [a verdict](../figures/README.md#how-claims-are-judged) on whether the measurements agree."
    )
    return blocks(introduction, *parts) if parts else ""


def _summary_item(entry: dict[str, str]) -> str:
    """Return a list item with a verdict, and with its cause if the verdict has a cause."""
    cause = f"<br>{plain(entry['cause'])}" if entry.get("cause") else ""
    return f"- {_headline(entry)}{cause}"


def _verdicts(name: str) -> list[dict[str, str]]:
    return list(json.loads((ROOT / "docs" / "figures" / f"{name}.verdict.json").read_text("utf-8")))


def _figure(name: str) -> str:
    verdicts = _verdicts(name)
    return blocks(
        f"## {name}",
        NOTES.get(name, ""),
        f"[![The figure {name}]({name}.svg)]({name}.svg)",
        f"`ringcast figure {name} --scale full --out docs/figures` · [Download the data as CSV]({name}.csv)"
        f" · Measured with engine version {verdicts[0]['engine']}",
        *map(_verdict, verdicts),
    )


def _verdict(entry: dict[str, str]) -> str:
    details = [
        f"- {key.capitalize()}: {plain(entry[key])}" for key in ("measured", "why", "cause") if entry.get(key)
    ]
    return blocks(_headline(entry), "\n".join(details))


def _headline(entry: dict[str, str]) -> str:
    """Return the verdict, the claim and its source. Git hosts ignore classes, but they set `code` apart too."""
    verdict = entry["verdict"]
    label = f'<code class="verdict {verdict}">{verdict.replace("-", " ")}</code>'
    is_own_claim = entry["whose"] == "own" and verdict != "finding"
    source = ("our own claim: " if is_own_claim else "") + plain(entry["source"])
    return f"{label} **{plain(entry['claim'])}** ({source})"
