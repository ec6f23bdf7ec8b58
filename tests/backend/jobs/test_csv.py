"""Tests that CSV exports escape text that a spreadsheet would run as a formula, and leave numbers unchanged."""

import pyarrow as pa

from backend.jobs import parquet
from backend.jobs.csv_cells import csv_line

TEXTS = ["=1+1", "+1", "-1", "@sum", "\t=1", "a=1", "", None]
QUOTED = ["'=1+1", "'+1", "'-1", "'@sum", "'\t=1", "a=1", "", ""]


def test_csv_line_escapes_spreadsheet_formulas() -> None:
    assert csv_line([*TEXTS, -1.5]).decode().strip().split(",") == [*QUOTED, "-1.5"]


def test_the_csv_export_of_rows_escapes_spreadsheet_formulas() -> None:
    table = pa.table({"name": TEXTS, "value": [-1.5] * len(TEXTS)})
    text = b"".join(parquet.as_csv([table], {"name": "string", "value": "double"}))
    lines = [line.split(",") for line in text.decode().splitlines()[1:]]
    assert [name.strip('"') for name, _ in lines] == QUOTED
    assert {value for _, value in lines} == {"-1.5"}
