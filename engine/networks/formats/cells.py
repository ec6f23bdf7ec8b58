"""Interprets single cells of a table: numbers as people write them, names, and ids that must stay text in a spreadsheet."""

import json
import re
import unicodedata
from collections.abc import Sequence

COUNTED = "(?:links|edges|nodes|rows|records|entries|connections|devices|sensors)"
"""A pattern for what the line below a table counts."""

FOOTER = r"\(?\d+ rows? (?:in set|selected|affected)[.)]?(?: \([\d.]+ \w+\))?\s*|Completion time: \S+\s*"
"""A pattern for the line that a database client prints below the result of a query."""

TOTAL = re.compile(
    rf"(?:(?:grand |sub ?)?totals?|(?:total |number of |total number of ){COUNTED}|total (?:result|général|general)"
    r"|sum|average|avg|mean|median|count|(?:gesamt|zwischen)?summe|(?:gesamt|teil)?ergebnis|gesamt|insgesamt|anzahl"
    r"|mittelwert|durchschnitt|totale(?: complessivo| generale)?|(?:eind)?totaal|totalt|somme|somma|suma|summa"
    r"|moyenne|promedio|gemiddelde|razem|celkem|toplam|итого|всего|合計|総計|小計|合计|总计|平均|합계)(?: ?[:(].*)?",
    re.IGNORECASE,
)
"""What the first cell of a row of totals says."""

NO_VALUE = ("n/a", "#n/a", "n.a.", "-", "--", "–", "—", "?", "(none)", "(null)", "<na>", "\\n")
"""The marks for a missing value that can never be the name of a node, in lower case."""

NO_ENTRY = ("-", "inf", "+inf", "-inf", "infinity", "∞", "nan")
"""What a matrix has where there is no link, besides 0."""

ERRORS = ("#REF!", "#NAME?", "#VALUE!", "#DIV/0!", "#NUM!", "#NULL!", "#SPILL!", "#CALC!")
"""What a spreadsheet shows for a formula that has failed."""

UNCOMPUTED = "=formula without a stored value"
"""The text for a workbook cell whose formula has no stored value, as programs other than spreadsheets write it."""

FAILED = (*ERRORS, "#N/A", UNCOMPUTED)
"""What is never the id of a node. Where a cell may be empty, `#N/A` counts as empty."""

FLAGS = dict.fromkeys(("yes", "on", "y", "true", "ja", "wahr"), 1.0) | dict.fromkeys(
    ("no", "off", "n", "false", "nein", "falsch"), 0.0
)
"""Words for yes and no, in lower case, with their values."""

STATES = FLAGS | {
    word: level
    for level, words in (
        (1.0, "up ok active connected connect enabled online alive add added"),
        (0.0, "down failed broken dead inactive disconnected disconnect disabled offline remove removed"),
    )
    for word in words.split()
}
"""Words that say whether a link exists, in lower case, with their values."""

FAILURE = re.compile(
    r"fail(ed|ure)?|error|(?!not? ).*(time[ d]{0,2}out|unreachable)\.?|lost|no (reply|response|link)"
)
"""What a log says about a probe that did not arrive, in lower case."""

MISSING = ("", "na", "nan", "null", "none", *NO_VALUE)
"""The marks for a missing number, in lower case."""

MOMENT = re.compile(
    r"\d{4}-\d\d-\d\d(?:[T ].*)?|\d\d?([./])\d\d?\1\d{4}(?:,? .*)?|\d{4}([-/.])\d\d?\2\d\d?(?:T|,? +)\d\d?:.*"
    r"|\d{4}/\d\d/\d\d|\d\d?:\d\d(?::\d\d(?:[.,]\d+)?(?: ?(?:UTC|GMT|Z))?|(?::[\d.,]+)?\s?(?i:[ap]\.?m\.?))"
)
"""A date or a time of day."""

SEPARATOR = re.compile(r"[,;](?! ?[JS]r\b)")
"""What divides the ids in a list. `Lee, Jr.` is a name."""

METRES = {"m": 1.0, "km": 1000.0, "cm": 0.01, "mm": 0.001, "ft": 0.3048, "feet": 0.3048}

_ENTRIES = dict.fromkeys(("", "0", *NO_ENTRY, *NO_VALUE, "na"), 0.0) | {"1": 1.0, "x": 1.0} | FLAGS
_NUMBER = re.compile(r"[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d{1,3})?", re.ASCII)
_GROUPED = re.compile(r"[+-]?\d{1,3}([,. '’\u00a0\u202f])\d{3}(?:\1\d{3})*(?:(?!\1)[.,]\d+)?", re.ASCII)
_WITH_UNIT = re.compile(r"(.*[\d.])\s?([a-z]+)")
_ANGLE = re.compile(
    r"([NSEW]?) ?([+-]?[\d.,]+) ?(?:[°º]|deg)? ?(?:([\d.,]+) ?['′] ?)?(?:([\d.,]+) ?(?:\"|″|'') ?)?([NSEW]?)"
)
_PLAIN = str.maketrans(",\u2212－．０１２３４５６７８９", ".--.0123456789")
_INTEGER = re.compile(r"0|-?[1-9]\d{0,14}", re.ASCII)
_TUPLE = re.compile(r"\(-?\d+(, ?-?\d+)+\)")
_IPV6_PREFIX = re.compile(r"(?:[0-9a-fA-F]{1,4}:){1,7}:")
_SYNTAX = re.compile(
    r"[=<>{}\[\];$`|→←↔]|\w\(|^[*(!]|^/[/*]|[:,!?]$|: |\w{4}\.$|^\W+$|^\d\d:\d\d:\d\d(\.\d+)?$"
)


def is_number(cell: str) -> bool:
    """Return whether the cell is a number as programs write it, without a decimal comma or groups of digits."""
    return _NUMBER.fullmatch(cell) is not None


def number_in(cell: str) -> float | None:
    """Return the number in the cell, which may have a decimal comma or groups of digits, or None."""
    if len(cell) > 60:
        return None
    if _NUMBER.fullmatch(cell):  # the usual case, without the cost of translating
        return float(cell)
    # This turns a decimal comma into a point, and Unicode minus signs and full-width digits into ASCII.
    plain = cell.translate(_PLAIN)
    if is_number(plain):
        return float(plain)
    # What remains is a number such as `1,234.5` or `1 234,5`. The first group captures its thousands separator.
    grouped = _GROUPED.fullmatch(cell)
    return float(cell.replace(grouped[1], "").replace(",", ".")) if grouped else None


def quantity_in(cell: str) -> float | None:
    """The number in a cell such as `95%` or `3 km`, whatever its unit."""
    return number_in(re.sub(r"(?<=\d)(?: ?%| [a-z]+)$", "", cell[:61]))


def entry_in(cell: str) -> float | None:
    """Return the number in a cell of an adjacency matrix, or None. `x` and "yes" are 1; an empty cell and "no" are 0."""
    return _ENTRIES.get(cell.lower(), quantity_in(cell))


def metres_in(cell: str, scale: float = 1.0) -> float | None:
    """Return a length such as `12,5` or `3 km` in metres, or None. `scale` is the metres per unit if the cell has none."""
    with_unit = _WITH_UNIT.fullmatch(cell[:60])
    if with_unit and with_unit[2] in METRES:
        cell, scale = with_unit[1], METRES[with_unit[2]]
    number = number_in(cell)
    return None if number is None else number * scale


def degrees_in(cell: str) -> float | None:
    """Return an angle such as `48.1`, `48,1°`, `11.5 W` or `48°6'4"N` in degrees, or None. South and west are negative."""
    if (number := number_in(cell)) is not None:
        return number
    match = _ANGLE.fullmatch(cell.replace("\u2212", "-")) if len(cell) < 60 else None
    if match is None:
        return None
    # The groups are a leading compass letter (1), degrees (2), minutes (3), seconds (4) and a trailing letter (5).
    degrees, minutes, seconds = (number_in(match[k] or "0") for k in (2, 3, 4))
    if degrees is None or minutes is None or seconds is None:
        return None
    is_negative = match[2].startswith("-") or (match[1] or match[5]) in ("S", "W")
    return (abs(degrees) + minutes / 60 + seconds / 3600) * (-1 if is_negative else 1)


def is_name(cell: str) -> bool:
    """Return whether the cell looks like the name of a node, and not like part of a sentence, a program or a log."""
    if cell.isalnum() or _TUPLE.fullmatch(cell) or _IPV6_PREFIX.fullmatch(cell):
        return True
    return 0 < len(cell) <= 200 and cell.count(" ") < 5 and _SYNTAX.search(cell) is None


def names_total(cell: str) -> bool:
    """Return whether the cell may be the label of a total, if it is beside an empty id or at the edge of a matrix."""
    return cell == "All" or TOTAL.fullmatch(cell) is not None  # pandas calls its margins All


def listed_in(cell: str) -> list[str]:
    """The ids in a cell such as `2;3` or `['b', 'c']`."""
    return [part for part in re.split(r"[\s,;|'\[\]{}]+", cell) if part]


def is_bracketed(cell: str) -> bool:
    """Whether square brackets or braces enclose the whole cell."""
    return cell[:1] + cell[-1:] in ("[]", "{}")


def lists_among(cells: Sequence[str], nodes: set[str]) -> dict[str, list[str]]:
    """Return the node ids in each cell that lists several ids, such as `b;c`, by cell. `nodes` are the known ids.

    Cells in brackets are always lists. A separator applies to all cells if it reveals a known node in any cell.
    """
    unknown_cells = [cell for cell in cells if cell not in nodes]
    ids_by_cell = {cell: listed_in(cell) for cell in unknown_cells if is_bracketed(cell)}
    # The separators are tried in turn, each on the cells that no earlier separator has split.
    for separator in (rf"{SEPARATOR.pattern}|[|\t]", ";", " "):
        parts = {
            c: [part.strip(" '") for part in re.split(separator, c)]
            for c in unknown_cells
            if c not in ids_by_cell
        }
        split_cells = {cell: ids for cell, ids in parts.items() if ids[1:]}
        # A space may also be part of one name, such as `Lab 2`, so it needs more evidence.
        if separator == " ":
            split_cells = {c: ids for c, ids in split_cells.items() if _are_ids(ids, nodes)}
        if not all(map(nodes.isdisjoint, split_cells.values())):
            ids_by_cell |= split_cells
    # A known id in single quotes is a list of one node.
    return ids_by_cell | {
        cell: [cell[1:-1]] for cell in unknown_cells if cell[:1] == "'" and cell[1:-1] in nodes
    }


def _are_ids(words: list[str], nodes: set[str]) -> bool:
    """Whether the words may be separate ids. `Lab 2` and `2 West` are names, even if 2 is a node."""
    begins_with_node = words[0] in nodes and not words[0].isdigit()
    # The last test holds if the words are either all numbers or all not numbers.
    return begins_with_node or nodes.issuperset(words) or len({*map(str.isdigit, words)}) == 1


def spelling_of(name: str) -> str:
    """Return a normalised form of a node id, by which ids that look alike can be found.

    It ignores case, spacing, Markdown emphasis, a final dot, invisible characters and Unicode variants. Names of one or
    two characters keep their case and punctuation.
    """
    if name[1:3] == "e+" and re.fullmatch(r"[1-9]e\+[01][0-9]", name):  # R writes 100000 as 1e+05
        return f"{float(name):.0f}"
    if not name.isascii():
        # The Unicode category Cf has the invisible formatting characters, such as the zero-width space.
        name = "".join(c for c in unicodedata.normalize("NFKC", name) if unicodedata.category(c) != "Cf")
    return " ".join(name.strip("*`").casefold().split()).removesuffix(".") if len(name) > 2 else name


def are_alike(these: Sequence[str], those: Sequence[str]) -> bool:
    """Return whether two columns correspond one to one, as the ids and the names of the same nodes do."""
    pairs = set(zip(these, those, strict=False))
    return len(these) == len(those) and len(pairs) == len(set(these)) == len(set(those))


def _is_changed_by_spreadsheets(text: str) -> bool:
    """Return whether the text would be read as a formula, a number in another spelling, or a total."""
    bare = text.lstrip("'")
    if _INTEGER.fullmatch(bare):
        return False
    return (
        bare.startswith(("=", "+", "-", "@", *FAILED)) or is_number(bare) or TOTAL.fullmatch(bare) is not None
    )


def as_cell(text: str) -> str:
    """Return an id as a CSV cell. An apostrophe keeps a spreadsheet from taking it for a formula or a number."""
    text = "'" + text if _is_changed_by_spreadsheets(text) else text
    return text if _is_plain(text) and not text.startswith("//") else '"' + text.replace('"', '""') + '"'


def from_cell(cell: str) -> str:
    """The id without the apostrophe that `as_cell` adds, or the formula `="007"` with which others keep it a text."""
    if re.fullmatch(r'="[^"]+"', cell):
        return cell[2:-1]
    return cell[1:] if cell.startswith("'") and _is_changed_by_spreadsheets(cell) else cell


def as_field(text: str) -> str:
    """Return an id as a field of an edge list: plain, or as a JSON string in which nothing begins like a formula."""
    if _INTEGER.fullmatch(text) or (_is_plain(text.removeprefix("!") or "!") and text[0] not in "-@/"):
        return text
    quoted = json.dumps(text, ensure_ascii=False)
    # A spreadsheet may begin a cell after any of these delimiters, so a formula sign there becomes a JSON escape.
    return re.sub(r'(?<=[,; "])[=+@-]', lambda sign: f"\\u{ord(sign[0]):04x}", quoted)


def _is_plain(text: str) -> bool:
    """Return whether the text can be written without quotes."""
    return text.isascii() and all(c.isalnum() or c in "._-:/@" for c in text)
