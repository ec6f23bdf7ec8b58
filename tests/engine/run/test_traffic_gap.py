"""Tests the warning about idle time for every source of publications, on every radio that reports a budget."""

import pytest

from engine.run._measure.traffic_gap import of_traffic_gap, traffic_gap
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
