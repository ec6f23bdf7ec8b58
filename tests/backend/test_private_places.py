"""Tests that other people never learn where a network is on the Earth, while its owner keeps that information."""

import base64
import json
import zlib

import networkx as nx
import pytest

from backend.jobs import folders
from engine.run import sharing
from engine.run.report import run_report
from engine.run.run import Run
from engine.scenario import share_link
from engine.scenario.ignored import ignored_warnings
from engine.scenario.public import public_scenario
from engine.scenario.read_file import open_file
from engine.scenario.scenario import as_document, dump, load_scenario
from engine.sweeps.public import public_sweep
from tests.backend.http.test_static_page import document as embedded_in
from tests.backend.http.test_static_page import page  # noqa: F401

HOME = b"id,latitude,longitude\nhome,47.123456,9.345678\nbarn,47.125001,9.349002\nmill,47.127700,9.352100\n"
WORLD = b"id,latitude,longitude\nhome,47.123456,9.345678\nbarn,47.125001,9.349002\nmill,40.7,-74\n"


def on_map(file=HOME):
    topology = open_file(file).network.topology.model_dump(mode="json", exclude_unset=True, exclude_none=True)
    return {
        "version": 1,
        "topology": topology,
        "protocol": {"name": "flooding"},
        "radio": {"kind": "lora"},
        "events": [{"t": 1, "do": "publish", "node": "home", "channel": "c"}],
        "duration_s": 5,
    }


def has_place(data):
    return any(part in json.dumps(data) for part in ("latitude", "47.12", "9.34"))


def earlier_link(document):
    """Return a link with the whole document. Deflate without a dictionary is a valid body."""
    body = zlib.compress(dump({"s": document, "e": "2.7.0"}), wbits=-15)
    return "s1." + base64.urlsafe_b64encode(body + zlib.crc32(body).to_bytes(4)).rstrip(b"=").decode()


@pytest.mark.parametrize("file", [HOME, WORLD], ids=["map", "globe"])
def test_a_link_has_no_coordinates_but_the_same_run_and_the_same_warnings(file):
    run = Run(load_scenario(on_map(file)))
    linked = Run(share_link.decode(share_link.encode(sharing.shared(run.scenario))).scenario)
    run.advance(5)
    linked.advance(5)
    assert has_place(run_report(run)["scenario"])
    assert not has_place(as_document(linked.scenario))
    assert linked.digest == run.digest
    assert ignored_warnings(linked.scenario) == ignored_warnings(run.scenario) == []


def test_an_earlier_link_opens_with_its_origin_but_is_passed_on_without_it(own_server, page):  # noqa: F811
    server, link = own_server(page_file=page), earlier_link(on_map())
    opened = as_document(share_link.decode(link).scenario)
    assert opened["topology"].pop("origin")["latitude"] == pytest.approx((47.123456 + 47.1277) / 2)
    short = server.http.post("/api/links", json={"fragment": link}).json()["hash"]
    for passed_on in (
        server.http.get(f"/api/links/{short}").json()["fragment"],
        embedded_in(server.http.get(f"/ringcast.html?run={link}").text)["run"],
    ):
        assert as_document(share_link.decode(passed_on).scenario) == opened


@pytest.mark.slow
@pytest.mark.hosts("local", "processes")
def test_only_the_owner_of_a_session_gets_its_origin(server):
    session = server.create({"scenario": on_map(), "play": False})
    for is_owner in (True, False):
        headers = {"Ringcast-Token": session["token"] if is_owner else "guessed"}
        for path in ("scenario", "report"):
            answer = server.http.get(f"/api/sessions/{session['id']}/{path}", headers=headers).json()
            assert "barn" in json.dumps(answer)
            assert has_place(answer.get("scenario", answer)) == is_owner
        with server.viewer(session, owner=is_owner) as viewer:
            assert has_place(viewer.all("welcome")[0]["scenario"]) == is_owner


def test_visitors_get_a_sweep_without_the_origins_of_its_base_and_its_axes(tmp_path):
    networks = {"path": "topology", "values": [on_map()["topology"]]}
    sweep = {"version": 1, "base": on_map(), "axes": [networks, {"zip": [networks]}]}
    (tmp_path / "earlier").mkdir()
    (tmp_path / "earlier" / "sweep.json").write_bytes(dump(sweep))
    for public in (public_sweep(sweep), json.loads(folders.read_document(tmp_path, "earlier"))):
        assert json.dumps(public).count('"barn"') == 3
        assert not has_place(public)


def graph_files(graph):
    dot = "".join(f'{v} [pos="{x},{graph.nodes[v]["y"]}"];' for v, x in graph.nodes(data="x"))
    yield from ("\n".join(write(graph)) for write in (nx.generate_graphml, nx.generate_gml, nx.generate_gexf))
    yield json.dumps(nx.node_link_data(graph, edges="links"))
    yield f"graph {{ {dot} home -- barn }}"


def test_x_and_y_in_degrees_are_projected_in_every_graph_format():
    graph = nx.Graph([("home", "barn")])
    graph.add_node("home", x=9.345678, y=47.123456)
    graph.add_node("barn", x=9.345678, y=47.133456)
    for text in graph_files(graph):
        document = on_map(text.encode())
        home, barn = document["topology"]["nodes"]
        # A hundredth of a degree of latitude is 1.11 km, and y grows to the south.
        assert (home["y"] - barn["y"], document["topology"]["unit"]) == (pytest.approx(1.11, abs=0.01), "km")
        assert document["topology"]["origin"]["latitude"] == pytest.approx(47.128, abs=0.001)
        assert not has_place(public_scenario(document))


def test_x_and_y_that_repeat_the_degrees_of_distant_nodes_are_projected():
    places = {"home": (47.123456, 9.345678), "barn": (52.5, 13.4)}
    nodes = [{"id": v, "x": lon, "y": lat, "lat": lat, "lon": lon} for v, (lat, lon) in places.items()]
    document = on_map(json.dumps({"nodes": nodes, "links": [{"source": "home", "target": "barn"}]}).encode())
    assert not has_place(public_scenario(document))
