"""Tests that edited code runs in the sandbox as it does with --plugin, and that new code replaces it completely."""

import gc
import json
import linecache
import sys
import weakref

import pytest

from backend.live.timeline import snapshot_cache
from engine.registry import BUILT_IN, protocol, protocols
from tests.engine.plugins.support import DELIVER, GRID, SOURCE, ringcast

SILENT = SOURCE.replace(DELIVER, "pass")


@pytest.mark.slow
def test_edited_code_gives_the_same_digest_as_its_file_run_as_a_plugin(sandbox, tmp_path):
    code = sandbox.ask("GET", "protocols/psvr/editable")
    assert "if p == cur_pos or" in code["text"]
    text = code["text"].replace("if p == cur_pos or", "if print(k) or p == cur_pos or") + "\nNAME = '→'\n"
    loaded = sandbox.load(text, code["file"])["protocol"]
    assert (code["file"], loaded["name"], loaded["title"]) == ("my-psvr.py", "my-psvr", "My PSVR")
    events = [{**event, "t": event["t"] * 20} for event in GRID["events"]]
    scenario = {**GRID, "protocol": {"name": "my-psvr"}, "events": events, "duration_s": 22}
    id = sandbox.play(scenario)
    (tmp_path / code["file"]).write_text(text, "utf-8")
    (tmp_path / "run.json").write_text(json.dumps(scenario))
    played = ringcast(tmp_path, "run", "run.json", "--plugin", code["file"])
    assert sandbox.ask("GET", f"sessions/{id}")["digest"] in played.stdout
    link = ringcast(tmp_path, "link", "run.json", "--plugin", code["file"]).stdout.split()[-1]
    assert sandbox.ask("POST", "sessions", {"link": link}, 201)["note"] is None  # the same hash of the source


@pytest.mark.slow
def test_loading_new_code_replaces_the_earlier_code_and_ends_its_sessions(sandbox):
    def first_row(id):
        return sandbox.ask("GET", f"sessions/{id}/publications/1/why")["rows"][0]

    sandbox.load(SOURCE)
    first = sandbox.play(GRID)
    assert first_row(first)["t"] is not None
    sandbox.load(SOURCE)
    sandbox.ask("GET", f"sessions/{first}")
    sandbox.load(SILENT)
    sandbox.ask("GET", f"sessions/{first}", status=404)
    assert first_row(sandbox.play(GRID))["t"] is None
    sandbox.load(SOURCE.replace("my-flood", "renamed"))
    assert protocols().keys() - BUILT_IN.keys() == {"renamed"}


@pytest.mark.slow
@pytest.mark.parametrize("broken", ["\n\n" + SILENT + "(", SOURCE.replace("my-flood", "psvr")])
def test_the_earlier_code_keeps_running_if_new_code_fails_to_load(sandbox, broken):
    sandbox.load(SOURCE)
    id = sandbox.play(GRID)
    loaded = sandbox.load(broken)
    assert (loaded["protocol"], bool(loaded["mistake"])) == (None, True)
    digests = {sandbox.ask("GET", f"sessions/{x}")["digest"] for x in (id, sandbox.play(GRID))}
    assert len(digests) == 1
    assert sandbox.ask("GET", "protocols/my-flood/source")["files"][0]["text"] == SOURCE


@pytest.mark.slow
def test_replaced_code_is_garbage_collected(sandbox):
    rules, modules = [], set(sys.modules)
    for k in range(4):
        sandbox.load(f"{SOURCE}(")
        sandbox.load(f"{SOURCE}# {k}\n")
        rules.append(weakref.ref(protocol("my-flood").rules[-1]))
        sandbox.ask("GET", f"sessions/{sandbox.play(GRID)}/publications/1/why")
        sandbox.check(cases=1)
    gc.collect()
    assert [rule() is not None for rule in rules] == [False, False, False, True]
    assert sum(name.startswith("ringcast_plugin_") for name in set(sys.modules) - modules) == 1
    assert (
        sum(
            entry[-1].endswith("mine.py") and "# 2\n" in entry[2]
            for entry in linecache.cache.values()
            if len(entry) == 4
        )
        == 0
    )


@pytest.mark.slow
def test_printed_output_is_limited_in_line_count_and_length(sandbox, capsys):
    text = (
        SOURCE.replace(DELIVER, "print('at', v, '\\ud800', sep='-')")
        + "for k in range(900): print(k * '<')\n"
    )
    printed = sandbox.load(text)["printed"]
    assert [len(x["text"]) for x in printed] == [500] * 200
    sandbox.play(GRID)
    assert sandbox.ask("GET", "workbench/output")["printed"][-1] == {"line": 30, "text": "at-8-?"}
    assert sandbox.load(text)["printed"] == printed  # without the lines of the earlier run
    assert capsys.readouterr().out == ""
    assert sandbox.load("print(1)\n1 / 0")["printed"] == [{"line": 1, "text": "1"}]


@pytest.mark.parametrize("code", [{"file": "../x.py"}, {"file": "x.txt"}, {"text": "#" * 200_001}])
def test_a_file_with_an_invalid_name_or_too_much_text_is_refused(sandbox, code):
    error = sandbox.ask("POST", "workbench/code", {"file": "mine.py", "text": SOURCE, **code}, 422)["error"]
    assert error["path"] in code


def test_a_second_session_of_the_same_scenario_does_not_wait_for_the_first(sandbox, monkeypatch):
    monkeypatch.setattr(snapshot_cache, "LEASE_S", 1e9)
    sandbox.load(SOURCE)
    assert [sandbox.ask("GET", f"sessions/{sandbox.play(GRID)}")["t"] for _ in range(2)] == [3, 3]
