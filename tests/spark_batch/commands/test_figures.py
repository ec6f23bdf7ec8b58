"""Tests that the figures of the papers are identical with and without Spark."""

from contextlib import AbstractContextManager, nullcontext
from pathlib import Path

import pytest

from engine.kernels.studies import gains
from ringcast.cli import main
from ringcast.research.figures import psvr_7, psvr_9, psvr_10
from ringcast.research.figures.parallel import map_calls, on_spark, play_runs
from tests.engine.support import long_unless
from tests.spark_batch.support import BASE


@pytest.mark.slow
@pytest.mark.parametrize("name", [long_unless(x == "psvr-9", x) for x in ("psvr-7", "psvr-9", "psvr-10")])
def test_figure_files_are_byte_identical_with_and_without_spark(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    monkeypatch.setitem(psvr_7.GRAPHS, "quick", 20)
    monkeypatch.setitem(psvr_7.SIZES, "quick", (50,))
    monkeypatch.setitem(psvr_9.NETWORKS, "quick", 12)
    monkeypatch.setitem(psvr_10.NETWORKS, "quick", 20)
    assert main(["figure", name, "--out", str(tmp_path / "here")]) == 0
    asked = list[str]()

    def already(master: str) -> AbstractContextManager[None]:
        asked.append(master)
        return nullcontext()

    with on_spark("local[2]"):  # once: the command's own is one more Spark that starts
        monkeypatch.setattr("ringcast.research.figures.parallel.on_spark", already)
        assert main(["figure", name, "--out", str(tmp_path / "spark"), "--master", "local[2]"]) == 0
        runs = [{"seed": seed, "radio.loss": loss} for seed in (1, 2) for loss in (0.0, 2.0)]
        there = play_runs(BASE, runs, 1)
        with pytest.raises(RuntimeError, match="bogus"):
            map_calls(gains, [{"bogus": 1}])
    assert asked == ["local[2]"]
    here = sorted((tmp_path / "here").iterdir())
    assert len(here) == 3
    for path in here:
        assert path.read_bytes() == (tmp_path / "spark" / path.name).read_bytes(), path.name
    assert there == play_runs(BASE, runs, 1)
    assert there["digest"][0] is not None
    assert "out of range" in there["error"][1]


@pytest.mark.slow
def test_the_figure_command_exits_with_2_if_the_spark_master_is_unreachable(
    closed_address: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    words = ["figure", "psvr-7", "--out", str(tmp_path), "--master", f"spark://{closed_address}"]
    assert main(words) == 2
    assert "the master does not answer" in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == []
