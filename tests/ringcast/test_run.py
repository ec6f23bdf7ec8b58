"""Tests the arguments of `ringcast.run` and `ringcast.check`, and compares their results with the command line's."""

import json
import subprocess
import sys
from pathlib import Path

import defusedxml.ElementTree as ET  # noqa: N817
import networkx as nx
import numpy as np
import pandas as pd
import pytest

import ringcast
from engine.scenario.share_link import decode

EVENTS = [
    {"t": 0, "do": "subscribe", "node": 5, "channel": "a"},
    {"t": 80, "do": "publish", "node": 30, "channel": "a"},
]
LINE = {
    "version": 1,
    "topology": {"kind": "line", "n": 4},
    "protocol": {"name": "flooding"},
    "duration_s": 12,
    "events": [
        {"t": 0, "do": "subscribe", "node": "3", "channel": "a"},
        {"t": 0, "do": "subscribe", "node": "1", "channel": "a"},
        {"t": 10, "do": "publish", "node": "0", "channel": "a"},
    ],
}
COLUMNS = "publication channel publisher subscriber published_s delivered_s delay_s hops expected"


def command(*words, document):
    """Run the `ringcast` command with the document on standard input, and return its output."""
    words = [sys.executable, "-m", "ringcast", *words]
    return subprocess.run(
        words, input=json.dumps(document), capture_output=True, text=True, check=True
    ).stdout


@pytest.fixture(scope="module")
def karate():
    with pytest.warns(UserWarning, match="the links' weight will not be simulated"):
        return ringcast.run(topology=nx.karate_club_graph(), protocol="psvr", duration_s=90, events=EVENTS)


@pytest.mark.slow
def test_the_python_api_gives_the_same_report_digest_and_share_link_as_the_cli(karate):
    graph = nx.karate_club_graph()
    document = {
        "version": 1,
        "topology": {
            "kind": "explicit",
            "nodes": [{"id": str(v)} for v in graph],
            "links": [[str(a), str(b)] for a, b in graph.edges],
        },
        "protocol": {"name": "psvr"},
        "duration_s": 90,
        "events": [{**event, "node": str(event["node"])} for event in EVENTS],
    }
    report = json.loads(command("run", "-", document=document))
    assert karate.report == report
    assert karate.digest == report["digest"]
    assert karate.link == "http://127.0.0.1:8000/#" + command("link", "-", document=document).strip()


def test_replaying_a_share_link_gives_the_same_digest(karate):
    assert decode(karate.link).digest == karate.digest
    for text in (karate.link, karate.link.partition("#")[2]):
        assert ringcast.run(text).digest == karate.digest


@pytest.mark.slow
def test_a_share_link_runs_until_the_shared_time_unless_a_duration_is_given():
    link = command("link", "-", "--until", "10.015", document=LINE)
    assert ringcast.run(link).digest == decode(link).digest
    assert ringcast.run(link, duration_s=12).digest == ringcast.run(LINE).digest != decode(link).digest


@pytest.mark.slow
def test_a_scenario_runs_identically_whether_given_as_a_dict_a_file_or_an_example_name(tmp_path):
    document = json.loads((Path(__file__).parents[2] / "backend/examples/psvr-fig5.json").read_text())[
        "scenario"
    ]
    (path := tmp_path / "run.json").write_text(json.dumps(document))
    digest = json.loads(command("run", "-", document=document))["digest"]
    assert {ringcast.run(source).digest for source in (document, path, str(path), "psvr-fig5")} == {digest}
    assert {"psvr-fig5", "density"} <= ringcast.examples().keys()


def test_keywords_override_scenario_fields_without_modifying_the_given_dict():
    before = json.dumps(LINE)
    scenario = ringcast.run(LINE, protocol="single-tree", seed=7, events=None).report["scenario"]
    assert (scenario["protocol"]["name"], scenario["seed"], scenario["events"]) == ("single-tree", 7, [])
    assert json.dumps(LINE) == before


def test_a_topology_may_be_a_file_or_a_built_in_network(tmp_path):
    nx.write_graphml(nx.path_graph(4), tmp_path / "line.graphml")
    assert ringcast.run(LINE, topology=tmp_path / "line.graphml").deliveries["hops"].tolist() == [1, 3]
    assert len(ringcast.run(LINE, topology="mesh-17", events=None).graph()) == 17


def test_numpy_and_pandas_values_are_accepted_in_scenario_fields():
    events = [
        {"t": np.float32(0), "do": np.str_("subscribe"), "node": v, "channel": "a"} for v in np.array([3, 1])
    ]
    events.append({"t": np.int8(10), "do": "publish", "node": np.uint16(0), "channel": "a"})
    topology = {"kind": "line", "n": np.int64(4)}
    run = ringcast.run(LINE, topology=topology, seed=np.int32(1), duration_s=np.float64(12), events=events)
    assert run.report == ringcast.run(LINE).report
    for nodes in (
        np.array([1, 2]),
        pd.Series([1, 2]),
        range(1, 3),
        {2, 1},
        (1, 2),
        nx.path_graph([1, 2]).nodes,
    ):
        with pytest.warns(UserWarning, match="comes after the end"):
            run = ringcast.run(
                LINE, workload={"subscribers": nodes, "publishers": np.int64(2), "start_s": 30}
            )
        scenario = run.report["scenario"]
        assert (scenario["workload"]["subscribers"], scenario["workload"]["publishers"]) == (["1", "2"], 2)


def test_a_runs_deliveries_data_frame_has_a_row_for_each_delivery_to_a_subscriber():
    table = ringcast.run(LINE, radio={"kind": "ideal", "delay_s": 0.25}).deliveries
    assert list(table.columns) == COLUMNS.split()
    assert table.values.tolist() == [
        ["p1", "a", "0", "1", 10.0, 10.25, 0.25, 1, True],
        ["p1", "a", "0", "3", 10.0, 10.75, 0.75, 3, True],
    ]
    empty = ringcast.run(LINE, events=[]).deliveries
    assert empty.empty
    assert empty.dtypes.to_dict() == table.dtypes.to_dict()


@pytest.mark.slow
def test_both_engines_give_the_same_results(karate):
    compiled = ringcast.run(karate.report["scenario"], engine="compiled")
    plain = ringcast.run(karate.report["scenario"], engine="interpreted")
    assert compiled._repr_svg_() == plain._repr_svg_()
    assert compiled.report == plain.report
    assert compiled.deliveries.equals(plain.deliveries)
    for kind in ("links", "tree", "ring"):
        assert nx.utils.graphs_equal(compiled.graph(kind), plain.graph(kind))


@pytest.mark.slow
@pytest.mark.parametrize("name", ["psvr-walk", "passenger", "hash-ring", "out-of-reach"])
def test_runs_with_mobile_nodes_or_clients_give_a_graph_and_an_svg_picture(name):
    run = ringcast.run(name, engine="interpreted")
    graph = run.graph()
    assert set(run.deliveries["subscriber"]) <= set(graph)
    assert 0 < graph.number_of_edges() < len(graph) * (len(graph) - 1) / 2
    network = ET.fromstring(run._repr_svg_()).find("{*}g")
    assert len(network.findall("{*}g")) == len(graph)


@pytest.mark.parametrize(("duration_s", "missed"), [(5.001, 0), (9, 1), (11, 1)])
@pytest.mark.filterwarnings("ignore:The healing time of 2.8 s is not final")
def test_the_svg_picture_marks_a_miss_only_once_it_is_certain(duration_s, missed):
    events = [
        {"t": 0, "do": "subscribe", "node": "2", "channel": "news"},
        {"t": 5, "do": "publish", "node": "0", "channel": "news"},
        {"t": 5.002, "do": "fail-node", "node": "1"},
        {"t": 10, "do": "unsubscribe", "node": "2", "channel": "news"},
    ]
    line = {"kind": "line", "n": 3}
    events = [event for event in events if event["t"] <= duration_s]
    run = ringcast.run(protocol="flooding", topology=line, events=events, duration_s=duration_s)
    root = ET.fromstring(run._repr_svg_())
    roles = [node.get("class") for node in root.find("{*}g")]
    assert (roles.count("missed"), roles.count("subscriber")) == (missed, 1 - missed)
    assert "…" not in "".join(root.itertext())


@pytest.mark.filterwarnings("ignore:The delivery ratio covers only")
@pytest.mark.parametrize("engine", ["interpreted", "compiled"])
@pytest.mark.parametrize(("cut", "coloured"), [(None, 3), (["2", "3"], 2), (["1", "2"], 1)])
def test_the_route_in_the_svg_picture_ends_before_a_lost_unicast(engine, cut, coloured):
    events = [
        {"t": 0, "do": "subscribe", "node": "3", "channel": "news"},
        *([{"t": 29.999, "do": "fail-link", "link": cut}] if cut else []),
        {"t": 30, "do": "publish", "node": "0", "channel": "news"},
    ]
    line = {"kind": "line", "n": 4}
    run = ringcast.run(protocol="psvr", topology=line, events=events, duration_s=31, engine=engine)
    paths = ET.fromstring(run._repr_svg_()).find("{*}g").findall("{*}path")
    assert sum(path.get("d").count("M") for path in paths if "way" in path.get("class")) == coloured


def test_the_svg_picture_escapes_markup_in_user_text():
    nasty = '<b a="&'
    events = [{"t": 0, "do": do, "node": nasty, "channel": "<i>&"} for do in ("subscribe", "publish")]
    name = "</svg><script>\x01"
    svg = ringcast.run(LINE, topology=nx.path_graph([nasty, "b"]), events=events, name=name)._repr_svg_()
    root = ET.fromstring(svg)
    assert not {"script", "b", "i"} & {element.tag.rpartition("}")[2] for element in root.iter()}
    text = "".join(root.itertext())
    assert all(part in text for part in (nasty, "<i>&", "</svg><script>"))


@pytest.mark.slow
def test_a_run_on_a_large_network_has_a_text_repr_but_no_svg_picture():
    run = ringcast.run(topology={"kind": "line", "n": 3001}, protocol="flooding", duration_s=0.01)
    assert run._repr_svg_() is None
    assert "on 3,001 nodes" in repr(run)


@pytest.mark.parametrize(
    ("source", "fields", "says"),
    [
        (None, {}, "topology"),
        (5, {}, "not a document"),
        ("psvr-fig6", {}, "no such file or example.*psvr-fig"),
        (Path(__file__).parents[2] / "pyproject.toml", {}, "not JSON"),
        (Path(__file__), {}, "this is code.*ringcast.register"),
        ("http://127.0.0.1:8000/#s1.AAAA", {}, "cut or altered"),
        (LINE, {"duration": 5}, "duration_s"),
        (LINE, {"duration_s": np.nan}, "not a finite number"),
        (LINE, {"protocol": "psrv"}, "unknown protocol"),
        (LINE, {"engine": "fast"}, "auto, compiled, interpreted"),
        (LINE, {"topology": "lipzig"}, "no such file or network.*leipzig"),
        (LINE, {"topology": np.eye(3)}, "topology"),
        (LINE, {"events": [{"t": 0, "do": "fail-node", "node": True}]}, r"events\[0\].node"),
        (LINE, {"events": [{"t": 0, "do": "fail-node", "node": 1.5}]}, r"events\[0\].node"),
        (LINE, {"events": [{"t": 0, "do": "fail-node", "node": 9}]}, r"events\[0\].node"),
        (LINE, {"events": [object()]}, "not JSON data"),
    ],
)
def test_invalid_run_arguments_raise_an_error_that_names_the_problem(source, fields, says):
    with pytest.raises(ringcast.ScenarioError, match=says):
        ringcast.run(source, **fields)


@pytest.mark.slow
def test_check_passes_a_correct_protocol_and_finds_a_violated_delivery_guarantee(tmp_path):
    passed = ringcast.check("flooding", cases=np.int64(5))
    assert passed
    assert (sum(passed.passed.values()), passed.counterexample) == (5, None)
    failed = ringcast.check("sf", promises="link-fails", cases=20)
    words = ["check", "sf", "--promise", "link-fails", "--cases", "20", "--out", str(tmp_path)]
    done = subprocess.run(
        [sys.executable, "-m", "ringcast", *words], capture_output=True, text=True, check=False
    )
    assert not failed
    assert f"{failed.summary}\nlink      {failed.link}\n" in done.stdout
    assert failed.counterexample == json.loads((tmp_path / "counterexample.json").read_text())
    for wrong in ({"cases": 0}, {"seed": 1.5}, {"promises": ["all"]}, {"params": {"no": 1}}):
        with pytest.raises(ringcast.ScenarioError):
            ringcast.check("flooding", **wrong)


@pytest.mark.slow
def test_the_exhaustive_check_reports_its_search_bounds_and_refuses_invalid_options():
    result = ringcast.check("flooding", exhaustive=True, nodes=np.int64(2), promises="quiet")
    (networks,) = (search for search in result.searches if search["family"] == "networks")
    assert (result.ok, result.passed, networks["nodes"], networks["state"]) == (True, {}, 2, "complete")
    for wrong in ({"nodes": 3}, {"exhaustive": 4}, {"exhaustive": True, "nodes": 2.5}, {"processes": 0}):
        with pytest.raises(ringcast.ScenarioError, match=[*wrong][-1]):
            ringcast.check("flooding", **wrong)


def test_the_picture_of_a_network_with_real_distances_has_a_scale_bar():
    nodes = [{"id": "a", "x": 0, "y": 0}, {"id": "b", "x": 4, "y": 0}]
    topology = {"kind": "explicit", "nodes": nodes, "links": [["a", "b"]]}
    drawing, to_scale = (
        ringcast.run(LINE, topology=topology | more, events=[])._repr_svg_() for more in ({}, {"unit": "km"})
    )
    assert 'class="scale"' not in drawing
    # The link of 4 km is 492 pixels long.
    assert all(part in to_scale for part in ("M34 200L526 200", "h123.0v", ">1 km<"))
