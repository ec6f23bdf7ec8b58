"""Reads the sheets of an Excel workbook and the values of their cells (ECMA-376, part 1, section 18).

`openpyxl.load_workbook` also parses fonts, charts, names and much else, in a time that no limit on the file's size bounds.
So only the parts that hold values are read here, and openpyxl interprets references, number formats and dates.
"""

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache

from openpyxl.styles.numbers import BUILTIN_FORMATS, is_date_format, is_timedelta_format
from openpyxl.utils.cell import coordinate_to_tuple, range_boundaries
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH, from_excel, from_ISO8601

from engine.core.errors import ScenarioError
from engine.networks.formats.number_formats import Formatted, NumberFormat, as_shown
from engine.networks.formats.workbook_parts import Element, Parts

WORKBOOK, RELATIONS, STYLES = "xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/styles.xml"
MOST_COLUMNS = 18_278
"""A to ZZZ."""
LONGEST_FORMAT = 255
"""Characters of a number format, as in Excel."""


@dataclass
class Sheet:
    """A sheet of cells, and the part that holds them."""

    title: str
    is_visible: bool
    path: str


@dataclass
class Cells:
    """The cells of a sheet. Rows count from 1, and columns from 0.

    rows: the values by row and column. merges: by row, the first column and last row of the ranges that begin there.
    """

    rows: dict[int, dict[int, object]] = field(default_factory=dict)
    merges: dict[int, list[tuple[int, int]]] = field(default_factory=dict)


class Workbook:
    """The sheets of a workbook. Raises ScenarioError if it is too big, and other errors if it is damaged."""

    def __init__(self, parts: Parts) -> None:
        self._parts, self._epoch = parts, WINDOWS_EPOCH
        self._strings: list[str] = []
        self._styles: list[int] = []  # the number format of each style
        self._formats = dict(BUILTIN_FORMATS)
        self._kind_of = cache(self._kind_of_format)
        self.sheets: list[Sheet] = []
        related = dict(self._related())
        for parent, tag, attributes, _ in parts.elements(WORKBOOK):
            if (parent, tag) == ("workbook", "workbookPr") and attributes.get("date1904") in ("1", "true"):
                self._epoch = MAC_EPOCH
            elif (parent, tag) == ("sheets", "sheet"):
                id = next((value for name, value in attributes.items() if name.endswith(":id")), "")
                kind, path = related[id] if id else ("", "")
                is_visible = attributes.get("state", "visible") == "visible"
                if (
                    kind in ("worksheet", "")
                    and is_visible
                    and "name" in attributes
                    and path not in parts.paths
                ):
                    problem = "a damaged Excel workbook: the content of this sheet is missing"
                    raise ScenarioError(
                        parts.name, attributes["name"][:40], "an intact copy of the file", problem
                    )
                if kind != "chartsheet" and path in parts.paths:
                    self.sheets.append(Sheet(attributes["name"], is_visible, path))
        strings = dict(related.values()).get("sharedStrings", "xl/sharedStrings.xml")
        if strings in parts.paths:
            self._read_strings(strings)
        if STYLES in parts.paths:
            self._read_styles()

    def _related(self) -> Iterator[tuple[str, tuple[str, str]]]:
        """The kind and the path of each part that the workbook refers to, by its id."""
        for _, tag, attributes, _ in self._parts.elements(RELATIONS):
            if tag == "Relationship":
                path = posixpath.normpath(posixpath.join("xl", attributes["Target"])).lstrip("/")
                yield attributes.get("Id", ""), (attributes["Type"].rpartition("/")[2], path)

    def _read_strings(self, path: str) -> None:
        """Read the workbook's shared strings, to which text cells refer by index."""
        pieces: list[str] = []
        for parent, tag, _, text in self._parts.elements(path):
            if tag == "t" and parent != "rPh":  # which tells the pronunciation
                pieces.append(text)
            elif tag == "si":
                self._strings.append("".join(pieces).replace("x005F_", ""))
                pieces.clear()

    def _read_styles(self) -> None:
        """Read the number format of each style, because only the format tells a date from a number."""
        for parent, tag, attributes, _ in self._parts.elements(STYLES):
            if (parent, tag) == ("cellXfs", "xf"):
                self._styles.append(int(attributes.get("numFmtId", 0)))
            elif (parent, tag) == ("numFmts", "numFmt"):
                self._formats[int(attributes["numFmtId"])] = attributes["formatCode"][:LONGEST_FORMAT]

    def cells(self, sheet: Sheet, no_value: object) -> Cells:
        """Return the cells of a sheet. `no_value` stands for a formula whose value was not stored."""
        found, number, column = Cells(), 0, -1
        row: dict[int, object] = {}
        inside: list[Element] = []  # of the cell that has not ended yet
        for element in self._parts.elements(sheet.path):
            parent, tag, attributes, _ = element
            if tag == "c" and parent == "row":
                column = coordinate_to_tuple(at)[1] - 1 if (at := attributes.get("r")) else column + 1
                if column >= MOST_COLUMNS:
                    raise ValueError("a row has more cells than a sheet has columns")
                row[column] = self._value(attributes, inside, no_value) if inside else None
                inside.clear()
            elif parent == "c" or (tag == "t" and parent in ("is", "r")):
                inside.append(element)
            elif tag == "row" and parent == "sheetData":
                number = int(float(attributes.get("r", number + 1)))
                if row:
                    found.rows.setdefault(number, {}).update(row)
                row, column = {}, -1
            elif tag == "mergeCell":
                left, top, _, bottom = range_boundaries(attributes["ref"])
                if left and top and bottom:
                    found.merges.setdefault(top, []).append((left - 1, bottom))
            elif not parent and not tag.endswith("sheet"):
                raise ValueError("the part of a sheet holds something else")
        as_shown(found.rows, self._strings)
        return found

    def _value(self, attributes: dict[str, str], inside: list[Element], no_value: object) -> object:
        """Return the value of one cell from its attributes and the elements inside it."""
        kind, texts = attributes.get("t", "n"), {tag: text for _, tag, _, text in inside}
        stored = texts.get("v")
        if "f" in texts and not (stored or "is" in texts or (stored == "" and kind == "str")):
            return no_value
        if kind == "inlineStr":
            return "".join(text for _, tag, _, text in inside if tag == "t") if "is" in texts else None
        if not stored:
            return None
        match kind:
            case "n":
                return self._number(stored, int(attributes.get("s") or 0))
            case "s":
                return self._strings[int(stored)]
            case "b":
                return bool(int(stored))
            case "d":
                return from_ISO8601(stored)
        return stored

    def _number(self, text: str, style: int) -> object:
        """Return a stored number as a number, a date or a `Formatted`, according to its style."""
        number = float(text) if "." in text or "e" in text.lower() else int(text)
        id = self._styles[style] if 0 <= style < len(self._styles) else 0
        is_date, is_duration, form = self._kind_of(id)
        if id and not is_date and abs(number) < 1e15:
            return Formatted(number, form)
        try:
            return from_excel(number, self._epoch, timedelta=is_duration) if is_date else number
        except (OverflowError, ValueError):
            return "#VALUE!"

    def _kind_of_format(self, id: int) -> tuple[bool, bool, NumberFormat]:
        """Whether a number format shows a date or time, whether that is a duration, and how it shows other numbers."""
        code = self._formats.get(id, "")
        return is_date_format(code), is_timedelta_format(code), NumberFormat.of(code)
