"""Tests the example sweep and the notebook that reads its results."""

import json
from pathlib import Path
from typing import Any

import pytest

from engine.sweeps import load_sweep
from spark_batch.job import Job
from spark_batch.session import Session
from tests.notebook import NOTEBOOK, executed, play_notebook
from tests.spark_batch.support import folder, rows

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]


def test_the_notebook_plots_the_results_of_the_example_sweep(
    session: Session, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    document = json.loads((ROOT / "examples/sweeps/density.json").read_text())
    of = load_sweep(document | {"repetitions": 2})
    out = folder(tmp_path / "results", of)
    Job(session, out, "example").play()
    assert {row["error"] for row in rows(out)} == {None}
    scope = play_notebook(out.path, monkeypatch)
    assert scope["plot"].get_legend_handles_labels()[1] == ["PSVR", "single tree"]
    assert len(scope["pairs"]) == 4 * 3 * 2


def test_the_notebooks_stored_outputs_match_a_fresh_execution(
    session: Session, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`python -m tests.notebook` rewrites the stored outputs. Only text is compared: fonts differ between machines."""

    def texts(notebook: dict[str, Any]) -> list[Any]:
        outputs = [output for cell in notebook["cells"] for output in cell.get("outputs", ())]
        return [output.get("text") or output["data"]["text/plain"] for output in outputs]

    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("SWEEP_RESULTS", raising=False)
    assert texts(executed()[0]) == texts(json.loads(NOTEBOOK.read_text("utf-8")))
