"""Tests that Why? names the fault that has hindered a subscription or a recovery. Edited scenarios give the truth."""

import pytest

from tests.engine.run.why.test_why import cause_of
from tests.engine.support import document_of, long_unless, play, publish, subscribe

LINE = {"kind": "line", "n": 5}
EVENTS = [subscribe("4", t=30), publish("0", 32)]
BURST = {"t": 29.99, "do": "loss-burst", "loss": 1, "duration_s": 0.5, "link": ["2", "3"]}
CUT = {"t": 29.99, "do": "fail-link", "link": ["2", "3"]}
LOST, LATE = "its subscription, made 2 s earlier, was lost on the way.", "it had subscribed only 2 s earlier."
FAULTS = {
    "burst": ([BURST], "a burst of 100 % loss on the link 2–3 began 2 s earlier", LOST),
    "two bursts": ([BURST, BURST | {"link": ["1", "2"]}], "link 1–2 and a burst of 100 % loss", LOST),
    "jammed": (
        [{"t": 29.99, "do": "set-loss", "loss": 1}, {"t": 30.5, "do": "set-loss", "loss": 0}],
        "the loss was set to 100 %",
        LOST,
    ),
    "cut": (
        [CUT, CUT | {"t": 30.5, "do": "restore-link"}],
        "the link 2–3 failed 2 s earlier and came back 1.5 s earlier",
        "its subscription, made 2 s earlier, did not get through in time.",
    ),
}


def run_of(protocol, events, topology=LINE, **more):
    """Simulate with the declared leases, which are too long to repair a lost subscription before the publication."""
    events = sorted(events, key=lambda event: event["t"])
    return play(document_of(protocol, topology, events, 40, protocol_defaults="declared") | more)


def delivers(run, v=4):
    return v in run.publications[-1].delivered


@pytest.mark.slow
@pytest.mark.parametrize(
    ("protocol", "fault"),
    [
        long_unless(x[0] == "shen", *x)
        for x in [*(("shen", fault) for fault in FAULTS), ("psvr", "burst"), ("spine", "burst")]
    ],
)
def test_a_fault_that_has_stopped_a_subscription_is_named(protocol, fault):
    events, words, effect = FAULTS[fault]
    assert delivers(run_of(protocol, EVENTS))
    cause = cause_of(run_of(protocol, [*events, *EVENTS]), 4)
    assert words in cause["sentence"]
    assert cause["sentence"].endswith(effect)


@pytest.mark.slow
def test_a_subscription_that_is_late_without_the_fault_too_is_still_blamed():
    slow = {"radio": {"kind": "ideal", "delay_s": 0.6}}
    assert not delivers(run_of("shen", EVENTS, **slow))
    assert cause_of(run_of("shen", [BURST, *EVENTS], **slow), 4)["sentence"].endswith(LATE)


@pytest.mark.slow
def test_the_losses_of_the_radio_are_named_if_they_have_stopped_a_subscription():
    lossless = [{"t": 29.99, "do": "set-loss", "loss": 0}]
    named = 0
    for seed in range(1, 9):
        more = {"seed": seed, "radio": {"kind": "ideal", "loss": 0.1}}
        if not delivers(run := run_of("shen", EVENTS, **more)):
            sentence = cause_of(run, 4)["sentence"]
            if sentence.endswith((LOST, LATE)):
                assert delivers(run_of("shen", [*lossless, *EVENTS], **more)) == sentence.endswith(LOST)
                named += f"because the radio lost messages, and {LOST}" in sentence
    assert named


@pytest.mark.slow
def test_a_burst_that_has_delayed_the_recovery_from_a_failure_is_named_with_it():
    grid = {"kind": "grid", "rows": 2, "cols": 3}
    events = [subscribe("2"), CUT | {"t": 12, "link": ["0", "1"]}, publish("0", 24)]
    burst = {"t": 12.5, "do": "loss-burst", "loss": 1, "duration_s": 11, "link": ["3", "4"]}
    assert delivers(run_of("single-tree", events, grid), 2)
    assert delivers(run_of("single-tree", [events[0], burst, events[2]], grid), 2)
    sentence = cause_of(run_of("single-tree", [*events, burst], grid), 2)["sentence"]
    assert (
        "because the link 0–1 failed 12 s earlier and a burst of 100 % loss on the link 3–4 began" in sentence
    )
