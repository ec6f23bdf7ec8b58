"""Tests the readers of movement files, and their errors for broken files."""

import random

import pytest

from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import FORMATS, read_movements
from engine.mobility.places import Places
from engine.networks.explicit import Explicit
from engine.networks.formats.format import Content, UnclearFormat
from engine.scenario.read_file import open_file

NS2 = """# nodes: 2
$node_(0) set X_ 10.0
$node_(0) set Y_ 0.0
$node_(0) set Z_ 0.0
$node_(1) set X_ 5
$node_(1) set Y_ 5
$god_ set-dist 0 1 1
$ns_ at 2.0 "$node_(0) setdest 30.0 0.0 2.0"
$ns_ at 7.0 "$node_(0) setdest 20.0 30.0 3.0"
$ns_ at 30.0 "$node_(0) setdest 0.0 0.0 0.0"
"""
CSC = """<?xml version="1.0" encoding="UTF-8"?>
<simconf><simulation>
  <radiomedium>org.contikios.cooja.radiomediums.UDGM<transmitting_range>50.0</transmitting_range></radiomedium>
  <mote><interface_config>org.contikios.cooja.interfaces.Position<x>1.5</x><y>2</y><z>0.0</z></interface_config>
    <interface_config>org.contikios.cooja.mspmote.interfaces.MspMoteID<id>7</id></interface_config></mote>
  <mote><interface_config>org.contikios.cooja.interfaces.Position<pos x="40" y="2" /></interface_config>
    <interface_config>org.contikios.cooja.mspmote.interfaces.MspMoteID<id>9</id></interface_config></mote>
</simulation></simconf>
"""


def places(text, *times, name=""):
    """Where b is at these times, if the file moves a network with a at (0, 0) and b at (20, 0)."""
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 20, "y": 0}]
    network = Explicit.model_validate(
        {"kind": "explicit", "nodes": nodes, "links": [], "range_m": 30}
    ).build()
    follower = Places(read_movements(text.encode(), name, network.ids).mobility.ways(network, 1))
    x, y, found = list(network.x), list(network.y), []
    for t in times:
        follower.put(t, x, y)
        found.append((x[1], y[1]))
    return found


def test_nodes_in_a_cooja_movement_file_jump_between_positions_instead_of_gliding():
    assert places("0 0.0 0 0\n1 0.0 25 0\n1 40.0 400 0\n", 0, 39.9, 40, 99) == [(25, 0)] * 2 + [(400, 0)] * 2


def test_an_invalid_id_in_a_movement_table_is_refused_with_its_line():
    with pytest.raises(ScenarioError, match="line 3: id empty"):
        open_file(b"time,id,x,y\n0,a,0,0\n0,,5,5\n9,a,9,9\n", "walk.csv")


def test_a_cooja_mote_stays_at_its_initial_position_until_its_first_movement():
    assert places("1 40 400 7\n", 0, 39.9, 40) == [(20, 0), (20, 0), (400, 7)]


def test_cooja_movements_with_whole_seconds_are_not_read_as_links():
    opened = open_file(b"0 0 10.5 10\n1 0 50.5 10\n0 5 20.5 10\n1 5 50.5 30\n", "whole-seconds.dat")
    assert opened.mobility.paths == {"0": ((0, 10.5, 10), (5, 20.5, 10)), "1": ((0, 50.5, 10), (5, 50.5, 30))}
    assert opened.mobility.jumps
    assert any("Cooja starts the file again" in note for note in opened.network.notes)


def test_a_trace_without_jumps_is_serialised_without_the_field_jumps():
    assert set(read_movements(b"0 1 2 5 3 4").mobility.model_dump()) == {"kind", "paths", "step_s"}


START = "$node_(1) set X_ 20\n$node_(1) set Y_ 0\n"


@pytest.mark.parametrize(
    "jump",
    [
        '$ns_ at 40.0 "$node_(1) set X_ 400"\n$ns_ at 40.0 "$node_(1) set Y_ 7"\n',
        "$ns at 40 {$node_(1) set Y_ 7; $node_(1) set X_ 400} ;# far away; $node_(1) set X_ 0\n",
        '$ns_ at 40 "\\$node_(1) set X_ 400";$ns_ at 40 "$node_(1) set Y_ 7";\n',
    ],
)
def test_a_timed_ns2_set_command_is_a_jump_even_if_written_before_the_initial_positions(jump):
    assert places(START + jump, 39.9, 40) == places(jump + START, 39.9, 40) == [(20, 0), (400, 7)]


def test_ns2_commands_apply_in_time_order_and_a_jump_ends_a_movement():
    script = START + '$ns_ at 20 "$node_(1) set Y_ 50"\n$ns_ at 10 "$node_(1) setdest 120 0 1"\n'
    assert places(script, 15, 20, 60) == [(25, 0), (30, 50), (30, 50)]


def test_the_ns2_reader_reports_the_heights_nodes_and_commands_that_it_ignores():
    assert read_movements((NS2 + "$node_(1) set Z_ 3\n$node_(2) set X_ 1\n").encode()).notes == (
        "heights were left out",
        "nodes without both X_ and Y_ left out: 1",
        "lines with other commands left out: 1, first line 7 ($god_ set-dist 0 1 1)",
    )


def test_a_3d_bonnmotion_file_is_recognised_without_its_3d_header_line():
    found = read_movements(b"0 10 20 0 5 30 40 0 9 50 60 0\n")
    assert found.mobility.paths == {"0": ((0, 10, 20), (5, 30, 40), (9, 50, 60))}
    assert any("lacks the line #3D" in note for note in found.notes)


def test_a_bonnmotion_file_that_is_valid_as_both_2d_and_3d_is_reported_as_ambiguous():
    data = b"0 10 20 1 5 30 40 2 9 50 60 3\n"
    with pytest.raises(UnclearFormat, match="ambiguous") as caught:
        read_movements(data, "walk.movements")
    assert caught.value.candidates == ("bonnmotion", "bonnmotion-3d")
    assert read_movements(data, format="bonnmotion").mobility.paths["0"][1] == (1, 5, 30)
    assert read_movements(data, format="bonnmotion-3d").mobility.paths["0"][1] == (5, 30, 40)
    assert read_movements(b"#3D\n" + data).mobility.paths["0"][1] == (5, 30, 40)


@pytest.mark.slow
@pytest.mark.parametrize("size", [3, 4])
def test_random_bonnmotion_files_are_read_exactly_or_reported_as_ambiguous(size):
    draw, ambiguous = random.Random(size), 0
    for _ in range(200):
        stops = draw.choice([2, 3, 4, 6, 12])
        paths = [
            [
                (t, *(draw.uniform(0, 100) for _ in range(size - 1)))
                for t in [0, *sorted(draw.sample(range(1, 200), stops - 1))]
            ]
            for _ in range(draw.randint(1, 4))
        ]
        text = "\n".join(" ".join(str(value) for stop in path for value in stop) for path in paths)
        try:
            found = read_movements(text.encode()).mobility.paths
        except UnclearFormat:
            ambiguous += 1
        else:
            assert found == {str(k): tuple(stop[:3] for stop in path) for k, path in enumerate(paths)}
    assert ambiguous < 20


@pytest.mark.parametrize(
    "text",
    [
        "0 1 0 1\n1 0 1 0\n0 1 0 1\n1 0 1 0\n",
        "0 1 1 1 1 1\n1 0 1 1 1 1\n1 1 0 1 1 1\n1 1 1 0 1 1\n1 1 1 1 0 1\n1 1 1 1 1 0\n",
        "0 1 2 3 4 5\n1 2 3\n2 4 5\n",
        "0 1 0.9 0.8\n0 2 0.7 0.9\n1 2 0.5 0.5\n",
        "The script has $node_(0) in it.\n",
    ],
)
def test_matrices_adjacency_lists_edge_lists_and_prose_are_not_recognised_as_movement_files(text):
    assert [form.name for form in FORMATS if form.is_certain(Content(text.encode(), "file"))] == []


def test_each_bonnmotion_line_is_the_path_of_one_node() -> None:
    found = read_movements(b"0.0 1 2 10.5 3 4\n\n0.0 5 6\n", "walk.movements")
    assert found.mobility.paths == {"0": ((0, 1, 2), (10.5, 3, 4)), "1": ((0, 5, 6),)}
    assert [(node.id, node.x, node.y) for node in found.network.topology.nodes] == [("0", 1, 2), ("1", 5, 6)]
    assert found.network.needs_range
    assert (found.network.topology.range_m or 0) > 5.6
    high = read_movements(b"#3D\n0.0 1 2 9 10.5 3 4 9\n")
    assert high.mobility.paths == {"0": ((0, 1, 2), (10.5, 3, 4))}
    assert "heights were left out" in high.network.notes


def test_an_ns2_node_turns_at_once_when_it_gets_a_new_destination() -> None:
    paths = read_movements(NS2.encode()).mobility.paths
    assert paths["0"][:3] == ((0, 10, 0), (2, 10, 0), (7, 20, 0))
    assert paths["0"][3:] == ((17, 20, 30), (30, 20, 30))
    assert paths["1"] == ((0, 5, 5),)


def test_cooja_motes_move_on_the_network_of_their_simulation() -> None:
    network = open_file(CSC.encode(), "hall.csc").network
    built = network.topology.build()
    assert (network.format, built.ids, built.x, built.range_m) == ("cooja", ("7", "9"), (1.5, 40), 50)
    found = read_movements(b"0 0.0 1 0\n1 0.0 2 0\n0 0.25 1.5 0\n", "positions.dat", built.ids)
    assert found.mobility.paths == {"7": ((0, 1, 0), (0.25, 1.5, 0)), "9": ((0, 2, 0),)}


def test_a_cooja_simulation_without_a_radio_medium_is_marked_as_needing_a_range() -> None:
    found = open_file(CSC.replace("radiomedium>", "note>").encode()).network
    assert found.needs_range


@pytest.mark.parametrize(
    ("text", "place", "remedy"),
    [
        ("0 1 2 5 1 2 4 1 2", "x, line 1", "at least 5"),
        ("0 1 2\n0 1 2 3", "x, line 2", "time, x and y"),
        ("0 1 2\n0 1 two", "x, line 2", "12.5"),
        ("-1 1 2", "x, line 1", "from 0"),
        ("0 1 2\n0 1 2\n0 1 2\n0 1 2", "x, line 4", "larger network"),
        ("0 1e9 2", "x, line 1", "metres within"),
        ("0 5 1 2\n0 4 1 2", "x, line 2", "at least 5"),
        ("0 5 1 2\n3 5 1 2", "x, line 2", "0 to 2"),
        ("0 5 1 2\n0 6 1", "x, line 2", "mote, time, x and y"),
        ("$node_(0) set X_ a", "x, line 1", "12.5"),
        ('$ns_ at 2 "$node_(0) setdest 1 1 1"', "x, line 1", "set X_"),
        ("$node_($i) set X_ 1", "x, line 1", "number of a node"),
        (NS2 + '$ns_ at -4 "$node_(1) setdest 1 1 1"', "x, line 11", "seconds from 0"),
        (NS2 + '$ns_ at 40 "$node_(0) setdest 1 1 -1"', "x, line 11", "metres per second"),
        (NS2 + '$ns_ at 40 "$node_(0) set X_ [expr 1 + 2]"', "x, line 11", "set X_ 8.0"),
        (NS2 + '$ns_ at 40 "$node_(0) setdest 1 1"', "x, line 11", "speed"),
        (NS2 + '$ns_ at 40 "$node_(0) setdest 1 1 0.000001"', "x, line 11", "seconds from 0"),
        ("$node_(0) set Y_ 1", "x", "one node"),
        ("walk this way", "x, line 1", "BonnMotion"),
        ("", "x", "content"),
    ],
)
def test_a_broken_movement_file_gives_an_error_with_line_and_remedy(
    text: str, place: str, remedy: str
) -> None:
    with pytest.raises(ScenarioError) as caught:
        read_movements(text.encode(), "/some/where/x", ["a", "b", "c"])
    assert caught.value.path == place
    assert remedy in caught.value.allowed
    assert caught.value.problem


def test_the_error_for_a_broken_cooja_simulation_names_the_mote() -> None:
    with pytest.raises(ScenarioError, match="not a number") as caught:
        open_file(CSC.replace('y="2"', 'y="two"').encode(), "x")
    assert caught.value.path == "x, mote 2, y"


WALK = {"b": ((0, 20, 0), (10, 20, 0), (20, 40.5, 8)), "a": ((0, 0, 0), (20, 1, 2))}


@pytest.mark.parametrize(
    ("text", "columns"),
    [
        ("time,id,x,y\n0,a,0,0\n10,b,20,0\n20,a,1,2\n20,b,40.5,8\n", ()),
        ("sep=;\nA walk\nNode;X (m);Y (m);Time (s)\nb;40,5;8;20\nb;20;0;10\n\na;0;0;0\na;1;2;20\n", ()),
        (
            "t [ms]\tsensor\tx_cm\ty_cm\n0\ta\t0\t0\n1e4\tb\t2000\t0\n2e4\ta\t100\t200\n2e4\tb\t4050\t800\n",
            (),
        ),
        ("time,id,x,y\n9:59:50,a,0,0\n10:00:00,b,20,0\n10:00:10,a,1,2\n10:00:10,b,40.5,8\n", ()),
        ("time,id,x,y\n1700000000,a,0,0\n1700000010,b,20,0\n1700000020,a,1,2\n1700000020,b,40.5,8\n", ()),
        (
            "timestamp,id,x,y\n2024-02-29T23:59:50Z,a,0,0\n2024-03-01T01:00:00+01:00,b,20,0\n"
            "2024-03-01 00:00:10 UTC,a,1,2\n2024-03-01 00:00:10Z,b,40.5,8\n",
            (),
        ),
        ("a 7 0 0 0\nb 7 10 20 0\na 7 20 1 2\nb 7 20 40.5 8\n", ("id", "-", "time", "x", "y")),
    ],
)
def test_a_movement_table_gives_the_same_paths_in_every_dialect(text, columns):
    assert read_movements(text.encode(), columns=columns).mobility.paths == WALK
    assert read_movements(text.encode(), "walk.csv", ["b", "c", "a"], columns=columns).mobility.paths == WALK
    assert open_file(text.encode(), "walk.csv", columns=columns).mobility.paths == WALK


def test_a_movement_table_refers_to_nodes_by_id_or_by_index():
    data = b"time,id,x,y,speed\n0,1,5,5,0\n9,1.0,6,6,1\n0,0,7,7,0\n9,0,,,\n"
    assert set(read_movements(data, "x", ["2", "1", "0"]).mobility.paths) == {"0", "1"}
    found = read_movements(data, "x", ["a", "b"])
    assert found.mobility.paths == {"a": ((0, 7, 7),), "b": ((0, 5, 5), (9, 6, 6))}
    assert found.notes[0] == "ids such as 1.0 were read as 1"
    assert found.notes[2:] == ("rows without a position left out: 1", "columns left out: speed")
    with pytest.raises(ScenarioError, match=r"line 3: unknown node.*did you mean 'barn'"):
        read_movements(b"time,id,x,y\n0,barn,1,1\n5,barm,2,2\n", "x", ["barn", "well"])


def test_the_only_extra_column_of_a_movement_table_is_read_as_the_node_id():
    assert set(read_movements(b"time,bus,x,y\n0,M4,1,1\n5,M4,2,2\n").mobility.paths) == {"M4"}


def test_a_movement_table_is_recognised_even_if_many_rows_precede_the_first_move():
    rows = [f"{t},n{k},{k},{t}" for t in (0, 5) for k in range(1_100)]
    assert open_file("\n".join(["time,id,x,y", *rows]).encode()).mobility.paths["n7"] == (
        (0, 7, 0),
        (5, 7, 5),
    )


def test_latitudes_and_longitudes_in_a_movement_table_are_converted_to_metres():
    (_, x, y), (_, to_x, to_y) = read_movements(b"t,id,lat,lon\n0,a,48,11\n60,a,48.001,11\n").mobility.paths[
        "a"
    ]
    assert (to_x - x, to_y - y) == pytest.approx((0, -111.2), abs=0.3)


def test_a_cooja_file_with_column_names_in_a_comment_is_still_read_as_cooja():
    data = b"#node time(s) x y\n0 0.0 1 1\n1 0.0 5 5\n0 2.5 3 3\n"
    assert read_movements(data).mobility.jumps
    assert open_file(data).mobility.jumps


def test_the_file_extension_decides_whether_the_time_or_node_column_comes_first():
    data = b"0 0 10 10\n0 1 50 10\n5 0 20 10\n5 1 50 30\n"
    with pytest.raises(UnclearFormat) as caught:
        read_movements(data, "walk.txt")
    assert caught.value.candidates == ("cooja-movements", "movement-table")
    assert set(read_movements(data, "walk.dat").mobility.paths) == {"0", "5"}
    assert set(read_movements(data, "walk.csv").mobility.paths) == {"0", "1"}
