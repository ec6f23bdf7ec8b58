"""Tests what the air view and *Why?* tell about sleeping radios, against the rules of low-power listening."""

import pytest

from engine.core.medium.low_power_listening import phase
from engine.run.run import Run
from engine.run.why.answer import why
from tests.engine.run.air.test_air import placed, recorded
from tests.engine.support import document_of, publish, subscribe

T = 0.125
PLACES = {"A": (0, 0), "B": (10, 0), "C": (20, 0), "D": (10, 10)}
LINE = [["A", "B"], ["B", "C"]]


def asleep(events, protocol="managed-flooding", params=None, links=LINE, **radio):
    """Return the run, by default on the line A, B, C, and the frames of each publication."""
    radio = {"kind": "unit-disk", "mac": "low-power-listening"} | radio
    params = {"hop_limit": 0} if params is None else params
    return recorded(
        document_of(
            protocol, placed(PLACES, links), events, events[-1]["t"] + 30, radio=radio, params=params, seed=1
        )
    )


def sentence(run, k, subscriber):
    return why(lambda t: Run(run.scenario), run.publications[k], run.now, subscriber=subscriber).cause.plain[
        "sentence"
    ]


def on_tree(events, **radio):
    slow = {"hello_s": 50, "hello_timeout_s": 300, "beacon_s": 50, "tell_s": 50}
    return asleep([subscribe("C"), *events], "single-tree", slow, **radio)


def test_each_neighbour_wakes_once_during_a_broadcast_and_stays_on_for_two_copies():
    _, (air,) = asleep([publish("B", 1)])
    (frame,) = air["frames"]
    assert air["sleep"]["wake_ups"] == pytest.approx([1 + T * phase(1, v) for v in range(4)])
    assert [one["node"] for one in frame["woken"]] == [0, 2]
    for one in frame["woken"]:
        assert frame["start"] <= one["start"] < frame["start"] + T
        assert one["start"] / T % 1 == pytest.approx(phase(1, one["node"]))
        assert one["end"] - one["start"] == pytest.approx(frame["end"] - frame["start"] - T)


def flooded(events, **radio):
    return asleep(events, "flooding", {"hello_s": 50, "hello_timeout_s": 300}, **radio)


@pytest.mark.parametrize(("delay_s", "collides"), [(-0.02, True), (0.02, False)])
def test_hidden_trains_collide_only_if_they_overlap_at_the_wake_up(delay_s, collides):
    wake_up = 200 + T * phase(1, 1)
    run, (air, _) = flooded([subscribe("B"), publish("A", wake_up - 0.04), publish("C", wake_up + delay_s)])
    losses = [x for x in air["losses"] if x["frame"] == 0]
    assert [[air["frames"][r["frame"]]["sender"] for r in x["rivals"]] for x in losses] == [[2]] * collides
    if collides:
        assert wake_up < losses[0]["judged"][0] < losses[0]["judged"][1] < wake_up + 0.005
        assert "the frames from A and C collided at B" in sentence(run, 0, 1)


def test_a_retry_for_a_busy_channel_is_a_wait_and_no_repeated_frame():
    _, (_, air) = flooded([publish("A", 200), publish("B", 200.12)], backoffs=0)
    own = next(f for f in air["frames"] if not f["is_other"])
    assert (own["sender"], own["retry"]) == (1, 0)
    waits = [x for x in air["waits"] if x["node"] == 1 and x["t"] <= own["start"]]
    assert [air["frames"][x["frame"]]["sender"] for x in waits] == [0]


def test_why_names_a_channel_that_stays_busy():
    run, _ = flooded([subscribe("C"), publish("A", 200), publish("B", 200.01)], backoffs=0)
    assert "never found the channel free" in sentence(run, 1, 2)


def test_each_lost_train_or_ack_is_listed_once():
    _, airs = on_tree(
        [{"t": 900, "do": "set-loss", "loss": 0.4}, *(publish("A", 901 + 9 * k) for k in range(6))]
    )
    lost = [
        (air["number"], x["frame"], air["frames"][x["frame"]]["message"])
        for air in airs
        for x in air["losses"]
        if not x["is_final"]
    ]
    assert len(lost) == len(set(lost))
    assert {bool(message) for _, _, message in lost} == {True, False}


def test_a_failed_receiver_never_wakes_and_why_names_it():
    run, (air,) = on_tree(
        [{"t": 900, "do": "fail-node", "node": "B"}, publish("A", 1000)],
        links=[*LINE, ["A", "D"], ["D", "C"]],
    )
    own = [f for f in air["frames"] if not f["is_other"]]
    assert [(f["to"], f["retry"]) for f in own] == [(1, k) for k in range(8)]
    assert all(one["node"] != 1 for f in own for one in f.get("woken", ()))
    assert [x["reason"] for x in air["losses"] if not x["is_final"]] == ["dead-node"] * 8
    assert air["sleep"]["off"] == [1]
    assert "B failed 100 s earlier" in sentence(run, 0, 2)


def test_why_knows_that_the_start_up_takes_minutes():
    run, _ = on_tree([publish("A", 20)])
    assert "20 s after the network started" in sentence(run, 0, 2)
