"""Tests DataFrames whose index names the nodes, and DataFrames of measured links, as topologies."""

import re

import networkx as nx
import pandas as pd
import pytest

import ringcast

pytestmark = pytest.mark.filterwarnings("ignore:DataFrame")
PLACES = [(0, 0.5), (10.2, 5), (20, 0), (30.5, 1)]


def run(frame, **options):
    return ringcast.run(
        topology=frame, **{"protocol": "flooding", "duration_s": 0.1, "engine": "interpreted"} | options
    )


@pytest.mark.parametrize("ids", [[3, 1, 2, 0], ["gw", "s1", "s2", "s3"]])
@pytest.mark.parametrize(
    ("names", "options"), [(None, {}), (["x", "y"], {}), (["Ost", "Nord"], {"columns": "x,y"})]
)
def test_the_index_of_a_data_frame_of_positions_gives_the_node_ids(ids, names, options):
    graph = run(pd.DataFrame(PLACES, ids, names), range_m=12, **options).graph()
    assert set(map(frozenset, graph.edges)) == {frozenset(ids[k : k + 2]) for k in range(3)}


def test_unnamed_numeric_columns_with_a_text_index_are_refused_as_ambiguous():
    with pytest.raises(ringcast.ScenarioError, match=r'the index may name nodes.*columns="x,y"'):
        run(pd.DataFrame([(0, 5), (10, 5), (20, 0)], ["gw", "s1", "s2"]))
    assert set(run(pd.DataFrame([(1, 2), (2, 3)], [7, 9])).graph().edges) == {(1, 2), (2, 3)}


def test_a_matrix_with_minus_one_for_no_link_needs_an_explicit_format():
    frame = pd.DataFrame([[0, 5, -1], [5, 0, 7], [-1, 7, 0]], [*"abc"], [*"abc"])
    with pytest.raises(ringcast.ScenarioError, match=r'-1 may mean that there is no link.*"marked-matrix"'):
        run(frame)
    assert set(run(frame, format="marked-matrix").graph().edges) == {("a", "b"), ("b", "c")}


def test_the_error_for_an_ambiguous_table_suggests_options_in_python_syntax(tmp_path):
    (path := tmp_path / "rooms.csv").write_text("V1,V2\nkitchen,hall\nhall,attic\n")
    with pytest.raises(ringcast.ScenarioError) as caught:
        run(path)
    assert re.findall(r"format=.*?(?= for )", str(caught.value)) == [
        f'format="edgelist", header={k}' for k in (1, 0)
    ]


def test_link_delivery_ratios_affect_a_run_unless_the_ideal_radio_is_written():
    links = pd.DataFrame({"src": [*"abbc"], "dst": [*"bacb"], "pdr": [1, 1, 0, 0.9]})
    events = [{"t": 0, "do": "subscribe", "node": node, "channel": "x"} for node in "bc"]
    traffic = {"duration_s": 20, "events": [*events, {"t": 15, "do": "publish", "node": "a", "channel": "x"}]}
    plain = run(links[["src", "dst"]], **traffic)
    assert run(links, radio={"kind": "ideal"}, **traffic).report["digest"] == plain.report["digest"]
    with pytest.warns(UserWarning, match=r"unreachable \(node c\)|^DataFrame"):
        measured = run(links, **traffic)
    assert (len(plain.deliveries), len(measured.deliveries)) == (2, 1)


PACKETS = pd.DataFrame({"src": [1, 1, 2, 2, 1], "dst": [2, 2, 3, 3, 3], "pdr": [0.9, 0.7, 0.5, 0.5, 0]})
BY_LINK = PACKETS.groupby(["src", "dst"])


@pytest.mark.slow
@pytest.mark.parametrize("options", [{}, {"columns": "source,target"}, {"columns": "source,target,pdr"}])
@pytest.mark.parametrize(
    "table",
    [
        BY_LINK.mean(),
        BY_LINK.pdr.mean(),
        BY_LINK.agg({"pdr": ["mean", "count"]}),
        BY_LINK.agg({"pdr": ["mean", "count"]}).reset_index(),
    ],
)
def test_named_index_levels_are_read_as_columns(table, options):
    assert set(run(table, **options).graph().edges) == {(1, 2), (2, 3)}


def test_the_columns_option_is_refused_if_it_is_unclear_whether_it_includes_the_data_frame_index():
    frame = BY_LINK.pdr.agg(["min", "max"]).rename_axis(["p", "q"])
    with pytest.raises(ringcast.ScenarioError, match=r"with or without the index.*p, q, min, max"):
        run(frame, columns="source,target")
    assert set(run(frame, columns="source,target,-,-").graph().edges) == {(1, 2), (2, 3), (1, 3)}


def test_the_interpretation_of_a_tables_columns_is_logged(caplog):
    with caplog.at_level("INFO", "ringcast"):
        run(PACKETS[["src", "dst"]])
    assert "DataFrame: read as links: header in line 1, source = src, target = dst, 5 rows" in caplog.messages


@pytest.mark.slow
@pytest.mark.parametrize("name", ["duration", "duration_min", "duration (ms)"])
def test_a_timedelta_keeps_its_duration_regardless_of_the_unit_in_the_column_name(name):
    contacts = pd.DataFrame({"source": [*"ab"], "target": [*"bc"], "start": [0, 10]})
    found = run(contacts.assign(**{name: pd.to_timedelta([5, 10], unit="min")}), duration_s=20).link
    assert found == run(contacts.assign(duration=[300, 600]), duration_s=20).link


@pytest.mark.parametrize("collect", [list, set, pd.unique])
def test_a_column_of_neighbour_lists_needs_the_adjlist_format(collect):
    lists = PACKETS[["src", "dst"]].drop_duplicates().groupby("src").dst.apply(collect).reset_index()
    with pytest.raises(ringcast.ScenarioError, match='format="adjlist"'):
        run(lists)
    assert sorted(sorted(map(str, link)) for link in run(lists, format="adjlist").graph().edges) == [
        [*"12"],
        [*"13"],
        [*"23"],
    ]


def test_node_ids_that_are_lists_or_contain_spaces_are_never_split():
    assert len(run(pd.DataFrame({"source": [(0, 0), (0, 1)], "target": [[0, 1], [1, 1]]})).graph()) == 3
    with pytest.raises(ringcast.ScenarioError, match="explode"):
        run(pd.DataFrame({"src": ["Lab 1", "Lab 2"], "dst": [["Lab 2"], [None]]}))


def test_list_cells_in_a_data_frame_are_skipped_refused_or_read_depending_on_the_options():
    sites = pd.DataFrame({"id": ["Lab 1", "Lab 2"], "x": [0, 5], "y": [0, 0], "neighbours": [["Lab 2"], []]})
    assert set(run(sites, columns="id,x,y,-").graph()) == {"Lab 1", "Lab 2"}
    with pytest.raises(ringcast.ScenarioError, match="explode"):
        run(pd.DataFrame({"who": [1], "sees": [[2, 3]], "z": [0]}), columns="source,target,-")
    assert len(run(pd.DataFrame({"src": [1], "dst": [[2, pd.NA]]}), format="adjlist").graph()) == 2


def test_an_attribute_column_does_not_silently_replace_the_index_as_node_ids():
    frame = pd.DataFrame({"battery": [97, 85, 60], "x": [0, 10, 20], "y": 0}, [1, 2, 3])
    with pytest.raises(ringcast.ScenarioError, match="the index or this column"):
        run(frame)
    assert set(run(frame.rename_axis("id")).graph()) == {1, 2, 3}
    assert set(run(frame.set_index("battery").rename_axis("id")).graph()) == {97, 85, 60}
    with pytest.warns(UserWarning, match="battery was read as the ids"):
        run(frame.reset_index(drop=True))


def test_a_matrix_that_may_contain_loss_rates_is_refused_as_ambiguous():
    frame = pd.DataFrame([[0, 0, 100], [0, 0, 10], [100, 10, 0]], [*"abc"], [*"abc"])
    with pytest.raises(ringcast.ScenarioError, match="may be losses"):
        run(frame.rename_axis("loss"))


@pytest.mark.parametrize(
    "graph", [nx.cycle_graph("abcde"), nx.cycle_graph(range(1, 6)), nx.path_graph(4), nx.petersen_graph()]
)
def test_an_adjacency_list_with_nodes_in_the_data_frame_index_is_refused_until_the_index_is_reset(graph):
    most = max(degree for _, degree in graph.degree)
    padded = {node: [*graph[node], *[None] * (most - len(graph[node]))] for node in graph}
    frame = pd.DataFrame.from_dict(padded, orient="index")
    for options in ({}, {"format": "adjlist"}):
        with pytest.raises(ringcast.ScenarioError, match="reset_index"):
            run(frame, **options)
    assert nx.utils.edges_equal(run(frame.reset_index(), format="adjlist").graph().edges, graph.edges)
