"""Tests the limits and the indexes that keep many fault storms, loss bursts and moves of subscriptions cheap."""

from math import inf
from random import Random

import pytest

from engine.commands import storm
from engine.commands.world import Burst
from engine.core.errors import ScenarioError
from engine.run.environment.bursts import Bursts
from engine.scenario.scenario import load_scenario
from engine.scenario.workload import Workload, commands_after
from tests.engine.commands.test_storm import STORM, played, schedule
from tests.engine.support import document_of, play

LINE = {"kind": "line", "n": 3}
LARGEST = {"t": 50, "do": "storm", "duration_s": 10, "link_flaps_per_s": 1000}


def test_all_storms_together_may_have_100_000_faults():
    assert len(load_scenario(document_of("flooding", LINE, [LARGEST] * 10, 60)).events) == 10
    with pytest.raises(ScenarioError, match=r"events\[10\].*too many faults.*110,000"):
        load_scenario(document_of("flooding", LINE, [LARGEST] * 2000, 60))


def test_a_live_storm_counts_with_the_storms_that_are_still_to_come(monkeypatch):
    monkeypatch.setattr(storm, "MAX_STORMS", 25)
    small = {"do": "storm", "duration_s": 10, "link_flaps_per_s": 1}
    run = play(document_of("flooding", LINE, [{"t": 50, **small}], 60), until=0)
    run.command(small)
    with pytest.raises(ScenarioError, match="too many faults") as refusal:
        run.command(small)
    assert (refusal.value.path, len(run.scenario.events)) == ("event", 2)


@pytest.mark.parametrize("repair_all", [True, False])
def test_skipping_the_search_for_targets_changes_no_fault(monkeypatch, repair_all):
    rates = {"link_flaps_per_s": 8, "crashes_per_s": 3, "corruptions_per_s": 1, "joins_per_s": 1}
    event = STORM | rates | {"duration_s": 15, "repair_s": 2, "repair_all": repair_all}
    skipping, pick, hits = played(schedule(event, topology=LINE)), storm._Writer._pick, []

    def always_searching(writer, t, stream, among, fits):
        hits.append(t < writer.no_target_until.pop(stream, -inf))
        return pick(writer, t, stream, among, fits)

    monkeypatch.setattr(storm._Writer, "_pick", always_searching)
    assert played(schedule(event, topology=LINE)) == skipping
    assert any(hits)


def test_the_index_of_bursts_gives_the_highest_loss_that_covers_a_link():
    draw, bursts, active = Random(1), Bursts(), {}
    ways = [(v, w) for v in range(4) for w in range(4) if v != w]
    for key in range(300):
        if active and draw.random() < 0.5:
            del active[ended := draw.choice(list(active))]
            bursts.end(ended)
        else:
            nodes, links = frozenset(draw.sample(range(4), 2)), frozenset(draw.sample(ways, 2))
            where = draw.choice([{}, {"nodes": nodes}, {"links": links}])
            active[key] = Burst(draw.choice([0.0, 0.2, 0.5, 1.0]), **where)
            bursts.begin(key, active[key])
        assert dict(bursts) == active
        assert bursts.random == sum(0 < burst.loss < 1 for burst in active.values())
        for way in ways:
            assert bursts.of(*way) == max((b.loss for b in active.values() if b.covers(*way)), default=0)


def test_a_prolonged_workload_does_not_wait_for_a_move_that_is_impossible():
    network = load_scenario(document_of("flooding", LINE, [], 60)).network()
    workload = Workload(subscribers=3, churn_per_s=1000, rate_per_s=1, start_s=0)
    assert next(commands_after(workload, network, 1, 10.0)).do == "publish"
