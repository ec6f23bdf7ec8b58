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
        """Read the list of sheets, the date system, the shared strings and the styles. Cells are read later, by `cells`."""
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
                # The attribute `r:id`, whose prefix may vary, refers to the XML file that holds the sheet's cells.
                relation_id = next((value for name, value in attributes.items() if name.endswith(":id")), "")
                kind, path = related[relation_id] if relation_id else ("", "")
                is_visible = attributes.get("state", "visible") == "visible"
                if (
                    kind in ("worksheet", "")
                    and is_visible
                    and "name" in attributes
                    and path not in parts.paths
                ):
                    # A visible worksheet whose XML file is missing would otherwise be skipped silently.
                    problem = "a damaged Excel workbook: the content of this sheet is missing"
                    raise ScenarioError(
                        parts.name, attributes["name"][:40], "an intact copy of the file", problem
                    )
                if kind != "chartsheet" and path in parts.paths:
                    self.sheets.append(Sheet(attributes["name"], is_visible, path))
        strings_path = dict(related.values()).get("sharedStrings", "xl/sharedStrings.xml")
        if strings_path in parts.paths:
            self._read_strings(strings_path)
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
                # `si` ends one string, which may have several runs of text `t`. `_x005F_` is an escaped underscore.
                self._strings.append("".join(pieces).replace("x005F_", ""))
                pieces.clear()

    def _read_styles(self) -> None:
        """Read the number format of each style, because only the format tells a date from a number."""
        for parent, tag, attributes, _ in self._parts.elements(STYLES):
            # Each `xf` is a cell style that refers to a number format by id, and each `numFmt` defines a custom format.
            if (parent, tag) == ("cellXfs", "xf"):
                self._styles.append(int(attributes.get("numFmtId", 0)))
            elif (parent, tag) == ("numFmts", "numFmt"):
                self._formats[int(attributes["numFmtId"])] = attributes["formatCode"][:LONGEST_FORMAT]

    def cells(self, sheet: Sheet, no_value: object) -> Cells:
        """Return the cells of a sheet. `no_value` stands for a formula whose value was not stored."""
        sheet_cells, row_number, column = Cells(), 0, -1
        row: dict[int, object] = {}
        cell_contents: list[Element] = []  # of the cell that has not ended yet
        # Elements arrive at their end tags: first the contents of a cell, then the cell `c`, and then its `row`.
        for element in self._parts.elements(sheet.path):
            parent, tag, attributes, _ = element
            if tag == "c" and parent == "row":
                # The attribute `r` is a reference such as `B7`. Without it, the cell follows the previous cell.
                column = (
                    coordinate_to_tuple(reference)[1] - 1
                    if (reference := attributes.get("r"))
                    else column + 1
                )
                if column >= MOST_COLUMNS:
                    raise ValueError("a row has more cells than a sheet has columns")
                row[column] = self._value(attributes, cell_contents, no_value) if cell_contents else None
                cell_contents.clear()
            elif parent == "c" or (tag == "t" and parent in ("is", "r")):
                cell_contents.append(element)
            elif tag == "row" and parent == "sheetData":
                row_number = int(float(attributes.get("r", row_number + 1)))
                if row:
                    sheet_cells.rows.setdefault(row_number, {}).update(row)
                row, column = {}, -1
            elif tag == "mergeCell":
                left, top, _, bottom = range_boundaries(attributes["ref"])
                if left and top and bottom:
                    sheet_cells.merges.setdefault(top, []).append((left - 1, bottom))
            # Only the root element has no parent.
            elif not parent and not tag.endswith("sheet"):
                raise ValueError("the part of a sheet holds something else")
        as_shown(sheet_cells.rows, self._strings)
        return sheet_cells

    def _value(self, attributes: dict[str, str], inside: list[Element], no_value: object) -> object:
        """Return the value of one cell from its XML attributes and the elements `inside` it, or None if it is empty.

        A formula whose result was not stored gives `no_value`.
        """
        # The attribute `t` is the type: n (number), s (index of a shared string), b (boolean), d (date) or a kind of text.
        # The elements are `v` (stored value), `f` (formula) and `is` (inline string).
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
        format_id = self._styles[style] if 0 <= style < len(self._styles) else 0
        is_date, is_duration, number_format = self._kind_of(format_id)
        # Format 0 is "General", which adds nothing to the number.
        if format_id and not is_date and abs(number) < 1e15:
            return Formatted(number, number_format)
        try:
            return from_excel(number, self._epoch, timedelta=is_duration) if is_date else number
        except (OverflowError, ValueError):
            # The number is outside the range of dates.
            return "#VALUE!"

    def _kind_of_format(self, id: int) -> tuple[bool, bool, NumberFormat]:
        """Whether a number format shows a date or time, whether that is a duration, and how it shows other numbers."""
        code = self._formats.get(id, "")
        return is_date_format(code), is_timedelta_format(code), NumberFormat.of(code)
