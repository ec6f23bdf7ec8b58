"""Finds the character that divides the cells of a table."""

import re

from engine.networks.formats.cells import FAILED, number_in

BLANK = " "
_ENCLOSED = re.compile(r'"[^"]*"|\([^()]*\)')
_BARS_IN_NAMES = re.compile(r"\w++\|\w++[,;\s]++\w++\|\w++(?:[,;\s].*)?")
_DECIMAL = re.compile(r"[+-]?\d+,\d+°?")


def is_comment_line(line: str) -> bool:
    """Return whether the line begins like a comment. A spreadsheet's error, such as `#REF!`, is not a comment."""
    return line.lstrip().startswith(("#", "%", "//")) and not line.lstrip().startswith(FAILED)


def divider_of(lines: list[str]) -> str:
    """Return the tab, semicolon, bar or comma that divides most lines, preferred in this order, or else a space.

    >>> divider_of(["Links, measured in March", "a;b;0,5", "b;c;0,7", "c;d;1"])
    ';'
    """
    plain_lines = [
        _ENCLOSED.sub("q", line).partition(" # ")[0] for line in lines
    ]  # without quoted text and comments
    best_delimiter, best_count = BLANK, 0
    for delimiter in "\t;|,":
        if (count := _lines_divided_by(delimiter, plain_lines)) > best_count:
            best_delimiter, best_count = delimiter, count
    return BLANK if best_delimiter == "\t" and _mixes_tabs_and_spaces(plain_lines) else best_delimiter


def _lines_divided_by(mark: str, lines: list[str]) -> int:
    """Return how many lines have the mark, or 0 if it is not the delimiter. Captions above the table do not count.

    A single semicolon at the end of a line and bars inside names, as in `a|1 b|2`, divide nothing.

    >>> _lines_divided_by(",", ["a,b", "b,c"]), _lines_divided_by(";", ["a b;", "b c;"])
    (2, 0)
    """
    has_mark = [mark in (line.removesuffix(";") if line.count(";") == 1 else line) for line in lines]
    if True not in has_mark[:20] or (mark == "|" and all(map(_BARS_IN_NAMES.fullmatch, lines))):
        return 0
    first_marked, count = has_mark.index(True), sum(has_mark)
    # A mark that occurs in only one line, and not in the first, is taken as part of a cell.
    if count == 1 and first_marked > 0:
        return 0
    # The mark must divide more lines than spaces do.
    return count if count > _lines_divided_by_spaces(mark, lines, first_marked) else 0


def _lines_divided_by_spaces(mark: str, lines: list[str], start: int) -> int:
    """Count the lines from `start` on that have several words and no mark, and that are not a cell of another line."""
    cells = {cell.strip() for line in lines if mark in line for cell in line.split(mark)}
    return sum(len(line.split()) > 1 and mark not in line and line not in cells for line in lines[start:])


def _mixes_tabs_and_spaces(lines: list[str]) -> bool:
    """Return whether the lines with spaces hold only numbers, as in `1<tab>2 0.5`. Any white space then divides."""
    rows = [line.split() for line in lines if BLANK in line.strip()]
    return bool(rows) and all(number_in(cell) is not None for row in rows for cell in row)


def has_decimal_commas(lines: list[str]) -> bool:
    """Return whether all commas are decimal marks in lines that spaces divide.

    >>> has_decimal_commas(["barn 10,5 20,5"]), has_decimal_commas(["Lab 1,2"])
    (True, False)
    """
    rows = [line.split() for line in lines if "," in line]
    return bool(rows) and all(map(_are_words_with_decimal_commas, rows))


def _are_words_with_decimal_commas(words: list[str]) -> bool:
    """Return whether a line's words have commas only inside numbers, and are two numbers or at least three words."""
    if not all(_DECIMAL.fullmatch(word) for word in words if "," in word):
        return False
    return len(words) > 2 or (len(words) == 2 and None not in map(number_in, words))
