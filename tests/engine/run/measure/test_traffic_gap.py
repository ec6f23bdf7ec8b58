"""Tests the warning about idle time for every source of publications, on every radio that reports a budget."""

import pytest

from engine.run.measure.traffic_gap import of_traffic_gap, traffic_gap
from tests.engine.support import document_of, play, publish

RADIOS = {
    "sleeping": {"kind": "unit-disk", "mac": "low-power-listening"},
    "battery": {"kind": "unit-disk", "battery_mah": 2500},
    "lora battery": {"kind": "lora", "battery_mah": 3000},
    "lora duty cycle": {"kind": "lora", "duty_cycle": 0.01},
}
LOAD = {"publishers": ["0"], "subscribers": ["1"], "publications": "periodic", "rate_per_s": 0.04}


def run_of(radio=RADIOS["battery"], times=(), events=(), until=None, **more):
    events = [*(publish("0", t) for t in times), *events]
    more |= {"radio": radio, "params": {"hop_limit": 0}}
    return play(
        document_of("managed-flooding", {"kind": "line", "n": 2}, events, 1000, **more), until, judged=False
    )


def clicked(radio, times, **more):
    run = run_of(radio, until=0, **more)
    for t in times:
        run.advance(t)
        run.command({"do": "publish", "node": "0", "channel": "c"})
    run.advance(1000)
    return run


@pytest.mark.parametrize("radio", RADIOS.values(), ids=RADIOS)
@pytest.mark.parametrize(
    ("first_s", "last_s", "warmup_s", "gap"),
    [
        (700, 1000, 0, {"edge": "start", "t": 700}),
        (0, 300, 0, {"edge": "end", "t": 300}),
        (700, 1000, 700, None),
    ],
)
def test_a_workload_listed_events_and_clicks_leave_the_same_gap(radio, first_s, last_s, warmup_s, gap):
    times = range(first_s, last_s + 1, 25)
    for run in (
        run_of(radio, workload=LOAD | {"start_s": first_s, "end_s": last_s}, warmup_s=warmup_s),
        run_of(radio, times, warmup_s=warmup_s),
        clicked(radio, times, warmup_s=warmup_s),
    ):
        assert traffic_gap(run) == gap
        assert [x.kind for x in of_traffic_gap(run)] == ["traffic-gap"] * bool(gap)


@pytest.mark.parametrize("radio", [{"kind": "ideal"}, {"kind": "unit-disk"}, {"kind": "lora"}])
def test_idle_time_does_not_matter_without_a_battery_or_a_duty_cycle(radio):
    assert traffic_gap(run_of(radio, workload=LOAD | {"start_s": 900})) is None


@pytest.mark.parametrize("times", [[], [500], range(500, 510), range(80, 921, 80)])
def test_single_publications_and_the_pauses_of_a_slow_series_are_no_idle_time(times):
    assert traffic_gap(run_of(times=times)) is None


def test_a_rare_poisson_workload_does_not_warn_by_chance():
    workload = LOAD | {"publications": "poisson", "rate_per_s": 0.003, "start_s": 0}
    runs = [run_of(workload=workload, seed=seed) for seed in range(12)]
    assert any(run.publications and run.publications[-1].t < 600 for run in runs)
    assert not any(map(traffic_gap, runs))


def test_listed_traffic_fills_the_time_without_the_workload_but_a_single_publication_does_not():
    workload = LOAD | {"start_s": 500}
    assert traffic_gap(run_of(times=range(0, 500, 25), workload=workload)) is None
    assert traffic_gap(run_of(times=[1], workload=workload)) == {"edge": "start", "t": 500}


def test_the_traffic_ends_when_the_only_publisher_fails():
    run = run_of(events=[{"t": 200, "do": "fail-node", "node": "0"}], workload=LOAD | {"start_s": 0})
    assert traffic_gap(run)["edge"] == "end"
    assert 175 <= traffic_gap(run)["t"] <= 200
    assert "workload.end_s" not in of_traffic_gap(run)[0].text


def bursts(*starts):
    return [start + k for start in starts for k in range(12)]


@pytest.mark.parametrize(
    ("times", "paused_at"),
    [
        ([*bursts(0), 990], 11),
        ([*bursts(0), 300, 990], 300),
        (bursts(0, 980), 11),
        (bursts(0, 490, 980), None),
        ([*bursts(0), *range(80, 1000, 80)], None),
        ([t for t in (0, 980) for _ in range(12)], None),
        ([*range(9), 990], None),
    ],
)
def test_a_long_pause_between_listed_publications_is_idle_unless_it_recurs(times, paused_at):
    assert traffic_gap(run_of(times=times)) == (paused_at and {"edge": "pause", "t": paused_at})


def test_the_traffic_pauses_while_the_only_publisher_is_off_unless_the_warm_up_covers_that_time():
    events = [{"t": 100, "do": "fail-node", "node": "0"}, {"t": 800, "do": "restore-node", "node": "0"}]
    more = {"events": events, "workload": LOAD | {"start_s": 0}}
    run = run_of(**more)
    assert 75 <= traffic_gap(run)["t"] <= 100
    assert of_traffic_gap(run)[0].text.startswith("The traffic pauses at ")
    assert traffic_gap(run_of(**more, warmup_s=830)) is None


def test_the_time_between_listed_traffic_and_a_late_workload_is_a_pause():
    assert traffic_gap(run_of(times=bursts(0), workload=LOAD | {"start_s": 800})) == {
        "edge": "pause",
        "t": 11,
    }


def test_a_steady_poisson_workload_has_no_pause():
    workload = LOAD | {"publications": "poisson", "start_s": 0}
    assert not any(traffic_gap(run_of(workload=workload, seed=seed)) for seed in range(6))
