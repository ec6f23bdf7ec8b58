"""From text to rows of cells: what divides the cells, quotes, comments, and links drawn with arrows.

Where tabs, semicolons, bars or commas divide most lines, `csv` reads them and blanks belong to the cells. Otherwise blanks
divide, and an id with blanks stands in double quotes, as in JSON.
"""

import csv
import json
import re
from itertools import chain
from typing import NamedTuple

from engine.core.errors import ScenarioError
from engine.networks.formats.cells import FAILED, FOOTER, is_name, number_in
from engine.networks.formats.format import SAMPLE, Content
from engine.networks.formats.parsed_table import DATA, Row

OUR_EDGE_LIST = "# edge list"
"""The beginning of those that we write: every cell is an id, as it stands."""

BLANK = " "
MAX_LINE = 10_000

_COMMENT = re.compile(r"(?:#+|%+|//)(?=\s|$)|[%]|#[/!-]")
_SEP = re.compile(r'"?sep=(.)"?[,;\t]*', re.IGNORECASE)
_DATA = re.compile(r"[\s,;|]\{(?:['\"](?=[^:{]*:)|\}$)")
_ENCLOSED = re.compile(r'"[^"]*"|\([^()]*\)')
_PAIR = re.compile(r"[(\[][^()\[\],]*,[^()\[\]]*[)\]],?")
# A bare hyphen is an arrow only in a line without blanks. In `1-2 3-4`, it belongs to the names.
_ARROW = re.compile(r"<?[-=]{1,3}>|<-{1,3}|-{2,3}|[→←↔⇒⇔⟶—–]|\s-\s|(?<=^\w)-(?=\w$)|^([^\s-]*\d)-(?=\d+$)")
_WEIGHT = re.compile(r"([^:]*[^\s:]): ?[\d.]+|(.*[^\s:]):? \d*\.\d+|(\d+) \d+")
_MEASURED = re.compile(r"=|\d[.:]\d|[(\[\s]-\d|[(\[]\d+ ?[%a-zA-Z]|\d ?(%|dB)")
_BARS_IN_NAMES = re.compile(r"\w++\|\w++[,;\s]++\w++\|\w++(?:[,;\s].*)?")
_FAILED = re.compile("|".join(map(re.escape, FAILED)))
_SPECIAL = re.compile(r'[",;#(]')
_RULE = re.compile(r"(?=.*[-=_~*─━═]{2})[-=_~*+|:,;\s\u2500-\u257f]+|" + FOOTER)
_TUPLE = re.compile(r"(?<![^,])\(-?\d+(?:, ?-?\d+)+\)(?![^,])")
_ARRAY = re.compile(r"\s*\[(?:\[[-+\d.e\s]+\]\s*)+\]\s*")
_DECIMAL = re.compile(r"[+-]?\d+,\d+°?")
_FIELD = re.compile(
    r'\s*(?:(?P<quoted>"(?:[^"\\]|\\.)*")|(?P<plain>\([^()"]*\)|[^\s,;"][^\s,;"]*))?\s*(?P<divider>[,;]?)'
)


class Rows(NamedTuple):
    """All rows that say something, and what divides their cells."""

    rows: list[Row]
    divider: str


def rows_in(content: Content) -> Rows:
    """The rows of a text, without empty margins. Raises ScenarioError."""
    rows, divider = _divided(content)
    filled = {k for row in rows if not row.is_comment for k, cell in enumerate(row.cells) if cell} or {0}
    left, right = min(filled), max(filled) + 1
    for _, cells, is_comment in rows:
        cells[:] = [*cells[0 if is_comment else left : right], *filter(None, cells[right:])]
    return Rows([row for row in rows if any(row.cells)], divider)


def _divided(content: Content) -> tuple[list[Row], str]:
    lines = content.text.split("\n")
    if content.text.lstrip().startswith("[("):  # print(graph.edges)
        lines = re.sub(r"\), *(?=\()", ")\n", content.text.strip()[1:].removesuffix("]")).split("\n")
    elif _ARRAY.fullmatch(content.text):  # print(array), which wraps long rows
        lines = [BLANK.join(row.replace("[", "").split()) for row in content.text.split("]")]
    declared = _SEP.fullmatch(lines[0].rstrip(BLANK))
    if declared or (content.is_k7 and content.text.lstrip().startswith("{")):
        lines[next(k for k, line in enumerate(lines) if line.strip())] = ""
    for number, line in enumerate(lines if len(lines) <= 3 else (), 1):
        if len(line) > MAX_LINE:  # the rows of a matrix may be long, but one endless line is no table
            allowed = f"lines of at most {MAX_LINE:,} characters"
            raise ScenarioError(f"{content.name}, line {number}", line[:30] + "…", allowed, "line too long")
    if content.text.startswith(OUR_EDGE_LIST):
        return _by_blanks(content, lines), BLANK
    lines = ["" if _RULE.fullmatch(line) else line for line in lines]
    said = [line.strip() for line in lines if line.strip() and not _is_comment(line)]
    if said and not declared and all(map(_PAIR.fullmatch, said)):
        lines = [line if _is_comment(line) else _unwrapped(line) for line in lines]
    elif not declared and (drawn := _by_arrows(lines)):
        return drawn, "->"
    said = [line.strip(BLANK) for line in lines if line.strip() and not _is_comment(line)][:SAMPLE]
    said = [line[: found.end()] if (found := _DATA.search(line)) else line for line in said]
    divider = declared[1] if declared else _divider(said)
    if divider in (",", BLANK) and not declared and _has_decimal_commas(said):
        lines, divider = [re.sub(r"(?<=\d),(?=\d)", ".", line) for line in lines], BLANK
    for k, line in enumerate(map(str.rstrip, lines)):  # NetworkX's attributes become one cell
        if line.endswith("}") and (found := _DATA.search(line)):
            lines[k] = line[: found.start()].rstrip(" ,") + divider.replace('"', BLANK) + DATA
    if divider in (BLANK, '"'):
        return _by_blanks(content, lines), BLANK
    return _by_divider(content, lines, divider), divider


def _is_comment(line: str) -> bool:
    return line.lstrip().startswith(("#", "%", "//")) and not line.lstrip().startswith(FAILED)


def _unwrapped(line: str) -> str:
    """`('a', 'b'),` as a line of CSV."""
    ends, brace, data = line.strip().removesuffix(",")[1:-1].partition("{")
    return re.sub(r"'([^'\"]*)'", r'"\1"', ends) + brace + data


def _by_arrows(lines: list[str]) -> list[Row]:
    """A row a link, if all lines are like `a -> b` or `a -- b -- c`; else none."""
    rows = []
    for number, line in enumerate(lines, 1):
        if not line.strip() or _is_comment(line):
            continue
        body = line.partition(" # ")[0].strip().removesuffix(";")
        ends = [end.strip() for end in _ARROW.sub(r"\1\n", body).split("\n")]
        if weight := len(ends) > 1 and _WEIGHT.fullmatch(ends[-1][:200]):
            ends[-1] = weight[1] or weight[2] or weight[3]
        ends = [end[1:-1] if end.startswith('"') and end.endswith('"') else end for end in ends]
        names = _next_to_arrow(ends) if len(ends) == 2 and not all(map(is_name, ends)) else ends
        if not all(map(is_name, names)) or re.search(r'[,\t"]', "".join(ends)):
            return []
        if len(ends) == 1:
            if BLANK in ends[0] or "-" in ends[0][1:-1].lstrip("0123456789")[:1]:
                return []
            rows.append(Row(number, ends))
        rows += [Row(number, [*ends[k : k + 2], *([DATA] if weight else [])]) for k in range(len(ends) - 1)]
    links = [row.cells for row in rows if row.cells[1:]]
    words = [_next_to_arrow(cells) for cells in links]
    whole, single = ({link[0] for link in found} & {link[1] for link in found} for found in (links, words))
    has_more = any(BLANK in end and (_MEASURED.search(end) or not is_name(end)) for end in chain(*links))
    if not any(BLANK in name for name in whole) and (has_more or len(single) > len(whole)):
        for cells, pair in zip(links, words, strict=True):  # further columns, from which the user chooses
            cells[2:] = [*pair, cells[0].rpartition(BLANK)[0]]
    return rows if links else []


def _next_to_arrow(ends: list[str]) -> list[str]:
    return [ends[0].rpartition(BLANK)[2], ends[1].partition(BLANK)[0].rstrip(":;")]


def _divider(lines: list[str]) -> str:
    """The first mark that divides most lines; captions above the table do not count."""
    bare = [_ENCLOSED.sub("q", line).partition(" # ")[0] for line in lines]
    best, most = BLANK, 0
    for mark in "\t;|,":
        has_mark = [mark in (line.removesuffix(";") if line.count(";") == 1 else line) for line in bare]
        if True not in has_mark[:20] or (mark == "|" and all(map(_BARS_IN_NAMES.fullmatch, bare))):
            continue
        start, count = has_mark.index(True), sum(has_mark)
        cells = {cell.strip() for line in bare if mark in line for cell in line.split(mark)}
        others = sum(len(s.split()) > 1 and mark not in s and s not in cells for s in bare[start:])
        if count > max(others, most) and (count > 1 or start == 0):
            best, most = mark, count
    # `1<tab>2 0.5`: numbers are divided by whatever is between them.
    numbers = [line.split() for line in bare if BLANK in line.strip()]
    if best == "\t" and numbers and all(number_in(cell) is not None for row in numbers for cell in row):
        return BLANK
    return best


def _has_decimal_commas(lines: list[str]) -> bool:
    """Whether the lines are like `barn 10,5 20,5`."""
    return any("," in line for line in lines) and all(
        all(_DECIMAL.fullmatch(word) for word in words if "," in word)
        and (len(words) > 2 or (len(words) == 2 and all(number_in(word) is not None for word in words)))
        for words in (line.split() for line in lines if "," in line)
    )


def _by_divider(content: Content, lines: list[str], divider: str) -> list[Row]:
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
    ended = (line + "\n" for line in lines)
    reader = csv.reader(ended, delimiter=divider, skipinitialspace=True, strict=True, escapechar=escape)
    rows, number = [], 1
    try:
        for row in reader:
            cells = [BLANK.join(cell.split()) if "\n" in cell else cell.strip() for cell in row]
            if any(cell.strip("-:=") for cell in cells):  # neither empty nor a rule
                rows.append(Row(number, cells, _is_comment(lines[number - 1])))
            number = reader.line_num + 1
    except csv.Error:
        where, allowed = f"{content.name}, line {number}", 'text in double quotes, "" for a quote inside'
        raise ScenarioError(where, lines[number - 1][:60], allowed, "broken quotes") from None
    return rows


def _by_blanks(content: Content, lines: list[str]) -> list[Row]:
    rows: list[Row] = []
    for number, line in enumerate(lines, 1):
        body, is_comment = line.strip(), _is_comment(line)
        is_plain = is_comment or not _SPECIAL.search(_FAILED.sub("", body))
        if cells := body.split() if is_plain else _fields(body, f"{content.name}, line {number}"):
            above = rows[-1].cells if rows and not rows[-1].is_comment else []
            is_indented = len(above) - 1 == len(cells) > 1 and line.startswith(BLANK * (len(above[0]) + 2))
            is_indented = is_indented and (not above[0] or not lines[rows[-1].line - 1].startswith(BLANK))
            rows.append(Row(number, [""] * is_indented + cells, is_comment))  # pandas prints an index so
    return rows


def _fields(body: str, where: str) -> list[str]:
    """The fields of one line, up to a comment. `gateway #1` has none."""
    cells: list[str] = []
    at = 0
    while at < len(body) and (body[at] != "#" or (len(cells) == 1 and body[at + 1 : at + 2].isdigit())):
        found = _FIELD.match(body, at)
        assert found is not None
        try:
            if found.end() == at:
                raise ValueError("a quote that is not closed")
            cells.append(str(json.loads(found["quoted"])) if found["quoted"] else found["plain"] or "")
        except ValueError:
            allowed = 'text in double quotes, \\" inside'
            raise ScenarioError(where, body[at : at + 60], allowed, "broken quotes") from None
        at = found.end()
    return cells
