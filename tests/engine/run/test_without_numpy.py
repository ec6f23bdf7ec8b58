"""Tests that a run gives the same results without numpy, which may be missing or, in a browser, slow to load."""

import subprocess
import sys

import pytest

from engine.core import rng, storage
from engine.run.run import Run
from engine.scenario.scenario import load_scenario

SCENARIO = {
    "version": 1,
    "seed": 5,
    "duration_s": 20,
    "topology": {"kind": "gnp", "n": 40, "mean_degree": 6},
    "protocol": {"name": "psvr2"},
    "events": [
        {"t": 1, "do": "subscribe", "node": "3", "channel": "weather"},
        {"t": 8, "do": "corrupt", "node": "*", "layer": "*"},
        {"t": 9, "do": "publish", "node": "7", "channel": "weather"},
    ],
}
BLOCKED = """
import sys
sys.modules["numpy"] = sys.modules["numba"] = None
from tests.engine.run.test_without_numpy import play
print(play())
"""


def play() -> str:
    """Simulate a run with random links, jitter and corrupted variables, and return its digest."""
    run = Run(load_scenario(SCENARIO), trace="none")
    run.advance(12.0)
    return run.digest


@pytest.mark.slow
def test_a_run_gives_the_same_results_when_numpy_is_not_installed(monkeypatch: pytest.MonkeyPatch) -> None:
    expected = play()
    for module in (rng, storage):
        monkeypatch.setattr(module, "NUMPY", False)
    assert play() == expected


@pytest.mark.slow
def test_the_interpreted_engine_needs_neither_numpy_nor_numba() -> None:
    done = subprocess.run([sys.executable, "-c", BLOCKED], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert done.stdout.strip() == play()
