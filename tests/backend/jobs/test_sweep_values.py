"""Which values of an axis a sweep can play, asked over HTTP."""

from typing import Any

from tests.backend.support import Serving, scenario


def problems(server: Serving, path: str, axes: list[dict[str, Any]], **base: Any) -> list[str | None]:
    document = {"version": 1, "base": scenario(**base), "axes": axes}
    response = server.http.post("/api/sweeps/values", params={"path": path}, json=document)
    assert response.status_code == 200, response.text
    found: list[str | None] = response.json()["problems"]
    return found


def protocols(*names: str) -> dict[str, Any]:
    return {"path": "protocol", "values": [{"name": name} for name in names]}


def test_a_parameter_must_go_together_with_others(server: Serving) -> None:
    path = "protocol.params.forget_s"
    assert problems(server, path, [{"path": path, "values": [12.5, 25, 50]}]) == [
        "live subscribers would be forgotten between two renewals",
        None,
        None,
    ]


def test_protocols_must_know_the_events(server: Serving) -> None:
    asked = protocols("psvr", "token-ring", "flooding")
    assert problems(server, "protocol", [asked]) == [None, "Token ring has no subscribe", None]
    corrupt = {"t": 5, "do": "corrupt", "node": "*", "layer": "ring"}
    assert problems(server, "protocol", [asked], events=[corrupt])[2] is not None


def test_networks_must_have_the_nodes_that_events_name(server: Serving) -> None:
    networks = {"path": "topology", "values": [{"kind": "line", "n": n} for n in (4, 5, 30_000)]}
    small, same, large = problems(server, "topology", [networks])
    assert small == "unknown node: 4"
    assert same is None
    assert large == "too many nodes"


def test_values_must_go_together_with_the_other_axes(server: Serving) -> None:
    path = "protocol.params.lease_s"
    lease = {"path": path, "values": [5, 10]}
    assert problems(server, path, [protocols("psvr", "ringps"), lease]) == [None, None]
    assert (
        problems(server, path, [protocols("psvr", "flooding"), lease])
        == ["Flooding has no such parameter"] * 2
    )


def test_a_path_that_is_no_axis_is_refused(server: Serving) -> None:
    document = {"version": 1, "base": scenario(), "axes": []}
    response = server.http.post("/api/sweeps/values", params={"path": "seed"}, json=document)
    assert response.status_code == 422
