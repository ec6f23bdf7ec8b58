"""Tests the API's parameters `format` and `columns` for uploaded files, and the file preview in its responses."""

import base64
import gzip

import pytest

import ringcast
from tests.backend.http.test_http import refused
from tests.engine.networks.formats.random_tables import as_workbook

BOTH_SIZES = b"0 10 20 1 5 30 40 2 9 50 60 3\n"
JUMP = "# Hütte\r\n0 0 0 0\r\n1 0 20 0\r\n1 40 400 0\r\n"


def movements(server, data, **fields):
    """Upload these bytes as a movement file, and return the response."""
    return server.http.post("/api/mobility", json={"base64": base64.b64encode(data).decode(), **fields})


def test_the_listed_file_formats_have_unique_names(server):
    listed = server.http.get("/api/formats").json()
    formats = {form["name"]: form for form in listed}
    assert len(formats) == len(listed)
    assert (formats["cooja"]["moves"], formats["cooja-movements"]["moves"]) == (False, True)
    assert formats["bonnmotion"]["extensions"] == [".movements"]


@pytest.mark.parametrize(
    "data",
    [JUMP.encode("utf-16"), JUMP.encode("cp1252"), JUMP.encode("utf-8-sig"), gzip.compress(JUMP.encode())],
)
def test_a_movement_file_is_read_in_several_text_encodings_and_gzipped(server, data):
    found = movements(server, data, nodes=["a", "b"]).json()
    assert found["mobility"]["paths"]["b"] == [[0, 20, 0], [40, 400, 0]]
    assert (found["format"], found["preview"]["candidates"]) == ("cooja", ["cooja-movements"])
    assert found["preview"]["first_lines"] == JUMP.splitlines()


@pytest.mark.parametrize("body", [{}, {"text": "0 0 0", "base64": "MCAwIDA="}, {"base64": "a"}])
def test_a_movement_upload_needs_exactly_one_of_text_and_valid_base64(server, body):
    refused(server.http.post("/api/mobility", json=body), 422)


def test_an_ambiguous_file_is_refused_with_candidate_formats_and_its_first_lines(server):
    response = movements(server, BOTH_SIZES)
    assert "ambiguous" in refused(response, 422)["message"]
    preview = response.json()["preview"]
    assert preview["candidates"] == ["bonnmotion", "bonnmotion-3d"]
    assert preview["first_lines"] == [BOTH_SIZES.decode().strip()]
    assert movements(server, BOTH_SIZES, format="bonnmotion-3d").json()["mobility"]["paths"]["0"][1] == [
        5,
        30,
        40,
    ]
    assert "bonnmotion" in refused(movements(server, BOTH_SIZES, format="bonmotion"), 422)["allowed"]


def test_a_file_preview_is_short_and_printable(server):
    response = server.http.post(
        "/api/networks", content=("Dear all,\u202e " + "so on " * 99 + "\n").encode() * 50
    )
    lines = response.json()["preview"]["first_lines"]
    assert (len(lines), len(lines[0])) == (8, 201)
    assert lines[0].isprintable()
    assert (
        server.http.post("/api/networks", content=b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR").json()["preview"][
            "first_lines"
        ]
        == []
    )


def test_the_upload_preview_names_the_table_columns_that_give_delivery_ratios(server):
    found = server.http.post("/api/networks", content=b"src,dst,sent,lost\na,b,10,1\n").json()
    assert found["preview"]["columns"] == ["source", "target", "sent", "lost"]


def test_the_columns_parameter_sets_the_meaning_of_each_table_column(server):
    data = b"Ost;Ding;Nord\n0;barn;0\n10;well;5\n"
    response = server.http.post("/api/networks", content=data)
    assert response.json()["preview"]["first_rows"][:2] == [["Ost", "Ding", "Nord"], ["0", "barn", "0"]]
    found = server.http.post("/api/networks?columns=x,id,y", content=data).json()
    assert [(node["id"], node["x"], node["y"]) for node in found["topology"]["nodes"]] == [
        ("barn", 0, 0),
        ("well", 10, 5),
    ]
    assert (
        "longitude" in refused(server.http.post("/api/networks?columns=x,id,w", content=data), 422)["allowed"]
    )
    titled = movements(server, b"time,speed,node,x,y\n0,1,a,1,2\n").json()
    assert titled["preview"]["columns"] == ["time", "-", "id", "x", "y"]
    walk = movements(server, b"a,0,1,2\na,5,3,4\n", columns=["id", "time", "x", "y"]).json()
    assert walk["mobility"]["paths"] == {"a": [[0, 1, 2], [5, 3, 4]]}


def test_each_offered_interpretation_of_an_ambiguous_workbook_can_be_chosen(server):
    data = as_workbook(
        Old=[["from", "to"], ["a", "b"]], New=[["The farm"], ["src", "dst"], ["c", "d"], ["d", "e"]]
    )
    preview = server.http.post("/api/networks", content=data).json()["preview"]
    assert preview["sheets"] == ["Old", "New"]
    old, new = preview["readings"]
    assert (old["size"], new["size"], new["sample"]) == (
        "2 nodes and 1 link",
        "3 nodes and 2 links",
        "c – d, d – e",
    )
    options = {
        "format": new["format"],
        "columns": ",".join(new["columns"]),
        "sheet": new["sheet"],
        "header": 2,
    }
    found = server.http.post("/api/networks", params=options, content=data).json()
    assert (found["topology"]["links"], found["read_as"]) == ([["c", "d"], ["d", "e"]], new["read_as"])
    assert found["preview"]["first_rows"][0] == ["src", "dst"]
    assert "New" in refused(server.http.post("/api/networks?sheet=Nev", content=data), 422)["allowed"]


def test_the_format_parameter_resolves_an_ambiguous_network_file(server):
    response = server.http.post("/api/networks", content=BOTH_SIZES)
    refused(response, 422)
    assert {"bonnmotion", "bonnmotion-3d"} <= set(response.json()["preview"]["candidates"])
    found = server.http.post("/api/networks?format=bonnmotion-3d", content=BOTH_SIZES).json()
    assert found["mobility"]["paths"]["0"][1] == [5, 30, 40]


def test_the_python_api_shows_the_import_notes_of_a_file_as_warnings(tmp_path):
    (tmp_path / "links.txt").write_text("a b\nb c\nc a\nc c\n")
    with pytest.warns(UserWarning, match="links.txt: links from a node to itself left out: 1"):
        ringcast.run(topology=tmp_path / "links.txt", protocol="flooding", duration_s=1, engine="interpreted")


def test_movements_in_degrees_are_projected_around_the_origin_of_the_network(server):
    sites = "id,lat,lon\nwest,0.5,11.5\neast,0.5,11.504\n"
    topology = server.http.post("/api/networks", content=sites).json()["topology"]
    track = "time,id,lat,lon\n0,west,0.5,11.5\n9,west,0.5,11.502\n"
    body = {"text": track, "nodes": ["west", "east"], "origin": topology["origin"]}
    paths = server.http.post("/api/mobility", json=body).json()["mobility"]["paths"]
    assert paths == {"west": [[0, topology["nodes"][0]["x"], 0], [9, 0, 0]]}


def test_movements_in_utm_count_from_the_origin_of_the_network(server):
    sites = "id,x,y\nwest,465210,5247130\neast,465330,5247190\n"
    topology = server.http.post("/api/networks", content=sites).json()["topology"]
    track = "time,id,x,y\n0,west,465210,5247130\n9,west,465200,5247150\n"
    body = {"text": track, "nodes": ["west", "east"], "origin": topology["origin"]}
    paths = server.http.post("/api/mobility", json=body).json()["mobility"]["paths"]
    assert paths == {"west": [[0, 0, 0], [9, -10, 20]]}


@pytest.mark.parametrize(
    ("columns", "roles"),
    [
        ("source,target", ["pdr", "-"]),
        ("source,target,-,loss", ["-", "loss"]),
        ("source,target,-,-", ["-", "-"]),
    ],
)
def test_the_upload_preview_shows_the_column_meanings_that_the_user_chose(server, columns, roles):
    data = b"source,target,pdr,loss\na,b,0.7,0.2\nb,c,0.6,0.1\n"
    found = server.http.post("/api/networks", params={"columns": columns}, content=data).json()
    assert found["preview"]["columns"] == ["source", "target", *roles]


def test_an_uploaded_graph_keeps_its_directions_losses_and_defaults(server):
    text = b"digraph { node [role=router]; edge [pdr=0.5]; a -> b; b -> a [pdr=0.2]; b -> c }"
    topology = server.http.post("/api/networks", content=text).json()["topology"]
    assert topology["links"] == [["a", "b"], ["b", "c"]]
    assert topology["quality"] == [[0.5, 0.2], [0.5, 1e-6]]
    assert {node["role"] for node in topology["nodes"]} == {"router"}
