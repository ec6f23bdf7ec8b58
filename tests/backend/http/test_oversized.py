"""Tests that a server refuses large networks before building them, while `ringcast run` is limited only by memory."""

import asyncio
import json
from pathlib import Path
from typing import Any

import pytest

from backend import lessons
from backend.system import memory
from engine import ENGINE_VERSION
from engine.documents import limits
from engine.networks.source import Source
from engine.scenario import share_link
from engine.scenario.scenario import load_scenario
from ringcast.cli import main
from tests.backend.http.test_http import refused
from tests.backend.http.test_inside import client
from tests.backend.support import Serving, scenario

LARGE = [
    {"kind": "line", "n": 20_001},
    {"kind": "ring", "n": 1_000_000},
    {"kind": "star", "n": 1_000_000},
    {"kind": "grid", "rows": 1_000, "cols": 1_000},
    {"kind": "zones", "Z": 1_000},
    {"kind": "gnp", "n": 20_000, "mean_degree": 100},
    {"kind": "geometric", "groups": {"a": 20_000, "b": 20_000}, "mean_degree": 8},
]


@pytest.fixture
def built(monkeypatch: pytest.MonkeyPatch) -> list[dict[str, Any]]:
    """Record the topologies that are built during the test, and fail if any of them is in LARGE."""
    found: list[dict[str, Any]] = []
    for kind in (x for parent in (Source, *Source.__subclasses__()) for x in parent.__subclasses__()):
        if "build" not in vars(kind):
            continue

        def build(self: Source, *args: Any, original: Any = kind.build, **given: Any) -> Any:
            found.append(self.model_dump(exclude_defaults=True))
            assert found[-1] not in LARGE
            return original(self, *args, **given)

        monkeypatch.setattr(kind, "build", build)
    return found


@pytest.mark.slow
@pytest.mark.parametrize("topology", LARGE, ids=lambda topology: topology["kind"])
def test_every_route_refuses_an_oversized_network_before_building_it(
    server: Serving, built: list[dict[str, Any]], topology: dict[str, Any]
) -> None:
    document = scenario(topology=topology)
    sweep = {"version": 1, "base": document, "metrics": ["all_transmissions"]}
    small = [{"kind": "line", "n": n} for n in (5, 6)]
    in_axis = sweep | {
        "base": scenario(),
        "axes": [{"path": "topology", "values": [small[0], topology, small[1]]}],
    }
    with limits.by_memory(10**10):  # which does not reach the server's threads
        link = share_link.encode(share_link.Shared(load_scenario(document), ENGINE_VERSION))
        for address, body in (
            ("sessions", {"scenario": document}),
            ("sessions", {"link": link}),
            ("scenarios/check", document),
            ("scenarios/unavailable", {"scenario": document}),
            ("networks", document),
            ("unlink", {"fragment": link}),
            ("links", {"fragment": link}),
            ("moments", {"fragment": link}),
            (f"lessons/{lessons.titles()[0].name}/results", {"fragment": link}),
            ("sweeps", sweep),
            ("sweeps", in_axis),
            ("sweeps/estimate", sweep),
        ):
            allowed = refused(server.http.post(f"/api/{address}", json=body), 422)["allowed"]
            assert any(limit in allowed for limit in ("20,000", "400,000", "141")), address
        for chosen in ("network", "radio", "protocol", "other"):
            answer = server.http.post("/api/scenarios/propose", json={"scenario": document, "chosen": chosen})
            assert answer.status_code == 200
            allowed = answer.json()["problem"]["allowed"]
            assert any(limit in allowed for limit in ("20,000", "400,000", "141")), chosen
        name = server.server.state.store.keep_link(link, 1e9)
        refused(server.http.get(f"/s/{name}/preview.png"), 404)
    assert topology not in built


def test_a_lower_node_limit_is_also_checked_before_the_network_is_built(
    tmp_path: Path, built: list[dict[str, Any]]
) -> None:
    async def status(**changes: Any) -> int:
        """Return the status of a request for a new session on a server that allows 7 nodes."""
        async with client(tmp_path, max_nodes=7) as page:
            return (await page.ask("POST", "/api/sessions", {"scenario": scenario(**changes)})).status

    fits, too_large = ({"kind": "line", "n": n} for n in (7, 8))
    assert asyncio.run(status(topology=too_large)) == 422
    assert asyncio.run(status(topology=fits, clients={"count": 1})) == 422
    assert too_large not in built
    assert fits not in built
    assert asyncio.run(status(topology=fits)) == 201
    assert fits in built


def test_the_run_command_is_limited_by_memory_and_the_link_command_by_node_count(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(limits, "MAX_NODES", 4)
    path = tmp_path / "scenario.json"
    path.write_text(json.dumps(scenario(duration_s=2)))
    assert main(["run", str(path)]) == 0
    assert main(["link", str(path)]) == 2
    assert "from 1 to 4" in capsys.readouterr().err
    assert main(["run", str(path), "--memory", "0.1"]) == 2
    assert "the limit is 0.1 GB" in capsys.readouterr().err
    path.write_text(json.dumps(scenario(topology={"kind": "line", "n": 10**12})))
    assert main(["run", str(path), "--memory", "2"]) == 2
    assert "with 2 GB of memory" in capsys.readouterr().err


@pytest.mark.parametrize(("container", "size"), [("max\n", 2_048_000), ("1000000\n", 1_000_000)])
def test_available_memory_is_the_smaller_of_the_machine_and_the_container_limit(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, container: str, size: int
) -> None:
    machine = memory.psutil.virtual_memory()._replace(free=10_240, available=2_048_000)
    (tmp_path / "limit").write_text(container)
    monkeypatch.setattr(memory.psutil, "virtual_memory", lambda: machine)
    monkeypatch.setattr(memory, "CONTAINER_LIMITS", (tmp_path / "missing", tmp_path / "limit"))
    assert memory.available_bytes() == size
