"""Finds and rewrites the generated parts of the manual's pages.

A part stands between the lines `<!-- generated: NAME -->` and `<!-- /generated -->`. Further words after the name are its
arguments. Its text is tracked, so it must be Markdown that a Git host shows, and the same on every machine. That rules out
pictures of simulated runs, and share links, whose bytes depend on the version of zlib. The site adds these (`ON_THE_SITE`).
"""

import re
from collections.abc import Callable
from difflib import get_close_matches
from functools import partial

from backend.settings import ROOT
from docs_site import (
    authoring,
    browsers,
    command_line,
    comparison,
    comparison_variants,
    demo,
    endpoints,
    figures,
    file_formats,
    lessons,
    licences,
    promises,
    python_members,
    reference,
    settings,
    sweeps,
    systems,
    verdicts,
    winner_maps,
    wire,
)
from docs_site.markup import SITE, blocks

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
    "figures": figures.of_paper,
    "formats": file_formats.overview,
    "lessons": lessons.overview,
    "exercises": lessons.exercises,
    "licences": licences.in_a_clone,
    "measures": lessons.measures,
    "metrics": sweeps.metrics,
    "papers": systems.papers,
    "promise-bounds": promises.bounds,
    "promise-deadlines": promises.deadlines,
    "promise-meanings": promises.meanings,
    "promises": promises.overview,
    "protocol": systems.description,
    "protocol-details": systems.details,
    "protocol-examples": systems.runs,
    "protocol-summary": systems.summary,
    "python-members": python_members.members,
    "ranking-bars": sweeps.bars,
    "ranking-obstacles": sweeps.obstacles,
    "report": reference.report,
    "role": reference.role,
    "scenario": reference.scenario,
    "session-metrics": sweeps.session_fields,
    "settings": settings.reference,
    "studies": command_line.studies,
    "subscription-changes": comparison_variants.subscription_changes,
    "sweep-fields": sweeps.document_fields,
    "systems": systems.overview,
    "unstable-links": winner_maps.unstable,
    "verdicts": verdicts.overview,
    "weaknesses": promises.weaknesses,
    "winner-maps": winner_maps.tables,
    "wire": wire.reference,
}
ON_THE_SITE: dict[str, Callable[..., str]] = {
    "comparison": partial(comparison.tables, live=True),
    "example": demo.figure,
    "exercises": partial(lessons.exercises, live=True),
    "lessons": lessons.pictures,
    "licences": licences.link,
    "promises": partial(promises.overview, live=True),
    "protocol-examples": partial(systems.runs, live=True),
    "protocol-summary": systems.summary_with_demo,
    "systems": systems.pictures,
    "weaknesses": partial(promises.weaknesses, live=True),
}
"""The site's form of the parts that show or open runs, or that link to a built file."""
END = "<!-- /generated -->"
_CODE = r"^ *(?P<fence>`{3,})[^`\n]*\n(?s:.*?)^ *(?P=fence)`* *$|(?P<ticks>`+).+?(?P=ticks)"
"""A fenced block or a code span. The patterns below match these first, because a marker in them is text."""
_PART = re.compile(
    rf"{_CODE}|^<!-- generated: (?P<call>\S.*) -->\n(?P<text>(?:(?!<!-- /?generated).*\n)*){END}$",
    re.MULTILINE,
)
_COMMENT = re.compile(rf"{_CODE}|<!-+[\s/]*(?P<word>\w+)[^\n>]*>?", re.MULTILINE)
_ANCHORED_HEADING = re.compile(r'^(#+) <a id="([\w-]+)"></a>(.+)$', re.MULTILINE)


class ManualError(Exception):
    """The manual is incomplete or inconsistent. The message has a line for each problem."""


def read(page: str) -> str:
    """Return the text of a page, which is given by its path in docs/, such as `reference.md`."""
    return (DOCS / page).read_text("utf-8")


def marked(call: str, text: str = "") -> str:
    """Return the text of a part between its markers."""
    return blocks(f"<!-- generated: {call} -->", text, END)


def written(markdown: str) -> str:
    """Return a page without its generated parts."""
    return _PART.sub(lambda found: "" if found["call"] else found[0], markdown)


def refreshed(markdown: str, page: str) -> str:
    """Return a page with the current text of each part. Raises ManualError."""
    return _replaced(markdown, page, lambda call, _: marked(call, _generate(PARTS, call, page)))


def for_the_site(markdown: str, page: str) -> str:
    """Return a page as MkDocs gets it: without markers, and with the parts of ON_THE_SITE. Raises ManualError."""

    def part(call: str, text: str) -> str:
        return _generate(ON_THE_SITE, call, page) if call.split()[0] in ON_THE_SITE else text.strip()

    # MkDocs can give the id to the heading itself, so that the contents and the search link to it too.
    return _ANCHORED_HEADING.sub(r"\1 \3 {#\2}", _replaced(markdown, page, part))


def _replaced(markdown: str, page: str, replacement: Callable[[str, str], str]) -> str:
    """Replace each part, including its markers, by the result for its call and its text."""
    for comment in _COMMENT.finditer(written(markdown)):
        if comment["word"] and get_close_matches(comment["word"].lower(), ["generated"], cutoff=0.75):
            raise ManualError(
                f"{page}: {comment[0]} marks no part; a part begins with a line `<!-- generated: NAME -->` and"
                f" ends with a line `{END}`, without indentation and without another marker between them"
            )

    def part(found: re.Match[str]) -> str:
        if not found["call"]:
            return found[0]
        if (name := found["call"].split()[0]) not in PARTS:
            raise ManualError(f"{page}: there is no part {name!r}; allowed are {', '.join(PARTS)}")
        return replacement(found["call"], found["text"])

    return _PART.sub(part, markdown)


def _generate(parts: dict[str, Callable[..., str]], call: str, page: str) -> str:
    name, *arguments = call.split()
    return parts[name](*arguments).replace(SITE, "../" * page.count("/"))
