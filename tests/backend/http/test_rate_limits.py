"""Tests that every route is rate limited as the OpenAPI description says, whichever process answers it."""

import re

import pytest

from backend.http.app import ROUTERS
from backend.http.route_policy import Cost, Where

pytestmark = pytest.mark.hosts("local", "processes")


def test_every_route_declares_which_process_handles_it_and_its_rate_limit_cost():
    for router in ROUTERS:
        assert [route for route, _, _ in router.declared] == router.api.routes
        for route, where, cost in router.declared:
            assert "{id}" in route.path or where not in (Where.SESSION, Where.SESSION_OR_DISK), route
            assert where is Where.SERVER or cost is not Cost.UNLESS_CACHED, route


def test_the_openapi_description_has_exactly_the_declared_routes(server):
    paths = server.http.get("/api/openapi.json").json()["paths"]
    declared = {
        (route.path_format, method.lower())
        for router in ROUTERS
        for route, _, _ in router.declared
        if getattr(route, "include_in_schema", False)
        for method in route.methods
    }
    assert {(path, method) for path, methods in paths.items() for method in methods} == declared


@pytest.mark.slow
@pytest.mark.parametrize(
    ("method", "path", "status"),
    [
        ("GET", "/api/sessions/{id}/layers/tree/messages?t=0", 200),
        ("GET", "/api/sessions/unknown/layers/tree/messages?t=0", 404),
        ("POST", "/api/sessions", 422),
    ],
)
def test_each_request_uses_exactly_one_token_of_the_rate_limit(own_server, method, path, status):
    server = own_server(create_burst=3, create_rate=0.001)
    path = path.format(id=server.create()["id"])
    assert [server.http.request(method, path).status_code for _ in range(6)] == [status] * 2 + [429] * 4


@pytest.mark.slow
def test_exactly_the_routes_that_document_429_are_rate_limited(own_server):
    server = own_server(create_burst=1, create_rate=1e-6)
    session = server.create()  # uses up the burst
    declared, limited = set(), set()
    for path, operations in server.http.get("/api/openapi.json").json()["paths"].items():
        for method, operation in operations.items():
            required = [p for p in operation.get("parameters", []) if p["required"]]
            names = {p["name"]: "0" for p in required if p["in"] == "path"} | {"id": session["id"]}
            query = {p["name"]: "0" for p in required if p["in"] == "query"}
            body = {} if "requestBody" in operation else None
            response = server.http.request(method, path.format_map(names), params=query, json=body)
            if response.status_code == 429:
                limited.add((method, path))
            if "429" in operation["responses"]:
                declared.add((method, path))
    assert limited == declared
    assert {path.removeprefix("/api/") for _, path in limited} >= {
        *("networks", "mobility", "scenarios/check", "links", "lessons/{name}", "lessons/{name}/results"),
        *("sessions", "sessions/{id}/publications/{number}/why", "sessions/{id}/nodes/{node}/origin"),
        *("sessions/{id}/layers/{layer}/messages", "sweeps", "sweeps/estimate", "sweeps/values"),
        "sweeps/automatic",
        *("networks/{name}", "sweeps/{id}/resume", "scenarios/propose", "scenarios/unavailable"),
        *(
            f"sweeps/{{id}}/{name}"
            for name in ("dots", "decision", "failures", "rows.csv", "rows.parquet", "summary.csv")
        ),
        *("sweeps/{id}/runs/{run}/network", "sweeps/prepare"),
    }


def test_a_built_in_network_is_rate_limited_only_when_it_is_not_cached(own_server):
    server = own_server(create_burst=2, create_rate=1e-6)
    queries = ["", "", "?range_m=3", "?range_m=4", ""]
    responses = [server.http.get(f"/api/networks/iotlab-lille{query}") for query in queries]
    assert [response.status_code for response in responses] == [200, 200, 200, 429, 200]
    assert responses[0].json() == responses[4].json() != responses[2].json()


@pytest.mark.slow
def test_the_openapi_description_lists_the_errors_for_a_bad_host_origin_or_request_body(server):
    for path, operations in server.http.get("/api/openapi.json").json()["paths"].items():
        for method, operation in operations.items():
            bad = [{"headers": {"Host": "other.example"}}]
            bad += [{"headers": {"Origin": "https://other.example"}}] if method != "get" else []
            if "application/json" in operation.get("requestBody", {}).get("content", {}):
                bad += [{"headers": {"Content-Type": "application/json"}, "content": b"\xff\x16"}]
            for request in bad:
                url = re.sub(r"{\w+}", "0", path) + "?path=seed"  # one route requires this parameter
                response = server.http.request(method, url, **request)
                assert response.status_code in (400, 403, 421), (method, path)
                assert str(response.status_code) in operation["responses"], (method, path)
                assert set(response.json()["error"]) == {"path", "value", "allowed", "message"}
