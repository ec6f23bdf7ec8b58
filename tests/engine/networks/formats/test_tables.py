"""Tests that tables as people and programs write them are read correctly, or refused with the reason."""

import csv
import io
import zipfile
from pathlib import Path

import openpyxl
import pytest

from docs_site import file_formats
from engine.core.errors import ScenarioError
from engine.networks.formats.format import UnclearFormat
from engine.networks.formats.registry import write_network
from engine.networks.network import Network
from engine.scenario.read_file import all_formats, open_file


def read(text, name="x", **options):
    return open_file(text if isinstance(text, bytes) else text.encode(), name, **options).network


def links(found):
    """Return the links of a network file as sorted text, such as `a~b b~c`."""
    return " ".join(sorted("~".join(sorted(link)) for link in found.topology.links))


def placed(found):
    """Return the id, x and y of each node of a network that was read."""
    return [(node.id, node.x, node.y) for node in found.topology.nodes]


NETWORKX = "#write.py\n# GMT Fri Mar  1 12:00:00 2024\n# \n"
PATH = [
    "sender,receiver\n1,2\n2,3\n",
    "left,right\n1,2\n2,3\n",
    "u v w\n1 2 0.5\n2 3 0.5\n",
    "sep=;\nsource;target\n1;2\n2;3\n",
    "Links of the farm, March\n\n,,\nSOURCE,Target,RSSI (dBm)\n1,2,-60\n,,\n2,3,-70\nTotal,,-130\n",
    "Links of the farm\n1 2\n2 3\n",
    ",,\n,From node,To node\n,1,2\n,2,3\n",
    "source,target\n1,2\nsource,target\n2.0,3.0\nExported on Monday\n",
    "1 2\n2.0 3\n",
    "1;2;0,5\n2;3;0,7\n",
    "1 2 0,5\n2 3 0,7\n",
    "1\t2 0.5\n2\t3 0.7\n",
    "1,2 # the first, short\n2,3\n",
    "% sym unweighted\n1 2\n2 3\n",
    "# FromNodeId\tToNodeId\n1\t2\n2\t3\n",
    "| from | to |\n|---|---|\n| 1 | 2 |\n| 2 | 3 |\n",
    ",source,target\n0,1,2\n1,2,3\n",
    ",0,1\n0,1,2\n1,2,3\n",
    '"source" , "target"\n"1" , "2"\n"2" , "3"\n',
    *(
        f"1{arrow}2\n2{arrow}3\n"
        for arrow in (" -> ", "->", " -- ", " - ", "-", " <-> ", " → ", " – ", " => ")
    ),
    "1 -> 2 -> 3;\n",
    "1 -> 2 0.5\n2 -> 3: 4\n",
    "(1, 2)\n(2, 3)\n",
    "('1', '2', {'weight': 1, 'c': 2}),\n('2', '3', {})\n",
    "[(1, 2), (2, 3)]\n",
    "1,2,{'weight': 1, 'c': 2}\n2,3,{}\n",
    "gain 1 2 -60.5\ngain 2 1 -61.0\ngain 2 3 -70.0\ngain 1 3 -120\nnoise 3 -105.0 4.0\n",
    ",1,2,3\n1,0,1,0\n2,1,0,1\n3,0,1,0\n",
    ";1;2;3\n3;;x;\n1;;x;\n2;x;;x\n",
    "source,target\n1,2\n2,3\nTotal links,2\n",
    "1 2\n2 3\n2 links\n",
    "node,parent\n1,-\n2,1\n3,2\n",
    "source,target\n1,2\n2,3\n3,N/A\n1,-\n",
    "source target\n------ ------\n1 2\n2 3\n======\n",
    " src | dst\n-----+-----\n 1 | 2\n 2 | 3\n(2 rows)\n",
    "+-----+-----+\n| src | dst |\n+-----+-----+\n| 1 | 2 |\n| 2 | 3 |\n+-----+-----+\n",
    "1: 2\n2: 1, 3\n3: 2\n",
    "1 1\n2 {}\n2 1\n3 {}\n3 0\n",
]


@pytest.mark.parametrize("text", PATH)
def test_every_table_dialect_gives_the_same_path_of_three_nodes(text):
    found = read(text)
    assert (links(found), sorted(node.id for node in found.topology.nodes)) == ("1~2 2~3", ["1", "2", "3"])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Gateway,Sensor 1\nGateway,Sensor 2\n", "Gateway~Sensor 1 Gateway~Sensor 2"),
        ("Sensor 1\tSensor 2\nSensor 3\tSensor 4\n", "Sensor 1~Sensor 2 Sensor 3~Sensor 4"),
        ("node1 node2\nnode2 node3\n", "node1~node2 node2~node3"),
        ("Node 1,Node 2\nbarn,gate\n", "barn~gate"),
        ('source,target\n"main\nhall",#1\n#1,#2\n', "#1~#2 #1~main hall"),
        ("source,target\n1.1,1.10\n1.10,2.0\n", "1.10~2.0 1.1~1.10"),
        ("02:11:22:33:44:00 02:11:22:33:44:01\n", "02:11:22:33:44:00~02:11:22:33:44:01"),
        ("a b\nb c\nb gw(1)\n", "a~b b~c b~gw(1)"),
        ("1 2\n2 sensor\n", "1~2 2~sensor"),
        ("a,b\nb,c\n", "a~b b~c"),
        ("gw,s1\ngw,s2\n", "gw~s1 gw~s2"),
        ('from,to\n"Lee, Ann",Bob\n', "Bob~Lee, Ann"),
        ("source,target\n//srv/a,//srv/b\n//srv/b,c\n", "//srv/a~//srv/b //srv/b~c"),
        ("0 1 inf\n1 0 2\ninf 2 0\n", "0~1 1~2"),
        ("[[0 1 0]\n [1 0 1]\n [0 1 0]]\n", "0~1 1~2"),
        (",x,y,z\nx,0,1,0\ny,1,0,1\nz,0,1,0\n", "x~y y~z"),
        (f"{NETWORKX}New York 1\nBoston {{}}\nBoston 0\n", "Boston~New York"),
        (f"{NETWORKX}(0, 0),(0, 1)\n(0, 1)\n", "(0, 0)~(0, 1)"),
        (f"{NETWORKX}0 2\n1\n2\n", "0~2"),
        ("sink 1\n1 2\n", "1~2 1~sink"),
        (",A,B\na,0,１\nb,1,0\n", "A~B"),
        ("(0, 0) (0, 1) {}\n", "(0, 0)~(0, 1)"),
        ("0 1 0 1\n1 0 1 0\n0 1 0 1\n1 0 1 0\n", "0~1 0~3 1~2 2~3"),
        ("0 1 3\n1 2 4\n2 5\n3 4\n4 5\n5\n", "0~1 0~3 1~2 1~4 2~5 3~4 4~5"),
    ],
)
def test_tables_with_unusual_ids_or_layouts_give_the_expected_links(text, expected):
    assert links(read(text)) == expected


@pytest.mark.parametrize(
    "text",
    [
        "No,X,Y\n1,10.5,0\n2,20,5\n",
        ",x,y\n1,10.5,0\n2,20,5\n",
        "ID;X [m];Y [m]\n1,0;10,5;0\n2,0;20;5\nSumme;30,5;5\n",
        "id,x_km,y (cm)\n1,0.0105,0\n2,0.02,500\n",
        "id,x,y\n1,10.5 m,0 m\n2,20m,5m\n3,,\n",
        "id x (m) y (m)\n1 10,5 0\n2 20 5\n",
        *(
            f"id;x;y\n1;10,5;0\n2;20;5\n{word};30,5;5\n"
            for word in ("Gesamtergebnis", "Totale", "Mittelwert")
        ),
        "# id x y\n1 10.5 0\n2 20 5\n",
        "#,X,Y\n1,10.5,0\n2,20,5\n",
    ],
)
def test_every_table_dialect_gives_the_same_positions(text):
    assert placed(read(text)) == [("1", pytest.approx(10.5), 0), ("2", 20, 5)]


@pytest.mark.parametrize(
    "text",
    [
        "name;latitude;longitude\nbarn;48,1012;11,5021\ngate;48,1025;11,5043\n",
        "name,Latitude (deg),LONGITUDE (deg)\nbarn,48.1012°,11.5021°\ngate,48.1025° N,11.5043° E\n",
        "X,Y,name\n11.5021,48.1012,barn\n11.5043,48.1025,gate\n",
        "name;lat;lon\nbarn;48°6′4.32″N;11°30′7.56″E\ngate;48°6'9\"N;11°30'15.48\"E\n",
    ],
)
def test_every_notation_of_degrees_gives_the_same_distances(text):
    (barn, x1, y1), (gate, x2, y2) = placed(read(text))
    assert (barn, gate) == ("barn", "gate")
    assert (x2 - x1, y1 - y2) == (pytest.approx(163.4, abs=0.3), pytest.approx(144.6, abs=0.3))


def test_rows_of_a_name_and_numbers_are_read_as_node_positions():
    assert placed(read("barn 10.5 20.5\ngate 30.5 2.5\n")) == [("barn", 10.5, 20.5), ("gate", 30.5, 2.5)]
    assert placed(read("barn 10 20\ngate 30 2\n")) == [("barn", 10, 20), ("gate", 30, 2)]
    assert placed(read("id,x,y\n#1,10,5\n# a comment\nsink,30,0\n")) == [("#1", 10, 5), ("sink", 30, 0)]


def test_notes_name_every_line_and_column_that_is_left_out():
    assert read("The farm\nsource,target,lqi,\na,b,1,\n# b,c,2,\nb,d,3,\nTotal,,4,\n").notes == (
        'lines above the table left out: line 1 ("The farm")',
        'comments that look like rows left out: line 4 ("# b c 2")',
        'totals or remarks below the table left out: line 6 ("Total 4")',
        "columns left out: lqi",
    )
    assert "columns left out: floor" in read("id,x,y,floor\na,1,2,3\n").notes
    assert "Windows-1252" in read("source,target\nMühle,b\n".encode("cp1252")).notes[0]


@pytest.mark.parametrize(
    ("text", "candidates"),
    [
        ("0 1 3\n1 2 4\n2 5\n", ("edgelist", "adjlist")),
        ("0 3 5\n2 0 3\n1 2 0\n", ("edgelist", "matrix")),
        ("1.0 2.0\n2.0 3.0\n", ("edgelist", "csv")),
        ("0 0\n10 0\n20 0\n10 10\n", ("edgelist", "csv")),
        (",a,b,c,note\na,0,1,0,x\nb,1,0,1,y\nc,0,1,0,z\n", ("edgelist", "csv")),
        ("Sensor,Gateway\nS1,G1\nS2,G1\nS3,G2\n", ("edgelist",)),
        ("Sensor Gateway\nS1 G1\nS2 G1\nS3 G2\n", ("edgelist",)),
        ("送信元,宛先\nA,B\nB,C\n", ("edgelist",)),
        ("item,shop\nmilk,aldi\neggs,aldi\nbread,baker\n", ("edgelist",)),
        ("source,target\na,b\nb,c\nExported by Bob, 2024-03-01\n", ("edgelist",)),
        ("12 40\n55 71\n80 23\n", ("edgelist", "csv")),
        ("5 4\n1 2\n2 3\n3 4\n1 3\n", ("edgelist",)),
        ("10.0.0.2 printer\n10.0.0.1 gateway\n", ("edgelist",)),
        ("x,y,z\n0,1,0\n1,0,1\n0,1,0\n", ("csv", "matrix")),
        (f"{NETWORKX}New York Boston\nBoston\n", ("adjlist",)),
        ("apples 3\npears 5\n", ("edgelist",)),
        ("link 1 2\nlink 2 3\n", ("edgelist",)),
        ("1 to 2\n2 to 3\n", ("edgelist",)),
        ("Gateway Sensor 1\nGateway Sensor 2\n", ("edgelist",)),
        ("year,sales\n2020,17\n2021,19\n", ("edgelist", "csv")),
        ("upstream,downstream\nbarn,gate\ngate,well\n", ("edgelist",)),
        ("barn 48.1012 11.5021\ngate 48.1025 11.5043\n", ("csv",)),
    ],
)
def test_the_error_for_an_ambiguous_table_names_the_possible_formats(text, candidates):
    with pytest.raises(UnclearFormat) as caught:
        read(text)
    assert sorted(caught.value.candidates) == sorted(candidates)


@pytest.mark.parametrize(
    ("text", "node"),
    [
        ("source,target\na,b\nc,NULL\n", "NULL"),
        ("source,target\na,b c\nb,c\n", "b c"),
        ("from,to\na,\"['b', 'c']\"\n", "['b', 'c']"),
        ("child,parent\n1,-1\n2,1\n3,1\n5,-1\n6,5\n", "-1"),
        ("child,parent\n1,0\n2,1\n5,0\n", "0"),
        ("Source,Destination\na,b\nb,Broadcast\n", "Broadcast"),
    ],
)
def test_a_placeholder_like_id_such_as_null_is_read_as_a_node_and_reported_in_a_note(text, node):
    found = read(text)
    assert node in [node.id for node in found.topology.nodes]
    assert f"read as nodes, not as missing values or lists: {node}" in found.notes


def test_the_format_option_the_columns_option_or_the_file_extension_resolves_an_ambiguous_table():
    text = "0 1 3\n1 2 4\n2 5\n"
    assert links(read(text, format="edgelist")) == links(read(text, "x.edges")) == "0~1 1~2 2~5"
    assert links(read(text, format="adjlist")) == links(read(text, "x.ADJLIST")) == "0~1 0~3 1~2 1~4 2~5"
    assert links(read("from,to\nEU,NA\n", format="edgelist")) == "EU~NA"
    assert links(read("wifi,a,b\nvpn,b,c\n", columns=["-", "source", "target"])) == "a~b b~c"
    assert placed(read("p,q,r\n1,2,a\n3,4,b\n", columns=["y", "x", "id"])) == [("a", 2, 1), ("b", 4, 3)]
    assert placed(read("0 0\n10 0\n20 0\n", format="csv"))[2] == ("2", 20, 0)


@pytest.mark.parametrize(
    ("text", "options", "problem"),
    [
        ("a b\n", {"format": "edgelst"}, "unknown format"),
        ("a b\n", {"format": "matrix"}, "not an adjacency matrix"),
        ("a b\n", {"format": "tossim"}, "not a line of TOSSIM"),
        ("a b\n", {"format": "csv"}, "not a table of positions"),
        ("a b\n", {"columns": ["sorce"]}, "unknown column"),
        ("a b\n", {"columns": ["x", "x"]}, "column given twice"),
        ("a b\n", {"columns": ["id", "x"]}, "these columns make no network"),
        ("a b\n", {"columns": ["-", "source", "target"]}, "too many columns"),
        ("a b\n", {"format": "gml", "columns": ["id"]}, "GML has no columns to name"),
        ("id,x,y\na,10,5,20,5\n", {}, "too many fields"),
        ('id,x,y\na,"1,200",3\n', {}, "ambiguous: a thousands separator or a decimal separator"),
        ("source,target\n1,2\n\nid,x\n1,0\n", {}, "a second table"),
        ("id,lat,lon\na,148,3\n", {}, "not a latitude"),
        ('source,target,note\na,b,"open\nb,c,x\n', {}, "broken quotes"),
    ],
)
def test_invalid_tables_and_options_are_refused_with_the_problem(text, options, problem):
    with pytest.raises(ScenarioError) as caught:
        read(text, **options)
    assert caught.value.problem == problem


@pytest.mark.parametrize("form", ["csv", "edgelist"])
def test_exported_node_ids_stay_text_in_a_spreadsheet_and_are_read_back_unchanged(form):
    ids = (
        "=1+1",
        "+a",
        "-a",
        "@a",
        "'=1",
        "'a",
        'a"b',
        "a\\b",
        "a,=1",
        "# 1",
        "#2",
        "2.0",
        "2",
        "007",
        "Total",
        "//3",
    )
    places = tuple(map(float, range(len(ids))))
    network = Network(ids, ids, places, places, ((0, 1), (1, 8)), range_m=1.0)
    text = write_network(network, form)
    assert read(text).topology.build().ids == ids
    for divider in ",; " if form == "edgelist" else ",":
        for row in csv.reader(io.StringIO(text), delimiter=divider):
            assert not any(cell.startswith(("=", "+", "-", "@")) for cell in row)


def workbook(**sheets):
    book, out = openpyxl.Workbook(), io.BytesIO()
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    book.save(out)
    return out.getvalue()


LINKS = [["The farm"], [], [None, "Source", "Target"], [None, 1, 2.0], [None, 2, "main\nhall"]]


def test_the_sheet_of_links_is_read_from_a_workbook():
    assert links(read(workbook(links=LINKS))) == "1~2 2~main hall"
    found = read(workbook(about=[["Read me"]], places=[["x", "y"], [1, 2]], links=LINKS))
    assert found.notes[0] == "the sheet links was read; sheets left out: about, places"


def test_an_oversized_or_damaged_workbook_is_refused():
    with pytest.raises(ScenarioError, match="characters in all sheets"):
        read(workbook(links=[["a" * 5_000, "b"]] * 5), max_size=20_000)
    with pytest.raises(ScenarioError, match="characters in all sheets"):
        read(workbook(links=[{"XFD": 1}] * 5), max_size=20_000)
    packed = io.BytesIO(workbook(links=LINKS))
    with zipfile.ZipFile(packed, "a", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("xl/more.xml", " " * 200_000)
    with pytest.raises(ScenarioError, match="when unpacked"):
        read(packed.getvalue(), max_size=20_000)
    with pytest.raises(ScenarioError, match="damaged Excel workbook"):
        read(workbook(links=LINKS)[:-30])


def test_format_names_are_unique_and_the_manual_lists_them_all():
    assert "<!-- generated: formats -->" in (Path(__file__).parents[4] / "docs/data.md").read_text("utf-8")
    manual = file_formats.overview()
    names = [form.name for form in all_formats()]
    assert len(set(names)) == len(names)
    assert [name for name in names if f"\n| `{name}` |" not in manual] == []


def test_a_weighted_first_link_from_0_to_1_is_not_taken_for_a_pandas_header():
    file = open_file(b"0,1,1\n2,4,1\n2,6,1\n3,4,1\n3,6,1\n", "links.csv")
    assert ("0", "1") in file.network.topology.links
