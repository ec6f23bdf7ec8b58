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


USUAL = ("psvr", "mft", "managed-flooding")
CHANGES = (ignored_request, late_subscription, longer_end, other_names, resumed_snapshot)
OF_CONTROL = (late_subscription, longer_end)
"""The changes that affect control messages, and the state that these maintain."""
EXCEPTIONS = {
    "end_s": (longer_end,),
    "briefly_on": (longer_end,),
    "legitimate_s": (late_subscription,),  # a subscription makes the top layer wrong for a moment
    "events": OF_CONTROL,
    "worst_s": (),
    "worst_why": (),
}
# No change affects what happened to the publications, or the recovery from the fault.
AFFECTING = {x.name: OF_CONTROL if x.covers in ("time", "state") else () for x in METRICS} | EXCEPTIONS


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
