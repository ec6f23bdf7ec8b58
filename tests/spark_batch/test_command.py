"""`ringcast sweep`: from a document to a folder, and what it refuses."""

import json
import subprocess
from pathlib import Path
from typing import Any

import pytest

from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from spark_batch import java
from tests.spark_batch.support import folder, ringcast, sweep


@pytest.mark.slow
def test_a_dry_run_tells_and_writes_nothing(tmp_path: Path) -> None:
    result = ringcast(
        "sweep", "-", "--out", str(tmp_path / "out"), "--dry-run", text=json.dumps(sweep().plain)
    )
    assert result.returncode == 0
    assert "points       8\nruns         48\n" in result.stdout
    assert "topology.mean_degree int64" in result.stdout
    assert not (tmp_path / "out").exists()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "document", "says"),
    [
        ((), {"axes": [{"path": "radoi.loss", "values": [1]}]}, "axes[0].path: radoi: unknown field"),
        (("--master", "spork://here"), {}, "master: not a Spark master URL"),
        (("--master", "sc://CLOSED"), {}, "master: the master does not answer"),
        (("--conf", "memory=2g"), {}, "--conf: not a Spark setting"),
    ],
)
def test_mistakes_are_named_before_anything_runs(
    tmp_path: Path, words: tuple[str, ...], document: dict[str, Any], says: str, closed_address: str
) -> None:
    words = tuple(word.replace("CLOSED", closed_address) for word in words)
    text = json.dumps({**sweep().plain, "compare": None, **document})
    result = ringcast("sweep", "-", "--out", str(tmp_path / "out"), *words, text=text)
    assert result.returncode == 2
    assert says in result.stderr
    assert "Traceback" not in result.stderr
    assert list(Folder(tmp_path / "out").chunks()) == []


def test_java_comes_along_where_there_is_none(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", "/nowhere")
    monkeypatch.delenv("JAVA_HOME", raising=False)
    monkeypatch.setenv("RINGCAST_CACHE", str(tmp_path))
    monkeypatch.setattr("shutil.which", lambda name: None)
    home = java.java_home()
    assert home == tmp_path / "ringcast-java"
    asked = [str(home / "bin" / "java"), "--add-modules=jdk.incubator.vector", "-version"]
    result = subprocess.run(asked, capture_output=True, text=True, check=True, env={"PATH": "/usr/bin:/bin"})
    assert "version" in result.stderr
    monkeypatch.setenv("JAVA_HOME", "/nowhere")
    with pytest.raises(ScenarioError, match="JAVA_HOME"):
        java.java_home()


def test_the_disk_is_looked_at_before(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    from spark_batch import job

    monkeypatch.setattr(job, "SPARE_BYTES", 10**15)
    with pytest.raises(ScenarioError, match="not enough disk for 48 runs"):
        job.check_disk(sweep(), folder(tmp_path, sweep()))
