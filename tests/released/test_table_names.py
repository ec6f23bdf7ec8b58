"""Tests the names with which 2.1.0 read tables. The expected values are the results of that release."""

import sys
from importlib import import_module

import pytest

from engine.networks.formats import workbook
from engine.networks.formats.format import Content, UnclearFormat
from engine.networks.formats.tables import evidence, table
from engine.networks.formats.tables.matrix import Matrix, matrix_in
from engine.networks.formats.tables.positions import untitled_columns
from engine.networks.formats.tables.rows import Row, Rows, rows_in
from engine.networks.formats.tables.table import table_of


def content(text):
    return Content(text.encode(), "x.csv")


def old_module(name):
    name = f"engine.networks.formats.tables.{name}"
    sys.modules.pop(name, None)
    with pytest.deprecated_call():
        return import_module(name)


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("source,target\na,b\n", ("edgelist",)),
        ("id,x,y\na,0,0\n", ("csv",)),
        ("0 1 0\n1 0 1\n0 1 0\n", ("matrix",)),
        ("10 20\n30 40\n", ("edgelist", "csv")),
        ("<graphml/>", ()),
    ],
)
def test_the_deprecated_format_detection_functions_still_return_the_possible_formats_of_a_table(text, names):
    with pytest.deprecated_call():
        assert evidence.fits(content(text)) == names
        assert evidence.weigh(content(text)) == evidence.Evidence(names, None)


def test_the_deprecated_format_detector_weigh_explains_why_no_file_format_matches():
    with pytest.deprecated_call():
        names, doubt = evidence.weigh(content("cost,size\n1.5,20\n2.5,30\n"))
    assert (names, type(doubt), doubt.candidates) == ((), UnclearFormat, ("edgelist", "csv"))


def test_the_deprecated_function_odd_end_detects_a_footer_row_in_an_edge_list():
    odd_end, text = old_module("ends").odd_end, "source,target\na,b\nb,c\n"
    assert odd_end(table_of(content(text)), (0, 1)) is None
    doubt = odd_end(table_of(content(text + "Exported by Bob,2024-03-01\n")), (0, 1))
    assert (doubt.path, doubt.candidates) == ("x.csv, line 4", ("edgelist",))


@pytest.mark.parametrize(
    ("text", "expected"), [("1 2\n2 3\n", (False, True)), ("1.5 20.5\n7.5 3.5\n", (True, False))]
)
def test_the_deprecated_function_places_or_links_still_distinguishes_coordinates_from_links(text, expected):
    assert old_module("numbers").places_or_links(table_of(content(text))) == expected


def test_the_table_functions_keep_their_released_return_types():
    assert rows_in(content("a,b\n")) == Rows(rows=[Row(1, ["a", "b"])], divider=",")
    assert rows_in(content("a,b\n")).divider == ","
    assert untitled_columns(table_of(content("a,b\n"))) is None
    names, entries = matrix = matrix_in(table_of(content(",a,b\na,0,1\nb,1,0\n")))
    assert (names, entries) == (["a", "b"], [[0, 1], [1, 0]])
    assert matrix == Matrix(names=names, entries=entries)
    assert (matrix.is_symmetric, matrix.is_binary, matrix.has_empty_diagonal) == (True, True, True)


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_released_limits_of_tables_and_workbooks_keep_their_values():
    assert (table.MOST_CAPTIONS, workbook.MOST_PARTS, workbook.XML_PER_BYTE) == (20, 1_000, 8)
