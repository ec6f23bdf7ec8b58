"""The compiled engine takes publications and checks ahead, with the same results as one command at a time.

The expected values come from the interpreted engine, which returns to the run before each command.
"""

import pytest

from engine.core.errors import ScenarioError
from engine.core.pause_points import checking
from engine.run.records.deliveries import tally
from engine.run.run import Run
from engine.scenario.scenario import load_scenario
from tests.engine.cases import differences, in_slices, seen
from tests.engine.layers.test_depth_limit import DEEPER
from tests.engine.support import document_of, play, publish, subscribe

pytestmark = pytest.mark.slow

NETWORK = {"kind": "geometric", "n": 12, "mean_degree": 5}
WORKLOAD = {
    "publishers": 4,
    "subscribers": 4,
    "channels": 2,
    "rate_per_s": 1.5,
    "start_s": 2,
    "churn_per_s": 0.2,
}
EVENTS = [
    # Publications at the time of a check, a sample, the end of the warm-up, another publication and another command.
    *(publish("1", t, "c1") for t in (4, 4, 5, 6.5)),
    {"t": 6.5, "do": "fail-node", "node": "2"},
    *(
        publish(node, t, channel)
        for node, t, channel in (("1", 6.5, "c1"), ("2", 7.2, "c1"), ("3", 7.3, "new"))
    ),
    {"t": 9, "do": "restore-node", "node": "2"},
    {"t": 10.2, "do": "corrupt", "node": "4", "layer": "*"},
    publish("1", 14, "c1"),
]
CASES = {
    "static": ("psvr", {}),
    "lossy": ("psvr", {"radio": {"kind": "ideal", "loss": 0.1}}),
    "waits for its tree": ("shen", {}),
    "tables": ("hash", {}),
    "mobile": ("flooding", {"mobility": {"kind": "waypoint", "speed_m_per_s": 8}}),
    "shared radio": ("psvr", {"radio": {"kind": "log-distance", "mac": "simple"}}),
}


def document(case):
    protocol, more = CASES[case]
    return document_of(protocol, NETWORK, EVENTS, 14, workload=WORKLOAD, warmup_s=5, **more)


@pytest.mark.parametrize("judged", [True, False], ids=["judged", "not judged"])
@pytest.mark.parametrize("case", CASES)
def test_both_engines_agree_in_one_call_and_in_slices(case, judged):
    options = {"trace": "all", "judged": judged}
    expected = seen(play(document(case), engine="interpreted", **options))
    assert len(expected["report"]["publications"]) > 50
    for budget, checkpoint in ((None, None), (37, None), (500, lambda: None)):
        run = Run(load_scenario(document(case)), engine="compiled", **options)
        with checking(checkpoint):
            in_slices(run, 14, budget)
        assert differences(expected, seen(run)) == []


def test_a_series_of_publications_and_checks_needs_few_calls_of_the_engine(monkeypatch):
    events = [subscribe("0"), *(publish("1", 5 + k / 8) for k in range(200))]
    run = Run(load_scenario(document_of("hash", NETWORK, events, 60)), engine="compiled")
    calls, sim = [], run.simulation.sim
    monkeypatch.setattr(sim, "play", lambda *a, _play=sim.play, **k: calls.append(a) or _play(*a, **k))
    run.advance(60)
    assert len(run.publications) == 200
    assert len(calls) < 12


def test_a_budget_ends_at_the_same_moment_as_with_one_command_at_a_time():
    ahead, single = (Run(load_scenario(document("lossy")), engine="compiled") for _ in range(2))
    single.leaves_out = lambda *_: False  # the run must then see each command at its time
    stops = 0
    while not ahead.advance(14, 300):
        assert not single.advance(14, 300)
        assert (ahead.now, ahead.progress, ahead.digest) == (single.now, single.progress, single.digest)
        stops += 1
    assert stops > 10


@pytest.mark.parametrize(("protocol", "engine"), [("psvr", "compiled"), ("managed-flooding", "interpreted")])
def test_stepping_rewinding_and_live_publications_replay_as_one_call(protocol, engine):
    options = {"engine": engine, "trace": "none"}
    run = play(document("static") | {"protocol": {"name": protocol}}, 3.9, **options)
    saved = run.snapshot()
    while run.now < 4.4:
        run.step_event()
    run.command({"do": "publish", "node": "5", "channel": "c2"})
    run.advance(14)
    replay, rewound = Run(run.scenario, **options), Run(run.scenario, saved=saved, trace="none")
    # A breakpoint needs the interpreted engine, to which a run may switch wherever its budget has ended.
    watched = Run(run.scenario, **options)
    assert not watched.advance(14, run.events // 2)
    watched.leave_compiled()
    for other in (replay, rewound, watched):
        other.advance(14)
        assert (other.digest, other.applied, other.samples) == (run.digest, run.applied, run.samples)
        assert tally(other.publications) == tally(run.publications)


@pytest.mark.parametrize(("publishes", "stop_s"), [(True, 3.5), (False, 4.0)])
def test_a_full_table_stops_the_run_at_the_next_command_or_second(publishes, stop_s):
    events = [subscribe("0"), *(publish("1", k / 2) for k in range(1, 12) if publishes)]
    stopped = []
    for engine in ("interpreted", "compiled"):
        run = play(document_of("hash", NETWORK, events, 8), 3.2, engine=engine)
        key, field, _ = run.simulation._tables[0]
        getattr(getattr(run.simulation.sim.st, key), field)[7] = 1
        with pytest.raises(ScenarioError, match="too small for all that node 7"):
            run.advance(8)
        assert run.now == stop_s
        stopped.append(run)
    assert differences(*map(seen, stopped)) == []


def test_the_engine_stops_for_a_tree_that_outgrows_its_depth_limit():
    expected, run = (play(DEEPER["root fails"], engine=x, judged=False) for x in ("interpreted", "compiled"))
    assert run.params["max_depth"] == expected.params["max_depth"] > 10
    assert run.digest == expected.digest
