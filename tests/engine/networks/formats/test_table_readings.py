"""Tests that all fitting readings of a table are compared, and that the user is asked if they give different networks."""

import io
import shlex
from contextlib import suppress
from copy import deepcopy
from random import Random

import openpyxl
import pytest

from engine.core.errors import ScenarioError
from engine.mobility.formats.registry import read_movements
from engine.networks.formats.choice import Question
from engine.networks.formats.registry import FORMATS
from engine.networks.formats.tables.table import Table
from engine.scenario.read_file import open_file
from tests.engine.networks.formats import random_tables
from tests.engine.networks.formats.random_tables import KINDS, WITH_RIVALS, as_text, as_workbook, truth_of
from tests.engine.support import long_unless


def opened(data, name="x.csv", **options):
    return open_file(data if isinstance(data, bytes) else data.encode(), name, **options)


def links(file):
    """Return the links of an opened file as sorted text, such as `a~b b~c`."""
    return " ".join(sorted("~".join(sorted(link)) for link in file.network.topology.links))


def ids(file):
    return [node.id for node in file.network.topology.nodes]


def question(data, name="x.csv", **options):
    """Open an ambiguous file, and return the error that asks the user how to read it."""
    with pytest.raises(Question) as caught:
        opened(data, name, **options)
    return caught.value


def answers(data, name="x.csv", **options):
    """The file as each candidate reads it, by the options that the question prints."""
    asked, found = question(data, name, **options), {}
    for candidate in asked.readings:
        assert f"{candidate.options} for {candidate.size}" in str(asked)
        words = [part for word in shlex.split(candidate.options) for part in word.split("=", 1)]
        given = {flag[2:]: value for flag, value in zip(words[::2], words[1::2], strict=True)}
        given |= {"columns": given["columns"].split(",")} if "columns" in given else {}
        given |= {"header": int(given["header"])} if "header" in given else {}
        found[candidate.options] = file = opened(data, name, **given)
        assert candidate.size.startswith(f"{len(ids(file))} ")
        assert file.network.read_as == candidate.read_as
    return found


def results(text):
    """The file as it is read without options, or else as each candidate reads it."""
    try:
        return [opened(text)]
    except Question:
        return answers(text).values()


def is_read(data, name, truth):
    """Whether the table is read without a question. Fails if it is misread, or if an answer does not work."""
    try:
        found = opened(data, name)
    except Question:
        assert answers(data, name)
        return False
    except ScenarioError:
        return False
    assert truth_of(found) == truth, data
    assert found.network.read_as.startswith("read as ")
    return True


@pytest.mark.slow
@pytest.mark.parametrize("tables", [30, long_unless(False, 100)])
@pytest.mark.parametrize("kind", KINDS)
def test_a_random_table_is_read_correctly_or_reported_as_ambiguous(kind, tables):
    read = 0
    for seed in range(tables):
        r = Random(f"{kind.__name__} {seed}")
        rows, truth = kind(r)
        read += is_read(as_text(r, rows), r.choice(["x.csv", "x.txt"]), truth)
    if kind.__name__.startswith(("named", "bare")):
        assert read >= 0.9 * tables


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(10), long_unless(False, range(10, 40))], ids=["few", "many"])
@pytest.mark.parametrize("kind", WITH_RIVALS)
def test_a_column_that_changes_the_network_is_used_or_offered_but_never_ignored(kind, seeds):
    for seed in seeds:
        r = Random(f"{kind.__name__} {seed}")
        rows, truth = kind(r)
        separator = r.choice(",;\t")
        text = "".join(separator.join(map(str, row)) + "\n" for row in rows)
        assert truth in map(truth_of, results(text)), text


@pytest.mark.parametrize(
    ("header", "row"),
    [
        *((f"id,x,y,{names}", "{k},{x},{y},{a},{b}") for names in ("row,col", "floor,room", "rack,slot")),
        *((f"id,x,y,{names}", "{k},{x},{y},{a},k{b}") for names in ("cluster,role", "power,kind")),
        *((f"id,{names},x,y", "{k},{a},{b},{x},{y}") for names in ("row,col", "floor,room", "room,floor")),
        ("id,rack,slot,x,y", "n{k},{a},{b},{x},{y}"),
        ("name,rack,slot,x,y", "n{k},{a},{b},{x},{y}"),
        ("id,name,rack,slot,x,y", "{k},n{k},{a},{b},{x},{y}"),
    ],
)
def test_attribute_columns_that_form_a_grid_are_not_mistaken_for_times_and_node_ids(header, row):
    rows = (row.format(k=k, x=k % 10 * 5, y=k // 10 * 5, a=k // 10, b=k % 10) for k in range(100))
    found = opened("\n".join([header, *rows]))
    assert (len(ids(found)), found.mobility) == (100, None)


@pytest.mark.parametrize(
    "title", ["wireless_quality", "wireless_lqi", "bidirectional_lqi", "vpn_connected", "wireless_up"]
)
def test_the_reader_asks_whether_a_zero_in_a_link_quality_or_state_column_means_no_link(title):
    assert "a~b" in map(links, answers(f"src,dst,{title}\na,b,1\nb,c,0\n").values())


def test_an_edge_list_starting_with_0_1_keeps_that_link_and_notes_that_it_may_be_a_header():
    found = opened("0,1\n1,2\n2,4\n4,1\n")
    assert links(found) == "0~1 1~2 1~4 2~4"
    assert "add --header 1" in found.network.notes[0]


@pytest.mark.parametrize("rows", ["1,2\n2,3\n", "0,2\n1,2\n2,3\n"])
def test_a_first_row_0_1_that_may_be_a_pandas_header_gets_a_note_about_the_header_option(rows):
    assert "add --header 1" in opened("0,1\n" + rows).network.notes[0]
    assert "0~1" not in links(opened("0,1\n" + rows, header=1, columns=ENDS))


def test_a_first_row_0_1_2_gets_no_header_note_if_another_row_links_nodes_0_and_1():
    found = opened("0,1,2\n1,2,1.35\n0,1,6.25\n2,3,0.5\n")
    assert links(found) == "0~1 1~2 2~3"
    assert "--header" not in " ".join(found.network.notes)


@pytest.mark.parametrize("names", ["sample,who", "k,Fahrzeug"])
def test_time_and_id_columns_after_x_and_y_are_offered_as_movements(names):
    rows = (f"{k + 1},{7 * k},{k},{k // 2},{'ab'[k % 2]}" for k in range(6))
    found = answers("\n".join([f"id,x,y,{names}", *rows]))
    assert set(found["--format movement-table --columns=-,x,y,time,id"].mobility.paths) == {"a", "b"}


@pytest.mark.parametrize("day", ["{}.0{}.2024", "{}/0{}/2024", "0{1}/{0}/2024"])
def test_a_table_of_dated_positions_is_ambiguous_only_if_its_dates_are_sorted(day):
    def table(title, *days):
        return f"x,y,{title}\n" + "".join(f"{k},{9 * k},{day.format(*d)}\n" for k, d in enumerate(days))

    assert ids(opened(table("seen", (14, 2), (12, 1), (13, 3)))) == list("012")
    assert ids(opened(table("last_seen", (14, 1), (12, 2), (13, 3)))) == list("012")
    with pytest.raises(ScenarioError, match="positions with a time"):
        opened(table("seen", (14, 1), (12, 2), (13, 3)))


def test_a_single_low_matrix_entry_is_not_taken_to_mean_no_link():
    assert links(opened(",a,b,c\na,0,-103.2,-50\nb,-103.2,0,-60\nc,-50,-60,0\n")) == "a~b a~c b~c"
    assert "-103.2" not in " ".join(
        opened(",a,b,c\na,0,-103.2,-50\nb,-70,0,-60\nc,-55,-61,0\n").network.notes
    )


def test_the_title_of_the_marked_matrix_format_does_not_say_which_value_means_no_link():
    assert {form.name: form.title for form in FORMATS}["marked-matrix"].endswith("with a mark for no link")


@pytest.mark.parametrize(
    ("text", "nodes"),
    [
        ("id,x,y\nLab,0,0\nLab Count,5,5\nYard,9,9\n", ["Lab", "Lab Count", "Yard"]),
        ("source,target\n1,2\nSum 1,2\n2,3\n", ["1", "2", "Sum 1", "3"]),
        (",a,b,c\na,0,1,1\nb,1,0,1\nc,1,1,2\n", list("abc")),
        (",a,b,c,d\na,0,1,0,1\nb,0,0,1,1\nc,1,0,0,1\nd,1,0,0,1\n", list("abcd")),
    ],
)
def test_nodes_whose_names_or_values_resemble_a_row_of_totals_are_not_dropped(text, nodes):
    assert ids(opened(text)) == nodes


@pytest.mark.slow
def test_a_random_movement_log_is_never_read_as_static_nodes():
    for seed in range(100):
        r = Random(seed)
        rows, truth = random_tables.movement_log(r)
        mobile = [file for file in results(as_text(r, rows)) if file.mobility]
        assert truth.nodes in [set(file.mobility.paths) for file in mobile], rows


def test_the_matrix_format_reads_an_entry_of_minus_1_as_a_link_and_adds_a_note():
    found = opened(",a,b,c\na,0,5,-1\nb,5,0,7\nc,-1,7,0\n", format="matrix")
    assert links(found) == "a~b a~c b~c"
    assert "other than 0, even -1, is a link" in found.network.notes[0]


def test_positions_with_unsorted_dates_and_no_ids_are_read_as_static_nodes():
    assert ids(opened("x,y,last_seen\n9,6,2024-01-14\n3,1,2024-01-12\n8,9,2024-01-13\n")) == list("012")
    assert ids(opened("last_seen,x,y\n2024-01-14,9,6\n2024-01-12,3,1\n")) == list("01")
    with pytest.raises(ScenarioError, match="positions with a time"):
        opened("x,y,seen\n9,6,2024-01-12\n3,1,2024-01-13\n8,9,2024-01-14\n")


def changes(file):
    """Return the time and the two delivery ratios of each change, by link."""
    topology = file.network.topology
    histories = zip(topology.links, topology.trace.ratios if topology.trace else (), strict=False)
    return {frozenset(link): [(t, there, back) for t, there, back in history] for link, history in histories}


@pytest.mark.slow
def test_a_random_contact_table_is_read_correctly_or_the_right_choice_is_offered():
    shapes = {
        "source,target,start,duration": lambda a, b, s, e: [(a, b, s, e - s)],
        "node1,node2,start_ms,end_ms": lambda a, b, s, e: [(a, b, 1000 * s, 1000 * e)],
        "node1,node2,first_seen,last_seen": lambda a, b, s, e: [(a, b, s, e)],
        "src,dst,Anfang,Schluss": lambda a, b, s, e: [(a, b, s, e)],
        "time,source,target,duration (min)": lambda a, b, s, e: [(s, a, b, (e - s) / 60)],
        "time,source,target,secs": lambda a, b, s, e: [(s, a, b, e - s)],
        "time,source,target,state": lambda a, b, s, e: [(s, a, b, "up"), (e, b, a, "down")],
        "time,source,target,was": lambda a, b, s, e: [(s, a, b, "auf"), (e, a, b, "zu")],
        "time,source,target,connected": lambda a, b, s, e: [(s, a, b, 1), (e, a, b, 0)],
        "# timestamp,user_a,user_b,duration": lambda a, b, s, e: [(s, a, b, e - s)],
        "time,src,dst,sent,received": lambda a, b, s, e: [(s, a, b, 50, 50), (e, a, b, 50, 0)],
        "time,src,dst,loss": lambda a, b, s, e: [(s, a, b, 0), (e, a, b, 1)],
        "time,src,dst,pdr (%)": lambda a, b, s, e: [(s, a, b, 100), (e, a, b, 0)],
    }
    for seed in range(5):
        r, truth, contacts = Random(seed), {}, []
        for pair in random_tables.link_rows(r)[0]:
            times = sorted(r.sample(range(15, 900, 15), 4))
            contacts += [(*pair, *times[:2]), (*pair, *times[2:])]
            truth[frozenset(pair)] = [(t, k % 2, k % 2) for k, t in enumerate([0, *times])]
        for header, shape in shapes.items():
            rows = (",".join(map(str, row)) for contact in contacts for row in shape(*contact))
            assert truth in map(changes, results("\n".join([header, *rows]))), (seed, header)


@pytest.mark.parametrize(
    "text",
    [
        "ts,id,x,y\n1709287200000,bus,0,0\n1709287300000,bus,100,0\n",
        "timestamps,id,x,y\n1709287200000,bus,0,0\n1709287300000,bus,100,0\n",
        "# times in ms\ntime,id,x,y\n0,bus,0,0\n100000,bus,100,0\n",
        "time,unit,id,x,y\n0,ms,bus,0,0\n100000,ms,bus,100,0\n",
        "# positions in cm\ntime,id,x,y\n0,bus,0,0\n100,bus,10000,0\n",
    ],
)
def test_units_in_a_movement_table_are_inferred_from_captions_unit_columns_or_the_size_of_values(text):
    assert opened(text).mobility.paths == {"bus": ((0, 0, 0), (100, 100, 0))}


@pytest.mark.parametrize(
    "text",
    [
        "id,x,y,height,unit\na,0,0,3,cm\nb,100,0,4,cm\n",
        "# range 5 km, heights in cm\nid,x,y\na,0,0\nb,100,0\n",
        '"x" "y"\n"a" 0 0\n"b" 100 0\n',
    ],
)
def test_unrelated_units_and_row_names_do_not_rescale_positions_in_metres(text):
    assert truth_of(opened(text)).positions == {"a": (0, 0), "b": (100, 0)}


@pytest.mark.parametrize(
    "text",
    [
        ",V1,V2,V3,V4\n1,0,1,0,0\n2,1,0,1,0\n3,0,1,0,1\n4,0,0,1,0\n",
        ",1,2,3,4,Total\n1,0,1,0,0,1\n2,1,0,1,0,2\n3,0,1,0,1,2\n4,0,0,1,0,1\n",
        "src,2,3,4\n1,1,0,0\n2,0,1,0\n3,0,0,1\n",
        "1 pp 2\n2 pp 3\n3 pp 4\n",
        'node,neighbors\n1,2\n2,"1,3"\n3,2 4\n4,3\n',
        "node,neighbor1,neighbor2\n1,2,\n2,1,3\n3,2,4\n4,3,\n",
    ],
)
def test_the_reader_finds_links_in_matrices_adjacency_lists_and_non_adjacent_columns(text):
    assert "1~2 2~3 3~4" in map(links, results(text))


@pytest.mark.parametrize(
    "text",
    [
        "Source,Target,Type,Id,Label,timeset,Weight\na,b,Undirected,0,,,1\nb,c,Directed,1,,,0\n",
        "interaction,selected,source,target\npp,false,a,b\npd,false,b,c\n",
        "src,dst,rssi,delay\na,b,-60,0\nb,a,-70,2\nb,c,-65,1\n",
        "source,target,wireless\na,b,yes\nb,c,no\n",
        "source,target,symmetric_link\na,b,yes\nb,c,no\n",
        "source,target,rssi\nid,id,dBm\na,b,-60\nb,c,-70\n",
        "0,a,b\n1,b,c\n",
        "source,target,directed\na,b,1\nb,c,0\n",
        ",a,b,c\na,,-70,\nb,-70,,-70\nc,,-70,\n",
        "source,target,key,length\na,b,0,0\na,b,1,7\nb,c,0,9\n",
    ],
)
def test_a_table_of_links_with_extra_attributes_is_read_without_asking_the_user(text):
    assert links(opened(text)) == "a~b b~c"


def test_names_with_spaces_stay_whole_around_arrows():
    assert links(opened("Living room -> Hall\nDining room -> Hall\n")) == "Dining room~Hall Hall~Living room"
    assert links(opened("Room 1 -> Room 2\nRoom 2 -> Room 3\n")) == "Room 1~Room 2 Room 2~Room 3"
    assert links(opened("02:11:22:0a -> 02:11:22:03\n")) == "02:11:22:03~02:11:22:0a"


def test_a_first_row_with_the_word_time_is_a_header_even_if_its_other_cells_equal_node_ids():
    assert changes(opened("time,a,b\n0,a,b\n20,b,c\n"))[frozenset("ab")] == [(0, 1, 1), (20, 0, 0)]


def test_reading_an_edge_list_with_the_csv_format_gives_an_error_that_suggests_the_edgelist_format():
    with pytest.raises(ScenarioError, match="--format edgelist"):
        opened("source,target\n1,2\n2,3\n", format="csv")


def test_a_row_of_a_sheet_may_be_longer_than_its_header():
    assert (
        links(opened(as_workbook(A=[["", "", "mean", "count"], ["src", "dst"], ["a", "b", -60, 2]]))) == "a~b"
    )


@pytest.mark.parametrize(
    "rows",
    [
        [["Sender-Knoten", "Nachbar"], ["gw", "hall"], ["hall", "shed"], ["hall", "yard"]],
        [["Knoten", "Nachbar", "rssi"], [2, 1, -60], [3, 1, -70], [4, 1, -65]],
        [["id", "x", "y"], ["a", 0, 0], ["b", 5, 0], ["c", 9, 0], ["d", 9, 9]],
    ],
)
def test_a_small_example_sheet_is_not_silently_preferred_to_the_data_sheet(rows):
    found = answers(as_workbook(Example=[["source", "target"], ["foo", "bar"]], Data=rows))
    assert {("Example", 2), ("Data", 4)} <= {(file.network.sheet, len(ids(file))) for file in found.values()}


@pytest.mark.slow
def test_a_random_workbook_is_read_correctly_or_reported_as_ambiguous():
    books = [random_tables.random_workbook(Random(seed)) for seed in range(40)]
    assert sum(is_read(data, "x.xlsx", truth) for data, truth in books) >= 25


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["source,target", "id,x,y", "two bare columns"])
def test_plain_edge_lists_and_tables_of_positions_are_read_without_any_option(shape):
    for seed in range(150):
        r = Random(seed)
        rows, truth = random_tables.position_rows(r) if shape == "id,x,y" else random_tables.link_rows(r)
        if "," in shape:
            rows = random_tables.with_extras(r, shape.split(","), rows)
        elif rows[0] == [str(len(truth.nodes)), str(len(rows) - 1)]:  # the first row counts the other rows
            continue
        assert truth_of(opened(as_text(r, rows))) == truth, rows


ENDS = ["source", "target"]
ROW_NUMBERS = "id,device_id,timestamp,x,y\n1,d0,0,0,0\n2,d1,0,9,0\n3,d0,5,1,1\n4,d1,5,9,1\n"
NAMES_AND_IDS = "Source Name,Source ID,Target Name,Target ID\nLamp,1,Plug,2\nLamp,3,Hub,4\nPlug,2,Hub,4\n"
ROADS = "Init node,Term node,Capacity,Length,;\n1,2,2500.5,6,;\n2,3,1800.25,4,;\n3,1,900.5,5,;\n"
ROOMS = "kitchen,hall\nhall,attic\nhall,porch\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "options", "expected"),
    [
        (NAMES_AND_IDS, "--format edgelist --columns=-,source,-,target", "1~2 2~4 3~4"),
        *(
            (f"{header}\n{ROOMS}", "--format edgelist --header 1", "attic~hall hall~kitchen hall~porch")
            for header in ("V1,V2", "u,v", "Column1,Column2", "_c0,_c1", "mac1,mac2", "0,1")
        ),
        ("a b\nA B\nB C\n", "--format edgelist --header 1", "A~B B~C"),
        ("0,1,2\n0,2,0.5\n2,1,0.7\n1,3,0.2\n", "--format edgelist --header 1", "0~2 1~2 1~3"),
        ("u v\na b\nb c\n", "--format edgelist --header 1", "a~b b~c"),
        ("alice bob\ncarol dave\ndave erin\n", "--format edgelist --header 0", "alice~bob carol~dave dave~erin"),
        ("4 3\n1 2\n2 3\n3 4\n", "--format edgelist --header 1", "1~2 2~3 3~4"),
        ("4\n3\n0 2\n0 1\n1 3\n", "--format edgelist --header 2", "0~1 0~2 1~3"),
        ("A,B\nb,c\nc,d\n", "--format edgelist --header 1", "b~c c~d"),
        ("0,1,2\n1,2,3\n2,3,9\n2,4,3\n", "--format edgelist --header 1", "1~2 2~3 2~4"),
        ("1.0e+02 2.0e+02\n2.0e+02 3.0e+02\n", "--format edgelist", "100~200 200~300"),
        ("source,target\na,\"['b', 'c']\"\nb,['d']\n", "--format adjlist", "a~b a~c b~d"),
        ("4 4 3\n1 2 1\n1 3 1\n3 4 1\n", "--format edgelist --header 1", "1~2 1~3 3~4"),
        ("20 11 12\n20 13 14\n40 11 12\n40 12 15\n", "--format edgelist --columns=-,source,target", "11~12 12~15 13~14"),
        ("1 2 100 200 1 0\n1 3 150 260 1 0\n2 3 300 400 1 0\n", "--format edgelist", "1~2 1~3 2~3"),
        ("e 1 2\ne 2 3\ne 3 1\n", "--format edgelist --columns=-,source,target", "1~2 1~3 2~3"),
        (ROADS, "--format edgelist --columns source,target", "1~2 1~3 2~3"),
        ("node,heard,rssi\nA,B,-60\nA,C,-70\n", "--format edgelist --columns source,target", "A~B A~C"),
        ("a,b,from,to\n1,2,10,20\n2,3,15,26\n3,1,30,40\n", "--format edgelist --columns source,target", "1~2 1~3 2~3"),
        ("id,x,y\na,0,0\nb,5,5\n\nsource,target\na,b\n", "--format edgelist --columns source,target --header 5", "a~b"),
        ("from,to,u,v\n28,51,1,0\n74,85,2,0\n", "--format edgelist --columns=-,-,source,target", "0~1 0~2"),
        ("eid,u,v\n0,1,2\n1,2,3\n2,3,0\n", "--format matrix", "eid~u eid~v u~v"),
        ("source,target,time\na,b,5\nb,c,7\n", "--format edgelist --columns source,target", "a~b b~c"),
        ("source,target,time\na,b,5\nb,c,7\n", "--format contacts --columns source,target,time", "a~b b~c"),
        ("a;b;c;d\nb;d\nc;e\n", "--format adjlist", "a~b a~c a~d b~d c~e"),
    ],
)  # fmt: skip
def test_the_error_for_an_ambiguous_table_offers_options_that_give_the_right_links(text, options, expected):
    assert links(answers(text, "x.txt")[options]) == expected


def test_the_error_for_an_ambiguous_table_lists_each_choice_with_its_size_and_options():
    asked = question(f"V1,V2\n{ROOMS}")
    assert str(asked) == (
        'x.csv, line 1: ambiguous: a header or a link (found "V1, V2"); allowed: '
        "--format edgelist --header 1 for 4 nodes and 3 links (kitchen – hall, hall – attic, hall – porch); or "
        "--format edgelist --header 0 for 6 nodes and 4 links (V1 – V2, kitchen – hall, hall – attic, …)"
    )
    assert deepcopy(asked).readings == asked.readings


def test_two_pairs_of_source_and_target_columns_are_ambiguous_even_with_a_given_format():
    assert len(answers(NAMES_AND_IDS, format="edgelist")) == 2


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Source Name,Source ID,Target Name,Target ID\nLamp,1,Plug,2\nPlug,2,Hub,4\n", "Hub~Plug Lamp~Plug"),
        ("tx,rx,node1,node2\n120,98,a,b\n87,101,b,c\n", "a~b b~c"),
        ("source,target,tx,rx\na,b,120,98\nb,c,87,101\n", "a~b b~c"),
        ("node,neighbor,rssi\nA,B,-60\nA,C,-70\n", "A~B A~C"),
        ("node,parent,rank\n1,,256\n2,1,512\n3,2,768\n", "1~2 2~3"),
        ("node,neighbor1,neighbor2\na,b,c\nb,a,\nc,a,d\n", "a~b a~c c~d"),
        ("id,a,b\n1,gw,s1\n2,gw,s2\n3,s1,s2\n", "gw~s1 gw~s2 s1~s2"),
        ("source,target,x1,y1,x2,y2\na,b,12,1,0,12\nb,c,7,2,1,7\nc,d,30,3,2,30\n", "a~b b~c c~d"),
        (",a,b,c\na,0%,90%,0%\nb,90%,0%,5%\nc,0%,5%,0%\n", "a~b b~c"),
        ("tx,rx,rssi\n1,2,-60\n1,3,-70\n", "1~2 1~3"),
        ("Node A,Node Z,km\nBonn,Ulm,350\nUlm,Hof,270\n", "Bonn~Ulm Hof~Ulm"),
        ("gw,rx_node\nsource_node,rx_node\ngw,hall\n", "gw~hall gw~rx_node rx_node~source_node"),
        ("SOURCE_SITE,TARGET_SITE,post\n1,2,p7\n2,3,p8\n", "1~2 2~3"),
        (",a,b,t\na,0,1,0\nb,1,0,1\nt,0,1,0\n", "a~b b~t"),
        ("source,target\nint,int\n1,2\n", "1~2"),
        (",a,b,c\na,no,yes,no\nb,yes,no,yes\nc,no,yes,no\n", "a~b b~c"),
        (",gw,hall\ngw,#N/A,1\nhall,1,#N/A\n", "gw~hall"),
        ("#N/A,1,0\n1,#N/A,1\n0,1,#N/A\n", "0~1 1~2"),
        ("source,target\na,b\n#N/A,c\n", "a~b"),
        ("source,target\nEU,NA\nNA,Nan\n", "EU~NA NA~Nan"),
        ('source,target\nAnn,"Lee, Jr."\nAnn,Lee\n', "Ann~Lee Ann~Lee, Jr."),
        ("source,target\na|1,b|2\nb|2,c|3\n", "a|1~b|2 b|2~c|3"),
        ("a|1,b|2\nb|2,c|3\n", "a|1~b|2 b|2~c|3"),
        ("2001:db8:: 2001:db8::1\n2001:db8::1 2001:db8::2\n", "2001:db8::1~2001:db8::2 2001:db8::~2001:db8::1"),
        ("source,target\na,b\nb,c\nStoke on Trent,Crewe\n", "Crewe~Stoke on Trent a~b b~c"),
        ("source,target,a,b\n101,205,1,2\n307,409,2,3\n511,613,3,1\n", "101~205 307~409 511~613"),
        ("ap,client,group,hops\nn0,n1,1,2\nn1,n2,2,4\nn2,n0,1,5\n", "n0~n1 n0~n2 n1~n2"),
        ("source,target\na,b\nb,c\nNew York,Boston\n", "Boston~New York a~b b~c"),
    ],
)  # fmt: skip
def test_a_table_with_one_plausible_interpretation_is_read_without_asking_the_user(text, expected):
    assert links(opened(text)) == expected


@pytest.mark.parametrize("rivals", ["tx,rx", "start,end"])
def test_counter_columns_beside_positions_are_not_read_as_links(rivals):
    found = opened(f"id,x,y,{rivals}\n1,0,0,120,98\n2,10,0,87,101\n3,20,0,64,77\n")
    assert truth_of(found).positions == {"1": (0, 0), "2": (10, 0), "3": (20, 0)}


@pytest.mark.parametrize(
    ("text", "note", "expected"),
    [
        ("source,target\na,b\n#b,c\nb,d\n", "comments that look like rows left out: line 3", "a~b b~d"),
        ("source,target\n#a,#b\n#b,c\n", "begin with # read as data, not as comments: line 2", "#a~#b #b~c"),
        ("source,target\n1.0,2.0\n2.0,3.0\n", "1.0 were read as 1", "1~2 2~3"),
        ("src,dst,pdr\n1,2,0.98\n1,3,0\n3,1,0\n3,2,0.92\n", "pdr is 0 give no link: 2", "1~2 2~3"),
        ("src,dst,weight\n1,2,1\n1,3,0\n", "weight is 0 are links nevertheless: 1", "1~2 1~3"),
        (
            "time,source,target\n0,a,b\n5,a,Broadcast\n",
            "missing values or lists: Broadcast",
            "Broadcast~a a~b",
        ),
        ("0,1\n1,2\n2,3\n", "if it is a header or a count, add --header 1", "0~1 1~2 2~3"),
        ("1 2 0.5\n1 3 0\n", "column 3 is 0 are links nevertheless: 1", "1~2 1~3"),
        ("source,target\nRoof A,Yard\nRoof\u00a0A,Yard\n", "look alike", "Roof A~Yard Roof\u00a0A~Yard"),
        ("source,target\nCaf\u00e9,Yard\nCafe\u0301,Yard\n", "look alike", "Cafe\u0301~Yard Caf\u00e9~Yard"),
    ],
)
def test_edge_list_rows_that_could_be_misread_get_an_explanatory_note(text, note, expected):
    found = opened(text)
    assert links(found) == expected
    assert note in "\n".join(found.network.notes)


def test_dates_in_no_order_do_not_make_named_nodes_mobile():
    rows = (f"{k},{10 * k},0,2024-01-0{day},{k % 2}\n" for k, day in enumerate("538129"))
    found = opened("id,x,y,last_seen,group_id\n" + "".join(rows))
    assert (ids(found), found.mobility) == (list("012345"), None)


def test_a_header_without_rows_gives_the_error_for_an_empty_network():
    with pytest.raises(ScenarioError, match="at least one node"):
        opened("source,target\n")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("header", "extra", "row"),
    [
        ("id,x,y", ",c", "{},1,2"),
        ("time,id,x,y", ",c", "{},a,1,2"),
        ("time,source,target,pdr", ",channel", "{},a,b,1"),
    ],
)
def test_a_header_with_a_thousand_extra_columns_causes_a_bounded_number_of_column_scans(
    header, extra, row, monkeypatch
):
    scans, column = [], Table.column
    monkeypatch.setattr(Table, "column", lambda table, k: scans.append(k) or column(table, k))
    assert ids(opened("\n".join([header + extra * 1_000, *map(row.format, range(5))])))
    assert 0 < len(scans) < 200


def test_with_the_columns_option_a_possible_header_row_is_read_as_a_link_with_a_note():
    text = "here,there\nmill,barn\nbarn,well\nwell,mill\n"
    assert "add --header 1" in opened(text, columns=ENDS).network.notes[0]
    found = opened(text, columns=ENDS, header=1)
    assert (links(found), found.network.notes) == ("barn~mill barn~well mill~well", ())


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("#REF!,a\na,b\n", "the error #REF!"),
        ("a b\nb #REF!\n", "the error #REF!"),
        ("source,target\na,b\nb,#VALUE!\n", "the error #VALUE!"),
        ("id,x,y\na,0,0\n#N/A,5,5\n", "the error #N/A"),
        ("time,id,x,y\n0,a,0,0\n5,a,1,1\n5,#N/A,2,2\n", "the error #N/A"),
        ("# n0\nn1 1\nn4 1\n# n1\nn2 2\n", "LGL"),
        ("% bip unweighted\n1\t1\n1\t2\n2\t1\n", "same ids on both sides"),
        ("4 3\n0 520 310\n1 140 905\n2 777 62\n3 301 488\n0 1 706\n0 2 357\n1 3 447\n", "nodes and links in one"),
        ("0 520 310\n1 140 905\n2 777 62\n0 1\n1 2\n", "nodes and links in one"),
        ("gw 35.3 74.0\nhall 7.1 37.0\nattic 85.6 51.3\nhall gw\nattic hall\n", "nodes and links in one"),
        ("n1 35.3 74.0\nn2 7.1 37.0\nn3 85.6 51.3\nn2 n1 59\nn3 n2 79\n", "nodes and links in one"),
        ("sec,unit,x,y\n1,A,33,45\n1,B,72,17\n1,C,41,12\n6,A,74,65\n6,C,40,95\n", "positions of mobile nodes"),
        ("x,y,group_id,seen\n61,26,1,2024-01-05\n48,74,3,2024-01-01\n14,77,3,2024-01-09\n9,23,3,2024-01-08\n", "ambiguous"),
        ("4 3\n2\n1 3\n2 4\n3\n", "counts or a link"),
        ("name,indoor,powered\na,yes,no\nb,no,yes\nc,yes,no\n", "not a line of an edge list"),
        ("wins,losses,team\n1,2,Ajax\n2,3,Roma\n3,1,Lyon\n", "unknown column names"),
        (",a,b,c\na,none,good,weak\nb,good,none,good\nc,weak,good,none\n", "unknown column names"),
        (",1,2,3\n1,none,good,weak\n2,good,none,good\n3,weak,good,none\n", "unknown column names"),
        ("Id,Label\nann,Ann Lee\nbob,Bob Roe\n", "without links or positions"),
        ("0.5 1 2\n1.0 2 3\n1.5 1 3\n", "ambiguous"),
        ("node,parent,backup_parent\n2,1,\n3,1,2\n4,2,3\n", "column names|without links"),
        ("node,neighbors\n1,3\n2,1\n3,2\n4,2\n", "column names|without links"),
        ("node,neighbor1,rssi1,neighbor2\na,b,-60,c\nb,a,-70,c\n", "column names|without links"),
        ("id,x (cm),y (cm),z\nA,0,0,0\nB,100,0,250\n", "only some axes have a unit"),
        ("time,id,x,y (km)\n0,A,0,0\n5,A,1,1\n", "only some axes have a unit"),
        ("id,x,y,z\nA,0 cm,0 cm,0\nB,100 cm,0 cm,250\n", "only some axes have a unit"),
        ("id,lat (rad),lon\nA,0.8,0.2\nB,0.8001,0.2\n", "only some axes have a unit"),
        ("time,x,y\n0,1,1\n5,2,2\n", "positions with a time"),
        ("time,id,x,y\n45356.4166667,a,0,0\n45356.4173611,a,100,0\n", "day numbers of a spreadsheet"),
    ],
)  # fmt: skip
def test_tables_that_could_be_misread_are_refused_with_the_reason(text, problem):
    with pytest.raises(ScenarioError, match=problem):
        opened(text)


@pytest.mark.parametrize(
    "text",
    [
        "time,source,target\n0,a,b\n20,a,b\n20,b,c\n",
        "source,target,date\na,b,2024-01-01\na,b,2024-01-02\nb,c,2024-01-02\n",
        "Source,Target,Start,End\na,b,1,5\nb,c,3,9\n",
        "1 2 1082040961\n2 3 1082155839\n1 2 1082155900\n",
    ],
)
def test_an_edge_list_with_a_time_column_is_never_silently_read_as_static_links(text):
    with suppress(Question):
        assert opened(text).network.topology.trace is not None
    assert len(opened(text, format="edgelist").network.topology.links) == 2


def test_spreadsheet_day_numbers_are_read_as_times_if_the_header_states_the_unit():
    found = opened("time (d),id,x,y\n45356.4166667,a,0,0\n45356.4173611,a,100,0\n")
    assert found.mobility.paths["a"][1] == pytest.approx((60, 100, 0), abs=0.01)


def test_a_north_south_column_beside_the_latitude_sets_the_hemisphere():
    south, north = opened("id,lat,NS,lon,EW\na,0.001,S,9,E\nb,0.001,N,9,E\n").network.topology.nodes
    assert south.y - north.y == pytest.approx(222.4, abs=0.2)


@pytest.mark.parametrize(
    "header",
    ["time,uid,x,y,speed", "time,vehicle,x,y,speed", "datetime,uid,x,y,speed", "recorded,who,x,y,speed"],
)
def test_a_table_with_positions_of_the_same_nodes_at_several_times_is_read_as_movements(header):
    moment = "2024-01-01 10:00:0{}".format if header.startswith(("date", "rec")) else str
    text = header + "".join(f"\n{moment(t)},{k},{10 * k},{t},1.5" for t in (0, 5) for k in (0, 1))
    for found in (opened(text), read_movements(text.encode())):
        assert found.mobility.paths == {"0": ((0, 0, 0), (5, 0, 5)), "1": ((0, 10, 0), (5, 10, 5))}


@pytest.mark.parametrize(
    ("text", "options"),
    [
        (ROW_NUMBERS, "--format movement-table --columns=-,id,time,x,y"),
        ("Step,AgentID,x,y\n0,d0,0,0\n0,d1,9,0\n5,d0,1,1\n5,d1,9,1\n", "--format movement-table --columns time,id,x,y"),
    ],
)  # fmt: skip
def test_positions_with_a_row_number_or_step_column_are_offered_as_static_or_mobile_nodes(text, options):
    found = answers(text)
    assert found[options].mobility.paths == {"d0": ((0, 0, 0), (5, 1, 1)), "d1": ((0, 9, 0), (5, 9, 1))}
    assert len(ids(found["--format csv"])) == 4


NODES = [["id", "x", "y"], ["EU", 0, 0], ["NA", 10, 0], ["AS", 20, 0]]
LINKS = [ENDS, ["EU", "NA"], ["EU", "AS"]]
SETTINGS = [["Range", 30], ["Nodes", 4], ["Seed", 4]]


@pytest.mark.parametrize("other", [NODES, SETTINGS])
def test_a_sheet_of_links_is_preferred_to_sheets_of_nodes_or_settings(other):
    for data in (as_workbook(Other=other, Links=LINKS), as_workbook(Links=LINKS, Other=other)):
        assert links(opened(data)) == "AS~EU EU~NA"


def test_a_workbook_with_different_links_on_two_sheets_asks_which_sheet_to_read():
    found = answers(as_workbook(**{"Old links": [ENDS, ["a", "b"]], "New": LINKS}))
    assert {options: links(file) for options, file in found.items()} == {
        "--format edgelist --columns source,target --sheet 'Old links'": "a~b",
        "--format edgelist --columns source,target --sheet New": "AS~EU EU~NA",
    }
    assert links(opened(as_workbook(Links=LINKS, Copy=LINKS))) == "AS~EU EU~NA"


def test_an_invalid_sheet_of_links_is_reported_instead_of_reading_the_sheet_of_positions():
    with pytest.raises(ScenarioError, match="sheet Links, line 4: reserved id"):
        opened(as_workbook(Nodes=NODES, Links=[*LINKS, ["EU", "*"]]))


def test_a_sheet_of_links_with_unknown_column_names_is_offered_beside_the_positions():
    found = answers(
        as_workbook(Nodes=NODES, Cables=[["here", "there", "km"], ["EU", "NA", 7], ["EU", "AS", 9]])
    )
    assert links(found["--format edgelist --columns source,target --sheet Cables"]) == "AS~EU EU~NA"


def test_a_header_such_as_node_a_node_z_is_found_below_a_caption():
    rows = [["", "", "east"], ["Node A", "Node Z", "km", "type", "loss"], ["EU", "NA", 7], ["EU", "AS", 9]]
    assert links(opened(as_workbook(Nodes=NODES, Links=rows))) == "AS~EU EU~NA"
    rows[1][:2] = "here", "there"
    assert "AS~EU EU~NA" in map(links, answers(as_workbook(Nodes=NODES, Links=rows)).values())


def test_an_excel_error_value_is_refused_in_a_sheet_without_a_header():
    with pytest.raises(ScenarioError, match="the error #REF!"):
        opened(as_workbook(Links=[["#REF!", "a"], ["a", "b"]]))


def test_movements_are_read_from_the_workbook_sheet_that_contains_them():
    data = as_workbook(About=[["Read me"]], Walk=[["time", "id", "x", "y"], [0, "a", 0, 0], [5, "a", 3, 4]])
    found = read_movements(data)
    assert found.mobility.paths == {"a": ((0, 0, 0), (5, 3, 4))}
    assert "sheet Walk" in found.network.read_as


@pytest.mark.parametrize(
    ("data", "line"),
    [
        ("A farm\nNo.,From,To\n1,a,b\n2,b,c\n", "links: header in line 2, source = From, target = To, 2 rows"),
        ("a b\n", "links: no header, source = column 1, target = column 2, 1 row"),
        (as_workbook(Nodes=NODES), "positions: sheet Nodes, header in line 1, id = id, x = x, y = y, 3 rows"),
        ("0 1 0\n1 0 1\n0 1 0\n", "an adjacency matrix: no header, 3 rows"),
        ("t,node,x,y\n0,a,0,0\n5,a,1,1\n", "movements: header in line 1, time = t, id = node, x = x, y = y, 2 rows"),
    ],
    ids=["links", "bare", "sheet", "matrix", "movements"],
)  # fmt: skip
def test_the_table_reader_summarises_the_header_columns_and_rows_that_it_read(data, line):
    assert opened(data).network.read_as == f"read as {line}"


@pytest.mark.parametrize(
    ("data", "options", "problem"),
    [
        (b"a b\n", {"sheet": "Links"}, "has no sheets"),
        (as_workbook(Links=LINKS), {"sheet": "Link"}, "did you mean 'Links'"),
        (b"a b\n", {"header": 7}, "no such line"),
        (b"a b\n", {"header": -1}, "no such line"),
    ],
    ids=["no workbook", "unknown sheet", "late header", "negative header"],
)
def test_choosing_a_sheet_or_header_line_that_does_not_exist_gives_an_error(data, options, problem):
    with pytest.raises(ScenarioError, match=problem):
        opened(data, **options)


def test_an_edge_list_with_hyphenated_numbers_as_ids_is_read_without_any_option():
    assert links(opened("0-0 79-61\n79-61 158-122\n", "x.edges")) == "0-0~79-61 158-122~79-61"


@pytest.mark.parametrize(
    ("text", "nodes"),
    [
        ("source,testbed\nsource,target\n1,2\n2,3\n", "1 2 3"),
        ("x,metres\ny,metres\n\nx,y\n1,2\n30,4\n50,9\n", "0 1 2"),
        ("source,testbed A\ndate,2024-03-05\n\nsource,target\na,b\nb,c\n", "a b c"),
        ("addr3,x,y\n00:1a:2b,0,0\n00:12:34,5,1\n00:ff:01,9,2\n", "00:12:34 00:1a:2b 00:ff:01"),
        ("source,target\n[::1],[::2]\n[::2],[::3]\n", "[::1] [::2] [::3]"),
        ("id,x,y,samples,type\n1,0,0,1,red\n2,5,0,1,blue\n3,9,0,2,red\n4,7,7,2,blue\n", "1 2 3 4"),
    ],
)
def test_a_table_is_still_recognised_with_captions_or_unusual_node_ids(text, nodes):
    assert sorted(ids(opened(text))) == nodes.split()


@pytest.mark.parametrize(
    "text",
    [
        "src_port,dst_port,left,right\n1,2,a,b\n2,3,b,c\n3,1,c,d\n1,2,d,e\n",
        "x,y,at\n0,0,23:59:50\n5,1,23:59:55\n9,2,00:00:00\n14,3,00:00:05\n",
        "last_fix,x,y\n2024-03-05 10:00:00,0,0\n2024-03-05 10:00:05,5,1\n2024-03-05 10:00:10,9,2\n",
        "source,target,wireless_link\na,b,1\nb,c,1\na,c,0\n",
        "1 a b\n2 b c\n3 a c\n4 c d\n",
    ],
)
def test_an_ambiguous_table_is_refused_if_no_option_says_how_to_read_it(text):
    with pytest.raises(ScenarioError, match=r"ambiguous|unknown column names"):
        opened(text)


@pytest.mark.parametrize("weight", ["", ",0.5"])
@pytest.mark.parametrize("last", ["2,5", "5,6"])
def test_an_edge_list_whose_first_column_may_be_a_row_index_is_reported_as_ambiguous(last, weight):
    rows = (f"{k},{ends}{weight}\n" for k, ends in enumerate(["1,2", "2,3", "3,4", "4,5", last]))
    found = answers("".join(rows))
    (file,) = [
        file for options, file in found.items() if "=-,source" in options and "header 1" not in options
    ]
    assert set(links(file).split()) == {"1~2", "2~3", "3~4", "4~5", last.replace(",", "~")}
    assert "nevertheless" not in "".join(file.network.notes)


@pytest.mark.parametrize("title", ["txpower", "x_source", "target_y", "ch"])
def test_rows_with_a_zero_power_position_or_channel_remain_links(title):
    assert links(opened(f"src,dst,{title}\na,b,0\nb,c,10\n")) == "a~b b~c"


def test_the_channel_option_selects_rows_by_a_column_named_ch():
    assert links(opened("src,dst,ch\na,b,11\nb,c,26\n", channel=26)) == "b~c"


@pytest.mark.parametrize(
    ("text", "note"),
    [
        ("src,dst,,\na,b,0.9,\na,c,0.8,\n", "--columns=source,target,pdr"),
        ("from,to\n2,100000\n1e+05,4\n", "different nodes, such as '100000' and '1e+05'"),
    ],
)
def test_unnamed_ratio_columns_and_ids_with_exponents_get_a_note(text, note):
    assert note in "".join(opened(text).network.notes)


@pytest.mark.slow
@pytest.mark.parametrize("title", ["PDR", "PDR (%)", "pdr_pct", "Loss", "Loss (%)"])
@pytest.mark.parametrize(
    "cells",
    [
        [(0.95, "0%"), (0.01, "0.00%")],
        [(0.95, "0.0 %"), ("1%", "@")],
        [("95%", "@"), (0.01, "0%")],
        [(95, '0"%"'), (0.01, "0%")],
        [(95, "0\\%"), (0.01, "0%")],
    ],
)
def test_percentages_in_a_workbook_are_read_as_the_cells_display_them(title, cells):
    book, out = openpyxl.Workbook(), io.BytesIO()
    book.active.append(["From", "To", title])
    for row, (ends, (value, code)) in enumerate(zip(("ab", "bc"), cells, strict=True), 2):
        book.active.append([*ends, value])
        book.active.cell(row, 3).number_format = code
    book.save(out)
    shares = (0.05, 0.99) if "Loss" in title else (0.95, 0.01)
    quality = opened(
        out.getvalue(), "x.xlsx", columns=["source", "target", "loss" if "Loss" in title else "pdr"]
    ).network.topology.quality
    assert [there for there, _ in quality] == pytest.approx(shares)


@pytest.mark.parametrize(
    "text",
    [
        *(
            f"{header}\na,b,,x,y\nb,c,,y,z\n"
            for header in ("From,To,,From,To", "From,To,,Source,Target", "u,v,,u,v", "src,dst,n,src.1,dst.1")
        ),
        "source,target,source,target\n1,2,3,4\n2,3,4,5\n",
        "id,x,y,,id,x,y\na,0,0,,d,0,10\nb,10,0,,e,10,10\n",
        "time,id,x,y,,time,id,x,y\n0,a,0,0,,0,b,5,5\n1,a,1,0,,1,b,6,5\n",
    ],
)
def test_tables_side_by_side_are_refused(text):
    for data, name in ((text, "x.csv"), (as_workbook(A=[s.split(",") for s in text.split()]), "x.xlsx")):
        with pytest.raises(ScenarioError, match="two tables side by side"):
            opened(data, name)


def test_the_columns_option_selects_one_of_two_tables_that_stand_side_by_side():
    text = "From,To,,From,To\na,b,,x,y\nb,c,,y,z\n"
    assert links(opened(text, columns=["-", "-", "-", "source", "target"])) == "x~y y~z"
    assert links(opened("source,x,y,target,x,y\na,0,0,b,1,1\nb,1,1,c,2,2\n")) == "a~b b~c"


@pytest.mark.parametrize("footer", ["2 rows in set (0.00 sec)", "2 rows selected.", "(2 rows affected)"])
@pytest.mark.parametrize("rows", ["SRC DST\na b\nb c", "| src | dst |\n| a | b |\n| b | c |"])
def test_the_row_count_below_an_sql_query_result_is_not_read_as_data(rows, footer):
    assert ids(opened(f"{rows}\n{footer}\n", "x.txt")) == ["a", "b", "c"]


def test_a_ditto_mark_gets_a_note_and_percentages_without_a_sign_are_refused():
    assert 'missing values or lists: "' in str(opened('From,To\ngw,a\n"""",b\n').network.notes)
    text = "src,dst,packet_loss\na,b,0\nb,c,1.5\n"
    with pytest.raises(ScenarioError, match="a percentage below a column name with %"):
        opened(text)
    assert opened(text.replace("loss", "loss %")).network.topology.quality[1][0] == 0.985


def test_an_sql_footer_does_not_change_the_choices_offered_for_an_ambiguous_table():
    text = "| id | node_id | peer_id |\n| 1 | 10 | 11 |\n| 2 | 11 | 12 |\n| 3 | 12 | 13 |\n"
    assert question(text + "3 rows in set (0.00 sec)\n").readings == question(text).readings
