"""Parses numeric command-line arguments, and shows progress on a terminal with tqdm."""

import sys
from argparse import ArgumentTypeError
from math import ceil
from typing import TYPE_CHECKING, Any, NoReturn

from engine.control_characters import escaped, unguarded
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
    """Parse an argument as a whole number of at least 1."""
    return _whole_number(text, 1, MAX_COUNT, f"{MAX_COUNT:,}")


def index(text: str) -> int:
    """Parse an argument as a whole number of at least 0."""
    return _whole_number(text, 0, MAX_COUNT, f"{MAX_COUNT:,}")


def metres(text: str) -> float:
    """Parse an argument as a positive distance in metres."""
    return _positive(text, MAX_COORDINATE, "metres")


def seed(text: str) -> int:
    """Parse an argument as a random seed."""
    return _whole_number(text, 0, MAX_SEED, "2^63 - 1")


def seconds(text: str) -> float:
    """Parse an argument as a positive number of seconds."""
    return _positive(text, MAX_TIME_S, "seconds")


def gigabytes(text: str) -> int:
    """Parse an argument in GB, and return the number of bytes."""
    return ceil(_positive(text, MAX_GB, "GB") * 1e9)


def _positive(text: str, most: float, unit: str) -> float:
    """Parse a number above 0 and at most `most`; raise ArgumentTypeError otherwise."""
    try:
        value = float(text)
    except ValueError:
        value = -1.0
    if 0.0 < value <= most:
        return value
    raise ArgumentTypeError(f"{text!r}; the value must be above 0 and at most {most:,.0f} {unit}")


def _whole_number(text: str, least: int, most: int, most_text: str) -> int:
    """Parse a whole number from `least` to `most`, such as 3 or 3.0; raise ArgumentTypeError otherwise."""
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
    """Return a progress bar for a terminal or notebook. It appears only if the work takes long, and vanishes on close."""
    return _tqdm(title, total, SHARE, delay=SILENT_S, disable=not (is_terminal() or is_notebook()))


def _tqdm(title: str, total: float | None, form: str, **options: Any) -> tqdm[NoReturn]:
    from tqdm import tqdm  # the standalone HTML file lacks this package

    return tqdm(
        desc=escaped(title),
        total=total,
        file=unguarded(sys.stderr),
        bar_format=form,
        leave=False,
        dynamic_ncols=True,
        miniters=0,
        **options,
    )


def _line(title: str, total: float | None, form: str) -> tqdm[NoReturn]:
    """Return the command's single tqdm progress line, with `form` as its bar format, and create the line if necessary.

    An existing line is replaced if its format differs, or if it is a bar (it has a `total`) with another title.
    """
    if _lines and (_lines[0].bar_format != form or (total and _lines[0].desc != escaped(title))):
        clear_progress()
    if not _lines:
        _lines.append(_tqdm(title, total, form))
    return _lines[0]


def show_progress(text: str) -> None:
    """Replace the progress line on standard error, if that is a terminal."""
    if not text:
        clear_progress()
    elif is_terminal():
        _line(text, None, "{desc}").set_description_str(escaped(text))


def show_share(title: str, share: float, note: str = "") -> None:
    """Show a progress bar for the fraction of the work that is done (0 … 1), if standard error is a terminal."""
    if is_terminal():
        bar = _line(title, 1.0, SHARE)
        bar.n = min(1.0, share)
        bar.set_postfix_str(escaped(note))


def clear_progress() -> None:
    """Remove the progress line, before other output."""
    while _lines:
        _lines.pop().close()
