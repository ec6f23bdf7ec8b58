"""Escapes CSV cells so that spreadsheets show them as text.

A cell that begins with `=`, `+`, `-` or `@` is a formula for a spreadsheet, which can fetch addresses and start programs.
Texts come from strangers: names of nodes, parameters, error messages. An apostrophe before them makes them text.
"""

import csv
import io
import re
from collections.abc import Iterable

FORMULA = "[-=+@\\t\\r]"
"""Matches the first character of a text that a spreadsheet would take for a formula. Numbers are never escaped."""


def csv_line(cells: Iterable[object]) -> bytes:
    """Encode the cells as one line of CSV, with an apostrophe before each text that looks like a formula."""
    text = io.StringIO()
    csv.writer(text).writerow(
        f"'{cell}" if isinstance(cell, str) and re.match(FORMULA, cell) else cell for cell in cells
    )
    return text.getvalue().encode()
