"""Expands the generated parts of the manual's pages.

A page asks for a part by a line `<!-- generated: NAME -->`, so it still reads well in the repository. Further words
after the name are the part's arguments. The pages of the protocols and the figures are tracked files, which tracked.py
writes.
"""

import re
from collections.abc import Callable
from difflib import get_close_matches

from backend.settings import ROOT
from docs_site import (
    authoring,
    browsers,
    command_line,
    comparison,
    comparison_variants,
    demo,
    endpoints,
    file_formats,
    lessons,
    licences,
    promises,
    python_members,
    reference,
    sweeps,
    systems,
    wire,
)
from docs_site.markup import SITE

DOCS = ROOT / "docs"
PARTS: dict[str, Callable[..., str]] = {
    "browsers": browsers.sentence,
    "causes": sweeps.causes,
    "class": authoring.protocol_class,
    "commands": command_line.reference,
    "comparison": comparison.tables,
    "declared": authoring.declared,
    "endpoints": endpoints.reference,
    "equal-terms": comparison_variants.equal_terms,
    "example": demo.example,
    "formats": file_formats.overview,
    "lessons": lessons.overview,
    "exercises": lessons.exercises,
    "licences": licences.link,
    "measures": lessons.measures,
    "metrics": sweeps.metrics,
    "promise-bounds": promises.bounds,
    "promise-deadlines": promises.deadlines,
    "promise-meanings": promises.meanings,
    "promises": promises.overview,
    "protocol-demo": systems.demo_figure,
    "protocol-details": systems.details,
    "python-members": python_members.members,
    "ranking-bars": sweeps.bars,
    "ranking-obstacles": sweeps.obstacles,
    "report": reference.report,
    "role": reference.role,
    "scenario": reference.scenario,
    "session-metrics": sweeps.session_fields,
    "studies": command_line.studies,
    "subscription-changes": comparison_variants.subscription_changes,
    "sweep-fields": sweeps.document_fields,
    "systems": systems.overview,
    "weaknesses": promises.weaknesses,
    "wire": wire.reference,
}
_CODE = r"^ *(?P<fence>`{3,})[^`\n]*\n(?s:.*?)^ *(?P=fence)`* *$|(?P<ticks>`+).+?(?P=ticks)"
"""A fenced block or a code span. The patterns below match these first, because a marker in them is text."""
_MARKER = re.compile(rf"{_CODE}|^<!-- generated: (?P<call>\S.*) -->$", re.MULTILINE)
_COMMENT = re.compile(rf"{_CODE}|<!-+\s*(?P<word>\w+)[^\n>]*>?", re.MULTILINE)


class ManualError(Exception):
    """The manual is incomplete or inconsistent. The message has a line for each problem."""


def expanded(page: str) -> str:
    """Return the complete Markdown of a page, which is given by its path in docs/, such as `reference.md`."""
    return expand((DOCS / page).read_text("utf-8"), page)


def expand(markdown: str, page: str) -> str:
    """Fill in the parts of the text of a page. Raises ManualError for an unknown part or a marker that remains."""

    def part(marker: re.Match[str]) -> str:
        if not marker["call"]:
            return marker[0]
        name, *arguments = marker["call"].split()
        if name not in PARTS:
            raise ManualError(f"{page}: there is no part {name!r}; allowed are {', '.join(PARTS)}")
        return PARTS[name](*arguments)

    text = _MARKER.sub(part, markdown)
    for comment in _COMMENT.finditer(text):
        if comment["word"] and get_close_matches(comment["word"].lower(), ["generated"], cutoff=0.75):
            raise ManualError(
                f"{page}: {comment[0]} was not expanded; a marker is a whole line `<!-- generated: NAME -->`"
                " without indentation, and a part cannot return another marker"
            )
    to_root = "../" * page.count("/")
    return text.replace(f'href="{SITE}', f'href="{to_root}')
