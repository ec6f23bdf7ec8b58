"""What commands share on a terminal: numbers as arguments, and tqdm's progress bar."""

from __future__ import annotations

import sys
from argparse import ArgumentTypeError
from math import ceil
from typing import TYPE_CHECKING, Any, NoReturn

from engine.documents.limits import MAX_COORDINATE, MAX_SEED, MAX_TIME_S

if TYPE_CHECKING:
    from tqdm import tqdm

MAX_COUNT = 10_000_000
MAX_GB = 100_000
SILENT_S = 1.0
SHARE = "{l_bar}{bar}| {elapsed}<{remaining}{postfix}"
"""tqdm's usual bar, without counts."""

_lines: list[tqdm[NoReturn]] = []
"""The progress line, while there is one."""


def count(text: str) -> int:
    """Argument type: a whole number from 1 on."""
    return _whole_number(text, 1, MAX_COUNT, f"{MAX_COUNT:,}")


def index(text: str) -> int:
    """Argument type: a whole number from 0 on."""
    return _whole_number(text, 0, MAX_COUNT, f"{MAX_COUNT:,}")


def metres(text: str) -> float:
    """Argument type: a distance."""
    return _positive(text, MAX_COORDINATE, "metres")


def seed(text: str) -> int:
    """Argument type: a seed."""
    return _whole_number(text, 0, MAX_SEED, "2^63 - 1")


def seconds(text: str) -> float:
    """Argument type: virtual seconds."""
    return _positive(text, MAX_TIME_S, "seconds")


def gigabytes(text: str) -> int:
    """Argument type: GB, as bytes."""
    return ceil(_positive(text, MAX_GB, "GB") * 1e9)


def _positive(text: str, most: float, unit: str) -> float:
    try:
        value = float(text)
    except ValueError:
        value = -1.0
    if 0.0 < value <= most:
        return value
    raise ArgumentTypeError(f"{text!r}; the value must be above 0 and at most {most:,.0f} {unit}")


def _whole_number(text: str, least: int, most: int, most_text: str) -> int:
    digits, _, fraction = text.partition(".")
    is_whole = digits.isascii() and digits.isdigit() and not fraction.strip("0")
    if is_whole and len(digits) < 20 and least <= int(digits) <= most:
        return int(digits)
    raise ArgumentTypeError(f"{text!r}; use a whole number from {least} to {most_text}")


def is_terminal() -> bool:
    """Whether standard error is a terminal."""
    return sys.stderr.isatty()


def is_notebook() -> bool:
    """Whether this process runs the cells of a notebook."""
    return "ipykernel" in sys.modules


def progress_bar(title: str, total: float) -> tqdm[NoReturn]:
    """A bar on a terminal or in a notebook. It appears only if the work takes long, and vanishes when it is closed."""
    return _tqdm(title, total, SHARE, delay=SILENT_S, disable=not (is_terminal() or is_notebook()))


def _tqdm(title: str, total: float | None, form: str, **options: Any) -> tqdm[NoReturn]:
    from tqdm import tqdm  # the page without a server has none

    return tqdm(
        desc=title, total=total, bar_format=form, leave=False, dynamic_ncols=True, miniters=0, **options
    )


def _line(title: str, total: float | None, form: str) -> tqdm[NoReturn]:
    """The progress line of this command. It is made anew for another form or another piece of work."""
    if _lines and (_lines[0].bar_format != form or (total and _lines[0].desc != title)):
        clear_progress()
    if not _lines:
        _lines.append(_tqdm(title, total, form))
    return _lines[0]


def show_progress(text: str) -> None:
    """Replace the progress line on standard error, if that is a terminal."""
    if not text:
        clear_progress()
    elif is_terminal():
        _line(text, None, "{desc}").set_description_str(text)


def show_share(title: str, share: float, note: str = "") -> None:
    """Show which share of the work is done (0 … 1) as a bar."""
    if is_terminal():
        bar = _line(title, 1.0, SHARE)
        bar.n = min(1.0, share)
        bar.set_postfix_str(note)


def clear_progress() -> None:
    """Remove the progress line, before other output."""
    while _lines:
        _lines.pop().close()
