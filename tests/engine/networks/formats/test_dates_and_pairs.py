"""Tests the spellings of times, coordinates in one cell, and positions that further columns follow."""

import pytest

from engine.core.errors import ScenarioError
from engine.networks.formats.choice import Question
from engine.networks.formats.dates import clock_in, date_in
from engine.scenario.read_file import open_file

MORNING = 1_710_410_340  # date -ud "2024-03-14 09:59" +%s


def opened(*lines, **options):
    return open_file("\n".join(lines).encode(), "x.csv", **options)


@pytest.mark.parametrize(
    ("cell", "later_s"),
    [
        ("2024-03-14 9:59:00", 0),
        ("2024/03/14 09:59:00", 0),
        ("2024.3.14 9:59", 0),
        ("2024-03-14 09:59:00 UTC", 0),
        ("2024-3-14 9:59:00,5", 0.5),
        ("2024/03/14 10:59:00 +01:00", 0),
        ("2024/03/14 9:59\u202fp.m.", 12 * 3600),
        ("14.03.2024, 9:59", 0),
        ("1.3.2024 9:59", -13 * 86_400),
    ],
)
def test_a_date_with_one_meaning_is_read(cell, later_s):
    assert date_in(cell) == MORNING + later_s


@pytest.mark.parametrize(
    "cell", ["03/04/2024", "24-03-14", "2024/14/03", "2024/03", "March 14", "9:59", "2024/03/14 9:59 GMT+2"]
)
def test_a_date_that_needs_a_guess_is_not_read(cell):
    assert date_in(cell) is None


def test_a_clock_may_have_twelve_hours():
    cells = ["12:01 AM", "12:01:00 pm", "9:59:00 UTC", "13:00 PM", "9:61 AM"]
    assert [*map(clock_in, cells)] == [60, 43_260, 35_940, None, None]


@pytest.mark.parametrize(
    ("header", "start", "end"),
    [
        ("time", "2024-03-14 9:59:00", "2024-03-14 10:01:00"),
        ("time", "11:59:00 AM", "12:01:00 PM"),
        ("date,time", "2024/3/14,23:59", "2024/3/15,0:01"),
    ],
)
def test_movements_count_from_their_earliest_time(header, start, end):
    paths = opened(f"{header},id,x,y", f"{start},a,0,0", f"{end},a,5,0").mobility.paths
    assert paths == {"a": ((0, 0, 0), (120, 5, 0))}


def test_a_contact_may_last_from_the_morning_to_the_afternoon():
    trace = opened("source,target,start,end", "a,b,11:59 AM,1:01 PM").network.topology.trace
    assert trace.ratios == (((0, 1, 1), (62 * 60, 0, 0)),)


@pytest.mark.parametrize(
    ("cell", "cause"),
    [
        ("03/04/2024", "order of day and month"),
        ("9:59", "minutes and seconds"),
        ("2024-03-14 9:59 CET", "offset"),
    ],
)
def test_the_refusal_of_a_time_names_its_cause(cell, cause):
    with pytest.raises(ScenarioError, match=cause):
        opened("time,id,x,y", f"{cell},a,0,0", f"{cell.replace('9', '8').replace('4/', '5/')},a,5,0")


@pytest.mark.parametrize(
    ("header", "gate", "barn"),
    [
        ("coordinates", "47.371, 8.541", "47.375, 8.546"),
        ("lon/lat", "8.541 47.371", "8.546 47.375"),
        ("position", "8.541° E, 47.371° N", "8.546° E, 47.375° N"),
    ],
)
def test_degrees_in_one_cell_give_the_positions_of_two_columns(header, gate, barn):
    expected = opened("name,latitude,longitude", "gate,47.371,8.541", "barn,47.375,8.546").network.topology
    assert opened(f"name,{header}", f'gate,"{gate}"', f'barn,"{barn}"').network.topology == expected


@pytest.mark.parametrize(
    "lines",
    [
        ('gate,"47.371, 8.541"', 'barn,"47.375, 8.546"'),
        ("name,position", 'gate,"10.5, 8.5"', 'barn,"47.0, 80.5"'),
        ("name,kind,coordinates", 'gate,a,"[8.541, 47.371]"', 'barn,b,"[8.546, 47.375]"'),
    ],
)
def test_coordinates_of_unclear_order_or_unit_get_the_advice_to_split_them(lines):
    with pytest.raises(ScenarioError, match=r"two coordinates in one cell.*split into two columns"):
        opened(*lines)


@pytest.mark.parametrize("header", ["source,target", "node,parent", "u,v"])
def test_links_stay_links_beside_a_column_of_coordinates(header):
    found = opened(f"{header},location", 'a,b,"47.371, 8.541"', 'b,c,"47.375, 8.546"')
    assert found.network.topology.links == (("a", "b"), ("b", "c"))


def test_five_columns_without_a_header_are_offered_as_positions():
    lines = "0 35 15 0 200", "1 14 39 0 200", "2 44 43 0 200"
    with pytest.raises(Question) as caught:
        opened(*lines)
    (columns,) = (reading.columns for reading in caught.value.readings if reading.format == "csv")
    nodes = opened(*lines, columns=columns).network.topology.nodes
    assert [(node.id, node.x, node.y) for node in nodes] == [("0", 35, 15), ("1", 14, 39), ("2", 44, 43)]


def test_a_file_with_sections_is_not_taken_for_json():
    with pytest.raises(ScenarioError, match="no network format recognised"):
        opened("[nodes]", "a: _")
