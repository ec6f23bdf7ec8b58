"""Tests the pacing of virtual time against the wall clock, and the sizing of simulation slices."""

import pytest

from backend.live.playback.clock import MAX_LAG_S, Load, Pace, Slices


def test_virtual_time_passes_at_the_requested_speed() -> None:
    pace = Pace(10.0)
    assert pace.target(100.0, 5.0) == 5.0
    assert pace.target(100.1, 5.0) == pytest.approx(6.0)
    assert pace.target(100.2, 6.0) == pytest.approx(7.0)


def test_a_run_that_falls_behind_does_not_catch_up_on_the_lost_time() -> None:
    pace = Pace(10.0)
    pace.target(0.0, 0.0)
    assert pace.target(60.0, 1.0) == pytest.approx(1.0 + MAX_LAG_S * 10.0)
    assert pace.target(60.1, 3.5) == pytest.approx(4.5), "the minute is forgotten, not caught up"


def test_real_time_pacing_never_asks_a_run_to_go_back_in_virtual_time() -> None:
    pace = Pace(1.0)
    pace.target(0.0, 0.0)
    assert pace.target(1.0, 7.0) == 7.0


def test_the_achieved_speed_is_measured_from_recent_progress() -> None:
    pace = Pace(100.0)
    pace.target(0.0, 0.0)
    assert pace.achieved() == 100.0
    for k in range(1, 41):
        pace.mark(k * 0.1, k * 0.5)
    assert pace.achieved() == pytest.approx(5.0)


def test_cpu_time_slices_get_shorter_when_many_runs_are_busy() -> None:
    load = Load()
    runs = [Slices(0.01, load) for _ in range(12)]
    alone = runs[0].budget
    for run in runs:
        run.busy(True)
        run.busy(True)
    assert load.busy == 12
    assert runs[0].budget == alone // 4
    for run in runs:
        run.busy(False)
    assert (load.busy, runs[0].budget) == (0, alone)


def test_the_number_of_events_per_time_slice_adapts_to_the_measured_event_rate() -> None:
    slices = Slices(0.008)
    for _ in range(30):
        slices.learn(slices.budget, slices.budget / 250_000)
    assert slices.budget == pytest.approx(2_000, rel=0.02)
    for _ in range(4):
        slices.learn(slices.budget, slices.budget / 5_000)
    assert slices.budget < 200, "slow slices count at once"
    for _ in range(60):
        slices.learn(slices.budget, 1.0)
    assert slices.budget == 1, "but there is always some progress"


def test_a_time_slice_shrinks_to_one_event_after_a_slow_event_and_grows_again() -> None:
    slices = Slices(0.008)
    slices.learn(slices.budget, 0.5)
    slices.learn(1, 0.5)
    assert slices.budget == 1
    for _ in range(20):
        slices.learn(slices.budget, slices.budget / 50_000)
    assert slices.budget > 200, "quick ones come in large slices again"
