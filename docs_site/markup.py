"""Builds the small pieces of Markdown and HTML that all generated pages use."""

import re
from collections.abc import Callable, Iterable, Sequence
from html import escape
from inspect import signature

SITE = "@site/"
"""In a link, the root of the site, which is the folder docs/. `pages.py` makes it relative to each page."""
PROGRAM = f"{SITE}../index.html"
"""The program is one folder above the site, on a static host and on a server."""


def plain(text: str) -> str:
    """Escape a text as one line of Markdown, in which only `code` keeps its meaning."""
    parts = re.split(r"(`[^`]*`)", " ".join(text.split()))
    parts[::2] = [re.sub(r"[\\*_\[\]|]", r"\\\g<0>", escape(part, quote=False)) for part in parts[::2]]
    return "".join(parts)


def sentence(text: str) -> str:
    """The text with a capital and a full stop."""
    return text[:1].upper() + text[1:].removesuffix(".") + "."


def parameters(method: Callable[..., object]) -> str:
    """Return a method's parameters after `self` in brackets, without their types."""
    _, *others = signature(method).parameters.values()
    return f"({', '.join(str(x.replace(annotation=x.empty)) for x in others)})"


def blocks(*parts: str) -> str:
    """Join Markdown blocks with blank lines, leaving out empty blocks."""
    return "\n\n".join(part for part in parts if part)


def section(heading: str, *parts: str) -> str:
    """A heading and its parts; nothing if they are all empty."""
    return blocks(heading, *parts) if any(parts) else ""


def anchored(level: str, title: str, anchor: str) -> str:
    """Return a heading whose anchor does not follow from its title. Git hosts do not know MkDocs' `{#anchor}`."""
    return f'{level} <a id="{anchor}"></a>{title}'


def table(columns: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """A table; nothing if it has no rows."""
    body = list(rows)
    lines = [columns, ["---"] * len(columns), *body] if body else []
    return "\n".join(f"| {' | '.join(cells)} |" for cells in lines)


def card(href: str, picture: str, title: str, text: str, note: str) -> str:
    """A link with a picture, for `cards`."""
    words = f"<b>{escape(title)}</b> <span>{escape(text)}</span> <small>{escape(note)}</small>"
    return f'<a href="{href}">{picture}{words}</a>'


def cards(links: Iterable[str]) -> str:
    """A grid of cards."""
    return f'<div class="cards">{" ".join(links)}</div>'
