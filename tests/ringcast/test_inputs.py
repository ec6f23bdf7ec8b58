"""Tests that the Python API reads networks, movements and options from files and DataFrames as the command line does."""

import json
import warnings
from pathlib import Path

import networkx as nx
import numpy as np
import openpyxl
import pandas as pd
import pytest

import ringcast
from engine.scenario.scenario import as_document, load_scenario
from ringcast._documents import read_sweep_document
from ringcast._messages import with_keywords
from ringcast.cli import main

FILES = {
    "sites.csv": "id,latitude,longitude\nwest,48.1,11.5\nmid,48.1,11.502\neast,48.1,11.504\nvan,48.1,11.5001\n",
    "more-sites.csv": "id,latitude,longitude\nwest,48.1,11.5\nmid,48.1,11.502\neast,48.1,11.503\nvan,48.1,11.5\n",
    "track.csv": "time,id,latitude,longitude\n0,van,48.1,11.5001\n30,van,48.1001,11.5001\n",
    "walk.csv": "time,id,x,y\n0,a,0,0\n0,b,10,0\n5,a,0,0\n5,b,5000,0\n",
    "stay.csv": "time,id,x,y\n0,a,0,0\n0,b,10,0\n5,a,0,0\n5,b,9,0\n",
    "pair.csv": "id,x,y\na,0,0\nb,10,0\n",
    "bare-pair.csv": "0,0,a\n10,0,b\n",
    "bare-walk.csv": "b,10,0,0\nb,5000,0,5\n",
    "neighbours.csv": "node,heard,level\na,c,-60\nc,b,-70\n",
    "lists.txt": "a c d\nd b\n",
    "trace.k7": '{"channels": [11, 26]}\ndatetime,src,dst,channel,mean_rssi,pdr,tx_count\n'
    + "".join(
        f"2018-01-11 16:32:22,{a},{b},{channel},-60,1.0,100\n"
        for channel, pairs in ((11, ("ac", "ca", "bc", "cb")), (26, ("ab", "ba")))
        for a, b in pairs
    ),
    "walk.movements": "0 0 0 5 0 0\n0 10 0 5 5000 0\n",
}


def traffic(publisher, *subscribers):
    """Return the scenario fields for flooding one publication from the publisher to the subscribers."""
    events = [{"t": 0, "do": "subscribe", "node": node, "channel": "x"} for node in subscribers]
    events.append({"t": 10, "do": "publish", "node": publisher, "channel": "x"})
    return {"protocol": {"name": "flooding"}, "duration_s": 12, "events": events}


PAIR, VAN = traffic("b", "a"), traffic("van", "west", "east")
pytestmark = [
    pytest.mark.filterwarnings(r"ignore:(\S+\.\w+|DataFrame). :UserWarning"),  # notes on the files
    pytest.mark.filterwarnings(
        "ignore:The delivery ratio covers only 0 of 1 pairs"
    ),  # a node has moved out of range
]


@pytest.fixture(autouse=True)
def _files(tmp_path, monkeypatch):
    """Change into a temporary folder with the input files of these tests, including a workbook with two sheets."""
    monkeypatch.chdir(tmp_path)
    for name, text in FILES.items():
        Path(name).write_text(text)
    book = openpyxl.Workbook()
    for title, rows in (("Old", ["ab"]), ("New links", ["ac", "cb"])):
        sheet = book.create_sheet(title)
        for row in (("source", "target"), *rows):
            sheet.append(list(row))
    book.save("book.xlsx")


def hops(run):
    """Return the hop count of the delivery to each subscriber."""
    return dict(zip(run.deliveries["subscriber"], run.deliveries["hops"], strict=True))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "words", "fields", "expected"),
    [
        (
            VAN,
            "--topology sites.csv --mobility track.csv",
            {"topology": "sites.csv", "mobility": Path("track.csv")},
            {"west": 1, "east": 2},
        ),
        (PAIR, "--topology trace.k7", {"topology": "trace.k7"}, {"a": 1}),
        (PAIR, "--topology trace.k7 --channel 11", {"topology": "trace.k7", "channel": 11}, {"a": 2}),
        (PAIR, "--topology walk.csv", {"topology": "walk.csv"}, {}),
        (PAIR, "--topology pair.csv --range 9", {"topology": "pair.csv", "range_m": 9}, {}),
        (
            PAIR,
            "--topology neighbours.csv --columns source,target,-",
            {"topology": "neighbours.csv", "columns": ["source", "target", None]},
            {"a": 2},
        ),
        (
            PAIR,
            "--topology neighbours.csv --columns source,target --header 1.0",
            {"topology": {"data": "neighbours.csv", "columns": "source,target", "header": 1.0}},
            {"a": 2},
        ),
        (
            PAIR,
            "--topology lists.txt --format adjlist",
            {"topology": "lists.txt", "format": "adjlist"},
            {"a": 2},
        ),
        (
            PAIR,
            "--sheet New_links --topology book.xlsx",
            {"topology": "book.xlsx", "sheet": "New links"},
            {"a": 2},
        ),
        (
            PAIR,
            "--topology pair.csv --mobility walk.movements --format bonnmotion",
            {"topology": "pair.csv", "mobility": "walk.movements", "format": "bonnmotion"},
            {},
        ),
        (
            PAIR,
            "--topology bare-pair.csv --mobility bare-walk.csv --header 0 --columns id,x,y,time --columns x,y,id",
            {
                "topology": "bare-pair.csv",
                "columns": "x,y,id",
                "mobility": {"data": "bare-walk.csv", "columns": "id,x,y,time", "header": 0},
            },
            {},
        ),
    ],
)
def test_the_python_api_and_the_command_line_read_input_files_identically(base, words, fields, expected):
    document = as_document(load_scenario({"version": 1, "topology": {"kind": "line", "n": 2}, **base}))
    Path("scenario.json").write_text(json.dumps(document))
    arguments = [word.replace("_", " ") for word in words.split()]
    assert main(["run", "scenario.json", "--report", "report.json", *arguments]) == 0
    run = ringcast.run("scenario.json", **fields)
    assert run.report == json.loads(Path("report.json").read_text())
    assert hops(run) == expected


def test_an_explicit_mobility_replaces_the_movements_in_the_topology_file():
    assert hops(ringcast.run(topology="walk.csv", mobility={"kind": "static"}, **PAIR)) == {"a": 1}
    assert hops(ringcast.run(topology="walk.csv", mobility="stay.csv", **PAIR)) == {"a": 1}
    model = {"kind": "waypoint", "speed_m_per_s": 1, "width_m": 5, "height_m": 5}
    with pytest.warns(UserWarning, match="movements .* were left out"):
        assert hops(ringcast.run({**PAIR, "mobility": model}, topology="walk.csv")) == {"a": 1}


def points(base, *axes):
    """Simulate each point of a sweep over these axes, and return its axis values and its run."""
    sweep = read_sweep_document(None, {"base": base, "axes": axes})
    return [(sweep.shown(k), ringcast.run(sweep.document(k))) for k in range(sweep.points)]


@pytest.mark.slow
@pytest.mark.parametrize("own", [None, nx.path_graph("ab"), "walk.csv"])
def test_each_network_on_a_sweep_axis_keeps_its_own_movements(own):
    values = ["walk.csv", Path("stay.csv"), "pair.csv", nx.path_graph("acb"), pd.read_csv("walk.csv")]
    values.append({"data": "pair.csv", "range_m": 5})
    found = points({"topology": own, **PAIR}, {"path": "topology", "values": values})
    labels = ["walk.csv", "stay.csv", "pair.csv", "graph 3", "table 4", "pair.csv range_m=5"]
    assert [shown["topology"] for shown, _ in found] == labels
    assert [hops(run) for _, run in found] == [{}, {"a": 1}, {"a": 1}, {"a": 2}, {}, {}]
    assert [run.digest for _, run in found] == [ringcast.run(topology=x, **PAIR).digest for x in values]


@pytest.mark.slow
def test_a_movement_file_is_read_for_each_network_of_a_sweep():
    networks = {"path": "topology", "values": ["sites.csv", "more-sites.csv"]}
    tracks = {"path": "mobility", "values": ["track.csv", pd.read_csv("track.csv")]}
    alone = [ringcast.run(topology=x, mobility="track.csv", **VAN).report for x in networks["values"]]
    assert [run.report for _, run in points({"mobility": "track.csv", **VAN}, networks)] == alone
    assert [run.report for _, run in points(VAN, {"zip": [networks, tracks]})] == alone
    with pytest.raises(ringcast.ScenarioError, match=r"other movements on each network.*zip"):
        points(VAN, networks, tracks)


@pytest.mark.slow
def test_files_on_a_sweep_axis_are_read_with_the_options_of_the_base_scenario():
    axis = {"path": "mobility", "values": ["walk.csv", {"kind": "static"}, "stay.csv"]}
    found = points({"topology": "pair.csv", **PAIR}, axis)
    expected = [("walk.csv", {}), ("static", {"a": 1}), ("stay.csv", {"a": 1})]
    assert [(shown["mobility"], hops(run)) for shown, run in found] == expected
    axis = {"path": "topology", "values": ["neighbours.csv", nx.path_graph("ab")]}
    found = points({"columns": "source,target,-", **PAIR}, {"zip": [axis]})
    assert [(list(shown), hops(run)) for shown, run in found] == [
        (["topology"], {"a": 2}),
        (["topology"], {"a": 1}),
    ]


LINKS = pd.DataFrame({"source": [0, 1], "target": [1, 2]})
PLACES = pd.DataFrame({"id": [0, 1, 2], "x": [0.0, 1.2, 2.4], "y": 0.0})


@pytest.mark.slow
@pytest.mark.parametrize(
    "topology",
    [
        LINKS,
        LINKS.astype(float),
        LINKS.astype("Int64").assign(weight=[0.5, None]).set_axis([7, 3]),
        LINKS.set_index("source"),
        pd.DataFrame([(0, 1), (1, 2)]),
        {"data": pd.DataFrame([(0, 1, 5), (1, 2, 5), (2, 1, 5)]), "format": "edgelist"},
        nx.to_pandas_adjacency(nx.path_graph(3)),
        {"data": LINKS.set_axis(["one", "other"], axis=1), "columns": ["source", "target"]},
        PLACES,
        PLACES.set_index("id"),
        PLACES.iloc[::-1].drop(columns="id"),
        {"data": PLACES.astype("float32"), "range_m": 1.2},
        pd.DataFrame({"id": [0, 1, 2], "lat": 48.1, "lon": [11.5, 11.501, 11.502]}),
    ],
)
def test_a_data_frame_is_a_network_whose_nodes_keep_their_labels(topology):
    run = ringcast.run(topology=topology, **traffic(2, 0))
    assert nx.utils.edges_equal(run.graph().edges, [(0, 1), (1, 2)])
    assert hops(run) == {0: 2}


@pytest.mark.parametrize("nodes", [["#a", "b, c", 'd "e"'], ["007", "7", "ü"], [(0, 0), (0, 1), (1, 1)]])
def test_the_labels_in_a_data_frame_may_be_any_text_or_tuples(nodes):
    graph = nx.path_graph(nodes)
    run = ringcast.run(nx.to_pandas_edgelist(graph), **traffic(nodes[2], nodes[0]))
    assert run.digest == ringcast.run(graph, **traffic(nodes[2], nodes[0])).digest
    assert hops(run) == {nodes[0]: 2}


@pytest.mark.slow
@pytest.mark.parametrize("kind", [nx.Graph, nx.DiGraph])
@pytest.mark.parametrize("nodes", [[0, 1, 2, 3], [30, 10, 40, 20], list("0123"), list("cadb")])
def test_the_rows_and_columns_of_a_matrix_are_matched_by_their_labels(nodes, kind):
    matrix, expected = nx.to_pandas_adjacency(nx.path_graph(nodes, kind)), nx.path_graph(nodes).edges
    for order in ([3, 2, 1, 0], [2, 0, 3, 1], [1, 0, 2, 3]):
        reordered = matrix.iloc[order]
        for frame in (reordered, matrix.iloc[:, order], reordered.rename(columns=str)):
            with warnings.catch_warnings(action="ignore"):  # a note says that the matrix is not symmetric
                run = ringcast.run(frame, protocol="flooding", duration_s=1)
            assert nx.utils.edges_equal(run.graph().edges, expected)


@pytest.mark.parametrize(
    ("index", "columns"), [("abc", range(3)), (range(3), [5, 6, 7]), ("abc", "bcd"), ([2, 0, 1], "abc")]
)
def test_a_matrix_with_different_row_and_column_labels_is_refused(index, columns):
    frame = pd.DataFrame(nx.to_numpy_array(nx.path_graph(3)), list(index), list(columns))
    with pytest.raises(ringcast.ScenarioError, match="the same labels on both axes"):
        ringcast.run(frame, protocol="flooding", duration_s=1)


@pytest.mark.parametrize("data", [b"a,b\nb,c\n", b"\x1f\x8b\x08\x00\x00"])
def test_passing_a_network_file_as_a_scenario_suggests_the_topology_keyword(data, tmp_path):
    (path := tmp_path / "links").write_bytes(data)
    with pytest.raises(ringcast.ScenarioError, match="topology="):
        ringcast.run(path)


def test_a_square_data_frame_of_links_is_not_taken_for_a_matrix():
    run = ringcast.run(pd.DataFrame([(0, 1), (2, 0)]), **traffic(2, 1))
    assert hops(run) == {1: 2}


def test_nodes_links_and_mobility_paths_may_be_given_as_data_frames():
    links = LINKS.assign(weight=3)[["weight", "target", "source"]]
    topology = {"kind": "explicit", "nodes": PLACES.set_index("id"), "links": links, "unit": "m"}
    paths = {2: pd.DataFrame({"x": [2.4], "y": [0], "t": [pd.Timedelta(seconds=3)]})}
    with pytest.warns(UserWarning, match="longest link"):
        run = ringcast.run(topology=topology, mobility={"kind": "trace", "paths": paths}, **traffic(2, 0))
    scenario = run.report["scenario"]
    assert scenario["topology"]["nodes"][1] == {"id": "1", "x": 1.2, "y": 0}
    assert scenario["topology"]["links"] == [["0", "1"], ["1", "2"]]
    assert scenario["mobility"]["paths"] == {"2": [[3, 2.4, 0]]}


@pytest.mark.slow
@pytest.mark.parametrize("start", [0, pd.Timedelta(0), pd.Timestamp("2024-03-01 23:59:58")])
def test_movements_from_a_data_frame_give_the_same_run_as_from_a_file(start):
    walk = pd.read_csv("walk.csv")
    if start != 0:
        walk = walk.set_index((start + pd.to_timedelta(walk.pop("time"), "s")).rename(None))
    expected = ringcast.run(topology="walk.csv", **PAIR).report
    assert ringcast.run(topology=walk, **PAIR).report == expected
    assert ringcast.run(topology="pair.csv", mobility=walk, **PAIR).report == expected


@pytest.mark.filterwarnings("ignore:The fault at 11.5 s came before the network had recovered")
def test_events_may_be_a_data_frame_whose_empty_cells_are_omitted():
    base = traffic(2, 0)
    events = [*base.pop("events"), {"t": 11, "do": "fail-link", "link": (0, 1), "oneway": True}]
    events.append({"t": 11.5, "do": "fail-node", "nodes": 1})
    expected = ringcast.run(nx.path_graph(3), events=events, **base).report
    frame = pd.DataFrame(events)
    for given in (
        frame,
        frame.convert_dtypes(),
        frame.set_index("t"),
        frame.assign(t=pd.to_timedelta(frame.t, "s")),
    ):
        assert ringcast.run(nx.path_graph(3), events=given, **base).report == expected
    assert ringcast.run(nx.path_graph(3), events=frame[:0], **base).deliveries.empty


def placed(graph, *xs):
    """Give the graph's nodes these x coordinates, and return the graph."""
    nx.set_node_attributes(graph, {node: (x, 0) for node, x in zip(graph, xs, strict=True)}, "pos")
    return graph


WALK = {"kind": "trace", "paths": {2: [[0, 40, 0], [5, 5000, 0]]}}


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["ideal", "unit-disk", "log-distance"])
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
def test_the_radio_range_is_inferred_from_the_positions_of_a_graph_for_static_and_mobile_nodes(kind, engine):
    graph, fields = placed(nx.path_graph(3), 0, 20, 40), {"radio": {"kind": kind}, "engine": engine}
    for mobility, reached in ((None, {1, 2}), (WALK, {1})):
        with warnings.catch_warnings(record=True, action="always") as caught:
            run = ringcast.run(graph, mobility=mobility, **fields, **traffic(0, 1, 2))
        assert hops(run).keys() == reached
        words = "replaces the listed links" if kind == "log-distance" else mobility and "longest link"
        assert [words in str(w.message) for w in caught] == [True] * bool(words)
        ranged = ringcast.run(graph, range_m=20, mobility=mobility, **fields, **traffic(0, 1, 2))
        assert ranged.digest == run.digest


def test_mobile_nodes_need_an_explicit_radio_range_if_none_can_be_inferred_from_the_graph():
    graph = placed(nx.path_graph(3), 0, 40, 20)
    with pytest.raises(ringcast.ScenarioError, match=r"mobile nodes need a range.*range_m"):
        ringcast.run(graph, mobility=WALK, **traffic(0, 1))
    assert hops(ringcast.run(graph, mobility=WALK, range_m=40, **traffic(0, 1, 2))) == {1: 1}
    with pytest.raises(ringcast.ScenarioError, match="spans at most 2 m"):
        ringcast.run(placed(graph, -1, 0, 1), radio={"kind": "log-distance"}, **traffic(0, 1))


def test_warnings_and_notes_point_at_the_line_of_the_caller(capsys):
    late = {"protocol": "flooding", "duration_s": 20, "workload": {"subscribers": 2, "start_s": 30}}
    with warnings.catch_warnings(record=True, action="always") as caught:
        run = ringcast.run(topology="pair.csv", **late)
    note, *others = (str(warning.message) for warning in caught)
    assert note.startswith("pair.csv: positions only")
    assert others == run.report["warnings"] != []
    assert {(warning.filename, warning.category) for warning in caught} == {(__file__, UserWarning)}
    with pytest.warns(UserWarning, match="pair.csv: positions only") as caught:
        read_sweep_document(None, {"base": {"topology": "pair.csv", **late}})
    assert [warning.filename for warning in caught] == [__file__]
    assert capsys.readouterr().err == (
        "note: expect 1 warning at the end, which ringcast sweep --dry-run prints at once\n"
    )
    read_sweep_document(None, {"base": {"topology": nx.path_graph(3), **late, "duration_s": 60}})
    assert capsys.readouterr().err == ""
    with warnings.catch_warnings(action="error"):
        ringcast.run(topology=PLACES, range_m=2, **traffic(2, 0))


@pytest.mark.slow
def test_integer_arguments_accept_floats_with_whole_values():
    for n in np.linspace(4, 8, 3):
        run = ringcast.run(topology={"kind": "line", "n": n}, seed=n, protocol="flooding", duration_s=1)
        assert len(run.graph()) == run.report["scenario"]["seed"] == n
    assert sum(ringcast.check("flooding", cases=2.0, seed=np.float64(1)).passed.values()) == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fields", "says"),
    [
        ({"topology": "neighbours.csv"}, "columns="),
        ({"topology": "pair.csv", "format": "cvs"}, "^format: unknown format"),
        ({"topology": "pair.csv", "header": -1}, "^header: .*a whole number from 0"),
        ({"topology": "pair.csv", "range_m": "far"}, "^range_m: .*above 0"),
        ({"topology": "leipzig", "format": "csv"}, "^format: leipzig is a built-in network"),
        ({"topology": {"kind": "line", "n": 2}, "columns": "x,y"}, "^columns: there is no file"),
        ({"topology": {"kind": "line", "n": 2}, "range_m": 5}, "^range_m: there is no file"),
        ({"topology": nx.path_graph("ab"), "range_m": 5}, "^range_m: the node a has no position"),
        ({"topology": {"data": nx.path_graph("ab"), "header": 0}}, "^header: there is no file"),
        ({"topology": {"data": "pair.csv", "colums": "x"}}, r"^topology\.colums: .*'columns'"),
        ({"topology": {"data": 5}}, r"^topology\.data"),
        ({"topology": {"data": "pair.csv", "format": "csv"}, "format": "gml"}, "^format: given twice"),
        ({"topology": "pair.csv", "mobility": "none.csv"}, "no such file"),
        ({"topology": "pair.csv", "mobility": "track.csv"}, "unknown node"),
        ({"mobility": "walk.csv"}, "^topology"),
        ({"topology": LINKS[:0]}, "^DataFrame: empty"),
        ({"topology": pd.DataFrame({"a": ["x"], "b": [1.5], "c": [True]})}, "DataFrame"),
        ({"topology": {"kind": "explicit", "nodes": PLACES, "links": PLACES}}, "source, target"),
        (
            {"topology": "pair.csv", "events": pd.DataFrame([[1, 2]], columns=["t", "t"])},
            "column given twice",
        ),
    ],
)
def test_input_errors_name_python_keywords_instead_of_command_line_flags(fields, says):
    with pytest.raises(ringcast.ScenarioError, match=says) as caught:
        ringcast.run(**(PAIR | fields))
    assert "--" not in str(caught.value)


def test_flags_in_a_message_are_rewritten_as_keyword_arguments_with_their_values():
    advice = "--columns=-,source,target --sheet 'It'\"'\"'s new' --header 0, --format adjlist or --columns names them"
    expected = (
        'columns="-,source,target", sheet="It\'s new", header=0, format="adjlist" or columns= names them'
    )
    assert with_keywords(advice) == expected
