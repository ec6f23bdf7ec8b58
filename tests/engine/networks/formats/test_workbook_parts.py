"""Tests that workbooks are read within limits, also where openpyxl alone would refuse them."""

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
from engine.networks.formats.workbook import sheets_in
from tests.engine.networks.formats.test_units_and_workbooks import ENDS, changed, links, workbook

MAIN = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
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


def rows_in(data, sheet="new"):
    """Return the cells of each row of a sheet that has content."""
    lines = sheets_in(data, "x.xlsx", MAX_DOCUMENT)[sheet].splitlines()
    return [line.strip("\t").split("\t") for line in lines if line]


def with_strings(data, strings):
    """Return the workbook with these XML elements as its shared strings."""
    kind = "application/vnd.openxmlformats-officedocument.spreadsheetml.sharedStrings+xml"
    data = changed(
        data, "</Types>", f'<Override PartName="/xl/sharedStrings.xml" ContentType="{kind}"/></Types>'
    )
    return with_part(data, "xl/sharedStrings.xml", f'<x:sst xmlns:x="{MAIN}">{strings}</x:sst>')


@pytest.mark.parametrize("iso", [False, True])
@pytest.mark.parametrize("epoch", [WINDOWS_EPOCH, MAC_EPOCH])
def test_every_type_of_cell_keeps_its_value(epoch, iso):
    book, out = openpyxl.Workbook(iso_dates=iso), io.BytesIO()
    book.epoch, sheet = epoch, book.active
    moment = datetime.datetime.fromisoformat("2024-02-29 23:59:50")
    sheet.append([1, -2.5, 1e-30, 10**17, True, False, "ü <&> 節", " a\nb ", "007", "#N/A", None, "=1+1"])
    sheet.append([moment, moment.date(), moment.time(), datetime.timedelta(hours=50)])
    sheet["AB70"] = CellRichText("plain ", TextBlock(InlineFont(b=True), "bold"))
    for column, code in enumerate(['0.0 "hops"', "[h]:mm", "0%", "[Red]0"], 1):
        sheet.cell(4, column, 0.25).number_format = code
    book.create_chartsheet().add_chart(BarChart())
    book.save(out)
    first, times, formatted, rich = rows_in(out.getvalue(), "Sheet")
    assert first[:10] == ["1", "-2.5", "1e-30", "1e+17", "True", "False", "ü <&> 節", "a b", "007", "#N/A"]
    assert first[10:] == ["", "=formula without a stored value"]
    assert (times[0], times[1][:10], *times[2:]) == (str(moment), "2024-02-29", "23:59:50", "2 days, 2:00:00")
    assert (formatted, rich) == (["0.25", "6:00:00", "0.25", "0.25"], ["plain bold"])


@pytest.mark.parametrize(
    ("cell", "row"),
    [
        ('t="inlineStr"><is><r><t>a</t></r><r><t>b</t></r><rPh sb="0" eb="1"><t>c</t></rPh></is>', ["ab"]),
        ('t="str"><f>A1</f><v>text</v>', ["text"]),
        ('t="str"><f>A1</f><v></v></c><c><v>1</v>', ["1"]),
        ('t="str"><f>A1</f>', ["=formula without a stored value"]),
        ('s="99"><v>0.5</v>', ["0.5"]),
        ("><f>1+1</f><v>2</v></c><c><v>3E2</v>", ["2", "300.0"]),
    ],
)
def test_inline_strings_and_the_results_of_formulas_are_read_beyond_the_declared_size(cell, row):
    data = changed(workbook([["a"]]), "</sheetData>", CELL.format(cell))
    assert rows_in(data) == [["a"], row]


def test_rows_and_cells_keep_their_places_in_whatever_order_the_file_lists_them():
    rows = (
        '<row r="3"><c r="B3"><v>4</v></c><c r="A3"><v>3</v></c></row><row r="2"><c r="A2"><v>2</v></c></row>'
    )
    data = changed(workbook([["a"]]), "</sheetData>", f"{rows}</sheetData>")
    assert rows_in(data) == [["a"], ["2"], ["3", "4"]]


def test_shared_strings_are_read_with_any_xml_namespace_prefix():
    strings = "<x:si><x:r><x:t>c</x:t></x:r><x:r><x:t>d</x:t></x:r></x:si>"
    data = changed(with_strings(workbook([]), strings * 4), "</sheetData>", CELL.format('t="s"><v>1</v>'))
    assert rows_in(data) == [["cd"]]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("</fills>", "<fill/></fills>"),
        ("</fonts>", '<font><family val="34"/></font></fonts>'),
        ("<sheetView ", '<sheetView synchVertical="1" '),
        (
            "</sheetData>",
            '</sheetData><autoFilter ref="A1:B2"><filterColumn colId="0"><customFilters>'
            '<customFilter operator="notEqual" val=" "/></customFilters></filterColumn></autoFilter>',
        ),
        ("<pageMargins ", '<pageMargins gutter="0" '),
        ("</cellXfs>", '<xf><alignment vertical="middle"/></xf></cellXfs>'),
        (MAIN, "http://purl.oclc.org/ooxml/spreadsheetml/main"),
        ("schemas.openxmlformats.org/officeDocument/2006/", "purl.oclc.org/ooxml/officeDocument/"),
    ],
    ids=["fill", "font", "view", "filter", "margins", "alignment", "strict cells", "strict relations"],
)
def test_unusual_styles_and_filters_and_strict_open_xml_do_not_hide_the_cells(old, new):
    assert rows_in(changed(PLAIN, old, new)) == [ENDS, ["a", "b"]]


@pytest.mark.slow
@pytest.mark.parametrize("path", ["xl/styles.xml", "xl/sharedStrings.xml"])
def test_a_workbook_with_millions_of_xml_elements_is_refused_before_parsing(path):
    with pytest.raises(ScenarioError, match="3,000,000 XML elements"):
        links(with_part(PLAIN, path, "not even XML" + "<si/>" * 3_000_001))


@pytest.mark.parametrize("path", ["docProps/core.xml", "docProps/custom.xml"])
def test_workbook_parts_without_cell_values_are_not_parsed(path):
    assert links(with_part(PLAIN, path, "not even XML")) == ["a~b"]


@pytest.mark.parametrize(
    "content", ['<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', "<a>", ""], ids=["entities", "cut", "empty"]
)
def test_damaged_xml_in_a_workbook_is_refused(content):
    with pytest.raises(ScenarioError, match="damaged"):
        links(with_part(PLAIN, "xl/styles.xml", content))


def test_a_workbook_that_unpacks_to_too_many_bytes_is_refused():
    with pytest.raises(ScenarioError, match="160,000 bytes in 1,000 parts when unpacked"):
        links(with_part(PLAIN, "xl/styles.xml", " " * 160_000), max_size=20_000)


@pytest.mark.parametrize(
    "row",
    [
        '<row r="2000000000"><c/></row>',
        '<row><c r="XFD1"/></row>' * 20,
        '<row><c t="s"><v>0</v></c></row>' * 20,
    ],
    ids=["far", "wide", "blank"],
)
def test_empty_rows_and_blank_strings_count_towards_the_character_limit(row):
    data = with_strings(workbook([]), f"<x:si><x:t>{' ' * 5_000}</x:t></x:si>")
    with pytest.raises(ScenarioError, match="characters in all sheets"):
        links(changed(data, "</sheetData>", f"{row}</sheetData>"), max_size=20_000)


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
