"""Writes a text in the small part of Markdown that the HTTP API sends, and that `frontend/src/ui/prose.ts` reads.

It has **bold** and `code`, but neither inside the other. A backslash keeps a star or a backtick from being markup.
"""

import re
from collections.abc import Iterable
from itertools import groupby
from typing import Literal

type Style = Literal["text", "bold", "code", "verbatim"]
"""A `verbatim` piece is in this form already."""

_ESCAPE = re.compile(r"\\([*`]|\\(?=\\*[*`]))|\*\*")


def written(pieces: Iterable[tuple[Style, str]]) -> str:
    """Join the pieces of a text, each with the markup of its style."""
    merged = _merged(part for piece in _merged(pieces) for part in _with_spaces_outside(*piece))
    return "".join(_piece(style, text, k == len(merged)) for k, (style, text) in enumerate(merged, 1)).strip()


def plain(text: str) -> str:
    """Return a written text without its escapes and without the markup for bold, as a title needs it."""
    return _ESCAPE.sub(r"\1", text)


def _merged(pieces: Iterable[tuple[Style, str]]) -> list[tuple[Style, str]]:
    groups = groupby((piece for piece in pieces if piece[1]), lambda piece: piece[0])
    return [(style, "".join(text for _, text in group)) for style, group in groups]


def _with_spaces_outside(style: Style, text: str) -> list[tuple[Style, str]]:
    """Split the outer spaces off a bold text, because Markdown allows none inside its stars."""
    if style != "bold":
        return [(style, text)]
    left, inner, right = text.partition(text.strip()) if text.strip() else (text, "", "")
    return [("text", left), ("bold", inner), ("text", right)]


def _piece(style: Style, text: str, is_last: bool) -> str:
    if style == "verbatim":
        return text
    if style == "code":
        return "\\`".join(part and f"`{part}`" for part in text.split("`"))
    if style == "bold":
        return f"**{_escaped(text, stars=r'\*', before_markup=True)}**"
    # A single star inside a text cannot be taken for markup, so `2 * 3` stays readable.
    return _escaped(text, stars=r"(?<![^*\\])\*|\*(?![^*])", before_markup=not is_last)


def _escaped(text: str, *, stars: str, before_markup: bool) -> str:
    """Escape the backticks, the `stars`, and the backslashes that would otherwise escape something."""
    backslashes = r"\\(?=\\*+(?:[*`]|$))" if before_markup else r"\\(?=\\*+[*`])"
    return re.sub(f"`|{stars}|{backslashes}", r"\\\g<0>", text)
