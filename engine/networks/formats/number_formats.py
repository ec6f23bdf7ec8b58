"""Applies the number format of a workbook's cell to its stored value (ECMA-376, part 1, section 18.8.31).

A reader sees `1.5 km`, `95%`, `N3` or `003` where the workbook stores 1.5, 0.95 or 3. Units and labels are kept. Rounding
is not applied, and the shown digits matter only where a text cell spells a number in the same way.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from itertools import takewhile
from typing import NamedTuple, Self

from engine.networks.formats.titles import columns_of, is_id, is_percent, meaning_of
from engine.networks.formats.unit_names import ANGLES, LENGTHS, SECONDS, unit_in, unit_of_axis

_TOKEN = re.compile(
    r'"(?P<text>[^"]*)"|\\(?P<escaped>.)|\[\$(?P<symbol>[^\]-]*)[^\]]*\]|\[[^\]]*\]|[_*].'
    r"|(?P<digits>(?i:general|e[+-])|[0#?.,@]|/\d*)|(?P<bare>.)"
)
_UNITS = LENGTHS | ANGLES | SECONDS

Row = dict[int, object]


class NumberFormat(NamedTuple):
    """The first section of a format code: the placeholders for the digits, and the text before and after them."""

    before: str
    digits: str
    after: str
    is_percentage: bool

    @classmethod
    def of(cls, code: str) -> Self:
        """Parse an Excel number format, such as `#,##0.0 "km"`, into its digit placeholders and the text around them."""
        before, digits, after, is_percentage = "", "", "", False
        for token in _TOKEN.finditer(code):
            # Further sections apply only to negative numbers, zero and text.
            if token["bare"] == ";":
                break
            is_percentage |= token["bare"] == "%"
            text = token["text"] or token["escaped"] or token["symbol"] or token["bare"] or ""
            if token["digits"]:
                # Only the text after the last placeholder counts as the suffix.
                digits, after = digits + token["digits"], ""
            elif digits:
                after += text
            else:
                before += text
        return cls(before.lstrip(" +"), digits, after.rstrip(), is_percentage)

    @property
    def unit(self) -> str:
        """The text after the number, or a known unit before it."""
        prefix = self.before.strip()
        return self.after.strip() or (prefix if prefix.lower() in _UNITS else "")


class Formatted(NamedTuple):
    """A stored number with its format."""

    value: float
    form: NumberFormat

    @property
    def scaled(self) -> str:
        """The number in the unit that is shown. Each comma after the digits divides it by 1,000."""
        commas = len(self.form.digits) - len(self.form.digits.rstrip(","))
        return f"{self.value * (100 if self.form.is_percentage else 1) / 1000 ** min(commas, 5):.15g}"

    @property
    def spelling(self) -> str:
        """The number with the zeros and separators that are shown, unless these digits would round it."""
        whole, _, fraction = self.form.digits.partition(".")
        # Each 0 in the format is a digit that is always shown, and a comma between digits asks for thousands separators.
        decimals, grouping = fraction.count("0"), "," if "," in whole.rstrip(",") else ""
        text = f"{self.value:0{whole.count('0') + decimals + bool(decimals)}{grouping}.{decimals}f}"
        return text if float(text.replace(",", "")) == self.value else str(self.value)


def as_shown(rows: dict[int, Row], strings: Iterable[str]) -> None:
    """Replace, in place, each formatted number of a sheet by the value that the spreadsheet shows, such as `1.5 km`.

    `rows` has the cells by row and column, and `strings` are the texts of the whole workbook.
    """
    rows_by_column: dict[int, list[Row]] = defaultdict(list)
    for row_number in sorted(rows):
        for k in rows[row_number]:
            rows_by_column[k].append(rows[row_number])
    for k, rows_with_cell in rows_by_column.items():
        _with_units(rows_with_cell, k)
    _with_spellings(list(rows.values()), strings)


def _with_units(column: list[Row], k: int) -> None:
    """Apply the units and labels in the number formats of column k, in place. `column` lists the rows that have it.

    The common unit of a coordinate or a time moves into the column name. Other units and labels go into the cells.
    """
    formatted_cells = [(row, cell) for row in column if isinstance(cell := row[k], Formatted)]
    formats = {cell.form for _, cell in formatted_cells}
    if not any(form.before or form.after for form in formats):
        return
    heading = _heading_with_unit(column, k, formats)
    in_percent = _counts_in_percent(column, k) or any(map(_has_literal_percent_sign, formats))
    for row, cell in formatted_cells:
        row[k] = _shown(cell, heading, in_percent)


def _has_literal_percent_sign(form: NumberFormat) -> bool:
    """Return whether the format appends `%` as text, which does not multiply the value by 100."""
    return form.unit == "%" and not form.is_percentage


class _Heading(NamedTuple):
    """What the name of a column says: that it holds ids, or an axis or a time, and in which unit."""

    is_node: bool = False
    is_measure: bool = False
    unit: str = ""

    @classmethod
    def of(cls, name: str) -> Self:
        """Return what this column name says.

        >>> _Heading.of("x (km)")
        _Heading(is_node=False, is_measure=True, unit='km')
        """
        roles = columns_of([name]).keys()
        if is_id(name) or not roles.isdisjoint(("source", "target")):
            return cls(is_node=True)
        if "time" in roles or name.lower().startswith("t_") or meaning_of(name) in ("time", "duration"):
            return cls(is_measure=True, unit=unit_in(name))
        return cls(is_measure=True, unit=unit_of_axis(name)) if roles else cls()


def _heading_with_unit(column: list[Row], k: int, forms: set[NumberFormat]) -> _Heading:
    """Return what the name of column k says. The name is the last text above the column's first formatted number.

    `column` lists the rows that have a cell k, and `forms` are the number formats in it. If the name is that of an axis
    or a time without a unit, and all formats show the same unit, this unit is appended to the name in place.
    """
    rows_above = takewhile(lambda row: not isinstance(row[k], Formatted), column)
    text_rows = [row for row in rows_above if isinstance(row[k], str)]
    if not text_rows:
        return _Heading()
    name, units = str(text_rows[-1][k]), {form.unit for form in forms}
    heading = _Heading.of(name)
    if heading.is_measure and not heading.unit and len(units) == 1 and (unit := units.pop().lower()):
        text_rows[-1][k] = f"{name} ({unit})"
        return heading._replace(unit=unit)
    return heading


def _shown(cell: Formatted, heading: _Heading, in_percent: bool) -> object:
    """Return the value that a formatted spreadsheet cell stands for, such as `95%`, `1.5 km` or the id `N3`.

    `heading` is what the column's name says, and `in_percent` says that the column counts in percent. The cell itself is
    returned if the text in its format does not matter.

    >>> _shown(Formatted(3, NumberFormat.of('"N"0')), _Heading.of("node"), in_percent=False)
    'N3'
    """
    form, unit = cell.form, cell.form.unit.lower()
    if unit == "%":
        return f"{cell.scaled}%" if in_percent else cell.value
    # The column name already states the unit, so the bare number is enough.
    if unit and _is_same_unit(unit, heading.unit):
        return cell.scaled
    if unit and _needs_unit(unit, heading):
        return f"{cell.scaled} {unit}"
    return form.before + cell.spelling + form.after if _is_label(form, heading) else cell


def _is_same_unit(a: str, b: str) -> bool:
    return a == b or _UNITS.get(a, 0) == _UNITS.get(b)


def _needs_unit(unit: str, heading: _Heading) -> bool:
    """Return whether a cell must keep its unit: it is an axis or a time, or the unit changes the value."""
    return not heading.is_node and (heading.is_measure or _UNITS.get(unit, 1) != 1)


def _is_label(form: NumberFormat, heading: _Heading) -> bool:
    """Return whether the text of the format is part of a name: letters before the number, or a suffix of an id."""
    has_suffix = bool(form.unit) and form.unit.lower() not in _UNITS
    return any(map(str.isalpha, form.before)) or (heading.is_node and has_suffix)


def _counts_in_percent(column: list[Row], k: int) -> bool:
    """Whether the name or the other values of a column count in percent, so that 95% cannot be written as 0.95."""
    # The answer is None until the first text or number. Then a text with a percent sign, or a plain number of 2 or more
    # that is not the topmost value, makes it true.
    in_percent = None
    for cell in (row[k] for row in column):
        value = cell.value if isinstance(cell, Formatted) and not cell.form.is_percentage else cell
        if isinstance(value, str):
            in_percent = in_percent or is_percent(value)
        elif isinstance(value, int | float):  # a number at the top may be a node of a matrix
            in_percent = in_percent is not None and (in_percent or value >= 2)
    return bool(in_percent)


def _with_spellings(rows: list[Row], strings: Iterable[str]) -> None:
    """Give a number and a text that look the same, such as 3 in the format `000` and `003`, the same value."""
    numbers = {cell for row in rows for cell in row.values() if isinstance(cell, Formatted)}
    if not numbers:
        return
    replacements = _replacements(numbers, {*strings, *_texts_in(rows)})
    for row in rows:
        for k, stored in row.items():
            value = stored.value if isinstance(stored, Formatted) else stored
            # Every cell loses its format here. Booleans are not looked up, because True equals 1 as a dictionary key.
            row[k] = (
                value
                if isinstance(stored, bool)
                else replacements.get(stored, replacements.get(value, value))
            )


def _texts_in(rows: list[Row]) -> set[str]:
    return {cell for row in rows for cell in row.values() if isinstance(cell, str)}


def _replacements(numbers: set[Formatted], texts: set[str]) -> dict[object, object]:
    """Return a mapping that unifies the formatted numbers of a sheet with the text cells that look the same.

    Texts such as `1,000` map to their number. If some number is shown like one of the `texts`, as 3 in the format `000`
    is like `003`, all numbers in that format map to the text that is shown.

    >>> _replacements({Formatted(3, NumberFormat.of("000"))}, {"003"})[3]
    '003'
    """
    spellings = {cell: text for cell in numbers if (text := cell.spelling) != str(cell.value)}
    formats_seen_as_text = {cell.form for cell, text in spellings.items() if text in texts}
    replacements: dict[object, object] = {}
    for cell, text in spellings.items():
        if "," in text:
            replacements |= dict.fromkeys(_grouped_spellings(text), cell.value)
        elif cell.form in formats_seen_as_text:
            replacements[cell] = text
            # The same integer without a format gets this spelling too.
            if "." not in text:
                replacements[cell.value] = text
    return replacements


def _grouped_spellings(text: str) -> list[str]:
    """Return `1,000` with each language's separator. These texts become numbers, so that no decimal mark is seen."""
    return [] if "." in text else [text.replace(",", mark) for mark in ",. "]
