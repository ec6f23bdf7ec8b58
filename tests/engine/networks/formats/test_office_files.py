"""Tests the advice for office files that are not read, and a workbook's times that count on past midnight."""

import io
import zipfile

import openpyxl
import pytest
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH

from engine.core.errors import ScenarioError
from engine.scenario.read_file import open_file


def zipped(*parts):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as archive:
        for name, text in parts:
            archive.writestr(name, text)
    return out.getvalue()


OFFICE = "application/vnd.oasis.opendocument"
FILES = {
    "OpenDocument spreadsheet": zipped(("mimetype", f"{OFFICE}.spreadsheet"), ("content.xml", "")),
    "OpenDocument file": zipped(("mimetype", f"{OFFICE}.text"), ("content.xml", "")),
    "binary Excel": zipped(("xl/workbook.bin", "")),
    "Word": zipped(("word/document.xml", "")),
    "Numbers": zipped(("Index/Document.iwa", "")),
    "PDF": b"%PDF-1.7\n1 0 obj\n",
    "flat XML": b'<office:document xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0"/>',
    "Excel 2003": b'<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"/>',
}


@pytest.mark.parametrize("kind", FILES)
def test_an_office_file_is_named_with_the_way_to_save_it(kind):
    with pytest.raises(ScenarioError, match=f"{kind}.*saved as CSV or xlsx"):
        open_file(FILES[kind], "links")


def walk(seconds, number_format, epoch=WINDOWS_EPOCH, dates=()):
    """Return the times of a workbook that stores these seconds as days, and shows them in this format."""
    book, out = openpyxl.Workbook(), io.BytesIO()
    book.epoch = epoch
    book.active.append(["time", "id", "x", "y", *["date"] * bool(dates)])
    for k, t in enumerate(seconds):
        book.active.append([t / 86_400, "w", k, 0, *dates[k : k + 1]])
        book.active.cell(k + 2, 1).number_format = number_format
    book.save(out)
    return [t for t, _, _ in open_file(out.getvalue(), "walk.xlsx").mobility.paths["w"]]


@pytest.mark.parametrize("epoch", [WINDOWS_EPOCH, MAC_EPOCH])
@pytest.mark.parametrize("number_format", ["hh:mm:ss", "h:mm AM/PM", "d hh:mm", "[h]:mm:ss"])
def test_times_count_on_past_midnight_in_every_format(number_format, epoch):
    assert walk([86_355, 86_400, 86_445, 172_845], number_format, epoch) == [0, 45, 90, 86_490]


def test_a_day_is_not_counted_both_in_the_time_and_in_the_date():
    with pytest.raises(ScenarioError, match=r"line 3: .*both the time and the date"):
        walk([86_355, 86_445], "hh:mm:ss", dates=["2026-03-14", "2026-03-15"])
