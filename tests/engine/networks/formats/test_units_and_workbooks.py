"""Tests units, times and column names in tables, and merged cells, hidden sheets and formulas in workbooks."""

import io
import zipfile

import openpyxl
import pytest

from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.scenario.read_file import open_file


def apart(text, **options):
    """Return the distance between the two nodes of a table."""
    a, b = open_file(text.encode(), "x.csv", **options).network.topology.nodes
    return abs(complex(a.x - b.x, a.y - b.y))


@pytest.mark.parametrize(
    ("text", "metres"),
    [
        ("id,x (yd),y (yd)\na,0,0\nb,100,0\n", 91.44),
        ("id,x [miles],y [miles]\na,0,0\nb,1,0\n", 1609.344),
        ("id,x (UTM 32N),y (UTM 32N)\na,0,0\nb,100,0\n", 100),
        ("id,x,y\n,km,km\na,0,0\nb,3,4\n", 5000),
        ("id,lat (rad),lon (rad)\na,0.84,0.2\nb,0.8401,0.2\n", 637.1),
        ("id,lat (°N),lon (decimal degrees)\na,48,11\nb,48.001,11\n", 111.2),
        ("id,lat,lon\na,0,359.999\nb,0,0.001\n", 222.4),
    ],
)
def test_units_in_column_names_are_converted_to_metres(text, metres):
    assert apart(text) == pytest.approx(metres, abs=0.2)


@pytest.mark.parametrize("titles", ["x (furlong),y (furlong)", "x (10 m),y", "lat (gon),lon", "lat,lon (°W)"])
def test_an_unknown_unit_in_a_column_name_is_refused(titles):
    with pytest.raises(ScenarioError, match="unknown unit"):
        apart(f"id,{titles}\na,1,1\nb,20,30\n")
    with pytest.raises(ScenarioError, match="unknown unit"):
        read_movements(f"time,id,{titles}\n0,a,1,1\n5,a,20,30\n".encode())


def test_a_unit_in_a_column_name_also_applies_with_the_columns_option():
    assert apart("id,x_yd,y_yd\na,0,0\nb,100,0\n", columns=("id", "x", "y")) == pytest.approx(91.44)


def test_a_movement_table_may_have_german_column_names():
    found = read_movements(b"Zeit;Knoten;X;Y\n0;a;0;0\n1,5;a;5,5;5\n")
    assert found.mobility.paths == {"a": ((0, 0, 0), (1.5, 5.5, 5))}


SNAPSHOTS = "0 0 0 0\n0 1 20 0\n1 0 5 5\n1 1 25 0\n2 0 6 6\n2 1 30 0\n"


@pytest.mark.parametrize("titles", ["# time id x y", "# t(s) node x(m) y(m)"])
def test_column_names_in_a_comment_override_the_column_order_of_cooja(titles):
    data = f"{titles}\n{SNAPSHOTS}".encode()
    for found in (read_movements(data, "walk.dat"), open_file(data, "walk.dat")):
        assert found.mobility.paths["1"] == ((0, 20, 0), (1, 25, 0), (2, 30, 0))


def test_conflicting_column_names_in_an_earlier_comment_make_cooja_ambiguous():
    data = f"# columns: time id x y\n# seed 7\n{SNAPSHOTS}".encode()
    for read in (read_movements, open_file):
        with pytest.raises(ScenarioError, match=r"ambiguous.*--columns"):
            read(data, "walk.dat")
    assert read_movements(data, format="cooja-movements").mobility.jumps


@pytest.mark.parametrize(
    ("titles", "start", "end", "seconds"),
    [
        ("date,time,id", "2024-01-01,23:59:50", "2024-01-02,00:00:10", 20),
        ("date,time,id", "1/2/24,10:00:00", "1/2/24,10:00:20", 20),
        ("time,id", "06:00:00", "20:00:00", 50_400),
        ("timestamp,id", "1700000000000", "1700000010000", 10),
        ("timestamp,id", "1700000000000000000", "1700000010000000000", 10),
        ("time_min,id", "0", "2", 120),
    ],
)
def test_dates_times_of_day_and_timestamps_convert_to_elapsed_seconds(titles, start, end, seconds):
    data = f"{titles},x,y\n{start},a,0,0\n{end},a,5,5\n".encode()
    for found in (read_movements(data, "x.csv"), open_file(data, "x.csv")):
        assert found.mobility.paths == {"a": ((0, 0, 0), (seconds, 5, 5))}


@pytest.mark.parametrize(
    ("titles", "start", "end", "problem"),
    [
        ("time", "23:59:50", "00:00:10", "after midnight.*with their dates"),
        ("date,time", "1/2/24,23:59:50", "2/2/24,00:00:10", "not a date"),
        ("date,time", "2024-01-01,86390", "2024-01-02,10", "a later day"),
        ("time", "20240101120000", "20240101120100", "unknown unit of time"),
        ("frame", "0", "25", "--columns"),
    ],
)
def test_ambiguous_or_invalid_times_in_a_table_are_refused(titles, start, end, problem):
    with pytest.raises(ScenarioError, match=problem):
        read_movements(f"{titles},id,x,y\n{start},a,0,0\n{end},a,5,5\n".encode())


@pytest.mark.parametrize(
    "text", ["id,x (km),y (km)\na,0,0\nb,2e4,1", "time,id,x (km),y (km)\n0,a,0,0\n5,a,2e4,1"]
)
def test_a_coordinate_beyond_the_limit_is_quoted_in_its_own_unit(text):
    with pytest.raises(ScenarioError, match=r'line 3, x \(km\): not a coordinate \(found "2e4"\)'):
        open_file(text.encode())


def workbook(rows, merged="", hidden=()):
    """Return an Excel workbook with `rows`, the merged range `merged`, and a hidden sheet with the rows `hidden`."""
    book, out = openpyxl.Workbook(), io.BytesIO()
    for title, content in (("old", hidden), ("new", rows)):
        sheet = book.create_sheet(title)
        for row in content:
            sheet.append(row)
    book["old"].sheet_state = "hidden" if hidden else "visible"
    book.save(out)
    merges = f'</sheetData><mergeCells><mergeCell ref="{merged}"/></mergeCells>'
    return changed(out.getvalue(), "</sheetData>", merges) if merged else out.getvalue()


def changed(data, old, new):
    """Return the workbook with a text replaced in all of its XML parts."""
    out = io.BytesIO()
    with (
        zipfile.ZipFile(io.BytesIO(data)) as before,
        zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as after,
    ):
        for name in before.namelist():
            after.writestr(name, before.read(name).replace(old.encode(), new.encode()))
    return out.getvalue()


def links(data, **options):
    return sorted(
        "~".join(sorted(link)) for link in open_file(data, "x.xlsx", **options).network.topology.links
    )


ENDS = ["source", "target"]


def test_a_merged_cell_applies_to_each_of_its_rows():
    rows = [ENDS, ["hub", "a"], [None, "b"], [None, "c"], ["c", "d"]]
    assert links(workbook(rows, "A2:A4")) == ["a~hub", "b~hub", "c~d", "c~hub"]
    assert links(workbook([["The farm"], [], ENDS, ["a", "b"]], "A1:B2")) == ["a~b"]


def test_merged_cells_count_towards_the_size_limit():
    assert links(workbook([ENDS, ["a", "b"]], "C3:XFD1048576")) == ["a~b"]
    with pytest.raises(ScenarioError, match="characters in all sheets"):
        links(workbook([ENDS, ["a" * 5_000, "b"], *[[None, "c"]] * 9], "A2:A1048576"), max_size=20_000)


def test_a_hidden_sheet_is_skipped_and_named_in_a_note():
    data = workbook([ENDS, ["a", "b"]], hidden=[ENDS, ["old", "older"]])
    assert links(data) == ["a~b"]
    assert "sheets left out: old (hidden)" in open_file(data).network.notes[0]
    with pytest.raises(ScenarioError, match="a visible sheet"):
        links(workbook([], hidden=[ENDS, ["old", "older"]]))


@pytest.mark.parametrize(
    "rows", [[["id", "x", "y"], ["a", 0, 0], ["b", "=B2+10", 0]], [ENDS, ["a", "b"], ["=B2", "c"]]]
)
def test_a_formula_without_a_stored_value_is_refused_with_its_row(rows):
    with pytest.raises(ScenarioError, match="row 3: a formula without a stored value"):
        links(workbook(rows))


@pytest.mark.parametrize("rows", [[["a", "b"], ["=B1", "c"]], [["left", "right"], [1, 2], ["=B2", 3]]])
def test_a_formula_without_a_stored_value_never_becomes_a_node(rows):
    with pytest.raises(ScenarioError):
        links(workbook(rows))


def test_formulas_in_unused_columns_and_totals_are_ignored():
    rows = [[*ENDS, "cost"], ["a", "b", "=1+1"], ["Total", "=COUNTA(B2)", "=SUM(C2)"]]
    assert links(workbook(rows)) == ["a~b"]
