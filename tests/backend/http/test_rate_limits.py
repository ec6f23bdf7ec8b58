"""Every route counts against the rate limit as the API's description says, whichever process answers it."""

from collections.abc import Callable
from typing import Any

import pytest

from tests.backend.support import Serving

BODIES: dict[str, dict[str, Any]] = {
    "/api/sessions": {"example": "psvr-fig5"},
    "/api/mobility": {"text": "0 0 0"},
    "/api/links": {"fragment": "s1.x"},
    "/api/unlink": {"fragment": "s1.x"},
    "/api/moments": {"fragment": "s1.x"},
    "/api/lessons/{name}/results": {"fragment": "s1.x"},
}
"""A route counts a request only if its body has the right form."""


@pytest.mark.parametrize("processes", [False, True])
def test_exactly_the_routes_that_declare_a_limit_have_one(
    own_server: Callable[..., Serving], processes: bool
) -> None:
    server = own_server(processes=processes, create_burst=1, create_rate=1e-6)
    session = server.create()  # uses up the burst
    declared, limited = set(), set()
    for path, operations in server.http.get("/api/openapi.json").json()["paths"].items():
        for method, operation in operations.items():
            required = [p for p in operation.get("parameters", []) if p["required"]]
            names = {p["name"]: "0" for p in required if p["in"] == "path"} | {"id": session["id"]}
            query = {p["name"]: "0" for p in required if p["in"] == "query"}
            body = BODIES.get(path, {}) if "requestBody" in operation else None
            response = server.http.request(method, path.format_map(names), params=query, json=body)
            if response.status_code == 429:
                limited.add((method, path))
            if "429" in operation["responses"]:
                declared.add((method, path))
    assert ("get", "/api/sessions/{id}/layers/{layer}/messages") in declared
    assert limited == declared
