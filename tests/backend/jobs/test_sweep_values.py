"""Tests the HTTP route that says which values of a sweep's axis can be simulated."""

from typing import Any

from tests.backend.support import Serving, scenario


def problems(server: Serving, path: str, axes: list[dict[str, Any]], **base: Any) -> list[str | None]:
    """Ask the server for the problem, or None, with each value of the axis at `path`."""
    document = {"version": 1, "base": scenario(**base), "axes": axes}
    response = server.http.post("/api/sweeps/values", params={"path": path}, json=document)
    assert response.status_code == 200, response.text
    found: list[str | None] = response.json()["problems"]
    return found


def protocols(*names: str) -> dict[str, Any]:
    return {"path": "protocol", "values": [{"name": name} for name in names]}


def test_a_parameter_value_that_conflicts_with_another_parameter_is_reported(server: Serving) -> None:
    path = "protocol.params.forget_s"
    assert problems(server, path, [{"path": path, "values": [3, 25, 50]}]) == [
        "live subscribers would be forgotten between two renewals",
        None,
        None,
    ]


def test_a_protocol_that_does_not_support_the_scenarios_events_is_reported(server: Serving) -> None:
    asked = protocols("psvr", "token-ring", "flooding")
    assert problems(server, "protocol", [asked]) == [None, "Token ring has no subscribe", None]
    corrupt = {"t": 5, "do": "corrupt", "node": "*", "layer": "ring"}
    assert problems(server, "protocol", [asked], events=[corrupt])[2] is not None


def test_a_problem_does_not_end_with_the_description_of_a_value(server: Serving) -> None:
    workload = {"publishers": 1, "subscribers": 1}
    found = problems(server, "protocol", [protocols("token-ring")], events=[], workload=workload)
    assert found == ["Token ring serves no applications"]


def test_a_network_that_lacks_an_events_node_or_is_too_large_is_reported(server: Serving) -> None:
    networks = {"path": "topology", "values": [{"kind": "line", "n": n} for n in (4, 5, 30_000)]}
    small, same, large = problems(server, "topology", [networks])
    assert small == "unknown node: 4"
    assert same is None
    assert large == "too many nodes"


def test_an_axis_value_that_conflicts_with_another_axis_is_reported(server: Serving) -> None:
    path = "protocol.params.lease_s"
    lease = {"path": path, "values": [5, 10]}
    assert problems(server, path, [protocols("psvr", "ringps"), lease]) == [None, None]
    assert (
        problems(server, path, [protocols("psvr", "flooding"), lease])
        == ["Flooding has no such parameter"] * 2
    )


def test_asking_for_the_values_of_an_unknown_axis_gives_422(server: Serving) -> None:
    document = {"version": 1, "base": scenario(), "axes": []}
    response = server.http.post("/api/sweeps/values", params={"path": "seed"}, json=document)
    assert response.status_code == 422


def test_radios_with_different_automatic_rates_are_offered_the_lowest(server: Serving) -> None:
    base = {
        "version": 1,
        "topology": {"kind": "line", "n": 9},
        "protocol": {"name": "flooding"},
        "workload": {},
    }

    def rates(*kinds):
        document = {"version": 1, "base": base, "axes": [{"path": "radio.kind", "values": kinds}]}
        return server.http.post("/api/sweeps/automatic", json=document).json()["values"][
            "workload.rate_per_s"
        ]

    assert rates("ideal", "lora", "ieee802.15.4") == rates("lora") < rates("ideal")


def test_the_automatic_values_of_a_sweep_are_listed_with_their_ranges(server: Serving) -> None:
    base = {"version": 1, "topology": {"kind": "line"}, "protocol": {"name": "flooding"}, "workload": {}}
    document = {"version": 1, "base": base, "axes": [{"path": "topology.n", "values": [3, 21]}]}
    answer = server.http.post("/api/sweeps/automatic", json=document).json()
    assert {"radio.worst_delay_s", "topology.link_m"} <= answer["ignored"].keys()
    values = answer["values"]
    # The start is 30 periods and 1.8 more for each hop from the centre, rounded up to tens.
    assert (values["workload.start_s"], values["duration_s"]) == ([40, 50], [340, 350])
    assert values["radio.kind"] == ["ideal"]
