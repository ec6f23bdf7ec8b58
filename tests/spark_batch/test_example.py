"""Tests the example sweep and the example notebook."""

import json
from pathlib import Path
from typing import Any

import pytest

from engine.sweeps import load_sweep
from ringcast import read_sweep
from spark_batch.driver.job import Job
from spark_batch.spark.session import Session
from tests.notebook import NOTEBOOK, executed
from tests.spark_batch.support import folder, rows, unequal_reach

ROOT = Path(__file__).parents[2]


@pytest.mark.long
@unequal_reach
def test_the_example_sweep_compares_two_protocols_without_errors(session: Session, tmp_path: Path) -> None:
    document = json.loads((ROOT / "examples/sweeps/density.json").read_text())
    of = load_sweep(document | {"repetitions": 2})
    out = folder(tmp_path / "results", of)
    Job(session, out, "example").play()
    assert {row["error"] for row in rows(out)} == {None}
    pairs = read_sweep(out.path).differences.query("metric == 'delivery_ratio'")
    assert pairs[["a", "b", "n"]].to_numpy().tolist() == [["PSVR", "single tree", 2]] * 4 * 3


@pytest.mark.slow
@pytest.mark.usefixtures("own_registry")
@unequal_reach
def test_the_notebooks_stored_outputs_match_a_fresh_execution(
    session: Session, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`python -m tests.notebook` rewrites the stored outputs. Only text is compared: fonts differ between machines."""

    def texts(notebook: dict[str, Any]) -> list[Any]:
        outputs = [output for cell in notebook["cells"] for output in cell.get("outputs", ())]
        return [output.get("text") or output["data"]["text/plain"] for output in outputs]

    monkeypatch.chdir(tmp_path)
    assert texts(executed()[0]) == texts(json.loads(NOTEBOOK.read_text("utf-8")))
