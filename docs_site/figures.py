"""Generates a page for each paper, with the figures and verdicts that `ringcast figure` has written."""

import json

from backend.research.figures import FIGURES
from backend.settings import ROOT
from docs_site.markup import blocks, plain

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


def pages() -> dict[str, str]:
    """Return the Markdown of each page by its path."""
    return {
        f"figures/{prefix}.md": blocks(
            f"# Figures of {title}",
            "This page is for readers who want to check a claim against Ringcast's results. Below each figure are the"
            " command that produces it, the claims that it tests, and a verdict on each claim."
            " [The overview](README.md) describes the method.",
            *(_figure(name) for name in FIGURES if name.startswith(prefix)),
        )
        for prefix, title in PAPERS.items()
    }


def _figure(name: str) -> str:
    verdicts = json.loads((ROOT / "docs" / "figures" / f"{name}.verdict.json").read_text("utf-8"))
    return blocks(
        f"## {name}",
        f"[![The figure {name}]({name}.svg)]({name}.svg)",
        f"`ringcast figure {name} --scale full --out docs/figures` · [Download the data as CSV]({name}.csv)"
        f" · Measured with engine version {verdicts[0]['engine']}",
        *map(_verdict, verdicts),
    )


def _verdict(entry: dict[str, str]) -> str:
    verdict = entry["verdict"]
    details = [
        f"- {key.capitalize()}: {plain(entry[key])}" for key in ("measured", "why", "cause") if entry.get(key)
    ]
    label = f'<span class="verdict {verdict}">{verdict.replace("-", " ")}</span>'
    is_own_claim = entry["whose"] == "own" and verdict != "finding"
    source = ("our own claim: " if is_own_claim else "") + plain(entry["source"])
    return blocks(f"{label} **{plain(entry['claim'])}** ({source})", "\n".join(details))
