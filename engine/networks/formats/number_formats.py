"""What the number format of a cell adds to its stored value (ECMA-376, part 1, section 18.8.31).

A reader sees `1.5 km`, `95%`, `N3` or `003` where the workbook stores 1.5, 0.95 or 3. Units and labels are kept. Rounding
is not applied, and the shown digits matter only where a text cell spells a number in the same way.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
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
        """The parts of a code such as `#,##0.0 "km"`."""
        before, digits, after, is_percentage = "", "", "", False
        for token in _TOKEN.finditer(code):
            if token["bare"] == ";":
                break
            is_percentage |= token["bare"] == "%"
            text = token["text"] or token["escaped"] or token["symbol"] or token["bare"] or ""
            if token["digits"]:
                digits, after = digits + token["digits"], ""
            elif digits:
                after += text
            else:
                before += text
        return cls(before.lstrip(" +"), digits, after.rstrip(), is_percentage)

    @property
    def unit(self) -> str:
        """The text after the number, or a known unit before it."""
        return self.after.strip() or self.before.strip() * (self.before.strip().lower() in _UNITS)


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
        places, mark = fraction.count("0"), "," * ("," in whole.rstrip(","))
        text = f"{self.value:0{whole.count('0') + places + bool(places)}{mark}.{places}f}"
        return text if float(text.replace(",", "")) == self.value else str(self.value)


def as_shown(rows: dict[int, Row], strings: Iterable[str]) -> None:
    """Replace each formatted number by what it means to a reader. `strings` are the texts of the whole workbook."""
    columns: dict[int, list[Row]] = defaultdict(list)
    for number in sorted(rows):
        for k in rows[number]:
            columns[k].append(rows[number])
    for k, column in columns.items():
        _with_units(column, k)
    _with_spellings(list(rows.values()), strings)


def _with_units(column: list[Row], k: int) -> None:
    """Move a unit into the name of an axis or a time, and write other units and the labels of ids into the cells."""
    numbers = [(row, cell) for row in column if isinstance(cell := row[k], Formatted)]
    units = {cell.form.unit for _, cell in numbers}
    if not any(cell.form.before or cell.form.after for _, cell in numbers):
        return
    first = next(n for n, row in enumerate(column) if isinstance(row[k], Formatted))
    heads = [row for row in column[:first] if isinstance(row[k], str)][-1:]
    title = str(heads[0][k]) if heads else ""
    roles = columns_of([title]).keys()
    is_time = "time" in roles or title.lower().startswith("t_") or meaning_of(title) in ("time", "duration")
    is_node = is_id(title) or not roles.isdisjoint(("source", "target"))
    is_measure = bool(title) and not is_node and (is_time or bool(roles))
    named = (unit_in(title) if is_time else unit_of_axis(title)) if is_measure else ""
    if is_measure and not named and len(units) == 1 and (named := min(units).lower()):
        heads[0][k] = f"{title} ({named})"
    in_percent = _counts_in_percent(column, k) or any(
        c.form.unit == "%" and not c.form.is_percentage for _, c in numbers
    )
    for row, cell in numbers:
        form, unit = cell.form, cell.form.unit.lower()
        if unit == "%":
            row[k] = f"{cell.scaled}%" if in_percent else cell.value
        elif unit and (unit == named or _UNITS.get(unit, 0) == _UNITS.get(named)):
            row[k] = cell.scaled
        elif unit and not is_node and (is_measure or _UNITS.get(unit, 1) != 1):
            row[k] = f"{cell.scaled} {unit}"
        elif any(map(str.isalpha, form.before)) or (is_node and unit and unit not in _UNITS):
            row[k] = form.before + cell.spelling + form.after


def _counts_in_percent(column: list[Row], k: int) -> bool:
    """Whether the name or the other values of a column count in percent, so that 95% cannot be written as 0.95."""
    found = None
    for cell in (row[k] for row in column):
        value = cell.value if isinstance(cell, Formatted) and not cell.form.is_percentage else cell
        if isinstance(value, str):
            found = found or is_percent(value)
        elif isinstance(value, int | float):  # a number at the top may be a node of a matrix
            found = found is not None and (found or value >= 2)
    return bool(found)


def _with_spellings(rows: list[Row], strings: Iterable[str]) -> None:
    """Give a number and a text that look the same, such as 3 in the format `000` and `003`, the same value."""
    numbers = {cell for row in rows for cell in row.values() if isinstance(cell, Formatted)}
    if not numbers:
        return
    texts = {*strings, *(cell for row in rows for cell in row.values() if isinstance(cell, str))}
    spellings = {cell: text for cell in numbers if (text := cell.spelling) != str(cell.value)}
    forms = {cell.form for cell, text in spellings.items() if text in texts}
    same: dict[object, object] = {}
    for cell, text in spellings.items():
        if "," in text:  # the separator depends on the reader's language, and could pass for a decimal mark
            same |= {text.replace(",", mark): cell.value for mark in ",. " if "." not in text}
        elif cell.form in forms:
            same |= {cell: text} if "." in text else {cell: text, cell.value: text}
    for row in rows:
        for k, held in row.items():
            value = held.value if isinstance(held, Formatted) else held
            row[k] = value if isinstance(held, bool) else same.get(held, same.get(value, value))
