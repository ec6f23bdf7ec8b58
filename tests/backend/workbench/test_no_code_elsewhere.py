"""Tests that only the sandbox accepts code. The server and the command line refuse it, and point to --plugin."""

import json

import pytest

from backend.http.routes.workbench import router_for
from engine.core.errors import ScenarioError
from engine.registry import register
from engine.sweeps.document import load_sweep
from ringcast.cli import main
from tests.backend.support import scenario
from tests.engine.plugins.support import SOURCE, written

ROUTES = [(*route.methods, route.path) for route, _, _ in router_for(None).declared]
CODE = {"file": "mine.py", "text": SOURCE}
LINK = "c1.AAAA.s1.AAAA"
DOCUMENTS = [
    {**scenario(), **part}
    for key in ("code", "source")
    for part in (
        {key: SOURCE},
        {"protocol": {"name": "psvr", key: SOURCE}},
        {"compare": [{key: SOURCE}]},
        {"compare": [{"protocol": {"name": "psvr", key: CODE}}]},
    )
]


@pytest.mark.hosts("local", "processes")
def test_an_ordinary_server_does_not_expose_the_endpoints_of_the_code_editor(server):
    assert ("POST", "/api/workbench/code") in ROUTES
    for method, path in ROUTES:
        assert server.http.request(method, path, json=CODE).status_code in (404, 405)
    assert "/api/workbench" not in server.http.get("/api/openapi.json").text


@pytest.mark.parametrize("workbench", [False])
def test_the_in_browser_server_outside_the_sandbox_has_no_workbench_routes(sandbox):
    sandbox.ask("GET", "workbench/output", status=404)
    sandbox.ask("POST", "workbench/code", CODE, status=405)


def test_the_editable_code_endpoint_serves_the_protocol_template_but_not_the_source_of_a_plugin(
    server, tmp_path, own_registry
):
    assert server.http.get("/api/protocols/template/editable").json() == {**CODE, "file": "my-flood.py"}
    register(written(tmp_path))
    assert [server.http.get(f"/api/protocols/{x}/editable").status_code for x in ("my-flood", "x")] == [
        403,
        404,
    ]


def test_the_server_refuses_python_code_in_scenarios_links_and_uploads(server):
    bodies = [
        *({"scenario": document} for document in DOCUMENTS),
        {"link": LINK},
        {"example": "x", "code": CODE},
    ]
    answers = [server.http.post("/api/sessions", json=body) for body in bodies]
    answers.append(server.http.post("/api/links", json={"fragment": LINK}))
    answers += [server.http.post(f"/api/networks?filename={x}", content=SOURCE) for x in ("mine.py", "")]
    for answer in answers:
        assert (answer.status_code, "--plugin" in answer.json()["error"]["allowed"]) == (422, True), (
            answer.text
        )


def test_the_command_line_refuses_python_code_in_its_input_and_suggests_the_plugin_flag(tmp_path, capsys):
    file, document = str(written(tmp_path)), tmp_path / "run.json"
    document.write_text(json.dumps(DOCUMENTS[1]))
    for words in (
        ["run", str(document)],
        ["run", file],
        ["link", file],
        ["topology", file],
        ["unlink", f"http://localhost/#{LINK}"],
    ):
        assert main(words) == 2
        assert "--plugin" in capsys.readouterr().err, words


@pytest.mark.parametrize(
    "part",
    [
        {"code": SOURCE},
        {"source": "mine.py"},
        *({"base": document} for document in DOCUMENTS[:2]),
        {"axes": [{"path": "protocol.code", "values": [SOURCE]}]},
    ],
)
def test_a_sweep_document_that_contains_python_code_is_refused(part):
    with pytest.raises(ScenarioError, match="--plugin"):
        load_sweep(
            {"version": 1, "base": scenario(), "axes": [{"path": "duration_s", "values": [9]}], **part}
        )


def test_a_field_named_source_in_a_scenario_event_is_reported_as_unknown_and_not_as_code(server):
    event = {"t": 1, "do": "publish", "node": "0", "channel": "a", "source": "0"}
    error = server.http.post("/api/sessions", json={"scenario": scenario(events=[event])}).json()["error"]
    assert error["message"] == "unknown field"
