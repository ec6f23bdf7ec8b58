"""Tests that the server parses each summary only once.

Anybody may fetch a summary as often as they like. It can have tens of megabytes, and parsing it stalls all threads.
"""

import json

import pytest

from backend.jobs.folders import read_summary
from engine import ENGINE_VERSION
from engine.sweeps import Folder
from engine.sweeps.damage import DamagedFile
from engine.sweeps.versions import FORMAT


@pytest.mark.parametrize(
    "versions", [{"format": 2, "engine": "2.1.0"}, {"format": FORMAT, "engine": ENGINE_VERSION}]
)
def test_the_server_parses_a_sweeps_summary_file_again_only_if_it_has_changed(
    tmp_path, monkeypatch, versions
):
    folder, parsed, parse = Folder(tmp_path / "id"), [], Folder.read_summary
    folder.path.mkdir()
    monkeypatch.setattr(Folder, "read_summary", lambda self: parsed.append(1) or parse(self))
    folder.write("versions.json", json.dumps(versions).encode())
    folder.write("_done", b"")
    assert read_summary(tmp_path, "id") is None
    for version in (1, 2):
        folder.write("summary.json", text := json.dumps({"points": [], "runs_done": version}).encode())
        assert [json.loads(read_summary(tmp_path, "id"))["runs_done"] for _ in range(3)] == [version] * 3
    assert len(parsed) == 2
    folder.write("summary.json", text[:-1])
    with pytest.raises(DamagedFile, match=r"summary\.json"):
        read_summary(tmp_path, "id")
