"""Reads links that are drawn with arrows, such as `a -> b` or `a -- b -- c`."""

import re
from itertools import chain, pairwise

from engine.networks.formats.cells import is_name
from engine.networks.formats.parsed_table import DATA, Row
from engine.networks.formats.tables.delimiters import BLANK, is_comment_line

# A bare hyphen is an arrow only in a line without spaces. In `1-2 3-4`, it belongs to the names.
_ARROW = re.compile(r"<?[-=]{1,3}>|<-{1,3}|-{2,3}|[→←↔⇒⇔⟶—–]|\s-\s|(?<=^\w)-(?=\w$)|^([^\s-]*\d)-(?=\d+$)")
_WEIGHT = re.compile(r"([^:]*[^\s:]): ?[\d.]+|(.*[^\s:]):? \d*\.\d+|(\d+) \d+")
_MEASURED = re.compile(r"=|\d[.:]\d|[(\[\s]-\d|[(\[]\d+ ?[%a-zA-Z]|\d ?(%|dB)")


def rows_of_arrows(lines: list[str]) -> list[Row]:
    """Return a row for each link, or no rows unless every line is a chain of arrows or a single id.

    >>> [row.cells for row in rows_of_arrows(["a -> b -> c", "d"])]
    [['a', 'b'], ['b', 'c'], ['d']]
    """
    rows = []
    for number, line in enumerate(lines, 1):
        if not line.strip() or is_comment_line(line):
            continue
        line_rows = _rows_of_line(line)
        if not line_rows:
            return []
        rows += [Row(number, cells) for cells in line_rows]
    links = [row.cells for row in rows if row.cells[1:]]
    if not links:
        return []
    # This extends the cells of the rows in place.
    _add_alternative_ends(links)
    return rows


def directions_in(line: str) -> list[int]:
    """Return 1 for each arrow in the line that points to the right, -1 to the left, and 0 both ways or nowhere.

    >>> directions_in("a -> b <- c <-> d -- e")
    [1, -1, 0, 0]
    """
    marks = (found[0] for found in _ARROW.finditer(_body_of(line)))
    return [(mark[-1] in ">→⇒⟶") - (mark[0] in "<←") for mark in marks]


def _body_of(line: str) -> str:
    return line.partition(" # ")[0].strip().removesuffix(";")


def _rows_of_line(line: str) -> list[list[str]]:
    """Return the cells of each link in the line, its single id, or nothing if the line is something else."""
    ends, has_weight = _split_at_arrows(line)
    if not _are_ids(ends):
        return []
    if len(ends) == 1:
        return [] if _is_phrase(ends[0]) else [ends]
    # The cell DATA stands in for the weight, whose value is not kept.
    return [[a, b, DATA] if has_weight else [a, b] for a, b in pairwise(ends)]


def _split_at_arrows(line: str) -> tuple[list[str], bool]:
    """Return the texts between the arrows without their quotes, and whether a weight followed the last text.

    >>> _split_at_arrows('"a" -> b: 0.5;')
    (['a', 'b'], True)
    """
    # Each arrow becomes a line break. Group 1 restores the id that the pattern consumes in a link such as `12-13`.
    ends = [end.strip() for end in _ARROW.sub(r"\1\n", _body_of(line)).split("\n")]
    weight = _WEIGHT.fullmatch(ends[-1][:200]) if len(ends) > 1 else None
    if weight:
        # The pattern has three alternatives, each of which captures the id before the weight.
        ends[-1] = weight[1] or weight[2] or weight[3]
    return [end[1:-1] if end.startswith('"') and end.endswith('"') else end for end in ends], bool(weight)


def _are_ids(ends: list[str]) -> bool:
    """Return whether the texts are names. Around a single arrow, it is enough that the adjacent words are names.

    >>> _are_ids(["t=3 a", "b q=9"]), _are_ids(["a,1", "b"])
    (True, False)
    """
    if re.search(r'[,\t"]', "".join(ends)):
        return False
    return all(map(is_name, ends)) or (len(ends) == 2 and all(map(is_name, _next_to_arrow(ends))))


def _is_phrase(text: str) -> bool:
    """Return whether a line without an arrow has several words, or may be a link such as `12-a3`."""
    return BLANK in text or "-" in text[1:-1].lstrip("0123456789")[:1]


def _next_to_arrow(ends: list[str]) -> list[str]:
    """Return the last word before the arrow and the first word after it."""
    return [ends[0].rpartition(BLANK)[2], ends[1].partition(BLANK)[0].rstrip(":;")]


def _add_alternative_ends(links: list[list[str]]) -> None:
    """If the ids may be only the words next to the arrows, add these and the text before them as further columns."""
    if _has_text_around_ids(links):
        for cells in links:
            cells[2:] = [*_next_to_arrow(cells), cells[0].rpartition(BLANK)[0]]


def _has_text_around_ids(links: list[list[str]]) -> bool:
    """Return whether the sides include measurements, or the words next to the arrows recur more often than the sides.

    >>> _has_text_around_ids([["LINK a", "b"], ["LINK b", "c"]])
    True
    >>> _has_text_around_ids([["barn", "old mill"], ["old mill", "well"]])
    False
    """
    recurring = _on_both_sides(links)
    if any(BLANK in name for name in recurring):
        return False
    if any(BLANK in end and (_MEASURED.search(end) or not is_name(end)) for end in chain(*links)):
        return True
    return len(_on_both_sides(list(map(_next_to_arrow, links)))) > len(recurring)


def _on_both_sides(links: list[list[str]]) -> set[str]:
    return {link[0] for link in links} & {link[1] for link in links}
