"""Tests that sample runs are timed after their code is loaded, since chunk sizes and estimates depend on that time."""

import json
import subprocess
import sys
from types import SimpleNamespace
from typing import Any

import pytest

from engine.sweeps import Sweep
from spark_batch.driver import calibration
from spark_batch.executor import trial
from spark_batch.executor.worker_state import load_code
from tests.spark_batch.support import BASE, sweep


def _tried(monkeypatch: pytest.MonkeyPatch, *takes: float) -> tuple[calibration.Calibration, list[int]]:
    """Calibrate on a fake clock, and return the result and the numbers of the runs that were simulated.

    The runs take the durations in `takes`, and the last duration repeats.
    """
    now, played = 0.0, list[int]()

    class Player:
        def __init__(self, of: Sweep, memory_mb: None) -> None:
            assert of.runs == 48

        def row(self, run: int) -> None:
            nonlocal now
            now += takes[min(len(played), len(takes) - 1)]
            played.append(run)

    monkeypatch.setattr(trial, "LimitedPlayer", Player)
    monkeypatch.setattr(calibration, "load_code", lambda of: of)
    monkeypatch.setattr(trial, "time", SimpleNamespace(perf_counter=lambda: now))
    return calibration.calibrate(sweep()), played


def test_the_run_time_estimate_ignores_the_code_loading_time_of_the_first_run(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    found, played = _tried(monkeypatch, 9.0, 0.01)
    assert found.mean == pytest.approx(0.01)
    assert sorted(set(played)) == calibration.spread_out(48, 9)
    first, behind = calibration.plan_for(sweep(repetitions=100_000), found.mean, 2).chunk(20)
    assert (behind - first) * found.mean == pytest.approx(calibration.CHUNK_S)


@pytest.mark.parametrize(("run_s", "chunks"), [(0.001, 2), (0.02, 5), (0.05, 12), (60.0, 48)])
def test_48_runs_keep_two_slots_busy_without_a_spark_job_for_every_few_milliseconds(run_s, chunks):
    assert calibration.plan_for(sweep(), run_s, 2).chunks == chunks


def test_estimating_the_run_time_simulates_a_long_run_only_once_or_twice(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    assert _tried(monkeypatch, 5.0) == (calibration.Calibration((5.0,)), [0, 0])
    assert _tried(monkeypatch, 60.0) == (calibration.Calibration((60.0,)), [0])


@pytest.mark.slow
def test_a_dry_run_times_whole_runs_if_their_code_is_compiled() -> None:
    load_code(compiled := sweep(method="compiled", axes=[], compare=None))
    assert not calibration.foresee(compiled).is_rough
    assert calibration.foresee(sweep(method="interpreted")).is_rough


CODE = """
import json, sys
from numba.core.dispatcher import Dispatcher
from spark_batch.executor.worker_state import load_code, parse_sweep
from spark_batch.executor.play import Player

of = load_code(parse_sweep(sys.stdin.read()))
compiled = []
compile = Dispatcher.compile
Dispatcher.compile = lambda self, sig: (compiled.append(self.py_func.__name__), compile(self, sig))[1]
print(json.dumps([Player(of).row(0)["error"], compiled]))
"""


@pytest.mark.slow
@pytest.mark.parametrize("method", ["compiled", "routes"])
def test_a_run_compiles_nothing_once_its_sweeps_code_has_been_preloaded(method: str) -> None:
    more: dict[str, Any] = {"method": method}
    if method == "routes":
        more["base"] = {**BASE, "events": [e for e in BASE["events"] if e["do"] != "fail-node"]}
        more |= {"axes": [], "compare": None}
    of = sweep(**more)
    done = subprocess.run(
        [sys.executable, "-c", CODE], input=json.dumps(of.plain), check=True, capture_output=True, text=True
    )
    assert json.loads(done.stdout) == [None, []]
