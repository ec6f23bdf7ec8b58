"""Tests that the cells of workbooks are read as openpyxl reads them, and that the limits hold for every XML part."""

import datetime
import io
import struct
import tracemalloc
import zipfile

import openpyxl
import pytest
from openpyxl.cell.rich_text import CellRichText, TextBlock
from openpyxl.cell.text import InlineFont
from openpyxl.chart import BarChart
from openpyxl.utils.datetime import MAC_EPOCH, WINDOWS_EPOCH

from engine.core.errors import ScenarioError
from engine.documents.limits import MAX_DOCUMENT
from engine.networks.formats import workbook_parts
from engine.networks.formats.workbook import sheets_in
from engine.networks.formats.workbook_cells import Workbook
from engine.networks.formats.workbook_parts import Parts
from tests.engine.networks.formats.test_units_and_workbooks import ENDS, changed, links, workbook

PLAIN = workbook([ENDS, ["a", "b"]])
CELL = '<row r="9"><c r="A9" {}</c></row></sheetData>'


def with_part(data, path, content, method=zipfile.ZIP_DEFLATED):
    """Return a copy of the workbook in which the zip member `path` has this content and compression method."""
    out = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as before, zipfile.ZipFile(out, "w", method) as after:
        for name in set(before.namelist()) - {path}:
            after.writestr(name, before.read(name))
        after.writestr(path, content)
    return out.getvalue()


def assert_as_openpyxl(data):
    """Assert that our workbook reader finds the same sheets and cell values as openpyxl."""
    theirs = openpyxl.load_workbook(io.BytesIO(data), data_only=True).worksheets
    book = Workbook(Parts(data, "x.xlsx", MAX_DOCUMENT))
    assert [sheet.title for sheet in book.sheets] == [sheet.title for sheet in theirs]
    for own, other in zip(book.sheets, theirs, strict=True):
        rows = book.cells(own, None).rows
        found = {(r, c + 1): repr(v) for r, row in rows.items() for c, v in row.items() if v is not None}
        assert found == {
            (c.row, c.column): repr(c.value) for row in other for c in row if c.value is not None
        }


@pytest.mark.parametrize("iso", [False, True])
@pytest.mark.parametrize("epoch", [WINDOWS_EPOCH, MAC_EPOCH])
def test_the_workbook_reader_gives_the_same_values_as_openpyxl_for_every_cell_type(epoch, iso):
    book, out = openpyxl.Workbook(iso_dates=iso), io.BytesIO()
    book.epoch, sheet = epoch, book.active
    moment = datetime.datetime.fromisoformat("2024-02-29 23:59:50")
    sheet.append([1, -2.5, 1e-30, 10**17, True, False, "ü <&> 節", " a\nb ", "007", "#N/A", None, "=1+1"])
    sheet.append([moment, moment.date(), moment.time(), datetime.timedelta(hours=50)])
    sheet["AB70"] = CellRichText("plain ", TextBlock(InlineFont(b=True), "bold"))
    for column, code in enumerate(['0.0 "hops"', "d.m.yy", "[h]:mm", "0%", "[Red]0"], 1):
        sheet.cell(4, column, 45_000.25).number_format = code
    book.create_chartsheet().add_chart(BarChart())
    book.create_sheet("second").append(["x"])
    book.save(out)
    assert_as_openpyxl(out.getvalue())


@pytest.mark.parametrize(
    "cell",
    [
        't="inlineStr"><is><r><t>a</t></r><r><t>b</t></r><rPh sb="0" eb="1"><t>c</t></rPh></is>',
        't="str"><f>A1</f><v>text</v>',
        "><f>1+1</f><v>2</v></c><c><v>3E2</v>",
    ],
)
def test_the_workbook_reader_agrees_with_openpyxl_on_inline_strings_and_formula_results(cell):
    assert_as_openpyxl(changed(PLAIN, "</sheetData>", CELL.format(cell)))


def test_shared_strings_are_read_with_any_xml_namespace_prefix():
    strings = "<x:si><x:r><x:t>c</x:t></x:r><x:r><x:t>d</x:t></x:r><x:rPh><x:t>no</x:t></x:rPh></x:si>"
    data = with_part(PLAIN, "xl/sharedStrings.xml", f"<x:sst>{strings * 4}</x:sst>")
    data = changed(data, "</sheetData>", CELL.format('t="s"><v>1</v>'))
    assert sheets_in(data, "x.xlsx", 10_000)["Sheet"].split() == ["cd"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("end", "element"),
    [
        ("</cellXfs>", "<xf/>"),
        ("</fonts>", "<font/>"),
        ("</sheets>", "<sheet/>"),
        ("</workbook>", "<definedName/>"),
        ("</Relationships>", "<a/>"),
        ("</sheetData>", "<row/>"),
        ("</row>", "<c/>"),
        ("</worksheet>", "<col/>"),
    ],
)
def test_the_xml_elements_of_every_workbook_part_count_towards_the_limit(monkeypatch, end, element):
    data = changed(PLAIN, end, element * 2_000 + end)
    assert links(data) == ["a~b"]
    limit = "MOST_ELEMENTS" if element in ("<row/>", "<c/>") else "MOST_OTHER_ELEMENTS"
    monkeypatch.setattr(workbook_parts, limit, 1_000)
    assert links(PLAIN) == ["a~b"]
    with pytest.raises(ScenarioError, match=r"x\.xlsx, part xl/.*too big"):
        links(data)


@pytest.mark.slow
@pytest.mark.parametrize("path", ["xl/styles.xml", "xl/sharedStrings.xml"])
def test_a_workbook_with_millions_of_xml_elements_is_refused_before_parsing(path):
    with pytest.raises(ScenarioError, match="3,000,000 XML elements"):
        links(with_part(PLAIN, path, "not even XML" + "<si/>" * 3_000_001))


@pytest.mark.parametrize("path", ["docProps/core.xml", "docProps/custom.xml", "[Content_Types].xml"])
def test_workbook_parts_without_cell_values_are_not_parsed(path):
    assert links(with_part(PLAIN, path, "not even XML")) == ["a~b"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "problem"),
    [
        ("<a>" * 300_000, "levels of nested"),
        (f'<a b="{"A1 " * 400_000}"/>', "bytes in one XML element"),
        ('<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', "damaged"),
        ("<si/>" * 1_100_000, "rows or strings"),
        ("<row/>" * 1_100_000, "rows or strings"),
        ("<a>", "damaged"),
        ("", "damaged"),
    ],
    ids=["deep", "long", "entities", "strings", "rows", "cut", "empty"],
)
def test_oversized_or_damaged_xml_in_a_workbook_is_refused(content, problem):
    with pytest.raises(ScenarioError, match=problem):
        links(with_part(PLAIN, "xl/styles.xml", content))


def test_a_row_with_more_cells_than_a_sheet_has_columns_is_refused():
    with pytest.raises(ScenarioError, match="damaged"):
        links(changed(PLAIN, "</row>", "<c/>" * 20_000 + "</row>"))


def test_a_workbook_part_counts_towards_the_size_limit_each_time_it_is_read():
    sheets = "".join(f'<sheet name="{k}" r:id="rId3"/>' for k in range(15))
    data = changed(workbook([ENDS, ["a", "b"]]), "</sheetData>", "</sheetData>" + " " * 20_000)
    assert links(data, max_size=20_000) == ["a~b"]
    with pytest.raises(ScenarioError, match="160,000 bytes when unpacked"):
        links(changed(data, "</sheets>", f"{sheets}</sheets>"), max_size=20_000)


@pytest.mark.parametrize(
    "row", ['<row r="2000000000"><c/></row>', '<row><c t="s"><v>0</v></c></row>' * 20], ids=["far", "blank"]
)
def test_empty_rows_and_blank_strings_count_towards_the_character_limit(row):
    data = with_part(workbook([]), "xl/sharedStrings.xml", f"<sst><si><t>{' ' * 500_000}</t></si></sst>")
    with pytest.raises(ScenarioError, match="characters in all sheets"):
        links(changed(data, "</sheetData>", f"{row}</sheetData>"))


@pytest.mark.slow
@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2])
def test_a_workbook_zip_member_is_not_unpacked_beyond_its_declared_size(method):
    size = 20_000_003
    data = with_part(PLAIN, "xl/styles.xml", bytes(size), method)
    data = data.replace(struct.pack("<I", size), struct.pack("<I", 100))
    tracemalloc.start()
    try:
        with pytest.raises(ScenarioError, match="damaged"):
            links(data)
        assert tracemalloc.get_traced_memory()[1] < size / 4
    finally:
        tracemalloc.stop()


@pytest.mark.slow
@pytest.mark.parametrize("error", ["#REF!", "#NAME?", "#VALUE!", "#DIV/0!", "#NUM!", "#NULL!"])
def test_an_excel_error_value_is_refused_only_in_a_column_that_is_read(error):
    with pytest.raises(ScenarioError, match=r"row 3: the cell shows the error .*column 2"):
        sheets_in(workbook([ENDS, ["a", "b"], ["b", error]]), "x.xlsx", MAX_DOCUMENT)
    (text,) = sheets_in(workbook([[*ENDS, "remark"], ["a", "b", error]]), "x.xlsx", MAX_DOCUMENT).values()
    assert f"a\tb\t{error}" in text


def test_an_error_value_in_a_later_sheet_does_not_keep_the_first_from_being_read():
    book, out = openpyxl.load_workbook(io.BytesIO(PLAIN)), io.BytesIO()
    old = book.create_sheet("old")
    old.append(ENDS)
    old.append(["x", "#REF!"])
    book.save(out)
    assert "a\tb" in next(iter(sheets_in(out.getvalue(), "x.xlsx", MAX_DOCUMENT).values()))


def with_sheets(*sheets):
    book, out = openpyxl.Workbook(), io.BytesIO()
    book.remove(book.active)
    for rows in sheets:
        sheet = book.create_sheet()
        for row in rows:
            sheet.append(row)
    book.save(out)
    return out.getvalue()


@pytest.mark.parametrize("other", [[["Read me"]], [["id", "x", "y"], ["a", 1, "#DIV/0!"], ["b", 2, 3]]])
@pytest.mark.parametrize("step", [1, -1])
def test_a_formula_error_is_refused_only_in_the_sheet_that_is_read(other, step):
    assert links(with_sheets(*[other, [ENDS, ["a", "b"]]][::step])) == links(PLAIN)
    with pytest.raises(ScenarioError, match="row 3: the cell shows the error #REF!"):
        links(with_sheets(*[other, [ENDS, ["a", "b"], ["b", "#REF!"]]][::step]))


def test_an_excel_error_value_in_positions_does_not_make_the_reader_use_a_later_sheet():
    sheets = ([["id", "x", "y"], ["a", 1, y], ["b", 2, 3]] for y in ("#REF!", 4))
    with pytest.raises(ScenarioError, match="row 2: the cell shows the error #REF!"):
        links(with_sheets(*sheets))


def test_a_damaged_first_sheet_is_not_replaced_by_the_second():
    data = with_sheets([ENDS, ["a", "b"]], [ENDS, ["x", "y"]])
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        index = archive.read("xl/workbook.xml")
    for damaged in (
        with_part(data, "xl/workbook.xml", index.replace(b'r:id="rId1"', b"")),
        with_part(data, "xl/workbook.xml", index.replace(b'r:id="rId1"', b'r:id=""')),
        with_part(data, "xl/worksheets/sheet1.xml", b"<theme/>"),
        data[:100],
    ):
        with pytest.raises(ScenarioError, match="a damaged Excel workbook"):
            links(damaged)


def test_a_workbook_is_refused_if_the_xml_file_of_a_sheet_is_missing():
    path = "xl/_rels/workbook.xml.rels"
    with zipfile.ZipFile(io.BytesIO(PLAIN)) as archive:
        data = with_part(PLAIN, path, archive.read(path).replace(b"sheet1.xml", b"sheet9.xml"))
    with pytest.raises(ScenarioError, match="the content of this sheet is missing"):
        sheets_in(data, "x.xlsx", MAX_DOCUMENT)
