"""Tests when the judges sample a run with a link trace, and that a link change has a constant cost."""

import pytest

from engine.core.promises import Promise
from engine.run.measure.outlook import damage, outlook, weaknesses
from engine.run.run import Run
from tests.engine.layers.test_growth import lines_run
from tests.engine.run.environment.test_link_traces import scenario

ENGINES = ["interpreted", pytest.param("compiled", marks=pytest.mark.slow)]
TIMES = [1.01, 1.02, 1.03, 1.05, 1.06, 1.25, 1.5, 1.51]
"""Regular samples are 0.1 s apart, and the sample at 1.5 s comes before the change at that time."""


def flapping(times):
    """Return trace rows that switch a link off and on alternately at these times."""
    return [[t, k % 2, k % 2] for k, t in enumerate(times)]


def dense_run(engine="interpreted"):
    """Return a new run whose link a-b changes at TIMES, several times between two regular samples."""
    events = [{"t": 1.04, "do": "fail-node", "node": "c"}]
    return Run(scenario({"ab": flapping(TIMES), "bc": []}, "psvr", events=events), engine=engine)


@pytest.mark.parametrize("engine", ENGINES)
def test_only_the_first_link_change_per_sampling_interval_triggers_a_legitimacy_check(engine):
    run = dense_run(engine)
    run.advance(2)
    regular = [k / 10 for k in range(1, 21)]
    assert [round(t, 9) for t, _ in run.samples] == sorted([*regular, 1.01, 1.04, 1.05, 1.25, 1.5])
    assert [recovery.t for recovery in run.recoveries.all] == sorted([0, 1.04, *TIMES])


def test_resuming_a_snapshot_between_two_link_changes_gives_the_same_legitimacy_samples():
    run = dense_run()
    run.advance(1.025)
    resumed = Run.resume(run.snapshot())
    for each in (run, resumed):
        each.advance(2)
    assert (resumed.samples, resumed.recoveries.all) == (run.samples, run.recoveries.all)


def ring_with_changes(n, ratios, protocol="flooding"):
    """Return a new run on a ring of n nodes, in which one link follows the trace rows `ratios`."""
    ids = [chr(0x4E00 + v) for v in range(n)]  # `scenario` takes one letter for each node
    links = {ids[v - 1] + ids[v]: [] for v in range(n)}
    return Run(scenario(links | {ids[0] + ids[1]: ratios}, protocol))


@pytest.mark.slow
def test_the_cost_of_additional_link_changes_does_not_grow_with_the_network():
    def lines(n, count):
        """Count the Python lines that are executed for `count` link changes on a ring of n nodes."""
        run = ring_with_changes(n, flapping([0.11 + k * 1e-7 for k in range(count)]))
        run.advance(0.105)
        return lines_run(lambda: run.advance(0.115))

    lines(10, 2)  # the first run loads code
    small, large = (lines(n, 101) - lines(n, 1) for n in (10, 200))
    assert large < 1.2 * small


@pytest.mark.slow
def test_the_recovery_outlook_does_not_rescan_all_earlier_link_changes():
    def lines(count):
        """Count the Python lines that a repeated outlook executes after `count` link changes."""
        run = ring_with_changes(4, flapping([0.11 + k * 1e-6 for k in range(count)]), "mft")
        run.advance(0.2)
        assert (outlook(run).state, damage(run)) == ("promised", ["links"])
        return lines_run(lambda: (outlook(run), damage(run)))

    assert lines(3000) < 1.1 * lines(1000)  # a run remembers the recoveries from 1,000 faults


def test_the_recovery_outlook_notices_a_single_one_way_link_among_many_link_changes():
    run = ring_with_changes(4, [[0.11, 0, 0], [0.12, 1, 1], [0.13, 1, 0], [0.14, 1, 1], [0.15, 0, 0]], "mft")
    run.advance(0.125)
    assert outlook(run).state == "promised"
    run.advance(0.2)
    assert outlook(run) == ("unpromised", weaknesses(run)[Promise.ONE_WAY])
    assert outlook(run, 0.125).state == "promised"
