"""Tests the HTTP API's responses and errors, and that its OpenAPI description is accurate."""

import json
import re
import socket
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from pydantic import TypeAdapter

from backend.errors import ErrorBody
from backend.live.tracks.size_limits import build
from backend.settings import Settings
from engine.registry import protocols
from engine.run.measure.report_types import Report
from engine.scenario.scenario import load_scenario
from engine.sweeps import load_sweep
from tests.backend.decode import Frame
from tests.backend.support import Serving, scenario

pytestmark = pytest.mark.hosts("local", "processes")

LEIPZIG = {
    "version": 1,
    "topology": {"kind": "builtin", "name": "leipzig"},
    "protocol": {"name": "psvr"},
    "duration_s": 10,
}


def refused(response: Any, status: int) -> dict[str, str]:
    """Assert that the response is an error with this status in the standard form, and return the error's fields."""
    assert response.status_code == status, response.text
    assert "Traceback" not in response.text
    problem = ErrorBody.model_validate(response.json()).error
    assert problem.message
    assert problem.allowed
    return problem.model_dump()


def size_of(document: dict[str, Any]) -> tuple[int, int]:
    """Build a scenario within a server's default limits, and return its numbers of nodes and links."""
    network = build(load_scenario(document), Settings.from_env({})).network
    return len(network.ids), len(network.links)


def test_the_health_route_reports_ok_and_the_version(server: Serving) -> None:
    health = server.http.get("/api/health").json()
    assert health["ok"] is True
    assert re.fullmatch(r"\d+\.\d+\.\d+", health["version"])


@pytest.mark.slow
def test_every_example_is_a_valid_scenario_or_sweep(server: Serving) -> None:
    examples = server.http.get("/api/examples").json()
    assert examples[0]["name"] == "psvr-ring"
    assert len(examples) >= 4
    for example in examples:
        assert example["title"]
        assert example["summary"].endswith(".")
        document = server.http.get(f"/api/examples/{example['name']}").json()
        if example["is_sweep"]:
            assert load_sweep(document).name == example["title"]
            continue
        assert size_of(document) > (1, 0)


def test_built_in_networks_are_listed_and_can_be_fetched_by_name(server: Serving) -> None:
    networks = server.http.get("/api/networks").json()
    assert {"leipzig", "bremen", "munich", "psvr-fig5", "psvr-fig4", "mesh-17"} <= {
        n["name"] for n in networks
    }
    leipzig = server.http.get("/api/networks/leipzig").json()
    assert leipzig["facts"]["nodes"] == 210
    assert leipzig["facts"]["components"] == [210]
    assert size_of({**LEIPZIG, "topology": leipzig["topology"]}) == (210, 413)
    ranged = next(n for n in networks if n["range_m"] is not None)
    near = server.http.get(f"/api/networks/{ranged['name']}").json()["facts"]["links"]
    far = server.http.get(f"/api/networks/{ranged['name']}?range_m={ranged['range_m'] * 2}").json()["facts"][
        "links"
    ]
    assert far > near
    assert "did you mean 'leipzig'" in refused(server.http.get("/api/networks/leipsig"), 404)["allowed"]
    refused(server.http.get("/api/networks/leipzig?range_m=5"), 422)
    refused(server.http.get("/api/networks/leipzig?range_m=nan"), 422)


def test_the_api_lists_all_protocols_and_serves_the_json_schemas(server: Serving) -> None:
    listed = server.http.get("/api/protocols").json()
    assert [p["name"] for p in listed] == list(protocols())
    refused(server.http.post("/api/protocols/psvrr/check", json={"params": {}}), 404)
    for name in ("scenario", "topology", "event", "run-report", "protocols", "sweep"):
        schema = server.http.get(f"/api/schemas/{name}").json()
        assert schema["$schema"].startswith("https://json-schema.org/")
    refused(server.http.get("/api/schemas/sweeps"), 404)


def test_uploading_a_network_file_returns_the_parsed_network(server: Serving) -> None:
    response = server.http.post("/api/networks?filename=edges.txt", content=b"a b\nb c\n")
    found = response.json()
    assert found["facts"] | {"diameter": 2} == found["facts"]
    assert [n["id"] for n in found["topology"]["nodes"]] == ["a", "b", "c"]
    assert (found["drawing"]["links"], found["weak_links"], found["mobility"]) == ([0, 1, 1, 2], None, None)
    parts = {part: found[part] for part in ("topology", "workload")}
    assert size_of({**LEIPZIG, **parts, "duration_s": None}) == (3, 2)
    walk = server.http.post("/api/networks", content=b"0 10 10 5 20 20\n0 30 10 5 30 20").json()
    assert walk["mobility"]["paths"]["1"] == [[0, 30, 10], [5, 30, 20]]


def test_uploading_a_movement_file_returns_the_parsed_node_movements(server: Serving) -> None:
    file = {"text": "0 10 10 5 20 20\n0 30 10", "filename": "walk.movements"}
    found = server.http.post("/api/mobility", json=file).json()
    assert (found["facts"]["nodes"], found["needs_range"]) == (2, True)
    parts = {part: found[part] for part in ("topology", "mobility")}
    assert size_of({**LEIPZIG, **parts})[0] == 2
    named = server.http.post("/api/mobility", json={**file, "nodes": ["a", "b"]}).json()
    assert named["mobility"]["paths"] == {"a": [[0, 10, 10], [5, 20, 20]], "b": [[0, 30, 10]]}
    error = refused(server.http.post("/api/mobility", json={**file, "nodes": ["a"]}), 422)
    assert error["path"] == "walk.movements, line 2"


def test_uploading_a_file_that_is_not_a_network_gets_an_error_message(server: Serving) -> None:
    refused(server.http.post("/api/networks?filename=<b>x</b>", content=b"\x00\x01\x02\xff"), 422)


BAD_BODIES: list[bytes] = [
    b"",
    b"{",
    b"null",
    b"[]",
    b'"text"',
    b"\xff\xfe\x00",
    b'{"scenario": 3}',
    b'{"scenario": null}',
    b'{"scenario": {}, "link": "s1.x"}',
    b'{"example": 7}',
    b'{"unknown": true}',
    b'{"scenario": ' * 3_000,
    b"[" * 200_000,
    b'{"scenario": {"version": NaN}}',
    b'{"scenario": {"version": 1, "duration_s": 1e999}}',
    b'{"scenario": {"version": ' + b"9" * 5_000 + b"}}",
]


@pytest.mark.parametrize("body", BAD_BODIES, ids=range(len(BAD_BODIES)))
def test_a_malformed_request_body_gets_an_error_message(server: Serving, body: bytes) -> None:
    response = server.http.post("/api/sessions", content=body, headers={"Content-Type": "application/json"})
    assert response.status_code in (400, 422), response.text
    refused(response, response.status_code)


@pytest.mark.parametrize(
    ("path", "document"),
    [
        ("topology.kind", scenario(topology={"kind": "torus"})),
        ("protocol.params.root", scenario(protocol={"name": "psvr", "params": {"root": "nobody"}})),
        ("events[0].node", scenario(events=[{"t": 1, "do": "publish", "node": "nobody", "channel": "c"}])),
    ],
    ids=["document", "protocol", "network"],
)
def test_an_invalid_scenario_is_refused_with_the_path_of_the_wrong_field(
    server: Serving, path: str, document: dict[str, Any]
) -> None:
    assert refused(server.http.post("/api/sessions", json={"scenario": document}), 422)["path"] == path


def test_a_body_that_is_too_big_is_refused_without_being_read(own_server: Callable[..., Serving]) -> None:
    server = own_server(max_body=10_000)
    problem = refused(server.http.post("/api/networks", content=b"x" * 2_000_000), 413)
    assert problem["allowed"] == "at most 10,000 bytes"

    def trickle() -> Iterator[bytes]:
        """Yield a body in chunks, so that the request has no Content-Length."""
        for _ in range(100):
            yield b"y" * 1_000

    refused(server.http.post("/api/networks", content=trickle()), 413)
    assert server.http.get("/api/health").status_code == 200


def test_a_body_announced_as_huge_is_refused_at_once(server: Serving) -> None:
    with socket.create_connection(("127.0.0.1", server.port), 10) as raw:
        raw.sendall(
            b"POST /api/networks HTTP/1.1\r\nHost: localhost\r\nContent-Length: 52428800\r\n\r\nstart"
        )
        answer = raw.recv(65_536)
    assert answer.startswith(b"HTTP/1.1 413")


def test_unknown_sessions_links_and_paths_get_404(server: Serving) -> None:
    for path in ("", "/scenario", "/report", "/link"):
        assert refused(server.http.get(f"/api/sessions/nothing{path}"), 404)["path"] == "session"
    refused(server.http.get("/api/nowhere"), 404)
    refused(server.http.get("/api/links/unknown"), 404)
    refused(server.http.get("/nowhere.js"), 404)
    refused(server.http.get("/%2e%2e/%2e%2e/etc/passwd"), 404)
    refused(server.http.get("/assets/..%2f..%2f..%2fetc%2fpasswd"), 404)
    refused(server.http.get("/a%00b"), 404)
    assert server.http.delete("/api/sessions").status_code == 405


def test_too_many_requests_from_one_address_get_429_with_retry_after(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(create_rate=0.001, create_burst=2)
    server.create()
    server.create()
    response = server.http.post("/api/sessions", json={"scenario": scenario()})
    assert "2 at once" in refused(response, 429)["allowed"]
    assert int(response.headers["Retry-After"]) >= 1


def test_a_network_above_the_node_limit_of_the_server_is_refused(own_server: Callable[..., Serving]) -> None:
    server = own_server(max_nodes=100)
    assert (
        "100 nodes" in refused(server.http.post("/api/sessions", json={"scenario": LEIPZIG}), 422)["allowed"]
    )
    edges = "\n".join(f"{k} {k + 1}" for k in range(200)).encode()
    assert "100 nodes" in refused(server.http.post("/api/networks", content=edges), 422)["allowed"]


def test_a_run_report_conforms_to_its_schema(server: Serving) -> None:
    session = server.create({"example": "psvr-fig5"})
    with server.viewer(session) as viewer:
        viewer.send(type="speed", value=100)
        viewer.until(lambda m: isinstance(m, Frame) and m.t > 60)
        viewer.send(type="pause")
        viewer.until(lambda m: m["type"] == "run" and not m["playing"] if isinstance(m, dict) else False)
        report = server.http.get(f"/api/sessions/{session['id']}/report").json()
    schema = TypeAdapter(Report)
    assert schema.dump_python(schema.validate_python(report), mode="json") == report
    first = report["publications"][0]
    assert (first["id"], first["messages"], sorted(first["delivered"])) == ("p1", 3, ["a", "b"])
    assert report["publications"][0]["sends"][0]["fields"] == {"from_pos": 6, "goal": 7, "ep": 8}
    assert report["ring"]["length"] == 10


def test_session_info_describes_the_run_without_revealing_the_token(server: Serving) -> None:
    session = server.create()
    info = server.http.get(f"/api/sessions/{session['id']}").json()
    assert (
        info | {"name": "a line of five", "nodes": 5, "t": 0.0, "parked": False, "protocol": "psvr"} == info
    )
    assert session["token"] not in json.dumps(info)
    document = server.http.get(f"/api/sessions/{session['id']}/scenario").json()
    assert document["topology"] == {"kind": "line", "n": 5}


# --- Host and Origin checks


@pytest.mark.parametrize("host", ["evil.example", "evil.example:8000", "127.0.0.1.evil.example", "", "[::2]"])
def test_an_unknown_host_header_is_refused(server: Serving, host: str) -> None:
    refused(server.http.get("/api/health", headers={"Host": host}), 421)


@pytest.mark.parametrize("host", ["localhost", "LOCALHOST:1234", "127.0.0.1:80", "[::1]:8000"])
def test_host_headers_that_name_this_machine_are_accepted(server: Serving, host: str) -> None:
    assert server.http.get("/api/health", headers={"Host": host}).status_code == 200


def test_a_post_from_a_foreign_origin_is_refused(server: Serving) -> None:
    for origin in ("https://evil.example", "null", "http://127.0.0.1:1", "http://["):
        response = server.http.post(
            "/api/sessions", json={"example": "psvr-fig5"}, headers={"Origin": origin}
        )
        assert refused(response, 403)["path"] == "Origin"
    own = f"http://127.0.0.1:{server.port}"
    assert (
        server.http.post("/api/sessions", json={"example": "psvr-fig5"}, headers={"Origin": own}).status_code
        == 201
    )


def test_a_lone_surrogate_in_json_gets_an_ordinary_422_error(server: Serving) -> None:
    headers = {"Content-Type": "application/json"}
    for path in ("/api/sweeps/estimate", "/api/sessions"):
        response = server.http.post(path, content=b'"\\ud800"', headers=headers)
        assert "ud800" in refused(response, 422)["value"]


def test_further_origins_and_hosts_can_be_allowed_in_the_settings(own_server: Callable[..., Serving]) -> None:
    server = own_server(hosts="play.example,127.0.0.1", origins="https://other.example")
    assert server.http.get("/api/health", headers={"Host": "play.example"}).status_code == 200
    body, headers = {"example": "psvr-fig5"}, {"Origin": "https://other.example"}
    assert server.http.post("/api/sessions", json=body, headers=headers).status_code == 201


def test_every_response_carries_the_security_headers(server: Serving) -> None:
    for path in ("/", "/api/health", "/api/nowhere", "/nowhere"):
        headers = server.http.get(path).headers
        assert "default-src 'none'" in headers["Content-Security-Policy"]
        assert "frame-ancestors 'none'" in headers["Content-Security-Policy"]
        assert headers["X-Content-Type-Options"] == "nosniff"
        assert headers["Referrer-Policy"] == "no-referrer"
        assert "server" not in headers


# --- the web UI


def test_the_web_ui_files_are_served_with_cache_headers_and_only_from_their_folder(
    own_server: Callable[..., Serving], tmp_path: Any
) -> None:
    dist = tmp_path / "dist"
    (dist / "assets").mkdir(parents=True)
    (dist / "index.html").write_text("<!doctype html><script>let a = 1</script><title>Ringcast</title>")
    (dist / "assets" / "index-abc123.js").write_text("export {}")
    (dist / "icon.svg").write_text("<svg/>")
    (tmp_path / "secret.txt").write_text("secret")
    server = own_server(dist=dist)
    for path in ("/", "/s/abcdef"):
        page = server.http.get(path)
        assert "<title>Ringcast</title>" in page.text
        assert page.headers["Cache-Control"] == "no-cache"
        assert re.search(r"script-src 'self' 'sha256-[\w+/=]+'", page.headers["Content-Security-Policy"])
    script = server.http.get("/assets/index-abc123.js")
    assert "immutable" in script.headers["Cache-Control"]
    assert script.headers["Content-Type"].startswith("text/javascript")
    assert server.http.head("/").headers["Content-Length"] == str(len(server.http.get("/").content))
    assert server.http.get("/icon.svg").headers["Cache-Control"] == "no-cache"
    again = server.http.get(
        "/icon.svg", headers={"If-None-Match": server.http.get("/icon.svg").headers["ETag"]}
    )
    assert again.status_code == 304
    refused(server.http.get("/..%2fsecret.txt"), 404)
    refused(server.http.get("/assets"), 404)


def test_the_index_page_shows_build_instructions_if_the_web_ui_is_not_built(
    own_server: Callable[..., Serving], tmp_path: Any
) -> None:
    server = own_server(dist=tmp_path / "nothing")
    page = server.http.get("/")
    assert page.status_code == 503
    assert "./run" in page.text


# --- the OpenAPI description


def test_the_openapi_description_documents_the_responses_of_every_route(server: Serving) -> None:
    spec = server.http.get("/api/openapi.json").json()
    assert "HTTPValidationError" not in json.dumps(spec), "refusals have another form here"
    for path, methods in spec["paths"].items():
        for method, route in methods.items():
            where = f"{method} {path}"
            assert route["description"], where
            assert route["tags"], where
            answers = route["responses"]
            good = [code for code in answers if code.startswith("2")]
            assert good, where
            for code in good:
                content = answers[code].get("content", {})
                assert len(content) == (0 if code == "204" else 1), where  # 204 is "No Content"
                assert all(each["schema"] for each in content.values()), where
            for code, answer in answers.items():
                if not code.startswith("2"):
                    assert answer["content"]["application/json"]["schema"]["$ref"].endswith("/ErrorBody"), (
                        where
                    )
            if "{" in path:
                assert "404" in answers, where
            if method == "post" and not path.endswith(("/cancel", "/resume", "/prepare")):  # no body
                assert "413" in answers, where
                assert route["requestBody"]["required"], where


@pytest.mark.slow
def test_get_responses_conform_to_their_openapi_schemas(server: Serving) -> None:
    session = server.create({"example": "psvr-fig5", "play": False})
    with server.viewer(session) as viewer:
        viewer.command(1, do="publish", node="d", channel="news")
    link = server.http.get(f"/api/sessions/{session['id']}/link").json()
    short = server.http.post("/api/links", json={"fragment": link["fragment"]}).json()
    values = {
        "id": session["id"],
        "hash": short["hash"],
        "number": 1,
        "node": "d",
        "layer": "neighbourhood",
        "checksum": 0xBFBDF5A0,
    }
    queries = {
        "/api/sessions/{id}/nodes/{node}/origin": "?layer=neighbourhood&fact=Neighbours",
        "/api/sessions/{id}/layers/{layer}/messages": "?t=1",
        "/api/sessions/{id}/moment": "?metric=healed_s",
    }
    names = {
        "/api/networks/{name}": "mesh-17",
        "/api/examples/{name}": "psvr-fig5",
        "/api/protocols/{name}/demos": "phoenix",
        "/api/protocols/{name}/source": "psvr",
        "/api/protocols/{name}/editable": "psvr",
        "/api/originals/{name}/{checksum}": "psvr",
        "/api/lessons/{name}": "shortcuts",
        "/api/lessons/{name}/counterexample": "out-of-order",
        "/api/exercises/{name}": "add-leases",
        "/api/sessions/{id}/lessons/{name}": "shortcuts",
        "/api/schemas/{name}": "scenario",
    }
    spec = server.http.get("/api/openapi.json").json()
    tried = 0
    for path, methods in spec["paths"].items():
        if "get" in methods and not path.startswith("/api/sweeps/"):  # these: test_sweeps_http
            address = path.format(**values, name=names.get(path, "")) + queries.get(path, "")
            response = server.http.get(address, headers=server.as_operator if path == "/api/work" else {})
            assert response.status_code == 200, address
            schema = methods["get"]["responses"]["200"]["content"]["application/json"]["schema"]
            _conforms(response.json(), schema, spec, address)
            tried += 1
    assert tried >= 12


SCALARS = {"string": str, "integer": int, "number": int | float, "boolean": bool}


def _conforms(value: Any, schema: dict[str, Any], spec: dict[str, Any], where: str) -> None:
    """Assert that a value fits an OpenAPI schema: its types, its required fields, and no unknown fields."""
    if "$ref" in schema:
        schema = spec["components"]["schemas"][schema["$ref"].rsplit("/", 1)[1]]
    if "anyOf" in schema:
        kinds = [s.get("type") for s in schema["anyOf"]]
        assert value is not None or "null" in kinds, where
        return
    match schema.get("type"):
        case "object":
            assert isinstance(value, dict), where
            if "properties" in schema:
                assert set(schema.get("required", ())) <= set(value), where
                assert set(value) <= set(schema["properties"]), where
                for name, inner in schema["properties"].items():
                    if name in value:
                        _conforms(value[name], inner, spec, f"{where}.{name}")
        case "array":
            assert isinstance(value, list), where
            for each in value[:5]:
                _conforms(each, schema["items"], spec, where)
        case kind if kind in SCALARS:
            assert isinstance(value, SCALARS[kind]), where
