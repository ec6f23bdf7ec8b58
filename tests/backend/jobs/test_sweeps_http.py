"""Tests the HTTP API for sweeps: results, errors, limits, estimates, and conformance to the OpenAPI description."""

import csv
import io
import json
import sys
from collections.abc import Callable, Iterator
from itertools import pairwise
from pathlib import Path
from typing import Any

import pyarrow as pa
import pyarrow.parquet as pq
import pytest

from backend.jobs import estimate, exports, networks, results, schemas, worker_process
from backend.system import extras
from engine.core.errors import ScenarioError
from engine.networks.node_count import node_count
from engine.run import views
from engine.run.batch import play_one
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from engine.sweeps import Folder, load_sweep
from ringcast import read_sweep
from tests.backend.decode import Frame
from tests.backend.http.test_http import _conforms, refused
from tests.backend.support import Serving, kind, scenario, serving, settings_for, wait_for

SCRIPT = Path(__file__).parents[1] / "sweep_worker.py"
SWEEP: dict[str, Any] = {
    "version": 1,
    "name": "losses",
    "base": scenario(
        duration_s=20,
        events=[
            {"t": 1, "do": "subscribe", "node": "4", "channel": "c"},
            {"t": 15, "do": "publish", "node": "0", "channel": "c"},
        ],
    ),
    "axes": [
        {"path": "radio.loss", "from": 0.0, "to": 0.2, "count": 3},
        {
            "path": "topology",
            "values": [{"kind": "line", "n": 5}, {"kind": "line", "n": 4}],
            "labels": ["five", "four"],
        },
    ],
    "repetitions": 3,
    "first_seed": 40,
    "metrics": ["all_transmissions", "delivery_ratio", "stabilised_s.ring"],
    "goal": {"maximise": "delivery_ratio", "bounds": [], "choose": ["topology"]},
}
"""Eighteen runs, of which those on four nodes fail: the document names a fifth."""


def changed(**changes: Any) -> dict[str, Any]:
    """Return SWEEP with these fields replaced."""
    return {**SWEEP, **changes}


@pytest.fixture(scope="module")
def finished(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Serving, str]]:
    """A server, and the id of a sweep that is done."""
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(worker_process, "command_of", lambda: [sys.executable, str(SCRIPT)])
        with serving(settings_for(tmp_path_factory.mktemp("sweeps"))) as server:
            id = server.http.post("/api/sweeps", json=SWEEP).json()["id"]
            address = f"/api/sweeps/{id}"
            wait_for(lambda: server.http.get(address).json()["state"] == "done", "the sweep", 60.0)
            yield server, id


def get(finished: tuple[Serving, str], what: str, **params: Any) -> Any:
    """GET a path below the finished sweep's URL, assert the status 200, and return the response."""
    server, id = finished
    response = server.http.get(f"/api/sweeps/{id}{what}", params=params)
    assert response.status_code == 200, response.text
    return response


# --- results


@pytest.mark.slow
def test_the_summary_response_matches_its_schema_and_counts_the_runs(finished: tuple[Serving, str]) -> None:
    summary = get(finished, "/summary").json()
    assert schemas.SweepSummary.model_validate(summary).model_dump() == summary
    assert (summary["runs_done"], summary["runs_failed"]) == (18, 9)
    assert [p["values"]["topology"] for p in summary["points"]] == ["five", "four"] * 3


def test_the_scatter_plot_endpoint_returns_one_value_per_successful_run_or_a_sample_of_them(
    finished: tuple[Serving, str],
) -> None:
    dots = get(finished, "/dots", metric="all_transmissions").json()
    assert dots["of"] == 18
    assert dots["run"] == [0, 1, 2, 6, 7, 8, 12, 13, 14], "failed runs have no value"
    assert dots["seed"][:3] == [40, 41, 42]
    few = get(finished, "/dots", metric="all_transmissions", limit=3).json()
    summary = get(finished, "/summary").json()
    assert summary["points"][0]["metrics"]["all_transmissions"]["worst_run"] in few["run"]
    assert set(few["run"]) < set(dots["run"])
    assert few["run"] == sorted(few["run"])
    values = dict(zip(dots["run"], dots["value"], strict=True))
    assert few["value"] == [values[run] for run in few["run"]]


def test_means_and_relative_values_come_from_the_stored_rows(finished: tuple[Serving, str]) -> None:
    metric = "all_transmissions"
    means = {x["point"]: x["metrics"][metric]["mean"] for x in get(finished, "/summary").json()["points"]}
    early = get(finished, "/dots", metric=metric, means=True).json()["points"]
    assert {x["point"]: x["metrics"][metric]["mean"] for x in early} == pytest.approx(
        {k: means[k] for k in (0, 2, 4)}
    )
    assert all(x["metrics"][metric]["ci95_low"] is None for x in early)
    relative = get(finished, "/relative", metric=metric, axis=0, at=1).json()
    expected = [mean and mean / means[2] - 1 for mean in means.values()]
    assert [x["spread"]["mean"] for x in relative["points"]] == pytest.approx(expected)
    assert (relative["dots"]["of"], relative["dots"]["seed"][:3]) == (18, [40, 41, 42])
    server, id = finished
    for query, path in (
        (f"relative?metric={metric}&axis=2&at=0", "axis"),
        (f"relative?metric={metric}&axis=0&at=-1", "at"),
        ("relative?metric=nothing&axis=0&at=0", "metric"),
        ("losses?axis=0", "metric"),
    ):
        assert refused(server.http.get(f"/api/sweeps/{id}/{query}"), 422)["path"] == path


def test_sampled_rows_are_spread_evenly_over_a_limited_number_of_chunks() -> None:
    chosen = results._spread_out(dict.fromkeys(range(10_000), 100), 5_000)
    assert sum(map(len, chosen.values())) == 5_000
    numbers = sorted(chosen)
    assert len(numbers) <= 750, "not every file is opened"
    assert numbers[0] == 0
    assert max(b - a for a, b in pairwise(numbers)) <= 15
    assert results._spread_out({7: 3, 9: 2}, 100) == {7: {0, 1, 2}, 9: {0, 1}}


def test_the_run_route_returns_axis_values_and_a_scenario_that_reproduces_the_run(
    finished: tuple[Serving, str],
) -> None:
    server, _ = finished
    run = get(finished, "/runs/7").json()
    assert (run["run"], run["point"], run["seed"]) == (7, 2, 41)
    assert run["values"] == {"radio.loss": 0.1, "topology": "five"}
    assert run["error"] is None
    again = play_one(run["document"], {})
    assert again["digest"] == run["digest"]
    assert sum(v for k, v in again.items() if k.startswith("sent.")) == run["metrics"]["all_transmissions"]
    body = {"scenario": run["document"], "from_s": 14.5, "digest": run["digest"]}
    with server.viewer(server.create(body)) as viewer:
        viewer.until(lambda m: isinstance(m, Frame) and m.t >= 14.5)
        viewer.send(type="speed", value=100)
        end = viewer.until(lambda m: kind(m) == "run" and m["verified"] is not None)
    assert (end["verified"], end["digest"]) == (True, run["digest"])


def test_the_network_route_returns_a_runs_links_coordinates_and_tree(finished: tuple[Serving, str]) -> None:
    found = get(finished, "/runs/7/network").json()
    assert schemas.SweepNetwork.model_validate(found).model_dump() == found
    assert (found["facts"]["nodes"], found["facts"]["links"], found["facts"]["diameter"]) == (5, 4, 4)
    assert found["picture"]["links"] == [0, 1, 1, 2, 2, 3, 3, 4]
    assert found["picture"]["ids"] == found["picture"]["names"] == ["0", "1", "2", "3", "4"]
    assert len(found["picture"]["x"]) == len(found["picture"]["y"]) == 5
    assert (found["picture"]["roots"], found["picture"]["parent"]) == ([0], [-1, 0, 1, 2, 3])
    assert found["depth"] == 4
    assert get(finished, "/runs/3/network").json()["facts"]["nodes"] == 4, "the network of a run that failed"


@pytest.mark.slow
def test_the_tree_in_a_network_picture_equals_the_tree_that_the_simulation_builds() -> None:
    document = scenario(topology={"kind": "geometric", "n": 30, "mean_degree": 5}, duration_s=60, seed=3)
    picture = networks.network_of(document).picture
    run = Run(load_scenario(document), trace="none")
    run.advance(60)
    assert picture is not None
    assert picture.parent == views.node_columns(run.simulation)["parent"]
    assert [
        v for v, flags in enumerate(views.node_columns(run.simulation)["flags"]) if flags & 4
    ] == picture.roots


@pytest.mark.parametrize(
    ("changes", "root"),
    [
        ({"protocol": {"name": "flooding"}}, []),
        ({"radio": {"kind": "unit-disk"}, "protocol": {"name": "psvr", "params": {"root": "1"}}}, [1]),
    ],
)
def test_a_network_picture_has_no_tree_if_the_tree_cannot_be_predicted(
    changes: dict[str, Any], root: list[int]
) -> None:
    found = networks.network_of(scenario(**changes))
    assert found.picture is not None
    assert (found.picture.parent, found.picture.roots, found.depth) == (None, root, None)


@pytest.mark.parametrize(("setting", "parent"), [("auto", None), ("off", [-1, 0, 0])])
def test_the_picture_of_a_lossy_network_shows_the_spanning_tree_only_if_link_selection_is_off(
    setting, parent
):
    links, quality = [["a", "b"], ["b", "c"], ["a", "c"]], [[1, 1], [1, 1], [0.3, 0.3]]
    topology = {"kind": "explicit", "nodes": [{"id": v} for v in "abc"], "links": links, "quality": quality}
    protocol, radio = {"name": "psvr", "params": {"root": "a"}}, {"kind": "measured"}
    document = scenario(topology=topology, protocol=protocol, radio=radio, link_selection=setting)
    assert networks.network_of(document).picture.parent == parent


def test_a_large_network_gets_statistics_but_no_picture() -> None:
    found = networks.network_of(scenario(topology={"kind": "gnp", "n": 1_001, "mean_degree": 12}))
    assert (found.facts.nodes, found.picture) == (1_001, None)
    assert found.facts.diameter > 1


def test_a_random_network_that_cannot_be_made_connected_is_refused() -> None:
    with pytest.raises(ScenarioError, match="connected"):
        networks.network_of(scenario(topology={"kind": "gnp", "n": 50, "mean_degree": 0.5}))


def test_failed_runs_are_listed_with_their_errors(finished: tuple[Serving, str]) -> None:
    failed = get(finished, "/failures").json()
    assert [f["run"] for f in failed] == [3, 4, 5, 9, 10, 11, 15, 16, 17]
    assert "events[0].node" in failed[0]["error"]
    assert len(get(finished, "/failures", limit=2).json()) == 2
    run = get(finished, "/runs/3").json()
    assert run["error"] == failed[0]["error"]
    assert run["metrics"] == {"all_transmissions": None, "delivery_ratio": None, "stabilised_s.ring": None}


@pytest.mark.slow
def test_a_visitors_goal_is_answered_from_the_rows_and_changes_nothing(
    finished: tuple[Serving, str], tmp_path: Path
) -> None:
    server, id = finished
    goal = {"minimise": "all_transmissions", "choose": ["topology"]}
    answer = get(finished, "/decision", goal=json.dumps(goal)).json()
    cell = answer["cells"][0]
    assert (cell["label"], cell["reason"]) == ("loss 0 %", "Only five can win")
    assert "Four cannot win, because 3 of 3 runs failed." in cell["notes"]
    summary = get(finished, "/summary").json()["points"][0]["metrics"]["all_transmissions"]
    assert cell["results"][0]["mean"]["value"] == pytest.approx(summary["mean"])
    assert get(finished, "/document").json()["goal"] == SWEEP["goal"]
    assert get(finished, "/decision").json()["goal"] == SWEEP["goal"]
    for text in ("{", "[]", json.dumps(goal | {"minimise": "bytes"})):
        assert server.http.get(f"/api/sweeps/{id}/decision", params={"goal": text}).status_code == 422
    (path := tmp_path / "rows.parquet").write_bytes(get(finished, "/rows.parquet").content)
    with pytest.warns(UserWarning, match="run"):
        exported = read_sweep(path)
    table = exported.decide(goal)
    assert table["radio.loss"].tolist() == [0, 0.1, 0.2]
    assert table["reason"].tolist() == [x["reason"] for x in answer["cells"]]
    assert (table["verdict"][0], table["choices"][0]) == ("winner", ["five"])
    headline = get(finished, "/decision").json()["headline"]
    assert exported.decision.attrs["headline"] == f"{headline} (provisional)"


def test_the_exported_files_of_a_sweep_contain_every_run(finished: tuple[Serving, str]) -> None:
    response = get(finished, "/rows.csv")
    assert response.headers["Content-Type"].startswith("text/csv")
    assert response.headers["Content-Disposition"] == "attachment"
    rows = list(csv.DictReader(io.StringIO(response.text)))
    assert [int(row["run"]) for row in rows] == list(range(18))
    table = pq.read_table(io.BytesIO(get(finished, "/rows.parquet").content))
    assert table.column("run").to_pylist() == list(range(18))
    assert table.column("digest").to_pylist() == [row["digest"] or None for row in rows]
    lines = list(csv.DictReader(io.StringIO(get(finished, "/summary.csv").text)))
    assert len(lines) == 6 * 3
    means = {
        p["point"]: p["metrics"]["all_transmissions"]["mean"]
        for p in get(finished, "/summary").json()["points"]
    }
    assert float(lines[0]["mean"]) == means[0]
    assert (lines[0]["topology"], lines[0]["metric"]) == ("five", "all_transmissions")


@pytest.mark.slow
def test_python_opens_the_parquet_export_of_a_sweep(finished: tuple[Serving, str], tmp_path: Path) -> None:
    exported = tmp_path / "losses-rows.parquet"
    exported.write_bytes(get(finished, "/rows.parquet").content)
    with pytest.warns(UserWarning, match="9 of 18 runs failed"):
        found = read_sweep(exported)
    messages = found.summary[found.summary["metric"] == "all_transmissions"]
    assert messages.set_index(["topology", "radio.loss"])["n"].to_dict() == {
        ("five", 0.0): 3,
        ("five", 0.1): 3,
        ("five", 0.2): 3,
        ("four", 0.0): 0,
        ("four", 0.1): 0,
        ("four", 0.2): 0,
    }
    assert found.scenario(0) == load_sweep(SWEEP).document(0)


def test_the_csv_summary_is_read_from_parquet_if_summary_json_is_truncated(tmp_path: Path) -> None:
    folder = Folder(tmp_path / "many")
    folder.claim(load_sweep(SWEEP))
    folder.write("summary.json", b'{"points": [], "truncated": true}')
    spread: dict[str, Any] = {
        "n": 3,
        "mean": 2.0,
        "sd": 1.0,
        "ci95_low": 1.0,
        "ci95_high": 3.0,
        "min": 1.0,
        "max": 3.0,
    }
    spread |= {"q": [float(k) for k in range(101)], "median_run": 7, "worst_run": 8}
    row = {"point": 2, "radio.loss": 0.1, "topology": "five", "metric": "all_transmissions", **spread}
    (folder.path / "summary.parquet").mkdir()
    pq.write_table(
        pa.Table.from_pylist([row, {**row, "q": None}]), folder.path / "summary.parquet/part-0.parquet"
    )
    unfinished = b"".join(exports.export_summary(tmp_path, "many")).decode()
    assert not list(csv.DictReader(io.StringIO(unfinished)))  # more parts may follow
    folder.write("_done", b"")
    text = b"".join(exports.export_summary(tmp_path, "many")).decode()
    first, second = csv.DictReader(io.StringIO(text))
    assert (first["topology"], first["p95"], first["worst_run"]) == ("five", "95.0", "8")
    assert (second["p95"], second["mean"]) == ("", "2.0")


def test_submitting_a_downloaded_sweep_document_returns_the_same_sweep(finished: tuple[Serving, str]) -> None:
    server, id = finished
    document = get(finished, "/document").json()
    again = server.http.post("/api/sweeps", json=document)
    assert (again.status_code, again.json()["id"]) == (200, id)


@pytest.mark.slow
def test_a_queued_sweep_has_empty_results_and_counts_towards_the_queue_limit(
    own_server: Callable[..., Serving], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(worker_process.WorkerProcess, "start", lambda self: False)  # it never starts
    server = own_server(max_sweeps_queued=1)
    id = server.http.post("/api/sweeps", json=SWEEP).json()["id"]
    empty = schemas.SweepSummary(truncated=False).model_dump()
    assert server.http.get(f"/api/sweeps/{id}/summary").json() == empty
    assert server.http.get(f"/api/sweeps/{id}/dots?metric=all_transmissions").json()["of"] == 0
    assert server.http.get(f"/api/sweeps/{id}/failures").json() == []
    assert server.http.get(f"/api/sweeps/{id}/rows.csv").text.startswith('"run","point"')
    assert pq.read_table(io.BytesIO(server.http.get(f"/api/sweeps/{id}/rows.parquet").content)).num_rows == 0
    assert "not been simulated yet" in refused(server.http.get(f"/api/sweeps/{id}/runs/0"), 404)["message"]
    full = refused(server.http.post("/api/sweeps", json=changed(repetitions=4)), 503)
    assert (full["path"], full["message"]) == ("queue", "1 sweeps are already waiting")


# --- the OpenAPI description


@pytest.mark.slow
def test_sweep_responses_conform_to_the_openapi_description(finished: tuple[Serving, str]) -> None:
    server, id = finished
    spec = server.http.get("/api/openapi.json").json()
    tried = 0
    for path, methods in spec["paths"].items():
        if path.startswith("/api/sweeps") and "get" in methods:
            address = path.format(id=id, run=2)
            response = server.http.get(address, params={"metric": "all_transmissions", "axis": 0, "at": 0})
            if path.endswith("/losses"):  # only a failure sweep measures the counts that it needs
                assert response.json()["error"]["message"] == "not measured in this sweep"
                continue
            assert response.status_code == 200, (address, response.text)
            content = methods["get"]["responses"]["200"]["content"]
            assert response.headers["Content-Type"].split(";")[0] in content, address
            if "application/json" in content:
                _conforms(response.json(), content["application/json"]["schema"], spec, address)
            tried += 1
    assert tried >= 10
    costs = server.http.post("/api/sweeps/estimate", json=SWEEP)
    schema = spec["paths"]["/api/sweeps/estimate"]["post"]["responses"]["200"]["content"]["application/json"]
    _conforms(costs.json(), schema["schema"], spec, "estimate")


def test_the_web_ui_is_served_at_the_url_of_a_sweep(finished: tuple[Serving, str]) -> None:
    server, id = finished
    there = server.http.get("/")
    for path in ("/sweep", f"/sweep/{id}"):
        assert server.http.get(path).text == there.text


# --- refused requests


@pytest.mark.slow
def test_unknown_sweeps_and_runs_give_404_and_invalid_parameters_give_422(
    finished: tuple[Serving, str],
) -> None:
    server, id = finished
    for path in (
        "",
        "/document",
        "/summary",
        "/failures",
        "/rows.csv",
        "/rows.parquet",
        "/summary.csv",
        "/runs/1",
        "/runs/1/network",
    ):
        assert refused(server.http.get(f"/api/sweeps/nothing{path}"), 404)["path"] == "sweep"
    for path in ("cancel", "resume"):
        assert refused(server.http.post(f"/api/sweeps/nothing/{path}"), 404)["path"] == "sweep"
    assert refused(server.http.delete("/api/sweeps/nothing"), 404)["path"] == "sweep"
    for run in (18, -1, 10**30):
        for what in ("", "/network"):
            assert refused(server.http.get(f"/api/sweeps/{id}/runs/{run}{what}"), 404)["path"] == "run"
    refused(server.http.get(f"/api/sweeps/{id}/runs/first"), 422)
    assert refused(server.http.get(f"/api/sweeps/{id}/dots"), 422)["path"] == "metric"
    assert (
        "all_transmissions"
        in refused(server.http.get(f"/api/sweeps/{id}/dots?metric=all_transmission"), 422)["allowed"]
    )
    refused(server.http.get(f"/api/sweeps/{id}/dots?metric=all_transmissions&limit=0"), 422)
    refused(server.http.get("/api/sweeps/%2e%2e"), 404)


def test_an_invalid_sweep_is_refused_with_the_path_of_the_invalid_value(server: Serving) -> None:
    wrong = changed(axes=[{"path": "radio.loss", "values": [0.1, 7]}])
    for address in ("/api/sweeps", "/api/sweeps/estimate"):
        assert refused(server.http.post(address, json=wrong), 422)["path"] == "axes[0].values[1]"
    assert server.http.get("/api/sweeps").json() == []


@pytest.mark.slow
def test_a_sweep_beyond_a_server_limit_is_refused_with_that_limit(own_server: Callable[..., Serving]) -> None:
    server = own_server(max_sweep_runs=10)
    problem = refused(server.http.post("/api/sweeps", json=SWEEP), 422)
    assert (problem["value"], problem["allowed"]) == (
        "18",
        "at most 10 runs on this server: fewer values or repetitions",
    )
    server = own_server(max_nodes=4)
    assert "4 nodes" in refused(server.http.post("/api/sweeps", json=SWEEP), 422)["allowed"]
    server = own_server(max_sweeps=0)
    small = changed(repetitions=1)
    assert "sweeps are disabled" in refused(server.http.post("/api/sweeps", json=small), 503)["message"]


@pytest.mark.slow
def test_a_server_without_spark_says_how_to_install_it(
    own_server: Callable[..., Serving], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(extras.MODULES, "spark", "not_installed")
    server = own_server()
    estimated = server.http.post("/api/sweeps/estimate", json=SWEEP).json()
    assert estimated["runs"] == 18
    assert '"pyspark[connect]' in estimated["warnings"][0].partition("pip install")[2]
    problem = refused(server.http.post("/api/sweeps", json=SWEEP), 503)
    assert '"pyspark[connect]' in problem["message"].partition("pip install")[2]
    assert not server.server.state.jobs.scheduler.worker.exists


@pytest.mark.slow
def test_a_sweep_beyond_the_disk_quota_or_the_free_space_is_refused(
    own_server: Callable[..., Serving],
) -> None:
    server = own_server(sweeps_mb=0.01)
    problem = refused(server.http.post("/api/sweeps", json=SWEEP), 503)
    assert problem["path"] == "disk"
    assert "delete some" in problem["allowed"]
    server = own_server(min_free_mb=1e12)
    assert "0.0 MB are free" in refused(server.http.post("/api/sweeps", json=SWEEP), 503)["message"]
    assert server.http.get("/api/sweeps").json() == []


def test_too_many_sweep_requests_from_one_address_give_429(own_server: Callable[..., Serving]) -> None:
    server = own_server(create_rate=0.001, create_burst=1, max_sweeps=0)
    refused(server.http.post("/api/sweeps", json=SWEEP), 503)
    refused(server.http.post("/api/sweeps", json=SWEEP), 429)


@pytest.mark.parametrize(
    ("topology", "nodes"),
    [
        ({"kind": "line", "n": 7}, 7),
        ({"kind": "grid", "rows": 3, "cols": 4}, 12),
        ({"kind": "zones", "Z": 3, "clients": 5}, 14),
        ({"kind": "geometric", "groups": {"b": 4, "s": 2}, "range_m": 9}, 6),
        ({"kind": "explicit", "nodes": [{"id": "a"}, {"id": "b"}], "links": []}, 2),
        ({"kind": "builtin", "name": "leipzig"}, 0),
    ],
)
def test_nodes_are_counted_without_building_the_network(topology: dict[str, Any], nodes: int) -> None:
    assert node_count(topology) == nodes


# --- estimates


def test_an_estimate_grows_with_the_repetitions_and_warns_of_failed_trial_runs() -> None:
    one, many = (load_sweep(changed(repetitions=n)) for n in (1, 1_000))
    few, lots = (estimate.estimate(sweep, "local[2]", True, 0.3) for sweep in (one, many))
    assert (few.workers, lots.runs) == (2, 6_000)
    assert lots.seconds is not None
    assert few.seconds is not None
    assert lots.seconds > few.seconds
    assert any("one seed per point" in warning for warning in few.warnings)
    assert any("trial runs failed" in warning for warning in lots.warnings)


@pytest.mark.parametrize(
    ("master", "workers"),
    [("local", 1), ("local[3]", 3), ("local[4,2]", 4), ("local[*]", None), ("sc://host", None)],
)
def test_the_number_of_parallel_runs_is_derived_from_the_master_url(master: str, workers: int | None) -> None:
    assert estimate.workers_of(master) == (workers or estimate.workers_of(""))


@pytest.mark.slow
def test_a_sweep_is_refused_if_its_folder_holds_another_sweep(
    own_server: Callable[..., Serving], tmp_path: Path
) -> None:
    server = own_server()
    ours, other = load_sweep(SWEEP), load_sweep(changed(repetitions=9))
    from engine.sweeps import sweep_id

    Folder(server.settings.data / "sweeps" / sweep_id(ours)).claim(other)
    problem = refused(server.http.post("/api/sweeps", json=SWEEP), 503)
    assert "another sweep" in problem["message"]
