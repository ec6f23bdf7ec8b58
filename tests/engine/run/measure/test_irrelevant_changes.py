"""Tests that a change of a scenario leaves every metric unchanged, except the metrics that the change concerns."""

import json
from functools import cache

import pytest

from engine.run.measure.metrics import METRICS
from engine.run.run import Run
from tests.engine.run.measure.metric_cases import CASES, END_S, FAULT_S, QUIET_S, document, row_of
from tests.engine.support import long_unless, play, publish, subscribe


def with_events(original, *events):
    return original | {"events": sorted([*original["events"], *events], key=lambda event: event["t"])}


def node_of(original, do):
    return next(event["node"] for event in original["events"] if event["do"] == do)


def ignored_request(original):
    """The failed node is asked to subscribe, publish and unsubscribe, both during the recovery and after it."""
    victim = node_of(original, "fail-node")
    requests = [
        request
        for t in (FAULT_S + 0.37, QUIET_S)
        for request in (
            subscribe(victim, t=t),
            publish(victim, t + 1),
            subscribe(victim, t=t + 2) | {"do": "unsubscribe"},
        )
    ]
    return play(with_events(original, *requests))


def late_subscription(original):
    return play(with_events(original, subscribe(node_of(original, "publish"), "unused", QUIET_S)))


def longer_end(original):
    return play(original | {"duration_s": END_S + 17})


def other_names(original):
    """The new names have the same order, but different lengths."""
    text = json.dumps(original)
    for k, name in enumerate(["ash", "beech", "cedar 2", "elm", "fir", "hazel", "öak"]):
        text = text.replace(f'"n{k}"', json.dumps(name))
    return play(json.loads(text))


def resumed_snapshot(original):
    """The snapshot is taken during the recovery."""
    run = Run.resume(json.loads(json.dumps(play(original, FAULT_S + 1.5).snapshot())))
    run.advance(END_S)
    return run


USUAL = ("flooding", "psvr", "hash", "mft", "mpl", "managed-flooding")
CHANGES = (ignored_request, late_subscription, longer_end, other_names, resumed_snapshot)
MAY_BE_AFFECTED_BY = {
    # What happened to the publications, and the recovery from the fault
    (): "delivery_ratio delivery_of_published delivery_of_routed delay_s last_delivery_s late_ratio hops_per_delivery "
    "most_hops hops publications unfinished kept missed on_its_way out_of_reach expected delivered subscribed received "
    "cut_off routed duplicates overflows transmissions transmissions_per_publication transmissions_per_delivery "
    "healed_s stabilised_s stabilised_rounds missed_while_healing worst_s worst_why",
    (longer_end,): "end_s briefly_on",
    # A subscription makes the top layer wrong for a moment.
    (late_subscription,): "legitimate_s",
    # Control messages, and the state that they maintain
    (
        late_subscription,
        longer_end,
    ): "all_messages_per_publication sent sent_by travel "
    "dropped events upkeep upkeep_per_s subscription_upkeep_per_s transmissions_per_subscription bytes bytes_for "
    "most_bytes air_time_s most_air_time_s energy_j most_energy_j listening_j memory records wrong count mean "
    "most_air_time_share least_battery_days mean_channel_utilisation most_channel_utilisation "
    "mean_radio_on_share most_radio_on_share total_energy_j all_transmissions",
}
AFFECTING = {name: changes for changes, names in MAY_BE_AFFECTED_BY.items() for name in names.split()}


def test_each_metric_says_which_changes_may_affect_it():
    assert AFFECTING.keys() == {metric.name for metric in METRICS} | {"worst_s", "worst_why"}


@cache
def original_row(case):
    return row_of(play(document(*case)))


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize(
    "case", [x if x.values[0][0] in USUAL else long_unless(False, *x.values) for x in CASES], ids=str
)
def test_a_change_affects_only_the_metrics_that_it_concerns(case, change):
    def unaffected(row):
        return {
            name: x for name, x in row.items() if change not in AFFECTING.get(name.split(".")[0], CHANGES)
        }

    before = original_row(case)
    assert before["expected"] > 0 < before["transmissions"]
    assert unaffected(row_of(change(document(*case)))) == unaffected(before)
