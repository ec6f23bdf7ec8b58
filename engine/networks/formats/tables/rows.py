"""Divides the text of a table into rows of cells, taking account of quotes, comments and arrows.

If tabs, semicolons, bars or commas divide most lines, `csv` reads them, and spaces belong to the cells. Otherwise white
space divides the cells, and an id with spaces needs double quotes, as in JSON.
"""

import csv
import json
import re
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import FAILED, FOOTER
from engine.networks.formats.format import SAMPLE, Content
from engine.networks.formats.parsed_table import DATA, Row
from engine.networks.formats.tables.arrows import rows_of_arrows
from engine.networks.formats.tables.delimiters import BLANK, divider_of, has_decimal_commas, is_comment_line

OUR_EDGE_LIST = "# edge list"
"""The beginning of the edge lists that Ringcast writes. In these, every cell is read literally as an id."""

MAX_LINE = 10_000

_COMMENT = re.compile(r"(?:#+|%+|//)(?=\s|$)|[%]|#[/!-]")
_SEP = re.compile(r'"?sep=(.)"?[,;\t]*', re.IGNORECASE)
_DATA = re.compile(r"[\s,;|]\{(?:['\"](?=[^:{]*:)|\}$)")
_ATTRIBUTE = re.compile(r"""[{,] ?(['"])([^'"]{1,100})\1: ?(?:np\.\w+\()?('[^']*'|"[^"]*"|[^,(){}]*)""")
_PAIR = re.compile(r"[(\[][^()\[\],]*,[^()\[\]]*[)\]],?")
_FAILED = re.compile("|".join(map(re.escape, FAILED)))
_SPECIAL = re.compile(r'[",;#(]')
_RULE = re.compile(r"(?=.*[-=_~*─━═]{2})[-=_~*+|:,;\s\u2500-\u257f]+|" + FOOTER)
_TUPLE = re.compile(r"(?<![^,])\(-?\d+(?:, ?-?\d+)+\)(?![^,])")
_ARRAY = re.compile(r"\s*\[(?:\[[-+\d.e\s]+\]\s*)+\]\s*")
_FIELD = re.compile(
    r'\s*(?:(?P<quoted>"(?:[^"\\]|\\.)*")|(?P<plain>\([^()"]*\)|[^\s,;"][^\s,;"]*))?\s*(?P<divider>[,;]?)'
)


class Rows(NamedTuple):
    """The rows that are not empty, and their delimiter."""

    rows: list[Row]
    divider: str


def rows_in(content: Content) -> Rows:
    """The rows of a text, without empty margins. Raises ScenarioError."""
    rows, divider = _divided(content)
    filled = {k for row in rows if not row.is_comment for k, cell in enumerate(row.cells) if cell} or {0}
    left, right = min(filled), max(filled) + 1
    # Columns that are empty in all data rows are cut from both sides. A comment keeps its text in these columns.
    for _, cells, is_comment in rows:
        cells[:] = [*cells[0 if is_comment else left : right], *filter(None, cells[right:])]
    return Rows([row for row in rows if any(row.cells)], divider)


def _divided(content: Content) -> tuple[list[Row], str]:
    """Return the rows of the text and their delimiter, which is `->` for arrows. Raises ScenarioError."""
    lines, declared_divider = _without_preamble(content, lines_of(content.text))
    _check_line_length(content, lines)
    if content.text.startswith(OUR_EDGE_LIST):
        return _by_blanks(content, lines), BLANK
    # Ruler lines such as `-----` are emptied instead of removed, so that the line numbers stay correct.
    lines = ["" if _RULE.fullmatch(line) else line for line in lines]
    if declared_divider:
        return _split(content, lines, declared_divider)
    if _are_tuples(lines):
        lines = list(map(_unwrapped, lines))
    elif arrow_rows := rows_of_arrows(lines):
        return arrow_rows, "->"
    sample = _sample_of(lines)
    divider = divider_of(sample)
    # In lines such as `barn 10,5 20,5`, the commas are decimal marks and the spaces divide the cells.
    if divider in (",", BLANK) and has_decimal_commas(sample):
        lines, divider = [re.sub(r"(?<=\d),(?=\d)", ".", line) for line in lines], BLANK
    return _split(content, lines, divider)


def lines_of(text: str) -> list[str]:
    """Return the lines. The output of `print(graph.edges)` or `print(array)` gets one line for each link or row.

    >>> lines_of("[(1, 2), (2, 3)]")
    ['(1, 2)', '(2, 3)']
    """
    if text.lstrip().startswith("[("):
        return re.sub(r"\), *(?=\()", ")\n", text.strip()[1:].removesuffix("]")).split("\n")
    if _ARRAY.fullmatch(text):  # NumPy wraps long rows
        return [BLANK.join(row.replace("[", "").split()) for row in text.split("]")]
    return text.split("\n")


def _without_preamble(content: Content, lines: list[str]) -> tuple[list[str], str]:
    """Empty Excel's line `sep=;` or the JSON line of a K7 trace. Return the lines, and the declared delimiter if any."""
    declared = _SEP.fullmatch(lines[0].rstrip(BLANK))
    if declared or (content.is_k7 and content.text.lstrip().startswith("{")):
        lines[next(k for k, line in enumerate(lines) if line.strip())] = ""
    return lines, declared[1] if declared else ""


def _check_line_length(content: Content, lines: list[str]) -> None:
    """Raise ScenarioError for a text of a few endless lines. The many rows of a matrix may be long."""
    if len(lines) > 3:
        return
    for number, line in enumerate(lines, 1):
        if len(line) > MAX_LINE:
            allowed = f"lines of at most {MAX_LINE:,} characters"
            raise ScenarioError(f"{content.name}, line {number}", line[:30] + "…", allowed, "line too long")


def _data_lines(lines: list[str]) -> list[str]:
    return [line for line in lines if line.strip() and not is_comment_line(line)]


def _are_tuples(lines: list[str]) -> bool:
    """Return whether every line is a tuple or a list, as Python prints it.

    >>> _are_tuples(["('a', 'b'),", "('b', 'c')"])
    True
    """
    data = _data_lines(lines)
    return bool(data) and all(_PAIR.fullmatch(line.strip()) for line in data)


def _sample_of(lines: list[str]) -> list[str]:
    """Return the first lines of data without NetworkX's attributes, whose commas divide no cells."""
    sample = [line.strip(BLANK) for line in _data_lines(lines)[:SAMPLE]]
    return [line[: found.end()] if (found := _DATA.search(line)) else line for line in sample]


def _split(content: Content, lines: list[str], divider: str) -> tuple[list[Row], str]:
    """Return the rows and the delimiter that was used. NetworkX's attributes in braces become the one cell DATA."""
    # A line `sep="` may declare the quote character, which cannot be a delimiter.
    if divider == '"':
        divider = BLANK
    for k, line in enumerate(map(str.rstrip, lines)):
        if line.endswith("}") and (attributes := _DATA.search(line)):
            lines[k] = line[: attributes.start()].rstrip(" ,") + divider + DATA
    if divider == BLANK:
        return _by_blanks(content, lines), BLANK
    return _by_divider(content, lines, divider), divider


def attributes_in(line: str) -> dict[str, str]:
    """Return the attributes that NetworkX has written in braces at the end of a line, as texts.

    >>> attributes_in("a b {'pdr': np.float64(0.9), 'kind': 'wifi, 5 GHz'}")
    {'pdr': '0.9', 'kind': 'wifi, 5 GHz'}
    """
    start = _DATA.search(line)
    found = _ATTRIBUTE.findall(line, start.start()) if start else []
    return {name: value.strip("'\" ") for _, name, value in found}


def _unwrapped(line: str) -> str:
    """Return a tuple such as `('a', 'b'),` as a line of CSV. A comment stays as it is."""
    if is_comment_line(line):
        return line
    ends, brace, data = line.strip().removesuffix(",")[1:-1].partition("{")
    return re.sub(r"'([^'\"]*)'", r'"\1"', ends) + brace + data


def _by_divider(content: Content, lines: list[str], divider: str) -> list[Row]:
    """Return the rows of lines with a delimiter, after adapting the dialects of NetworkX and R to `csv`."""
    # A quote in a comment opens nothing.
    lines = [line.replace('"', "") if _COMMENT.match(line.lstrip()) else line for line in lines]
    if divider == ",":  # NetworkX writes the node (0, 1) without quotes
        lines = [line if '"' in line else _TUPLE.sub(r'"\g<0>"', line) for line in lines]
    if re.fullmatch(r'("[^"]*"[,;\t]?)+', lines[0]):  # R quotes all text, so that its bare NA is no name
        lines = [re.sub(r'(?<="[,;\t])NA(?![^,;\t])|^NA(?=[,;\t]")', "N/A", line) for line in lines]
    try:
        return _csv_rows(content, lines, divider, None)
    except ScenarioError:  # some programs write \" for a quote, and people a blank after one
        tidy = [re.sub(rf'" +(?={re.escape(divider)}|$)', '"', line) for line in lines]
        return _csv_rows(content, tidy, divider, "\\")


def _csv_rows(content: Content, lines: list[str], divider: str, escape: str | None) -> list[Row]:
    """Parse the lines with `csv`, and leave out empty rows and ruler lines. Raises ScenarioError."""
    terminated_lines = (line + "\n" for line in lines)
    reader = csv.reader(
        terminated_lines, delimiter=divider, skipinitialspace=True, strict=True, escapechar=escape
    )
    rows, line_number = [], 1
    try:
        for row in reader:
            cells = [BLANK.join(cell.split()) if "\n" in cell else cell.strip() for cell in row]
            if any(cell.strip("-:=") for cell in cells):  # neither empty nor a rule
                rows.append(Row(line_number, cells, is_comment_line(lines[line_number - 1])))
            # A quoted cell may span several lines, so the line of the next row comes from the reader.
            line_number = reader.line_num + 1
    except csv.Error:
        where, allowed = f"{content.name}, line {line_number}", 'text in double quotes, "" for a quote inside'
        raise ScenarioError(where, lines[line_number - 1][:60], allowed, "broken quotes") from None
    return rows


def _by_blanks(content: Content, lines: list[str]) -> list[Row]:
    """Return the rows of lines that white space divides. Raises ScenarioError for broken quotes."""
    rows: list[Row] = []
    for number, line in enumerate(lines, 1):
        body, is_comment = line.strip(), is_comment_line(line)
        # Only a line with quotes, separators, parentheses or a trailing comment needs the slower parser.
        is_plain = is_comment or not _SPECIAL.search(_FAILED.sub("", body))
        cells = body.split() if is_plain else _fields(body, f"{content.name}, line {number}")
        if not cells:
            continue
        if rows and _omits_first_cell(line, cells, rows[-1], lines[rows[-1].line - 1]):
            cells.insert(0, "")
        rows.append(Row(number, cells, is_comment))
    return rows


def _omits_first_cell(line: str, cells: list[str], above: Row, line_above: str) -> bool:
    """Return whether the line is indented instead of repeating the first cell, as pandas prints a repeated index.

    >>> rows("a  b  0.9", "   c  0.8")[1].cells
    ['', 'c', '0.8']
    """
    # The line must have at least two cells, and exactly one fewer than the row above.
    if above.is_comment or not len(above.cells) - 1 == len(cells) > 1:
        return False
    first = above.cells[0]
    # The indentation must cover the first cell above. That row must be unindented, unless it omits its first cell too.
    return line.startswith(BLANK * (len(first) + 2)) and (not first or not line_above.startswith(BLANK))


def _fields(body: str, where: str) -> list[str]:
    """Return the fields of a line with quotes, up to a comment. `#1` after the first field is an id, not a comment."""
    cells: list[str] = []
    offset = 0
    while offset < len(body) and (
        body[offset] != "#" or (len(cells) == 1 and body[offset + 1 : offset + 2].isdigit())
    ):
        match = _FIELD.match(body, offset)
        assert match is not None
        try:
            if match.end() == offset:
                raise ValueError("a quote that is not closed")
            cells.append(str(json.loads(match["quoted"])) if match["quoted"] else match["plain"] or "")
        except ValueError:
            allowed = 'text in double quotes, \\" inside'
            raise ScenarioError(where, body[offset : offset + 60], allowed, "broken quotes") from None
        offset = match.end()
    return cells
