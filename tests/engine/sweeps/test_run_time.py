"""Tests the rough estimate of a run's duration, on a clock that follows the simulated work."""

import pytest

from engine.run.run import Run
from engine.sweeps import load_sweep, run_time

BASE = {"version": 1, "topology": {"kind": "line", "n": 9}, "protocol": {"name": "psvr"}, "duration_s": 1000}


@pytest.mark.parametrize("at_time_0_s", [0.0, 30.0])
def test_the_work_of_time_0_counts_once_and_the_rest_is_extrapolated(monkeypatch, at_time_0_s):
    runs = []
    monkeypatch.setattr(run_time, "Run", lambda *x, **y: runs.append(Run(*x, **y)) or runs[0])
    subscribed = BASE | {"events": [{"t": 0, "do": "subscribe", "node": "1", "channel": "a"}]}
    sweep = load_sweep({"version": 1, "base": subscribed, "method": "interpreted", "repetitions": 2})

    def clock():
        """Charge 0.01 s for each virtual second, so that the whole run takes 10 s besides its command."""
        return sum(at_time_0_s * len(run.applied) + 0.01 * run.now for run in runs)

    (sample,) = run_time.sample_runs(sweep, 0.2, clock)
    assert runs[0].now < 100
    assert sample.seconds == pytest.approx(at_time_0_s + 10, abs=0.01)
