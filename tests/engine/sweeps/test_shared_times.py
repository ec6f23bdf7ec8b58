"""Tests that the rivals of a sweep share the latest of their starts, and that a timeout follows a period on an axis."""

import json
from itertools import permutations

import pytest

from engine.core.errors import ScenarioError
from engine.run.setup.checks import checked
from engine.run.setup.settled import settled
from engine.scenario.automatic.record import written_into
from engine.scenario.scenario import Scenario, load_scenario
from engine.sweeps import checks, shared_times
from engine.sweeps.reuse import Reuse
from engine.sweeps.static_runs import play_routes
from tests.engine.sweeps.test_automatic import RANDOM, alone, rows_of, sweep_of

PSVR = {"protocol": {"name": "psvr"}}
LEASE, HELLO = "protocol.params.lease_s", "protocol.params.hello_s"
SLEEPING = {"kind": "unit-disk", "mac": "low-power-listening"}


def times_of(document):
    scenario, _ = settled(load_scenario(document))
    return scenario.workload.start_s, scenario.warmup_s, scenario.duration_s


@pytest.mark.parametrize(
    ("protocol", "period", "timeout", "values", "periods"),
    [
        ("psvr", "lease_s", "forget_s", [10, 20], 2.5),
        ("psvr", "lease_s", "forget_s", [2, 120], 2.5),
        ("psvr", "hello_s", "hello_timeout_s", [1, 10], 3.2),
        ("phoenix", "heartbeat_s", "silence_s", [10, 60], None),
    ],
)
def test_a_timeout_grows_with_its_period_on_an_axis(protocol, period, timeout, values, periods):
    sweep = sweep_of({"protocol": {"name": protocol}}, (f"protocol.params.{period}", values))
    short, long = (checked(load_scenario(sweep.document(run))).params for run in range(2))
    assert short[timeout] / values[0] == pytest.approx(long[timeout] / values[1])
    assert periods is None or long[timeout] == periods * values[1]


@pytest.mark.parametrize(
    "base",
    [PSVR | {"protocol_defaults": "declared"}, {"protocol": {"name": "psvr", "params": {"forget_s": 25}}}],
)
def test_a_timeout_that_is_not_automatic_still_limits_its_period(base):
    with pytest.raises(ScenarioError, match="forget_s"):
        sweep_of(base, (LEASE, [10, 20]))


def test_the_method_routes_counts_the_same_publications_for_all_leases():
    sweep = sweep_of(PSVR | {"duration_s": 1000}, (LEASE, [2, 120]), method="routes")
    short, long = (play_routes(load_scenario(sweep.document(run))) for run in range(2))
    assert short["publications"] == long["publications"] > 0


@pytest.mark.parametrize(
    "axes",
    [
        [(LEASE, [2, 120])],
        [(LEASE, [3, 4, 120, 5, 6, 7]), (HELLO, [1, 9, 2])],
        [("protocol", [{"name": "flooding"}, {"name": "psvr", "params": {"lease_s": 60}}])],
        [("radio", [{"kind": "unit-disk"}, {"kind": "ideal"}]), (LEASE, [30, 2])],
    ],
)
def test_rivals_get_the_times_of_the_latest_for_each_network_and_seed(axes):
    sweep = sweep_of(PSVR | {"topology": RANDOM}, ("topology.n", [6, 30]), *axes, repetitions=2)
    groups = {}
    for run in range(sweep.runs):
        groups.setdefault((sweep.point(run // 2)["topology.n"], sweep.seed(run)), []).append(run)
    for runs in groups.values():
        own = [times_of(sweep.as_written(run)) for run in runs]
        assert min(own) < max(own)
        assert {times_of(sweep.document(run)) for run in runs} == {max(own)}


@pytest.mark.parametrize("written", [{}, {"duration_s": 3640}])
def test_the_ideal_radio_and_sleeping_radios_are_measured_for_the_same_time(written):
    sweep = sweep_of({"workload": {"rate_per_s": 0.05}} | written, ("radio", [{"kind": "ideal"}, SLEEPING]))
    assert times_of(sweep.document(0)) == times_of(sweep.document(1)) == times_of(sweep.as_written(1))


def test_a_written_start_stays_and_the_automatic_duration_is_shared():
    base = {"workload": {"rate_per_s": 0.05, "start_s": 7}}
    sweep = sweep_of(base, ("radio", [{"kind": "ideal"}, SLEEPING]))
    assert times_of(sweep.document(0)) == times_of(sweep.as_written(1)) > times_of(sweep.as_written(0))


def test_rivals_see_a_trace_at_the_same_times():
    trace = {"kind": "trace", "paths": {"0": [[0, 0, 0], [5, 0, 0], [35, 10, 0]]}}
    sweep = sweep_of(PSVR | {"topology": RANDOM, "mobility": trace}, (LEASE, [2, 120]))
    fast, slow = (settled(load_scenario(sweep.document(run)))[0] for run in range(2))
    assert (
        fast.trace_delay_s
        == slow.trace_delay_s
        == settled(load_scenario(sweep.as_written(1)))[0].trace_delay_s
        > 120
    )
    assert sweep.shared_values(sweep.run(0))["trace_delay_s"] == fast.trace_delay_s


def test_the_rival_that_a_short_duration_cuts_off_warns_of_it():
    sweep = sweep_of(PSVR | {"duration_s": 100}, (LEASE, [2, 120]))
    assert times_of(sweep.document(0)) == times_of(sweep.document(1))
    fast, slow = ("must end at 100 s" in (row["warnings"] or "") for row in rows_of(sweep))
    assert (fast, slow) == (False, True)


def test_a_row_records_the_shared_times_and_its_values_repeat_the_run():
    sweep = sweep_of(PSVR, (LEASE, [2, 30]), metrics=["publications"])
    fast, slow = rows_of(sweep)
    automatic = json.loads(fast["automatic"])
    assert automatic["workload.start_s"] == times_of(sweep.as_written(1))[0]
    assert fast["publications"] == slow["publications"]
    assert fast["digest"] == alone(written_into(sweep.as_written(0), automatic)).digest
    assert fast["digest"] != alone(sweep.as_written(0)).digest


@pytest.mark.parametrize(
    ("base", "axis"),
    [
        ({}, ("protocol.name", ["flooding", "psvr", "shen"])),
        (PSVR, ("protocol.params.shortcuts", ["on-path", "all-links"])),
        ({}, ("radio.delay_s", [0.01, 0.02])),
        ({"workload": {"start_s": 5}}, ("radio.loss", [0, 0.2])),
        ({"workload": None, "duration_s": 9}, ("radio.loss", [0, 0.2])),
        (PSVR | {"workload": {"start_s": 5}, "duration_s": 9}, (LEASE, [2, 120])),
    ],
)
def test_rivals_whose_times_cannot_differ_need_no_network(monkeypatch, base, axis):
    sweep = sweep_of(base, axis)
    monkeypatch.setattr(Scenario, "network", lambda *_, **__: pytest.fail("built"))
    assert [sweep.document(run) for run in range(2)] == [sweep.as_written(run) for run in range(2)]


def test_rivals_on_one_radio_build_one_network_for_each_seed(monkeypatch):
    sweep = sweep_of(PSVR, (LEASE, [2, 30, 120]), repetitions=2)
    built, build = [], Scenario.network
    monkeypatch.setattr(Scenario, "network", lambda self, **kw: built.append(self.seed) or build(self, **kw))
    for run in range(sweep.runs):
        sweep.run(run)
    assert built == [1, 2]


def timed_rows(sweep):
    """Return the columns that `Reuse` reads, with the times that the runs share."""
    places = [divmod(run, sweep.repetitions) for run in range(sweep.runs)]
    times = [json.dumps(sweep.shared_times.of(sweep.digits(point), k)) for point, k in places]
    seeds = list(map(sweep.seed, range(sweep.runs)))
    return {"point": [x for x, _ in places], "seed": seeds, "error": [None] * sweep.runs, "automatic": times}


def test_a_grown_sweep_keeps_its_rows_unless_the_new_value_delays_the_start():
    def kept(before, after):
        small, large = (sweep_of(PSVR, (LEASE, values), repetitions=2) for values in (before, after))
        return [run // 2 for run in Reuse(small, large).places(timed_rows(small))[1][::2]]

    assert kept([2, 120], [2, 30, 120]) == [0, 2]
    assert kept([120], [2, 120]) == [1]
    assert kept([2, 30], [2, 30, 120]) == []
    assert kept([2], [2, 120]) == []


@pytest.mark.parametrize("most_combined", [1, 100])
def test_the_order_of_the_values_does_not_hide_the_slowest_rival(monkeypatch, most_combined):
    monkeypatch.setattr(shared_times, "MOST_COMBINED", most_combined)
    base = {"topology": {"kind": "geometric", "n": 12, "mean_degree": 4}, "workload": {"rate_per_s": 0.01}}
    radios = [{"kind": "ideal"}, {"kind": "lora", "preset": "short-fast"}, {"kind": "ideal", "loss": 0.1}]
    for names in permutations(["rb", "psvr"]):
        for order in permutations(radios):
            sweep = sweep_of(base, ("protocol.name", list(names)), ("radio", list(order)))
            slowest = times_of(sweep.as_written(3 * names.index("rb") + order.index(radios[1])))
            assert {times_of(sweep.document(run)) for run in range(6)} == {slowest}


def test_a_start_that_another_axis_writes_does_not_hide_the_slowest_rival():
    workloads = [{"start_s": 5}, {"publishers": 1}, {"start_s": 6}]
    sweep = sweep_of(PSVR, ("workload", workloads), (LEASE, [2, 120]))
    assert times_of(sweep.document(2)) == times_of(sweep.as_written(3)) > times_of(sweep.as_written(2))


@pytest.mark.parametrize(
    ("axis", "before", "added", "kept", "seeds"),
    [
        (LEASE, [30, 60, 90, 120], 2, 12, {1}),
        ("radio", [{"loss": 0.1}, {"delay_s": 0.01}], {"delay_s": 0.02}, 6, set()),
        (LEASE, [2, 30], 120, 0, {1}),
    ],
)
def test_growth_examines_no_further_seed_if_the_result_is_known(
    monkeypatch, axis, before, added, kept, seeds
):
    small, large = (sweep_of(PSVR, (axis, x), repetitions=3) for x in (before, [*before, added]))
    rows = timed_rows(small)
    built, build = set(), Scenario.network
    monkeypatch.setattr(Scenario, "network", lambda self, **kw: built.add(self.seed) or build(self, **kw))
    assert (len(Reuse(small, large).places(rows)[1]), built) == (kept, seeds)


def test_the_checks_of_a_sweep_see_the_shared_times():
    sweep = sweep_of(PSVR, (LEASE, [2, 120]))
    first = checks.Times(sweep, 100).of(0, load_scenario(sweep.as_written(0)))
    assert first.workload.start_s == times_of(sweep.as_written(1))[0]


def test_the_rival_with_the_longest_recovery_counts_although_four_others_start_later():
    params = [*({"lease_s": x} for x in (15, 20, 25, 30)), {"hello_timeout_s": 200}]
    base = PSVR | {
        "topology": {"kind": "line", "n": 4},
        "events": [{"t": 500, "do": "fail-node", "node": "1"}],
    }
    sweep = sweep_of(base, ("protocol", [{"name": "psvr", "params": x} for x in params]))
    assert min(times_of(sweep.document(k))[2] for k in range(5)) > 500 + 200
