"""The code in a released `c1.` link still runs, whatever has happened to its original since.

`originals.json` lists every built-in text that a version's links can hold a patch for.
frontend/src/code/edit/origins.test.ts reads the links themselves.
"""

import hashlib
import json
import zlib

import pytest

from engine.scenario import share_link
from ringcast import register
from tests.backend.workbench.conftest import sandbox, workbench  # noqa: F401
from tests.released.support import (
    SLOW_SERVERS,
    each,
    frozen,
    get,
    keeps_digest,
    results_of,
    upgraded,
    versions,
)


@each("originals.json", slow=SLOW_SERVERS)
def test_a_server_serves_the_original_code_of_every_release(server_of, version, name, then):
    text = get(server_of(version), f"originals/{name}/{then['checksum']}").json()
    assert hashlib.sha256(text.encode()).hexdigest() == then["sha256"]
    assert zlib.crc32(text.encode()) == then["checksum"]


@pytest.mark.slow
@each("originals.json")
def test_released_protocol_code_runs_on_the_current_layers(sandbox, version, name, then):  # noqa: F811
    loaded = sandbox.load(sandbox.ask("GET", f"originals/{name}/{then['checksum']}"))
    assert loaded["mistake"] is None
    # A version's folder has only its new scenarios, so a protocol's latest run may be in an earlier folder.
    # The scenarios of 3.0.0 are left out, because they rely on automatic values.
    run = {"managed-flooding": "long-fast"}.get(name, name)
    with_run = [
        x for x in versions("runs.json") if x <= min(version, "2.7.0") and run in frozen(x, "runs.json")
    ]
    version, run = (with_run[-1], run) if with_run else (min(version, "2.3.0"), "my-flood")
    scenario = upgraded(version, frozen(version, f"scenarios/{run}.json"))
    scenario["protocol"]["name"] = loaded["protocol"]["name"]
    if name.startswith("exercise:"):  # its code is incomplete, so there is no released result
        scenario = sandbox.ask("GET", f"exercises/{name.removeprefix('exercise:')}")["task"]["scenario"]
        scenario["protocol"] = {"name": loaded["protocol"]["name"]}
    report = sandbox.ask("GET", f"sessions/{sandbox.play(scenario)}/report")
    assert report["end_s"] == scenario["duration_s"]
    assert sandbox.ask("GET", "workbench/output")["mistake"] is None
    if not name.startswith("exercise:") and keeps_digest(version, run):
        assert report["digest"] == results_of(version, run)["digest"]


@each("code-links.json", having="text", slow="*-patch")
def test_protocol_code_from_a_released_share_link_reproduces_the_links_run_digest(
    ringcast, tmp_path, version, name, then
):
    plugin, scenario = tmp_path / then["file"], tmp_path / "scenario.json"
    plugin.write_bytes(then["text"].encode())
    register(plugin)
    scenario.write_text(ringcast("unlink", then["run"]), "utf-8")
    shared = share_link.decode(then["run"])
    report = ringcast("run", scenario, "--until", shared.end_s, "--engine", "interpreted", "--report", "-")
    assert json.loads(report)["digest"] == shared.digest
