"""What commands share on a terminal: numbers as arguments, and a progress line."""

import sys
from argparse import ArgumentTypeError
from math import ceil

from engine.documents.limits import MAX_SEED, MAX_TIME_S

MAX_COUNT = 10_000_000
MAX_GB = 100_000
BAR_WIDTH = 24


def count(text: str) -> int:
    """Argument type: a whole number from 1 on."""
    return _whole_number(text, 1, MAX_COUNT, f"{MAX_COUNT:,}")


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
    raise ArgumentTypeError(f"{text!r}; allowed are more than 0 and at most {most:,.0f} {unit}")


def _whole_number(text: str, least: int, most: int, most_text: str) -> int:
    if text.isascii() and text.isdigit() and len(text) < 20 and least <= int(text) <= most:
        return int(text)
    raise ArgumentTypeError(f"{text!r}; allowed are whole numbers from {least} to {most_text}")


def is_terminal() -> bool:
    """Whether standard error is a terminal."""
    return sys.stderr.isatty()


def show_progress(text: str) -> None:
    """Replace the progress line on standard error, if that is a terminal."""
    if is_terminal():
        sys.stderr.write(f"\r\033[K{text}")
        sys.stderr.flush()


def show_share(title: str, share: float, note: str = "") -> None:
    """Show which share of the work is done (0 … 1) as a bar."""
    full = round(BAR_WIDTH * min(1.0, share))
    show_progress(f"{title} {'█' * full}{'·' * (BAR_WIDTH - full)} {share:4.0%} {note}")


def clear_progress() -> None:
    """Remove the progress line, before other output."""
    show_progress("")
