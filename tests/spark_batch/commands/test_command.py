"""Tests the command `ringcast sweep`: its dry run, its errors, and its checks of Java and of the disk."""

import json
import subprocess
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from backend.settings import ROOT
from engine.core.errors import ScenarioError
from engine.sweeps import Folder
from spark_batch.spark import java
from tests.engine.support import long_unless
from tests.spark_batch.support import BASE, folder, ringcast, sweep


@pytest.mark.slow
def test_a_dry_run_prints_an_estimate_and_writes_no_files(tmp_path: Path) -> None:
    result = ringcast(
        "sweep", "-", "--out", str(tmp_path / "out"), "--dry-run", text=json.dumps(sweep().plain)
    )
    assert result.returncode == 0
    assert "points       8\nruns         48\n" in result.stdout
    assert "topology.mean_degree int64" in result.stdout
    assert not (tmp_path / "out").exists()


@pytest.mark.slow
def test_an_example_is_found_by_its_name_unless_a_file_has_that_name(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.chdir(tmp_path)
    Path("lora-hops").mkdir()  # as after `--out lora-hops`
    Path("density").write_text("{}")
    # The command reads and checks the document before it misses --out.
    assert "--out: missing" in ringcast("sweep", "--resume", "lora-hops").stderr
    assert "version: " in ringcast("sweep", "density").stderr


@pytest.mark.slow
@pytest.mark.parametrize("method", ["auto", "routes"])
def test_a_dry_run_with_an_empty_cache_compiles_nothing_and_calls_its_estimate_rough(
    tmp_path: Path, method: str
) -> None:
    base = {**BASE, "events": [event for event in BASE["events"] if event["do"] != "fail-node"]}
    large = sweep(base=base, method=method, axes=[], compare=None, repetitions=10_000)
    result = ringcast("sweep", "-", "--dry-run", text=json.dumps(large.plain), RINGCAST_CACHE=str(tmp_path))
    assert "ms (a rough estimate" in result.stdout, result.stderr
    assert not list(tmp_path.rglob("*.nbc"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "document", "says"),
    [
        ((), {"axes": [{"path": "radoi.loss", "values": [1]}]}, "axes[0].path: radoi: unknown field"),
        long_unless(False, ("--master", "spork://here"), {}, "master: not a Spark master URL"),
        (("--master", "sc://CLOSED"), {}, "master: the master does not answer"),
        (("--conf", "memory=2g"), {}, "--conf: not a Spark setting"),
    ],
)
def test_an_invalid_sweep_or_option_is_reported_before_any_run_starts(
    tmp_path: Path, words: tuple[str, ...], document: dict[str, Any], says: str, closed_address: str
) -> None:
    words = tuple(word.replace("CLOSED", closed_address) for word in words)
    text = json.dumps({**sweep().plain, "compare": None, **document})
    result = ringcast("sweep", "-", "--out", str(tmp_path / "out"), *words, text=text)
    assert result.returncode == 2
    assert says in result.stderr
    assert "Traceback" not in result.stderr
    assert list(Folder(tmp_path / "out").chunks()) == []


def test_the_bundled_java_is_used_if_none_is_installed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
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


def test_a_sweep_that_does_not_fit_on_the_disk_is_refused(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    from spark_batch.driver import preparation

    def check(free_mb: int) -> None:
        monkeypatch.setattr("shutil.disk_usage", lambda path: SimpleNamespace(free=free_mb * 10**6))
        preparation.check_disk(sweep(), out)

    out = folder(tmp_path, sweep())
    with pytest.raises(ScenarioError, match=r"not enough disk for 48 runs.*50 MB free.*at least 51 MB"):
        check(50)
    check(51)
