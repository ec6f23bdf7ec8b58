"""Keeps the URLs of merged pages and renamed headings working, from the table `extra.redirects` in mkdocs.yml.

A static host or a disk cannot answer with an HTTP redirect, and a server never sees the fragment. So each old URL
becomes a link in the old page, which theme/assets/redirect.js follows. links.py checks these links like any others.
"""

from collections.abc import Mapping
from html import escape
from posixpath import dirname, relpath
from urllib.parse import urldefrag

SCRIPT = "assets/redirect.js"


def pages(table: Mapping[str, str]) -> dict[str, str]:
    """The HTML that replaces each merged page, by its path in the site."""
    return {_built(old): _page(old, table) for old in table if "#" not in old}


def sections(page: str, table: Mapping[str, str]) -> str:
    """The HTML that redirects the old anchors of a page that still exists. It is empty if there are none."""
    links = _anchor_links(page, table)
    return links and links + _script(page)


def _page(old: str, table: Mapping[str, str]) -> str:
    href = _href(old, table[old])
    return (
        '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="robots" content="noindex">'
        "<title>This page has moved</title>"
        f'<noscript><meta http-equiv="refresh" content="0; url={href}"></noscript>'
        f'<p>This page has moved. <a data-moved="" href="{href}">Go to the new page</a>.</p>'
        f"{_anchor_links(old, table)}{_script(old)}</html>\n"
    )


def _anchor_links(page: str, table: Mapping[str, str]) -> str:
    return "".join(
        f'<a hidden data-moved="{escape(old.removeprefix(page))}" href="{_href(page, new)}"></a>'
        for old, new in table.items()
        if old.startswith(f"{page}#")
    )


def _script(page: str) -> str:
    return f'<script src="{_href(page, SCRIPT)}"></script>'


def _href(page: str, target: str) -> str:
    """The URL of a target relative to a page. Both are given relative to docs/."""
    path, fragment = urldefrag(target)
    return escape(relpath(_built(path), dirname(page) or ".") + (fragment and f"#{fragment}"))


def _built(path: str) -> str:
    """The path in the site of a file in docs/."""
    page = path.replace("README.md", "index.md")
    return f"{page.removesuffix('.md')}.html" if page.endswith(".md") else page
